"""Requests for help: asked, answered by their day, delivered and rated."""

from datetime import date, datetime
from uuid import UUID

from sqlalchemy import select

from portal.aid.queries.ledger import counted_with, without_history
from portal.aid.rules import working_days_after
from portal.aid.service.valuation import NO_RATE
from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.wording import N_, Bilingual, Sentence
from portal.core.workflow import Step
from portal.extensions import db
from portal.initiatives import mails as letters, policy, rules
from portal.initiatives.audit_actions import HelpAction
from portal.initiatives.queries import catalogue as catalogue_queries, requests as queries
from portal.initiatives.queries.requests import RequestedHelp
from portal.initiatives.service import aid
from portal.initiatives.workflow import HELP
from portal.models import (
    Actor,
    CatalogueItem,
    HelpMessage,
    HelpRequest,
    HelpState,
    InitiativeState,
    Organisation,
)
from portal.platform import audit, mail, signals
from portal.platform.cluster import today
from portal.platform.locks import lock
from portal.platform.organisations import people_who_bind, require_unmerged
from portal.platform.signals import GivenHelp
from portal.platform.versions import require_version

ANSWERED = Sentence(N_("This request waits for no answer now."))
NO_QUESTION = Sentence(N_("No question is open any more: it was answered or taken back."))
ASKED_ANEW = Sentence(N_("Another question was asked meanwhile. Go back and read it first."))
AGREED_MEANWHILE = Sentence(
    N_("The request has changed, and is agreed. Go back and read it first.")
)
READ_LAST_QUESTION = Sentence(
    N_("The request has changed since you opened this page. Read the last question, then send.")
)
MOVED_ON = Sentence(
    N_("The request has changed since you opened this page. Read it once more, then send.")
)
CHANGED = Sentence(
    N_("The offer was changed since you opened this page. Read it once more, then ask.")
)
NOT_YET = Sentence(N_("Note it when it was delivered."))
TOO_EARLY = N_("This was agreed later, on %(day)s.")
MORE_THAN_AGREED = N_("No more than %(agreed)s was agreed. For more, the company asks again.")
YEAR_USED_UP = N_("There is not so much left for %(year)s, when it was agreed: only %(left)s.")
TOO_LATE = Sentence(
    N_("This can be put right for 30 days, as long as the company has not said how it was.")
)
HAS_ENDED = Sentence(
    N_("The initiative has ended, so it has nothing more to deliver. The programme team can"
       " let it go on first.")
)  # fmt: skip
NOTED_ANEW = Sentence(
    N_("What is noted below was changed since you opened this page. Read it, then answer.")
)
NOT_DELIVERED = Sentence(N_("You can say how it was once you have it."))


def make_request(
    item: CatalogueItem,
    organisation: Organisation,
    requested: RequestedHelp,
    *,
    key: UUID,
    actor: Actor,
    now: datetime,
) -> HelpRequest:
    """Ask for something under a key; what is sent twice is asked once.

    That is what comes under the same key, or from the same person with the same words.
    """
    if not (policy.requests_help(actor, item) and actor.belongs_to(organisation.id)):
        raise NotAllowed
    company_row = select(Organisation.id).where(Organisation.id == organisation.id)
    db.session.execute(company_row.with_for_update(key_share=True))
    require_unmerged(organisation.id)
    here = db.session.get(HelpRequest, key)
    if here := here or queries.same_request(item, organisation, requested, actor=actor, now=now):
        return here
    if requested.seen_version not in {None, item.version}:
        raise Mistake("seen_version", CHANGED)
    tier_id = catalogue_queries.tier_of(organisation.id, now=now)
    if reason := rules.missing_right(item, tier_id, company=organisation.display_name):
        raise Mistake("organisation_id", reason) if len(actor.standings) > 1 else Refused(reason)
    day = today(now=now)
    request = HelpRequest(
        id=key, item=item, organisation=organisation, asked_by_id=actor.id, asked_on=day,
        due_on=working_days_after(day, item.answer_days), quantity=requested.quantity,
        wish=requested.text, binding=actor.represents(organisation.id),
        declared=item.scheme_id is not None, price_ore=item.price_ore, vat_code=item.vat_code,
        created_at=now,
    )  # fmt: skip
    db.session.add(request)
    audit_request(HelpAction.ASKED, request, actor=actor, now=now)
    mail.queue(*letters.request_letters(request, queries.people_who_answer(request, now=now)))
    return request


