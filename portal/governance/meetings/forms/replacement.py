"""Form fields for the earlier resolution that an adopted proposal replaces."""

from typing import Self

from flask_babel import lazy_gettext as _

from portal.governance.meetings.forms.fields import replaces_field, resolution_choices
from portal.governance.meetings.queries import resolutions as queries
from portal.governance.meetings.rules import is_after
from portal.models import Ballot, Body, Resolution, WrittenProcedure
from portal.platform.auth.who import current_actor
from portal.web.forms.form import Form


class ReplacementMixin:
    """A form about a proposal that may replace an earlier resolution of its body."""

    replaces_id = replaces_field(_("The earlier one holds until this is adopted."))

    def offer_earlier(self, body: Body | None, *, current: Resolution | None = None) -> None:
        """Offer what the body resolved and what is in force, and what was chosen before."""
        earlier = queries.replaceable_resolutions(body.id, actor=current_actor()) if body else []
        self.replaces_id.choices = resolution_choices(earlier, also=current)


class ReplacedForm(Form):
    """Choose what a proposal replaces when its original target was replaced meanwhile."""

    replaces_id = replaces_field(_("The resolution it was to replace no longer applies."))

    @classmethod
    def about(cls, *subjects: Ballot | WrittenProcedure, **_kwargs: object) -> Self:
        """Offer what is in force instead; without an answer the proposal stays as it was put."""
        form, old = cls(obj=subjects[0]), subjects[0].replaces
        latest = queries.latest_in_place_of(old) if old else None
        if latest and latest is not old and is_after(latest, subjects[0].closes_at):
            latest = None
        readable = [latest] if latest and queries.is_readable(latest, actor=current_actor()) else []
        form.replaces_id.choices = resolution_choices(readable, also=latest)
        return form
