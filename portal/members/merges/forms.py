"""Forms to propose and to decline a merge."""

from collections.abc import Mapping
from typing import Self
from uuid import UUID

from flask_babel import gettext, lazy_gettext as _
from wtforms import Field, RadioField, SelectField
from wtforms.fields import SelectChoice
from wtforms.validators import InputRequired, StopValidation

from portal.core.addresses import email_address
from portal.extensions import db
from portal.members.accounts.forms.fields import line_field, text_field
from portal.members.accounts.queries.email_owners import address_owner
from portal.members.merges import queries
from portal.models import Organisation, Person
from portal.models.members.merges import have_own_numbers
from portal.platform.auth.who import current_actor
from portal.platform.language import translate_sentence
from portal.platform.organisations import why_ambiguous
from portal.web.forms.form import BlankForm, Form

TAKEOVER, NEW_NUMBER = "takeover", "new_number"


class MergeForm(Form):
    """Which one is kept, and why the two are one: what the forms of both kinds share."""

    other = SelectField(_("Which one is kept?"), default="")
    called = line_field(_("Or find it"))
    reason = text_field(
        _("How do you know that the two are one?"),
        InputRequired(_("Write how you know. Your colleague decides by it.")),
        most=500,
    )

    @classmethod
    def with_choices(cls, likely: Mapping[UUID, str]) -> Self:
        """Offer those that are likely to be the same."""
        form = cls()
        choices = [(str(id), name) for id, name in likely.items()]
        form.other.choices = [("", gettext("Choose one that looks the same")), *choices]
        return form

    def survivor(self) -> Person | Organisation | None:
        """Return the one that is kept: chosen, or written out."""
        raise NotImplementedError

    def validate_called(self, field: Field) -> None:
        """Require either a choice or a search text that finds something."""
        if bool(field.data) == bool(self.other.data):
            raise StopValidation(_("Choose one from the list, or write which one you mean."))
        if field.data and self.survivor() is None:
            raise StopValidation(_("Nothing is found by this. Check how it is written."))


class MergePersonForm(MergeForm):
    """Which account of a person is kept."""

    called = line_field(
        _("Find the account by its e-mail address"), most=254, filters=[email_address]
    )

    @classmethod
    def about(cls, person: Person) -> Self:
        """Offer the other accounts of the same name."""
        likely = queries.similar_people(person, actor=current_actor())
        return cls.with_choices({row.id: f"{row.name}, {row.email}" for row in likely})

    def survivor(self) -> Person | None:
        """Return the account that is chosen, or has the address."""
        if self.other.data:
            return db.session.get(Person, UUID(self.other.data))
        return address_owner(self.called.data or "")


class MergeOrganisationForm(MergeForm):
    """Which row of an organisation is kept."""

    called = line_field(_("Find it by its name, its number or the address of its page"), most=200)
    cause = RadioField(
        _("What has happened?"),
        choices=[
            SelectChoice(TAKEOVER, _("One of these companies has taken over the other")),
            SelectChoice(NEW_NUMBER, _("The same business goes on under a new number, as when a"
                                       " sole proprietorship becomes a limited company")),
        ],
        validate_choice=False,  # only two registered companies need one: see `validate_cause`
    )  # fmt: skip
    duplicate: Organisation

    @classmethod
    def about(cls, organisation: Organisation) -> Self:
        """Offer those that have something in common with it."""
        likely = queries.similar_organisations(organisation, actor=current_actor())
        labels = {row.id: (row.display_name, row.number, row.country) for row in likely}
        form = cls.with_choices(
            {id: ", ".join(filter(None, parts)) for id, parts in labels.items()}
        )
        form.duplicate = organisation
        return form

    def validate_called(self, field: Field) -> None:
        """Say how to choose where the name is that of several."""
        is_unknown = field.data and not self.other.data and self.survivor() is None
        if is_unknown and (several := why_ambiguous(field.data)):
            raise StopValidation(translate_sentence(several))
        super().validate_called(field)

    def validate_cause(self, field: Field) -> None:
        """Require a cause where two registered companies would become one."""
        if field.data in {TAKEOVER, NEW_NUMBER} or self.other.errors or self.called.errors:
            return
        survivor = self.survivor()
        if survivor and have_own_numbers(survivor, self.duplicate):
            raise StopValidation(
                gettext(
                    "%(lost)s and %(kept)s are two registered companies, each with a number of its"
                    " own. Go on only if one of these is true.",
                    lost=self.duplicate.display_name,
                    kept=survivor.display_name,
                )
            )

    def survivor(self) -> Organisation | None:
        """Return the one that is chosen, or is called so."""
        if self.other.data:
            return db.session.get(Organisation, UUID(self.other.data))
        return queries.organisation_called(self.called.data or "")

    def is_same_business(self) -> bool:
        """Tell whether the two are said to be one business under an old and a new number."""
        return bool(self.cause.data == NEW_NUMBER)


class KeepApartForm(BlankForm):
    """Why the two are not one."""

    reason = text_field(
        _("Why are they not the same?"),
        InputRequired(_("Write the reason: your colleague reads it.")),
        most=500,
    )
