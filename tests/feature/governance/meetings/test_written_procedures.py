"""Resolving in writing: asked, answered, counted, and what is left of it where too few answer."""

from datetime import UTC, datetime, timedelta
from io import BytesIO
from unittest.mock import DEFAULT, Mock
from zoneinfo import ZoneInfo

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.governance.meetings import rules
from portal.governance.meetings.queries import written_procedures as queries
from portal.models import BodySeat, Cluster, PersonState, Resolution, WrittenProcedure, WrittenState
from portal.platform import jobs
from tests.factories.base import days
from tests.support.overlaps import meanwhile

OSLO = ZoneInfo("Europe/Oslo")


def proposal(**more):
    until = f"{days(3).astimezone(OSLO):%Y-%m-%dT%H:%M}"
    return {"title": "A hall", "proposal": "The board rents the hall.", "closes_at": until} | more


@pytest.fixture
def poll(browser, session, board, people):
    browser.sign_in(people[0])
    given = proposal()
    for _time in range(2):  # who goes back in the browser has the same words there
        browser.fill("governance.propose_in_writing", given, slug="styret")
    return session.scalars(select(WrittenProcedure)).one()


def answer(browser, person, procedure, choice, *, expect=302):
    browser.sign_in(person)
    given = {"choice": choice}
    return browser.send("governance.answer_in_writing", given, id=procedure.id, expect=expect)


@pytest.fixture
def rent(make, board):
    """A resolution in force that somebody sees to."""
    made = make.Resolution(body=board, number="2039-4", title="Rent", audience="body")
    make.FollowUp(resolution=made)
    return made


def ask_to_replace(browser, session, old, people):
    browser.sign_in(people[0])
    given = proposal(replaces_id=str(old.id))
    browser.fill("governance.propose_in_writing", given, slug="styret")
    return session.scalars(select(WrittenProcedure).filter_by(replaces_id=old.id)).one()


def all_answer(browser, people, procedure, choice):
    for person in reversed(people):  # so that the secretary is signed in afterwards
        answer(browser, person, procedure, choice)


def close(app, at):
    at(clock.now() + timedelta(days=4))
    with app.app_context():
        jobs.REGISTRY["written_procedures.close"]()


def test_a_proposal_that_cannot_be_counted_holds_up_no_other(
    app, at, browser, session, poll, rent, people, monkeypatch
):
    later = ask_to_replace(browser, session, rent, people)
    later.closes_at += timedelta(minutes=1)
    session.commit()
    fails_once = Mock(wraps=rules.count_answers, side_effect=[ValueError("odd"), DEFAULT])
    monkeypatch.setattr(rules, "count_answers", fails_once)
    with pytest.raises(ValueError, match="odd"):
        close(app, at)
    session.expire_all()
    assert (poll.state, later.state) == ("open", "no_quorum")


@pytest.mark.both_databases
@pytest.mark.parametrize(("corrects", "state"), [("", "decided"), ("y", "no_quorum")])
def test_it_keeps_its_quorum_unless_that_was_wrong(
    app, at, browser, session, make, poll, people, corrects, state
):
    all_answer(browser, people[:2], poll, "yes")
    browser.sign_in(make.staff("membership"))
    browser.fill("governance.edit_body", {"quorum_percent": "90"}, slug="styret")
    more = {"corrects_quorum": corrects} if corrects else {}
    browser.fill("governance.edit_body", {"quorum_percent": "100"} | more, slug="styret")
    close(app, at)
    session.expire_all()
    assert poll.state == state


def test_who_answers_needs_a_second_factor_but_steps_out_without(
    browser, session, board, poll, people
):
    board.kind = "advisory_board"  # whose seats ask for none
    session.scalars(select(Cluster)).one().factors_from = days(-1)
    answer(browser, people[1], poll, "yes", expect=403)
    page = browser.get("governance.procedure", id=poll.id).main
    assert "Set it up" in page.text
    assert not page.select("[name=choice][value=yes]")
    answer(browser, people[2], poll, "stepped_out")
    people[1].factor_since = days(-1)
    answer(browser, people[1], poll, "yes")


def test_all_answer_and_it_is_resolved(browser, session, poll, people, mails):
    assert {each.recipient for each in mails()} == {person.email for person in people}
    for person, choice in zip(people, ("yes", "no", "yes"), strict=True):
        answer(browser, person, poll, choice)
    browser.sign_in(people[0])
    browser.press("governance.procedure", "Count the answers", id=poll.id)
    made = session.scalars(select(Resolution)).one()
    assert (poll.state, made.outcome, made.text) == (
        WrittenState.DECIDED, "adopted", "The board rents the hall.",
    )  # fmt: skip
    answer(browser, people[1], poll, "yes", expect=409)


