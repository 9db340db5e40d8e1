"""Whoever invites, answers or arranges time with a mentor, reads whose letters come back."""

import pytest

from portal.models import ArticleState, CohortState, EmailAddress, ParticipationState
from tests.factories.base import days

pytestmark = pytest.mark.both_databases

NOT_OLA = "Our letters to Ola Berg come back, so tell them yourself."
NOT_THE_COMPANY = "Our letters reach nobody at the company"


@pytest.fixture
def ola(make):
    return make.Person(name="Ola Berg")


@pytest.fixture
def office(browser, make):
    browser.sign_in(make.staff("administrator"))
    return browser


@pytest.fixture
def booked(make, ola):
    company = make.Organisation()
    cohort = make.Cohort(
        held=1, state=CohortState.RUNNING, starts_on=days(-60).date(), ends_on=days(90).date()
    )
    place = make.Participation(
        cohort=cohort,
        organisation=company,
        state=ParticipationState.ACTIVE,
        responsible=make.colleague(company, "representative"),
    )
    return make.MentorSession(booked=True, mentor=make.Mentor(person=ola), participation=place)


def next_page(browser) -> str:
    return browser.open("GET", browser.response.location).text


TASKS = {
    "mentors.invite": (lambda make: {}, {}, "a link in the letter"),
    "members.invite_staff": (lambda make: {}, {"role": "editor"}, "gets an e-mail"),
    "governance.appoint": (lambda make: {"slug": make.Body().slug}, {}, "gets a letter"),
    "assessments.invite_expert": (
        lambda make: {"id": make.Assessment(visit_starts_at=days(20), visit_ends_at=days(22)).id},
        {},
        "has a letter",
    ),
    "initiatives.add_person": (
        lambda make: {"slug": make.Initiative().slug},
        {"role": "expert"},
        "We have written",
    ),
}


@pytest.mark.parametrize("endpoint", TASKS)
def test_whoever_gives_a_task_reads_whether_its_letter_goes(office, make, ola, bounce, endpoint):
    make_address, answers, promise = TASKS[endpoint]
    address = make_address(make)
    bounce(ola)
    for person in (ola, make.Person()):
        office.fill(endpoint, answers | {"email": person.email}, **address)
        text = next_page(office)
        assert (NOT_OLA in text, promise in text) == (person is ola, person is not ola)


def test_a_reviewer_who_is_asked_by_a_second_address_is_named(office, session, make, ola, bounce):
    bounce(ola)
    second = {"address": "ola@home.example", "domain": "home.example", "verified_at": days(0)}
    session.add(EmailAddress(person_id=ola.id, is_primary=False, **second))
    people = f"{make.Person().email}\nola@home.example"
    office.fill("programmes.reviewers", {"people": people}, id=make.CallStage().id)
    assert NOT_OLA in next_page(office)


@pytest.mark.parametrize(
    ("who", "unreached", "said"),
    [
        ("founder", "mentor", NOT_OLA),
        ("mentor", "founder", NOT_THE_COMPANY),
        ("founder", "founder", "The other side is told."),
        ("mentor", "mentor", "The other side is told."),
    ],
)
def test_who_cancels_a_time_reads_of_the_other_side(
    browser, booked, ola, bounce, who, unreached, said
):
    people = {"mentor": ola, "founder": booked.participation.responsible}
    bounce(people[unreached])
    browser.sign_in(people[who])
    browser.fill("mentors.cancel", {"reason": "We are ill."}, id=booked.id)
    text = next_page(browser)
    assert said in text
    assert ("Our letters" in text) != ("The other side is told." in text)


def test_staff_who_move_a_time_read_of_both_sides(office, booked, ola, bounce):
    bounce(ola)
    bounce(booked.participation.responsible)
    office.fill("mentors.move", {"place": "The studio"}, id=booked.id)
    text = next_page(office)
    assert NOT_OLA in text
    assert NOT_THE_COMPANY in text


def test_who_books_reads_that_the_mentor_is_not_reached(browser, make, booked, ola, bounce):
    free = make.MentorSession(mentor=booked.mentor, starts_at=days(9))
    bounce(ola)
    browser.sign_in(booked.participation.responsible)
    browser.fill("mentors.book", {"topic": "Prices"}, id=free.id)
    assert NOT_OLA in next_page(browser)


def test_staff_who_end_a_mentoring_read_of_the_mentor(office, make, booked, ola, bounce):
    mentoring = make.Mentoring(mentor=booked.mentor, participation=booked.participation)
    bounce(ola)
    office.send("mentors.end_mentoring", id=mentoring.id)
    assert NOT_OLA in next_page(office)


