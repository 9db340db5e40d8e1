"""What a new cluster reads while it has nothing yet, or one of each."""

from portal.models import CohortState, StartRule


def test_figures_that_are_only_proposed_are_not_shown_as_asked(browser, make, team):
    programme, _figure = make.Programme(), make.Figure()
    browser.sign_in(team)
    assert "Nothing is asked yet." in browser.get("programmes.plan_figures", id=programme.id).text
    browser.fill("programmes.plan_figures", {}, id=programme.id)
    page = browser.get("programmes.plan_figures", id=programme.id)
    assert "Nothing is asked yet." not in page.text


def test_figures_owed_at_the_start_lead_to_where_they_are_asked_for(browser, make, team):
    programme = make.Programme()
    make.StartRequirement(programme_id=programme.id, rule=StartRule.FIGURES)
    browser.sign_in(team)
    row = browser.get("programmes.start_requirements", id=programme.id).select_one(".rows li")
    assert "Owed only if the programme asks for figures at the start." in row.text
    assert row.select(f"a[href$='{programme.id}/figures']")


def test_the_first_call_is_no_copy_of_any(browser, make, team):
    cohort = make.Cohort()
    browser.sign_in(team)
    assert not browser.get("programmes.make_call", id=cohort.id).select("#like")
    make.Call(cohort=cohort)
    assert browser.get("programmes.make_call", id=cohort.id).select("#like")


def test_who_begins_for_a_company_reads_how_a_new_one_gets_here(browser, make, team):
    call = make.Call()
    browser.sign_in(team)
    page = browser.get("programmes.begin_for_others", id=call.id)
    assert "A company that is not here yet registers itself" in page.text


def test_above_the_companies_the_name_of_the_programme_leads_to_it(browser, make, team):
    cohort = make.Cohort()
    browser.sign_in(team)
    above = browser.get("programmes.cohort", id=cohort.id).select_one(".above a")
    assert above["href"].endswith(f"/programmes/{cohort.programme_id}")


def test_where_no_company_is_ready_none_is_said_to_have_begun(browser, make, team):
    cohort = make.Cohort(state=CohortState.RUNNING)
    make.StartRequirement(programme_id=cohort.programme_id, rule=StartRule.RESPONSIBLE)
    make.Participation(cohort=cohort)
    browser.sign_in(team)
    browser.press("programmes.cohort", "Let those begin who are ready", id=cohort.id)
    page = browser.get("programmes.cohort", id=cohort.id)
    assert "No company is ready. The page of each says what is missing." in page.text
    assert "0 companies" not in page.text


def test_a_mentor_who_has_not_answered_has_offered_no_hours(browser, make, team):
    mentor = make.Mentor(accepted_at=None, hours_a_month=0)
    browser.sign_in(team)
    assert "0 of 0" not in browser.get("mentors.index").text
    assert "0 of 0" not in browser.get("mentors.mentor", id=mentor.id).text


def test_one_hour_of_a_mentor_is_one(browser, make, team):
    make.Mentor(hours_a_month=1)
    browser.sign_in(team)
    labels = [each.text for each in browser.get("mentors.index").select(".stat span")]
    assert labels[:2] == ["hour offered a month", "hours agreed a month"]


def test_the_end_of_a_cohort_is_not_called_that_of_a_participation(browser, make, team):
    cohort = make.Participation(cohort=make.Cohort(state=CohortState.RUNNING)).cohort
    browser.language = "nb"
    browser.sign_in(team)
    page = browser.get("programmes.end_cohort", id=cohort.id, move="complete")
    assert "Hvorfor avsluttes kullet?" in page.text
