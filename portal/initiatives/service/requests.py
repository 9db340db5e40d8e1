"""Requests for help: asked, answered by their day, delivered and rated."""

from datetime import date, datetime
from uuid import UUID

from sqlalchemy import select

from portal.aid.queries.ledger import counted_with, without_history
from portal.aid.rules import working_days_after
from portal.aid.service.ledger import NO_RATE
from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.wording import N_, Bilingual, Sentence
from portal.core.workflow import Step
from portal.extensions import db
from portal.initiatives import mails as letters
from portal.initiatives import policy, rules
from portal.initiatives.audit_actions import HelpAction
from portal.initiatives.queries import catalogue as catalogue_queries
from portal.initiatives.queries import requests as queries
from portal.initiatives.queries.requests import RequestedHelp
from portal.initiatives.service import aid
from portal.initiatives.workflow import HELP
from portal.models import (
    Actor,
    CatalogueItem,
    HelpMessage,
    HelpRequest,
    HelpState,
    Organisation,
)
from portal.platform import audit, mail, signals
from portal.platform.locks import lock
from portal.platform.moments import today
from portal.platform.organisations import people_who_bind
from portal.platform.signals import GivenHelp

ANSWERED = Sentence(N_("This request waits for no answer now."))
NOT_YET = Sentence(N_("Note it when it was delivered."))
TOO_EARLY = N_("This was agreed later, on %(day)s.")
MORE_THAN_AGREED = N_("No more than %(agreed)s was agreed. For more, the company asks again.")
TOO_LATE = Sentence(
    N_("This can be put right for 30 days, as long as the company has not said how it was.")
)
NOT_DELIVERED = Sentence(N_("You can say how it was once you have it."))


def ask(
    item: CatalogueItem,
    organisation: Organisation,
    wish: RequestedHelp,
    *,
    key: UUID,
    actor: Actor,
    now: datetime,
) -> HelpRequest:
    """Ask for something under a key; what is sent twice is asked once.

    That is what comes under the same key, or from the same person with the same words.
    """
    if not (policy.asks(actor, item) and actor.belongs_to(organisation.id)):
        raise NotAllowed
    held = select(Organisation.id).where(Organisation.id == organisation.id)
    db.session.execute(held.with_for_update(key_share=True))
    here = db.session.get(HelpRequest, key)
    if here := here or queries.same_request(item, organisation, wish, actor=actor, now=now):
        return here
    tier_id = catalogue_queries.tier_of(organisation.id, now=now)
    if reason := rules.missing_right(item, tier_id, company=organisation.display_name):
        raise Refused(reason)
    day = today(now=now)
    asked = HelpRequest(
        id=key, item=item, organisation=organisation, asked_by_id=actor.id, asked_on=day,
        due_on=working_days_after(day, item.answer_days), quantity=wish.quantity, wish=wish.text,
        binding=actor.represents(organisation.id), price_ore=item.price_ore, created_at=now,
    )  # fmt: skip
    db.session.add(asked)
    record(HelpAction.ASKED, asked, actor=actor, now=now)
    mail.queue(*letters.asked(asked, queries.people_who_answer(asked, now=now)))
    return asked


def lock_unanswered(asked: HelpRequest) -> None:
    """Lock a request for its answer. Of two who answer at once, the second is a Mistake."""
    lock(asked)
    if asked.state is not HelpState.ASKED:
        raise Mistake("answer", ANSWERED)


def agree(
    asked: HelpRequest, quantity: int, *, text: str = "", actor: Actor, now: datetime
) -> None:
    """Say yes to so many. Where it costs or is aid, somebody who binds the company takes it first.

    Whoever promises something of which there are so many in a year locks it before they count.
    """
    lock(asked.item)
    lock_unanswered(asked)
    day = today(now=now)
    promised = catalogue_queries.promised(asked.item, year=day.year)
    if reason := rules.too_many(asked.item, quantity, promised=promised):
        raise Mistake("quantity", reason)
    offers = rules.needs_signature(asked, quantity)
    with db.session.no_autoflush:  # the row is whole again only when all is written
        step = HELP.make("offer" if offers else "agree", asked, actor=actor, now=now)
        asked.agreed, asked.agreed_on = quantity, day
        asked.aid_ore = rules.aid_of(asked, quantity)
    db.session.flush()
    promise_aid(asked, offers=offers, actor=actor, now=now)
    write(asked, text, actor=actor, now=now)
    deed = HelpAction.OFFERED if offers else HelpAction.AGREED
    record(deed, asked, step, actor=actor, now=now)
    granted = letters.AGREED if quantity >= asked.quantity else letters.AGREED_IN_PART
    words = letters.OFFERED if offers else granted
    tell_company(asked, words, text=text, binding=offers, now=now)


