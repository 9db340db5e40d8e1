"""A kind of membership has places for so many people: nobody joins beyond them, on no way."""

import pytest
from sqlalchemy import func, select

from portal.core import clock
from portal.core.errors import Refused
from portal.extensions import db
from portal.members.organisations.service import affiliations
from portal.models import Affiliation, AffiliationRole, OutgoingMail, TierRequest
from portal.platform import tokens
from portal.platform.auth.who import actor_of
from portal.platform.database import transaction
from tests.factories.base import days

NOW = clock.now()


@pytest.fixture
def small(make):
    """Make a member whose kind has two places, with one person."""
    tier = make.MembershipTier(name_en="Duo", name_nb="Duo", seats=2)
    firm = make.Organisation()
    make.MembershipPeriod(membership=make.Membership(organisation=firm), tier=tier)
    make.colleague(firm, name="Boss")
    return firm


def belong(session, firm):
    rows = select(func.count()).where(
        Affiliation.organisation_id == firm.id, Affiliation.ends_at.is_(None)
    )
    session.rollback()
    return session.scalar(select(rows.scalar_subquery()))


def boss_of(session, firm):
    return session.scalar(
        select(Affiliation)
        .where(Affiliation.organisation_id == firm.id, Affiliation.role == "administrator")
        .order_by(Affiliation.id)
    ).person


def test_whoever_is_invited_last_finds_no_place(browser, session, make, small):
    boss = boss_of(session, small)
    for n in range(2):
        make.Person(email=f"guest{n}@example.org")
        make.Invitation(
            organisation=small, email=f"guest{n}@example.org", invited_by=boss,
            token_hash=tokens.digest(f"key-{n}"),
        )  # fmt: skip
    session.commit()
    for n, expect in enumerate((302, 409)):
        guest = session.scalar(
            select(type(boss)).where(type(boss).email == f"guest{n}@example.org")
        )
        browser.sign_in(guest)
        browser.send("members.accept_invitation", expect=expect, key=f"key-{n}")
    assert "No place is free" in browser.response.text
    assert belong(session, small) == 2


def test_no_way_leads_past_the_last_place(app, browser, session, make, small):
    second = make.colleague(small, "member")
    boss = boss_of(session, small)
    asks = make.JoinRequest(organisation=small)
    where = {"slug": small.slug}
    browser.sign_in(boss)
    page = browser.get("members.people", **where)
    assert "2 of 2 places taken" in page.main.text
    assert "Invite somebody" not in page.main.text
    answers = {"email": "third@example.org", "role": "member"}
    page = browser.fill("members.invite", answers, expect=422, **where)
    assert "No place is free" in page.main.text
    browser.send("members.answer_request", {"role": "member"}, expect=409, id=asks.id)
    assert belong(session, small) == 2
    staff, third = make.staff("membership"), make.Person()
    session.commit()
    with app.app_context(), transaction():  # as imports do it
        there = [db.session.get_one(type(row), row.id) for row in (staff, third, small)]
        actor = actor_of(there[0], now=NOW)
        with pytest.raises(Refused):
            affiliations.affiliate_person(
                *there[1:], role=AffiliationRole.MEMBER, actor=actor, now=NOW
            )
    browser.sign_in(boss)
    mine = session.scalar(select(Affiliation).where(Affiliation.person_id == second.id))
    browser.send("members.change_role", {"role": "representative"}, id=mine.id, **where)
    last = session.scalar(
        select(Affiliation).where(Affiliation.person_id == second.id, Affiliation.ends_at.is_(None))
    )
    browser.send("members.end_affiliation", id=last.id, **where)
    browser.send("members.answer_request", {"role": "member"}, id=asks.id)
    assert belong(session, small) == 2


