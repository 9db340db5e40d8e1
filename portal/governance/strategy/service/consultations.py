"""How a consultation is drafted, published, and answered thought by thought."""

from collections.abc import Collection
from dataclasses import asdict, dataclass, field, replace
from datetime import date, datetime
from uuid import UUID

from uuid_utils.compat import uuid7

from portal.core.errors import Mistake, Refused
from portal.core.wording import N_, Bilingual, Sentence
from portal.extensions import db
from portal.governance.strategy import rules
from portal.governance.strategy.audit_actions import ConsultationAuditAction
from portal.governance.strategy.queries import consultations as queries
from portal.governance.strategy.service import responses
from portal.governance.strategy.service.strategies import TitleAndText, renumber_parts, store_terms
from portal.governance.strategy.workflow import CONSULTATION
from portal.models import (
    Actor,
    Body,
    BodyKind,
    Consultation,
    ConsultationAnswer,
    ConsultationQuestion,
    ConsultationQuestionKind,
    ConsultationState,
    GovernanceAudience,
    ThoughtOutcome,
)
from portal.platform import audit, jobs
from portal.platform.audit import AuditContext
from portal.platform.language import in_order
from portal.platform.locks import lock
from portal.platform.versions import bump_version, require_version

TELL = "consultations.tell"
AIM, ACTION = "aim", "action"
UNANSWERED = Sentence(
    N_("Some thoughts wait for an answer. Say what became of each of them before you publish.")
)
STAY_ASKED = Sentence(N_("It has opened, so the members stay asked."))
BODIES_STAY_ASKED = Sentence(N_("It has opened, so the bodies that were ticked stay asked."))
READERS_STAY = Sentence(
    N_("Somebody has answered already, so you cannot choose a wider group of readers.")
)
NO_MORE_ASKED = Sentence(
    N_("Somebody has answered already, and whoever you add would read it. Ask them in another"
       " consultation.")
)  # fmt: skip
TOLD_ALREADY = Sentence(N_("The outcome is published, and contributors have been told."))
ASKED_ELSEWHERE = Sentence(
    N_("Another consultation of that year asks already how satisfied members are.")
)
CHANGED = Sentence(
    N_("The consultation was changed since you opened this page. Read it once more, then publish.")
)
REWORDED = Sentence(
    N_("Somebody changed what became of a thought. Read the thoughts once more, then publish.")
)
OPENED = Sentence(N_("It is open already: the first day stays what it was."))
NOT_PAST = Sentence(N_("Choose a day that is not past."))
TODAY_COUNTS = Sentence(N_("Somebody may be answering. Choose today or a later day."))


@dataclass(frozen=True, kw_only=True)
class ConsultationTerms(TitleAndText):
    """What it is about, from which day to which, who is asked, and who reads what came in."""

    opens_on: date
    closes_on: date
    asks_members: bool = True
    audience: GovernanceAudience = GovernanceAudience.MEMBERS


@dataclass(frozen=True, kw_only=True)
class QuestionTerms:
    """One thing to ask."""

    position: int
    kind: ConsultationQuestionKind
    label_en: str = ""
    label_nb: str = ""
    options: list[dict[str, str]] = field(default_factory=list)
    required: bool = False
    satisfaction: bool = False


@dataclass(frozen=True, kw_only=True)
class ThoughtDecision:
    """What became of some thoughts, why, and the aim or action that they went into."""

    outcome: ThoughtOutcome
    reason: Bilingual
    aim_id: UUID | None = None
    action_id: UUID | None = None


def make_consultation(
    terms: ConsultationTerms,
    bodies: Collection[Body],
    *,
    key: UUID | None = None,
    actor: Actor,
    now: datetime,
) -> Consultation:
    """Draft a consultation, once for each key."""
    if key and (existing := db.session.get(Consultation, key)):
        return existing
    terms = with_assembly(terms, bodies)
    consultation = Consultation(id=key or uuid7(), **asdict(terms), bodies=[*bodies])
    db.session.add(consultation)
    audit.record(ConsultationAuditAction.MADE, consultation, actor=actor, now=now)
    return consultation


