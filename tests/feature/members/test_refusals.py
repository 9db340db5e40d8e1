"""What is refused about organisations, accounts and lists, and how that is said."""

from contextvars import Context

import pytest
from sqlalchemy import select

from portal.members.imports import service as imports
from portal.models import (
    Affiliation,
    EmailAddress,
    ImportState,
    IssuerIdentity,
    MembershipTier,
    MergeRecord,
    Organisation,
    OrganisationDomain,
    PersonState,
    RequestState,
)
from tests.feature.members.import_steps import (
    FJORD,
    HEADINGS,
    SKOG,
    checked,
    csv,
    newest,
    upload,
    written,
)
from tests.feature.members.issuer_steps import come_back, go_out
from tests.support.browser import data_to_submit
from tests.support.open_forms import OpenForm, refusal_of_button, unchanged
from tests.support.refusals import before_saving, change, count

REASON = {"reason": "They told us by phone."}


@pytest.fixture
def staff(browser, make):
    person = make.staff("membership")
    browser.sign_in(person)
    return person


def test_who_confirms_an_organisation_second_hears_that_it_is_confirmed(
    browser, another_browser, make, staff
):
    slug = make.Organisation(confirmed_at=None).slug
    another_browser.sign_in(make.staff("membership"))
    another_browser.press("members.organisation", "Confirm it", slug=slug)
    assert "confirmed already" in refusal_of_button(browser, "members.confirm", slug=slug)


def test_a_domain_that_two_have_named_is_confirmed_once(browser, session, make, staff):
    first, second = (
        OrganisationDomain(organisation=each, domain="firma.example", added_by_id=staff.id)
        for each in (make.Organisation(display_name="Firma"), make.Organisation())
    )
    session.add_all((first, second))
    session.commit()
    browser.send("members.verify_domain", slug=first.organisation.slug, id=first.id)
    with unchanged(session):
        browser.send("members.verify_domain", slug=first.organisation.slug, id=first.id)
    where = {"slug": second.organisation.slug, "id": second.id}
    assert "confirmed for Firma" in refusal_of_button(browser, "members.verify_domain", **where)


def test_the_account_that_is_kept_is_open(browser, session, make, staff):
    kept = make.Person()
    typed = REASON | {"called": kept.email}
    form = OpenForm(browser, "members.merge_person", typed, id=make.Person().id)
    change(session, kept, state=PersonState.BLOCKED)
    assert "must be open" in form.refusal()


def test_no_account_is_merged_during_a_request_about_its_data(
    browser, another_browser, make, staff
):
    kept, lost = make.Person(), make.Person()
    form = OpenForm(browser, "members.merge_person", REASON | {"called": kept.email}, id=lost.id)
    another_browser.sign_in(lost)
    another_browser.fill("members.ask_privacy", {"kind": "rectify", "wish": "It is Anne."})
    assert "personal data is under way" in form.refusal()


def test_staff_who_choose_their_own_account_to_keep_are_told_so(browser, make, staff):
    typed = REASON | {"called": staff.email}
    page = OpenForm(browser, "members.merge_person", typed, id=make.Person().id).send(403)
    assert "You are one of the two" in page.main.text
    assert REASON["reason"] in page.main.text


def test_a_merge_leaves_one_request_to_join(browser, session, make, staff):
    kept = make.JoinRequest()
    lost = make.JoinRequest(organisation=kept.organisation)
    browser.fill("members.merge_person", REASON | {"called": kept.person.email}, id=lost.person_id)
    browser.sign_in(make.staff("membership"))
    browser.press("members.merge", "Bring them together", id=session.scalar(select(MergeRecord.id)))
    assert kept.state is RequestState.OPEN
    assert lost.state is not RequestState.OPEN


