"""Milestones: planned and worked on by companies, judged by staff, missed by the calendar."""

from datetime import UTC, date, datetime, timedelta
from functools import partial

import pytest
from sqlalchemy import select

from portal.models import (
    AuditEvent,
    CohortState,
    Milestone,
    MilestoneState,
    ParticipationState,
    Reminder,
    StaffGrant,
)
from portal.programmes import jobs
from portal.programmes.queries import milestones as queries
from tests.factories.base import days
from tests.feature.programmes.records import actions, mails
from tests.support.browser import filled_in
from tests.support.overlaps import meanwhile

M = MilestoneState


@pytest.fixture
def manager(make):
    return make.staff("programmes", name="Ingrid Vik")


@pytest.fixture
def place(make, company, founder, manager):
    cohort = make.Cohort(
        name_en="Spring cohort", held=1, state=CohortState.RUNNING, manager=manager
    )  # fmt: skip
    return make.Participation(
        cohort=cohort, organisation=company, state=ParticipationState.ACTIVE, responsible=founder
    )


@pytest.fixture
def milestone(make, place):
    return make.Milestone(participation=place, title="First customer abroad")


def test_a_company_plans_what_it_means_to_reach(browser, session, make, place, company, founder):
    member = make.colleague(company, "member", name="Jon Lie")
    browser.sign_in(member)
    page = browser.fill("programmes.plan_milestone", id=place.id, expect=422)
    assert "Write what you mean to reach." in page.text
    due = days(30).date()
    words = {"title": "Pilot with a broadcaster", "due_on": due.isoformat(),
             "owner_id": str(founder.id)}  # fmt: skip
    for _sent_again in range(2):
        browser.fill("programmes.plan_milestone", words, id=place.id)
    [made] = session.scalars(select(Milestone))
    assert (made.title, made.due_on, made.original_due_on) == (words["title"], due, due)
    assert (made.state, made.owner_id) == (M.PLANNED, founder.id)
    assert actions(session) == ["milestone.planned"]


WRONG = [
    ({"due_on": "2020-01-01"}, "due_on"),
    ({"due_on": "soon"}, "due_on"),
    ({"title": "x" * 161}, "title"),
    ({"owner_id": "0197b7e0-0000-7000-8000-000000000000"}, "owner_id"),
]


def test_what_cannot_be_planned_is_told_at_the_field(browser, session, place, founder, subtests):
    browser.sign_in(founder)
    for answers, field in WRONG:
        with subtests.test(str(answers)):
            words = {"title": "Pilot", "due_on": days(30).date().isoformat()} | answers
            page = browser.fill("programmes.plan_milestone", words, id=place.id, expect=422)
            assert page.select_one(f"#{field}-error")
            assert session.scalars(select(Milestone)).all() == []


def test_when_the_day_moves_the_first_one_is_remembered(browser, milestone, founder):
    first, later = milestone.due_on, milestone.due_on + timedelta(days=14)
    browser.sign_in(founder)
    browser.fill("programmes.edit_milestone", {"due_on": later.isoformat()}, id=milestone.id)
    assert (milestone.due_on, milestone.original_due_on) == (later, first)
    page = browser.get("programmes.milestone", id=milestone.id)
    assert "first planned for" in page.text


def test_a_renamed_milestone_keeps_its_old_words_and_day_in_the_timeline(
    browser, milestone, founder
):
    milestone.due_on = milestone.original_due_on = date(2031, 5, 2)
    milestone.description = "One that pays."
    browser.sign_in(founder)
    at = {"id": milestone.id}
    browser.fill("programmes.edit_milestone", {"title": "A pilot", "description": "Any."}, **at)
    lines = browser.get("programmes.milestone", **at).select_one(".timeline li").text
    assert "Before: “First customer abroad”, due on 2 May 2031" in lines
    assert "One that pays." in lines
    browser.language = "nb"
    lines = browser.get("programmes.milestone", **at).select_one(".timeline li").text
    assert "Før: «First customer abroad», med frist 2. mai 2031" in lines
    browser.fill("programmes.edit_milestone", **at)
    assert "Før:" not in browser.get("programmes.milestone", **at).select_one(".timeline li").text


def test_a_missed_milestone_stands_on_the_desks_of_the_company_and_of_staff(
    browser, make, milestone, founder, manager
):
    milestone.state, milestone.due_on = M.MISSED, date(2026, 3, 2)
    browser.sign_in(founder)
    desk = browser.get("site.desk").text
    assert "Missed: First customer abroad" in desk
    assert "2 March 2026" in desk
    browser.sign_in(manager)
    assert "Nordlys Graphics missed a milestone" in browser.get("site.desk").text
    browser.press("programmes.milestone", "Open again", id=milestone.id)
    assert "missed a milestone" not in browser.get("site.desk").text


