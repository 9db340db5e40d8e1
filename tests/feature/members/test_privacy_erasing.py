"""Erasing: who may, what goes, what stays, and that nobody finds a word of the person again."""

from datetime import timedelta

import pytest
from sqlalchemy import select, update

from portal.core import clock
from portal.core.wording import Sentence
from portal.extensions import db
from portal.members.audit_actions import MemberAction
from portal.members.privacy import erasure
from portal.models import (
    PORTAL,
    Affiliation,
    AuditEvent,
    Base,
    Delegate,
    Job,
    MailState,
    MergeRecord,
    OfficePost,
    OutgoingMail,
    Person,
    PersonState,
    PrivacyRequest,
    PrivacyState,
    StoredFile,
)
from portal.platform import audit, files, jobs, mail
from portal.platform.auth import actor_of
from portal.platform.database import transaction
from tests.factories.members import LONG_AGO
from tests.feature.members.conftest import PASSWORD
from tests.support.browser import Browser

#: Nobody else has these in their name, address, phone, title or words.
CANARIES = ("quillemina", "zanzibari", "41 58 09 26", "chief of lanterns", "hear my canary")
ADDRESS = "quillemina@zanzibari.example"


@pytest.fixture
def lamp(make):
    """An organisation with two administrators."""
    organisation = make.Organisation(display_name="Lamp AS")
    make.colleague(organisation, "administrator")
    return organisation


@pytest.fixture
def somebody(app, session, make, lamp, holder):
    """Somebody with a trace of everything in the portal."""
    person = holder(name="Quillemina Zanzibari", email=ADDRESS, phone="+47 41 58 09 26")
    make.Affiliation(person=person, organisation=lamp, title="Chief of lanterns")
    make.Invitation(
        organisation=lamp, invited_by=person, email="else@example.org", message="Hear my canary"
    )
    make.Invitation(email=ADDRESS, message="Dear Quillemina")
    make.MembershipEnquiry(name="Quillemina Zanzibari", email=ADDRESS, message="Hear my canary")
    make.JoinRequest(person=person, message="Hear my canary")
    make.ContactNote(organisation=lamp, talked_with="Quillemina Zanzibari")
    make.ContactNote(organisation=lamp, text=f"Hear my canary, says {ADDRESS}.")
    make.Mentor(person=person, about="I was chief of lanterns.")
    post = {"title": "Adviser", "percent": 40, "from_on": clock.now().date()}
    session.add(OfficePost(name="Quillemina zanzibari", **post))
    session.add(
        OutgoingMail(
            message_id="1@x", recipient="else@example.org", subject="Quillemina Zanzibari asks",
            text="Hear my canary: Quillemina Zanzibari", html="", language="en",
        )
    )  # fmt: skip
    make.delegate(
        make.ticket(make.Event(), 10), organisation=lamp, person=person,
        name="Quillemina Zanzibari", email=ADDRESS,
        phone="+47 41 58 09 26", title="Chief of lanterns",
    )  # fmt: skip
    session.commit()
    return person


@pytest.fixture
def two_of_us(make):
    return make.staff("membership", name="First Pair"), make.staff("membership", name="Second Pair")


def erasure_request(session):
    session.rollback()
    return session.scalar(select(PrivacyRequest).where(PrivacyRequest.kind == "erase"))


def dumped(app):
    """Return every row of every table as one text, in small letters."""
    with app.app_context(), db.engine.connect() as connection:
        rows = (
            repr(tuple(row))
            for table in Base.metadata.sorted_tables
            for row in connection.execute(table.select())
        )
        return "\n".join(rows).casefold()


def ask(app, session, person):
    """Ask to be erased, on one's own page."""
    own = Browser(app, session)
    own.sign_in(person)
    own.fill("members.account", {"name": person.name, "phone": person.phone, "language": "en"})
    own.fill("members.ask_privacy", {"kind": "erase", "wish": "Hear my canary"})
    return own


def erase(browser, another_browser, session, two_of_us):
    """Check who asks as one of us, erase as another."""
    first, second = two_of_us
    browser.sign_in(first)
    browser.fill(
        "members.step_privacy_request",
        {"words": "Quillemina called us back."},
        id=erasure_request(session).id,
        move="check",
    )
    another_browser.sign_in(second)
    words = {"sure": "y", "answer": "Goodbye, Quillemina."}
    another_browser.fill("members.erase_person", words, id=erasure_request(session).id)


