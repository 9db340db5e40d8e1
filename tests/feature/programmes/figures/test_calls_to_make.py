"""Whoever runs a cohort calls a company in it that answers no letter about figures."""

from datetime import date, timedelta

from tests.feature.programmes.records import mails


def test_the_desk_asks_for_a_call_until_the_figures_are_entered(
    browser, later, run_jobs, figure_request, place, founder, team
):
    founder.phone = "+4790012345"
    later(2026, 3, 31)
    run_jobs()
    browser.sign_in(team)
    assert "Call them, and enter" in browser.get("site.desk").text
    owing = browser.get("programmes.cohort", id=place.cohort_id, need="figures")
    assert owing.select(f"a[href$='{place.id}']")
    page = browser.get("programmes.participation", id=place.id)
    assert page.select("a[href='tel:+4790012345']")
    assert page.select(f"a[href$='{figure_request.id}']")
    browser.fill("members.note_talk", {"text": "Figures."}, slug=place.organisation.slug)
    assert "owes figures" in browser.get("site.desk").text
    answers = {"figure_employees": "3", "source_note": "By phone"}
    browser.fill("programmes.enter_figures", answers, id=figure_request.id)
    assert "owes figures" not in browser.get("site.desk").text


def test_a_company_that_promises_its_figures_leaves_the_desk_for_two_weeks(
    browser, later, figure_request, team
):
    later(2026, 3, 31)
    browser.sign_in(team)
    browser.send("programmes.send_figures_letter", id=figure_request.id)
    assert "owes figures" not in browser.get("site.desk").text
    later(2026, 4, 15)
    browser.sign_in(team)
    assert "owes figures" in browser.get("site.desk").text


def test_each_silent_company_is_reminded_and_called_for(
    session, make, team, cohort, later, run_jobs
):
    def is_chased(day):
        left = {"state": "terminated", "left_on": date(2026, 3, 2), "joined_on": date(2026, 2, 20)}
        place = make.Participation(cohort=cohort, **left)
        reader = make.colleague(place.organisation, "administrator")
        make.FigureRequest(participation=place, moment="end", as_of=place.left_on, due_on=day)
        before = len(mails(session))
        for moment in (day, day + timedelta(days=10)):
            later(moment.year, moment.month, moment.day)
            run_jobs()
        return [to for to, _subject in mails(session)[before:]] == [reader.email, team.email]

    assert is_chased(date(2026, 3, 20))
    assert is_chased(date(2026, 4, 5))


def test_the_follow_up_of_a_completed_cohort_is_taken_over(
    browser, session, team, colleague, cohort, place, later, run_jobs
):
    later(2026, 9, 2)
    browser.sign_in(team)
    answers = {"reason": "Over.", f"company_{place.id.hex}": "graduates"}
    browser.fill("programmes.end_cohort", answers, id=cohort.id, move="complete")
    assert "Take over" not in browser.get("programmes.manage_cohort", id=cohort.id).text
    browser.sign_in(colleague)
    browser.press("programmes.manage_cohort", "Take over the follow-up", id=cohort.id)
    for day in ((8, 31), (9, 15), (9, 22), (9, 29)):
        later(2027, *day)
        run_jobs()
    callers = {to for to, subject in mails(session) if subject.startswith("Call")}
    assert callers == {colleague.email}
