"""People, organisations and delegates are found by any word, number or address, as typed."""

import pytest
from sqlalchemy import event, select

from portal.core import clock
from portal.extensions import db
from portal.members.accounts.queries.people import people
from portal.models import Delegate, NameWord, Organisation, Person
from portal.platform import names
from portal.platform.auth.who import actor_of
from portal.platform.names import are_called

pytestmark = pytest.mark.both_databases


@pytest.fixture
def found(app, session):
    """Return what finds the ids of rows that are called so."""

    def find(model, typed, *, found_in=""):
        session.commit()
        with app.app_context():
            called = are_called(typed, model.id, found_in=found_in or model.__tablename__)
            return db.session.scalars(select(model.id).where(called)).all()

    return find


@pytest.fixture(params=["few", "common"])
def _often(request, monkeypatch):
    """Ask both ways: what few have is gathered first, what is common is asked of each row."""
    if request.param == "common":
        monkeypatch.setattr(names, "COMMON", 0)


TYPED = [
    ("Kolstø", True),
    ("anders kol", True),
    ("Kolsto", False),
    ("ONeil", True),
    ("o’neil kolstø", True),
    ("marie", True),
    ("Anne\u2011Marie\u200b", True),
    ("+47 912 34 567", True),
    ("91234", True),
    ("fjord.example", True),
    ("nders", False),
    ("%", False),
]


@pytest.mark.usefixtures("_often")
def test_a_person_is_found_by_the_beginning_of_any_word(make, found, subtests):
    name = "Anders Anne-Marie O'Neil Kolstø"
    person = make.Person(name=name, email="post@fjord.example", phone="+47 912 34 567")
    make.Person(name="Per Li", email="per@example.org")
    for typed, fits in TYPED:
        with subtests.test(typed=typed):
            assert found(Person, typed) == ([person.id] if fits else [])


TYPED_FOR_FIRMS = [
    "media", "Fjordlys Media", "fjordlys media ASA", "312 345 013", "NO312345013MVA", "3123",
    "kringkasting", "www.fjordlys.example",
]  # fmt: skip


def test_an_organisation_is_found_by_its_names_its_number_and_its_address(make, found, subtests):
    firm = make.Organisation(
        display_name="Fjordlys Media AS",
        legal_name="Havgap Kringkasting AS",
        number_kind="norwegian",
        number="312345013",
        website="https://www.fjordlys.example/",
    )
    make.Organisation(display_name="Nordlys Post AS")
    for typed in TYPED_FOR_FIRMS:
        with subtests.test(typed=typed):
            assert found(Organisation, typed) == [firm.id]


def test_delegates_are_found_by_their_company_at_their_event_alone(make, found):
    firm = make.Organisation(display_name="Fjordlys Media AS")
    here, there = (make.delegate(make.ticket(make.Event()), organisation=firm) for _ in range(2))
    assert found(Delegate, "media", found_in=here.event_id.hex) == [here.id]
    assert found(Delegate, "media", found_in=there.event_id.hex) == [there.id]


def test_words_follow_the_name(session, make):
    person = make.Person(name="Kari Li", email="kari@example.org")
    person.name = "Kari Moe"
    session.commit()
    words = set(session.scalars(select(NameWord.word).where(NameWord.subject_id == person.id)))
    assert words == {"kari", "moe", "example", "org"}


def test_many_people_of_one_first_name_are_gathered_first(app, make, session, monkeypatch):
    """Asked row by row, a list of a million takes seconds to get to K."""
    monkeypatch.setattr(names, "COMMON", 0)
    kari, staff = make.Person(name="Kari Lie").id, make.staff("membership").id
    session.commit()
    sent = []
    with app.app_context():
        actor = actor_of(db.session.get_one(Person, staff), now=clock.now())
        event.listen(db.session.connection(), "before_cursor_execute", lambda *a: sent.append(a[2]))
        assert [person.id for person in people("kari lie", None, actor=actor).rows] == [kari]
    assert "person.id IN (SELECT name_word.subject_id" in sent[-1]
