"""The invented cluster: loaded into an empty portal alone, and whole."""

from collections.abc import Callable
from datetime import date, datetime
from decimal import Decimal
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest
from flask import Flask
from sqlalchemy import func, select

from portal.core.errors import Refused
from portal.demo.load import load
from portal.extensions import db
from portal.members.organisations.queries.timeline import has_visible_subject, is_for_roles_of
from portal.members.organisations.rules.memberships import status
from portal.models import (
    Application,
    ApplicationDecision,
    ApplicationState,
    Article,
    AuditEvent,
    Call,
    CallState,
    Cluster,
    Cohort,
    CohortSession,
    CohortState,
    CompanyAccounts,
    CompanyGroupLink,
    DecisionState,
    EnquiryState,
    Event,
    FigureRequest,
    FormState,
    FormVersion,
    FunderReport,
    Invitation,
    InvitationState,
    Job,
    JoinRequest,
    MailState,
    Membership,
    MembershipEnquiry,
    MembershipStatus,
    MentorSession,
    Milestone,
    MilestoneState,
    Offer,
    OfferState,
    Organisation,
    OrganisationKind,
    OutgoingMail,
    Participation,
    ParticipationState,
    Person,
    RequestState,
    Row,
    SessionState,
    StaffGrant,
    StaffRole,
)
from portal.platform import files, jobs, passwords
from portal.platform.auth.who import actor_of
from portal.platform.demo import may_sign_in
from portal.platform.exchange_rates import rate_on
from portal.programmes.queries import portfolio
from portal.programmes.queries.cohort_companies import CompanyFilter, all_lines, causes_of_manager
from portal.programmes.queries.figure_curves import own_figures
from portal.programmes.queries.offers import latest_agreement
from portal.programmes.rules.cohort_needs import Need
from portal.programmes.rules.portfolio import FigureChange
from portal.programmes.rules.support import support_lines, value_by_scheme
from tests.support.demo_portal import NOW, PASSWORD, DemoPortal


def states(model: type[Row], column: str = "state") -> set[object]:
    return set(db.session.scalars(select(getattr(model, column)).distinct()))


def count(model: type[Row]) -> int:
    return db.session.scalar(select(func.count()).select_from(model)) or 0


def test_the_demo_is_a_whole_cluster(demo_app: Flask) -> None:
    cluster = db.session.scalars(select(Cluster)).one()
    assert (cluster.name, cluster.place, cluster.demo) == ("Fjord Media Cluster", "Bergen", True)
    assert 42 <= count(Organisation) <= 52
    assert 95 <= count(Person) <= 120
    assert 32 <= count(Application) <= 40
    assert count(Membership) >= 35


def test_there_is_an_organisation_of_every_kind_and_some_wait_to_be_confirmed(
    demo_app: Flask,
) -> None:
    assert states(Organisation, "kind") == set(OrganisationKind) - {OrganisationKind.OTHER}
    unconfirmed = select(func.count()).where(Organisation.confirmed_at.is_(None))
    assert db.session.scalar(unconfirmed) == 3
    hidden = select(Organisation.slug).where(Organisation.listed.is_(False))
    assert db.session.scalars(hidden).all() == ["hulderlys-vfx"]


def test_everybody_whose_sign_in_is_printed_can_use_the_password(demo_app: Flask) -> None:
    for name in (
        "founder", "representative", "coordinator", "mentor",
        "programmes", "membership", "events", "editor", "admin",
    ):  # fmt: skip
        person = db.session.scalars(select(Person).filter_by(email=f"{name}@demo.example")).one()
        assert passwords.verify_password(person.password_hash, PASSWORD)
        assert person.verified_at is not None


def test_nobody_else_can_sign_in(demo_app: Flask) -> None:
    others = select(Person.password_hash).where(Person.email.not_like("%@demo.example")).distinct()
    hashes = db.session.scalars(others).all()
    assert len(hashes) == 1
    assert not passwords.verify_password(hashes[0], PASSWORD)


def test_staff_of_every_role_are_there_and_two_for_programmes(demo_app: Flask) -> None:
    roles = list(db.session.scalars(select(StaffGrant.role)))
    assert set(roles) == set(StaffRole)
    assert roles.count(StaffRole.PROGRAMMES) == 2


def test_every_state_of_what_people_wish_for_is_present(demo_app: Flask) -> None:
    assert states(Invitation) == set(InvitationState)
    assert states(JoinRequest) == set(RequestState)
    assert states(MembershipEnquiry) == set(EnquiryState)


