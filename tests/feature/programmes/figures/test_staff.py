"""Staff choose figures, read what companies told, ask back, and put down what they learn."""

import re
from datetime import date

import pytest
from sqlalchemy import select, update

from portal.models import (
    Affiliation,
    ApplicationState,
    AuditEvent,
    CompanyFate,
    Figure,
    FigureMoment,
    FigureRequest,
    FigureRequestState,
    FigureRhythm,
    OutgoingMail,
    ParticipationState,
    PersonState,
    PlannedFigure,
)
from portal.platform import signals
from portal.platform.database import transaction
from tests.factories.base import days
from tests.feature.programmes.figures.request_steps import figure_values, newest_link
from tests.feature.programmes.records import mails
from tests.support.erasure import erase

STATES = FigureRequestState


def test_every_new_portal_begins_with_a_dictionary(app, session):
    for _again in range(2):
        with app.app_context(), transaction():
            signals.send(signals.CLUSTER_FOUNDED, now=days(0))
    figures = session.scalars(select(Figure).order_by(Figure.id)).all()
    assert [each.key for each in figures] == [
        "employees", "turnover", "export", "equity_raised", "loans_raised", "grants_raised",
        "rights_filed",
    ]  # fmt: skip
    assert [(each.unit.value, each.period.value, each.total.value) for each in figures] == [
        ("people", "day", "latest"), *[("money", "year", "latest")] * 2,
        *[("money", "year", "sum")] * 3, ("number", "year", "sum"),
    ]  # fmt: skip


def test_staff_add_figures_whose_meaning_stays_once_there_are_answers(
    browser, session, make, team, employees
):
    browser.sign_in(team)
    words = {"name_en": "Women employed", "unit": "people", "period": "day", "total": "latest"}
    browser.fill("programmes.make_figure", words)
    keys = session.scalars(select(Figure.key).order_by(Figure.id)).all()
    assert keys == ["employees", "women_employed"]
    make.FigureValue(figure=employees)
    page = browser.fill(
        "programmes.edit_figure", {"unit": "money"}, id=employees.id, expect=422
    )  # fmt: skip
    assert "“Ask no more”" in page.select_one("#unit-error").text
    browser.fill("programmes.edit_figure", {"name_en": "Staff"}, id=employees.id)
    assert employees.name_en == "Staff"
    browser.press("programmes.figures", "Ask no more")
    assert employees.archived_at is not None


def test_no_two_figures_that_are_asked_have_one_name_in_either_language(
    browser, make, team, employees, turnover
):
    browser.sign_in(team)
    words = {"name_en": turnover.name_nb.upper(), "unit": "money", "period": "year"}
    words |= {"total": "latest"}
    page = browser.fill("programmes.make_figure", words, expect=422)
    assert "There is a figure with this name already." in page.select_one("#name_en-error").text
    taken = {"name_nb": turnover.name_en}
    page = browser.fill("programmes.edit_figure", taken, id=employees.id, expect=422)
    assert page.select_one("#name_nb-error")
    browser.send("programmes.move_figure", id=turnover.id, move="archive")
    browser.fill("programmes.make_figure", words)
    page = browser.send("programmes.move_figure", id=turnover.id, move="restore", expect=409)
    assert "Another figure has this name now." in page.text


def test_a_programme_says_when_each_figure_is_asked(
    browser, session, make, team, employees, turnover
):
    programme = make.Programme()
    browser.sign_in(team)
    page = browser.get("programmes.plan_figures", id=programme.id)
    assert page.select_one("#at_start_employees").has_attr("checked")
    answers = {"rhythm_employees": "quarter", "rhythm_turnover": "never"}
    browser.fill("programmes.plan_figures", answers, id=programme.id)
    rows = session.scalars(select(PlannedFigure).order_by(PlannedFigure.position)).all()
    assert [(row.figure, row.rhythm) for row in rows] == [
        (None, FigureRhythm.YEAR), (employees, FigureRhythm.QUARTER),
        (turnover, FigureRhythm.NEVER),
    ]  # fmt: skip
    nothing = {"rhythm_employees": "never", "rhythm_turnover": "never"}
    late = nothing | {"edited_version": "1"}
    page = browser.fill("programmes.plan_figures", late, id=programme.id, expect=409)
    assert "Each quarter" in page.select_one(".theirs").text
    browser.send("programmes.plan_figures", nothing, id=programme.id)
    assert session.scalars(select(PlannedFigure.figure_id)).all() == [None]