def test_of_two_who_edit_at_once_the_second_sees_both(browser, session, milestone, founder):
    browser.sign_in(founder)
    page = browser.get("programmes.edit_milestone", id=milestone.id)
    version = page.select_one("input[name=edited_version]")["value"]
    browser.fill("programmes.edit_milestone", {"title": "Theirs"}, id=milestone.id)
    answers = {
        "title": "Mine", "due_on": milestone.due_on.isoformat(), "owner_id": "",
        "edited_version": version,
    }  # fmt: skip
    page = browser.send("programmes.edit_milestone", answers, id=milestone.id, expect=409)
    assert [each.text.split()[-1] for each in page.select(".theirs p")] == ["Theirs"]
    assert page.select_one("#title")["value"] == "Mine"
    assert milestone.title == "Theirs"


def test_a_milestone_goes_from_planned_to_achieved(browser, session, milestone, founder, manager):
    browser.sign_in(founder)
    browser.press("programmes.milestone", "Start", id=milestone.id)
    assert milestone.state is M.IN_PROGRESS
    browser.fill("programmes.hand_in", id=milestone.id, expect=422)
    assert milestone.state is M.IN_PROGRESS
    browser.fill("programmes.hand_in", {"evidence": "A signed contract."}, id=milestone.id)
    assert milestone.state is M.SUBMITTED
    browser.get("programmes.judge_milestone", id=milestone.id, expect=403)
    assert "not edited any more" in browser.get("programmes.edit_milestone", id=milestone.id).text
    answers = {
        "title": "Changed", "due_on": milestone.due_on.isoformat(), "owner_id": "",
        "edited_version": str(milestone.version),
    }  # fmt: skip
    browser.send("programmes.edit_milestone", answers, id=milestone.id, expect=409)

    browser.sign_in(manager)
    assert "Read Nordlys Graphics’s milestone" in browser.get("site.desk").text
    page = browser.get("programmes.judge_milestone", id=milestone.id)
    assert "A signed contract." in page.text
    answers = {"verdict": "more", "note": " "}
    browser.fill("programmes.judge_milestone", answers, id=milestone.id, expect=422)
    answers = {"verdict": "more", "note": "With whom?"}
    browser.fill("programmes.judge_milestone", answers, id=milestone.id)
    assert (milestone.state, milestone.note) == (M.IN_PROGRESS, "With whom?")

    browser.sign_in(founder)
    page = browser.get("programmes.hand_in", id=milestone.id)
    assert page.select_one("#evidence").text.strip() == "A signed contract."
    browser.fill("programmes.hand_in", {"evidence": "With Yle."}, id=milestone.id)
    browser.sign_in(manager)
    browser.fill("programmes.judge_milestone", {"verdict": "achieved"}, id=milestone.id)
    assert (milestone.state, milestone.assessed_by_id) == (M.ACHIEVED, manager.id)
    assert actions(session) == [
        "milestone.started", "milestone.handed_in", "milestone.returned", "milestone.handed_in",
        "milestone.achieved",
    ]  # fmt: skip
    assert [subject for _address, subject in mails(session)] == [
        "Nordlys Graphics handed in “First customer abroad”",
        "We ask for more: “First customer abroad”",
        "Nordlys Graphics handed in “First customer abroad”",
        "Achieved: “First customer abroad”",
    ]
    browser.send("programmes.judge_milestone", {"verdict": "achieved"}, id=milestone.id, expect=409)
    browser.press("programmes.milestone", "Judge it again", id=milestone.id)
    assert (milestone.state, milestone.assessed_at) == (M.SUBMITTED, None)
    browser.fill("programmes.judge_milestone", answers, id=milestone.id)
    assert mails(session)[-1][1] == "We ask for more: “First customer abroad”"


def test_a_company_gets_time_for_what_is_opened_again_or_asked_for(
    app, browser, session, make, milestone, manager
):
    other = make.Milestone(
        participation=milestone.participation, state=M.SUBMITTED, evidence="A contract.",
        due_on=days(-9).date(),
    )  # fmt: skip
    milestone.state, milestone.due_on = M.MISSED, days(-20).date()
    browser.sign_in(manager)
    browser.send("programmes.move_milestone", id=milestone.id, move="reopen")
    answers = {"verdict": "more", "note": "With whom?"}
    browser.fill("programmes.judge_milestone", answers, id=other.id)
    with app.app_context():
        jobs.miss_milestones()
    session.expire_all()
    assert {milestone.state, other.state} == {M.IN_PROGRESS}
    assert {milestone.due_on, other.due_on} == {days(14).date()}


