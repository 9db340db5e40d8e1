"""Earlier aid comes in as a list, and links from the register of groups."""

from datetime import UTC, date, datetime

import pytest
from hypothesis import HealthCheck, given, settings, strategies as st
from sqlalchemy import select, update

from portal.aid import jobs
from portal.aid.pasted_lines import read_lines
from portal.aid.queries import groups
from portal.aid.service import undertakings
from portal.models import AidEntry, AidKind, CompanyGroupLink, ControlLink, Reminder
from portal.platform.database import transaction

LIST = """Company\tDay\tSum\tCurrency\tFrom\tFor
310000014\t31.12.2025\t10 000,50\tEUR\t\tA desk
Fjordlyd\t1. mars 2024\t5.000\teuro\tInnovation Norway\tA fair
"""


@pytest.fixture
def company(make):
    return make.Organisation(display_name="Fjordlyd", number_kind="norwegian", number="310000014")


@pytest.fixture
def staff(browser, make):
    make.AidScheme(key="small")
    browser.sign_in(make.staff("programmes"))


def test_a_list_from_a_spreadsheet_is_entered(browser, session, company, staff):
    browser.fill("aid.enter_list", {"scheme": "small", "lines": LIST})
    entries = session.scalars(select(AidEntry).order_by(AidEntry.granted_on)).all()
    assert [(e.granted_on, e.cents, e.kind) for e in entries] == [
        (date(2024, 3, 1), 5_000_00, AidKind.DECLARED),
        (date(2025, 12, 31), 10_000_50, AidKind.EARLIER),
    ]


def test_a_list_with_a_title_and_a_sum_is_read_and_pasted_again_when_it_has_grown(
    browser, session, company, staff
):
    whole = f"Aid that we gave, 2024 and 2025\t\t\t\t\t\n\n{LIST}Sum\t\t15 000,50\t\t\t\n"
    browser.fill("aid.enter_list", {"scheme": "small", "lines": whole})
    grown = f"{whole}Fjordlyd\t2.3.2025\t500\tEUR\t\tA course"
    browser.fill("aid.enter_list", {"scheme": "small", "lines": grown})
    page = browser.get("aid.index")
    assert "One grant is entered." in page.text
    assert "2 were there already." in page.text
    assert len(session.scalars(select(AidEntry)).all()) == 3
    only_a_title = {"scheme": "small", "lines": "Aid\t\t\t\t\t"}
    page = browser.send("aid.enter_list", only_a_title, expect=422)
    assert "There is no grant in these lines" in page.text


def test_a_list_names_unconfirmed_companies_before_it_is_entered(browser, session, make, staff):
    make.Organisation(display_name="Alfa", confirmed_at=None)
    make.Organisation(display_name="Beta", confirmed_at=None)
    answers = {"scheme": "small", "lines": "Alfa;1.3.2025;500;EUR;;Desk"}
    page = browser.fill("aid.enter_list", answers, expect=422)
    assert "Not confirmed yet: Alfa." in page.text
    assert "administers these" not in page.text
    answers["unconfirmed"] = page.select_one("[name=unconfirmed]")["value"]
    other = answers | {"lines": "Beta;1.3.2025;500;EUR;;Desk"}
    assert "Not confirmed yet: Beta." in browser.send("aid.enter_list", other, expect=422).text
    browser.send("aid.enter_list", answers)
    assert session.scalars(select(AidEntry)).one().organisation.slug == "alfa"


def test_headings_say_which_column_is_which(browser, session, company, staff):
    lines = (
        "Dato;Bedrift;Formål;Støtte fra;Beløp;Valuta;;\n"
        "2025-12-31 00:00:00;Fjordlyd;Course;Innovasjon Norge;500;Eur.;;"
    )
    browser.fill("aid.enter_list", {"scheme": "small", "lines": lines})
    entry = session.scalars(select(AidEntry)).one()
    assert (entry.granted_on, entry.cents) == (date(2025, 12, 31), 500_00)
    assert (entry.purpose, entry.grantor) == ("Course", "Innovasjon Norge")


