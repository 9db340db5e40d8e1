"""What companies owe before they begin: chosen and worded by staff, ticked or waived for each."""

from dataclasses import asdict, dataclass
from datetime import datetime
from uuid import UUID

from sqlalchemy import delete

from portal.core.errors import Clash, Mistake, NotAllowed, Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.models import (
    Actor,
    Participation,
    Programme,
    StartCheck,
    StartRequirement,
    StartRule,
)
from portal.platform import audit
from portal.platform.audit import AuditContext
from portal.platform.language import in_both, translate_sentence
from portal.platform.locks import lock
from portal.platform.versions import require_version
from portal.programmes import policy
from portal.programmes.audit_actions import CohortAction, ProgrammeAction
from portal.programmes.queries import start_requirements as queries
from portal.programmes.queries.programmes import lock_programme
from portal.programmes.queries.start_requirements import StartItem
from portal.programmes.rules import cohorts as cohort_rules
from portal.programmes.service import positions

THERE_ALREADY = Sentence(N_("This stands on the list already."))
NAME_IT = Sentence(N_("Write what companies owe, in English or in Norwegian."))
WHY = Sentence(N_("Write why the company begins without it."))
MISSING = N_("Still missing before it begins: %(what)s. Settle it, or waive it with a reason.")


@dataclass(frozen=True, kw_only=True)
class RequirementWords:
    """What is asked for, and what staff call it."""

    rule: StartRule
    title_en: str = ""
    title_nb: str = ""


def add_requirement(
    programme: Programme, words: RequirementWords, *, key: UUID, actor: Actor, now: datetime
) -> StartRequirement:
    """Add a start requirement to a programme. Idempotent by `key`."""
    if not policy.manages_programme(actor, programme):
        raise NotAllowed
    lock_programme(programme.id)
    if here := db.session.get(StartRequirement, key):
        return here
    listed = queries.requirements(programme.id)
    require_sense(words, [each.rule for each in listed])
    last = max((each.position for each in listed), default=0)
    requirement = StartRequirement(
        id=key, programme_id=programme.id, position=last + 1, **asdict(words)
    )
    db.session.add(requirement)
    audit.record(ProgrammeAction.START_CHANGED, programme, actor=actor, now=now)
    return requirement


def edit_requirement(
    requirement: StartRequirement,
    words: RequirementWords,
    *,
    version: int | None,
    actor: Actor,
    now: datetime,
) -> None:
    """Change what companies owe at the start, or its words. Another rule begins without ticks."""
    programme = programme_of(requirement, actor=actor)
    theirs = {name: getattr(requirement, name) for name in asdict(words)}
    require_version(requirement, version, theirs=theirs)
    others = [each for each in queries.requirements(programme.id) if each is not requirement]
    require_sense(words, [each.rule for each in others])
    if words.rule is not requirement.rule:
        remove_checks(requirement)
    for name, value in asdict(words).items():
        setattr(requirement, name, value)
    audit.record(ProgrammeAction.START_CHANGED, programme, actor=actor, now=now)


def require_sense(words: RequirementWords, others: list[StartRule]) -> None:
    """Require that each rule is used once, and that a custom requirement has a title."""
    if words.rule is not StartRule.OTHER and words.rule in others:
        raise Mistake("rule", THERE_ALREADY)
    if words.rule is StartRule.OTHER and not (words.title_en or words.title_nb):
        raise Mistake("title_en", NAME_IT)


def raise_requirement(requirement: StartRequirement, *, actor: Actor, now: datetime) -> None:
    """Put something that companies owe one place earlier."""
    programme = programme_of(requirement, actor=actor)
    positions.shift_row(list(queries.requirements(programme.id)), requirement, up=True)
    audit.record(ProgrammeAction.START_CHANGED, programme, actor=actor, now=now)


def remove_requirement(requirement: StartRequirement, *, actor: Actor, now: datetime) -> None:
    """Remove a start requirement with its checks."""
    programme = programme_of(requirement, actor=actor)
    audit.record(ProgrammeAction.START_CHANGED, programme, actor=actor, now=now)
    remove_checks(requirement)
    db.session.delete(requirement)


def remove_checks(requirement: StartRequirement) -> None:
    """Remove what was ticked or waived for a requirement; the audit lines stay."""
    db.session.execute(delete(StartCheck).where(StartCheck.requirement_id == requirement.id))


def programme_of(requirement: StartRequirement, *, actor: Actor) -> Programme:
    """Return the programme whose list it is, locked, for whoever runs it."""
    programme = lock_programme(requirement.programme_id)
    if not policy.manages_programme(actor, programme):
        raise NotAllowed
    return programme


def mark_requirement(
    item: StartItem,
    *,
    is_done: bool,
    waived_because: str = "",
    version: int | None = None,
    actor: Actor,
    now: datetime,
) -> None:
    """Tick what a company owes or waive it and say why; or say that it is missing after all."""
    participation, requirement = item.participation, item.requirement
    if not policy.guides_company(actor, participation):
        raise NotAllowed
    lock(participation)
    require_open(item, is_done=is_done, now=now)
    check = item.check
    is_change = (is_done, waived_because) != (check is not None, item.waived_because)
    if is_change and version not in (None, item.version):
        theirs = {"answer": item.answer, "waived_because": item.waived_because}
        raise Clash(theirs, version=item.version)
    if not is_done:
        if check is not None:
            db.session.delete(check)
    elif check is None:
        check = StartCheck(participation_id=participation.id, requirement_id=requirement.id)
        db.session.add(check)
    if is_done and check is not None:
        check.waived_because, check.checked_at = waived_because, now
        check.checked_by_id = actor.id
    about = AuditContext(
        organisation_id=participation.organisation_id,
        note=waived_because,
        details=audit.in_both("part", in_both(item.title)),
    )
    action = CohortAction.START_SETTLED if is_done else CohortAction.START_MISSING
    audit.record(action, participation, actor=actor, now=now, about=about)


def require_open(item: StartItem, *, is_done: bool, now: datetime) -> None:
    """Require that the company still takes part; staff cannot tick an unsigned agreement."""
    reason = cohort_rules.not_in_cohort(item.participation)
    if is_done and item.requirement.rule is StartRule.AGREEMENT:
        reason = reason or cohort_rules.without_signature(item.participation, now=now)
    if reason:
        raise Refused(reason)


def require_start(participation: Participation) -> None:
    """Refuse while a company owes something before it begins."""
    missing = [each for each in queries.start_items(participation) if not each.done]
    if missing:
        what = ", ".join(translate_sentence(each.title) for each in missing)
        raise Refused(Sentence(MISSING, {"what": what}))