def test_where_the_manager_has_left_the_team_reads_what_is_handed_in(
    browser, session, make, milestone, founder, manager
):
    colleague = make.staff("programmes", name="Jon Ek")
    session.scalars(select(StaffGrant).filter_by(person_id=manager.id)).one().ends_at = days(-1)
    browser.sign_in(founder)
    browser.fill("programmes.hand_in", {"evidence": "The contract."}, id=milestone.id)
    subject = "Nordlys Graphics handed in “First customer abroad”"
    assert mails(session) == [(colleague.email, subject)]


def test_staff_help_to_hand_in_and_the_timeline_says_for_whom(
    browser, session, milestone, company, manager
):
    browser.sign_in(manager)
    browser.fill("programmes.hand_in", {"evidence": "Told by phone."}, id=milestone.id)
    [event] = session.scalars(select(AuditEvent)).all()
    assert event.on_behalf_of_id == company.id


def test_others_neither_see_nor_move_a_milestone(browser, make, milestone):
    browser.sign_in(make.colleague(make.Organisation(), "administrator"))
    for endpoint in ("milestone", "edit_milestone", "hand_in", "judge_milestone", "drop_milestone"):
        browser.get(f"programmes.{endpoint}", id=milestone.id, expect=404)
    browser.send("programmes.move_milestone", id=milestone.id, move="start", expect=404)
    assert milestone.state is M.PLANNED


def test_a_company_neither_judges_nor_drops_nor_reopens_its_own(browser, milestone, founder):
    milestone.state = M.MISSED
    browser.sign_in(founder)
    browser.get("programmes.drop_milestone", id=milestone.id, expect=403)
    browser.send("programmes.move_milestone", id=milestone.id, move="reopen", expect=403)
    assert milestone.state is M.MISSED


def test_staff_drop_a_milestone_with_a_reason_and_open_one_again(browser, milestone, manager):
    browser.sign_in(manager)
    browser.fill("programmes.drop_milestone", {"reason": "The market is gone."}, id=milestone.id)
    assert (milestone.state, milestone.note) == (M.DROPPED, "The market is gone.")
    browser.press("programmes.milestone", "Open again", id=milestone.id)
    assert (milestone.state, milestone.note) == (M.IN_PROGRESS, "")


def test_nothing_moves_once_the_company_has_left(browser, milestone, place, founder):
    place.state, place.left_on = ParticipationState.LEFT_EARLY, date(2026, 1, 1)
    browser.sign_in(founder)
    page = browser.get("programmes.milestone", id=milestone.id)
    assert not page.select("main form")
    browser.send("programmes.move_milestone", id=milestone.id, move="start", expect=409)
    browser.send("programmes.hand_in", {"evidence": "Late."}, id=milestone.id, expect=409)
    words = {"title": "More", "due_on": days(30).date().isoformat(), "owner_id": ""}
    browser.send("programmes.plan_milestone", words, id=place.id, expect=409)
    assert (milestone.state, milestone.evidence) == (M.PLANNED, "")


DUE = date(2026, 3, 2)


@pytest.mark.parametrize(("day", "state"), [(9, M.PLANNED), (10, M.MISSED)])
def test_what_nobody_handed_in_is_missed_a_week_after_its_day(
    app, session, milestone, founder, at, day, state
):
    milestone.due_on = DUE
    session.commit()
    at(datetime(2026, 3, day, 6, tzinfo=UTC))
    for _ in range(2):
        with app.app_context():
            jobs.miss_milestones()
    assert milestone.state is state
    told = [(founder.email, "Missed: “First customer abroad”")] if state is M.MISSED else []
    assert mails(session) == told


@pytest.mark.parametrize("state", [ParticipationState.LEFT_EARLY, ParticipationState.GRADUATED])
def test_who_has_left_misses_nothing_more(app, session, milestone, place, at, state):
    milestone.due_on = DUE
    place.state, place.left_on = state, DUE
    session.commit()
    at(datetime(2026, 4, 1, 6, tzinfo=UTC))
    with app.app_context():
        jobs.miss_milestones()
        jobs.remind_of_milestones()
    assert milestone.state is M.PLANNED
    assert mails(session) == []


def test_the_desk_of_a_paused_company_asks_for_no_milestone(browser, milestone, place, founder):
    milestone.due_on = days(-3).date()
    browser.sign_in(founder)
    assert "Hand it in by" in browser.get("site.desk").text
    place.state = ParticipationState.PAUSED
    browser.sign_in(founder)
    assert "Hand it in by" not in browser.get("site.desk").text


