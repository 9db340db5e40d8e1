"""What rows of a list do, and what they cannot: seen in the preview before anything is written."""

from datetime import date, timedelta

import pytest
from sqlalchemy import func, select

from portal.core import clock
from portal.models import (
    Affiliation,
    AuditEvent,
    ImportRow,
    Membership,
    MembershipPeriod,
    Organisation,
    Person,
    PersonState,
)
from portal.platform.language import translate
from tests.factories.members import today
from tests.feature.members.import_steps import (
    FJORD,
    HEADINGS,
    SKOG,
    checked,
    csv,
    verdicts,
    written,
    xlsx,
)

MEMBERS = ["Bedrift", "Orgnr", "Medlemskap", "Fra", "Til"]


@pytest.fixture(autouse=True)
def staff(make, browser):
    person = make.staff("membership", name="Staff One")
    browser.sign_in(person)
    return person


def reasons(session, row):
    """Return what is wrong with each row, by number and field."""
    found = select(ImportRow.number, ImportRow.findings).where(ImportRow.import_id == row.id)
    return {
        (number, finding["field"]): finding["reason"]["text"]
        for number, findings in session.execute(found)
        for finding in findings
    }


def test_a_messy_list_is_read_as_it_was_meant(browser, session, work):
    content = csv(
        ["Medlemsliste pr. 01.02.2026", "", "", "", "", ""],
        ["", "", "", "", "", ""],
        ["BEDRIFT", "Org nr.", "Poststed", "Fornavn", "Etternavn", "E-post"],
        ["Fjord Robotics", "NO 923 609 016 MVA", "Ålesund", "Kari", "Ås", " Kari@Fjord.Example "],
        ["", "", "", "", "", ""],
        ["Fjord Robotics", "923609016.0", "Ålesund", "Ola", "Ås", "ola@fjord.example"],
        ["", "", "", "", "", ""],
    )
    row = written(browser, session, work, content)
    assert (row.header, row.total, row.tallies["written"]) == (3, 2, 2)
    assert session.scalars(select(Organisation.number)).all() == ["923609016"]
    names = session.scalars(select(Person.name).where(Person.email.like("%@fjord.example"))).all()
    assert sorted(names) == ["Kari Ås", "Ola Ås"]


def test_a_workbook_does_what_a_csv_does(browser, session, work):
    numbers = [FJORD[0], float(FJORD[1]), *FJORD[2:]]
    row = written(browser, session, work, xlsx(HEADINGS, numbers, SKOG), "liste.xlsx")
    assert row.tallies["written"] == 2
    again = checked(browser, session, work, csv(HEADINGS, FJORD, SKOG, alphabet="utf-8-sig"))
    assert verdicts(session, again) == {2: "same", 3: "same"}


def test_the_preview_shows_the_telephone_number_that_is_kept(browser, session, work):
    content = csv([*HEADINGS, "Telefon"], [*FJORD, "4741234560"], [*SKOG, "412345"])
    row = checked(browser, session, work, content)
    text = browser.get("members.member_import", id=row.id).select_one("main table").text
    assert "Kari Ås, Phone: “+4741234560”" in text
    assert "“412345” is no whole telephone number. It is left out." in text


def test_errors_name_row_and_column_and_the_wrong_check_digit(browser, session, work):
    wrong = ["Feil", "923609017", "Oslo", "Per", "per at feil.no", "Sjef"]
    row = checked(browser, session, work, csv(HEADINGS, FJORD, wrong))
    assert verdicts(session, row) == {2: "new", 3: "wrong"}
    page = browser.get("members.member_import", id=row.id, show="wrong")
    [line] = page.select("main tbody tr")
    text = line.get_text(" ", strip=True)
    assert text.startswith("3 ")
    assert "Org.nr. : 923609017" in text or "Org.nr.: 923609017" in text
    assert "the last would be 6" in text
    assert "E-post: per at feil.no" in text
    assert "Rolle: Sjef" in text
    browser.press("members.member_import", "Write 1 row", id=row.id)
    work()
    assert session.scalars(select(Organisation.display_name)).all() == ["Fjord Robotics"]


