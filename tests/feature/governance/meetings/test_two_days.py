"""A meeting that goes on overnight."""

import pytest

from portal.governance.meetings.mails.meetings import change_letters, invitation_letters
from portal.models import BodyKind
from portal.platform import language
from tests.feature.governance.meetings.test_corrected_seats import (
    march,
    note_all,
    present,
    sent_minutes,
)

pytestmark = pytest.mark.both_databases


@pytest.fixture
def seminar(make, board, at):
    """The board meets from the morning of 5 March to the afternoon of the next day."""
    at(march(1))
    return make.BodyMeeting(body=board, title="Seminar", starts_at=march(5, 8), minutes=31 * 60)


@pytest.mark.parametrize(("hour", "is_next"), [(14, True), (15, False)])
def test_it_is_the_next_one_until_it_ends(browser, seminar, per, at, hour, is_next):
    at(march(6, hour))
    browser.sign_in(per)
    assert ("Seminar" in browser.get("governance.body", slug="styret").main.text) is is_next


@pytest.mark.parametrize(("hours", "is_listed"), [(31, True), (15, False)], ids=["on", "midnight"])
def test_a_secret_vote_of_the_second_day_belongs_to_it(browser, make, seminar, hours, is_listed):
    seminar.body.kind, seminar.minutes = BodyKind.ASSEMBLY, hours * 60
    make.ballot(body=seminar.body, secret=True, opens_at=march(6, 9), closes_at=march(6, 10))
    browser.sign_in(make.staff("membership"))
    page = browser.get("governance.meeting", id=seminar.id)
    assert ("New statutes" in page.main.text) is is_listed


def test_whose_seat_begins_on_the_second_day_can_have_come(browser, make, seminar, per, elect, at):
    make.AgendaItem(meeting=seminar, minutes_text="Talked.")
    elect("Eva Moe", ends_at=march(5, 23))
    elect("Liv Aas", starts_at=march(5, 23))
    elect("Ola Berg", starts_at=march(6, 23))
    at(march(8))
    browser.sign_in(make.staff("membership"))
    note_all(browser, seminar)
    assert present(browser, seminar) == "2 of 2"
    assert "Was there Eva Moe, Liv Aas, Per Dahl Have" in sent_minutes(browser, seminar)


@pytest.mark.parametrize(("hours", "end"), [(31, "Saturday 6 March 2027 at 16:00"), (2, "11:00")])
def test_its_page_and_letters_say_when_it_ends(app, browser, seminar, per, hours, end):
    seminar.minutes = hours * 60
    browser.sign_in(per)
    texts = [browser.get("governance.meeting", id=seminar.id).main.text]
    for write in (invitation_letters, change_letters):
        with app.app_context(), language.in_language("en"):
            [letter] = write(seminar, [per], now=march(1))
            texts.append(language.translate_sentence(letter.paragraphs[0]))
    for text in texts:
        assert f"Friday 5 March 2027 at 09:00 to {end}" in " ".join(text.split())
