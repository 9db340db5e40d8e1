"""How answers are read, what is wrong with them, and what is missing. Tables written by hand."""

from datetime import UTC, datetime, timedelta
from types import SimpleNamespace

import pytest

from portal.models import ApplicationState, Question, QuestionKind
from portal.programmes.rules import (
    answer_values,
    answers as answer_rules,
    applications as application_rules,
)

CHOICES = [{"code": "no", "en": "Norway", "nb": "Norge"}, {"code": "eu", "en": "EU", "nb": "EU"}]


def make_question(kind: str, **more) -> Question:
    values = {"key": kind, "required": True, "options": [], "word_limit": None} | more
    return Question(kind=QuestionKind.of(kind), **values)


@pytest.mark.parametrize(
    ("typed", "kept"),
    [
        ("0", "0"),
        ("1200000", "1200000"),
        ("1 200 000", "1200000"),
        ("1\u00a0200\u00a0000", "1200000"),
        ("1\u202f200", "1200"),
        ("1'200'000", "1200000"),
        ("12,5", "12.5"),
        ("12.5", "12.5"),
        ("1,200,000", "1200000"),
        ("1.200.000", "1200000"),
        ("1,200,000.50", "1200000.50"),
        ("1.200.000,50", "1200000.50"),
        ("1,200.50", "1200.50"),
        ("1.200,50", "1200.50"),
        ("-5", "-5"),
        ("0,125", "0.125"),
        ("\u22125", "-5"),
        ("  7 ", "7"),
    ],
)
def test_numbers_are_understood_as_people_write_them(typed, kept):
    value = answer_values.read_answer(make_question("number"), typed)
    assert value == kept
    assert answer_rules.format_error(make_question("number"), value) is None


def test_money_has_no_thousandths():
    """What would be asked about another number can only be thousands."""
    value = answer_values.read_answer(make_question("number", unit="NOK"), "14.900")
    assert value == "14900"
    assert answer_rules.format_error(make_question("number", unit="NOK"), value) is None


def test_a_table_whose_columns_are_gone_is_asked_again():
    table = make_question("rows", options=CHOICES)
    assert answer_rules.submission_error(table, [{"no": "", "eu": "5"}]) is None
    assert answer_rules.submission_error(table, [{"asia": "5"}]) is answer_rules.MISSING


@pytest.mark.parametrize(("kind", "gone"), [("single", "asia"), ("multiple", ["asia"])])
def test_a_choice_that_is_gone_is_no_answer(kind, gone):
    progress = answer_rules.progress([make_question(kind, options=CHOICES)], {kind: gone})
    assert (progress.answered, [lack.reason for lack in progress.lacks]) == (
        0,
        [answer_rules.MISSING],
    )


@pytest.mark.parametrize("question", [{"kind": "amount"}, {"kind": "number"}])
def test_money_of_another_currency_is_not_taken_for_ours(question):
    euro = make_question(**question, unit="EUR")
    assert (
        answer_values.read_answer(euro, "€ 5 000")
        == answer_values.read_answer(euro, "5000 EUR")
        == "5000"
    )
    others = ("NOK", "$5000"), ("NOK", "5000 dollar"), ("EUR", "5000 CZK")
    for currency, typed in (("EUR", "5000 kr"), ("NOK", "5000 €"), *others):
        kept = answer_values.read_answer(make_question(**question, unit=currency), typed)
        reason = answer_rules.format_error(make_question(**question, unit=currency), kept)
        assert reason.text == "Write the amount in %(currency)s. You wrote “%(typed)s”."
        assert reason.values == {"currency": currency, "typed": typed}


@pytest.mark.parametrize(
    "typed",
    ["ca 1,2 mill", "1,200", "1.200", "1e6", "NaN", "inf", "--5", "1,2,3", "٣", "9" * 16, "0x10"],
)
def test_what_may_be_meant_otherwise_is_asked_again_and_quoted(typed):
    value = answer_values.read_answer(make_question("number"), typed)
    reason = answer_rules.format_error(make_question("number"), value)
    assert reason.text == "Write a number, such as 1 200 000. You wrote “%(typed)s”."
    assert reason.values == {"typed": typed}


@pytest.mark.parametrize(
    ("typed", "kept", "fine"),
    [
        ("2026-12-01", "2026-12-01", True),
        ("1.12.2026", "2026-12-01", True),
        ("01. 12. 2026", "2026-12-01", True),
        ("31.02.2026", "31.02.2026", False),
        ("2026-W49-1", "2026-W49-1", False),
        ("20261201", "20261201", False),
        ("tomorrow", "tomorrow", False),
        ("0026-12-01", "0026-12-01", False),
    ],
)
def test_days_are_days_of_the_calendar(typed, kept, fine):
    value = answer_values.read_answer(make_question("date"), typed)
    assert value == kept
    assert (answer_rules.format_error(make_question("date"), value) is None) is fine