def test_staff_ask_back_and_accept(browser, session, figure_request, link, team, founder):
    browser.fill("figures.answer", {"figure_employees": "300"}, token=link)
    browser.sign_in(team)
    browser.fill("programmes.ask_back", id=figure_request.id, expect=422)
    browser.fill("programmes.ask_back", {"question": "300, or 3?"}, id=figure_request.id)
    assert figure_request.state is STATES.RETURNED
    assert mails(session)[-1] == (
        founder.email, "A question about the figures of Nordlys Graphics",
    )  # fmt: skip
    browser.sign_out()
    again = newest_link(session)
    assert "300, or 3?" in browser.get("figures.answer", token=again).text
    given = {"figure_employees": "3", "reply": "A slip: we are three."}
    browser.fill("figures.answer", given, token=again)
    assert figure_values(session) == [
        ("employees", 1, 30_000, "company"),
        ("employees", 2, 300, "company"),
    ]
    browser.sign_in(team)
    assert (
        "A slip: we are three."
        in browser.get("programmes.figure_request", id=figure_request.id).text
    )
    browser.press("programmes.figure_request", "Accept the figures", id=figure_request.id)
    assert (figure_request.state, figure_request.accepted_by_id) == (STATES.ACCEPTED, team.id)
    browser.sign_out()
    assert "Correct them" not in browser.get("figures.answer", token=again).text
    browser.send("figures.answer", {"figure_employees": "9", "fate": "trading"}, token=again,
                 expect=409)  # fmt: skip


def test_once_accepted_the_link_shows_curves_only_to_the_companys_own_people(
    browser, session, figure_request, link, founder, team
):
    browser.fill("figures.answer", {"figure_employees": "3"}, token=link)
    figure_request.state, figure_request.accepted_at = (
        FigureRequestState.ACCEPTED,
        figure_request.answered_at,
    )
    page = browser.get("figures.answer", token=link)
    assert not page.select(".chart")
    assert page.main.find("a", string="Write to us")
    browser.sign_in(team)
    assert not browser.get("figures.answer", token=link).select(".chart")
    browser.sign_in(founder)
    page = browser.get("figures.answer", token=link)
    assert page.select(".chart")
    assert "Correct them" not in page.text


def test_staff_send_the_letter_again_while_it_is_not_answered(
    browser, session, later, figure_request, link, team, founder
):
    later(2026, 4, 1)
    browser.sign_in(team)
    before = len(mails(session))
    browser.press("programmes.figure_request", "Send the letter again", id=figure_request.id)
    assert figure_request.due_on == date(2026, 4, 15)
    assert mails(session)[before:] == [(founder.email, mails(session)[0][1])]
    page = browser.get("programmes.figure_request", id=figure_request.id)
    assert "Letter about the figures sent again" in page.select_one(".timeline").text
    browser.fill("figures.answer", {"figure_employees": "3"}, token=newest_link(session))
    browser.send("programmes.send_figures_letter", id=figure_request.id, expect=409)
    page = browser.get("programmes.figure_request", id=figure_request.id)
    assert "Send the letter again" not in page.text


def test_staff_do_without_figures_and_say_why(browser, figure_request, team):
    browser.sign_in(team)
    browser.fill("programmes.waive_figures", id=figure_request.id, expect=422)
    assert figure_request.state is STATES.OPEN
    browser.fill(
        "programmes.waive_figures", {"reason": "The founder is ill."}, id=figure_request.id
    )
    assert figure_request.state is STATES.WAIVED
    page = browser.get("programmes.figure_request", id=figure_request.id)
    assert "The founder is ill." in page.select_one(".timeline").text
    page = browser.get("members.organisation", slug=figure_request.organisation.slug)
    assert "2 March 2026" in page.select_one(".timeline").text


@pytest.mark.parametrize("fate", ["closed", "sold", "unreachable"])
def test_what_staff_learn_elsewhere_has_its_source(browser, session, figure_request, team, fate):
    browser.sign_in(team)
    browser.fill("programmes.enter_figures", {"fate": fate}, id=figure_request.id, expect=422)
    learned = {"fate": fate, "source_note": "By telephone"}
    browser.fill("programmes.enter_figures", learned, id=figure_request.id)
    assert (figure_request.state, figure_request.fate) == (STATES.ACCEPTED, CompanyFate.of(fate))
    page = browser.get("programmes.figure_request", id=figure_request.id)
    assert page.find("dt", string="Where we know it from").find_next("dd").text == "By telephone"
    more = learned | {"fate": "trading" if fate == "closed" else fate, "figure_employees": "2"}
    browser.fill("programmes.enter_figures", more, id=figure_request.id)
    assert figure_values(session) == [("employees", 1, 200, "staff")]
    assert "By telephone" in browser.get("programmes.figure_request", id=figure_request.id).text


