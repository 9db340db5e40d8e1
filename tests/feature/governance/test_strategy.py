"""The strategy as a page that lives: versions, what a body adopted, figures that go on."""

from datetime import date, timedelta

import pytest
from sqlalchemy import select

from portal.governance.strategy.queries import strategies as queries
from portal.models import (
    GovernanceAudience,
    OutgoingMail,
    Strategy,
    StrategyAction,
    StrategyReading,
    StrategyReview,
    StrategyState,
)
from tests.factories.base import days
from tests.factories.members import today
from tests.support.browser import filled_in

TEXTS = {"title_en": "Further together", "title_nb": "Lenger sammen", "text_en": "**How.**"}
YEARS = {"first_year": "2026", "last_year": "2029", "audience": "members"}


@pytest.fixture
def office(browser, make):
    browser.sign_in(make.staff("membership", name="Olga Office"))
    return browser


@pytest.fixture
def resolution(make):
    return make.Resolution(number="2026-7", title="The strategy", decided_on=today())


@pytest.fixture
def draft(office, session):
    office.fill("governance.begin_strategy", TEXTS | YEARS)
    return session.scalars(select(Strategy)).one()


def write_aim_and_action(office, session, draft):
    office.fill("governance.add_aim", {"title_en": "More in projects"}, id=draft.id)
    [aim] = draft.aims
    action = {"title_en": "Two workshops", "measure_en": "Members", "start": "20", "target": "60,5"}
    office.fill("governance.add_strategy_action", action, id=aim.id)
    return session.scalars(select(StrategyAction)).one()


def test_staff_write_a_version_and_a_resolution_adopts_it(office, session, make, draft, resolution):
    action = write_aim_and_action(office, session, draft)
    assert (action.start, action.target) == (20_00, 60_50)
    office.press("governance.strategy_version", "Let it be read", id=draft.id)
    assert draft.state is StrategyState.PROPOSED
    page = office.fill("governance.adopt_strategy", id=draft.id, expect=422)
    assert "Choose the resolution that adopted it." in page.text  # none is chosen for them
    chosen = {"resolution_id": str(resolution.id)}
    office.fill("governance.adopt_strategy", chosen, id=draft.id)
    assert (draft.state, draft.resolution) == (StrategyState.ADOPTED, resolution)
    page = office.get("governance.strategy")
    assert page.h1.text == "Further together"
    assert "resolution 2026-7" in page.text
    other = make.Resolution(number="2026-8", decided_on=today())
    office.fill("governance.adopt_strategy", {"resolution_id": str(other.id)}, id=draft.id)
    assert "resolution 2026-8" in office.get("governance.strategy").text


def test_a_draft_that_was_begun_by_mistake_is_thrown_away(office, session, draft):
    write_aim_and_action(office, session, draft)
    office.press("governance.strategy_version", "Throw the draft away", id=draft.id)
    assert session.scalars(select(Strategy)).all() == []


def test_the_next_version_begins_with_the_same_readers(office, make):
    make.Strategy(state=StrategyState.ADOPTED, audience=GovernanceAudience.EVERYBODY)
    page = office.get("governance.begin_strategy")
    assert page.select_one("#audience option[selected]")["value"] == "everybody"


def test_a_resolution_that_was_replaced_adopts_nothing(office, make, draft, resolution):
    make.Resolution(
        number="2026-8", title="Another", decided_on=today(), supersedes_id=resolution.id
    )
    page = office.get("governance.adopt_strategy", id=draft.id)
    assert "2026-8" in page.text
    assert "2026-7" not in page.text


@pytest.mark.both_databases
def test_a_strategy_is_typed_in_after_it_was_adopted(office, make, draft):
    make.StrategyAim(strategy=draft)
    _earlier, last, new = (make.Resolution(decided_on=today() - timedelta(n)) for n in (90, 60, 30))
    make.Strategy(number=9, resolution=last)
    page = office.get("governance.adopt_strategy", id=draft.id)
    assert [each["value"] for each in page.select("#resolution_id option")] == ["", str(new.id)]
    office.fill("governance.adopt_strategy", {"resolution_id": str(new.id)}, id=draft.id)
    assert draft.state is StrategyState.ADOPTED


