"""Companies in their cohorts: who is in it, who is responsible, going on and leaving."""

import pytest
from sqlalchemy import select

from portal.models import (
    ApplicationState,
    AuditEvent,
    Cohort,
    CohortState,
    CompanyRecord,
    MilestoneState,
    OutgoingMail,
    Participation,
    ParticipationState,
)
from tests.factories.base import days
from tests.feature.programmes.records import actions, adds_up, mails
from tests.support.statements import recorded_statements


@pytest.fixture
def manager(make):
    return make.staff("programmes", name="Ingrid Vik")


@pytest.fixture
def cohort(make, manager):
    return make.Cohort(
        name_en="Spring cohort", capacity=4, held=1, state=CohortState.RUNNING, manager=manager,
        starts_on=days(-60).date(),
    )  # fmt: skip


@pytest.fixture
def place(make, cohort, company, founder):
    return make.Participation(
        cohort=cohort, organisation=company, state=ParticipationState.ACTIVE
    )  # fmt: skip


def test_staff_see_every_company_its_milestones_and_who_is_responsible(
    browser, make, cohort, place, founder, manager
):
    other = make.Organisation(display_name="Havbris Audio")
    make.Participation(cohort=cohort, organisation=other)
    make.Milestone(participation=place, title="First customer abroad", due_on=days(3).date())
    place.responsible = founder
    browser.sign_in(manager)
    page = browser.get("programmes.cohort", id=cohort.id)
    companies = {each.select_one("a").text for each in page.select("tbody th")}
    assert companies == {"Havbris Audio", "Nordlys Graphics"}
    assert "First customer abroad" in page.text
    assert "Kari Nes" in page.text
    assert "1 of 4" in page.text
    assert "Nobody waits for a place." in page.text


def test_staff_read_that_the_register_says_a_company_is_bankrupt(
    browser, session, place, company, founder, manager
):
    asked = {"organisation": company, "asked_at": days(-1), "name": "NORDLYS GRAPHICS AS"}
    record = CompanyRecord(bankrupt=True, **asked)
    session.add(record)
    told = "Enhetsregisteret says that the company is bankrupt."
    for person, bankrupt, reads in ((manager, True, 1), (founder, True, 0), (manager, False, 0)):
        record.bankrupt = bankrupt
        browser.sign_in(person)
        page = browser.get("programmes.participation", id=place.id)
        assert page.text.count(told) == reads


def test_whoever_is_given_a_cohort_to_run_gets_a_letter(browser, session, make, cohort, manager):
    colleague = make.staff("programmes", name="Jon Lie")
    browser.sign_in(manager)
    browser.fill("programmes.edit_cohort", {"capacity": "5"}, id=cohort.id)
    assert mails(session) == []
    browser.fill("programmes.edit_cohort", {"manager_id": str(colleague.id)}, id=cohort.id)
    assert mails(session) == [(colleague.email, "You run “Spring cohort” now")]
    browser.fill("programmes.edit_cohort", {"manager_id": str(manager.id)}, id=cohort.id)
    assert len(mails(session)) == 1, "who takes it over knows it"


def test_a_company_sees_its_own_part_and_the_names_of_its_fellows(
    browser, make, cohort, place, founder, manager
):
    listed = make.Organisation(display_name="Havbris Audio", listed=True)
    hidden = make.Organisation(display_name="Quiet AS", listed=False)
    for organisation in (listed, hidden):
        other = make.Participation(cohort=cohort, organisation=organisation)
        make.Milestone(participation=other, title=f"The plan of {organisation.display_name}")
    browser.sign_in(founder)
    page = browser.get("programmes.cohort", id=cohort.id)
    assert [each.text for each in page.select("article h3")] == ["Nordlys Graphics"]
    assert "Havbris Audio" in page.text
    for word in ("The plan of", "Quiet AS", "Waiting list", "places held"):
        assert word not in page.text