@pytest.mark.parametrize(
    ("typed", "kept", "fine"),
    [
        ("https://example.com/a?b=c", "https://example.com/a?b=c", True),
        ("example.com", "https://example.com", True),
        ("http://xn--blbr-roah.no", "http://xn--blbr-roah.no", True),
        ("gård.no", "https://gård.no", True),
        ("javascript:alert(1)", "javascript:alert(1)", False),
        ("javascript://example.com/%0aalert(1)", "javascript://example.com/%0aalert(1)", False),
        ("ftp://example.com", "ftp://example.com", False),
        ("https://user:pass@example.com", "https://user:pass@example.com", False),
        ("https://localhost", "https://localhost", False),
        ("two words.com", "two words.com", False),
        ("https://[::1", "https://[::1", False),
        ("not a link", "not a link", False),
    ],
)
def test_links_lead_to_pages_on_the_web(typed, kept, fine):
    value = answer_values.read_answer(make_question("link"), typed)
    assert value == kept
    assert (answer_rules.format_error(make_question("link"), value) is None) is fine


@pytest.mark.parametrize(
    ("kind", "typed", "kept", "fine"),
    [
        ("email", "Kari Moe <Kari@Firma.no>", "kari@firma.no", True),
        ("email", "kari at firma.no", "kari at firma.no", False),
        ("email", "kari@firma", "kari@firma", False),
        ("phone", " +47  22 33 44 55 ", "+47 22 33 44 55", True),
        ("phone", "(020) 7946-0018", "(020) 7946-0018", True),
        ("phone", "call Kari", "call Kari", False),
        ("phone", "112", "112", False),
        ("amount", "kr 14.900,-", "14900", True),
        ("amount", "1,200,000.50", "1200000.50", True),
        ("amount", "about a million", "about a million", False),
    ],
)
def test_addresses_and_amounts_are_read_as_people_write_them(kind, typed, kept, fine):
    value = answer_values.read_answer(make_question(kind), typed)
    assert value == kept
    assert (answer_rules.format_error(make_question(kind), value) is None) is fine


@pytest.mark.parametrize(
    "kind",
    ["short", "long", "number", "date", "link", "single", "yesno", "email", "phone", "amount"],
)
@pytest.mark.parametrize("typed", ["", "   ", None, [], "\x00"])
def test_nothing_is_no_answer(kind, typed):
    assert answer_values.read_answer(make_question(kind, options=CHOICES), typed) is None


def test_texts_keep_their_paragraphs_and_lines_do_not():
    assert answer_values.read_answer(make_question("long"), " One.\r\n\r\nTwo.  ") == "One.\n\nTwo."
    assert answer_values.read_answer(make_question("short"), " One.\r\n Two.  ") == "One. Two."


def test_choices_are_kept_once_in_the_order_of_the_question():
    question = make_question("multiple", options=CHOICES)
    assert answer_values.read_answer(question, ["eu", "no", "eu"]) == ["no", "eu"]
    assert answer_values.read_answer(question, []) is None
    assert answer_rules.format_error(question, ["no", "eu"]) is None
    assert answer_rules.format_error(
        question, answer_values.read_answer(question, ["mars"])
    ).text == ("Choose one of the answers.")


@pytest.mark.parametrize(
    ("kind", "value", "fine"),
    [
        ("single", "no", True),
        ("single", "mars", False),
        ("yesno", "yes", True),
        ("yesno", "no", True),
        ("yesno", "maybe", False),
    ],
)
def test_only_what_is_offered_can_be_chosen(kind, value, fine):
    error = answer_rules.format_error(make_question(kind, options=CHOICES), value)
    assert (error is None) is fine


@pytest.mark.parametrize(
    ("kind", "length", "fine"),
    [
        ("short", 300, True),
        ("short", 301, False),
        ("long", 20_000, True),
        ("long", 20_001, False),
    ],
)
def test_no_answer_is_longer_than_any_answer_may_be(kind, length, fine):
    assert (answer_rules.format_error(make_question(kind), "x" * length) is None) is fine


def test_words_are_what_stands_between_spaces():
    question = make_question("long", word_limit=3)
    assert answer_rules.too_wordy(question, "one two\nthree") is None
    reason = answer_rules.too_wordy(question, "one two  three - four")
    assert (reason.text, reason.values) == (
        "Write at most %(most)s words. You wrote %(count)s.",
        {"most": 3, "count": 5},
    )


def test_progress_counts_answers_and_names_what_keeps_a_draft_from_being_sent():
    questions = [
        make_question("short"),
        make_question("long", word_limit=1),
        make_question("number", required=False),
        make_question("yesno"),
    ]
    progress = answer_rules.progress(questions, {"short": "Yes.", "long": "Too long"})
    assert (progress.answered, progress.total, progress.ready) == (2, 4, False)
    assert [(lack.question.key, lack.reason.text) for lack in progress.lacks] == [
        ("long", "Write at most %(most)s words. You wrote %(count)s."),
        ("yesno", "Answer this question before you send."),
    ]
    assert answer_rules.progress(questions, {"short": "a", "long": "b", "yesno": "no"}).ready


