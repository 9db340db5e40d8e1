"""What a new company owes: nobody begins before it is done, or waived with a reason."""

import pytest

from portal.models import CohortState, FigureRequestState, ParticipationState, StartRule
from portal.programmes.queries import cohort_companies
from tests.factories.base import days
from tests.support.browser import data_to_submit


@pytest.fixture
def cohort(make, team):
    return make.Cohort(state=CohortState.RUNNING, manager=team)


@pytest.fixture
def place(make, cohort, company, founder):
    return make.Participation(cohort=cohort, organisation=company)


def lines(page):
    rows = page.select("section[aria-labelledby=start] li")
    return {row.select_one("a, strong").text: row.select_one(".when").text for row in rows}


@pytest.mark.both_databases
def test_a_company_begins_when_nothing_is_missing(browser, make, team, cohort, place, founder):
    browser.sign_in(team)
    programme = {"id": cohort.programme_id}
    for rule in ("responsible", "milestone", "agreement"):
        browser.send("programmes.start_requirements", {"rule": rule}, **programme)
    again = {"rule": "responsible"}
    page = browser.send("programmes.start_requirements", again, expect=422, **programme)
    assert "This stands on the list already." in page.text
    page = browser.send("programmes.start_requirements", {"rule": "other"}, expect=422, **programme)
    assert "Write what companies owe" in page.text
    key = {"rule": "other", "title_en": "A key to the office", "title_nb": "Nøkkel"}
    browser.send("programmes.start_requirements", key, **programme)
    page = browser.send("programmes.move_participation", id=place.id, move="begin", expect=409)
    assert "Still missing before it begins: Somebody is responsible" in page.text

    browser.sign_in(founder)
    page = browser.get("programmes.participation", id=place.id)
    assert set(lines(page).values()) == {"Missing"}
    assert page.select_one("section[aria-labelledby=start] a")["href"].endswith("/responsible")
    answers = {"responsible_id": str(founder.id)}
    browser.fill("programmes.name_responsible", answers, id=place.id)
    make.Milestone(participation=place)

    browser.sign_in(team)
    page = browser.get("programmes.participation", id=place.id)
    left = [
        a["href"] for a in page.select("section[aria-labelledby=start] a") if "/start/" in a["href"]
    ]
    assert len(left) == 2, "the portal sees the rest by itself"
    agreement, office = left
    place.agreement = make.Agreement(cohort_id=cohort.id)
    make.FigureRequest(participation=place, organisation=place.organisation)
    page = browser.get("programmes.participation", id=place.id)
    assert agreement not in {a["href"] for a in page.select("section[aria-labelledby=start] a")}
    on_paper = {"answer": "waived", "waived_because": "Signed on paper."}
    refused = browser.open("POST", agreement, data=token(browser) | on_paper, expect=409)
    assert "The company signs the agreement first" in refused.text
    place.agreement = None
    refused = browser.open(
        "POST", agreement, data=token(browser) | {"answer": "waived"}, expect=422
    )
    assert "Write why the company begins without it." in refused.text
    waived = {"answer": "waived", "waived_because": "Signed on paper."}
    browser.open("POST", agreement, data=token(browser) | waived, expect=302)
    browser.open("POST", office, data=token(browser) | {"answer": "done"}, expect=302)
    page = browser.get("programmes.participation", id=place.id)
    assert lines(page)["A key to the office"] == "Done"
    assert "Signed on paper." in page.text
    browser.send("programmes.move_participation", id=place.id, move="begin")
    assert place.state is ParticipationState.ACTIVE


def token(browser):
    return {"csrf_token": browser.token()}


def test_a_programme_without_a_list_lets_companies_begin(browser, make, team, place):
    make.StartRequirement(rule=StartRule.OTHER)  # of another programme
    browser.sign_in(team)
    assert lines(browser.get("programmes.participation", id=place.id)) == {}
    browser.send("programmes.move_participation", id=place.id, move="begin")
    assert place.state is ParticipationState.ACTIVE


