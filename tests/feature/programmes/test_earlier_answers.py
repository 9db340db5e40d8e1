"""A new application has the answers of earlier ones, files too, until somebody looked at them."""

from datetime import UTC, datetime
from uuid import UUID

import pytest
from sqlalchemy import select

from portal.models import Answer, FormVersion, Question, QuestionKind, StoredFile
from portal.platform import files, jobs
from portal.programmes.rules.questions import options_with_codes
from tests.factories.base import days

SENT = datetime(2026, 3, 14, 12, tzinfo=UTC)
MARK = "From your application of 14 March 2026"


@pytest.fixture
def earlier(make, company, founder):
    """Last year's call of the same programme, and what the company sent to it."""
    return sent(make, company, founder, make.Call(closed=True), SENT, short="We make subtitles.")


@pytest.fixture
def call(make, earlier):
    next_call = make.Call(cohort=earlier.call.cohort)
    make.questions(next_call, "short", "long", "single", "file")
    return next_call


def sent(make, company, founder, call, at, **answers):
    form = make.questions(call, "short", "long", "single", "file")
    application = make.Application(
        call=call, organisation=company, sent=True, submitted_at=at, state="unsuccessful"
    )
    make.ApplicationRevision(
        application_id=application.id, form_version_id=form.id, submitted_by_id=founder.id,
        submitted_at=at, answers=answers,
    )  # fmt: skip
    return application


def begin(browser, call, founder):
    browser.sign_in(founder)
    browser.fill("programmes.begin", slug=call.slug)
    return UUID(browser.response.location.rpartition("/")[2])


def drafted(session, id):
    answers = session.scalars(select(Answer).where(Answer.application_id == id))
    return {answer.key: answer.value for answer in answers}


def question(session, call, key):
    query = select(Question).join(FormVersion, FormVersion.id == Question.form_version_id)
    return session.scalar(query.where(FormVersion.call_id == call.id, Question.key == key))


def test_the_newest_answer_that_was_sent_is_filled_in_and_says_so(
    browser, session, make, call, earlier, company, founder
):
    older = datetime(2025, 3, 14, tzinfo=UTC)
    before = make.Call(cohort=earlier.call.cohort, closed=True)
    sent(make, company, founder, before, older, short="Old.", long="Still true.")
    id = begin(browser, call, founder)
    assert drafted(session, id) == {"short": "We make subtitles.", "long": "Still true."}
    page = browser.get("programmes.section", id=id, position=1)
    marks = {
        each["data-name"]: each.select_one(".saved").text for each in page.select("[data-name]")
    }
    assert marks["answer_short"] == MARK
    assert marks["answer_long"] == "From your application of 14 March 2025"


def test_the_mark_goes_when_the_page_is_saved_or_the_answer_is_another(
    browser, session, make, call, founder
):
    id = begin(browser, call, founder)
    browser.send(
        "programmes.answer", {"value": "We dub.", "version": "1"}, id=id, key="short", expect=200
    )
    assert MARK not in browser.get("programmes.section", id=id, position=1).text
    answer = session.scalar(select(Answer))
    answer.source = "application"
    theirs = make.Answer(application_id=make.Application(call=call).id, source="application")
    form_id = question(session, call, "short").form_version_id
    page = make.Section(form_version_id=form_id, position=2)
    make.Question(form_version_id=form_id, section_id=page.id, key="more")
    unread = make.Answer(application_id=id, key="more", source="application")
    browser.fill("programmes.section", id=id, position=1)
    assert (answer.source, theirs.source, unread.source) == (None, "application", "application")
    assert drafted(session, id)["short"] == "We dub."


def test_a_file_is_copied_and_stays_when_the_old_one_goes(
    app, browser, session, make, call, earlier, founder
):
    old = make.StoredFile(
        key="application/old", name="accounts.pdf", owner_type="application", owner_id=earlier.id
    )
    with app.app_context():
        files.store().put("application/old", b"%PDF-1.4 accounts")
    earlier.revision.answers  # noqa: B018 - read before it is written past the session
    make.ApplicationRevision(
        application_id=earlier.id, number=2, form_version_id=earlier.revision.form_version_id,
        submitted_by_id=founder.id, answers={"file": str(old.id)}, submitted_at=SENT,
    )  # fmt: skip
    make.Answer(application_id=earlier.id, key="file", value=str(old.id))
    id = begin(browser, call, founder)
    session.commit()
    with app.app_context():
        jobs.drain()
        files.remove_bytes("application/old")
    copy = session.get(StoredFile, UUID(drafted(session, id)["file"]))
    assert (copy.name, copy.owner_id) == ("accounts.pdf", id)
    browser.get("files.show", id=copy.id)
    assert browser.response.data == b"%PDF-1.4 accounts"
    assert MARK in browser.get("programmes.section", id=id, position=1).text
    browser.fill("programmes.section", id=id, position=1)
    assert MARK not in browser.get("programmes.section", id=id, position=1).text


def test_an_answer_that_no_longer_fits_is_left_out(
    browser, session, make, call, company, founder, earlier
):
    latest = make.Call(cohort=call.cohort, closed=True)
    answers = {"short": "a" * 301, "long": "word " * 151, "single": "eu"}
    sent(make, company, founder, latest, datetime(2026, 9, 1, tzinfo=UTC), **answers)
    choice = question(session, call, "single")
    choice.options = [{"code": "eu", "en": "Sweden", "nb": "Sverige"}]
    assert drafted(session, begin(browser, call, founder)) == {"short": "We make subtitles."}


