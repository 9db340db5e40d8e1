"""Many for the last places of a cohort: processes of their own, through the portal's own pages."""

from multiprocessing.synchronize import Barrier
from time import sleep
from types import SimpleNamespace as Thing
from uuid import UUID

import pytest
from sqlalchemy import func, select, update

from portal.core.errors import Refused
from portal.extensions import db
from portal.models import (
    ApplicationState,
    Cohort,
    CohortState,
    Offer,
    OfferState,
    OutgoingMail,
    Participation,
)
from portal.platform.database import begin
from portal.programmes import places
from portal.programmes.queries import cohort_endings
from portal.programmes.queries.applications import application_with_call
from portal.programmes.queries.cohorts import miscounts
from portal.programmes.service import offers
from tests.support.browser import Browser
from tests.support.databases import create_race_app
from tests.support.processes import PROCESSES

pytestmark = pytest.mark.both_databases

APPLICANTS, FREE = 6, 2

take, promote = places.take_place, offers.promote_applicant


def with_care(_everybody: Barrier) -> None:
    """Let the portal do as it does, but hesitate, so that the others come as close as they can."""

    def pause_first(cohort_id: UUID) -> None:
        sleep(0.05)
        take(cohort_id)

    places.take_place = pause_first


def without_lock(everybody: Barrier) -> None:
    """Let the portal look in one transaction and act on it in another, when all have looked."""

    def careless(application, *, reason, actor, now):
        cohort, id = application.call.cohort, application.id
        cohort_id, held, capacity = cohort.id, cohort.held, cohort.capacity
        if held >= capacity:
            raise Refused(places.FULL)
        db.session.rollback()
        everybody.wait(60)
        begin(writing=True)
        mine = update(Cohort).where(Cohort.id == cohort_id).values(held=held + 1)
        places.take_place = lambda _cohort_id: db.session.execute(mine)
        return promote(application_with_call(id, actor=actor), reason=reason, actor=actor, now=now)

    offers.promote_applicant = careless


def as_they_come(_everybody: Barrier) -> None:
    """Change nothing."""


def press(url: str, folder: str, visit: tuple, patch, everybody: Barrier, told) -> None:
    """Be one person in a process of one's own: open the page's address when all the others do."""
    person, endpoint, answers, id = visit
    patch(everybody)
    app = create_race_app(url, folder)
    browser = Browser(app)
    browser.sign_in(Thing(id=person))
    everybody.wait(60)
    where = id if isinstance(id, dict) else {"id": id}
    page = browser.send(endpoint, answers, expect={302, 409, 422}, **where)
    told.put("refused" if page.select("main .refusal, main .errors") else "done")


@pytest.fixture
def race(app, session, tmp_path):
    """Let several people open a page at once, each as they are told; return how they fared."""

    def run(visits: list[tuple], patch) -> list[str]:
        session.commit()
        url = app.config["SQLALCHEMY_DATABASE_URI"]
        everybody, told = PROCESSES.Barrier(len(visits)), PROCESSES.Queue()
        processes = [
            PROCESSES.Process(
                target=press, args=(url, str(tmp_path), visit, patch, everybody, told)
            )
            for visit in visits
        ]
        for process in processes:
            process.start()
        outcomes = sorted(told.get(timeout=40) for _process in processes)
        for process in processes:
            process.join(30)
        session.commit()  # and what they did is read afresh
        return outcomes

    return run


@pytest.fixture
def call(make):
    return make.Call(closed=True, cohort=make.Cohort(capacity=FREE))


@pytest.fixture
def agreement(make, call):
    return make.Agreement(cohort_id=call.cohort.id)