def test_only_what_can_have_adopted_it_is_offered(office, make, session, draft):
    make.StrategyAim(strategy=draft)
    group, day = make.Body(kind="working_group"), today()
    wrong = [
        make.Resolution(title="Last year", decided_on=day - timedelta(days=300)),
        make.Resolution(title="Of a group", body=group, decided_on=day),
        make.Strategy(number=9, resolution=make.Resolution(decided_on=day)).resolution,
    ]
    right = make.Resolution(title="Of the members", body=make.Body(kind="assembly"), decided_on=day)
    page = office.get("governance.adopt_strategy", id=draft.id)
    offered = [option["value"] for option in page.select("#resolution_id option")]
    assert offered == ["", str(right.id)]
    for each in wrong:
        chosen = {"resolution_id": str(each.id)}
        office.fill("governance.adopt_strategy", chosen, id=draft.id, expect=422)
    assert draft.state is StrategyState.DRAFT


def test_the_office_begins_the_first_strategy(office, session):
    link = office.get("governance.strategy").select_one(".empty a")
    assert "Begin a new version" in office.open("GET", link["href"]).text
    office.fill("governance.begin_strategy", TEXTS | YEARS)
    [draft] = session.scalars(select(Strategy))
    page = office.get("governance.adopt_first_strategy", id=draft.id)  # nobody can have adopted it
    assert page.select_one(".empty a").text == "Make a board or a group"


def test_the_first_strategy_may_have_been_adopted_before_the_portal(office, make, draft):
    make.StrategyAim(strategy=draft)
    board = make.Body(slug="board")
    page = office.get("governance.adopt_strategy", id=draft.id)
    assert "No board has resolved anything that can have adopted this draft." in page.text
    assert page.find("a", string="It was adopted before we used this portal")
    tomorrow = (today() + timedelta(days=1)).isoformat()
    told = {"body_id": str(board.id), "decided_on": tomorrow}
    page = office.fill("governance.adopt_first_strategy", told, id=draft.id, expect=422)
    assert "This day has not come yet." in page.text
    told["decided_on"] = "2024-05-02"
    office.fill("governance.adopt_first_strategy", told, id=draft.id)
    assert (draft.state, draft.resolution.number) == (StrategyState.ADOPTED, "2024-1")
    assert "2 May 2024" in office.get("governance.strategy").text
    following = make.Strategy(number=draft.number + 1, state="draft", resolution=None)
    make.StrategyAim(strategy=following)
    office.fill("governance.adopt_first_strategy", told, id=following.id, expect=409)


def test_what_was_adopted_keeps_its_words_and_the_next_version_its_figures(
    office, session, make, resolution
):
    adopted = make.Strategy(resolution=resolution)
    action = make.StrategyAction(aim=make.StrategyAim(strategy=adopted))
    refused = office.send(
        "governance.edit_strategy",
        TEXTS | YEARS | {"edited_version": "1"},
        id=adopted.id,
        expect=409,
    )
    assert "its words stay as they are" in refused.text
    office.fill("governance.update_strategy_action", {"value": "31"}, id=action.id)
    office.fill("governance.begin_strategy", TEXTS | YEARS)
    later = session.scalars(select(Strategy).where(Strategy.state == StrategyState.DRAFT)).one()
    [copied] = later.aims[0].actions
    assert copied.history_id == action.id
    assert "31" in office.get("governance.strategy_action", id=copied.id).select_one("strong").text
    second = make.Resolution(number="2027-1", decided_on=today())
    office.fill("governance.adopt_strategy", {"resolution_id": str(second.id)}, id=later.id)
    assert adopted.state is StrategyState.REPLACED


def test_whoever_answers_for_an_action_updates_it_and_its_history_is_kept(browser, session, make):
    action = make.StrategyAction(aim=make.StrategyAim())
    make.colleague(make.Organisation(), "member")
    make.BodySeat(person=action.owner)
    browser.sign_in(action.owner)
    asked = "How far is “Two project workshops a year”?"
    assert asked in browser.get("site.desk").text
    for value in ("30", "42.5"):
        browser.fill("governance.update_strategy_action", {"value": value}, id=action.id)
    kept = session.scalars(select(StrategyReading.value).order_by(StrategyReading.id)).all()
    assert kept == [30_00, 42_50]
    page = browser.get("governance.strategy_action", id=action.id)
    assert page.select_one("progress")["value"] == "56"
    assert len(page.select("tbody tr")) == 1, "the second figure of a day puts the first right"
    assert asked not in browser.get("site.desk").text