def test_a_colleague_is_not_asked_to_tell_their_own_company(browser, make, booked, bounce):
    bounce(booked.participation.responsible)
    browser.sign_in(make.colleague(booked.participation.organisation, "member"))
    browser.fill("mentors.cancel", {"reason": "We are ill."}, id=booked.id)
    assert "The other side is told." in next_page(browser)


def test_staff_who_settle_a_dispute_read_of_the_mentor(browser, make, booked, ola, bounce):
    booked.starts_at = days(-1)
    browser.sign_in(booked.participation.responsible)
    browser.press("mentors.session", "The mentor did not come", id=booked.id)
    browser.sign_in(ola)
    browser.fill("mentors.report", {"outcome": "held"}, id=booked.id)
    bounce(ola)
    browser.sign_in(make.staff("administrator"))
    browser.fill("mentors.settle", {"counts": "held", "reason": "We saw them."}, id=booked.id)
    assert NOT_OLA in next_page(browser)


def test_who_admits_somebody_to_a_group_reads_that_no_letter_goes(office, make, bounce):
    member = make.MembershipPeriod().membership.organisation
    ola = make.colleague(member, "member", name="Ola Berg")
    request = make.SeatRequest(person=ola, organisation=member)
    bounce(ola)
    office.send("governance.accept_request", id=request.id)
    assert NOT_OLA in next_page(office)


@pytest.mark.parametrize("is_reached", [True, False])
def test_staff_read_which_company_misses_a_session(office, booked, bounce, is_reached):
    place = booked.participation
    if not is_reached:
        bounce(place.responsible)
    warning = f"Nobody can be written to at: {place.organisation.display_name}."
    pitch = {"title": "Pitch", "starts_at": f"{days(20):%Y-%m-%d}T09:00", "minutes": "90"}
    office.fill("programmes.plan_cohort_session", pitch, id=place.cohort_id)
    id = office.response.location.rpartition("/")[2]
    assert (warning in next_page(office)) != is_reached
    office.fill("programmes.edit_cohort_session", {"place": "Voss"}, id=id)
    assert (warning in next_page(office)) != is_reached
    office.send("programmes.cancel_cohort_session", id=id)
    assert (warning in next_page(office)) != is_reached


@pytest.mark.parametrize("endpoint", ["news.take_up", "news.decline"])
@pytest.mark.parametrize("is_reached", [True, False])
def test_an_editor_reads_whether_a_proposer_is_told(office, make, bounce, endpoint, is_reached):
    company = make.Organisation()
    author = make.colleague(company)
    article = make.Article(state=ArticleState.PROPOSED, author=author, proposed_for_id=company.id)
    if not is_reached:
        bounce(author)
    office.send(endpoint, {"reason": "It is an advertisement."}, id=article.id)
    text = next_page(office)
    assert ("proposer is told" in text, NOT_THE_COMPANY in text) == (is_reached, not is_reached)


@pytest.mark.parametrize("is_reached", [True, False])
def test_who_confirms_a_company_reads_whether_it_is_told(office, make, bounce, is_reached):
    company = make.Organisation(confirmed_at=None)
    administrator = make.colleague(company)
    if not is_reached:
        bounce(administrator)
    office.send("members.confirm", slug=company.slug)
    assert (NOT_THE_COMPANY in next_page(office)) != is_reached


def test_who_answers_an_expert_reads_whether_it_is_sent(office, make, ola, bounce):
    bounce(ola)
    assessment = make.Assessment()
    for traits, expected in (
        ({}, "Your answer is sent."),
        ({"person": ola}, NOT_OLA),
        ({"ended_at": days(-1)}, "No letter is sent"),
    ):
        expert = make.AssessmentExpert(assessment=assessment, **traits)
        question = make.ExpertQuestion(expert=expert)
        office.fill("assessments.answer", {"answer": "All of them."}, id=question.id)
        text = next_page(office)
        assert expected in text
        assert ("Your answer is sent." in text) == (not traits)


