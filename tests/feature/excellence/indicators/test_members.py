"""What the label asks about members, worked out by hand from a few rows."""

from datetime import date, timedelta

import pytest
from sqlalchemy import select

from portal.models import EndReason, JoiningState, Membership, OrganisationKind
from tests.feature.excellence.indicators.conftest import NOW
from tests.feature.governance.merges import merge_organisations

TODAY = NOW.date()

pytestmark = pytest.mark.both_databases


def test_only_a_proof_makes_a_member_a_committed_one(read, reading, make, member, session):
    nordlys, fjord = member("Nordlys"), member("Fjord")
    member("Bare navnet")
    assert read("committed_share") == (0, [])
    own = select(Membership).where(Membership.organisation_id == nordlys.id)
    make.MembershipApplication(
        organisation=nordlys, sent=True, state=JoiningState.APPROVED, decided_at=NOW,
        membership_id=session.scalar(own).id,
    )  # fmt: skip
    make.InitiativePartner(created_at=NOW, organisation=fjord)
    assert read("committed_share") == (66.67, ["Fjord", "Nordlys"])
    assert read("committed_members") == (2, ["Fjord", "Nordlys"])
    assert read("committed_share", "missing")[1] == ["Bare navnet"]
    assert read("committed_members", "missing")[1] == ["Bare navnet"]
    proofs = [row.about for row in reading("committed_share").counted]
    assert proofs == ["Has a project", "Accepted the terms"]


def test_an_agreement_of_membership_on_paper_is_a_proof_once_staff_note_it(
    read, make, member, browser, at
):
    nordlys = member("Nordlys")
    member("Fjord")
    assert read("committed_share") == (0, [])
    browser.sign_in(make.staff("membership"))
    browser.fill("members.note_agreement", {"agreement_on": "2026-05-11"}, slug=nordlys.slug)
    assert read("committed_share") == (50, ["Nordlys"])
    at(NOW - timedelta(days=1))
    assert read("committed_share") == (0, [])


def test_who_gave_notice_keeps_the_proof_to_the_last_day_and_not_beyond(
    read, make, member, session
):
    nordlys = member("Nordlys")
    first = session.scalars(select(Membership)).one()
    first.agreement_on, first.end_reason = date(2026, 1, 1), EndReason.RESIGNED
    first.ends_on = TODAY + timedelta(days=1)
    assert read("committed_share") == (100, ["Nordlys"])
    first.ends_on = TODAY
    back = make.Membership(organisation=nordlys)
    make.MembershipPeriod(membership=back, from_on=TODAY, to_on=date(2027, 1, 1))
    assert read("committed_share") == (0, [])


def test_who_left_and_came_back_needs_a_new_proof(read, make, member):
    ended = {"ends_on": date(2025, 1, 1), "end_reason": EndReason.RESIGNED}
    nordlys, fjord = member("Nordlys"), member("Fjord")
    make.Membership(organisation=nordlys, agreement_on=date(2020, 1, 1), **ended)
    earlier = make.Membership(organisation=fjord, **ended)
    make.MembershipApplication(
        organisation=fjord, sent=True, state=JoiningState.APPROVED, decided_at=NOW,
        membership_id=earlier.id,
    )  # fmt: skip
    assert read("committed_share") == (0, [])
    earlier.end_reason = EndReason.MERGED  # with another that is a member still
    assert read("committed_share") == (50, ["Fjord"])


def test_a_signed_agreement_is_a_proof_while_it_lasts(read, make, member, session):
    place = make.Participation(organisation=member("Nordlys"), signed_at=NOW)
    assert read("committed_members") == (1, ["Nordlys"])
    place.state, place.left_on = "left_early", TODAY
    assert read("committed_members") == (0, [])


def test_a_contract_is_a_proof_while_it_runs_with_a_partner(read, make, member):
    centre = make.Initiative(state="ended")
    partner = make.InitiativePartner(initiative=centre, organisation=member("Nordlys"))
    runs = {"starts_on": date(2026, 1, 1), "ends_on": TODAY}
    contract = make.InitiativeContract(partner=partner, **runs)
    assert read("committed_members") == (1, ["Nordlys"])
    contract.starts_on, contract.ends_on = TODAY, date(2027, 1, 1)
    assert read("committed_members") == (1, ["Nordlys"])
    partner.left_on = TODAY
    assert read("committed_members") == (0, [])


def test_businesses_are_companies_and_start_ups(read, member):
    member("Nordlys", kind=OrganisationKind.COMPANY)
    member("Fjord", kind=OrganisationKind.STARTUP)
    member("Universitetet", kind=OrganisationKind.RESEARCH)
    assert read("business_share") == (66.67, ["Company", "Start-up", "Research or education"])
    member("Kommunen", kind=OrganisationKind.PUBLIC)
    assert read("business_share")[0] == 50


