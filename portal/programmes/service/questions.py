"""What staff do with the questions of a call."""

from dataclasses import dataclass
from datetime import datetime
from functools import partial
from uuid import UUID

from sqlalchemy import update
from uuid_utils.compat import uuid7

from portal.core.errors import Mistake, Refused
from portal.core.wording import N_, Bilingual, Sentence
from portal.extensions import db
from portal.models import (
    Actor,
    Call,
    CallState,
    CompanyFact,
    FormState,
    FormVersion,
    Question,
    QuestionKind,
    Section,
)
from portal.platform import audit
from portal.platform.audit import AuditContext
from portal.platform.locks import lock
from portal.platform.versions import require_version
from portal.programmes.audit_actions import ProgrammeAction
from portal.programmes.mails import calls as letters
from portal.programmes.queries import questions as queries
from portal.programmes.queries.applications import drafts_of
from portal.programmes.rules import questions as rules
from portal.programmes.rules.answer_values import currency_of
from portal.programmes.rules.company_facts import facts_for
from portal.programmes.rules.conditions import asked_of_others
from portal.programmes.service import copies, positions
from portal.programmes.service.applicant_letters import write_to_applicants
from portal.programmes.workflow import FORM

CURRENCY_STAYS = Sentence(
    N_("Applicants may have answered in this currency. Remove the question, and add a new one"
       " for another currency.")
)  # fmt: skip
BEGUN = Sentence(N_("A new version is begun already. Go on with that one."))
ONLY_DRAFT = Sentence(N_("These questions are published together with the call."))
NOTHING_NEW = Sentence(N_("There is no new version to publish."))
#: Fields that the form shows exactly as they are stored.
PLAIN_FIELDS = (
    "label_en", "label_nb", "help_en", "help_nb", "required", "word_limit", "unit", "fact",
    "for_blind_reviewers",
)  # fmt: skip


@dataclass(frozen=True, kw_only=True)
class QuestionWords:
    """What a question asks. Options in both languages stand in the same order."""

    label_en: str
    label_nb: str
    help_en: str = ""
    help_nb: str = ""
    required: bool = True
    word_limit: int | None = None
    unit: str = ""
    options_en: tuple[str, ...] = ()
    options_nb: tuple[str, ...] = ()
    fact: CompanyFact | None = None
    for_blind_reviewers: bool = False
    condition_key: str = ""
    condition_code: str = ""

    @property
    def name(self) -> str:
        """What the question is called where there is one language only."""
        return self.label_en or self.label_nb


def add_section(
    form: FormVersion,
    *,
    title_en: str,
    title_nb: str,
    key: UUID | None = None,
    actor: Actor,
    now: datetime,
) -> Section:
    """Add a page of questions, at the end, once for each key."""
    if key and (existing := db.session.get(Section, key)):
        return existing
    require_draft(form)
    last = max((each.position for each in queries.sections_of(form)), default=0)
    section = Section(
        id=key or uuid7(), form=form, position=last + 1, title_en=title_en, title_nb=title_nb
    )
    db.session.add(section)
    record_change(
        form,
        ProgrammeAction.SECTION_ADDED,
        part=Bilingual.of(section, "title"),
        actor=actor,
        now=now,
    )
    return section


def edit_section(
    section: Section, titles: tuple[str, str], *, version: int, actor: Actor, now: datetime
) -> None:
    """Rename a page of questions: first in English, then in Norwegian."""
    theirs = {"title_en": section.title_en, "title_nb": section.title_nb}
    require_version(section, version, theirs=theirs)
    require_draft(section.form)
    section.title_en, section.title_nb = titles
    record_change(
        section.form, ProgrammeAction.SECTION_EDITED, part=Bilingual(*titles), actor=actor, now=now
    )


def move_section(section: Section, *, up: bool, actor: Actor, now: datetime) -> None:
    """Put a page one place earlier or later."""
    require_draft(section.form)
    positions.shift_row(list(queries.sections_of(section.form)), section, up=up)
    record_change(section.form, ProgrammeAction.QUESTIONS_ORDERED, actor=actor, now=now)


