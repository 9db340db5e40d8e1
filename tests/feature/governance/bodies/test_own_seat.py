"""Who hands on their own seat lands on a page that they may still open."""


def test_a_chair_who_hands_on_is_not_led_to_the_closed_page_of_the_group(browser, make):
    group = make.Body(kind="working_group", audience="body")
    seat, successor = make.BodySeat(body=group, role="chair"), make.Person()
    browser.sign_in(seat.person)
    browser.fill("governance.hand_on_seat", {"email": successor.email}, id=seat.id)
    assert "has a seat" in browser.open("GET", browser.response.location).text
