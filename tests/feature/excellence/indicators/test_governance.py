"""What the label asks about bodies and the strategy, worked out by hand from a few rows."""

from datetime import UTC, date, datetime, timedelta

import pytest

from portal.excellence.indicators.presentation import write_table
from portal.models import BallotState, BodyKind, BodyMeetingState, OrganisationKind
from tests.feature.excellence.indicators.conftest import NOW

TODAY = NOW.date()
TOOK_PLACE = (BodyMeetingState.HELD, BodyMeetingState.MINUTED, BodyMeetingState.APPROVED)

pytestmark = pytest.mark.both_databases


def held(make, body, days, state=BodyMeetingState.HELD):
    return make.BodyMeeting(body=body, starts_at=NOW - timedelta(days=days), state=state)


def test_a_body_decides_with_a_mandate_a_vote_and_a_meeting(read, make):
    board = make.Body(name_en="Board")
    assert read("deciding_bodies") == (0, [])
    board.mandate_en = "It leads the cluster."
    make.BodySeat(body=board)
    held(make, board, 400)
    assert read("deciding_bodies") == (0, [])
    held(make, board, 30)
    assert read("deciding_bodies") == (1, ["Board"])
    board.mandate_en = board.mandate_nb = ""
    assert read("deciding_bodies") == (0, [])
    board.mandate_nb = "Det leder klyngen."
    assert read("deciding_bodies") == (1, ["Board"])
    board.dissolved_on = TODAY
    assert read("deciding_bodies") == (0, [])


def test_a_board_decides_in_writing_too(read, make):
    board = make.Body(name_en="Board", mandate_en="It leads the cluster.")
    make.BodySeat(body=board)
    for days, reading in ((400, (0, [])), (30, (1, ["Board"]))):
        resolution = make.Resolution(body=board, decided_on=TODAY - timedelta(days=days))
        make.WrittenProcedure(body=board, state="decided", resolution=resolution)
        assert read("deciding_bodies") == reading


def test_members_decide_in_the_assembly_without_seats_by_meeting_or_voting(read, make, member):
    assembly = make.Body(
        kind=BodyKind.ASSEMBLY, name_en="Assembly", mandate_en="It elects the board."
    )
    held(make, assembly, 30)
    assert read("deciding_bodies") == (0, [])
    member("Nordlys")
    assert read("deciding_bodies") == (1, ["Assembly"])
    voting = make.Body(kind=BodyKind.ASSEMBLY, name_en="By vote", mandate_en="It votes from afar.")
    assert read("deciding_bodies") == (1, ["Assembly"])
    days = {"opens_at": NOW - timedelta(days=9), "closes_at": NOW - timedelta(days=2)}
    make.Ballot(body=voting, state=BallotState.CERTIFIED, certified_at=NOW, **days)
    assert read("deciding_bodies") == (1, ["Assembly", "By vote"])


def test_a_working_group_met_twice_in_a_year(read, make):
    group = make.Body(kind=BodyKind.WORKING_GROUP, name_en="Streaming")
    held(make, group, 30)
    held(make, group, 366)
    for state in (BodyMeetingState.CALLED, BodyMeetingState.CANCELLED):
        held(make, group, 45, state)
    make.Body(kind=BodyKind.BOARD)
    assert read("working_groups", "missing") == (0, ["Streaming"])
    second = held(make, group, 60)
    for state in TOOK_PLACE:
        second.state = state
        assert read("working_groups") == (1, ["Streaming"])


@pytest.fixture
def strategy(make):
    decided = make.Resolution(decided_on=date(2026, 2, 1))
    return make.Strategy(first_year=2026, last_year=2028, resolution=decided)


def test_a_strategy_covers_this_year_and_has_aims(read, make, strategy):
    assert read("written_strategy") == (0, [])
    make.StrategyAim(strategy=strategy, title_en="Export")
    assert read("written_strategy") == (1, ["Export"])
    strategy.first_year = 2027
    assert read("written_strategy") == (0, [])


