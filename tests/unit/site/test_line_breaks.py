"""How texts are written for pages."""

import pytest
from markupsafe import Markup

from portal.web.context import breakable_address, unbroken


@pytest.mark.parametrize(
    ("address", "html"),
    [
        ("ada@example.org", "ada@<wbr>example.org"),
        ("<b>@example.org", "&lt;b&gt;@<wbr>example.org"),
        ("–", "–"),
    ],
)
def test_a_long_address_breaks_behind_its_at_and_brings_no_markup(address, html):
    assert breakable_address(address) == html


@pytest.mark.parametrize(
    ("heading", "html"),
    [
        (Markup("Your e-mail"), 'Your <span class="nowrap">e-mail</span>'),
        (Markup("<b>E-posten</b>"), '<b><span class="nowrap">E-posten</span></b>'),
        ("<b> are-as-they-are", "&lt;b&gt; are-as-they-are"),
    ],
)
def test_no_line_of_a_heading_ends_within_a_word_such_as_email(heading, html):
    assert unbroken(heading) == html
