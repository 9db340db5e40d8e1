"""Whether more aid fits under a company’s ceilings, and why not."""

from collections.abc import Collection, Mapping, Sequence
from datetime import date, datetime
from uuid import UUID

from portal.aid.queries import ledger as queries
from portal.aid.rules import AidRoom
from portal.aid.service.valuation import AidValue
from portal.core.errors import Refused
from portal.core.wording import N_, Bilingual, Sentence
from portal.models import (
    AidScheme,
    Organisation,
    Row,
)
from portal.platform.cluster import today

UNKNOWN = N_(
    "Nobody has confirmed yet what %(company)s was given before. The programme team does that on"
    " its page under “Aid”. Then it can get aid."
)
UNKNOWN_TOGETHER = N_(
    "Nobody has confirmed yet what %(other)s was given before, and it counts together with"
    " %(company)s. The programme team does that on the page of %(other)s under “Aid”. Then"
    " %(company)s can get aid."
)
TOO_MUCH = N_(
    "%(company)s has room for %(left)s under “%(scheme)s”, and this is %(sum)s. It fits"
    " from %(day)s."
)
NEVER = N_(
    "%(company)s has room for %(left)s under “%(scheme)s”, and this is %(sum)s, which is"
    " more than it can ever get at once."
)
WHILE_HELD = N_(
    "%(company)s has room for %(left)s under “%(scheme)s”, and this is %(sum)s. Other offers hold"
    " another %(held)s: ask again once they are answered."
)


def require_room(
    organisation: Organisation,
    values: Mapping[AidScheme, AidValue],
    *,
    about: Row | None = None,
    needs_history: bool = True,
    now: datetime,
) -> Collection[UUID]:
    """Require that earlier aid is known and that so much more fits today. Raises Refused.

    `values` has one legal basis at least. Return who counts together with the company.
    """
    organisation, on = queries.survivor_of(organisation), today(now=now)
    rooms = queries.ceiling_rooms(organisation.id, list(values), on=on, but=about)
    together = rooms[0].undertaking(on)
    if needs_history:
        require_history(organisation, together)
    if reasons := explain_excesses(organisation, values, rooms, on=on):
        raise Refused(reasons[0])
    return together


def explain_excesses(
    organisation: Organisation,
    values: Mapping[AidScheme, AidValue],
    rooms: Sequence[AidRoom],
    *,
    on: date,
) -> Sequence[Sentence]:
    """Say of each value that does not fit into its room why not."""
    return [
        reason
        for (scheme, value), room in zip(values.items(), rooms, strict=True)
        if (reason := why_too_much(organisation, scheme, value, room=room, on=on))
    ]


def excesses_in_turn(
    organisations: Sequence[Organisation],
    values: Mapping[AidScheme, AidValue],
    rooms: Mapping[UUID, Sequence[AidRoom]],
    *,
    on: date,
) -> Sequence[tuple[Organisation, Sentence]]:
    """Say the same of offers to several: each that fits holds room of those linked to it."""
    offered: set[UUID] = set()
    refused: list[tuple[Organisation, Sentence]] = []
    for organisation in organisations:
        left = [
            room.beside_offers(offered.intersection(room.undertaking(on)), value.cents)
            for room, value in zip(rooms[organisation.id], values.values(), strict=True)
        ]
        if reasons := explain_excesses(organisation, values, left, on=on):
            refused += [(organisation, reason) for reason in reasons]
        else:
            offered.add(organisation.id)
    return refused


def why_too_much(
    organisation: Organisation, scheme: AidScheme, value: AidValue, *, room: AidRoom, on: date
) -> Sentence | None:
    """Say why so much more does not fit on a day, and from which day it does."""
    left = room.left_on(on)
    if value.cents <= left:
        return None
    values = {
        "company": organisation.display_name, "scheme": Bilingual.of(scheme, "name"),
        "left": value.write(max(left, 0)), "sum": value.write(value.cents),
    }  # fmt: skip
    if day := room.first_day(value.cents, on):
        return Sentence(TOO_MUCH, values | {"day": day})
    if value.cents <= scheme.ceiling:  # only open offers keep it from fitting
        return Sentence(WHILE_HELD, values | {"held": value.write(room.held_on(on))})
    return Sentence(NEVER, values)


def require_history(organisation: Organisation, together: Collection[UUID]) -> None:
    """Require that the earlier aid of all that count together is known. Raises Refused."""
    unknown = queries.without_history(together)
    if organisation in unknown:
        raise Refused(Sentence(UNKNOWN, {"company": organisation.display_name}))
    if unknown:
        names = {"company": organisation.display_name, "other": unknown[0].display_name}
        raise Refused(Sentence(UNKNOWN_TOGETHER, names))
