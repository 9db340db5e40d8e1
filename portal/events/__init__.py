"""Market events: what there is to attend, and who has a place."""

from collections.abc import Callable

from flask import Flask

from portal.core.wording import Bilingual
from portal.events import jobs, panels, personal_data, searchable
from portal.events.audit_actions import DelegateAction, EventAction, FeedAction
from portal.events.presentation import events, tickets, waiting_list
from portal.events.views import bp
from portal.models import Delegate, Registration
from portal.platform import audit

__all__ = ["init_app", "jobs"]


def init_app(app: Flask) -> None:
    """Open the room."""
    for actions in (EventAction, DelegateAction, FeedAction):
        audit.register_actions(actions)
    for kind in (Registration, Delegate):
        audit.name_subjects(kind, lambda row: Bilingual.of(row.event, "title"))
    for name, write in FILTERS.items():
        app.add_template_filter(write, name)
    panels.init_app()
    searchable.init_app()
    personal_data.init_app()
    app.register_blueprint(bp)


#: What templates call to write of events.
FILTERS: dict[str, Callable[..., object]] = {
    "capped_count": tickets.write_count,
    "country": events.country,
    "days_until": events.days_until,
    "delegate_status": waiting_list.delegate_status,
    "event_days": events.days,
    "event_hours": events.hours,
    "price": tickets.price,
    "quota_names": tickets.quota_names,
    "registration_term": events.registration_term,
    "room": tickets.availability_text,
}
