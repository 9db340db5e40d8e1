"""After a merger, all earlier aid of both companies counts."""

import pytest
from sqlalchemy import select

from portal.aid import jobs
from portal.members.merges.preview import sentences
from portal.models import AidDeclaration, AidHistory, CompanyGroupLink, MergeRecord
from tests.factories.base import days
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


@pytest.mark.both_databases
def test_staff_are_asked_whether_a_buyer_counts_together_with_the_seller(
    app, browser, session, make
):
    seller, sold, buyer = (
        make.Organisation(number_kind="norwegian", number=number)
        for number in ("310000014", "310000022", "310000030")
    )
    make.ControlLink(parent=seller, child=sold, state="confirmed", judged_at=days(-90))
    session.add(
        CompanyGroupLink(
            organisation_id=seller.id, parent=seller.number, child=sold.number, kind="KDAT",
            parent_name="Seller", child_name="Sold", basis="100 %", asked_at=days(0),
            ended_on=days(-1).date(),
        )
    )  # fmt: skip
    merge_organisations(app, session, make, buyer, sold)
    with app.app_context():
        jobs.propose_links()
    browser.sign_in(make.staff("programmes"))
    assert "does not tell of it any more" in browser.get("aid.index").text


def test_the_declaration_of_the_kept_company_stays(app, session, make):
    kept, lost = make.Organisation(), make.Organisation()
    for company in kept, lost:
        session.add(AidDeclaration(organisation_id=company.id, asked_at=days(-1)))
    merge_organisations(app, session, make, kept, lost)
    assert session.scalars(select(AidDeclaration.organisation_id)).all() == [kept.id]
