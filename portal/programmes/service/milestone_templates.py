"""Milestones for whole cohorts: kept with the programme, given to companies."""

from collections.abc import Sequence
from dataclasses import asdict, dataclass
from datetime import date, datetime
from uuid import UUID

from portal.core.errors import Mistake, NotAllowed
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.models import Actor, Cohort, MilestoneTemplate, Programme
from portal.platform import audit, mail
from portal.platform.cluster import today
from portal.platform.locks import lock
from portal.platform.versions import require_version
from portal.programmes import policy
from portal.programmes.audit_actions import ProgrammeAction
from portal.programmes.mails import cohorts as letters
from portal.programmes.queries import milestone_templates as queries
from portal.programmes.queries.cohort_companies import chosen_companies, people_to_notify
from portal.programmes.queries.programmes import lock_programme
from portal.programmes.service import milestones
from portal.programmes.service.milestones import MilestoneWords

PAST = N_("“%(title)s” would be due on %(day)s, which is past. Write another day for it.")
THERE_ALREADY = Sentence(N_("There is a milestone of this name already."))


@dataclass(frozen=True, kw_only=True)
class TemplateWords:
    """What companies are to reach, and how many days after the first day of their cohort."""

    title: str
    days_after: int
    description: str = ""


def add_template(
    programme: Programme, words: TemplateWords, *, key: UUID, actor: Actor, now: datetime
) -> MilestoneTemplate:
    """Add a milestone template to a programme. Idempotent by `key`."""
    if not policy.manages_programme(actor, programme):
        raise NotAllowed
    lock_programme(programme.id)
    if here := db.session.get(MilestoneTemplate, key):
        return here
    require_new_title(programme.id, words.title)
    template = MilestoneTemplate(id=key, programme_id=programme.id, **asdict(words))
    db.session.add(template)
    audit.record(ProgrammeAction.MILESTONES_CHANGED, programme, actor=actor, now=now)
    return template


def edit_template(
    template: MilestoneTemplate,
    words: TemplateWords,
    *,
    version: int | None,
    actor: Actor,
    now: datetime,
) -> None:
    """Reword a milestone of a programme. Companies that have it already keep theirs."""
    require_version(
        template, version, theirs={name: getattr(template, name) for name in asdict(words)}
    )
    require_new_title(template.programme_id, words.title, but=template)
    for name, value in asdict(words).items():
        setattr(template, name, value)
    record_change(template, actor=actor, now=now)


def require_new_title(
    programme_id: UUID, title: str, *, but: MilestoneTemplate | None = None
) -> None:
    """Refuse a title that another milestone has: no company gets a second one of its name."""
    others = [each for each in queries.templates(programme_id) if each is not but]
    if title in [each.title for each in others]:
        raise Mistake("title", THERE_ALREADY)


def remove_template(template: MilestoneTemplate, *, actor: Actor, now: datetime) -> None:
    """Take a milestone from those of a programme. Companies that have it already keep theirs."""
    record_change(template, actor=actor, now=now)
    db.session.delete(template)


def record_change(template: MilestoneTemplate, *, actor: Actor, now: datetime) -> None:
    """Write down that the milestones of a programme changed."""
    programme = db.session.get_one(Programme, template.programme_id)
    if not policy.manages_programme(actor, programme):
        raise NotAllowed
    audit.record(ProgrammeAction.MILESTONES_CHANGED, programme, actor=actor, now=now)


def plan_from_templates(
    templates: Sequence[MilestoneTemplate],
    cohort: Cohort,
    ids: Sequence[UUID],
    *,
    due_on: date | None,
    actor: Actor,
    now: datetime,
) -> int:
    """Plan milestones for companies that do not have them; return for how many.

    `due_on` replaces the days that are past, or all if none is. Each company gets one letter about
    all that is new.
    """
    if not policy.manages_programme(actor, cohort):
        raise NotAllowed
    distinct = {each.title: each for each in templates}.values()  # older ones may share a title
    past = [each for each in distinct if queries.day_of(each, cohort) < today(now=now)]
    other_days = dict.fromkeys(past or distinct, due_on)
    words = {
        each: words_in(cohort, each, due_on=other_days.get(each), now=now) for each in distinct
    }
    companies = chosen_companies(cohort, ids, actor=actor)
    for company in sorted(companies, key=lambda each: each.id):
        lock(company)
        if due_on:
            milestones.require_likely_day(company, due_on, now=now)
    people = people_to_notify(companies, now=now)
    have_it = {each: queries.with_milestone(each, companies) for each in words}
    number = 0
    for company in companies:
        planned = []
        for template in (each for each in words if company.id not in have_it[each]):
            milestone = milestones.plan_milestone(company, words[template], actor=actor, now=now)
            milestone.template_id = template.id
            planned.append(milestone)
        if planned:
            mail.queue(*letters.new_milestones(planned, people[company.id]))
            number += 1
    return number


def words_in(
    cohort: Cohort, template: MilestoneTemplate, *, due_on: date | None, now: datetime
) -> MilestoneWords:
    """Return a milestone as companies of a cohort get it. Raises Mistake if its day is past."""
    due = due_on or queries.day_of(template, cohort)
    if due < today(now=now):
        raise Mistake("due_on", Sentence(PAST, {"title": template.title, "day": due}))
    return MilestoneWords(title=template.title, due_on=due, description=template.description)
