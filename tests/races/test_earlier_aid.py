"""Aid that two people enter, take back or bring back at once."""

import pytest
from sqlalchemy import select

from portal.aid.service import ledger
from portal.models import AidDeclaration, AidEntry, CohortState, ExchangeRate, OutgoingMail
from tests.factories.base import days
from tests.support.overlaps import meanwhile

pytestmark = pytest.mark.on_postgresql

WHY = {"reason": "They said so."}


@pytest.fixture
def place(make):
    make.AidScheme(key="small")
    company = make.Organisation(display_name="Fjordlyd")
    make.AidHistory(organisation_id=company.id)
    return make.Participation(organisation=company, cohort__state=CohortState.RUNNING)


@pytest.fixture
def worth(pending, place):
    aid = {"scheme": "small", "amount": "5000", "currency": "EUR", "purpose": "Incubator"}
    aid |= {"granted_on": days(-200).date(), "place": place.id}
    return pending("aid.enter_earlier", aid, slug=place.organisation.slug)


def pasted(pending, amount):
    line = f"Fjordlyd\t{days(-200).date()}\t{amount}\tEUR\t\tA desk"
    return pending("aid.enter_list", {"scheme": "small", "lines": line})


def euros(session):
    return sorted(session.scalars(select(AidEntry.cents // 100)))


@pytest.mark.parametrize("order", [1, -1])
def test_a_pasted_line_and_the_worth_of_a_place_count_once(session, pending, at_once, worth, order):
    assert at_once(*[worth, pasted(pending, 5000)][::order]).status_code == 422
    assert euros(session) == [5000]


def test_a_list_and_an_entry_do_not_wait_for_each_other(app, session, pending, worth):
    paste = pasted(pending, 700)
    with meanwhile(app, worth, after=(ledger, "lock_scheme")):
        paste()
    assert euros(session) == [700, 5000]


@pytest.mark.parametrize("with_cohort", [False, True])
def test_no_aid_returns_without_a_declaration(session, pending, at_once, place, worth, with_cohort):
    worth()
    if with_cohort:
        ending = WHY | {f"company_{place.id.hex}": "ends"}
        pending("programmes.end_cohort", ending, id=place.cohort_id, move="cancel")()
        back = pending("programmes.reopen_cohort", WHY, id=place.cohort_id)
    else:
        pending("programmes.leave_cohort", WHY, id=place.id)()
        back = pending("programmes.readmit", WHY, id=place.id)
    settle = pending("programmes.settle_aid", WHY | {"amount": "2000"}, id=place.id)
    answer = at_once(settle, back)
    assert euros(session) == [-2000, 5000]
    assert "has just taken back" in answer.text


def test_reopening_a_cohort_and_an_entry_do_not_wait_for_each_other(
    app, session, make, pending, place, worth
):
    other = make.Participation(cohort=place.cohort, organisation=make.Organisation())
    place.cohort.held = 2
    session.commit()
    worth()
    ending = WHY | {f"company_{each.id.hex}": "ends" for each in (place, other)}
    pending("programmes.end_cohort", ending, id=place.cohort_id, move="cancel")()
    pending("programmes.settle_aid", WHY | {"amount": "2000"}, id=place.id)()
    reopen = pending("programmes.reopen_cohort", WHY | {"declared": "y"}, id=place.cohort_id)
    aid = {"scheme": "small", "amount": "700", "currency": "EUR", "purpose": "A desk"}
    aid |= {"granted_on": days(-200).date(), "place": other.id}
    enter = pending("aid.enter_earlier", aid, slug=other.organisation.slug)
    with meanwhile(app, enter, after=(ledger, "lock_scheme")):
        reopen()
    assert euros(session) == [-2000, 700, 2000, 5000]


def test_two_who_ask_for_a_declaration_at_once_send_one_letter(
    session, make, pending, at_once, place
):
    make.colleague(place.organisation, "administrator")
    requests = [pending("aid.ask_to_declare", slug=place.organisation.slug) for _one in range(2)]
    assert at_once(*requests).status_code == 302
    assert len(session.scalars(select(OutgoingMail)).all()) == 1


def test_a_declaration_does_not_cover_a_line_that_is_being_entered(make, pending, at_once, place):
    founder = make.colleague(place.organisation, "administrator")
    word = pending("aid.declaration", {"declares": "y"}, by=founder, slug=place.organisation.slug)
    assert at_once(pasted(pending, 700), word).status_code == 422


def test_a_signature_answers_the_first_request_that_is_being_made(
    session, make, pending, at_once, place
):
    rate = {"currency": "EUR", "millionths": 10_000_000, "asked_at": days(0)}
    session.add(ExchangeRate(quoted_on=days(-1).date(), **rate))
    line = {"kind": "voucher", "quantity": 1, "worth": 5_000_00, "price": 0, "scheme": "small"}
    place.agreement = make.Agreement(cohort_id=place.cohort.id, support=[line])
    founder = make.colleague(place.organisation, "administrator")
    ticks = {"agrees": "y", "declares": "y"}
    signing = pending("programmes.sign_agreement", ticks, by=founder, id=place.id)
    asking = pending("aid.ask_to_declare", slug=place.organisation.slug)
    assert at_once(asking, signing).status_code == 302
    declaration = session.scalars(select(AidDeclaration)).one()
    assert (declaration.asked_at, declaration.declared_by) == (None, founder)
