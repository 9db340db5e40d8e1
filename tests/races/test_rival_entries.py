"""Of two entries that exclude each other one is refused, also when they are sent at once."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from portal.models import AidEntry, ApplicationDecision, OfficePost, TierRequest
from tests.factories.base import days

pytestmark = pytest.mark.on_postgresql


def day(number):
    return days(0).date() + timedelta(days=number)


def test_the_worth_of_a_place_is_entered_once(session, make, pending, at_once):
    make.AidScheme(key="small")
    place = make.Participation()
    aid = {"scheme": "small", "amount": "5000", "currency": "EUR", "granted_on": day(-200)}
    aid["place"] = place.id
    first, second = (
        pending("aid.enter_earlier", aid | {"purpose": purpose}, slug=place.organisation.slug)
        for purpose in ("A desk", "Incubator")
    )
    answer = at_once(first, second)
    assert session.scalars(select(AidEntry.purpose)).all() == ["A desk"]
    assert "on this legal basis is entered already" in answer.text


def test_nobody_gets_two_full_posts(session, pending, at_once):
    post = {"person_id": "", "name": "Åse Lie", "title": "Adviser", "percent": "100"}
    both = (pending("label.add_post", post | {"from_on": day(-9)}) for _each in range(2))
    assert at_once(*both).status_code == 422
    assert session.scalars(select(OfficePost.percent)).all() == [100]


def test_nothing_is_decided_while_the_applicant_corrects(session, make, pending, at_once):
    form = make.questions(make.Call(closed=True), "short")
    row = make.Application(call=form.call, reviewed=True)
    make.ApplicationRevision(
        application_id=row.id, form_version_id=form.id, submitted_by_id=make.Person().id
    )
    session.commit()
    asked = {"sections": form.sections[0].id, "request": "How many?", "until": f"{day(3)}T12:00"}
    reopen = pending("programmes.reopen", asked, id=row.id)
    decide = pending("programmes.prepare_decision", {"outcome": "waitlist"}, id=row.id)
    assert at_once(reopen, decide).status_code == 409
    assert session.scalars(select(ApplicationDecision)).all() == []


@pytest.mark.parametrize(("order", "outcome"), [(1, (422, 30)), (-1, (409, 90))])
def test_no_membership_reaches_into_the_next(make, pending, at_once, order, outcome):
    old = make.Membership(ends_on=day(30), end_reason="resigned", notice_given_on=day(-5))
    period = make.MembershipPeriod(membership=old, from_on=day(-200), to_on=day(165))
    slug, new = old.organisation.slug, {"from_on": day(30), "to_on": day(390)}
    start = pending("members.start_membership", new | {"tier": period.tier.id}, slug=slug)
    end = pending("members.end_membership", {"reason": "resigned", "ends_on": day(90)}, slug=slug)
    second = at_once(*[start, end][::order])
    assert (second.status_code, (old.ends_on - day(0)).days) == outcome


@pytest.mark.parametrize("order", [1, -1])
def test_a_lapsed_member_applies_or_asks_to_renew(session, make, pending, at_once, order):
    period = make.MembershipPeriod(from_on=day(-490), to_on=day(-125))
    firm = period.membership.organisation
    kari, per = (make.colleague(firm) for _each in range(2))
    draft = make.MembershipApplication(organisation=firm, applicant=kari, tier=period.tier)
    apply = pending("members.send_joining", {"accepts": "y"}, by=kari, id=draft.id)
    ask = pending("members.ask_about_membership", {}, by=per, slug=firm.slug)
    assert at_once(*[apply, ask][::order]).status_code == 409
    assert bool(session.scalar(select(TierRequest.id))) != bool(draft.submitted_at)


def test_no_two_figures_get_one_name(make, pending, at_once):
    old = make.Figure(name_en="Pilots", name_nb="Piloter", archived_at=days(-1))
    new = pending("programmes.make_figure", {"name_en": "Pilots", "name_nb": "Piloter"})
    restore = pending("programmes.move_figure", id=old.id, move="restore")
    assert at_once(new, restore).status_code == 409
    assert old.archived_at