def test_rows_that_contradict_one_another_are_refused_so_that_no_order_decides(
    browser, session, work
):
    other = [*FJORD[:2], "Molde", "Ola Ås", "ola@fjord.example", ""]
    row = checked(browser, session, work, csv(HEADINGS, FJORD, other))
    assert verdicts(session, row) == {2: "new", 3: "wrong"}
    said = "Row %(row)s of this list says “%(other)s”. Both cannot be true."
    assert reasons(session, row) == {(3, "place"): said}
    page = browser.get("members.member_import", id=row.id)
    assert "Row 2 of this list says “Ålesund”" in page.text


def test_an_organisation_without_a_number_is_known_by_its_name_and_given_its_number(
    browser, session, work, make
):
    kept = make.Organisation(display_name="Fjord Robotics", legal_name="Fjord Robotics AS")
    row = written(
        browser, session, work, csv(["Bedrift", "Orgnr"], ["FJORD ROBOTICS AS", FJORD[1]])
    )
    assert row.tallies["written"] == 1
    assert [(o.id, o.number, o.display_name) for o in session.scalars(select(Organisation))] == [
        (kept.id, "923609016", "Fjord Robotics")
    ]


def test_an_organisation_is_known_by_its_name_in_full_however_that_is_written(
    browser, session, work, make
):
    make.Organisation(display_name="Nordlys", legal_name="Ærlig Polarlys Holding AS")
    rows = csv(["Bedrift", "Sted"], ["ÆRLIG  POLARLYS HOLDING AS", "Molde"])
    assert verdicts(session, checked(browser, session, work, rows)) == {2: "changed"}


def test_two_organisations_of_one_name_need_a_number(browser, session, work, make):
    for number in ("923609016", "974760673"):
        make.Organisation(display_name="Fjord", slug=number, number=number, number_kind="norwegian")
    row = checked(browser, session, work, csv(["Bedrift", "Poststed"], ["Fjord", "Bergen"]))
    assert "Several organisations are called so" in reasons(session, row)[2, "display_name"]
    row = checked(
        browser,
        session,
        work,
        csv(["Bedrift", "Orgnr", "Poststed"], ["Fjord", "923609016", "Oslo"]),
    )
    assert verdicts(session, row) == {2: "changed"}


def test_people_with_a_password_keep_the_name_that_they_gave_themselves(
    browser, session, work, holder
):
    holder(email="kari@fjord.example", name="Kari Selvvalgt")
    row = written(browser, session, work, csv(HEADINGS, FJORD))
    assert row.tallies["written"] == 1
    kari = session.scalars(select(Person).where(Person.email == "kari@fjord.example")).one()
    assert kari.name == "Kari Selvvalgt"
    assert session.scalars(select(Affiliation.person_id)).all() == [kari.id]


def test_so_do_people_who_sign_in_without_a_password(browser, session, work, make):
    own = {"name": "Kari Selvvalgt", "phone": "+4741234560", "language": "en"}
    kari = make.Person(email="kari@fjord.example", last_signed_in_at=clock.now(), **own)
    content = csv([*HEADINGS, "Telefon", "Språk"], [*FJORD, "99887766", "Norsk"])
    assert written(browser, session, work, content).tallies["written"] == 1
    assert {name: getattr(kari, name) for name in own} == own


