"""What a place brings is aid: held while it is offered, granted when the agreement is signed."""

from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime, timedelta
from uuid import UUID

from sqlalchemy import delete

from portal.aid.queries import ledger as aid_queries
from portal.aid.service import ceilings, ledger
from portal.aid.service.ledger import AidWords
from portal.aid.service.valuation import AidValue, euro_rate
from portal.aid.wording import stored_text
from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.wording import N_, Bilingual, Sentence
from portal.extensions import db
from portal.models import (
    Actor,
    Agreement,
    AidScheme,
    Application,
    Cohort,
    Offer,
    Organisation,
    Participation,
    Reminder,
    Row,
)
from portal.platform import audit, mail
from portal.platform.cluster import today
from portal.platform.exchange_rates import EURO, KRONER, latest_rates
from portal.platform.language import in_both
from portal.platform.locks import lock
from portal.platform.reminders import was_reminded
from portal.programmes import policy
from portal.programmes.audit_actions import ApplicationAction, CohortAction
from portal.programmes.mails import support as letters
from portal.programmes.mails.cohorts import signature_notice
from portal.programmes.queries.cohorts import company_to_notify, nothing_to_sign
from portal.programmes.queries.offers import latest_agreement
from portal.programmes.queries.programmes import responsible_staff
from portal.programmes.queries.support import (
    PlaceUse,
    UnusedAid,
    has_entered_worth,
    still_taken_back,
    unused_aid,
)
from portal.programmes.rules.cohorts import not_in_cohort, without_signature
from portal.programmes.rules.support import SupportKind, share_out, support_lines, value_by_scheme

NONE_OF = {
    SupportKind.HOURS: Sentence(N_("This place brings no hours that count as aid.")),
    SupportKind.DESK: Sentence(N_("This place brings no desk that counts as aid.")),
}
SO_MANY = {
    SupportKind.HOURS: N_("Hours with a mentor: %(number)s"),
    SupportKind.DESK: N_("Months at a desk: %(number)s"),
}
JUST_TAKEN_BACK = Sentence(
    N_("Somebody has just taken back aid that would be granted again. Open the form anew.")
)
ALREADY_ADJUSTED = Sentence(N_("Somebody has looked at this already."))
TOO_MUCH = Sentence(N_("That is more than the company was given."))
CHANGED = Sentence(
    N_("The agreement was changed since you opened this page. Read it once more, then sign.")
)
NOTHING_TO_SIGN = Sentence(N_("There is nothing to sign, or it is signed already."))
#: After so long the team hears of the same reason again: a rate that was entered has run out.
TOLD_AGAIN = timedelta(days=7)


@dataclass(frozen=True, kw_only=True)
class UnfitOffers:
    """Why companies cannot be offered the aid of a place today, and the ids of those that wait."""

    no_rate: Sentence | None = None
    unknown: Sequence[Organisation] = ()
    without_room: Sequence[tuple[Organisation, Sentence]] = ()
    waiting: Collection[UUID] = ()


def worth_by_scheme(agreement: Agreement, about: Row | None = None) -> Mapping[AidScheme, int]:
    """Return what a place is worth on each legal basis, in øre.

    Where that is `about` a place, bases are left out on which staff have entered its worth: a
    company that comes back and signs would get it a second time.
    """
    worth = value_by_scheme(support_lines(agreement.support))
    if not worth:
        return {}
    not_entered = [~has_entered_worth(about)] if isinstance(about, Participation) else []
    found = aid_queries.all_schemes(AidScheme.key.in_(worth), *not_entered)
    schemes = {scheme.key: scheme for scheme in found}
    return {schemes[key]: amount for key, amount in worth.items() if key in schemes}


def convert_to_euro(
    worth: Mapping[AidScheme, int], *, now: datetime
) -> Mapping[AidScheme, AidValue]:
    """Value sums in øre at today's rate. Raises Refused without one."""
    if not worth:
        return {}
    euro = euro_rate(today(now=now))
    return {scheme: AidValue.at_rate(amount, KRONER, euro) for scheme, amount in worth.items()}