def test_no_word_of_somebody_who_was_erased_is_found_anywhere(
    app, at, browser, another_browser, session, somebody, two_of_us
):
    own = ask(app, session, somebody)
    assert all(canary in dumped(app) for canary in CANARIES)
    erase(browser, another_browser, session, two_of_us)
    own.get("members.account", expect=401)
    with app.app_context():
        while jobs.run_one():
            pass
    with app.app_context(), transaction():
        for letter in db.session.scalars(select(OutgoingMail)):
            letter.state, letter.sent_at = "sent", clock.now()
    at(clock.now() + timedelta(days=1, minutes=1))
    with app.app_context():
        jobs.REGISTRY["members.forget_farewells"]()
        while jobs.run_one():
            pass
    found = [canary for canary in CANARIES if canary in dumped(app)]
    assert found == []


@pytest.mark.both_databases
def test_what_stays_has_no_name_and_leads_to_nobody(
    app, browser, another_browser, session, somebody, two_of_us, lamp
):
    ask(app, session, somebody)
    erase(browser, another_browser, session, two_of_us)
    assert erasure_request(session).state is PrivacyState.DONE
    person = session.get(Person, somebody.id)
    assert person.state is PersonState.CLOSED
    assert person.pseudonymised_at is not None
    assert (person.name, person.phone, person.password_hash) == ("Former member", "", None)
    assert person.email == f"{person.id.hex}@erased.invalid"
    places = session.scalars(select(Affiliation).where(Affiliation.person_id == person.id)).all()
    assert [(place.title, place.ends_at is None) for place in places] == [("", False)]
    assert session.scalars(select(OfficePost.person_id)).all() == [person.id]
    told = session.scalars(select(AuditEvent).where(AuditEvent.actor_id == person.id)).all()
    assert {"person.profile_changed", "privacy_request.received"} <= {row.action for row in told}
    assert {row.actor_name for row in told} == {""}
    page = browser.get("members.staff_person", id=person.id)
    assert "Former member" in page.text


def test_the_last_letter_reaches_the_address_that_is_gone(
    app, browser, another_browser, session, somebody, two_of_us
):
    ask(app, session, somebody)
    erase(browser, another_browser, session, two_of_us)
    session.rollback()
    last = session.scalars(select(OutgoingMail).where(OutgoingMail.recipient == ADDRESS)).all()
    assert [letter.subject for letter in last] == ["Your data is erased"]
    assert "Places at events. Kept without their name. Who took part" in last[0].text
    assert "Elections" not in last[0].text


def test_the_last_letter_has_the_word_to_the_person(
    app, browser, another_browser, session, somebody, two_of_us, letters
):
    ask(app, session, somebody)
    erase(browser, another_browser, session, two_of_us)
    assert "Goodbye, Quillemina." in letters(ADDRESS)[-1].text


def test_letters_that_came_back_keep_no_word_of_them_either(
    app, browser, another_browser, session, somebody, two_of_us
):
    ask(app, session, somebody)
    erase(browser, another_browser, session, two_of_us)
    with app.app_context(), transaction():
        for letter in db.session.scalars(select(OutgoingMail)):
            mail.mark_refused(letter, "550 No such user", now=clock.now())
    forgotten = session.scalar(select(Job.arguments).where(Job.name == erasure.FORGET))
    with app.app_context():
        jobs.REGISTRY["members.forget_farewells"]()
        jobs.REGISTRY[erasure.FORGET](**forgotten)
    assert "quillemina" not in dumped(app)


def test_a_letter_about_them_that_leaves_days_later_is_emptied_too(
    app, browser, another_browser, session, make, somebody, two_of_us, at
):
    late = letter(make.Person(), Sentence("%(who)s asks you.", {"who": somebody.name}))
    session.commit()
    with app.test_request_context(), transaction():
        mail.queue(late)
        db.session.execute(update(Job).values(failed_at=clock.now()))
    ask(app, session, somebody)
    erase(browser, another_browser, session, two_of_us)
    for day in range(5):
        at(clock.now() + timedelta(days=1))
        with app.app_context():
            if day == 3:
                with transaction():
                    assert jobs.retry_all(now=clock.now()) == 1
            jobs.drain()
    session.rollback()
    row = session.scalar(select(OutgoingMail).where(OutgoingMail.person_id == late.person_id))
    assert (row.state, row.subject, row.text) == (MailState.SENT, "", "")