def test_who_has_no_company_in_a_cohort_does_not_find_it(browser, make, cohort, place):
    browser.sign_in(make.colleague(make.Organisation(), "administrator"))
    browser.get("programmes.cohort", id=cohort.id, expect=404)
    browser.get("programmes.participation", id=place.id, expect=404)
    browser.get("programmes.name_responsible", id=place.id, expect=404)
    browser.get("programmes.leave_cohort", id=place.id, expect=404)


def test_a_cohort_costs_the_same_however_many_companies_are_in_it(
    browser, make, session, cohort, place, manager, founder
):
    id, counts = cohort.id, []
    for _round in range(2):
        for _number in range(5):
            make.Milestone(participation=make.Participation(cohort=cohort))
        session.commit()
        row = []
        for person in (manager, founder):
            browser.sign_in(person)
            with recorded_statements() as statements:
                browser.get("programmes.cohort", id=id)
            row.append(len(statements))
        counts.append(row)
    assert counts[0] == counts[1]
    assert max(counts[0]) <= 12


def test_the_company_names_who_is_responsible_and_that_person_hears_of_it(
    browser, session, make, place, company, founder
):
    partner = make.colleague(company, "member", name="Jon Lie")
    stranger = make.colleague(make.Organisation(), "member")
    browser.sign_in(founder)
    browser.fill("programmes.name_responsible", id=place.id, expect=422)  # nobody by accident
    answers = {"responsible_id": str(stranger.id)}
    browser.fill("programmes.name_responsible", answers, id=place.id, expect=422)
    assert place.responsible_id is None
    answers = {"responsible_id": str(partner.id)}
    for _click in range(2):
        browser.fill("programmes.name_responsible", answers, id=place.id)
    assert place.responsible_id == partner.id
    assert mails(session) == [
        (partner.email, "You are responsible for Nordlys Graphics in “Spring cohort”")
    ]
    [event] = session.scalars(select(AuditEvent)).all()
    assert (event.action, event.on_behalf_of_id) == ("participation.responsible", None)


def test_staff_may_name_somebody_for_the_company_and_the_timeline_says_so(
    browser, session, place, company, founder, manager
):
    browser.sign_in(manager)
    browser.fill("programmes.name_responsible", {"responsible_id": str(founder.id)}, id=place.id)
    [event] = session.scalars(select(AuditEvent)).all()
    assert event.on_behalf_of_id == company.id
    page = browser.get("programmes.participation", id=place.id)
    assert "for Nordlys Graphics" in page.select_one(".timeline").text


@pytest.mark.both_databases
def test_a_company_begins_pauses_goes_on_and_graduates(
    browser, session, make, cohort, place, manager
):
    place.state = ParticipationState.ONBOARDING
    browser.sign_in(manager)
    for label, state in (
        ("Begin", "active"), ("It has not begun", "onboarding"), ("Begin", "active"),
        ("Pause", "paused"), ("Go on", "active"), ("Graduate", "graduated"),
    ):  # fmt: skip
        browser.press("programmes.participation", label, id=place.id)
        assert place.state.value == state
    assert place.left_on is not None
    assert session.scalar(select(Cohort.held)) == 1, "a graduate has used its place"
    assert adds_up(browser)
    assert actions(session) == [
        "participation.began", "participation.not_begun", "participation.began",
        "participation.paused", "participation.resumed", "participation.graduated",
    ]  # fmt: skip


@pytest.mark.both_databases
def test_nobody_graduates_with_milestones_open(browser, make, place, manager):
    make.Milestone(participation=place, state=MilestoneState.IN_PROGRESS)
    browser.sign_in(manager)
    answers = {"id": place.id, "move": "graduate"}
    page = browser.send("programmes.move_participation", expect=409, **answers)
    assert "Settle every milestone first" in page.text
    assert place.state is ParticipationState.ACTIVE


def test_a_company_does_not_move_itself_on(browser, place, founder):
    browser.sign_in(founder)
    browser.send("programmes.move_participation", id=place.id, move="pause", expect=403)
    browser.get("programmes.end_participation", id=place.id, expect=403)
    assert place.state is ParticipationState.ACTIVE


