"""Clearing: counted first, cleared batch by batch, and a second time there is nothing to do."""

from datetime import timedelta
from uuid import UUID

import pytest
from sqlalchemy import func, select

from portal.core import clock
from portal.members.privacy import retention_runs
from portal.members.privacy.retention import batches, rules as rules_retention
from portal.models import (
    ContactNote,
    EmailAddress,
    EnquiryState,
    FigureRequest,
    FigureValue,
    FunderReport,
    ImportRow,
    Invitation,
    JoiningMessage,
    LoginSession,
    MailState,
    MembershipEnquiry,
    NameWord,
    OfficePost,
    OutgoingMail,
    Person,
    PrivacyRequest,
    Reminder,
    RetentionRun,
    RunState,
    SessionState,
    Throttle,
    UnconfirmedRegistration,
)
from portal.platform import jobs
from portal.platform.database import transaction
from tests.feature.members.import_steps import FJORD, HEADINGS, SKOG, checked, csv, written
from tests.support.statements import recorded_statements

#: Written by hand: every rule, and whether it runs at night by itself.
RULES = {
    "contact_notes": False, "aid": False, "figures": False, "report_lists": False,
    "applications": False, "enquiries": False, "sessions": True, "links": True,
    "sign_in_links": True, "address_claims": True, "used_answers": True, "throttles": True,
    "letters": True, "work": True, "imports": True, "copies": True, "dormant": False,
    "dormant_unanswered": False, "guests": True, "event_links": True,
    "unsent_forms": True, "programme_applications": True, "mentor_notes": False,
    "unsent_letters": True, "letters_without_account": True, "invitations": False,
}  # fmt: skip


@pytest.fixture
def admin(make, browser):
    person = make.staff("administrator", factor_since=clock.now())
    browser.sign_in(person)
    return browser


def ago(days):
    return clock.now() - timedelta(days=days)


def only(session, kind):
    session.rollback()
    return session.scalars(select(kind)).one()


def how_many(session, kind, *so):
    session.rollback()
    return session.scalar(select(func.count()).select_from(kind).where(*so))


def work_off(app):
    with app.app_context():
        while jobs.run_one():
            pass


def clear(app, browser, session, *rules):
    """Count by some rules and clear; return what was due and what was done, by rule."""
    browser.send("members.clearings", {"rules": list(rules)})
    id = browser.response.location.rpartition("/")[2]
    browser.get("members.clearing", id=id)
    browser.send("members.run_clearing", id=id)
    work_off(app)
    session.rollback()
    row = session.get(RetentionRun, UUID(id))
    assert row.state is RunState.DONE
    return {key: (tally["due"], tally["done"]) for key, tally in row.tallies.items()}


def test_every_rule_is_known_and_only_the_harmless_run_at_night():
    assert {rule.key: rule.nightly for rule in rules_retention.RULES} == RULES


@pytest.mark.both_databases
def test_every_rule_can_lock_what_it_lists(app):
    with app.app_context(), transaction():
        cleared = [batches.clear_batch(each, now=ago(0)) for each in rules_retention.RULES]
    assert cleared == [0] * len(RULES)


def test_what_is_old_goes_and_what_is_not_stays(app, admin, session, make):
    someone = make.Person()
    for days in (100, 10):
        make.LoginSession(person=someone, ended_at=ago(days), end_reason="signed out")
        session.add(Throttle(key=f"try {days}", count=1, expires_at=ago(days - 9.5)))
        session.add(
            OutgoingMail(
                message_id=f"{days}@x", recipient="a@example.org", subject="Hello", text="Words",
                html="<p>Words</p>", language="en", state=MailState.SENT, sent_at=ago(days),
            )
        )  # fmt: skip
    for days in (400, 300):
        make.MembershipEnquiry(state=EnquiryState.ANSWERED, handled_at=ago(days))
    make.MembershipEnquiry(created_at=ago(900))
    session.commit()
    done = clear(app, admin, session, "sessions", "throttles", "letters", "enquiries")
    assert done == {
        "sessions": (1, 1), "throttles": (1, 1), "letters": (1, 1), "enquiries": (1, 1),
    }  # fmt: skip
    assert how_many(session, LoginSession, LoginSession.person_id == someone.id) == 1
    assert how_many(session, OutgoingMail, OutgoingMail.text == "") == 1
    assert how_many(session, MembershipEnquiry) == 2