@pytest.mark.both_databases
def test_their_other_requests_are_closed_and_keep_no_words(
    app, browser, another_browser, session, somebody, two_of_us
):
    own = ask(app, session, somebody)
    browser.sign_in(two_of_us[0])
    for kind, move in (("rectify", "refuse"), ("object", "extend")):
        own.fill("members.ask_privacy", {"kind": kind, "wish": "Hear my canary"})
        id = session.scalar(select(PrivacyRequest.id).where(PrivacyRequest.kind == kind))
        browser.fill("members.step_privacy_request", {"words": "Your canary"}, id=id, move=move)
    erase(browser, another_browser, session, two_of_us)
    assert "Nobody waits for an answer." in browser.get("members.privacy_requests").text
    assert "canary" not in repr(session.execute(PrivacyRequest.__table__.select()).all())


@pytest.mark.both_databases
def test_an_account_that_became_a_part_of_theirs_is_erased_too(
    app, browser, another_browser, session, make, two_of_us
):
    kept = make.Person(name="Mina Berg")
    lost = make.Person(name="Quillemina Zanzibari", email=ADDRESS, phone="+47 41 58 09 26")
    browser.sign_in(lost)
    browser.fill("members.account", {"name": lost.name, "phone": lost.phone, "language": "en"})
    browser.sign_in(two_of_us[0])
    browser.fill("members.merge_person", {"called": kept.email, "reason": "Twice."}, id=lost.id)
    browser.sign_in(two_of_us[1])
    browser.send("members.approve_merge", id=session.scalar(select(MergeRecord.id)))
    ask(app, session, kept)
    erase(browser, another_browser, session, two_of_us)
    assert [word for word in ("zanzibari", "41 58 09 26") if word in dumped(app)] == []


def test_whoever_checked_does_not_erase_and_nobody_erases_unchecked(
    app, browser, another_browser, session, somebody, two_of_us
):
    ask(app, session, somebody)
    id = erasure_request(session).id
    first, second = two_of_us
    browser.sign_in(first)
    browser.send("members.erase_person", {"sure": "y"}, id=id, expect=409)
    browser.fill("members.step_privacy_request", {"words": "Called."}, id=id, move="check")
    browser.get("members.erase_person", id=id, expect=403)
    browser.send("members.erase_person", {"sure": "y"}, id=id, expect=403)
    browser.send("members.step_privacy_request", {"words": "x"}, id=id, move="finish", expect=409)
    another_browser.sign_in(second)
    another_browser.send(
        "members.step_privacy_request", {"words": "x"}, id=id, move="finish", expect=409
    )
    another_browser.send("members.erase_person", {}, id=id, expect=422)
    assert session.get(Person, somebody.id).pseudonymised_at is None


def test_the_preview_says_what_goes_and_why(app, browser, session, somebody, two_of_us):
    ask(app, session, somebody)
    browser.sign_in(two_of_us[0])
    id = erasure_request(session).id
    browser.fill("members.step_privacy_request", {"words": "Called."}, id=id, move="check")
    page = browser.get("members.privacy_request", id=id)
    rows = {row.th.text: row.text for row in page.select("table tbody tr")}
    assert "Deleted" in rows["Browsers that they signed in with"]
    assert "bokføringsloven § 13" in rows["Places at events"]
    assert "Kept without their name" in rows["What they did in the portal"]


def test_the_last_administrator_names_a_successor_first(
    app, browser, another_browser, session, somebody, two_of_us, make
):
    alone = make.Organisation(display_name="Alone AS")
    role = make.Affiliation(person=somebody, organisation=alone)
    ask(app, session, somebody)
    first, second = two_of_us
    browser.sign_in(first)
    id = erasure_request(session).id
    browser.fill("members.step_privacy_request", {"words": "Called."}, id=id, move="check")
    another_browser.sign_in(second)
    page = another_browser.get("members.erase_person", id=id)
    assert "last administrator of Alone AS" in page.text
    assert "nobody to name, press “End the role”" in page.text
    another_browser.send("members.erase_person", {"sure": "y"}, id=id, expect=409)
    another_browser.fill("members.end_affiliation", slug=alone.slug, id=role.id)
    another_browser.fill("members.erase_person", {"sure": "y"}, id=id)
    assert somebody.pseudonymised_at is not None


def test_staff_are_not_erased_while_they_work_here(
    app, browser, another_browser, session, two_of_us, make
):
    person = make.staff("editor")
    ask(app, session, person)
    first, second = two_of_us
    browser.sign_in(first)
    id = erasure_request(session).id
    browser.fill("members.step_privacy_request", {"words": "Called."}, id=id, move="check")
    another_browser.sign_in(second)
    another_browser.send("members.erase_person", {"sure": "y"}, id=id, expect=409)