@pytest.mark.parametrize(
    ("choices", "subject", "told"),
    [
        (("yes", "yes", "yes"), "Adopted: A hall", {0, 1, 2}),
        (("no", "no", "stepped_out"), "Not adopted: A hall", {0, 1}),
        (("yes",), "Too few answered: A hall", {0, 1, 2}),
    ],
)
def test_everybody_who_was_asked_hears_what_came_of_it(
    app, at, browser, poll, people, mails, choices, subject, told
):
    for person, choice in zip(people, choices, strict=False):
        answer(browser, person, poll, choice)
    mails()
    close(app, at)
    heard = {letter.recipient for letter in mails() if letter.subject == subject}
    assert heard == {people[place].email for place in told}


def test_it_is_not_due_before_it_is_decided(browser, session, board, people):
    browser.sign_in(people[0])
    due = {"owner_id": str(people[1].id), "due_on": days(1).date().isoformat()}
    given = proposal(**due)
    page = browser.fill("governance.propose_in_writing", given, slug="styret", expect=422)
    assert page.select_one("#due_on-error")
    assert session.scalar(select(WrittenProcedure)) is None


def test_who_answers_reads_who_would_see_to_it(browser, session, board, people):
    browser.sign_in(people[0])
    given = proposal(owner_id=str(people[1].id))
    browser.fill("governance.propose_in_writing", given, slug="styret")
    made = session.scalars(select(WrittenProcedure)).one()
    page = browser.get("governance.procedure", id=made.id)
    assert f"Who sees to it: {people[1].name}" in page.main.text


def test_it_stays_open_while_somebody_can_answer(browser, poll, people):
    answer(browser, people[0], poll, "yes")
    page = browser.send("governance.close_procedure", id=poll.id, expect=409)
    assert "Some have not answered." in page.text


def test_where_too_few_answer_nothing_is_resolved(app, at, browser, session, poll, people):
    answer(browser, people[0], poll, "yes")
    close(app, at)
    session.expire_all()
    assert poll.state is WrittenState.NO_QUORUM
    assert session.scalar(select(Resolution)) is None


def test_a_tie_adopts_nothing(app, at, browser, session, poll, people):
    for person, choice in zip(people, ("yes", "no", "abstain"), strict=True):
        answer(browser, person, poll, choice)
    close(app, at)
    session.expire_all()
    assert poll.resolution.outcome == "rejected"


def test_who_steps_out_reads_the_title_alone_and_is_not_counted(
    app, at, browser, session, poll, people
):
    kari, per, eva = people
    answer(browser, kari, poll, "yes")
    browser.sign_in(per)
    page = browser.get("governance.procedure", id=poll.id)
    [button] = [each for each in page.select("form button") if "step out" in each.text]
    assert "Step out" in button.find_parent("form")["data-confirm"]
    browser.press("governance.procedure", "step out", id=poll.id)
    page = browser.get("governance.procedure", id=poll.id)
    for said in ("A hall", "Has an interest and steps out", "let you back in"):
        assert said in page.select_one("main").text
    for secret in ("The board rents the hall.", "Kari Lie"):
        assert secret not in page.select_one("main").text
    answer(browser, per, poll, "yes")  # from a page that was still open
    assert poll.title in browser.get("governance.meetings", slug="styret").text
    for person in (kari, eva):
        answer(browser, person, poll, "yes")
    close(app, at)
    session.expire_all()
    made = session.scalars(select(Resolution)).one()
    browser.sign_in(per)
    browser.get("governance.resolution", id=made.id, expect=404)
    assert "The board rents the hall." not in browser.get("governance.resolutions").text
    browser.sign_in(eva)
    browser.get("governance.resolution", id=made.id)


def test_who_has_no_vote_is_not_asked_and_does_not_answer(browser, poll, elect, people):
    watches = elect("Ida Rud", "observer", votes=False)
    stands_in = elect("Dina Vik", deputy_of=elect("Tor Aas"))
    for seat in (watches, stands_in):
        answer(browser, seat.person, poll, "yes", expect=403)
        assert poll.title not in browser.get("site.desk").text


