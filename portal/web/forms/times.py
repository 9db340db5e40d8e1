"""Times that people type, and the zone whose clock they read them from."""

from collections.abc import Callable, Mapping, Sequence
from datetime import UTC, datetime
from functools import lru_cache
from typing import Any
from zoneinfo import ZoneInfo, available_timezones

from flask_babel import lazy_gettext as _
from wtforms import SelectField
from wtforms.fields import DateTimeLocalField, SelectChoice, TimeField

from portal.core.dates import is_meant
from portal.platform import language
from portal.web.forms.fields import DisplayValue
from portal.web.forms.form import Form

#: Zones that are named after a town, which people know.
AREAS = ("Africa", "America", "Asia", "Atlantic", "Australia", "Europe", "Indian", "Pacific")


@lru_cache(maxsize=1)
def zones() -> tuple[str, ...]:
    """Return the names of all zones that somebody may choose."""
    return ("UTC", *sorted(n for n in available_timezones() if n.partition("/")[0] in AREAS))


def zone_choices() -> list[SelectChoice]:
    """Return the zones of the world as choices."""
    return [SelectChoice(zone, zone.replace("_", " ")) for zone in zones()]


class ClockField(TimeField):  # type: ignore[misc]  # WTForms has no type hints
    """A time of day, also as people type it where the browser offers no clock."""

    data: Any

    def __init__(self, *args: object, **kwargs: object) -> None:
        super().__init__(*args, format=["%H:%M", "%H:%M:%S", "%H.%M", "%H"], **kwargs)

    def process_formdata(self, valuelist: Sequence[str]) -> None:
        """Read the time. Raises ValueError for what is none."""
        try:
            super().process_formdata([each.strip() for each in valuelist])
        except ValueError as wrong:
            raise ValueError(_("Write a time, such as 13:00.")) from wrong


class ZonedField(DisplayValue, DateTimeLocalField):  # type: ignore[misc]  # WTForms has no type hints
    """A moment typed as the clock shows it in a zone; kept as the moment it is.

    `zone` returns the IANA name. An hour that the clock skips in spring is refused; of an hour
    that comes twice in autumn, the first is meant, unless the second one is kept already.
    """

    def __init__(
        self, *args: object, zone: Callable[[], str] = language.zone, **kwargs: object
    ) -> None:
        super().__init__(*args, format=["%Y-%m-%dT%H:%M", "%Y-%m-%dT%H:%M:%S"], **kwargs)
        self.zone = zone

    data: datetime | None

    def display_value(self) -> str:
        """Show what was typed, else the moment in the zone."""
        if self.raw_data:
            return " ".join(self.raw_data)
        return self.as_typed(self.data) if self.data else ""

    def as_typed(self, moment: datetime) -> str:
        """Write a moment as browsers send it."""
        return f"{moment.astimezone(ZoneInfo(self.zone())):%Y-%m-%dT%H:%M}"

    def process_formdata(self, valuelist: Sequence[str]) -> None:
        """Put the moment in its zone; one that came back as it was shown stays what it was."""
        stored = self.object_data
        if stored and valuelist and valuelist[0] == self.as_typed(stored):
            self.data = stored
            return
        try:
            super().process_formdata(valuelist)
        except ValueError as wrong:
            raise ValueError(_("Choose a day and a time.")) from wrong
        if not isinstance(self.data, datetime):
            return
        typed, zone = self.data, ZoneInfo(self.zone())
        self.data = None
        if not is_meant(typed):
            raise ValueError(_("Choose a year between 1900 and 2199."))
        moment = typed.replace(tzinfo=zone).astimezone(UTC)
        if moment.astimezone(zone).replace(tzinfo=None) != typed:
            raise ValueError(_("The clock skips this hour that day. Choose another."))
        self.data = moment


class ZonedForm(Form):
    """A form whose times are read, and shown, on the clock of one zone.

    It is the zone that was chosen with them, else the one that is kept with them, else the
    cluster's.
    """

    zone = SelectField(_("Time zone"), choices=zone_choices)

    def process(self, formdata: object = None, obj: object = None, **kwargs: object) -> None:
        """Find the zone before any time is read."""
        sent = self.meta.wrap_formdata(self, formdata) or {}
        zone = self.find_zone(sent, obj)
        for field in self:
            if isinstance(field, ZonedField):
                field.zone = lambda: zone
        super().process(formdata, obj, **kwargs)

    def find_zone(self, sent: Mapping[str, str], stored: object) -> str:
        """Return the zone whose clock the times are of."""
        chosen = sent.get("zone")
        return chosen if chosen in zones() else getattr(stored, "zone", None) or language.zone()
