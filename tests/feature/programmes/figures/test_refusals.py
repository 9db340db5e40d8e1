"""What people are told when figures came in, or are asked no more, while their page was open."""

from portal.core import clock
from tests.support.browser import data_to_submit
from tests.support.open_forms import OpenForm


def test_the_link_is_not_sent_on_once_the_figures_are_in(browser, another_browser, link):
    form = OpenForm(browser, "figures.hand_over", {"email": "per@nordlys.example"}, token=link)
    another_browser.fill("figures.answer", {"figure_employees": "3"}, token=link)
    assert form.refusal() == "These figures are in already."


def test_a_figure_that_is_archived_at_that_moment_is_not_planned(browser, team, cohort, grants):
    browser.sign_in(team)
    form = OpenForm(browser, "programmes.plan_figures", {}, id=cohort.programme_id)
    said = form.refusal(meanwhile=lambda: setattr(grants, "archived_at", clock.now()))
    assert said == "This figure is not asked any more."


def test_the_link_to_figures_that_were_waived_is_not_sent_again(browser, team, figure_request):
    browser.sign_in(team)
    browser.fill("programmes.waive_figures", {"reason": "Too early."}, id=figure_request.id)
    page = browser.send("programmes.send_figures_letter", id=figure_request.id, expect=409)
    assert "These figures are not needed any more." in page.text


def test_figures_that_were_waived_meanwhile_are_not_said_to_be_in(
    browser, another_browser, team, figure_request, link
):
    opened = data_to_submit(browser.get("figures.answer", token=link).select_one("main form"))
    another_browser.sign_in(team)
    another_browser.fill("programmes.waive_figures", {"reason": "Too early."}, id=figure_request.id)
    typed = opened | {"figure_employees": "3"}
    page = browser.send("figures.answer", typed, token=link, expect=409)
    assert "These figures are not needed any more." in page.text
