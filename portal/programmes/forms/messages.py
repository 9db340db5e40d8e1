"""What is written about an application: to the other side, or for the team alone."""

from contextlib import suppress
from typing import Self
from uuid import UUID

from flask_babel import lazy_gettext as _
from wtforms import BooleanField, HiddenField
from wtforms.validators import InputRequired

from portal.platform import throttle
from portal.platform.auth.who import current_actor
from portal.programmes.queries.messages import Conversation
from portal.programmes.rules.messages import LONGEST
from portal.web.forms.fields import MaxLength, Prose
from portal.web.forms.form import BlankForm

#: The rate limit for each person; one message may go to a dozen people.
MOST = "30 per 1 hour"
WRITTEN = InputRequired(_("Write something first."))
SHORT_ENOUGH = MaxLength(LONGEST)


class SeenForm(BlankForm):
    """Carries the id of the last message that was on the screen."""

    seen = HiddenField()
    #: Whether `seen` stays as it was sent, so that the next try is still told of a newer message.
    keeps_seen = False

    @classmethod
    def after(cls, conversation: Conversation, **defaults: object) -> Self:
        """Make an empty form to stand below a conversation."""
        return cls(None, data={"seen": conversation.last_id, **defaults})

    @property
    def last_seen(self) -> UUID | None:
        """The last message that was on the screen, if the form says so."""
        with suppress(ValueError):
            return UUID(self.seen.data or "")
        return None


class MessageForm(SeenForm):
    """A message to the other side."""

    text = Prose(_("Your message"), validators=[WRITTEN, SHORT_ENOUGH])
    is_final = BooleanField(_("My message needs no answer"))

    def read(self) -> None:
        """Keep `seen` for a text that is not fit to send; else apply the rate limit."""
        super().read()
        self.keeps_seen = not self.accepted
        if self.accepted:
            throttle.hit(MOST, "application-message", str(current_actor().id))


class NoteForm(SeenForm):
    """A note that the programme team alone reads."""

    note = Prose(
        _("Note for the team"),
        description=_("The applicant never sees it."),
        validators=[WRITTEN, SHORT_ENOUGH],
    )
