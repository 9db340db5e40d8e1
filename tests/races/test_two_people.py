"""One ends, announces or adopts something while another changes what belongs to it."""

from contextlib import nullcontext
from datetime import timedelta

import pytest
from sqlalchemy import func, inspect, select

from portal.aid.service import ledger
from portal.aid.service.valuation import AidValue
from portal.core import clock
from portal.core.errors import Mistake, Refused
from portal.events.service import delegates, events, place_aid, tickets, waiting_list
from portal.events.service.registrations import Attendee, Booking, register
from portal.extensions import db
from portal.governance.bodies.service import bodies, seats
from portal.governance.meetings.service import meetings, resolutions
from portal.governance.strategy.service import strategies
from portal.governance.votes.queries import ballots as ballot_queries
from portal.governance.votes.service import ballots, candidates, results
from portal.initiatives.service import requests
from portal.members.memberships.service import exclusions, memberships, tier_requests
from portal.members.merges import service as merges
from portal.members.organisations.service import affiliations
from portal.models import (
    Affiliation,
    AidEntry,
    AidHold,
    AidKind,
    AidNotice,
    Delegate,
    EndReason,
    ExchangeRate,
    Exclusion,
    GovernanceAudience,
    HelpState,
    MergeRecord,
    Resolution,
    ResolutionOutcome,
    TierRequest,
)
from portal.models.base import Row
from portal.platform import audit
from portal.platform.database import transaction
from portal.programmes.queries.support import unused_aid
from portal.programmes.service import (
    cohorts,
    mentor_reports,
    mentor_sessions,
    mentorings,
    milestone_templates,
    milestones,
    support,
)
from tests.factories.base import days
from tests.races.concurrency import load_actor
from tests.support.overlaps import meanwhile

pytestmark = pytest.mark.on_postgresql


def deed(person, function, *given, **more):
    """Return a call of a service in a transaction of its own, which loads its rows anew."""

    def load(each):
        return (
            db.session.get_one(type(each), inspect(each).identity)
            if isinstance(each, Row)
            else each
        )

    @transaction()
    def run() -> None:
        actor = load_actor(load(person).id)
        function(*map(load, given), **more, actor=actor, now=clock.now())

    return run


@pytest.fixture
def overlap(app, session):
    """Do a deed, and another when the first has taken a step."""

    def run(first, second, *, after) -> None:
        session.commit()
        with app.app_context(), meanwhile(app, second, after=after):
            first()

    return run


@pytest.fixture
def staff(make):
    return make.staff("administrator")


@pytest.fixture
def place(make):
    return make.Participation(cohort=make.Cohort(ends_on=days(90).date(), held=1), state="active")


@pytest.mark.parametrize("name", ["book", "agree", "plan", "plan_agreed", "judge_again", "give"])
def test_nothing_begins_for_a_company_that_leaves(overlap, make, staff, place, name):
    founder = make.colleague(place.organisation, "administrator")
    mentoring = make.Mentoring(participation=place)
    hour = make.MentorSession(is_office_hour=True)
    held = make.MentorSession(participation=place, state="held", starts_at=days(-2), agreed="Call")
    reached = make.Milestone(
        participation=place, state="achieved", assessed_at=days(-1), assessed_by_id=staff.id
    )
    when = mentor_sessions.Appointment(starts_at=days(8), minutes=60)
    terms, day = mentorings.Terms(goal="A customer", hours=1), days(9).date()

    def give(template, cohort, **by) -> None:
        milestone_templates.plan_from_templates([template], cohort, None, due_on=day, **by)

    second = {
        "book": deed(founder, mentor_sessions.book, hour, place.id, topic="Prices"),
        "agree": deed(staff, mentorings.agree, place, hour.mentor.id, terms),
        "plan": deed(mentoring.mentor.person, mentor_sessions.plan, mentoring, when),
        "plan_agreed": deed(founder, mentor_reports.plan_agreed, held, day),
        "judge_again": deed(staff, milestones.judge_again, reached),
        "give": deed(staff, give, make.MilestoneTemplate(), place.cohort),
    }[name]
    with pytest.raises(Refused):
        overlap(deed(staff, cohorts.leave, place, reason="Sold."), second, after=(cohorts, "lock"))
    assert place.state == "left_early"


def test_no_time_is_planned_for_a_mentoring_that_ends(overlap, make, staff, place):
    mentoring = make.Mentoring(participation=place)
    booked = make.MentorSession(booked=True, participation=place, mentor=mentoring.mentor)
    when = mentor_sessions.Appointment(starts_at=days(8), minutes=60)
    plan = deed(mentoring.mentor.person, mentor_sessions.plan, mentoring, when)
    with pytest.raises(Refused):
        overlap(deed(staff, mentorings.end, mentoring), plan, after=(mentorings, "lock"))
    assert booked.state == "cancelled"


