"""A unit above a pasted list, or a comma in a rate, does not change a sum unseen."""

from datetime import date

import pytest
from sqlalchemy import select, update

from portal.models import AidEntry, AuditEvent, ExchangeRate, Organisation, Person
from tests.factories.base import days


@pytest.fixture
def office(browser, make):
    make.AidScheme(key="small")
    make.Organisation(display_name="Fjordlyd", slug="fjordlyd")
    browser.sign_in(make.staff("programmes"))
    return browser


def enter_rate(office, rate, expect=302, **more):
    return office.fill("aid.enter_rate", {"rate": rate, "source": "ECB", **more}, expect=expect)


@pytest.mark.parametrize(
    ("title", "heading", "currency"),
    [
        ("", "Beløp (1000 kr)", "NOK"), ("", "Beløp (kNOK)", "NOK"),
        ("", "Amount (NOK '000)", "NOK"), ("", "Beløp (TEUR)", "EUR"),
        ("Støtte, alle beløp i 1000 kr", "Beløp", "NOK"),
        ("Tak: EUR 300 000", "Beløp (tkr)", "NOK"),
        ("Alle beløp i tusen", "Beløp (EUR)", "EUR"),
    ],
)  # fmt: skip
def test_unit_and_order_hold_below_a_subheading(office, session, title, heading, currency):
    enter_rate(office, "11,5")
    lines = (
        title, f"Bedrift;Dato;{heading};Valuta;Formål;Giver", "Inkubator 2025;;;;;",
        f"Fjordlyd;{session.scalar(select(ExchangeRate.quoted_on))};250;;Messe;Fylket",
    )  # fmt: skip
    office.fill("aid.enter_list", {"scheme": "small", "lines": "\n".join(lines)})
    entry = session.scalars(select(AidEntry)).one()
    assert (entry.amount, entry.currency, entry.grantor) == (250_000_00, currency, "Fylket")


def test_a_wrong_first_rate_does_not_lock_out_the_right_one(office, session):
    enter_rate(office, "1,1648")
    session.execute(update(ExchangeRate).values(quoted_on=days(-2).date()))
    assert enter_rate(office, "11,648", expect=422).select("[name=is_right]")
    office.send("aid.enter_rate", {"rate": "11,648", "source": "ECB", "is_right": "y"})
    assert 11_648_000 in session.scalars(select(ExchangeRate.millionths)).all()


def test_a_typed_rate_is_compared_with_that_of_its_day(office, session):
    enter_rate(office, "11,5")
    day = session.scalar(select(ExchangeRate.quoted_on))
    aid = {"scheme": "small", "purpose": "Fair", "amount": "1150000", "granted_on": str(day)}
    page = office.fill("aid.enter_earlier", aid | {"rate": "1,15"}, slug="fjordlyd", expect=422)
    assert "We know the rate of that day" in page.text


@pytest.mark.parametrize(("typed", "status"), [("1,15", 422), ("78", 422), ("7,8", 302)])
def test_a_typed_rate_of_an_unknown_day_is_compared_with_the_last(office, typed, status):
    enter_rate(office, "11,5")
    day = str(days(-200).date())
    aid = {"scheme": "small", "purpose": "Fair", "amount": "500000", "granted_on": day}
    page = office.fill("aid.enter_earlier", aid | {"rate": typed}, slug="fjordlyd", expect=status)
    assert ("far from the last rate" in page.text) is (status == 422)


def test_a_wrong_rate_of_an_earlier_day_is_corrected_and_audited(office, session):
    enter_rate(office, "1,15")
    day = days(-30).date()
    session.execute(update(ExchangeRate).values(quoted_on=day))
    enter_rate(office, "11,5", quoted_on=str(day))
    office.fill("aid.enter_list", {"scheme": "small", "lines": f"Fjordlyd;{day};1150;NOK;;Fair"})
    assert session.scalar(select(AidEntry.cents)) == 100_00
    lines = select(AuditEvent).filter_by(action="aid.rate_entered").order_by(AuditEvent.seq)
    wrong, right = session.scalars(lines)
    assert right.note == f"{day}: 1 EUR = 11.5 NOK (ECB)"
    assert right.actor_id
    history = office.get("aid.enter_rate").select_one("#timeline")
    newer, older = (each.text for each in history.select(".said"))
    assert newer == f"{day.day} {day:%B %Y}: 1 EUR = 11.5000 NOK (ECB)"
    first = date.fromisoformat(wrong.note.partition(":")[0])
    assert older == f"{first.day} {first:%B %Y}: 1 EUR = 1.1500 NOK (ECB)"
    office.language = session.get_one(Person, right.actor_id).language = "nb"
    assert "1 EUR = 11,5000 NOK" in office.get("aid.enter_rate").select_one(".said").text
    assert right.actor_name in history.text


@pytest.mark.parametrize("distance", [-30, 30])
def test_a_day_without_a_rate_has_none_to_correct(office, distance):
    page = enter_rate(office, "11,5", quoted_on=str(days(distance).date()), expect=422)
    assert "No rate is stored" in page.select_one("#quoted_on-error").text


def paste_below(office, session, heading, cells, expect=302, title=""):
    enter_rate(office, "11,5")
    day = session.scalar(select(ExchangeRate.quoted_on))
    lines = f"Bedrift;Dato;{heading};Valuta;Giver;Formål\nFjordlyd;{day};{cells};Fylket;Messe"
    lines = f"{title}\n{lines}"
    return office.fill("aid.enter_list", {"scheme": "small", "lines": lines}, expect=expect)