def test_what_is_sent_names_every_question_and_has_a_checksum_of_its_own():
    questions = [make_question("short"), make_question("number", required=False)]
    frozen = answer_rules.frozen_answers(questions, {"short": "Ærlig", "gone": "old"})
    assert frozen == {"short": "Ærlig", "number": None}
    assert answer_rules.checksum(frozen) == answer_rules.checksum(
        {"number": None, "short": "Ærlig"}
    )
    assert answer_rules.checksum(frozen) != answer_rules.checksum({"number": "0", "short": "Ærlig"})


def test_references_are_of_a_year_and_a_number():
    assert answer_rules.reference(2026, 42) == "APP-2026-0042"
    assert answer_rules.reference(2026, 12345) == "APP-2026-12345"


CLOSES = datetime(2026, 12, 1, 11, tzinfo=UTC)


@pytest.mark.parametrize(
    ("before", "name"),
    [
        (timedelta(days=8), None),
        (timedelta(days=7), "deadline-week"),
        (timedelta(days=1, seconds=1), "deadline-week"),
        (timedelta(days=1), "deadline-day"),
        (timedelta(seconds=1), "deadline-day"),
        (timedelta(0), None),
        (timedelta(seconds=-1), None),
    ],
)
def test_the_nearest_reminder_alone_is_due(before, name):
    assert application_rules.reminder_of(CLOSES, now=CLOSES - before) == name


@pytest.mark.parametrize(
    ("name", "begun", "worth"),
    [
        ("deadline-week", timedelta(days=8), True),
        ("deadline-week", timedelta(days=6), False),
        ("deadline-day", timedelta(days=6), True),
        ("deadline-day", timedelta(hours=5), False),
    ],
)
def test_who_began_late_is_not_reminded_of_what_they_just_read(name, begun, worth):
    assert application_rules.is_worth_reminding(name, CLOSES, CLOSES - begun) is worth


@pytest.mark.parametrize(
    ("state", "words"),
    [
        ("draft", "Nothing is sent yet. Send the application before %(closes)s."),
        ("submitted", "We have your application. You hear from us by %(promised)s."),
        (
            "in_review",
            "The programme team reads your application. You hear from us by %(promised)s.",
        ),
        ("accepted", "You have a place. The cohort runs from %(starts)s."),
        ("withdrawn", "This application is withdrawn. There is nothing more to do."),
    ],
)
def test_every_state_says_what_happens_next(state, words):
    assert (
        application_rules.describe_next_step(
            applied(state), None, now=CLOSES - timedelta(days=2)
        ).text
        == words
    )


def test_a_broken_promise_is_owned_up_to():
    said = application_rules.describe_next_step(
        applied("in_review"), None, now=CLOSES + timedelta(days=30)
    )
    assert said.text.startswith("You were promised an answer by %(promised)s, and it is late.")
    assert said.values["contact"] == "Ingrid Vik"


def test_every_state_has_words():
    for state in rules_states():
        assert application_rules.describe_next_step(
            applied(state), None, now=CLOSES - timedelta(days=2)
        ).text


def rules_states() -> list[str]:
    return [
        "draft", "submitted", "in_review", "offered", "waitlisted", "accepted", "unsuccessful",
        "ineligible", "declined", "offer_lapsed", "withdrawn", "lapsed",
    ]  # fmt: skip


def applied(state: str) -> SimpleNamespace:
    call = SimpleNamespace(
        closes_at=CLOSES,
        zone="Europe/Oslo",
        decision_on=(CLOSES + timedelta(days=20)).date(),
        contact=SimpleNamespace(name="Ingrid Vik"),
        cohort=SimpleNamespace(starts_on=(CLOSES + timedelta(days=60)).date()),
    )
    state = ApplicationState.of(state)
    return SimpleNamespace(
        state=state,
        call=call,
        closes_at=call.closes_at,
        stage=None,
        cleared_at=None,
        participation=None,
        published_decision=None,
    )


@pytest.mark.parametrize("kind", ["amount", "number"])
@pytest.mark.parametrize(
    ("unit", "typed", "kept"),
    [
        ("USD", "USD 5000", "5000"), ("USD", "5 000 usd", "5000"), ("USD", "-$5,000", "-5000"),
        ("EUR", "-€500", "-500"), ("EUR", "− EUR 500", "-500"), ("EUR", "€ -500", "-500"),
        ("EUR", "-€-500", "-€-500"), ("EUR", "5€50", "5€50"), ("EUR", "$500", "$500"),
        ("NOK", "USD 500", "USD 500"), ("USD", "€500", "€500"),
    ],
)  # fmt: skip
def test_an_amount_may_name_the_currency_that_is_asked_for(kind, unit, typed, kept):
    assert answer_values.read_answer(make_question(kind=kind, unit=unit), typed) == kept
