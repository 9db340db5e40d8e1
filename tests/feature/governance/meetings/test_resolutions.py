"""Resolutions: a number each, never edited, replaced by later ones, and done by somebody."""

from datetime import UTC, date, datetime

import pytest
from sqlalchemy import select, text, update
from sqlalchemy.exc import DatabaseError

from portal.governance import desk_query
from portal.governance.meetings import documents
from portal.models import (
    AgendaItem,
    BodySeat,
    FollowUp,
    FollowUpState,
    GovernanceAudience,
    PersonState,
    Resolution,
)
from tests.factories.base import days
from tests.support.browser import filled_in
from tests.support.refusals import keep_open


@pytest.fixture
def loan(browser, session, past_meeting, kari):
    browser.sign_in(kari)
    return session.scalars(select(AgendaItem)).one()


def resolve(browser, thing, *, expect=302, **answers):
    given = {"outcome": "adopted"} | answers
    return browser.fill("governance.resolve", given, id=thing.id, expect=expect)


def rows(session):
    return session.scalars(select(Resolution).order_by(Resolution.id)).all()


def test_it_stands_on_its_owners_desk_until_it_is_done(browser, session, loan, per, mails):
    due = days(30).date().isoformat()
    resolve(browser, loan, owner_id=str(per.id), due_on=due)
    [made] = rows(session)
    assert made.number == f"{made.decided_on.year}-1"
    assert [letter.recipient for letter in mails()] == [per.email]
    browser.sign_in(per)
    assert "To do: A loan" in browser.get("site.desk").text
    browser.fill("governance.resolution", {"note": "Signed."}, id=made.id)
    assert "To do: A loan" not in browser.get("site.desk").text
    browser.press("governance.resolution", "Not done after all", id=made.id)
    assert "To do: A loan" in browser.get("site.desk").text


def test_the_office_can_be_chosen_to_see_to_it(browser, session, make, loan, mails):
    staff = make.staff("events")
    resolve(browser, loan, owner_id=str(staff.id))
    assert [letter.recipient for letter in mails()] == [staff.email]


def test_it_leads_to_the_meeting_for_those_who_may_read_that(browser, session, make, loan, kari):
    resolve(browser, loan, audience="everybody")
    [made] = rows(session)
    page = browser.get("governance.resolution", id=made.id)
    assert browser.open("GET", page.aside.a["href"]).h1.text == loan.meeting.title
    browser.sign_in(make.Person())
    assert loan.meeting.title not in browser.get("governance.resolution", id=made.id).text


def test_somebody_else_sees_to_it_when_its_owner_has_left(
    browser, session, loan, per, eva, kari, mails
):
    resolve(browser, loan, owner_id=str(per.id))
    [made] = rows(session)
    per.state = PersonState.CLOSED
    assert "Choose who sees to “A loan”" in browser.get("site.desk").text
    mails()
    page = browser.fill("governance.entrust_resolution", {}, id=made.id, expect=422)
    assert page.select_one("#owner_id-error").text == "Choose somebody."
    browser.fill("governance.entrust_resolution", {"owner_id": str(eva.id)}, id=made.id)
    assert [letter.recipient for letter in mails()] == [eva.email]
    assert "Choose who sees to" not in browser.get("site.desk").text
    browser.sign_in(eva)
    assert "To do: A loan" in browser.get("site.desk").text
    browser.send(
        "governance.entrust_resolution", {"owner_id": str(kari.id)}, id=made.id, expect=403
    )
    browser.sign_in(kari)
    browser.fill("governance.entrust_resolution", {"owner_id": str(kari.id)}, id=made.id)
    [letter] = mails()
    assert (letter.recipient, letter.subject[:12]) == (eva.email, "You need not")


def test_who_left_the_board_sees_to_it_no_more_and_somebody_is_chosen(
    browser, session, loan, per, eva
):
    resolve(browser, loan, owner_id=str(per.id))
    assert "Choose who sees to" not in browser.get("site.desk").text
    seat = session.scalars(select(BodySeat).filter_by(person_id=per.id)).one()
    seat.ends_at, seat.reason = days(-0.1), "ended"
    assert "Choose who sees to “A loan”" in browser.get("site.desk").text