@pytest.mark.parametrize("page", ["ballot", "consultation"])
def test_the_office_reads_before_it_asks_members_that_some_are_not_invited(office, make, page):
    member = make.voting_member()
    make.colleague(member, "representative", verified_at=None, invited_at=days(-1))
    make.colleague(member, "member", verified_at=None)
    make.colleague(make.Organisation(), "representative", verified_at=None)
    draft = make.ballot("draft") if page == "ballot" else make.Consultation(state="draft")
    assert "not invited" not in office.get(f"governance.{page}", id=draft.id).text
    make.colleague(member, "representative", verified_at=None)
    assert "not invited to the portal yet." in office.get(f"governance.{page}", id=draft.id).text


def test_who_cancels_a_call_reads_which_applicants_are_not_told(office, make, bounce):
    call = make.Call()
    for name in ("Nobody", "Lead", "Representative"):
        company = make.Organisation(display_name=f"{name} AS")
        roles = {"Lead": "member", "Representative": "representative"}
        people = {who: make.colleague(company, role) for who, role in roles.items()}
        make.colleague(company, "member")  # gets no letters about the application
        make.Application(call=call, organisation=company, lead=people["Lead"], reviewed=True)
        for who in people.keys() - {name}:
            bounce(people[who])
    make.Application(reviewed=True)  # to another call, by a company without people
    office.fill("programmes.cancel_call", {"reason": "No funds."}, id=call.id)
    text = next_page(office)
    assert "Nobody can be written to at: Nobody AS." in text
    assert "was open are told" not in text


def test_the_warning_of_uninvited_people_leads_those_who_may_invite(office, make):
    make.colleague(make.voting_member(), "representative", verified_at=None)
    ballot, consultation = make.ballot("draft"), make.Consultation(state="draft")
    link = ".banner a[href$='/imports/invite']"
    assert office.get("governance.ballot", id=ballot.id).select(link)
    assert office.get("governance.consultation", id=consultation.id).select(link)
    office.sign_in(make.BodySeat(body=ballot.body, role="chair").person)
    page = office.get("governance.ballot", id=ballot.id)
    assert "not invited to the portal yet." in page.text
    assert not page.select(link)


@pytest.mark.parametrize("move", ["complete", "cancel"])
def test_who_ends_a_cohort_reads_which_companies_are_not_told(office, make, booked, bounce, move):
    place = booked.participation
    place.organisation.display_name = "Brim AS"
    bounce(place.responsible)
    call = make.Call(cohort=place.cohort)
    nobody, reached = make.Organisation(display_name="Nobody AS"), make.Organisation()
    make.colleague(reached, "representative")
    for company in (nobody, reached):
        make.Application(call=call, organisation=company, reviewed=True)
    answers = {"reason": "No funds.", f"company_{place.id.hex}": "finishes"}
    office.fill("programmes.end_cohort", answers, id=place.cohort_id, move=move)
    text = next_page(office)
    assert "Nobody can be written to at: Brim AS, Nobody AS." in text
    assert "everybody concerned is told" not in text


@pytest.mark.parametrize("who", ["staff", "representative"])
@pytest.mark.parametrize("unreached", ["former", "colleague", "stranger"])
def test_who_gives_a_place_away_reads_who_is_not_told(office, make, bounce, who, unreached):
    """Only staff learn anything about the address of a stranger."""
    company = make.Organisation()
    former = make.colleague(company, "member", name="Kari Dahl")
    new = make.Person() if unreached == "stranger" else make.colleague(company, "member")
    holder = {"person": former, "name": former.name, "email": former.email}
    place = make.delegate(make.ticket(make.Event(), 3), organisation=company, **holder)
    gone = former if unreached == "former" else new
    bounce(gone)
    if who == "representative":
        office.sign_in(make.colleague(company, who))
    office.fill("events.substitute", {"name": new.name, "email": new.email}, id=place.id)
    text, warns = next_page(office), who == "staff" or unreached != "stranger"
    assert (f"Our letters to {gone.name} come back" in text) == warns
    assert ("Both are told." in text) != warns


@pytest.mark.parametrize("is_reached", [True, False])
def test_who_reopens_a_cohort_reads_who_is_not_told(office, make, booked, bounce, is_reached):
    place = booked.participation
    answers = {"reason": "No funds.", f"company_{place.id.hex}": "finishes"}
    office.fill("programmes.end_cohort", answers, id=place.cohort_id, move="cancel")
    next_page(office)
    if not is_reached:
        bounce(place.responsible)
    office.sign_in(make.staff("programmes"))
    office.fill("programmes.reopen_cohort", {"reason": "A mistake."}, id=place.cohort_id)
    text = next_page(office)
    assert (f"written to at: {place.organisation.display_name}." in text) != is_reached
    assert ("everybody concerned is told" in text) == is_reached
