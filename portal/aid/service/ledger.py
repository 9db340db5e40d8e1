"""The ledger: aid is offered, granted, declared and taken back, and never exceeds its ceiling.

Whoever writes in it locks the legal basis first, so that grants on it follow one another: two
offers cannot both use the last euro of a company, nor of two that are controlled together.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from typing import Any
from uuid import UUID

from sqlalchemy import delete, select

from portal.aid import mails as letters
from portal.aid.audit_actions import AidAction
from portal.aid.pasted_lines import PastedGrant, WrongLine
from portal.aid.queries import doubles, ledger as queries
from portal.aid.queries.accounts import places_without_aid
from portal.aid.queries.ledger import REGISTER
from portal.aid.rules import working_days_after
from portal.aid.service.ceilings import require_room
from portal.aid.service.valuation import AidValue
from portal.aid.wording import Words, stored_text, text_columns
from portal.core.errors import Mistake, Refused
from portal.core.wording import N_, Bilingual, Money, Sentence
from portal.extensions import db
from portal.models import (
    PORTAL,
    Actor,
    AidEntry,
    AidHold,
    AidKind,
    AidNotice,
    AidScheme,
    Organisation,
    Participation,
    Person,
    Reminder,
    Row,
)
from portal.platform import audit, mail
from portal.platform.audit import AuditContext
from portal.platform.cluster import today
from portal.platform.database import lock_by_name
from portal.platform.language import in_both
from portal.platform.locks import lock
from portal.platform.organisations import people_who_bind

#: The lock under which earlier aid is entered: a grant counts once, whatever basis is named.
EARLIER_AID = "earlier aid"
#: So long before its day people are reminded of the public register.
SOON = timedelta(days=7)
TOGETHER = N_("Counted together with %(companies)s.")
OWN = N_("%(company)s is an organisation of yours. Ask a colleague to enter its aid.")
OTHER_SUM = N_("The grant has changed to %(sum)s. See that the register says so, then save.")
TOO_EARLY = N_("It was granted on %(day)s. Choose that day or a later one.")
HAS_WORTH = Sentence(N_("What this place is worth on this legal basis is entered already."))
SAME_SUM = N_(
    "This sum is on the account already, without a place: “%(purpose)s” of %(day)s. If it is the"
    " same aid, take that line back first. If not, tick the box."
)
SAME_OF_OTHERS = N_(
    "This sum and day are on the account already: “%(purpose)s” from %(grantor)s. If it is the same"
    " aid, there is nothing to add. If not, tick the box."
)
SAME_IN_GROUP = Sentence(
    N_("A company under the same control has this sum and day on its account already. If it is the"
       " same aid, it should stand once, with the company that got it: the cluster’s staff can take"
       " it back and enter it anew. If not, tick the box.")
)  # fmt: skip
SAME = Sentence(
    N_("Just that is entered already: the same sum, for the same thing and day. If it was given"
       " once more, write what is different.")
)  # fmt: skip
SAME_NUMBER = Sentence(
    N_("Just as many were granted today already. Grant another number, or wait until tomorrow.")
)
SAME_BACK = Sentence(
    N_("Just that was taken back today already. If you mean more of it, write what is different.")
)
MORE_THAN_LEFT = Sentence(N_("That is more than is left of this grant."))


@dataclass(frozen=True, kw_only=True)
class AidWords:
    """What a line of the ledger says beside its value: on which basis, what for, who gave it.

    `key` is that of the form that asks for the line: what is sent twice is written once.
    `part` names a part of the row that it is for.
    """

    scheme: AidScheme
    purpose: Words
    grantor: str = ""
    reason: Words = ""
    key: UUID | None = None
    part: str | None = None


def lock_scheme(scheme: AidScheme) -> None:
    """Keep everybody else from granting on a legal basis until this is done."""
    db.session.refresh(scheme, with_for_update=True)


def hold_aid(
    organisation: Organisation,
    scheme: AidScheme,
    value: AidValue,
    *,
    about: Row,
    needs_history: bool = True,
    now: datetime,
) -> AidHold:
    """Hold room for aid that is offered. Raises Refused where it does not fit.

    With `needs_history`, earlier aid must be confirmed now; otherwise when it is granted.
    """
    lock(organisation, shared=True)  # it may have been merged since it was read
    lock_scheme(scheme)
    require_room(organisation, {scheme: value}, about=about, needs_history=needs_history, now=now)
    reservation = AidHold(
        organisation_id=organisation.id, scheme_id=scheme.id, cents=value.cents,
        about_type=about.__tablename__, about_id=about.id,
    )  # fmt: skip
    db.session.add(reservation)
    return reservation


def release_room(about: Row) -> None:
    """Release the room that an offer held."""
    db.session.execute(
        delete(AidHold).where(
            AidHold.about_type == about.__tablename__, AidHold.about_id == about.id
        )
    )


def grant_aid(
    organisation: Organisation,
    value: AidValue,
    words: AidWords,
    *,
    about: Row,
    actor: Actor,
    now: datetime,
) -> AidEntry:
    """Grant aid today; the room that its own offer held is used by it. Raises Refused.

    The line keeps who counted together with the company on that day.
    """
    lock(organisation, shared=True)  # it may have been merged since it was read
    lock_scheme(words.scheme)
    if here := written_under(words.key):
        return here
    organisation = queries.survivor_of(organisation)
    require_new(organisation, value, words, granted_on=today(now=now))
    together = require_room(organisation, {words.scheme: value}, about=about, now=now)
    if others := queries.names_beside(organisation, together):
        beside = Sentence(TOGETHER, {"companies": ", ".join(others)})
        words = replace(words, reason=in_both(beside))
    entry = add_line(
        organisation, value, words, kind=AidKind.GRANTED, granted_on=today(now=now),
        about=about, actor=actor, now=now,
    )  # fmt: skip
    due = working_days_after(today(now=now), words.scheme.register_days)
    db.session.add(AidNotice(entry=entry, register_due_on=due))
    audit_line(AidAction.GRANTED, entry, actor=actor, now=now)
    mail.queue(*letters.grant_letters(entry, people_who_bind(organisation.id, now=now)))
    return entry


def enter_earlier_aid(
    organisation: Organisation,
    value: AidValue,
    words: AidWords,
    *,
    granted_on: date,
    declared: bool,
    about: Row | None = None,
    is_another: bool = False,
    actor: Actor,
    now: datetime,
) -> AidEntry:
    """Enter what was given before today: by us, or by others as the company declares.

    It was given already, so nothing is refused for want of room. With `is_another`, a place or
    aid from others may be worth a sum that is on the account already.
    """
    lock_by_name(EARLIER_AID)
    if isinstance(about, Participation):
        lock(about)
    lock_scheme(words.scheme)
    if here := written_under(words.key):
        return here
    if words.key and isinstance(about, Participation):
        require_no_worth(about, organisation, words.scheme)
        if not (declared or is_another):
            require_not_pasted(organisation, value)
        is_our_aid = value.cents and not declared
        if is_our_aid and not any(left for _entry, left, _amount in queries.grants_about(about)):
            about.aid_settled_at = None  # what was settled was a worth that is gone
    require_new(organisation, value, words, granted_on=granted_on)
    if words.key and declared and not is_another:
        require_not_declared(organisation, value, granted_on=granted_on, now=now)
    if isinstance(about, Participation) and about.organisation.number:
        organisation = about.organisation  # it may have been taken over since
    kind = AidKind.DECLARED if declared else AidKind.EARLIER
    entry = add_line(
        organisation, value, words, kind=kind, granted_on=granted_on, about=about, actor=actor,
        now=now,
    )  # fmt: skip
    action = AidAction.DECLARED if declared else AidAction.ENTERED
    audit_line(action, entry, actor=actor, now=now)
    return entry


def enter_lines(
    grants: Sequence[PastedGrant], scheme: AidScheme, *, actor: Actor, now: datetime
) -> int:
    """Enter the grants of a list, all or none, and return how many.

    What is in the ledger already is left out: a list that grew is pasted again. Raises Refused
    where a grant has no rate.
    """
    lock_by_name(EARLIER_AID)
    lock_scheme(scheme)
    new = queries.not_entered(grants, scheme)
    if twice := doubles.entered_with_place(new):
        raise Mistake("lines", WrongLine(twice[0].line, "place", twice[0].granted_on).reason)
    for each in new:
        if actor.is_own(each.organisation.id):
            raise Mistake("lines", Sentence(OWN, {"company": each.organisation.display_name}))
        enter_earlier_aid(
            each.organisation, AidValue.of(each.amount, each.currency, on=each.granted_on),
            AidWords(scheme=scheme, purpose=each.purpose, grantor=each.grantor),
            granted_on=each.granted_on, declared=bool(each.grantor), actor=actor, now=now,
        )  # fmt: skip
    return len(new)


def list_for_register(entry: AidEntry, *, actor: Actor, now: datetime) -> None:
    """List aid that was entered later for the public register, due as from its own day."""
    lock_scheme(entry.scheme)
    if db.session.scalar(select(AidNotice.id).where(AidNotice.entry_id == entry.id)):
        return
    due = working_days_after(entry.granted_on, entry.scheme.register_days)
    db.session.add(AidNotice(entry=entry, register_due_on=due))
    audit_line(AidAction.LISTED, entry, actor=actor, now=now)


def note_registered(
    notice: AidNotice,
    day: date,
    *,
    reference: str,
    keep_sum: bool = False,
    seen_cents: str | None = None,
    actor: Actor,
    now: datetime,
) -> None:
    """Note that a grant is in the public register. Raises Mistake for a day before the grant.

    With `keep_sum` the register is taken to say the sum that was noted before.
    """
    if day < notice.entry.granted_on:
        raise Mistake("registered_on", Sentence(TOO_EARLY, {"day": notice.entry.granted_on}))
    lock_scheme(notice.entry.scheme)
    left = notice.entry.cents - queries.taken_back(notice.entry)
    if seen_cents and seen_cents != str(left):
        raise Mistake("seen_cents", Sentence(OTHER_SUM, {"sum": Money(left, "EUR")}))
    notice.registered_on, notice.register_reference = day, reference
    notice.registered_by_id = actor.id
    if notice.registered_cents is None or not keep_sum:
        notice.registered_cents = left
    audit_line(AidAction.REGISTERED, notice.entry, actor=actor, now=now)


def note_not_registered(notice: AidNotice, *, actor: Actor, now: datetime) -> None:
    """Take back that a grant is in the public register: it is due there still."""
    notice.registered_on = notice.registered_by_id = notice.registered_cents = None
    notice.register_reference = ""
    entry = notice.entry
    if queries.taken_back(entry):  # the time for a correction goes with what was to be corrected
        first = working_days_after(entry.granted_on, entry.scheme.register_days)
        notice.register_due_on = min(notice.register_due_on, first)
    audit_line(AidAction.NOT_REGISTERED, notice.entry, actor=actor, now=now)


def remind_of_register(*, now: datetime) -> None:
    """Write once of what to register or correct there within a week, to those who may note it.

    The letter also counts what they were told of before, and that still waits.
    """
    until = today(now=now + SOON)
    due = set(queries.notices_to_remind(until))
    if not due:
        return
    by_reader: dict[Person, list[AidNotice]] = {}
    for notice in due.union(db.session.scalars(queries.select_notices_due(until))):
        company = queries.organisation_of(notice.entry)
        outsiders = queries.programme_team(outside=company.id, now=now)
        for person in outsiders or queries.programme_team(now=now):
            by_reader.setdefault(person, []).append(notice)
    for person, theirs in by_reader.items():
        if due.isdisjoint(theirs):
            continue
        first = min(notice.register_due_on for notice in theirs)
        wrong = sum(notice.registered_on is not None for notice in theirs)
        mail.queue(*letters.to_register([person], len(theirs), first, corrections=wrong))
    for notice in due:
        db.session.add(Reminder(subject_id=notice.id, rule=REGISTER, sent_at=now))


def ask_for_correction(entry: AidEntry, left: int, *, now: datetime) -> None:
    """Say by when a grant is corrected in the public register, where all that was left stood."""
    notice = db.session.scalar(select(AidNotice).where(AidNotice.entry_id == entry.id))
    if notice and notice.registered_cents == left:
        notice.register_due_on = working_days_after(today(now=now), entry.scheme.register_days)
        reminded = (Reminder.subject_id == notice.id, Reminder.rule == REGISTER)
        db.session.execute(delete(Reminder).where(*reminded))


def take_back(
    entry: AidEntry,
    cents: int,
    *,
    amount: int | None = None,
    reason: Words,
    key: UUID | None = None,
    actor: Actor,
    now: datetime,
) -> AidEntry:
    """Take back a part of a grant, or all of it: a line of its own, from the day of the grant.

    `amount` is the same in the grant's own currency, where somebody knows it exactly.
    """
    lock_scheme(entry.scheme)
    if here := written_under(key):
        return here
    if key and queries.is_taken_back(entry, cents, reason, on=today(now=now)):
        raise Mistake("reason", SAME_BACK)
    left, amount_left = queries.left_over(entry)
    if not 0 < cents <= left:
        raise Refused(MORE_THAN_LEFT)
    if amount is None and cents == left:  # worked back from cents, the rest would be some øre off
        amount = amount_left
    back = AidEntry(
        id=key, organisation_id=entry.organisation_id, scheme_id=entry.scheme_id,
        kind=AidKind.REVERSED, granted_on=entry.granted_on, cents=-cents,
        amount=-(amount or round(entry.amount * cents / entry.cents)),
        currency=entry.currency, rate_millionths=entry.rate_millionths, rate_on=entry.rate_on,
        rate_source=entry.rate_source, grantor=entry.grantor,
        **text_columns("purpose", stored_text(entry, "purpose")), **text_columns("reason", reason),
        about_type=entry.about_type, about_id=entry.about_id, about_part=entry.about_part,
        reverses_id=entry.id, entered_by_id=None if actor is PORTAL else actor.id, created_at=now,
    )  # fmt: skip
    db.session.add(back)
    audit_line(AidAction.TAKEN_BACK, back, actor=actor, now=now)
    ask_for_correction(entry, left, now=now)
    signed_for = entry.kind is AidKind.EARLIER and entry.about_id  # with a place in a cohort
    if entry.kind is AidKind.GRANTED or signed_for:
        whose = entry.organisation.merged_into_id or entry.organisation_id
        people = people_who_bind(whose, now=now)
        mail.queue(*letters.taken_back(entry, back, left - cents, people=people))
    return back


def cents_of(entry: AidEntry, amount: int) -> int:
    """Return what a part of a grant counts for, given in its currency. Raises Mistake."""
    lock_scheme(entry.scheme)
    cents, left = queries.left_over(entry)
    if amount > left:
        raise Mistake("amount", MORE_THAN_LEFT)
    if amount == left:
        return cents
    return min(max(round(entry.cents * amount / entry.amount), 1), cents)


def written_under(key: UUID | None) -> AidEntry | None:
    """Return the entry already written under a form's key, if any."""
    return db.session.get(AidEntry, key) if key else None