def test_a_strategy_that_was_recorded_by_mistake_counts_nowhere(read, make, strategy):
    action = make.StrategyAction(aim=make.StrategyAim(strategy=strategy), due_on=TODAY)
    make.StrategyReading(action_id=action.id, read_on=TODAY)
    asked = ("written_strategy", "action_plan", "monitored_targets")
    assert [read(key)[0] for key in asked] == [1, 1, 1]
    strategy.state, strategy.mistake = "mistaken", "It was the other draft."
    assert [read(key)[0] for key in asked] == [0, 0, 0]


def test_a_strategy_for_later_years_does_not_end_the_one_of_today(read, make, strategy):
    aim = make.StrategyAim(strategy=strategy, title_en="Export")
    met = make.StrategyAction(aim=aim, title_en="A fair", due_on=TODAY)
    make.StrategyReading(action_id=met.id, value=61_00, read_on=TODAY)
    strategy.state = "replaced"
    decided = make.Resolution(decided_on=TODAY)
    later = make.Strategy(first_year=2027, last_year=2029, resolution=decided)
    make.StrategyAim(strategy=later, title_en="Talent")
    assert read("written_strategy") == (1, ["Export"])
    assert read("action_plan") == (1, ["A fair"])
    assert read("targets_met") == (100, ["A fair"])


def test_a_plan_has_actions_with_a_day(read, make, strategy):
    aim = make.StrategyAim(strategy=strategy)
    action = make.StrategyAction(aim=aim, title_en="A fair")
    assert read("action_plan") == (0, [])
    action.due_on = date(2026, 9, 1)
    assert read("action_plan") == (1, ["A fair"])


def test_figures_are_monitored_and_targets_met_by_what_was_read(read, make, strategy):
    aim = make.StrategyAim(strategy=strategy)
    words = {"aim": aim, "start": 20_00, "target": 60_00, "due_on": TODAY}
    fair, fewer = (make.StrategyAction(title_en=name, **words) for name in ("Fair", "Fewer"))
    fewer.start, fewer.target = 60_00, 20_00
    make.StrategyAction(title_en="Next year", **(words | {"due_on": date(2027, 1, 1)}))
    make.StrategyAction(title_en="No figure", **(words | {"start": None, "target": None}))
    make.StrategyReading(action_id=fair.id, value=None, note="No news.", read_on=TODAY)
    assert read("monitored_targets", "missing") == (0, ["Fair", "Fewer", "Next year"])
    assert read("targets_met") == (0, [])
    make.StrategyReading(action_id=fair.id, value=61_00, read_on=TODAY)
    make.StrategyReading(action_id=fair.id, read_on=date(2025, 1, 1))  # entered afterwards
    assert read("monitored_targets") == (1, ["Fair"])
    assert read("targets_met") == (50, ["Fair"])
    make.StrategyReading(action_id=fewer.id, value=20_00, read_on=TODAY)
    assert read("targets_met") == (100, ["Fair", "Fewer"])


def test_a_review_is_of_this_year_or_the_last(read, make, strategy):
    assert read("strategy_review") == (0, [])
    review = make.StrategyReview(created_at=NOW, strategy=strategy, year=2024)
    assert read("strategy_review") == (0, ["2024"])
    review.year = 2025
    assert read("strategy_review") == (1, ["2025"])
    strategy.resolution = make.Resolution(decided_on=date(2023, 5, 11))
    assert read("strategy_review", "missing") == (
        1,
        ["The strategy was not adopted anew in three years"],
    )


def test_the_review_of_the_last_year_has_until_april(read, make, at, strategy):
    make.StrategyReview(created_at=NOW, strategy=strategy, year=2025)
    at(datetime(2027, 3, 31, 10, tzinfo=UTC))
    assert read("strategy_review")[0] == 1
    at(datetime(2027, 4, 1, 10, tzinfo=UTC))
    assert read("strategy_review")[0] == 0


