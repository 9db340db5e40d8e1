"""A company tells its figures by the link in its letter, without signing in."""

import re
from datetime import UTC, date, datetime

import pytest
from sqlalchemy import select

from portal.members.privacy.retention import batches
from portal.members.privacy.retention.rules import BY_KEY
from portal.models import (
    Application,
    ApplicationState,
    CompanyFate,
    FigureMoment,
    FigureRequest,
    FigureRequestState,
    OutgoingMail,
    ParticipationState,
    StaffGrant,
)
from portal.platform.database import transaction
from tests.feature.programmes.figures.request_steps import accounts, figure_values, newest_link
from tests.feature.programmes.records import actions, mails

STATES = FigureRequestState


@pytest.mark.both_databases
def test_the_worker_asks_once_when_the_day_comes(session, figure_request, run_jobs, founder):
    run_jobs()
    [request] = session.scalars(select(FigureRequest)).all()
    assert (request.moment, request.as_of) == (FigureMoment.START, date(2026, 3, 2))
    assert [each.key for each in request.figures] == ["employees", "turnover", "grants_raised"]
    assert mails(session) == [(founder.email, "Nordlys Graphics on 2 March 2026: a few figures")]
    told_nothing_yet = session.scalar(select(OutgoingMail.text))
    assert "it takes two minutes" in told_nothing_yet
    assert "If all is as last time" not in told_nothing_yet


@pytest.mark.both_databases
def test_opening_the_link_changes_nothing_and_blank_is_not_zero(
    browser, session, figure_request, link
):
    version = figure_request.version
    page = browser.get("figures.answer", token=link)
    assert "empty is not 0" in page.text
    assert browser.response.headers["Cache-Control"] == "no-store"
    session.refresh(figure_request)
    assert (figure_request.state, figure_request.version, figure_values(session)) == (
        STATES.OPEN,
        version,
        [],
    )
    browser.fill("figures.answer", {"figure_employees": "3", "figure_grants_raised": "0"},
                 token=link)  # fmt: skip
    assert figure_values(session) == [
        ("employees", 1, 300, "company"), ("grants_raised", 1, 0, "company"),
    ]  # fmt: skip
    assert figure_request.state is STATES.ANSWERED
    assert "Your figures are in" in browser.get("figures.answer", token=link).text


def test_nothing_at_all_and_nonsense_are_explained(browser, session, link):
    page = browser.fill("figures.answer", token=link, expect=422)
    assert "Write at least one figure" in page.text
    page = browser.fill("figures.answer", {"figure_employees": "many"}, token=link, expect=422)
    assert page.select_one("#figure_employees")["value"] == "many"
    assert "You wrote “many”" in page.text
    assert figure_values(session) == []


def test_five_unchanged_figures_are_two_taps(browser, session, later, link, run_jobs):
    answers = {
        "figure_employees": "3",
        "figure_turnover": "1,2 mill",
        "figure_grants_raised": "5000",
    }
    browser.fill("figures.answer", answers, token=link)
    later(2026, 8, 31)
    run_jobs()
    newer = newest_link(session)
    page = browser.get("figures.answer", token=newer)
    assert "NOK 1,200,000 on 2 March 2026" in page.text
    assert page.find("button", string="Same as before")
    page = browser.fill("figures.answer", {"same": "1"}, token=newer, expect=200)
    assert page.select_one("#figure_turnover")["value"] == "1,200,000"
    assert page.select_one("#figure_grants_raised")["value"] == "0"
    assert "that is 0. Is it right?" in page.text
    browser.send(
        "figures.answer",
        {box["name"]: box.get("value", "") for box in page.select("main form input[name]")}
        | {"fate": "trading"},
        token=newer,
    )
    assert figure_values(session)[3:] == [
        ("employees", 1, 300, "company"), ("turnover", 1, 120_000_000, "company"),
        ("grants_raised", 1, 0, "company"),
    ]  # fmt: skip


def test_a_slip_of_the_thousands_is_asked_about_and_never_refused(
    browser, session, later, link, run_jobs
):
    browser.fill("figures.answer", {"figure_turnover": "1 200 000"}, token=link)
    for day, means, kept in (((2026, 8, 31), True, 1_200_000), ((2027, 8, 31), False, 1_200)):
        later(*day)
        run_jobs()
        newer = newest_link(session)
        page = browser.fill("figures.answer", {"figure_turnover": "1200"}, token=newer, expect=422)
        assert "Did you mean NOK 1,200,000?" in page.text
        again = {
            "figure_turnover": "1200", "fate": "trading",
            "figure_turnover_asked": page.select_one("[name=figure_turnover_asked]")["value"],
            "edited_version": page.select_one("[name=edited_version]")["value"],
        }  # fmt: skip
        browser.send(
            "figures.answer", again | ({"figure_turnover_meant": "yes"} if means else {}),
            token=newer,
        )  # fmt: skip
        assert figure_values(session)[-1][2] == kept * 100


