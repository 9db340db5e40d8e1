"""What is typed for an organisation finds the one that is meant, or says how to choose."""

from datetime import UTC, datetime, timedelta

import pytest
from sqlalchemy import select

from portal.models import AidEntry, InitiativePartner, Participation, ReviewerTie
from portal.news.forms.publication import find_organisations
from tests.feature.governance.merges import merge_organisations


@pytest.fixture(autouse=True)
def organisations(browser, make):
    make.Organisation(display_name="Nordlys", slug="nordlys")
    make.Organisation(display_name="Nordlys AS", slug="nordlys-as")
    make.Organisation(display_name="Tind", slug="tind")
    make.Organisation(display_name="Tind", slug="tind-2")
    make.Organisation(display_name="HiF", legal_name="Høgskolen i Fjordby", slug="hif")
    foreign = {"number_kind": "foreign", "number": "HRB 12345", "country": "DE"}
    make.Organisation(display_name="Tonwerk", slug="tonwerk", **foreign)
    browser.sign_in(make.staff("programmes"))


@pytest.mark.parametrize(
    ("typed", "slug"),
    [
        ("Nordlys", "nordlys"),
        ("nordlys as", "nordlys-as"),
        ("https://portal.example/organisations/tind/people", "tind"),
        ("portal.example/members/tind-2", "tind-2"),
        ("Høgskolen i Fjordby", "hif"),
        ("hrb 12345", "tonwerk"),
    ],
)
def test_the_company_that_is_meant_is_taken_in(browser, session, make, typed, slug):
    browser.fill("programmes.admit", {"organisation": typed, "reason": "So."}, id=make.Cohort().id)
    assert session.scalars(select(Participation)).one().organisation.slug == slug


@pytest.mark.parametrize("typed", ["Høgskolen i Fjordby", "Tonwerk AS", "HRB 12345"])
def test_an_unconfirmed_namesake_is_not_preferred(browser, make, typed):
    make.Organisation(display_name=typed, slug="made-up", confirmed_at=None)
    answers, id = {"organisation": typed, "reason": "So."}, make.Cohort().id
    page = browser.fill("programmes.admit", answers, id=id, expect=422)
    assert f"Several organisations are called “{typed}”." in page.text
    browser.fill("programmes.admit", answers | {"organisation": "/organisations/made-up"}, id=id)


def test_a_name_that_several_have_is_not_called_unknown(browser, session, make):
    answers = {"organisation": "Tind", "reason": "So."}
    page = browser.fill("programmes.admit", answers, id=make.Cohort().id, expect=422)
    assert "Several organisations are called “Tind”." in page.text
    answers, slug = {"name": "Tind", "role": "consortium"}, make.Initiative().slug
    page = browser.fill("initiatives.add_partner", answers, slug=slug, expect=422)
    assert "Several organisations are called “Tind”." in page.text
    assert not session.scalars(select(InitiativePartner)).all()


def test_a_list_of_aid_does_not_guess_between_two_legal_forms(browser, session, make):
    make.AidScheme(key="small")
    line = "\t31.12.2025\t1000\tEUR\t\tAdvice"
    page = browser.fill(
        "aid.enter_list", {"scheme": "small", "lines": f"Nordlys{line}"}, expect=422
    )
    assert "“Nordlys” may be several organisations." in page.text
    browser.fill("aid.enter_list", {"scheme": "small", "lines": f"/organisations/nordlys{line}"})
    assert session.scalars(select(AidEntry)).one().organisation.slug == "nordlys"


def test_a_tie_that_may_mean_two_companies_is_bound_to_neither(browser, session, make):
    reviewer = make.Reviewer()
    browser.sign_in(reviewer.person)
    said = {"capacity": "3", "ties": "Nordlys", "confidential": "y"}
    browser.fill("programmes.accept_reviewing", said, id=reviewer.id)
    assert session.scalars(select(ReviewerTie)).one().organisation_id is None


def test_an_article_can_be_about_the_first_of_two_namesakes(app):
    with app.test_request_context():
        found = find_organisations(["tind", "Nordlys AS"])
        assert [each.slug for each in found] == ["tind", "nordlys-as"]


OLA = {"name": "Ola", "email": "ola@alfa.example"}
DEEDS = {
    "events.register_for": (
        lambda make: {"slug": make.ticket(make.Event(), 9).event.slug},
        {f"people-0-{key}": value for key, value in OLA.items()},
    ),
    "governance.appoint": (lambda make: {"slug": make.Body().slug}, OLA),
    "governance.hand_on_seat": (lambda make: {"id": make.BodySeat().id}, OLA),
    "programmes.begin_for_others": (lambda make: {"id": make.Application().call.id}, {}),
}


