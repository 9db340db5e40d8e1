"""What others rely on by now stays as it is, also when an earlier page is still open."""

import pytest
from sqlalchemy import select

from portal.models import AuditEvent, BallotState, ConsultationState, FormState, Section
from tests.factories.base import days
from tests.support.browser import data_to_submit


@pytest.fixture(autouse=True)
def _sign_in(browser, make):
    browser.sign_in(make.staff("administrator"))


@pytest.fixture
def refuse(browser, session):
    """Send something, see that it is refused and leaves no trace, and return what is said."""

    def send(endpoint, answers=None, **address):
        before = set(session.scalars(select(AuditEvent.seq)))
        page = browser.send(endpoint, answers, expect=409, **address)
        assert set(session.scalars(select(AuditEvent.seq))) == before
        return page.main.text

    return send


def open_form(browser, endpoint, row):
    return data_to_submit(browser.get(endpoint, id=row.id).select_one("main form[method=post]"))


def test_an_announced_election_keeps_its_words_and_candidates(browser, make, refuse):
    ballot = make.Ballot(
        kind="election", seats_body=make.Body(), state="draft", opens_at=days(5), closes_at=days(9)
    )
    option = make.BallotOption(ballot=ballot, answer="candidate", person=make.Person())
    form = open_form(browser, "governance.edit_ballot", ballot)
    browser.send("governance.schedule_ballot", id=ballot.id)
    assert ballot.state is BallotState.SCHEDULED
    refuse("governance.edit_ballot", form | {"edited_version": ballot.version}, id=ballot.id)
    refuse("governance.candidates", {"address": make.Person().email}, id=ballot.id)
    refuse("governance.remove_candidate", id=ballot.id, option_id=option.id)


def test_a_published_consultation_keeps_its_questions(browser, make, refuse):
    consultation = make.Consultation(state="draft")
    question = make.ConsultationQuestion(consultation=consultation)
    form = open_form(browser, "governance.edit_consultation_question", question)
    consultation.state = ConsultationState.PUBLISHED
    refuse("governance.add_consultation_question", form, id=consultation.id)
    refuse("governance.edit_consultation_question", form, id=question.id)
    refuse("governance.remove_consultation_question", id=question.id)
    refuse("governance.discard_consultation", id=consultation.id)


@pytest.mark.parametrize("target", ["aim_id", "action_id"])
def test_an_aim_stays_once_a_thought_went_into_it(make, refuse, target):
    aim = make.StrategyAim(strategy=make.Strategy(state="draft", resolution=None))
    ids = {"aim_id": aim.id, "action_id": make.StrategyAction(aim=aim).id}
    make.ConsultationAnswer(response__sent_at=days(-1), **{target: ids[target]})
    assert "Thoughts from a consultation" in refuse("governance.remove_aim", id=aim.id)


def test_a_strategy_that_lost_its_last_aim_is_not_adopted(browser, make, refuse):
    draft = make.Strategy(state="draft", resolution=None)
    aim, resolution = make.StrategyAim(strategy=draft), make.Resolution()
    form = open_form(browser, "governance.adopt_strategy", draft)
    first = {"body_id": resolution.body.id, "decided_on": "2024-05-02"}
    browser.send("governance.remove_aim", id=aim.id)
    refuse("governance.adopt_strategy", form | {"resolution_id": resolution.id}, id=draft.id)
    refuse("governance.adopt_first_strategy", first, id=draft.id)


def test_a_dissolved_body_is_not_edited(browser, session, make, refuse):
    body = make.Body()
    page = browser.get("governance.edit_body", slug=body.slug)
    form = data_to_submit(page.select_one("main form[method=post]"))
    body.dissolved_on = days(-1).date()
    session.commit()
    refuse("governance.edit_body", form | {"edited_version": body.version}, slug=body.slug)


def test_a_cancelled_session_is_neither_moved_nor_attended(browser, session, make, refuse):
    planned = make.CohortSession()
    form = open_form(browser, "programmes.edit_cohort_session", planned)
    browser.send("programmes.cancel_cohort_session", id=planned.id)
    form["edited_version"] = planned.version
    refuse("programmes.edit_cohort_session", form, id=planned.id)
    planned.starts_at = days(-1)
    session.commit()
    refuse("programmes.attendance", {"edited_version": planned.version}, id=planned.id)


def test_published_questions_keep_their_pages(browser, session, make, refuse):
    version = make.FormVersion(state="draft", published_at=None)
    section = make.Section(form_version_id=version.id)
    form = open_form(browser, "programmes.edit_section", section)
    version.state, version.published_at = FormState.PUBLISHED, days(0)
    for deed in ("edit", "lower", "remove"):
        refuse(f"programmes.{deed}_section", form, id=section.id)
    assert session.scalars(select(Section)).all() == [section]


def test_a_cancelled_call_keeps_its_stages(browser, make, refuse):
    stage = make.CallStage(call=make.Call())
    scored = make.RubricCriterion(stage=stage)
    form = open_form(browser, "programmes.edit_stage", stage)
    browser.fill("programmes.cancel_call", {"reason": "No funding."}, id=stage.call_id)
    refuse("programmes.stages", form, id=stage.call_id)
    for deed in ("edit", "lower", "remove"):
        refuse(f"programmes.{deed}_stage", form, id=stage.id)
    for deed in ("lower", "remove"):
        refuse(f"programmes.{deed}_scored", id=scored.id)
