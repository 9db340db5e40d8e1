"""Each amount that may lack its thousands is asked about once."""

import pytest

from tests.feature.programmes.figures.request_steps import figure_values, newest_link
from tests.support.browser import data_to_submit


@pytest.mark.parametrize(("tick", "saved"), [(False, 1_200), (True, 1_200_000)])
def test_a_second_slip_does_not_bring_the_first_question_back(
    browser, session, later, link, run_jobs, tick, saved
):
    first = {"figure_turnover": "1 200 000", "figure_grants_raised": "300 000"}
    browser.fill("figures.answer", first, token=link)
    later(2026, 8, 31)
    run_jobs()
    token = newest_link(session)
    page = browser.fill("figures.answer", {"figure_turnover": "1200"}, token=token, expect=422)
    more = {"figure_grants_raised": "300"} | ({"figure_turnover_meant": "yes"} if tick else {})
    sent = data_to_submit(page.select_one("main form")) | more
    page = browser.send("figures.answer", sent, token=token, expect=422)
    asked = [box["name"] for box in page.select("input[name$=_meant]")]
    assert asked == ["figure_grants_raised_meant"]
    browser.send("figures.answer", data_to_submit(page.select_one("main form")), token=token)
    assert {value[2] for value in figure_values(session)[-2:]} == {saved * 100, 300_00}