def require_no_worth(
    place: Participation, organisation: Organisation, scheme: AidScheme | None = None
) -> None:
    """Refuse a place whose worth is in the ledger by now."""
    if place not in places_without_aid(organisation, scheme):
        raise Mistake("place", HAS_WORTH)


def require_not_pasted(organisation: Organisation, value: AidValue) -> None:
    """Refuse the worth of a place that may have come with a pasted list already."""
    if same := doubles.entered_without_place(organisation.id, value.amount, value.currency):
        values = {"purpose": same.purpose, "day": same.granted_on}
        raise Mistake("amount", Sentence(SAME_SUM, values))


def require_not_declared(
    organisation: Organisation, value: AidValue, *, granted_on: date, now: datetime
) -> None:
    """Refuse aid from others that may be entered already: staff and company word it differently."""
    same = doubles.declared_already(organisation.id, value.amount, value.currency, on=granted_on)
    if same:
        values = {"purpose": same.purpose, "grantor": same.grantor}
        raise Mistake("amount", Sentence(SAME_OF_OTHERS, values))
    # A company is asked to list the aid of its group, too.
    group = doubles.declared_in_group(queries.counted_with(organisation.id, on=today(now=now)))
    listed = {(row.granted_on, row.amount, row.currency) for row in group}
    if (granted_on, value.amount, value.currency) in listed:
        raise Mistake("amount", SAME_IN_GROUP)


