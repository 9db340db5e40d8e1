"""What the tests of membership over the years share."""

from datetime import date

import pytest


@pytest.fixture
def gold(make):
    return make.MembershipTier(code="gold", name_en="Gold", name_nb="Gull", rank=1)


@pytest.fixture
def silver(make):
    return make.MembershipTier(code="silver", name_en="Silver", name_nb="Sølv", rank=2)


@pytest.fixture
def member(make, silver):
    """Make a member with periods, each as its first day and the first after it."""

    def create(*spans, tier=None, **answers):
        organisation = answers.pop("organisation", None) or make.Organisation()
        row = make.Membership(organisation=organisation, **answers)
        for first, after in spans:
            make.MembershipPeriod(
                membership=row,
                tier=tier or silver,
                from_on=date.fromisoformat(first),
                to_on=date.fromisoformat(after),
            )
        return row

    return create


@pytest.fixture
def run_job_on(app, session, time_machine):
    """Set the day and run a job."""

    def run(job, day):
        time_machine.move_to(f"{day}T03:00:00+01:00", tick=False)
        session.commit()
        with app.app_context():
            job()
        session.expire_all()

    return run
