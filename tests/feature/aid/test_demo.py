"""The invented cluster shows what a ceiling does."""

from sqlalchemy import select

from portal.aid.queries import ledger as queries
from portal.extensions import db
from portal.models import Agreement, Organisation
from portal.programmes.service import support
from tests.support.demo_portal import NOW


def test_a_company_is_so_near_its_ceiling_that_a_place_does_not_fit(demo_app):
    company = db.session.scalars(select(Organisation).where(Organisation.slug == "lydfyr")).one()
    [room] = queries.ceiling_rooms(company.id, [queries.scheme("de_minimis")], on=NOW.date())
    assert room.left_on(NOW.date()) == 3_500_00  # it has had 182,000 and 114,500
    [package] = [each for each in db.session.scalars(select(Agreement)) if each.support]
    reason = support.why_unfit(package, company, now=NOW)
    assert reason.values["day"].isoformat() == "2027-12-24"  # the first was on 23 December 2024
