"""Two of the staff decide at once, while somebody gives a role: merged once, and nobody gains."""

from datetime import date
from multiprocessing.synchronize import Barrier
from time import sleep
from uuid import UUID, uuid4

import pytest
from sqlalchemy import select

from portal.aid.service import ledger
from portal.aid.service.valuation import AidValue
from portal.core import clock
from portal.core.errors import Refused
from portal.events.service import registrations
from portal.extensions import db
from portal.governance.bodies.service import seats
from portal.initiatives.service import requests
from portal.members.memberships.service import applications as joining, memberships
from portal.members.merges import service
from portal.members.organisations.service import (
    affiliations,
    contact_notes,
    invitations,
    join_requests,
)
from portal.models import (
    Affiliation,
    AffiliationRole,
    AidScheme,
    Body,
    BodySeat,
    Call,
    CatalogueItem,
    Cohort,
    ContactKind,
    Event,
    MembershipTier,
    MergeRecord,
    Organisation,
    Person,
)
from portal.platform.database import begin, separate_transaction, transaction
from portal.platform.invitees import InvitedPerson
from portal.programmes.service import applications, cohorts
from tests.races.concurrency import Race, load_actor, no_patch
from tests.support.overlaps import meanwhile

pytestmark = pytest.mark.both_databases

hold = service.lock_rows


def approve(who: UUID) -> str:
    """Agree that the two are one."""
    with transaction():
        row = db.session.scalar(select(MergeRecord))
        service.approve_merge(row, actor=load_actor(who), now=clock.now())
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
        affiliations.affiliate_person(somebody, firm, **given)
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


@pytest.fixture
def firms(make):
    """The organisation that is kept, and the one that goes."""
    return make.Organisation(), make.Organisation()


@pytest.fixture
def merge_while(app, session, make, firms):
    """Return what merges the two, while somebody of the one that goes does a deed for it."""
    kept, lost = (each.id for each in firms)
    who = make.colleague(firms[1], "administrator").id
    first, second = (make.staff("membership").id for _each in range(2))
    pair = {"kept_organisation_id": kept, "lost_organisation_id": lost}
    session.add(MergeRecord(**pair, counted={}, moved={}, reason="So.", proposed_by_id=first))

    def merge(deed, who=who):
        @transaction()
        def act():
            deed(db.session.get_one(Organisation, lost), actor=load_actor(who), now=clock.now())

        session.commit()
        with app.app_context(), meanwhile(app, act, after=(service, "lock_rows")):
            approve(second)

    return merge


@pytest.mark.on_postgresql
def test_nor_does_it_begin_an_application(make, merge_while):
    call = make.Call().id
    with pytest.raises(Refused, match="part of another"):
        merge_while(
            lambda firm, **by: applications.begin_application(
                db.session.get(Call, call), firm, **by
            )
        )


@pytest.mark.on_postgresql
def test_nor_does_it_ask_for_help(make, merge_while):
    item, wish = (
        make.CatalogueItem(audience="everybody").id,
        requests.RequestedHelp(quantity=1, text="So."),
    )

    def ask(firm, **by):
        requests.make_request(db.session.get(CatalogueItem, item), firm, wish, key=uuid4(), **by)

    with pytest.raises(Refused, match="part of another"):
        merge_while(ask)


@pytest.mark.on_postgresql
@pytest.mark.parametrize("is_there", [False, True])
def test_nor_does_it_register_for_an_event(make, firms, merge_while, is_there):
    """A merge locks the events where it is already: neither may wait for the other."""
    ticket = make.ticket(make.Event())
    make.MembershipPeriod(membership__organisation=firms[1])
    if is_there:
        make.delegate(ticket, organisation=firms[1])
    event = ticket.event.id
    people = (registrations.Attendee(name="Kari", email="kari@example.org", ticket_id=ticket.id),)

    def register(firm, **by):
        booking = registrations.Booking(organisation_id=firm.id, client_token="a", people=people)
        registrations.register_delegates(db.session.get(Event, event), booking, **by)

    with pytest.raises(Refused, match="part of another"):
        merge_while(register)


@pytest.mark.on_postgresql
@pytest.mark.parametrize("is_offer", [False, True])
def test_its_aid_counts_with_that_of_the_other_once_they_are_one(
    make, firms, merge_while, is_offer
):
    full = make.AidScheme()
    make.AidEntry(organisation=firms[0], scheme=full, cents=full.ceiling)
    for each in firms:
        make.AidHistory(organisation_id=each.id)
    id = full.id

    def give_aid(firm, *, actor, now):
        scheme, value = db.session.get(AidScheme, id), AidValue.of(1, "EUR", on=now.date())
        affiliations.lock_organisation(
            firm.id
        )  # the merge ends between reading the company and counting
        if is_offer:
            ledger.hold_aid(firm, scheme, value, about=firm, now=now)
        else:
            words = ledger.AidWords(scheme=scheme, purpose="A desk")
            ledger.grant_aid(firm, value, words, about=firm, actor=actor, now=now)

    with pytest.raises(Refused, match="has room for"):
        merge_while(give_aid)


def the_only(kind):
    return db.session.scalar(select(kind))


TALK = contact_notes.TalkWords(kind=next(iter(ContactKind)), held_on=date(2020, 1, 1), text="So.")
KARI = InvitedPerson(email="kari@example.org", name="Kari")
INVITEE = invitations.Invitee(email=KARI.email, role=AffiliationRole.MEMBER)
DEEDS_OF_OTHERS = {
    "note": lambda firm, **by: contact_notes.note_talk(firm, TALK, key=uuid4(), **by),
    "cohort": lambda firm, **by: cohorts.admit_company(the_only(Cohort), firm, reason="So.", **by),
    "seat": lambda firm, **by: seats.appoint_holder(
        the_only(Body), KARI, seats.SeatTerms(organisation_id=firm.id), **by
    ),
    "seat of another": lambda firm, **by: seats.hand_on(
        the_only(BodySeat), KARI, seats.SeatPeriod(), organisation=firm, **by
    ),
    "membership": lambda firm, **by: memberships.start_membership(
        firm, the_only(MembershipTier), from_on=date(2026, 1, 1), to_on=date(2027, 1, 1), **by
    ),
    "invitation": lambda firm, **by: invitations.invite_person(firm, INVITEE, **by),
    "request to join": lambda firm, **by: join_requests.ask_to_join(firm, "", **by),
}


@pytest.mark.on_postgresql
@pytest.mark.parametrize("deed", DEEDS_OF_OTHERS)
def test_nor_is_anything_added_to_it(make, merge_while, deed):
    make.Cohort(), make.BodySeat(), make.MembershipTier()
    staff = make.staff("administrator", "membership", "programmes").id
    with pytest.raises(Refused, match="part of another"):
        merge_while(DEEDS_OF_OTHERS[deed], staff)


@pytest.mark.on_postgresql
def test_nor_does_it_apply_for_membership(make, merge_while):
    make.MembershipTier()
    with pytest.raises(Refused, match="part of another"):
        merge_while(
            lambda firm, **by: joining.begin_application(firm, the_only(MembershipTier), **by)
        )
