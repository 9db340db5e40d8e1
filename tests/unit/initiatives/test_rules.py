"""Who has a right to help, how much of it is aid, and how much is left of it."""

from types import SimpleNamespace as Thing
from uuid import UUID

import pytest
from hypothesis import given, settings, strategies as some

from portal.initiatives import rules
from portal.models import HelpAudience, InitiativeState

GOLD, PLAIN = UUID(int=1), UUID(int=2)


def item(**more):
    given = {
        "is_open": True, "initiative": None, "audience": HelpAudience.MEMBERS, "tiers": [],
        "name_en": "Hours", "name_nb": "Timer", "worth_ore": None, "yearly": None,
    }  # fmt: skip
    return Thing(**(given | more))


@pytest.mark.parametrize(
    ("audience", "tier", "may"),
    [
        (HelpAudience.EVERYBODY, None, True),
        (HelpAudience.MEMBERS, None, False),
        (HelpAudience.MEMBERS, PLAIN, True),
        (HelpAudience.TIERS, None, False),
        (HelpAudience.TIERS, PLAIN, False),
        (HelpAudience.TIERS, GOLD, True),
    ],
)
def test_who_has_a_right_to_it(audience, tier, may):
    offered = item(audience=audience, tiers=[Thing(id=GOLD)])
    assert (rules.missing_right(offered, tier, company="Nordlys") is None) is may


@pytest.mark.parametrize("state", [InitiativeState.DRAFT, InitiativeState.ENDED])
def test_nobody_asks_for_what_is_closed_or_of_an_initiative_that_does_not_run(state):
    for closed in (item(is_open=False), item(initiative=Thing(state=state))):
        assert rules.missing_right(closed, GOLD, company="Nordlys") is rules.NOT_OFFERED


@given(some.integers(1, 1000), some.integers(0, 10**6), some.integers(0, 10**6))
@settings(derandomize=True, max_examples=50)
def test_aid_is_what_it_is_worth_beyond_its_price_and_never_below_nothing(number, worth, price):
    asked = Thing(item=item(worth_ore=worth or None), price_ore=price or None)
    assert rules.aid_of(asked, number) == max(number * worth - number * price, 0)


def test_only_what_is_left_of_a_year_is_promised():
    assert rules.too_many(item(yearly=10), 3, promised=7) is None
    assert rules.too_many(item(yearly=10), 4, promised=7).values == {"left": 3}
    assert rules.too_many(item(), 1000, promised=10**6) is None


def test_what_costs_or_is_aid_is_taken_by_somebody_who_binds_the_company():
    for binding in (True, False):
        free = Thing(item=item(), price_ore=None, binding=binding, quantity=2)
        assert rules.needs_signature(free, 3) is False
        for asked in (
            Thing(
                item=item(worth_ore=1), price_ore=None, binding=binding, declared=True, quantity=2
            ),
            Thing(item=item(), price_ore=1, binding=binding, quantity=2),
        ):
            assert rules.needs_signature(asked, 2) is not binding
            assert rules.needs_signature(asked, 3) is True