def test_a_consultation_that_is_open_is_not_listed_as_closed(app):
    listed = {"counted": [["How are we?", "", "", "2040-01-04", 3]]}
    with app.test_request_context():
        assert write_table(listed, "strategy_process")[0] == ("What", "Last day", "Answers")


def test_members_were_heard_and_said_how_satisfied_they_are(read, reading, make, at):
    days = {"opens_on": date(2026, 3, 1), "closes_on": date(2026, 3, 31)}
    asked = make.Consultation(title_en="How are we?", **days)
    question = make.ConsultationQuestion(consultation=asked, kind="rating", satisfaction=True)
    assert read("strategy_process") == (0, [])
    assert read("satisfaction_answers", "missing") == (None, [])
    one, _other = (make.ConsultationResponse(consultation=asked) for _ in range(2))
    one.sent_at = NOW
    make.ConsultationAnswer(response=one, question=question, number=4, text="")
    assert read("strategy_process") == (0, [])  # how satisfied they are is no strategy
    make.ConsultationQuestion(consultation=asked)
    assert read("strategy_process", "missing") == (
        0,
        ["There is no strategy yet, nor a draft of one"],
    )
    make.Strategy(state="mistaken", mistake="Never adopted.")  # its draft was thrown away
    assert read("strategy_process")[0] == 0
    make.Strategy(state="draft", resolution=None)
    assert read("strategy_process") == (1, ["How are we?"])
    assert reading("strategy_process").numbers == {"consultations": 1, "voices": 1}
    asked.asks_members = False
    assert read("strategy_process") == (0, [])
    asked.asks_members = True
    assert read("satisfaction_answers") == (50, ["2026"])
    at(datetime(2027, 6, 30, 10, tzinfo=UTC))  # the next one may come some weeks later in its year
    assert read("satisfaction_answers") == (50, ["2026"])
    at(datetime(2027, 7, 2, 10, tzinfo=UTC))
    assert read("satisfaction_answers") == (None, ["2026"])
    too_old = ["The members were last asked over 15 months ago"]
    assert read("satisfaction_answers", "missing") == (None, too_old)
    at(datetime(2029, 3, 30, 10, tzinfo=UTC))
    assert read("strategy_process")[0] == 1
    at(datetime(2029, 3, 31, 10, tzinfo=UTC))
    assert read("strategy_process") == (0, [])


def test_satisfaction_is_that_of_the_last_consultation_that_is_over(read, make, at):
    for closes_on, sent_at in ((date(2025, 5, 11), None), (TODAY, NOW)):
        asked = make.Consultation(opens_on=closes_on - timedelta(days=9), closes_on=closes_on)
        question = make.ConsultationQuestion(consultation=asked, kind="rating", satisfaction=True)
        response = make.ConsultationResponse(consultation=asked, sent_at=sent_at)
        make.ConsultationAnswer(response=response, question=question, number=4, text="")
    assert read("satisfaction_answers") == (0, ["2025"])
    at(NOW + timedelta(days=1))
    assert read("satisfaction_answers") == (100, ["2026", "2025"])


def test_a_strategy_its_plan_and_its_figures_are_of_today(read, make, at, strategy):
    action = make.StrategyAction(aim__strategy=strategy, due_on=TODAY)
    make.StrategyReading(action_id=action.id, read_on=TODAY)
    asked = ("action_plan", "monitored_targets", "written_strategy")
    for day, values in (
        ((2026, 12, 31), [1, 1, 1]),
        ((2027, 1, 1), [0, 1, 1]),
        ((2027, 5, 10), [0, 1, 1]),
        ((2027, 5, 11), [0, 0, 1]),
        ((2029, 1, 1), [0, 0, 0]),
    ):
        at(datetime(*day, 10, tzinfo=UTC))
        assert [read(key)[0] for key in asked] == values


