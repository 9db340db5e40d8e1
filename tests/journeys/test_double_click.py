"""A button that is clicked twice sends its form once."""

from portal.models import Programme
from tests.journeys.visitor import PASSWORD


def test_a_double_click_on_a_slow_line_makes_one_programme(db_session, make, credentials, visitor):
    make.staff("programmes", email="kari@cluster.example", **credentials)
    db_session.commit()
    visitor.sign_in("kari@cluster.example", PASSWORD)
    visitor.go("/programmes/manage/programmes/new")
    visitor.page.fill("[name=name_en]", "Harbour")
    button = visitor.page.locator("main form .btn-primary")
    button.scroll_into_view_if_needed()
    box, held = button.bounding_box(), []
    visitor.page.route("**/programmes/new", lambda route: held.append(route))

    for _click in range(2):
        visitor.page.mouse.click(box["x"] + 10, box["y"] + 10)
        visitor.page.wait_for_timeout(150)

    assert len(held) == 1
    with visitor.page.expect_navigation():
        held[0].continue_()
    db_session.rollback()
    assert db_session.query(Programme).count() == 1
