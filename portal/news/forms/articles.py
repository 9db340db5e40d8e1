"""The text of an article: written by editors, and proposed by members."""

from typing import Self

from flask_babel import lazy_gettext as _
from wtforms import BooleanField, SelectField, SubmitField
from wtforms.fields import SelectChoice
from wtforms.validators import DataRequired, StopValidation

from portal.models import Article
from portal.news import rules
from portal.news.queries import articles as queries
from portal.news.service.articles import Text, text_values
from portal.platform import language, throttle
from portal.platform.auth.who import current_actor
from portal.platform.language import NAMES, translate_sentence
from portal.web.forms.fields import MarkedText, MaxLength, NewKey, Prose, TrimmedField
from portal.web.forms.form import Form, VersionedForm, earlier_version
from portal.web.forms.uploads import PictureField

MARKS = _(
    "An empty line begins a paragraph, ## a heading, - a list; **strong**, and [words](address)"
    " for a link."
)
PROPOSALS = "10 per 1 hour"
LENGTH_OF_STORY = MaxLength(40_000)
LANGUAGES = [SelectChoice(key, name) for key, name in NAMES.items()]


class TextFields(Form):
    """The text and picture of an article; `preview` shows it without saving."""

    title = TrimmedField(
        _("Title"),
        [
            DataRequired(_("Write a title.")),
            MaxLength(140),
        ],
    )
    standfirst = Prose(
        _("Standfirst"),
        description=_("One or two sentences that make people read on. They stand in lists."),
        validators=[MaxLength(400)],
    )
    body = MarkedText(
        _("Story"),
        description=MARKS,
        validators=[LENGTH_OF_STORY],
    )
    picture = PictureField(
        _("Picture"),
        description=_("PNG, JPEG, WebP or HEIC, at most 20 megabytes and 50 megapixels. Choose it"
                      " last: a preview does not keep it."),
    )  # fmt: skip
    unpictured = BooleanField(_("Take the present picture away"))
    alternative = TrimmedField(
        _("What the picture shows"),
        description=_("Needed with a picture, unless it is decoration. Read aloud to people who do"
                      " not see it."),
        validators=[MaxLength(300)],
    )  # fmt: skip
    decorative = BooleanField(_("The picture is only decoration and says nothing"))
    credit = TrimmedField(
        _("Credit"),
        description=_("Who took the picture, as it should stand beside it."),
        validators=[MaxLength(140)],
    )
    preview = SubmitField(_("Preview"))
    shown = False
    pictured = False

    def validate_picture(self, field: PictureField) -> None:
        """Refuse words about no picture: after a preview the file must be chosen again."""
        if field.data or self.pictured or self.preview.data:
            return
        if self.alternative.data:
            raise StopValidation(str(_("Choose the picture again, or empty its description.")))
        if self.credit.raw_data and self.credit.data:
            raise StopValidation(str(_("Choose the picture again, or empty its credit.")))

    def validate_alternative(self, field: TrimmedField) -> None:
        """Require words for a picture, or that it needs none."""
        stays = self.pictured and not self.unpictured.data
        if not (stays or self.picture.data):
            return
        if reason := rules.why_undescribed(self.text()):
            raise StopValidation(translate_sentence(reason))

    def read(self) -> None:
        """Save nothing when only a preview was asked for."""
        super().read()
        self.shown = self.accepted and bool(self.preview.data)
        self.accepted = self.accepted and not self.shown

    def text(self) -> Text:
        """Return the submitted values."""
        return Text(
            title=self.title.data or "",
            standfirst=self.standfirst.data or "",
            body=self.body.data or "",
            picture=self.picture.upload,
            unpictured=bool(self.unpictured.data),
            alternative=self.alternative.data or "",
            decorative=bool(self.decorative.data),
            credit=self.credit.data or "",
        )


class WrittenText(TextFields):
    """A text that there is already."""

    @classmethod
    def about(cls, article: Article) -> Self:
        """Fill in the newest version."""
        newest = queries.newest_version(article)
        form = cls(data=text_values(newest))
        form.pictured = newest.picture_id is not None
        return form


class TextForm(VersionedForm, WrittenText):
    """Another version of an article."""

    @classmethod
    def about(cls, article: Article) -> Self:
        """Take the words of an earlier version that was chosen; the picture stays as it is."""
        form: Self = super().about(article)
        if (number := earlier_version()) and not form.is_submitted():
            earlier = queries.revision(article.id, number, actor=current_actor())
            for field in (form.title, form.standfirst, form.body):
                field.data = getattr(earlier, field.name)
        return form


class NewArticleForm(TextFields):
    """The first version of an article."""

    key = NewKey()
    language = SelectField(_("Language"), choices=LANGUAGES)

    @classmethod
    def about(cls, *_subjects: object) -> Self:
        """Begin in the language that the editor reads."""
        return cls(language=language.current())


class ProposalForm(NewArticleForm):
    """What somebody proposes about an organisation of theirs."""

    organisation_id = SelectField(_("About"))
    body = MarkedText(
        _("Story"),
        description=MARKS,
        validators=[DataRequired(_("Write the story itself.")), LENGTH_OF_STORY],
    )

    @classmethod
    def about(cls, *_subjects: object) -> Self:
        """Offer the members that somebody belongs to, the one they act for first."""
        actor = current_actor()
        acting = actor.acting
        form = cls(
            language=language.current(),
            organisation_id=str(acting.organisation_id) if acting else "",
        )
        form.organisation_id.choices = [
            SelectChoice(str(each.organisation_id), each.organisation_name)
            for each in actor.standings
            if each.member or form.is_submitted()  # the service says why, and the text is kept
        ]
        return form

    def read(self) -> None:
        """Count what is sent: each stands on every editor's desk. Raises TooOften."""
        super().read()
        if self.accepted:
            throttle.hit(PROPOSALS, "propose", str(current_actor().id))


class EditProposalForm(TextForm):
    """Another version of a proposal, which needs its story as the first did."""

    body = ProposalForm.body
