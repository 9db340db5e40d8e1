"""What somebody wrote that could not be taken: it is shown again in its form, to its writer alone.

The token of a form says to whom the form was shown, also after their session has ended. Passwords,
codes and files are never kept.
"""

from collections.abc import Iterable
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from uuid import UUID

from flask import current_app, request, session
from flask_wtf.csrf import generate_csrf
from itsdangerous import BadData, URLSafeTimedSerializer
from sqlalchemy import Connection, delete, select
from werkzeug.exceptions import ClientDisconnected, HTTPException
from wtforms import Field, HiddenField, PasswordField, TextAreaField
from wtforms.fields.core import UnboundField

from portal.core.legible import without_controls
from portal.models import Person, PersonState, UnsentForm
from portal.platform import tokens
from portal.platform.database import insert, separate_transaction
from portal.web.authentication import find_actor_if_known
from portal.web.forms.fields import OneTimeCode
from portal.web.forms.form import EditedVersion, Form

#: Where a session and a form keep the token, as Flask-WTF calls it, and how it signs it there.
TOKEN, SIGNED_AS = "csrf_token", "wtf-csrf-token"
#: A field that says: only show the form again, filled in. It holds the key of what was kept.
SHOWN_AGAIN = "shown_again"
#: What no form needs once more, whatever it asks.
NEVER = frozenset({TOKEN, SHOWN_AGAIN, "credential", "carried"})
#: For how long forms wait for their writer, and how many of one person.
VALID, MOST = timedelta(days=1), 5


@dataclass(frozen=True, kw_only=True)
class SentForm:
    """A form as it was sent: where, and each text by the name of its field."""

    path: str
    texts: list[tuple[str, str]] = field(default_factory=list)
    files: bool = False
    id: str = ""


def form_token() -> str:
    """Return the token of the forms of this page, which says to whom they are shown."""
    actor = find_actor_if_known()
    reader = actor.id.hex if actor else ""
    if TOKEN not in session or reader_in(session[TOKEN]) not in {"", reader}:
        session[TOKEN] = f"{tokens.new_secret()}.{reader}"
    return str(generate_csrf())


def reader_in(secret: object) -> str:
    """Return the key of the person for whom a token was made; nothing for a stranger."""
    return str(secret).partition(".")[2]


def reader_of_form() -> str | None:
    """Return to whom the form was shown that this request sent.

    None if it is none of ours, or was cut off on its way.
    """
    signed = URLSafeTimedSerializer(str(current_app.config["SECRET_KEY"]), salt=SIGNED_AS)
    try:
        return reader_in(signed.loads(request.form.get(TOKEN, "")))
    except (BadData, ClientDisconnected):
        return None


def fields_of(form: object, *kinds: type[Field]) -> Iterable[str]:
    """Name the fields of some kinds that the class of a form has."""
    for name in dir(form) if isinstance(form, type) else ():
        attribute = getattr(form, name, None)
        if isinstance(attribute, UnboundField) and issubclass(attribute.field_class, kinds):
            yield name


def form_class(endpoint: str | None = None) -> object:
    """Return the class of an endpoint's form, by default this request's, if there is one."""
    view = current_app.view_functions.get(endpoint or request.endpoint or "")
    return getattr(view, "__form__", None)


def texts_to_copy(form: SentForm | UnsentForm) -> list[str]:
    """Return the texts of several words that somebody wrote: none from hidden fields."""
    hidden = set(fields_of(form_class_at(form.path), HiddenField, EditedVersion))
    return [text for name, text in form.texts if name not in hidden and " " in text.strip()]


def form_class_at(path: str) -> object:
    """Return the class of the form that is sent to an address, if there still is one."""
    try:
        endpoint, _values = current_app.url_map.bind("").match(path.partition("?")[0], "POST")
    except HTTPException:
        return None
    return form_class(endpoint)


def sent_form() -> SentForm:
    """Return what this request sent, without what is secret."""
    never = NEVER | set(fields_of(form_class(), PasswordField, OneTimeCode))
    texts = request.form.items(multi=True)
    return SentForm(
        path=request.full_path.rstrip("?"),
        texts=[(name, without_controls(text)) for name, text in texts if name not in never],
        files=any(file.filename for file in request.files.values()),
    )


def written_form() -> SentForm | None:
    """Return what this request sent if somebody wrote it, and there is a page that shows it again.

    A form that has no page at its own address is shown again for its longer texts alone.
    """
    form = form_class()
    if request.method != "POST" or form in {None, Form}:
        return None
    sent = sent_form()
    own_page = request.url_rule is not None and "GET" in (request.url_rule.methods or ())
    unwritten = set(fields_of(form, HiddenField, EditedVersion))
    longer = set(fields_of(form, TextAreaField))
    written = any(
        text.strip() and (name not in unwritten if own_page else name in longer)
        for name, text in sent.texts
    )
    return sent if written else None


def own_form() -> SentForm | None:
    """Return what this request sent, if it was written by whoever is in this browser now."""
    reader = reader_of_form()
    mine = reader is not None and reader in {"", reader_in(session.get(TOKEN, ""))}
    return written_form() if mine else None


def save_form(*, now: datetime) -> bool:
    """Keep what this request sent until its writer signs in. Return whether there was anything."""
    reader, sent = reader_of_form(), written_form()
    if not reader or sent is None:
        return False
    with separate_transaction() as connection:
        writer = select(Person.id).where(
            Person.id == UUID(reader), Person.state == PersonState.ACTIVE
        )
        person_id = connection.scalar(writer.with_for_update(read=True, key_share=True))
        if person_id is None:
            return False
        make_room(connection, person_id, sent)
        row = insert(UnsentForm).values(
            person_id=person_id,
            path=sent.path,
            texts=sent.texts,
            files=sent.files,
            expires_at=now + VALID,
            version=1,
        )
        connection.execute(row)
    return True


def make_room(connection: Connection, person_id: UUID, sent: SentForm) -> None:
    """Remove the same form if it was sent before, and the oldest of too many."""
    rows = connection.execute(
        select(UnsentForm.id, UnsentForm.path, UnsentForm.texts)
        .where(UnsentForm.person_id == person_id)
        .order_by(UnsentForm.id.desc())
    ).all()
    texts = [list(pair) for pair in sent.texts]
    others = [row.id for row in rows if (row.path, row.texts) != (sent.path, texts)]
    gone = {row.id for row in rows} - set(others[: MOST - 1])
    connection.execute(delete(UnsentForm).where(UnsentForm.id.in_(gone)))


def is_shown_again() -> bool:
    """Tell whether this request only wants its form back, filled in."""
    return SHOWN_AGAIN in request.form


def forget_shown() -> None:
    """Remove what was kept, once its writer has it back."""
    actor, key = find_actor_if_known(), request.form.get(SHOWN_AGAIN, type=UUID)
    if actor and key:
        with separate_transaction() as connection:
            own = UnsentForm.person_id == actor.id, UnsentForm.id == key
            connection.execute(delete(UnsentForm).where(*own))
