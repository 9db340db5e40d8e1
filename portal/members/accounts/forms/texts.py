"""Which versions of the texts a page showed whoever accepts them there."""

from uuid import UUID

from wtforms import Field, Form, HiddenField
from wtforms.validators import StopValidation

from portal.members.accounts.queries.current_texts import current_texts
from portal.members.accounts.service.accounts import NEWER, is_hex
from portal.platform.language import translate_sentence
from portal.web.forms.fields import DisplayValue


class TextsField(DisplayValue, HiddenField):  # type: ignore[misc]  # WTForms has no type hints
    """Carries the current versions of the texts; `revision_ids` are those that came back."""

    def display_value(self) -> str:
        """Name the versions that stand now, whichever were sent."""
        return " ".join(sorted(id.hex for id in current_texts()))

    @property
    def revision_ids(self) -> frozenset[UUID]:
        """The versions that whoever sent the form was shown."""
        sent = str(self.raw_data[0]).split() if self.raw_data else []
        return frozenset(UUID(hex) for hex in sent if is_hex(hex))


def texts_unchanged(form: Form, accepts: Field) -> None:
    """Name changed texts beside other mistakes: the page that comes back carries the new ones."""
    shown = next(field for field in form if isinstance(field, TextsField)).revision_ids
    if shown and shown != set(current_texts()):
        accepts.data = None
        raise StopValidation(translate_sentence(NEWER))