def with_assembly(terms: ConsultationTerms, bodies: Collection[Body]) -> ConsultationTerms:
    """Ask every member where the assembly is asked: they sit in it without a seat."""
    asks_assembly = any(body.kind is BodyKind.ASSEMBLY for body in bodies)
    return replace(terms, asks_members=terms.asks_members or asks_assembly)


def why_not_editable(consultation: Consultation) -> Sentence | None:
    """Say that people were told what became of a consultation, if so."""
    return TOLD_ALREADY if consultation.state is ConsultationState.ANSWERED else None


def edit_consultation(
    consultation: Consultation,
    terms: ConsultationTerms,
    bodies: Collection[Body],
    *,
    version: int | None,
    actor: Actor,
    now: datetime,
) -> None:
    """Change a consultation; one that is open can last longer and ask more people."""
    lock(consultation)
    if reason := why_not_editable(consultation):
        raise Refused(reason)
    stored_values = {name: getattr(consultation, name) for name in asdict(terms)}
    stored_bodies = {"bodies": [body.id for body in consultation.bodies]}
    require_version(consultation, version, theirs=stored_values | stored_bodies)
    terms = with_assembly(terms, bodies)
    if consultation.state is ConsultationState.PUBLISHED:
        require_possible_days(consultation, terms, now=now)
        if rules.has_opened(consultation, now=now):
            require_still_asked(consultation, terms, bodies)
            require_no_wider_audience(consultation, terms.audience)
            require_no_new_readers(consultation, terms, bodies)
        elif rules.asks_nobody(bodies, asks_members=terms.asks_members):
            raise Mistake("asks_members", rules.NOBODY_ASKED)
    require_free_year(consultation, terms.closes_on.year)
    if terms.closes_on != consultation.closes_on:  # it may take answers again
        consultation.asked_count = consultation.answered_count = None
        if terms.closes_on > rules.local_day(now=now) + rules.REMINDED_BEFORE:
            responses.forget_reminders(consultation)
    store_terms(consultation, terms)
    consultation.bodies = [*bodies]
    bump_version(consultation)
    if rules.is_open(consultation, now=now):
        responses.add_responses(consultation, now=now)
    audit.record(ConsultationAuditAction.EDITED, consultation, actor=actor, now=now)


def require_still_asked(
    consultation: Consultation, terms: ConsultationTerms, bodies: Collection[Body]
) -> None:
    """Refuse to leave out members or a body that were asked already."""
    if consultation.asks_members and not terms.asks_members:
        raise Mistake("asks_members", STAY_ASKED)
    if any(body not in bodies and not body.dissolved_on for body in consultation.bodies):
        raise Mistake("bodies", BODIES_STAY_ASKED)


def require_no_wider_audience(consultation: Consultation, audience: GovernanceAudience) -> None:
    """Refuse a wider audience than the one that answers were sent for."""
    widening = (GovernanceAudience.BODY, GovernanceAudience.MEMBERS, GovernanceAudience.EVERYBODY)
    is_wider = widening.index(audience) > widening.index(consultation.audience)
    if is_wider and queries.count_turnout(consultation).answered:
        raise Mistake("audience", READERS_STAY)


def require_no_new_readers(
    consultation: Consultation, terms: ConsultationTerms, bodies: Collection[Body]
) -> None:
    """Refuse to ask more once answers were sent that only those who are asked read."""
    is_private = consultation.audience is GovernanceAudience.BODY
    if not is_private or not queries.count_turnout(consultation).answered:
        return
    if any(body not in consultation.bodies for body in bodies):
        raise Mistake("bodies", NO_MORE_ASKED)
    if terms.asks_members and not consultation.asks_members:
        raise Mistake("asks_members", NO_MORE_ASKED)


def require_possible_days(
    consultation: Consultation, terms: ConsultationTerms, *, now: datetime
) -> None:
    """Refuse another first day once it has opened, and a new day that is past."""
    opened = rules.has_opened(consultation, now=now)
    if opened and terms.opens_on != consultation.opens_on:
        raise Mistake("opens_on", OPENED)
    if terms.closes_on < rules.local_day(now=now) and terms.closes_on != consultation.closes_on:
        raise Mistake("closes_on", TODAY_COUNTS if opened else rules.DAYS_OVER)
    if terms.opens_on < rules.local_day(now=now) and not opened:
        raise Mistake("opens_on", NOT_PAST)


