"""After a merger, all earlier aid of both companies counts."""

import pytest
from sqlalchemy import select

from portal.members.merges.preview import sentences
from portal.models import AidHistory, MergeRecord
from tests.feature.governance.merges import merge_organisations


@pytest.mark.parametrize(
    ("number", "is_confirmed", "stays_confirmed"),
    [("310000022", False, False), ("310000022", True, True), (None, False, True)],
    ids=["bought, its aid unknown", "bought, its aid known", "entered twice"],
)
def test_earlier_aid_stays_confirmed_only_where_that_of_a_bought_company_is_known(
    app, session, make, number, is_confirmed, stays_confirmed
):
    kept = make.Organisation(number_kind="norwegian", number="310000014")
    lost = make.Organisation(number_kind="norwegian" if number else "none", number=number)
    for company in (kept, lost) if is_confirmed else (kept,):
        make.AidHistory(organisation_id=company.id)
    other = make.AidHistory().organisation_id
    merge_organisations(app, session, make, kept, lost)
    assert other in session.scalars(select(AidHistory.organisation_id))
    assert (kept.id in session.scalars(select(AidHistory.organisation_id))) is stays_confirmed
    preview = sentences(session.scalars(select(MergeRecord)).one().counted["clashes"])
    assert any("granted nothing" in each.text for each in preview) is not stays_confirmed