def test_a_company_that_leaves_frees_its_place_once(browser, session, place, founder, manager):
    browser.sign_in(founder)
    browser.fill("programmes.leave_cohort", id=place.id, expect=422)
    browser.fill("programmes.leave_cohort", {"reason": "We move to Oslo."}, id=place.id)
    assert (place.state, place.reason) == (ParticipationState.LEFT_EARLY, "We move to Oslo.")
    assert session.scalar(select(Cohort.held)) == 0
    assert adds_up(browser)
    assert mails(session) == [(manager.email, "Nordlys Graphics has left “Spring cohort”")]
    browser.send("programmes.leave_cohort", {"reason": "Again."}, id=place.id, expect=409)
    assert session.scalar(select(Cohort.held)) == 0


def test_a_company_that_left_is_taken_back_as_it_was(
    browser, session, make, cohort, place, founder, manager
):
    milestone = make.Milestone(participation=place, state=MilestoneState.IN_PROGRESS)
    mentoring = make.Mentoring(participation=place)
    browser.sign_in(founder)
    browser.fill("programmes.leave_cohort", {"reason": "We move to Oslo."}, id=place.id)
    assert mentoring.ended_on
    browser.get("programmes.readmit", id=place.id, expect=403)
    browser.sign_in(manager)
    again = {"organisation": "Nordlys Graphics", "reason": "They stay."}
    page = browser.fill("programmes.admit", again, id=cohort.id, expect=422)
    assert "take it back there" in page.select_one("#organisation-error").text
    page = browser.get("programmes.participation", id=place.id)
    assert page.main.find("a", string="Take it back into the cohort")
    browser.fill("programmes.readmit", id=place.id, expect=422)
    browser.fill("programmes.readmit", {"reason": "They stay."}, id=place.id)
    browser.send("programmes.readmit", {"reason": "They stay."}, id=place.id, expect=409)
    assert (place.state, place.left_on) == (ParticipationState.ACTIVE, None)
    assert (milestone.state, mentoring.ended_on) == (MilestoneState.IN_PROGRESS, None)
    assert session.scalar(select(Cohort.held)) == 1
    assert adds_up(browser)
    told = select(OutgoingMail.text).where(OutgoingMail.recipient == founder.email)
    assert any("They stay." in text for text in session.scalars(told))
    timeline = browser.get("programmes.participation", id=place.id).text
    assert "We move to Oslo." in timeline
    assert "Back in the cohort" in timeline


def test_nobody_is_taken_back_without_a_place_or_into_a_cohort_that_is_over(
    browser, cohort, place, manager
):
    browser.sign_in(manager)
    browser.fill("programmes.end_participation", {"reason": "No reports."}, id=place.id)
    cohort.held = cohort.capacity
    page = browser.send("programmes.readmit", {"reason": "A mistake."}, id=place.id, expect=409)
    assert "Every place in this cohort is held." in page.text
    cohort.held, cohort.state = 0, CohortState.COMPLETED
    assert "Take it back" not in browser.get("programmes.participation", id=place.id).text
    assert not browser.get("programmes.readmit", id=place.id).select("main form")
    browser.send("programmes.readmit", {"reason": "A mistake."}, id=place.id, expect=409)
    assert place.state is ParticipationState.TERMINATED


@pytest.mark.parametrize("move", ["graduate", "finish"])
def test_who_was_ended_by_mistake_goes_on_as_before(
    browser, session, make, cohort, place, manager, move
):
    browser.sign_in(manager)
    if move == "finish":
        milestone = make.Milestone(participation=place, state=MilestoneState.IN_PROGRESS)
        browser.fill("programmes.finish_participation", {"reason": "Half a year."}, id=place.id)
        assert milestone.state is MilestoneState.DROPPED
    else:
        browser.press("programmes.participation", "Graduate", id=place.id)
    assert place.left_on
    browser.fill("programmes.readmit", {"reason": "We meant another."}, id=place.id)
    assert (place.state, place.left_on) == (ParticipationState.ACTIVE, None)
    assert {each.state for each in place.milestones} <= {MilestoneState.IN_PROGRESS}
    assert session.scalar(select(Cohort.held)) == 1
    assert adds_up(browser)


