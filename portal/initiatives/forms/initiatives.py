"""What is asked about an initiative, its partners, contracts and people."""

from collections.abc import Sequence
from typing import Any, Self

from flask import request
from flask_babel import lazy_gettext as _
from wtforms import BooleanField, Field, HiddenField, SelectField, SelectMultipleField
from wtforms.fields import SelectChoice
from wtforms.validators import InputRequired
from wtforms.widgets import CheckboxInput, ListWidget

from portal.core.addresses import email_address
from portal.extensions import db
from portal.initiatives.queries import initiatives as queries
from portal.initiatives.service.initiatives import ContractTerms, InitiativeWords, NewTeamMember
from portal.models import (
    Initiative,
    InitiativeContract,
    InitiativeRole,
    PartnerRole,
    ResultRow,
)
from portal.platform import language
from portal.platform.auth.who import current_actor, request_time
from portal.web.forms.addresses import ADDRESS
from portal.web.forms.choices import as_id, distinct_names
from portal.web.forms.fields import (
    DayField,
    MarkedText,
    MaxLength,
    NewKey,
    OneLanguage,
    TrimmedField,
)
from portal.web.forms.form import BlankForm, Form, VersionedForm
from portal.web.forms.uploads import UploadField
from portal.web.forms.words import WordField, choices

LINE = MaxLength(120)
SUMMARY = MaxLength(300)
TEXT = MaxLength(10_000)


class InitiativeForm(Form):
    """What an initiative says of itself, in one language or both."""

    name_en = TrimmedField(
        _("Name in English"),
        [OneLanguage(_("Write a name, in English or in Norwegian.")), LINE],
    )
    name_nb = TrimmedField(_("Name in Norwegian"), [LINE])
    summary_en = TrimmedField(
        _("In a sentence, in English"), [SUMMARY], description=_("What companies get from it.")
    )
    summary_nb = TrimmedField(_("In a sentence, in Norwegian"), [SUMMARY])
    text_en = MarkedText(
        _("More about it, in English"), [TEXT],
        description=_("**Bold**, - lists and [links](https://…) work."),
    )  # fmt: skip
    text_nb = MarkedText(_("More about it, in Norwegian"), [TEXT])

    def words(self) -> InitiativeWords:
        """Return the submitted values."""
        return InitiativeWords(**{field.name: field.data or "" for field in self if is_text(field)})


def is_text(field: Field) -> bool:
    """Tell whether a field holds a text in one of our languages."""
    return str(field.name).endswith(("_en", "_nb"))


class NewInitiativeForm(InitiativeForm):
    """Begin an initiative."""

    key = NewKey()


class EditInitiativeForm(VersionedForm, InitiativeForm):
    """Edit an existing initiative."""


class PartnerForm(BlankForm):
    """Who carries an initiative, and as what."""

    name = TrimmedField(
        _("Which organisation?"),
        [InputRequired(_("Write which organisation you mean.")), LINE],
        description=_("For one in the portal, its number or its exact listed name. Any other"
                      " appears on the page as you write it."),
    )  # fmt: skip
    role = SelectField(_("What is its role?"), coerce=WordField(PartnerRole),
                       choices=choices(PartnerRole), default=PartnerRole.CONSORTIUM)  # fmt: skip


class ContractForm(BlankForm):
    """What was agreed with a partner, and until when."""

    key = NewKey()
    title = TrimmedField(
        _("What is it about?"),
        [InputRequired(_("Write what the contract is about.")), LINE],
    )
    starts_on = DayField(_("First day"), [InputRequired(_("Choose a day."))])
    ends_on = DayField(
        _("It ends on"), [InputRequired(_("Choose a day."))],
        description=_("Those who look after the contract see it on their desk 60 days before."),
    )  # fmt: skip
    file = UploadField(
        _("The contract"),
        description=_(
            "PDF, Word, Excel, PowerPoint or a picture, at most 20 megabytes."
            " Only those who lead the initiative, and staff, see it."
        ),
    )

    def terms(self) -> ContractTerms:
        """Return what was agreed."""
        return ContractTerms(
            title=self.title.data or "", starts_on=self.starts_on.data, ends_on=self.ends_on.data,
            file=self.file.upload,
        )  # fmt: skip


