"""The index follows every deed, and no deed that was taken back."""

from uuid import uuid4

import pytest
from sqlalchemy import delete, func, select, text
from sqlalchemy.exc import IntegrityError

from portal.core import clock
from portal.extensions import db
from portal.models import Affiliation, EmailAddress, Organisation, Page, Person, SearchDocument
from portal.platform import jobs
from portal.platform.database import transaction
from portal.search.index import is_missing
from tests.feature.governance.merges import BOUGHT, BUYER, merge_organisations, merge_people
from tests.support.erasure import erase

pytestmark = pytest.mark.both_databases


def test_what_a_deed_changes_is_found_at_once(browser, find, index, make, make_listed):
    organisation = make_listed(display_name="Berg", slug="berg", standfirst="We make lamps.")
    administrator = make.colleague(organisation)
    index()
    browser.sign_in(administrator)
    new = {"standfirst": "We make candles.", "description": "Of wax."}
    browser.fill("members.edit_organisation", new, slug="berg")
    assert find("candles wax") == {"Organisations": ["Berg"]}
    assert find("lamps") == {}


def test_what_an_organisation_offers_and_where_it_is_leads_to_it(browser, find, make, make_listed):
    organisation = make_listed(display_name="Berg", slug="berg", language="nb", place="Tromsø")
    browser.sign_in(make.colleague(organisation))
    chosen = {"offered": ["law", "pilots"], "sought": ["capital"]}
    browser.fill("members.edit_organisation", chosen, slug="berg")
    assert find("tromsø") == {"Organisations": ["Berg"]}


def test_a_deed_that_is_refused_leaves_no_trace(app, find, index, make_listed):
    make_listed(display_name="Berg", standfirst="We make lamps.")
    index()
    with app.app_context():
        with pytest.raises(RuntimeError), transaction():
            row = db.session.scalars(select(Organisation)).one()
            row.standfirst = "We make candles."
            db.session.flush()
            raise RuntimeError
        with transaction():
            row = db.session.scalars(select(Organisation)).one()
            row.website = "https://berg.example"
    assert find("candles") == {}
    assert find("lamps") == {"Organisations": ["Berg"]}


def test_what_came_before_a_savepoint_is_kept_when_that_is_taken_back(
    app, find, index, make_listed
):
    make_listed(display_name="Berg", standfirst="We make lamps.")
    make_listed(display_name="Dal", standfirst="We make lamps.")
    index()
    with app.app_context(), transaction():
        berg, dal = db.session.scalars(select(Organisation).order_by(Organisation.name_key))
        with db.session.begin_nested():
            berg.standfirst = "We make candles."
        with pytest.raises(RuntimeError), db.session.begin_nested():
            dal.standfirst = "We make candles."
            db.session.flush()
            raise RuntimeError
    assert find("candles") == {"Organisations": ["Berg"]}
    assert find("lamps") == {"Organisations": ["Dal"]}


def test_what_came_before_a_savepoint_is_kept_when_the_database_refuses_that(
    app, find, index, make_listed
):
    make_listed(display_name="Berg", standfirst="We make lamps.")
    make_listed(display_name="Dal", standfirst="We make lamps.")
    index()
    with app.app_context(), transaction():
        berg, dal = db.session.scalars(select(Organisation).order_by(Organisation.name_key))
        berg.standfirst = "We make candles."
        with pytest.raises(IntegrityError), db.session.begin_nested():
            dal.slug = berg.slug
    assert find("candles") == {"Organisations": ["Berg"]}


def test_colleagues_are_found_under_their_new_name_until_they_leave(
    app, browser, find, index, make, make_listed
):
    ours = make_listed(display_name="Berg", slug="berg")
    reader, other = make.colleague(ours), make.colleague(ours, name="Kari Dal")
    index()
    browser.sign_in(reader)
    assert find("kari") == {"People": ["Kari Dal"]}
    id, person_id = other.id, other.id
    with app.app_context():
        with transaction():
            db.session.get_one(Person, id).name = "Kari Lund"
        assert_found(find, "lund", ["Kari Lund"])
        assert_found(find, "dal", None)
        with transaction():
            row = db.session.scalars(select(Affiliation).filter_by(person_id=person_id)).one()
            row.ends_at = row.starts_at
    assert_found(find, "lund", None)


def assert_found(find, words, names):
    assert find(words).get("People") == names


def test_what_stays_as_it_is_is_not_written_again(app, index, make_listed):
    make_listed(display_name="Berg", standfirst="We make lamps.")
    index()
    with app.app_context():
        before = numbers()
        with transaction():
            db.session.scalars(select(Organisation)).one().website = "https://berg.example"
        assert numbers() == before


def numbers():
    with transaction(writing=False):
        return db.session.scalars(select(SearchDocument.number)).all()


