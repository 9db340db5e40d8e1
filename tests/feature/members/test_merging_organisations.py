"""Two rows of one organisation: brought together by two of the staff, and nobody gains a role."""

from datetime import date

import pytest
from sqlalchemy import select

from portal.events import checks
from portal.models import (
    Affiliation,
    AffiliationRole,
    Application,
    CompanyAccounts,
    CompanyGroupLink,
    ControlLink,
    Delegate,
    EndReason,
    InitiativePartner,
    InvitationState,
    JoinRequest,
    Membership,
    MergeRecord,
    NumberKind,
    Organisation,
    Registration,
    RequestState,
)
from portal.platform.database import transaction
from portal.programmes.queries.figure_requests import participations_to_ask
from tests.factories.base import days
from tests.feature.members.conftest import path_in

NUMBER = "974760673"


@pytest.fixture
def staff(make):
    return {"first": make.staff("membership"), "second": make.staff("membership")}


@pytest.fixture
def merged(browser, session, staff):
    """Propose and approve that one organisation becomes a part of another."""

    def done(lost, kept, expect=302):
        browser.sign_in(staff["first"])
        answers = {"called": kept.slug, "reason": "One took over the other.", "cause": "takeover"}
        browser.fill("members.merge_organisation", answers, slug=lost.slug)
        session.rollback()
        row = session.scalar(select(MergeRecord).order_by(MergeRecord.id.desc()))
        browser.sign_in(staff["second"])
        browser.send("members.approve_merge", id=row.id, expect=expect)
        session.expire_all()
        return row

    return done


def live(session, organisation):
    rows = select(Affiliation).where(
        Affiliation.organisation_id == organisation.id, Affiliation.ends_at.is_(None)
    )
    return {row.person_id: row.role for row in session.scalars(rows)}


def test_who_made_the_double_gets_no_role_in_the_other(session, make, merged):
    kept, lost = make.Organisation(), make.Organisation(confirmed_at=None)
    boss = make.colleague(kept)
    both = make.colleague(kept, "member")
    make.Affiliation(person=both, organisation=lost, role=AffiliationRole.ADMINISTRATOR)
    intruder = make.colleague(lost)
    merged(lost, kept)
    assert live(session, kept) == {
        boss.id: AffiliationRole.ADMINISTRATOR,
        both.id: AffiliationRole.MEMBER,
    }
    assert live(session, lost) == {}
    [asked] = session.scalars(select(JoinRequest)).all()
    assert (asked.person_id, asked.organisation_id) == (intruder.id, kept.id)
    assert asked.state is RequestState.OPEN


def test_what_it_did_goes_along_but_for_what_the_other_has(app, session, make, merged):
    kept, lost = make.Organisation(), make.Organisation()
    mine = make.Application(organisation=kept, sent=True)
    double = make.Application(organisation=lost, call=mine.call, sent=True)
    moves = make.Application(organisation=lost, sent=True)
    delegate = make.delegate(make.ticket(make.Event()), organisation=lost)
    merged(lost, kept)
    found = {row.id: row.organisation_id for row in session.scalars(select(Application))}
    assert found == {mine.id: kept.id, double.id: lost.id, moves.id: kept.id}
    assert session.get(Delegate, delegate.id).organisation_id == kept.id
    registration = session.get(Registration, delegate.registration_id)
    assert registration.organisation_id == kept.id
    with app.app_context(), transaction(writing=False):
        assert checks.check_places(now=days(0)) == []


def test_of_two_memberships_the_kept_ones_goes_on(session, make, merged):
    kept, lost = make.Organisation(), make.Organisation()
    first, second = make.Membership(organisation=kept), make.Membership(organisation=lost)
    for row in (first, second):
        make.MembershipPeriod(membership=row)
    numbers = {first.number, second.number}
    merged(lost, kept)
    rows = session.scalars(select(Membership)).all()
    assert {row.organisation_id for row in rows} == {kept.id}
    assert {row.number for row in rows} == numbers
    [ended] = [row for row in rows if row.ends_on]
    assert (ended.id, ended.end_reason) == (second.id, EndReason.MERGED)


def test_a_membership_that_only_the_other_had_goes_along(session, make, merged):
    kept, lost = make.Organisation(), make.Organisation()
    row = make.Membership(organisation=lost)
    make.MembershipPeriod(membership=row)
    merged(lost, kept)
    [found] = session.scalars(select(Membership)).all()
    assert (found.organisation_id, found.number, found.ends_on) == (kept.id, row.number, None)