def promise_aid(asked: HelpRequest, *, offers: bool, actor: Actor, now: datetime) -> None:
    """Hold room for the aid that is offered, or grant it; what does not fit is a Mistake."""
    try:
        if offers:
            aid.hold(asked, now=now)
        else:
            aid.grant(asked, actor=actor, now=now)
    except Refused as refusal:
        unknown = without_history(counted_with(asked.organisation_id, on=today(now=now)))
        about_many = not unknown and refusal.reason.text != NO_RATE
        raise Mistake("quantity" if about_many else "answer", refusal.reason) from refusal


def take(asked: HelpRequest, *, actor: Actor, now: datetime) -> None:
    """Take what was offered, for the company."""
    lock(asked)
    step = HELP.make("take", asked, actor=actor, now=now)
    aid.grant(asked, actor=actor, now=now)
    record(HelpAction.TAKEN, asked, step, actor=actor, now=now)
    people = queries.people_who_answer(asked, now=now)
    mail.queue(*letters.to_team(asked, letters.TAKEN, people))


def question(asked: HelpRequest, text: str, *, actor: Actor, now: datetime) -> None:
    """Ask the company something before there is an answer."""
    lock_unanswered(asked)
    step = HELP.make("question", asked, actor=actor, now=now)
    write(asked, text, actor=actor, now=now)
    record(HelpAction.QUESTIONED, asked, step, actor=actor, now=now)
    tell_company(asked, letters.QUESTIONED, text=text, now=now)


def reply(asked: HelpRequest, text: str, *, actor: Actor, now: datetime) -> None:
    """Answer the question. The days until an answer begin anew."""
    lock(asked)
    step = HELP.make("reply", asked, actor=actor, now=now)
    asked.due_on = working_days_after(today(now=now), asked.item.answer_days)
    write(asked, text, from_us=False, actor=actor, now=now)
    record(HelpAction.REPLIED, asked, step, actor=actor, now=now)
    people = queries.people_who_answer(asked, now=now)
    mail.queue(*letters.to_team(asked, letters.REPLIED, people, text=text))


def decline(asked: HelpRequest, reason: str, *, actor: Actor, now: datetime) -> None:
    """Say no, and why."""
    lock_unanswered(asked)
    step = close(asked, "decline", reason=reason, actor=actor, now=now)
    record(HelpAction.DECLINED, asked, step, actor=actor, now=now)
    tell_company(asked, letters.DECLINED, text=reason, now=now)


def call_off(asked: HelpRequest, reason: str, *, actor: Actor, now: datetime) -> None:
    """Say that something comes to nothing that was promised or asked about."""
    step = close(asked, "call_off", reason=reason, actor=actor, now=now)
    record(HelpAction.CALLED_OFF, asked, step, actor=actor, now=now)
    tell_company(asked, letters.CALLED_OFF, text=reason, now=now)


def withdraw(asked: HelpRequest, *, actor: Actor, now: datetime) -> None:
    """Let a company need nothing any more."""
    step = close(asked, "withdraw", reason="", actor=actor, now=now)
    record(HelpAction.WITHDRAWN, asked, step, actor=actor, now=now)
    people = queries.people_who_answer(asked, now=now)
    mail.queue(*letters.to_team(asked, letters.WITHDRAWN, people))


def close(asked: HelpRequest, move: str, *, reason: str, actor: Actor, now: datetime) -> Step:
    """End a request that brings nothing; what was held or granted for it is free again."""
    lock(asked)
    with db.session.no_autoflush:  # the row is whole again only when all is written
        step = HELP.make(move, asked, actor=actor, now=now)
        asked.reason = reason
    db.session.flush()
    aid.take_back(asked, asked.agreed or 0, actor=actor, now=now)
    asked.aid_ore = 0
    return step


def deliver(
    asked: HelpRequest, quantity: int, *, delivered_on: date, actor: Actor, now: datetime
) -> None:
    """Note how much a company got and when: it counts as a benefit where its membership has one."""
    lock(asked)
    require_possible(asked, quantity, delivered_on, now=now)
    with db.session.no_autoflush:  # the row is whole again only when all is written
        step = HELP.make("deliver", asked, actor=actor, now=now)
        asked.aid_ore = rules.aid_of_part(asked, quantity)
        asked.delivered, asked.delivered_on = quantity, delivered_on
    db.session.flush()
    aid.take_back(asked, (asked.agreed or 0) - quantity, actor=actor, now=now)
    count_as_benefit(asked, quantity, delivered_on, actor=actor, now=now)
    record(HelpAction.DELIVERED, asked, step, actor=actor, now=now)
    tell_company(asked, letters.DELIVERED, now=now)