def test_old_letters_go_whole_where_their_reader_has_no_account(app, admin, session, make):
    member = make.Person()
    letters = {
        "sent": {"sent_at": ago(91)},
        "refused": {"refused_at": ago(91)},
        "young": {"sent_at": ago(89)},
        "waiting": {"created_at": ago(91)},
        "joined since": {"sent_at": ago(91), "recipient": member.email},
        "earlier address": {"sent_at": ago(91), "person_id": member.id},
    }
    for subject, values in letters.items():
        plain = {"recipient": "kari@example.org", "text": "", "html": "", "language": "en"}
        session.add(OutgoingMail(message_id=subject, subject=subject, **plain | values))
    session.commit()
    clear(app, admin, session, "letters_without_account")
    assert set(session.scalars(select(OutgoingMail.subject))) == set(letters) - {"sent", "refused"}


def test_invitations_that_nobody_accepted_go_after_a_year(app, admin, session, make):
    for state in ("declined", "revoked", "accepted"):
        make.Invitation(state=state, answered_at=ago(370), expires_at=ago(366))
    for days in (366, 364):
        make.Invitation(expires_at=ago(days))
    assert clear(app, admin, session, "invitations") == {"invitations": (3, 3)}
    assert sorted(session.scalars(select(Invitation.state))) == ["accepted", "pending"]


def test_applications_that_came_to_nothing_say_nothing_after_a_year(app, admin, session, make):
    lost, won, young = (
        make.MembershipApplication(state=state, decided_at=ago(days), **more)
        for state, days, more in (
            ("declined", 400, {"sent": True}), ("withdrawn", 300, {}),
            ("withdrawn", 400, {"answers": {"a": 1}})
        )
    )  # fmt: skip
    for row in (lost, won, young):
        session.add(
            JoiningMessage(
                application_id=row.id, person_id=row.applicant_id, from_us=False,
                text="We are four people.", at=ago(500),
            )
        )  # fmt: skip
    session.commit()
    assert clear(app, admin, session, "applications")["applications"] == (2, 2)
    texts = session.execute(select(JoiningMessage.application_id, JoiningMessage.text)).all()
    assert dict(texts) == {lost.id: "", won.id: "We are four people.", young.id: ""}
    assert clear(app, admin, session, "applications")["applications"] == (0, 0)