def test_without_an_answer_from_before_the_register_tells_a_slip(
    browser, session, company, link, figure_request, team
):
    told_at = datetime(2026, 3, 1, tzinfo=UTC)
    session.add(accounts(company, told_at, turnover=155_495_000))
    page = browser.fill("figures.answer", {"figure_turnover": "155 500"}, token=link, expect=422)
    assert "Did you mean NOK 155,500,000? The register says NOK 155,495,000." in page.text
    browser.sign_in(team)
    page = browser.get("programmes.figure_request", id=figure_request.id)
    assert "The register says NOK 155,495,000 (Regnskapsregisteret 2025)." in page.text


def test_people_are_counted_whole(browser, session, link):
    page = browser.fill("figures.answer", {"figure_employees": "12,5"}, token=link, expect=422)
    assert "Did you mean 12 or 13?" in page.select_one("#figure_employees-error").text
    assert page.select_one("#figure_employees")["value"] == "12,5"


def test_the_same_as_before_leaves_empty_what_nobody_answered(
    browser, session, later, link, run_jobs
):
    browser.fill("figures.answer", {"figure_employees": "3"}, token=link)
    later(2026, 8, 31)
    run_jobs()
    page = browser.fill("figures.answer", {"same": "1"}, token=newest_link(session), expect=200)
    assert not page.select_one("#figure_grants_raised").get("value")
    assert "What you did not answer then is empty" in page.text
    assert "that is 0" not in page.text


@pytest.mark.both_databases
def test_sent_twice_it_is_told_once_and_a_colleague_does_not_overwrite_it(
    browser, session, figure_request, link
):
    page = browser.get("figures.answer", token=link)
    version = page.select_one("[name=edited_version]")["value"]
    answers = {"figure_employees": "3", "fate": "trading", "edited_version": version}
    browser.send("figures.answer", answers, token=link)
    browser.send("figures.answer", answers, token=link)
    assert len(figure_values(session)) == 1
    other = answers | {"figure_employees": "4"}
    page = browser.send("figures.answer", other, token=link, expect=409)
    assert page.select_one(".theirs p").text.strip() == "3"
    assert figure_values(session) == [("employees", 1, 300, "company")]


def test_somebody_elses_link_opens_nothing(browser, session, make, place, link, cohort, run_jobs):
    browser.get("figures.answer", token=link[:-3] + "abc", expect=404)
    browser.get("figures.answer", token="guessed", expect=404)
    other = make.Participation(cohort=cohort, joined_on=date(2026, 3, 1))
    make.colleague(other.organisation, "administrator")
    run_jobs()
    key, signature = newest_link(session).split(".", 1)
    browser.get("figures.answer", token=f"{link.split('.')[0]}.{signature}", expect=404)
    assert key != link.split(".")[0]


def test_a_colleague_takes_over_and_gets_the_link(browser, session, figure_request, link):
    page = browser.fill("figures.hand_over", {"email": "nobody"}, token=link, expect=422)
    assert page.select_one("#email-error")
    browser.fill("figures.hand_over", {"email": "Regnskap@Nordlys.example"}, token=link)
    assert mails(session)[-1][0] == "regnskap@nordlys.example"
    theirs = newest_link(session)
    browser.fill("figures.hand_over", {"email": "per@nordlys.example"}, token=theirs)
    assert "We have sent the link to per@nordlys.example" in browser.get(
        "figures.answer", token=theirs
    ).text  # fmt: skip
    browser.get("figures.answer", token=link)
    browser.fill("figures.answer", {"figure_employees": "3"}, token=newest_link(session))
    assert figure_request.state is STATES.ANSWERED