def test_every_state_of_programmes_is_present(demo_app: Flask) -> None:
    assert states(Call) == set(CallState)
    assert states(Cohort) == set(CohortState)
    assert states(FormVersion) == set(FormState)
    rare = {ApplicationState.PLACED_OTHERWISE}  # of two applications for one place
    assert states(Application) == set(ApplicationState) - rare
    assert states(ApplicationDecision) == set(DecisionState)
    assert states(Offer) == set(OfferState)
    assert states(Participation) == set(ParticipationState)
    assert states(Milestone) == set(MilestoneState)


def running_cohort(name: str) -> Cohort:
    found = select(Cohort).filter_by(state=CohortState.RUNNING, name_en=name)
    return db.session.scalars(found).one()


def test_a_cohort_has_a_year_behind_it_with_one_company_sold_and_one_silent(
    demo_app: Flask,
) -> None:
    cohort = running_cohort("Langfart, first crew")
    assert cohort.starts_on < date(2025, 11, 23)
    staff = actor_of(db.session.get_one(Person, cohort.manager_id), now=NOW)
    figures = portfolio.requested_figures(cohort)
    employees = portfolio.changes(cohort, figures, today=NOW.date(), actor=staff)[0].change
    # Counted by hand in figures.toml.
    assert employees == FigureChange(
        companies=8, counted=6, before=306_00, now=354_00, sold=1, silent=1
    )  # fmt: skip
    silent = [cause.company for cause in causes_of_manager([Need.SILENT], actor=staff, now=NOW)]
    assert silent == ["Lyngfiber"]


def test_that_cohort_has_met_all_year_and_its_companies_have_met_their_mentors(
    demo_app: Flask,
) -> None:
    cohort = running_cohort("Langfart, first crew")
    sessions = select(CohortSession).filter_by(cohort_id=cohort.id).order_by("starts_at")
    *past, coming = db.session.scalars(sessions)
    # Counted by hand in follow_up.toml and mentors.toml.
    assert [(NOW.date() - each.starts_at.date()).days for each in past] == [380, 271, 158, 33]
    assert [sum(not row.came for row in each.attendances) for each in past] == [0, 1, 0, 2]
    assert all(each.attendances for each in past)
    assert (coming.starts_at > NOW, coming.attendances) == (True, [])
    staff = actor_of(db.session.get_one(Person, cohort.manager_id), now=NOW)
    companies = [line.company for line in all_lines(cohort, CompanyFilter(), actor=staff, now=NOW)]
    assert sorted(each.hours_used for each in companies if each.hours_agreed) == [2.5, 4.5]
    assert states(MentorSession) == set(SessionState) - {SessionState.CANCELLED}


def test_a_company_sees_its_year_beside_the_middle_half_of_the_others(demo_app: Flask) -> None:
    cohort = running_cohort("Langfart, first crew")
    company = db.session.scalars(select(Organisation).filter_by(slug="steinvik-sport")).one()
    mine = select(Participation).filter_by(cohort_id=cohort.id, organisation_id=company.id)
    employees = own_figures(db.session.scalars(mine).one(), actor=None).curves[0]
    assert [point.value for point in employees.points] == [124, 122, 128, 135, 137]
    assert employees.others == ("35", "61")


def test_its_companies_told_their_figures_at_the_start_and_since(demo_app: Flask):
    running = running_cohort("Naust, fourth cohort")
    answers = (
        select(FigureRequest.moment, func.count())
        .join(FigureRequest.participation)
        .where(Participation.cohort_id == running.id, FigureRequest.answered_at.is_not(None))
        .group_by(FigureRequest.moment)
    )
    assert {moment.value: number for moment, number in db.session.execute(answers)} == {
        "start": 7, "during": 7,
    }  # fmt: skip


def test_a_cohort_of_eight_is_running_and_every_company_has_somebody_responsible(
    demo_app: Flask,
) -> None:
    running = running_cohort("Naust, fourth cohort")
    companies = db.session.scalars(select(Participation).filter_by(cohort_id=running.id)).all()
    assert len(companies) == running.held == running.capacity == 8
    assert all(company.responsible_id for company in companies)
    assert all(len(company.milestones) >= 3 for company in companies)


