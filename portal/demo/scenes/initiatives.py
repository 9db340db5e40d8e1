"""The AI centre, the catalogue, and what companies asked for."""

from collections.abc import Mapping
from datetime import datetime
from decimal import Decimal

from uuid_utils.compat import uuid7

from portal.aid.queries import accounts
from portal.aid.queries.ledger import entries_about, history_of, scheme
from portal.aid.service import ledger, schemes, undertakings
from portal.demo.content import (
    Entry,
    read,
    texts,
)
from portal.demo.scenes.aid import SMALL_AID
from portal.demo.staff import PROGRAMME_LEAD
from portal.demo.steps import Demo, Step, one
from portal.initiatives.queries.catalogue import tiers
from portal.initiatives.queries.requests import RequestedHelp
from portal.initiatives.service import catalogue, initiatives, reminders, requests
from portal.initiatives.service.catalogue import ItemTerms
from portal.initiatives.service.initiatives import Colleague, ContractTerms, InitiativeWords
from portal.models import (
    CatalogueItem,
    HelpAudience,
    HelpKind,
    HelpRequest,
    HelpUnit,
    Initiative,
    InitiativeRole,
    PartnerRole,
    VatCode,
)
from portal.platform.moments import today

#: What a euro cost on every day of the demo, as far as this room asks for it.
EURO = Decimal("11.6")


def schedule(demo: Demo) -> None:
    """Add the centre with all that belongs to it, then each request from its first word."""
    script, at = read("initiatives"), demo.calendar.at
    centre = script["initiative"]
    demo.add(at(centre["made"]), make, script)
    demo.add(at(centre["published"]), publish)
    demo.add(at(centre["stories_chosen"]), choose_stories, centre)
    for entry in script["request"]:
        demo.add(at(entry["at"]), ask, entry)
        for name in (each for each in ANSWERS if each in entry):
            when = entry[name] if isinstance(entry[name], str) else entry[name][0]
            demo.add(at(when), ANSWERS[name], entry)
    for day in script["reminded"]:
        demo.add(demo.calendar.morning(day), remind)
    demo.add(demo.now, remind)


def centre() -> Initiative:
    """Return the AI centre."""
    return one(Initiative, slug="the-ai-centre")


def make(demo: Demo, script: Entry, *, now: datetime) -> None:
    """Begin the centre with its partners and people, and offer what it and the office have."""
    actor, words = demo.actor(PROGRAMME_LEAD, now=now), script["initiative"]
    made = initiatives.make_initiative(
        InitiativeWords(**texts(words, "name", "summary", "text")), actor=actor, now=now
    )
    for entry in script["partner"]:
        ours = entry.get("organisation")
        name = demo.organisations[ours].display_name if ours else entry["name"]
        role = PartnerRole.of(entry["role"])
        partner = initiatives.add_partner(made, name, role, actor=actor, now=now)
        if "contract" in entry:
            title, first, last = entry["contract"]
            day = demo.calendar.day
            terms = ContractTerms(title=title, starts_on=day(first), ends_on=day(last))
            initiatives.add_contract(partner, terms, actor=actor, now=now)
    for entry in script["person"]:
        colleague = Colleague(
            email=demo.person(entry["name"]).email, role=InitiativeRole.of(entry["role"]),
            title=entry["title"], listed=True,
        )  # fmt: skip
        initiatives.add_person(made, colleague, actor=actor, now=now)
    for entry in script["item"]:
        giver = None if entry.get("office") else made
        catalogue.add_item(giver, terms_of(entry), actor=actor, now=now)


