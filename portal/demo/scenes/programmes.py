"""Programmes are founded, cohorts planned, calls written, looked at, published and archived."""

from collections.abc import Mapping
from datetime import datetime, timedelta

from portal.demo.content import Entry, read, texts
from portal.demo.staff import PROGRAMME_LEAD
from portal.demo.steps import Demo, DemoQuestion, one
from portal.extensions import db
from portal.models import Call, CompanyFact, ProgrammeKind, Question, QuestionKind
from portal.programmes.queries import questions as question_queries
from portal.programmes.service import calls, programmes, questions


def schedule(demo: Demo) -> None:
    """Add all that staff prepare before anybody can apply."""
    script, at = read("programmes"), demo.calendar.at
    for entry in script["programme"]:
        demo.add(at("-1100 11:00"), make_programme, entry)
    for entry in script["cohort"]:
        demo.add(demo.calendar.morning(entry["made"]), make_cohort, entry)
        for move, offset in (("start", entry["starts"]), ("complete", entry["ends"])):
            if "cancelled" not in entry:
                demo.add(at(f"{offset} 08:30"), move_cohort, entry["key"], move)
        if "cancelled" in entry:
            demo.add(at(entry["cancelled"]), move_cohort, entry["key"], "cancel")
    for entry in read("calls")["call"]:
        schedule_call(demo, entry)


