"""What staff do with programmes, cohorts and agreements."""

from collections.abc import Sequence
from dataclasses import asdict, dataclass, replace
from datetime import date, datetime
from uuid import UUID

from uuid_utils.compat import uuid7

from portal.aid.queries.ledger import all_schemes
from portal.core.errors import Clash, Mistake, Refused
from portal.core.slugs import distinct_name, slug
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.models import (
    Actor,
    Agreement,
    Cohort,
    CohortState,
    Person,
    Programme,
    ProgrammeKind,
)
from portal.platform import audit, mail
from portal.platform.audit import AuditContext
from portal.platform.cluster import today
from portal.platform.locks import lock
from portal.platform.organisations import people_who_bind
from portal.platform.versions import bump_version, require_version
from portal.programmes import places
from portal.programmes.audit_actions import ProgrammeAction
from portal.programmes.mails import cohorts as letters
from portal.programmes.queries import cohorts as cohort_queries, programmes as queries
from portal.programmes.queries.cohort_sessions import last_session_start
from portal.programmes.queries.offers import latest_agreement
from portal.programmes.rules.support import SupportLine, support_lines
from portal.programmes.service import cohort_days, cohort_endings
from portal.programmes.service.support import replace_agreement
from portal.programmes.workflow import COHORT

#: Path segments of the portal's own routes, which no programme may have as its slug.
RESERVED = frozenset(
    {"applications", "calls", "cohorts", "manage", "milestones", "offers", "participations"}
)
#: How long a programme keeps what applications say that led to no place, unless it says otherwise.
RETENTION_MONTHS = 12
BACKWARDS = Sentence(N_("The last day must come after the first."))
SESSION_AFTER = N_(
    "The cohort has a session on %(day)s. Move or cancel it first, or choose a later day."
)
NO_TEXT = Sentence(N_("Write the agreement first: what a place brings is a part of it."))
OVER = Sentence(N_("This cohort is over and is not edited any more."))


@dataclass(frozen=True, kw_only=True)
class ProgrammeWords:
    """What a programme says of itself, and how long it keeps applications without a place.

    The texts are Markdown.
    """

    kind: ProgrammeKind
    name_en: str
    name_nb: str
    summary_en: str = ""
    summary_nb: str = ""
    text_en: str = ""
    text_nb: str = ""
    retention_months: int = RETENTION_MONTHS


@dataclass(frozen=True, kw_only=True)
class CohortTerms:
    """When a cohort runs, how many places it has, and who runs it."""

    name_en: str
    name_nb: str
    starts_on: date
    ends_on: date
    capacity: int
    manager_id: UUID


def make_programme(
    words: ProgrammeWords, *, key: UUID | None = None, actor: Actor, now: datetime
) -> Programme:
    """Create a programme, once for each key. Its slug comes from its name and never changes."""
    if key and (existing := db.session.get(Programme, key)):
        return existing
    base = slug(words.name_en or words.name_nb) or "programme"
    taken = RESERVED | queries.taken_slugs(Programme.slug, base)
    programme = Programme(id=key or uuid7(), slug=distinct_name(base, taken), **asdict(words))
    db.session.add(programme)
    audit.record(ProgrammeAction.PROGRAMME_MADE, programme, actor=actor, now=now)
    return programme


def edit_programme(
    programme: Programme, words: ProgrammeWords, *, version: int, actor: Actor, now: datetime
) -> None:
    """Update a programme."""
    require_version(programme, version, theirs=field_values(programme, words))
    copy_fields(programme, words)
    audit.record(ProgrammeAction.PROGRAMME_EDITED, programme, actor=actor, now=now)


def archive_programme(programme: Programme, *, actor: Actor, now: datetime) -> None:
    """Take a programme off the public pages. Its calls and cohorts stay as they are."""
    if programme.archived_at is not None:
        raise Refused(Sentence(N_("This programme is archived already.")))
    programme.archived_at = now
    audit.record(ProgrammeAction.PROGRAMME_ARCHIVED, programme, actor=actor, now=now)


