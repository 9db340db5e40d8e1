"""A page that has made its row, and is sent again with other answers."""

from hashlib import sha256
from uuid import uuid5

from flask import request

from portal.core.errors import SentBefore
from portal.platform.auth.who import find_actor, request_time
from portal.platform.double_submits import was_sent_otherwise
from portal.web.forms.fields import NewKey
from portal.web.forms.form import Form
from portal.web.forms.uploads import uploads


def require_same_answers(form: Form) -> None:
    """Raise SentBefore if the key was used with other answers: the deed would ignore these."""
    key = getattr(form, "key", None)
    if not isinstance(key, NewKey):
        return
    # The inputs of a nested form are named "<field>-…".
    typed = sorted(each for each in request.form.lists() if each[0].partition("-")[0] in form)
    chosen = [sha256(upload.content).hexdigest() for _field, upload in uploads(form)]
    actor = find_actor()
    own_key = uuid5(key.data, str(actor and actor.id))  # nobody learns what another sent
    if was_sent_otherwise(own_key, typed, chosen, now=request_time()):
        raise SentBefore
