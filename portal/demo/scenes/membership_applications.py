"""What membership costs, and who would like to join: applications in every state."""

from datetime import datetime, timedelta
from typing import Any

from portal.demo.content import Entry, first_person, read
from portal.demo.staff import OFFICE
from portal.demo.steps import Demo, Step, one
from portal.members.memberships.service import (
    application_review,
    applications,
    prices,
    tiers,
    two_person_rule,
)
from portal.models import (
    Actor,
    Cluster,
    MembershipApplication,
    MembershipTier,
    MembershipYear,
    PriceBand,
    VatCode,
)

#: What came of an application, in the order in which it may come.
OUTCOMES = ("asked", "answered", "deferred", "approved", "declined", "withdrawn")
#: So many days ago the prices began that hold now.
SINCE = -700


def schedule(demo: Demo) -> None:
    """Add prices and promises, then every application with what became of it."""
    script, at = read("membership_applications"), demo.calendar.at
    demo.add(at(f"{SINCE} 10:00"), save_promise, script["promise"])
    for entry in script["tier"]:
        demo.add(at(f"{SINCE} 10:30"), describe_tier, entry)
    demo.add(at(f"{SINCE} 10:35"), require_two_approvers, script["tier"])
    for entry in script["application"]:
        demo.add(at(entry.get("begun") or entry["at"]), write_application, entry)
        for outcome in OUTCOMES:
            if outcome in entry:
                moment, *details = (
                    [entry[outcome]] if isinstance(entry[outcome], str) else entry[outcome]
                )
                demo.add(at(moment), STEPS[outcome], entry, *details)


def save_promise(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Say what is promised to those who would like to join."""
    terms = prices.PromiseTerms(**{name: strip_text(value) for name, value in entry.items()})
    actor = demo.actor(OFFICE, now=now)
    prices.save_promise(None, terms, version=None, actor=actor, now=now)


def strip_text(value: Any) -> Any:
    """Return a text without surrounding whitespace, and anything else as it is."""
    return value.strip() if isinstance(value, str) else value


def describe_tier(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Say what a kind of membership gives, and what it costs whom."""
    tier, actor = one(MembershipTier, code=entry["code"]), demo.actor(OFFICE, now=now)
    details = {name: entry[name] for name in ("about_en", "about_nb", "votes", "seats")
             if name in entry}  # fmt: skip
    terms = tiers.TierTerms(year=MembershipYear.of(entry.get("year", "calendar")), **details)
    names = (tier.name_en, tier.name_nb)
    tiers.save_tier(tier, tier.code, names=names, rank=tier.rank, terms=terms, actor=actor, now=now)
    for band, kroner in entry["prices"].items():
        price = prices.PriceTerms(
            band=PriceBand.of(band),
            price_ore=kroner * 100,
            vat_code=VatCode.STANDARD,
            from_on=demo.calendar.day(SINCE),
        )
        prices.add_price(tier, price, actor=actor, now=now)


def require_two_approvers(demo: Demo, entries: list[Entry], *, now: datetime) -> None:
    """Say for which kinds of membership two have to approve."""
    kinds = {entry["code"] for entry in entries if entry.get("two_approve")}
    rule = two_person_rule.ByTwo(exclusions=True, applications=False, kinds=kinds)
    row, actor = one(Cluster), demo.actor("admin", now=now)
    two_person_rule.change_rule(row, rule, actor=actor, now=now)


def write_application(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Let an organisation begin an application, and send it unless it is left a draft."""
    organisation, actor = demo.organisations[entry["organisation"]], applicant(demo, entry, now=now)
    tier = one(MembershipTier, code=entry["tier"])
    row = applications.begin_application(organisation, tier, actor=actor, now=now)
    draft = applications.Draft(tier=tier, why=entry["why"], billing_email=actor.email)
    applications.edit_draft(row, draft, version=row.version, actor=actor, now=now)
    if entry["at"]:
        applications.submit_application(row, actor=actor, now=now)


def applicant(demo: Demo, entry: Entry, *, now: datetime) -> Actor:
    """Return who applies: whoever is named first in the organisation."""
    return demo.actor(first_person(entry["organisation"]), now=now)


def application(demo: Demo, entry: Entry) -> MembershipApplication:
    """Find the application of an organisation; none of them applies twice."""
    organisation = demo.organisations[entry["organisation"]]
    return one(MembershipApplication, organisation_id=organisation.id)


def ask_question(demo: Demo, entry: Entry, question: str, *, now: datetime) -> None:
    """Let staff ask something."""
    actor = demo.actor(OFFICE, now=now)
    application_review.ask_applicants(application(demo, entry), question, actor=actor, now=now)


def answer_question(demo: Demo, entry: Entry, text: str, *, now: datetime) -> None:
    """Let the applicants answer."""
    actor = applicant(demo, entry, now=now)
    applications.answer_question(application(demo, entry), text, actor=actor, now=now)


def defer_application(demo: Demo, entry: Entry, *details: Any, now: datetime) -> None:
    """Let staff put it off to a day, seen from today, for a reason."""
    until, reason = details
    row, day = application(demo, entry), demo.calendar.day(until)
    actor = demo.actor(OFFICE, now=now)
    application_review.defer_application(row, day, reason=reason, actor=actor, now=now)


def approve_application(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Let staff make the organisation a member from the day after."""
    row, actor = application(demo, entry), demo.actor(OFFICE, now=now)
    application_review.approve_application(
        row, (now + timedelta(days=1)).date(), actor=actor, now=now
    )


def decline_application(demo: Demo, entry: Entry, reason: str, *, now: datetime) -> None:
    """Let staff say no."""
    actor = demo.actor(OFFICE, now=now)
    application_review.decline_application(application(demo, entry), reason, actor=actor, now=now)


def withdraw_application(demo: Demo, entry: Entry, reason: str, *, now: datetime) -> None:
    """Let the applicants withdraw."""
    actor = applicant(demo, entry, now=now)
    applications.withdraw_application(application(demo, entry), reason, actor=actor, now=now)


STEPS: dict[str, Step] = {
    "asked": ask_question,
    "answered": answer_question,
    "deferred": defer_application,
    "approved": approve_application,
    "declined": decline_application,
    "withdrawn": withdraw_application,
}
