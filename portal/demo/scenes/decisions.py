"""Staff check, take in, decide in pairs and publish; applicants answer their offers."""

from collections.abc import Callable
from datetime import datetime, timedelta

from sqlalchemy import select

from portal.demo.content import Entry, applications, call_entry, read
from portal.demo.staff import PROGRAMME_LEAD, PROGRAMME_MANAGER
from portal.demo.steps import Demo, one
from portal.extensions import db
from portal.models import PORTAL, ApplicationDecision, Offer, OfferState, Outcome
from portal.programmes.service import calls, decisions, offers

OUTCOMES = {
    "accepted": Outcome.OFFER,
    "offered": Outcome.OFFER,
    "declined": Outcome.OFFER,
    "offer_lapsed": Outcome.OFFER,
    "waitlisted": Outcome.WAITLIST,
    "unsuccessful": Outcome.UNSUCCESSFUL,
    "ineligible": Outcome.INELIGIBLE,
}
#: The statuses of applications whose decision is not made, or not published.
UNDECIDED, PREPARED, APPROVED = {"in_review"}, {"prepared"}, {"approved"}


def schedule(demo: Demo) -> None:
    """Add what staff decide in every round, and how applicants answer."""
    for place, (round, entry) in enumerate(applications()):
        if entry["status"] in OUTCOMES or entry["status"] in UNDECIDED | PREPARED | APPROVED:
            schedule_decision(demo, round, entry, delay=timedelta(minutes=7 * (place % 40)))
    for entry in read("calls")["call"]:
        for name, action in (("decided", calls.decide_call), ("archived", calls.archive_call)):
            if name in entry:
                demo.add(demo.calendar.at(entry[name]), close_call, entry["key"], action)


def schedule_decision(demo: Demo, round: Entry, entry: Entry, *, delay: timedelta) -> None:
    """Add the decision about one application, as far as it has come."""
    at, status, key = demo.calendar.at, entry["status"], (round["call"], entry["organisation"])
    script = {**round, **entry}
    demo.add(at(script["taken_in"]) + delay, take_in_application, key, status)
    if "taken_back" in entry:
        demo.add(at(entry["taken_back"]) - timedelta(days=2), prepare_decision, key, entry)
        demo.add(at(entry["taken_back"]), move_decision, key, decisions.revoke_decision)
    if status in UNDECIDED:
        return
    if "mistaken" in entry:
        schedule_mistake(demo, script, key, delay=delay)
    if status in PREPARED:
        demo.add(at(script["decided_again"]), prepare_decision, key, entry)
        return
    demo.add(at(script["decided"]) + delay, prepare_decision, key, entry)
    demo.add(at(script["approved"]) + delay, move_decision, key, decisions.approve_decision)
    if status in APPROVED:
        return
    schedule_publication(demo, script, key)


def schedule_publication(demo: Demo, script: Entry, key: tuple[str, str]) -> None:
    """Add how an applicant heard, and how an offer was answered or left to expire."""
    at, status = demo.calendar.at, script["status"]
    published_at = at(script["published"])
    demo.add(published_at, move_decision, key, decisions.publish_decision)
    if status in {"accepted", "declined"}:
        demo.add(at(script["answered"]), answer_offer, key, script)
    if OUTCOMES[status] is Outcome.OFFER:
        days = call_entry(key[0])["offer_days"]
        for day in range(1, days + 2):
            demo.add(published_at + timedelta(days=day, minutes=1), remind_or_lapse, key)


def schedule_mistake(demo: Demo, script: Entry, key: tuple[str, str], *, delay: timedelta) -> None:
    """Add an offer that went to the wrong applicant, and was taken back with an apology."""
    at = demo.calendar.at
    demo.add(at(script["decided"]) + delay, prepare_decision, key, {**script, "status": "offered"})
    demo.add(at(script["approved"]) + delay, move_decision, key, decisions.approve_decision)
    demo.add(at(script["published"]), move_decision, key, decisions.publish_decision)
    demo.add(at(script["mistaken"]), take_back_offer, key, script["apology"])


def take_in_application(demo: Demo, key: tuple[str, str], status: str, *, now: datetime) -> None:
    """Go through the checklist, and take the application into assessment."""
    actor = demo.actor(PROGRAMME_MANAGER, now=now)
    application = demo.applications[key]
    checks = {
        criterion.id: decisions.Check(met=status != "ineligible" or place > 0)
        for place, criterion in enumerate(application.call.criteria)
    }
    decisions.fill_checklist(application, checks, actor=actor, now=now)
    decisions.take_in(application, actor=actor, now=now)


def prepare_decision(demo: Demo, key: tuple[str, str], entry: Entry, *, now: datetime) -> None:
    """Prepare a decision, with the words for the applicant."""
    outcome = OUTCOMES.get(entry["status"]) or Outcome.of(entry["outcome"])
    words = decisions.DecisionWords(
        outcome=outcome,
        feedback=entry["feedback"],
        rationale=entry["rationale"],
        waiting_rank=entry.get("rank"),
    )
    actor = demo.actor(PROGRAMME_MANAGER, now=now)
    decisions.prepare_decision(demo.applications[key], words, actor=actor, now=now)


def newest_decision(demo: Demo, key: tuple[str, str]) -> ApplicationDecision:
    """Return the newest decision about an application."""
    of_application = ApplicationDecision.application_id == demo.applications[key].id
    rows = (
        select(ApplicationDecision)
        .where(of_application)
        .order_by(ApplicationDecision.created_at.desc())
    )
    return db.session.scalars(rows.limit(1)).one()


def move_decision(
    demo: Demo, key: tuple[str, str], action: Callable[..., None], *, now: datetime
) -> None:
    """Let the second person approve, revoke or publish a decision."""
    action(newest_decision(demo, key), actor=demo.actor(PROGRAMME_LEAD, now=now), now=now)


def take_back_offer(demo: Demo, key: tuple[str, str], words: str, *, now: datetime) -> None:
    """Take back an offer that was made by mistake."""
    actor = demo.actor(PROGRAMME_LEAD, now=now)
    offers.take_back(offer_of(demo, key), reason=words, actor=actor, now=now)


def answer_offer(demo: Demo, key: tuple[str, str], entry: Entry, *, now: datetime) -> None:
    """Accept an offer, or turn it down with a word of explanation."""
    offer, actor = offer_of(demo, key), demo.actor(entry["by"], now=now)
    if entry["status"] == "accepted":
        offers.accept_offer(offer, name=actor.name, actor=actor, now=now)
    else:
        offers.decline_offer(offer, note=entry["answer"], actor=actor, now=now)


def remind_or_lapse(demo: Demo, key: tuple[str, str], *, now: datetime) -> None:
    """Let the portal do its daily work on an open offer: remind of it, or let it lapse."""
    offer = offer_of(demo, key)
    if offer.state is not OfferState.OPEN:
        return
    if now >= offer.expires_at:
        offers.lapse_offer(offer, actor=PORTAL, now=now)
    else:
        offers.remind_of_offer(offer, actor=PORTAL, now=now)


def offer_of(demo: Demo, key: tuple[str, str]) -> Offer:
    """Return the one offer to an applicant."""
    return one(Offer, application_id=demo.applications[key].id)


def close_call(demo: Demo, key: str, action: Callable[..., None], *, now: datetime) -> None:
    """Close a call as decided, or archive it."""
    action(demo.calls[key], actor=demo.actor(PROGRAMME_LEAD, now=now), now=now)
