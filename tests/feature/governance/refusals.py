"""Forms that are refused: kept open for a while, or overtaken while they are sent."""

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


def overtaken(send, other, *, expect):
    """Send a form, and let `other` happen after its answers were accepted, before it is saved."""
    store_files, waiting = view_wrapper.store_files, [other]

    def let_other_pass(form):
        if waiting:
            Context().run(waiting.pop())  # so that the two requests share nothing
        store_files(form)

    with patch.object(view_wrapper, "store_files", let_other_pass):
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
