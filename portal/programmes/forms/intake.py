"""What staff fill in to take many applications into assessment at once."""

from collections.abc import Mapping, Sequence
from typing import Self
from uuid import UUID

from flask import request
from flask_babel import lazy_gettext as _
from wtforms import HiddenField
from wtforms.fields import SelectChoice
from wtforms.validators import InputRequired

from portal.models import Call, Criterion, EligibilityCheck, ResultRow
from portal.programmes.queries import calls as call_queries, intake as queries
from portal.programmes.service.intake import CheckedApplication
from portal.web.access import current_actor, request_time
from portal.web.forms.checkboxes import TickField
from portal.web.forms.form import Form


def read_application(text: str) -> tuple[UUID, int, int]:
    """Read which application a box is about, in which revision and with which checklist."""
    id, revision, version = text.split(":")
    return UUID(id), int(revision), int(version)


def read_term(text: str) -> tuple[UUID, UUID]:
    """Read which application a box is about, and which term it meets."""
    application_id, criterion_id = text.split(":")
    return UUID(application_id), UUID(criterion_id)


class TakeInTogetherForm(Form):
    """Which applications are taken into assessment, and which terms each of them meets.

    An address with `tick=all` has all applications ticked already. Terms count as met unless
    somebody said otherwise or takes the tick away.
    """

    applications = TickField(
        _("Which do you take into assessment?"),
        coerce=read_application,
        validators=[InputRequired(_("Tick at least one application."))],
        validate_choice=False,  # the service reports applications that are gone
    )
    met = TickField(_("Terms that are met"), coerce=read_term, validate_choice=False)
    #: The boxes of the applications that the page listed.
    listed = HiddenField()
    met_at_first: Sequence[tuple[UUID, UUID]] = ()
    criteria: Sequence[Criterion] = ()
    rows: Sequence[ResultRow] = ()
    correctable: Sequence[ResultRow] = ()
    everything: bool = False
    more: bool = False

    @classmethod
    def about(cls, call: Call) -> Self:
        """Offer what was sent and cannot be corrected any more."""
        received = queries.received_applications(call, actor=current_actor())
        offered, now = received[: queries.MOST], request_time()
        rows = [row for row in offered if row.correctable_until <= now]
        criteria, checks = call_queries.criteria(call), queries.checks_of([row.id for row in rows])
        boxes = [f"{row.id}:{row.revision}:{version_of(row.id, checks)}" for row in rows]
        terms = [(row.id, criterion.id) for row in rows for criterion in criteria]
        met = [
            f"{id}:{term}" for id, term in terms if (id, term) not in checks or checks[id, term].met
        ]
        everything = request.args.get("tick") == "all"
        form = cls(data={"applications": boxes if everything else [], "met": met})
        form.applications.choices = [
            SelectChoice(box, row.applicant_name) for box, row in zip(boxes, rows, strict=True)
        ]
        form.met.choices = [SelectChoice(f"{id}:{term}", "") for id, term in terms]
        form.criteria, form.rows, form.everything = criteria, rows, everything
        form.correctable = [row for row in offered if row.correctable_until > now]
        form.more = len(received) > len(offered)
        form.met_at_first = [read_term(each) for each in met]
        return form

    def page(self, template: str, **context: object) -> tuple[str, int]:
        """Keep the ticks of terms only where the application was listed as it is now."""
        boxes = [choice.value for choice in self.applications.choices]
        listed = set((self.listed.data or "").split())
        unchanged = {read_application(box)[0] for box in boxes if box in listed}
        kept = [(id, term) for id, term in self.met.data or () if id in unchanged]
        self.met.data = kept + [(id, term) for id, term in self.met_at_first if id not in unchanged]
        self.listed.data = " ".join(boxes)
        return super().page(template, **context)

    def checked_applications(self) -> Mapping[UUID, CheckedApplication]:
        """Return what was ticked, with the terms that each application meets."""
        return {
            id: CheckedApplication(
                met={term for of, term in self.met.data if of == id},
                revision=revision,
                version=version,
            )
            for id, revision, version in self.applications.data
        }


def version_of(id: UUID, checks: Mapping[tuple[UUID, UUID], EligibilityCheck]) -> int:
    """Return the version of an application's checklist, as `Checklist` counts it."""
    return sum(check.version for (of, _criterion), check in checks.items() if of == id)
