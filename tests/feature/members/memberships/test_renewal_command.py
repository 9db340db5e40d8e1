"""`portal members renew` warns of and refuses what the pages do."""

import pytest
from sqlalchemy import func, select, update

from portal.core import clock
from portal.extensions import db
from portal.members.memberships.service import renewal_runs
from portal.models import EmailAddress, Job, RenewalRun, StaffGrant, TierRequest
from tests.feature.members.memberships.test_renewals import YEAR

DECEMBER = ("--from", "2026-12-01", "--until", "2026-12-31")


@pytest.fixture(autouse=True)
def staff(make, time_machine):
    time_machine.move_to("2026-11-10T09:00:00+01:00", tick=False)
    return make.staff("membership")


@pytest.fixture
def renew(app, session):
    def run(*options):
        session.commit()
        return app.test_cli_runner().invoke(args=["members", "renew", *options])

    return run


@pytest.mark.parametrize("options", [["--dry-run"], []])
def test_the_command_warns_of_who_waits_for_another_kind(
    renew, session, make, member, gold, options
):
    row = member(YEAR)
    assert "Another kind" not in renew(*DECEMBER, "--dry-run").output
    asker = {"asked_by_id": make.Person().id, "takes": "next_period"}
    session.add(TierRequest(membership=row, tier=gold, **asker))
    assert "Another kind of membership is asked for" in renew(*DECEMBER, *options).output


def test_a_year_that_the_page_refuses_leaves_no_work_that_fails_for_ever(renew, session, member):
    member(YEAR)
    told = renew("--from", "2026-12-01", "--until", "9999-12-31")
    assert session.scalar(select(func.count(RenewalRun.id))) == 0
    assert session.scalar(select(func.count(Job.id))) == 0
    assert (told.exit_code, "between 1900 and 2199" in told.output) == (1, True)


def test_a_run_that_was_stopped_is_no_success(renew, session, member, monkeypatch):
    member(YEAR, number=1)
    member(YEAR, number=2)
    renew_batch = renewal_runs.renew_batch

    def renew_and_lose_role(run_id, *, now):
        more = renew_batch(run_id, now=now)
        db.session.execute(update(StaffGrant).values(ends_at=now))
        return more

    monkeypatch.setattr(renewal_runs, "LOT", 1)
    monkeypatch.setattr(renewal_runs, "renew_batch", renew_and_lose_role)
    told = renew(*DECEMBER)
    run = session.scalars(select(RenewalRun)).one()
    assert (run.state, "Renewed: 1" in told.output) == ("stopped", True)
    assert (told.exit_code, f"/admin/renewals/{run.id}" in told.output) == (1, True)


def test_staff_are_known_by_every_address_that_signs_them_in(renew, session, member, staff):
    member(YEAR)
    second = {"address": "two@office.example", "domain": "office.example"}
    session.add(EmailAddress(person=staff, verified_at=clock.now(), **second))
    assert "Renewed: 1" in renew(*DECEMBER, "--by", second["address"]).output
