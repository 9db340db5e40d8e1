"""A colleague who got the link has no account that says which language they read."""

from sqlalchemy import select

from portal.models import OutgoingMail
from tests.factories.base import days
from tests.feature.programmes.figures.request_steps import newest_link


def test_later_letters_are_in_the_language_of_the_companys_contact(
    browser, session, figure_request, link, founder, team, later, run_jobs
):
    founder.language = browser.language = "nb"
    browser.fill("figures.hand_over", {"email": "regnskap@nordlys.example"}, token=link)
    browser.language = "en"
    browser.sign_in(team)
    browser.send("programmes.send_figures_letter", id=figure_request.id)
    later(2026, 3, 20)
    run_jobs()
    theirs = select(OutgoingMail.language).filter_by(recipient="regnskap@nordlys.example")
    assert session.scalars(theirs).all() == ["nb", "nb", "nb"]


def test_staff_read_that_a_company_without_people_got_no_letter(browser, make, team, cohort):
    agreement = make.Agreement(cohort_id=cohort.id)
    place = make.Participation(cohort=cohort, state="active", agreement=agreement)
    answered = make.FigureRequest(participation=place, state="answered", answered_at=days(0))
    browser.sign_in(team)
    browser.fill("programmes.ask_back", {"question": "Why?"}, id=answered.id)
    assert "tell it yourself" in browser.get("site.desk").text
    browser.fill("programmes.finish_participation", {"reason": "Gone."}, id=place.id)
    assert "tell it yourself" in browser.get("site.desk").text


def last_letter(session, address):
    theirs = select(OutgoingMail.text).filter_by(recipient=address)
    return " ".join(session.scalar(theirs.order_by(OutgoingMail.id.desc())).split())


def test_the_colleague_who_told_the_figures_reads_the_question(
    browser, session, figure_request, link, founder, team, later, run_jobs
):
    browser.fill("figures.hand_over", {"email": "per@nordlys.example"}, token=link)
    browser.fill("figures.answer", {"figure_employees": "300"}, token=newest_link(session))
    browser.sign_in(team)
    browser.fill("programmes.ask_back", {"question": "300, or 3?"}, id=figure_request.id)
    assert "300, or 3?" in last_letter(session, "per@nordlys.example")
    later(2026, 3, 27)
    run_jobs()
    reminder = last_letter(session, founder.email)
    assert "The last day was" in reminder
    assert "300, or 3?" in reminder


def test_the_colleague_is_asked_for_no_answer_by_a_day_that_is_past(
    browser, session, link, later, run_jobs
):
    later(2026, 3, 27)
    browser.fill("figures.hand_over", {"email": "per@nordlys.example"}, token=link)
    assert "The last day was 23 March 2026" in last_letter(session, "per@nordlys.example")
    run_jobs()
    assert "The last day was 23 March 2026" in last_letter(session, "per@nordlys.example")
