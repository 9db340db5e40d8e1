"""An erasure reaches what was written under an earlier name or address, and nobody else."""

from datetime import date, timedelta

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.events.service.place_owners import claim_places
from portal.extensions import db
from portal.members.audit_actions import MemberAction
from portal.members.privacy.retention import batches
from portal.members.privacy.retention.rules import BY_KEY
from portal.models import (
    Affiliation,
    AuditEvent,
    Delegate,
    EmailAddress,
    FormerDelegate,
    Initiative,
    InitiativeState,
    Invitation,
    Job,
    MergeRecord,
    OfficePost,
    OutgoingMail,
    Person,
)
from portal.platform import audit, jobs
from portal.platform.auth import actor_of
from portal.platform.database import transaction
from portal.platform.names import are_called
from tests.factories.base import days
from tests.support.erasure import erase

pytestmark = pytest.mark.both_databases


@pytest.fixture
def clear_unused(app, session, at):
    def run():
        for rule in ("dormant", "dormant_unanswered"):
            session.commit()
            with app.test_request_context(), transaction():
                batches.clear_batch(BY_KEY[rule], now=clock.now())
            at(clock.now() + timedelta(days=61))
        session.rollback()

    return run


@pytest.mark.parametrize("has_namesake", [False, True])
def test_an_unused_account_takes_nothing_of_a_namesake(session, make, clear_unused, has_namesake):
    unused = make.Person(name="Kari Hansen", created_at=days(-1000))
    if has_namesake:
        make.colleague(make.Organisation(), name="Kari Hansen")
    note = make.ContactNote(text="Kari Hansen needs two million.")
    post = OfficePost(name="Kari Hansen", title="Adviser", percent=40, from_on=days(-9).date())
    session.add(post)
    clear_unused()
    assert unused.pseudonymised_at
    assert bool(note.text) is bool(post.name) is has_namesake


def test_who_has_a_role_a_post_or_a_place_is_not_unused(session, make, clear_unused):
    expert, adviser, guest, idle = (make.Person(created_at=days(-1000)) for _ in range(4))
    make.InitiativePerson(person=expert, created_at=days(-800))
    session.add(OfficePost(person=adviser, title="Adviser", percent=40, from_on=days(-900).date()))
    ended = make.InitiativePerson(person=idle, created_at=days(-800)).initiative_id
    session.get(Initiative, ended).state = InitiativeState.ENDED
    guest.verified_at = None
    make.guest(make.ticket(make.Event(), 1), email=guest.email)
    clear_unused()
    assert [each for each in (expert, adviser, guest, idle) if each.pseudonymised_at] == [idle]


def test_a_longer_name_or_address_is_another(app, session, make):
    person = make.Person(name="Erik Berg", email="berg@x.example")
    texts = ("Jan-Erik Berg", "berg@x.example.org", "Ask berg@x.example.", "- Erik Berg")
    notes = [make.ContactNote(text=text) for text in texts]
    erase(app, session, person)
    assert [note.text for note in notes] == [*texts[:2], "", ""]


def test_a_former_name_leaves_the_timeline(app, browser, session, make):
    firm = make.Organisation()
    person = make.colleague(firm, "member", name="Kari Zanzibari")
    browser.sign_in(make.colleague(firm, "administrator"))
    role = session.scalar(select(Affiliation).filter_by(person=person))
    browser.fill("members.end_affiliation", slug=firm.slug, id=role.id)
    named = select(AuditEvent.seq).where(AuditEvent.note.contains("Zanzibari"))
    assert session.scalar(named)
    person.name = "Kari Married"
    erase(app, session, person)
    assert session.scalar(named) is None


def test_a_place_that_was_given_up_under_an_old_address_loses_the_name(app, session, make):
    person = make.Person(name="Mina Berg")
    place = make.delegate(make.ticket(make.Event(), 9), name="Mina Berg", email="mina@old.example")
    session.flush()
    left = {"left_at": clock.now(), "sequence": 1}
    session.add(FormerDelegate(delegate_id=place.id, person_id=person.id, **left))
    erase(app, session, person)
    assert place.name == "Former member"