def hold_package(offer: Offer, *, now: datetime) -> None:
    """Hold room for the aid that an offer brings. Raises Refused where it does not fit."""
    db.session.flush()
    hold_room(offer.agreement, offer.application.organisation, about=offer, now=now)


def hold_until_signed(place: Participation, *, now: datetime) -> None:
    """Hold room for a company that comes without an application. Raises Refused.

    Where nobody knows yet what it was given before, that is looked at when it signs.
    """
    db.session.flush()
    if place.agreement is not None:
        hold_room(place.agreement, place.organisation, about=place, known=False, now=now)


def hold_room(
    agreement: Agreement, company: Organisation, *, about: Row, known: bool = True, now: datetime
) -> None:
    """Hold room for the aid of a place. Raises Refused where it does not fit."""
    for scheme, value in convert_to_euro(worth_by_scheme(agreement, about), now=now).items():
        ledger.hold_aid(company, scheme, value, about=about, needs_history=known, now=now)


def lock_room(agreement: Agreement) -> None:
    """Lock the aid schemes of an agreement until the transaction ends."""
    for scheme in worth_by_scheme(agreement):
        ledger.lock_scheme(scheme)


def why_unfit(
    agreement: Agreement, company: Organisation, *, about: Row | None = None, now: datetime
) -> Sentence | None:
    """Say why the aid of a place cannot be given today: the rate may have changed since."""
    try:
        if values := convert_to_euro(worth_by_scheme(agreement, about), now=now):
            ceilings.require_room(company, values, about=about, now=now)
    except Refused as refusal:
        return refusal.reason
    return None


def why_not_today(
    application: Application, offer: Offer | None = None, *, now: datetime
) -> Sentence | None:
    """Say why the aid of a place cannot be given to an applicant today, with its offer if any."""
    agreement = offer.agreement if offer else latest_agreement(application.call.cohort_id)
    if agreement is None:
        return None
    return why_unfit(agreement, application.organisation, about=offer, now=now)


def why_not_signed(place: Participation, *, now: datetime) -> Sentence | None:
    """Say why a company that came without an application cannot sign for its place today."""
    if place.agreement is None or place.signed_at or place.left_on:
        return None
    return why_unfit(place.agreement, place.organisation, about=place, now=now)


def unfit_offers(
    cohort: Cohort, companies: Sequence[Organisation], *, now: datetime
) -> UnfitOffers:
    """Return which companies are offered no place today for the sake of its aid, and why."""
    agreement, on = latest_agreement(cohort.id) if companies else None, today(now=now)
    worth = worth_by_scheme(agreement) if agreement else {}
    if not worth:
        return UnfitOffers()
    rooms = aid_queries.rooms_of_each([each.id for each in companies], list(worth), on=on)
    together = {id: set(own[0].undertaking(on)) for id, own in rooms.items()}
    unknown = aid_queries.without_history(set().union(*together.values()))
    try:
        values = convert_to_euro(worth, now=now)
    except Refused as refusal:
        return UnfitOffers(no_rate=refusal.reason, unknown=unknown, waiting=set(rooms))
    without_room = ceilings.excesses_in_turn(companies, values, rooms, on=on)
    unknown_ids = {each.id for each in unknown}
    waiting = {id for id, group in together.items() if group & unknown_ids}
    waiting.update(company.id for company, _reason in without_room)
    return UnfitOffers(unknown=unknown, without_room=without_room, waiting=waiting)


def postpone_signing(offer: Offer, reason: Sentence, *, actor: Actor, now: datetime) -> None:
    """Leave an offer open whose aid does not fit today, and hand it to whoever runs the cohort."""
    audit.record(ApplicationAction.SIGNING_POSTPONED, offer.application, actor=actor, now=now)
    company, until = offer.application.organisation, offer.expires_at
    notify_postponement(company, offer.cohort, reason, about=offer, until=until, now=now)