def test_a_role_or_title_is_replaced_and_the_old_one_ends(browser, session, work, make):
    organisation = make.Organisation(
        display_name="Fjord Robotics", number="923609016", number_kind="norwegian"
    )
    make.colleague(organisation, "member", email="kari@fjord.example", name="Kari Ås")
    headings = ["Bedrift", "Orgnr", "E-post", "Rolle", "Stilling"]
    line = ["Fjord Robotics", "923609016", "kari@fjord.example", "Representant", "Daglig leder"]
    assert written(browser, session, work, csv(headings, line)).tallies["written"] == 1
    live = session.scalars(select(Affiliation).where(Affiliation.ends_at.is_(None))).one()
    assert (str(live.role), live.title) == ("representative", "Daglig leder")
    line[4] = "Styreleder"
    assert written(browser, session, work, csv(headings, line)).tallies["written"] == 1
    session.expire_all()
    live = session.scalars(select(Affiliation).where(Affiliation.ends_at.is_(None))).one()
    assert (str(live.role), live.title) == ("representative", "Styreleder")
    assert session.scalar(select(func.count()).select_from(Affiliation)) == 3
    actions = session.scalars(
        select(AuditEvent.action).where(AuditEvent.action.like("affiliation.%"))
    ).all()
    assert actions == ["affiliation.changed", "affiliation.changed"]


def test_an_empty_cell_changes_nothing(browser, session, work):
    written(browser, session, work, csv(HEADINGS, FJORD))
    row = checked(browser, session, work, csv(HEADINGS, [*FJORD[:2], "", "", FJORD[4], ""]))
    assert verdicts(session, row) == {2: "same"}


def test_a_blocked_person_gets_no_role(browser, session, work, make):
    make.Person(email="kari@fjord.example", name="Kari Ås", state=PersonState.BLOCKED)
    row = checked(browser, session, work, csv(HEADINGS, FJORD))
    assert reasons(session, row) == {(2, "email"): "This person’s account is blocked or closed."}


MISSING = [
    (["Bedrift", "Orgnr"], ["", "923609016"], "display_name", "needs a name"),
    (["Land", "E-post"], ["Norge", "a@b.no"], "person_name", "needs a name"),
    (["Bedrift", "Kontaktperson"], ["", "Kari"], "email", "needs an e-mail"),
    (["E-post", "Person", "Tittel", "Bedrift"], ["", "", "Sjef", ""], "", "neither"),
    (MEMBERS, ["Fjord", "", "Gull", "", "31.12.2026"], "from_on", "on which day"),
    (MEMBERS, ["Fjord", "", "Gull", "31.12.2026", "01.01.2026"], "last_on", "after the first"),
    (
        MEMBERS,
        ["Fjord", "", "Plast", "01.01.2026", "31.12.2026"],
        "tier",
        "no kind of membership called",
    ),
    (MEMBERS, ["Fjord", "", "", "01.01.2026", "31.12.2026"], "tier", "Say which kind"),
    (["E-post", "Person", "Medlemskap"], ["a@b.no", "Kari", "Gull"], "tier", "an organisation"),
]


def test_what_is_missing_is_told_at_its_field(browser, session, work, make, subtests):
    make.MembershipTier(code="gold", name_en="Gold", name_nb="Gull")
    for headings, line, field, words in MISSING:
        with subtests.test(line=line):
            content = csv(headings, line, ["x"] * len(line))
            chosen = {} if "Fra" in headings else {"from_on": "2026-01-01"}
            row = checked(browser, session, work, content, **chosen)
            told = {at: text for (number, at), text in reasons(session, row).items() if number == 2}
            assert words in told[field]


def test_a_membership_starts_once_and_goes_on_with_the_next_period(browser, session, work, make):
    make.MembershipTier(code="gold", name_en="Gold", name_nb="Gull")
    first = ["Fjord", "923609016", "Gull", "01.01.2026", "31.12.2026"]
    second = ["Fjord", "923609016", "gold", "01.01.2027", "31.12.2027"]
    row = written(browser, session, work, csv(MEMBERS, first))
    assert row.tallies["written"] == 1
    row = checked(browser, session, work, csv(MEMBERS, first, second))
    assert verdicts(session, row) == {2: "same", 3: "changed"}
    browser.press("members.member_import", "Write 1 row", id=row.id)
    work()
    periods = session.execute(
        select(MembershipPeriod.from_on, MembershipPeriod.to_on).order_by(MembershipPeriod.from_on)
    ).all()
    assert [(str(a), str(b)) for a, b in periods] == [
        ("2026-01-01", "2027-01-01"),
        ("2027-01-01", "2028-01-01"),
    ]
    overlapping = ["Fjord", "923609016", "Gull", "01.06.2027", "31.05.2028"]
    row = checked(browser, session, work, csv(MEMBERS, overlapping))
    assert "overlaps" in reasons(session, row)[2, "from_on"]


