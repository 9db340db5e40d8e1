"""The demo tells how a cluster is governed, whole, to readers of either language."""

import pytest
from sqlalchemy import select

from portal.core.wording import Bilingual
from portal.extensions import db
from portal.models import (
    AgendaItem,
    Ballot,
    Body,
    BodyKind,
    BodyMeeting,
    BodySeat,
    Consultation,
    ConsultationAnswer,
    ConsultationQuestion,
    FollowUp,
    Person,
    Resolution,
    SeatRequest,
    Strategy,
    StrategyAction,
    StrategyAim,
    StrategyReview,
    ThoughtOutcome,
    WrittenProcedure,
)
from tests.support.browser import Browser
from tests.support.demo_portal import NOW

#: What the portal keeps in each language.
PAIRED = {
    Body: ("name", "mandate"), Consultation: ("title", "text"), ConsultationQuestion: ("label",),
    Strategy: ("title", "text"), StrategyAim: ("title",), StrategyAction: ("title", "measure"),
    StrategyReview: ("text",), Ballot: ("title", "text"),
}  # fmt: skip
#: What it keeps once for all readers, beside a title.
SINGLE = {
    BodyMeeting: (), AgendaItem: ("text", "proposal", "minutes_text"),
    WrittenProcedure: ("text", "proposal"), Resolution: ("text",),
}  # fmt: skip


def every(model, *which):
    return db.session.scalars(select(model).where(*which)).all()


@pytest.fixture
def copy(demo_portal, server, tmp_path, at):
    """The demo on its own day, for somebody to sign in to."""
    at(NOW)
    with demo_portal.copy(server, tmp_path) as database:
        yield database.app


def test_bodies_meet_resolve_and_have_something_waiting(demo_app):
    kinds = {BodyKind.ASSEMBLY, BodyKind.BOARD, BodyKind.ADVISORY_BOARD, BodyKind.WORKING_GROUP}
    assert {body.kind for body in every(Body)} == kinds
    assert [row.person.name for row in every(SeatRequest, SeatRequest.state == "open")] == [
        "Liis Tammsalu"
    ]
    of_board = select(BodyMeeting.state).join(Body).where(Body.kind == BodyKind.BOARD)
    states = db.session.scalars(of_board.order_by(BodyMeeting.starts_at)).all()
    assert states == [*["approved"] * 6, "minuted", "called"]
    [annual] = every(BodyMeeting, BodyMeeting.body.has(kind=BodyKind.ASSEMBLY))
    assert (annual.state, annual.starts_at > NOW) == ("called", True)
    assert sorted(row.state for row in every(FollowUp)) == [*["done"] * 3, *["open"] * 3]
    [newer] = every(Resolution, Resolution.supersedes_id.is_not(None))
    assert "A lower price for guests" in newer.title
    [deputy] = every(BodySeat, BodySeat.deputy_of_id.is_not(None))
    assert deputy.body.kind is BodyKind.BOARD
    assert [row.resolution.outcome for row in every(WrittenProcedure)] == ["adopted"]


def test_members_were_heard_before_the_strategy_and_are_asked_again(demo_app):
    _earlier, first, second = sorted(every(Consultation), key=lambda row: row.opens_on)
    former, strategy = sorted(every(Strategy), key=lambda row: row.number)
    assert (former.state, former.last_year + 1) == ("replaced", strategy.first_year)
    assert (first.state, strategy.state, second.state) == ("answered", "adopted", "published")
    assert first.closes_on < strategy.resolution.decided_on < second.opens_on
    assert (
        "on the strategy" in db.session.get(AgendaItem, strategy.resolution.item_id).meeting.title
    )
    assert second.opens_on < NOW.date() < second.closes_on
    answered = every(ConsultationAnswer, ConsultationAnswer.outcome.is_not(None))
    assert {row.outcome for row in answered} == set(ThoughtOutcome)
    assert all(row.response.told_at and row.reason_en and row.reason_nb for row in answered)
    # Members write in their own language: each consultation has thoughts in both.
    for consultation, beginnings in (
        (first, ("Bring three buyers", "Et lydtett rom")),
        (second, ("Customs papers", "Vi finner ingen")),
    ):
        for words in beginnings:
            [thought] = every(ConsultationAnswer, ConsultationAnswer.text.startswith(words))
            assert thought.response.consultation_id == consultation.id