def test_a_paused_company_misses_nothing_and_has_a_week_more_when_it_goes_on(
    app, browser, session, milestone, place, manager, at
):
    milestone.due_on, place.state = DUE, ParticipationState.PAUSED
    session.commit()
    for day in (datetime(2026, 3, 1, 6, tzinfo=UTC), datetime(2026, 4, 1, 6, tzinfo=UTC)):
        at(day)
        with app.app_context():
            jobs.miss_milestones()
            jobs.remind_of_milestones()
    assert (milestone.state, mails(session)) == (M.PLANNED, [])
    browser.sign_in(manager)
    browser.press("programmes.participation", "Go on", id=place.id)
    assert milestone.due_on == date(2026, 4, 8)


@pytest.mark.parametrize(
    ("now", "letters"),
    [
        (datetime(2026, 2, 22, 22, 30, tzinfo=UTC), 0),
        (datetime(2026, 2, 22, 23, 30, tzinfo=UTC), 1),
        (datetime(2026, 3, 2, 12, tzinfo=UTC), 1),
        (datetime(2026, 3, 2, 23, 30, tzinfo=UTC), 0),
    ],
)
def test_a_reminder_comes_once_in_the_week_before_the_day(
    app, session, make, milestone, place, company, founder, at, now, letters
):
    owner = make.colleague(company, "member", name="Jon Lie", email="jon@example.org")
    milestone.due_on, milestone.owner = DUE, owner
    milestone.created_at = datetime(2026, 1, 1, tzinfo=UTC)
    session.add(Reminder(subject_id=make.Milestone().id, rule=queries.NEAR, sent_at=now))
    session.commit()
    at(now)
    for _ in range(2):
        with app.app_context():
            jobs.remind_of_milestones()
    subject = "“First customer abroad” is due on 2 March 2026"
    assert mails(session) == [(founder.email, subject), (owner.email, subject)] * letters


def test_a_milestone_whose_day_moves_is_reminded_of_again(
    app, browser, session, milestone, founder, at
):
    milestone.due_on, milestone.created_at = days(3).date(), days(-60)
    browser.sign_in(founder)
    for moves_to in (4, 40):  # a day later, nobody needs a second letter
        with app.app_context():
            jobs.remind_of_milestones()
        assert len(mails(session)) == 1
        words = {"title": milestone.title, "due_on": days(moves_to).date().isoformat()}
        browser.fill("programmes.edit_milestone", words, id=milestone.id)
    at(days(35))
    with app.app_context():
        jobs.remind_of_milestones()
    assert len(mails(session)) == 2


def test_milestones_whose_day_comes_stand_on_the_companys_desk(
    browser, session, make, place, milestone, founder
):
    milestone.due_on = days(3).date()
    browser.sign_in(founder)
    page = browser.get("site.desk")
    assert page.select(f"a[href='/programmes/milestones/{milestone.id}']")


@pytest.mark.on_postgresql
def test_a_milestone_that_is_moved_while_the_job_runs_is_reminded_of_in_its_time(
    app, browser, session, milestone, founder, at
):
    milestone.due_on = days(2).date()
    milestone.created_at = days(-30)
    browser.sign_in(founder)
    later = {"due_on": days(30).date().isoformat()}
    move = partial(browser.fill, "programmes.edit_milestone", later, id=milestone.id)
    with app.app_context(), meanwhile(app, move, after=(queries, "milestones_to_remind")):
        jobs.remind_of_milestones()
    assert mails(session) == []
    at(days(28))
    with app.app_context():
        jobs.remind_of_milestones()
    assert [to for to, _subject in mails(session)] == [founder.email]


@pytest.mark.parametrize("part", ["title", "description"])
def test_a_reworded_milestone_is_read_before_it_is_handed_in(
    browser, another_browser, milestone, founder, manager, part
):
    form, id = "main form[method=post]", milestone.id
    browser.sign_in(founder)
    opened = filled_in(browser.get("programmes.hand_in", id=id).select_one(form))
    another_browser.sign_in(manager)
    another_browser.fill("programmes.edit_milestone", {part: "Three that pay"}, id=id)
    answers = opened | {"evidence": "Signed on Monday."}
    page = browser.send("programmes.hand_in", answers, id=id, expect=422)
    assert milestone.state == "planned"
    assert "Three that pay" in page.main.text
    browser.send("programmes.hand_in", filled_in(page.select_one(form)), id=id)
    assert (milestone.state, milestone.evidence) == ("submitted", "Signed on Monday.")