class EditContractForm(VersionedForm, Form):
    """The same about a contract that there is, and whether it may end."""

    partner_id = SelectField(_("With whom?"), coerce=as_id)
    title, starts_on, ends_on = ContractForm.title, ContractForm.starts_on, ContractForm.ends_on
    new_file = UploadField(
        _("A newer file"),
        description=_(
            "PDF, Word, Excel, PowerPoint or a picture, at most 20 megabytes."
            " It takes the place of the old one."
        ),
    )
    may_end = BooleanField(
        _("It may end. Nobody has to be reminded of it."),
        description=_("If already ticked, a later last day clears this box."),
    )

    @classmethod
    def about(cls, *subjects: InitiativeContract) -> Self:
        """Fill in the stored values."""
        form: Self = super().about(*subjects)
        partner = subjects[0].partner
        rows = queries.partners(partner.initiative, now=request_time())
        names = {partner.id: partner.display_name}
        names |= {row.id: row.display_name or row.name for row in rows}
        form.partner_id.choices = [SelectChoice(id, name) for id, name in names.items()]
        if not form.is_submitted():
            form.may_end.data = subjects[0].accepted
        return form

    def terms(self) -> ContractTerms:
        """Return what was agreed."""
        return ContractTerms(
            title=self.title.data or "", starts_on=self.starts_on.data, ends_on=self.ends_on.data,
            accepted=bool(self.may_end.data), file=self.new_file.upload,
            partner_id=self.partner_id.data,
        )  # fmt: skip


class RoleForm(Form):
    """What somebody does in an initiative."""

    role = SelectField(
        _("What do they do?"), coerce=WordField(InitiativeRole), choices=choices(InitiativeRole),
        default=InitiativeRole.EXPERT,
        description=_("Both roles answer requests. Leaders also manage the initiative’s page."),
    )  # fmt: skip
    title = TrimmedField(_("Their title"), [LINE])
    listed = BooleanField(_("They have agreed to appear on the public page"))


class EditRoleForm(RoleForm):
    """Another role in place of the one that the page showed."""

    seen = HiddenField()

    @classmethod
    def about(cls, *subjects: Any) -> Self:
        """Fill in a role, and remember which it is."""
        return cls(obj=subjects[0], seen=str(subjects[0].id))


class ColleagueForm(BlankForm, RoleForm):
    """Whom to add, and what they do."""

    email = TrimmedField(
        _("E-mail"),
        [InputRequired(_("Write the address of their account.")), *ADDRESS],
        filters=[email_address],
        description=_("The address of their account here."),
    )

    def colleague(self) -> NewTeamMember:
        """Return whom to add."""
        return NewTeamMember(
            email=self.email.data or "", role=self.role.data, title=self.title.data or "",
            listed=bool(self.listed.data),
        )  # fmt: skip


class StoriesForm(Form):
    """Which news and events stand on the page of an initiative."""

    articles = SelectMultipleField(
        _("News"), coerce=as_id, widget=ListWidget(prefix_label=False),
        option_widget=CheckboxInput(),
    )  # fmt: skip
    events = SelectMultipleField(
        _("Events"), coerce=as_id, widget=ListWidget(prefix_label=False),
        option_widget=CheckboxInput(),
    )  # fmt: skip
    more = False

    @classmethod
    def about(cls, initiative: Initiative) -> Self:
        """Offer the newest or all, with those ticked that stand there, however old."""
        form, actor, now = cls(), current_actor(), request_time()
        own_articles = queries.newest_articles(initiative, actor=actor, now=now, most=None)
        own_events = queries.own_events(initiative, actor=actor)
        most = queries.ALL_TO_CHOOSE if request.args.get("show") == "all" else queries.TO_CHOOSE
        news = db.session.execute(queries.articles(actor=actor, now=now).limit(most + 1)).all()
        events = db.session.execute(queries.events(actor=actor).limit(most + 1)).all()
        form.more = max(len(news), len(events)) > most
        titles = {row.id: row.title for row in (*own_articles, *news[:most])}
        form.articles.choices = [SelectChoice(id, title) for id, title in titles.items()]
        form.events.choices = event_choices([*own_events, *events[:most]])
        if not form.is_submitted():
            form.articles.data = [row.id for row in own_articles]
            form.events.data = [row.id for row in own_events]
        return form


class EditStoriesForm(VersionedForm, StoriesForm):
    """The same form with a version, to detect concurrent edits."""


def event_choices(events: Sequence[ResultRow]) -> list[SelectChoice]:
    """Offer each event once; those of one title with their days."""
    rows = []
    for event in dict.fromkeys(events):
        day = language.day_of(event.starts_at, event.zone)
        rows.append((event.id, language.localized_text(event, "title"), language.day(day)))
    return [SelectChoice(id, title) for id, title in distinct_names(rows).items()]
