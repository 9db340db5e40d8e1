"""Fields for files and pictures."""

from collections.abc import Container, Iterator
from contextlib import suppress
from typing import Any

from flask import request
from flask_wtf.file import FileField
from wtforms.validators import StopValidation

from portal.core.errors import Mistake, Refused, Unavailable
from portal.core.networks import network_of
from portal.core.wording import N_, Sentence
from portal.platform import files, throttle
from portal.platform.auth.who import find_actor
from portal.platform.language import translate_sentence
from portal.web.forms.form import Form

#: Files that one account sends: reading a picture takes seconds of a processor.
FILES = "200 per 1 hour"
NOT_STORED = Sentence(
    N_("Files cannot be saved just now. Choose it again in a few minutes, or go on without it.")
)


class UploadField(FileField):  # type: ignore[misc]  # WTForms has no type hints
    """A file; after validation `upload` holds it checked and, if a picture, written anew."""

    check = staticmethod(files.check_upload)
    accept = files.ACCEPTED
    upload: files.Upload | None = None

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        render_kw = {"accept": self.accept} | (kwargs.pop("render_kw", None) or {})
        super().__init__(*args, render_kw=render_kw, **kwargs)

    def pre_validate(self, form: Form) -> None:
        """Look at the content, before anything is written."""
        if not self.data:
            return
        actor = find_actor()
        throttle.hit(FILES, "files", str(actor.id) if actor else network_of(request.remote_addr))
        try:
            self.upload = self.check(self.data.read(), self.data.filename or "")
        except Refused as refusal:
            raise StopValidation(translate_sentence(refusal.reason)) from refusal


class PictureField(UploadField):
    """A picture, which is decoded and written anew."""

    check = staticmethod(files.picture)
    accept = files.ACCEPTED_PICTURES


def store_files(form: Form) -> None:
    """Store what an accepted form brings, before its deed begins. Raises Mistake if that fails."""
    for field, upload in uploads(form):
        try:
            field.upload = files.store_bytes(upload)
        except Unavailable as error:
            raise Mistake(field.short_name, NOT_STORED) from error


def stored_keys(form: Form) -> list[str]:
    """Return where the files that a form brings or has copied are stored."""
    sent = [upload.key for _field, upload in uploads(form) if upload.key]
    return [*sent, *form.keys_of_copies]


def kept_files(form: Form) -> Container[str]:
    """Return the keys of a form's files that its deed kept; a second press keeps none."""
    keys = stored_keys(form)
    return files.named_keys(keys) if keys else ()


def discard_files(form: Form, *, but: Container[str] = ()) -> None:
    """Take back what was stored and not kept: no deletion or erasure would find it later."""
    with suppress(Unavailable):
        for key in stored_keys(form):
            if key not in but:
                files.remove_bytes(key)


def uploads(form: Form) -> Iterator[tuple[UploadField, files.Upload]]:
    """Yield the questions that were answered with a file to be kept, and the files."""
    for field in form:
        if isinstance(field, UploadField) and isinstance(field.upload, files.Upload):
            yield field, field.upload