def replace_resolution(old, **by) -> None:
    words = resolutions.ResolutionWords(
        title="Budget", text="Another budget.", outcome=ResolutionOutcome.ADOPTED,
        audience=GovernanceAudience.MEMBERS,
    )  # fmt: skip
    resolutions.write(Resolution(decided_on=days(0).date()), old.body, words, replaces=old, **by)


def test_no_task_is_opened_again_for_a_resolution_that_is_replaced(overlap, make, staff):
    task = make.FollowUp(state="done", closed_at=days(-1))
    old = task.resolution
    reopen = deed(staff, resolutions.reopen, task)
    with pytest.raises(Refused):
        overlap(deed(staff, replace_resolution, old), reopen, after=(resolutions, "next_number"))
    assert task.state == "done"


def test_no_election_is_announced_whose_last_candidate_goes(overlap, make, staff):
    election = make.Ballot(kind="election", seats_body=make.Body(), opens_at=days(1))
    last = make.BallotOption(ballot=election, answer="candidate", person=make.Person())

    def announce(id, *, actor, now) -> None:
        ballots.schedule(ballot_queries.ballot(id, actor=actor), actor=actor, now=now)

    remove = deed(staff, candidates.remove_candidate, last)
    with pytest.raises(Refused):
        overlap(remove, deed(staff, announce, election.id), after=(audit, "record"))
    assert election.state == "draft"


def test_no_meeting_is_called_of_a_body_that_is_dissolved(overlap, make, staff):
    meeting = make.BodyMeeting(state="planned", called_at=None, starts_at=days(30))
    make.AgendaItem(meeting=meeting)
    make.BodySeat(body=meeting.body)
    dissolve = deed(staff, bodies.dissolve_body, meeting.body)
    call = deed(staff, meetings.call, meeting, reason="")
    with pytest.raises(Refused, match="was dissolved"):
        overlap(dissolve, call, after=(bodies, "still_to_come"))
    assert meeting.state == "planned"


@pytest.mark.parametrize("name", ["body", "seats_body"])
def test_no_election_is_announced_while_its_body_is_dissolved(overlap, make, staff, name):
    election = make.Ballot(kind="election", seats_body=make.Body(), opens_at=days(1))
    make.BallotOption(ballot=election, answer="candidate", person=make.Person())
    dissolve = deed(staff, bodies.dissolve_body, getattr(election, name))
    with pytest.raises(Refused, match="was dissolved"):
        overlap(dissolve, deed(staff, ballots.schedule, election), after=(bodies, "still_to_come"))
    assert election.state == "draft"


def test_somebody_is_elected_again_while_their_seat_is_ended(overlap, make, staff):
    seat = make.BodySeat()
    election = make.Ballot(
        kind="election", seats_body=seat.body, state="closed", secret=True, opens_at=days(-3),
        closes_at=days(-1), total_votes=3, used_votes=3, first_certified_at=days(0),
        first_certified_by_id=make.staff("administrator").id,
    )  # fmt: skip
    make.BallotOption(ballot=election, answer="candidate", person=seat.person, votes=3)
    certify = deed(staff, results.certify, election)
    overlap(deed(staff, seats.end_seat, seat), certify, after=(seats, "require_present"))
    assert (seat.reason, election.state) == (seats.ENDED, "certified")


def test_no_first_strategy_is_adopted_whose_last_aim_goes(overlap, make, staff):
    draft = make.Strategy(state="draft", resolution=None)
    remove = deed(staff, strategies.remove_aim, make.StrategyAim(strategy=draft))
    adopt = deed(staff, strategies.adopt_first, draft, make.Body(), days(-3).date())
    with pytest.raises(Refused):
        overlap(remove, adopt, after=(strategies, "lock"))
    assert draft.state == "draft"


@pytest.mark.parametrize("is_same", [False, True])
def test_candidates_who_are_added_at_once_follow_one_another(overlap, make, staff, is_same):
    election = make.Ballot(kind="election", seats_body=make.Body(), opens_at=days(1))
    one, other = make.Person().email, make.Person().email

    def add(id, address, **by) -> None:
        candidates.add_candidate(ballot_queries.ballot(id, actor=by["actor"]), address, **by)

    first, second = (deed(staff, add, election.id, who) for who in (one, one if is_same else other))
    with pytest.raises(Mistake, match="on the list already") if is_same else nullcontext():
        overlap(first, second, after=(audit, "record"))
    assert [option.position for option in election.options] == ([1] if is_same else [1, 2])