def require_new(
    organisation: Organisation, value: AidValue, words: AidWords, *, granted_on: date
) -> None:
    """Refuse a duplicate of an entry that is in the ledger."""
    purpose = text_columns("purpose", words.purpose)["purpose"]
    line = organisation.id, granted_on, value.amount, value.currency, purpose, words.grantor
    if words.key and line in queries.earlier_grant_keys(words.scheme, {organisation.id}):
        raise Mistake("number", SAME_NUMBER) if words.part else Mistake("purpose", SAME)


def add_line(
    organisation: Organisation,
    value: AidValue,
    words: AidWords,
    *,
    kind: AidKind,
    granted_on: date,
    about: Row | None = None,
    actor: Actor,
    now: datetime,
) -> AidEntry:
    """Add a line to the ledger."""
    entry = AidEntry(
        id=words.key, organisation=organisation, scheme=words.scheme, kind=kind,
        granted_on=granted_on, cents=value.cents, amount=value.amount, currency=value.currency,
        rate_millionths=value.rate.millionths, rate_on=value.rate.quoted_on,
        rate_source=value.rate.source, grantor=words.grantor,
        **text_columns("purpose", words.purpose), **text_columns("reason", words.reason),
        about_type=about.__tablename__ if about is not None else "",
        about_id=about.id if about is not None else None, about_part=words.part, created_at=now,
        entered_by_id=None if actor is PORTAL else actor.id,
    )  # fmt: skip
    db.session.add(entry)
    return entry


def audit_line(action: AidAction, entry: AidEntry, *, actor: Actor, now: datetime) -> None:
    """Record in the organisation's timeline what was written."""
    db.session.flush()  # a new one has its organisation's id only then
    own_words = stored_text(entry, "reason")
    if isinstance(own_words, Bilingual):
        context: dict[str, Any] = {"details": audit.in_both("part", own_words)}
    else:
        context = {"note": own_words}
    about = AuditContext(organisation_id=entry.organisation_id, **context)
    audit.record(action, entry, actor=actor, now=now, about=about)
