"""A university has hundreds of people here, and each of them counts."""

import pytest


def test_the_last_of_many_people_is_listed(browser, make):
    university = make.Organisation()
    head = make.colleague(university, "administrator", name="Ada")
    for number in range(200):
        make.colleague(university, "member", name=f"Bo {number}")
    make.colleague(university, "member", name="Yngve Vik")
    browser.sign_in(head)
    assert "Yngve Vik" in browser.get("members.people", slug=university.slug).text


def test_the_last_of_many_people_can_be_registered_for_an_event(browser, make):
    university = make.Organisation()
    head = make.colleague(university, "representative", name="Ada")
    for number in range(200):
        make.colleague(university, "member", name=f"Bo {number}")
    last = make.colleague(university, "member", name="Yngve Vik")
    event = make.Event()
    make.ticket(event, 2)
    browser.sign_in(head)
    browser.fill("events.register", {"people-0-who": str(last.id)}, slug=event.slug)
    assert "Yngve Vik" in browser.open("GET", browser.response.headers["Location"]).text


@pytest.mark.both_databases
def test_people_stand_in_the_order_of_the_norwegian_alphabet(browser, make):
    names = ["ada berg", "Élodie Roy", "Yngve Vik", "Øystein Lie", "Åse Moe"]
    university = make.Organisation()
    people = [make.colleague(university, name=name) for name in reversed(names)]
    browser.sign_in(people[0])
    listed = browser.get("members.people", slug=university.slug).main.text
    assert sorted(names, key=listed.index) == names