@pytest.fixture
def merged(browser, session, make):
    """Return the account that was kept, and a past place of the other."""
    kept, lost = make.Person(name="Mina Berg"), make.Person(name="Mina Berg")
    ticket = make.ticket(make.Event(past=True), 9)
    place = make.delegate(ticket, person=lost, name=lost.name, email=lost.email)
    browser.sign_in(make.staff("membership"))
    browser.fill("members.merge_person", {"called": kept.email, "reason": "Twice."}, id=lost.id)
    browser.sign_in(make.staff("membership"))
    browser.send("members.approve_merge", id=session.scalar(select(MergeRecord.id)))
    return kept, place


def test_past_places_of_a_merged_account_are_found_by_its_address(app, session, merged):
    kept, place = merged
    proven = {"domain": "example.org", "is_primary": False, "verified_at": clock.now()}
    session.add(EmailAddress(person_id=kept.id, address=place.email, **proven))
    id = kept.id
    session.commit()
    with app.test_request_context(), transaction():
        claim_places(db.session.get_one(Person, id), now=clock.now())
    assert place.person_id == id


def test_past_places_of_a_merged_account_lose_the_name(app, session, merged):
    kept, place = merged
    erase(app, session, kept)
    assert place.name == "Former member"


def test_nor_does_an_account_that_was_merged_into_an_unused_one(make, clear_unused):
    unused = make.Person(name="Kari Berg", created_at=days(-1000))
    make.Person(name="Kari Hansen", state="closed", merged_into_id=unused.id)
    make.colleague(make.Organisation(), name="Kari Hansen")
    note = make.ContactNote(text="Kari Hansen needs two million.")
    clear_unused()
    assert unused.pseudonymised_at
    assert note.text


def test_the_others_at_an_event_are_still_found_by_their_names(app, session, make):
    person, ticket = make.Person(), make.ticket(make.Event(past=True), 9)
    make.delegate(ticket, person=person, name="Mina Berg")
    other = make.delegate(ticket, name="Ola Berg")
    erase(app, session, person)
    with app.app_context():
        called = are_called("berg", Delegate.id, found_in=other.event_id.hex)
        assert db.session.scalars(select(Delegate.id).where(called)).all() == [other.id]


def test_the_audit_keeps_the_names_of_others_and_the_reasons_about_them(app, session, make):
    people = [make.Person(name=name) for name in ("Ada Acts", "Bo Berg", "Cato Dal")]
    session.commit()
    with app.app_context(), transaction():
        ada, bo, cato = (db.session.get_one(Person, each.id) for each in people)
        now, about = clock.now(), audit.AuditContext(note="Sent spam.")
        for who, whom in ((ada, bo), (bo, cato)):
            actor = actor_of(who, now=now)
            audit.record(MemberAction.BLOCKED, whom, actor=actor, now=now, about=about)
    erase(app, session, people[1])
    lines = select(AuditEvent.actor_name, AuditEvent.note).order_by(AuditEvent.seq)
    assert session.execute(lines).all() == [("Ada Acts", ""), ("", "Sent spam.")]


def test_work_that_mentions_them_is_deleted_only_where_it_is_over(app, session, make):
    person = make.Person(name="Mina Berg")
    work = {"arguments": {"text": "Mina Berg"}, "run_at": days(-1)}
    session.add_all([Job(name="over", done_at=days(-1), **work), Job(name="waits", **work)])
    erase(app, session, person)
    left = select(Job.name).where(Job.name.in_(["over", "waits"]))
    assert session.scalars(left).all() == ["waits"]


def test_the_last_letter_is_deleted_and_those_to_others_stay(app, session, make):
    gone, other = make.Person(), make.Person()
    erase(app, session, gone)
    words = {"subject": "Hello", "text": "", "html": "", "language": "en"}
    session.add(OutgoingMail(message_id="1@x", person_id=other.id, recipient=other.email, **words))
    for letter in session.scalars(select(OutgoingMail)):
        letter.state, letter.sent_at = "sent", clock.now()
    session.commit()
    with app.app_context():
        jobs.REGISTRY["members.forget_farewells"]()
    assert session.scalars(select(OutgoingMail.person_id)).all() == [other.id]


def test_the_last_letter_stays_until_it_has_left(app, session, make):
    erase(app, session, make.Person(email="mina@example.org"))
    with app.app_context():
        jobs.REGISTRY["members.forget_farewells"]()
    assert session.scalars(select(OutgoingMail.recipient)).all() == ["mina@example.org"]