def test_an_answer_counts_though_its_giver_has_another_term_or_role_since(
    browser, session, make, poll, people
):
    kari, per, eva = people
    for person in people:
        answer(browser, person, poll, "yes")
    browser.sign_in(make.staff("membership"))
    [term] = session.scalars(select(BodySeat).filter_by(person_id=per.id)).all()
    browser.fill("governance.hand_on_seat", id=term.id)
    browser.fill("governance.appoint", {"email": eva.email, "role": "chair"}, slug="styret")
    answer(browser, eva, poll, "no")  # in place of the first
    browser.sign_in(kari)
    browser.press("governance.procedure", "Count the answers", id=poll.id)
    page = browser.get("governance.procedure", id=poll.id)
    assert [each.text for each in page.select("aside .status")] == ["Against", "For", "For"]
    assert poll.resolution.outcome == "adopted"


def test_it_can_be_taken_back(browser, poll, people, mails):
    mails()
    browser.fill("governance.cancel_procedure", {"reason": "Sold."}, id=poll.id)
    assert all("Sold." in each.text for each in mails())
    answer(browser, people[1], poll, "yes", expect=409)


def test_the_desk_asks_until_somebody_has_answered(browser, poll, people):
    browser.sign_in(people[1])
    assert "Answer in writing: A hall" in browser.get("site.desk").text
    answer(browser, people[1], poll, "no")
    assert "Answer in writing: A hall" not in browser.get("site.desk").text


def test_what_was_answered_stands_in_the_form(browser, poll, people):
    browser.sign_in(people[1])
    given = {"choice": "no", "comment": "Too large."}
    browser.send("governance.answer_in_writing", given, id=poll.id)
    page = browser.get("governance.procedure", id=poll.id)
    assert page.select_one("[name=choice][checked]")["value"] == "no"
    assert page.select_one("[name=comment]").text.strip() == "Too large."


def test_who_stepped_out_by_mistake_is_let_back(browser, poll, people):
    answer(browser, people[1], poll, "stepped_out")
    browser.sign_in(people[0])
    browser.press("governance.procedure", "Let back in Per Dahl", id=poll.id)
    answer(browser, people[1], poll, "yes")


def test_once_its_time_is_over_no_answer_is_asked_for(at, browser, poll, people):
    at(clock.now() + timedelta(days=4))
    browser.sign_in(people[1])
    assert not browser.get("governance.procedure", id=poll.id).select("[name=choice]")
    browser.get("governance.answer_in_writing", id=poll.id, expect={302, 303})


def test_once_its_time_is_over_it_is_counted_and_not_taken_back(at, browser, poll, people):
    at(clock.now() + timedelta(days=4))
    browser.sign_in(people[0])
    page = browser.get("governance.procedure", id=poll.id)
    assert "Count the answers" in page.text
    assert "Take it back" not in page.text
    page = browser.send("governance.cancel_procedure", {"reason": "Late."}, id=poll.id, expect=409)
    assert "The time to answer is over." in page.text


@pytest.mark.both_databases
def test_it_replaces_an_earlier_resolution_once_it_is_adopted(browser, session, rent, people):
    asked = ask_to_replace(browser, session, rent, people)
    all_answer(browser, people, asked, "yes")
    assert rent.replaced_by is None
    assert rent.follow_up.state == "open"
    browser.press("governance.procedure", "Count the answers", id=asked.id)
    session.expire_all()
    assert asked.resolution.supersedes_id == rent.id
    assert rent.follow_up.state == "dropped"
    assert "took its place" in browser.get("governance.resolution", id=rent.id).text


def test_what_is_rejected_in_writing_replaces_nothing(browser, session, rent, people):
    asked = ask_to_replace(browser, session, rent, people)
    all_answer(browser, people, asked, "no")
    browser.press("governance.procedure", "Count the answers", id=asked.id)
    session.expire_all()
    assert (asked.resolution.outcome, rent.replaced_by) == ("rejected", None)


def test_who_answers_reads_in_both_languages_what_it_replaces(browser, session, rent, people):
    asked = ask_to_replace(browser, session, rent, people)
    browser.sign_in(people[1])
    page = browser.get("governance.procedure", id=asked.id)
    assert "If it is adopted, it replaces: 2039-4 Rent" in page.main.text
    assert "2039-4" in browser.get("governance.answer_in_writing", id=asked.id).main.text
    browser.language = "nb"
    page = browser.get("governance.procedure", id=asked.id)
    assert "Hvis det blir vedtatt, erstatter det: 2039-4 Rent" in page.main.text


