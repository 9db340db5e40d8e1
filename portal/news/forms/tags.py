"""What a tag is called, and which other it becomes a part of."""

from typing import Self
from uuid import UUID

from flask_babel import lazy_gettext as _
from wtforms import SelectField
from wtforms.fields import SelectChoice
from wtforms.validators import DataRequired

from portal.core.alphabet import name_key
from portal.models import Tag
from portal.news.queries import tags as queries
from portal.news.service.tags import TagNames
from portal.platform import language
from portal.web.forms.fields import MaxLength, TrimmedField
from portal.web.forms.form import Form, VersionedForm

SHORT = MaxLength(60)


class NewTagForm(Form):
    """What a tag is called in both languages."""

    label_en = TrimmedField(
        _("Name in English"), validators=[DataRequired(_("Write the name in English.")), SHORT]
    )
    label_nb = TrimmedField(
        _("Name in Norwegian"), validators=[DataRequired(_("Write the name in Norwegian.")), SHORT]
    )

    def labels(self) -> TagNames:
        """Return the submitted values."""
        return TagNames(label_en=self.label_en.data or "", label_nb=self.label_nb.data or "")


class TagForm(VersionedForm, NewTagForm):
    """Edit an existing tag."""


class MergeForm(Form):
    """Which other tag one becomes a part of."""

    into = SelectField(
        _("Which tag does it become a part of?"),
        validators=[DataRequired(_("Choose the tag that stays."))],
    )

    @classmethod
    def about(cls, tag: Tag) -> Self:
        """Offer the other tags as the reader calls them."""
        form = cls()
        labels = ((str(t.id), language.localized_text(t, "label")) for t in queries.other_tags(tag))
        by_label = sorted(labels, key=lambda each: name_key(each[1]))
        first = SelectChoice("", _("Choose a tag"))
        form.into.choices = [first, *(SelectChoice(*each) for each in by_label)]
        return form

    @property
    def target_id(self) -> UUID:
        """The tag that stays."""
        return UUID(self.into.data)
