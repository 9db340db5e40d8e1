"""Why staff do something, as everybody concerned reads it."""

from typing import ClassVar

from flask_babel import gettext, lazy_gettext as _

from portal.core.wording import Bilingual
from portal.platform import language
from portal.web.forms.fields import MaxLength, Prose
from portal.web.forms.form import Form


class ReasonInBothLanguages(Form):
    """A reason that may be written once more, in the language that the page does not have.

    `reason_field` is what the form calls the first of the two.
    """

    reason_field: ClassVar[str] = "reason"
    reason_again = Prose(
        _("The same in Norwegian"),
        description=_("Left empty, those who read Norwegian get what you wrote above, and a word"
                      " about its language."),
        validators=[MaxLength(4000)],
    )  # fmt: skip

    def __init__(self, *args: object, **kwargs: object) -> None:
        """Name the language of the first of the two: it is that of the page."""
        super().__init__(*args, **kwargs)
        label = self[self.reason_field].label
        label.text = gettext("%(question)s (in English)", question=label.text)

    def reason_by_language(self) -> Bilingual:
        """Return the reason in the languages in which it was written."""
        typed = Bilingual(self[self.reason_field].data or "", self.reason_again.data or "")
        return Bilingual(*language.in_order(typed))
