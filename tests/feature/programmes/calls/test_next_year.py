"""Next year's call takes over what still holds."""

from dataclasses import asdict
from datetime import timedelta

from portal.programmes.rules.support import SupportLine
from tests.feature.programmes.calls.records import words


def test_the_copied_agreement_names_the_law_as_it_is_worded_now(browser, make, team):
    basis = make.AidScheme(basis_en="Regulation of 2027")
    old = make.Call(closed=True)
    make.questions(old)
    hours = SupportLine(
        kind="hours", quantity=20, worth=1000_00, price=0, scheme=basis.key,
        basis_en="Regulation of 2013",
    )  # fmt: skip
    make.Agreement(cohort_id=old.cohort_id, support=[asdict(hours)])
    cohort = make.Cohort(programme=old.programme)
    browser.sign_in(team)
    browser.fill("programmes.make_call", words(team.id, like=str(old.id)), id=cohort.id)
    assert "Regulation of 2027" in browser.get("programmes.manage_cohort", id=cohort.id).text
    assert "Regulation of 2013" in browser.get("programmes.manage_cohort", id=old.cohort_id).text


def test_the_button_does_not_lead_to_a_call_that_was_cancelled(browser, make, team):
    old, year = make.Call(closed=True), timedelta(days=365)
    starts_on, ends_on = old.cohort.starts_on + year, old.cohort.ends_on + year
    cohort = make.Cohort(programme=old.programme, starts_on=starts_on, ends_on=ends_on)
    make.Call(cohort=cohort, state="cancelled")
    live = make.Call(cohort=cohort)
    browser.sign_in(team)
    button = browser.get("programmes.manage_call", id=old.id).find("a", string="Next year’s call")
    assert button["href"].endswith(str(live.id))


def test_a_cancelled_call_does_not_look_decided_once_it_is_archived(browser, make, team):
    old, year = make.Call(closed=True), timedelta(days=365)
    starts_on, ends_on = old.cohort.starts_on + year, old.cohort.ends_on + year
    cohort = make.Cohort(programme=old.programme, starts_on=starts_on, ends_on=ends_on)
    dead = make.Call(cohort=cohort, state="cancelled", published_at=old.published_at)
    browser.sign_in(team)
    browser.send("programmes.archive_call", id=dead.id)
    button = browser.get("programmes.manage_call", id=old.id).find("a", string="Next year’s call")
    assert str(cohort.id) in button["href"]
    assert "This call is over." in browser.get("programmes.call", slug=dead.slug).text


def test_the_button_passes_over_a_cohort_that_was_cancelled(browser, make, team):
    old = make.Call(closed=True)

    def later(years, **values):
        span = timedelta(days=365 * years)
        days = {"starts_on": old.cohort.starts_on + span, "ends_on": old.cohort.ends_on + span}
        return make.Cohort(programme=old.programme, **days, **values)

    make.Call(cohort=later(1, state="cancelled"), closed=True)
    planned = later(2)
    browser.sign_in(team)
    button = browser.get("programmes.manage_call", id=old.id).find("a", string="Next year’s call")
    assert str(planned.id) in button["href"]


def test_the_form_begins_with_the_zone_and_days_of_the_old_call(browser, make, team):
    old = make.Call(closed=True, zone="Europe/London", offer_days=5)
    cohort = make.Cohort(programme=old.programme)
    browser.sign_in(team)
    for like, zone, days in ((old.id, "Europe/London", "5"), ("gone", "Europe/Oslo", "14")):
        page = browser.get("programmes.make_call", id=cohort.id, like=like)
        assert page.select_one("[name=offer_days]")["value"] == days
        assert page.select_one("[name=zone] [selected]")["value"] == zone
