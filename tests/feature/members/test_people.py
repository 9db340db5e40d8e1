"""Who belongs to an organisation: invitations and roles."""

from datetime import UTC, datetime, timedelta

import pytest
from sqlalchemy import select

from portal.models import (
    Affiliation,
    AffiliationRole,
    AuditEvent,
    Invitation,
    InvitationState,
    LoginSession,
)
from tests.feature.members.conftest import path_in

NOON = datetime(2026, 12, 1, 12, tzinfo=UTC)
BEFORE = datetime(2021, 1, 1, tzinfo=UTC)


@pytest.fixture
def firm(make):
    return make.Organisation(display_name="Firm")


@pytest.fixture
def boss(make, firm):
    return make.colleague(firm, name="The Boss")


@pytest.fixture
def invited(browser, boss, firm, letters):
    """Invite an address, and return the path in its letter."""

    def sent(email="new@example.org", role="representative"):
        browser.sign_in(boss)
        browser.fill("members.invite", {"email": email, "role": role}, slug=firm.slug)
        return path_in(letters(email)[-1], "/invitations/")

    return sent


def press(browser, address, label, expect=302):
    page = browser.open("GET", address)
    [form] = [f for f in page.select("main form") if label in f.text]
    data = {"csrf_token": form.select_one("[name=csrf_token]")["value"]}
    return browser.open("POST", form.get("action", address), data=data, expect=expect)


def roles(session, organisation):
    session.rollback()
    live = (Affiliation.organisation_id == organisation.id, Affiliation.ends_at.is_(None))
    return sorted(session.scalars(select(Affiliation.role).where(*live)))


def test_somebody_is_invited_and_joins(another_browser, session, make, firm, invited):
    address = invited()
    page = another_browser.open("GET", address)
    assert "Sign in with the address" in page.text
    assert another_browser.response.headers["Cache-Control"] == "no-store"
    another_browser.sign_in(make.Person(email="new@example.org"))
    press(another_browser, address, "Accept")
    assert roles(session, firm) == ["administrator", "representative"]
    another_browser.get("members.organisation", slug=firm.slug)


def test_the_invitation_waits_on_the_desk_of_whom_it_is_for(
    another_browser, session, make, firm, invited
):
    invited()
    another_browser.sign_in(make.Person(email="new@example.org"))
    page = another_browser.get("site.desk")
    [link] = [a["href"] for a in page.select("main a") if "/invitations/" in a["href"]]
    press(another_browser, link, "Accept")
    assert len(roles(session, firm)) == 2


def test_another_address_cannot_use_it(another_browser, session, make, firm, invited):
    address = invited()
    another_browser.sign_in(make.Person(email="other@example.org"))
    page = another_browser.open("GET", address)
    assert "another address" in page.text
    key = address.rpartition("/")[2]
    another_browser.send("members.accept_invitation", key=key, expect=403)
    row = session.scalar(select(Invitation))
    another_browser.send("members.accept_invitation", key=row.id, expect=404)
    assert roles(session, firm) == ["administrator"]


def test_the_invited_address_is_filled_in_where_an_account_is_opened(another_browser, invited):
    page = another_browser.open("GET", invited())
    [way] = [a["href"] for a in page.select("main a") if a.text == "Open an account"]
    page = another_browser.open("GET", way)
    assert page.select_one("[name=email]")["value"] == "new@example.org"


def test_the_invited_address_is_added_to_an_account_that_has_another(
    another_browser, session, make, firm, invited, letters
):
    address = invited()
    another_browser.sign_in(make.Person(email="other@example.org"))
    page = another_browser.open("GET", address)
    [way] = [a["href"] for a in page.select("main a") if a.text == "Add an address"]
    page = another_browser.open("GET", way)
    token = page.select_one("main [name=csrf_token]")["value"]
    answers = {"csrf_token": token, "email": "new@example.org"}
    another_browser.open("POST", way, data=answers, expect=302)
    confirm = path_in(letters("new@example.org")[-1], "/account/addresses/confirm/")
    press(another_browser, confirm, "Confirm the address")
    assert another_browser.response.location == address
    press(another_browser, address, "Accept")
    assert roles(session, firm) == ["administrator", "representative"]


def test_who_has_not_proved_the_address_cannot_use_it(another_browser, make, invited):
    address = invited()
    another_browser.sign_in(make.Person(email="new@example.org", verified_at=None))
    key = address.rpartition("/")[2]
    another_browser.send("members.accept_invitation", key=key, expect=403)


