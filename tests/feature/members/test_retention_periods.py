"""The cluster says how long notes, figures and aid are kept; nothing goes that was not counted."""

import pytest
from sqlalchemy import select

from portal.cli.retention import report_cleared
from portal.core import clock
from portal.members.privacy.retention import batches
from portal.members.privacy.retention.rules import BY_KEY
from portal.models import (
    AidEntry,
    AuditEvent,
    Cluster,
    ContactNote,
    DeadlineExtension,
    FigureRequest,
    FunderReport,
    RetentionRun,
    RunState,
    SessionState,
)
from portal.platform.database import transaction
from tests.feature.members.test_privacy_retention import ago, clear, how_many, only, work_off
from tests.support.erasure import erase

pytestmark = pytest.mark.both_databases
PERIODS = "members.retention_periods"


@pytest.fixture(autouse=True)
def administrator(make, browser):
    browser.sign_in(make.staff("administrator", factor_since=clock.now()))


@pytest.fixture
def cluster(session):
    return only(session, Cluster)


def test_notes_go_after_the_years_that_were_set(app, browser, session, make):
    held = {"mentor": make.Mentor(), "participation": make.Participation(), "minutes": 60}
    for days in (1100, 1090):
        make.ContactNote(held_on=ago(days).date(), text=f"{days} days ago")
        make.MentorSession(starts_at=ago(days), state=SessionState.HELD, notes="Prices.", **held)
    browser.fill(PERIODS, {"note_years": "3"})
    page = browser.get("members.clearings").text
    assert "3 years after the talk" in page
    assert "10 years after the day that they tell of" in page
    cleared = clear(app, browser, session, "contact_notes", "mentor_notes")
    assert cleared == {"contact_notes": (1, 1), "mentor_notes": (1, 1)}
    assert only(session, ContactNote).text == "1090 days ago"


def test_figures_and_lists_stay_for_the_years_that_were_set(app, browser, session, make):
    content = {"sections": [{"key": "companies", "numbers": [], "rows": [["Fjord"]]}]}
    report = {
        "programme": make.Programme(),
        "made_at": ago(1),
        "made_by_id": make.Person().id,
        "content": content,
    }
    for days in (4390, 4375):
        make.FigureRequest(figures=[make.Figure()], as_of=ago(days).date())
        session.add(FunderReport(from_on=ago(days).date(), to_on=ago(4000).date(), **report))
    session.commit()
    browser.fill(PERIODS, {"figure_years": "12"})
    cleared = clear(app, browser, session, "figures", "report_lists")
    assert cleared == {"figures": (1, 1), "report_lists": (1, 1)}
    assert only(session, FigureRequest).as_of == ago(4375).date()


@pytest.fixture
def old_aid(make):
    scheme = make.AidScheme()
    for days in (4390, 4375):
        given = {"granted_on": ago(days).date(), "created_at": ago(days)}
        make.AidEntry(organisation=make.Organisation(), scheme=scheme, **given)


def test_aid_stays_for_the_years_that_were_set(app, browser, session, old_aid):
    browser.fill(PERIODS, {"ledger_years": "12"})
    assert "12 years after it was entered" in browser.get("members.clearings").text
    assert clear(app, browser, session, "aid") == {"aid": (1, 1)}
    assert only(session, AidEntry).granted_on == ago(4375).date()


def test_a_longer_period_for_aid_stops_a_clearing_that_runs(app, browser, session, old_aid):
    browser.send("members.clearings", {"rules": ["aid"]})
    run = only(session, RetentionRun)
    browser.send("members.run_clearing", id=run.id)
    browser.fill(PERIODS, {"ledger_years": "12"})
    work_off(app)
    assert how_many(session, AidEntry) == 2
    page = browser.get("members.clearing", id=run.id).text
    assert "Count again." in page
    assert "10 years after it was entered" in page


@pytest.fixture
def counted(browser, session, make):
    for days in (2000, 1500):
        make.ContactNote(held_on=ago(days).date())
    browser.send("members.clearings", {"rules": ["contact_notes"]})
    return only(session, RetentionRun)


def test_a_count_with_other_periods_cannot_be_cleared(app, browser, session, counted):
    assert "Clear it" in browser.get("members.clearing", id=counted.id).text
    browser.fill(PERIODS, {"note_years": "2"})
    page = browser.get("members.clearing", id=counted.id).text
    assert "Count again." in page
    assert "5 years after the talk" in page
    assert "Clear it" not in page
    browser.send("members.run_clearing", id=counted.id, expect=409)
    work_off(app)
    assert only(session, RetentionRun).state is RunState.COUNTED


def test_new_periods_stop_a_clearing_that_runs(app, browser, session, counted):
    browser.send("members.run_clearing", id=counted.id)
    browser.fill(PERIODS, {"note_years": "2"})
    work_off(app)
    assert how_many(session, ContactNote) == 2
    assert "Count again." in browser.get("members.clearing", id=counted.id).text