def test_who_came_to_an_event_by_themselves_is_forgotten_after_it(app, admin, session, make):
    old, young = (
        make.ticket(make.Event(past=True, open_to_all=True, **held), 9)
        for held in ({"starts_at": ago(95), "ends_at": ago(91)}, {})
    )
    gone = make.guest(old, name="Anna Ås", email="anna@example.org", phone="12345678")
    stays = make.guest(young, name="Bo Berg")
    gone.registration.note = stays.registration.note = "I come late."
    knows = make.guest(old, name="Cato Øy", person=make.Person())
    company = make.delegate(old, name="Dina Dal")
    make.UnconfirmedRegistration(ticket=old, email="anna@example.org", expires_at=ago(31))
    waits = make.UnconfirmedRegistration(ticket=young)
    letters = {
        "to her": {"recipient": gone.email},
        "to another": {"recipient": stays.email},
        "to who had the address before": {"recipient": gone.email, "person_id": knows.person_id},
    }
    words = {"text": "", "html": "", "language": "en", "state": MailState.SENT, "sent_at": ago(90)}
    for subject, to in letters.items():
        session.add(OutgoingMail(message_id=subject, subject=subject, **to, **words))
    unsent = {"text": "", "html": "", "language": "en", "recipient": gone.email}
    session.add(OutgoingMail(message_id="unsent", subject="unsent", **unsent))
    session.commit()
    done = clear(app, admin, session, "guests", "event_links")
    assert done == {"guests": (1, 1), "event_links": (1, 1)}
    assert (gone.email, gone.phone) == (f"{gone.id.hex}@erased.invalid", "")
    assert [stays.name, knows.name, company.name] == ["Bo Berg", "Cato Øy", "Dina Dal"]
    assert (gone.registration.note, stays.registration.note) == ("", "I come late.")
    assert only(session, UnconfirmedRegistration) == waits
    assert how_many(session, NameWord, NameWord.subject_id == gone.id) == 0
    assert how_many(session, NameWord, NameWord.subject_id == stays.id) > 0
    assert set(session.scalars(select(OutgoingMail.subject))) == {*letters, "unsent"} - {"to her"}
    assert clear(app, admin, session, "guests")["guests"] == (0, 0)


def test_a_second_clearing_changes_nothing(app, admin, session, make):
    make.LoginSession(ended_at=ago(100), end_reason="ended")
    make.Person(created_at=ago(900))
    session.commit()
    first = clear(app, admin, session, *RULES)
    assert (first["sessions"], first["dormant"]) == ((1, 1), (1, 1))
    second = clear(app, admin, session, *RULES)
    assert {key: tally for key, tally in second.items() if tally != (0, 0)} == {}


def test_nothing_is_cleared_before_somebody_says_so(app, admin, session, make):
    make.LoginSession(ended_at=ago(100), end_reason="ended")
    session.commit()
    before = how_many(session, LoginSession)
    admin.send("members.clearings", {"rules": ["sessions"]})
    work_off(app)
    assert how_many(session, LoginSession) == before
    assert only(session, RetentionRun).tallies == {"sessions": {"due": 1, "done": 0}}


def test_a_clearing_that_was_cut_short_goes_on_where_it_stopped(
    app, admin, session, make, monkeypatch
):
    monkeypatch.setattr(batches, "BATCH", 2)
    for _ in range(5):
        make.LoginSession(ended_at=ago(100), end_reason="ended")
    session.commit()
    admin.send("members.clearings", {"rules": ["sessions"]})
    id = only(session, RetentionRun).id
    admin.send("members.run_clearing", id=id)
    with app.app_context(), transaction():
        assert retention_runs.clear_next_batch(id, now=clock.now()) is True
    assert only(session, RetentionRun).handled == 2
    assert "2 of 5" in admin.get("members.clearing", id=id).text
    work_off(app)
    assert only(session, RetentionRun).tallies == {"sessions": {"due": 5, "done": 5}}


def test_a_clearing_looks_at_earlier_rules_again_only_at_its_end(app, admin, session, make):
    make.LoginSession(ended_at=ago(100), end_reason="ended")
    session.commit()
    admin.send("members.clearings", {"rules": ["enquiries", "sessions"]})
    id = only(session, RetentionRun).id
    admin.send("members.run_clearing", id=id)
    with app.app_context(), transaction():
        assert retention_runs.clear_next_batch(id, now=clock.now())
    make.LoginSession(ended_at=ago(100), end_reason="ended")
    session.commit()
    for more in (True, False):
        with app.app_context(), recorded_statements() as statements, transaction():
            assert retention_runs.clear_next_batch(id, now=clock.now()) is more
        assert any("FROM membership_enquiry" in each for each in statements) is not more


