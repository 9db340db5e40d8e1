"""The AI centre, a project that is over, the catalogue, and what companies asked for."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from decimal import Decimal

from uuid_utils.compat import uuid7

from portal.aid.queries import accounts
from portal.aid.queries.ledger import entries_about, history_of, scheme
from portal.aid.service import declarations, ledger, schemes, undertakings
from portal.demo.content import Entry, read, texts
from portal.demo.scenes.aid import SMALL_AID
from portal.demo.staff import PROGRAMME_LEAD
from portal.demo.steps import Demo, Step, one
from portal.initiatives.queries.requests import RequestedHelp
from portal.initiatives.service import catalogue, initiatives, reminders, requests
from portal.initiatives.service.catalogue import ItemTerms
from portal.initiatives.service.initiatives import ContractTerms, InitiativeWords, NewTeamMember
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
from portal.platform.cluster import tiers, today

#: What a euro cost on every day of the demo, for the aid that requests bring.
EURO = Decimal("11.6")


def schedule(demo: Demo) -> None:
    """Add the project, the centre with all that belongs to it, then each request."""
    script, at = read("initiatives"), demo.calendar.at
    project, centre = script["project"], script["initiative"]
    demo.add(at(project["made"]), make_initiative, project, project["partner"])
    demo.add(at(project["published"]), move_initiative, project, "publish")
    demo.add(at(project["ended"]), move_initiative, project, "end")
    demo.add(at(centre["made"]), make_initiative, centre, script["partner"])
    demo.add(at(centre["made"]), equip_centre, script)
    demo.add(at(centre["published"]), move_initiative, centre, "publish")
    demo.add(at(centre["stories_chosen"]), choose_stories, centre)
    for entry in script["request"]:
        demo.add(at(entry["at"]), request_help, entry)
        for name in (each for each in ANSWERS if each in entry):
            when = entry[name] if isinstance(entry[name], str) else entry[name][0]
            demo.add(at(when), ANSWERS[name], entry)
    for day in script["reminded"]:
        demo.add(demo.calendar.morning(day), send_reminders)
    demo.add(demo.now, send_reminders)


def centre() -> Initiative:
    """Return the AI centre."""
    return one(Initiative, slug="the-ai-centre")


def make_initiative(demo: Demo, words: Entry, partners: Sequence[Entry], *, now: datetime) -> None:
    """Begin an initiative with its partners and their contracts."""
    actor = demo.actor(PROGRAMME_LEAD, now=now)
    initiative = initiatives.make_initiative(
        InitiativeWords(**texts(words, "name", "summary", "text")),
        key=uuid7(),
        actor=actor,
        now=now,
    )
    for entry in partners:
        key = entry.get("organisation")
        name = demo.organisations[key].display_name if key else entry["name"]
        role = PartnerRole.of(entry["role"])
        partner = initiatives.add_partner(initiative, name, role, actor=actor, now=now)
        if "contract" in entry:
            title, first, last = entry["contract"]
            day = demo.calendar.day
            terms = ContractTerms(title=title, starts_on=day(first), ends_on=day(last))
            initiatives.add_contract(partner, terms, key=uuid7(), actor=actor, now=now)


def equip_centre(demo: Demo, script: Entry, *, now: datetime) -> None:
    """Give the centre its people, and offer what it and the office have."""
    initiative, actor = centre(), demo.actor(PROGRAMME_LEAD, now=now)
    for entry in script["person"]:
        colleague = NewTeamMember(
            email=demo.person(entry["name"]).email, role=InitiativeRole.of(entry["role"]),
            title=entry["title"], listed=True,
        )  # fmt: skip
        initiatives.add_person(initiative, colleague, actor=actor, now=now)
    for entry in script["item"]:
        provider = None if entry.get("office") else initiative
        catalogue.add_item(provider, terms_of(entry), key=uuid7(), actor=actor, now=now)


def terms_of(entry: Entry) -> ItemTerms:
    """Return the terms of something that is offered."""
    price, worth = entry.get("price"), entry.get("worth")
    tier_codes = entry.get("tiers", ())
    return ItemTerms(
        kind=HelpKind.of(entry["kind"]), audience=HelpAudience.of(entry.get("audience", "members")),
        tiers=[tier for tier in tiers() if tier.code in tier_codes],
        unit=HelpUnit.of(entry.get("unit", "hours")), price_ore=price and price * 100,
        vat_code=VatCode.STANDARD if price else None, worth_ore=worth and worth * 100,
        scheme_id=scheme(SMALL_AID).id if worth else None, yearly=entry.get("yearly"),
        answer_days=entry.get("answer_days", 5), benefit_key=entry.get("benefit", ""),
        **texts(entry, "name", "about"),
    )  # fmt: skip


def move_initiative(demo: Demo, words: Entry, move: str, *, now: datetime) -> None:
    """Publish or end an initiative."""
    initiative = one(Initiative, name_en=words["name_en"])
    actor = demo.actor(PROGRAMME_LEAD, now=now)
    initiatives.move_initiative(initiative, move, actor=actor, now=now)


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


def request_help(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Let a company request an item of the catalogue."""
    item_entry = next(each for each in read("initiatives")["item"] if each["key"] == entry["item"])
    item = one(CatalogueItem, name_en=item_entry["name_en"])
    company = demo.organisations[entry["organisation"]]
    request = RequestedHelp(quantity=entry["quantity"], text=entry["message"])
    actor = demo.actor(entry["person"], now=now)
    requests.make_request(item, company, request, key=uuid7(), actor=actor, now=now)
    if item.scheme_id:
        declarations.declare_for_aid(company.id, actor=actor, now=now)