def test_a_vote_and_a_meeting_replace_a_resolution_once(overlap, make, staff):
    old = make.Resolution(body=make.Body(kind="assembly"))
    vote = make.ballot(
        "closed", body=old.body, replaces=old, secret=True, opens_at=days(-3), closes_at=days(0),
        total_votes=3, used_votes=3, first_certified_at=days(0),
        first_certified_by_id=make.staff("administrator").id,
    )  # fmt: skip
    for option, votes in zip(vote.options, (3, 0, 0), strict=True):
        option.votes = votes
    certify, replace = deed(staff, results.certify, vote), deed(staff, replace_resolution, old)
    with pytest.raises(Mistake, match="replaced already"):
        overlap(certify, replace, after=(results, "next_number"))
    assert old.replaced_by is vote.resolution


@pytest.mark.parametrize("name", ["plan", "move"])
def test_no_time_is_set_for_a_company_that_goes_back_to_the_waiting_list(
    overlap, make, staff, place, name
):
    place.application = make.Application(
        call=make.Call(cohort=place.cohort), organisation=place.organisation, sent=True,
        state="accepted", waiting_rank=1,
    )  # fmt: skip
    mentoring = make.Mentoring(participation=place)
    booked = make.MentorSession(booked=True, participation=place, mentor=mentoring.mentor)
    mentor = mentoring.mentor.person
    when = mentor_sessions.Appointment(starts_at=days(8), minutes=60)
    second = {
        "plan": deed(mentor, mentor_sessions.plan, mentoring, when),
        "move": deed(mentor, mentor_sessions.move, booked, when, version=booked.version),
    }[name]
    first = deed(staff, cohorts.return_to_waiting_list, place, reason="A slip.")
    with pytest.raises(Refused):
        overlap(first, second, after=(cohorts, "lock_organisation"))
    assert (place.state, booked.state) == ("terminated", "cancelled")


def test_an_exclusion_lengthens_no_membership_that_is_ended_meanwhile(
    overlap, session, make, staff
):
    membership, soon = make.MembershipPeriod().membership, days(10).date()
    proposed = Exclusion(
        membership=membership, reason="Unpaid.", from_on=days(30).date(),
        proposed_by_id=make.staff("administrator").id,
    )  # fmt: skip
    session.add(proposed)
    end = deed(staff, memberships.end_membership, membership, soon, reason=EndReason.DISSOLVED)
    overlap(end, deed(staff, exclusions.decide, proposed), after=(memberships, "lock_membership"))
    assert (membership.end_reason, membership.ends_on) == (EndReason.EXCLUDED, soon)


def test_a_request_for_a_kind_is_granted_while_the_membership_is_renewed(
    overlap, session, make, staff
):
    period, wanted = make.MembershipPeriod(), make.MembershipTier(rank=2)
    membership = period.membership
    asked = TierRequest(
        membership=membership, tier=wanted, takes="next_period", asked_by_id=make.Person().id
    )
    session.add(asked)
    year = {"from_on": period.to_on, "to_on": period.to_on + timedelta(days=365)}
    renew = deed(staff, memberships.renew, membership, period.tier, **year)
    grant = deed(staff, tier_requests.grant, asked, None)
    overlap(renew, grant, after=(memberships, "lock_organisation"))
    assert [each.tier for each in membership.periods] == [period.tier, wanted]


def test_a_grant_is_registered_with_what_is_left_of_it(overlap, session, make, staff):
    entry = make.AidEntry(kind=AidKind.GRANTED, cents=100_00)
    notice = AidNotice(entry=entry, register_due_on=days(3).date())
    session.add(notice)
    back = deed(staff, ledger.take_back, entry, 60_00, reason="Not used.")
    register = deed(staff, ledger.note_registered, notice, days(0).date(), reference="R-1")
    overlap(back, register, after=(ledger, "ask_for_correction"))
    assert notice.registered_cents == 40_00


def test_a_grant_is_taken_back_in_two_halves_to_the_last_cent(overlap, make, staff, session):
    entry = make.AidEntry(cents=1_01, amount=10_00, currency="NOK")

    def take_half(entry, **by) -> None:
        ledger.take_back(entry, ledger.cents_of(entry, 5_00), amount=5_00, reason="Half.", **by)

    half = deed(staff, take_half, entry)
    overlap(half, half, after=(audit, "record"))
    assert session.scalar(select(func.sum(AidEntry.cents))) == 0


