"""A member that is excluded gets no new voice, and seats nobody new."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.models import Affiliation, ConsultationResponse, OutgoingMail
from tests.factories.members import today
from tests.feature.governance.test_consultations import work
from tests.support.browser import filled_in

pytestmark = pytest.mark.both_databases


@pytest.fixture
def firm(make):
    return make.voting_member()


@pytest.fixture
def exclude(at, browser, make, firm):
    def exclude_and_wait(days):
        make.MembershipTerms(two_exclude=False)
        browser.sign_in(make.staff("membership"))
        decision = {"reason": "Price fixing.", "from_on": str(today())}
        browser.fill("members.exclude", decision, slug=firm.slug)
        at(clock.now() + timedelta(days=days))

    return exclude_and_wait


def subjects(session, person):
    return session.scalars(select(OutgoingMail.subject).filter_by(recipient=person.email)).all()


@pytest.mark.parametrize("is_excluded", [True, False])
def test_an_unused_voice_ends_with_the_membership(
    app, at, browser, session, make, firm, exclude, is_excluded
):
    boss, asked = make.colleague(firm), make.Consultation(audience="members")
    make.ConsultationQuestion(consultation=asked)
    session.commit()
    work(app)
    voice = session.scalars(select(ConsultationResponse)).one()
    if is_excluded:
        exclude(12)
    else:
        at(clock.now() + timedelta(days=12))
    session.commit()
    work(app)
    assert any(each.startswith("Until") for each in subjects(session, boss)) is not is_excluded
    browser.sign_in(boss)
    status = 404 if is_excluded else 200
    browser.get("governance.consultation", id=asked.id, expect=status)
    browser.get("governance.consultation_response", id=voice.id, expect=status)


def test_it_names_no_successor(browser, session, make, firm, exclude):
    boss, leaver, new = (make.colleague(firm) for _each in range(3))
    seat = make.BodySeat(
        body__kind="working_group", body__audience="everybody", person=leaver, organisation=firm
    )
    make.MembershipPeriod(from_on=today() - timedelta(900), to_on=today() - timedelta(400))
    role = session.scalars(select(Affiliation).filter_by(person_id=leaver.id)).one()
    browser.sign_in(boss)
    browser.send("members.end_affiliation", slug=firm.slug, id=role.id)
    assert any(each.startswith("A seat of") for each in subjects(session, boss))
    pages = browser.address("site.desk"), browser.address("governance.body", slug=seat.body.slug)
    assert all("Name a successor" in browser.open("GET", page).text for page in pages)
    opened = filled_in(browser.get("governance.hand_on_seat", id=seat.id).select_one("main form"))
    opened.pop("csrf_token", None)
    exclude(3)
    browser.sign_in(boss)
    assert not any("Name a successor" in browser.open("GET", page).text for page in pages)
    where = {"id": seat.id, "expect": 409}
    for page in (
        browser.get("governance.hand_on_seat", **where),
        browser.send("governance.hand_on_seat", opened | {"email": new.email}, **where),
    ):
        assert "Your membership has ended." in page.text