def test_a_company_is_heard_from_also_where_staff_complete_its_answer(
    browser, later, figure_request, link, team, cohort
):
    later(2026, 3, 10)
    browser.fill("figures.answer", {"figure_employees": "3"}, token=link)
    later(2026, 3, 12)
    browser.sign_in(team)
    more = {"figure_turnover": "5000", "source_note": "By telephone"}
    browser.fill("programmes.enter_figures", more, id=figure_request.id)
    page = browser.get("programmes.cohort", id=cohort.id)
    assert "10 March 2026, figures answered" in page.select_one("tbody").text


def test_a_company_that_was_not_reached_is_asked_again(
    browser, session, figure_request, link, team
):
    browser.sign_in(team)
    learned = {"fate": "unreachable", "source_note": "By telephone"}
    browser.fill("programmes.enter_figures", learned, id=figure_request.id)
    before = len(mails(session))
    assert (
        "We could not reach" in browser.get("programmes.figure_request", id=figure_request.id).text
    )
    browser.press("programmes.figure_request", "Ask again", id=figure_request.id)
    assert (figure_request.state, figure_request.fate) == (STATES.OPEN, None)
    assert len(mails(session)) == before + 1
    browser.fill("figures.answer", {"figure_employees": "3"}, token=newest_link(session))
    figure_request.answered_at = days(-1)
    browser.press("programmes.figure_request", "Accept the figures", id=figure_request.id)
    assert "Ask again" not in browser.get("programmes.figure_request", id=figure_request.id).text


def test_figures_that_staff_entered_for_the_wrong_company_are_asked_of_it(
    browser, session, figure_request, link, team
):
    browser.sign_in(team)
    wrong = {"figure_employees": "7", "source_note": "By telephone"}
    browser.fill("programmes.enter_figures", wrong, id=figure_request.id)
    browser.press("programmes.figure_request", "Ask again", id=figure_request.id)
    assert figure_request.state is STATES.OPEN
    browser.sign_out()
    page = browser.get("figures.answer", token=newest_link(session))
    assert not page.select_one("[name=figure_employees]").get("value")


def test_a_company_that_was_not_reached_still_answers_by_its_link(
    browser, session, figure_request, link, team
):
    browser.sign_in(team)
    learned = {"fate": "unreachable", "source_note": "By telephone"}
    browser.fill("programmes.enter_figures", learned, id=figure_request.id)
    browser.sign_out()
    browser.fill("figures.answer", {"figure_employees": "3"}, token=link)
    assert (figure_request.state, figure_request.fate) == (STATES.ANSWERED, CompanyFate.TRADING)
    assert "Thank you" in browser.get("figures.answer", token=link).text


def test_a_link_to_what_is_not_needed_any_more_says_so(browser, figure_request, link, team):
    browser.sign_in(team)
    browser.fill(
        "programmes.waive_figures", {"reason": "The founder is ill."}, id=figure_request.id
    )
    browser.sign_out()
    page = browser.get("figures.answer", token=link)
    assert "These figures are not needed any more" in page.text
    assert "Thank you" not in page.text
    given = {"figure_employees": "9", "fate": "trading"}
    browser.send("figures.answer", given, token=link, expect=409)


def test_who_leaves_a_company_opens_its_figures_no_longer(
    app, browser, session, figure_request, link, founder, company
):
    with app.app_context(), transaction():
        signals.send(signals.AFFILIATION_ENDED, founder.id, company.id, now=days(0))
    browser.get("figures.answer", token=link, expect=404)


def test_nobody_accepts_the_figures_of_their_own_company(
    browser, make, figure_request, team, company
):
    make.Affiliation(person=team, organisation=company)
    browser.sign_in(team)
    browser.get("programmes.figure_request", id=figure_request.id, expect=403)
    figure_request.state, figure_request.answered_at = STATES.ANSWERED, figure_request.created_at
    browser.send("programmes.accept_all_figures", id=figure_request.participation.cohort_id)
    assert figure_request.state is STATES.ANSWERED


