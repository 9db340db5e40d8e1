"""The time zone of the place where an event is held."""

from datetime import datetime
from zoneinfo import ZoneInfo

from babel.core import get_global

from portal.core.alphabet import name_key

#: Where most people of a country live that has several zones, as CLDR has it.
MAIN = {
    "CL": "America/Santiago",
    "CN": "Asia/Shanghai",
    "CY": "Asia/Nicosia",
    "DE": "Europe/Berlin",
    "EC": "America/Guayaquil",
    "ES": "Europe/Madrid",
    "MY": "Asia/Kuala_Lumpur",
    "NZ": "Pacific/Auckland",
    "PT": "Europe/Lisbon",
    "UA": "Europe/Kyiv",
    "UZ": "Asia/Tashkent",
}


def zones_of(country: str) -> list[str]:
    """Return the zones of a country."""
    return list(get_global("territory_zones").get(country, ()))


def country_of(zone: str) -> str:
    """Return the country that a zone lies in."""
    return str(get_global("zone_territories").get(zone, "NO"))


def zone_of(country: str, town: str) -> str | None:
    """Return the zone of a town; nothing where its country has several and we cannot tell."""
    zones = zones_of(country)
    matches = [zone for zone in zones if name_key(zone_town(zone)) == name_key(town)]
    if matches or len(zones) == 1:
        return (matches or zones)[0]
    return MAIN.get(country)


def zone_town(zone: str) -> str:
    """Return the town that a zone is named after."""
    return zone.rpartition("/")[2].replace("_", " ")


def shows_time_of(zone: str, country: str, at: datetime) -> bool:
    """Tell whether clocks of a zone show at a moment what they show somewhere in a country."""
    offsets = {at.astimezone(ZoneInfo(each)).utcoffset() for each in zones_of(country)}
    return not offsets or at.astimezone(ZoneInfo(zone)).utcoffset() in offsets
