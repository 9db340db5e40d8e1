"""What staff fill in about what companies owe at the start."""

from typing import Self

from flask_babel import lazy_gettext as _
from wtforms import RadioField, SelectField
from wtforms.fields import SelectChoice
from wtforms.validators import InputRequired

from portal.models import Programme, StartRule
from portal.platform import language
from portal.programmes.queries.start_requirements import StartItem
from portal.programmes.service.start_requirements import WHY, RequirementWords
from portal.web.forms.fields import MaxLength, NewKey, Prose, TrimmedField
from portal.web.forms.form import EditedVersion, Form, VersionedForm
from portal.web.forms.words import WordField, choices

LINE = MaxLength(160)


def rule_field(description: str = "") -> SelectField:
    """Ask what companies owe."""
    return SelectField(
        _("What do companies owe?"),
        description=description,
        coerce=WordField(StartRule),
        choices=lambda: choices(StartRule, ask=_("Choose")),
        validators=[InputRequired(_("Choose one."))],
    )


class RequirementFields(Form):
    """What companies owe, and what staff call it."""

    rule = rule_field()
    title_en = TrimmedField(
        _("In your words, in English"),
        description=_(
            "Needed for “Something else”; one language is enough. The others are called as above"
            " if you leave it empty."
        ),
        validators=[LINE],
    )
    title_nb = TrimmedField(_("In your words, in Norwegian"), validators=[LINE])

    def words(self) -> RequirementWords:
        """Return what was chosen."""
        return RequirementWords(
            rule=self.rule.data,
            title_en=self.title_en.data or "",
            title_nb=self.title_nb.data or "",
        )


class AddRequirementForm(RequirementFields):
    """Something more that companies owe."""

    key = NewKey()

    @classmethod
    def about(cls, _programme: Programme) -> Self:
        """Begin with nothing."""
        return cls()


class EditRequirementForm(VersionedForm, RequirementFields):
    """Edit a start requirement."""

    rule = rule_field(_("If you choose another, what was ticked or waived for this goes."))


class StartItemForm(Form):
    """Whether a company has done what it owes, or begins without it."""

    edited_version = EditedVersion()
    answer = RadioField(
        _("How does it stand?"), validators=[InputRequired(_("Choose one of these."))]
    )
    waived_because = Prose(
        _("Why does it begin without it?"),
        description=_("Both the team and the company read this."),
        validators=[MaxLength(1000)],
    )

    @classmethod
    def about(cls, item: StartItem) -> Self:
        """Begin with how it stands."""
        now = item.answer if item.check else ""
        form = cls(data={"answer": now, "waived_because": item.waived_because})
        if form.edited_version.data is None:
            form.edited_version.data = item.version
        form.answer.choices = [
            SelectChoice("done", _("It is done")),
            SelectChoice("waived", _("The company begins without it")),
            SelectChoice("missing", _("It is missing")),
        ]
        return form

    def read(self) -> None:
        """Ask why, where a company begins without something."""
        super().read()
        if self.answer.data == "waived" and not self.waived_because.data:
            self.waived_because.errors = [language.translate_sentence(WHY)]
            self.accepted = False