def test_as_many_places_are_held_as_there_are_open_offers_and_companies(demo_app: Flask) -> None:
    gone = [ParticipationState.LEFT_EARLY, ParticipationState.TERMINATED]
    for cohort in db.session.scalars(select(Cohort)):
        offers = db.session.scalars(select(Offer.state).filter_by(cohort_id=cohort.id)).all()
        companies = select(Participation.state).filter_by(cohort_id=cohort.id)
        inside = [state for state in db.session.scalars(companies) if state not in gone]
        assert cohort.held == offers.count(OfferState.OPEN) + len(inside)


def test_a_call_is_in_decision_and_answers_in_three_days(demo_app: Flask) -> None:
    call = db.session.scalars(
        select(Call)
        .where(Call.state == CallState.PUBLISHED, Call.closes_at <= NOW)
        .where(~Call.stages.any())
    ).one()
    assert call.decision_on == date(2026, 11, 26)
    ranks = select(Application.waiting_rank).where(
        Application.call_id == call.id, Application.waiting_rank.is_not(None)
    )
    assert sorted(db.session.scalars(ranks)) == [1, 2]


def test_the_founder_has_a_running_place_and_a_draft_half_filled_in(demo_app: Flask) -> None:
    company = db.session.scalars(select(Organisation).filter_by(slug="tekstavind")).one()
    mine = select(Application).filter_by(organisation_id=company.id)
    found = {row.state: row for row in db.session.scalars(mine)}
    assert set(found) == {ApplicationState.ACCEPTED, ApplicationState.DRAFT}
    assert 4 <= len(found[ApplicationState.DRAFT].answers) <= 8
    place = db.session.scalars(select(Participation).filter_by(organisation_id=company.id)).one()
    assert place.state is ParticipationState.ACTIVE


def test_the_representative_belongs_to_two_organisations(demo_app: Flask) -> None:
    email = "representative@demo.example"
    person = db.session.scalars(select(Person).filter_by(email=email)).one()
    names = {each.organisation_name for each in actor_of(person, now=NOW).standings}
    assert names == {"Strime Playout", "Småfisk Spill"}


def test_a_decision_waits_for_somebody_else_of_the_programme_team(demo_app: Flask) -> None:
    drafts = select(ApplicationDecision).filter_by(state=DecisionState.DRAFT)
    assert db.session.scalars(drafts).one().prepared_by.email == "jonas@demo.example"


def test_a_worker_that_starts_has_nothing_to_make_up_for(
    demo_portal: DemoPortal, server: str | None, tmp_path: Path, at: Callable[[datetime], None]
) -> None:
    at(NOW)
    with demo_portal.copy(server, tmp_path) as database, database.app.app_context():
        letters = count(OutgoingMail)
        for name in jobs.PERIODIC:
            jobs.REGISTRY[name]()
        jobs.drain()
        assert count(OutgoingMail) == letters


def test_every_page_says_that_it_is_a_demo(demo_app: Flask) -> None:
    for path, code in (("/", 200), ("/sign-in", 200), ("/news", 200), ("/nowhere", 404)):
        page = demo_app.test_client().get(path, headers={"Accept-Language": "en"})
        assert (page.status_code, "This is a demo." in page.text) == (code, True), path


def test_memberships_stand_in_every_way(demo_app: Flask) -> None:
    today = NOW.date()
    found = set()
    for membership in db.session.scalars(select(Membership)):
        found.add(status(membership, membership.periods, today=today))
    assert found == set(MembershipStatus)


def test_a_call_closes_in_nine_days_at_noon(demo_app: Flask) -> None:
    oslo = ZoneInfo("Europe/Oslo")
    closes = db.session.scalars(
        select(Call.closes_at).where(
            Call.state == CallState.PUBLISHED, Call.opens_at <= NOW, Call.closes_at > NOW
        )
    ).one()
    assert closes == datetime(2026, 12, 2, 12, tzinfo=oslo)


def test_what_happened_stands_in_the_order_of_time(demo_app: Flask) -> None:
    moments = list(db.session.scalars(select(AuditEvent.at).order_by(AuditEvent.seq)))
    assert len(moments) > 1000
    assert moments == sorted(moments)
    assert moments[-1] <= NOW


def test_rows_were_made_when_the_story_says(demo_app: Flask) -> None:
    for model in (Person, Organisation, Application, OutgoingMail, Call, Cohort, Event, Article):
        newest = db.session.scalar(select(func.max(model.created_at)))
        assert newest is not None
        assert newest <= NOW