def test_a_mother_and_its_daughter_become_one(session, make, merged):
    kept, lost, sister = make.Organisation(), make.Organisation(), make.Organisation()
    make.ControlLink(parent=kept, child=lost)
    make.ControlLink(parent=lost, child=sister)
    merged(lost, kept)
    [link] = session.scalars(select(ControlLink)).all()
    assert (link.parent_id, link.child_id) == (kept.id, sister.id)


def test_its_addresses_lead_to_the_other(browser, make, merged, make_listed):
    kept, lost, older = (
        make_listed(slug="kept"),
        make_listed(slug="lost"),
        make_listed(slug="older"),
    )
    make.colleague(kept)
    merged(older, lost)
    merged(lost, kept)
    for slug in ("lost", "older"):
        browser.get("members.organisation", slug=slug, expect=301)
        assert browser.response.location == "/organisations/kept"
    browser.sign_out()
    browser.get("members.show", slug="lost", expect=301)
    assert browser.response.location == "/members/kept"
    assert "lost" not in browser.client.get("/sitemap.xml").text


def test_a_number_goes_along_where_the_other_has_none(session, make, merged):
    kept = make.Organisation()
    registered = {"number": NUMBER, "legal_form": "ENK", "industry_code": "62.010"}
    registered["legal_name"] = "Kari Lie Lyd"
    lost = make.Organisation(number_kind=NumberKind.NORWEGIAN, **registered)
    merged(lost, kept)
    session.expire_all()
    assert {name: getattr(kept, name) for name in registered} == registered
    assert session.get(Organisation, lost.id).number is None


@pytest.mark.parametrize(
    ("cause", "preview"), [("takeover", "keeps its past"), ("new_number", "The past comes along")]
)
def test_two_registered_companies_become_one_only_for_a_cause(
    browser, session, make, staff, cause, preview
):
    kind = NumberKind.NORWEGIAN
    kept = make.Organisation(number_kind=kind, number="923609016", display_name="Kept")
    lost = make.Organisation(number_kind=kind, number=NUMBER)
    browser.sign_in(staff["first"])
    answers = {"called": "kept", "reason": "They look alike."}
    page = browser.fill("members.merge_organisation", answers, slug=lost.slug, expect=422)
    assert "are two registered companies" in page.main.text
    answers["cause"] = cause
    browser.fill("members.merge_organisation", answers, slug=lost.slug)
    row = session.scalars(select(MergeRecord)).one()
    assert row.kept_organisation_id == kept.id
    text = browser.get("members.merge", id=row.id).main.text
    assert "are two registered companies" in text
    assert preview in text


def test_who_belonged_to_the_one_that_goes_gets_the_only_letter(make, merged, letters):
    kept, lost = make.Organisation(), make.Organisation()
    boss, person = make.colleague(kept), make.colleague(lost)
    merged(lost, kept)
    assert [each.subject for each in letters(person.email)] == [
        f"{lost.display_name} is a part of {kept.display_name} now"
    ]
    assert letters(boss.email) == []


def test_the_number_of_the_one_that_went_leads_to_the_other(browser, make, merged):
    kept = make.Organisation(
        number_kind=NumberKind.NORWEGIAN, number="923609016", display_name="Kept"
    )
    lost = make.Organisation(number_kind=NumberKind.NORWEGIAN, number=NUMBER)
    merged(lost, kept)
    browser.sign_in(make.Person())
    page = browser.get("members.ask_to_join", country="NO", number=NUMBER)
    assert "Kept is here already" in page.text


def test_letters_to_the_one_that_went_are_withdrawn(session, make, merged):
    kept, lost = make.Organisation(), make.Organisation()
    boss = make.colleague(lost)
    letter = make.Invitation(organisation=lost, invited_by=boss)
    asks = make.JoinRequest(organisation=lost)
    merged(lost, kept)
    session.refresh(letter)
    session.refresh(asks)
    assert letter.state is InvitationState.REVOKED
    assert (asks.organisation_id, asks.state) == (kept.id, RequestState.OPEN)


def test_staff_decide_about_no_organisation_of_their_own(browser, session, make, staff):
    kept, lost = make.Organisation(), make.Organisation()
    make.Affiliation(person=staff["second"], organisation=kept)
    browser.sign_in(staff["first"])
    browser.fill(
        "members.merge_organisation", {"called": kept.slug, "reason": "So."}, slug=lost.slug
    )
    row = session.scalar(select(MergeRecord))
    browser.sign_in(staff["second"])
    browser.send("members.approve_merge", id=row.id, expect=403)
    browser.get("members.merge_organisation", slug=kept.slug, expect=403)
    browser.sign_in(make.colleague(lost))
    browser.get("members.merge_organisation", slug=lost.slug, expect=403)
    browser.sign_in(make.colleague(make.Organisation()))
    browser.get("members.merge_organisation", slug=lost.slug, expect=404)


