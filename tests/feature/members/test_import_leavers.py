"""Lists in which members leave and come back, and in which those who act for them change."""

from datetime import date

import pytest
from sqlalchemy import select

from portal.members.imports.apply import BATCH
from portal.models import (
    Affiliation,
    Membership,
    MembershipPeriod,
    MergeRecord,
    Organisation,
    OutgoingMail,
    Person,
)
from tests.factories.base import days
from tests.feature.members.import_steps import FJORD, HEADINGS, checked, csv, written

SPELL = ["Bedrift", "Medlemskap", "Fra", "Til", "Utmeldt"]


@pytest.fixture(autouse=True)
def office(time_machine, make, browser):
    time_machine.move_to("2026-06-10T09:00:00+02:00", tick=True)
    make.MembershipTier(code="gull")
    browser.sign_in(make.staff("membership"))


@pytest.fixture
def bring(browser, session, work):
    return lambda *rows, **choices: written(browser, session, work, csv(*rows), **choices)


def spells(session):
    rows = session.scalars(select(Membership).order_by(Membership.ends_on))
    return [([each.from_on.year for each in row.periods], row.ends_on) for row in rows]


def test_the_row_of_a_colleague_makes_no_member_of_who_has_resigned(session, bring):
    row = bring(
        ["Bedrift", "Kontaktperson", "E-post", "Utmeldt"],
        ["Fjord", "Kari Ås", "kari@fjord.example", "2023-12-31"],
        ["Fjord", "Ola Li", "ola@fjord.example", ""],
        tier="gull", from_on="2020-01-01",
    )  # fmt: skip
    assert spells(session) == [([2020], date(2024, 1, 1))]
    assert (row.tallies["written"], row.tallies["refused"]) == (2, 0)


def test_who_came_back_and_has_given_notice_has_both_memberships(session, bring):
    spans = (("2015-01-01", "", "2018-12-31"), ("2023-01-01", "", "2026-12-31"))
    for _time in range(2):
        bring(SPELL, *(["Fjord", "gull", *span] for span in spans))
        assert spells(session) == [([2015], date(2019, 1, 1)), ([2023], date(2027, 1, 1))]


def test_the_last_period_comes_with_the_notice(session, bring):
    bring(SPELL, ["Fjord", "gull", "2025-01-01", "2025-12-31", ""])
    bring(SPELL, ["Fjord", "gull", "2026-01-01", "2026-12-31", "2026-12-31"])
    assert spells(session) == [([2025, 2026], date(2027, 1, 1))]


def test_another_day_of_leaving_is_said_to_change_nothing(browser, bring):
    bring(SPELL, ["Fjord", "gull", "2026-01-01", "", "2026-08-31"])
    for day in ("2026-08-31", "2026-12-31"):
        row = bring(SPELL, ["Fjord", "gull", "2026-01-01", "", day])
        page = browser.get("members.member_import", id=row.id, show="same").main.text
        assert ("another last day" in page) is (day == "2026-12-31")


@pytest.mark.parametrize("before", [0, BATCH - 1], ids=["one batch", "two batches"])
def test_the_first_person_below_the_own_address_of_a_company_acts_for_it(session, bring, before):
    bring(
        ["Bedrift", "Kontaktperson", "E-post"],
        *([f"Firma {number}", "Per Li", f"per{number}@x.example"] for number in range(before)),
        ["Fjord", "", "post@fjord.example"],
        ["Fjord", "Kari Ås", "kari@fjord.example"],
    )
    role = select(Affiliation.role).join(Affiliation.person).where(Person.name == "Kari Ås")
    assert session.scalar(role) == "administrator"


def test_the_preview_counts_a_member_whose_only_administrator_is_one_no_more(
    browser, session, work, bring
):
    bring(
        ["Bedrift", "Kontaktperson", "E-post", "Medlemskap", "Fra"],
        ["Fjord", "Kari Ås", "kari@fjord.example", "gull", "2026-01-01"],
    )
    lowered = csv(["Bedrift", "E-post", "Rolle"], ["Fjord", "kari@fjord.example", "Medlem"])
    row = checked(browser, session, work, lowered)
    assert "nobody who can act for it" in browser.get("members.member_import", id=row.id).text