def test_the_letters_of_the_past_were_sent_on_their_day_and_wait_for_nobody(
    demo_app: Flask,
) -> None:
    assert states(OutgoingMail) == {MailState.SENT}
    assert count(OutgoingMail) > 200
    differs = select(func.count()).where(OutgoingMail.sent_at != OutgoingMail.created_at)
    assert db.session.scalar(differs) == 0
    assert db.session.scalar(select(func.count()).where(Job.done_at.is_(None))) == 0


def test_every_logo_is_in_the_store_and_harmless(demo_app: Flask) -> None:
    rows = [row.logo for row in db.session.scalars(select(Organisation))]
    assert all(row is not None and row.media_type == "image/webp" for row in rows)
    assert rows[0] is not None
    assert files.media_type_of(files.read(rows[0])) == "image/webp"


def test_the_demo_is_not_loaded_twice(demo_app: Flask) -> None:
    before = count(Person)
    with pytest.raises(Refused):
        load(password=PASSWORD, now=NOW)
    assert count(Person) == before


def test_the_demo_is_not_loaded_beside_somebody(empty: Flask) -> None:
    with empty.app_context():
        db.session.add(Person(email="kari@firma.no", name="Kari Nes"))
        db.session.commit()
        with pytest.raises(Refused):
            load(password=PASSWORD, now=NOW)
        assert count(Organisation) == 0


def test_the_demos_people_sign_in_only_with_the_mark_and_on_this_machine(
    demo_app: Flask, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setitem(demo_app.config, "LOCAL", True)
    assert may_sign_in("founder@demo.example")
    monkeypatch.setitem(demo_app.config, "LOCAL", False)
    assert not may_sign_in("founder@demo.example")
    assert not may_sign_in("Founder@DEMO.example")
    assert may_sign_in("kari@firma.no")


def test_its_own_registers_told_of_years_groups_and_rates(demo_app: Flask) -> None:
    company = db.session.scalars(select(Organisation).filter_by(slug="kvitbris-film-tv")).one()
    years = select(CompanyAccounts.last_on).filter_by(organisation_id=company.id, of_group=False)
    assert {day.year for day in db.session.scalars(years)} == {2023, 2024, 2025}
    links = select(CompanyGroupLink.basis).filter_by(organisation_id=company.id)
    assert set(db.session.scalars(links)) == {"100 %", "99,99%", "20 %"}
    assert rate_on("DKK", NOW.date()).rate == Decimal("1.5605")


def test_the_report_that_was_handed_over_says_what_the_accelerator_did(demo_app: Flask) -> None:
    report = db.session.scalars(select(FunderReport)).one()
    found = {n["key"]: n["value"] for part in report.content["sections"] for n in part["numbers"]}
    # Counted by hand in medvind-5.toml and aid.toml.
    assert {key: found[key] for key in found if key.startswith(("companies", "aid"))} == {
        "companies.took_part": 5, "companies.places": 5, "companies.joined": 5,
        "companies.ended": 5, "companies.graduated": 2,
        "companies.finished": 1, "companies.left_early": 1, "companies.terminated": 1,
        "aid.companies": 2, "aid.total": 41_200_00,
    }  # fmt: skip


def test_a_place_that_is_offered_now_brings_aid(demo_app: Flask) -> None:
    cohort = db.session.scalars(select(Cohort).filter_by(name_en="Naust, fifth cohort")).one()
    agreement = latest_agreement(cohort.id)
    assert agreement is not None
    assert value_by_scheme(support_lines(agreement.support)) == {"de_minimis": 104_000_00}


@pytest.mark.parametrize("name", ["editor", "events", "membership", "programmes"])
def test_no_timeline_of_an_organisation_tells_of_what_its_reader_may_not_see(
    demo_app: Flask, name: str
) -> None:
    person = db.session.scalars(select(Person).filter_by(email=f"{name}@demo.example")).one()
    actor = actor_of(person, now=NOW)
    lines = select(AuditEvent.subject_type, AuditEvent.subject_id).where(
        AuditEvent.organisation_id.is_not(None),
        has_visible_subject(actor, now=NOW),
        is_for_roles_of(actor),
    )
    models = {mapper.local_table.name: mapper.class_ for mapper in Row.registry.mappers}
    shown = db.session.execute(lines.distinct()).all()
    tables = {table for table, _id in shown} - {"article"}  # its `visible_to` takes the time
    assert len(tables) > 5
    for table in tables:
        model = models[table]
        ids = {id for each, id in shown if each == table}
        stored = set(db.session.scalars(select(model.id).where(model.id.in_(ids))))
        assert stored <= {row.id for row in db.session.scalars(model.visible_to(actor))}, table
