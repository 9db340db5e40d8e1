"""What feeds say of a story works in other programs."""

from portal.news.presentation.feeds import make_links_absolute, xml_text


def test_links_to_our_own_pages_work_elsewhere_and_others_stay():
    text = '<a href="/news/x">x</a> <a href="//else/x">y</a> <a href="https://e/x">z</a>'
    assert make_links_absolute(text, "https://we.example") == (
        '<a href="https://we.example/news/x">x</a> <a href="//else/x">y</a>'
        ' <a href="https://e/x">z</a>'
    )


def test_what_xml_does_not_take_is_left_out():
    assert xml_text("a\x00b\ufffec\td\ud800") == "abc\td"
