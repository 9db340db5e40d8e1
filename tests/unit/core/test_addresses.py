"""E-mail addresses are found in what people copy."""

import pytest
from hypothesis import given, settings, strategies as st

from portal.core.addresses import email_address, name_beside


@pytest.mark.parametrize(
    "typed",
    [
        "kari@firma.no",
        " Kari@Firma.no\u200b",
        "kari@\u00adfirma.no\ufeff",
        "mailto:kari@firma.no",
        "Kari Moe <kari@firma.no>;",
        "<kari@firma.no>",
        "kari@firma.no.",
        "kari@firma.no\u00a0",
    ],
)
def test_an_address_is_kept_alone_and_in_lower_case(typed):
    assert email_address(typed) == "kari@firma.no"


@pytest.mark.parametrize(
    ("typed", "name"),
    [
        ("Kåre Øvrebø <kare@example.org>", "Kåre Øvrebø"),
        ('"Øvrebø,  Kåre" <kare@example.org>;', "Kåre Øvrebø"),
        ("kare@example.org", ""),
        ("<kare@example.org>", ""),
        (None, ""),
    ],
)
def test_a_name_is_found_beside_an_address(typed, name):
    assert name_beside(typed) == name


@settings(max_examples=100, deadline=None, derandomize=True, database=None)
@given(st.emails())
def test_an_address_that_is_kept_is_read_back_the_same(typed):
    assert email_address(email_address(typed)) == email_address(typed)


@pytest.mark.parametrize(
    "sent", ["kari@blåbær.no", "Kari@BLÅBÆR.no", "kari@xn--blbr-roah.no", "Kari@XN--BLBR-ROAH.NO"]
)
def test_a_domain_is_kept_in_its_own_letters_whichever_browser_sent_it(sent):
    assert email_address(sent) == "kari@blåbær.no"


@pytest.mark.parametrize("typed", ["kari@xn--.no", "kari@xn--a.no", "xn--blbr-roah@firma.no"])
def test_what_only_looks_like_such_a_domain_stays(typed):
    assert email_address(typed) == typed


@settings(max_examples=200, deadline=None, derandomize=True, database=None)
@given(st.text(st.characters(categories=["L", "M", "Cf"]), min_size=1, max_size=6))
def test_any_name_in_plain_letters_is_read_back_the_same(name):
    kept = email_address(f"kari@xn--{name.encode('punycode').decode()}.no")
    assert email_address(kept) == kept
