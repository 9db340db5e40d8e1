"""Three members, and how they vote."""

import pytest

from tests.factories.base import days


@pytest.fixture
def vote(browser, make):
    """Let a member vote: `vote(ballot, member, "for")`."""

    def cast(ballot, member, *chosen, expect=302):
        browser.sign_in(make.colleague(member, name=f"Of {member.display_name}"))
        ids = [str(o.id) for o in ballot.options if o.answer in chosen or o.person in chosen]
        where = {"id": ballot.id, "slug": member.slug}
        return browser.fill("governance.cast_vote", {"chosen": ids}, expect=expect, **where)

    return cast


@pytest.fixture
def members(make):
    """Make three members in good standing."""
    return [make.voting_member() for _ in range(3)]


def end(ballot):
    """Let the time of a vote be over."""
    ballot.opens_at, ballot.closes_at = days(-8), days(-1)