@pytest.mark.parametrize(
    ("typed", "said"),
    [
        ({"note_years": "1"}, "Write a number from 2 to 30."),
        ({"figure_years": "6"}, "Write a number from 7 to 30."),
        ({"figure_years": "2036"}, "Write a number from 7 to 30."),
        ({"ledger_years": "9"}, "Write a number from 10 to 30."),
        ({"note_years": ""}, "Write a number of years."),
    ],
)
def test_a_wrong_period_is_refused(browser, cluster, typed, said):
    assert said in browser.fill(PERIODS, typed, expect=422).text
    assert (cluster.note_years, cluster.figure_years, cluster.ledger_years) == (5, 10, 10)


def test_an_old_form_does_not_undo_a_change(browser, cluster, session):
    form = {"note_years": "5", "figure_years": "10", "ledger_years": "10"}
    form["edited_version"] = cluster.version
    for _click in range(2):
        browser.send(PERIODS, form | {"figure_years": "15"})
    browser.send(PERIODS, form | {"note_years": "3"}, expect=409)
    assert (cluster.note_years, cluster.figure_years) == (5, 15)
    assert how_many(session, AuditEvent, AuditEvent.action == "cluster.periods_changed") == 1


def test_an_outdated_count_leads_to_the_form_for_a_new_one(browser, counted):
    browser.fill(PERIODS, {"note_years": "2"})
    link = browser.get("members.clearing", id=counted.id).select_one("main .banner a")
    address, anchor = link["href"].split("#")
    assert "Count it" in browser.open("GET", address).find(id=anchor).text


def test_the_page_of_the_cluster_tells_who_set_which_periods(browser, make):
    browser.sign_in(make.staff("administrator", name="Ingrid Vik", factor_since=clock.now()))
    browser.fill(PERIODS, {"note_years": "3"})
    line = browser.get("site.edit_cluster").select_one("#timeline li").text
    assert "Notes for 3 years, figures for 10 years, aid for 10 years." in line
    assert "Ingrid Vik" in line


@pytest.mark.both_databases
@pytest.mark.parametrize("status", ["Stopped", "Done"])
def test_a_clearing_that_was_cut_short_reads_stopped(app, browser, session, counted, status):
    browser.send("members.run_clearing", id=counted.id)
    if status == "Done":  # though it finds less than was counted
        session.query(ContactNote).delete()
        session.commit()
        work_off(app)
    for years in ("2", "5"):
        browser.fill(PERIODS, {"note_years": years})
        work_off(app)
        pages = browser.get("members.clearing", id=counted.id), browser.get("members.clearings")
        assert [page.select_one("main .status").text for page in pages] == [status, status]


def test_the_command_says_that_its_clearing_was_stopped(app, browser, session, counted, capsys):
    browser.send("members.run_clearing", id=counted.id)
    browser.fill(PERIODS, {"note_years": "2"})
    work_off(app)
    session.refresh(counted)
    with app.app_context():
        report_cleared(counted.tallies)
    assert "Stopped: the periods were changed." in capsys.readouterr().out


def test_an_application_and_the_reason_for_its_extension_go_by_its_own_programme(
    app, browser, session, make
):
    call, other = (make.Call(zone="UTC") for _each in range(2))
    other.programme.retention_months = 60
    firm, admitted, absent = (make.Organisation() for _each in range(3))
    extended = ((call, firm), (other, firm), (call, admitted), (call, absent))
    for number, (each, whose) in enumerate(extended):
        given = {"organisation": whose.display_name, "until": f"{make.days(9):%Y-%m-%dT12:00}"}
        browser.send("programmes.extensions", given | {"reason": f"Ill {number}"}, id=each.id)
    for each, whose in extended[:3]:
        make.Application(call=each, organisation=whose, sent=True, state="withdrawn")
    make.Application(call=call, organisation=admitted, sent=True, state="accepted")
    session.commit()
    with app.app_context(), transaction():
        rule = BY_KEY["programme_applications"]
        assert batches.clear_batch(rule, now=make.days(900)) == 2
    session.rollback()
    for column in (DeadlineExtension.reason, AuditEvent.note):
        assert set(session.scalars(select(column))) - {""} == {"Ill 1", "Ill 2", "Ill 3"}


def test_reasons_are_cleared_though_an_erasure_has_touched_their_lines(app, browser, session, make):
    call, gone = make.Call(zone="UTC"), make.staff("programmes")
    for person in (make.staff("programmes"), gone):
        firm = make.Organisation()
        browser.sign_in(person)
        given = {"organisation": firm.display_name, "until": f"{make.days(9):%Y-%m-%dT12:00}"}
        browser.send("programmes.extensions", given | {"reason": "Ill."}, id=call.id)
        make.Application(call=call, organisation=firm, sent=True, state="withdrawn")
    erase(app, session, gone)
    with app.app_context(), transaction():
        batches.clear_batch(BY_KEY["programme_applications"], now=make.days(900))
    assert how_many(session, AuditEvent, AuditEvent.note == "Ill.") == 0
