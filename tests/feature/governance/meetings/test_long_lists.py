"""What a board has resolved and proposed over many years stays within reach."""

import pytest

from tests.factories.base import days


def test_a_resolution_of_long_ago_can_be_replaced(browser, make, board, kari):
    old = make.Resolution(body=board, decided_on=days(-900).date())
    for _resolution in range(100):
        make.Resolution(body=board)
    browser.sign_in(kari)
    page = browser.get("governance.propose_in_writing", slug=board.slug)
    assert page.select(f"#replaces_id option[value='{old.id}']")


@pytest.mark.both_databases
def test_earlier_proposals_in_writing_can_be_shown(browser, make, board, kari):
    for number in range(11):
        make.WrittenProcedure(body=board, title=f"Lease {number}", closes_at=days(number + 1))
    browser.sign_in(kari)
    page = browser.get("governance.meetings", slug=board.slug)
    page = browser.open("GET", page.select_one("[aria-labelledby=written] > p a")["href"])
    assert page.select("[aria-labelledby=written] .rows a")[-1].text == "Lease 0"


def test_a_meeting_says_when_more_is_to_be_done_than_it_lists(browser, make, board, meeting, kari):
    for _resolution in range(21):
        make.FollowUp(resolution=make.Resolution(body=board), owner=kari)
    browser.sign_in(kari)
    page = browser.get("governance.meeting", id=meeting.id)
    assert "The first 20 are shown." in page.select_one("[aria-labelledby=owed]").text
    done = make.FollowUp(
        resolution=make.Resolution(body=board, title="Over"), state="done", closed_at=days(0)
    )
    page = browser.open("GET", page.select_one("[aria-labelledby=owed] > p a")["href"])
    assert len(page.select("main a[href*='/resolutions/0']")) == 21
    assert done.resolution.title not in page.main.text


def test_the_last_by_name_can_be_given_a_task_where_many_sit_in_groups(browser, make, board, kari):
    group = make.Body(kind="working_group")
    for number in range(500):
        make.BodySeat(body=group, person=make.Person(name=f"Anne {number}"))
    resolution = make.Resolution(body=board)
    browser.sign_in(kari)
    page = browser.get("governance.entrust_resolution", id=resolution.id)
    assert page.select(f"#owner_id option[value='{kari.id}']")