def test_an_invitation_is_good_for_two_weeks(another_browser, session, make, firm, invited, at):
    at(NOON)
    address = invited()
    person = make.Person(email="new@example.org")
    end = NOON + timedelta(days=14)
    at(end)
    another_browser.sign_in(person, now=end)
    assert "has expired" in another_browser.open("GET", address).text
    key = address.rpartition("/")[2]
    another_browser.send("members.accept_invitation", key=key, expect=409)
    at(end - timedelta(seconds=1))
    another_browser.sign_in(person, now=end - timedelta(seconds=1))
    press(another_browser, address, "Accept")
    assert len(roles(session, firm)) == 2


def test_whoever_comes_too_late_has_a_new_invitation_sent(
    another_browser, session, make, firm, invited, letters, at
):
    at(NOON)
    address = invited()
    late = NOON + timedelta(days=14)
    at(late)
    press(another_browser, address, "Send me a new e-mail")
    another_browser.send("members.ask_for_invitation", key=address.rpartition("/")[2])
    _first, second = letters("new@example.org")
    another_browser.sign_in(make.Person(email="new@example.org"), now=late)
    press(another_browser, path_in(second, "/invitations/"), "Accept")
    assert len(roles(session, firm)) == 2


def test_who_is_not_invited_any_more_gets_no_letter_and_the_same_answer(
    browser, another_browser, firm, invited, letters, at
):
    at(NOON)
    address = invited()
    browser.press("members.people", "Withdraw", slug=firm.slug)
    at(NOON + timedelta(days=14))
    for key in (address.rpartition("/")[2], "never-was-one"):
        another_browser.send("members.ask_for_invitation", key=key)
        assert "If the invitation still stands" in another_browser.get("members.sign_in").text
    assert len(letters("new@example.org")) == 1


def test_a_withdrawn_invitation_is_over(browser, another_browser, session, make, firm, invited):
    address = invited()
    browser.press("members.people", "Withdraw", slug=firm.slug)
    another_browser.sign_in(make.Person(email="new@example.org"))
    another_browser.send("members.accept_invitation", key=address.rpartition("/")[2], expect=409)
    assert session.scalar(select(Invitation.state)) is InvitationState.REVOKED
    assert invited() != address, "the address can be invited anew"


def test_an_invitation_is_used_once(another_browser, session, make, firm, invited):
    address = invited()
    another_browser.sign_in(make.Person(email="new@example.org"))
    press(another_browser, address, "Accept")
    key = address.rpartition("/")[2]
    another_browser.send("members.accept_invitation", key=key, expect=409)
    another_browser.send("members.decline_invitation", key=key, expect=409)
    assert len(roles(session, firm)) == 2


def test_sending_it_again_makes_the_first_letter_useless(
    browser, another_browser, make, firm, invited, letters
):
    first = invited()
    browser.press("members.people", "Send again", slug=firm.slug)
    assert "Only the link in this e-mail works" in letters("new@example.org")[-1].text
    second = path_in(letters("new@example.org")[-1], "/invitations/")
    another_browser.sign_in(make.Person(email="new@example.org"))
    another_browser.open("GET", first, expect=404)
    press(another_browser, second, "Decline")


def test_an_invitation_ends_with_the_right_of_who_sent_it(
    another_browser, session, make, firm, boss, invited
):
    address = invited()
    make.colleague(firm)
    session.scalar(select(Affiliation).where(Affiliation.person_id == boss.id)).ends_at = BEFORE
    another_browser.sign_in(make.Person(email="new@example.org"))
    assert "may not invite people any more" in another_browser.open("GET", address, expect=200).text
    another_browser.send(
        "members.accept_invitation", key=session.scalar(select(Invitation.id)), expect=409
    )


def test_needless_invitations_are_explained(browser, make, firm, boss, invited):
    invited()
    again = {"email": "new@example.org", "role": "member"}
    page = browser.fill("members.invite", again, expect=422, slug=firm.slug)
    assert "is waiting for an answer already" in page.select_one("#email-error").text
    mine = {"email": boss.email, "role": "member"}
    page = browser.fill("members.invite", mine, expect=422, slug=firm.slug)
    assert "belongs to the organisation already" in page.select_one("#email-error").text


def test_what_is_over_or_elsewhere_stands_in_the_way_of_no_invitation(make, firm, invited):
    person = make.Person(email="new@example.org")
    make.Affiliation(person=person, organisation=firm, starts_at=BEFORE, ends_at=BEFORE)
    make.colleague(make.Organisation(), email="other@example.org")
    make.Invitation(email="other@example.org")
    invited("other@example.org")
    invited(person.email)