def test_erasing_needs_a_fresh_proof(app, session, somebody, two_of_us, browser):
    ask(app, session, somebody)
    browser.sign_in(two_of_us[0])
    id = erasure_request(session).id
    browser.fill("members.step_privacy_request", {"words": "Called."}, id=id, move="check")
    stale = Browser(app, session)
    stale.sign_in(two_of_us[1], now=clock.now() - timedelta(hours=1))
    stale.open("GET", stale.address("members.erase_person", id=id), expect=302)


@pytest.mark.parametrize("column", ["actor_name", "note", "action"])
def test_the_audit_lets_nothing_be_emptied_that_is_not_noted(app, session, make, column):
    person = make.Person()
    session.commit()
    with app.app_context(), transaction():
        known = db.session.get(Person, person.id)
        audit.record(MemberAction.PASSWORD_CHANGED, known, actor=PORTAL, now=clock.now())
    with app.app_context(), pytest.raises(Exception, match="append-only"), transaction():
        db.session.execute(AuditEvent.__table__.update().values(**{column: ""}))


@pytest.mark.both_databases
@pytest.mark.parametrize("order", [1, -1])
def test_a_line_of_the_audit_about_two_who_are_erased_names_neither(app, session, make, order):
    ids = [make.Person(name="Ada Acts").id, make.Person(name="Bo Blocked").id]
    session.commit()
    with app.app_context(), transaction():
        ada, bo = (db.session.get_one(Person, id) for id in ids)
        now, about = clock.now(), audit.AuditContext(note="Bo Blocked asked for it.")
        audit.record(MemberAction.BLOCKED, bo, actor=actor_of(ada, now=now), now=now, about=about)
        for person in [ada, bo][::order]:
            erasure.wipe_identity(person, actor=PORTAL, now=now)
    assert session.execute(select(AuditEvent.actor_name, AuditEvent.note)).all() == [("", "")]


def test_whoever_was_erased_may_begin_again_as_somebody_else(
    app, browser, another_browser, session, somebody, two_of_us
):
    own = ask(app, session, somebody)
    erase(browser, another_browser, session, two_of_us)
    own.sign_out()
    answers = {
        "name": "Quillemina Zanzibari", "email": ADDRESS, "password": PASSWORD, "accepts": "y",
    }  # fmt: skip
    own.fill("members.sign_up", answers)
    found = session.scalars(select(Person).where(Person.email == ADDRESS)).all()
    assert [person.id == somebody.id for person in found] == [False]


@pytest.mark.both_databases
def test_two_who_erase_at_once_erase_once(
    app, browser, another_browser, session, somebody, two_of_us, make
):
    ask(app, session, somebody)
    erase(browser, another_browser, session, two_of_us)
    another_browser.send(
        "members.erase_person", {"sure": "y"}, id=erasure_request(session).id, expect=409
    )
    told = session.scalars(select(AuditEvent).where(AuditEvent.action == "person.erased")).all()
    assert len(told) == 1


@pytest.mark.parametrize("name", ["Account", "You get", "Button"])
def test_a_name_that_is_a_common_word_empties_no_letters_of_others(
    app, browser, another_browser, session, make, two_of_us, name
):
    person = make.Person(name=name)
    colleague = make.Person(name="Somebody Else", email="else@example.org")
    session.commit()
    with app.test_request_context(), transaction():
        mail.queue(
            letter(colleague, Sentence("You get a button to your account.")),
            letter(colleague, Sentence("%(who)s asks you.", {"who": name})),
            letter(colleague, Sentence("Write to %(at)s.", {"at": person.email})),
        )
    ask(app, session, person)
    erase(browser, another_browser, session, two_of_us)
    theirs = select(OutgoingMail).where(OutgoingMail.person_id == colleague.id)
    session.rollback()
    [forgotten] = session.scalars(select(Job).where(Job.name == erasure.FORGET))
    for row in session.scalars(theirs):
        row.state = MailState.SENT
    session.commit()
    with app.app_context():
        jobs.REGISTRY[erasure.FORGET](**forgotten.arguments)
    session.rollback()
    left = [row.text for row in session.scalars(theirs.order_by(OutgoingMail.id))]
    assert "You get a button" in left[0]
    assert left[1:] == ["", ""]