def test_where_invoices_go_comes_along_and_goes_out_again(browser, session, work, make):
    make.MembershipTier(code="gold", name_en="Gold", name_nb="Gull")
    headings = [*MEMBERS[:4], "Faktura e-post", "Deres ref."]
    fjord = ["Fjord", "923609016", "Gull", "01.01.2026", "Regnskap@Fjord.example", "4711"]
    written(browser, session, work, csv(headings, fjord))
    member = session.scalars(select(Membership)).one()
    assert (member.billing_email, member.invoice_reference) == ("regnskap@fjord.example", "4711")
    row = checked(browser, session, work, csv(headings, fjord))
    assert verdicts(session, row) == {2: "same"}
    browser.get("members.export_members")
    assert "regnskap@fjord.example;4711" in browser.response.text
    row = checked(
        browser, session, work, csv(["Navn", "Faktura e-post"], ["Skog", "a@skog.example"])
    )
    assert "is no member" in browser.get("members.member_import", id=row.id).text


def test_a_membership_that_ended_is_not_begun_again_by_its_old_period(browser, session, work, make):
    tier = make.MembershipTier(code="gold", name_en="Gold", name_nb="Gull")
    organisation = make.Organisation(display_name="Fjord", number="923609016",
                                     number_kind="norwegian")  # fmt: skip
    ended = make.Membership(organisation=organisation, ends_on=today(), end_reason="resigned")
    period = make.MembershipPeriod(membership=ended, tier=tier)
    days = [period.from_on.isoformat(), (period.to_on - timedelta(days=1)).isoformat()]
    row = checked(browser, session, work, csv(MEMBERS, ["Fjord", "923609016", "Gull", *days]))
    assert row.tallies == {"same": 1}


def test_an_organisation_comes_in_without_the_person_who_has_no_address(browser, session, work):
    rows = csv(HEADINGS, [*FJORD[:4], "", ""])
    row = written(browser, session, work, rows)
    page = browser.get("members.member_import", id=row.id)
    assert "Kari Ås is left out: without an e-mail address" in page.text
    assert session.scalars(select(Organisation.display_name)).all() == ["Fjord Robotics"]


def test_the_first_person_of_an_organisation_can_act_for_it(browser, session, work, make):
    make.MembershipTier(code="partner")
    second = [*SKOG[:3], "Eva Moe", "eva@skog.example", ""]
    nobody = ["Havbruk", "", "Bodø", "", "", ""]
    chosen = {"tier": "partner", "from_on": today().isoformat()}
    row = checked(browser, session, work, csv(HEADINGS, SKOG, second, nobody), **chosen)
    assert row.tallies["unrepresented"] == 1
    page = browser.press("members.member_import", "Write", id=row.id)
    work()
    roles = select(Person.email, Affiliation.role).join(
        Affiliation, Affiliation.person_id == Person.id
    )
    assert dict(session.execute(roles.where(Person.email.like("%@skog.example"))).all()) == {
        "ola@skog.example": "administrator",
        "eva@skog.example": "member",
    }
    page = browser.get("members.staff_organisations", show="unrepresented")
    assert [name.text for name in page.select("tbody th")] == ["Havbruk"]


def test_somebody_acts_for_a_company_beside_its_own_address(browser, session, work, make):
    make.MembershipTier(code="partner")
    post, ada = ["Fjord", "", "post@fjord.example"], ["Fjord", "Ada Lie", "ada@fjord.example"]
    rows = csv(["Bedrift", "Kontaktperson", "E-post"], post, ada)
    row = written(browser, session, work, rows, tier="partner", from_on=today().isoformat())
    assert "unrepresented" not in row.tallies
    page = browser.get("members.member_import", id=row.id)
    assert "post@fjord.example joins Fjord: Administrator" in page.text
    roles = select(Affiliation.role).join(Person, Affiliation.person_id == Person.id)
    assert set(session.scalars(roles.where(Person.name == "Ada Lie"))) == {"administrator"}