@pytest.fixture
def help_with_aid(session, make):
    """Return help that was agreed, and its line in the ledger."""
    rate = {"currency": "EUR", "millionths": 10_000_000, "asked_at": days(0)}
    session.add(ExchangeRate(quoted_on=days(0).date(), **rate))
    company, scheme = make.MembershipPeriod().membership.organisation, make.AidScheme()
    make.AidHistory(organisation_id=company.id)
    agreed = make.HelpRequest(
        item=make.CatalogueItem(scheme_id=scheme.id, worth_ore=100_00), organisation=company,
        asked_by=make.colleague(company), state=HelpState.AGREED, aid_ore=300_00,
    )  # fmt: skip
    about = {"about_type": agreed.__tablename__, "about_id": agreed.id}
    granted = {"kind": AidKind.GRANTED, "cents": 30_00, "amount": 300_00, "currency": "NOK"}
    return agreed, make.AidEntry(organisation=company, scheme=scheme, **granted, **about)


def test_help_is_withdrawn_while_more_of_it_is_agreed(overlap, make, staff, help_with_aid):
    agreed, _entry = help_with_aid
    asked = make.HelpRequest(item=agreed.item, organisation=agreed.organisation)
    withdraw = deed(agreed.asked_by, requests.withdraw, agreed)
    overlap(withdraw, deed(staff, requests.agree, asked, 3), after=(ledger, "lock_scheme"))
    assert (agreed.state, asked.state) == ("withdrawn", "agreed")


@pytest.fixture
def delegate_with_aid(make):
    """Return somebody with a place that is aid, and its line in the ledger."""
    company, scheme = make.Organisation(), make.AidScheme()
    ticket = make.ticket(make.Event(), aid_ore=300_00, aid_scheme_id=scheme.id)
    person = make.colleague(company, "member")
    delegate = make.delegate(ticket, organisation=company, person=person, email=person.email)
    about = {"about_type": delegate.__tablename__, "about_id": delegate.id}
    granted = {"kind": AidKind.GRANTED, "cents": 30_00}
    return delegate, make.AidEntry(organisation=company, scheme=scheme, **granted, **about)


@pytest.mark.parametrize(
    ("what", "withdraw"),
    [("help_with_aid", requests.withdraw), ("delegate_with_aid", delegates.withdraw)],
)
def test_what_is_withdrawn_gives_back_the_rest_of_its_aid(
    request, overlap, session, make, staff, what, withdraw
):
    row, entry = request.getfixturevalue(what)
    part = deed(staff, ledger.take_back, entry, 10_00, reason="Too much.")
    overlap(part, deed(make.colleague(row.organisation), withdraw, row), after=(audit, "record"))
    assert (row.state, session.scalar(select(func.sum(AidEntry.cents)))) == ("withdrawn", 0)


@pytest.mark.parametrize("name", ["withdraw", "cancel_event"])
def test_a_place_with_aid_ends_while_its_holder_leaves(
    overlap, session, staff, make, delegate_with_aid, name
):
    delegate, entry = delegate_with_aid
    role = session.scalar(select(Affiliation).filter_by(person_id=delegate.person_id))
    end = {
        "withdraw": deed(make.colleague(entry.organisation), delegates.withdraw, delegate),
        "cancel_event": deed(staff, events.cancel_event, delegate.event, reason="Storm."),
    }[name]
    overlap(end, deed(staff, affiliations.end_affiliation, role), after=(ledger, "lock_scheme"))
    assert role.ends_at is not None
    assert session.scalar(select(func.sum(AidEntry.cents))) == 0


@pytest.fixture
def ticket_with_aid(session, make):
    rate = {"currency": "EUR", "millionths": 10_000_000, "asked_at": days(0)}
    session.add(ExchangeRate(quoted_on=days(0).date(), **rate))
    return make.ticket(make.Event(), 1, aid_ore=300_00, aid_scheme_id=make.AidScheme().id)


@pytest.fixture(params=["merge", "leave"])
def changing(request, session, make, staff):
    """Return somebody of a company, and the deed that merges it or ends their role."""
    company = make.Organisation()
    make.AidHistory(organisation_id=company.id)
    person = make.colleague(company, "member")
    who = {"organisation": company, "person": person, "email": person.email}
    if request.param == "leave":
        role = session.scalar(select(Affiliation).filter_by(person_id=person.id))
        return who, deed(staff, affiliations.end_affiliation, role)
    pair = {"kept_organisation_id": make.Organisation().id, "lost_organisation_id": company.id}
    proposal = MergeRecord(**pair, counted={}, moved={}, reason="So.", proposed_by_id=staff.id)
    session.add(proposal)
    return who, deed(make.staff("membership"), merges.approve, proposal)