def test_a_role_is_ended_and_replaced(browser, session, make, firm, boss, letters):
    person = make.colleague(firm, "member", name="Kari")
    row = session.scalar(select(Affiliation).where(Affiliation.person_id == person.id))
    browser.sign_in(boss)
    browser.fill("members.change_role", {"role": "representative"}, slug=firm.slug, id=row.id)
    session.refresh(row)
    assert (row.role, row.ended_by_id) == (AffiliationRole.MEMBER, boss.id)
    assert roles(session, firm) == ["administrator", "representative"]
    [told] = session.scalars(select(AuditEvent)).all()
    assert (told.action, told.note) == ("affiliation.changed", "Kari")
    assert "from now on: Representative" in letters(person.email)[0].text


def test_ending_a_role_ends_at_once_what_it_gave(
    browser, another_browser, session, make, firm, boss, letters
):
    person = make.colleague(firm, "representative")
    row = session.scalar(select(Affiliation).where(Affiliation.person_id == person.id))
    another_browser.sign_in(person)
    another_browser.send("members.act_for", {"organisation": str(firm.id)})
    browser.sign_in(boss)
    browser.fill("members.end_affiliation", slug=firm.slug, id=row.id)
    another_browser.get("members.organisation", slug=firm.slug, expect=404)
    live = LoginSession.person_id == person.id
    assert session.scalar(select(LoginSession.acting_id).where(live)) is None
    [letter] = letters(person.email)
    assert letter.subject == f"Your role for {firm.display_name} has ended"


def test_the_last_administrator_stays_until_there_is_another(browser, session, make, firm, boss):
    row = session.scalar(select(Affiliation).where(Affiliation.person_id == boss.id))
    where = {"slug": firm.slug, "id": row.id}
    make.colleague(firm, state="blocked")
    browser.sign_in(boss)
    opened = browser.get("members.end_affiliation", **where).main
    assert "last administrator" in opened.text
    assert not opened.form
    page = browser.send("members.end_affiliation", expect=409, **where)
    assert "last administrator" in page.text
    browser.fill("members.change_role", {"role": "member"}, expect=409, **where)
    make.colleague(firm)
    browser.fill("members.end_affiliation", **where)
    assert roles(session, firm) == ["administrator"] * 2


def test_staff_may_end_even_the_last(browser, session, make, firm, boss):
    row = session.scalar(select(Affiliation).where(Affiliation.person_id == boss.id))
    browser.sign_in(make.staff("membership"))
    browser.fill("members.end_affiliation", slug=firm.slug, id=row.id)
    assert roles(session, firm) == []


def test_anybody_may_leave_but_not_send_others_away(browser, session, make, firm, boss):
    person = make.colleague(firm, "member")
    found = select(Affiliation.id).where
    mine = session.scalar(found(Affiliation.person_id == person.id))
    theirs = session.scalar(found(Affiliation.person_id == boss.id))
    browser.sign_in(person)
    browser.send("members.end_affiliation", slug=firm.slug, id=theirs, expect=403)
    browser.send("members.change_role", {"role": "administrator"}, slug=firm.slug, id=mine,
                 expect=403)  # fmt: skip
    browser.send("members.invite", {"email": "a@b.no", "role": "member"}, slug=firm.slug,
                 expect=403)  # fmt: skip
    browser.send("members.end_affiliation", slug=firm.slug, id=mine)
    assert roles(session, firm) == ["administrator"]


def test_a_role_is_found_only_below_its_own_organisation(browser, session, make, firm, boss):
    other = make.Organisation()
    make.Affiliation(person=boss, organisation=other)
    row = session.scalar(select(Affiliation.id).where(Affiliation.organisation_id == firm.id))
    browser.sign_in(boss)
    browser.get("members.change_role", slug=other.slug, id=row, expect=404)


ADVERTISEMENT = "Cheap watches at https://evil.example"


def test_an_organisation_that_nobody_confirmed_sends_strangers_no_words_of_its_own(
    browser, session, make, letters
):
    firm = make.Organisation(display_name=ADVERTISEMENT, slug="watches", confirmed_at=None)
    boss = make.colleague(firm, name=ADVERTISEMENT, email="ola@nordlys.example")
    browser.sign_in(boss)
    page = browser.get("members.invite", slug=firm.slug)
    assert not page.select("[name=message]")
    assert "once we have confirmed your organisation" in page.main.text
    answers = {"email": "new@example.org", "role": "member", "message": ADVERTISEMENT}
    browser.send("members.invite", answers | {"language": "en"}, slug=firm.slug)
    [sent] = letters("new@example.org")
    assert sent.subject == "You are invited to join an organisation"
    assert "ola@nordlys.example invites you" in sent.text
    for words in (sent.subject, sent.text, sent.html):
        assert "watches" not in words
        assert "evil" not in words
    assert session.scalar(select(Invitation.message)) == ""
    another = browser.open("GET", path_in(sent, "/invitations/"))
    assert "https://evil.example" not in str(another.select("main .said"))


