"""What staff do for several companies of a cohort at once: write to them, give them a milestone."""

from typing import Self
from uuid import UUID

from flask import request
from flask_babel import lazy_gettext as _
from wtforms.fields import SelectChoice
from wtforms.validators import DataRequired, InputRequired, Optional

from portal.core.wording import Bilingual
from portal.models import Cohort, Programme
from portal.platform import cluster, language
from portal.platform.auth.who import current_actor, request_time
from portal.programmes.queries import (
    cohort_companies as queries,
    milestone_templates as template_queries,
)
from portal.programmes.queries.cohort_companies import CompanyFilter
from portal.programmes.service.milestone_templates import TemplateWords
from portal.web.forms.checkboxes import TickField
from portal.web.forms.choices import as_id
from portal.web.forms.fields import (
    DayField,
    InRange,
    MarkedText,
    MaxLength,
    NewKey,
    Prose,
    TrimmedField,
    WholeField,
)
from portal.web.forms.form import Form, VersionedForm

LINE = MaxLength(160)
TEXT = MaxLength(5000)
#: What a list of companies sends along with those that are ticked: nothing is filled in yet.
#: It stands in the address too, so that the page does not tick all when it is opened anew.
TICKED = "ticked"


class ChosenCompaniesForm(Form):
    """Companies of a cohort: those that were ticked in the list, else all that it showed."""

    companies = TickField(
        _("Companies"),
        coerce=as_id,
        validators=[InputRequired(_("Tick at least one company."))],
    )

    @classmethod
    def about(cls, cohort: Cohort) -> Self:
        """Offer the companies that take part, with those ticked that were chosen."""
        form = cls()
        companies = queries.chosen_companies(cohort, actor=current_actor())
        form.companies.choices = [
            SelectChoice(e.id, e.organisation.display_name) for e in companies
        ]
        if not form.is_submitted() and TICKED not in request.args:
            chosen = CompanyFilter.of(request.args)
            form.companies.data = [each.id for each in companies]
            if chosen.query_args():
                actor, now = current_actor(), request_time()
                form.companies.data = queries.chosen_ids(cohort, chosen, actor=actor, now=now)
        form.prepare(cohort)
        return form

    def prepare(self, cohort: Cohort) -> None:
        """Set further choices; for subclasses."""

    def read(self) -> None:
        """Show the questions first, when all that was sent is who is ticked."""
        if TICKED not in request.form:
            super().read()

    def ids(self) -> list[UUID]:
        """Return which companies are ticked."""
        return list(self.companies.data or ())


class CompanyLetterForm(ChosenCompaniesForm):
    """What staff write to companies, in one language or both."""

    subject = TrimmedField(
        _("Subject"), validators=[DataRequired(_("Write what it is about.")), LINE]
    )
    text = MarkedText(
        _("Message"),
        description=_("Answers come to you. **Bold**, - lists and [links](https://…) work."),
        validators=[DataRequired(_("Write the message.")), TEXT],
    )
    subject_again = TrimmedField(_("The subject in Norwegian"), validators=[LINE])
    text_again = MarkedText(
        _("The message in Norwegian"),
        description=_("Left empty, those who read Norwegian get what you wrote above."),
        validators=[TEXT],
    )

    def words(self) -> dict[str, Bilingual]:
        """Return subject and text by language."""
        return {
            "subject": by_language(self.subject.data, self.subject_again.data),
            "text": by_language(self.text.data, self.text_again.data),
        }


def by_language(*texts: str | None) -> Bilingual:
    """Return what was written in the language of the page, and once more in the other."""
    in_order = [text or "" for text in texts]
    return Bilingual(*(reversed(in_order) if language.current() == "nb" else in_order))


class GiveMilestoneForm(ChosenCompaniesForm):
    """Which milestones of the programme companies get, and by which day."""

    template_ids = TickField(
        _("Which milestones?"),
        coerce=as_id,
        validators=[InputRequired(_("Tick at least one milestone."))],
    )
    due_on = DayField(
        _("By another day?"),
        description=_("It replaces the ticked days that are past. If none is, it replaces all."),
        validators=[Optional()],
    )

    def prepare(self, cohort: Cohort) -> None:
        """Offer the milestones of the programme, each with its day; those to come are ticked."""
        templates = [
            (each, template_queries.day_of(each, cohort))
            for each in template_queries.templates(cohort.programme_id)
        ]
        self.template_ids.choices = [
            SelectChoice(each.id, f"{each.title}, {language.day(day)}") for each, day in templates
        ]
        if not self.is_submitted() or TICKED in request.form:
            today = cluster.today(now=request_time())
            self.template_ids.data = [each.id for each, day in templates if day >= today]


class TemplateFields(Form):
    """What companies are to reach, and when after the first day of their cohort."""

    title = TrimmedField(
        _("What will they have reached?"),
        description=_("As a fact that can be shown: “First paying customer abroad”."),
        validators=[DataRequired(_("Write what they are to reach.")), LINE],
    )
    description = Prose(
        _("More about it"), description=_("What counts, and what does not."), validators=[TEXT]
    )
    days_after = WholeField(
        _("How many days after the first day of the cohort?"),
        validators=[
            InputRequired(_("Write a number of days.")),
            InRange(0, 3660),
        ],
    )

    def words(self) -> TemplateWords:
        """Return what was planned."""
        return TemplateWords(
            title=self.title.data or "",
            days_after=self.days_after.data,
            description=self.description.data or "",
        )


class AddTemplateForm(TemplateFields):
    """Add a milestone to those of a programme."""

    key = NewKey()

    @classmethod
    def about(cls, _programme: Programme) -> Self:
        """Return an empty form."""
        return cls()


class EditTemplateForm(VersionedForm, TemplateFields):
    """Edit an existing milestone template."""