def test_businesses_are_a_kind_of_members_only_where_there_is_one(reading, member):
    for kind in ("research", "public"):
        member(kind, kind=kind)
    assert reading("business_share").numbers["kinds"] == 2
    member("Nordlys", kind="company")
    assert reading("business_share").numbers["kinds"] == 3


def test_who_did_not_renew_has_left_when_the_days_of_grace_are_over(read, make, member, session):
    last_year = {"from_on": date(2025, 1, 1)}
    member("Stays", **last_year)
    member("In grace", to_on=TODAY - timedelta(days=59), **last_year)
    forgotten = member("Forgotten", to_on=TODAY - timedelta(days=60), **last_year)
    member("New")
    assert session.query(Membership).filter(Membership.ends_on.isnot(None)).count() == 0
    assert read("members_stayed") == (66.67, ["In grace", "Stays"])
    assert read("members_stayed", "missing")[1] == ["Forgotten"]
    late = session.scalars(select(Membership).filter_by(organisation_id=forgotten.id)).one()
    make.MembershipPeriod(
        membership=late, from_on=TODAY - timedelta(days=60), to_on=date(2027, 3, 12)
    )
    assert read("members_stayed") == (100, ["Forgotten", "In grace", "Stays"])


def test_who_is_suspended_or_merged_did_not_leave(read, member, session):
    last_year = {"from_on": date(2025, 1, 1)}
    for name in ("Stays", "Rests", "Merged", "Left"):
        member(name, **last_year)
    rests, merged, left = session.scalars(select(Membership).order_by(Membership.number)).all()[1:]
    rests.suspended_from = merged.ends_on = left.ends_on = TODAY - timedelta(days=9)
    merged.end_reason, left.end_reason = EndReason.MERGED, EndReason.RESIGNED
    assert read("members_stayed") == (66.67, ["Rests", "Stays"])


def test_a_merge_that_is_still_to_come_changes_nothing_about_who_stayed(
    read, make, member, session
):
    stays = member("Stays", from_on=date(2025, 1, 1))
    member("Lapsed", from_on=date(2025, 1, 1), to_on=date(2026, 1, 1))
    for row in session.scalars(select(Membership)).all():
        row.ends_on, row.end_reason = TODAY + timedelta(days=1), EndReason.MERGED
    make.Membership(organisation=stays, ends_on=TODAY, end_reason=EndReason.MERGED)  # its double
    assert read("members_stayed") == (50, ["Stays"])


@pytest.mark.parametrize(("gap", "committed"), [(60, 1), (61, 0)])
def test_a_proof_outlives_a_merge_if_the_other_began_as_the_days_of_grace_ended(
    read, make, member, gap, committed
):
    nordlys, first = member("Nordlys", from_on=TODAY), date(2025, 1, 1)
    merged = make.Membership(
        organisation=nordlys, agreement_on=first, ends_on=TODAY, end_reason=EndReason.MERGED
    )
    make.MembershipPeriod(membership=merged, from_on=first, to_on=TODAY - timedelta(days=gap))
    assert read("committed_members")[0] == committed


def test_who_leaves_after_a_merge_has_left_and_needs_a_new_proof(
    app, read, make, member, session, at
):
    kept, lost = (member(name, from_on=date(2025, 1, 1)) for name in ("Nordlys", "Nord Lys"))
    goes_on, ends = session.scalars(select(Membership).order_by(Membership.number))
    ends.agreement_on = date(2025, 1, 1)
    merge_organisations(app, session, make, kept, lost)
    assert read("members_stayed") == read("committed_share") == (100, ["Nordlys"])
    at(NOW + timedelta(days=30))
    goes_on.ends_on, goes_on.end_reason = TODAY + timedelta(days=9), EndReason.RESIGNED
    assert read("members_stayed", "missing") == (0, ["Nordlys"])
    back = {"from_on": TODAY + timedelta(days=20), "to_on": date(2027, 1, 1)}
    make.MembershipPeriod(membership=make.Membership(organisation=kept), **back)
    assert read("committed_share", "missing") == (0, ["Nordlys"])


def test_a_talk_counts_for_a_year(read, make, member):
    silent = member("Silent")
    for name, days in (("Called", 30), ("Long ago", 365), ("Tomorrow", -1)):
        make.ContactNote(organisation=member(name), held_on=TODAY - timedelta(days=days))
    make.ContactNote(held_on=TODAY)  # with somebody who is no member
    assert read("members_contacted") == (25, ["Called"])
    assert read("members_contacted", "missing")[1] == ["Long ago", "Silent", "Tomorrow"]
    for days in (0, 9):
        make.ContactNote(organisation=silent, held_on=TODAY - timedelta(days=days))
    assert read("members_contacted") == (50, ["Called", "Silent"])


def test_of_no_members_there_is_no_share(read):
    assert read("committed_share")[0] is read("members_stayed")[0] is None
    assert read("committed_members")[0] == 0