def test_making_the_index_again_changes_nothing_and_forgets_what_is_gone(
    app, find, index, session, make_listed
):
    make_listed(display_name="Berg", standfirst="We make lamps.")
    gone = make_listed(display_name="Dal", standfirst="We make lamps.")
    index()
    with app.app_context():
        first = numbers()
    index()
    with app.app_context():
        assert numbers() == first
    for row in session.scalars(select(SearchDocument).filter_by(subject_id=gone.id)):
        row.kind = "what no room has"
    index()
    session.expire_all()
    kinds = set(session.scalars(select(SearchDocument.kind)))
    assert kinds == {"organisation", "page"}
    assert find("lamps") == {"Organisations": ["Dal", "Berg"]}


def test_an_index_is_missing_when_there_is_something_to_find_and_none_of_it_is(
    app, index, make_listed
):
    make_listed(display_name="Berg")
    index()
    with app.app_context():
        assert not is_missing()
        with transaction():
            db.session.execute(delete(SearchDocument))
        assert is_missing()


def test_the_command_says_how_much_can_be_found(app, session, make_listed):
    make_listed(display_name="Berg")
    session.commit()
    told = app.test_cli_runner().invoke(args=["search", "rebuild"])
    pages = session.scalar(select(func.count(Page.id)))
    assert told.output == f"{1 + pages} rows can be found.\n"


def test_words_of_what_was_deleted_leave_the_index_within_a_day(app, index, session, make_listed):
    make_listed(display_name="Berg", standfirst="We make lamps.")
    index()
    with app.app_context():
        with transaction():
            db.session.execute(delete(SearchDocument))
        jobs.REGISTRY["search.merge_index"]()
        if db.engine.dialect.name == "sqlite":
            blocks = db.session.scalars(text("SELECT block FROM search_index_data")).all()
            assert not [block for block in blocks if b"lamp" in block]


def test_rebuilding_drops_what_is_gone_and_keeps_the_documents_of_the_rest(
    app, index, session, make_listed
):
    make_listed(display_name="Berg")
    index()
    before = set(session.scalars(select(SearchDocument.number)))
    gone = session.scalars(select(SearchDocument).filter_by(kind="page")).first()
    gone.subject_id, number = uuid4(), gone.number
    session.commit()
    app.test_cli_runner().invoke(args=["search", "rebuild"])
    assert before - set(session.scalars(select(SearchDocument.number))) == {number}


def test_a_call_that_was_cancelled_says_so(browser, find, make):
    call = make.Call(title_en="Lanterns", title_nb="Lykter")
    browser.sign_in(make.staff("programmes"))
    browser.fill("programmes.cancel_call", {"reason": "The funding fell away."}, id=call.id)
    assert find("lanterns") == {"Calls": ["Lanterns (Cancelled)"]}
    assert find("lykter") == {"Calls": ["Lykter (Avlyst)"]}


def test_staff_find_the_buyer_by_the_name_and_number_of_a_company_that_was_merged(
    app, browser, find, index, make, make_listed, session
):
    buyer = make_listed(**BUYER)
    bought = make.Organisation(**BOUGHT | {"legal_name": "Lykteverket AS"})
    index()
    merge_organisations(app, session, make, buyer, bought)
    assert find("bought") == {}
    browser.sign_in(make.staff("events"))
    for typed in ("bought", "Lykteverket AS", BOUGHT["number"]):
        assert find(typed) == {"Organisations": ["Buyer"]}


@pytest.fixture
def kari(app, browser, index, make):
    """Somebody who has just proved a second address; membership staff are signed in."""
    person = make.Person(name="Kari Nes", email="kari@example.org")
    second = {"address": "post@lykta.example", "domain": "lykta.example", "person_id": person.id}
    browser.sign_in(make.staff("membership"))
    index()
    with app.app_context(), transaction():
        db.session.add(EmailAddress(**second, verified_at=clock.now()))
    return person


def test_the_office_finds_somebody_by_a_second_address_until_it_is_removed(
    another_browser, find, kari
):
    assert find("post@lykta.example") == {"People": ["Kari Nes"]}
    another_browser.sign_in(kari)
    another_browser.press("members.addresses", "Remove")
    assert find("post@lykta.example") == {}


def test_both_addresses_are_found_after_they_change_places(another_browser, find, kari):
    another_browser.sign_in(kari)
    another_browser.press("members.addresses", "Reach me here")
    assert find("post@lykta.example") == find("kari@example.org") == {"People": ["Kari Nes"]}


@pytest.mark.parametrize("end", ["erased", "merged"])
def test_a_second_address_leaves_the_index_with_its_account(app, session, make, kari, end):
    indexed = select(func.count()).where(SearchDocument.stems.contains("lykta"))
    assert session.scalar(indexed) == 1
    if end == "erased":
        erase(app, session, kari)
    else:
        merge_people(app, session, make, make.Person(), kari)
    assert session.scalar(indexed) == 0