def test_who_was_silent_for_two_years_is_asked_and_made_nameless_after_sixty_days(
    app, at, admin, session, make, letters
):
    silent = make.Person(email="silent@example.org", created_at=ago(1000))
    back = make.Person(email="back@example.org", created_at=ago(1000))
    make.Person(email="lately@example.org", last_signed_in_at=ago(700))
    make.colleague(make.Organisation(), email="belongs@example.org", created_at=ago(1000))
    home = {"address": "home@example.org", "domain": "example.org"}
    session.add(EmailAddress(person=back, verified_at=ago(900), **home))
    session.commit()
    assert clear(app, admin, session, "dormant")["dormant"] == (2, 2)
    assert "Do you still need" in letters("silent@example.org")[-1].subject
    at(clock.now() + timedelta(days=30))
    session.get(Person, back.id).last_signed_in_at = clock.now()
    session.commit()
    at(clock.now() + timedelta(days=31))
    admin.sign_in(make.staff("administrator", factor_since=clock.now()))
    assert clear(app, admin, session, "dormant_unanswered")["dormant_unanswered"] == (1, 1)
    session.rollback()
    assert session.get(Person, silent.id).email.endswith("@erased.invalid")
    assert session.get(Person, back.id).email == "back@example.org"
    assert how_many(session, EmailAddress, EmailAddress.person_id == back.id) == 2


def test_the_silent_are_made_nameless_each_in_a_transaction_of_their_own(app, session, make):
    for person in make.Person.create_batch(2, created_at=ago(1000)):
        session.add(Reminder(subject_id=person.id, rule="privacy.dormant", sent_at=ago(61)))
    session.commit()
    rule = rules_retention.BY_KEY["dormant_unanswered"]
    for cleared in (1, 1, 0):
        with app.app_context(), transaction():
            assert batches.clear_batch(rule, now=clock.now()) == cleared


def test_who_was_asked_is_not_asked_again_because_somebody_else_is(app, session, make):
    for _each in range(3):
        make.Person(created_at=ago(1000))
        session.commit()
        with app.app_context(), transaction():
            assert batches.clear_batch(rules_retention.BY_KEY["dormant"], now=clock.now()) == 1


def test_who_is_asked_is_not_told_anew_what_they_were_told_before(app, admin, session, make):
    silent = make.Person(created_at=ago(1000))
    session.add(Reminder(subject_id=silent.id, rule="called:meeting", sent_at=ago(1)))
    assert clear(app, admin, session, "dormant") == {"dormant": (1, 1)}
    assert how_many(session, Reminder, Reminder.rule == "called:meeting") == 1


@pytest.mark.both_databases
def test_an_old_warning_is_given_anew(app, at, admin, session, make):
    make.Person(created_at=ago(1000))
    clear(app, admin, session, "dormant")
    at(clock.now() + timedelta(days=731))
    admin.sign_in(make.staff("administrator", factor_since=clock.now()))
    assert clear(app, admin, session, "dormant_unanswered") == {"dormant_unanswered": (0, 0)}
    assert clear(app, admin, session, "dormant") == {"dormant": (1, 1)}


@pytest.mark.both_databases
def test_who_used_an_account_that_was_merged_into_theirs_is_not_silent(app, admin, session, make):
    for silence in (700, 800):
        kept = make.Person(created_at=ago(1000))
        make.Person(merged_into_id=kept.id, state="closed", last_signed_in_at=ago(silence))
    assert clear(app, admin, session, "dormant") == {"dormant": (1, 1)}


def test_who_is_cleared_after_a_long_silence_is_not_told_that_they_asked(
    app, at, admin, session, make, letters
):
    make.Person(email="silent@example.org", created_at=ago(1000))
    clear(app, admin, session, "dormant")
    at(clock.now() + timedelta(days=61))
    with app.app_context(), transaction():
        batches.clear_batch(rules_retention.BY_KEY["dormant_unanswered"], now=clock.now())
    [farewell] = letters("silent@example.org")
    assert "you asked us" not in farewell.text
    assert "more than two years" in farewell.text