def test_all_that_was_answered_in_a_cohort_is_accepted_at_once(
    browser, session, figure_request, link, team
):
    browser.fill("figures.answer", {"figure_employees": "3"}, token=link)
    browser.sign_in(team)
    browser.send("programmes.accept_all_figures", id=figure_request.participation.cohort_id)
    session.refresh(figure_request)
    assert figure_request.state is STATES.ACCEPTED
    deeds = select(AuditEvent.action).where(AuditEvent.actor_id == team.id)
    assert "figures.accepted" in session.scalars(deeds).all()


def test_a_later_answer_makes_an_earlier_request_needless_but_for_the_start(
    browser, session, later, figure_request, run_jobs
):
    for day in ((2026, 8, 31), (2027, 8, 31)):
        later(*day)
        run_jobs()
    browser.fill("figures.answer", {"figure_employees": "3"}, token=newest_link(session))
    rows = session.scalars(select(FigureRequest).order_by(FigureRequest.as_of)).all()
    assert [row.state for row in rows] == [STATES.OPEN, STATES.WAIVED, STATES.ANSWERED]
    assert rows[1].as_of == date(2026, 8, 31)


def test_a_cohort_that_goes_on_longer_is_asked_for_its_end_when_that_comes(
    browser, session, later, figure_request, run_jobs, cohort, team
):
    later(2026, 9, 2)
    run_jobs()
    browser.sign_in(team)
    browser.fill("programmes.edit_cohort", {"ends_on": "2026-11-30"}, id=cohort.id)
    later(2026, 12, 1)
    run_jobs()
    rows = session.scalars(select(FigureRequest).order_by(FigureRequest.as_of)).all()
    assert [(row.moment.value, row.as_of) for row in rows] == [
        ("start", date(2026, 3, 2)), ("during", date(2026, 8, 31)), ("end", date(2026, 11, 30)),
    ]  # fmt: skip


def test_a_cohort_that_is_brought_back_after_its_last_day_still_asks_for_its_end(
    browser, session, later, figure_request, run_jobs, cohort, place, team, colleague
):
    later(2026, 9, 2)
    run_jobs()
    browser.sign_in(team)
    ending = {"reason": "It is over.", f"company_{place.id.hex}": "finishes"}
    browser.fill("programmes.end_cohort", ending, id=cohort.id, move="complete")
    browser.sign_in(colleague)
    browser.fill("programmes.reopen_cohort", {"reason": "It graduates."}, id=cohort.id)
    run_jobs()
    rows = session.scalars(select(FigureRequest).order_by(FigureRequest.as_of)).all()
    assert [(row.moment.value, row.state) for row in rows] == [
        ("start", STATES.OPEN), ("end", STATES.OPEN),
    ]  # fmt: skip


def test_a_company_that_left_before_it_began_is_not_asked_for_its_end_nor_afterwards(
    browser, session, later, run_jobs, cohort, place, team
):
    place.state, cohort.held = ParticipationState.ONBOARDING, 1
    run_jobs()
    later(2026, 3, 5)
    browser.sign_in(team)
    browser.fill("programmes.end_participation", {"reason": "Another was meant."}, id=place.id)
    for day in ((2026, 3, 6), (2027, 3, 6)):
        later(*day)
        run_jobs()
    assert session.scalars(select(FigureRequest.moment)).all() == [FigureMoment.START]


@pytest.fixture
def of_applicant(make, company, founder):
    """What the company is asked as an applicant to another programme who agreed to it."""
    application = make.Application(
        organisation=company, sent=True, state=ApplicationState.UNSUCCESSFUL,
        lead_id=founder.id, figures_agreed_at=days(-400),
    )  # fmt: skip
    return make.FigureRequest(
        organisation=company, participation=None, application=application,
        moment=FigureMoment.AFTERWARDS, months=12, as_of=days(-1).date(),
    )  # fmt: skip


def test_an_applicant_who_took_its_consent_back_is_not_asked_back(
    browser, session, of_applicant, founder, team
):
    of_applicant.state, of_applicant.answered_at = STATES.ANSWERED, days(0)
    browser.sign_in(founder)
    browser.send("programmes.take_back_figures", id=of_applicant.application_id)
    browser.sign_in(team)
    assert "Ask back" not in browser.get("programmes.figure_request", id=of_applicant.id).text
    question = {"question": "300, or 3?"}
    page = browser.send("programmes.ask_back", question, id=of_applicant.id, expect=409)
    assert "This applicant does not agree to be asked." in page.text
    assert mails(session) == []