@pytest.mark.parametrize("is_in_list", [True, False])
@pytest.mark.parametrize(("last_day", "warns"), [("2026-06-10", True), ("2026-06-09", False)])
def test_a_member_that_has_given_notice_needs_somebody_until_its_last_day(
    browser, session, work, bring, is_in_list, last_day, warns
):
    rows = [SPELL, ["Fjord", "gull", "2026-01-01", "", last_day]]
    if not is_in_list:
        bring(*rows)
        rows = [["Bedrift", "Sted"], ["Fjord", "Bergen"]]
    row = checked(browser, session, work, csv(*rows))
    page = browser.get("members.member_import", id=row.id)
    assert ("nobody who can act for it" in page.text) is warns


def test_a_member_whose_only_administrator_is_blocked_is_counted_and_gets_no_other(
    browser, session, work, bring
):
    headings = ["Bedrift", "Kontaktperson", "E-post", "Medlemskap", "Fra"]
    bring(headings, ["Fjord", "Kari Ås", "kari@fjord.example", "gull", "2026-01-01"])
    session.scalars(select(Person).where(Person.name == "Kari Ås")).one().state = "blocked"
    session.commit()
    colleague = [headings[:3], ["Fjord", "Per Li", "per@fjord.example"]]
    row = checked(browser, session, work, csv(*colleague))
    assert "nobody who can act for it" in browser.get("members.member_import", id=row.id).text
    bring(*colleague)
    role = select(Affiliation.role).join(Affiliation.person).where(Person.name == "Per Li")
    assert session.scalar(role) == "member"


@pytest.mark.parametrize("order", [1, -1])
@pytest.mark.parametrize(("other", "is_asked"), [("Representant", True), ("Administrator", False)])
def test_a_list_that_leaves_no_administrator_asks_for_a_successor(
    browser, session, bring, order, other, is_asked
):
    headings = ["Bedrift", "Kontaktperson", "E-post", "Rolle"]
    kari, ola = ["Fjord", "Kari Ås", "kari@fjord.example"], ["Fjord", "Ola Li", "ola@fjord.example"]
    bring(headings, [*kari, "Administrator"])
    row = bring(headings, *([*kari, "Medlem"], [*ola, other])[::order])
    assert row.tallies["written"] == 2
    assert bool(browser.get("site.desk").select("main a[href*='/successors/']")) is is_asked
    assert session.scalars(select(OutgoingMail)).all() == []


def test_a_list_that_is_thrown_away_keeps_no_unconfirmed_name(browser, session, work, make):
    make.colleague(make.Organisation(display_name=FJORD[0], confirmed_at=None))
    row = checked(browser, session, work, csv(HEADINGS, FJORD))
    assert row.defaults["unconfirmed"] == [FJORD[0]]
    browser.send("members.discard_import", id=row.id)
    assert "unconfirmed" not in row.defaults


def test_a_day_of_leaving_needs_no_kind_of_membership(session, bring):
    bring(SPELL, ["Fjord", "gull", "2025-01-01", "2025-12-31", ""])
    bring(SPELL, ["Fjord", "", "2026-01-01", "", "2026-03-31"])
    assert spells(session) == [([2025], date(2026, 4, 1))]


@pytest.mark.parametrize("is_confirmed", [True, False])
def test_the_preview_names_who_registered_itself_and_is_not_confirmed(
    browser, session, work, make, is_confirmed
):
    company = make.Organisation(display_name=FJORD[0], confirmed_at=None)
    make.colleague(company)
    if is_confirmed:
        company.confirmed_at = days(-1)
    row = checked(browser, session, work, csv(HEADINGS, FJORD), tier="gull", from_on="2026-01-01")
    page = browser.get("members.member_import", id=row.id).main.text
    assert "Fjord Robotics becomes a member" in page
    assert ("Not confirmed yet: Fjord Robotics." in page) is not is_confirmed