def test_an_organisation_that_is_confirmed_may_add_a_message(browser, boss, firm, letters):
    browser.sign_in(boss)
    answers = {"email": "new@example.org", "role": "member", "message": "Welcome to the team!"}
    browser.fill("members.invite", answers, slug=firm.slug)
    [sent] = letters("new@example.org")
    assert sent.subject == "You are invited to join Firm"
    assert "Welcome to the team!" in sent.text


def test_who_joins_by_an_invitation_asks_to_join_no_more(another_browser, make, firm, invited):
    person = make.Person(email="new@example.org")
    request = make.JoinRequest(organisation=firm, person=person)
    address = invited()
    another_browser.sign_in(person)
    press(another_browser, address, "Accept")
    assert request.state == "withdrawn"


def test_who_is_blocked_is_listed_without_a_link(browser, make, firm):
    blocked, active = make.colleague(firm, "member", state="blocked"), make.colleague(firm)
    browser.sign_in(make.staff("programmes"))
    page = browser.get("members.people", slug=firm.slug)
    assert blocked.name in page.main.text
    assert not page.select(f"a[href='/people/{blocked.id}']")
    assert page.select(f"a[href='/people/{active.id}']")


def test_staff_are_not_offered_to_change_their_own_role(browser, make, firm, boss):
    own = make.Affiliation(person=make.staff("membership"), organisation=firm, role="member")
    browser.sign_in(own.person)
    page = browser.get("members.people", slug=firm.slug)
    assert len(page.select("a[href$='/role']")) == 1
    assert not page.select(f"a[href$='{own.id}/role']")


@pytest.mark.parametrize(
    ("joined_as", "ends_as"), [("member", "representative"), ("administrator", "administrator")]
)
def test_who_joined_meanwhile_gets_the_higher_role(
    another_browser, session, make, firm, invited, joined_as, ends_as
):
    address = invited()
    another_browser.sign_in(make.colleague(firm, joined_as, email="new@example.org"))
    press(another_browser, address, "Accept")
    assert roles(session, firm) == ["administrator", ends_as]


def test_an_invitation_is_no_way_back_to_a_role_that_was_taken(
    browser, session, make, firm, invited
):
    invited()
    person = make.colleague(firm, "representative", email="new@example.org")
    row = session.scalars(select(Affiliation).filter_by(person=person)).one()
    browser.fill("members.change_role", {"role": "member"}, slug=firm.slug, id=row.id)
    assert session.scalars(select(Invitation.state)).one() is InvitationState.REVOKED


def test_the_list_says_at_what_hour_an_invitation_ends(browser, at, firm, invited):
    at(NOON)
    invited()
    text = " ".join(browser.get("members.people", slug=firm.slug).text.split())
    assert "valid until Tuesday 15 December 2026 at 13:00" in text


def test_of_several_invitations_the_chosen_one_is_withdrawn(browser, make, firm, boss):
    rows = [make.Invitation(organisation=firm, invited_by=boss) for _each in range(3)]
    browser.sign_in(boss)
    browser.fill("members.people", form=f"main form[action$='{rows[1].id}/revoke']", slug=firm.slug)
    assert [row.state for row in rows] == ["pending", "revoked", "pending"]


def test_who_was_blocked_since_they_asked_is_not_let_in(browser, session, make):
    request = make.JoinRequest()
    browser.sign_in(make.staff("administrator"))
    browser.send("members.run_account", id=request.person_id, move="block")
    browser.sign_in(make.colleague(request.organisation))
    page = browser.fill("members.answer_request", {"role": "member"}, id=request.id, expect=409)
    assert "blocked or closed" in page.text
    assert session.scalar(select(Affiliation).filter_by(person_id=request.person_id)) is None
    browser.press("members.answer_request", "Decline", id=request.id)


@pytest.mark.parametrize("deed", ["end_affiliation", "change_role"])
def test_who_ends_a_role_reads_that_its_invitations_go_with_it(browser, session, make, deed):
    firm = make.Organisation()
    leaver, stayer = make.colleague(firm), make.colleague(firm)
    invitation = make.Invitation(organisation=firm, invited_by=leaver, role="administrator")
    browser.sign_in(stayer)
    role = session.scalar(select(Affiliation).filter_by(person=leaver))
    before = browser.get(f"members.{deed}", slug=firm.slug, id=role.id).main.text
    browser.fill(f"members.{deed}", {"role": "member"}, slug=firm.slug, id=role.id)
    assert invitation.state == "revoked"
    assert "invitations that they sent" in before