def test_an_unused_account_takes_no_address_for_invoices_from_a_member(make, clear_unused):
    bookkeeper = make.Person(email="post@firm.example", created_at=days(-1000))
    membership = make.Membership(billing_email=bookkeeper.email)
    make.MembershipPeriod(membership=membership)
    clear_unused()
    assert membership.billing_email == "post@firm.example"


def test_who_stands_for_election_is_not_unused(browser, make, clear_unused):
    kari = make.Person(name="Kari Nes", created_at=days(-1000))
    election = make.Ballot(
        kind="election", state="draft", seats_body=make.Body(slug="board"),
        opens_at=days(70), closes_at=days(77),
    )  # fmt: skip
    browser.sign_in(make.staff("membership"))
    browser.fill("governance.candidates", {"address": kari.email}, id=election.id)
    clear_unused()
    assert kari.name == "Kari Nes"


def test_who_was_invited_lately_is_not_unused(app, at, browser, session, make):
    def clear(rule):
        session.commit()
        args = ["members", "retention", "--clear", "--rule", rule]
        assert app.test_cli_runner().invoke(args=args).exit_code == 0
        session.rollback()

    make.Person(email="kari@home.example", created_at=days(-1000))
    clear("dormant")
    at(days(61))
    firm = make.Organisation()
    browser.sign_in(make.colleague(firm, "administrator"))
    browser.fill("members.invite", {"email": "kari@home.example", "role": "member"}, slug=firm.slug)
    clear("dormant_unanswered")
    assert session.scalars(select(Invitation.email)).all() == ["kari@home.example"]


def test_why_their_place_was_cancelled_is_erased_too(browser, make, erase_on_request):
    firm = make.Organisation()
    boss, kari = make.colleague(firm), make.colleague(firm, "member", name="Kari Nes")
    who = {"organisation": firm, "person": kari, "name": kari.name, "email": kari.email}
    hers = make.delegate(make.ticket(make.Event(), 9), **who)
    browser.sign_in(make.staff("events"))
    browser.fill("events.cancel", {"reason": "Kari Nes is on sick leave."}, id=hers.id)
    erase_on_request(kari)
    browser.sign_in(boss)
    page = browser.get("events.delegate", id=hers.id).main.text
    assert "Former member" in page
    assert "sick leave" not in page


def test_a_membership_that_lapsed_years_ago_keeps_no_account(make, clear_unused):
    person = make.Person(email="kari@firm.example", created_at=days(-3000))
    membership = make.Membership(billing_email=person.email)
    make.MembershipPeriod(membership=membership, from_on=date(2019, 1, 1), to_on=date(2020, 1, 1))
    clear_unused()
    assert person.pseudonymised_at


def audit_notes(session):
    return session.scalars(select(AuditEvent.note)).all()


def test_a_reason_about_their_place_leaves_the_audit(browser, session, make, erase_on_request):
    kari, ticket = make.Person(name="Kari Nes"), make.ticket(make.Event(), 9)
    hers = make.delegate(ticket, person=kari, name=kari.name, email=kari.email)
    browser.sign_in(make.staff("events"))
    browser.fill("events.cancel", {"reason": "She is ill."}, id=hers.id)
    browser.fill("events.cancel", {"reason": "He is away."}, id=make.delegate(ticket).id)
    erase_on_request(kari)
    assert "She is ill." not in audit_notes(session)
    assert "He is away." in audit_notes(session)


def test_a_reason_against_a_merge_leaves_the_audit(browser, session, make, erase_on_request):
    kari, other = make.Person(), make.Person()
    browser.sign_in(make.staff("membership"))
    browser.fill("members.merge_person", {"called": other.email, "reason": "The same."}, id=kari.id)
    browser.sign_in(make.staff("membership"))
    id = session.scalar(select(MergeRecord.id))
    browser.send("members.decline_merge", {"reason": "She is his widow."}, id=id)
    erase_on_request(kari)
    assert "She is his widow." not in audit_notes(session)


def test_no_page_links_to_the_address_of_an_erased_applicant_or_mentor(app, browser, session, make):
    application, mentoring = make.MembershipApplication(sent=True), make.Mentoring()
    browser.sign_in(make.staff("administrator"))
    browser.send("mentors.end_mentoring", id=mentoring.id)
    erase(app, session, application.applicant, mentoring.mentor.person)
    assert ".invalid" not in browser.get("members.handle_joining", id=application.id).text
    assert ".invalid" not in browser.get("mentors.mentoring", id=mentoring.id).text
