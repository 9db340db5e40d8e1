"""Rates of exchange: fetched by the worker, read by other parts of the portal and by staff."""

from datetime import date, timedelta
from decimal import Decimal

import pytest
from sqlalchemy import func, select

from portal.core import clock
from portal.core.errors import Refused
from portal.models import ExchangeRate
from portal.platform import exchange_rates
from portal.site import jobs

FRIDAY, SUNDAY = date(2026, 12, 18), date(2026, 12, 20)


def quoted(currency, value, power=0, *, on=FRIDAY):
    head = "FREQ;BASE_CUR;QUOTE_CUR;TIME_PERIOD;OBS_VALUE;UNIT_MULT"
    return f"{head}\nB;{currency};NOK;{on};{value};{power}\n".encode()


@pytest.fixture
def work(app, session):
    def done():
        session.commit()
        with app.test_request_context():
            jobs.ask_rates()
        session.expire_all()

    return done


def test_a_sunday_takes_fridays_rate_and_danish_kroner_are_for_one(app, open_registers, work):
    open_registers.bodies["/EXR/B.EUR.NOK.SP"] = quoted("EUR", "11.6480")
    open_registers.bodies["/EXR/B.DKK.NOK.SP"] = quoted("DKK", "156.05", 2)
    work()
    with app.app_context():
        euro = exchange_rates.rate_on("EUR", SUNDAY)
        assert (euro.rate, euro.quoted_on) == (Decimal("11.648"), FRIDAY)
        assert exchange_rates.rate_on("DKK", FRIDAY).rate == Decimal("1.5605")
        assert exchange_rates.rate_on("NOK", SUNDAY).rate == 1


def test_the_first_time_the_bank_tells_the_rates_of_some_years(app, session, open_registers, work):
    old = clock.now().date() - timedelta(days=1400)
    rows = quoted("EUR", "9.9", on=old).decode() + quoted("EUR", "11.648").decode().split("\n")[1]
    open_registers.bodies["/EXR/B.EUR.NOK.SP"] = rows.encode()
    work()
    with app.app_context():
        assert exchange_rates.rate_on("EUR", old).rate == Decimal("9.9")
        assert exchange_rates.rate_on("EUR", FRIDAY).rate == Decimal("11.648")


def test_a_rate_older_than_seven_days_is_refused(app, session):
    session.add(ExchangeRate(currency="EUR", quoted_on=FRIDAY, millionths=1, asked_at=clock.now()))
    session.commit()
    with app.test_request_context():
        assert exchange_rates.rate_on("EUR", FRIDAY + timedelta(days=7)).quoted_on == FRIDAY
        for day in (FRIDAY + timedelta(days=8), FRIDAY - timedelta(days=1)):
            with pytest.raises(Refused):
                exchange_rates.rate_on("EUR", day)


def test_the_bank_is_asked_a_few_times_a_day_and_a_day_has_one_rate(
    session, open_registers, work, monkeypatch
):
    open_registers.bodies["/EXR/B.EUR.NOK.SP"] = quoted("EUR", "11.6480")
    work()
    open_registers.paths()
    work()
    assert "/EXR/B.EUR.NOK.SP" not in open_registers.paths()
    later = clock.now() + timedelta(hours=4)
    monkeypatch.setattr(clock, "now", lambda: later)
    open_registers.bodies["/EXR/B.EUR.NOK.SP"] = quoted("EUR", "11.6500")
    work()
    assert session.scalar(select(func.count()).select_from(ExchangeRate)) == 1
    assert session.scalar(select(ExchangeRate)).rate == Decimal("11.65")


def test_staff_see_the_last_rates_and_when_they_came(make, browser, open_registers, work):
    browser.sign_in(make.staff("programmes"))
    assert "There are no rates yet" in browser.get("site.exchange_rates").text
    open_registers.bodies["/EXR/B.DKK.NOK.SP"] = quoted("DKK", "156.05", 2)
    work()
    page = browser.get("site.exchange_rates")
    assert "1.5605" in page.text
    assert "18 December 2026" in page.text
    assert "Exchange rates" in browser.get("site.admin").text


def test_the_rates_of_days_on_which_no_worker_ran_are_fetched_later(
    app, open_registers, work, time_machine
):
    days = [FRIDAY - timedelta(days=1450), FRIDAY]

    def bank(question):
        since = date.fromisoformat(question.get("startPeriod", str(days[-1])))
        first, *others = (quoted("EUR", "11.5", on=day) for day in days if day >= since)
        return first + b"".join(each.partition(b"\n")[2] for each in others)

    open_registers.bodies["/EXR/B.EUR.NOK.SP"] = bank
    time_machine.move_to(f"{FRIDAY}T17:00:00+01:00", tick=False)
    work()
    days += [FRIDAY + timedelta(weeks=number) for number in (1, 2, 3)]
    time_machine.move_to(f"{days[-1]}T17:00:00+01:00", tick=False)
    work()
    with app.app_context():
        assert [exchange_rates.rate_on("EUR", day).quoted_on for day in days] == days


def test_the_rates_go_back_as_far_as_aid_counts(app, make, open_registers, work, time_machine):
    days = [FRIDAY - timedelta(days=number) for number in (3650, 1450, 0)]

    def bank(question):
        since = date.fromisoformat(question.get("startPeriod", str(FRIDAY)))
        first, *others = (quoted("EUR", "11.5", on=day) for day in days if day >= since)
        return first + b"".join(each.partition(b"\n")[2] for each in others)

    open_registers.bodies["/EXR/B.EUR.NOK.SP"] = bank
    time_machine.move_to(f"{FRIDAY}T17:00:00+01:00", tick=False)
    work()
    make.AidScheme(years=10)
    time_machine.shift(timedelta(hours=4))
    work()
    with app.app_context():
        assert exchange_rates.rate_on("EUR", days[0]).quoted_on == days[0]


def test_who_knows_the_rate_of_yesterday_asks_for_the_latest_alone(session, open_registers, work):
    today, asked_at = clock.now().date(), clock.now() - timedelta(days=1)
    for age in (1, 1500):
        known = {"currency": "EUR", "millionths": 11_000_000, "asked_at": asked_at}
        session.add(ExchangeRate(quoted_on=today - timedelta(days=age), **known))
    open_registers.bodies["/EXR/B.EUR.NOK.SP"] = quoted("EUR", "11.6480", on=today)
    work()
    assert dict(open_registers.requests)["/EXR/B.EUR.NOK.SP"]["lastNObservations"] == "1"
    stored = session.scalars(select(ExchangeRate).filter_by(quoted_on=today)).one()
    assert stored.rate == Decimal("11.648")


def test_a_typed_rate_is_compared_with_one_of_its_own_currency(app, open_registers, work):
    open_registers.bodies["/EXR/B.EUR.NOK.SP"] = quoted("EUR", "11.6480", on="2026-12-17")
    open_registers.bodies["/EXR/B.DKK.NOK.SP"] = quoted("DKK", "156.05", 2)
    work()
    with app.app_context():
        assert exchange_rates.rate_to_compare("EUR", SUNDAY).rate == Decimal("11.648")