def lock_unanswered(request: HelpRequest, version: int | None) -> None:
    """Lock a request for its answer. Of two who answer at once, the second is a Mistake."""
    lock(request)
    if request.state is not HelpState.ASKED:
        raise Mistake("answer", ANSWERED)
    require_seen(request, version)


def require_seen(request: HelpRequest, version: int | None) -> None:
    """Refuse a page that was opened before the last step of a locked request."""
    if version not in {None, request.version}:
        raise Mistake("seen_version", MOVED_ON)


def agree_to_request(
    request: HelpRequest, quantity: int, *, text: str = "", version: int | None = None,
    actor: Actor, now: datetime,
) -> None:  # fmt: skip
    """Say yes to so many. Where it costs or is aid, somebody who binds the company takes it first.

    Whoever promises something of which there are so many in a year locks it before they count.
    """
    lock(request.item)
    lock_unanswered(request, version)
    require_membership(request, now=now)
    day = today(now=now)
    require_enough_left(request, quantity, year=day.year)
    offers = rules.needs_signature(request, quantity)
    with db.session.no_autoflush:  # constraints hold only once all is set
        step = HELP.make("offer" if offers else "agree", request, actor=actor, now=now)
        request.agreed, request.agreed_on = quantity, day
        request.aid_ore = rules.aid_of(request, quantity)
    db.session.flush()
    promise_aid(request, offers=offers, actor=actor, now=now)
    add_message(request, text, actor=actor, now=now)
    action = HelpAction.OFFERED if offers else HelpAction.AGREED
    audit_request(action, request, step, actor=actor, now=now)
    words = letters.OFFERED if offers else letters.words_of_yes(request)
    notify_company(request, words, text=text, binding=offers, now=now)


def require_membership(request: HelpRequest, *, now: datetime) -> None:
    """Refuse a yes to a company that no longer has the membership that it takes."""
    if reason := missing_membership(request, now=now):
        raise Mistake("answer", reason)


def missing_membership(request: HelpRequest, *, now: datetime) -> Sentence | None:
    """Say that the company no longer has the membership that its request takes, if so."""
    tier_id = catalogue_queries.tier_of(request.organisation_id, now=now)
    company = request.organisation.display_name
    return rules.missing_membership(request.item, tier_id, company=company)


def require_enough_left(request: HelpRequest, quantity: int, *, year: int) -> None:
    """Refuse more of a locked item than other requests have left of it in a year."""
    others = catalogue_queries.count_promised(request.item, year=year)
    if reason := rules.too_many(request.item, quantity, promised=others):
        raise Mistake("quantity", reason)


def promise_aid(request: HelpRequest, *, offers: bool, actor: Actor, now: datetime) -> None:
    """Hold room for the aid that is offered, or grant it; what does not fit is a Mistake."""
    try:
        if offers:
            aid.hold_help_aid(request, now=now)
        else:
            aid.grant_agreed_aid(request, actor=actor, now=now)
    except Refused as refusal:
        unknown = without_history(counted_with(request.organisation_id, on=today(now=now)))
        about_many = not unknown and refusal.reason.text != NO_RATE
        raise Mistake("quantity" if about_many else "answer", refusal.reason) from refusal


def accept_offer(request: HelpRequest, *, actor: Actor, now: datetime) -> None:
    """Take what was offered, for the company; with aid, it has declared by then."""
    lock(request)
    if request.state is HelpState.OFFERED and (reason := missing_membership(request, now=now)):
        raise Refused(reason)
    step = HELP.make("take", request, actor=actor, now=now)
    request.declared = request.declared or request.aid_ore > 0
    aid.grant_agreed_aid(request, actor=actor, now=now)
    audit_request(HelpAction.TAKEN, request, step, actor=actor, now=now)
    people = queries.people_who_work_on(request, now=now)
    mail.queue(*letters.to_team(request, letters.TAKEN, people))
    notify_company(request, letters.words_of_yes(request), but=actor.id, now=now)