def test_a_list_before_there_is_any_kind_of_membership_says_so(browser, session, work):
    browser.language = "nb"
    row = checked(browser, session, work, csv(MEMBERS, [*FJORD[:2], "Partner", "", ""]))
    page = browser.get("members.member_import", id=row.id)
    assert "Det finnes ingen medlemskategorier ennå." in page.text
    assert "Legg til" in browser.get("members.import_columns", id=row.id).text
    assert translate("") == ""


def test_the_number_of_a_company_that_was_taken_over_makes_no_new_one(browser, session, work, make):
    kept = make.Organisation(display_name="Kept")
    make.Organisation(number=FJORD[1], number_kind="norwegian", merged_into_id=kept.id)
    row = checked(browser, session, work, csv(HEADINGS, FJORD))
    assert verdicts(session, row) == {2: "wrong"}
    assert "is a part of Kept" in browser.get("members.member_import", id=row.id).main.text


def test_staff_import_no_role_for_themselves_and_no_membership_of_their_own(
    browser, session, work, make, staff
):
    make.MembershipTier(code="gold")
    own = make.Organisation(display_name="Own", legal_name="Own")
    make.Affiliation(person=staff, organisation=own, role="member")
    content = csv(
        ["Navn", "Kontaktperson", "E-post", "Rolle", "Medlemskap", "Fra"],
        ["Own", staff.name, staff.email, "Administrator", "", ""],
        ["Other", staff.name, staff.email, "Administrator", "", ""],
        ["Own", "", "", "", "gold", str(today())],
        ["Own", "Kari Ås", "kari@own.example", "Administrator", "", ""],
    )
    row = written(browser, session, work, content)
    assert {number for number, _field in reasons(session, row)} == {2, 3, 4}
    assert session.scalars(select(Membership)).all() == []
    assert session.scalars(select(Affiliation.role).filter_by(person=staff)).all() == ["member"]
    assert row.tallies["written"] == 1


def test_the_preview_tells_each_of_the_staff_which_rows_are_their_own_matter(
    browser, session, work, make, staff
):
    make.MembershipTier(code="gold")
    colleague = make.staff("membership")
    make.Affiliation(person=staff, organisation=make.Organisation(display_name="Own"))
    rows = ([name, "", "gold", str(today()), ""] for name in ("Other", "Own"))
    row = checked(browser, session, work, csv(MEMBERS, *rows))
    page = browser.get("members.member_import", id=row.id)
    assert "You cannot write row 3" in page.main.text
    assert "Write 1 row" in page.main.text
    flagged = ["A colleague has to import" in line.text for line in page.select("tbody tr")]
    assert flagged == [False, True]
    browser.sign_in(colleague)
    assert "olleague" not in browser.get("members.member_import", id=row.id).main.text
    browser.press("members.member_import", "Write", id=row.id)
    work()
    session.rollback()
    assert row.tallies["written"] == 2


def test_a_list_of_own_matters_alone_is_not_offered_to_be_written(
    browser, session, work, make, staff
):
    make.MembershipTier(code="gold")
    make.Affiliation(person=staff, organisation=make.Organisation(display_name="Own"))
    row = checked(browser, session, work, csv(MEMBERS, ["Own", "", "gold", str(today()), ""]))
    page = browser.get("members.member_import", id=row.id)
    assert not page.select("form[action$='/confirm']")
    assert page.main.find("a", string="Change the columns")


