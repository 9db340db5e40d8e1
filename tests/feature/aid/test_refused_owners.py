"""Links that are proposed after those to the owner of a group were refused."""

import pytest
from sqlalchemy import select

from portal.aid import jobs
from portal.models import CompanyGroupLink, ControlLink
from tests.factories.base import days

pytestmark = pytest.mark.both_databases


def test_parent_and_daughter_are_proposed_though_their_owner_is_refused(
    app, browser, session, make
):
    owner, parent, daughter = (
        make.Organisation(number_kind="norwegian", number=number)
        for number in ("310000014", "310000022", "310000030")
    )
    for one, other in ((owner, parent), (parent, daughter)):
        session.add(CompanyGroupLink(
            organisation_id=other.id, parent=one.number, child=other.number, kind="KDAT",
            parent_name=one.display_name, child_name=other.display_name, basis="100 %",
            asked_at=days(0),
        ))  # fmt: skip
    make.Organisation(number_kind="foreign", country="SE", number=daughter.number)
    make.Organisation(number_kind="foreign", country="DK", number=parent.number)
    sold = make.Organisation(number_kind="norwegian", number="310000049")
    session.add(CompanyGroupLink(
        organisation_id=sold.id, parent=parent.number, child=sold.number, kind="KDAT",
        parent_name=parent.display_name, child_name=sold.display_name, basis="100 %",
        asked_at=days(0), ended_on=days(-1).date(),
    ))  # fmt: skip
    browser.sign_in(make.staff("programmes"))
    for _night in range(3):
        session.commit()
        with app.app_context():
            jobs.propose_links()
        for link in session.scalars(
            select(ControlLink).filter_by(parent_id=owner.id, state="proposed")
        ).all():
            browser.send("aid.refuse_link", id=link.id)
    pairs = session.execute(select(ControlLink.parent_id, ControlLink.child_id)).all()
    assert sorted(pairs) == sorted(
        [(owner.id, parent.id), (owner.id, daughter.id), (parent.id, daughter.id)]
    )
