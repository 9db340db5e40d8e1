"""What staff do with an event, from its draft to its end."""

from collections.abc import Iterable, Sequence
from dataclasses import asdict, dataclass, replace
from datetime import UTC, datetime, timedelta
from uuid import UUID
from zoneinfo import ZoneInfo

from sqlalchemy import delete, exists, select
from uuid_utils.compat import uuid7

from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.slugs import distinct_name, slug
from portal.core.wording import N_, Bilingual, Sentence
from portal.events import policy, rules, zones
from portal.events.audit_actions import EventAction
from portal.events.mails.events import contact_notice
from portal.events.queries.delegates import largest_delegation
from portal.events.queries.due import CLOSING_RULE, closing_rule
from portal.events.service import notifications, place_aid
from portal.events.service.capacity import lock_event
from portal.events.service.delegates import cancel_all
from portal.events.service.waiting_list import fill_places, lock_to_offer, shorten_offers
from portal.events.workflow import EVENT
from portal.extensions import db
from portal.models import (
    Actor,
    Delegate,
    Event,
    EventState,
    MembershipTier,
    Person,
    Registration,
    Reminder,
    UnconfirmedRegistration,
    initiative_event,
)
from portal.platform import audit, files, mail
from portal.platform.audit import AuditContext
from portal.platform.files import Upload
from portal.platform.language import day_of
from portal.platform.versions import require_version

#: What owns the picture of an event, whose policy says who sees it.
PICTURE_OWNER = Event.__tablename__
#: Slugs that the portal's own routes below /events use.
PAGES = frozenset(
    ("audit", "calendar", "delegates", "feeds", "manage", "new", "offers",
     "past", "quotas", "registrations", "tickets")
)  # fmt: skip
ANNOUNCED = Sentence(N_("People know when and where it is. Move the event instead."))
NOT_A_DRAFT = Sentence(N_("This event was published. Cancel it instead."))
REGISTERED_FOR = Sentence(N_("People have registered already. Move the event, or cancel it."))
NOTHING_MOVED = Sentence(
    N_("Time, town and address are the same. To change only the deadline, edit the event.")
)
NO_REASON = Sentence(N_("Say why. Everybody who is registered reads it."))
NOT_PUBLISHED = Sentence(N_("This event is not published. Edit its time and place."))
OPENS_LATE = Sentence(N_("Registration must open before the event begins."))
BOTH_AUDIENCES = Sentence(N_("Choose one: anybody, or members of some kinds."))
#: What people have been told once an event is published: only a move changes it.
WHEN_AND_WHERE = ("starts_at", "ends_at", "zone", "place", "country")


@dataclass(frozen=True, kw_only=True)
class EventTerms:
    """What an event says of itself. The texts are Markdown."""

    title_en: str
    title_nb: str
    place: str
    starts_at: datetime
    ends_at: datetime
    contact_id: UUID
    registration_opens_at: datetime
    registration_closes_at: datetime
    show: str = ""
    standfirst_en: str = ""
    standfirst_nb: str = ""
    text_en: str = ""
    text_nb: str = ""
    address: str = ""
    country: str = "NO"
    zone: str = "Europe/Oslo"
    needs_approval: bool = False
    max_per_organisation: int | None = None
    tier_ids: tuple[UUID, ...] = ()
    promotion_paused: bool = False
    offer_hours: int = 48
    open_to_all: bool = False
    offers_end_at: datetime | None = None

    def columns(self) -> dict[str, object]:
        """Return what is kept in the event's own row."""
        return {name: value for name, value in asdict(self).items() if name != "tier_ids"}


@dataclass(frozen=True, kw_only=True)
class Relocation:
    """When and where an event takes place from now on.

    Without `closes_at`, the deadline to register moves by as many days as the event, but does not
    close in the past what is open.
    """

    starts_at: datetime
    ends_at: datetime
    zone: str
    place: str
    address: str = ""
    country: str = "NO"
    closes_at: datetime | None = None


@dataclass(frozen=True, kw_only=True)
class Picture:
    """What is decided about a picture. `upload` replaces the one there is."""

    upload: Upload | None = None
    taken_away: bool = False
    decorative: bool = False
    alternative_en: str = ""
    alternative_nb: str = ""


def make_event(
    terms: EventTerms,
    *,
    picture: Picture | None = None,
    key: UUID | None = None,
    actor: Actor,
    now: datetime,
) -> Event:
    """Draft an event, with `key` as its id."""
    require_staff(actor=actor)
    check_dates(terms)
    check_audience(terms)
    event = Event(
        id=key or uuid7(),
        slug=address_for(terms.title_en or terms.title_nb),
        updated_at=now,
        **terms.columns(),
    )
    event.tiers = tiers_of(terms.tier_ids)
    db.session.add(event)
    db.session.flush()
    put_picture(event, picture, actor=actor)
    audit.record(EventAction.MADE, event, actor=actor, now=now)
    notify_contact(event, actor=actor)
    return event


