"""What is told of an action of the strategy is stored as it was meant, or refused."""

import pytest


@pytest.mark.parametrize(
    ("measure", "typed", "said"),
    [
        ("New members", "50 %", "without “%”: New members."),
        ("Women on boards (%)", "66,667 %", "Write at most two decimals."),
        ("New members", "1 30", "Write a number"),
    ],
)
def test_a_reading_that_would_be_another_number_is_refused(browser, make, measure, typed, said):
    action = make.StrategyAction(aim=make.StrategyAim(), start=0, target=1200, measure_en=measure)
    browser.sign_in(make.staff("membership"))
    answers = {"value": typed}
    page = browser.fill("governance.update_strategy_action", answers, id=action.id, expect=422)
    assert said in page.text
    assert "from 0 to 12" in page.text