def test_what_members_voted_for_gets_an_owner_and_what_holds_no_more_gets_none(
    browser, make, session, board, kari, per
):
    browser.sign_in(kari)
    made = make.Resolution(body=board)
    page = browser.get("governance.resolution", id=made.id)
    assert "Choose who sees to it" in page.text
    chosen = {"owner_id": str(per.id), "due_on": "1999-01-01"}
    page = browser.fill("governance.entrust_resolution", chosen, id=made.id, expect=422)
    assert page.select_one("#due_on-error")
    browser.fill("governance.entrust_resolution", {"owner_id": str(per.id)}, id=made.id)
    assert session.scalars(select(FollowUp)).one().owner == per
    make.Resolution(body=board, supersedes_id=made.id)
    rejected = make.Resolution(body=board, outcome="rejected")
    for each in (made, rejected):
        assert "Choose" not in browser.get("governance.resolution", id=each.id).aside.text
        assert not browser.get("governance.entrust_resolution", id=each.id).select("main form")
        browser.send(
            "governance.entrust_resolution", {"owner_id": str(per.id)}, id=each.id, expect=409
        )


def test_minutes_say_who_sees_to_it_by_when(app, browser, session, loan, per):
    resolve(browser, loan, owner_id=str(per.id), due_on="2040-05-17")
    browser.fill("governance.write_minutes", {"minutes_text": "Agreed."}, id=loan.id)
    browser.press("governance.meeting", "Send the minutes", id=loan.meeting_id)
    said = "Who sees to it: Per Dahl, by 17 May 2040"
    for page in ("governance.meeting", "governance.minutes"):
        assert said in browser.get(page, id=loan.meeting_id).text
    [made] = rows(session)
    with app.test_request_context():
        owner = documents.resolution_contents(made)["owner"]
    assert owner.replace("\N{NO-BREAK SPACE}", " ") == said
    browser.get("governance.minutes_document", id=loan.meeting_id)


@pytest.mark.both_databases
def test_a_correction_supersedes_and_edits_nothing(browser, session, loan, per):
    resolve(browser, loan, owner_id=str(per.id))
    [old] = rows(session)
    browser.get("governance.meeting", id=loan.meeting_id)
    page = browser.get("governance.resolve", id=loan.id, replaces=old.id)
    assert page.select_one("#owner_id option[selected]")["value"] == str(per.id)
    key = page.select_one("[name=key]")["value"]
    given = {
        "key": key, "outcome": "adopted", "title": "A loan", "text": "Two millions.",
        "replaces_id": str(old.id), "audience": "body", "owner_id": "",
    }  # fmt: skip
    for _time in range(2):  # a double click
        browser.send("governance.resolve", given, id=loan.id)
    first, second = rows(session)
    assert (first.text, second.supersedes_id) == ("The board borrows a million.", first.id)
    assert session.scalars(select(FollowUp)).one().state is FollowUpState.DROPPED
    assert "2 took its place" in browser.get("governance.resolution", id=first.id).text
    assert f"replaced by {second.number}" in browser.get("governance.resolutions").text
    browser.get("governance.export_resolutions")
    assert second.number in browser.response.text.splitlines()[-1]
    again = {"key": "", "text": "Three."}
    page = browser.send("governance.resolve", given | again, id=loan.id, expect=422)
    assert len(rows(session)) == 2


@pytest.mark.both_databases
def test_of_two_who_write_down_a_resolution_the_second_hears_of_the_first(browser, session, loan):
    page = browser.get("governance.resolve", id=loan.id)
    old = filled_in(page.select_one("main form[method=post]")) | {"outcome": "adopted"}
    resolve(browser, loan)
    page = browser.send("governance.resolve", old, id=loan.id, expect=422)
    [first] = rows(session)
    assert first.number in page.select_one("#replaces_id-error").text
    again = filled_in(page.select_one("main form[method=post]")) | {"outcome": "adopted"}
    browser.send("governance.resolve", again, id=loan.id)
    assert len(rows(session)) == 2


def test_only_what_was_adopted_replaces_an_earlier_one(browser, make, session, board, loan):
    old = make.Resolution(body=board, title="A smaller loan")
    for outcome in ("rejected", "noted"):
        page = resolve(browser, loan, outcome=outcome, replaces_id=str(old.id), expect=422)
        assert "Only what was adopted" in page.select_one("#replaces_id-error").text
    resolve(browser, loan, outcome="rejected")  # and what is wrong in these minutes is corrected
    made = rows(session)[-1]
    resolve(browser, loan, outcome="deferred", replaces_id=str(made.id))
    resolve(browser, loan, replaces_id=str(old.id))
    assert rows(session)[-1].supersedes_id == old.id


