"""Resolutions, the strategy and consultations after somebody left, a merge, or a correction."""

import re

import pytest
from sqlalchemy import select

from portal.models import OutgoingMail, Resolution, Strategy, WrittenProcedure
from portal.platform import jobs
from tests.factories.base import days
from tests.feature.governance.meetings.test_written_procedures import answer, proposal
from tests.feature.governance.merges import merge_people
from tests.support.browser import filled_in

MISTAKE = {"reason": "The board adopted the other draft."}

pytestmark = pytest.mark.both_databases


@pytest.fixture
def office(browser, make):
    browser.sign_in(make.staff("membership"))
    return browser


def letters_to(session, person):
    session.rollback()
    theirs = select(OutgoingMail).filter_by(person_id=person.id).order_by(OutgoingMail.id)
    return session.scalars(theirs).all()


def adopt(office, make, strategy):
    resolution = make.Resolution(decided_on=days(0).date())
    office.fill("governance.adopt_strategy", {"resolution_id": str(resolution.id)}, id=strategy.id)


def draft(make, title):
    strategy = make.Strategy(state="draft", resolution=None, title_en=title)
    make.StrategyAim(strategy=strategy, title_en=f"Aim of {title}")
    return strategy


def thought_that_waits(make, **voice):
    asked = make.Consultation(opens_on=days(-9).date(), closes_on=days(-2).date())
    return make.ConsultationAnswer(
        response=make.ConsultationResponse(consultation=asked, sent_at=days(-3), **voice),
        question=make.ConsultationQuestion(consultation=asked),
    )


def test_who_left_the_board_gets_no_task_from_what_it_resolves_in_writing(office, session, make):
    board = make.Body(slug="board", audience="body")
    chair, gone = make.BodySeat(body=board, role="chair"), make.BodySeat(body=board)
    asked = proposal(owner_id=str(gone.person_id))
    office.fill("governance.propose_in_writing", asked, slug="board")
    office.send("governance.end_seat", id=gone.id)
    procedure = session.scalars(select(WrittenProcedure)).one()
    answer(office, chair.person, procedure, "yes")
    before = len(letters_to(session, gone.person))
    office.press("governance.procedure", "Count the answers", id=procedure.id)
    assert [each.subject for each in letters_to(session, gone.person)[before:]] == []


def test_owners_hear_that_an_action_goes_back_when_an_adoption_was_a_mistake(office, session, make):
    ada, bo = make.staff("editor"), make.staff("editor")
    make.StrategyAction(owner=ada, position=1)
    office.fill("governance.begin_strategy", {"title_en": "Wrong"})
    wrong = session.scalars(select(Strategy).filter_by(state="draft")).one()
    [copy] = wrong.aims[0].actions
    office.fill("governance.edit_strategy_action", {"owner_id": str(bo.id)}, id=copy.id)
    adopt(office, make, wrong)
    office.fill("governance.take_back_adoption", MISTAKE, id=wrong.id)
    last = [letters_to(session, each)[-1].subject.partition(" “")[0] for each in (ada, bo)]
    assert last == ["You answer for", "You need not see to"]


def test_a_thought_can_go_into_the_strategy_in_force_beside_the_draft_that_lost(office, make):
    right, wrong = draft(make, "Right"), draft(make, "Wrong")
    adopt(office, make, wrong)
    office.fill("governance.take_back_adoption", MISTAKE, id=wrong.id)
    adopt(office, make, right)
    asked = thought_that_waits(make).response.consultation
    page = office.get("governance.answer_thoughts", id=asked.id)
    assert "Aim of Right" in page.select_one("#into").text


def test_the_account_that_is_kept_is_led_to_the_consultation(app, office, session, make):
    old, kept = make.Person(), make.BodySeat().person
    thought = thought_that_waits(make, organisation=None, person=old, author=old, named=True)
    thought.outcome, thought.reason_en = "taken_up", "Yes."
    asked_id = thought.response.consultation_id
    merge_people(app, session, make, kept, old)
    office.press("governance.consultation", "Publish what became of it", id=asked_id)
    with app.app_context():
        jobs.drain()
    link = re.search(r"/consultations/\S+", letters_to(session, kept)[-1].text)[0]
    office.sign_in(kept)
    assert "Read every thought" in office.open("GET", link).main.text


def test_who_has_left_is_not_told_that_an_action_goes_back_to_them(office, session, make):
    gone, bo = make.Person(), make.staff("editor")
    make.StrategyAction(owner=gone, position=1)
    office.fill("governance.begin_strategy", {"title_en": "Wrong"})
    wrong = session.scalars(select(Strategy).filter_by(state="draft")).one()
    wrong.aims[0].actions[0].owner = bo
    adopt(office, make, wrong)
    office.fill("governance.take_back_adoption", MISTAKE, id=wrong.id)
    assert letters_to(session, gone) == []


def test_who_left_the_board_but_sits_in_a_group_reads_no_resolution(office, session, make):
    board = make.Body(slug="board", audience="body")
    chair, gone = make.BodySeat(body=board, role="chair"), make.BodySeat(body=board)
    make.BodySeat(body=make.Body(kind="working_group"), person=gone.person)
    asked = proposal(owner_id=str(gone.person_id), audience="body")
    office.fill("governance.propose_in_writing", asked, slug="board")
    office.send("governance.end_seat", id=gone.id)
    procedure = session.scalars(select(WrittenProcedure)).one()
    answer(office, chair.person, procedure, "yes")
    office.press("governance.procedure", "Count the answers", id=procedure.id)
    office.sign_in(gone.person)
    office.get("governance.resolution", id=session.scalar(select(Resolution.id)), expect=404)


@pytest.mark.parametrize("way", ["governance.adopt_strategy", "governance.adopt_first_strategy"])
@pytest.mark.parametrize("forgets_answer", [False, True])
def test_a_draft_that_changed_is_read_before_it_is_adopted(
    office, another_browser, make, way, forgets_answer
):
    strategy, form = draft(make, "Growth"), "main form[method=post]"
    action = make.StrategyAction(aim=strategy.aims[0], owner=make.staff("editor"), position=1)
    resolution = make.Resolution(decided_on=days(0).date())
    opened = filled_in(office.get(way, id=strategy.id).select_one(form))
    another_browser.sign_in(make.staff("membership"))
    another_browser.fill("governance.edit_strategy_action", {"title_en": "Sell it"}, id=action.id)
    if forgets_answer:
        opened = filled_in(office.send(way, opened, id=strategy.id, expect=422).select_one(form))
    answers = {"resolution_id": resolution.id, "decided_on": "2024-05-02"}
    page = office.send(way, opened | answers, id=strategy.id, expect=422)
    assert strategy.state == "draft"
    assert "The draft was changed since you opened this page." in page.main.text
    office.send(way, filled_in(page.select_one(form)), id=strategy.id)
    assert strategy.state == "adopted"