def test_an_open_application_for_membership_is_decided_first(browser, make, staff):
    kept, lost = make.Organisation(), make.Organisation()
    make.MembershipApplication(organisation=lost)
    browser.sign_in(staff["first"])
    answers = {"called": kept.slug, "reason": "So."}
    page = browser.fill("members.merge_organisation", answers, slug=lost.slug, expect=409)
    assert "applying for membership" in page.text


@pytest.mark.parametrize("numbered", [False, True])
def test_annual_accounts_go_where_the_number_goes(session, make, merged, numbered):
    kept = make.Organisation(
        number="389869481" if numbered else None,
        number_kind=NumberKind.NORWEGIAN if numbered else NumberKind.NONE,
    )
    lost = make.Organisation(number=NUMBER, number_kind=NumberKind.NORWEGIAN)
    told = {"organisation_id": lost.id, "asked_at": days(-1)}
    year = {"first_on": date(2025, 1, 1), "last_on": date(2025, 12, 31), "currency": "NOK"}
    accounts = CompanyAccounts(of_group=False, liquidation=False, **told, **year)
    names = {"parent": "311", "parent_name": "Mor AS", "child": NUMBER, "child_name": "Datter AS"}
    link = CompanyGroupLink(kind="KDAT", basis="100 %", **told, **names)
    session.add_all([accounts, link])
    merged(lost, kept)
    owner = lost if numbered else kept
    assert (accounts.organisation_id, link.organisation_id) == (owner.id, owner.id)
    assert kept.number == ("389869481" if numbered else NUMBER)


def test_two_partners_in_one_role_become_one_with_the_contracts_of_both(session, make, merged):
    partner = make.InitiativePartner()
    twin = make.InitiativePartner(initiative=partner.initiative)
    make.InitiativePartner(
        initiative=partner.initiative, organisation=twin.organisation, role="content"
    )
    contract = make.InitiativeContract(partner=twin)
    merged(twin.organisation, partner.organisation)
    roles = select(InitiativePartner.role).filter_by(organisation_id=partner.organisation_id)
    assert sorted(session.scalars(roles)) == ["consortium", "content"]
    assert contract.partner_id == partner.id


@pytest.mark.parametrize("side", ["kept", "lost"])
@pytest.mark.parametrize("weakness", ["lapsed", "notice"])
def test_of_two_memberships_the_one_that_has_lapsed_or_is_ending_ends(
    browser, make, merged, side, weakness
):
    strong, weak = make.MembershipPeriod().membership, make.Membership()
    if weakness == "lapsed":
        make.MembershipPeriod(membership=weak, from_on=date(2020, 1, 1), to_on=date(2021, 1, 1))
    else:
        make.MembershipPeriod(membership=weak)
        weak.ends_on, weak.end_reason = days(90).date(), EndReason.RESIGNED
    kept, lost = (weak, strong) if side == "kept" else (strong, weak)
    row = merged(lost.organisation, kept.organisation)
    assert (strong.end_reason, weak.end_reason) == (None, EndReason.MERGED)
    preview = browser.get("members.merge", id=row.id).main.text
    assert ("has lapsed or is ending" in preview) is (side == "kept")


def test_people_from_a_list_are_asked_for_like_their_colleagues(session, make, merged):
    kept, lost = make.Organisation(), make.Organisation()
    from_a_list = make.colleague(lost, verified_at=None)
    make.colleague(lost, verified_at=None, password_hash="chosen")
    merged(lost, kept)
    assert session.scalars(select(JoinRequest.person_id)).all() == [from_a_list.id]


@pytest.mark.both_databases
def test_of_two_places_in_one_cohort_the_duplicates_ends(app, browser, session, make, merged):
    cohort = make.Cohort(held=2, state="running", starts_on=days(-30).date())
    make.PlannedFigure(programme=cohort.programme)
    kept, lost = (
        make.Participation(cohort=cohort, state="active", joined_on=cohort.starts_on)
        for _each in range(2)
    )
    elsewhere = make.Participation(organisation=lost.organisation, state="active")
    mentoring = make.Mentoring(participation=lost)
    owed = make.FigureRequest(participation=lost, as_of=cohort.starts_on)
    row = merged(lost.organisation, kept.organisation)
    assert {"what": "places_end", "number": 1} in row.counted["clashes"]
    assert (kept.state, lost.state, elsewhere.state) == ("active", "terminated", "active")
    assert (cohort.held, owed.state, bool(mentoring.ended_on)) == (1, "waived", True)
    with app.app_context():
        assert participations_to_ask(now=days(0)) == [kept.id]
    browser.sign_in(make.staff("programmes"))
    assert "Take it back" not in browser.get("programmes.participation", id=lost.id).text
    browser.send("programmes.readmit", {"reason": "A mistake."}, id=lost.id, expect=409)