def test_what_is_taken_off_the_list_keeps_nobody(browser, make, team, cohort, place):
    owed = make.StartRequirement(programme_id=cohort.programme_id, position=1)
    second = make.StartRequirement(programme_id=cohort.programme_id, position=2)
    browser.sign_in(team)
    browser.send("programmes.raise_start_requirement", id=second.id)
    assert (second.position, owed.position) == (1, 2)
    browser.fill("programmes.edit_start_requirement", {"title_en": "A badge"}, id=second.id)
    done = {"id": place.id, "requirement_id": owed.id}
    browser.fill("programmes.settle_start", {"answer": "done"}, **done)
    browser.fill("programmes.settle_start", {"answer": "missing"}, **done)
    browser.fill("programmes.settle_start", {"answer": "done"}, **done)
    for each in (owed.id, second.id):
        browser.send("programmes.remove_start_requirement", id=each)
    browser.send("programmes.move_participation", id=place.id, move="begin")


def test_a_title_in_the_other_language_is_plain_text_where_a_button_asks_first(
    browser, make, team, cohort
):
    make.StartRequirement(
        programme_id=cohort.programme_id, position=1, rule=StartRule.OTHER, title_en="",
        title_nb="Nøkkel til kontoret",
    )  # fmt: skip
    browser.sign_in(team)
    page = browser.get("programmes.start_requirements", id=cohort.programme_id)
    assert page.select_one("[name=ask_about]")["value"] == "Nøkkel til kontoret"


def test_all_who_are_ready_begin_at_once(browser, make, team, cohort, place, founder):
    make.StartRequirement(programme_id=cohort.programme_id, rule=StartRule.RESPONSIBLE)
    owing = make.Participation(cohort=cohort)
    place.responsible = founder
    browser.sign_in(team)
    browser.press("programmes.cohort", "Let those begin who are ready", id=cohort.id)
    assert place.state is ParticipationState.ACTIVE
    assert owing.state is ParticipationState.ONBOARDING
    assert "missing at 1 more" in browser.get("programmes.cohort", id=cohort.id).text


def test_who_is_ready_begins_from_the_first_page_also_when_it_stands_on_a_later_one(
    browser, make, team, cohort, place, monkeypatch
):
    monkeypatch.setattr(cohort_companies, "SIZE", 2)
    place.organisation.display_name = "Øya"
    for _company in range(2):
        busy = make.Participation(cohort=cohort, state=ParticipationState.ACTIVE)
        make.Milestone(participation=busy, state="missed")
    browser.sign_in(team)
    assert "Øya" not in browser.get("programmes.cohort", id=cohort.id).text
    browser.press("programmes.cohort", "Let those begin who are ready", id=cohort.id)
    assert place.state is ParticipationState.ACTIVE
    assert "Let those begin" not in browser.get("programmes.cohort", id=cohort.id).text


def test_nobody_owes_figures_that_the_programme_does_not_ask_for(
    browser, make, team, cohort, place
):
    browser.sign_in(team)
    programme = {"id": cohort.programme_id}
    browser.send("programmes.start_requirements", {"rule": "figures"}, **programme)
    assert lines(browser.get("programmes.participation", id=place.id)) == {}
    make.PlannedFigure(programme=cohort.programme, at_start=True)
    page = browser.get("programmes.participation", id=place.id)
    assert list(lines(page).values()) == ["Missing"]


def test_nobody_owes_a_figure_that_is_asked_no_more(browser, make, team, cohort, place):
    browser.sign_in(team)
    browser.send("programmes.start_requirements", {"rule": "figures"}, id=cohort.programme_id)
    planned = make.PlannedFigure(programme=cohort.programme, at_start=True)
    browser.send("programmes.move_figure", id=planned.figure.id, move="archive")
    browser.send("programmes.move_participation", id=place.id, move="begin")
    assert place.state is ParticipationState.ACTIVE


