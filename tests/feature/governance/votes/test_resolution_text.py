"""A resolution is plain text, also where the vote was written with marks."""

from tests.factories.base import days
from tests.feature.governance.votes.test_counting import certify


def test_the_resolution_reads_as_what_was_voted_on(browser, make):
    member = make.voting_member()
    ballot = make.ballot(
        text_en="## Fees\nIt is **NOK 5 000**, see [the rules](https://a.example)."
    )
    browser.sign_in(make.colleague(member))
    chosen = {"chosen": ballot.options[0].id}
    browser.fill("governance.cast_vote", chosen, id=ballot.id, slug=member.slug)
    ballot.opens_at, ballot.closes_at = days(-8), days(-1)
    certify(browser, make, ballot)
    text = browser.get("governance.resolution", id=ballot.resolution_id).select_one(".said").text
    assert text == "Fees\n\nIt is NOK 5 000, see the rules (https://a.example)."