def test_an_old_link_says_who_is_asked_now_and_opens_for_colleagues_who_sign_in(
    browser, session, make, figure_request, link, founder, company
):
    other = make.colleague(company, "administrator")
    figure_request.contact = other
    session.commit()
    page = browser.get("figures.answer", token=link, expect=404)
    assert f"{other.name} is asked for these figures now" in page.text
    page = browser.get("figures.answer", token=link[:-3] + "abc", expect=404)
    assert "This link is no longer in use" in page.text
    assert other.name not in page.text
    browser.sign_in(founder)
    browser.fill("figures.answer", {"figure_employees": "3"}, token=link)
    assert figure_request.state is STATES.ANSWERED


@pytest.mark.both_databases
def test_reminders_end_with_the_answer(browser, session, later, run_jobs, link, founder):
    later(2026, 3, 16)
    run_jobs()
    run_jobs()
    assert [subject for _address, subject in mails(session)][1:] == [
        "We still miss the figures of Nordlys Graphics"
    ]
    browser.fill("figures.answer", {"figure_employees": "3"}, token=link)
    later(2026, 3, 24)
    run_jobs()
    assert len(mails(session)) == 2


def test_after_the_last_reminder_the_manager_calls(
    browser, session, later, run_jobs, figure_request, team, colleague
):
    for day in (17, 23, 24, 29, 31):
        later(2026, 3, day)
        run_jobs()
    assert len(mails(session)) == 3
    browser.sign_in(team)
    assert "Nordlys Graphics owes figures" in browser.get("site.desk").text
    browser.sign_in(colleague)
    assert "owes figures" not in browser.get("site.desk").text


def test_the_manager_is_asked_to_call_a_company_that_has_left(
    session, later, run_jobs, figure_request
):
    later(2026, 3, 17)
    run_jobs()
    figure_request.participation.left_on = date(2026, 3, 18)
    figure_request.participation.state = ParticipationState.GRADUATED
    session.commit()
    for day in (24, 31, 31):
        later(2026, 3, day)
        run_jobs()
    assert mails(session)[-1][1] == "Call Nordlys Graphics about its figures"
    assert sum(subject.startswith("Call") for _address, subject in mails(session)) == 1


def test_a_company_that_owes_much_is_called_once_and_has_one_line_on_its_desk(
    browser, session, make, later, run_jobs, figure_request, founder
):
    place = figure_request.participation
    place.left_on, place.state = date(2026, 3, 4), ParticipationState.GRADUATED
    figure_request.moment, figure_request.due_on = FigureMoment.DURING, date(2026, 3, 4)
    newer = {"as_of": date(2026, 3, 4), "due_on": date(2026, 3, 5)}
    make.FigureRequest(participation=place, moment=FigureMoment.END, **newer)
    later(2026, 3, 14)
    run_jobs()
    assert sum(subject.startswith("Call") for _address, subject in mails(session)) == 1
    browser.sign_in(founder)
    assert browser.get("site.desk").text.count("Tell a few figures") == 1
    browser.sign_in(make.colleague(make.Organisation()))
    assert "Tell a few figures" not in browser.get("site.desk").text


def test_the_team_calls_where_the_manager_has_left(
    session, later, run_jobs, figure_request, team, colleague
):
    grant = session.scalars(select(StaffGrant).filter_by(person_id=team.id)).one()
    grant.ends_at = datetime(2026, 3, 20, tzinfo=UTC)
    figure_request.participation.left_on = date(2026, 3, 18)
    figure_request.participation.state = ParticipationState.GRADUATED
    later(2026, 3, 31)
    run_jobs()
    told = [to for to, subject in mails(session) if subject.startswith("Call")]
    assert told == [colleague.email]


def test_who_is_asked_again_is_reminded_again(
    browser, session, later, run_jobs, figure_request, team
):
    def told_on(*days):
        before = len(mails(session))
        for day in days:
            later(*day)
            run_jobs()
        return [subject for _address, subject in mails(session)[before:]]

    reminded = ["We still miss the figures of Nordlys Graphics"] * 2
    assert told_on((2026, 3, 17), (2026, 3, 24), (2026, 3, 31)) == reminded
    browser.sign_in(team)
    learned = {"fate": "unreachable", "source_note": "By telephone"}
    browser.fill("programmes.enter_figures", learned, id=figure_request.id)
    browser.press("programmes.figure_request", "Ask again", id=figure_request.id)
    assert told_on((2026, 4, 15), (2026, 4, 22), (2026, 4, 29)) == reminded


