"""What goes on when one version of the strategy replaces another."""

from datetime import date

import pytest
from sqlalchemy import select

from portal.models import GovernanceAudience, OutgoingMail, Strategy
from tests.factories.base import days
from tests.factories.members import today


@pytest.fixture
def action(make, browser):
    browser.sign_in(make.staff("membership"))
    year = days(0).year
    strategy = make.Strategy(first_year=year - 1, last_year=year + 2)
    return make.StrategyAction(aim__strategy=strategy, position=1)


@pytest.fixture
def amended(browser, session, action):
    """Return a draft for the same years as the strategy in force."""
    before = action.aim.strategy
    years = {"first_year": str(before.first_year), "last_year": str(before.last_year)}
    browser.fill("governance.begin_strategy", {"title_en": "Amended", **years})
    return session.scalars(select(Strategy).filter_by(state="draft")).one()


def adopt(browser, make, strategy):
    resolution = make.Resolution(decided_on=days(0).date())
    browser.fill("governance.adopt_strategy", {"resolution_id": str(resolution.id)}, id=strategy.id)


@pytest.mark.parametrize("changes", [True, False])
def test_only_a_new_owner_of_an_action_is_told(browser, session, make, amended, changes):
    copy = amended.aims[0].actions[0]
    if changes:
        copy.owner = make.staff("editor")
    adopt(browser, make, amended)
    told = select(OutgoingMail.recipient).where(OutgoingMail.subject.startswith("You answer for"))
    assert session.scalars(told).all() == ([copy.owner.email] if changes else [])


def test_a_thought_is_followed_to_the_review_of_an_amended_version(browser, make, action, amended):
    over = {"opens_on": days(-30).date(), "closes_on": days(-9).date()}
    consultation = make.Consultation(state="answered", **over)
    thought = make.ConsultationAnswer(
        response=make.ConsultationResponse(consultation=consultation, sent_at=days(-10)),
        question=make.ConsultationQuestion(consultation=consultation),
        action_id=action.id, outcome="taken_up", reason_en="A good idea.",
    )  # fmt: skip
    adopt(browser, make, amended)
    review = {"year": str(amended.first_year), "text_en": "Much was done."}
    browser.fill("governance.write_review", review, id=amended.id)
    assert "Much was done." in browser.get("governance.consultation_thought", id=thought.id).text
    before = {"strategy": action.aim.strategy, "created_at": days(-20)}
    make.StrategyReview(year=amended.first_year + 1, text_en="Written earlier.", **before)
    make.StrategyReview(strategy=amended, year=amended.first_year - 1, text_en="Of another year.")
    page = browser.get("governance.consultation_thought", id=thought.id).text
    assert ("Written earlier." in page, "Of another year." in page) == (False, False)


@pytest.mark.parametrize("fate", ["handed_over", "kept", "dropped"])
def test_a_replaced_version_takes_figures_unless_the_action_went_to_another(
    browser, make, action, amended, fate
):
    make.BodySeat(person=action.owner)
    [copy] = amended.aims[0].actions
    is_lost = fate == "handed_over"
    if is_lost:
        successor = {"owner_id": str(make.BodySeat().person_id)}
        browser.fill("governance.hand_over_strategy_action", successor, id=copy.id)
    elif fate == "dropped":
        browser.send("governance.remove_strategy_action", id=copy.id)
    adopt(browser, make, amended)
    browser.sign_in(action.owner)
    told = {"value": "7", "read_on": str(days(-1).date())}
    status = 403 if is_lost else 302
    browser.send("governance.update_strategy_action", told, id=action.id, expect=status)
    page = browser.get("governance.strategy_action", id=action.id)
    assert ("Tell how far it is" not in page.text) is is_lost


def test_a_former_owner_gets_no_form_that_would_be_refused(browser, make, action, amended):
    make.BodySeat(person=action.owner)
    [copy] = amended.aims[0].actions
    successor = {"owner_id": str(make.BodySeat().person_id)}
    browser.fill("governance.hand_over_strategy_action", successor, id=copy.id)
    adopt(browser, make, amended)
    browser.sign_in(action.owner)
    browser.get("governance.update_strategy_action", id=action.id, expect=403)