def test_who_may_not_read_the_earlier_one_reads_its_number(browser, session, make, rent, people):
    left = make.WrittenProcedure(body=rent.body, state="decided", resolution=rent)
    seat = session.scalars(select(BodySeat).filter_by(person_id=people[1].id)).one()
    make.WrittenAnswer(procedure=left, seat=seat, choice="stepped_out")
    asked = ask_to_replace(browser, session, rent, people)
    browser.sign_in(people[1])
    said = browser.get("governance.procedure", id=asked.id).main.text
    assert "it replaces: 2039-4" in said
    assert "Rent" not in said


def test_who_gets_a_seat_meanwhile_is_asked_once(browser, make, poll, people, mails):
    mails()
    browser.sign_in(make.staff("membership"))
    late = make.Person()
    for role in ("member", "vice_chair"):
        browser.fill("governance.appoint", {"email": late.email, "role": role}, slug="styret")
    browser.fill("governance.appoint", {"email": people[1].email, "role": "chair"}, slug="styret")
    told = [letter.recipient for letter in mails() if letter.subject.startswith("Answer by")]
    assert told == [late.email]


def test_the_letter_says_what_it_replaces_to_whoever_may_read_that(
    browser, session, make, rent, people, mails
):
    left = make.WrittenProcedure(body=rent.body, state="decided", resolution=rent)
    seat = session.scalars(select(BodySeat).filter_by(person_id=people[1].id)).one()
    make.WrittenAnswer(procedure=left, seat=seat, choice="stepped_out")
    ask_to_replace(browser, session, rent, people)
    said = {letter.recipient: letter.text for letter in mails()}
    assert "it replaces resolution 2039-4: “Rent”." in said[people[0].email]
    assert "it replaces resolution 2039-4." in said[people[1].email]


def test_only_what_holds_in_the_same_body_can_be_replaced(browser, session, make, board, people):
    browser.sign_in(people[0])
    old = make.Resolution(body=board)
    make.Resolution(body=board, number="2039-5", supersedes_id=old.id)
    elsewhere = make.Resolution(audience="everybody")
    for chosen, said in ((old, "replaced already, by 2039-5"), (elsewhere, "Another body")):
        given = proposal(replaces_id=str(chosen.id))
        page = browser.fill("governance.propose_in_writing", given, slug="styret", expect=422)
        assert said in page.select_one("#replaces_id-error").text
    assert session.scalar(select(WrittenProcedure)) is None


@pytest.mark.both_databases
@pytest.mark.parametrize("is_new", [False, True])
def test_what_was_replaced_meanwhile_is_chosen_anew(
    app, at, browser, session, make, rent, people, is_new
):
    asked = ask_to_replace(browser, session, rent, people)
    other = make.WrittenProcedure(closes_at=days(3))
    make.BodySeat(body=other.body)
    all_answer(browser, people, asked, "yes")
    later = make.Resolution(body=rent.body, number="2039-5", supersedes_id=rent.id)
    session.commit()
    close(app, at)
    session.expire_all()
    assert (asked.state, other.state) == (WrittenState.OPEN, WrittenState.NO_QUORUM)
    browser.sign_in(people[0])
    assert "Count the answers: A hall" in browser.get("site.desk").text
    page = browser.send("governance.close_procedure", id=asked.id, expect=422)
    assert "replaced already, by 2039-5" in page.select_one("#replaces_id-error").text
    offered = [each["value"] for each in page.select("#replaces_id option")]
    assert offered == ["", str(later.id)]
    chosen = {"replaces_id": "" if is_new else str(later.id)}
    browser.send("governance.close_procedure", chosen, id=asked.id)
    session.expire_all()
    assert asked.resolution.supersedes_id == (None if is_new else later.id)
    assert "Count the answers: A hall" not in browser.get("site.desk").text


def test_while_it_holds_nobody_replaces_another_one_than_was_asked(browser, session, rent, people):
    asked = ask_to_replace(browser, session, rent, people)
    all_answer(browser, people, asked, "yes")
    browser.send("governance.close_procedure", {"replaces_id": ""}, id=asked.id)
    session.expire_all()
    assert asked.resolution.supersedes_id == rent.id