def ask_company(
    request: HelpRequest, text: str, *, version: int | None = None, actor: Actor, now: datetime
) -> None:
    """Ask the company something before there is an answer."""
    lock_unanswered(request, version)
    step = HELP.make("question", request, actor=actor, now=now)
    add_message(request, text, actor=actor, now=now)
    audit_request(HelpAction.QUESTIONED, request, step, actor=actor, now=now)
    notify_company(request, letters.QUESTIONED, text=text, now=now)


def answer_question(
    request: HelpRequest, text: str, *, version: int | None = None, actor: Actor, now: datetime
) -> None:
    """Answer the question, unless another was asked since that `version` was read."""
    if is_asked_anew(request, version):
        raise Mistake("seen_version", READ_LAST_QUESTION)
    step = end_question(request, "reply", actor=actor, now=now)
    add_message(request, text, from_us=False, actor=actor, now=now)
    audit_request(HelpAction.REPLIED, request, step, actor=actor, now=now)
    people = queries.people_who_answer(request, now=now)
    mail.queue(*letters.to_team(request, letters.REPLIED, people, text=text))


def drop_question(
    request: HelpRequest, *, version: int | None = None, actor: Actor, now: datetime
) -> None:
    """Take back a question that was settled in another way."""
    if is_asked_anew(request, version):
        raise Refused(ASKED_ANEW)
    step = end_question(request, "drop_question", actor=actor, now=now)
    audit_request(HelpAction.QUESTION_DROPPED, request, step, actor=actor, now=now)


def is_asked_anew(request: HelpRequest, version: int | None) -> bool:
    """Lock a request, and tell whether its open question may be another than the one read."""
    lock(request)
    return request.state is HelpState.QUESTIONED and version not in {None, request.version}


def end_question(request: HelpRequest, move: str, *, actor: Actor, now: datetime) -> Step:
    """Let a request wait for its answer again; the days until then begin anew."""
    lock(request)
    if request.state is HelpState.ASKED:  # "waiting for an answer" would read as the question's
        raise Refused(NO_QUESTION)
    step = HELP.make(move, request, actor=actor, now=now)
    request.due_on = working_days_after(today(now=now), request.item.answer_days)
    return step


def decline_request(
    request: HelpRequest, reason: str, *, version: int | None = None, actor: Actor, now: datetime
) -> None:
    """Say no, and why."""
    lock_unanswered(request, version)
    step = close_request(request, "decline", reason=reason, actor=actor, now=now)
    audit_request(HelpAction.DECLINED, request, step, actor=actor, now=now)
    notify_company(request, letters.DECLINED, text=reason, now=now)


def call_off(
    request: HelpRequest, reason: str, *, version: int | None = None, actor: Actor, now: datetime
) -> None:
    """Call off a request that was promised or questioned, and say why."""
    lock(request)
    if HELP.offers("call_off", request, actor=actor):  # else the workflow says why not
        require_seen(request, version)
    binding = request.state is HelpState.OFFERED or rules.was_offered(request)
    step = close_request(request, "call_off", reason=reason, actor=actor, now=now)
    audit_request(HelpAction.CALLED_OFF, request, step, actor=actor, now=now)
    notify_company(request, letters.CALLED_OFF, text=reason, binding=binding, now=now)


def withdraw_request(
    request: HelpRequest, *, version: int | None = None, actor: Actor, now: datetime
) -> None:
    """Withdraw a request for the company; an agreed one only from a page that showed it so."""
    lock(request)
    if request.state is HelpState.AGREED and version not in {None, request.version}:
        raise Refused(AGREED_MEANWHILE)
    people = queries.people_who_work_on(request, now=now)
    binding = request.state is HelpState.OFFERED or rules.was_offered(request)
    step = close_request(request, "withdraw", reason="", actor=actor, now=now)
    audit_request(HelpAction.WITHDRAWN, request, step, actor=actor, now=now)
    mail.queue(*letters.to_team(request, letters.WITHDRAWN, people))
    notify_company(request, letters.WITHDRAWN_BY_COLLEAGUE, binding=binding, but=actor.id, now=now)