def test_short_years_and_numbers_as_on_invoices_are_read(browser, session, company, staff):
    lines = "NO 310 000 014 MVA;12.03.25;500;EUR;;Desk\n310.000.014mva;1.feb.24;500;EUR;;Desk"
    browser.fill("aid.enter_list", {"scheme": "small", "lines": lines})
    days = session.scalars(select(AidEntry.granted_on).order_by(AidEntry.granted_on)).all()
    assert days == [date(2024, 2, 1), date(2025, 3, 12)]


def test_a_list_pasted_again_after_a_merger_is_known(browser, make, session, company, staff):
    browser.fill("aid.enter_list", {"scheme": "small", "lines": LIST})
    company.merged_into_id = make.Organisation(display_name="Nordlyd").id
    session.commit()
    again = LIST.replace("Fjordlyd", "Nordlyd").replace("310000014", "Nordlyd")
    browser.fill("aid.enter_list", {"scheme": "small", "lines": again})
    assert "2 were there already." in browser.get("aid.index").text


UNREADABLE = [
    ("Nobody;31.12.2025;1;EUR;;x", "Line 1: we know no organisation “Nobody”"),
    ("Fjordlyd;31.02.2025;1;EUR;;x", "Line 1: “31.02.2025” is no day"),
    ("Fjordlyd;25-03-12;1;EUR;;x", "Line 1: “25-03-12” is no day"),
    ("Fjordlyd;31.12.2099;1;EUR;;x", "Line 1: “31.12.2099” has not come yet."),
    ("Fjordlyd;31.12.2025;-1;EUR;;x", "Line 1: “-1” is no sum above zero"),
    ("Fjordlyd;31.12.2025;310000014;NOK;;x", "Line 1: “310000014” is more than 100,000,000."),
    ("Fjordlyd;31.12.2025;1;USD;;x", "only NOK and EUR can be entered"),
    ("Fjordlyd;31.12.2025;1", "Line 1 has to have six cells, and has 3:"),
    ("Fjordlyd;31.12.2025;kr 300;EUR;;x", "Line 1: “kr 300 EUR” has two currencies."),
    ("Fjordlyd;31.12.2025;€ 300;NOK;;x", "Line 1: “€ 300 NOK” has two currencies."),
    ("Fjordlyd;31.12.2025;1;EUR;;", "does not say what the aid was for"),
    ("Fjordlyd;31.12.2015;1;NOK;;x", "no exchange rate for 31 December 2015"),
]


def test_a_line_that_cannot_be_read_says_why_and_nothing_is_entered(
    browser, session, company, staff, subtests
):
    for line, said in UNREADABLE:
        with subtests.test(line=line):
            both = f"{line}\n{line}"
            page = browser.send("aid.enter_list", {"scheme": "small", "lines": both}, expect=422)
            assert said in page.text
            assert said.replace("Line 1", "Line 2") in page.text
            assert session.scalars(select(AidEntry)).all() == []


def test_what_two_gave_on_one_day_are_two_grants_and_the_same_line_is_one(
    browser, session, company, staff
):
    line = "Fjordlyd;2.3.2025;500;EUR;{};A course\n"
    lines = "".join(map(line.format, ["Siva", "Vestland", "Siva"]))
    page = browser.fill("aid.enter_list", {"scheme": "small", "lines": lines})
    page = browser.get("aid.index")
    assert "2 grants are entered." in page.text
    assert "One was there already." in page.text
    first = session.scalars(select(AidEntry).where(AidEntry.grantor == "Siva")).one()
    browser.fill("aid.take_back", {"amount": "500", "reason": "Wrong"}, id=first.id)
    browser.fill("aid.enter_list", {"scheme": "small", "lines": lines})
    assert "One grant is entered." in browser.get("aid.index").text
    assert sum(session.scalars(select(AidEntry.cents))) == 1_000_00


