"""A mentor judges no company that they follow or followed, and is nobody who is forgotten."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.extensions import db
from portal.members.privacy.inactive_accounts import select_inactive
from portal.models import ConflictKind
from portal.programmes.queries.assignment import detect_ties
from tests.factories.base import days
from tests.feature.governance.merges import merge_people


@pytest.mark.parametrize(
    ("ended", "merged"), [(None, False), (days(-400).date(), False), (days(-400).date(), True)]
)
def test_the_portal_knows_whom_a_reviewer_was_a_mentor_of(
    app, make, session, mentoring, ola, company, ended, merged
):
    mentoring.began_on, mentoring.ended_on = days(-700).date(), ended
    stage = make.CallStage()
    make.Application(call=stage.call, organisation=company, reviewed=True, stage=stage)
    make.Application(call=stage.call, reviewed=True, stage=stage)
    reviewer = make.Reviewer(stage=stage, person=make.Person() if merged else ola)
    if merged:
        merge_people(app, session, make, reviewer.person, ola)
    session.commit()
    with app.app_context():
        [tie] = detect_ties(session.merge(stage))
    assert (tie.person_id, tie.kind) == (reviewer.person_id, ConflictKind.BUSINESS)


@pytest.mark.both_databases
def test_a_mentor_is_never_asked_whether_they_still_need_their_account(app, make, session, ola):
    ola.created_at = ola.last_signed_in_at = days(-900)
    other = make.Person(created_at=days(-900), last_signed_in_at=days(-900))
    mentor = make.Mentor(person=ola)
    for ended, inactive in ((None, {other.id}), (-30, {other.id}), (-800, {other.id, ola.id})):
        mentor.ended_on = ended and (clock.now() + timedelta(days=ended)).date()
        session.commit()
        with app.app_context():
            assert set(db.session.scalars(select_inactive(now=clock.now()))) == inactive
    assert session.scalar(select(1)) == 1
