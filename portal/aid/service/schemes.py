"""What the law says of aid, and the rate of a day that no bank told."""

from collections.abc import Iterable, Mapping, Sequence
from datetime import date, datetime
from decimal import Decimal
from typing import Any
from uuid import UUID

from sqlalchemy import select, update

from portal.aid.audit_actions import AidAction
from portal.aid.rules import DE_MINIMIS
from portal.aid.wording import translated_text
from portal.core.errors import Mistake
from portal.core.slugs import distinct_name, slug
from portal.core.wording import N_, Bilingual, Money, Sentence
from portal.extensions import db
from portal.models import PORTAL, Actor, AidScheme, Cluster, CompanyRecord, Organisation, ResultRow
from portal.platform import audit, cluster
from portal.platform.audit import AuditContext
from portal.platform.cluster import today
from portal.platform.exchange_rates import EURO, KRONER, store_rate
from portal.platform.language import in_both, localized_text, translate
from portal.platform.locks import lock
from portal.platform.versions import require_version

FIELDS = ("name_en", "name_nb", "basis_en", "basis_nb", "ceiling", "years", "register_days")
#: What every portal begins with; migration 0054 gave it to those that were there.
FIRST: Mapping[str, Mapping[str, Any]] = {
    DE_MINIMIS: {
        "name_en": "Small aid (de minimis)",
        "name_nb": "Bagatellmessig støtte",
        "basis_en": "Regulation (EU) 2023/2831",
        "basis_nb": "Forordning (EU) 2023/2831",
        "ceiling": 300_000_00,
    },
    "advice": {
        "name_en": "Advice and support services to SMEs",
        "name_nb": "Rådgivning og støttetjenester til små og mellomstore bedrifter",
        "basis_en": "Regulation (EU) No 651/2014, article 28",
        "basis_nb": "Forordning (EU) nr. 651/2014, artikkel 28",
        "ceiling": 220_000_00,
    },
}
FORMER_LIMITS = N_("Before: ceiling %(ceiling)s, years %(years)s, days to register %(days)s.")
NAME_TAKEN = Sentence(N_("There is a legal basis with this name already."))
HEADINGS = (
    N_("Organisation number"), N_("Organisation"), N_("Who gave it"), N_("Granted on"), N_("Euro"),
    N_("Kroner"), N_("Instrument"), N_("Legal basis"), N_("For what"), N_("Register by"),
    N_("Industry code (NACE)"), N_("To correct: euro in the register now"),
)  # fmt: skip


def write_first_schemes(*, now: datetime) -> None:
    """Write the legal bases that a portal begins with. What is there already is left alone."""
    existing = set(db.session.scalars(select(AidScheme.key)))
    for key, words in FIRST.items():
        if key not in existing:
            db.session.add(AidScheme(key=key, created_at=now, **words))


def add_scheme(
    words: Mapping[str, Any], *, id: UUID | None, actor: Actor, now: datetime
) -> AidScheme:
    """Add a legal basis that aid is granted on; sent twice, it is there once."""
    if id and (here := db.session.get(AidScheme, id)):
        return here
    require_free_names(words, former={})
    used_keys = db.session.scalars(select(AidScheme.key)).all()
    key = distinct_name(slug(words["name_en"], between="_") or "basis", used_keys, between="_")
    scheme = AidScheme(id=id, key=key, created_at=now, **{name: words[name] for name in FIELDS})
    db.session.add(scheme)
    audit.record(AidAction.SCHEME_ADDED, scheme, actor=actor, now=now)
    return scheme


def edit_scheme(
    scheme: AidScheme,
    words: Mapping[str, object],
    *,
    version: int | None,
    actor: Actor,
    now: datetime,
) -> None:
    """Change what the law says; what was granted before stays as it was."""
    db.session.refresh(scheme, with_for_update=True)
    former = {name: getattr(scheme, name) for name in FIELDS}
    require_version(scheme, version, theirs=former)
    if all(words[name] == former[name] for name in FIELDS):
        return
    require_free_names(words, former=former)
    # Notices and lines for the register of earlier grants go on quoting these.
    about = AuditContext(
        details={"former": former, **audit.in_both("part", describe_limits(scheme))}
    )
    for name in FIELDS:
        setattr(scheme, name, words[name])
    audit.record(AidAction.SCHEME_EDITED, scheme, actor=actor, now=now, about=about)


def require_free_names(words: Mapping[str, Any], *, former: Mapping[str, Any]) -> None:
    """Refuse a new name that another legal basis has, offered or not. Raises Mistake."""
    for field in ("name_en", "name_nb"):
        taken = {name.casefold() for name in db.session.scalars(select(getattr(AidScheme, field)))}
        if words[field].casefold() in taken - {former.get(field, "").casefold()}:
            raise Mistake(field, NAME_TAKEN)


def describe_limits(scheme: AidScheme) -> Bilingual:
    """Say for the timeline which limits held before a change."""
    ceiling = Money(scheme.ceiling, EURO)
    limits = {"ceiling": ceiling, "years": scheme.years, "days": scheme.register_days}
    return in_both(Sentence(FORMER_LIMITS, limits))


def stop_offering(scheme: AidScheme, *, actor: Actor, now: datetime) -> None:
    """Offer a legal basis for new aid no more; what names it already keeps it."""
    lock(scheme)
    if scheme.archived_at is None:
        scheme.archived_at = now
        audit.record(AidAction.SCHEME_ARCHIVED, scheme, actor=actor, now=now)


def offer_again(scheme: AidScheme, *, actor: Actor, now: datetime) -> None:
    """Offer a legal basis for new aid again."""
    lock(scheme)
    if scheme.archived_at is not None:
        scheme.archived_at = None
        audit.record(AidAction.SCHEME_RESTORED, scheme, actor=actor, now=now)


def correct_industry(organisation: Organisation, code: str, *, actor: Actor, now: datetime) -> None:
    """Save the industry code that the public register needs with each grant."""
    organisation.industry_code = code
    if not code:
        record = update(CompanyRecord).filter_by(organisation_id=organisation.id)
        db.session.execute(record.values(retry_at=now))
    about = AuditContext(organisation_id=organisation.id, note=code)
    audit.record(AidAction.INDUSTRY_CORRECTED, organisation, actor=actor, now=now, about=about)


def enter_rate(
    rate: Decimal, *, source: str, on: date | None = None, actor: Actor = PORTAL, now: datetime
) -> None:
    """Save the euro rate of today, or correct that of an earlier day. The ledger keeps its own."""
    day = on or today(now=now)
    store_rate(EURO, day, rate, source=source, now=now)
    about = AuditContext(note=f"{day}: 1 {EURO} = {rate} {KRONER} ({source})")
    subject = db.session.scalars(select(Cluster)).one()
    audit.record(AidAction.RATE_ENTERED, subject, actor=actor, now=now, about=about)


def register_rows(grants: Iterable[ResultRow]) -> Sequence[Sequence[object]]:
    """Return what the public register wants of each grant, under its headings."""
    grant, profile = translate(N_("Direct grant")), cluster.profile()
    giver = profile.name if profile else ""
    rows = [
        (row.number or "", row.legal_name, giver, row.granted_on, row.cents / 100,
         row.amount / 100 if row.currency == KRONER else None,
         grant, localized_text(row, "basis"), translated_text(row, "purpose"),
         row.register_due_on, row.industry_code,
         row.registered_cents / 100 if row.registered_cents else None)
        for row in grants
    ]  # fmt: skip
    return [[translate(heading) for heading in HEADINGS], *rows]