def restore_programme(programme: Programme, *, actor: Actor, now: datetime) -> None:
    """Put an archived programme back on the public pages."""
    if programme.archived_at is None:
        raise Refused(Sentence(N_("This programme is not archived.")))
    programme.archived_at = None
    audit.record(ProgrammeAction.PROGRAMME_RESTORED, programme, actor=actor, now=now)


def make_cohort(
    programme: Programme,
    terms: CohortTerms,
    *,
    key: UUID | None = None,
    actor: Actor,
    now: datetime,
) -> Cohort:
    """Plan a cohort of a programme, once for each key."""
    if key and (existing := db.session.get(Cohort, key)):
        return existing
    require_order(terms)
    cohort = Cohort(id=key or uuid7(), programme_id=programme.id, **asdict(terms))
    db.session.add(cohort)
    audit.record(ProgrammeAction.COHORT_MADE, cohort, actor=actor, now=now)
    notify_manager(cohort, actor=actor)
    return cohort


def why_not_editable(cohort: Cohort) -> Sentence | None:
    """Say that a cohort stays as it is, if it is over."""
    return OVER if cohort.state in {CohortState.COMPLETED, CohortState.CANCELLED} else None


def edit_cohort(
    cohort: Cohort, terms: CohortTerms, *, version: int, actor: Actor, now: datetime
) -> None:
    """Change a cohort's terms; there are never fewer places than are held."""
    if reason := why_not_editable(cohort):
        raise Refused(reason)
    require_version(cohort, version, theirs=field_values(cohort, terms))
    require_order(terms)
    if terms.ends_on < cohort.ends_on:
        require_no_session_after(cohort, terms.ends_on)
    if terms.capacity != cohort.capacity:
        resize_cohort(cohort, terms.capacity)
        bump_version(cohort)
    has_new_manager = terms.manager_id != cohort.manager_id
    first_before, last_before = cohort.starts_on, cohort.ends_on
    copy_fields(cohort, terms)
    cohort_days.move_company_days(cohort, first_before, last_before, now=now)
    cohort_days.move_figure_requests(cohort, first_before, last_before, actor=actor, now=now)
    cohort_days.move_start(cohort, first_before, now=now)
    cohort_days.announce_end(cohort, first_before, last_before, now=now)
    audit.record(ProgrammeAction.COHORT_EDITED, cohort, actor=actor, now=now)
    if has_new_manager:
        notify_manager(cohort, actor=actor)


def take_over_cohort(cohort: Cohort, *, actor: Actor, now: datetime) -> None:
    """Run a cohort from now on, also one that is over: its figures are asked for years."""
    lock(cohort)
    if cohort.manager_id != actor.id:
        cohort.manager_id = actor.id
        audit.record(ProgrammeAction.COHORT_EDITED, cohort, actor=actor, now=now)


def notify_manager(cohort: Cohort, *, actor: Actor) -> None:
    """Write to whoever runs a cohort from now on, unless they took it themselves."""
    manager = db.session.get(Person, cohort.manager_id)
    if manager and manager.id != actor.id:
        mail.queue(letters.manager_notice(cohort, manager))


def move_cohort(cohort: Cohort, move: str, *, actor: Actor, now: datetime) -> None:
    """Start, complete or cancel a cohort. One in which something is open does not end like this."""
    if move != "start":
        cohort_endings.end_cohort(cohort, move, actor=actor, now=now)
        return
    step = COHORT.make(move, cohort, actor=actor, now=now)
    about = AuditContext(step=step)
    audit.record(ProgrammeAction.COHORT_MOVED, cohort, actor=actor, now=now, about=about)