@pytest.mark.both_databases
def test_who_has_a_task_here_or_waits_for_an_answer_is_not_silent(app, admin, session, make):
    for task in (make.Reviewer, make.InitiativePerson, make.AssessmentExpert):
        task(person=make.Person(created_at=ago(1000)))
    writes = make.Person(created_at=ago(1000))
    wrote = {"email": writes.email, "kind": "access", "received_on": ago(3).date().isoformat()}
    admin.fill("members.enter_privacy_request", wrote)
    assert clear(app, admin, session, "dormant") == {"dormant": (0, 0)}


def test_the_night_clears_by_itself_and_leaves_no_trace_where_there_is_nothing(app, session, make):
    with app.app_context():
        jobs.REGISTRY["members.clear_tonight"]()
    assert how_many(session, RetentionRun) == 0
    make.LoginSession(ended_at=ago(100), end_reason="ended")
    session.commit()
    with app.app_context():
        jobs.REGISTRY["members.clear_tonight"]()
    work_off(app)
    run = only(session, RetentionRun)
    assert (run.state, run.counted_by_id) == (RunState.DONE, None)
    assert how_many(session, LoginSession) == 0


def test_the_command_counts_and_clears_only_when_told_to(app, session, make):
    make.LoginSession(ended_at=ago(100), end_reason="ended")
    session.commit()
    said = app.test_cli_runner().invoke(args=["members", "retention"]).output
    assert "       1  sessions" in said
    assert how_many(session, LoginSession) == 1
    args = ["members", "retention", "--clear", "--rule", "sessions"]
    assert "       1  sessions" in app.test_cli_runner().invoke(args=args).output
    assert how_many(session, LoginSession) == 0


def test_notes_of_talks_and_of_mentors_go_after_five_years_and_the_hours_stay(
    app, admin, session, make
):
    for days in (1830, 1820):  # five years are 1,826 or 1,827 days; both were noted today
        make.ContactNote(held_on=ago(days).date(), text=f"{days} days ago")
    words = {"notes": "Prices.", "agreed": "Call ten shops", "staff_notes": "Short of money."}
    held = {"mentor": make.Mentor(), "participation": make.Participation(), "minutes": 90}
    *old, young = (
        make.MentorSession(starts_at=ago(days), state=SessionState.HELD, **held, **written)
        for days, written in (
            *((1830 + n, {key: words[key]}) for n, key in enumerate(words)), (1840, {}),
            (1820, words),
        )
    )  # fmt: skip
    rules = ("contact_notes", "mentor_notes")
    assert clear(app, admin, session, *rules) == {"contact_notes": (1, 1), "mentor_notes": (3, 3)}
    assert only(session, ContactNote).text == "1820 days ago"
    assert {(row.notes, row.agreed, row.staff_notes, row.minutes) for row in old} == {
        ("", "", "", 90)
    }
    assert {key: getattr(young, key) for key in words} == words
    assert clear(app, admin, session, *rules) == {"contact_notes": (0, 0), "mentor_notes": (0, 0)}


def test_a_report_whose_lines_name_no_records_loses_its_figures_with_the_first(
    app, admin, session, make
):
    old = make.FigureRequest(figures=[make.Figure()], as_of=ago(3700).date())
    number = {"key": "figure.jobs", "value": 1, "who": ["1"]}
    section = {"key": "figures", "numbers": [number], "columns": ["company"], "rows": [["Lys"]]}
    report = FunderReport(
        programme=old.participation.cohort.programme, from_on=ago(90).date(), to_on=ago(9).date(),
        made_at=ago(1), made_by_id=make.Person().id, content={"sections": [section]},
    )  # fmt: skip
    session.add(report)
    session.commit()
    clear(app, admin, session, "figures")
    assert report.content["sections"] == [section | {"rows": [], "records": []}]


