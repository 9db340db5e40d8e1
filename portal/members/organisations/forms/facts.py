"""What an organisation tells of itself, as questions that several forms ask."""

from typing import Any

from flask_babel import lazy_gettext as _
from wtforms import Field, SelectField, SelectMultipleField, URLField
from wtforms.fields import SelectChoice
from wtforms.validators import InputRequired, Optional, StopValidation

from portal.core.addresses import is_web_address, web_address
from portal.core.alphabet import name_key
from portal.members.accounts.forms.fields import line_field, text_field
from portal.members.organisations.queries import organisations as organisations_queries
from portal.members.organisations.service import organisations as organisations_service
from portal.models import OrganisationKind, Service, SizeClass, Tag
from portal.platform import language
from portal.platform.language import NAMES
from portal.web.forms.fields import MarkedText, MaxLength
from portal.web.forms.uploads import PictureField
from portal.web.forms.words import WordField, choices


class FactsFields:
    """What an organisation tells of itself."""

    display_name = line_field(
        _("Name"),
        InputRequired(_("Write the name that people use.")),
        description=_("As people say it, without AS or Ltd."),
    )
    legal_name = line_field(
        _("Full legal name"), InputRequired(_("Write the name as it is registered."))
    )
    kind = SelectField(
        _("What kind of organisation is it?"),
        [InputRequired(_("Choose one."))],
        choices=choices(OrganisationKind),
        coerce=WordField(OrganisationKind),
    )
    size = SelectField(
        _("How many people work there?"),
        [InputRequired(_("Choose one."))],
        choices=choices(SizeClass, ask=_("Choose")),
        coerce=WordField(SizeClass),
    )
    place = line_field(_("Town"), most=80)
    address = line_field(
        _("Address"),
        most=200,
        description=_("Where post reaches you. Only your own people and our staff see it."),
    )
    website = URLField(
        _("Website"),
        [Optional(), MaxLength(300)],
        filters=[web_address],
        render_kw={"maxlength": 300, "placeholder": "https://"},
    )
    standfirst = line_field(
        _("In one sentence"), most=200, description=_("Shown in the list of members.")
    )
    description = text_field(
        _("Description"),
        most=5000,
        kind=MarkedText,
        description=_("What you make, for whom, and what you are looking for. An empty line begins"
                      " a new paragraph."),
    )  # fmt: skip
    language = SelectField(
        _("Language of the description"),
        choices=[SelectChoice(key, name) for key, name in NAMES.items()],
    )
    tags = SelectMultipleField(_("Sectors and technologies"))
    offered = SelectMultipleField(
        _("What do you offer others?"),
        description=_("Who looks for it in the list of members finds you."),
        choices=choices(Service),
        coerce=WordField(Service),
    )
    sought = SelectMultipleField(
        _("What are you looking for?"),
        description=_("Who offers it finds you."),
        choices=choices(Service),
        coerce=WordField(Service),
    )
    logo = PictureField(
        _("Logo"), description=_("PNG, JPEG, WebP or HEIC, at most 20 megabytes and 50 megapixels.")
    )

    def validate_website(self, field: Field) -> None:
        """Accept only a web address."""
        if field.data and not is_web_address(field.data):
            raise StopValidation(_("Write the whole address, beginning with https://."))

    def offer_tags(self) -> None:
        """Read the list of tags to choose from, and sort the services as the reader calls them."""
        services = sorted(Service, key=lambda each: name_key(language.translate(each.label)))
        for field in (self.offered, self.sought):
            field.choices = choices(services)
        named = (
            (tag.key, language.localized_text(tag, "label")) for tag in organisations_queries.tags()
        )
        self.tags.choices = [
            SelectChoice(*each) for each in sorted(named, key=lambda each: name_key(each[1]))
        ]

    def chosen_tags(self) -> list[Tag]:
        """Return the tags that were ticked, afresh from the database."""
        chosen = set(self.tags.data or ())
        return [tag for tag in organisations_queries.tags() if tag.key in chosen]

    def facts(self) -> organisations_service.Facts:
        """Return what the service keeps."""
        names = organisations_service.Facts.__annotations__
        answers: dict[str, Any] = {name: getattr(self, name).data or "" for name in names}
        services = {name: tuple(answers[name]) for name in ("offered", "sought")}
        return organisations_service.Facts(**answers | services)