def write_agreement(
    cohort: Cohort,
    *,
    text_en: str,
    text_nb: str,
    support: list[object] | None = None,
    seen: int | None = None,
    actor: Actor,
    now: datetime,
) -> Agreement:
    """Write the next version of what companies sign. Offers already made keep theirs.

    Who was taken in before there was anything to sign gets the first version, and each later one
    until it has signed.
    What a place brings stays as it was, unless `support` says something else. `seen` is the number
    of the version that was changed.
    """
    latest = latest_agreement(cohort.id)
    if latest and seen is not None and seen != latest.number:
        theirs = {"text_en": latest.text_en, "text_nb": latest.text_nb}
        raise Clash(theirs, version=latest.number)
    if support is None:
        support = latest.support if latest else []
    if latest and (text_en, text_nb, support) == (latest.text_en, latest.text_nb, latest.support):
        return latest  # or whoever is about to sign would be told that it changed
    agreement = Agreement(
        support=support,
        cohort_id=cohort.id,
        number=queries.last_agreement_number(cohort) + 1,
        text_en=text_en,
        text_nb=text_nb,
        at=now,
        written_by_id=actor.id,
    )
    unsigned = cohort_queries.lock_unsigned_places(cohort)  # before the cohort, as others do
    db.session.add(agreement)
    for company in unsigned:
        replace_agreement(company, agreement, now=now)
    if agreement.number == 1:
        for company in cohort_queries.nothing_to_sign(cohort):
            company.agreement = agreement
            signers = people_who_bind(company.organisation_id, now=now)
            mail.queue(*letters.signature_request(company, signers))
    about = AuditContext(details={"number": agreement.number})
    audit.record(ProgrammeAction.AGREEMENT_WRITTEN, cohort, actor=actor, now=now, about=about)
    return agreement


def write_package(
    cohort: Cohort,
    lines: Sequence[SupportLine],
    *,
    seen: int | None = None,
    actor: Actor,
    now: datetime,
) -> Agreement:
    """Say what a place brings: the next version of the agreement. Open offers keep theirs."""
    latest = latest_agreement(cohort.id)
    if latest is None:
        raise Refused(NO_TEXT)
    return write_agreement(
        cohort, text_en=latest.text_en, text_nb=latest.text_nb,
        support=[asdict(line) for line in lines], seen=seen, actor=actor, now=now,
    )  # fmt: skip


def copy_agreement(source: Cohort, target: Cohort, *, actor: Actor, now: datetime) -> None:
    """Write the agreement of another cohort for one that has none, with what a place brings."""
    earlier = latest_agreement(source.id)
    if earlier is None or latest_agreement(target.id):
        return
    write_agreement(target, text_en=earlier.text_en, text_nb=earlier.text_nb, actor=actor, now=now)
    if earlier.support:
        write_package(target, with_todays_law(earlier), actor=actor, now=now)


def with_todays_law(agreement: Agreement) -> list[SupportLine]:
    """Return what a place brings, with each legal basis as it is worded now."""
    laws = {each.key: each for each in all_schemes()}
    return [
        replace(line, basis_en=law.basis_en, basis_nb=law.basis_nb)
        if (law := laws.get(line.scheme))
        else line
        for line in support_lines(agreement.support)
    ]


def require_order(terms: CohortTerms) -> None:
    """Require that a cohort ends after it starts."""
    if terms.ends_on <= terms.starts_on:
        raise Mistake("ends_on", BACKWARDS)


def require_no_session_after(cohort: Cohort, last_day: date) -> None:
    """Refuse a last day that lies before a session of the cohort."""
    starts_at = last_session_start(cohort)
    if starts_at and (day := today(now=starts_at)) > last_day:
        raise Mistake("ends_on", Sentence(SESSION_AFTER, {"day": day}))


def resize_cohort(cohort: Cohort, capacity: int) -> None:
    """Change how many places there are, and explain at the field why that cannot be."""
    try:
        places.resize_places(cohort.id, capacity)
    except Refused as refusal:
        raise Mistake("capacity", refusal.reason) from refusal


def field_values(row: Programme | Cohort, words: ProgrammeWords | CohortTerms) -> dict[str, object]:
    """Return the stored values of the fields that are being edited."""
    return {name: getattr(row, name) for name in asdict(words)}


def copy_fields(row: Programme | Cohort, words: ProgrammeWords | CohortTerms) -> None:
    """Copy the fields of a dataclass to a row."""
    for name, value in asdict(words).items():
        setattr(row, name, value)
