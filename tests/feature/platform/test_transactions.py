"""One page is one transaction: what is kept, what is undone, and who waits for whom."""

import flask_migrate
import pytest
from flask import session as cookie
from sqlalchemy import create_engine, event, make_url, select, text
from werkzeug.exceptions import Unauthorized

from portal.core.errors import Clash, Mistake, NotAllowed, Refused
from portal.core.wording import Sentence
from portal.extensions import db
from portal.models import Organisation, Person
from portal.platform.database import engine_options, is_writing, separate_transaction, transaction
from portal.web.access import allows, everyone, signed_in
from portal.web.forms.fields import TrimmedField
from portal.web.forms.form import Form

pytestmark = pytest.mark.both_databases


@pytest.fixture
def organisation(make, session):
    organisation = make.Organisation(standfirst="before")
    session.commit()
    return organisation


@pytest.fixture
def signed(app, browser, make):
    """Enters a request as somebody who is signed in."""
    browser.sign_in(make.Person())
    with browser.client.session_transaction() as kept:
        token = kept["_user_id"]

    entered = []

    def enter(method, data=None):
        entered.append(app.test_request_context(method=method, data=data))
        entered[-1].push()
        cookie["_user_id"] = token

    yield enter
    for context in reversed(entered):
        context.pop()


def anybody(actor, subject):
    return True


def find(id, *, actor):
    return db.session.get(Organisation, id)


def page(act, **more):
    """A page about an organisation, open to anybody, that acts as told."""
    return allows(anybody, on=find, **more)(act)


def rewrite(organisation):
    organisation.standfirst = "after"
    db.session.flush()


@pytest.mark.parametrize(
    ("method", "status", "kept"),
    [
        ("GET", 200, False),
        ("HEAD", 200, False),
        ("GET", 302, False),
        ("POST", 200, True),
        ("POST", 302, True),
        ("POST", 409, False),
        ("POST", 422, False),
        ("POST", 500, False),
    ],
)
def test_only_a_write_that_succeeded_is_kept(session, organisation, signed, method, status, kept):
    def act(organisation):
        rewrite(organisation)
        return "", status

    signed(method)
    page(act)(id=organisation.id)
    session.rollback()
    assert (organisation.standfirst == "after") is kept


def test_a_guard_for_people_signed_in_is_shut_to_strangers_whatever_the_page_does(app, session):
    with app.test_request_context(), pytest.raises(Unauthorized):
        signed_in(lambda: "a page that never asks who is reading")()


def test_what_is_refused_is_undone_before_the_refusal_is_explained(organisation, signed):
    def spoil(organisation):
        rewrite(organisation)
        raise Refused(Sentence("Not like this."))

    signed("POST")
    with pytest.raises(Refused):
        page(spoil)(id=organisation.id)
    assert db.session.get(Organisation, organisation.id).standfirst == "before"


class Question(Form):
    """One answer, which says in which kind of transaction it was read."""

    class Meta:
        csrf = False

    word = TrimmedField()
    read_while_writing: bool | None = None

    def validate_word(self, field):
        Question.read_while_writing = is_writing()


def test_a_form_is_read_before_the_writing_begins_and_the_deed_is_done_inside(organisation, signed):
    inside = []

    def act(organisation, form):
        inside.append((form.accepted, is_writing()))
        return "", 302

    signed("POST", {"word": "x"})
    page(act, form=Question)(id=organisation.id)
    assert Question.read_while_writing is False
    assert inside == [(True, True)]


@pytest.mark.parametrize(
    ("refusal", "status"),
    [
        (Mistake("word", Sentence("Not that word.")), 422),
        (Clash({"word": "theirs"}, version=7), 409),
    ],
)
def test_what_only_the_deed_finds_comes_back_to_the_form_with_what_was_typed(
    organisation, signed, session, refusal, status, monkeypatch
):
    drawing = "portal.web.forms.form.render_template"
    monkeypatch.setattr(drawing, lambda *_, form, **__: form.word.data)

    def act(organisation, form):
        if form.accepted:
            rewrite(organisation)
            raise refusal
        return form.page("any.html")

    signed("POST", {"word": "mine"})
    response = page(act, form=Question)(id=organisation.id)
    assert (response.status_code, response.get_data(as_text=True)) == (status, "mine")
    session.rollback()
    assert organisation.standfirst == "before"


