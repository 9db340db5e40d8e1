"""The filters above a list."""

import pytest

from tests.journeys.visitor import DESK, PHONE

EMAIL = "ingrid@cluster.example"
#: How many pixels the chosen option is wider than the room for it.
HIDDEN = """select => {
  const style = getComputedStyle(select), pen = document.createElement("canvas").getContext("2d");
  pen.font = `${style.fontSize} ${style.fontFamily}`;
  const room = select.clientWidth - parseFloat(style.paddingLeft) - parseFloat(style.paddingRight);
  return pen.measureText(select.selectedOptions[0].text).width - room;
}"""


@pytest.mark.parametrize(
    ("variant", "show"), [(DESK, "unrepresented"), (PHONE, "unconfirmed")], ids=str
)
def test_what_is_chosen_can_be_read(db_session, make, credentials, visitor, show):
    make.staff("membership", email=EMAIL, **credentials)
    db_session.commit()
    visitor.sign_in(EMAIL)
    visitor.go(f"/admin/organisations?show={show}")
    chosen = visitor.page.locator(".filters select")
    assert chosen.input_value() == show
    assert chosen.evaluate(HIDDEN) < 2