def remove_section(section: Section, *, actor: Actor, now: datetime) -> None:
    """Remove an empty page."""
    form = section.form
    require_draft(form)
    if reason := rules.still_filled(section):
        raise Refused(reason)
    part = Bilingual.of(section, "title")
    db.session.delete(section)
    record_change(form, ProgrammeAction.SECTION_REMOVED, part=part, actor=actor, now=now)


def add_question(
    section: Section,
    kind: QuestionKind,
    words: QuestionWords,
    *,
    key: UUID | None = None,
    actor: Actor,
    now: datetime,
) -> Question:
    """Add a question at the end of a page, once for each `key`, which becomes its id.

    What answers are stored under comes from its label and never changes.
    """
    if key and (existing := db.session.get(Question, key)):
        return existing
    form = section.form
    require_draft(form)
    last = max((each.position for each in section.questions), default=0)
    question = Question(
        id=key or uuid7(),
        form_version_id=form.id,
        section=section,
        position=last + 1,
        key=rules.key_for(words.name, queries.used_keys(form.call)),
        kind=kind,
    )
    reword_question(question, words)
    db.session.add(question)
    record_change(
        form,
        ProgrammeAction.QUESTION_ADDED,
        part=Bilingual.of(words, "label"),
        actor=actor,
        now=now,
    )
    return question


def edit_question(
    question: Question, words: QuestionWords, *, version: int, actor: Actor, now: datetime
) -> None:
    """Reword a question. Its key and the kind of its answer stay as they are."""
    require_version(question, version, theirs=field_values(question))
    require_draft(question.section.form)
    published_question = queries.as_published(question)
    reword_question(question, words)
    if published_question and currency_of(published_question) not in ("", currency_of(question)):
        is_amount = question.kind is QuestionKind.AMOUNT
        raise Mistake("currency" if is_amount else "unit", CURRENCY_STAYS)
    form, action = question.section.form, ProgrammeAction.QUESTION_EDITED
    record_change(form, action, part=Bilingual.of(words, "label"), actor=actor, now=now)


def move_question(question: Question, *, up: bool, actor: Actor, now: datetime) -> None:
    """Put a question one place earlier or later, at the edge of a page onto the next one."""
    form = question.section.form
    require_draft(form)
    if not positions.shift_row(list(question.section.questions), question, up=up):
        change_page(question, up=up)
    record_change(form, ProgrammeAction.QUESTIONS_ORDERED, actor=actor, now=now)


def remove_question(question: Question, *, actor: Actor, now: datetime) -> None:
    """Remove a question."""
    form = question.section.form
    require_draft(form)
    part = Bilingual.of(question, "label")
    db.session.delete(question)
    record_change(form, ProgrammeAction.QUESTION_REMOVED, part=part, actor=actor, now=now)


def draft_form(call: Call, *, actor: Actor, now: datetime) -> FormVersion:
    """Begin a new version of a call's published questions, as a copy to work on."""
    if reason := rules.call_closed(call, now=now):
        raise Refused(reason)
    newest = queries.newest_form(call, actor=actor)
    if newest is not None and newest.state is FormState.DRAFT:
        raise Refused(BEGUN)
    form = FormVersion(call=call, number=queries.last_form_number(call) + 1)
    db.session.add(form)
    db.session.flush()
    copies.copy_questions(newest, form)
    audit.record(
        ProgrammeAction.FORM_DRAFTED, call, actor=actor, now=now, about=audit_context(form)
    )
    return form


def publish_form(call: Call, *, seen: str | None = None, actor: Actor, now: datetime) -> None:
    """Put a new version in the place of the published one. What was sent stays on its own."""
    lock(call)
    form = queries.newest_form(call, actor=actor)
    if form is None or form.state is not FormState.DRAFT:
        raise Refused(NOTHING_NEW)
    if call.state is CallState.DRAFT:
        raise Refused(ONLY_DRAFT)
    if reason := rules.call_closed(call, now=now) or rules.nothing_asked(form.sections):
        raise Refused(reason)
    if seen and seen != rules.fingerprint(form):
        raise Refused(rules.CHANGED)
    former = queries.newest_form(call, actor=actor, published=True)
    if former is not None:
        FORM.make("retire", former, actor=actor, now=now)
    FORM.make("publish", form, actor=actor, now=now)
    form.published_at = now
    audit.record(
        ProgrammeAction.FORM_PUBLISHED, call, actor=actor, now=now, about=audit_context(form)
    )
    announce_questions(form, former, now=now)