def test_an_address_is_marked_once_by_two_presses(browser, session, make, staff):
    row = session.scalars(select(EmailAddress).filter_by(person_id=make.Person().id)).one()
    where = {"id": row.person_id, "address_id": row.id}
    for mark in ("unreachable", "reachable"):
        browser.send("members.mark_address", mark=mark, **where)
        with unchanged(session):
            browser.send("members.mark_address", mark=mark, **where)


def test_a_role_for_an_unconfirmed_address_says_that_it_waits(browser, make):
    browser.sign_in(make.staff("administrator"))
    person = make.Person(verified_at=None)
    browser.fill("members.give_grant", {"role": "membership"}, id=person.id)
    page = browser.get("members.staff_person", id=person.id)
    assert "counts once they have confirmed their address" in page.text


def test_who_loses_their_role_while_choosing_it_is_told(browser, session, make):
    firm = make.Organisation()
    browser.sign_in(make.colleague(firm, "member"))
    role = session.scalars(select(Affiliation)).one()
    with before_saving(lambda: change(session, role, ends_at=make.days(-1))):
        page = browser.send("members.act_for", {"organisation": str(firm.id)}, expect=409)
    assert "do not belong to this organisation any more" in page.main.text


def test_a_name_without_a_letter_is_no_organisation(browser, session, work, staff):
    row = checked(browser, session, work, csv(HEADINGS, ["***", *FJORD[1:]]))
    assert (
        "A name has letters or digits." in browser.get("members.member_import", id=row.id).main.text
    )


def test_a_list_that_is_thrown_away_while_it_is_checked_stays_so(
    browser, session, work, staff, monkeypatch
):
    upload(browser, csv(HEADINGS, FJORD))
    row = newest(session)
    browser.fill("members.import_columns", id=row.id)

    def discard(_rows):
        Context().run(browser.send, "members.discard_import", id=row.id)
        return 0

    monkeypatch.setattr(imports, "look_up", discard)
    work()
    assert newest(session).state is ImportState.DISCARDED
    assert count(session, Organisation) == 0


def test_a_row_whose_kind_of_membership_is_renamed_before_writing_is_refused_alone(
    browser, session, make, work, staff
):
    make.MembershipTier(code="gold", name_nb="Gull")
    rows = [*HEADINGS, "Medlemskap", "Fra"], [*FJORD, "Gull", "01.01.2026"], [*SKOG, "", ""]
    row = checked(browser, session, work, csv(*rows))
    assert row.tallies["new"] == 2
    browser.press("members.member_import", "Write", id=row.id)
    change(session, session.scalars(select(MembershipTier)).one(), code="x", name_nb="X")
    work()
    assert session.scalars(select(Organisation.display_name)).all() == [SKOG[0]]
    page = browser.get("members.member_import", id=row.id)
    assert "no kind of membership called “Gull”" in page.main.text


def test_people_without_a_role_in_the_list_get_the_one_that_was_chosen(
    browser, session, work, staff
):
    written(browser, session, work, csv(HEADINGS, SKOG), role="member")
    assert session.scalars(select(Affiliation.role)).all() == ["member"]


def test_an_account_at_an_issuer_is_linked_once(browser, session, issuer, linked_person, letters):
    browser.sign_in(linked_person)
    come_back(browser, go_out(browser, issuer, "members.link_identity"))
    assert (count(session, IssuerIdentity), letters(linked_person.email)) == (1, [])


def test_a_spare_address_gets_one_letter_by_two_presses(browser, session, make, letters):
    person, spare = make.Person(verified_at=None), "home@example.org"
    address = {"address": spare, "domain": "example.org", "verified_at": make.days(-400)}
    session.add(EmailAddress(person_id=person.id, **address))
    browser.sign_in(person)
    box = browser.get("members.confirm_address").select_one(f"main [value='{spare}']")
    answers = data_to_submit(box.find_parent("form")) | {"address": spare}
    for _press in range(2):
        browser.send("members.confirm_address", answers)
    assert len(letters(spare)) == 1
