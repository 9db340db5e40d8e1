"""A panel meets: its agenda, who is out for what, and all scores as a file."""

import pytest

from portal.models import ApplicationState
from portal.programmes.queries import panel, reviews as review_queries
from tests.support.spreadsheets import read_csv, read_xlsx


def test_what_reviewers_differ_on_comes_first_with_who_is_out(browser, session, make, team, read):
    read("Alfa", 90.0, 80.0)
    differs = read("Beta", 90.0, 20.0)[0].application
    make.ConflictOfInterest(application=differs, person=make.Person(name="Yuki Tanabe"))
    session.commit()
    browser.sign_in(team)
    page = browser.get("programmes.panel_agenda", id=read.stage.id)
    assert [h.text.split(" ·")[0].strip() for h in page.select("main h3")] == ["Beta", "Alfa"]
    assert "Out for this one: Yuki Tanabe" in " ".join(page.text.split())


def test_a_score_of_what_was_corrected_later_says_so_wherever_it_is_read(
    browser, session, make, team, read
):
    review = read("Alfa", 75.0)[0]
    read("Beta", 50.0)
    sent = {"application_id": review.application_id, "submitted_by_id": team.id}
    make.ApplicationRevision(**sent, form_version_id=read.form.id, number=2)
    session.commit()
    browser.sign_in(team)
    for page, id in {
        "stage": read.stage.id,
        "panel_agenda": read.stage.id,
        "application_reviews": review.application_id,
    }.items():
        told = browser.get(f"programmes.{page}", id=id).text
        assert told.count("given before the correction of") == 1


def test_scores_open_clean_in_a_spreadsheet(browser, session, make, team, read):
    review = read("Alfa", 75.0)[0]
    scored = make.RubricCriterion(stage=read.stage, label_en="Team")
    make.ReviewScore(review_id=review.id, criterion_id=scored.id, value=4, comment="=1+1")
    session.commit()
    browser.sign_in(team)
    address = browser.address("programmes.export_scores", id=read.stage.id, kind="csv")
    browser.open("GET", address)
    heading, row = browser.response.data.decode("utf-8-sig").splitlines()
    assert heading.split(";")[4:7] == ["Score", "Team", "Team: Why"]
    assert row.split(";")[4:7] == ["75", "4", "'=1+1"]


@pytest.mark.parametrize("kind", ["csv", "xlsx"])
def test_scores_are_numbers_and_what_reviewers_wrote_is_text(
    browser, session, make, team, read, kind
):
    first, second = read("=Alfa()", 62.5, 50.0)
    team_work, market = (
        make.RubricCriterion(stage=read.stage, label_en=label) for label in ("Team", "Market")
    )
    given = {"review_id": first.id, "criterion_id": team_work.id}
    make.ReviewScore(**given, value=4, comment="+ Two founders\n- no sales")
    make.ReviewScore(review_id=second.id, criterion_id=market.id, value=None, comment="")
    first.note = "-5"
    session.commit()
    browser.sign_in(team)
    browser.get("programmes.export_scores", id=read.stage.id, kind=kind)
    content = browser.response.data
    rows = read_csv(content) if kind == "csv" else read_xlsx(content)["Sheet1"]
    mark = "'" if kind == "csv" else ""
    [one, other] = sorted(rows, key=lambda row: -row["Score"])
    assert (one["Score"], one["Team"], one["Market"] or None) == (62.5, 4, None)
    assert (other["Score"], other["Market"] or None) == (50, None)
    assert one["Applicant"] == f"{mark}=Alfa()"
    assert one["Team: Why"] == f"{mark}+ Two founders\n- no sales"
    assert one["For the team"] == f"{mark}-5"


def test_a_reviewer_finds_on_the_desk_what_is_owed(browser, session, make, read):
    scored = read("Alfa", 75.0)[0]
    ann = make.Person(name="Ann")
    reviewer = make.Reviewer(stage=read.stage, person=ann)
    make.Review(reviewer=reviewer, application=scored.application, revision=scored.revision)
    session.commit()
    browser.sign_in(ann)
    desk = browser.get("site.desk").text
    assert "Read one application" in desk
    assert "It waits for your review." in desk


def test_an_agenda_that_leaves_applications_out_says_so(browser, team, read, monkeypatch):
    monkeypatch.setattr(panel, "MOST", 2)
    read("Alfa", 90.0)
    browser.sign_in(team)
    assert (
        "with the best scores" not in browser.get("programmes.panel_agenda", id=read.stage.id).text
    )
    read("Beta", 80.0)
    read("Gamma")
    page = browser.get("programmes.panel_agenda", id=read.stage.id)
    assert "Only the 2 applications with the best scores stand here." in page.text


@pytest.mark.both_databases
def test_who_has_read_for_years_finds_the_newest_applications(browser, read, monkeypatch):
    monkeypatch.setattr(review_queries, "MOST", 2)
    names = ["Alfa", "Beta", "Gamma"]
    [review] = [read(name, 50.0) for name in names][-1]
    browser.sign_in(review.reviewer.person)
    assert [link.text for link in browser.get("programmes.reviews").select(".rows a")] == names


def test_a_line_without_ones_own_company_says_so(browser, make, team, read):
    [review] = read("Alfa", 90.0)
    read("Beta", 60.0)
    browser.sign_in(team)
    assert "may lie too low" not in browser.get("programmes.stage", id=read.stage.id, places=1).text
    make.Affiliation(person=team, organisation=review.application.organisation)
    page = browser.get("programmes.stage", id=read.stage.id, places=1)
    assert "may lie too low" in page.text
    assert "Alfa" not in page.main.text
    review.application.state = ApplicationState.WITHDRAWN
    assert "may lie too low" not in browser.get("programmes.stage", id=read.stage.id, places=1).text


def test_an_application_that_has_its_answer_is_not_on_the_agenda(browser, session, team, read):
    read("Alfa", 90.0, 80.0)
    read("Beta", 90.0, 20.0)[0].application.state = ApplicationState.UNSUCCESSFUL
    session.commit()
    browser.sign_in(team)
    page = browser.get("programmes.panel_agenda", id=read.stage.id)
    assert [h.text.split(" ·")[0].strip() for h in page.select("main h3")] == ["Alfa"]


def test_the_link_below_a_tab_says_that_the_file_has_all_scores(browser, team, read):
    read("Alfa", 75.0)
    read("Beta")
    browser.sign_in(team)
    link = browser.get("programmes.stage", id=read.stage.id, show="unscored").select_one(
        ".exports a"
    )
    browser.open("GET", link["href"])
    assert b"Alfa" in browser.response.data
    assert link.text == "Download all scores as CSV"


def test_an_agreed_score_needs_no_more_talk(browser, team, read):
    application = read("Alfa", 90.0, 20.0)[0].application
    browser.sign_in(team)
    assert "talk about it" in browser.get("programmes.stage", id=read.stage.id).text
    agreed = {"agreed": "70", "reason": "One of us misread the budget."}
    browser.fill("programmes.agree_on_score", agreed, id=application.id)
    assert "talk about it" not in browser.get("programmes.stage", id=read.stage.id).text
    page = browser.get("programmes.application_reviews", id=application.id)
    assert page.select_one(".lead").text == "Score 70 (agreed) · 2 reviews · 70 apart"
    assert agreed["reason"] in page.text