def test_a_member_does_not_take_the_company_out(browser, make, place, company):
    browser.sign_in(make.colleague(company, "member"))
    browser.get("programmes.leave_cohort", id=place.id, expect=403)
    browser.send("programmes.leave_cohort", {"reason": "x"}, id=place.id, expect=403)


def test_staff_end_a_participation_and_tell_the_company_why(
    browser, session, place, founder, manager
):
    browser.sign_in(manager)
    answers = {"reason": "No reports.", "reason_again": "Ingen rapporter."}
    founder.language = "nb"
    browser.fill("programmes.end_participation", answers, id=place.id)
    assert place.state is ParticipationState.TERMINATED
    assert session.scalar(select(Cohort.held)) == 0
    [letter] = session.scalars(select(OutgoingMail))
    assert letter.recipient == founder.email
    assert "Ingen rapporter." in letter.text
    assert "No reports." not in letter.text
    browser.sign_in(founder)
    page = browser.get("programmes.participation", id=place.id)
    assert "No reports." in page.text
    assert "Plan a milestone" not in page.text


def test_who_finishes_without_graduating_reads_why_and_keeps_nothing_open(
    browser, session, make, place, founder, manager
):
    milestone = make.Milestone(participation=place, state=MilestoneState.SUBMITTED)
    browser.sign_in(manager)
    page = browser.get("programmes.participation", id=place.id)
    assert page.select_one(f'a[href$="{place.id}/finish"]')
    browser.fill("programmes.finish_participation", id=place.id, expect=422)
    browser.fill("programmes.finish_participation", {"reason": "Half a year."}, id=place.id)
    assert (place.state, place.reason) == (ParticipationState.FINISHED, "Half a year.")
    assert (milestone.state, milestone.note) == (MilestoneState.DROPPED, "Half a year.")
    assert session.scalar(select(Cohort.held)) == 1
    [letter] = session.scalars(select(OutgoingMail))
    assert letter.recipient == founder.email
    assert "Half a year." in letter.text


def test_staff_take_a_company_in_without_an_application(browser, session, make, cohort, manager):
    company = make.Organisation(display_name="Ravn Interactive")
    head = make.colleague(company, "administrator")
    browser.sign_in(manager)
    page = browser.fill(
        "programmes.admit", {"organisation": "Nobody AS", "reason": "x"}, id=cohort.id, expect=422
    )
    assert page.select_one("#organisation-error")
    nearly = {"organisation": "Ravn Interaktiv", "reason": "x"}
    page = browser.fill("programmes.admit", nearly, id=cohort.id, expect=422)
    told = page.select_one("#organisation-error").text
    assert "Did you mean Ravn Interactive?" in told
    answers = {"organisation": "ravn interactive", "reason": "Moved from the autumn cohort."}
    browser.fill("programmes.admit", answers, id=cohort.id)
    made = session.scalar(select(Participation))
    assert (made.organisation_id, made.application_id) == (company.id, None)
    assert made.reason == "Moved from the autumn cohort."
    assert session.scalar(select(Cohort.held)) == 2
    assert mails(session) == [(head.email, "Welcome to “Spring cohort”")]
    assert "which runs from" in session.scalars(select(OutgoingMail.text)).one()
    page = browser.fill("programmes.admit", answers, id=cohort.id, expect=422)
    assert "in the cohort already" in page.text
    assert session.scalar(select(Cohort.held)) == 2