@pytest.mark.parametrize(
    ("label", "kind", "filled"),
    [
        ("What about short?", QuestionKind.SHORT, True),
        ("  what about SHORT?", QuestionKind.SHORT, True),
        ("What about short?", QuestionKind.LONG, False),
        ("Something else?", QuestionKind.SHORT, False),
    ],
)
def test_across_programmes_the_words_of_a_question_count(
    browser, session, make, earlier, founder, label, kind, filled
):
    other = make.Call()
    make.questions(other, "short")
    asked = question(session, other, "short")
    asked.label_en, asked.label_nb, asked.kind = label, "", kind
    assert bool(drafted(session, begin(browser, other, founder))) is filled


def test_nobody_gets_the_answers_of_another_company(browser, session, make, call):
    stranger = make.colleague(make.Organisation(), "administrator")
    assert drafted(session, begin(browser, call, stranger)) == {}


@pytest.mark.parametrize(("heading", "filled"), [("Norway", True), ("Sweden", False)])
def test_a_table_is_filled_in_while_its_columns_mean_the_same(
    browser, session, make, company, founder, heading, filled
):
    old = make.Call(closed=True)
    application = make.Application(call=old, organisation=company, sent=True, state="unsuccessful")
    make.ApplicationRevision(
        application_id=application.id, form_version_id=make.questions(old, "rows").id,
        submitted_by_id=founder.id, answers={"rows": [{"no": "Oslo", "eu": "Kiel"}]},
    )  # fmt: skip
    new = make.Call(cohort=old.cohort)
    make.questions(new, "rows")
    question(session, new, "rows").options = [{"code": "no", "en": heading, "nb": ""}]
    assert bool(drafted(session, begin(browser, new, founder))) is filled


def test_a_question_about_another_year_gets_no_earlier_answer(
    browser, session, earlier, call, founder
):
    question(session, earlier.call, "short").label_en = "Turnover in 2025"
    asked = question(session, call, "short")
    asked.label_en, asked.label_nb = "Turnover in 2026", "Omsetning i 2026"
    assert "short" not in drafted(session, begin(browser, call, founder))


def test_what_a_correction_took_out_is_not_filled_in(
    browser, session, make, call, founder, earlier
):
    form_id = question(session, earlier.call, "short").form_version_id
    make.ApplicationRevision(
        application_id=earlier.id, form_version_id=form_id, submitted_by_id=founder.id, number=2,
        answers={"short": None, "long": "Corrected."},
    )  # fmt: skip
    assert drafted(session, begin(browser, call, founder)) == {"long": "Corrected."}


@pytest.mark.parametrize("same_programme", [True, False])
def test_questions_with_the_same_words_are_not_mixed_up(
    browser, session, make, company, founder, same_programme
):
    old = make.Call(closed=True)
    sent(make, company, founder, old, SENT, short="Kari", long="Ola")
    new = make.Call(cohort=old.cohort) if same_programme else make.Call()
    make.questions(new, "short", "long")
    for asked in [question(session, each, key) for each in (old, new) for key in ("short", "long")]:
        asked.label_en, asked.label_nb, asked.kind = "Name", "Navn", QuestionKind.SHORT
    filled = {"short": "Kari", "long": "Ola"} if same_programme else {}
    assert drafted(session, begin(browser, new, founder)) == filled


def test_a_rewritten_question_keeps_a_long_text_and_no_choice(
    browser, session, make, call, company, founder
):
    latest = make.Call(cohort=call.cohort, closed=True)
    sent(make, company, founder, latest, SENT, long="Our plan.", single="eu")
    for key in ("short", "long", "single"):
        asked = question(session, call, key)
        asked.label_en, asked.label_nb = f"Something new and {key}?", ""
    assert drafted(session, begin(browser, call, founder)) == {"long": "Our plan."}


def test_whoever_sends_sees_what_is_from_an_earlier_application(browser, call, founder):
    id = begin(browser, call, founder)
    assert MARK in browser.get("programmes.send", id=id).text
    browser.fill("programmes.section", id=id, position=1)
    assert MARK not in browser.get("programmes.send", id=id).text


@pytest.mark.parametrize(
    ("options", "filled"),
    [
        (["< 10 ansatte", "Flere"], True),
        (["< 10  Ansatte", "Flere"], True),
        (["1–4 ansatte", "5–9 ansatte", "10+ ansatte"], False),
    ],
)
def test_options_in_one_language_are_compared_by_their_words(
    browser, session, make, call, company, founder, options, filled
):
    before = options_with_codes([], ["< 10 ansatte", "Flere"])
    other = make.Call(closed=True)
    sent(make, company, founder, other, SENT, single=before[0]["code"])
    question(session, other, "single").options = before
    question(session, call, "single").options = options_with_codes([], options)
    assert ("single" in drafted(session, begin(browser, call, founder))) is filled


@pytest.mark.parametrize("was_sent", [True, False])
def test_only_answers_that_were_sent_are_said_to_come_along(
    browser, make, company, founder, was_sent
):
    old = make.Application(
        call=make.Call(closed=True), organisation=company, lead_id=founder.id, sent=was_sent,
        state="unsuccessful" if was_sent else "lapsed", ended_at=days(-1),
    )  # fmt: skip
    make.Call(cohort=make.Cohort(programme=old.call.programme))
    browser.sign_in(founder)
    page = browser.get("programmes.application", id=old.id).text
    assert ("Your answers come along" in page, "Copy them" in page) == (was_sent, not was_sent)