def test_what_was_handed_in_anew_is_read_before_it_is_judged(
    browser, another_browser, make, place, founder, team, colleague
):
    milestone = make.Milestone(participation=place, state="submitted", evidence="They said yes.")
    id, judge = milestone.id, "programmes.judge_milestone"
    more = {"verdict": "more", "note": "Show us the contract."}
    browser.sign_in(team)
    opened = filled_in(browser.get(judge, id=id).main.form)
    another_browser.sign_in(colleague)
    another_browser.fill(judge, more, id=id)
    another_browser.sign_in(founder)
    another_browser.fill("programmes.hand_in", {"evidence": "The signed contract."}, id=id)
    page = browser.send(judge, opened | more, id=id, expect=422)
    incomplete = browser.send(judge, opened, id=id, expect=422)
    browser.send(judge, filled_in(incomplete.main.form) | more, id=id, expect=422)
    assert milestone.state is MilestoneState.SUBMITTED
    assert "The signed contract." in page.text
    browser.send(judge, filled_in(page.main.form) | {"verdict": "achieved", "note": ""}, id=id)
    assert milestone.state is MilestoneState.ACHIEVED


@pytest.mark.both_databases
@pytest.mark.parametrize(
    ("state", "ends_as"),
    [(ParticipationState.ACTIVE, M.MISSED), (ParticipationState.PAUSED, M.DROPPED)],
)
def test_what_is_overdue_at_the_end_of_a_cohort_is_missed_without_the_worker(
    browser, session, make, milestone, place, manager, state, ends_as
):
    milestone.due_on, place.state = days(-10).date(), state
    in_its_week = make.Milestone(participation=place, due_on=days(-3).date())
    browser.sign_in(manager)
    answers = {"reason": "It is over.", f"company_{place.id.hex}": "finishes"}
    browser.fill("programmes.end_cohort", answers, id=place.cohort_id, move="complete")
    assert (milestone.state, in_its_week.state) == (ends_as, M.DROPPED)
    assert [subject for _to, subject in mails(session) if "Missed" in subject] == []
    browser.sign_in(make.staff("programmes"))
    browser.fill("programmes.reopen_cohort", {"reason": "Too early."}, id=place.cohort_id)
    assert (milestone.state is M.MISSED, in_its_week.state) == (ends_as is M.MISSED, M.PLANNED)


@pytest.mark.parametrize("state", ["active", "paused"])
def test_staff_read_that_what_is_overdue_ends_as_missed(browser, milestone, place, manager, state):
    milestone.due_on, place.state = days(-10).date(), state
    browser.sign_in(manager)
    for page in (
        browser.get("programmes.end_cohort", id=place.cohort_id, move="complete"),
        browser.get("programmes.finish_participation", id=place.id),
    ):
        assert ("count as missed" in page.text) is (state == "active")


@pytest.mark.parametrize("page", ["plan_milestone", "name_responsible"])
@pytest.mark.parametrize("is_staff", [True, False])
def test_namesakes_differ_by_what_the_reader_may_see(browser, make, team, page, is_staff):
    place = make.Participation()
    one = make.colleague(place.organisation, "representative")
    other = make.colleague(place.organisation, "member")
    one.name = other.name = "Kari Nes"
    browser.sign_in(team if is_staff else other)
    options = browser.get(f"programmes.{page}", id=place.id).select("option")
    names = {option.text for option in options if "Kari Nes" in option.text}
    assert len(names) == 2
    assert (f"Kari Nes, {one.email}" in names) is is_staff


def test_only_the_milestone_that_came_back_has_a_week_more(app, browser, make, place, manager):
    edited, reopened = (
        make.Milestone(participation=place, title=title) for title in ("Pitch", "Patent")
    )
    reopened.state = M.MISSED
    browser.sign_in(manager)
    browser.fill("programmes.edit_milestone", {"title": "A pitch"}, id=edited.id)
    edited.due_on = days(-9).date()
    browser.send("programmes.move_milestone", id=reopened.id, move="reopen")
    with app.app_context():
        jobs.miss_milestones()
    assert edited.state is M.MISSED


def test_a_milestone_that_was_dropped_can_be_planned_again(browser, session, place, manager):
    words = {"title": "Pitch", "due_on": str(days(70).date())}
    browser.sign_in(manager)
    for _time in range(2):
        browser.fill("programmes.plan_milestone", words, id=place.id)
        id = session.scalar(select(Milestone.id).filter_by(state=M.PLANNED))
        browser.fill("programmes.drop_milestone", {"reason": "Not yet."}, id=id)
    assert session.query(Milestone).count() == 2
