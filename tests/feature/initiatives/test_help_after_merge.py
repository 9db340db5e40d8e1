"""A request for help goes on after two accounts, or two companies, were merged."""

from datetime import date, timedelta

import pytest
from sqlalchemy import select

from portal.models import BenefitUse, OutgoingMail
from tests.feature.governance.merges import merge_organisations, merge_people
from tests.feature.initiatives.request_steps import NOW, answer

pytestmark = pytest.mark.usefixtures("that_day")


def test_who_asked_gets_the_answer_at_the_account_that_is_kept(
    app, browser, make, session, member, item, expert
):
    make.colleague(member[0], "administrator")
    kept, lost = (make.colleague(member[0], "member") for _each in range(2))
    asked = make.HelpRequest(item=item, organisation=member[0], asked_by=lost, quantity=10)
    merge_people(app, session, make, kept, lost)
    answer(browser, asked, expert.person)
    told = select(OutgoingMail.recipient).where(OutgoingMail.subject.startswith("Yes to"))
    assert session.scalars(told).all() == [kept.email]


@pytest.mark.both_databases
def test_what_was_delivered_before_a_merge_is_a_benefit_of_the_membership_that_goes_on(
    app, browser, make, session, member, item, expert, at
):
    lost, tier = member
    goes_on = make.Membership()
    year = {"from_on": date(2026, 1, 1), "to_on": date(2027, 1, 1)}
    make.MembershipPeriod(membership=goes_on, tier=tier, **year)
    make.Benefit(tier=tier, key="expert", quantity=20)
    item.benefit_key, kept = "expert", goes_on.organisation
    asked = make.HelpRequest(item=item, organisation=kept, state="agreed")
    at(NOW + timedelta(days=1))
    merge_organisations(app, session, make, kept, lost)
    browser.sign_in(expert.person, now=NOW + timedelta(days=1))
    browser.fill("initiatives.deliver", {"delivered_on": f"{NOW:%Y-%m-%d}"}, id=asked.id)
    used = session.execute(select(BenefitUse.membership_id, BenefitUse.quantity))
    assert used.all() == [(goes_on.id, 3)]