@pytest.mark.both_databases
def test_the_desk_says_since_when_nothing_was_told_of_an_action(browser, make):
    action = make.StrategyAction(aim=make.StrategyAim())
    make.BodySeat(person=action.owner)
    last = days(-100)
    make.StrategyReading(action_id=action.id, read_on=last.date(), created_at=last)
    browser.sign_in(action.owner)
    assert f"Since {last.day} {last:%B %Y}" in browser.get("site.desk").text
    earlier = {"value": "20", "read_on": str(days(-200).date())}
    browser.fill("governance.update_strategy_action", earlier, id=action.id)
    assert f"Since {last.day} {last:%B %Y}" in browser.get("site.desk").text


def test_the_office_hears_when_whoever_answered_for_an_action_has_left(office, make, session):
    aim = make.StrategyAim(strategy=make.Strategy(state=StrategyState.ADOPTED))
    action = make.StrategyAction(aim=aim, title_en="Grow", owner__state="closed")
    assert "Choose who answers for “Grow”" in office.get("site.desk").text
    somebody = make.staff("events")
    chosen = {"owner_id": str(somebody.id)}
    office.fill("governance.hand_over_strategy_action", chosen, id=action.id)
    assert session.scalars(select(OutgoingMail.recipient)).all() == [somebody.email]
    assert "Choose who answers for" not in office.get("site.desk").text


WRONG_FIGURES = [
    ({"value": "many"}, "Write a number, such as 12 or 4.5."),
    ({"value": ""}, "Write the figure of that day."),
    ({"value": "3", "read_on": "2199-01-01"}, "This day has not come yet."),
    ({"value": "99999999999"}, "This number is too large."),
]


def test_a_wrong_figure_is_explained_at_its_field(office, session, make, subtests):
    action = make.StrategyAction(aim=make.StrategyAim())
    for answers, said in WRONG_FIGURES:
        with subtests.test(said=said):
            page = office.fill(
                "governance.update_strategy_action", answers, id=action.id, expect=422
            )
            [wrong] = page.select(".field--wrong")
            assert said in wrong.text
            assert session.scalars(select(StrategyReading)).all() == []


@pytest.mark.parametrize(
    ("answers", "field", "said"),
    [
        ({"due_on": "2026-01-01"}, "due_on", "not past"),
        ({"due_on": "2199-01-01"}, "due_on", "years of the strategy"),
        ({"start": "10.5 %", "target": "20 %"}, "measure_en", "what the figures count"),
    ],
)
def test_what_an_action_lacks_is_told_at_its_field(
    office, session, draft, make, answers, field, said
):
    aim = make.StrategyAim(strategy=draft)
    given = {"title_en": "Two workshops"} | answers
    page = office.fill("governance.add_strategy_action", given, id=aim.id, expect=422)
    assert said in page.select_one(f"#{field}-error").text
    assert session.scalar(select(StrategyAction)) is None


def test_a_day_that_has_passed_meanwhile_stays(office, session, draft, make):
    draft.first_year = 2024
    action = make.StrategyAction(aim=make.StrategyAim(strategy=draft), due_on=date(2024, 5, 1))
    office.fill("governance.edit_strategy_action", {"title_en": "Three"}, id=action.id)
    assert (action.title_en, action.due_on) == ("Three", date(2024, 5, 1))


def test_a_percentage_stays_one(office, session, draft, make):
    aim = make.StrategyAim(strategy=draft)
    given = {"title_en": "Two workshops", "measure_en": "Members", "start": "10.5 %"}
    given["target"] = "20"
    office.fill("governance.add_strategy_action", given, id=aim.id)
    assert session.scalars(select(StrategyAction)).one().measure_en == "Members (%)"
    assert (
        "Members (%): not told yet" in office.get("governance.strategy_version", id=draft.id).text
    )


def test_strangers_read_it_when_staff_choose_so(office, another_browser, session, make):
    make.StrategyAim(strategy=make.Strategy(title_en="Ours"), title_en="An aim")
    assert "An aim" not in another_browser.get("governance.strategy").text
    [strategy] = session.scalars(select(Strategy))
    office.press("governance.strategy_version", "Let everybody read it", id=strategy.id)
    assert strategy.audience is GovernanceAudience.EVERYBODY
    assert "An aim" in another_browser.get("governance.strategy").text