def test_a_closure_is_corrected_also_where_a_consent_was_taken_back_since(
    browser, figure_request, link, of_applicant, founder
):
    browser.fill("figures.answer", {"fate": "closed"}, token=link)
    browser.sign_in(founder)
    browser.send("programmes.take_back_figures", id=of_applicant.application_id)
    answers = {"fate": "trading", "figure_employees": "3"}
    browser.fill("figures.answer", answers, token=link, correct=1)
    assert figure_request.fate is CompanyFate.TRADING
    assert (of_applicant.state, of_applicant.fate) == (STATES.WAIVED, None)


def leave_company(app, session, person):
    session.execute(
        update(Affiliation).where(Affiliation.person_id == person.id).values(ends_at=days(0))
    )
    company_id = session.scalar(select(FigureRequest.organisation_id))
    session.commit()
    with app.app_context(), transaction():
        signals.send(signals.AFFILIATION_ENDED, person.id, company_id, now=days(0))


def test_a_colleague_who_took_over_and_left_the_company_has_no_link_and_gets_no_reminder(
    app, browser, session, make, later, run_jobs, link, company, founder
):
    per = make.colleague(company, "member")
    browser.fill("figures.hand_over", {"email": per.email}, token=link)
    theirs = newest_link(session)
    later(2026, 3, 20)
    leave_company(app, session, per)
    run_jobs()
    assert [to for to, _subject in mails(session)] == [founder.email, per.email, founder.email]
    browser.get("figures.answer", token=theirs, expect=404)


@pytest.mark.parametrize("leaver", [0, 1])
def test_of_two_representatives_the_one_who_leaves_loses_the_link_and_the_other_keeps_it(
    app, browser, session, make, later, run_jobs, place, company, founder, leaver
):
    place.responsible = None
    people = [founder, make.colleague(company, "administrator", name="Per Aas")]
    run_jobs()
    letters = dict(session.execute(select(OutgoingMail.recipient, OutgoingMail.text)).all())
    links = [re.findall(r"/figures/(\S+)", letters[each.email])[0] for each in people]
    for token in links:
        browser.get("figures.answer", token=token)
    later(2026, 3, 3)
    leave_company(app, session, people[leaver])
    browser.get("figures.answer", token=links[leaver], expect=404)
    browser.get("figures.answer", token=links[1 - leaver])


def test_who_is_blocked_opens_no_figures_by_their_link(browser, session, link, founder):
    founder.state = PersonState.BLOCKED
    session.commit()
    browser.get("figures.answer", token=link, expect=404)


def test_who_leaves_a_company_that_was_not_reached_opens_its_figures_no_longer(
    app, browser, session, later, figure_request, link, founder
):
    figure_request.state, figure_request.fate = STATES.WAIVED, CompanyFate.UNREACHABLE
    later(2026, 3, 3)
    leave_company(app, session, founder)
    browser.get("figures.answer", token=link, expect=404)


def test_a_colleague_who_took_over_and_is_blocked_has_no_link_and_gets_no_reminder(
    browser, session, make, later, run_jobs, link, company, founder
):
    per = make.colleague(company, "member")
    make.Person(state=PersonState.BLOCKED)
    browser.fill("figures.hand_over", {"email": per.email}, token=link)
    theirs = newest_link(session)
    per.state = PersonState.BLOCKED
    later(2026, 3, 20)
    run_jobs()
    browser.get("figures.answer", token=theirs, expect=404)
    browser.get("figures.answer", token=link)
    assert [to for to, _subject in mails(session)] == [founder.email, per.email, founder.email]


@pytest.mark.both_databases
def test_somebody_outside_who_took_over_and_was_erased_has_no_link_and_gets_no_reminder(
    app, browser, session, make, later, run_jobs, link
):
    browser.fill("figures.hand_over", {"email": "jesper@tall.example"}, token=link)
    accountant = make.Person(email="per@tall.example")
    browser.fill("figures.hand_over", {"email": accountant.email}, token=link)
    theirs = newest_link(session)
    erase(app, session, accountant)
    later(2026, 3, 20)
    run_jobs()
    assert [to for to, _subject in mails(session)].count("per@tall.example") == 1  # the farewell
    assert session.scalar(select(FigureRequest.contact_email)) == "jesper@tall.example"
    browser.get("figures.answer", token=theirs, expect=404)


def test_the_link_is_not_handed_over_to_a_blocked_address(browser, session, make, link, founder):
    blocked = make.Person(state=PersonState.BLOCKED)
    page = browser.fill("figures.hand_over", {"email": blocked.email}, token=link, expect=422)
    assert "cannot send the link" in page.select_one("#email-error").text
    assert [to for to, _subject in mails(session)] == [founder.email]