def test_an_unconfirmed_organisation_is_named_as_staff_find_it_here(browser, session, work, make):
    number = {"number_kind": "norwegian", "number": "923609016"}
    make.colleague(make.Organisation(display_name="Fjord", confirmed_at=None, **number))
    row = checked(browser, session, work, csv(HEADINGS, FJORD))
    assert "Not confirmed yet: Fjord." in browser.get("members.member_import", id=row.id).main.text


def test_who_trades_under_their_own_name_acts_for_their_company(session, make, bring):
    company = make.Organisation(display_name="Kari Ås", legal_name="Kari Ås")
    make.colleague(company, name="Kari Ås", last_signed_in_at=days(-1))
    bring(["Bedrift", "Kontaktperson", "E-post"], ["Kari Ås", "Ola Li", "ola@kari.example"])
    role = select(Affiliation.role).join(Affiliation.person).where(Person.name == "Ola Li")
    assert session.scalar(role) == "member"


def shown(browser, row):
    return " ".join(browser.get("members.member_import", id=row.id).main.text.split())


def test_staff_rename_no_organisation_of_their_own_by_a_list(browser, session, work, make, letters):
    own = make.Organisation(display_name="Own", number="923609016", number_kind="norwegian")
    colleague, staff = make.staff("membership"), make.staff("membership")
    make.Affiliation(person=staff, organisation=own, role="member")
    browser.sign_in(staff)
    content = csv(["Bedrift", "Orgnr"], ["Renamed", own.number], ["Other", ""])
    row = written(browser, session, work, content)
    assert (row.tallies["written"], row.tallies["refused"]) == (1, 1)
    assert not letters(colleague.email)
    browser.sign_in(colleague)
    written(browser, session, work, content)
    assert own.display_name == "Renamed"


@pytest.mark.parametrize(("reason", "is_back"), [("", False), ("merged", True)])
def test_an_old_list_gives_no_role_back(browser, make, session, bring, reason, is_back):
    kari = make.colleague(make.Organisation(display_name="Fjord"), name="Kari Ås")
    role = session.scalars(select(Affiliation).filter_by(person_id=kari.id)).one()
    role.ends_at, role.reason = days(-60), reason
    make.Affiliation(person=kari, organisation=role.organisation, ends_at=days(-90))
    row = bring(["Bedrift", "Kontaktperson", "E-post"], ["Fjord", "Kari Ås", kari.email])
    live = select(Affiliation).filter_by(person_id=kari.id, ends_at=None)
    assert bool(session.scalar(live)) is is_back
    assert ("Kari Ås has left Fjord" in shown(browser, row)) is not is_back


def test_a_corrected_first_day_is_not_passed_over_in_silence(browser, bring):
    bring(SPELL[:3], ["Fjord", "gull", "2062-01-01"])
    row = bring(SPELL[:3], ["Fjord", "gull", "2026-01-01"])
    assert "begins on 1 January 2062 here" in shown(browser, row)


@pytest.mark.parametrize("left_on", ["2026-09-30", "2026-12-31"])
def test_a_list_says_that_it_takes_no_resignation_back(browser, bring, left_on):
    bring(SPELL, ["Fjord", "gull", "2026-01-01", "", left_on])
    row = bring(SPELL, ["Fjord", "gull", "2026-01-01", "2026-12-31", ""])
    assert "A list does not take that back" in shown(browser, row)


def test_who_lapsed_long_ago_comes_back_by_a_row_with_its_own_days(session, bring):
    bring(SPELL, ["Fjord", "gull", "2015-01-01", "2018-12-31", ""])
    bring(["Bedrift"], ["Fjord"], tier="gull", from_on="2019-01-01")
    bring(["Bedrift", "Til"], ["Fjord", "2026-12-31"], tier="gull", from_on="2019-01-01")
    assert spells(session) == [([2015], None)]
    session.scalars(select(Membership)).one().billing_email = "pay@fjord.example"
    for _time in range(2):
        bring(SPELL, ["Fjord", "gull", "2026-01-01", "2026-12-31", ""])
        assert sorted(years for years, _end in spells(session)) == [[2015], [2026]]
    assert set(session.scalars(select(Membership.billing_email))) == {"pay@fjord.example"}


