"""A strategy that was entered as adopted by mistake: a draft again, and the one before in force."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.models import (
    GovernanceAudience,
    OutgoingMail,
    Resolution,
    Strategy,
    StrategyReading,
    StrategyReview,
    StrategyState,
)
from portal.platform import jobs
from tests.factories.members import today
from tests.support.browser import data_to_submit

REASON = {"reason": "The board adopted the other draft."}


@pytest.fixture
def office(browser, make):
    browser.sign_in(make.staff("membership", name="Olga Office"))
    return browser


@pytest.fixture
def former(make):
    decided = make.Resolution(number="2025-1", decided_on=today() - timedelta(days=300))
    strategy = make.Strategy(title_en="The old one", state="replaced", resolution=decided)
    make.StrategyAim(strategy=strategy)
    return strategy


@pytest.fixture
def wrong(make, former):
    """The version that staff chose instead of another draft."""
    resolution = make.Resolution(number="2026-7", decided_on=today())
    strategy = make.Strategy(title_en="The wrong one", resolution=resolution)
    make.StrategyAction(aim=make.StrategyAim(strategy=strategy, title_en="A wrong aim"))
    return strategy


def versions(session):
    versions = select(Strategy.title_en, Strategy.state).order_by(Strategy.number)
    return [tuple(row) for row in session.execute(versions)]


@pytest.mark.both_databases
def test_the_former_strategy_is_in_force_again_and_the_right_draft_adopted(
    office, session, make, former, wrong
):
    right = make.Strategy(title_en="The right one", state="draft", resolution=None)
    make.StrategyAim(strategy=right)
    link = office.get("governance.strategy").find("a", string="It was not adopted")
    assert "“The old one” is in force again." in office.open("GET", link["href"]).text
    office.fill("governance.take_back_adoption", REASON, id=wrong.id)
    assert versions(session) == [
        ("The old one", StrategyState.ADOPTED),
        ("The wrong one", StrategyState.DRAFT),
        ("The right one", StrategyState.DRAFT),
        ("The wrong one", StrategyState.MISTAKEN),
    ]
    assert office.get("governance.strategy").h1.text == "The old one"
    resolution = session.scalars(select(Resolution).where(Resolution.number == "2026-7")).one()
    chosen = {"resolution_id": str(resolution.id)}
    office.fill("governance.adopt_strategy", chosen, id=right.id)
    assert office.get("governance.strategy").h1.text == "The right one"


def test_staff_alone_read_what_was_shown_by_mistake(
    office, another_browser, session, make, former, wrong
):
    wrong.audience = former.audience = GovernanceAudience.EVERYBODY
    office.fill("governance.take_back_adoption", REASON, id=wrong.id)
    office.fill("governance.edit_strategy", {"title_en": "Written on"}, id=wrong.id)
    kept = session.scalars(select(Strategy).where(Strategy.state == StrategyState.MISTAKEN)).one()
    page = office.get("governance.strategy_version", id=kept.id)
    assert page.h1.text == "The wrong one"
    for said in (REASON["reason"], "A wrong aim", "resolution 2026-7", "does not count"):
        assert said in page.text
    assert not page.find("a", string="Write the review of a year")
    another_browser.get("governance.strategy_version", id=kept.id, expect=404)
    assert "wrong" not in another_browser.get("governance.strategy_versions").text
    refused = office.send(
        "governance.write_review", {"text_en": "Good", "year": "2026"}, id=kept.id, expect=409
    )
    assert "No body adopted this version." in refused.text
    office.send("governance.edit_strategy", {"title_en": "x"}, id=kept.id, expect=422)


def test_a_reason_is_wanted_and_a_version_that_was_followed_stays(office, session, make, wrong):
    page = office.fill("governance.take_back_adoption", {"reason": " "}, id=wrong.id, expect=422)
    assert "Write in a sentence what went wrong." in page.select_one("#reason-error").text
    make.StrategyReview(strategy=wrong)
    opened = office.get("governance.take_back_adoption", id=wrong.id)
    sent = office.send("governance.take_back_adoption", REASON, id=wrong.id, expect=409)
    assert all("A year of this version was reviewed" in page.text for page in (opened, sent))
    assert wrong.state is StrategyState.ADOPTED


@pytest.mark.both_databases
def test_pressed_twice_it_is_done_once(office, session, wrong):
    office.fill("governance.take_back_adoption", REASON, id=wrong.id)
    office.send("governance.take_back_adoption", REASON, id=wrong.id, expect=409)
    assert len(versions(session)) == 3


def test_what_was_told_of_an_action_outlives_the_draft(office, session, wrong):
    [action] = wrong.aims[0].actions
    office.fill("governance.update_strategy_action", {"value": "31"}, id=action.id)
    office.fill("governance.take_back_adoption", REASON, id=wrong.id)
    office.press("governance.strategy_version", "Throw the draft away", id=wrong.id)
    kept = session.scalars(select(Strategy).where(Strategy.state == StrategyState.MISTAKEN)).one()
    [copy] = kept.aims[0].actions
    assert session.scalars(select(StrategyReading.action_id)).all() == [copy.id]
    assert "31" in office.get("governance.strategy_action", id=copy.id).select_one("strong").text


def test_the_first_strategy_can_be_entered_again(office, session, make):
    board = make.Body(slug="board")
    told = {"body_id": str(board.id), "decided_on": "2024-05-02"}
    first, second = (
        make.Strategy(state="draft", resolution=None, title_en=title)
        for title in ("Wrong", "Right")
    )
    for draft in (first, second):
        make.StrategyAim(strategy=draft)
    office.fill("governance.adopt_first_strategy", told, id=first.id)
    page = office.get("governance.take_back_adoption", id=first.id)
    assert "No strategy is in force then." in page.text
    office.fill("governance.take_back_adoption", REASON, id=first.id)
    make.WrittenProcedure(body=board)
    office.fill("governance.adopt_first_strategy", told, id=second.id)
    wrong, right = session.scalars(select(Resolution).order_by(Resolution.number))
    assert (wrong.title, right.title, right.supersedes_id) == ("Wrong", "Right", wrong.id)


def test_whoever_was_told_of_their_thought_gets_one_correction(
    app, office, session, make, former, wrong
):
    fjord = make.Organisation(display_name="Fjord Media")
    make.MembershipPeriod(membership=make.Membership(organisation=fjord))
    kari = make.colleague(fjord, "representative", name="Kari Nes", email="kari@fjord.example")
    [action] = wrong.aims[0].actions
    for told_at, organisation in ((clock.now(), fjord), (None, make.Organisation())):
        voice = make.ConsultationResponse(
            organisation=organisation, author=kari, sent_at=clock.now(), told_at=told_at
        )
        make.ConsultationAnswer(response=voice, action=action, outcome="taken_up")
    voice = make.ConsultationResponse(
        organisation=fjord, author=kari, sent_at=clock.now(), told_at=clock.now()
    )
    earlier = make.StrategyAction(aim=former.aims[0], owner=action.owner)
    make.ConsultationAnswer(response=voice, action=earlier, outcome="taken_up")
    office.fill("governance.take_back_adoption", REASON, id=wrong.id)
    assert session.scalars(select(OutgoingMail)).all() == []
    session.commit()
    with app.app_context():
        jobs.drain()
    [letter] = session.scalars(select(OutgoingMail))
    assert letter.recipient == "kari@fjord.example"
    assert letter.subject == "A correction about your thoughts: What should we do next?"
    assert "By mistake, we showed that draft as adopted." in letter.text


def test_the_review_of_a_year_before_it_does_not_hold_a_version(office, former, wrong):
    former.first_year, former.last_year = wrong.first_year - 4, wrong.first_year - 1
    review = {"text_en": "Done.", "year": str(former.last_year)}
    office.fill("governance.write_review", review, id=wrong.id)
    office.fill("governance.take_back_adoption", REASON, id=wrong.id)
    assert "Done." in office.get("governance.strategy").text


@pytest.mark.parametrize(("day", "first"), [("2027-01-11", "2027"), ("2027-09-01", "2028")])
def test_a_version_begun_early_in_a_year_is_for_that_year(browser, make, time_machine, day, first):
    time_machine.move_to(f"{day}T09:00:00+01:00")
    browser.sign_in(make.staff("membership"))
    assert browser.get("governance.begin_strategy").select_one("#first_year")["value"] == first


def test_a_figure_of_the_wrong_day_is_removed(office, session, make):
    action = make.StrategyAction()
    for value, age in (("40", 10), ("25", 0), ("26", 0)):
        told = {"value": value, "read_on": str(today() - timedelta(days=age))}
        office.fill("governance.update_strategy_action", told, id=action.id)
    office.send("governance.remove_strategy_reading", {"read_on": str(today())}, id=action.id)
    assert session.scalars(select(StrategyReading.value)).all() == [40_00]
    office.press("governance.strategy_action", "Remove", id=action.id)
    assert "Nothing was told yet" in office.get("governance.strategy_action", id=action.id).text


def test_a_review_goes_to_the_version_of_its_corrected_year(office, session, former, wrong):
    former.first_year, former.last_year = wrong.first_year - 3, wrong.first_year - 1
    written = {"year": str(wrong.first_year), "text_en": "It went well."}
    office.fill("governance.write_review", written, id=wrong.id)
    review = session.scalars(select(StrategyReview)).one()
    office.fill("governance.edit_review", {"year": str(former.last_year)}, id=review.id)
    assert review.strategy is former


def test_a_mistyped_year_does_not_open_a_consultation(office, make):
    first = today() + timedelta(days=30)
    planned = make.Consultation(opens_on=first, closes_on=first + timedelta(days=20))
    last_year = {"opens_on": str(first - timedelta(days=365))}
    page = office.fill("governance.edit_consultation", last_year, id=planned.id, expect=422)
    assert "not past" in page.select_one("#opens_on-error").text


def test_the_owner_in_a_replaced_version_removes_no_figure(browser, make, former):
    action = make.StrategyAction(aim=former.aims[0], owner=make.colleague(make.voting_member()))
    browser.sign_in(action.owner)
    day = {"read_on": str(today())}
    browser.send("governance.remove_strategy_reading", day, id=action.id, expect=403)


def test_other_actions_keep_their_figures_of_the_day_that_is_removed(office, session, make):
    action = make.StrategyAction()
    other = make.StrategyAction(aim=action.aim)
    for each in (action, other):
        make.StrategyReading(action_id=each.id)
    office.send("governance.remove_strategy_reading", {"read_on": str(today())}, id=action.id)
    assert session.scalars(select(StrategyReading.action_id)).all() == [other.id]


def test_nobody_is_offered_an_action_of_the_record_of_a_mistake(office, session, wrong):
    offer = "Let somebody else answer for it"
    assert offer in office.get("governance.strategy_action", id=wrong.aims[0].actions[0].id).text
    office.fill("governance.take_back_adoption", REASON, id=wrong.id)
    kept = session.scalars(select(Strategy).filter_by(state=StrategyState.MISTAKEN)).one()
    assert offer not in office.get("governance.strategy_action", id=kept.aims[0].actions[0].id).text


def test_the_record_of_a_mistake_keeps_who_answered_for_an_action(
    office, session, make, former, wrong
):
    [copy] = wrong.aims[0].actions
    action = make.StrategyAction(aim=former.aims[0], owner=make.staff("editor", name="Ada Berg"))
    copy.first_id, copy.owner = action.id, action.owner
    office.fill("governance.take_back_adoption", REASON, id=wrong.id)
    chosen = {"owner_id": str(make.staff("editor", name="Bo Dahl").id)}
    office.fill("governance.hand_over_strategy_action", chosen, id=action.id)
    kept = session.scalars(select(Strategy).filter_by(state=StrategyState.MISTAKEN)).one()
    for each, name in ((copy, "Bo Dahl"), (kept.aims[0].actions[0], "Ada Berg")):
        assert name in office.get("governance.strategy_action", id=each.id).aside.text


@pytest.mark.parametrize("origin", ["meeting", "writing", "vote", "replaced"])
def test_a_first_strategy_replaces_no_resolution_that_a_body_made_or_replaced(office, make, origin):
    made = make.Resolution(item=make.AgendaItem() if origin == "meeting" else None)
    if origin == "writing":
        make.WrittenProcedure(body=made.body, state="decided", resolution=made)
    elif origin == "vote":
        make.Ballot(state="certified", certified_at=clock.now(), resolution=made)
    elif origin == "replaced":
        make.Resolution(body=made.body, supersedes_id=made.id)
    strategy = make.StrategyAim(strategy__resolution=made).strategy
    office.fill("governance.take_back_adoption", REASON, id=strategy.id)
    told = {"body_id": str(made.body_id), "decided_on": "2024-05-02"}
    office.fill("governance.adopt_first_strategy", told, id=strategy.id)
    assert strategy.resolution.supersedes_id is None


def test_a_review_goes_to_no_version_that_was_not_in_force_that_year(
    office, session, make, former, wrong
):
    year = wrong.first_year - 1
    former.first_year, former.last_year = year - 4, year - 1
    make.Strategy(state="mistaken", mistake="Never adopted.", first_year=year)
    office.fill("governance.write_review", {"text_en": "Done.", "year": str(year)}, id=wrong.id)
    assert session.scalars(select(StrategyReview)).one().strategy is wrong


def test_nobody_is_sent_to_an_action_that_is_in_a_draft_again(office, session, make, wrong):
    [action] = wrong.aims[0].actions
    owner = make.staff("editor")
    form = office.get("governance.hand_over_strategy_action", id=action.id).main.form
    office.fill("governance.take_back_adoption", REASON, id=wrong.id)
    chosen = data_to_submit(form) | {"owner_id": str(owner.id)}
    office.send("governance.hand_over_strategy_action", chosen, id=action.id)
    assert action.owner == owner
    office.sign_in(owner)
    office.get("governance.strategy_action", id=action.id, expect=404)
    assert session.scalars(select(OutgoingMail.subject)).all() == []
