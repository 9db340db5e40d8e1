"""What kept one account from judging or reading something keeps the person after a merge."""

import pytest
from sqlalchemy import select

from portal.core.errors import Refused
from portal.extensions import db
from portal.governance.meetings.queries.members import votes_on
from portal.governance.meetings.queries.resolutions import people_who_left
from portal.models import AgendaItem, ConflictOfInterest, Recusal, Resolution, Reviewer
from portal.programmes.service.assignment import find_one_more
from tests.factories.base import days
from tests.feature.governance.merges import merge_organisations, merge_people

pytestmark = pytest.mark.both_databases


@pytest.fixture
def merge(app, session, make):
    def done(kept, lost):
        preview = merge_people(app, session, make, kept, lost)
        session.expire_all()
        return preview

    return done


@pytest.fixture
def application(make):
    stage = make.CallStage()
    return make.Application(call=stage.call, stage=stage, reviewed=True)


def conflict(make, application, person, state):
    judged_at = None if state == "open" else days(-1)
    return make.ConflictOfInterest(
        application=application, person=person, state=state, judged_at=judged_at
    )


@pytest.fixture
def review(make, application):
    sent = make.ApplicationRevision(
        application_id=application.id,
        form_version_id=make.questions(application.call, "short").id,
        submitted_by_id=make.Person().id,
    )

    def made(person, state="submitted"):
        reviewer = make.Reviewer(stage=application.stage, person=person)
        return make.Review(
            reviewer=reviewer, application=application, revision=sent, state=state,
            submitted_at=days(-1) if state == "submitted" else None,
        )  # fmt: skip

    return made


@pytest.mark.parametrize("own", [None, "cleared", "open", "upheld"])
def test_an_upheld_conflict_keeps_the_kept_account_from_the_application(
    browser, make, merge, application, own
):
    kept, lost = make.staff("programmes"), make.Person()
    conflict(make, application, lost, "upheld")
    if own:
        conflict(make, application, kept, own)
    merge(kept, lost)
    browser.sign_in(kept)
    browser.get("programmes.assess", id=application.id, expect=404)


@pytest.mark.parametrize(
    ("own", "other", "after"),
    [("upheld", "open", "upheld"), ("cleared", "open", "open"), (None, "cleared", None)],
)
def test_no_conflict_gets_milder(session, make, merge, application, own, other, after):
    kept, lost = make.Person(), make.Person()
    conflict(make, application, lost, other)
    if own:
        conflict(make, application, kept, own)
    merge(kept, lost)
    assert session.scalar(select(ConflictOfInterest.state).filter_by(person_id=kept.id)) == after


@pytest.mark.parametrize("kept_reviews", [True, False])
@pytest.mark.parametrize("other", ["reviews", "applies", "has a conflict"])
def test_a_merge_waits_for_a_review_that_must_not_count(
    make, merge, application, review, kept_reviews, other
):
    reviewer = make.Person()
    second = make.colleague(application.organisation) if other == "applies" else make.Person()
    own = review(reviewer)
    if other == "reviews":
        review(second)
    elif other == "has a conflict":
        conflict(make, application, second, "upheld")
    pair = (reviewer, second) if kept_reviews else (second, reviewer)
    with pytest.raises(Refused, match="review"):
        merge(*pair)
    own.state = "void"
    merge(*pair)


def test_the_preview_tells_of_reviews_that_nobody_will_hand_in(make, merge, review):
    kept, lost = make.Person(), make.Person()
    review(kept)
    review(lost, "assigned")
    assert merge(kept, lost) == {"reviews_unread": 1}


def test_nobody_is_given_what_they_reviewed_with_the_account_that_went(
    app, browser, session, make, merge, application, review
):
    kept, lost = make.Person(), make.Person()
    review(lost)
    merge(kept, lost)
    reviewer = make.Reviewer(stage=application.stage, person=kept)
    application.stage.reviews_wanted = 2
    browser.sign_in(make.staff("programmes"))
    given = {"reviewer_id": str(reviewer.id)}
    page = browser.send("programmes.application_reviews", given, id=application.id, expect=409)
    assert "has reviewed this application already" in page.text
    with app.app_context():
        assert find_one_more(db.session.get_one(Reviewer, reviewer.id)) is None


def test_who_stepped_out_with_both_accounts_did_so_once(session, make, merge):
    own = make.Recusal()
    twin = make.Recusal(item=own.item)
    make.Recusal(person=twin.person)
    merge(own.person, twin.person)
    assert session.scalars(select(Recusal.person_id)).all() == [own.person_id] * 2


def test_the_seat_of_who_stepped_out_does_not_count_for_the_item(app, make, merge):
    meeting = make.BodyMeeting(state="held", starts_at=days(-1))
    stays, left = (make.MeetingAttendance(meeting=meeting).seat for _each in range(2))
    item = make.Recusal(item__meeting=meeting, person=left.person).item
    merge(make.Person(), left.person)
    with app.app_context():
        votes = votes_on(db.session.get_one(AgendaItem, item.id), now=days(0))
        assert ([seat.id for seat in votes.seats], votes.quorum.there) == ([stays.id], 1)


