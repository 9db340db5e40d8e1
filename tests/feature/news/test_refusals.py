"""What editors are told when somebody else was first."""

from portal.models import Tag
from tests.support.open_forms import OpenForm
from tests.support.refusals import count


def test_a_tag_is_not_merged_into_one_that_has_just_gone(
    desk, another_browser, session, make, editor
):
    boats, ships, ferries = (make.Tag().id for _each in range(3))
    another_browser.sign_in(editor)
    form = OpenForm(desk, "news.merge_tag", {"into": ships}, id=boats)
    other = OpenForm(another_browser, "news.merge_tag", {"into": ferries}, id=ships)
    said = form.refusal(at="into", meanwhile=other.send)
    assert "That tag has just become a part of another." in said
    assert count(session, Tag) == 2