def test_the_office_is_asked_for_the_review_of_the_last_year(office, make):
    last = today().year - 1
    old = make.Strategy(first_year=last - 3, last_year=last, state=StrategyState.REPLACED)
    strategy = make.Strategy(first_year=last + 1, last_year=last + 4, number=old.number + 1)
    assert f"Write the review of {last}" in office.get("site.desk").text
    office.fill("governance.write_review", {"text_en": "Much was done."}, id=strategy.id)
    assert "Write the review" not in office.get("site.desk").text
    page = office.get("governance.write_review", id=strategy.id)
    assert page.select_one("[name=year]")["value"] == str(last + 1)


def test_a_year_has_one_review(office, make, session):
    strategy = make.Strategy(first_year=today().year, last_year=today().year + 3)
    review = {"text_en": "Much was done.", "year": str(today().year)}
    office.fill("governance.write_review", review, id=strategy.id)
    again = office.fill("governance.write_review", review, id=strategy.id, expect=422)
    assert "There is a review of this year already." in again.text
    page = office.get("governance.write_review", id=strategy.id)
    page = office.open("GET", page.select_one("main p a[href$='/edit']")["href"])
    assert "Much was done." in page.text
    assert "Much was done." in office.get("governance.strategy").text
    [written] = session.scalars(select(StrategyReview))
    office.fill("governance.edit_review", {"year": "2019"}, id=written.id)
    assert written.year == 2019


def test_closing_it_to_strangers_twice_does_not_open_it_again(office, make):
    strategy = make.Strategy(audience=GovernanceAudience.EVERYBODY)
    form = office.get("governance.strategy").select_one("form[action$='/share']")
    for _time in range(2):
        office.send("governance.share_strategy", filled_in(form), id=strategy.id)
    assert strategy.audience is GovernanceAudience.MEMBERS


def test_the_resolution_is_a_link_only_for_those_who_may_read_it(office, another_browser, make):
    strategy = make.Strategy(audience=GovernanceAudience.EVERYBODY)
    strategy.resolution.audience = GovernanceAudience.MEMBERS
    link = f"a[href='/resolutions/{strategy.resolution.id}']"
    assert office.get("governance.strategy").select(link)
    another_browser.sign_in(make.Person())
    assert not another_browser.get("governance.strategy").select(link)


def test_who_may_not_read_the_strategy_any_more_is_not_asked_about_an_action(browser, make):
    action = make.StrategyAction(title_en="Grow")
    browser.sign_in(action.owner)
    browser.get("governance.update_strategy_action", id=action.id, expect=404)
    assert "Grow" not in browser.get("site.desk").text


def send_twice(office, endpoint, answers, **where):
    form = office.get(endpoint, **where).select_one("main form[method=post]")
    for _time in range(2):
        office.send(endpoint, filled_in(form) | answers, **where)


def test_a_version_an_aim_and_an_action_that_are_sent_twice_are_there_once(office, session):
    send_twice(office, "governance.begin_strategy", TEXTS | YEARS)
    [strategy] = session.scalars(select(Strategy)).all()
    send_twice(office, "governance.add_aim", TEXTS, id=strategy.id)
    [aim] = strategy.aims
    send_twice(office, "governance.add_strategy_action", TEXTS, id=aim.id)
    assert len(aim.actions) == 1


def test_its_page_has_each_aim_with_its_actions_their_owners_and_how_far_they_are(office, make):
    aim = make.StrategyAim(title_en="Work together")
    action = make.StrategyAction(aim=aim, owner__name="Liv Moe")
    make.StrategyReading(action_id=action.id, value=30_00)
    page = office.get("governance.strategy").main
    for words in ("Work together", action.title_en, "Liv Moe", "Members in a project"):
        assert words in page.text
    assert page.select_one("progress")["value"] == "25"


@pytest.mark.both_databases
def test_an_action_shows_its_first_thoughts_that_were_sent(office, make, monkeypatch):
    monkeypatch.setattr(queries, "MOST_THOUGHTS", 2)
    action, question = make.StrategyAction(), make.ConsultationQuestion()
    thoughts = {"Unsent.": None, "First.": days(-1), "Second.": days(-1), "Third.": days(-1)}
    for text, sent_at in thoughts.items():
        voice = make.ConsultationResponse(consultation=question.consultation, sent_at=sent_at)
        make.ConsultationAnswer(response=voice, question=question, text=text, action=action)
    page = office.get("governance.strategy_action", id=action.id).main.text
    assert [text for text in thoughts if text in page] == ["First.", "Second."]


