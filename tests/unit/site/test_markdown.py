"""What editors write is shown as they meant it, and can do no harm."""

import pytest
from hypothesis import given, settings, strategies as st

from portal.web.markdown import render, summary

PROGRAMME = """17:00 Doors and soup
17:30 Aslak Juvik, Lydfyr

•\tBring a coat
•\tBring a friend
Ask Ola <ola@fjord.example> or see www.fjord.example.

#1 in Europe, > 200 guests, NRK_beta_2026 and 3*4*5.

2026. That was the year."""


def test_paragraphs_headings_lists_and_links():
    assert render("## What\n\nWe *do* it:\n\n- **well**\n- [here](/join)") == (
        "<h2>What</h2>\n<p>We <em>do</em> it:</p>\n<ul>\n<li><strong>well</strong></li>\n"
        '<li><a href="/join" rel="noopener">here</a></li>\n</ul>\n'
    )


@pytest.mark.parametrize(
    ("written", "leads_to"),
    [
        ("post@example.org", "mailto:post@example.org"),
        ("example.org/lab?a=1", "https://example.org/lab?a=1"),
        ("www.example.org", "https://www.example.org"),
        ("/about", "/about"),
        ("news/feed.atom", "news/feed.atom"),
        ("#more", "#more"),
        ("https://example.org/@lab", "https://example.org/@lab"),
        ("mailto:post@example.org", "mailto:post@example.org"),
        ("tel:+4755000000", "tel:+4755000000"),
    ],
)
def test_a_link_without_a_scheme_leads_where_it_was_meant_to(written, leads_to):
    assert f'<a href="{leads_to}"' in render(f"[words]({written})")


def test_a_first_heading_makes_room_for_that_of_the_page():
    assert render("# Big") == "<h2>Big</h2>\n"


@pytest.mark.parametrize(
    ("written", "never"),
    [
        ("<script>alert(1)</script>", "<script"),
        ("<img src=x onerror=alert(1)>", "<img"),
        ("[x](javascript:alert(1))", "href"),
        ("[x](data:text/html;base64,AAAA)", "href"),
        ("[x](vbscript:alert(1))", "href"),
        ("![spy](https://evil.example/a.gif)", "<img"),
        ("<style>*{display:none}</style>", "<style"),
        ('<a href="/" onclick="alert(1)">x</a>', "<a "),
        ("<iframe src=//evil.example></iframe>", "<iframe"),
    ],
)
def test_nothing_but_words_comes_through(written, never):
    assert never not in render(written)


def test_a_programme_pasted_from_word_stays_as_it_is():
    assert render(PROGRAMME) == (
        "<p>17:00 Doors and soup<br>\n17:30 Aslak Juvik, Lydfyr</p>\n"
        "<ul>\n<li>Bring a coat</li>\n<li>Bring a friend</li>\n</ul>\n"
        '<p>Ask Ola <a href="mailto:ola@fjord.example" rel="noopener">ola@fjord.example</a> or see '
        '<a href="https://www.fjord.example" rel="noopener">www.fjord.example</a>.</p>\n'
        "<p>#1 in Europe, &gt; 200 guests, NRK_beta_2026 and 3*4*5.</p>\n"
        "<p>2026. That was the year.</p>\n"
    )


@pytest.mark.parametrize(
    "text",
    [
        "17. mai\n1. juni",
        "1. desember\n15. desember",
        "Founded in\n\n2019.",
        "> 100 guests",
        "[1]: https://x.no",
        "Day\n===",
    ],
)
def test_what_is_no_mark_stays(text):
    assert render(text).striptags() == " ".join(text.split())


def test_numbers_that_count_on_are_a_list():
    listed = render("1. Soup\n2. Talk\n\t◦ Questions\n3. Coffee")
    assert listed.count("<li>") == 4
    assert "<ol>" in listed


@settings(max_examples=100, deadline=None, derandomize=True, database=None)
@given(st.text("aø17 .,:;()/\n<", max_size=60))  # without a 2, no numbers count on
def test_words_and_numbers_are_never_lost(text):
    assert "".join(render(text).striptags().split()) == "".join(text.split())


def test_a_summary_is_short_and_ends_at_a_word():
    assert summary("Some **strong** words.") == "Some strong words."
    long = summary("word " * 100)
    assert len(long) <= 161
    assert long.endswith("word…")
