"""A button that is clicked twice sends its form once."""

import pytest

from portal.models import CallStage, Programme
from tests.journeys.visitor import PASSWORD


@pytest.fixture
def staff(db_session, make, credentials, visitor):
    make.staff("programmes", email="kari@cluster.example", **credentials)
    db_session.commit()
    visitor.sign_in("kari@cluster.example", PASSWORD)
    return visitor


def click_twice_on_a_slow_line(page, button) -> list[str]:
    """Click twice before any answer comes; return the methods of what the browser asked for."""
    button.scroll_into_view_if_needed()
    box, held = button.bounding_box(), []
    page.route("**/programmes/**", lambda route: held.append(route))
    for _click in range(2):
        page.mouse.click(box["x"] + 10, box["y"] + 10)
        page.wait_for_timeout(100)
    methods = [route.request.method for route in held]
    with page.expect_navigation():
        page.unroute_all(behavior="ignoreErrors")
    return methods


def test_a_double_click_makes_one_programme(db_session, staff):
    staff.go("/programmes/manage/programmes/new")
    staff.page.fill("[name=name_en]", "Harbour")
    button = staff.page.locator("main form .btn-primary")
    assert click_twice_on_a_slow_line(staff.page, button) == ["POST"]
    db_session.rollback()
    assert db_session.query(Programme).count() == 1


@pytest.fixture
def yes(db_session, make, staff):
    """The button that confirms the removal of one of four stages."""
    call = make.Call()
    for position in range(1, 5):
        make.CallStage(call=call, position=position)
    db_session.commit()
    staff.go(f"/programmes/manage/calls/{call.id}/stages")
    staff.button("Remove").first.click()
    return staff.page.locator("dialog[open] button").first


def test_a_double_click_in_a_dialog_opens_no_link_behind_it(db_session, staff, yes):
    assert click_twice_on_a_slow_line(staff.page, yes) == ["POST"]
    db_session.rollback()
    assert db_session.query(CallStage).count() == 3


def second_click_sends(page, button) -> bool:
    """Let the second click of a double click alone hit a button; tell whether a form was sent."""
    methods = []
    page.on("request", lambda request: methods.append(request.method))
    button.hover()
    page.mouse.down(click_count=2)
    page.mouse.up(click_count=2)
    page.wait_for_timeout(300)
    return "POST" in methods


def test_a_double_click_does_not_answer_the_question_that_it_opens(db_session, staff, yes):
    assert not second_click_sends(staff.page, yes)
    with staff.page.expect_navigation():
        yes.click()
    db_session.rollback()
    assert db_session.query(CallStage).count() == 3


def test_a_double_click_presses_no_button_of_the_page_that_it_opens(staff):
    staff.go("/programmes/manage/programmes/new")
    staff.page.fill("[name=name_en]", "Harbour")
    assert not second_click_sends(staff.page, staff.page.locator("main form .btn-primary"))