@pytest.mark.parametrize(
    ("heading", "cells", "currency"),
    [
        ("Beløp (EUR)", "50k;", "EUR"), ("Beløp (EUR)", "0,05 mill.;", "EUR"),
        ("Beløp (EUR)", "kr 50 000;", "NOK"), ("Beløp (kr)", "€ 50 000;", "EUR"),
        ("Beløp (NOK/EUR)", "50 000;NOK", "NOK"), ("Beløp (NOK/EUR)", "50 000;EUR", "EUR"),
        ("Beløp (kr)", "50k;", "NOK"), ("Beløp (kr)", "50 000,-;", "NOK"),
        ("Beløp i norske kroner", "50 000;", "NOK"), ("SUM OF ALL AID", "50 000;", "NOK"),
        ("TOP-UP", "50 000;", "NOK"), ("TALL MELDT TIL ESA", "50 000;", "NOK"),
        ("Amount (try to be exact)", "50 000;", "NOK"),
        ("Beløp som er gitt", "50 000;", "NOK"), ("Real amount won", "50 000;", "NOK"),
    ],
)  # fmt: skip
def test_a_sum_has_its_own_currency_or_its_headings(office, session, heading, cells, currency):
    paste_below(office, session, heading, cells)
    entry = session.scalars(select(AidEntry)).one()
    assert (entry.amount, entry.currency) == (50_000_00, currency)


@pytest.mark.parametrize(
    ("heading", "cells", "reason"),
    [
        ("Amount (USD)", "50 000;", "its heading says “USD”"),
        ("Beløp (svenske kroner)", "50 000;", "its heading says “SEK”"),
        ("Amount (Danish kroner)", "50 000;", "its heading says “DKK”"),
        ("Beløp i dollar", "50 000;", "its heading says “USD”"),
        ("Beløp i pund", "50 000;", "its heading says “GBP”"),
        ("Amount (CHF)", "50 000;", "its heading says “CHF”"),
        ("Beløp (PLN)", "50 000;", "its heading says “PLN”"),
        ("Beløp (czk)", "50 000;", "its heading says “CZK”"),
        ("AMOUNT IN JPY", "50 000;", "its heading says “JPY”"),
        ("Beløp, kHUF", "50 000;", "its heading says “HUF”"),
        ("Amount (TRY)", "50 000;", "its heading says “TRY”"),
        ("Beløp i yen", "50 000;", "its heading says “JPY”"),
        ("Beløp i islandske kroner", "50 000;", "its heading says “ISK”"),
        ("Beløp i forint", "50 000;", "its heading says “HUF”"),
        ("Amount in rupees", "50 000;", "its heading says “INR”"),
        ("Amount in Pakistani rupees", "50 000;", "its heading says “PKR”"),
        ("Beløp (₴)", "50 000;", "its heading says “UAH”"),
        ("Beløp i zloty", "50 000;", "its heading says “PLN”"),
        ("Amount in Romanian lei", "50 000;", "its heading says “RON”"),
        ("Beløp (indiske rupier)", "50 000;", "its heading says “INR”"),
        ("Beløp i tsjekkiske kroner", "50 000;", "CZK"),
        ("Beløp (TSEK)", "50;", "its heading says “SEK”"),
        ("Beløp (NOK/EUR)", "50 000;", "“EUR/NOK” leaves the currency open"),
        ("Beløp (NOK)", "50 000;EUR", "has two currencies"),
        ("Beløp (EUR)", "50 000;NOK", "has two currencies"),
        ("Beløp (kr)", "50k;EUR", "has two currencies"),
        ("Amount (USD)", "50 000;NOK", "its heading says “USD”"),
    ],
)
def test_a_heading_in_another_currency_stops_the_line(office, session, heading, cells, reason):
    assert reason in paste_below(office, session, heading, cells, expect=422).text
    assert not session.scalars(select(AidEntry)).all()


@pytest.mark.parametrize(
    ("title", "heading", "cells", "currency"),
    [
        ("Alle beløp i NOK der ikke annet er oppgitt", "Beløp", "50 000;EUR", "EUR"),
        ("Alle beløp i NOK der ikke annet er oppgitt", "Beløp", "50 000;", "NOK"),
        ("", "Amount (NOK unless stated)", "50 000;euro", "EUR"),
        ("Beløp i euro, omregnet fra NOK", "Beløp", "50 000;", "EUR"),
    ],
)
def test_kroner_named_in_passing_bind_no_line(office, session, title, heading, cells, currency):
    paste_below(office, session, heading, cells, title=title)
    entry = session.scalars(select(AidEntry)).one()
    assert (entry.amount, entry.currency) == (50_000_00, currency)


def test_sums_converted_to_euro_are_not_entered_as_kroner(office, session):
    page = paste_below(office, session, "Beløp i euro (omregnet fra NOK)", "50 000;NOK", 422)
    assert "has two currencies" in page.text


@pytest.mark.parametrize(("endpoint", "euro"), [("declare", 100_000), ("enter_earlier", 80_000)])
def test_only_staff_set_aside_the_rate_of_a_day(office, session, make, endpoint, euro):
    enter_rate(office, "10")
    day = session.scalar(select(ExchangeRate.quoted_on))
    aid = {"scheme": "small", "purpose": "Fair", "amount": "1000000", "granted_on": str(day)}
    if endpoint == "declare":
        office.sign_in(make.colleague(session.scalars(select(Organisation)).one()))
    office.fill(f"aid.{endpoint}", aid | {"rate": "12,5", "grantor": "A fund"}, slug="fjordlyd")
    assert session.scalar(select(AidEntry.cents)) == euro * 100