def test_who_did_not_renew_counts_in_no_value_though_no_last_day_is_entered(read, make, member):
    for name, days in (("In grace", 59), ("Forgotten", 60)):
        period = {"from_on": date(2025, 1, 1), "to_on": TODAY - timedelta(days=days)}
        company = member(name, kind="company" if days == 59 else "research", **period)
        make.InitiativePartner(created_at=NOW, organisation=company)
        make.ContactNote(organisation=company, held_on=TODAY)
    for key in ("committed_share", "members_contacted", "members_cooperating"):
        assert read(key) == (100, ["In grace"]), key
    assert read("committed_members") == (1, ["In grace"])
    assert read("business_share") == (100, ["Company"])
    assert read("members_by_size")[0] == 1


def test_who_accepted_an_offer_has_signed_an_agreement(browser, make, member, read):
    company = member("Nordlys")
    founder = make.colleague(company, "representative")
    offered = make.Application(organisation=company, lead_id=founder.id, sent=True, state="offered")
    offered.call.cohort.held = 1
    make.Offer(application=offered)
    assert read("committed_members") == (0, [])
    browser.sign_in(founder)
    browser.fill("programmes.accept_offer", {"name": "Kari", "agrees": "y"}, id=offered.id)
    assert read("committed_members") == (1, ["Nordlys"])


def test_who_declined_an_offer_and_was_taken_in_later_has_signed_nothing(make, member, read):
    company = member("Nordlys")
    applied = make.Application(organisation=company, sent=True, state="accepted")
    make.Offer(application=applied, state="declined", answered_at=NOW - timedelta(days=1))
    make.Participation(organisation=company, application_id=applied.id)
    assert read("committed_members") == (0, [])


def test_a_contract_in_a_draft_is_no_proof(make, member, read):
    draft = make.Initiative(state="draft")
    partner = make.InitiativePartner(initiative=draft, organisation=member("Nordlys"))
    make.InitiativeContract(partner=partner)
    assert read("committed_members") == (0, [])


def test_a_contract_is_no_proof_after_its_last_day(make, member, read, at):
    centre = make.Initiative(state="ended")
    partner = make.InitiativePartner(initiative=centre, organisation=member("Nordlys"))
    make.InitiativeContract(partner=partner, starts_on=date(2026, 1, 1), ends_on=TODAY)
    make.InitiativeContract(partner=partner, starts_on=date(2027, 1, 1), ends_on=date(2028, 1, 1))
    at(NOW + timedelta(days=1))
    assert read("committed_members", "missing") == (0, ["Nordlys"])


def test_a_member_is_listed_with_the_day_of_the_last_talk(reading, make, member):
    nordlys = member("Nordlys")
    for day in (date(2026, 4, 1), date(2025, 9, 1)):
        make.ContactNote(organisation=nordlys, held_on=day)
    assert [row.on for row in reading("members_contacted").counted] == [date(2026, 4, 1)]


def test_a_role_in_a_project_is_a_proof_only_while_both_last(read, make, member):
    for name, more in (
        ("Stays", {}),
        ("Left", {"left_on": TODAY}),
        ("Planned", {"initiative__state": "draft"}),
    ):
        make.InitiativePartner(organisation=member(name), created_at=NOW - timedelta(9), **more)
    assert read("committed_members") == (1, ["Stays"])


def test_who_has_left_follows_the_days_of_grace_that_the_office_sets(read, make, member, browser):
    member("Stays", from_on=date(2025, 1, 1))
    member("Late", from_on=date(2025, 1, 1), to_on=TODAY - timedelta(days=20))
    browser.sign_in(make.staff("membership"))
    for grace, stayed in (("21", (100, ["Late", "Stays"])), ("20", (50, ["Stays"]))):
        browser.fill("members.membership_terms", {"grace_days": grace})
        assert read("members_stayed") == stayed


def test_having_left_long_before_a_merge_takes_no_proof_away(read, make, member):
    nordlys = member("Nordlys")
    left = {"organisation": nordlys, "end_reason": EndReason.RESIGNED}
    make.Membership(ends_on=date(2022, 1, 1), **left)
    merged = {"organisation": nordlys, "end_reason": EndReason.MERGED, "ends_on": TODAY}
    make.Membership(agreement_on=date(2025, 1, 1), **merged)
    assert read("committed_members") == (1, ["Nordlys"])


def test_only_a_rating_that_a_member_sent_tells_how_satisfied_they_are(read, make):
    asked = make.Consultation(opens_on=date(2026, 3, 1), closes_on=date(2026, 3, 31))
    question = make.ConsultationQuestion(consultation=asked, kind="rating", satisfaction=True)
    in_person = {"organisation": None, "person": make.Person(), "sent_at": NOW}
    for whose in ({"sent_at": NOW}, {"saved_at": NOW}, in_person):
        response = make.ConsultationResponse(consultation=asked, **whose)
        make.ConsultationAnswer(response=response, question=question, number=4, text="")
    blank = make.ConsultationResponse(consultation=asked, sent_at=NOW)
    make.ConsultationAnswer(response=blank, question=question, number=None, text="")
    assert read("satisfaction_answers") == (33.33, ["2026"])