def test_a_sum_may_bring_its_currency_and_a_lone_quotation_mark_is_a_letter(app, session, company):
    session.commit()
    lines = """Fjordlyd;2.3.2025;€ 300;;;"Desk
Fjordlyd;2.3.2025;EUR 300;EUR;;"A desk
for a year"
"Fjordlyd;2.3.2025;300;euro;;x
Fjordlyd;2.3.2025;kr 300;;;A 24" screen"""
    with app.app_context(), transaction(writing=False):
        grants, _wrong = read_lines(lines)
        assert [(each.amount, each.currency, each.purpose) for each in grants] == [
            (300_00, "EUR", "Desk"), (300_00, "EUR", "A desk for a year"),
            (300_00, "EUR", "x"),
            (300_00, "NOK", 'A 24" screen'),
        ]  # fmt: skip


@pytest.mark.parametrize(
    ("heading", "amount", "currency"),
    [
        ("Beløp (EUR)", 30_00, "EUR"),
        ("Beløp i 1000 kr", 30_000_00, "NOK"),
        ("Støtte, tusen euro", 30_000_00, "EUR"),
    ],
)
def test_a_heading_may_say_what_its_sums_are_counted_in(
    app, session, company, heading, amount, currency
):
    session.commit()
    lines = f"Bedrift;Dato;{heading};Valuta;Fra;Formål\nFjordlyd;2.3.2025;30;;;x"
    with app.app_context(), transaction(writing=False):
        grants, _wrong = read_lines(f"{lines}\nFjordlyd;2.3.2025;kr 30;;;x")
        assert [(each.amount, each.currency) for each in grants] == [
            (amount, currency),
            (30_00, "NOK"),
        ]


def test_days_with_slashes_are_asked_about_unless_the_list_tells_their_order(
    browser, session, company, staff
):
    lines = "Fjordlyd;3/12/2025;500;EUR;;Desk\nFjordlyd;3.11.2025;500;EUR;;Desk"
    page = browser.send("aid.enter_list", {"scheme": "small", "lines": lines}, expect=422)
    said = "“3/12/2025” may be 3 December 2025 or 12 March 2025."
    assert said in page.select_one("#days-error").text
    assert page.select_one("#lines").text.strip() == lines
    answered = {"scheme": "small", "lines": f"{lines}\nx", "days": "month_first"}
    page = browser.send("aid.enter_list", answered, expect=422)
    assert page.select_one("#days option[selected]")["value"] == "month_first"
    browser.send("aid.enter_list", answered | {"lines": lines})
    days = session.scalars(select(AidEntry.granted_on).order_by(AidEntry.granted_on)).all()
    assert days == [date(2025, 3, 12), date(2025, 11, 3)]


ORDERS_OF_DAYS = [
    (["3/12/2025", "3/25/2025"], [date(2025, 3, 12), date(2025, 3, 25)]),
    (["3/12/25", "25/3/2025"], [date(2025, 12, 3), date(2025, 3, 25)]),
    (
        ["3.12.2025", "3/25/2025", "4/4/25"],
        [date(2025, 12, 3), date(2025, 3, 25), date(2025, 4, 4)],
    ),
    (["3/12/2025", "25/3/2025", "3/25/2025"], [date(2025, 3, 25), date(2025, 3, 25)]),
    (["3.12.2025", "4/4/2025"], [date(2025, 12, 3), date(2025, 4, 4)]),
]


def test_a_number_above_twelve_tells_the_order_of_all_days(app, session, company, subtests):
    session.commit()
    for days, read in ORDERS_OF_DAYS:
        with subtests.test(days=days):
            lines = "\n".join(f"Fjordlyd;{day};500;EUR;;x" for day in days)
            with app.app_context(), transaction(writing=False):
                grants, wrong = read_lines(lines)
                assert [each.granted_on for each in grants] == read
                assert len(wrong) == len(days) - len(read)


@settings(
    derandomize=True, max_examples=80, deadline=None,
    suppress_health_check=[HealthCheck.function_scoped_fixture],
)  # fmt: skip
@given(st.text(alphabet='a1;,\t\n" .-/€%\u00a0', max_size=60))
def test_whatever_is_pasted_is_read_or_refused(app, company, text):
    with app.app_context(), transaction(writing=False):
        grants, _wrong = read_lines(text)
        assert all(grant.amount > 0 for grant in grants)