def test_members_work_together_in_initiatives_and_groups(read, make, member):
    nordlys, fjord = member("Nordlys"), member("Fjord")
    member("Alone")
    partner = make.InitiativePartner(created_at=NOW, organisation=nordlys)
    assert read("members_cooperating") == (33.33, ["Nordlys"])
    person = make.Person()
    make.Affiliation(person=person, organisation=fjord)
    group = make.Body(kind=BodyKind.WORKING_GROUP)
    seat = make.BodySeat(body=group, person=person, organisation=fjord)
    held(make, group, 366)
    assert read("members_cooperating") == (33.33, ["Nordlys"])
    held(make, group, 30)
    assert read("members_cooperating") == (66.67, ["Fjord", "Nordlys"])
    partner.left_on = TODAY
    assert read("members_cooperating") == (33.33, ["Fjord"])
    seat.ends_at = NOW
    assert read("members_cooperating") == (0, [])


def test_partners_in_innovation_are_no_companies_of_ours(read, make):
    centre = make.Initiative()
    make.InitiativePartner(created_at=NOW, initiative=centre)
    by_name = {"created_at": NOW, "organisation": None}
    make.InitiativePartner(initiative=centre, name="Left", left_on=TODAY, **by_name)
    make.InitiativePartner(initiative__state="ended", name="Of old", **by_name)
    assert read("innovation_partners") == (0, [])
    college = make.Organisation(display_name="College", kind=OrganisationKind.RESEARCH)
    make.InitiativePartner(created_at=NOW, initiative=centre, organisation=college)
    make.InitiativePartner(
        created_at=NOW, initiative=centre, organisation=None, name="Berlin Cluster"
    )
    assert read("innovation_partners") == (2, ["Berlin Cluster", "College"])
    for name in ("berlin  cluster", "COLLEGE", "test cluster"):  # the last is our own
        make.InitiativePartner(created_at=NOW, initiative=centre, organisation=None, name=name)
    assert read("innovation_partners") == (2, ["Berlin Cluster", "College"])
    for kind in (OrganisationKind.PUBLIC, OrganisationKind.ASSOCIATION, OrganisationKind.FINANCE):
        make.InitiativePartner(created_at=NOW, initiative=centre, organisation__kind=kind)
    assert read("innovation_partners")[0] == 4


def test_the_targets_of_the_former_strategy_count_until_the_new_one_has_one_due(read, make):
    year = TODAY.year
    former = make.Strategy(
        first_year=year - 4, last_year=year - 1, state="replaced",
        resolution=make.Resolution(decided_on=date(year - 5, 12, 1)),
    )  # fmt: skip
    ended = date(year - 1, 12, 31)
    met = make.StrategyAction(aim__strategy=former, title_en="A fair", due_on=ended)
    make.StrategyReading(action_id=met.id, value=61_00, read_on=ended)
    make.StrategyAction(aim=met.aim, due_on=date(year, 1, 1))  # replaced before its day
    new = make.Strategy(first_year=year, last_year=year + 3, resolution__decided_on=ended)
    coming = make.StrategyAction(aim__strategy=new, due_on=TODAY + timedelta(days=1))
    assert read("targets_met") == (100, ["A fair"])
    coming.due_on = TODAY
    assert read("targets_met") == (0, [])


@pytest.mark.both_databases
def test_the_next_strategys_figures_do_not_undo_a_target_that_was_met(browser, make, read):
    adopted = make.Resolution(decided_on=date(2021, 12, 1))
    former = make.Strategy(first_year=2022, last_year=2025, state="replaced", resolution=adopted)
    action = make.StrategyAction(aim__strategy=former, target=60_00, due_on=date(2025, 12, 31))
    current = make.Strategy(first_year=2026, resolution__decided_on=date(2025, 12, 1))
    make.StrategyAction(aim__strategy=current, first_id=action.id, due_on=date(2029, 12, 31))
    for value, day in ((61_00, date(2026, 1, 31)), (25_00, date(2026, 2, 1))):
        make.StrategyReading(action_id=action.id, value=value, read_on=day)
    assert read("targets_met")[0] == 100
    browser.sign_in(make.staff("membership"))
    for strategy, figure in ((former, "61"), (current, "25")):
        assert (
            figure in browser.get("governance.strategy_version", id=strategy.id).main.text.split()
        )


