"""A submitted form, carried through re-authentication and submitted again afterwards.

It is a hidden field, signed for the session. Passwords, codes and files are left out.
"""

from uuid import UUID

from flask import current_app
from itsdangerous import BadSignature, URLSafeTimedSerializer

from portal.web.unsent_forms import SentForm, sent_form

#: How long somebody has to prove who they are, in seconds.
VALID = 900


def signer() -> URLSafeTimedSerializer:
    """Return the serializer that signs a packed form."""
    return URLSafeTimedSerializer(str(current_app.config["SECRET_KEY"]), salt="carried")


def pack_form(session_id: UUID | None) -> str:
    """Pack up what this request sent, for one session."""
    sent = sent_form()
    return str(signer().dumps([str(session_id), sent.path, sent.texts, sent.files]))


def unpack_form(packed: str | None, session_id: UUID | None) -> SentForm | None:
    """Unpack it; what another session packed, or what is old, is nothing."""
    try:
        owner, path, texts, files = signer().loads(packed or "", max_age=VALID)
    except (BadSignature, ValueError, TypeError):
        return None
    if owner != str(session_id):
        return None
    return SentForm(path=path, texts=[(name, text) for name, text in texts], files=files)
