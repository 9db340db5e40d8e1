"""What is asked about indicators: documents that prove them, the office, training."""

from datetime import date, timedelta
from typing import Self

from flask_babel import lazy_gettext as _
from wtforms import Field, SelectField
from wtforms.fields import SelectChoice
from wtforms.validators import (
    DataRequired,
    InputRequired,
    NumberRange,
    Optional,
    ValidationError,
)

from portal.core.amounts import read_number
from portal.excellence.indicators import policy
from portal.excellence.indicators.presentation import write_set_name
from portal.excellence.indicators.queries.indicators import (
    indicators_being_prepared,
    set_in_force,
    today,
)
from portal.excellence.indicators.queries.records import AHEAD, colleagues
from portal.excellence.indicators.service.documents import DocumentWords
from portal.excellence.indicators.service.office import PostWords
from portal.models import Cluster, EvidenceDocument, OfficePost
from portal.platform.auth.who import current_actor, request_time
from portal.platform.language import localized_text
from portal.web.forms.choices import as_id, as_optional_id, distinct_names, keep_choice
from portal.web.forms.fields import (
    DayField,
    Label,
    MaxLength,
    NewKey,
    PercentField,
    TrimmedField,
)
from portal.web.forms.form import BlankForm, Form, VersionedForm
from portal.web.forms.uploads import UploadField

LINE = MaxLength(200)
DAY = timedelta(days=1)


class ColleagueField(SelectField):  # type: ignore[misc]  # WTForms has no type hints
    """Somebody who works for the cluster."""

    def __init__(self, label: Label, **kwargs: object) -> None:
        super().__init__(label, [InputRequired(_("Choose somebody."))], coerce=as_id, **kwargs)
        self.choices = colleague_choices()


class HolderField(SelectField):  # type: ignore[misc]  # as above
    """Somebody who works for the cluster or did before, unless their name is written."""

    def __init__(self, label: Label, **kwargs: object) -> None:
        super().__init__(label, coerce=as_optional_id, **kwargs)
        nobody = SelectChoice("", _("Choose, or write a name"))
        self.choices = [nobody, *colleague_choices(former=True)]


def colleague_choices(*, former: bool = False) -> list[SelectChoice]:
    """Return who works for the cluster, to choose one; who did before too, if `former`."""
    people = colleagues(now=request_time(), former=former)
    names = distinct_names([(each.id, each.name, each.email) for each in people])
    return [SelectChoice(id, name) for id, name in names.items()]


class DocumentFields(Form):
    """What a document is, who looks after it, and until when it holds."""

    title = TrimmedField(
        _("What is it?"),
        [DataRequired(_("Write what it is.")), LINE],
        description=_("Such as “Statutes, adopted in 2024”."),
    )
    file = UploadField(
        _("File"),
        description=_(
            "PDF, Word, Excel, PowerPoint or a picture, at most 20 megabytes."
            " Leave it empty if somebody still has to get it."
        ),
    )
    url = TrimmedField(
        _("Or its address on the web"),
        [MaxLength(2000)],
        description=_("For the office only: experts get files, not links."),
    )
    owner_id = ColleagueField(_("Who looks after it?"))
    due_on = DayField(
        _("Until when does it hold?"),
        [InputRequired(_("Choose a day."))],
        description=_(
            "Or when it is due, if still missing. It appears on their desk a month before."
        ),
    )

    def validate_url(self, field: Field) -> None:
        """Take addresses of pages alone."""
        if field.data and not field.data.startswith(("https://", "http://")):
            raise ValidationError(str(_("Write an address that begins with https://.")))

    def words(self) -> DocumentWords:
        """Return what was said of the document."""
        return DocumentWords(
            title=self.title.data or "",
            url=self.url.data or "",
            owner_id=self.owner_id.data,
            due_on=self.due_on.data,
            upload=self.file.upload,
        )


class DocumentForm(DocumentFields):
    """A document that shows an indicator, or that somebody has to get."""

    key = NewKey()

    @classmethod
    def about(cls, *_subjects: object) -> Self:
        """Begin with the person who files it, and a year."""
        later = today() + timedelta(days=365)
        return cls(data={"owner_id": current_actor().id, "due_on": later})


