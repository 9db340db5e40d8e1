"""Staff check, take in, decide with four eyes and publish; applicants answer their offers."""

from collections.abc import Callable
from datetime import datetime, timedelta

from sqlalchemy import select

from portal.demo.content import (
    Entry,
    applications,
    call_entry,
    read,
)
from portal.demo.staff import PROGRAMME_LEAD, PROGRAMME_MANAGER
from portal.demo.steps import Demo, one
from portal.extensions import db
from portal.models import PORTAL, ApplicationDecision, Offer, OfferState, Outcome
from portal.programmes.service import calls, offers
from portal.programmes.service import decisions as deciding

OUTCOMES = {
    "accepted": Outcome.OFFER,
    "offered": Outcome.OFFER,
    "declined": Outcome.OFFER,
    "offer_lapsed": Outcome.OFFER,
    "waitlisted": Outcome.WAITLIST,
    "unsuccessful": Outcome.UNSUCCESSFUL,
    "ineligible": Outcome.INELIGIBLE,
}
#: How far the fates have come that are not decided, or not made known.
UNDECIDED, PREPARED, APPROVED = {"in_review"}, {"prepared"}, {"approved"}


def schedule(demo: Demo) -> None:
    """Add what staff decide in every round, and how applicants answer."""
    for place, (round, entry) in enumerate(applications()):
        if entry["status"] in OUTCOMES or entry["status"] in UNDECIDED | PREPARED | APPROVED:
            schedule_decision(demo, round, entry, late=timedelta(minutes=7 * (place % 40)))
    for entry in read("calls")["call"]:
        for name, deed in (("decided", calls.decide_call), ("archived", calls.archive_call)):
            if name in entry:
                demo.add(demo.calendar.at(entry[name]), close_call, entry["key"], deed)


def schedule_decision(demo: Demo, round: Entry, entry: Entry, *, late: timedelta) -> None:
    """Add the decision about one application, as far as it has come."""
    at, fate, key = demo.calendar.at, entry["status"], (round["call"], entry["organisation"])
    dated = {**round, **entry}
    demo.add(at(dated["taken_in"]) + late, take_in, key, fate)
    if "taken_back" in entry:
        demo.add(at(entry["taken_back"]) - timedelta(days=2), prepare, key, entry)
        demo.add(at(entry["taken_back"]), finish, key, deciding.revoke)
    if fate in UNDECIDED:
        return
    if "mistaken" in entry:
        schedule_mistake(demo, dated, key, late=late)
    if fate in PREPARED:
        demo.add(at(dated["decided_again"]), prepare, key, entry)
        return
    demo.add(at(dated["decided"]) + late, prepare, key, entry)
    demo.add(at(dated["approved"]) + late, finish, key, deciding.approve)
    if fate in APPROVED:
        return
    schedule_publication(demo, dated, key)


def schedule_publication(demo: Demo, dated: Entry, key: tuple[str, str]) -> None:
    """Add how an applicant heard, and how an offer was answered or left to expire."""
    at, fate = demo.calendar.at, dated["status"]
    published = at(dated["published"])
    demo.add(published, finish, key, deciding.publish)
    if fate in {"accepted", "declined"}:
        demo.add(at(dated["answered"]), respond, key, dated)
    if OUTCOMES[fate] is Outcome.OFFER:
        days = call_entry(key[0])["offer_days"]
        for day in range(1, days + 2):
            demo.add(published + timedelta(days=day, minutes=1), tend, key)


def schedule_mistake(demo: Demo, dated: Entry, key: tuple[str, str], *, late: timedelta) -> None:
    """Add an offer that went to the wrong applicant, and was taken back with an apology."""
    at = demo.calendar.at
    demo.add(at(dated["decided"]) + late, prepare, key, {**dated, "status": "offered"})
    demo.add(at(dated["approved"]) + late, finish, key, deciding.approve)
    demo.add(at(dated["published"]), finish, key, deciding.publish)
    demo.add(at(dated["mistaken"]), apologise, key, dated["apology"])


def take_in(demo: Demo, key: tuple[str, str], fate: str, *, now: datetime) -> None:
    """Go through the checklist, and take the application into assessment."""
    actor = demo.actor(PROGRAMME_MANAGER, now=now)
    application = demo.applications[key]
    given = {
        criterion.id: deciding.Check(met=fate != "ineligible" or place > 0)
        for place, criterion in enumerate(application.call.criteria)
    }
    deciding.fill_checklist(application, given, actor=actor, now=now)
    deciding.take_in(application, actor=actor, now=now)


def prepare(demo: Demo, key: tuple[str, str], entry: Entry, *, now: datetime) -> None:
    """Prepare a decision, with the words for the applicant."""
    outcome = OUTCOMES.get(entry["status"]) or Outcome.of(entry["outcome"])
    words = deciding.DecisionWords(
        outcome=outcome,
        feedback=entry["feedback"],
        rationale=entry["rationale"],
        waiting_rank=entry.get("rank"),
    )
    actor = demo.actor(PROGRAMME_MANAGER, now=now)
    deciding.prepare(demo.applications[key], words, actor=actor, now=now)


def decision(demo: Demo, key: tuple[str, str]) -> ApplicationDecision:
    """Return the newest decision about an application."""
    mine = ApplicationDecision.application_id == demo.applications[key].id
    found = select(ApplicationDecision).where(mine).order_by(ApplicationDecision.created_at.desc())
    return db.session.scalars(found.limit(1)).one()


def finish(demo: Demo, key: tuple[str, str], deed: Callable[..., None], *, now: datetime) -> None:
    """Let the other of the two agree to a decision, take it back, or tell the applicant."""
    deed(decision(demo, key), actor=demo.actor(PROGRAMME_LEAD, now=now), now=now)


def apologise(demo: Demo, key: tuple[str, str], words: str, *, now: datetime) -> None:
    """Take back an offer that was made by mistake."""
    actor = demo.actor(PROGRAMME_LEAD, now=now)
    offers.take_back(offer_of(demo, key), reason=words, actor=actor, now=now)


def respond(demo: Demo, key: tuple[str, str], entry: Entry, *, now: datetime) -> None:
    """Accept an offer, or turn it down with a word of explanation."""
    offer, actor = offer_of(demo, key), demo.actor(entry["by"], now=now)
    if entry["status"] == "accepted":
        offers.accept(offer, name=actor.name, actor=actor, now=now)
    else:
        offers.decline(offer, note=entry["answer"], actor=actor, now=now)


def tend(demo: Demo, key: tuple[str, str], *, now: datetime) -> None:
    """Let the portal do on a day what it does with an open offer: remind of it, or end it."""
    offer = offer_of(demo, key)
    if offer.state is not OfferState.OPEN:
        return
    if now >= offer.expires_at:
        offers.lapse(offer, actor=PORTAL, now=now)
    else:
        offers.remind(offer, actor=PORTAL, now=now)


def offer_of(demo: Demo, key: tuple[str, str]) -> Offer:
    """Return the one offer to an applicant."""
    return one(Offer, application_id=demo.applications[key].id)


def close_call(demo: Demo, key: str, deed: Callable[..., None], *, now: datetime) -> None:
    """Close a call as decided, or put it away."""
    deed(demo.calls[key], actor=demo.actor(PROGRAMME_LEAD, now=now), now=now)