@pytest.fixture
def sister(session, make, company):
    """Return a company that has the same owner, as the register of groups tells."""
    sister = make.Organisation(number_kind="norwegian", number="310000022")
    for child in ("310000014", "310000022"):
        session.add(
            CompanyGroupLink(
                organisation_id=company.id, parent="999", parent_name="Holding", child=child,
                child_name=child, kind="KDAT", basis="100 %", since_on=date(2025, 1, 1),
                asked_at=datetime(2026, 1, 1, tzinfo=UTC),
            )
        )  # fmt: skip
    session.commit()
    return sister


def test_companies_of_one_owner_are_proposed_once(app, session, company, sister):
    for new in (1, 0):
        with app.app_context(), transaction():
            now = datetime(2026, 5, 1, tzinfo=UTC)
            assert undertakings.propose_from_registers(now=now) == new
    session.rollback()
    link = session.scalars(select(ControlLink)).one()
    assert {link.parent_id, link.child_id} == {company.id, sister.id}
    assert (link.state, link.valid_from) == ("proposed", date(2025, 1, 1))
    link.state, link.judged_at, link.valid_to = "confirmed", datetime.now(UTC), date(2025, 6, 1)
    session.commit()
    for since, new in ((date(2025, 1, 1), 0), (date(2025, 9, 1), 1)):  # it was bought once more
        session.execute(update(CompanyGroupLink).values(since_on=since))
        session.commit()
        with app.app_context(), transaction():
            assert undertakings.propose_from_registers(now=now) == new


def test_an_unconfirmed_foreign_number_displaces_nobody(app, session, make, company, sister):
    make.Organisation(number_kind="foreign", country="SE", number=sister.number, confirmed_at=None)
    session.commit()
    with app.app_context():
        jobs.propose_links()
    link = session.scalars(select(ControlLink)).one()
    assert {link.parent_id, link.child_id} == {company.id, sister.id}


def test_a_proposal_names_the_stakes_that_join_its_two_companies_and_no_others(
    app, browser, make, session, company, staff
):
    make.Organisation(number_kind="norwegian", number="310000022")
    names = {"999": "Zenit", "998": "Mellom", "310000014": "Fjordlyd", "310000022": "Yttersia"}
    names |= {str(number): f"Avis {number}" for number in range(30)}
    stakes = [("998", "310000022"), ("999", "998"), ("999", "310000014")]
    for parent, child in (*(("998", str(number)) for number in range(30)), *stakes):
        session.add(
            CompanyGroupLink(
                organisation_id=company.id, parent=parent, parent_name=names[parent], child=child,
                child_name=names[child], kind="KDAT", basis="60 %", asked_at=datetime.now(UTC),
            )
        )  # fmt: skip
    session.commit()
    with app.app_context(), transaction():
        undertakings.propose_from_registers(now=datetime.now(UTC))
    chain = "Zenit → Fjordlyd: 60 %; Zenit → Mellom: 60 %; Mellom → Yttersia: 60 %"
    assert browser.get("aid.index").find("p", string=chain)


@pytest.mark.parametrize("sold", [{"ended_on": date(2026, 4, 1)}, {"basis": "40 %"}])
def test_staff_are_asked_whether_control_ended_that_the_register_does_not_tell_of_any_more(
    app, browser, session, company, sister, staff, sold
):
    def read_register(**told):
        for name, value in told.items():
            setattr(row, name, value)
        session.commit()
        with app.app_context():
            jobs.propose_links()
        return gone in browser.get("aid.index").text

    row = session.scalars(select(CompanyGroupLink).filter_by(child=sister.number)).one()
    gone = "The register of groups does not tell of it any more."
    assert not read_register()
    assert "Links to judge: 1" in browser.get("site.desk").text
    browser.press("aid.index", "Confirm")
    assert not read_register()
    assert "Links to judge" not in browser.get("site.desk").text
    assert read_register(**sold)
    assert "Links to judge: 1" in browser.get("site.desk").text
    assert gone in browser.get("aid.account", slug=company.slug).text
    browser.press("aid.index", "It goes on")
    assert not read_register()
    assert not read_register(ended_on=None, basis="100 %")
    assert read_register(**sold)
    link = session.scalars(select(ControlLink)).one()
    assert link.valid_to is None
    assert "have been under one control since" in browser.get("aid.end_link", id=link.id).text
    browser.fill("aid.end_link", {"valid_to": "2040-01-01"}, id=link.id)
    assert not read_register()
    browser.fill("aid.end_link", {"valid_to": link.valid_from.isoformat()}, id=link.id)
    assert link.state == "refused"  # it was confirmed by mistake