def terms_of(entry: Entry) -> ItemTerms:
    """Return the terms of something that is offered."""
    price, worth = entry.get("price"), entry.get("worth")
    chosen = entry.get("tiers", ())
    return ItemTerms(
        kind=HelpKind.of(entry["kind"]), audience=HelpAudience.of(entry.get("audience", "members")),
        tiers=[tier for tier in tiers() if tier.code in chosen],
        unit=HelpUnit.of(entry.get("unit", "hours")), price_ore=price and price * 100,
        vat_code=VatCode.STANDARD if price else None, worth_ore=worth and worth * 100,
        scheme_id=scheme(SMALL_AID).id if worth else None, yearly=entry.get("yearly"),
        answer_days=entry.get("answer_days", 5), benefit_key=entry.get("benefit", ""),
        **texts(entry, "name", "about"),
    )  # fmt: skip


def publish(demo: Demo, *, now: datetime) -> None:
    """Open the centre."""
    initiatives.move_initiative(
        centre(), "publish", actor=demo.actor(PROGRAMME_LEAD, now=now), now=now
    )


def choose_stories(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Put news and events on its page."""
    initiatives.choose_stories(
        centre(),
        version=centre().version,
        articles=[demo.articles[key].id for key in entry["articles"]],
        events=[demo.events[key].id for key in entry["events"]],
        actor=demo.actor(PROGRAMME_LEAD, now=now),
        now=now,
    )


def ask(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Ask for something."""
    title = next(each for each in read("initiatives")["item"] if each["key"] == entry["item"])
    item = one(CatalogueItem, name_en=title["name_en"])
    company = demo.organisations[entry["organisation"]]
    wish = RequestedHelp(quantity=entry["quantity"], text=entry["message"])
    actor = demo.actor(entry["person"], now=now)
    requests.ask(item, company, wish, key=uuid7(), actor=actor, now=now)


def remind(_demo: Demo, *, now: datetime) -> None:
    """Write about answers that are late and contracts that end, as the worker does every hour."""
    reminders.remind(now=now)


def request_of(entry: Entry) -> HelpRequest:
    """Return a request by what it says."""
    return one(HelpRequest, wish=entry["message"])


def question(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Ask the company something first."""
    _at, text = entry["question"]
    requests.question(request_of(entry), text, actor=demo.actor(PROGRAMME_LEAD, now=now), now=now)


def decline(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Say no, and why."""
    _at, reason = entry["no"]
    requests.decline(request_of(entry), reason, actor=demo.actor(PROGRAMME_LEAD, now=now), now=now)


def agree(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Say yes; where it is aid, the company's earlier aid and the rate of the day are known."""
    _at, quantity, text = entry["yes"]
    asked, actor = request_of(entry), demo.actor(PROGRAMME_LEAD, now=now)
    if asked.item.scheme:
        schemes.enter_rate(EURO, source="Norges Bank", now=now)
        if history_of(asked.organisation_id) is None:
            undertakings.confirm_history(asked.organisation, actor=actor, now=now)
    requests.agree(asked, quantity, text=text, actor=actor, now=now)


def register(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Note that the aid of a yes is in the public register."""
    actor, day = demo.actor(PROGRAMME_LEAD, now=now), today(now=now)
    for grant in entries_about(request_of(entry)):
        notice = accounts.notice(grant.id, actor=actor)
        ledger.note_registered(notice, day, reference="OS-3107", actor=actor, now=now)


def withdraw(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Need it no more."""
    requests.withdraw(request_of(entry), actor=demo.actor(entry["person"], now=now), now=now)


def deliver(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Note what the company got."""
    _at, quantity = entry["delivered"]
    actor, day = demo.actor(PROGRAMME_LEAD, now=now), today(now=now)
    requests.deliver(request_of(entry), quantity, delivered_on=day, actor=actor, now=now)


def rate(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Say how it was."""
    _at, rating = entry["rated"]
    actor = demo.actor(entry["person"], now=now)
    requests.rate(request_of(entry), rating, actor=actor, now=now)


#: What becomes of a request, by what the content calls it; each begins with its moment.
ANSWERS: Mapping[str, Step] = {
    "question": question, "no": decline, "yes": agree, "registered": register,
    "withdrawn": withdraw, "delivered": deliver, "rated": rate,
}  # fmt: skip
