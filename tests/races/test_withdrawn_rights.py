"""A right or a consent that is withdrawn is not used in the same instant."""

import pytest
from sqlalchemy import select

from portal.models import (
    ApplicationState,
    BallotDeputy,
    BallotVote,
    FigureMoment,
    FigureRequestState,
)
from tests.factories.base import days

pytestmark = pytest.mark.on_postgresql


@pytest.mark.parametrize(("order", "outcome"), [(1, (403, 0, 0)), (-1, (409, 1, 1))])
def test_a_deputy_votes_or_is_released(session, make, pending, at_once, order, outcome):
    firm = make.voting_member()
    ballot, head, deputy = make.ballot(), make.colleague(firm), make.colleague(firm, "member")
    where = {"id": ballot.id, "slug": firm.slug}
    pending("governance.name_deputy", {"colleague": deputy.id}, by=head, **where)()
    release = pending("governance.remove_deputy", by=head, **where)
    vote = pending("governance.cast_vote", {"chosen": ballot.options[0].id}, by=deputy, **where)
    second = at_once(*[release, vote][::order])
    rows = (len(session.scalars(select(kind)).all()) for kind in (BallotVote, BallotDeputy))
    assert (second.status_code, *rows) == outcome


@pytest.mark.parametrize(("order", "status"), [(1, 409), (-1, 302)])
@pytest.mark.parametrize(
    ("state", "endpoint", "answers"),
    [
        (FigureRequestState.ANSWERED, "programmes.ask_back", {"question": "300, or 3?"}),
        (FigureRequestState.WAIVED, "programmes.move_figures", None),
    ],
)
def test_no_figures_are_asked_without_consent(
    make, pending, at_once, order, status, state, endpoint, answers
):
    firm = make.Organisation()
    head = make.colleague(firm)
    application = make.Application(
        organisation=firm, sent=True, state=ApplicationState.UNSUCCESSFUL, lead_id=head.id,
        figures_agreed_at=days(-400),
    )  # fmt: skip
    request = make.FigureRequest(
        organisation=firm, participation=None, application=application, months=12, state=state,
        moment=FigureMoment.AFTERWARDS, as_of=days(-1).date(), answered_at=answers and days(0),
    )  # fmt: skip
    withdraw = pending("programmes.take_back_figures", by=head, id=application.id)
    ask = pending(endpoint, answers, id=request.id, **({} if answers else {"move": "ask_again"}))
    assert at_once(*[withdraw, ask][::order]).status_code == status
    assert request.state not in {FigureRequestState.OPEN, FigureRequestState.RETURNED}