def test_a_correction_to_rejected_names_what_stays_replaced(browser, make, session, board, loan):
    old = make.Resolution(body=board, title="A smaller loan")
    resolve(browser, loan, replaces_id=str(old.id))
    resolve(browser, loan, replaces_id=str(rows(session)[-1].id), text="Two millions.")
    assert "come back" not in browser.get("governance.meeting", id=loan.meeting_id).text
    resolve(browser, loan, outcome="rejected", replaces_id=str(rows(session)[-1].id))
    page = browser.get("governance.meeting", id=loan.meeting_id)
    assert f"{old.number} does not come back by itself" in page.text


NOBODYS_TASKS = [
    ("rejected", True, None, "owner_id"),
    ("noted", False, 30, "due_on"),
    ("adopted", True, -300, "due_on"),
]


def test_what_nobody_can_carry_out_is_nobodys_task(browser, session, loan, per, subtests):
    for outcome, owned, due, field in NOBODYS_TASKS:
        with subtests.test(outcome=outcome):
            given = {"owner_id": str(per.id) if owned else ""}
            given["due_on"] = days(due).date().isoformat() if due else ""
            page = resolve(browser, loan, outcome=outcome, **given, expect=422)
            assert page.select_one(f"#{field}-error")
            assert rows(session) == []


def test_what_nobody_was_told_of_is_not_decided(browser, make, session, loan):
    late = make.AgendaItem(meeting=loan.meeting, title="A car", purpose="discuss", proposal="Yes.")
    page = resolve(browser, late, expect=422)
    assert "after the meeting began" in page.select_one("#outcome-error").text
    resolve(browser, late, outcome="deferred")


@pytest.mark.both_databases
def test_two_secretaries_at_once_replace_it_once(browser, another_browser, session, loan, elect):
    resolve(browser, loan)
    [old] = rows(session)
    another_browser.sign_in(elect("Bo Nes", "chair").person)
    pages = [each.get("governance.resolve", id=loan.id, replaces=old.id)
             for each in (browser, another_browser)]  # fmt: skip
    keys = [page.select_one("[name=key]")["value"] for page in pages]
    given = {"outcome": "rejected", "title": "A loan", "text": "No.", "audience": "body",
             "replaces_id": str(old.id), "owner_id": ""}  # fmt: skip
    browser.send("governance.resolve", given | {"key": keys[0]}, id=loan.id)
    another_browser.send("governance.resolve", given | {"key": keys[1]}, id=loan.id, expect=422)
    assert len(rows(session)) == 2


@pytest.mark.both_databases
def test_no_statement_changes_a_resolution(session, loan, browser):
    resolve(browser, loan)
    session.rollback()
    with pytest.raises(DatabaseError, match="append-only"):
        session.execute(update(Resolution).values(text="Something else."))
    session.rollback()
    with pytest.raises(DatabaseError, match="append-only"):
        session.execute(text("UPDATE resolution SET title = 'Something else'"))
    session.rollback()


@pytest.mark.both_databases
def test_what_was_resolved_holds_on_to_its_item(browser, session, loan):
    send = keep_open(browser, "governance.edit_item", {"proposal": "Less."}, id=loan.id)
    resolve(browser, loan)
    assert "It stays as it is." in send(409).text


def test_each_reads_what_is_meant_for_them(browser, make, session, board, kari, per):
    for audience in GovernanceAudience:
        make.Resolution(body=board, title=f"For {audience.value}", audience=audience)
    member, stranger = make.colleague(make.voting_member()), make.Affiliation().person
    readers = {
        None: "everybody", stranger: "everybody", member: "members everybody",
        per: "body members everybody",
    }  # fmt: skip
    for person, titles in readers.items():
        browser.sign_in(person) if person else browser.sign_out()
        page = browser.get("governance.resolutions")
        listed_titles = {row.text.strip().removeprefix("For ") for row in page.select("tbody th")}
        assert listed_titles == set(titles.split())
        browser.get("governance.export_resolutions", kind="csv")
        told = browser.response.text
        assert {
            each.value for each in GovernanceAudience if f"For {each.value}" in told
        } == listed_titles