def test_applicants_who_were_turned_down_are_asked_yearly_also_once_they_are_cleared(
    app, browser, session, make, at, cohort, founder, company, run_jobs
):
    call = make.Call(
        cohort=cohort, programme=cohort.programme, opens_at=datetime(2025, 12, 1, tzinfo=UTC),
        closes_at=datetime(2026, 1, 1, tzinfo=UTC),
    )  # fmt: skip
    agreed = make.Application(
        call=call, organisation=company, lead_id=founder.id, state=ApplicationState.UNSUCCESSFUL,
        submitted_at=datetime(2025, 12, 9, tzinfo=UTC), reference="APP-1",
        figures_agreed_at=datetime(2025, 12, 9, tzinfo=UTC),
    )  # fmt: skip
    make.Application(
        call=call, state=ApplicationState.UNSUCCESSFUL, reference="APP-2",
        submitted_at=datetime(2025, 12, 9, tzinfo=UTC),
    )  # fmt: skip
    session.commit()
    at(datetime(2027, 3, 5, 9, tzinfo=UTC))
    with app.app_context(), transaction():
        assert (
            batches.clear_batch(
                BY_KEY["programme_applications"], now=datetime(2027, 3, 5, tzinfo=UTC)
            )
            == 2
        )
    run_jobs()
    run_jobs()
    session.refresh(agreed)
    assert (agreed.cleared_at is not None, agreed.lead_id) == (True, founder.id)
    [request] = session.scalars(select(FigureRequest)).all()
    assert (request.application_id, request.moment, request.months) == (agreed.id, "afterwards", 12)
    assert [to for to, _subject in mails(session)] == [founder.email]
    browser.sign_in(founder)
    browser.send("programmes.take_back_figures", id=agreed.id)
    assert request.state is STATES.WAIVED
    assert session.get(Application, agreed.id).lead_id is None
    assert actions(session)[-2:] == ["figures.withdrawn", "application.figures_taken_back"]


def test_what_was_told_in_another_cohort_for_the_same_time_is_only_confirmed(
    browser, session, make, later, figure_request, company, founder, link, run_jobs
):
    other = make.Cohort(
        name_en="Export cohort", starts_on=date(2026, 3, 9), ends_on=date(2026, 9, 9)
    )
    for figure in figure_request.figures:
        make.PlannedFigure(programme=other.programme, figure=figure)
    make.Participation(
        cohort=other, organisation=company, responsible=founder, joined_on=date(2026, 3, 9)
    )
    later(2026, 3, 9)
    run_jobs()
    answers = {"figure_employees": "3", "figure_grants_raised": "5000"}
    browser.fill("figures.answer", answers, token=newest_link(session))
    page = browser.get("figures.answer", token=link)
    assert "3 on 9 March 2026, told in “Export cohort”." in page.text
    assert "NOK 5,000 on 9 March 2026, told in “Export cohort”." in page.text
    page = browser.fill("figures.answer", {"same": "1"}, token=link, expect=200)
    filled = {box["name"]: box.get("value", "") for box in page.select("main form input[name]")}
    browser.send("figures.answer", filled | {"fate": "trading"}, token=link)
    assert figure_values(session)[2:] == [
        ("employees", 1, 300, "company"), ("grants_raised", 1, 500_000, "company"),
    ]  # fmt: skip


def test_what_adds_up_since_another_day_is_not_taken_from_another_cohort(
    browser, session, make, later, figure_request, company, link, run_jobs
):
    browser.fill("figures.answer", {"figure_grants_raised": "5000"}, token=link)
    later(2026, 8, 31)
    run_jobs()
    place = make.Participation(organisation=company)
    there = make.FigureRequest(
        organisation=company, participation=place, as_of=date(2026, 8, 31),
        figures=figure_request.figures,
        state=STATES.ANSWERED, answered_at=datetime(2026, 8, 31, tzinfo=UTC),
    )  # fmt: skip
    for figure in figure_request.figures:
        make.FigureValue(request=there, figure=figure, hundredths=900)
    page = browser.get("figures.answer", token=newest_link(session), same=1)
    assert page.select_one("#figure_employees")["value"] == "9"
    assert page.select_one("#figure_grants_raised")["value"] == "0"


def test_who_told_nothing_at_the_start_tells_what_came_since_then(
    browser, session, later, link, run_jobs
):
    later(2026, 8, 31)
    run_jobs()
    page = browser.get("figures.answer", token=newest_link(session))
    assert page.select_one("#figure_grants_raised-help").text.strip() == "Since 2 March 2026."
    page = browser.get("figures.answer", token=link)
    assert "Since" not in page.select_one("#figure_grants_raised-help").text