@pytest.fixture
def promotions(make, call, agreement):
    """As many of the staff as applicants wait, each about to offer a place to another of them."""
    waiting = [
        make.Application(
            call=call, sent=True, state=ApplicationState.WAITLISTED, waiting_rank=rank,
            organisation=make.Organisation(),
        )
        for rank in range(1, APPLICANTS + 1)
    ]  # fmt: skip
    for application in waiting:
        make.colleague(application.organisation, "administrator")
    reason = {"reason": "We rush."}
    return [
        (make.staff("programmes").id, "programmes.promote", reason, application.id)
        for application in waiting
    ]


def counted(session, app):
    open_ones = select(func.count(Offer.id)).where(Offer.state == OfferState.OPEN)
    with app.app_context():
        wrong = miscounts()
    return session.scalar(select(Cohort.held)), session.scalar(open_ones), bool(wrong)


def test_the_last_places_are_offered_once_and_the_others_hear_why(app, session, promotions, race):
    outcomes = race(promotions, with_care)
    assert outcomes == ["done"] * FREE + ["refused"] * (APPLICANTS - FREE)
    assert counted(session, app) == (FREE, FREE, False)
    assert session.scalar(select(func.count(OutgoingMail.id))) == FREE


@pytest.mark.on_postgresql
def test_the_same_rush_oversells_without_care(app, session, promotions, race):
    """Shows that the test above can fail: these people do get in one another's way."""
    outcomes = race(promotions, without_lock)
    held, offered, wrong = counted(session, app)
    assert outcomes == ["done"] * APPLICANTS
    assert offered == APPLICANTS > FREE >= held
    assert wrong


def test_of_colleagues_who_accept_at_once_one_signs(session, make, call, agreement, race):
    company = make.Organisation()
    application = make.Application(
        call=call, organisation=company, sent=True, state=ApplicationState.OFFERED
    )
    call.cohort.held = 1
    make.Offer(application=application, agreement=agreement)
    signing = {"name": "Kari Nes", "agrees": "y"}
    visits = [
        (make.colleague(company, "representative").id, "programmes.accept_offer", signing,
         application.id)
        for _number in range(4)
    ]  # fmt: skip
    assert race(visits, as_they_come) == ["done"] + ["refused"] * 3
    assert session.scalar(select(func.count(Participation.id))) == 1
    assert session.scalar(select(Cohort.held)) == 1


def test_nobody_accepts_into_a_cohort_that_ends_at_the_same_moment(
    app, session, make, call, agreement, race
):
    company = make.Organisation()
    application = make.Application(
        call=call, organisation=company, sent=True, state=ApplicationState.OFFERED
    )
    call.cohort.held, call.cohort.state = 1, CohortState.RUNNING
    make.Offer(application=application, agreement=agreement)
    session.commit()
    with app.app_context():
        seen = cohort_endings.open_parts(call.cohort).fingerprint
    signing, ending = {"name": "Kari Nes", "agrees": "y"}, {"reason": "It ends.", "seen": seen}
    to_end = {"id": call.cohort.id, "move": "complete"}
    visits = [
        (make.colleague(company, "representative").id, "programmes.accept_offer", signing,
         application.id),
        (make.staff("programmes").id, "programmes.end_cohort", ending, to_end),
    ]  # fmt: skip
    assert race(visits, as_they_come) == ["done", "refused"]
    joined = session.scalar(select(func.count(Participation.id)))
    state = session.scalar(select(Cohort.state))
    assert (joined, state) in {(1, CohortState.RUNNING), (0, CohortState.COMPLETED)}
    with app.app_context():
        assert not miscounts()


def test_companies_that_name_their_responsible_at_once_both_succeed(race, make, call):
    for day in range(10, 16):
        make.CohortSession(cohort=call.cohort, starts_at=make.days(day))
    visits = []
    for _company in range(3):
        place = make.Participation(cohort=call.cohort, organisation=make.Organisation())
        boss = make.colleague(place.organisation, "administrator")
        answers = {"responsible_id": str(make.colleague(place.organisation, "member").id)}
        visits.append((boss.id, "programmes.name_responsible", answers, place.id))
    assert race(visits, as_they_come) == ["done"] * 3