def announce_questions(form: FormVersion, former: FormVersion | None, *, now: datetime) -> None:
    """Tell everybody with a draft what a new version asks of them that the former one did not."""
    before = former.questions if former else ()
    changed = rules.changed_questions(before, form.questions)
    widened = asked_of_others(before, form.questions)
    questions = [each for each in form.questions if each in changed or each.key in widened]
    if questions:
        write = partial(letters.questions_changed, questions=questions)
        write_to_applicants(drafts_of(form.call), write, now=now)


def require_draft(form: FormVersion) -> None:
    """Require that questions are still a draft, and keep them from being published meanwhile."""
    lock(form.call)
    db.session.refresh(form, ["state"])
    if reason := rules.not_editable(form):
        raise Refused(reason)


def record_change(
    form: FormVersion,
    action: ProgrammeAction,
    *,
    part: Bilingual | None = None,
    actor: Actor,
    now: datetime,
) -> None:
    """Record a change of the questions; a call not yet public must be looked at again."""
    if form.call.state is CallState.DRAFT and form.call.previewed_at is not None:
        unseen = update(Call).where(Call.id == form.call_id).values(previewed_at=None)
        db.session.execute(unseen)  # not a new version of the call: its text is as it was
    audit.record(action, form.call, actor=actor, now=now, about=audit_context(form, part))


def audit_context(form: FormVersion, part: Bilingual | None = None) -> AuditContext:
    """Return the audit context: the form version, and the part that changed."""
    part_names = audit.in_both("part", part) if part else {}
    return AuditContext(details={"number": form.number, **part_names}, internal=True)


def reword_question(question: Question, words: QuestionWords) -> None:
    """Update a question, leaving out settings that do not apply to its kind."""
    question.label_en, question.label_nb = words.label_en, words.label_nb
    question.help_en, question.help_nb = words.help_en, words.help_nb
    question.required = words.required
    question.for_blind_reviewers = words.for_blind_reviewers
    question.word_limit = words.word_limit if question.kind is QuestionKind.LONG else None
    question.unit = unit_of(question.kind, words.unit)
    question.fact = words.fact if words.fact in facts_for(question.kind) else None
    question.condition_key, question.condition_code = words.condition_key, words.condition_code
    question.options = options_of(question, words)
    question.options_count = len(question.options)


def unit_of(kind: QuestionKind, unit: str) -> str:
    """Return what stands behind an answer: the unit of a number, or a currency."""
    if kind is QuestionKind.AMOUNT:
        return unit.upper() or "NOK"
    return unit if kind is QuestionKind.NUMBER else ""


def options_of(question: Question, words: QuestionWords) -> list[dict[str, str]]:
    """Return the options of a question with their codes; only a choice and a table have any."""
    if question.kind not in {*rules.CHOICES, QuestionKind.ROWS}:
        return []
    if reason := rules.too_few_options(question.kind, words.options_en or words.options_nb):
        raise Mistake("options_en", reason)
    if reason := rules.unmatched_options(words.options_en, words.options_nb):
        raise Mistake("options_nb", reason)
    return rules.options_with_codes(
        words.options_en,
        words.options_nb,
        existing=question.options or (),
        are_columns=question.kind is QuestionKind.ROWS,
    )


def field_values(question: Question) -> dict[str, object]:
    """Return a question as form data, to show in an edit conflict."""
    values = {name: getattr(question, name) for name in PLAIN_FIELDS}
    for language in ("en", "nb"):
        lines = [option[language] for option in question.options]
        values[f"options_{language}"] = "\n".join(lines)
    return {**values, "condition": condition_of(question), "currency": question.unit}


def condition_of(question: Question) -> str:
    """Return the answer that a question depends on as its form holds it."""
    return f"{question.condition_key}:{question.condition_code}" if question.condition_key else ""


def change_page(question: Question, *, up: bool) -> None:
    """Move a question from the edge of its page onto the neighbouring one, if there is one."""
    pages = list(queries.sections_of(question.section.form))
    goal = pages.index(question.section) + (-1 if up else 1)
    if not 0 <= goal < len(pages):
        return
    there = pages[goal]
    there.questions.insert(len(there.questions) if up else 0, question)
    positions.number_rows(there.questions)