@pytest.mark.parametrize("typed", ["Alfa", "Tonwerk"])
@pytest.mark.parametrize("endpoint", DEEDS)
def test_staff_hear_that_they_named_an_unconfirmed_organisation(browser, make, endpoint, typed):
    make.Organisation(display_name="Alfa", confirmed_at=None)
    subject, answers = DEEDS[endpoint]
    browser.sign_in(make.staff("administrator"))
    browser.fill(endpoint, answers | {"organisation": typed}, **subject(make))
    page = browser.open("GET", browser.response.location)
    assert (f"{typed} is not confirmed yet." in page.text) is (typed == "Alfa")


def test_a_merge_of_two_unconfirmed_namesakes_says_how_to_choose(browser, make):
    make.Organisation(display_name="Alfa", slug="alfa", confirmed_at=None)
    make.Organisation(display_name="Alfa AS", slug="alfa-as", confirmed_at=None)
    browser.sign_in(make.staff("membership"))
    answers = {"called": "Alfa AS", "reason": "Twice."}
    page = browser.fill("members.merge_organisation", answers, slug="alfa", expect=422)
    assert "Several organisations are called “Alfa AS”." in page.text


def texts(page, selector):
    return sorted(each.get_text().strip() for each in page.select(selector))


def test_mentors_of_one_name_show_their_addresses(browser, make):
    for name, hours in (("Kari Hansen", 9), ("Ola", 8), ("Per", 7), ("Kari Hansen", 1)):
        person = make.Person(name=name, email=f"{hours}@alfa.example")
        make.Mentor(person=person, hours_a_month=hours)
    page = browser.get("mentors.match", id=make.Participation().id)
    proposed = [each.partition(":")[0] for each in texts(page, "label[for^=mentor_id-]")]
    assert proposed == ["Kari Hansen, 9@alfa.example", "Ola", "Per"]
    assert "Kari Hansen, 1@alfa.example" in texts(page, "#other_id option")


def test_reviewers_of_one_name_show_their_addresses(browser, make):
    stage = make.CallStage()
    application = make.Application(call=stage.call, stage=stage, reviewed=True)
    for email in ("kari@alfa.example", "kari@beta.example"):
        make.Reviewer(stage=stage, person=make.Person(name="Kari Hansen", email=email))
    page = browser.get("programmes.application_reviews", id=application.id)
    offered = texts(page, "#reviewer_id option")[1:]
    assert offered == ["Kari Hansen, kari@alfa.example", "Kari Hansen, kari@beta.example"]


def test_places_in_cohorts_of_one_name_show_their_programmes(browser, make):
    company = make.Organisation()
    make.AidScheme()
    for name in ("Export", "Incubator"):
        cohort = make.Cohort(name_en="2026", programme=make.Programme(name_en=name))
        make.Participation(organisation=company, cohort=cohort)
    offered = texts(browser.get("aid.enter_earlier", slug=company.slug), "#place option")[:2]
    assert [each.rpartition(", ")[0] for each in offered] == ["2026, Export", "2026, Incubator"]


def test_applicants_of_one_name_show_their_references(browser, make):
    stage = make.CallStage()
    alike = {"call": stage.call, "stage": stage, "reviewed": True, "applicant_name": "Tind"}
    for reference in ("APP-1", "APP-2"):
        make.StageResult(stage=stage, application=make.Application(reference=reference, **alike))
    page = browser.get("programmes.decide_together", id=stage.id)
    assert texts(page, "label[for^=applications-]") == ["Tind, APP-1", "Tind, APP-2"]


def test_events_of_one_title_show_their_days(browser, make):
    for day in (1, 8):
        start = datetime(2025, 4, day, 8, tzinfo=UTC)
        make.Event(title_en="Breakfast", starts_at=start, ends_at=start + timedelta(hours=1))
    page = browser.get("initiatives.stories", slug=make.Initiative().slug)
    offered = texts(page, "label[for^=events-]")
    assert offered == ["Breakfast, 1 April 2025", "Breakfast, 8 April 2025"]


def test_a_duplicate_that_was_merged_makes_no_name_ambiguous(app, browser, session, make):
    kept, duplicate = (make.Organisation(display_name="Varde", slug=slug) for slug in "ab")
    merge_organisations(app, session, make, kept, duplicate)
    typed = {"organisation": "Varde", "reason": "So."}
    browser.fill("programmes.admit", typed, id=make.Cohort().id)
    assert session.scalars(select(Participation)).one().organisation == kept