def test_a_late_last_figure_counts_where_the_action_does_not_go_on(make, read):
    adopted = make.Resolution(decided_on=date(2021, 12, 1))
    former = make.Strategy(first_year=2022, last_year=2025, state="replaced", resolution=adopted)
    action = make.StrategyAction(aim__strategy=former, target=60_00, due_on=date(2025, 12, 31))
    make.Strategy(first_year=2026, resolution__decided_on=date(2025, 12, 1))
    make.StrategyReading(action_id=action.id, value=61_00, read_on=date(2026, 5, 1))
    assert read("targets_met")[0] == 100


def test_a_board_in_which_nobody_has_a_vote_decides_nothing(read, make):
    board = make.Body(name_en="Board", mandate_en="It leads the cluster.")
    held(make, board, 30)
    observer = make.BodySeat(body=board, votes=False)
    make.BodySeat(body=board, ends_at=NOW - timedelta(days=9))
    make.BodySeat(body__kind=BodyKind.WORKING_GROUP)
    assert read("deciding_bodies", "missing") == (0, ["Board"])
    observer.votes = True
    assert read("deciding_bodies") == (1, ["Board"])


def test_an_assembly_has_voted_only_once_the_result_is_certified(read, make, member):
    member("Nordlys")
    assembly = make.Body(kind=BodyKind.ASSEMBLY, name_en="Assembly", mandate_en="It elects.")
    days = {"opens_at": NOW - timedelta(days=9), "closes_at": NOW - timedelta(days=2)}
    make.Ballot(body=assembly, state=BallotState.CANCELLED, **days)
    ballot = make.Ballot(body=assembly, state=BallotState.CLOSED, **days)
    assert read("deciding_bodies") == (0, [])
    ballot.state, ballot.certified_at = BallotState.CERTIFIED, NOW
    assert read("deciding_bodies") == (1, ["Assembly"])


def test_a_strategy_is_in_force_to_the_end_of_its_last_year(read, make, at, strategy):
    make.StrategyAim(strategy=strategy, title_en="Export")
    at(datetime(strategy.last_year, 12, 31, 10, tzinfo=UTC))
    assert read("written_strategy") == (1, ["Export"])


def test_a_cancelled_meeting_makes_no_members_work_together(read, make, member):
    fjord, group = member("Fjord"), make.Body(kind=BodyKind.COMMITTEE)
    make.BodySeat(body=group, person=make.colleague(fjord), organisation=fjord)
    meeting = held(make, group, 30)
    for state in TOOK_PLACE:
        meeting.state = state
        assert read("members_cooperating") == (100, ["Fjord"])
    meeting.state = BodyMeetingState.CANCELLED
    assert read("members_cooperating") == (0, [])


def test_an_old_vote_and_what_another_body_resolved_show_no_life(read, make):
    board = make.Body(name_en="Board", mandate_en="It leads the cluster.")
    make.BodySeat(body=board)
    old = {"opens_at": NOW - timedelta(days=409), "closes_at": NOW - timedelta(days=400)}
    make.Ballot(body=board, state=BallotState.CERTIFIED, certified_at=old["closes_at"], **old)
    group = make.Body(kind=BodyKind.WORKING_GROUP)
    for _each in range(2):
        resolution = make.Resolution(body=group, decided_on=TODAY)
        make.WrittenProcedure(body=group, state="decided", resolution=resolution)
    lately = {"opens_at": NOW - timedelta(days=9), "closes_at": NOW, "certified_at": NOW}
    make.Ballot(body=make.Body(kind=BodyKind.ASSEMBLY), state=BallotState.CERTIFIED, **lately)
    assert read("deciding_bodies") == read("working_groups") == (0, [])