def test_control_that_staff_know_of_by_a_small_stake_is_not_doubted(
    app, browser, session, company, sister, staff
):
    answers = {"parent": company.display_name, "valid_from": "2026-01-01", "basis": "The board."}
    browser.fill("aid.add_link", answers, slug=sister.slug)
    browser.press("aid.account", "Confirm", slug=sister.slug)
    session.execute(update(CompanyGroupLink).values(basis="40 %"))
    session.commit()
    with app.app_context(), transaction(writing=False):
        assert groups.unregistered_links() == []


def test_a_list_that_is_too_long_or_names_ones_own_company_is_not_entered(
    browser, session, make, company, staff
):
    long = {"scheme": "small", "lines": "Fjordlyd;31.12.2025;1;EUR;;x\n" * 1001}
    assert "Paste them in parts." in browser.fill("aid.enter_list", long, expect=422).text
    own = make.staff("programmes")
    make.Affiliation(person=own, organisation=company)
    browser.sign_in(own)
    page = browser.fill("aid.enter_list", {"scheme": "small", "lines": LIST}, expect=422)
    assert "Fjordlyd is an organisation of yours." in page.select_one("#lines-error").text
    assert session.scalars(select(AidEntry)).all() == []


def test_the_lines_whose_texts_were_shortened_are_named(browser, session, company, staff):
    fits, long = "a" * 200, "b" * 201
    lines = (
        f"Fjordlyd;1.3.2025;500;EUR;{fits};{fits}\n"
        f"Fjordlyd;2.3.2025;500;EUR;;{long}\n"
        f"Fjordlyd;3.3.2025;500;EUR;{long};Desk"
    )
    for _time in range(2):
        browser.fill("aid.enter_list", {"scheme": "small", "lines": lines})
        said = browser.get("aid.index").text
        assert "Only the first 200 characters of a text are kept. Lines with more: 2, 3." in said
    assert "3 were there already." in said
    assert "grants are entered" not in said
    entries = session.scalars(select(AidEntry).order_by(AidEntry.granted_on)).all()
    assert [(len(e.grantor), len(e.purpose)) for e in entries] == [(200, 200), (0, 200), (200, 4)]


def test_reading_the_register_of_groups_lets_nobody_be_reminded_twice(app, session, make):
    draft = make.Application()
    session.add(Reminder(subject_id=draft.id, rule="deadline-week", sent_at=datetime.now(UTC)))
    session.commit()
    with app.app_context():
        jobs.propose_links()
    assert session.scalars(select(Reminder.subject_id)).all() == [draft.id]


@pytest.mark.parametrize("unconfirmed", ["Mor", "Datter", None])
def test_who_judges_a_link_is_warned_of_an_unconfirmed_company(browser, make, staff, unconfirmed):
    for name in ("Mor", "Datter"):
        company = make.Organisation(display_name=name)
        if name == unconfirmed:
            company.confirmed_at = None
    answers = {"parent": "Mor", "valid_from": "2026-01-01", "basis": "Owns it."}
    browser.fill("aid.add_link", answers, slug="datter")
    for page in (browser.get("aid.index"), browser.get("aid.account", slug="datter")):
        assert "Confirm the link" in page.text
        for name in ("Mor", "Datter"):
            assert (f"Nobody has confirmed {name} yet." in page.text) is (name == unconfirmed)
