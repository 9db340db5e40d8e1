"""A change that overlaps with what makes it too late comes wholly before that, or is refused."""

import pytest
from sqlalchemy import select

from portal.models import Application, Criterion, DeadlineExtension, Question, Review
from tests.factories.base import days
from tests.feature.programmes.reviews.conftest import Readings

pytestmark = pytest.mark.on_postgresql


@pytest.fixture
def draft(make):
    call = make.Call(draft=True, contact=make.staff("programmes"))
    make.Agreement(cohort_id=call.cohort_id)
    return call


def only_question(make, call):
    form = make.FormVersion(call=call, number=2, state="draft", published_at=None)
    section = make.Section(form_version_id=form.id)
    return make.Question(form_version_id=form.id, section_id=section.id)


@pytest.mark.parametrize("order", [1, -1])
@pytest.mark.parametrize("deed", ["publish_call", "publish_form"])
def test_no_call_is_left_without_questions(session, make, pending, at_once, draft, deed, order):
    call = draft if deed == "publish_call" else make.Call()
    remove = pending("programmes.remove_question", id=only_question(make, call).id)
    publish = pending(f"programmes.{deed}", id=call.id)
    assert at_once(*[publish, remove][::order]).status_code == 409
    assert bool(session.scalar(select(Question.id))) == (order == 1)


def test_a_call_keeps_the_terms_that_it_is_published_with(session, make, pending, at_once, draft):
    only_question(make, draft)
    term = make.Criterion(call_id=draft.id)
    remove = pending("programmes.remove_criterion", id=term.id)
    assert at_once(pending("programmes.publish_call", id=draft.id), remove).status_code == 409
    assert session.scalars(select(Criterion)).all() == [term]


@pytest.mark.parametrize("order", [1, -1])
def test_nobody_is_given_more_time_in_a_decided_call(session, make, pending, at_once, order):
    call, company = make.Call(closed=True), make.Organisation(display_name="Fjordlyd")
    more = {"organisation": company.display_name, "until": f"{days(2):%Y-%m-%dT%H:%M}"}
    extend = pending("programmes.extensions", more | {"reason": "You were ill."}, id=call.id)
    decide = pending("programmes.decide_call", id=call.id)
    assert at_once(*[extend, decide][::order]).status_code == 409
    assert bool(session.scalar(select(DeadlineExtension.id))) != (call.state == "decided")


@pytest.fixture
def review(app, session, make):
    """The first review of a stage in which two things count alike."""
    [review] = Readings(app, session, make)("Alfa", None)
    review.state, review.submitted_at, review.independent_since = "assigned", None, days(-1)
    for position in (1, 2):
        make.RubricCriterion(stage=review.stage, weight=1, position=position)
    session.commit()
    return review


@pytest.fixture
def hand_in(pending, review):
    """Give the first thing 4 of 5 and the second 2."""
    first, second = (f"score_{criterion.id.hex}" for criterion in review.stage.criteria)
    scores = {first: "4", second: "2", "finished": "y"}
    return pending("programmes.review", scores, by=review.reviewer.person, id=review.id)


@pytest.mark.parametrize(("order", "outcome"), [(1, (409, 1, 50)), (-1, (302, 4, 65))])
def test_the_first_review_has_the_weights_of_all_later_ones(
    pending, at_once, review, hand_in, order, outcome
):
    criterion = review.stage.criteria[0]
    weigh = pending("programmes.edit_scored", {"weight": "4"}, id=criterion.id)
    second = at_once(*[hand_in, weigh][::order])
    assert (second.status_code, criterion.weight, review.score) == outcome


def test_the_first_review_leaves_out_nothing_that_was_just_added(pending, at_once, review, hand_in):
    export = {"label_en": "Export", "weight": "1", "comment": "never", "required": "y"}
    add = pending("programmes.rubric", export, id=review.stage_id)
    answer = at_once(add, hand_in)
    assert (answer.status_code, review.submitted_at) == (422, None)
    assert "has just added something to score" in answer.text
    assert "Export" in hand_in().text


def test_the_first_review_counts_nothing_that_was_just_removed(pending, at_once, review, hand_in):
    remove = pending("programmes.remove_scored", id=review.stage.criteria[0].id)
    assert (at_once(remove, hand_in).status_code, review.score) == (302, 25)


def test_a_stage_is_not_made_blind_behind_its_first_review(pending, at_once, review, hand_in):
    blind = pending("programmes.edit_stage", {"blind": "y"}, id=review.stage_id)
    assert (at_once(hand_in, blind).status_code, review.stage.blind) == (422, False)


def test_a_thought_keeps_the_outcome_that_is_published(make, pending, at_once):
    over = make.Consultation(opens_on=days(-9).date(), closes_on=days(-2).date())
    thought = make.ConsultationAnswer(
        response=make.ConsultationResponse(consultation=over, sent_at=days(-3)),
        question=make.ConsultationQuestion(consultation=over),
        outcome="partly",
        reason_en="Too dear.",
    )
    where = {"id": over.id, "only": thought.id}
    correct = pending("governance.answer_thoughts", {"outcome": "taken_up"}, **where)
    publish = pending("governance.publish_consultation_answers", id=over.id)
    assert (at_once(publish, correct).status_code, thought.outcome) == (409, "partly")


def test_no_strategy_is_proposed_without_aims(make, pending, at_once):
    draft = make.Strategy(state="draft", resolution=None)
    remove = pending("governance.remove_aim", id=make.StrategyAim(strategy=draft).id)
    propose = pending("governance.propose_strategy", id=draft.id)
    assert (at_once(remove, propose).status_code, draft.state) == (409, "draft")


@pytest.mark.parametrize("order", [1, -1])
def test_no_event_is_published_without_a_ticket(make, pending, at_once, order):
    event = make.Event(draft=True)
    remove = pending("events.remove_ticket", id=make.ticket(event).id)
    publish = pending("events.publish_event", slug=event.slug)
    assert at_once(*[publish, remove][::order]).status_code == 409
    assert (event.state, len(event.tickets)) == (("published", 1) if order == 1 else ("draft", 0))


@pytest.mark.parametrize("order", [1, -1])
@pytest.mark.parametrize("way", ["by hand", "shared out"])
@pytest.mark.parametrize("deed", ["release_reviewer", "decline_reviewing"])
def test_nothing_waits_for_a_reviewer_who_left(
    app, session, make, pending, at_once, deed, way, order
):
    read = Readings(app, session, make)
    read("Alfa")
    read.stage.reviews_wanted, reviewer = 3, read.reviewers[1]
    if way == "by hand":
        id = session.scalar(select(Application.id))
        give = pending("programmes.application_reviews", {"reviewer_id": reviewer.id}, id=id)
    else:
        give = pending("programmes.share_out", {}, id=read.stage.id)
    by = reviewer.person if deed == "decline_reviewing" else None
    at_once(*[give, pending(f"programmes.{deed}", by=by, id=reviewer.id)][::order])
    theirs = session.scalars(select(Review.state).filter_by(reviewer_id=reviewer.id)).all()
    assert theirs == (["void"] if order == 1 else [])
