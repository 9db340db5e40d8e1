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