@pytest.mark.parametrize("begun_for", ["everybody", "members"])
def test_a_draft_says_that_it_would_make_the_strategy_public_again(
    browser, session, make, action, begun_for
):
    in_force = action.aim.strategy
    browser.send("governance.share_strategy", {"audience": begun_for}, id=in_force.id)
    browser.fill("governance.begin_strategy", {"title_en": "Next"})
    browser.send("governance.share_strategy", {"audience": "members"}, id=in_force.id)
    draft = session.scalars(select(Strategy).filter_by(state="draft")).one()
    endpoints = "governance.strategy_version", "governance.adopt_strategy"
    warned = {"will be public" in browser.get(each, id=draft.id).text for each in endpoints}
    assert warned == {"once you let it be read" in browser.get(endpoints[0], id=draft.id).text}
    adopt(browser, make, draft)
    assert draft.audience == begun_for
    assert warned == {begun_for == "everybody"}


@pytest.mark.parametrize("is_dissolved", [True, False])
def test_a_dissolved_body_drives_nothing_in_the_next_version(
    browser, session, make, action, is_dissolved
):
    dissolved_on = days(-1).date() if is_dissolved else None
    action.body = body = make.Body(name_en="Export group", dissolved_on=dissolved_on)
    browser.fill("governance.begin_strategy", {"title_en": "Next"})
    draft = session.scalars(select(Strategy).filter_by(state="draft")).one()
    page = browser.get("governance.strategy_version", id=draft.id)
    assert ("Export group" not in page.text) is is_dissolved
    assert action.body_id == body.id


@pytest.mark.both_databases
@pytest.mark.parametrize("reader", ["stranger", "member"])
def test_a_public_version_shows_no_report_on_a_later_one_for_members(
    browser, another_browser, make, action, amended, reader
):
    action.aim.strategy.audience = GovernanceAudience.EVERYBODY
    then = {"read_on": days(-9).date(), "created_at": days(-9)}
    make.StrategyReading(action_id=action.id, value=25_00, note="Well begun.", **then)
    adopt(browser, make, amended)
    report = {"value": "21", "note": "Fjord may leave.", "read_on": f"{days(-2):%Y-%m-%d}"}
    browser.fill("governance.update_strategy_action", report, id=amended.aims[0].actions[0].id)
    if reader == "member":
        another_browser.sign_in(make.colleague(make.voting_member()))
    page = another_browser.get("governance.strategy_action", id=action.id)
    assert "Well begun." in page.text
    assert ("Fjord may leave." in page.text) is (reader == "member")
    version = another_browser.get("governance.strategy_version", id=action.aim.strategy_id)
    for each in (page, version):
        assert each.select_one("main p strong").text == ("21" if reader == "member" else "25")


def test_the_day_of_a_report_is_not_taken_for_a_deadline(browser, make, action):
    make.StrategyReading(action_id=action.id)
    page = browser.get("governance.strategy_version", id=action.aim.strategy_id)
    assert page.select_one(".rows .when").text.startswith("Last reported on ")


def test_an_action_says_when_its_version_is_not_in_force(browser, make, action, amended):
    def text_of(each):
        return browser.get("governance.strategy_action", id=each.id).text

    [copy] = amended.aims[0].actions
    browser.press("governance.strategy_version", "Let it be read", id=amended.id)
    assert "This is a draft to read." in text_of(copy)
    adopt(browser, make, amended)
    assert "This is a draft to read." not in text_of(copy)
    assert "A later version has replaced this one." in text_of(action)


@pytest.mark.both_databases
@pytest.mark.parametrize("audience", [GovernanceAudience.MEMBERS, GovernanceAudience.EVERYBODY])
def test_a_public_draft_shows_reports_only_to_readers_of_the_strategy_in_force(
    browser, another_browser, make, action, amended, audience
):
    action.aim.strategy.audience, amended.audience = audience, GovernanceAudience.EVERYBODY
    other_draft = make.Strategy(number=amended.number + 1, state="draft", resolution=None)
    make.StrategyAction(aim__strategy=other_draft, first_id=action.id)
    make.StrategyReading(action_id=action.id, value=21_00, note="Fjord may leave.")
    browser.press("governance.strategy_version", "Let it be read", id=amended.id)
    page = another_browser.get("governance.strategy_action", id=amended.aims[0].actions[0].id)
    assert ("Fjord may leave." in page.text) is (audience is GovernanceAudience.EVERYBODY)
    assert (
        "also read what was reported"
        in browser.get("governance.adopt_strategy", id=amended.id).text
    )


