"""How texts are written for pages."""

from datetime import date

import pytest
from markupsafe import Markup

from portal.web.context import breakable_address, span, unbroken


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


@pytest.mark.parametrize(("last", "words"), [(3, "3 May 2027"), (4, "3 May 2027 to 4 May 2027")])
def test_a_span_of_one_day_names_it_once(app, last, words):
    with app.test_request_context():
        assert span(app.jinja_env, date(2027, 5, 3), date(2027, 5, last)).striptags() == words