def test_a_seat_on_the_board_is_no_cooperation(read, make, member):
    fjord, board = member("Fjord"), make.Body(kind=BodyKind.BOARD)
    make.BodySeat(body=board, person=make.colleague(fjord), organisation=fjord)
    held(make, board, 30)
    assert read("members_cooperating") == (0, [])


@pytest.mark.parametrize(("in_time", "later", "share"), [(60_00, 55_00, 100), (59_99, 55_00, 0)])
def test_a_target_that_was_met_on_its_day_stays_met(make, read, in_time, later, share):
    plan = make.Strategy(first_year=2024, last_year=2027, resolution__decided_on=date(2024, 1, 5))
    due = date(2024, 12, 31)
    action = make.StrategyAction(aim__strategy=plan, start=20_00, target=60_00, due_on=due)
    make.StrategyReading(action_id=action.id, value=in_time, read_on=due)
    make.StrategyReading(action_id=action.id, value=None, note="No news.", read_on=due)
    make.StrategyReading(action_id=action.id, value=30_00, read_on=date(2024, 6, 1))
    assert read("targets_met")[0] == share
    make.StrategyReading(action_id=action.id, value=later, read_on=date(2026, 4, 1))
    assert read("targets_met")[0] == share


def test_an_earlier_day_knows_nothing_of_what_was_decided_since(read, make, at, strategy):
    board = make.BodySeat(body__name_en="Board", body__mandate_en="It leads.").body
    resolution = make.Resolution(body=board, decided_on=TODAY)
    make.WrittenProcedure(body=board, state="decided", resolution=resolution)
    assembly = make.Body(kind=BodyKind.ASSEMBLY, name_en="Assembly", mandate_en="It elects.")
    make.MembershipPeriod()
    days = {"opens_at": NOW - timedelta(days=9), "closes_at": NOW, "certified_at": NOW}
    make.Ballot(body=assembly, state=BallotState.CERTIFIED, **days)
    action = make.StrategyAction(aim__strategy=strategy, due_on=TODAY)
    make.StrategyReading(action_id=action.id, read_on=TODAY)
    make.StrategyReview(created_at=NOW, strategy=strategy, year=2025)
    asked = ("written_strategy", "deciding_bodies", "monitored_targets", "strategy_review")
    for ago, values in ((0, [1, 1, 1, 1]), (1, [1, 0, 0, 0]), (100, [0, 0, 0, 0])):
        at(NOW - timedelta(days=ago))
        assert [read(key)[0] for key in asked] == values


@pytest.mark.parametrize(
    ("first_year", "decided_on", "state", "goes_on"),
    [
        (2022, date(2023, 3, 1), "adopted", True),  # an amendment
        (2026, date(2026, 5, 1), "adopted", True),  # adopted on the day of the figure
        (2026, date(2025, 12, 1), "mistaken", True),
        (2026, date(2025, 12, 1), "adopted", False),
    ],
)
def test_a_late_figure_is_a_versions_own_until_a_later_one_takes_the_action_over(
    browser, make, first_year, decided_on, state, goes_on
):
    adopted = make.Resolution(decided_on=date(2021, 12, 1))
    former = make.Strategy(first_year=2022, last_year=2025, state="replaced", resolution=adopted)
    action = make.StrategyAction(aim__strategy=former)
    later = make.Strategy(
        first_year=first_year, resolution__decided_on=decided_on, state=state,
        mistake="The other draft." if state == "mistaken" else "",
    )  # fmt: skip
    make.StrategyAction(aim__strategy=later, first_id=action.id if goes_on else None)
    make.StrategyReading(action_id=action.id, value=61_00, read_on=date(2026, 5, 1))
    browser.sign_in(make.staff("membership"))
    assert "61" in browser.get("governance.strategy_version", id=former.id).main.text.split()
