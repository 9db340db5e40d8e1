"""What companies were given of public money, and what a place brings from now on."""

from datetime import date, datetime

from portal.aid.queries.ledger import scheme
from portal.aid.service import ledger, undertakings
from portal.aid.service.ledger import AidWords
from portal.aid.service.valuation import AidValue
from portal.demo.content import Entry, read
from portal.demo.scenes.cohorts import participation
from portal.demo.staff import PROGRAMME_LEAD
from portal.demo.steps import Demo
from portal.programmes.rules.support import SupportLine
from portal.programmes.service import programmes

SMALL_AID = "de_minimis"


def schedule(demo: Demo) -> None:
    """Add earlier aid, that staff confirmed it, and the package of a cohort to come."""
    script, at = read("aid"), demo.calendar.at
    for grant in script["grant"]:
        demo.add(at(script["staff_confirmed"]), enter_grant, grant)
    for organisation in sorted({grant["organisation"] for grant in script["grant"]}):
        demo.add(at(script["staff_confirmed"]), confirm_history, organisation)
    demo.add(at(script["package"]["written"]), write_package, script["package"])


def enter_grant(demo: Demo, script: Entry, *, now: datetime) -> None:
    """Enter a grant of earlier days."""
    day: date = demo.calendar.day(script["day"])
    value = AidValue.of(script["euro"] * 100, "EUR", on=day)
    grantor = script.get("grantor", "")
    words = AidWords(scheme=scheme(SMALL_AID), purpose=script["purpose"], grantor=grantor)
    place = (
        participation(demo, (script["cohort"], script["organisation"]))
        if "cohort" in script
        else None
    )
    ledger.enter_earlier_aid(
        demo.organisations[script["organisation"]], value, words, granted_on=day,
        declared=bool(grantor), about=place, actor=demo.actor(PROGRAMME_LEAD, now=now), now=now,
    )  # fmt: skip


def confirm_history(demo: Demo, organisation: str, *, now: datetime) -> None:
    """Say that this is all the company had before."""
    actor = demo.actor(PROGRAMME_LEAD, now=now)
    undertakings.confirm_history(demo.organisations[organisation], actor=actor, now=now)


def write_package(demo: Demo, script: Entry, *, now: datetime) -> None:
    """Say what a place in a cohort brings, for the offers from now on."""
    basis = scheme(SMALL_AID)
    lines = [
        SupportLine(
            kind=line["kind"], quantity=line["quantity"], worth=line["kroner"] * 100, price=0,
            scheme=basis.key, basis_en=basis.basis_en, basis_nb=basis.basis_nb,
        )
        for line in script["line"]
    ]  # fmt: skip
    actor = demo.actor(PROGRAMME_LEAD, now=now)
    programmes.write_package(demo.cohorts[script["cohort"]], lines, actor=actor, now=now)