def notify_postponement(
    company: Organisation,
    cohort: Cohort,
    reason: Sentence,
    *,
    about: Row,
    until: datetime | None = None,
    now: datetime,
) -> None:
    """Tell whoever runs a cohort that a company cannot sign, and why: each reason once a week."""
    is_old = Reminder.rule == reason.text, Reminder.sent_at <= now - TOLD_AGAIN
    db.session.execute(delete(Reminder).where(Reminder.subject_id == about.id, *is_old))
    people = responsible_staff(cohort, outside=company.id, now=now)
    if not people or was_reminded(about.id, reason.text):
        return
    db.session.add(Reminder(subject_id=about.id, rule=reason.text, sent_at=now))
    mail.queue(
        *(
            letters.postponement_notice(company, cohort, reason, to=person, until=until)
            for person in people
        )
    )


def grant_package(
    participation: Participation, agreement: Agreement, *, actor: Actor, now: datetime
) -> None:
    """Grant what a signed agreement brings."""
    purpose = Bilingual.of(participation.cohort, "name")
    worth = worth_by_scheme(agreement, participation)
    for scheme, value in convert_to_euro(worth, now=now).items():
        words = AidWords(scheme=scheme, purpose=purpose)
        organisation = participation.organisation
        ledger.grant_aid(organisation, value, words, about=participation, actor=actor, now=now)


def sign_agreement(
    participation: Participation, *, name: str, seen: int | None = None, actor: Actor, now: datetime
) -> bool:
    """Sign the agreement, in the version `seen`, for a company that came without an application.

    Where its aid does not fit today, or earlier aid is not known, nothing is signed, and it goes to
    whoever runs the cohort.
    """
    if not policy.signs_agreement(actor, participation):
        raise NotAllowed
    lock(participation)
    agreement = agreement_to_sign(participation, seen)
    company = participation.organisation
    lock_room(agreement)
    if reason := why_unfit(agreement, company, about=participation, now=now):
        audit.record(
            CohortAction.SIGNING_POSTPONED, participation, actor=actor, now=now,
            about=audit.AuditContext(organisation_id=company.id),
        )  # fmt: skip
        notify_postponement(company, participation.cohort, reason, about=participation, now=now)
        return False
    participation.signed_at = now
    participation.signed_name, participation.signed_by_id = name, actor.id
    ledger.release_room(participation)
    grant_package(participation, agreement, actor=actor, now=now)
    about = audit.AuditContext(organisation_id=company.id).naming(actor, typed=name)
    audit.record(CohortAction.SIGNED, participation, actor=actor, now=now, about=about)
    staff = responsible_staff(participation.cohort, now=now)
    mail.queue(*signature_notice(participation, company_to_notify(participation, now=now), staff))
    return True


def agreement_to_sign(participation: Participation, seen: int | None) -> Agreement:
    """Return what a locked company signs. Raises Refused, also if it is not what was read."""
    agreement = participation.agreement
    if participation.signed_at or agreement is None:
        raise Refused(NOTHING_TO_SIGN)
    if gone := not_in_cohort(participation):
        raise Refused(gone)
    if seen not in {None, agreement.number}:
        raise Refused(CHANGED)
    return agreement


def why_settled(participation: Participation) -> Sentence | None:
    """Say that the unused aid of a place was looked at already, if so."""
    return ALREADY_ADJUSTED if participation.aid_settled_at else None


def take_back_unused(
    unused: UnusedAid, cents: int, *, reason: str, actor: Actor, now: datetime
) -> None:
    """Reverse the aid that a company did not use; the amount may be zero.

    It is split over the grants by their unused parts, and any excess by what remains of them.
    """
    participation = unused.participation
    lock(participation)
    if refusal := why_settled(participation):
        raise Refused(refusal)
    for each in unused.grants:
        ledger.lock_scheme(each.entry.scheme)
    unused = unused_aid(participation.id, actor=actor)  # staff may have taken back a part
    grants = unused.grants
    if cents > unused.remaining_cents:
        raise Mistake("amount", TOO_MUCH)
    first = share_out(min(cents, unused.unused_cents), [each.unused for each in grants])
    rest = share_out(cents - sum(first), [each.left - each.unused for each in grants])
    for each, part, more in zip(grants, first, rest, strict=True):
        if part + more:
            ledger.take_back(each.entry, part + more, reason=reason, actor=actor, now=now)
    participation.aid_settled_at = now
    about = audit.AuditContext(organisation_id=participation.organisation_id, note=reason)
    audit.record(CohortAction.AID_SETTLED, participation, actor=actor, now=now, about=about)


