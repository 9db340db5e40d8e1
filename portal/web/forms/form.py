"""The base of every form: how it is read, and how it is shown again."""

from collections.abc import Mapping, Sequence
from functools import cache
from typing import Any, Self

from babel.support import NullTranslations, Translations
from flask import render_template, request
from flask_babel import lazy_gettext as _
from flask_wtf import FlaskForm
from flask_wtf.file import FileField
from markupsafe import Markup, escape
from uuid_utils.compat import uuid7
from werkzeug.datastructures import CombinedMultiDict, MultiDict
from wtforms import (
    Field,
    HiddenField,
    PasswordField,
    SelectField,
    SelectMultipleField,
    TextAreaField,
)
from wtforms.fields.choices import Choice
from wtforms.fields.core import UnboundField
from wtforms.i18n import messages_path
from wtforms.widgets import HiddenInput, Select

from portal.core.errors import Clash, Mistake, SentBefore, TooOften
from portal.core.legible import legible, without_controls
from portal.platform import language
from portal.platform.language import OtherLanguage, translate_sentence
from portal.web.forms.fields import DisplayValue, FormKey, WholeField


@cache
def words_of_wtforms(language: str) -> NullTranslations:
    """Return what WTForms says by itself in a language; Flask-WTF reads it for every request."""
    return Translations.load(messages_path(), [language], domain="wtforms")


class ShortSelect(Select):  # type: ignore[misc]  # WTForms has no type hints
    """Writes a plain option in one go: of countries and time zones there are hundreds."""

    @classmethod
    def render_option(cls, choice: Choice, **kwargs: object) -> object:
        """Write one option."""
        if kwargs or choice.render_kw or choice.selected or isinstance(choice.value, bool):
            return super().render_option(choice, **kwargs)
        value, label = escape(choice.value), escape(choice.label or choice.value)
        return Markup(f'<option value="{value}">{label}</option>')  # noqa: S704 - both escaped


#: Somebody else was first, or took it off the list.
NOT_OFFERED = _("Choose from what is offered now. The list may have changed.")
#: Their answers are the same, or what they changed is not asked here.
SAVED_MEANWHILE = _(
    "Somebody else saved this while you were writing, or you pressed twice. No answer here differs"
    " from theirs. Send it once more if it is still right."
)
#: Stands for what the browser sent, which a form reads unless it is given something else.
SENT = object()


class Form(FlaskForm):  # type: ignore[misc]  # Flask-WTF has no type hints
    """A form that knows how to be read and shown. On its own it only presses a button.

    `accepted` says that it was sent and nothing is wrong with it. `theirs` holds, by field, what
    somebody else saved meanwhile.
    """

    accepted: bool = False
    was_saved: bool = False
    theirs: Mapping[str, object] = {}
    #: Files that `read` put in the store; those that the deed does not keep are taken out again.
    keys_of_copies: Sequence[str] = ()

    class Meta(FlaskForm.Meta):  # type: ignore[misc]  # as above
        """How a form reads what was sent."""

        csrf = False  # CSRFProtect looks at every request that changes something, with form or not

        def get_translations(self, _form: "Form") -> NullTranslations:
            """Return what WTForms says by itself, in the reader's language."""
            return words_of_wtforms(language.current())

        def bind_field(
            self, form: "Form", unbound_field: UnboundField, options: dict[str, object]
        ) -> Field:
            """Bind a field; one that offers choices says in our words what can be wrong."""
            field = super().bind_field(form, unbound_field, options)
            if isinstance(field, SelectField):
                field.invalid_choice_message = field.invalid_choice_message or NOT_OFFERED
                field.invalid_value_message = field.invalid_value_message or NOT_OFFERED
            return field

        def render_field(self, field: Field, render_kw: Mapping[str, object]) -> object:
            """Write a field; an option, which holds no other element, names its own language."""
            for choice in getattr(field, "choices", None) or ():
                label = getattr(choice, "label", "")
                if isinstance(label, OtherLanguage):
                    choice.label = str(label)
                    choice.render_kw = {"lang": label.language, **choice.render_kw}
            if type(field.widget) is Select:
                field.widget = ShortSelect(multiple=field.widget.multiple)
            field.flags.drawn = True
            return super().render_field(field, render_kw)

        def wrap_formdata(self, form: "Form", formdata: Any) -> Any:
            """Take what a page of ours sends: texts, and files where files are asked for.

            Never JSON, whose values may be of any kind. Here, once for every field, texts become
            legible. A password alone stays as it is: another one would fit no more.
            """
            if formdata is not SENT:
                return formdata
            if not form.is_submitted() or not (request.form or request.files):
                return None
            secret = {field.name for field in form if isinstance(field, PasswordField)}
            typed = MultiDict(
                (name, without_controls(text) if name in secret else read_text(text))
                for name, text in request.form.items(multi=True)
            )
            for field in form:
                if isinstance(field, SelectMultipleField) and field.name in typed:
                    typed.setlist(field.name, dict.fromkeys(typed.getlist(field.name)))
            wanted = {field.name for field in form if isinstance(field, FileField)}
            sent = request.files.items(multi=True)
            files = MultiDict((name, file) for name, file in sent if name in wanted)
            return CombinedMultiDict((files, typed))

    def __init__(self, formdata: object = SENT, **kwargs: object) -> None:
        super().__init__(formdata=formdata, **kwargs)

    @classmethod
    def about(cls, *subject: Any, **_kwargs: Any) -> Self:
        """Make the form for what the page is about, if anything, filled in with what is kept."""
        return cls(obj=subject[0] if subject else None)

    def read(self) -> None:
        """Read what was sent. Slow work, such as hashing, belongs in the fields' validation."""
        self.accepted = bool(self.validate())

    def hold_back(self, refusal: TooOften) -> None:
        """Say how long to wait, after too many tries."""
        self.accepted = False
        self.form_errors.append(translate_sentence(refusal.reason))

    def refuse(self, refusal: Mistake | Clash) -> None:
        """Take in what only the deed could find: a mistake, or that somebody was first."""
        self.accepted = False
        if isinstance(refusal, Clash):
            self.clash(refusal)
            return
        if isinstance(refusal, SentBefore):
            self[refusal.field].data = uuid7()
            self.say_saved(translate_sentence(refusal.reason))
            return
        field = self[refusal.field] if refusal.field in self else next(iter(self), None)
        if field is None:
            self.form_errors.append(translate_sentence(refusal.reason))
        else:
            field.errors = [*field.errors, translate_sentence(refusal.reason)]

    def clash(self, clash: Clash) -> None:
        """Put what another saved beside what was typed; sending again then means to replace it."""
        self.theirs = {
            name: value
            for name, value in clash.theirs.items()
            if name in self and is_other(self[name].data, value)
        }
        for name, value in self.theirs.items():
            self[name].theirs = value
        if not self.theirs:
            self.say_saved(str(SAVED_MEANWHILE))
        if "edited_version" in self:
            self["edited_version"].data = clash.version

    def say_saved(self, text: str) -> None:
        """Show the form again because it was saved meanwhile, not because of a mistake."""
        self.accepted, self.was_saved = False, True
        self.form_errors.append(text)

    def page(self, template: str, **context: object) -> tuple[str, int]:
        """Render the form; with mistakes it comes back as 422, after a clash as 409."""
        status = 409 if self.theirs else 422 if self.errors else 200
        return render_template(template, form=self, **context), status

    def texts_not_drawn(self) -> list[str]:
        """Return the longer texts that were sent, if the page so far has left their fields out."""
        left_out = (f for f in self if isinstance(f, TextAreaField) and not f.flags.drawn)
        return [text for field in left_out for text in field.raw_data or () if text]