def test_who_corrects_what_was_sent_is_offered_no_colleague(browser, link):
    assert browser.get("figures.answer", token=link).find("a", string=re.compile("a colleague"))
    browser.fill("figures.answer", {"figure_employees": "3"}, token=link)
    page = browser.get("figures.answer", token=link, correct=1)
    assert not page.find("a", string=re.compile("a colleague"))


def test_who_says_that_it_closed_is_understood_and_owes_nothing_more(
    browser, session, later, link, run_jobs, team, cohort
):
    later(2026, 8, 31)
    run_jobs()
    newer = newest_link(session)
    browser.fill("figures.answer", {"fate": "closed"}, token=newer)
    assert "We have noted that the company has closed." in browser.get(
        "figures.answer", token=newer
    ).text  # fmt: skip
    browser.sign_in(team)
    page = browser.get("programmes.cohort", id=cohort.id)
    assert "Has closed or is bankrupt." in page.select_one("tbody").text
    assert "Owes figures" not in page.select_one("tbody").text


def test_what_was_typed_stays_where_the_rest_is_as_before(browser, session, later, link, run_jobs):
    browser.fill("figures.answer", {"figure_employees": "3", "figure_turnover": "5000"}, token=link)
    later(2026, 8, 31)
    run_jobs()
    typed = {"same": "1", "figure_employees": "7"}
    page = browser.fill("figures.answer", typed, token=newest_link(session), expect=200)
    assert page.select_one("#figure_employees")["value"] == "7"
    assert page.select_one("#figure_turnover")["value"] == "5,000"


def test_a_company_that_told_one_programme_that_it_closed_gets_no_letter_from_another(
    browser, session, make, later, cohort, figure_request, company, link, run_jobs
):
    other = make.Cohort(starts_on=date(2026, 3, 1), ends_on=date(2026, 4, 1))
    for planned in figure_request.figures:
        make.PlannedFigure(programme=other.programme, figure=planned)
    place = make.Participation(cohort=other, organisation=company, joined_on=date(2026, 3, 1))
    browser.fill("figures.answer", {"fate": "closed"}, token=link)
    letters = mails(session)
    for day in [(2026, 4, 2), (2027, 4, 2)]:
        later(*day)
        run_jobs()
    assert mails(session) == letters
    theirs = select(FigureRequest).where(FigureRequest.participation_id == place.id)
    [known] = session.scalars(theirs).all()
    assert (known.state, known.fate) == (STATES.WAIVED, CompanyFate.CLOSED)


def test_who_closed_is_not_reminded_of_what_another_programme_asked_before(
    browser, make, figure_request, company, link
):
    place, during = make.Participation(organisation=company), FigureMoment.DURING
    other = make.FigureRequest(organisation=company, participation=place, moment=during)
    browser.fill("figures.answer", {"fate": "closed"}, token=link)
    assert (other.state, other.fate) == (STATES.WAIVED, CompanyFate.CLOSED)


def test_who_closed_by_mistake_is_asked_by_another_programme_again(
    browser, session, make, later, figure_request, company, link, founder
):
    later(2026, 3, 3)
    place = make.Participation(organisation=company, responsible=founder)
    given = {"organisation": company, "participation": place, "moment": FigureMoment.DURING}
    new = make.FigureRequest(as_of=date(2026, 3, 1), **given)
    old = make.FigureRequest(as_of=date(2025, 3, 1), **given)
    browser.fill("figures.answer", {"fate": "closed"}, token=link)
    assert (new.fate, old.fate) == (CompanyFate.CLOSED, None)
    letters = len(mails(session))
    answers = {"fate": "trading", "figure_employees": "3"}
    browser.fill("figures.answer", answers, token=link, correct=1)
    assert [(each.state, each.fate) for each in (new, old)] == [
        (STATES.OPEN, None), (STATES.WAIVED, None),
    ]  # fmt: skip
    assert len(mails(session)) == letters + 1


@pytest.mark.parametrize(
    ("day", "words"),
    [(23, "Please answer by 23 March 2026."), (27, "The last day was 23 March 2026, but")],
)
def test_a_reminder_asks_for_no_answer_by_a_day_that_is_past(
    session, later, run_jobs, figure_request, day, words
):
    later(2026, 3, day)
    run_jobs()
    reminder = select(OutgoingMail.text).where(OutgoingMail.subject.startswith("We still miss"))
    assert words in " ".join(session.scalars(reminder).one().split())