@pytest.mark.parametrize("name", ["cancel", "resize", "by_hand", "job"])
def test_a_place_with_aid_is_offered_while_the_company_changes(
    overlap, session, make, staff, ticket_with_aid, changing, name
):
    (who, change), ticket = changing, ticket_with_aid
    holder = make.guest(ticket) if name in {"cancel", "resize"} else None
    waiting = make.delegate(ticket, "waitlisted", **who)
    if name == "by_hand":
        ticket.event.registration_closes_at = days(-1)

    def job(event, *, actor, now) -> None:
        waiting_list.offer_free_places(event, now=now)

    offer = {
        "cancel": deed(staff, delegates.cancel, holder, reason="Ill."),
        "resize": deed(staff, tickets.resize_quota, ticket.quotas[0], 2),
        "by_hand": deed(staff, waiting_list.offer_place, waiting),
        "job": deed(staff, job, ticket.event),
    }[name]
    overlap(offer, change, after=(AidValue, "of"))
    assert waiting.state == "offered"
    assert session.scalar(select(func.sum(AidHold.cents))) == 30_00


def test_a_registration_passes_an_offer_with_aid_on_while_the_company_changes(
    overlap, session, make, staff, ticket_with_aid, changing
):
    (who, change), ticket = changing, ticket_with_aid
    make.delegate(ticket, "offered").offer_expires_at = days(-1)
    waiting = make.delegate(ticket, "waitlisted", **who)
    newcomer = Attendee(name="Kari Nes", email="kari@example.org", ticket_id=ticket.id)
    booking = Booking(organisation_id=make.Organisation().id, client_token="a", people=(newcomer,))
    overlap(deed(staff, register, ticket.event, booking), change, after=(ledger.AidValue, "of"))
    assert waiting.state == "offered"
    assert session.scalar(select(func.sum(AidHold.cents))) == 30_00


@pytest.mark.parametrize("waits", [0, 1])
def test_a_company_registers_while_it_is_merged_with_one_that_waits_for_aid(
    overlap, session, make, staff, ticket_with_aid, waits
):
    ticket, both = ticket_with_aid, [make.Organisation(), make.Organisation()]
    make.guest(ticket)
    make.delegate(ticket, "waitlisted", organisation=both[waits])
    pair = {"kept_organisation_id": both[0].id, "lost_organisation_id": both[1].id}
    proposal = MergeRecord(**pair, counted={}, moved={}, reason="So.", proposed_by_id=staff.id)
    session.add(proposal)
    newcomer = Attendee(name="Kari Nes", email="kari@example.org", ticket_id=ticket.id)
    booking = Booking(organisation_id=both[1 - waits].id, client_token="a", people=(newcomer,))
    merge = deed(make.staff("membership"), merges.approve, proposal)
    overlap(
        deed(staff, register, ticket.event, booking), merge, after=(place_aid, "lock_companies")
    )
    waiting = select(Delegate.organisation_id).filter_by(state="waitlisted")
    assert session.scalars(waiting).all() == [both[0].id] * 2


def test_a_ticket_is_changed_to_one_with_aid_while_the_company_changes(
    overlap, session, make, staff, ticket_with_aid, changing
):
    who, change = changing
    delegate = make.delegate(make.ticket(ticket_with_aid.event), **who)
    to_aid = deed(staff, delegates.change_ticket, delegate, ticket_with_aid.id)
    overlap(to_aid, change, after=(delegates, "add_change"))
    assert delegate.ticket == ticket_with_aid
    assert session.scalar(select(func.sum(AidEntry.cents))) == 30_00


@pytest.mark.parametrize(("cents", "left"), [(140_00, 0), (140_01, 140_00)])
def test_unused_aid_is_taken_from_what_is_left(overlap, session, make, staff, cents, left):
    place = make.Participation(state="left_early", left_on=days(0).date())
    about = {"about_type": place.__tablename__, "about_id": place.id}
    granted = {"organisation": place.organisation, "kind": AidKind.GRANTED, "cents": 100_00}
    entry, _other = (make.AidEntry(**granted, **about) for _each in range(2))

    def settle(place, *, actor, now) -> None:
        unused = unused_aid(place.id, actor=actor)
        support.take_back_unused(unused, cents, reason="Left.", actor=actor, now=now)

    part = deed(staff, ledger.take_back, entry, 60_00, reason="Too much.")
    with pytest.raises(Mistake) if left else nullcontext():
        overlap(part, deed(staff, settle, place), after=(audit, "record"))
    assert session.scalar(select(func.sum(AidEntry.cents))) == left