def test_who_is_blocked_gets_no_letter_about_a_proposal(
    app, at, browser, session, board, people, mails
):
    kari, per, eva = people
    browser.sign_in(kari)
    browser.fill("governance.propose_in_writing", proposal(owner_id=str(eva.id)), slug="styret")
    adopted = session.scalars(select(WrittenProcedure)).one()
    mails()
    eva.state = PersonState.BLOCKED
    all_answer(browser, [kari, per], adopted, "yes")
    browser.fill("governance.propose_in_writing", proposal(title="A boat"), slug="styret")
    taken_back = session.scalars(select(WrittenProcedure).filter_by(title="A boat")).one()
    browser.fill("governance.cancel_procedure", {"reason": "Sold."}, id=taken_back.id)
    close(app, at)
    letters = mails()
    assert [letter.subject for letter in letters if letter.recipient == eva.email] == []
    assert len([letter for letter in letters if letter.recipient == per.email]) == 3


def test_it_is_resolved_on_its_last_day_though_it_is_counted_in_the_next_year(
    app, at, make, session, board, kari
):
    closes_at = datetime(2039, 12, 31, 23, 59, tzinfo=OSLO)
    procedure = make.WrittenProcedure(body=board, closes_at=closes_at)
    make.WrittenAnswer(procedure=procedure, seat=session.scalars(select(BodySeat)).one())
    session.commit()
    at(closes_at.astimezone(UTC))
    close(app, at)
    resolution = session.scalars(select(Resolution)).one()
    assert (resolution.decided_on.isoformat(), resolution.number) == ("2039-12-31", "2039-1")


def test_what_was_counted_early_still_names_those_who_answered(
    at, browser, session, poll, people, elect
):
    all_answer(browser, people, poll, "yes")
    browser.press("governance.procedure", "Count the answers", id=poll.id)
    session.scalars(select(BodySeat).filter_by(person_id=people[2].id)).one().ends_at = days(1)
    elect("Tor Aas", starts_at=days(1))
    at(clock.now() + timedelta(days=4))
    browser.sign_in(people[0])
    page = browser.get("governance.procedure", id=poll.id)
    names = [each.text for each in page.select("aside strong")]
    assert names == ["Eva Moe", "Kari Lie", "Per Dahl"]


@pytest.mark.on_postgresql
def test_answers_that_somebody_counts_while_the_job_runs_are_counted_once(
    app, at, browser, session, poll, people
):
    all_answer(browser, people, poll, "yes")

    def count():
        browser.sign_in(people[0])
        browser.press("governance.procedure", "Count the answers", id=poll.id)

    with meanwhile(app, count, after=(queries, "due_procedures")):
        close(app, at)
    assert session.scalars(select(Resolution)).one() is poll.resolution


@pytest.mark.parametrize("choices", [("yes", "no", "yes"), ("yes",)])
def test_what_was_counted_keeps_who_was_asked(
    app, at, browser, make, poll, board, people, elect, choices
):
    for person, choice in zip(people, choices, strict=False):
        answer(browser, person, poll, choice)
    close(app, at)
    browser.sign_in(make.staff("membership"))
    before = browser.get("governance.procedure", id=poll.id).aside.text
    assert "Per Dahl" in before
    elect("Tor Aas", starts_at=days(-30))
    assert browser.get("governance.procedure", id=poll.id).aside.text == before
    browser.fill("governance.edit_body", {"rivals": "y"}, slug=board.slug)
    assert browser.get("governance.procedure", id=poll.id).aside.text == before


@pytest.mark.both_databases
def test_its_paper_is_for_the_board_but_for_who_stepped_out(browser, session, make, people):
    browser.sign_in(people[0])
    given = proposal(paper=(BytesIO(b"%PDF-1.7 the lease"), "lease.pdf"), audience="everybody")
    browser.fill("governance.propose_in_writing", given, slug="styret")
    asked = session.scalars(select(WrittenProcedure)).one()
    link = browser.get("governance.procedure", id=asked.id).find("a", string="lease.pdf")["href"]
    answer(browser, people[2], asked, "stepped_out")
    assert "lease.pdf" not in browser.get("governance.procedure", id=asked.id).text
    for reader in (people[1], make.staff("membership")):
        browser.sign_in(reader)
        browser.open("GET", link)
        assert browser.response.data == b"%PDF-1.7 the lease"
    for other in (people[2], make.BodySeat().person):
        browser.sign_in(other)
        browser.open("GET", link, expect=404)
    browser.sign_out()
    browser.open("GET", link, expect=404)


def test_the_rules_on_competition_wait_until_it_is_counted(browser, make, poll, board):
    browser.sign_in(make.staff("membership"))
    page = browser.fill("governance.edit_body", {"rivals": "y"}, slug=board.slug, expect=422)
    assert "once it is counted" in page.select_one("#rivals-error").text
    assert not board.rivals