def require_nothing_taken_back(participation: Participation) -> None:
    """Refuse a return that would grant aid again, where nobody asked for a declaration."""
    if still_taken_back(participation):
        raise Refused(JUST_TAKEN_BACK)


def bring_back(participation: Participation, *, actor: Actor, now: datetime) -> None:
    """Let a company that did not leave after all have its aid again. Raises Refused.

    What was taken back as not used is granted again, and what it is still to sign for is held.
    """
    for back, amount in still_taken_back(participation):
        value = AidValue.of(amount, back.currency, on=today(now=now))
        words = AidWords(
            scheme=back.scheme, purpose=stored_text(back, "purpose"), part=back.about_part
        )
        company = participation.organisation
        ledger.grant_aid(company, value, words, about=participation, actor=actor, now=now)
    participation.aid_settled_at = None
    if participation.agreement is not None and participation.signed_at is None:
        participation.agreement = latest_agreement(participation.cohort_id)
        hold_until_signed(participation, now=now)


def catch_up_agreement(place: Participation, *, since: datetime, now: datetime) -> None:
    """Give a company that is back the first agreement, if that was written while it was out."""
    latest = latest_agreement(place.cohort_id)
    if latest is None or latest.at <= since or place.signed_at:
        return
    if place in nothing_to_sign(place.cohort):
        replace_agreement(place, latest, now=now)


def replace_agreement(place: Participation, agreement: Agreement, *, now: datetime) -> None:
    """Give a company that has not signed a newer version to sign, and hold room for that one."""
    brought = place.agreement.support if place.agreement else []
    place.agreement = agreement
    if agreement.support != brought:
        # What does not fit is told when they sign; until then, the room that was held stays so.
        with suppress(Refused), db.session.begin_nested():
            ledger.release_room(place)
            hold_at_last_rate(place, agreement, now=now)


def hold_at_last_rate(place: Participation, agreement: Agreement, *, now: datetime) -> None:
    """Hold room for a changed package, also in a week without a rate: signing values it anew."""
    last = next((rate for rate in latest_rates() if rate.currency == EURO), None)
    for scheme, amount in worth_by_scheme(agreement, place).items():
        value = AidValue.at_rate(amount, KRONER, last or euro_rate(today(now=now)))
        ledger.hold_aid(
            place.organisation, scheme, value, about=place, needs_history=False, now=now
        )


def note_desk(desk: PlaceUse, months: int, *, actor: Actor, now: datetime) -> None:
    """Note for how many months a company has had a desk: they draw on those of its place."""
    if not desk.lines:
        raise Refused(NONE_OF[desk.kind])
    place = desk.participation
    lock(place)
    if place.desk_months == months:
        return
    place.desk_months = months
    texts = in_both(Sentence(SO_MANY[desk.kind], {"number": months}))
    about = audit.AuditContext(
        organisation_id=place.organisation_id, details=audit.in_both("part", texts)
    )
    audit.record(CohortAction.DESK_NOTED, place, actor=actor, now=now, about=about)


def grant_more(use: PlaceUse, number: int, *, key: UUID, actor: Actor, now: datetime) -> None:
    """Grant hours, or months at a desk, beyond those that came with a place: aid of its own."""
    if not use.lines:
        raise Refused(NONE_OF[use.kind])
    place, line = use.participation, use.lines[0]
    if unsigned := without_signature(place, now=now):  # it would take the room that is held
        raise Refused(unsigned)
    value = AidValue.of(number * line.each, KRONER, on=today(now=now))
    purpose = in_both(Sentence(SO_MANY[use.kind], {"number": number}))
    scheme = aid_queries.scheme(line.scheme)
    words = AidWords(scheme=scheme, purpose=purpose, key=key, part=use.kind.value)
    ledger.grant_aid(place.organisation, value, words, about=place, actor=actor, now=now)
