"""What the cluster resolved, its strategy and its consultations are found by who may read them."""

import pytest

from portal.models import ConsultationState, GovernanceAudience, StrategyState

pytestmark = pytest.mark.both_databases


@pytest.fixture
def things(make, index):
    """One of each kind for everybody, and one for members."""
    for audience, word in (
        (GovernanceAudience.EVERYBODY, "open"),
        (GovernanceAudience.MEMBERS, "closed"),
    ):
        make.Resolution(title=f"Lighthouse {word}", text="We keep it.", audience=audience)
        make.Consultation(
            title_en=f"Lighthouse {word}", title_nb="", audience=audience,
            state=ConsultationState.PUBLISHED,
        )  # fmt: skip
    aim = make.StrategyAim(
        strategy=make.Strategy(
            title_en="Lighthouse years",
            audience=GovernanceAudience.MEMBERS,
        ),
        title_en="More lamps",
    )  # fmt: skip
    make.StrategyAction(aim=aim, title_en="Paint the lighthouse")
    make.Strategy(title_en="Lighthouse draft", state=StrategyState.DRAFT, resolution=None)
    index()


def test_a_stranger_finds_what_everybody_reads(find, things):
    assert find("lighthouse") == {
        "Resolutions": ["Lighthouse open"],
        "Consultations": ["Lighthouse open"],
    }


def test_members_find_what_is_meant_for_them(browser, find, make, things):
    browser.sign_in(make.colleague(make.voting_member(), "member"))
    assert find("lighthouse") == {
        "Resolutions": ["Lighthouse closed", "Lighthouse open"],
        "Strategy": ["Lighthouse years"],
        "Actions of the strategy": ["Paint the lighthouse"],
        "Consultations": ["Lighthouse closed", "Lighthouse open"],
    }
    assert find("lamps") == {"Strategy": ["Lighthouse years"]}


def test_a_resolution_of_the_members_is_found_in_its_readers_language(browser, find, make, index):
    titles = {"title": "Lighthouse fee", "title_en": "Lighthouse fee", "title_nb": "Fyravgift"}
    make.Resolution(**titles, text_nb="Alle betaler.", audience=GovernanceAudience.EVERYBODY)
    index()
    assert find("lighthouse") == {"Resolutions": ["Lighthouse fee"]}
    browser.language = "nb"
    assert find("betaler") == {"Vedtak": ["Fyravgift"]}


def test_an_aim_is_found_as_soon_as_it_is_added(browser, find, index, make):
    strategy = make.Strategy(title_en="Ahead", state="draft", resolution=None)
    index()
    browser.sign_in(make.staff("membership"))
    browser.fill("governance.add_aim", {"title_en": "Quiet harbours"}, id=strategy.id)
    assert find("harbours") == {"Strategy": ["Ahead"]}


def test_a_strategy_is_found_by_what_an_aim_says_below_its_title(browser, find, make):
    strategy = make.Strategy(title_en="Ahead", state="draft", resolution=None)
    browser.sign_in(make.staff("membership"))
    aim = {"title_en": "Quiet harbours", "text_en": "Every **ferry** runs on hydrogen."}
    browser.fill("governance.add_aim", aim, id=strategy.id)
    assert find("hydrogen") == {"Strategy": ["Ahead"]}
    assert "Every ferry runs on hydrogen." in browser.get("search.results", q="hydrogen").main.text