def test_a_representative_from_a_list_gets_no_sessions_by_mail(browser, session, make, work):
    company = make.Organisation(display_name=FJORD[0], number_kind="norwegian", number=FJORD[1])
    place = make.Participation(organisation=company)
    make.CohortSession(cohort=place.cohort, starts_at=days(3))
    written(browser, session, work, csv(HEADINGS, FJORD))
    assert session.scalars(select(Affiliation)).one().organisation == company
    assert not session.scalars(select(OutgoingMail)).all()


@pytest.fixture
def approve_merge(browser, session, make):
    def approve():
        session.rollback()
        browser.sign_in(make.staff("membership"))
        browser.send("members.approve_merge", id=session.scalar(select(MergeRecord.id)))
        session.expire_all()

    return approve


def one(session, model, **where):
    return session.scalars(select(model).filter_by(**where)).one()


def going_on(session):
    return session.scalars(select(Membership.number).filter_by(ends_on=None)).all()


def test_the_address_of_a_merged_account_gives_no_role_back(
    browser, session, work, bring, approve_merge
):
    rows = (
        ["Bedrift", "Kontaktperson", "E-post", "Rolle"],
        ["Fjord", "Kari Ås", "kari@fjord.example", "Administrator"],
        ["Fjord", "Kari Ås", "kari@privat.example", "Administrator"],
    )
    bring(*rows)
    kept, lost = (one(session, Person, email=row[2]) for row in rows[1:])
    browser.fill("members.merge_person", {"called": kept.email, "reason": "The same."}, id=lost.id)
    approve_merge()
    role = one(session, Affiliation, ends_at=None)
    browser.send("members.end_affiliation", slug=role.organisation.slug, id=role.id)
    row = bring(*rows)
    roles = session.scalars(select(Affiliation.role).filter_by(ends_at=None)).all()
    assert roles == []
    said = "kari@privat.example is left out: its account was merged"
    assert said in shown(browser, row)
    alone = checked(browser, session, work, csv(rows[0][1:3], rows[2][1:3]))
    assert said in shown(browser, alone)


def test_the_name_of_a_merged_company_makes_no_new_member(browser, session, bring, approve_merge):
    names = ("Fjord Robotics", "Fjordrobot")
    rows = (SPELL[:3], *([name, "gull", "2026-01-01"] for name in names))
    bring(*rows)
    kept, lost = (one(session, Organisation, display_name=name) for name in names)
    answers = {"called": kept.slug, "reason": "It stood twice in the list."}
    browser.fill("members.merge_organisation", answers, slug=lost.slug)
    approve_merge()
    assert len(going_on(session)) == 1
    row = bring(*rows)
    assert len(going_on(session)) == 1
    assert "“Fjordrobot” is a part of Fjord Robotics now" in shown(browser, row)


def test_who_left_is_no_member_again_by_the_first_day_chosen_for_all(browser, session, bring):
    bring(SPELL, ["Fjord", "gull", "2025-01-01", "", "2025-12-31"])
    assert going_on(session) == []
    row = bring(["Bedrift", "Til"], ["Fjord", "2026-12-31"], tier="gull", from_on="2026-01-01")
    assert going_on(session) == [], shown(browser, row)


@pytest.mark.parametrize("last", ["", "2026-12-31"])
def test_who_left_and_came_back_within_a_period_is_a_member(browser, session, bring, last):
    bring(SPELL, ["Fjord", "gull", "2026-01-01", "", ""])
    rows = (
        SPELL,
        ["Fjord", "gull", "2026-01-01", "", "2026-02-28"],
        ["Fjord", "gull", "2026-06-01", last, ""],
    )
    row = bring(*rows)
    once, said = going_on(session), shown(browser, row)
    bring(*rows)
    assert len(going_on(session)) == 1
    assert once == going_on(session), said


