"""What the office changes later changes nothing of frozen evidence, or of a result."""

from datetime import UTC, date, datetime, timedelta
from io import BytesIO
from uuid import uuid4
from zoneinfo import ZoneInfo

import pytest
from sqlalchemy import select

from portal.excellence.assessments.service.reminders import FREEZE, remind_to_freeze
from portal.excellence.indicators.queries import indicators as queries
from portal.models import (
    Assessment,
    AssessmentPack,
    AssessmentScore,
    EvidenceDocument,
    OutgoingMail,
    Reminder,
)
from portal.platform import jobs
from portal.platform.database import transaction
from tests.factories.base import days
from tests.feature.excellence.assessments.test_evidence import filed, work_off
from tests.feature.excellence.assessments.test_results import report

#: In London it is still the day before.
FROZEN_AT = datetime(2026, 5, 11, 22, 30, tzinfo=UTC)
VISIT = {"first": "2026-05-28", "last": "2026-05-29"}


@pytest.fixture
def move_to(browser, make):
    """Give the cluster another time zone."""

    def change(zone):
        browser.sign_in(make.staff("administrator"))
        browser.fill("site.edit_cluster", {"zone": zone})

    return change


@pytest.fixture
def frozen(at, app, browser, session, make, office, indicators):
    at(FROZEN_AT)
    browser.sign_in(office)
    first = indicators[0]
    first.calculation, first.unit, first.minimum = "committed_share", "percent", 50_00
    make.MembershipPeriod()
    code = indicators[2].code
    session.commit()
    filed(app, office, code)
    browser.press("assessments.index", "Begin to get ready")
    assessment = session.scalars(select(Assessment)).one()
    browser.fill("assessments.visit", VISIT, id=assessment.id)
    browser.press("assessments.freeze", "Freeze the evidence", id=assessment.id)
    work_off(app)
    session.expire_all()
    return assessment


def reading_of(app, day):
    """Return the value of the first indicator as of a day, with its list."""
    with app.app_context():
        reading = queries.reading("committed_share", day)
        return reading.value, reading.listed


def evidence_read_by(person, browser, assessment):
    """Return the first pages of frozen evidence, and its archive."""
    browser.sign_in(person)
    pages = [browser.get("assessments.pack", id=assessment.id)]
    for position in (1, 2, 3):
        pages.append(browser.get("assessments.pack_question", id=assessment.id, position=position))
    browser.get("files.show", id=assessment.pack_id)
    return [page.select_one("main").text for page in pages], browser.response.data


@pytest.mark.parametrize("zone", ["Europe/London", "America/Los_Angeles", "Pacific/Auckland"])
def test_evidence_keeps_its_days_in_another_time_zone(browser, make, office, frozen, move_to, zone):
    readers = office, make.AssessmentExpert(assessment=frozen).person
    before = [evidence_read_by(each, browser, frozen) for each in readers]
    move_to(zone)
    assert [evidence_read_by(each, browser, frozen) for each in readers] == before


@pytest.mark.parametrize("zone", ["Europe/Oslo", "Pacific/Honolulu", "Pacific/Auckland"])
def test_a_visit_has_the_days_that_were_entered(browser, office, frozen, move_to, zone):
    move_to(zone)
    browser.sign_in(office)
    browser.fill("assessments.visit", {"first": "2026-11-02", "last": "2026-11-03"}, id=frozen.id)
    page = browser.get("assessments.visit", id=frozen.id)
    assert [page.select_one(f"#{name}")["value"] for name in VISIT] == ["2026-11-02", "2026-11-03"]