def test_what_the_office_wrote_is_there_in_both_languages(demo_app):
    for model, names in PAIRED.items():
        for row in every(model):
            for name in names:
                assert len({"", getattr(row, f"{name}_en"), getattr(row, f"{name}_nb")}) == 3
    [vote] = every(Ballot, Ballot.resolution_id.is_not(None))
    assert vote.resolution.titles == Bilingual.of(vote, "title")
    assert vote.resolution.texts == Bilingual.of(vote, "text")
    for model, names in SINGLE.items():
        for row in set(every(model)) - {vote.resolution}:
            assert " / " in row.title
            texts = [getattr(row, name) for name in names]
            assert all("\n\nIn English: " in text for text in texts if text), row.title


def test_the_story_is_read_on_its_pages_in_either_language(copy):
    with copy.app_context():
        [reader] = every(Person, Person.name == "Ragnhild Tveitnes")
        [budget] = every(BodyMeeting, BodyMeeting.title.contains("on the budget"))
        [annual] = every(BodyMeeting, BodyMeeting.title.contains("Annual meeting"))
        [thought] = every(ConsultationAnswer, ConsultationAnswer.text.startswith("Bring three"))
        [norwegian] = every(ConsultationAnswer, ConsultationAnswer.text.startswith("Et lydtett"))
        [vote] = every(Ballot, Ballot.resolution_id.is_not(None))
        consultation_id, assembly = thought.response.consultation_id, vote.body.slug
    fee = ["Membership fee for the coming year"], ["Medlemskontingent for neste år"]
    wording = ["The fee stays as it is", *fee[0]], ["Kontingenten er uendret", *fee[1]]
    browser = Browser(copy)
    browser.sign_in(reader)
    story = [
        ("body", {"slug": "the-board"},
         ["It meets six times a year."], ["Det møtes seks ganger i året."]),
        ("minutes", {"id": budget.id},
         ["The year’s budget", "The board adopts the budget", "Stepped out: Anne Grethe Solbakk"],
         ["Budsjett for året", "Styret vedtar budsjettet", "Anne Grethe forlot rommet."]),
        ("consultation", {"id": consultation_id},
         ["3.9 of 5 on average", "Shared rooms and machines", "From the fjord to every screen"],
         ["3,9 av 5", "Felles rom og maskiner", "Fra fjorden til alle skjermer"]),
        ("consultation_thought", {"id": thought.id},
         ["Two visits a year cost less", "Invite buyers to Bergen", "Buyers came twice"],
         ["To besøk i året koster mindre", "Inviter innkjøpere", "Innkjøperne kom to ganger"]),
        ("consultation_thought", {"id": norwegian.id},
         [norwegian.text, "The old mixing room"], [norwegian.text, "Det gamle mikserommet"]),
        ("meeting", {"id": annual.id},
         ["Secret votes in this meeting", "The empty seat on the board"], ["Hemmelige avstemn"]),
        ("ballot", {"id": vote.id}, *wording),
        ("resolution", {"id": vote.resolution_id}, *wording),
        ("resolutions", {"q": "four per cent"}, *fee),
        ("resolutions", {"q": "fire prosent"}, *fee),
        ("body", {"slug": assembly}, *fee),
        ("strategy", {},
         ["Sold abroad from the first year", "Buyers came twice"],
         ["Salg i utlandet fra første år", "Innkjøperne kom to ganger"]),
        ("strategy_action", {"id": thought.action_id},
         ["Eleven contracts after the visit"], ["Elleve kontrakter etter besøket"]),
    ]  # fmt: skip
    for view, where, *expected in story:
        for language, words in zip(("en", "nb"), expected, strict=True):
            browser.language = language
            text = browser.get(f"governance.{view}", **where).main.text
            assert [each for each in words if each not in text] == [], (view, language)