def test_who_is_taken_in_from_the_waiting_list_waits_no_more(
    browser, session, make, cohort, company, founder, manager
):
    call, waits = make.Call(cohort=cohort), {"sent": True, "state": ApplicationState.WAITLISTED}
    waiting = make.Application(call=call, organisation=company, waiting_rank=1, **waits)
    other = make.Application(call=call, waiting_rank=2, **waits)
    again = make.Application(
        call=make.Call(cohort=cohort), organisation=company, waiting_rank=3, **waits
    )
    browser.sign_in(manager)
    answers = {"organisation": company.display_name, "reason": "A place is free today."}
    browser.fill("programmes.admit", answers, id=cohort.id)
    place = session.scalars(select(Participation)).one()
    assert (waiting.state, waiting.participation) == (ApplicationState.ACCEPTED, place)
    assert again.state is ApplicationState.PLACED_OTHERWISE
    page = browser.get("programmes.cohort", id=cohort.id)
    listed = page.select_one("section[aria-labelledby=waiting]").text
    assert (other.applicant_name in listed, company.display_name in listed) == (True, False)
    page = browser.get("programmes.end_participation", id=place.id)
    assert page.select("[name=waits_again]")
    browser.fill("programmes.write_agreement", {"text_en": "We help."}, id=cohort.id)
    browser.sign_in(founder)
    page = browser.get("programmes.application", id=waiting.id)
    assert page.main.find("a", string="Open your place in the cohort")
    page = browser.get("programmes.participation", id=place.id)
    assert page.main.find("a", string="Sign the agreement")
    assert "the signed agreement" not in page.text
    browser.fill("programmes.sign_agreement", {"name": "Kari Nes", "agrees": "y"}, id=place.id)


def test_a_company_that_took_part_before_it_was_entered_keeps_its_first_day(
    browser, session, make, manager
):
    cohort = make.Cohort(
        manager=manager, starts_on=days(-20).date(), ends_on=days(90).date(), capacity=3
    )
    make.Organisation(display_name="Ravn Interactive")
    browser.sign_in(manager)
    answers = {"organisation": "Ravn Interactive", "reason": "Came to the kick-off."}
    for wrong in (-21, 2):
        wrong_day = {"joined_on": days(wrong).date().isoformat()}
        page = browser.fill("programmes.admit", answers | wrong_day, id=cohort.id, expect=422)
        assert "when the cohort began" in page.select_one("#joined_on-error").text
    first = days(-19).date()
    browser.fill("programmes.admit", answers | {"joined_on": first.isoformat()}, id=cohort.id)
    assert session.scalar(select(Participation.joined_on)) == first


def test_who_came_before_there_was_an_agreement_signs_the_newest(
    browser, make, cohort, company, founder, manager
):
    came = {"cohort": cohort, "reason": "From the fair.", "state": ParticipationState.ACTIVE}
    place, paid = make.Participation(organisation=company, **came), make.Participation(**came)
    make.AidEntry(organisation=paid.organisation, about_type="participation", about_id=paid.id)
    browser.sign_in(manager)
    browser.fill("programmes.write_agreement", {"text_en": "We help."}, id=cohort.id)
    browser.fill("programmes.write_agreement", {"text_en": "We help you."}, id=cohort.id)
    assert (place.agreement.text_en, paid.agreement) == ("We help you.", None)
    assert (place.signed_at, place.state, paid.state) == (None, came["state"], came["state"])
    browser.sign_in(founder)
    browser.get("programmes.plan_milestone", id=place.id)
    signs = {"name": "Kari Nes", "agrees": "y"}
    browser.fill("programmes.sign_agreement", signs, id=place.id)
    assert place.signed_at is not None
    assert place.state is ParticipationState.ACTIVE


def test_who_came_before_it_was_written_what_a_place_brings_signs_for_that_too(
    browser, make, cohort, company, founder, manager
):
    make.AidScheme(key="small", name_en="Small aid")
    place = make.Participation(cohort=cohort, organisation=company, reason="From the fair.")
    browser.sign_in(manager)
    page = browser.get("programmes.participation", id=place.id)
    assert "There is no agreement to sign yet." in page.text
    browser.fill("programmes.write_agreement", {"text_en": "We help."}, id=cohort.id)
    page = browser.get("programmes.participation", id=place.id)
    assert "There is no agreement to sign yet." not in page.text
    hours = {"lines-0-kind": "hours", "lines-0-quantity": "20", "lines-0-worth": "1500"}
    browser.fill("programmes.write_package", hours | {"lines-0-price": "0"}, id=cohort.id)
    first = place.agreement
    assert [line["quantity"] for line in first.support] == [20]
    browser.fill("programmes.write_package", {"lines-0-quantity": "10"}, id=cohort.id)
    browser.sign_in(founder)
    read = {"agrees": "y", "declares": "y", "seen_version": str(first.number)}
    browser.fill("programmes.sign_agreement", read, id=place.id, expect=422)
    assert place.signed_at is None, "nobody signs another version than was read"


