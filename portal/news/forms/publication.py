"""Forms for an article's details, its publication, and answers to proposals."""

from typing import Self
from uuid import UUID

from flask_babel import gettext, lazy_gettext as _
from wtforms import BooleanField, HiddenField, SelectField, SelectMultipleField
from wtforms.fields import SelectChoice
from wtforms.validators import DataRequired, Optional, StopValidation

from portal.core.alphabet import name_key, organisation_key
from portal.models import Article, Audience, Organisation
from portal.news.forms.articles import LANGUAGES
from portal.news.queries import articles as queries
from portal.news.service.articles import Details
from portal.platform import cluster, language
from portal.platform.auth.who import request_time
from portal.web.forms.fields import MaxLength, Prose, TrimmedField
from portal.web.forms.form import BlankForm, EditedVersion, Form, VersionedForm
from portal.web.forms.times import ZonedField, ZonedForm
from portal.web.forms.words import WordField, choices

MOST_RELATED = 25


class DetailsFields(Form):
    """The details of an article: slug, audience, tags and organisations."""

    slug = TrimmedField(
        _("Address"),
        description=_("Small letters, digits and hyphens. The old address leads here for good."),
        validators=[
            DataRequired(_("Write an address.")),
            MaxLength(60),
        ],
    )
    language = SelectField(_("Language"), choices=LANGUAGES)
    byline = TrimmedField(
        _("Written by"),
        description=_("As it stands below the title. Leave it empty for no name."),
        validators=[MaxLength(140)],
    )
    audience = SelectField(
        _("For whom"),
        description=_("Others who open its address read the title and the standfirst."),
        coerce=WordField(Audience),
    )
    tier_id = SelectField(
        _("Which kind"), description=_("Only where it is for one kind of membership.")
    )
    tags = SelectMultipleField(_("Tags"))
    members = Prose(
        _("Members that it is about"),
        description=_("One a line, by the name in the list of members."),
        validators=[MaxLength(4000)],
    )
    success = BooleanField(
        _("A success story"),
        description=_(
            "It tells what a member achieved with our help. The label counts these: one in"
            " two languages once, where both name the member."
        ),
    )

    @classmethod
    def about(cls, article: Article) -> Self:
        """Fill in the stored values, and offer the tags and tiers."""
        form = cls(
            slug=article.slug,
            language=article.language,
            byline=article.byline,
            audience=article.audience,
            tier_id=str(article.tier_id or ""),
            tags=[tag.key for tag in article.tags],
            members="\n".join(queries.distinct_names(article.organisations)),
            success=article.success,
        )
        form.audience.choices = choices(Audience)
        tiers = [
            SelectChoice(str(t.id), language.localized_text(t, "name")) for t in cluster.tiers()
        ]
        form.tier_id.choices = [SelectChoice("", _("None")), *tiers]
        tag_labels = ((tag.key, language.localized_text(tag, "label")) for tag in queries.tags())
        form.tags.choices = [
            SelectChoice(*each) for each in sorted(tag_labels, key=lambda each: name_key(each[1]))
        ]
        return form

    def validate_tier_id(self, field: SelectField) -> None:
        """Require a tier where an article is for one, and publish none for all by a slip."""
        if self.audience.data is Audience.TIER and not field.data:
            raise StopValidation(_("Choose the kind of membership that it is for."))
        is_chosen_now = field.data and field.data != field.object_data
        if is_chosen_now and self.audience.data is Audience.PUBLIC:
            raise StopValidation(_("It is for everybody as it stands. Choose one kind of membership"
                                   " under “For whom”, or none here."))  # fmt: skip
        if is_chosen_now and self.audience.data is not Audience.TIER:
            raise StopValidation(
                _(
                    "This does nothing as it stands. Choose one kind of membership under “For "
                    "whom”, or none here."
                )
            )

    def validate_members(self, field: Prose) -> None:
        """Find every member that is named."""
        names = [line.strip() for line in (field.data or "").splitlines() if line.strip()]
        if len(names) > MOST_RELATED:
            raise StopValidation(gettext("Name at most %(most)s members.", most=MOST_RELATED))
        find_organisations(names)

    def details(self) -> Details:
        """Return the submitted details; rows are reloaded in the writing transaction."""
        tags = queries.tags(self.tags.data or [])
        names = [line.strip() for line in (self.members.data or "").splitlines() if line.strip()]
        tier = self.tier_id.data if self.audience.data is Audience.TIER else ""
        return Details(
            slug=self.slug.data or "",
            language=self.language.data,
            byline=self.byline.data or "",
            audience=self.audience.data,
            tier_id=UUID(tier) if tier else None,
            tags=tags,
            organisations=find_organisations(names),
            success=self.success.data,
        )


