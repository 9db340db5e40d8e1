"""An organisation's timeline tells each reader of what they may see, and of nothing else."""

import pytest

from portal.models import AffiliationRole, AuditEvent, ConflictState, Exclusion
from tests.factories.members import LONG_AGO

pytestmark = pytest.mark.both_databases


@pytest.fixture
def firm(make):
    return make.Organisation(slug="firm")


@pytest.fixture
def write_line(session, firm):
    """Write a line about something of the firm, with a reason."""

    def write(subject, *, internal=False):
        session.flush()
        line = AuditEvent(
            at=LONG_AGO,
            action="organisation.edited",
            actor_name="",
            subject_type=subject.__tablename__,
            subject_id=subject.id,
            organisation_id=firm.id,
            note="The reason.",
            internal=internal,
            details={},
        )
        session.add(line)
        session.flush()

    return write


@pytest.fixture
def reads(browser, firm):
    """Tell whether somebody finds that reason on the page of the firm."""

    def read(person):
        browser.sign_in(person)
        timeline = browser.get("members.organisation", slug=firm.slug).select_one("#timeline")
        return "The reason." in timeline.text

    return read


def colleague(make, firm, role=AffiliationRole.MEMBER):
    return make.Affiliation(organisation=firm, role=role).person


def test_a_proposed_exclusion_is_for_membership_staff(session, make, firm, write_line, reads):
    office = make.staff("membership")
    row = Exclusion(
        membership=make.Membership(organisation=firm),
        reason="The reason.",
        from_on=LONG_AGO.date(),
        proposed_by_id=office.id,
    )
    session.add(row)
    write_line(row, internal=True)
    assert reads(office)
    assert not reads(make.staff("editor"))
    assert not reads(colleague(make, firm, AffiliationRole.ADMINISTRATOR))


def test_an_application_is_kept_from_other_staff_and_from_whoever_has_a_conflict(
    make, firm, write_line, reads
):
    application, partial = make.Application(organisation=firm), make.staff("programmes")
    make.ConflictOfInterest(
        application=application, person=partial, state=ConflictState.UPHELD, judged_at=LONG_AGO
    )
    write_line(application)
    assert reads(make.staff("programmes"))
    assert reads(colleague(make, firm))
    assert not reads(partial)
    assert not reads(make.staff("events"))


def test_a_delegate_is_kept_from_colleagues_who_do_not_bind_the_company(
    make, firm, write_line, reads
):
    write_line(make.delegate(make.ticket(make.Event(), 5), "requested", organisation=firm))
    assert reads(make.staff("events"))
    assert reads(colleague(make, firm, AffiliationRole.REPRESENTATIVE))
    assert not reads(colleague(make, firm))
    assert not reads(make.staff("programmes"))


def test_more_time_for_a_call_is_between_the_company_and_the_programme_team(
    make, firm, write_line, reads
):
    write_line(make.Call())
    assert reads(make.staff("programmes"))
    assert reads(colleague(make, firm))
    assert not reads(make.staff("membership"))


def test_the_membership_is_for_all_who_open_the_page(make, firm, write_line, reads):
    write_line(make.Membership(organisation=firm))
    assert reads(make.staff("editor"))
    assert reads(colleague(make, firm))