def test_figures_and_lists_of_companies_go_after_ten_years_and_totals_stay(
    app, admin, session, make
):
    _old, young = (
        make.FigureValue(
            request=make.FigureRequest(figures=[make.Figure()], as_of=ago(days).date())
        )
        for days in (3700, 3600)
    )
    number = {"key": "selection.sent", "value": 1, "who": {"1": [600, 800]}}
    section = {"key": "selection", "numbers": [number], "columns": ["company"],
               "rows": [["Lys"]], "records": ["1"]}  # fmt: skip
    reports = [
        FunderReport(
            programme=make.Programme(), from_on=ago(days).date(), to_on=ago(days - 90).date(),
            made_at=ago(1), made_by_id=make.Person().id,
            content={"sections": [section], "changes": [], "changed_lists": [section]},
        )
        for days in (3700, 3600)
    ]  # fmt: skip
    session.add_all(reports)
    session.commit()
    stays = young.request_id
    done = clear(app, admin, session, "figures", "report_lists")
    assert done == {"figures": (1, 1), "report_lists": (1, 1)}
    assert session.scalars(select(FigureRequest.id)).all() == [stays]
    assert session.scalars(select(FigureValue.request_id)).all() == [stays]
    assert len(young.request.figures) == 1
    assert [report.content["sections"][0] for report in reports] == [
        section | {"rows": [], "records": [], "numbers": [number | {"who": {"1": None}}]}, section,
    ]  # fmt: skip
    assert [report.content.get("lists_cleared") for report in reports] == [True, None]
    assert [report.content["changed_lists"] for report in reports] == [[], [section]]
    assert clear(app, admin, session, "figures", "report_lists") == {
        "figures": (0, 0), "report_lists": (0, 0),
    }  # fmt: skip


def test_old_lists_lose_their_rows_whether_they_were_written_or_not(
    app, browser, session, make, work
):
    browser.sign_in(make.staff("administrator", "membership"))
    done = written(browser, session, work, csv(HEADINGS, FJORD))
    left, fresh = (checked(browser, session, work, csv(HEADINGS, SKOG)) for _each in range(2))
    done.moved_at = left.moved_at = ago(31)
    assert clear(app, browser, session, "imports") == {"imports": (2, 2)}
    assert set(session.scalars(select(ImportRow.import_id))) == {fresh.id}
    assert (done.state, left.state) == ("done", "discarded")
    browser.get("members.member_import", id=done.id)


def test_what_lies_more_than_two_years_back_keeps_no_account(app, admin, session, make):
    silent, stands = (make.Person(created_at=ago(1000)) for _each in range(2))
    long_ago = {"person": silent, "created_at": ago(800)}
    make.Reviewer(**long_ago)
    make.guest(make.ticket(make.Event(past=True)), email=silent.email, created_at=ago(800))
    post = {"title": "Adviser", "percent": 40, "from_on": ago(900).date(), "to_on": ago(800).date()}
    session.add(OfficePost(**long_ago, **post))
    for person, days in ((silent, 800), (stands, 700)):
        held = {"opens_at": ago(days + 7), "closes_at": ago(days), "seats_body": make.Body()}
        ballot = make.Ballot(kind="election", state="cancelled", **held)
        make.BallotOption(ballot=ballot, answer="candidate", person=person)
    make.Invitation(email=silent.email, expires_at=ago(1))
    make.Invitation(email=silent.email, state="revoked", answered_at=ago(1))
    left = {"ends_on": ago(10).date(), "end_reason": "resigned", "billing_email": silent.email}
    make.MembershipPeriod(membership=make.Membership(**left))
    for person in (silent, stands):
        wrote = {"email": person.email, "kind": "object", "received_on": str(ago(3).date())}
        admin.fill("members.enter_privacy_request", wrote | {"wish": "No calls."})
    id = session.scalar(select(PrivacyRequest.id).filter_by(person_id=silent.id))
    admin.fill("members.step_privacy_request", {"words": "Not theirs."}, id=id, move="refuse")
    assert clear(app, admin, session, "dormant") == {"dormant": (1, 1)}