class EditDocumentForm(VersionedForm, DocumentFields):
    """A document that there is already."""

    code = SelectField(_("Which indicator does it show?"))
    document: EvidenceDocument

    @classmethod
    def about(cls, document: EvidenceDocument) -> Self:
        """Fill in the stored values."""
        names = ("code", "title", "url", "owner_id", "due_on")
        form = cls(data={name: getattr(document, name) for name in names})
        form.document = document
        keep_choice(form.owner_id, document.owner_id, document.owner.name)
        form.offer_indicators()
        if form.edited_version.data is None:
            form.edited_version.data = document.version
        return form

    def offer_indicators(self) -> None:
        """Let the office choose among the indicators in force; others do not see those.

        An assessment keeps its numbers, so those are offered, too, until its evidence is frozen.
        """
        own = set_in_force(today()) if policy.membership_staff(current_actor()) else None
        if own is None:
            del self.code
            return
        self.code.choices = [
            SelectChoice(each.code, f"{each.code} {localized_text(each, 'name')}")
            for each in own.indicators
        ]
        for each in indicators_being_prepared():
            set_name = write_set_name(each.indicator_set)
            name = f"{each.code} {localized_text(each, 'name')} ({set_name})"
            keep_choice(self.code, each.code, name)
        keep_choice(self.code, self.document.code, self.document.code)

    def validate_file(self, _field: Field) -> None:
        """Require a file with a new link and a later day: experts would get the old one as new."""
        before, due_on = self.document, self.due_on.data
        is_later = before.due_on and due_on and due_on > before.due_on
        is_new_link = self.url.data not in ("", before.url)
        if before.file_id and is_new_link and is_later and not self.file.upload:
            raise ValidationError(
                _("Choose the new file, too. The experts get no links, and would get the old file.")
            )

    def validate_due_on(self, field: Field) -> None:
        """Require a new date with a new file or link: the stored one was for the old."""
        before, is_near = self.document, field.data and field.data <= today() + AHEAD
        is_new = self.file.upload or self.url.data not in ("", before.url)
        if is_new and is_near and field.data == before.due_on:
            raise ValidationError(
                _("Choose until when the new document holds. This day was for the old one, or for"
                  " getting it.")
            )  # fmt: skip


class FoundedForm(Form):
    """Since when there has been a cluster management."""

    founded_on = DayField(_("When was the cluster management founded?"), [Optional()])

    @classmethod
    def about(cls, *subjects: Cluster) -> Self:
        """Begin with the day that is kept."""
        return cls(obj=subjects[0])

    def validate_founded_on(self, field: Field) -> None:
        """Refuse a day that has not come."""
        if field.data and field.data > today():
            raise ValidationError(str(_("Choose a day that is not to come.")))


class PostFields(Form):
    """Who has a post in the office, what they do, and how much of a full post that is."""

    person_id = HolderField(_("Who?"))
    name = TrimmedField(
        _("Or their name, if they have no account"),
        [LINE],
        description=_("Write it in the same way each time: posts of one name are one person."),
        render_kw={"autocomplete": "off"},
    )
    title = TrimmedField(_("What do they do?"), [DataRequired(_("Write what they do.")), LINE],
                    description=_("Such as “Adviser”."))  # fmt: skip
    percent = PercentField(
        _("Share of a full post"),
        [InputRequired(_("Write a number.")), NumberRange(1, 100, _("Write 1 to 100."))],
    )
    from_on = DayField(_("First day"), [InputRequired(_("Choose a day."))])
    last_on = DayField(_("Last day"), [Optional()])

    def validate_person_id(self, field: Field) -> None:
        """Require a person or a name."""
        if field.data and self.name.data:
            raise ValidationError(str(_("Choose somebody or write a name, not both.")))
        if not field.data and not self.name.data:
            raise ValidationError(str(_("Choose somebody, or write their name.")))

    def words(self) -> PostWords:
        """Return what was said of the post."""
        last: date | None = self.last_on.data
        return PostWords(
            title=self.title.data or "",
            percent=self.percent.data,
            from_on=self.from_on.data,
            to_on=last + DAY if last else None,
            name=self.name.data or "",
        )


class PostForm(PostFields, BlankForm):
    """Somebody of the office who is not entered yet."""

    key = NewKey()


class EditPostForm(VersionedForm, PostFields):
    """A post that is entered."""

    @classmethod
    def about(cls, post: OfficePost) -> Self:
        """Fill in the stored values."""
        form = cls(obj=post, data={"last_on": post.to_on - DAY if post.to_on else None})
        if post.person and post.person.pseudonymised_at:  # chosen for no other post
            keep_choice(form.person_id, post.person.id, post.person.name)
        if form.edited_version.data is None:
            form.edited_version.data = post.version
        return form


class TrainingForm(BlankForm):
    """Training that somebody had."""

    key = NewKey()
    title = TrimmedField(_("What was it?"), [DataRequired(_("Write what it was.")), LINE],
                    description=_("Such as “Course on facilitation”."))  # fmt: skip
    held_on = DayField(_("When?"), [InputRequired(_("Choose a day."))])
    days = TrimmedField(
        _("How many days?"),
        [DataRequired(_("Write a number."))],
        description=_("Half days count: 0.5."),
    )
    half_days = 0

    def validate_days(self, field: Field) -> None:
        """Read whole and half days."""
        days = float(read_number(field.data or "") or 0)
        if not 0 < days <= 60 or days * 2 % 1:
            raise ValidationError(str(_("Write whole or half days, such as 1.5.")))
        self.half_days = int(days * 2)