@pytest.mark.parametrize(
    ("change", "stands"),
    [({"title_en": "The key"}, "Waived"), ({"rule": "milestone"}, "Missing")],
)
def test_a_tick_outlasts_other_words_but_not_another_rule(
    browser, make, team, cohort, place, change, stands
):
    own = {"programme_id": cohort.programme_id, "rule": StartRule.OTHER}
    key, badge = (make.StartRequirement(title_en=title, **own) for title in ("A key", "A badge"))
    browser.sign_in(team)
    waived = {"answer": "waived", "waived_because": "They work from home."}
    for each in (key, badge):
        browser.fill("programmes.settle_start", waived, id=place.id, requirement_id=each.id)
    page = browser.get("programmes.edit_start_requirement", id=key.id)
    assert "If you choose another, what was ticked or waived for this goes." in page.text
    browser.fill("programmes.edit_start_requirement", change, id=key.id)
    page = browser.get("programmes.participation", id=place.id)
    assert list(lines(page).values()) == [stands, "Waived"]


def test_a_tick_counts_for_its_own_company_alone(browser, make, team, cohort, place):
    key = make.StartRequirement(programme_id=cohort.programme_id)
    other = make.Participation(cohort=cohort)
    browser.sign_in(team)
    browser.fill("programmes.settle_start", {"answer": "done"}, id=other.id, requirement_id=key.id)
    browser.send("programmes.move_participation", id=place.id, move="begin", expect=409)
    browser.send("programmes.move_participation", id=other.id, move="begin")


def test_a_dropped_milestone_is_no_first_milestone(browser, make, team, cohort, place):
    make.StartRequirement(programme_id=cohort.programme_id, rule=StartRule.MILESTONE)
    make.Milestone(participation=place, state="dropped")
    browser.sign_in(team)
    assert list(lines(browser.get("programmes.participation", id=place.id)).values()) == ["Missing"]


def test_figures_that_staff_asked_back_are_missing_again(browser, make, team, cohort, place):
    make.StartRequirement(programme_id=cohort.programme_id, rule=StartRule.FIGURES)
    make.PlannedFigure(programme=cohort.programme, at_start=True)
    request = make.FigureRequest(participation=place, state="answered", answered_at=days(-1))
    browser.sign_in(team)
    assert list(lines(browser.get("programmes.participation", id=place.id)).values()) == ["Done"]
    request.state, request.question = FigureRequestState.RETURNED, "Is that in thousands?"
    assert list(lines(browser.get("programmes.participation", id=place.id)).values()) == ["Missing"]


@pytest.mark.parametrize("before", ["missing", "done"])
def test_a_waiver_that_a_colleague_saved_meanwhile_is_shown_before_it_is_replaced(
    browser, another_browser, make, team, cohort, place, before
):
    owed = make.StartRequirement(programme_id=cohort.programme_id, rule=StartRule.MILESTONE)
    settle, item = "programmes.settle_start", {"id": place.id, "requirement_id": owed.id}
    browser.sign_in(team)
    browser.fill(settle, {"answer": before}, **item)
    opened = data_to_submit(browser.get(settle, **item).select_one("main form"))
    another_browser.sign_in(make.staff("programmes"))
    another_browser.fill(settle, {"answer": "missing"}, **item)
    another_browser.fill(settle, {"answer": "waived", "waived_because": "Set in May."}, **item)
    page = browser.send(settle, opened | {"answer": "done"}, expect=409, **item)
    theirs = [each.text for each in page.select(".theirs p:first-of-type")]
    assert theirs == ["The company begins without it", "Set in May."]
    for _press in range(2):
        browser.send(settle, data_to_submit(page.select_one("main form")), **item)
    assert [*lines(browser.get("programmes.participation", id=place.id)).values()] == ["Done"]


def test_what_was_done_meanwhile_is_not_offered_to_be_ticked(browser, make, team, cohort, place):
    owed = make.StartRequirement(programme_id=cohort.programme_id, rule=StartRule.MILESTONE)
    make.Milestone(participation=place)
    browser.sign_in(team)
    page = browser.get("programmes.settle_start", id=place.id, requirement_id=owed.id)
    assert "Nothing is to be ticked." in page.text
    assert not page.select("main form")
