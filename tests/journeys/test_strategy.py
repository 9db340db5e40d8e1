"""From a member's thought to the adopted strategy, and the letter that tells them of it."""

from datetime import timedelta

import pytest

from portal.platform import jobs
from tests.factories.base import days
from tests.factories.members import today
from tests.journeys.visitor import LINK, Visitor

MEMBER, OFFICE = "kari@fjord.example", "olga@cluster.example"
TITLE, THOUGHT = "What do we do until 2030?", "A quiet room for recordings."


@pytest.fixture
def people(db_session, make, credentials):
    """A member, somebody of the office, and a resolution of the board."""
    fjord = make.Organisation(display_name="Fjord Media")
    make.MembershipPeriod(membership=make.Membership(organisation=fjord))
    make.colleague(fjord, "representative", name="Kari Nes", email=MEMBER, **credentials)
    make.staff("membership", name="Olga Vik", email=OFFICE, **credentials)
    adopted = {"title": "The strategy until 2030", "decided_on": days(16).date()}
    make.Resolution(number="2026-9", **adopted)
    db_session.commit()


def ask(olga: Visitor) -> None:
    """Draft a consultation with two questions, and publish it."""
    olga.sign_in(OFFICE)
    olga.go("/consultations")
    olga.follow("Draft a consultation")
    olga.fill("Title in English", TITLE)
    olga.fill("Title in Norwegian", TITLE)
    olga.fill("First day", today().isoformat())
    olga.fill("Last day", (today() + timedelta(days=14)).isoformat())
    olga.press("Save")
    for question, kind in (("What do you miss?", 0), ("How are we doing?", 2)):
        olga.follow("Add a question")
        olga.fill("Question in English", question)
        olga.fill("Question in Norwegian", question)
        olga.page.get_by_label(olga.label_pattern("How it is answered")).select_option(index=kind)
        olga.press("Save")
    olga.confirm("Publish")
    olga.sees("It is published. Whoever is asked gets a letter when it opens.")


def answer(kari: Visitor) -> None:
    """Follow the letter, keep a draft, and send it."""
    kari.go(kari.letter(MEMBER))
    kari.sign_in(MEMBER)
    kari.fill("What do you miss?", THOUGHT)
    kari.press("Keep as a draft")
    kari.sees("The draft is kept. Nobody else counts it until you send it.")
    kari.tick("5, highest")
    kari.tick("Our name may stand beside what we wrote")
    kari.press("Send")
    kari.sees("Thank you. You can change your answer until it closes.")


def write_strategy(olga: Visitor) -> None:
    """Begin a strategy with one aim."""
    olga.sign_in(OFFICE)
    olga.go("/strategy/versions")
    olga.follow("Begin a new version")
    olga.fill("Title in English", "Further together")
    olga.fill("Title in Norwegian", "Further together")
    olga.press("Keep as a draft")
    olga.follow("Add an aim")
    olga.fill("Title in English", "Rooms that we share")
    olga.fill("Title in Norwegian", "Rooms that we share")
    olga.press("Save")


def take_up(olga: Visitor) -> None:
    """Say what became of the thought, and publish it."""
    olga.go("/consultations")
    olga.follow(TITLE)
    olga.follow("Say what became of the thoughts")
    olga.tick(f"What do you miss? – {THOUGHT}")
    olga.fill("Because", "Seven of you asked for one.")
    olga.choose("Where it went", "Rooms that we share")
    olga.press("Save")
    olga.follow("Back to the consultation")
    olga.confirm("Publish what became of it")


def read_draft(olga: Visitor, kari: Visitor) -> None:
    """Let the draft be read, and find it as a member."""
    olga.go("/strategy/versions")
    olga.follow("Further together")
    olga.press("Let it be read")
    kari.sign_in(MEMBER)
    kari.go("/strategy")
    kari.follow("Read the draft")
    kari.sees("Rooms that we share")


def adopt(olga: Visitor) -> None:
    """Enter the resolution of the board."""
    olga.go("/strategy/versions")
    olga.follow("Further together")
    olga.follow("Enter that it is adopted")
    olga.choose("Resolution", "2026-9 · The strategy until 2030")
    olga.press("It is adopted")


def work(visitor: Visitor) -> None:
    """Let the worker do what waits."""
    with visitor.app.app_context():
        jobs.drain()


def test_a_thought_becomes_a_part_of_the_strategy(people, visitors, pass_time):
    olga, kari, stranger = visitors(), visitors(), visitors(script=False)
    ask(olga)
    work(olga)
    answer(kari)
    pass_time(timedelta(days=16))
    write_strategy(olga)
    read_draft(olga, kari)
    take_up(olga)
    work(olga)
    letter = " ".join(kari.newest_letter(MEMBER).text.split())
    assert all(each in letter for each in (THOUGHT, "Seven of you asked", "Rooms that we share"))
    adopt(olga)
    kari.go(next(path for path in LINK.findall(letter) if path.startswith("/consultations")))
    kari.sees("Taken up")
    kari.page.get_by_role("link", name=kari.label_pattern("Follow this thought")).click()
    kari.check_page()
    for said in (THOUGHT, "Fjord Media", "Rooms that we share", "2026-9"):
        kari.sees(said)
    kari.go("/strategy")
    assert kari.heading() == "Further together"
    stranger.go("/strategy")
    stranger.does_not_see("Rooms that we share")