def notify_contact(event: Event, former_id: UUID | None = None, *, actor: Actor) -> None:
    """Write to whoever answers for an event from now on, unless they took it themselves."""
    if event.contact_id not in {former_id, actor.id}:
        mail.queue(contact_notice(event, db.session.get_one(Person, event.contact_id)))


def edit_event(
    event: Event,
    terms: EventTerms,
    *,
    version: int,
    picture: Picture | None = None,
    actor: Actor,
    now: datetime,
) -> None:
    """Change what an event says. When and where it is only moves once people know it."""
    require_staff(actor=actor)
    lock_to_offer(event.id)
    if reason := rules.why_not_editable(event, now=now):
        raise Refused(reason)
    require_version(event, version, theirs=saved_answers(event, terms.columns()))
    terms = with_following_deadline(event, terms)
    check_dates(terms)
    check_audience(terms, event)
    for name in WHEN_AND_WHERE if event.state is EventState.PUBLISHED else ():
        if getattr(event, name) != getattr(terms, name):
            raise Mistake(name, ANNOUNCED)
    if terms.max_per_organisation != event.max_per_organisation:  # a merge may have passed it
        require_maximum(terms.max_per_organisation, largest_delegation(event.id))
    if event.address != terms.address:
        event.sequence += 1
    former_id = event.contact_id
    for name, value in terms.columns().items():
        setattr(event, name, value)
    notify_contact(event, former_id, actor=actor)
    event.tiers = tiers_of(terms.tier_ids)
    put_picture(event, picture, actor=actor)
    event.updated_at = now
    remind_anew(event)
    audit.record(EventAction.EDITED, event, actor=actor, now=now)
    if event.state is EventState.PUBLISHED:
        fill_places(event, now=now)


def with_following_deadline(event: Event, terms: EventTerms) -> EventTerms:
    """Let registration that closed when the event began, and was not touched, follow its start."""
    clock_time = event.starts_at.astimezone(ZoneInfo(event.zone))
    untouched = clock_time.replace(tzinfo=ZoneInfo(terms.zone)).astimezone(UTC)
    if event.registration_closes_at != event.starts_at or terms.registration_closes_at != untouched:
        return terms
    if terms.registration_opens_at and terms.registration_opens_at >= terms.starts_at:
        raise Mistake("registration_opens_at", OPENS_LATE)
    return replace(terms, registration_closes_at=terms.starts_at)


def saved_answers(event: Event, columns: Iterable[str]) -> dict[str, object]:
    """Return what an event says now, by form field: these columns, and what forms derive."""
    is_zone_of_place = event.zone == zones.zone_of(event.country, event.place)
    return {name: getattr(event, name) for name in columns} | {
        "zone": "" if is_zone_of_place else event.zone,
        "tier_ids": [tier.id for tier in event.tiers],
        "alternative_en": event.alternative_en or "",
        "alternative_nb": event.alternative_nb or "",
    }


def publication_obstacles(event: Event, *, now: datetime) -> Sequence[Sentence]:
    """Return everything that keeps an event from being published, in the order to mend it."""
    return rules.publishing_obstacles(event, now=now)


def publish_event(event: Event, *, actor: Actor, now: datetime) -> None:
    """Make an event public."""
    step = EVENT.make("publish", event, actor=actor, now=now)
    event.published_at = event.updated_at = now
    audit.record(EventAction.PUBLISHED, event, actor=actor, now=now, about=AuditContext(step=step))


def publish_at_once(event: Event, *, actor: Actor, now: datetime) -> None:
    """Make a new event public, or say where that was chosen what it lacks."""
    if lacking := rules.not_ready(event, now=now):
        raise Mistake("publish", lacking)
    publish_event(event, actor=actor, now=now)


def unpublish_event(event: Event, *, actor: Actor, now: datetime) -> None:
    """Make a draft of an event that was published too early, while nobody has registered."""
    lock_event(event.id)
    step = EVENT.make("unpublish", event, actor=actor, now=now)
    if has_registrations(event):
        raise Refused(REGISTERED_FOR)
    event.published_at, event.updated_at = None, now
    event.previous_starts_at, event.previous_zone = None, ""
    event.sequence += 1  # calendars have it, and the draft may get other dates
    about = AuditContext(step=step)
    audit.record(EventAction.UNPUBLISHED, event, actor=actor, now=now, about=about)