def letter(person, told):
    return mail.Letter(**mail.to(person), subject=Sentence("A letter"), paragraphs=(told,))


@pytest.mark.both_databases
def test_their_own_places_at_coming_events_go_to_who_waits(
    app, browser, another_browser, session, make, somebody, two_of_us, letters
):
    ticket, theirs = make.ticket(make.Event(), 1), {"person": somebody, "email": ADDRESS}
    own, waiting = make.guest(ticket, **theirs), make.guest(ticket, "waitlisted")
    ask(app, session, somebody)
    erase(browser, another_browser, session, two_of_us)
    assert (own.state, waiting.state) == ("withdrawn", "offered")
    of_company = select(Delegate.state).where(Delegate.organisation_id.is_not(None))
    assert session.scalars(of_company).all() == ["confirmed"]
    assert [letter.subject for letter in letters(ADDRESS)] == ["Your data is erased"]


@pytest.mark.both_databases
@pytest.mark.parametrize("typed", ["øystein sæther", "ØYSTEIN SÆTHER"])
def test_a_norwegian_name_is_erased_in_small_letters_and_in_capitals(app, session, make, typed):
    id = make.Person(name="Øystein Sæther").id
    line = {"action": "x", "subject_type": "organisation", "subject_id": make.Organisation().id}
    session.add(AuditEvent(at=clock.now(), actor_name="", note=f"Ask {typed}.", details={}, **line))
    session.add(Job(name="x", arguments={"text": typed}, run_at=LONG_AGO, done_at=LONG_AGO))
    session.commit()
    with app.app_context(), transaction():
        erasure.wipe_identity(db.session.get_one(Person, id), actor=PORTAL, now=clock.now())
    assert session.scalars(select(AuditEvent.note).filter_by(action="x")).all() == [""]
    assert session.scalars(select(Job.arguments).filter_by(name="x")).all() == []


@pytest.mark.both_databases
def test_a_name_or_an_address_within_a_longer_one_is_somebody_elses(
    app, browser, another_browser, session, make, two_of_us, letters
):
    ole, firm = make.Person(name="Ole Berg", email="berg@x.example"), make.Organisation()
    others = {"Ole Bergersen rang", "Nicole Berg", "Ole Bergø", "kari.berg@x.example"}
    his = {"Ask OLE BERG.", "Ole Bergs søknad", "«Ole Berg»", "Hei\nOle Berg", "(berg@x.example)"}
    for number, text in enumerate(others | his):
        audit_line = {"action": "x", "subject_type": "organisation", "subject_id": firm.id}
        session.add(AuditEvent(at=clock.now(), actor_name="", note=text, details={}, **audit_line))
        session.add(Job(name="x", arguments={"text": text}, run_at=LONG_AGO, done_at=LONG_AGO))
        letter = {"recipient": "else@example.org", "subject": "-", "html": "", "language": "en"}
        sent = {"state": "sent", "sent_at": LONG_AGO, "message_id": f"{number}@x"}
        session.add(OutgoingMail(text=text, named=f"\n{text}\n", **letter, **sent))
    ask(app, session, ole)
    erase(browser, another_browser, session, two_of_us)
    notes = session.scalars(select(AuditEvent.note).where(AuditEvent.action == "x"))
    assert set(notes) == others | {""}
    work = session.scalars(select(Job.arguments).where(Job.name == "x"))
    assert {arguments["text"] for arguments in work} == others
    assert {letter.text for letter in letters("else@example.org")} == others | {""}


@pytest.mark.both_databases
def test_the_preview_counts_what_merged_accounts_hold(app, browser, session, make, two_of_us):
    person = make.Person()
    make.Person(state="closed", merged_into_id=person.id)
    make.Person(state="closed", merged_into_id=person.id, name=person.name)
    ask(app, session, person)
    browser.sign_in(two_of_us[0])
    id = erasure_request(session).id
    browser.fill("members.step_privacy_request", {"words": "Called."}, id=id, move="check")
    assert erasure_request(session).preview["account"] == 3


def test_a_copy_that_waits_to_be_fetched_goes_with_its_owner(
    app, browser, another_browser, session, make, two_of_us, work
):
    ask(app, session, make.Person()).send("members.ask_for_copy")
    work()
    key = session.scalars(select(StoredFile.key)).one()
    erase(browser, another_browser, session, two_of_us)
    work()
    session.rollback()
    assert session.scalar(select(StoredFile)) is None
    with app.app_context():
        assert key not in set(files.every_key())