@pytest.mark.both_databases
def test_of_two_applications_to_one_call_the_duplicates_ends(browser, make, merged):
    kept = make.Application(sent=True)
    lost = make.Application(call=kept.call, reviewed=True)
    decision = make.ApplicationDecision(application=lost)
    row = merged(lost.organisation, kept.organisation)
    assert (kept.state, lost.state, decision.state) == ("submitted", "withdrawn", "revoked")
    assert {"what": "applications_end", "number": 1} in row.counted["clashes"]
    browser.sign_in(make.staff("programmes"))
    assert "Assess it once more" not in browser.get("programmes.assess", id=lost.id).text
    browser.send("programmes.assess_again", {"reason": "A mistake."}, id=lost.id, expect=409)


@pytest.mark.parametrize(("sent", "state"), [(False, "submitted"), (True, "offered")])
def test_no_merge_ends_the_application_that_has_come_further(browser, make, staff, sent, state):
    kept = make.Application(sent=sent)
    lost = make.Application(call=kept.call, sent=True, state=state)
    browser.sign_in(staff["first"])
    answers = {"called": kept.organisation.slug, "reason": "So."}
    slug = lost.organisation.slug
    page = browser.fill("members.merge_organisation", answers, slug=slug, expect=409)
    assert "Both apply to the same call" in page.text


@pytest.mark.parametrize("later_is_kept", [True, False])
@pytest.mark.parametrize(("notice", "ends_in"), [(None, 30), (60, 30), (20, 20)])
def test_a_membership_runs_until_the_one_that_goes_on_begins(
    browser, make, merged, later_is_kept, notice, ends_in
):
    running = make.MembershipPeriod().membership
    later = make.MembershipPeriod(from_on=days(30).date()).membership
    if notice:
        running.ends_on, running.end_reason = days(notice).date(), EndReason.RESIGNED
    kept, lost = (later, running) if later_is_kept else (running, later)
    row = merged(lost.organisation, kept.organisation)
    preview = browser.get("members.merge", id=row.id).main.text
    if notice or later_is_kept:
        assert (running.ends_on, later.ends_on) == (days(ends_in).date(), None)
        assert ("until the other begins" in preview) is (ends_in == 30)
        assert "ends today" not in preview
    else:
        assert (running.ends_on, later.end_reason) == (None, EndReason.MERGED)
    browser.get("members.organisation", slug=kept.organisation.slug)


@pytest.mark.both_databases
def test_staff_change_the_membership_that_the_page_shows_after_a_merge(browser, make, merged):
    later = make.MembershipPeriod(from_on=days(30).date()).membership
    running = make.MembershipPeriod(membership=make.Membership(number=later.number + 50)).membership
    merged(running.organisation, later.organisation)
    slug = later.organisation.slug
    browser.fill("members.change_invoices", {"invoice_reference": "PO 4711"}, slug=slug)
    assert "PO 4711" in browser.get("members.membership", slug=slug).text


@pytest.mark.both_databases
@pytest.mark.parametrize(("side", "other"), [("child", "parent"), ("parent", "child")])
def test_two_links_to_one_company_become_the_one_that_was_confirmed_for_longest(
    session, make, merged, side, other
):
    kept, lost = make.Organisation(), make.Organisation()
    third = {other: make.Organisation()}
    confirmed = {"state": "confirmed", "judged_at": days(-1)}
    make.ControlLink(**{side: kept}, **third, **confirmed)
    longest = make.ControlLink(**{side: lost}, **third, **confirmed, valid_from=date(2020, 1, 1))
    merged(lost, kept)
    assert session.scalars(select(ControlLink)).all() == [longest]


def test_a_proposed_link_stays_for_the_time_before_the_confirmed_one(make, merged):
    confirmed = make.ControlLink(state="confirmed", judged_at=days(-1))
    proposed = make.ControlLink(parent=confirmed.parent, valid_from=date(2020, 1, 1))
    merged(confirmed.child, proposed.child)
    assert (proposed.valid_to, confirmed.valid_to) == (confirmed.valid_from, None)