@pytest.mark.parametrize(
    "zone", ["Europe/Oslo", "Europe/London", "America/Los_Angeles", "Pacific/Auckland"]
)
def test_the_time_to_freeze_begins_three_weeks_before_the_day_that_was_entered(
    at, app, browser, session, office, indicators, move_to, zone
):
    def asked_at(*clock):
        """Return whether the desk asks, whether it can be done, and the letters."""
        at(datetime(2026, 3, *clock, tzinfo=ZoneInfo(zone)).astimezone(UTC))
        browser.sign_in(office)
        desk = browser.get("site.desk").text
        page = browser.get("assessments.freeze", id=assessment.id).text
        with app.app_context(), transaction():
            jobs.enqueue("assessments.remind")
        work_off(app)
        session.rollback()
        letters = session.scalars(select(OutgoingMail.text).filter_by(person_id=office.id))
        on_desk, *in_letters = ("on 14 April" in " ".join(e.split()) for e in (desk, *letters))
        return on_desk, "Freeze the evidence on" not in page, in_letters

    at(datetime(2026, 3, 1, tzinfo=UTC))  # the clocks are put forward before the visit
    browser.sign_in(office)
    browser.press("assessments.index", "Begin to get ready")
    assessment = session.scalars(select(Assessment)).one()
    visit = {"first": "2026-04-14", "last": "2026-04-15"}
    browser.fill("assessments.visit", visit, id=assessment.id)
    move_to(zone)
    assert asked_at(23, 23, 30) == (False, False, [])
    assert asked_at(24, 0, 30) == (True, True, [True])
    page = browser.get("assessments.assessment", id=assessment.id)
    assert "Freeze the evidence by 31 March 2026." in page.text


def test_the_last_visit_keeps_its_day_further_west(at, browser, session, office, frozen, move_to):
    for score in session.scalars(select(AssessmentScore)):
        score.own_note = "Ask Tor."
    at(datetime(2026, 6, 10, 10, tzinfo=UTC))
    browser.sign_in(office)
    browser.fill("assessments.result", report(100), id=frozen.id)
    move_to("Europe/London")
    browser.sign_in(office)
    browser.press("assessments.index", "Begin to get ready")
    newer = session.scalars(select(Assessment).where(Assessment.id != frozen.id)).one()
    page = browser.get("assessments.question", id=newer.id, position=1)
    assert "for the visit on 28 May 2026" in page.text


def test_evidence_frozen_in_the_first_hour_is_not_old_further_west(
    browser, office, frozen, move_to
):
    browser.fill("assessments.visit", {"first": "2026-06-02", "last": "2026-06-03"}, id=frozen.id)
    move_to("Europe/London")
    browser.sign_in(office)
    assert "The evidence is old" not in browser.get("assessments.assessment", id=frozen.id).text


def test_evidence_and_result_outlast_aims_documents_and_the_set(
    at, app, browser, session, make, office, indicators, frozen
):
    def read():
        evidence = evidence_read_by(office, browser, frozen)
        pages = (
            browser.get(f"assessments.{name}", id=frozen.id) for name in ("assessment", "result")
        )
        stored = reading_of(app, date(2026, 6, 1))
        return stored, evidence, [page.select_one("main").text for page in pages]

    at(datetime(2026, 6, 10, 10, tzinfo=UTC))
    browser.sign_in(office)
    browser.fill(
        "assessments.result", report(100) | {"missed": [str(indicators[0].id)]}, id=frozen.id
    )
    browser.get("site.desk")
    before, first, document = read(), indicators[0], session.scalars(select(EvidenceDocument)).one()
    browser.fill("label.edit_indicator", {"minimum": "10"}, id=first.id, expect=422)
    browser.fill("label.edit_indicator", {"aim": "90", "calculation": ""}, id=first.id)
    newer = {
        "file": (BytesIO(b"%PDF-1.4 another plan"), "plan.pdf"),
        "title": "New plan",
        "due_on": "2028-01-01",
    }
    browser.fill("label.document", newer, id=document.id)
    browser.send("label.remove_document", id=document.id)
    sheet = {
        "name": "Official",
        "valid_from": "2026-06-01",
        "language": "en",
        "lines": "No;Indicator;Minimum\n1.1;Question 1;90 %\n1.3;Other;\n",
    }
    seen = browser.fill("label.bring_set", sheet, expect=200).select_one("input[name=seen]")[
        "value"
    ]
    browser.fill("label.bring_set", sheet | {"seen": seen})
    make.MembershipPeriod()
    session.commit()
    work_off(app)
    browser.get("site.desk")
    assert read() == before
    assert reading_of(app, date(2026, 6, 10)) != before[0]


