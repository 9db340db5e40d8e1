"""What this room keeps about people."""

from sqlalchemy import ColumnElement, case, func, select

from portal.core.wording import N_
from portal.events.queries.delegates import PASSED_ON
from portal.models import (
    CalendarFeed,
    Delegate,
    DelegateHistory,
    Event,
    FormerDelegate,
    Organisation,
    Registration,
    UnconfirmedRegistration,
)
from portal.platform.organisations import still_belongs
from portal.platform.personal_data import (
    DataCategory,
    DataSubject,
    Erasure,
    by_address,
    by_person,
    erased_address_of,
    register,
)

ACCOUNTS = N_(
    "Who took part and what it cost belongs to the accounts, which are kept for five years"
    " (bokføringsloven § 13). Name, address, phone and title go."
)
EVENT_TITLE = func.coalesce(func.nullif(Event.title_en, ""), Event.title_nb)
STILL_THEIRS = Registration.organisation_id.is_(None) | still_belongs(
    Registration.registered_by_id, Registration.organisation_id
)
OF_COMPANY = N_("The registration is the organisation’s. The note goes.")


def own_places(whose: DataSubject) -> ColumnElement[bool]:
    """Return the condition for somebody's places at events, also of those nobody claimed yet.

    One that they gave up names them, by an address of then, until a colleague gets it.
    """
    given_up = select(FormerDelegate.delegate_id).where(
        FormerDelegate.person_id == whose.id, ~PASSED_ON
    )
    # A place with an account is that account's, whoever has its address now.
    names_them = Delegate.email.in_(whose.addresses) | Delegate.id.in_(given_up)
    return (Delegate.person_id == whose.id) | (Delegate.person_id.is_(None) & names_them)


def names_as_replaced(whose: DataSubject) -> ColumnElement[bool]:
    """Return the condition for places that name somebody as their last holder, by any name."""
    holders_since = select(func.count()).where(
        DelegateHistory.delegate_id == FormerDelegate.delegate_id,
        DelegateHistory.move == "substitute",
        DelegateHistory.at >= FormerDelegate.left_at,
    )
    passed_on = select(FormerDelegate.delegate_id).where(
        FormerDelegate.person_id == whose.id, holders_since.scalar_subquery() == 1
    )
    by_name = Delegate.replaced_name.in_([whose.name] if whose.name else [])
    return by_name | (Delegate.id.in_(passed_on) & (Delegate.replaced_name != ""))


CATEGORIES = (
    DataCategory(
        key="events",
        label=N_("Places at events"),
        model=Delegate,
        keys=(Delegate.person_id,),
        belongs_to=own_places,
        exported=(
            EVENT_TITLE.label("event"), Event.starts_at,
            Delegate.organisation_name.label("organisation"), Delegate.name, Delegate.email,
            Delegate.phone, Delegate.title, Delegate.state, Delegate.price_ore,
            Delegate.currency, Delegate.created_at,
        ),
        joined=lambda rows: rows.join(Event, Event.id == Delegate.event_id),
        on_erasure=Erasure.NAMELESS,
        reason=ACCOUNTS,
        cleared={
            "name": "", "name_key": "", "email": erased_address_of(Delegate.id), "phone": "",
            "title": "", "closed_reason": "", "reason_en": "", "reason_nb": "",
        },
    ),
    DataCategory(
        key="event_names_replaced",
        label=N_("Their name where a colleague took their place"),
        model=Delegate,
        belongs_to=names_as_replaced,
        on_erasure=Erasure.NAMELESS,
        reason=N_("It was for colleagues, and is needed no more."),
        cleared={"replaced_name": ""},
    ),
    DataCategory(
        key="events_given_up",
        label=N_("Places at events that a colleague took over"),
        model=FormerDelegate,
        keys=(FormerDelegate.person_id,),
        belongs_to=by_person(FormerDelegate.person_id),
        exported=(EVENT_TITLE.label("event"), FormerDelegate.left_at),
        joined=lambda rows: rows.join(
            Delegate, Delegate.id == FormerDelegate.delegate_id
        ).join(Event, Event.id == Delegate.event_id),
        on_erasure=Erasure.KEPT,
        reason=N_("It holds no name, only a key that leads to nobody."),
    ),
    DataCategory(
        key="event_registrations",
        label=N_("Registrations for events that they sent"),
        model=Registration,
        keys=(Registration.registered_by_id,),
        belongs_to=by_person(Registration.registered_by_id),
        exported=(
            EVENT_TITLE.label("event"), Organisation.display_name.label("organisation"),
            case((STILL_THEIRS, Registration.purchase_reference)).label("purchase_reference"),
            Registration.note, Registration.created_at,
        ),
        joined=lambda rows: rows.join(Event, Event.id == Registration.event_id).outerjoin(
            Organisation, Organisation.id == Registration.organisation_id
        ),
        on_erasure=Erasure.NAMELESS,
        reason=OF_COMPANY,
        cleared={"note": ""},
    ),
    DataCategory(
        key="event_links",
        label=N_("Registrations for events that they have not confirmed"),
        model=UnconfirmedRegistration,
        belongs_to=by_address(UnconfirmedRegistration.email),
        exported=(
            EVENT_TITLE.label("event"), UnconfirmedRegistration.name,
            UnconfirmedRegistration.email, UnconfirmedRegistration.created_at,
        ),
        joined=lambda rows: rows.join(Event, Event.id == UnconfirmedRegistration.event_id),
        on_erasure=Erasure.DELETED,
        reason=N_("Nobody has confirmed them, and they hold no place."),
    ),
    DataCategory(
        key="calendar",
        label=N_("Their private calendar"),
        model=CalendarFeed,
        keys=(CalendarFeed.person_id,),
        belongs_to=by_person(CalendarFeed.person_id),
        exported=(CalendarFeed.created_at, CalendarFeed.made_at),
        on_erasure=Erasure.DELETED,
        reason=N_("It ends with the account."),
    ),
)  # fmt: skip


def init_app() -> None:
    """Register the personal data that is stored, its purpose, and how it is exported."""
    register(*CATEGORIES)