def correct(
    asked: HelpRequest, quantity: int, *, delivered_on: date, actor: Actor, now: datetime
) -> None:
    """Put right how much a company got, or that it got nothing yet; aid and benefit follow."""
    if not policy.answers(actor, asked):
        raise NotAllowed
    lock(asked)
    first, last = queries.noted_between(asked)
    if not rules.can_be_corrected(asked, first, now=now):
        raise Refused(TOO_LATE)
    if quantity == 0:
        still_deliver(asked, corrects=last, actor=actor, now=now)
        return
    require_possible(asked, quantity, delivered_on, now=now)
    more = quantity - (asked.delivered or 0)
    asked.aid_ore = rules.aid_of_part(asked, quantity)
    asked.delivered, asked.delivered_on = quantity, delivered_on
    if more > 0:
        grant_again(asked, more, actor=actor, now=now)
    else:
        aid.take_back(asked, -more, actor=actor, now=now)
    count_as_benefit(asked, quantity, delivered_on, corrects=last, actor=actor, now=now)
    record(HelpAction.CORRECTED, asked, actor=actor, now=now)


def still_deliver(
    asked: HelpRequest, *, corrects: datetime | None, actor: Actor, now: datetime
) -> None:
    """Let a company still get what was noted as delivered by mistake."""
    day, unused = asked.delivered_on, (asked.agreed or 0) - (asked.delivered or 0)
    with db.session.no_autoflush:  # the row is whole again only when all is written
        step = HELP.make("still_deliver", asked, actor=actor, now=now)
        asked.aid_ore = rules.aid_of_part(asked, asked.agreed or 0)
        asked.delivered = asked.delivered_on = None
    db.session.flush()
    if unused:
        grant_again(asked, unused, actor=actor, now=now)
    count_as_benefit(asked, 0, day, corrects=corrects, actor=actor, now=now)
    record(HelpAction.CORRECTED, asked, step, actor=actor, now=now)


def grant_again(asked: HelpRequest, more: int, *, actor: Actor, now: datetime) -> None:
    """Grant the aid of so many that were given up before; what does not fit is a Mistake."""
    try:
        aid.grant_again(asked, more, actor=actor, now=now)
    except Refused as refusal:
        raise Mistake("quantity", refusal.reason) from refusal


def require_possible(asked: HelpRequest, quantity: int, day: date, *, now: datetime) -> None:
    """Refuse more than was agreed, and a day on which it cannot have been delivered."""
    if asked.agreed is not None and quantity > asked.agreed:
        raise Mistake("quantity", Sentence(MORE_THAN_AGREED, {"agreed": asked.agreed}))
    if day > today(now=now):
        raise Mistake("delivered_on", NOT_YET)
    if asked.agreed_on and day < asked.agreed_on:
        raise Mistake("delivered_on", Sentence(TOO_EARLY, {"day": asked.agreed_on}))


def count_as_benefit(
    asked: HelpRequest,
    quantity: int,
    day: date | None,
    *,
    corrects: datetime | None = None,
    actor: Actor,
    now: datetime,
) -> None:
    """Tell those who keep the benefits of memberships what a company got."""
    if asked.item.benefit_key and day:
        name = aid.name_for(asked)
        given = GivenHelp(
            organisation_id=asked.organisation_id, benefit_key=asked.item.benefit_key,
            quantity=quantity, given_on=day, what=Bilingual(name, name), corrects=corrects,
        )  # fmt: skip
        signals.send(signals.HELP_GIVEN, given, actor=actor, now=now)


def rate(asked: HelpRequest, rating: int, *, actor: Actor, now: datetime) -> None:
    """Say how good it was, from one to five. It can be said anew."""
    if not policy.speaks(actor, asked):
        raise NotAllowed
    lock(asked)
    if asked.state is not HelpState.DELIVERED:
        raise Refused(NOT_DELIVERED)
    asked.rating = rating
    record(HelpAction.RATED, asked, actor=actor, now=now)


def write(
    asked: HelpRequest, text: str, *, from_us: bool = True, actor: Actor, now: datetime
) -> None:
    """Keep what one side wrote to the other, if it wrote anything."""
    if text:
        db.session.add(
            HelpMessage(
                request=asked, author_id=actor.id, from_us=from_us, text=text, created_at=now
            )
        )


def tell_company(
    asked: HelpRequest,
    words: letters.LetterWords,
    *,
    text: str = "",
    binding: bool = False,
    now: datetime,
) -> None:
    """Write to whoever asked; what has to be taken also to those who bind the company."""
    people = {person.id: person for person in queries.people_who_asked(asked, now=now)}
    if binding:
        binders = people_who_bind(asked.organisation_id, now=now)
        people |= {person.id: person for person in binders}
    mail.queue(*letters.to_company(asked, words, people.values(), text=text))


def record(
    deed: HelpAction,
    asked: HelpRequest,
    step: Step | None = None,
    *,
    actor: Actor,
    now: datetime,
) -> None:
    """Record what became of a request, in the timeline of the company as well."""
    about = audit.About(organisation_id=asked.organisation_id, step=step, note=asked.reason)
    audit.record(deed, asked, actor=actor, now=now, about=about)