def test_aims_and_actions_stay_as_they_were_adopted(office, session, draft, resolution):
    action = write_aim_and_action(office, session, draft)
    aim = action.aim
    pages = {
        "add_aim": draft, "edit_aim": aim, "add_strategy_action": aim,
        "edit_strategy_action": action,
    }  # fmt: skip
    opened = {
        name: filled_in(office.get(f"governance.{name}", id=row.id).select_one("main form"))
        for name, row in pages.items()
    }
    office.fill("governance.adopt_strategy", {"resolution_id": str(resolution.id)}, id=draft.id)
    for name, row in (pages | {"remove_aim": aim, "remove_strategy_action": action}).items():
        answers = opened.get(name, {}) | {"title_en": "Something else"}
        page = office.send(f"governance.{name}", answers, id=row.id, expect=409)
        assert "its words stay as they are" in page.text, name
    titles = [row.title_en for row in (*draft.aims, *aim.actions)]
    assert titles == ["More in projects", "Two workshops"]


def test_the_resolution_is_offered_after_many_later_ones(office, make, draft, resolution):
    for _resolution in range(20):
        make.Resolution(body=resolution.body, decided_on=today())
    page = office.get("governance.adopt_strategy", id=draft.id)
    assert page.select(f"#resolution_id option[value='{resolution.id}']")


def test_the_first_version_is_listed_after_twenty_more(office, make):
    for number in range(1, 22):
        make.Strategy(number=number, state=StrategyState.REPLACED)
    assert len(office.get("governance.strategy_versions").select("main a.reach")) == 21


def test_an_action_without_a_figure_is_told_of_in_words(office, make):
    action = make.StrategyAction(start=None, target=None, measure_en="", measure_nb="")
    page = office.fill("governance.update_strategy_action", id=action.id, expect=422)
    assert not page.select("[name=value]")
    assert "Write a word about how far it is." in page.select_one("#note-error").text
    office.fill("governance.update_strategy_action", {"note": "Half way."}, id=action.id)
    assert "Half way." in office.get("governance.strategy_action", id=action.id).main.text
    assert "None" not in office.get("governance.strategy").main.text


@pytest.mark.both_databases
def test_an_action_is_taken_out_of_a_draft_with_what_was_told_of_it(office, session, draft):
    action = write_aim_and_action(office, session, draft)
    office.fill("governance.update_strategy_action", {"value": "31"}, id=action.id)
    office.send("governance.remove_strategy_action", id=action.id)
    assert "Two workshops" not in office.get("governance.strategy_version", id=draft.id).text
    assert session.scalar(select(StrategyReading)) is None


def test_the_next_version_keeps_only_the_days_that_are_in_its_years(office, session, make):
    aim = make.StrategyAim()
    for year in (2026, 2028):
        make.StrategyAction(aim=aim, due_on=date(year, 6, 1))
    office.fill("governance.begin_strategy", TEXTS | YEARS | {"first_year": "2027"})
    later = session.scalars(select(Strategy).filter_by(state=StrategyState.DRAFT)).one()
    assert [action.due_on for action in later.aims[0].actions] == [None, date(2028, 6, 1)]


def test_years_run_forwards_and_a_target_is_not_the_start(office, make, draft):
    page = office.fill("governance.edit_strategy", {"last_year": "2025"}, id=draft.id, expect=422)
    assert "The last year comes before the first." in page.select_one("#last_year-error").text
    aim = make.StrategyAim(strategy=draft)
    same = {"title_en": "Workshops", "measure_en": "Members", "start": "20", "target": "20,0"}
    page = office.fill("governance.add_strategy_action", same, id=aim.id, expect=422)
    assert "The target is where it starts." in page.select_one("#target-error").text


def test_the_sitemap_names_a_strategy_that_everybody_may_read(browser, make):
    make.Strategy(audience=GovernanceAudience.EVERYBODY)
    browser.open("GET", "/sitemap.xml")
    listed = browser.response.text
    for page in ("governance.strategy", "governance.consultations"):
        assert f"{browser.address(page)}</loc>" in listed
        browser.get(page)
