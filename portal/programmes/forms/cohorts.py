"""What is asked about companies in a cohort and their milestones."""

from typing import Self
from uuid import UUID

from flask_babel import gettext, lazy_gettext as _
from wtforms import BooleanField, RadioField, SelectField
from wtforms.fields import SelectChoice
from wtforms.validators import DataRequired, InputRequired, Optional

from portal.aid.forms import ASK_FIRST, DECLARED_TO_STAFF
from portal.models import Cohort, Milestone, Participation
from portal.platform import cluster
from portal.platform.auth.who import current_actor, request_time
from portal.platform.language import localized_text
from portal.platform.organisations import people_with_addresses
from portal.programmes.forms.applications import ForOrganisationForm
from portal.programmes.queries.cohorts import is_untouched
from portal.programmes.queries.milestones import planned_together
from portal.programmes.queries.programmes import programmes
from portal.programmes.queries.support import still_taken_back
from portal.programmes.rules.cohorts import usual_first_day
from portal.programmes.service.milestones import MilestoneWords
from portal.web.forms.choices import distinct_names, keep_choice
from portal.web.forms.fields import DayField, MaxLength, Prose, TrimmedField
from portal.web.forms.form import BlankForm, EditedVersion, Form, SeenFingerprint, VersionedForm
from portal.web.forms.organisations import OrganisationField
from portal.web.forms.reasons import ReasonInBothLanguages

SHORT = MaxLength(1000)
TEXT = MaxLength(4000)


class AdmitForm(ReasonInBothLanguages, ForOrganisationForm):
    """Which company joins a cohort without an application, and why."""

    organisation = OrganisationField(_("Company"))
    joined_on = DayField(
        _("Since which day does it take part?"),
        description=_("An earlier day, if it has come to sessions already."),
        validators=[Optional()],
    )
    reason = Prose(
        _("Why does it join without an application?"),
        description=_("Both the team and the company read this."),
        validators=[DataRequired(_("Say in a sentence how the company got its place.")), SHORT],
    )

    @classmethod
    def about(cls, *subjects: Cohort, **_kwargs: object) -> Self:
        """Propose a first day, and ask for it only where the cohort has begun before."""
        cohort, today = subjects[0], cluster.today(now=request_time())
        form = cls(data={"joined_on": usual_first_day(cohort, today=today)})
        if cohort.starts_on >= today:
            del form.joined_on
        return form


class CompanyDaysForm(Form):
    """From when a company takes part, and until when it did."""

    joined_on = DayField(_("First day"), validators=[InputRequired(_("Choose a day."))])
    left_on = DayField(_("Last day"), validators=[InputRequired(_("Choose a day."))])
    edited_version = EditedVersion()

    @classmethod
    def about(cls, participation: Participation) -> Self:
        """Show the days that count; a company that is still there has no last one."""
        days = {"joined_on": participation.first_on, "left_on": participation.left_on}
        form = cls(data={**days, "edited_version": participation.version})
        if participation.is_present:
            del form.left_on
        return form


def people_choices(participation: Participation) -> list[SelectChoice]:
    """Return the people of a company as choices; namesakes with their address, else their role."""
    actor, now = current_actor(), request_time()
    ours = people_with_addresses(participation.organisation_id, actor=actor, now=now)
    rows = [(row.id, row.name, row.email or gettext(row.role.label)) for row in ours]
    return [SelectChoice(str(id), name) for id, name in distinct_names(rows).items()]


def as_choice(value: object) -> str:
    """Coerce an id to a choice value; None becomes the empty string."""
    return "" if value is None else str(value)


class ResponsibleForm(Form):
    """Who of a company is responsible for its part in the cohort."""

    responsible_id = SelectField(
        _("Responsible person"),
        description=_("We write to this person about milestones and dates."),
        coerce=str,
        validators=[InputRequired(_("Choose somebody."))],
    )

    @classmethod
    def about(cls, participation: Participation) -> Self:
        """Offer the people of the company; while none of them is named, none is preselected."""
        named = as_choice(participation.responsible_id)
        form = cls(data={"responsible_id": named})
        choices = people_choices(participation)
        if all(choice.value != named for choice in choices):
            choices.insert(0, SelectChoice("", _("Choose somebody.")))
        form.responsible_id.choices = choices
        return form


class NextStepForm(Form):
    """In which programme a company goes on."""

    next_programme_id = SelectField(
        _("Which programme does it move on to?"),
        description=_("This does not change the company’s result in this cohort."),
        coerce=as_choice,
    )

    @classmethod
    def about(cls, participation: Participation) -> Self:
        """Offer the programmes, and none."""
        form = cls(obj=participation)
        all_programmes = programmes(current_actor())
        form.next_programme_id.choices = [
            SelectChoice("", _("Nowhere yet")),
            *(SelectChoice(str(each.id), localized_text(each, "name")) for each in all_programmes),
        ]
        return form

    def programme_id(self) -> UUID | None:
        """Return which programme was chosen, if any."""
        return UUID(self.next_programme_id.data) if self.next_programme_id.data else None


class DepartureForm(BlankForm):
    """Why a company leaves a cohort before its end."""

    reason = Prose(
        _("Why does it end?"),
        description=_("Both the company and the team read this."),
        validators=[DataRequired(_("Write a sentence that both sides will understand.")), SHORT],
    )


class TerminationForm(ReasonInBothLanguages, DepartureForm):
    """Why staff end a company's part in a cohort."""