def test_a_kind_with_fewer_places_than_people_is_not_given(browser, session, make, small):
    wide = make.Organisation()
    many = make.MembershipTier(code="many")
    row = make.Membership(organisation=wide)
    make.MembershipPeriod(membership=row, tier=many)
    for _ in range(3):
        make.colleague(wide, "representative")
    duo = session.scalar(select(type(many)).where(type(many).seats == 2))
    session.commit()
    browser.sign_in(make.staff("membership"))
    page = browser.fill("members.change_tier", {"tier": str(duo.id)}, expect=422, slug=wide.slug)
    assert "for 2 people, and 3 belong" in page.main.text
    browser.sign_in(make.colleague(wide))
    asked = {"tier": str(duo.id), "takes": "at_once"}
    browser.fill("members.ask_about_membership", asked, expect=422, slug=wide.slug)


@pytest.mark.parametrize(
    ("language", "count", "full"),
    [
        ("en", "1 of 1 place taken", "The only place of “Gold” is taken."),
        ("nb", "1 av 1 plass brukt", "Den eneste plassen i «Gull» er brukt."),
    ],
)
def test_one_place_is_counted_in_the_singular(browser, make, language, count, full):
    firm = make.MembershipPeriod(tier=make.MembershipTier(seats=1)).membership.organisation
    browser.sign_in(make.colleague(firm))
    browser.language = language
    text = browser.get("members.people", slug=firm.slug).main.text
    assert count in text
    assert full in text


def test_a_change_of_kind_is_not_taken_back_once_more_people_belong(browser, make, small):
    browser.sign_in(make.staff("membership"))
    browser.fill("members.change_tier", {"tier": str(make.MembershipTier().id)}, slug=small.slug)
    for _ in range(2):
        make.colleague(small)
    back = "Take the change of kind back"
    page = browser.press("members.membership", back, expect=409, slug=small.slug)
    assert "for 2 people, and 3 belong" in page.main.text


def test_no_invitation_is_sent_again_while_all_places_are_taken(browser, make):
    firm = make.MembershipPeriod(tier=make.MembershipTier(seats=1)).membership.organisation
    boss = make.colleague(firm)
    make.Invitation(organisation=firm, invited_by=boss)
    browser.sign_in(boss)
    page = browser.press("members.people", "Send again", slug=firm.slug, expect=409)
    assert "No place is free" in page.text


@pytest.mark.parametrize("expired", [False, True])
def test_who_is_invited_reads_at_once_that_no_place_is_free(browser, session, make, small, expired):
    make.Invitation(
        organisation=small, invited_by=boss_of(session, small), token_hash=tokens.digest("key"),
        expires_at=days(-1 if expired else 1),
    )  # fmt: skip
    assert "No place is free" not in browser.get("members.invitation", key="key").text
    make.colleague(small, "member")
    page = browser.get("members.invitation", key="key").main.text
    assert "No place is free" in page
    assert "Open an account" not in page
    browser.send("members.ask_for_invitation", key="key")
    assert not session.scalars(select(OutgoingMail)).all()


def test_who_has_come_in_meanwhile_accepts_without_a_free_place(browser, session, make, small):
    boss, second = boss_of(session, small), make.colleague(small, "member")
    row = make.Invitation(organisation=small, invited_by=boss, email=second.email)
    browser.sign_in(second)
    browser.press("members.invitation", "Accept", key=row.id)
    assert belong(session, small) == 2


@pytest.mark.parametrize(("last_day", "status"), [(20, 302), (-20, 302), (-100, 422)])
def test_a_member_asks_for_another_year_of_its_kind_whose_places_were_lowered(
    browser, session, make, last_day, status
):
    tier = make.MembershipTier(seats=5)
    span = {"from_on": days(last_day - 365).date(), "to_on": days(last_day).date()}
    member = make.MembershipPeriod(tier=tier, **span).membership
    boss, _second = (make.colleague(member.organisation) for _ in range(2))
    tier.seats = 1
    browser.sign_in(boss)
    browser.fill("members.ask_about_membership", expect=status, slug=member.organisation.slug)
    if status == 302:  # who has lapsed comes back only with so many people
        browser.sign_in(make.staff("membership"))
        browser.fill("members.tier_request", id=session.scalar(select(TierRequest.id)))
        assert len(member.periods) == 2