def test_who_takes_in_a_company_that_is_not_here_reads_how_it_gets_here(
    browser, make, cohort, manager
):
    browser.sign_in(manager)
    page = browser.get("programmes.admit", id=cohort.id)
    assert "A company that is not here yet registers itself" in page.text
    browser.sign_in(make.staff("administrator"))
    page = browser.get("programmes.admit", id=cohort.id)
    assert "Register a company that is not here yet" in page.text


def test_nobody_is_taken_into_a_full_cohort(browser, session, make, cohort, manager):
    cohort.held = 4
    make.Organisation(display_name="Ravn Interactive")
    browser.sign_in(manager)
    answers = {"organisation": "Ravn Interactive", "reason": "Late."}
    page = browser.send("programmes.admit", answers, id=cohort.id, expect=409)
    assert "Every place in this cohort is held." in page.text
    assert session.scalars(select(Participation)).all() == []


def test_who_has_an_open_offer_takes_no_second_place(browser, make, cohort, company, manager):
    sent = {"sent": True, "state": ApplicationState.OFFERED}
    application = make.Application(call=make.Call(cohort=cohort), organisation=company, **sent)
    make.Offer(application=application)
    browser.sign_in(manager)
    answers = {"organisation": company.display_name, "reason": "Wrote to us."}
    page = browser.fill("programmes.admit", answers, id=cohort.id, expect=422)
    assert "It joins when it accepts" in page.select_one("#organisation-error").text
    assert cohort.held == 1


def test_a_running_cohort_is_drawn_beside_the_desk_of_its_team(
    browser, make, cohort, place, manager
):
    make.Milestone(
        participation=place, state=MilestoneState.ACHIEVED, assessed_at=days(-1)
    )  # fmt: skip
    browser.sign_in(manager)
    page = browser.get("site.desk")
    assert "1 of 4" in page.select_one(".stat").text
    assert len(page.select(".chart tbody tr")) == 6
    assert sum(int(cell.text) for cell in page.select(".chart td")) == 1


@pytest.mark.both_databases
def test_each_running_cohort_stands_beside_the_desk_of_who_runs_it(
    browser, make, cohort, place, manager
):
    runs = {"state": CohortState.RUNNING, "manager": manager}
    make.Cohort(name_en="Summer cohort", starts_on=days(-9).date(), **runs)
    newest = {"name_en": "Of a colleague", "starts_on": days(-1).date()}
    make.Cohort(state=CohortState.RUNNING, manager=make.staff("programmes"), **newest)
    for day in (-1, -2):
        make.Milestone(participation=place, state=MilestoneState.ACHIEVED, assessed_at=days(day))
    assert cohorts_on_desk(browser, manager) == [("Summer cohort", 0), ("Spring cohort", 2)]
    assert cohorts_on_desk(browser, make.staff("programmes")) == [("Of a colleague", 0)]


def cohorts_on_desk(browser, person):
    browser.sign_in(person)
    sections = [part.parent.parent for part in browser.get("site.desk").select(".panel .chart")]
    return [
        (part.parent.h2.text, sum(int(cell.text) for cell in part.select(".chart td")))
        for part in sections
    ]


def test_a_company_sees_on_its_desk_how_far_it_is(browser, make, place, founder):
    for state in (MilestoneState.PLANNED, MilestoneState.DROPPED, MilestoneState.IN_PROGRESS):
        make.Milestone(participation=place, state=state)
    browser.sign_in(founder)
    assert "0 of 2" in browser.get("site.desk").select_one(".stat").text