def test_rights_are_read_again_in_the_transaction_that_writes(organisation, signed, make, session):
    """Whoever loses a right between the two is turned away at the second look."""
    asked = []

    def once(actor, subject):
        asked.append(is_writing())
        return True

    signed("POST")
    allows(once, on=find)(lambda organisation: ("", 204))(id=organisation.id)
    assert asked == [False, True]


def test_what_a_deed_reads_itself_is_looked_up_once_and_who_may_do_it_twice(organisation, signed):
    looked, asked = [], []

    def look(id, *, actor):
        looked.append(is_writing())
        return id

    def may(actor, subject):
        asked.append((is_writing(), subject))
        return True

    signed("POST")
    allows(may, on=look, once=True)(lambda id: ("", 204))(id=organisation.id)
    assert looked == [False]
    assert asked == [(False, organisation.id), (True, organisation.id)]


def test_who_may_not_any_more_does_not_even_where_the_subject_is_looked_up_once(
    organisation, signed
):
    done = []
    signed("POST")
    with pytest.raises(NotAllowed):
        allows(lambda *_: not is_writing(), on=find, once=True)(done.append)(id=organisation.id)
    assert done == []


def test_a_page_for_everyone_asks_nobody_who_they_are(app, session):
    with app.test_request_context():
        app.preprocess_request()
        response = app.process_response(everyone(lambda: "hello")())
    assert response.data == b"hello"
    assert response.cache_control.public  # not so once the session was read


def test_a_separate_transaction_never_begins_inside_one_that_writes(app, session):
    with app.app_context():
        with transaction(), pytest.raises(RuntimeError, match="wait for itself"):
            separate_transaction().__enter__()
        with separate_transaction() as connection:
            assert connection.scalar(select(Person.id)) is None


def test_a_connection_that_was_cut_while_it_rested_is_made_anew(app, session):
    session.execute(text("SELECT 1"))  # so that it keeps a connection of its own
    assert one(app) == 1
    if session.get_bind().dialect.name == "postgresql":  # a file cuts nobody off
        others = "FROM pg_stat_activity WHERE datname = current_database()"
        cut = f"SELECT pg_terminate_backend(pid) {others} AND pid <> pg_backend_pid()"
        session.execute(text(cut))
        session.commit()
    assert one(app) == 1


def one(app):
    with app.app_context(), transaction(writing=False):
        return db.session.scalar(text("SELECT 1"))


def test_what_asks_for_no_transaction_of_its_own_has_none(app, session):
    with app.app_context():
        with transaction(writing=False):
            db.session.scalar(text("SELECT 1"))
        with db.engine.connect() as connection:
            settling = connection.execution_options(isolation_level="AUTOCOMMIT")
            # PostgreSQL does this in no transaction
            settling.execute(
                text({"sqlite": "ANALYZE", "postgresql": "VACUUM"}[settling.dialect.name])
            )


@pytest.fixture
def time_limits(app, session, dialect):
    """How long PostgreSQL lets statements take, of each transaction that begins from now on."""
    if dialect != "postgresql":
        pytest.skip("SQLite has no such limits")
    session.commit()
    seen = []
    with app.app_context():
        engine = db.engine

        def ask(connection):
            seen.append(connection.exec_driver_sql("SHOW statement_timeout").scalar())

        event.listen(engine, "begin", ask)
        yield seen
        event.remove(engine, "begin", ask)


@pytest.mark.on_postgresql
def test_postgresql_compiles_no_statement(app, server):
    if server is None:
        pytest.skip("SQLite has no such setting")
    with app.app_context():
        assert db.session.connection().exec_driver_sql("SHOW jit").scalar() == "off"


@pytest.mark.on_postgresql
def test_a_stricter_default_of_the_server_does_not_hide_what_others_did(server):
    if server is None:
        pytest.skip("SQLite has one writer at a time")
    stricter = {"options": r"-c default_transaction_isolation=repeatable\ read"}
    engine = create_engine(make_url(server).update_query_dict(stricter), **engine_options(server))
    with engine.connect() as connection:
        default = connection.scalar(text("SHOW default_transaction_isolation"))
        used = connection.scalar(text("SHOW transaction_isolation"))
    engine.dispose()
    assert (default, used) == ("repeatable read", "read committed")


def test_pages_have_their_time_whichever_connection_a_pooler_lends_them(time_limits):
    for _ in range(2):
        with transaction(writing=False):
            db.session.execute(text("RESET ALL"))
            db.session.commit()
    assert set(time_limits) == {"15s"}


def test_migrations_have_all_the_time_they_need(time_limits):
    flask_migrate.current()
    assert set(time_limits) == {"0"}