def test_the_deputy_of_who_stepped_out_keeps_the_vote_on_the_minutes(make, merge):
    meeting = make.BodyMeeting(state="held", starts_at=days(-1))
    left = make.MeetingAttendance(meeting=meeting).seat
    seat = make.BodySeat(body=meeting.body, deputy_of_id=left.id)
    deputy = make.MeetingAttendance(meeting=meeting, seat=seat)
    assert not deputy.had_vote
    make.Recusal(item__meeting=meeting, person=left.person)
    survivor = make.Person()
    merge(survivor, left.person)
    assert deputy.had_vote
    merge(make.Person(), survivor)
    assert deputy.had_vote


def test_what_one_account_stepped_out_of_in_writing_is_not_for_the_other(app, browser, make, merge):
    resolution = make.Resolution(audience="body")
    decided = {"state": "decided", "closes_at": days(-1), "resolution": resolution}
    procedure = make.WrittenProcedure(body=resolution.body, **decided)
    lost = make.WrittenAnswer(procedure=procedure, choice="stepped_out").seat.person
    kept = make.BodySeat(body=resolution.body).person
    merge(kept, lost)
    browser.sign_in(kept)
    browser.get("governance.resolution", id=resolution.id, expect=404)
    assert procedure.proposal not in browser.open("GET", f"/boards/written/{procedure.id}").text
    with app.app_context():
        assert kept.id in people_who_left(db.session.get_one(Resolution, resolution.id))


def test_a_merge_waits_for_the_proposal_that_the_account_stepped_out_of(make, merge):
    left = make.WrittenAnswer(choice="stepped_out")
    with pytest.raises(Refused, match="stepped out"):
        merge(make.BodySeat(body=left.procedure.body).person, left.seat.person)


@pytest.mark.parametrize("state", ["draft", "scheduled"])
def test_the_account_of_a_candidate_does_not_go_during_the_election(make, merge, state):
    ballot = make.Ballot(kind="election", state=state, seats_body=make.Body())
    kept, lost = make.Person(), make.Person()
    make.BallotOption(ballot=ballot, answer="candidate", person=lost)
    with pytest.raises(Refused, match="election"):
        merge(kept, lost)
    merge(lost, kept)


def test_where_both_stand_for_election_keeping_the_other_is_not_advised(make, merge):
    ballot = make.Ballot(kind="election", state="scheduled", seats_body=make.Body())
    one, other = make.Person(), make.Person()
    for each in (one, other):
        make.BallotOption(ballot=ballot, answer="candidate", person=each)
    for kept, lost in ((one, other), (other, one)):
        with pytest.raises(Refused, match="election") as refusal:
            merge(kept, lost)
        assert "keep that account" not in str(refusal.value)


def test_who_else_stepped_out_of_the_same_item_stays_out(session, make, merge):
    own = make.Recusal()
    twin, other = make.Recusal(item=own.item), make.Recusal(item=own.item)
    out = {own.person_id, other.person_id}
    merge(own.person, twin.person)
    assert set(session.scalars(select(Recusal.person_id))) == out


def test_a_merge_waits_for_the_review_of_a_company_that_the_other_waits_to_join_again(
    app, session, make, merge, application, review
):
    reviewer, founder = make.Person(), make.colleague(application.organisation)
    review(reviewer)
    merge_organisations(app, session, make, make.Organisation(), application.organisation)
    for pair in ((reviewer, founder), (founder, reviewer)):
        with pytest.raises(Refused, match="review"):
            merge(*pair)


def test_ties_to_others_and_ties_that_are_over_keep_no_accounts_apart(
    make, merge, application, review
):
    reviewer, second = make.Person(), make.colleague(make.Organisation())
    review(reviewer)
    make.colleague(application.organisation)
    make.Affiliation(person=second, organisation=application.organisation, ends_at=days(-900))
    conflict(make, application, second, "cleared")
    conflict(make, make.Application(sent=True), second, "upheld")
    merge(reviewer, second)


@pytest.mark.parametrize("since", ["decided", "moved on"])
def test_reviews_of_a_stage_that_is_over_keep_no_accounts_apart(
    make, merge, application, review, since
):
    kept, lost = (review(make.Person()).reviewer.person for _each in range(2))
    if since == "decided":
        application.state = "unsuccessful"
    else:
        application.stage = make.CallStage(call=application.call, position=2)
    merge(kept, lost)


def test_a_conflict_about_another_application_makes_none_stricter(make, merge, application):
    own = conflict(make, application, make.Person(), "cleared")
    other = conflict(make, make.Application(sent=True), make.Person(), "upheld")
    merge(own.person, other.person)
    assert own.state == "cleared"


@pytest.mark.parametrize("seat", ["without a vote", "ended before", "begun since"])
def test_who_had_no_vote_on_a_proposal_does_not_wait_for_its_count(make, merge, seat):
    procedure = make.WrittenProcedure(closes_at=days(-1))
    held = {
        "without a vote": {"votes": False},
        "ended before": {"ends_at": days(-2)},
        "begun since": {"starts_at": days(-0.5)},
    }
    merge(make.Person(), make.BodySeat(body=procedure.body, **held[seat]).person)
