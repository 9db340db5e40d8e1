"""A list that is too long for one file is refused: a cut file would pass for the whole list."""

import pytest

from portal.platform import paging


@pytest.mark.parametrize(
    "download",
    ["export_members", "export_organisations", "export_register", "export_register_roles"],
)
def test_a_download_is_whole_or_refused(browser, make, monkeypatch, download):
    for name in ("Fjord", "Skog"):
        organisation = make.Organisation(display_name=name)
        make.MembershipPeriod(membership=make.Membership(organisation=organisation))
        make.colleague(organisation)
    browser.sign_in(make.staff("membership"))
    monkeypatch.setattr(paging, "MOST_IN_FILE", 2)
    browser.get(f"members.{download}")
    assert "Fjord" in browser.response.text
    assert "Skog" in browser.response.text
    monkeypatch.setattr(paging, "MOST_IN_FILE", 1)
    assert "too many for one file" in browser.get(f"members.{download}", expect=409).text
