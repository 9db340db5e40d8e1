"""The pages of meetings, minutes, resolutions, and what is resolved in writing."""

from portal.governance.meetings.views import (
    attendance,
    items,
    meetings,
    minutes,
    resolutions,
    written_procedures,
)

__all__ = ["attendance", "items", "meetings", "minutes", "resolutions", "written_procedures"]