def read_text(text: str) -> str:
    """Return a text as it was meant; spaces alone, which `InputRequired` would take, are none."""
    text = legible(text)
    return "" if text.isspace() else text


def is_other(mine: object, theirs: object) -> bool:
    """Tell whether two answers differ. In which order something was ticked is no difference."""
    if isinstance(mine, list) and isinstance(theirs, list):
        return sorted(map(str, mine)) != sorted(map(str, theirs))
    return mine != theirs


class BlankForm(Form):
    """A form that begins empty, whatever it is about."""

    @classmethod
    def about(cls, *_subject: Any, **_kwargs: Any) -> Self:
        """Begin with nothing."""
        return cls()


class KeyedButton(BlankForm):
    """A button that asks nothing, and does its work once though it is pressed twice."""

    key = FormKey()


class EditedVersion(DisplayValue, WholeField):
    """The version that was on the screen when somebody began to edit, in a `VersionedForm`."""

    widget = HiddenInput()

    def display_value(self) -> str:
        """Show the version that is on the screen now, not the one that was sent before a clash."""
        return "" if self.data is None else str(self.data)


class SeenVersion(EditedVersion):
    """The version of the terms that somebody read before agreeing to them."""

    current: int | None = None

    def display_value(self) -> str:
        """Keep what was sent, until the form has said that it changed."""
        version = self.current if self.errors or self.data is None else self.data
        return "" if version is None else str(version)


class SeenFingerprint(DisplayValue, HiddenField):  # type: ignore[misc]  # WTForms has no type hints
    """What somebody had read when they opened a form; `current` is what holds now."""

    current = ""

    def display_value(self) -> str:
        """Keep what was sent, until the form has said that it changed."""
        return self.current if self.errors or not self.data else str(self.data)


def earlier_version() -> int | None:
    """Return the number of the version from which somebody begins to write anew, if they do."""
    number = request.args.get("from", "")
    return int(number) if number.isdecimal() and len(number) < 7 else None


class VersionedForm:
    """A form about something that two people may edit at once."""

    edited_version = EditedVersion()

    @classmethod
    def about(cls, *subjects: Any) -> Any:
        """Remember which version is being edited."""
        subject = subjects[0]
        form = super().about(*subjects)  # type: ignore[misc]  # of Form, by inheritance
        if form.edited_version.data is None:
            form.edited_version.data = subject.version
        return form