def test_open_invitations_to_the_double_lapse(make, merged):
    kept, lost = make.Organisation(), make.Organisation()
    stays, goes = (make.Invitation(organisation=each) for each in (kept, lost))
    merged(lost, kept)
    assert stays.state is InvitationState.PENDING
    assert goes.state is not InvitationState.PENDING
    assert goes.answered_at is not None


def test_the_one_that_is_kept_is_chosen_from_those_that_look_the_same(
    browser, session, make, staff
):
    kept, lost = (make.Organisation(display_name="Nordlys", slug=slug) for slug in ("a", "b"))
    browser.sign_in(staff["first"])
    where, why = {"slug": lost.slug}, {"reason": "Registered twice."}
    page = browser.fill(
        "members.merge_organisation", why | {"called": "Sørlys"}, expect=422, **where
    )
    assert "Nothing is found by this." in page.select_one("#called-error").text
    browser.fill("members.merge_organisation", why | {"other": str(kept.id)}, **where)
    browser.sign_in(staff["second"])
    browser.send("members.approve_merge", id=session.scalars(select(MergeRecord.id)).one())
    assert lost.merged_into_id == kept.id


@pytest.mark.both_databases
def test_what_came_to_clash_since_the_proposal_is_read_first(browser, session, make, staff):
    kept, lost = make.voting_member(), make.Organisation(number=None, number_kind=NumberKind.NONE)
    browser.sign_in(staff["first"])
    answers = {"called": kept.slug, "reason": "The same.", "cause": "takeover"}
    browser.fill("members.merge_organisation", answers, slug=lost.slug)
    make.MembershipPeriod(membership=make.Membership(organisation=lost))
    id = session.scalar(select(MergeRecord.id))
    browser.sign_in(staff["second"])
    browser.send("members.approve_merge", id=id)
    page = browser.get("members.merge", id=id).text
    assert "Read it once more" in page
    assert "nothing of the one stands in the way" not in page
    assert lost.merged_into_id is None
    browser.send("members.approve_merge", id=id)
    assert lost.merged_into_id == kept.id


def test_what_stays_is_not_said_to_move(browser, make, merged):
    kept, lost, call = make.Organisation(), make.Organisation(), make.Call()
    for each in (kept, lost):
        make.Application(call=call, organisation=each, sent=True)
    page = browser.get("members.merge", id=merged(kept, lost).id)
    assert "Applications to programmes Moves" not in " ".join(page.get_text(" ").split())


def test_links_of_earlier_letters_lead_to_what_they_spoke_of(browser, make, staff, merged, letters):
    lost = make.Organisation(display_name="Lost")
    browser.sign_in(make.colleague(lost))
    browser.fill("members.invite", {"email": "new@example.org", "role": "member"}, slug=lost.slug)
    browser.fill("members.identity", {"display_name": "Lost and Found"}, slug=lost.slug)
    merged(lost, make.Organisation(display_name="Kept"))
    proposal = path_in(letters(staff["first"].email)[0], "/organisations/")
    assert "Lost and Found" in browser.open("GET", proposal).main.text
    invitation = path_in(letters("new@example.org")[0], "/invitations/")
    assert browser.open("GET", invitation).h1.text == "You are invited to join Lost"


@pytest.mark.parametrize("kept_has_left", [True, False])
def test_running_contracts_go_on_with_the_partner_that_stayed(browser, make, merged, kept_has_left):
    partner = make.InitiativePartner()
    former = make.InitiativePartner(initiative=partner.initiative, left_on=days(-5).date())
    running = make.InitiativeContract(partner=former)
    ended = make.InitiativeContract(partner=former, title="Pilot", ends_on=days(-9).date())
    kept, lost = (former, partner) if kept_has_left else (partner, former)
    merged(lost.organisation, kept.organisation)
    browser.sign_in(make.staff("programmes"))
    assert running.title in browser.get("site.desk").text
    assert (running.partner, ended.partner) == (partner, former)


def test_two_that_are_kept_apart_say_why_and_that_neither_goes(browser, session, make, staff):
    lost, kept = make.Organisation(), make.Organisation()
    browser.sign_in(staff["first"])
    answers = {"called": kept.slug, "reason": "The same name."}
    browser.fill("members.merge_organisation", answers, slug=lost.slug)
    id = session.scalar(select(MergeRecord.id))
    browser.sign_in(staff["second"])
    browser.send("members.decline_merge", {"reason": "Two owners."}, id=id)
    page = browser.get("members.merge", id=id).main.text
    assert "Why they stay apart: Two owners." in page
    assert "This one goes" not in page
    assert "What moves" not in page