def close_request(
    request: HelpRequest, move: str, *, reason: str, actor: Actor, now: datetime
) -> Step:
    """End a request that brings nothing; what was held or granted for it is free again."""
    lock(request)
    with db.session.no_autoflush:  # constraints hold only once all is set
        step = HELP.make(move, request, actor=actor, now=now)
        request.reason, request.aid_ore = reason, 0
    db.session.flush()  # once: PostgreSQL locks the item of a request that is updated again
    aid.take_back(request, request.agreed or 0, actor=actor, now=now)
    return step


def note_delivery(
    request: HelpRequest, quantity: int, *, delivered_on: date, actor: Actor, now: datetime
) -> None:
    """Note how much a company got and when: it counts as a benefit where its membership has one."""
    lock(request)
    require_possible(request, quantity, delivered_on, now=now)
    with db.session.no_autoflush:  # constraints hold only once all is set
        step = HELP.make("deliver", request, actor=actor, now=now)
        request.aid_ore = rules.aid_of_part(request, quantity)
        request.delivered, request.delivered_on = quantity, delivered_on
    db.session.flush()
    aid.take_back(request, (request.agreed or 0) - quantity, actor=actor, now=now)
    count_as_benefit(request, quantity, delivered_on, actor=actor, now=now)
    audit_request(HelpAction.DELIVERED, request, step, actor=actor, now=now)
    notify_company(request, letters.DELIVERED, now=now)


def correct_delivery(
    request: HelpRequest, quantity: int, *, delivered_on: date, version: int | None = None,
    actor: Actor, now: datetime,
) -> None:  # fmt: skip
    """Put right how much a company got, or that it got nothing yet; aid and benefit follow."""
    if not policy.answers_request(actor, request):
        raise NotAllowed
    lock(request.item)
    lock(request)
    first, last = queries.noted_between(request)
    if not rules.can_be_corrected(request, first, now=now):
        raise Refused(TOO_LATE)
    if (quantity, delivered_on) == (request.delivered, request.delivered_on):
        return
    require_delivery_seen(request, version)
    if quantity == 0:
        still_deliver(request, corrects=last, actor=actor, now=now)
        return
    require_possible(request, quantity, delivered_on, now=now)
    require_free_again(request, quantity)
    more = quantity - (request.delivered or 0)
    request.aid_ore = rules.aid_of_part(request, quantity)
    request.delivered, request.delivered_on = quantity, delivered_on
    if more > 0:
        grant_again(request, more, actor=actor, now=now)
    else:
        aid.take_back(request, -more, actor=actor, now=now)
    count_as_benefit(request, quantity, delivered_on, corrects=last, actor=actor, now=now)
    audit_request(HelpAction.CORRECTED, request, actor=actor, now=now)
    if more and request.price_ore:
        notify_company(request, letters.CORRECTED, now=now)


def require_delivery_seen(request: HelpRequest, version: int | None) -> None:
    """Refuse a page that was opened before a delivery was put right."""
    if version is not None:
        noted = {"quantity": request.delivered, "delivered_on": request.delivered_on}
        require_version(request, version, theirs=noted)


def still_deliver(
    request: HelpRequest, *, corrects: datetime | None, actor: Actor, now: datetime
) -> None:
    """Undo a delivery that was noted by mistake: the request is agreed again."""
    require_not_ended(request.item)
    require_free_again(request, request.agreed or 0)
    day, unused = request.delivered_on, (request.agreed or 0) - (request.delivered or 0)
    with db.session.no_autoflush:  # constraints hold only once all is set
        step = HELP.make("still_deliver", request, actor=actor, now=now)
        request.aid_ore = rules.aid_of_part(request, request.agreed or 0)
        request.delivered = request.delivered_on = None
    db.session.flush()
    if unused:
        grant_again(request, unused, actor=actor, now=now)
    count_as_benefit(request, 0, day, corrects=corrects, actor=actor, now=now)
    audit_request(HelpAction.CORRECTED, request, step, actor=actor, now=now)
    notify_company(request, letters.NOT_DELIVERED, now=now)


def require_not_ended(item: CatalogueItem) -> None:
    """Refuse to open a request again in an initiative that could end because none was open."""
    if item.initiative:
        lock(item.initiative, shared=True)
        if item.initiative.state is InitiativeState.ENDED:
            raise Mistake("quantity", HAS_ENDED)