def require_free_year(consultation: Consultation, year: int) -> None:
    """Refuse to move the question on satisfaction into a year that has one."""
    is_moved = year != consultation.closes_on.year
    asks = any(question.satisfaction for question in consultation.questions)
    if is_moved and asks and queries.asks_satisfaction_elsewhere(consultation, year):
        raise Mistake("closes_on", ASKED_ELSEWHERE)


def require_draft(consultation: Consultation) -> None:
    """Refuse to change questions that are published."""
    lock(consultation)
    if reason := rules.why_questions_stay(consultation):
        raise Refused(reason)


def add_question(
    consultation: Consultation,
    terms: QuestionTerms,
    *,
    key: UUID | None = None,
    actor: Actor,
    now: datetime,
) -> ConsultationQuestion:
    """Add a question, once for each key."""
    if key and (existing := db.session.get(ConsultationQuestion, key)):
        return existing
    require_draft(consultation)
    require_one_satisfaction(consultation, terms)
    question = ConsultationQuestion(
        id=key or uuid7(), consultation_id=consultation.id, **asdict(terms)
    )
    renumber_parts(consultation.questions, placing=question)
    db.session.add(question)
    audit.record(ConsultationAuditAction.EDITED, consultation, actor=actor, now=now)
    return question


def edit_question(
    question: ConsultationQuestion,
    terms: QuestionTerms,
    *,
    version: int | None,
    actor: Actor,
    now: datetime,
) -> None:
    """Edit a question."""
    stored_values = {name: getattr(question, name) for name in asdict(terms)}
    require_version(question, version, theirs=stored_values | option_lines(question))
    require_draft(question.consultation)
    require_one_satisfaction(question.consultation, terms, but=question)
    in_order = list(question.consultation.questions)
    store_terms(question, terms)
    if question.position != stored_values["position"]:
        renumber_parts(in_order, placing=question)
    audit.record(ConsultationAuditAction.EDITED, question.consultation, actor=actor, now=now)


def option_lines(question: ConsultationQuestion) -> dict[str, str]:
    """Return what can be chosen in each language, a line each, by field of the form.

    What only stands in for a language in which the question is not written is left out.
    """
    lines = {code: [option[code] for option in question.options] for code in ("en", "nb")}
    stands_in = lines["en"] == lines["nb"]
    return {
        f"options_{code}": "" if stands_in and not label else "\n".join(lines[code])
        for code, label in (("en", question.label_en), ("nb", question.label_nb))
    }


def require_one_satisfaction(
    consultation: Consultation, terms: QuestionTerms, *, but: ConsultationQuestion | None = None
) -> None:
    """Let one question of a year alone tell how satisfied members are."""
    others = [each for each in consultation.questions if each is not but and each.satisfaction]
    year = consultation.closes_on.year
    if terms.satisfaction and (others or queries.asks_satisfaction_elsewhere(consultation, year)):
        raise Mistake("satisfaction", ASKED_ELSEWHERE)


def remove_question(question: ConsultationQuestion, *, actor: Actor, now: datetime) -> None:
    """Leave out a question of a draft."""
    consultation = question.consultation
    require_draft(consultation)
    renumber_parts([each for each in consultation.questions if each is not question])
    db.session.delete(question)
    audit.record(ConsultationAuditAction.EDITED, consultation, actor=actor, now=now)


def discard_consultation(consultation: Consultation, *, actor: Actor, now: datetime) -> None:
    """Throw a draft away."""
    require_draft(consultation)
    audit.record(ConsultationAuditAction.DISCARDED, consultation, actor=actor, now=now)
    for question in consultation.questions:
        db.session.delete(question)
    db.session.flush()
    db.session.delete(consultation)