class EndForm(TerminationForm):
    """Why staff end a company's part, and whether it was taken in by mistake."""

    waits_again = BooleanField(
        _("It was taken in by mistake, and goes back on the waiting list"),
        description=_("In the place that it had. Whoever was offered a place meanwhile keeps it."),
    )

    by_mistake = BooleanField(
        _("It was taken in by mistake"),
        description=_("Then it disappears from the lists and numbers of the cohort."),
    )

    @classmethod
    def about(cls, *subjects: Participation, **_kwargs: object) -> Self:
        """Offer the waiting list to a company that keeps its place there, and to undo a mistake."""
        form, application = cls(), subjects[0].application
        # A tick from an older page stays: without it, the participation would be ended instead.
        if not (form.by_mistake.data or is_untouched(subjects[0])):
            del form.by_mistake
        if application is None or application.waiting_rank is None:
            del form.waits_again
        return form


class ReadmitForm(ReasonInBothLanguages, BlankForm):
    """Why a company comes back into the cohort that it left."""

    reason = Prose(
        _("Why does it come back?"),
        description=_("Both the company and the team read this."),
        validators=[DataRequired(_("Write a sentence that both sides will understand.")), SHORT],
    )
    declared = BooleanField(DECLARED_TO_STAFF, validators=[InputRequired(ASK_FIRST)])

    @classmethod
    def about(cls, *subjects: Participation, **_kwargs: object) -> Self:
        """Ask for the company's declaration only where aid is granted again."""
        form = cls()
        if not still_taken_back(subjects[0]):
            del form.declared
        return form


class MilestoneFields(Form):
    """What a company means to reach, by when, and who sees to it."""

    title = TrimmedField(
        _("What will you have reached?"),
        description=_("As a fact that can be shown: “First paying customer abroad”."),
        validators=[
            DataRequired(_("Write what you mean to reach.")),
            MaxLength(160),
        ],
    )
    description = Prose(
        _("More about it"), description=_("What counts, and what does not."), validators=[TEXT]
    )
    due_on = DayField(
        _("By which day?"), validators=[InputRequired(_("Choose a day, such as 2026-12-01."))]
    )
    owner_id = SelectField(_("Who sees to it?"), coerce=as_choice)

    def offer_people(self, participation: Participation) -> None:
        """Offer the people of the company, and nobody."""
        nobody = SelectChoice("", _("Nobody in particular"))
        self.owner_id.choices = [nobody, *people_choices(participation)]

    def words(self) -> MilestoneWords:
        """Return what was planned."""
        return MilestoneWords(
            title=self.title.data or "",
            due_on=self.due_on.data,
            description=self.description.data or "",
            owner_id=UUID(self.owner_id.data) if self.owner_id.data else None,
        )


class MilestoneForm(MilestoneFields):
    """Plan a milestone."""

    @classmethod
    def about(cls, participation: Participation) -> Self:
        """Begin with an empty milestone of a company."""
        form = cls()
        form.offer_people(participation)
        return form


class EditMilestoneForm(VersionedForm, MilestoneFields):
    """Edit a milestone."""

    @classmethod
    def about(cls, milestone: Milestone) -> Self:
        """Begin with what is planned."""
        form = cls(obj=milestone)
        form.offer_people(milestone.participation)
        if milestone.owner:
            keep_choice(form.owner_id, str(milestone.owner.id), milestone.owner.name)
        if form.edited_version.data is None:
            form.edited_version.data = milestone.version
        return form


class HandInForm(Form):
    """What shows that a milestone is reached."""

    seen = SeenFingerprint()
    evidence = Prose(
        _("What shows that you reached it?"),
        description=_(
            "A few words, a figure, an address that we can look at."
            " If you have or get a mentor, they read it too."
        ),
        validators=[
            DataRequired(_("Write in a few words what shows that you reached it.")),
            TEXT,
        ],
    )

    @classmethod
    def about(cls, milestone: Milestone) -> Self:
        """Begin with what was written before, if it was handed in before."""
        return cls(obj=milestone)


class JudgeForm(ReasonInBothLanguages, BlankForm):
    """Whether a milestone counts, and what the company is told."""

    reason_field = "note"
    seen = SeenFingerprint()
    verdict = RadioField(
        _("Is it reached?"),
        choices=[
            SelectChoice("achieved", _("Yes, it counts as achieved")),
            SelectChoice("more", _("Not yet, we ask for more")),
        ],
        validators=[InputRequired(_("Choose one of the two."))],
    )
    note = Prose(
        _("What the company reads"),
        description=_("A word of praise, or what is missing. Needed if you ask for more."),
        validators=[SHORT],
    )

    @classmethod
    def about(cls, *subjects: Milestone, **_kwargs: object) -> Self:
        """Ask no more of a company that has left."""
        form = cls()
        if not subjects[0].participation.is_present:
            form.verdict.choices = form.verdict.choices[:1]
            form.note.description = ""
        return form


class DropForm(ReasonInBothLanguages, BlankForm):
    """Why a milestone is given up."""

    seen = SeenFingerprint()
    reason = Prose(
        _("Why do you drop it?"),
        description=_("The company reads this."),
        validators=[DataRequired(_("Write a sentence that the company will understand.")), SHORT],
    )
    together = BooleanField()

    @classmethod
    def about(cls, *subjects: Milestone, **_kwargs: object) -> Self:
        """Offer to drop what came at the same time, such as the same for a whole cohort."""
        form = cls()
        if number := len(planned_together(subjects[0])):
            form.together.label.text = gettext(
                "Drop the others, too, that were given at the same time and that nobody has"
                " touched: %(number)s",
                number=number,
            )
        else:
            del form.together
        return form
