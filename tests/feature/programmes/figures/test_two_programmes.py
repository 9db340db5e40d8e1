"""What a company tells one programme while another asks it, too."""

import pytest

from portal.models import CompanyFate, FigureRequestState
from portal.programmes.queries.figure_requests import link_token


@pytest.fixture
def other(make, figure_request, company, founder, employees):
    place = make.Participation(organisation=company, responsible=founder)
    return make.FigureRequest(participation=place, as_of=figure_request.as_of, figures=[employees])


def test_closed_that_is_corrected_to_sold_is_sold_in_both(browser, link, other):
    other.moment = "during"
    browser.fill("figures.answer", {"fate": "closed"}, token=link)
    browser.fill("figures.answer", {"fate": "sold"}, token=link, correct=1)
    assert (other.state, other.fate) == (FigureRequestState.WAIVED, CompanyFate.SOLD)


def test_a_figure_that_staff_doubt_is_not_proposed_to_the_other(
    app, browser, figure_request, link, other
):
    browser.fill("figures.answer", {"fate": "trading", "figure_employees": "50"}, token=link)
    with app.test_request_context():
        token = link_token(other)
    assert "50 on 2 March" in browser.get("figures.answer", token=token).text
    figure_request.state, figure_request.question = FigureRequestState.RETURNED, "So many?"
    assert "50 on 2 March" not in browser.get("figures.answer", token=token).text