def send_reminders(_demo: Demo, *, now: datetime) -> None:
    """Write about answers that are late and contracts that end, as the worker does every hour."""
    reminders.send_reminder(now=now)


def request_of(entry: Entry) -> HelpRequest:
    """Return a request by what it says."""
    return one(HelpRequest, wish=entry["message"])


def ask_question(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Ask the company something first."""
    _at, text = entry["question"]
    requests.ask_company(
        request_of(entry), text, actor=demo.actor(PROGRAMME_LEAD, now=now), now=now
    )


def decline_request(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Say no, and why."""
    _at, reason = entry["no"]
    requests.decline_request(
        request_of(entry), reason, actor=demo.actor(PROGRAMME_LEAD, now=now), now=now
    )


def agree_to_request(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Say yes; where it is aid, the company's earlier aid and the rate of the day are known."""
    _at, quantity, text = entry["yes"]
    request, actor = request_of(entry), demo.actor(PROGRAMME_LEAD, now=now)
    if request.item.scheme:
        schemes.enter_rate(EURO, source="Norges Bank", now=now)
        if history_of(request.organisation_id) is None:
            undertakings.confirm_history(request.organisation, actor=actor, now=now)
    requests.agree_to_request(request, quantity, text=text, actor=actor, now=now)


def note_registration(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Note that the aid granted with a request is in the public register."""
    actor, day = demo.actor(PROGRAMME_LEAD, now=now), today(now=now)
    for grant in entries_about(request_of(entry)):
        notice = accounts.notice(grant.id, actor=actor)
        ledger.note_registered(notice, day, reference="OS-3107", actor=actor, now=now)


def withdraw_request(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Let the company withdraw its request."""
    requests.withdraw_request(
        request_of(entry), actor=demo.actor(entry["person"], now=now), now=now
    )


def note_delivery(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Note what the company got."""
    _at, quantity = entry["delivered"]
    actor, day = demo.actor(PROGRAMME_LEAD, now=now), today(now=now)
    requests.note_delivery(request_of(entry), quantity, delivered_on=day, actor=actor, now=now)


def rate_help(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Let the company rate the help."""
    _at, rating = entry["rated"]
    actor = demo.actor(entry["person"], now=now)
    requests.rate_delivery(request_of(entry), rating, actor=actor, now=now)


#: What becomes of a request, by what the content calls it; each begins with its moment.
ANSWERS: Mapping[str, Step] = {
    "question": ask_question,
    "no": decline_request,
    "yes": agree_to_request,
    "registered": note_registration,
    "withdrawn": withdraw_request,
    "delivered": note_delivery,
    "rated": rate_help,
}