def make_programme(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Found a programme."""
    words = programmes.ProgrammeWords(
        kind=ProgrammeKind.of(entry["kind"]),
        retention_months=programmes.RETENTION_MONTHS,
        **texts(entry, "name", "summary", "text"),
    )
    actor = demo.actor(PROGRAMME_LEAD, now=now)
    demo.programmes[entry["key"]] = programmes.make_programme(words, actor=actor, now=now)


def make_cohort(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Plan a cohort, and write the agreement that its companies sign."""
    terms = programmes.CohortTerms(
        **texts(entry, "name"),
        starts_on=demo.calendar.day(entry["starts"]),
        ends_on=demo.calendar.day(entry["ends"]),
        capacity=entry["capacity"],
        manager_id=demo.people[entry["manager"]],
    )
    programme, actor = demo.programmes[entry["programme"]], demo.actor(PROGRAMME_LEAD, now=now)
    cohort = programmes.make_cohort(programme, terms, actor=actor, now=now)
    demo.cohorts[entry["key"]] = cohort
    if "agreement_en" in entry:
        text_en, text_nb = texts(entry, "agreement").values()
        programmes.write_agreement(cohort, text_en=text_en, text_nb=text_nb, actor=actor, now=now)


def move_cohort(demo: Demo, key: str, move: str, *, now: datetime) -> None:
    """Start a cohort on its first day, complete it on its last, or give up the plan."""
    actor = demo.actor(PROGRAMME_LEAD, now=now)
    programmes.move_cohort(demo.cohorts[key], move, actor=actor, now=now)


def schedule_call(demo: Demo, entry: Entry) -> None:
    """Add the life of a call."""
    at = demo.calendar.at
    demo.add(at(entry["made"]), make_call, entry)
    if not entry.get("draft") and "cancelled" not in entry:
        published_at = at(entry["published"]) if "published" in entry else at(entry["opens"])
        demo.add(published_at - timedelta(days=2), move_call, entry, "preview")
        demo.add(published_at - timedelta(days=1), move_call, entry, "publish")
    if "cancelled" in entry:
        demo.add(at(entry["cancelled"]), move_call, entry, "cancel")
    if "revised" in entry:
        demo.add(at(entry["revised"]["at"]), revise_question, entry)


def make_call(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Draft a call; later calls with the same form copy the questions of the first."""
    terms = calls.CallTerms(
        **texts(entry, "title", "summary", "text"),
        contact_id=demo.people[entry["contact"]],
        opens_at=demo.calendar.at(entry["opens"]),
        closes_at=demo.calendar.at(entry["closes"]),
        decision_on=demo.calendar.day(entry["decision"]),
        zone=demo.calendar.zone,
        offer_days=entry["offer_days"],
    )
    like = demo.calls.get(f"form:{entry['form']}")
    actor = demo.actor(entry["contact"], now=now)
    cohort = demo.cohorts[entry["cohort"]]
    call = calls.make_call(cohort, terms, like=like, actor=actor, now=now)
    demo.calls[entry["key"]] = call
    if like is None:
        demo.calls[f"form:{entry['form']}"] = call
        write_terms(demo, entry, call, now=now)
        write_questions(demo, entry, call, now=now)


def write_terms(demo: Demo, entry: Entry, call: Call, *, now: datetime) -> None:
    """Write down what applicants have to meet."""
    actor = demo.actor(entry["contact"], now=now)
    for term in read(f"forms/{entry['form']}")["criterion"]:
        calls.add_criterion(call, text_en=term["en"], text_nb=term["nb"], actor=actor, now=now)


def write_questions(demo: Demo, entry: Entry, call: Call, *, now: datetime) -> None:
    """Write the questions, and remember under which keys and codes answers to them are kept."""
    actor = demo.actor(entry["contact"], now=now)
    form = question_queries.newest_form(call, actor=actor)
    if form is None:
        raise RuntimeError("A new call has a draft of its questions")
    by_key: dict[str, DemoQuestion] = {}
    for page in read(f"forms/{entry['form']}")["section"]:
        section = questions.add_section(form, **texts(page, "title"), actor=actor, now=now)
        for script in page["question"]:
            kind, words = QuestionKind.of(script["kind"]), question_terms(script, by_key)
            row = questions.add_question(section, kind, words, actor=actor, now=now)
            demo_codes = [code for code, _en, _nb in script.get("options", ())]
            stored_codes = [option["code"] for option in row.options]
            by_key[script["key"]] = (
                row.key,
                kind,
                dict(zip(demo_codes, stored_codes, strict=True)),
            )
    demo.questions[entry["form"]] = by_key


def question_terms(script: Entry, earlier: Mapping[str, DemoQuestion]) -> questions.QuestionWords:
    """Return what one question asks, perhaps only of those who said yes to an earlier one."""
    options, source = script.get("options", ()), script.get("if_yes")
    return questions.QuestionWords(
        label_en=script["label_en"],
        label_nb=script["label_nb"],
        help_en=script.get("help_en", ""),
        help_nb=script.get("help_nb", ""),
        required=script.get("required", True),
        word_limit=script.get("words"),
        unit=script.get("unit", ""),
        options_en=tuple(english for _code, english, _nb in options),
        options_nb=tuple(norwegian for _code, _en, norwegian in options),
        for_blind_reviewers=script.get("blind", False),
        fact=CompanyFact.of(script["fact"]) if "fact" in script else None,
        condition_key=earlier[source][0] if source else "",
        condition_code="yes" if source else "",
    )


def revise_question(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Explain one question better in an open call: a new version of the form."""
    call, actor = demo.calls[entry["key"]], demo.actor(entry["contact"], now=now)
    form = questions.draft_form(call, actor=actor, now=now)
    key = demo.questions[entry["form"]][entry["revised"]["question"]][0]
    row = one(Question, form_version_id=form.id, key=key)
    words = questions.QuestionWords(
        label_en=row.label_en,
        label_nb=row.label_nb,
        help_en=entry["revised"]["help_en"],
        help_nb=entry["revised"]["help_nb"],
        required=row.required,
        word_limit=row.word_limit,
    )
    questions.edit_question(row, words, version=row.version, actor=actor, now=now)
    db.session.expire(call)
    questions.publish_form(call, actor=actor, now=now)


def move_call(demo: Demo, entry: Entry, move: str, *, now: datetime) -> None:
    """Preview, publish or cancel a call."""
    call, actor = demo.calls[entry["key"]], demo.actor(entry["contact"], now=now)
    if move == "cancel":
        calls.cancel_call(call, reason=entry["reason"], actor=actor, now=now)
    elif move == "preview":
        calls.preview_call(call, actor=actor, now=now)
    else:
        calls.publish_call(call, actor=actor, now=now)
