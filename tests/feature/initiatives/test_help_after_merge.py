"""A request for help goes on after two accounts, or two companies, were merged."""

from datetime import date, timedelta

import pytest
from sqlalchemy import select

from portal.models import AidEntry, BenefitUse, OutgoingMail
from tests.feature.governance.merges import merge_organisations, merge_people
from tests.feature.initiatives.request_steps import NOW, answer, ask, only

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
def test_what_was_delivered_before_a_merge_is_a_benefit_once(
    app, browser, make, session, member, item, expert, at
):
    lost, tier = member
    goes_on = make.Membership()
    year = {"from_on": date(2026, 1, 1), "to_on": date(2027, 1, 1)}
    make.MembershipPeriod(membership=goes_on, tier=tier, **year)
    make.Benefit(tier=tier, key="expert", quantity=20)
    item.benefit_key, kept = "expert", goes_on.organisation
    noted, asked = (
        make.HelpRequest(item=item, organisation=each, state="agreed") for each in (lost, kept)
    )
    browser.sign_in(expert.person, now=NOW)
    browser.fill("initiatives.deliver", id=noted.id)
    at(NOW + timedelta(days=1))
    merge_organisations(app, session, make, kept, lost)
    browser.sign_in(expert.person, now=NOW + timedelta(days=1))
    browser.fill("initiatives.deliver", {"delivered_on": f"{NOW:%Y-%m-%d}"}, id=asked.id)
    used = select(BenefitUse.quantity).filter_by(membership_id=goes_on.id)
    assert session.scalars(used).all() == [3]
    for minutes, (request, in_all) in enumerate(((noted, 3), (asked, 2)), start=1):
        at(NOW + timedelta(days=1, minutes=minutes))
        browser.fill("initiatives.correct", {"quantity": "2", "was_all": "y"}, id=request.id)
        assert sum(session.scalars(used)) == in_all


@pytest.mark.both_databases
@pytest.mark.usefixtures("aid")
def test_who_signed_for_the_company_that_goes_does_not_bind_the_other(
    app, browser, make, session, member, item, expert
):
    item.audience, item.price_ore, item.vat_code = "everybody", 150_00, "standard"
    kept, lost = member[0], make.Organisation()
    signer = make.colleague(kept, "administrator")
    ask(browser, make, (lost,), item)
    merge_organisations(app, session, make, kept, lost)
    asked = only(session)
    answer(browser, asked, expert.person)
    session.refresh(asked)
    assert (asked.state, session.scalars(select(AidEntry)).all()) == ("offered", [])
    browser.sign_in(signer, now=NOW)
    assert browser.get("initiatives.help_request", id=asked.id).select_one("#declares")


def test_who_signs_for_both_companies_and_the_own_requests_of_the_other_still_bind(
    app, make, session, member, item
):
    kept, lost = member[0], make.Organisation()
    of_both = make.colleague(kept, "administrator")
    make.Affiliation(person=of_both, organisation=lost, role="administrator")
    requests = [
        make.HelpRequest(item=item, organisation=lost, asked_by=of_both),
        make.HelpRequest(item=item, organisation=lost, state="agreed"),
        make.HelpRequest(item=item, organisation=kept),
    ]
    merge_organisations(app, session, make, kept, lost)
    session.expire_all()
    assert [each.binding for each in requests] == [True, True, True]