def require_free_again(request: HelpRequest, quantity: int) -> None:
    """Refuse to count more than was delivered, where others were promised what was given up."""
    delivered = request.delivered or 0
    if request.agreed_on and quantity > delivered:
        year = request.agreed_on.year
        others = catalogue_queries.count_promised(request.item, year=year) - delivered
        left = rules.left_of(request.item, promised=others)
        if left is not None and quantity > left:
            values = {"year": str(year), "left": max(left, delivered)}  # what it has, it keeps
            raise Mistake("quantity", Sentence(YEAR_USED_UP, values))


def grant_again(request: HelpRequest, more: int, *, actor: Actor, now: datetime) -> None:
    """Grant the aid of so many that were given up before; what does not fit is a Mistake."""
    try:
        aid.grant_again(request, more, actor=actor, now=now)
    except Refused as refusal:
        raise Mistake("quantity", refusal.reason) from refusal


def require_possible(request: HelpRequest, quantity: int, day: date, *, now: datetime) -> None:
    """Refuse more than was agreed, and a day on which it cannot have been delivered."""
    if request.agreed is not None and quantity > request.agreed:
        raise Mistake("quantity", Sentence(MORE_THAN_AGREED, {"agreed": request.agreed}))
    if day > today(now=now):
        raise Mistake("delivered_on", NOT_YET)
    if request.agreed_on and day < request.agreed_on:
        raise Mistake("delivered_on", Sentence(TOO_EARLY, {"day": request.agreed_on}))


def count_as_benefit(
    request: HelpRequest,
    quantity: int,
    day: date | None,
    *,
    corrects: datetime | None = None,
    actor: Actor,
    now: datetime,
) -> None:
    """Signal a delivery, so that it counts as a benefit of the membership."""
    if day and (request.item.benefit_key or corrects):  # it may have been one when noted
        name = aid.name_for(request)
        delivery = GivenHelp(
            organisation_id=request.organisation_id, benefit_key=request.item.benefit_key,
            quantity=quantity, given_on=day, what=Bilingual(name, name), corrects=corrects,
            noted_at=queries.moments_noted(request) if corrects else (),
        )  # fmt: skip
        signals.send(signals.HELP_GIVEN, delivery, actor=actor, now=now)


def rate_delivery(
    request: HelpRequest, rating: int, *, version: int | None = None, actor: Actor, now: datetime
) -> None:
    """Say how good it was, from one to five. It can be said anew."""
    if not policy.is_of_requester(actor, request):
        raise NotAllowed
    lock(request)
    if request.state is not HelpState.DELIVERED:
        raise Refused(NOT_DELIVERED)
    if request.rating is None and version not in {None, request.version}:  # the first settles it
        raise Mistake("rating", NOTED_ANEW)
    request.rating = rating
    audit_request(HelpAction.RATED, request, actor=actor, now=now)


def add_message(
    request: HelpRequest, text: str, *, from_us: bool = True, actor: Actor, now: datetime
) -> None:
    """Save a message from one side to the other, unless it is empty."""
    if text:
        db.session.add(
            HelpMessage(
                request=request, author_id=actor.id, from_us=from_us, text=text, created_at=now
            )
        )


def notify_company(
    request: HelpRequest,
    words: letters.LetterWords,
    *,
    text: str = "",
    binding: bool = False,
    but: UUID | None = None,
    now: datetime,
) -> None:
    """Write to whoever asked; what has to be taken also to those who bind the company."""
    people = {person.id: person for person in queries.people_who_asked(request, now=now)}
    if binding:
        binders = people_who_bind(request.organisation_id, now=now)
        people |= {person.id: person for person in binders}
    readers = (person for id, person in people.items() if id != but)
    mail.queue(*letters.to_company(request, words, readers, text=text))


def audit_request(
    action: HelpAction,
    request: HelpRequest,
    step: Step | None = None,
    *,
    actor: Actor,
    now: datetime,
) -> None:
    """Record what became of a request, in the timeline of the company as well."""
    db.session.flush()  # a new one has its organisation's id only then
    about = audit.AuditContext(
        organisation_id=request.organisation_id, step=step, note=request.reason
    )
    audit.record(action, request, actor=actor, now=now, about=about)
