"""What a reviewer names as a tie is compared with the names of applicants."""

import pytest

from portal.programmes.queries.assignment import is_alike


@pytest.mark.parametrize(
    "named", ["•\tAlfa AS", "1.\tAlfa", "Beta, Alfa AS", "Styreleder i Alfa AS"]
)
def test_a_name_is_found_in_a_line_of_a_list_or_a_phrase(named):
    assert is_alike(named, "Alfa AS")


@pytest.mark.parametrize(("named", "applicant"), [("Sjøkraft", "Kraft"), ("Marine", "Nord Marine")])
def test_a_part_of_a_name_is_no_name(named, applicant):
    assert not is_alike(named, applicant)