def test_the_first_of_two_confirms_no_membership_of_their_own(browser, session, work, make, staff):
    make.MembershipTier(code="gold", two_approve=True)
    make.Affiliation(person=staff, organisation=make.Organisation(display_name="Own"))
    row = checked(browser, session, work, csv(MEMBERS, ["Own", "", "gold", str(today()), ""]))
    for person in (staff, make.staff("membership")):
        browser.sign_in(person)
        browser.send("members.confirm_import", {"edited_version": str(row.version)}, id=row.id)
    work()
    session.rollback()
    assert (row.state, session.scalars(select(Membership)).all()) == ("done", [])


@pytest.mark.parametrize(("last", "state"), [("", "approved"), ("2020-12-31", "submitted")])
def test_a_membership_that_runs_answers_an_application(browser, session, work, make, last, state):
    tier, firm = make.MembershipTier(code="gold"), make.Organisation(display_name="Nordlys")
    application = make.MembershipApplication(organisation=firm, tier=tier, sent=True)
    written(browser, session, work, csv(MEMBERS, ["Nordlys", "", "gold", "2020-01-01", last]))
    assert application.state == state


def test_somebody_who_never_was_here_is_changed_and_found_by_the_new_name(browser, session, work):
    headings = [*HEADINGS, "Telefon", "Språk"]
    written(browser, session, work, csv(headings, [*FJORD, "41234560", "norsk"]))
    married = [*FJORD[:3], "Kari Berg", *FJORD[4:], "99887766", "engelsk"]
    written(browser, session, work, csv(headings, married))
    kari = session.scalars(select(Person).filter_by(email=FJORD[4])).one()
    assert (kari.name, kari.phone, kari.language) == ("Kari Berg", "99887766", "en")
    assert "Kari Berg" in browser.get("members.staff_people", begins="berg").main.text
    row = checked(browser, session, work, csv(headings, married))
    assert verdicts(session, row) == {2: "same"}


def test_one_number_beside_two_people_is_that_of_the_first(browser, session, work):
    two = ["Fjord", "Kari Ås / Ola Li", "kari@fjord.example, ola@fjord.example", "41234560"]
    written(browser, session, work, csv(["Bedrift", "Kontakt", "E-post", "Telefon"], two))
    phones = select(Person.name, Person.phone).where(Person.email.like("%@fjord.example"))
    assert dict(session.execute(phones).all()) == {"Kari Ås": "41234560", "Ola Li": ""}


LEAVING = ["Bedrift", "Orgnr", "Medlemskap", "Fra", "Utmeldt"]


def test_a_later_list_ends_a_membership_and_does_not_change_its_kind(browser, session, work, make):
    for code in ("gull", "bronse"):
        make.MembershipTier(code=code)
    written(browser, session, work, csv(LEAVING, [*FJORD[:2], "gull", "01.01.2023", ""]))
    row = checked(browser, session, work, csv(LEAVING, [*FJORD[:2], "bronse", "01.01.2023", ""]))
    assert "of another kind already" in reasons(session, row)[2, "tier"]
    left = csv(LEAVING, [*FJORD[:2], "gull", "01.01.2023", "30.06.2025"])
    written(browser, session, work, left)
    ended = session.scalars(select(Membership)).one()
    assert (ended.ends_on, ended.end_reason) == (date(2025, 7, 1), "resigned")
    assert verdicts(session, checked(browser, session, work, left)) == {2: "same"}


@pytest.mark.parametrize("order", [1, -1])
def test_that_a_member_left_once_does_not_end_the_membership_that_it_began_later(
    browser, session, work, make, order
):
    make.MembershipTier(code="gull")
    spans = [("01.01.2018", "31.12.2020"), ("01.01.2023", "")][::order]
    content = csv(LEAVING, *([*FJORD[:2], "gull", *span] for span in spans))
    for _time in range(2):
        row = written(browser, session, work, content)
        assert len(session.scalars(select(Membership).filter_by(ends_on=None)).all()) == 1
    assert verdicts(session, row) == {2: "same", 3: "same"}
    page = browser.get("members.member_import", id=row.id, show="same")
    assert "left on 31 December 2020 and came back later" in page.main.text