@pytest.mark.both_databases
def test_the_list_is_narrowed_and_so_is_its_file(browser, make, board, kari):
    browser.sign_in(kari)
    make.Resolution(body=board, title="Rent", outcome="adopted")
    make.Resolution(body=board, title="Sale", outcome="rejected")
    page = browser.get("governance.resolutions", outcome="rejected", body="styret")
    assert [row.text.strip() for row in page.select("tbody th")] == ["Sale"]
    browser.get("governance.export_resolutions", kind="csv", q="rent")
    assert ("Rent" in browser.response.text, "Sale" in browser.response.text) == (True, False)
    assert "No resolution fits." in browser.get("governance.resolutions", q="100%").text


@pytest.mark.both_databases
def test_words_are_found_in_small_letters_and_in_capitals(browser, make, board, kari):
    browser.sign_in(kari)
    make.Resolution(body=board, title="Årsregnskap for Sørvind")
    make.Resolution(body=board, title="Rent")
    for typed in ("årsregnskap", "SØRVIND"):
        page = browser.get("governance.resolutions", q=typed)
        assert [row.text.strip() for row in page.select("tbody th")] == ["Årsregnskap for Sørvind"]


def test_only_who_was_chosen_or_leads_says_it_is_done(browser, session, loan, per, eva):
    resolve(browser, loan, owner_id=str(per.id))
    [made] = rows(session)
    browser.sign_in(eva)
    browser.send("governance.finish_follow_up", id=made.id, expect=403)
    browser.sign_in(per)
    browser.send("governance.drop_follow_up", id=made.id, expect=403)
    browser.send("governance.finish_follow_up", id=made.id)
    browser.send("governance.finish_follow_up", id=made.id, expect=409)


@pytest.mark.both_databases
def test_minutes_say_who_voted_against_and_why(
    app, browser, make, session, loan, elect, per, eva, kari
):
    elect("Ola Vik", "observer", votes=False)
    against, why = (f"vote_{seat_of(session, per).hex}{end}" for end in ("", "_why"))
    browser.fill("governance.step_out", {"person_id": str(eva.id)}, id=loan.id)
    page = browser.get("governance.resolve", id=loan.id)
    assert len(page.select("details select")) == 2  # but for who stepped out or has no vote
    page = resolve(browser, loan, **{why: "Too dear."}, expect=422)
    assert page.select_one(f"#{against}-error")
    resolve(browser, loan, audience="everybody", **{against: "no", why: "Too dear."})
    browser.fill("governance.write_minutes", {"minutes_text": "Agreed."}, id=loan.id)
    browser.press("governance.meeting", "Send the minutes", id=loan.meeting_id)
    [made] = rows(session)
    with app.test_request_context():
        assert documents.resolution_contents(made)["votes"] == ["Against: Per Dahl. Too dear."]
    browser.get("governance.minutes_document", id=loan.meeting_id)
    assert "Too dear." in browser.get("governance.minutes", id=loan.meeting_id).text
    readers = {kari: True, eva: False, make.Person(): False}  # who stepped out reads no minutes
    for person, reads in readers.items():
        browser.sign_in(person)
        page = browser.get("governance.resolution", id=made.id)
        assert ("Against" in page.text, "Too dear." in page.text) == (reads, reads)


def test_who_was_not_there_after_all_did_not_vote(browser, session, loan, per):
    vote = f"vote_{seat_of(session, per).hex}"
    resolve(browser, loan, **{vote: "abstain"})
    [made] = rows(session)
    page = browser.get("governance.resolve", id=loan.id, replaces=made.id)
    assert page.select_one(f"#{vote} [selected]")["value"] == "abstain"
    browser.fill("governance.write_minutes", {"minutes_text": "Agreed."}, id=loan.id)
    browser.fill("governance.step_out", {"person_id": str(per.id)}, id=loan.id)
    page = browser.send("governance.send_minutes", id=loan.meeting_id, expect=409)
    assert "how Per Dahl voted" in page.text
    resolve(browser, loan, replaces_id=str(made.id))
    browser.send("governance.send_minutes", id=loan.meeting_id)


def seat_of(session, person):
    return session.scalars(select(BodySeat.id).filter_by(person_id=person.id)).one()


