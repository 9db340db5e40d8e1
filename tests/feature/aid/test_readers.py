"""The aid of a company that was merged is read by the people of the one that is left."""

from tests.feature.governance.merges import merge_organisations


def test_aid_of_a_bought_company_is_read_by_its_buyer_alone(app, browser, session, make):
    entry, buyer = make.AidEntry(purpose="A stand at the fair"), make.Organisation()
    ours, stranger = make.colleague(buyer), make.colleague(make.Organisation())
    merge_organisations(app, session, make, buyer, entry.organisation)
    browser.sign_in(ours)
    assert "A stand at the fair" in browser.get("aid.account", slug=buyer.slug).text
    browser.get("aid.notice", id=entry.id)
    browser.sign_in(stranger)
    browser.get("aid.notice", id=entry.id, expect=404)