def publish_consultation(
    consultation: Consultation, *, seen: str | None = None, actor: Actor, now: datetime
) -> None:
    """Announce a consultation, unless it changed since it was `seen`.

    Whoever has a voice is asked by mail when it opens.
    """
    lock(consultation)
    db.session.expire(consultation, ["questions", "bodies"])
    is_draft = consultation.state is ConsultationState.DRAFT
    if is_draft and seen and seen != rules.fingerprint(consultation):
        raise Refused(CHANGED)
    step = CONSULTATION.make("publish", consultation, actor=actor, now=now)
    if rules.is_open(consultation, now=now):
        responses.add_responses(consultation, now=now)
        jobs.enqueue(responses.INVITE)
    about = AuditContext(step=step)
    audit.record(ConsultationAuditAction.PUBLISHED, consultation, actor=actor, now=now, about=about)


def call_back(consultation: Consultation, *, actor: Actor, now: datetime) -> None:
    """Take back a consultation that has not opened."""
    step = CONSULTATION.make("call_back", consultation, actor=actor, now=now)
    about = AuditContext(step=step)
    audit.record(
        ConsultationAuditAction.CALLED_BACK, consultation, actor=actor, now=now, about=about
    )


def why_not_answerable(consultation: Consultation, *, now: datetime) -> Sentence | None:
    """Say that it is too late or too early to say what became of the thoughts, if so."""
    return why_not_editable(consultation) or rules.is_not_over(consultation, now=now)


def answer_thoughts(
    consultation: Consultation,
    thoughts: Collection[ConsultationAnswer],
    verdict: ThoughtDecision,
    *,
    version: int | None = None,
    actor: Actor,
    now: datetime,
) -> None:
    """Say what became of some thoughts, and why."""
    lock(consultation)
    if reason := why_not_answerable(consultation, now=now):
        raise Refused(reason)
    for thought in thoughts:
        require_verdict_seen(thought, verdict, version)
        thought.outcome = verdict.outcome
        thought.aim_id, thought.action_id = verdict.aim_id, verdict.action_id
        thought.save_reason(verdict.reason)
    about = AuditContext(details=count_details(len(thoughts)))
    audit.record(ConsultationAuditAction.HANDLED, consultation, actor=actor, now=now, about=about)


def require_verdict_seen(
    thought: ConsultationAnswer, new: ThoughtDecision, version: int | None
) -> None:
    """Refuse to replace what was said of a thought since its page was opened."""
    if version is None:
        return
    lock(thought)
    reason = Bilingual(thought.reason_en, thought.reason_nb)
    saved = (thought.outcome, reason, thought.aim_id, thought.action_id)
    if saved != (new.outcome, new.reason, new.aim_id, new.action_id):
        reasons = dict(zip(("reason", "reason_again"), in_order(reason), strict=True))
        theirs = {"outcome": thought.outcome, "into": into_key(thought), **reasons}
        require_version(thought, version, theirs=theirs)


def into_key(thought: ConsultationAnswer) -> str:
    """Return the choice that stands for where a thought went."""
    if thought.aim_id:
        return f"{AIM}:{thought.aim_id}"
    return f"{ACTION}:{thought.action_id}" if thought.action_id else ""


def count_details(number: int) -> dict[str, object]:
    """Return a count as audit details."""
    return {"number": number}


def store_tallies(consultation: Consultation) -> None:
    """Count what came in to a closed consultation, so that its page need not."""
    turnout, tallies = queries.count_turnout(consultation), queries.count_tallies(consultation)
    consultation.asked_count, consultation.answered_count = turnout.asked, turnout.answered
    consultation.tallies = {str(id): sorted(counts.items()) for id, counts in tallies.items()}


def publish_answers(
    consultation: Consultation, *, seen: str | None = None, actor: Actor, now: datetime
) -> None:
    """Let everybody read what became of each thought; their givers are told by mail, once."""
    lock(consultation)
    if queries.unanswered_thought(consultation):
        raise Refused(UNANSWERED)
    step = CONSULTATION.make("answer", consultation, actor=actor, now=now)
    if seen and seen != queries.outcomes_fingerprint(consultation, actor=actor):
        raise Refused(REWORDED)
    store_tallies(consultation)
    about = AuditContext(step=step)
    audit.record(ConsultationAuditAction.ANSWERED, consultation, actor=actor, now=now, about=about)
    jobs.enqueue(TELL, {"consultation": str(consultation.id)}, key=f"{TELL}:{consultation.id}")
