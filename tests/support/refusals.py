"""Forms that are refused: kept open for a while, or overtaken while they are sent."""

from contextlib import contextmanager
from contextvars import Context
from unittest.mock import patch

from sqlalchemy import func, select

from portal.models import AuditEvent
from portal.web import view_wrapper
from tests.support.browser import data_to_submit


def keep_open(browser, endpoint, answers=None, **where):
    """Open a form and fill it in. Return a function that sends it."""
    typed = data_to_submit(browser.get(endpoint, **where).select_one("main form[method=post]"))
    return lambda expect: browser.send(endpoint, typed | (answers or {}), expect=expect, **where)


@contextmanager
def before_saving(other):
    """Let `other` happen once, after a form's answers were accepted and before they are saved."""
    store_files, waiting = view_wrapper.store_files, [other]

    def let_other_pass(form):  # here a request is between its two transactions
        if waiting:
            Context().run(waiting.pop())  # so that the two requests share nothing
        store_files(form)

    with patch.object(view_wrapper, "store_files", let_other_pass):
        yield


def overtaken(send, other, *, expect):
    """Send a form, and let `other` happen just before it is saved."""
    with before_saving(other):
        return send(expect)


def change(session, row, **values):
    for name, value in values.items():
        setattr(row, name, value)
    session.commit()


def count(session, model=AuditEvent):
    return session.scalar(select(func.count()).select_from(model))


def error_at(page, field):
    return page.find(id=f"{field}-error").text


def typed_in(page):
    return data_to_submit(page.select_one("main form[method=post]"))
