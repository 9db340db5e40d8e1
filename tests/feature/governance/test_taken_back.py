"""Members no longer read a strategy's draft or a consultation that the office took back."""

from tests.factories.base import days


def test_a_proposed_strategy_is_hidden_again(browser, make):
    draft = make.Strategy(state="draft", resolution=None)
    make.StrategyAim(strategy=draft)
    staff, member = make.staff("membership"), make.colleague(make.voting_member())
    for button, status in (("Let it be read", 200), ("Take it back to write on", 404)):
        browser.sign_in(staff)
        browser.press("governance.strategy_version", button, id=draft.id)
        browser.sign_in(member)
        browser.get("governance.strategy_version", id=draft.id, expect=status)


def test_a_consultation_that_has_not_opened_is_hidden_again(browser, make):
    draft = make.Consultation(state="draft", opens_on=days(5).date(), closes_on=days(20).date())
    make.ConsultationQuestion(consultation=draft)
    staff, member = make.staff("membership"), make.colleague(make.voting_member())
    for button, status in (("Publish", 200), ("Take it back", 404)):
        browser.sign_in(staff)
        browser.press("governance.consultation", button, id=draft.id)
        browser.sign_in(member)
        browser.get("governance.consultation", id=draft.id, expect=status)