@pytest.mark.both_databases
@pytest.mark.parametrize("audience", [GovernanceAudience.MEMBERS, GovernanceAudience.EVERYBODY])
def test_who_reports_reads_that_it_is_public_also_on_a_draft_for_members(
    browser, action, amended, audience
):
    action.aim.strategy.audience = audience
    for each in (action, amended.aims[0].actions[0]):
        page = browser.get("governance.update_strategy_action", id=each.id)
        assert ("here is public" in page.text) is (audience is GovernanceAudience.EVERYBODY)


@pytest.mark.parametrize("audience", [GovernanceAudience.MEMBERS, GovernanceAudience.EVERYBODY])
def test_staff_read_that_a_public_version_returns_with_the_reports_for_members(
    browser, make, action, amended, audience
):
    action.aim.strategy.audience = audience
    adopt(browser, make, amended)
    page = browser.get("governance.take_back_adoption", id=amended.id)
    assert ("that returns is public" in page.text) is (audience is GovernanceAudience.EVERYBODY)


def test_the_owner_in_a_draft_does_not_report_on_the_action_in_force(browser, make, amended):
    copy = amended.aims[0].actions[0]
    copy.owner = make.BodySeat().person
    browser.press("governance.strategy_version", "Let it be read", id=amended.id)
    browser.sign_in(copy.owner)
    assert "Tell how far it is" not in browser.get("governance.strategy_action", id=copy.id).text
    report = {"value": "55", "read_on": days(0).date().isoformat()}
    browser.send("governance.update_strategy_action", report, id=copy.id, expect=403)


def test_a_report_from_a_draft_has_the_measure_in_force(browser, action, amended):
    copy = amended.aims[0].actions[0]
    copy.start = copy.target = None
    browser.fill("governance.update_strategy_action", {"value": "30"}, id=copy.id)
    assert "Members in a project: 30" in browser.get("governance.strategy").text


def test_a_new_action_of_a_draft_takes_reports(browser, make, amended):
    new = make.StrategyAction(aim=amended.aims[0], position=2)
    browser.fill("governance.update_strategy_action", {"value": "31"}, id=new.id)
    assert "31" in browser.get("governance.strategy_action", id=new.id).main.text


@pytest.mark.parametrize(("field", "step"), [("first_year", 1), ("last_year", -1)])
def test_a_draft_keeps_the_years_in_which_an_action_is_due(browser, amended, field, step):
    year, copy = getattr(amended, field), amended.aims[0].actions[0]
    copy.due_on = date(year, 6, 1)
    fewer = {field: str(year + step)}
    page = browser.fill("governance.edit_strategy", fewer, id=amended.id, expect=422)
    assert f"“{copy.title_en}” is due on 1 June {year}, outside these years." in page.text
    assert page.select_one("[aria-invalid=true]")["name"] == field
    copy.due_on = None
    browser.fill("governance.edit_strategy", fewer, id=amended.id)


def test_a_year_that_has_not_begun_is_not_reviewed(browser, action):
    review = {"year": str(today().year + 1), "text_en": "Much was done."}
    page = browser.fill("governance.write_review", review, id=action.aim.strategy_id, expect=422)
    assert "Choose a year that has begun." in page.text


def test_a_public_draft_shows_the_reports_on_an_action_of_its_own(
    browser, another_browser, make, amended
):
    new, amended.audience = make.StrategyAction(aim=amended.aims[0], position=2), "everybody"
    make.StrategyReading(action_id=new.id, note="Well begun.")
    browser.press("governance.strategy_version", "Let it be read", id=amended.id)
    assert "Well begun." in another_browser.get("governance.strategy_action", id=new.id).text


def test_a_public_version_that_is_replaced_shows_reports_despite_an_earlier_closed_one(
    browser, make
):
    oldest = make.Strategy(state="replaced", resolution__decided_on=days(-90).date())
    first = make.StrategyAction(aim__strategy=oldest)
    for ago, audience in ((60, "members"), (30, "everybody")):
        version = make.Strategy(
            state="replaced", audience=audience, resolution__decided_on=days(-ago).date()
        )
        copy = make.StrategyAction(aim__strategy=version, first_id=first.id)
    make.Strategy()
    make.StrategyReading(action_id=first.id, note="Well begun.", read_on=days(-20).date())
    assert "Well begun." in browser.get("governance.strategy_action", id=copy.id).text
