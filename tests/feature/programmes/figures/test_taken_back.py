"""What staff put aside or entered by mistake is asked for again."""

from datetime import UTC, date, datetime

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.models import CompanyFate, FigureMoment, FigureRequest, FigureRequestState
from tests.feature.programmes.figures.request_steps import newest_link
from tests.feature.programmes.records import mails


def test_a_figure_that_was_put_aside_is_asked_again_as_planned(
    browser, session, team, place, turnover, run_jobs
):
    browser.sign_in(team)
    browser.press("programmes.figures", "Ask no more Turnover")
    browser.press("programmes.figures", "Ask again Turnover")
    run_jobs()
    assert browser.get("figures.answer", token=newest_link(session)).select("#figure_turnover")


def test_a_closure_of_the_wrong_company_is_undone_in_its_other_programmes_too(
    browser, make, team, company, figure_request
):
    other = make.FigureRequest(
        participation=make.Participation(organisation=company), moment=FigureMoment.END,
        as_of=date(2026, 3, 1),
    )  # fmt: skip
    closed = make.FigureRequest(state=FigureRequestState.WAIVED, fate=CompanyFate.CLOSED)
    browser.sign_in(team)
    wrong = {"fate": "closed", "source_note": "By telephone"}
    browser.fill("programmes.enter_figures", wrong, id=figure_request.id)
    assert (other.state, other.fate) == (FigureRequestState.WAIVED, CompanyFate.CLOSED)
    browser.press("programmes.figure_request", "Ask again", id=figure_request.id)
    for each in (figure_request, other):
        assert (each.state, each.fate) == (FigureRequestState.OPEN, None)
    assert closed.fate is CompanyFate.CLOSED, "another company"


def test_staff_read_when_a_letter_reaches_nobody(browser, session, team, founder, figure_request):
    founder.state, before = "blocked", mails(session)
    browser.sign_in(team)
    browser.press("programmes.figure_request", "Send the letter again", id=figure_request.id)
    page = browser.get("programmes.figure_request", id=figure_request.id)
    assert "Nobody who can be written to now." in page.text
    assert mails(session) == before


@pytest.mark.parametrize(("tick", "status"), [({}, 200), ({"replaces": "y"}, 404)])
def test_a_link_that_went_to_a_wrong_address_is_taken_back(
    browser, session, figure_request, link, tick, status
):
    browser.fill("figures.hand_over", {"email": "ola@wrong.example"}, token=link)
    wrong = newest_link(session)
    browser.fill("figures.hand_over", {"email": "ola@right.example"} | tick, token=link)
    browser.get("figures.answer", token=newest_link(session))
    browser.get("figures.answer", token=wrong, expect=status)


def test_a_colleague_who_takes_links_back_keeps_their_own(browser, session, figure_request, link):
    browser.fill("figures.hand_over", {"email": "ola@firm.example"}, token=link)
    own = newest_link(session)
    browser.fill("figures.hand_over", {"email": "liv@wrong.example"}, token=own)
    browser.fill("figures.hand_over", {"email": "liv@firm.example", "replaces": "y"}, token=own)
    assert figure_request.contact_email == "ola@firm.example liv@firm.example"


def test_a_forgotten_tick_counts_when_the_form_is_sent_again(browser, session, link):
    browser.fill("figures.hand_over", {"email": "ola@wrong.example"}, token=link)
    wrong = newest_link(session)
    key = browser.get("figures.hand_over", token=link).select_one("[name=key]")["value"]
    given = {"email": "ola@right.example", "key": key}
    browser.fill("figures.hand_over", given, token=link)
    browser.fill("figures.hand_over", given | {"replaces": "y"}, token=link)
    browser.get("figures.answer", token=newest_link(session))
    browser.get("figures.answer", token=wrong, expect=404)


@pytest.mark.both_databases
@pytest.mark.parametrize(("end_is_first", "status"), [(True, 302), (False, 422)])
def test_a_quarter_that_is_asked_again_takes_no_grant_that_the_end_has_counted(
    browser, session, make, team, grants, quarterly_grants, later, run_jobs, end_is_first, status
):
    def answer_end():
        browser.fill("figures.answer", grant | {"figure_employees": "3"}, token=of_end)

    grant = {"figure_grants_raised": "100000"}
    later(2026, 6, 2)
    run_jobs()
    quarter = session.scalars(select(FigureRequest).filter_by(months=3)).one()
    browser.sign_in(team)
    wrong = {"figure_grants_raised": "7000", "source_note": "By telephone"}
    browser.fill("programmes.enter_figures", wrong, id=quarter.id)
    later(2026, 8, 31)
    run_jobs()
    of_end = newest_link(session)
    if end_is_first:  # then it counts since the quarter
        answer_end()
    later(2026, 9, 1)
    browser.sign_in(team)
    browser.press("programmes.figure_request", "Ask again", id=quarter.id)
    of_quarter = newest_link(session)
    if not end_is_first:
        answer_end()
    theirs = make.FigureRequest(
        as_of=date(2026, 7, 1), figures=[grants], state="accepted", answered_at=clock.now()
    )
    make.FigureValue(request=theirs, figure=grants, hundredths=0)
    make.FigureRequest(
        participation=quarter.participation, moment="during", months=4, as_of=date(2026, 7, 2),
        state="waived",
    )  # fmt: skip
    page = browser.fill("figures.answer", grant, token=of_quarter, expect=status)
    assert ("covers these months too" in page.text) is not end_is_first


def test_a_figure_that_was_put_aside_is_not_asked(browser, session, team, place, run_jobs):
    browser.sign_in(team)
    browser.press("programmes.figures", "Ask no more Turnover")
    run_jobs()
    [asked] = session.scalars(select(FigureRequest))
    assert [each.key for each in asked.figures] == ["employees", "grants_raised"]


def test_a_closure_that_is_undone_leaves_a_sale_of_years_ago(
    browser, make, team, company, figure_request
):
    then = datetime(2023, 6, 1, 9, tzinfo=UTC)
    sold = {"participation__organisation": company, "moment": "end", "as_of": date(2023, 6, 1)}
    make.FigureRequest(state="accepted", fate="sold", answered_at=then, created_at=then, **sold)
    elsewhere = make.FigureRequest(state="waived", fate="sold", created_at=then, **sold)
    browser.sign_in(team)
    wrong = {"fate": "closed", "source_note": "By telephone"}
    browser.fill("programmes.enter_figures", wrong, id=figure_request.id)
    entered_late = make.FigureRequest(
        participation__organisation=company, as_of=date(2025, 9, 1), state="waived", fate="closed"
    )
    browser.press("programmes.figure_request", "Ask again", id=figure_request.id)
    assert (elsewhere.fate, entered_late.fate) == (CompanyFate.SOLD, None)