def test_the_office_is_reminded_to_freeze_anew_for_a_visit_that_is_postponed_late(
    at, app, browser, session, office, frozen
):
    another_assessment = uuid4()
    for id in (frozen.id, another_assessment):
        session.add(Reminder(subject_id=id, rule=FREEZE, sent_at=FROZEN_AT))
    at(now := datetime(2026, 5, 26, 9, tzinfo=UTC))
    browser.sign_in(office)
    browser.fill("assessments.visit", {"first": "2026-06-15", "last": "2026-06-16"}, id=frozen.id)
    letters = select(OutgoingMail.id).filter_by(recipient=office.email)
    before = len(session.scalars(letters).all())
    session.commit()
    with app.app_context(), transaction():
        remind_to_freeze(now=now)
    assert len(session.scalars(letters).all()) == before + 1
    assert another_assessment in session.scalars(select(Reminder.subject_id)).all()


def test_a_question_leads_to_its_indicator_when_a_newer_set_counts(
    browser, make, ready, indicators
):
    make.Indicator(indicator_set=make.IndicatorSet(valid_from=days(-1).date()))
    assert str(indicators[1].id) not in str(browser.get("label.index"))
    page = browser.get("assessments.question", id=ready.id, position=2)
    [link] = page.select(f"a[href$='/indicators/{indicators[1].id}']")
    assert "Change our aim" in browser.open("GET", link["href"]).main.text


def test_the_documents_of_what_was_given_up_before_freezing_still_open(browser, ready):
    browser.fill("assessments.give_up", {"reason": "A new sheet."}, id=ready.id)
    page = browser.get("assessments.assessment", id=ready.id)
    link = page.find("a", string="Vedtekter på norsk")
    assert browser.client.get(link["href"]).data.startswith(b"%PDF")


def letters_to(session, person):
    own = select(OutgoingMail).filter_by(recipient=person.email)
    return session.scalars(own.order_by(OutgoingMail.id)).all()


def test_experts_are_not_told_to_stay_at_home_when_the_office_begins_anew(
    at, browser, session, make, office, frozen
):
    person = make.AssessmentExpert(assessment=frozen).person
    at(datetime(2026, 5, 23, 9, tzinfo=UTC))  # five days before they come
    browser.sign_in(office)
    assert "give this assessment up" in browser.get("assessments.assessment", id=frozen.id).text
    browser.fill("assessments.give_up", {"reason": "A wrong file"}, id=frozen.id)
    letter = letters_to(session, person)[-1]
    text = " ".join(f"{letter.subject} {letter.text}".split())
    assert "is not assessed this time" not in text
    assert "does not take place" not in text
    assert "you get a new invitation" in text


def test_the_letter_about_a_postponed_visit_says_to_open_the_evidence_again(
    at, app, browser, session, office, frozen
):
    browser.fill("assessments.visit", {"first": "2026-09-15", "last": "2026-09-16"}, id=frozen.id)
    at(now := datetime(2026, 8, 25, 9, tzinfo=UTC))
    session.commit()
    with app.app_context(), transaction():
        remind_to_freeze(now=now)
    text = " ".join(letters_to(session, office)[-1].text.split())
    assert "It was frozen on 12 May 2026, for an earlier visit. Open it again" in text


def test_an_event_of_the_morning_of_freezing_is_on_page_one(
    at, browser, session, make, office, indicators
):
    at(now := datetime(2026, 5, 11, 12, tzinfo=UTC))
    indicators[0].calculation, indicators[0].unit = "activities", "number"
    for hours in (-3, 3):  # the second is still to come
        ends_at = now + timedelta(hours=hours)
        make.Event(starts_at=ends_at - timedelta(hours=1), ends_at=ends_at)
    assessment = make.Assessment(
        indicator_set=indicators[0].indicator_set, visit_starts_at=days(17), visit_ends_at=days(19)
    )
    make.AssessmentScore(assessment=assessment, indicator=indicators[0])
    browser.sign_in(office)
    browser.press("assessments.freeze", "Freeze the evidence", id=assessment.id)
    content = session.scalars(select(AssessmentPack.content)).one()
    assert content["questions"][0]["value"] == 1_00
    assert content["results"]["rows"] == [["fairs", [1]]]
