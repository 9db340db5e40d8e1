"""What the tests about joining share."""

import pytest

from portal.models import JoiningState


@pytest.fixture
def tier(make):
    """Gold, with a price for everybody."""
    row = make.MembershipTier(code="gold", name_en="Gold", name_nb="Gull", rank=1)
    make.TierPrice(tier=row)
    return row


@pytest.fixture
def firm(make):
    return make.Organisation(display_name="Nordlys")


@pytest.fixture
def founder(make, firm):
    return make.colleague(firm, "administrator", name="Kari Founder", email="kari@nordlys.example")


@pytest.fixture
def staff(make):
    return make.staff("membership", name="Tone Handler", email="tone@cluster.example")


@pytest.fixture
def submission(make, firm, founder, tier):
    """An application of Nordlys that was sent."""
    return make.MembershipApplication(organisation=firm, applicant=founder, tier=tier, sent=True)


@pytest.fixture
def open_question(make, submission, staff):
    """The same with a question that waits for an answer."""
    submission.state, submission.handler = JoiningState.ASKED, staff
    submission.answer_by = make.days(60)
    make.JoiningMessage(application_id=submission.id, person_id=staff.id)
    return submission