def find_organisations(names: list[str]) -> list[Organisation]:
    """Return the organisations of some names or addresses. Raises StopValidation for an unknown."""
    rows = queries.organisations_called(names) if names else []
    by_id: dict[UUID, Organisation] = {}
    for name in names:
        fit = [row for row in rows if row.name_key == organisation_key(name) or row.slug == name]
        fit = [row for row in fit if name in {row.slug, row.display_name}] or fit
        if not fit:
            raise StopValidation(gettext("There is no organisation called “%(name)s”.", name=name))
        if len(fit) > 1:
            addresses = ", ".join(sorted(row.slug for row in fit))
            raise StopValidation(
                gettext("Several are called “%(name)s”. Write one of: %(addresses)s.",
                  name=name, addresses=addresses)
            )  # fmt: skip
        by_id[fit[0].id] = fit[0]
    return list(by_id.values())


class DetailsForm(VersionedForm, DetailsFields):
    """The same, remembering which version was on the screen."""


class OfVersion(Form):
    """Publishing what was on the screen: the newest version, for the readers that it had."""

    number = EditedVersion()
    seen = HiddenField()

    def show(self, number: int, seen: str = "") -> Self:
        """Remember the version and its readers. Another mistake does not hide new ones."""
        if self.number.errors or not self.errors:
            self.number.data = number
        if self.seen.errors or not self.errors:
            self.seen.data = seen
        return self


class PublishForm(OfVersion, ZonedForm):
    """From when on readers see an article."""

    at = ZonedField(
        _("From when on"),
        description=_("Leave it empty to publish now."),
        validators=[Optional()],
    )
    backdated = BooleanField(
        _("The story is from then"),
        description=_("Lists and feeds put it among the stories of that day."),
    )

    def validate_at(self, field: ZonedField) -> None:
        """Ask once more about a time that has passed: it is more often a slip than meant."""
        if field.data and field.data < request_time() and not self.backdated.data:
            message = _(
                "That has passed already. Choose a later time, or say below that it is meant."
            )
            raise StopValidation(message)

    @classmethod
    def about(cls, *_subjects: object) -> Self:
        """Begin with the cluster's zone."""
        return cls(zone=language.zone())


class NewVersionForm(OfVersion, BlankForm):
    """Whether readers are told of a new version."""

    small = BooleanField(
        _("It is a small correction"),
        description=_("Feeds then do not show the story as changed."),
    )


class ReturnForm(BlankForm):
    """What a reviewer wants changed."""

    note = Prose(
        _("What should change?"),
        description=_("The editors read it in the history of the article."),
        validators=[MaxLength(1000)],
    )


class ArchiveForm(VersionedForm, Form):
    """That an article is put away as it stood when the page was opened."""


class DeclineForm(VersionedForm, BlankForm):
    """Why a proposal becomes no article."""

    reason = Prose(
        _("Why not?"),
        description=_("Whoever proposed it reads this."),
        validators=[
            DataRequired(_("Write a sentence that the proposer will understand.")),
            MaxLength(1000),
        ],
    )
