"""Leaving an organisation ends whatever came from it, in the same transaction."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from portal.events import jobs
from portal.events.mails.letters import link_token, offer_token
from portal.extensions import db
from portal.models import (
    Affiliation,
    AffiliationRole,
    Audience,
    Delegate,
    EmailAddress,
    FormerDelegate,
    Invitation,
    InvitationState,
    LoginSession,
    Milestone,
    OutgoingMail,
    Participation,
    Person,
    Succession,
    SuccessionState,
)
from portal.platform import signals, tokens
from portal.platform.database import transaction
from portal.platform.jobs import drain
from tests.factories.base import days


@pytest.fixture
def firm(make):
    return make.Organisation(display_name="Firm", slug="firm")


@pytest.fixture
def boss(make, firm):
    return make.colleague(firm, name="The Boss")


@pytest.fixture
def leave(browser, session, firm, boss):
    """Let the administrator end what somebody is."""

    def ended(person):
        row = session.scalar(
            select(Affiliation).where(
                Affiliation.person_id == person.id,
                Affiliation.organisation_id == firm.id,
                Affiliation.ends_at.is_(None),
            )
        )
        browser.sign_in(boss)
        browser.fill("members.end_affiliation", slug=firm.slug, id=row.id)
        session.expire_all()

    return ended


def test_drafts_and_places_in_cohorts_are_seen_no_more(make, firm, leave, another_browser):
    person = make.colleague(firm, "representative")
    application = make.Application(organisation=firm)
    place = make.Participation(organisation=firm)
    milestone = make.Milestone(participation=place)
    another_browser.sign_in(person)
    pages = {
        "programmes.application": application.id,
        "programmes.participation": place.id,
        "programmes.milestone": milestone.id,
    }
    for endpoint, id in pages.items():
        another_browser.get(endpoint, id=id)
    leave(person)
    for endpoint, id in pages.items():
        another_browser.get(endpoint, id=id, expect=404)


def test_what_they_saw_to_for_the_company_is_nobodys_now(session, make, firm, leave):
    person = make.colleague(firm, "member")
    place = make.Participation(organisation=firm, responsible_id=person.id)
    mine = make.Milestone(participation=place, owner_id=person.id)
    elsewhere = make.Milestone(owner_id=person.id)
    leave(person)
    assert session.get(Participation, place.id).responsible_id is None
    assert session.get(Milestone, mine.id).owner_id is None
    assert session.get(Milestone, elsewhere.id).owner_id == person.id


def test_places_at_events_stay_the_companys(session, make, firm, leave, another_browser):
    person = make.colleague(firm, "member", email="kari@example.org")
    ticket = make.ticket(make.Event())
    booked = {"organisation": firm, "email": "kari@example.org", "person": person}
    delegate = make.delegate(ticket, **booked)
    another_browser.sign_in(person)
    another_browser.get("events.delegate", id=delegate.id)
    leave(person)
    another_browser.get("events.delegate", id=delegate.id, expect=404)
    assert session.get(Delegate, delegate.id).person_id is None
    [left] = session.scalars(select(FormerDelegate)).all()
    assert (left.delegate_id, left.person_id) == (delegate.id, person.id)


@pytest.fixture
def given_up(make, firm, leave):
    """Return a place that the company booked for Kari, who has left since."""

    def place(state="confirmed"):
        kari = make.colleague(firm, "member", name="Kari", email="kari@example.org")
        booked = {"organisation": firm, "name": "Kari", "email": kari.email, "person": kari}
        delegate = make.delegate(make.ticket(make.Event()), state, **booked)
        leave(kari)
        return delegate

    return place


@pytest.mark.parametrize(
    ("endpoint", "sign", "state", "answer"),
    [
        ("events.registration_by_link", link_token, "confirmed", "withdraw"),
        ("events.answer_offer", offer_token, "offered", "decline"),
    ],
)
def test_links_in_their_letters_give_the_companys_place_away_no_more(
    app, session, given_up, another_browser, endpoint, sign, state, answer
):
    delegate = given_up(state)
    with app.app_context():
        token = sign(delegate)
    page = another_browser.get(endpoint, token=token, expect=409)
    assert "This place stays with the organisation" in page.main.text
    another_browser.send(endpoint, {"answer": answer}, token=token, expect=409)
    session.expire_all()
    assert delegate.state == state


@pytest.mark.parametrize("state", ["confirmed", "waitlisted"])
def test_the_company_hears_that_their_place_is_vacant(session, boss, given_up, state):
    delegate = given_up(state)
    [letter] = session.scalars(select(OutgoingMail).filter_by(recipient=boss.email))
    assert "has left Firm" in letter.text
    assert ("to a colleague" in letter.text) == (state == "confirmed")
    assert f"/events/delegates/{delegate.id}" in letter.text


def test_the_company_hears_that_it_is_the_turn_of_who_has_left(
    app, browser, session, boss, given_up
):
    delegate = given_up("waitlisted")
    with app.app_context():
        jobs.offer_free_places()
    session.rollback()
    texts = session.scalars(select(OutgoingMail.text).filter_by(recipient=boss.email))
    assert sum("Accept it and give it to a colleague" in " ".join(t.split()) for t in texts) == 1
    browser.sign_in(boss)
    browser.press("events.delegate", "Accept", id=delegate.id)
    assert delegate.state == "confirmed"


@pytest.mark.parametrize("registered_them", [False, True])
@pytest.mark.parametrize(
    ("endpoint", "values", "news"),
    [
        ("events.cancel_event", {}, "is cancelled"),
        ("events.move_event", {"place": "Oslo"}, "has moved"),
    ],
)
def test_the_company_hears_once_what_becomes_of_the_event(
    app, browser, session, make, boss, given_up, endpoint, values, news, registered_them
):
    delegate = given_up()
    if registered_them:
        delegate.registration.registered_by = boss
    browser.sign_in(make.staff("events"))
    browser.fill(endpoint, values | {"reason": "No hall."}, slug=delegate.event.slug)
    with app.app_context():
        drain()
    session.rollback()
    told = select(OutgoingMail.subject).filter_by(recipient=boss.email)
    assert sum(news in subject for subject in session.scalars(told)) == 1


def test_what_staff_write_to_delegates_reaches_them_no_more(browser, session, make, given_up):
    gone = given_up()
    stays = make.delegate(gone.ticket)
    browser.sign_in(make.staff("events"))
    words = {"subject": "Coats", "text": "It is cold.", "ids": [str(gone.id), str(stays.id)]}
    browser.send("events.message_delegates", words, slug=gone.event.slug)
    readers = session.scalars(select(OutgoingMail.recipient).filter_by(subject="Coats")).all()
    assert (gone.email in readers, stays.email in readers) == (False, True)


def test_they_are_not_reminded_of_a_place_that_is_theirs_no_more(app, session, given_up, at):
    at(given_up().event.starts_at - timedelta(days=2))
    session.commit()
    with app.app_context():
        jobs.send_reminders()
    session.commit()
    assert not session.scalar(select(OutgoingMail).where(OutgoingMail.subject.startswith("On ")))


@pytest.mark.parametrize(
    ("name", "email"), [("Bo", "bo@example.org"), ("Kari", "kari@example.org")]
)
def test_whoever_is_given_the_place_then_has_a_link_that_works(
    app, browser, session, given_up, another_browser, name, email
):
    delegate = given_up()
    browser.fill("events.substitute", {"name": name, "email": email}, id=delegate.id)
    session.expire_all()
    with app.app_context():
        token = link_token(delegate)
    another_browser.get("events.registration_by_link", token=token)
    subjects = session.scalars(select(OutgoingMail.subject).filter_by(recipient=email)).all()
    assert any(subject.startswith("You have a place") for subject in subjects)
    assert not any(subject.startswith("A colleague comes") for subject in subjects)


def test_a_private_news_feed_tells_what_is_for_members_no_more(browser, make, firm, leave):
    person = make.colleague(firm, "member")
    make.MembershipPeriod(membership=make.Membership(organisation=firm))
    story = make.Article(live=True, audience=Audience.MEMBERS)
    make.NewsFeed(person=person, token_hash=tokens.digest("a-secret"))
    path = "/news/private/a-secret/feed.atom"
    browser.sign_out()
    browser.session.commit()
    assert story.slug in browser.client.get(path).text
    leave(person)
    browser.sign_out()
    assert story.slug not in browser.client.get(path).text


def test_their_invitations_are_withdrawn(session, make, firm, leave):
    person = make.colleague(firm)
    theirs = make.Invitation(organisation=firm, invited_by=person)
    other = make.Invitation(organisation=firm, invited_by=make.staff("membership"))
    used = make.Invitation(
        organisation=firm, invited_by=person, state="accepted", answered_at=days(-1)
    )
    leave(person)
    assert used.state is InvitationState.ACCEPTED
    assert session.get(Invitation, theirs.id).state is InvitationState.REVOKED
    assert session.get(Invitation, other.id).state is InvitationState.PENDING


def test_a_lesser_role_withdraws_them_too(browser, session, make, firm, boss):
    person = make.colleague(firm)
    theirs = make.Invitation(organisation=firm, invited_by=person)
    row = session.scalar(select(Affiliation).where(Affiliation.person_id == person.id))
    browser.sign_in(boss)
    browser.fill("members.change_role", {"role": "member"}, slug=firm.slug, id=row.id)
    session.expire_all()
    assert session.get(Invitation, theirs.id).state is InvitationState.REVOKED


def test_no_browser_acts_for_it_any_more(session, make, firm, leave, another_browser):
    person = make.colleague(firm, "member")
    another_browser.sign_in(person)
    another_browser.send("members.act_for", {"organisation": str(firm.id)})
    leave(person)
    acting = select(LoginSession.acting_id).where(LoginSession.person_id == person.id)
    assert session.scalar(acting) is None


def test_a_representative_who_leaves_asks_for_a_successor(
    browser, session, make, firm, boss, leave, letters
):
    person = make.colleague(firm, "representative", name="Kari")
    heir = make.colleague(firm, "member", name="Ola")
    leave(person)
    [row] = session.scalars(select(Succession)).all()
    assert (row.role, row.state) == (AffiliationRole.REPRESENTATIVE, SuccessionState.OPEN)
    assert "Name a successor for Kari at Firm" in browser.get("site.desk").main.text
    assert [each.subject for each in letters(boss.email)] == ["Name a successor for Kari at Firm"]
    browser.get("members.organisation", slug=firm.slug)
    browser.fill("members.hand_over", {"successor": str(heir.id)}, slug=firm.slug, id=row.id)
    session.expire_all()
    live = select(Affiliation.role).where(
        Affiliation.person_id == heir.id, Affiliation.ends_at.is_(None)
    )
    assert session.scalar(live) is AffiliationRole.REPRESENTATIVE
    assert (row.state, row.successor_id) == (SuccessionState.DONE, heir.id)
    assert [each.subject for each in letters(heir.email)] == ["Your role for Firm has changed"]
    assert "successor" not in browser.get("site.desk").main.text


def test_a_member_who_leaves_asks_for_nobody(session, make, firm, leave):
    leave(make.colleague(firm, "member"))
    assert session.scalars(select(Succession)).all() == []


def test_an_invited_successor_takes_over_by_accepting(
    browser, another_browser, session, make, firm, leave
):
    leave(make.colleague(firm, "representative"))
    row = session.scalar(select(Succession))
    where = {"slug": firm.slug, "id": row.id}
    browser.fill("members.hand_over", {"email": "new@example.org"}, **where)
    session.expire_all()
    assert row.state is SuccessionState.OPEN
    letter = session.scalar(select(Invitation))
    another_browser.sign_in(make.Person(email="new@example.org"))
    another_browser.send("members.accept_invitation", key=letter.id)
    session.expire_all()
    assert row.state is SuccessionState.DONE


def test_the_last_administrator_who_is_blocked_needs_a_successor_until_they_are_back(
    browser, session, make, firm, boss
):
    browser.sign_in(make.staff("administrator"))
    browser.send("members.run_account", id=boss.id, move="block")
    [row] = session.scalars(select(Succession)).all()
    assert (row.organisation_id, row.role) == (firm.id, AffiliationRole.ADMINISTRATOR)
    assert "Name a successor for The Boss" in browser.get("site.desk").main.text
    browser.send("members.run_account", id=boss.id, move="unblock")
    session.refresh(row)
    assert row.state is SuccessionState.DROPPED


def test_one_administrator_of_two_who_is_blocked_needs_none(browser, session, make, firm, boss):
    make.colleague(firm)
    browser.sign_in(make.staff("administrator"))
    browser.send("members.run_account", id=boss.id, move="block")
    assert session.scalars(select(Succession)).all() == []


def test_mail_that_comes_back_asks_for_a_successor(app, session, make, firm, boss):
    id = boss.id
    session.commit()
    for _ in range(2):
        with app.app_context(), transaction():
            person = db.session.get(Person, id)
            signals.send(signals.ADDRESS_UNREACHABLE, person, now=days(0))
    session.rollback()
    [row] = session.scalars(select(Succession)).all()
    assert (row.organisation_id, row.cause.value) == (firm.id, "unreachable")


def test_others_see_and_fill_no_role_of_this_organisation(browser, session, make, firm, leave):
    leave(make.colleague(firm, "representative"))
    row = session.scalar(select(Succession))
    where = {"slug": firm.slug, "id": row.id}
    stranger = make.colleague(make.Organisation())
    browser.sign_in(stranger)
    browser.get("members.hand_over", expect=404, **where)
    browser.send("members.drop_succession", expect=404, **where)
    browser.get("members.people_history", slug=firm.slug, expect=404)
    browser.sign_in(make.colleague(firm, "member"))
    browser.get("members.hand_over", expect=403, **where)
    browser.get("members.people_history", slug=firm.slug, expect=403)
    browser.sign_in(make.staff("membership"))
    sent = {"successor": str(stranger.id)}
    browser.send("members.hand_over", sent, expect=422, **where)


def test_who_was_what_can_be_read_back(browser, make, firm, boss, leave):
    person = make.colleague(firm, "representative", name="Kari")
    leave(person)
    page = browser.get("members.people_history", slug=firm.slug)
    rows = [row.get_text(" ", strip=True) for row in page.select("main .rows li")]
    assert any("Kari" in row and "ended by The Boss" in row for row in rows)
    assert any("The Boss" in row and "since" in row for row in rows)


def test_handing_over_from_a_representative_who_is_gone_asks_for_no_second_successor(
    browser, session, make, firm, boss
):
    person, heir = make.colleague(firm, "representative"), make.colleague(firm, "member")
    browser.sign_in(make.staff("administrator"))
    browser.send("members.run_account", id=person.id, move="block")
    row = session.scalars(select(Succession)).one()
    browser.sign_in(boss)
    answers = {"successor": str(heir.id), "ends": "y"}
    browser.fill("members.hand_over", answers, slug=firm.slug, id=row.id)
    assert session.scalars(select(Succession.state)).all() == [SuccessionState.DONE]


def test_an_invitation_that_they_never_used_is_no_way_back(
    make, firm, boss, leave, another_browser
):
    person = make.colleague(firm, "member")
    invitation = make.Invitation(organisation=firm, invited_by=boss, email=person.email)
    leave(person)
    another_browser.sign_in(person)
    another_browser.send("members.accept_invitation", key=invitation.id, expect=409)


def mark_address(browser, session, person, mark):
    address = session.scalar(select(EmailAddress).filter_by(person_id=person.id, is_primary=True))
    browser.send("members.mark_address", id=person.id, address_id=address.id, mark=mark)


@pytest.mark.parametrize(
    "ways_back", [("reachable",), ("reachable", "unblock"), ("unblock", "reachable")]
)
def test_no_successor_is_needed_once_nothing_keeps_them_away(
    browser, session, make, boss, ways_back
):
    browser.sign_in(make.staff("administrator"))
    mark_address(browser, session, boss, "unreachable")
    if "unblock" in ways_back:
        browser.send("members.run_account", id=boss.id, move="block")
    for way in ways_back:
        assert session.scalars(select(Succession.state)).all() == ["open"]
        if way == "unblock":
            browser.send("members.run_account", id=boss.id, move=way)
        else:
            mark_address(browser, session, boss, way)
    assert session.scalars(select(Succession.state)).all() == ["dropped"]


def test_no_successor_is_needed_for_who_is_reached_at_another_address(browser, session, make, boss):
    other = EmailAddress(person=boss, address="b@x.example", domain="x.example")
    other.verified_at = days(-1)
    session.add(other)
    browser.sign_in(make.staff("administrator"))
    mark_address(browser, session, boss, "unreachable")
    browser.sign_in(boss)
    browser.send("members.primary_address", id=other.id)
    assert session.scalars(select(Succession.state)).all() == ["dropped"]


@pytest.mark.parametrize(("role", "hears"), [("editor", False), ("events", True)])
def test_who_registered_colleagues_hears_of_them_no_more_unless_they_look_after_events(
    browser, session, make, firm, leave, role, hears
):
    kari = make.staff(role)
    make.Affiliation(person=kari, organisation=firm, role="representative")
    delegate = make.delegate(make.ticket(make.Event()), organisation=firm, registered_by=kari)
    leave(kari)
    browser.send("events.withdraw", id=delegate.id)
    about_them = select(OutgoingMail).where(OutgoingMail.text.contains(delegate.name))
    assert bool(session.scalar(about_them.filter_by(person_id=kari.id))) is hears


def test_other_browsers_go_on_acting_as_they_chose(make, firm, leave):
    person, other = make.colleague(firm, "member"), make.Organisation()
    make.Affiliation(person=person, organisation=other)
    elsewhere = make.LoginSession(person=person, acting_id=other.id)
    colleagues = make.LoginSession(person=make.colleague(firm), acting_id=firm.id)
    leave(person)
    assert (elsewhere.acting_id, colleagues.acting_id) == (other.id, firm.id)


def test_a_closed_milestone_keeps_their_name(make, firm, leave):
    person, place = make.colleague(firm, "member"), make.Participation(organisation=firm)
    closed = make.Milestone(participation=place, owner_id=person.id, state="dropped")
    leave(person)
    assert closed.owner_id == person.id


@pytest.mark.parametrize("by", ["staff", "themselves"])
def test_a_lesser_role_for_the_last_administrator_who_is_reached_asks_for_a_successor(
    browser, session, make, firm, boss, by
):
    browser.sign_in(make.staff("membership"))
    if by == "themselves":
        mark_address(browser, session, make.colleague(firm), "unreachable")
        browser.sign_in(boss)
    role = session.scalar(select(Affiliation).filter_by(person=boss))
    browser.fill("members.change_role", {"role": "member"}, slug=firm.slug, id=role.id)
    assert role.ends_at
    waiting = select(Succession.role).filter_by(state="open")
    assert session.scalars(waiting).all() == ["administrator"]


@pytest.mark.parametrize(
    ("steps", "cause"),
    [
        (("unreachable", "block", "unblock"), "Mail to the person comes back"),
        (("block", "unreachable", "reachable"), "The account is blocked"),
    ],
)
def test_a_succession_names_the_cause_that_remains(browser, session, make, boss, steps, cause):
    browser.sign_in(make.staff("administrator"))
    for step in steps:
        if step in ("block", "unblock"):
            browser.send("members.run_account", id=boss.id, move=step)
        else:
            mark_address(browser, session, boss, step)
    id = session.scalars(select(Succession.id)).one()
    assert cause in browser.get("members.hand_over", slug="firm", id=id).main.text