def has_registrations(event: Event) -> bool:
    """Tell whether anybody ever registered for an event, or was sent a link to do so."""
    return any(
        db.session.scalar(select(exists().where(kind.event_id == event.id)))
        for kind in (Registration, UnconfirmedRegistration)
    )


def move_event(
    event: Event,
    to: Relocation,
    *,
    reason: str,
    version: int,
    actor: Actor,
    now: datetime,
    by_language: Bilingual | None = None,
) -> None:
    """Hold an event at another time or place. Registrations stand, and everybody is told."""
    require_staff(actor=actor)
    lock_to_offer(event.id)
    if event.state is EventState.DRAFT:
        raise Refused(NOT_PUBLISHED)
    if refused := rules.why_not_editable(event, now=now):
        raise Refused(refused)
    names = (*WHEN_AND_WHERE, "address")
    require_version(event, version, theirs=saved_answers(event, names))
    require_possible_times(event, to, now=now)
    changed = [name for name in names if getattr(event, name) != getattr(to, name)]
    if not changed:
        raise Mistake("starts_at", NOTHING_MOVED)
    move_deadlines(event, to, now=now)
    # a new hall is no move, but its letter must not mention an earlier one
    if changed != ["address"] or event.previous_starts_at:
        event.previous_starts_at, event.previous_zone = event.starts_at, event.zone
    event.move_reason = reason
    event.save_reason(by_language)
    for name in changed:
        setattr(event, name, getattr(to, name))
    event.sequence += 1
    event.updated_at = now
    remind_anew(event)
    about = AuditContext(note=reason, details={"starts_at": to.starts_at.isoformat()})
    audit.record(EventAction.MOVED, event, actor=actor, now=now, about=about)
    notifications.notify_everybody(event, "moved")
    shorten_offers(event, now=now)
    fill_places(event, now=now)


def remind_anew(event: Event) -> None:
    """Let the reminder go out again if registration closes on an earlier day than it said."""
    sent = Reminder.subject_id == event.id, Reminder.rule.startswith(CLOSING_RULE)
    db.session.execute(delete(Reminder).where(*sent, Reminder.rule > closing_rule(event)))


def require_possible_times(event: Event, to: Relocation, *, now: datetime) -> None:
    """Refuse times that run backwards or have passed: nobody moves an event that is over."""
    if wrong := rules.moved_back(event.starts_at, to.starts_at, now=now):
        raise Mistake("starts_at", wrong)
    if wrong := rules.wrong_dates(to.starts_at, to.ends_at):
        raise Mistake("ends_at", wrong)
    if to.ends_at <= now:
        raise Mistake("ends_at", Sentence(N_("Choose a time that is not past.")))


def move_deadlines(event: Event, to: Relocation, *, now: datetime) -> None:
    """Move the ends of registration and of offers along with an event that is about to move.

    What is not chosen ends when the event does, at the latest.
    """
    opens_at = event.registration_opens_at
    if opens_at >= to.ends_at:
        text = N_("Registration would open after the event is over. Change its window first.")
        raise Mistake("ends_at", Sentence(text))
    closes_at = move_deadline(event.registration_closes_at, event, to, now=now)
    event.registration_closes_at = to.closes_at or closes_at
    if event.offers_end_at:
        event.offers_end_at = move_deadline(event.offers_end_at, event, to, now=now)
    if wrong := rules.wrong_window(opens_at, event.registration_closes_at, to.ends_at):
        raise Mistake("closes_at", wrong)


def move_deadline(until: datetime, event: Event, to: Relocation, *, now: datetime) -> datetime:
    """Return a deadline moved by as many days as its event.

    One that would be past by that stays as it is, or is when the event begins if that is earlier.
    One that was before the event stays before it, whatever its new hour or zone.
    """
    by = day_of(to.starts_at, to.zone) - day_of(event.starts_at, event.zone)
    moved = shift_by_days(until, by, zone=event.zone)
    latest = to.starts_at if until <= event.starts_at else to.ends_at
    return min(until, to.starts_at) if moved <= now < until else min(moved, latest)


