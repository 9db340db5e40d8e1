"""What every guard does around its view: load, permit, read the form, act, commit."""

from collections.abc import Callable, Container
from functools import wraps

from flask import Response, flash, make_response, request
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.core.errors import Clash, Mistake, TooOften
from portal.extensions import db
from portal.models import Actor
from portal.platform import outages
from portal.platform.auth.who import find_actor, forget_rights, touch
from portal.platform.database import begin, lock_by_name
from portal.platform.locks import lock_account
from portal.web import confirmation, form_rates, unsent_forms
from portal.web.failed_commits import cookie_follows_rollback, retry_on_deadlock
from portal.web.forms.form import Form
from portal.web.forms.resending import require_same_answers
from portal.web.forms.uploads import discard_files, kept_files, store_files

SAFE = {"GET", "HEAD", "OPTIONS"}

View = Callable[..., ResponseReturnValue]
GuardedView = Callable[..., Response]
MakeForm = type[Form]
#: Permits once more, given what was found before, and returns that.
Again = Callable[..., tuple[object, ...]]


def wrap_view(
    page: View,
    enter: Callable[..., tuple[object, ...]],
    *,
    guard: object,
    form: MakeForm | None,
    again: Again | None = None,
    fresh: bool = False,
    even_barred: bool = False,
) -> GuardedView:
    """Make a page of a view: load its subject, permit, read the form, act, keep.

    Everything is looked up and permitted in a transaction that reads, and so is the form: hashing
    and picture work happen while no other writer waits. Only when there is something to write does
    one begin that writes, and in it subject and permission are looked at afresh. A guard with
    `again` asks there for the permission alone: its deed looks at the subject under a lock.

    Only a write that succeeded is kept, and it is kept in here, so that a clash which the database
    reports no earlier than at the commit is still explained to the person who caused it.
    """

    @wraps(page)
    def guarded_view(**address: object) -> Response:
        visit = GuardedRequest(page, enter, address, again=again)
        try:
            response = visit.read(form)
            if response is None:
                response = visit.write()
        finally:
            db.session.close()  # what was not kept is gone before an error page is drawn
        touch()
        return response

    guarded_view.__guard__ = guard  # type: ignore[attr-defined]  # read by guard_of
    guarded_view.__fresh__ = fresh  # type: ignore[attr-defined]  # read by the table of such pages
    guarded_view.__even_barred__ = even_barred  # type: ignore[attr-defined]  # as above
    guarded_view.__form__ = form  # type: ignore[attr-defined]  # read by tests of every form
    return guarded_view


class GuardedRequest:
    """One request to a guarded view."""

    def __init__(
        self,
        page: View,
        enter: Callable[..., tuple[object, ...]],
        address: dict[str, object],
        *,
        again: Again | None,
    ) -> None:
        self.page, self.enter, self.address, self.again = page, enter, address, again
        self.form: Form | None = None
        self.seen: tuple[object, ...] = ()

    def read(self, form: MakeForm | None) -> Response | None:
        """Look, permit and read the form; return the page unless there is something to write."""
        begin(writing=False)
        subjects = self.enter(**self.address)
        if confirmation.is_asked_for() and not unsent_forms.is_shown_again():
            return confirmation.ask()
        writing = request.method not in SAFE
        if writing:
            form_rates.count_form()
        if form is not None:
            self.form = form.about(*subjects)
            if writing and unsent_forms.is_shown_again():
                return self.show_again(subjects)
            if writing:
                try:
                    self.form.read()
                except TooOften as refusal:
                    return self.hold_back(self.form, refusal, subjects)
        if writing and (self.form is None or self.form.accepted):
            self.seen = subjects
            return None
        return self.answer(subjects)

    def show_again(self, subjects: tuple[object, ...]) -> Response:
        """Show the form filled in with what was sent, unread, for its writer to send it."""
        if find_actor():
            flash(_("Nothing is sent yet. This is what you wrote."), "info")
        response = self.answer(subjects)
        unsent_forms.forget_shown()
        return response

    def hold_back(self, form: Form, refusal: TooOften, subjects: tuple[object, ...]) -> Response:
        """Say on the form how long to wait; a deed without a page of its own says so elsewhere."""
        if request.url_rule is None or "GET" not in (request.url_rule.methods or ()):
            raise refusal
        form.hold_back(refusal)
        response = self.answer(subjects)
        response.status_code = 429
        response.headers["Retry-After"] = str(refusal.seconds)
        return response

    def write(self) -> Response:
        """Do the deed and keep it; a mistake that only the deed could find goes to its field."""
        try:
            actor = find_actor()
            if self.form is not None:
                db.session.rollback()
                store_files(self.form)  # while no transaction waits for the store
            response, file_keys = retry_on_deadlock(lambda: self.act(actor))
        except Exception as failure:
            if self.form is None or outages.is_unsure(failure):
                raise
            db.session.rollback()
            discard_files(self.form)
            if not isinstance(failure, Mistake | Clash):
                raise
            return self.explain(self.form, failure)
        if self.form is not None:
            db.session.rollback()  # no transaction waits for the store
            discard_files(self.form, but=file_keys)
        return response

    @cookie_follows_rollback()
    def act(self, actor: Actor | None) -> tuple[Response, Container[str]]:
        """Run the view and commit; return its answer, and the keys of the files that it kept."""
        response = self.answer(self.begin_writing(actor))
        if response.status_code >= 400:
            return response, ()
        file_keys = kept_files(self.form) if self.form is not None else ()
        db.session.commit()
        return response, file_keys

    def begin_writing(self, actor: Actor | None) -> tuple[object, ...]:
        """Begin the transaction, and return the subjects as they are in it."""
        forget_rights()
        begin(writing=True)
        if token := request.form.get("csrf_token"):  # a double click's second half waits here
            lock_by_name(request.path + token)
        if actor:
            lock_account(actor.id, shared=True)
        subjects = self.again(*self.seen) if self.again else self.enter(**self.address)
        if self.form is not None:
            require_same_answers(self.form)
        return subjects

    def explain(self, form: Form, refusal: Mistake | Clash) -> Response:
        """Show the form again with what was typed, and what is wrong beside it."""
        begin(writing=False)
        subjects = self.enter(**self.address)
        form.refuse(refusal)
        return self.answer(subjects)

    def answer(self, subjects: tuple[object, ...]) -> Response:
        """Ask the page."""
        arguments = subjects if self.form is None else (*subjects, self.form)
        return make_response(self.page(*arguments))