def test_what_was_replaced_is_not_to_be_done_after_all_from_an_old_page(browser, make, board, kari):
    old = make.Resolution(body=board)
    follow_up = make.FollowUp(resolution=old, owner=kari, state="done", closed_at=days(-1))
    make.Resolution(body=board, number="2039-5", supersedes_id=old.id)
    browser.sign_in(kari)
    page = browser.send("governance.reopen_follow_up", id=old.id, expect=409)
    assert "replaced already, by 2039-5" in page.text
    assert follow_up.state is FollowUpState.DONE


def test_who_may_not_read_the_later_one_still_reads_that_it_holds_no_more(browser, make, board):
    old = make.Resolution(body=board, audience="everybody")
    make.Resolution(
        body=board, number="2039-5", title="Secret", audience="body", supersedes_id=old.id
    )
    assert "2039-5" in browser.get("governance.resolutions").main.text
    page = browser.get("governance.resolution", id=old.id)
    assert "This does not hold any more. 2039-5 took its place." in page.main.text
    assert "Secret" not in page.text


def test_it_is_overdue_once_its_day_is_over_where_the_cluster_is(at, browser, make, kari):
    make.FollowUp(owner=kari, due_on=date(2040, 1, 10))
    for hour, is_overdue in ((22, False), (23, True)):  # Oslo is an hour ahead in winter
        at(datetime(2040, 1, 10, hour, 30, tzinfo=UTC))
        browser.sign_in(kari)
        assert ("Overdue since" in browser.get("site.desk").main.text) is is_overdue


def test_those_without_a_day_push_no_overdue_one_off_the_desk(browser, make, kari):
    for _ in range(desk_query.MOST):
        make.FollowUp(owner=kari, due_on=None)
    make.FollowUp(owner=kari, due_on=days(-3).date())
    browser.sign_in(kari)
    assert "Overdue since" in browser.get("site.desk").main.text


def test_somebody_else_is_chosen_to_see_to_it_when_its_owner_is_blocked(browser, loan, per):
    resolve(browser, loan, owner_id=str(per.id))
    per.state = PersonState.BLOCKED
    assert "Choose who sees to “A loan”" in browser.get("site.desk").text


@pytest.mark.both_databases
@pytest.mark.parametrize("has_owner", [True, False])
def test_sent_minutes_keep_who_was_to_see_to_it_by_when(
    browser, session, monkeypatch, loan, per, eva, has_owner
):
    resolve(browser, loan, **{"owner_id": str(per.id), "due_on": "2040-05-17"} if has_owner else {})
    browser.fill("governance.write_minutes", {"minutes_text": "Agreed."}, id=loan.id)
    browser.press("governance.meeting", "Send the minutes", id=loan.meeting_id)
    printed = []
    monkeypatch.setattr(documents, "write_pdf", lambda *given, at: printed.append(given) or b"")

    def read():
        browser.get("governance.minutes_document", id=loan.meeting_id)
        page = browser.get("governance.minutes", id=loan.meeting_id)
        return page.select_one("main section.panel").text, printed.pop()

    before, [made] = read(), rows(session)
    assert ("Per Dahl, by 17" in before[0], "Per Dahl, by 17" in str(before[1])) == (has_owner,) * 2
    later = {"owner_id": str(eva.id), "due_on": "2041-01-01"}
    browser.fill("governance.entrust_resolution", later, id=made.id)
    assert read() == before
    assert (
        "Eva Moe, by 1 January 2041" in browser.get("governance.meeting", id=loan.meeting_id).text
    )
    per.name = "Per Vik"
    assert "Per Dahl" not in str(read())


def test_the_public_file_has_no_deadline(browser, make):
    resolution = make.Resolution(audience="everybody")
    make.FollowUp(resolution=resolution, due_on=date(2061, 3, 17))
    browser.get("governance.export_resolutions", kind="csv")
    assert resolution.number in browser.response.text
    assert "2061" not in browser.response.text


def test_an_account_alone_does_not_read_who_sees_to_a_resolution(browser, make):
    resolution = make.Resolution(audience="everybody")
    owner = make.FollowUp(resolution=resolution).owner
    for reader, reads in ((make.Person(), False), (make.staff("events"), True), (owner, True)):
        browser.sign_in(reader)
        page = browser.get("governance.resolution", id=resolution.id)
        assert (owner.name in page.main.text) == reads