def cancel_event(
    event: Event,
    *,
    reason: str,
    actor: Actor,
    now: datetime,
    by_language: Bilingual | None = None,
) -> None:
    """Call an event off: nobody stays registered, no place stays held, and everybody is told."""
    require_staff(actor=actor)
    if not reason.strip():
        raise Mistake("reason", NO_REASON)
    place_aid.lock_companies(Delegate.event_id == event.id)
    lock_event(event.id)
    step = EVENT.make("cancel", event, actor=actor, now=now)
    event.cancelled_at = event.updated_at = now
    event.cancel_reason = reason
    event.save_reason(by_language)
    event.sequence += 1
    number = cancel_all(event, reason=reason, by_language=by_language, actor=actor, now=now)
    about = AuditContext(step=step, note=reason, details={"people": number})
    audit.record(EventAction.CANCELLED, event, actor=actor, now=now, about=about)
    notifications.notify_everybody(event, "cancelled")


def discard_event(event: Event, *, actor: Actor, now: datetime) -> None:
    """Throw a draft away."""
    require_staff(actor=actor)
    if event.state is not EventState.DRAFT:
        raise Refused(NOT_A_DRAFT)
    audit.record(EventAction.DISCARDED, event, actor=actor, now=now)
    for ticket in event.tickets:
        ticket.quotas = []
        db.session.delete(ticket)
    event.tiers = []
    db.session.execute(delete(initiative_event).where(initiative_event.c.event_id == event.id))
    db.session.flush()
    for quota in event.quotas:
        db.session.delete(quota)
    put_picture(event, Picture(taken_away=True), actor=actor)
    db.session.flush()
    db.session.delete(event)


def shift_by_days(moment: datetime, by: timedelta, *, zone: str) -> datetime:
    """Return the same hour so many days earlier or later, as the clock shows it there."""
    local = moment.astimezone(ZoneInfo(zone))
    return (local.replace(tzinfo=None) + by).replace(tzinfo=ZoneInfo(zone))


def put_picture(event: Event, picture: Picture | None, *, actor: Actor) -> None:
    """Give an event its picture, with words for it or as decoration. None changes nothing."""
    if picture is None:
        return
    if (picture.taken_away or picture.upload) and (former := event.picture_file):
        event.picture_file = None
        db.session.flush()
        files.discard(former)
    if picture.upload:
        stored = files.store_upload(
            picture.upload, owner_type=PICTURE_OWNER, owner_id=event.id, actor=actor
        )
        event.picture_id = stored.id
    texts = (picture.alternative_en, picture.alternative_nb)
    if event.picture_id is None or picture.decorative:
        event.alternative_en = event.alternative_nb = None
    else:
        event.alternative_en, event.alternative_nb = texts
    if event.picture_id and (reason := rules.why_undescribed(picture.decorative, texts)):
        raise Mistake("alternative_en", reason)


def check_dates(terms: EventTerms) -> None:
    """Require that an event has its dates in order."""
    if reason := rules.wrong_dates(terms.starts_at, terms.ends_at):
        raise Mistake("ends_at", reason)
    opens, closes = terms.registration_opens_at, terms.registration_closes_at
    if reason := rules.wrong_window(opens, closes, terms.ends_at):
        raise Mistake("registration_closes_at", reason)
    if reason := rules.wrong_offers_end(terms.offers_end_at, opens, terms.ends_at):
        raise Mistake("offers_end_at", reason)


def check_audience(terms: EventTerms, event: Event | None = None) -> None:
    """Require that an event is for everybody or for some members, and has a ticket for everybody.

    A draft may get its tickets later, and such a ticket may be taken off sale.
    """
    if terms.open_to_all and terms.tier_ids:
        raise Mistake("open_to_all", BOTH_AUDIENCES)
    published = event is not None and event.state is EventState.PUBLISHED
    opens_up = terms.open_to_all and not (event and event.open_to_all)
    if event and published and opens_up and not rules.has_free_ticket(event):
        raise Mistake("open_to_all", rules.NO_FREE_TICKET)


def require_maximum(most: int | None, number: int) -> None:
    """Require that a maximum is not below what an organisation has already."""
    if most is not None and number > most:
        text = N_("One organisation has %(number)s already. Choose that number or a higher one.")
        raise Mistake("max_per_organisation", Sentence(text, {"number": number}))


def tiers_of(ids: tuple[UUID, ...]) -> list[MembershipTier]:
    """Return kinds of membership."""
    query = select(MembershipTier).where(MembershipTier.id.in_(ids)).order_by(MembershipTier.rank)
    return list(db.session.scalars(query)) if ids else []


def address_for(title: str) -> str:
    """Return an address that no other event has, and no page of ours."""
    base_slug = slug(title) or "event"
    used_slugs = db.session.scalars(select(Event.slug).where(Event.slug.startswith(base_slug)))
    return distinct_name(base_slug, {*used_slugs, *PAGES})


def require_staff(*, actor: Actor) -> None:
    """Require the staff role for events."""
    if not policy.event_staff(actor):
        raise NotAllowed