def test_the_preview_promises_no_second_membership_within_the_first(bring):
    year = ["Fjord", "gull", "2025-01-01", "2025-12-31"]
    row = bring(
        [*SPELL, "Kontaktperson", "E-post"],
        [*year, "2025-06-30", "Kari Ås", "kari@fjord.example"],
        [*year, "", "Ola Li", "ola@fjord.example"],
    )
    assert row.tallies["refused"] == 0, "the preview promised what was then refused"


def test_a_list_renews_a_member_that_took_over_another(
    time_machine, browser, session, make, bring, approve_merge
):
    time_machine.move_to("2026-01-10T09:00:00+01:00", tick=True)
    browser.sign_in(make.staff("membership"))
    bring(
        SPELL[:4],
        ["Fjord", "gull", "2025-01-01", "2025-12-31"],
        ["Ravn", "gull", "2025-03-01", "2026-02-28"],
    )
    kept, lost = session.scalars(select(Organisation).order_by(Organisation.display_name))
    answers = {"called": kept.slug, "reason": "It was bought."}
    browser.fill("members.merge_organisation", answers, slug=lost.slug)
    approve_merge()
    bring(SPELL[:4], *([name, "gull", "2026-01-01", "2026-12-31"] for name in ("Fjord", "Ulv")))
    periods = select(MembershipPeriod.from_on).where(
        MembershipPeriod.membership.has(organisation_id=kept.id)
    )
    assert "2026-01-01" in [str(day) for day in session.scalars(periods)]


@pytest.mark.parametrize(
    ("last", "since", "years"),
    [
        ("2018-12-31", "2015-01-01", [2015]),
        ("2024-12-31", "2015-01-01", [2015]),
        ("2025-05-31", "2015-01-01", [2015]),
        ("2025-12-31", "2015-01-01", [2015, 2026]),
        ("2018-12-31", "2019-01-01", [2015, 2019, 2026]),
    ],
)
def test_member_since_fills_no_lapsed_years(browser, session, bring, last, since, years):
    bring(SPELL, ["Fjord", "gull", "2015-01-01", last, ""])
    row = bring(["Bedrift", "Medlemskap", "Medlem siden"], ["Fjord", "gull", since])
    assert spells(session) == [(years, None)]
    assert ("only a row with a later first day" in shown(browser, row)) is (years == [2015])


@pytest.mark.parametrize(("role", "status"), [("Administrator", 302), ("Medlem", 404)])
def test_a_list_that_demotes_another_members_deputy_releases_them_without_a_letter(
    browser, another_browser, session, make, bring, role, status
):
    kim = make.colleague(make.voting_member(display_name="Fjord"), "representative")
    make.Affiliation(person=kim, organisation=make.Organisation(), role="administrator")
    make.MembershipTerms(outside_deputies=True)
    another_browser.sign_in(make.colleague(make.voting_member(slug="strime")))
    ballot = make.ballot()
    vote = {"id": ballot.id, "slug": "strime"}
    another_browser.fill("governance.name_deputy", {"address": kim.email}, **vote)
    bring(["Bedrift", "Kontaktperson", "E-post", "Rolle"], ["Fjord", kim.name, kim.email, role])
    assert not session.scalar(select(OutgoingMail).where(OutgoingMail.person_id != kim.id))
    browser.sign_in(kim)
    answer = {"chosen": str(ballot.options[0].id)}
    browser.send("governance.cast_vote", answer, expect=status, **vote)


def test_the_preview_counts_no_lapsed_member_as_one_without_a_representative(
    browser, session, make, work
):
    browser.sign_in(make.staff("administrator"))
    make.MembershipTier(code="gold")
    span = [f"{days(each):%Y-%m-%d}" for each in (-800, -436)]
    content = csv(["Bedrift", "Medlemskap", "Fra", "Til"], ["Fjord", "gold", *span])
    row = checked(browser, session, work, content)
    warns = "nobody who can act for it" in browser.get("members.member_import", id=row.id).text
    browser.press("members.member_import", "Write", id=row.id)
    work()
    assert "Fjord" in browser.get("members.staff_organisations").main.text
    listed = browser.get("members.staff_organisations", show="unrepresented").select("tbody tr")
    assert (warns, len(listed)) == (False, 0)
