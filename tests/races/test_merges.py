"""Two of the staff decide at once, while somebody gives a role: merged once, and nobody gains."""

from multiprocessing.synchronize import Barrier
from time import sleep
from uuid import UUID

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.core.errors import Refused
from portal.extensions import db
from portal.members.merges import service
from portal.members.organisations.service import affiliations
from portal.models import Affiliation, AffiliationRole, MergeRecord, Organisation, Person
from portal.platform.database import begin, separate_transaction, transaction
from tests.races.concurrency import Race, load_actor, no_patch
from tests.support.overlaps import meanwhile

pytestmark = pytest.mark.both_databases

hold = service.lock_rows


def approve(who: UUID) -> str:
    """Agree that the two are one."""
    with transaction():
        row = db.session.scalar(select(MergeRecord))
        service.approve(row, actor=load_actor(who), now=clock.now())
    return "merged"


def give(who: UUID, person: UUID, organisation: UUID) -> str:
    """Give the account that goes a role."""
    with transaction():
        somebody, firm = db.session.get(Person, person), db.session.get(Organisation, organisation)
        given = {
            "role": AffiliationRole.ADMINISTRATOR,
            "actor": load_actor(who),
            "now": clock.now(),
        }
        affiliations.affiliate(somebody, firm, **given)
    return "given"


def looked_too_early(everybody: Barrier) -> None:
    """Take away the lock: look whether an account is itself still, and act when it no longer is."""

    def look(person_id: UUID) -> None:
        mine = select(Person.merged_into_id).where(Person.id == person_id)
        assert db.session.scalar(mine) is None
        db.session.rollback()
        everybody.wait(60)
        for _moment in range(1000):
            with separate_transaction() as later:
                if later.scalar(mine):
                    break
            sleep(0.02)
        begin(writing=True)

    def late(*ids: UUID) -> None:
        if service.lock_rows is late:
            service.lock_rows = hold
            db.session.rollback()
            everybody.wait(60)
            begin(writing=True)
        hold(*ids)

    affiliations.require_not_merged, service.lock_rows = look, late


@pytest.fixture
def race(app, session, tmp_path):
    return Race(app, session, tmp_path)


@pytest.fixture
def two(session, make):
    """Two accounts of somebody, the one that is kept in an organisation, and a proposal."""
    firm = make.Organisation()
    kept, lost = make.colleague(firm, "member"), make.Person()
    staff = [make.staff("membership").id for _ in range(4)]
    session.add(
        MergeRecord(
            kept_person_id=kept.id, lost_person_id=lost.id, counted={}, moved={}, reason="So.",
            proposed_by_id=staff[0],
        )
    )  # fmt: skip
    session.flush()
    return firm, kept.id, lost.id, staff[1:]


def in_force(session):
    live = select(Affiliation).where(Affiliation.ends_at.is_(None))
    return {(row.person_id, row.role) for row in session.scalars(live)}


@pytest.mark.parametrize("shared", [True, False])
def test_it_is_merged_once_and_a_role_that_comes_meanwhile_moves_to_nobody(
    session, make, two, race, shared
):
    firm, kept, lost, staff = two
    if shared:
        person, role = session.get(Person, lost), AffiliationRole.REPRESENTATIVE
        make.Affiliation(person=person, organisation=firm, role=role)
    actions = [(approve, staff[0]), (approve, staff[1]), (give, staff[2], lost, firm.id)]
    outcomes = race(actions, no_patch)
    assert outcomes.count("merged") == 1, outcomes
    assert all(each in ("merged", "given") or each.startswith("refused: ") for each in outcomes), (
        outcomes
    )
    assert in_force(session) == {(kept, AffiliationRole.MEMBER)}


@pytest.mark.on_postgresql
def test_without_the_lock_a_role_is_given_to_an_account_that_is_no_more(session, two, race):
    """Shows that the test above can fail: the role does come while the two are merged."""
    firm, kept, lost, staff = two
    outcomes = race([(approve, staff[0]), (give, staff[1], lost, firm.id)], looked_too_early)
    assert outcomes == ["given", "merged"]
    assert (lost, AffiliationRole.ADMINISTRATOR) in in_force(session)


@pytest.mark.on_postgresql
def test_no_role_is_given_in_an_organisation_that_is_merged_meanwhile(app, session, make):
    kept, lost, person = make.Organisation().id, make.Organisation().id, make.Person().id
    first, second = (make.staff("membership").id for _each in range(2))
    pair = {"kept_organisation_id": kept, "lost_organisation_id": lost}
    session.add(MergeRecord(**pair, counted={}, moved={}, reason="So.", proposed_by_id=first))
    session.commit()
    giving = meanwhile(app, lambda: give(first, person, lost), after=(service, "lock_rows"))
    with pytest.raises(Refused, match="part of another"), app.app_context(), giving:
        approve(second)
    assert in_force(session) == set()
