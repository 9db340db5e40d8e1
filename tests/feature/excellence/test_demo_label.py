"""The demo won the label before two experts, shows its certificate, and gets ready to renew it."""

from collections import Counter
from datetime import date
from io import BytesIO
from zipfile import ZipFile

import pytest
from bs4 import BeautifulSoup
from sqlalchemy import select

from portal.core import clock
from portal.excellence.assessments.queries import assessments as queries, certificates, packs
from portal.excellence.indicators.queries.records import documented_codes
from portal.extensions import db
from portal.models import (
    Assessment,
    AssessmentPack,
    AssessmentState,
    Indicator,
    StaffGrant,
    StoredFile,
)
from portal.platform import files
from portal.platform.auth.who import actor_of
from portal.web.files import OWNERS
from tests.support.browser import Browser
from tests.support.demo_portal import NOW

ANA, VIDAR = "Ana Sousa Ribeiro", "Vidar Lunde Aase"


def assessment(state):
    return db.session.scalars(select(Assessment).filter_by(state=state)).one()


def test_two_experts_scored_commented_and_got_answers(demo_app):
    won = assessment(AssessmentState.PASSED)
    scores, points = packs.scores_of_experts(won, now=NOW), Counter()
    for score in scores:
        points[score.expert.person.name] += score.points
        assert won.visit_starts_at < score.created_at < won.visit_ends_at
    assert (len(scores), points) == (62, {ANA: 113, VIDAR: 116})
    assert Counter(each.expert.person.name for each in scores if each.comment) == {ANA: 3, VIDAR: 2}
    questions = packs.expert_questions(won)
    assert {each.expert.person.name: each.indicator.code for each in questions} == {
        ANA: "1.1", VIDAR: "3.2",
    }  # fmt: skip
    for each in questions:
        assert won.frozen_at < each.created_at < each.answered_at < won.visit_ends_at


def test_the_label_was_won_and_its_certificate_holds(demo_app):
    won = assessment(AssessmentState.PASSED)
    assert (won.points, len(packs.frozen_values(won))) == (114, 31)
    assert len(queries.documents(won)) == 6
    assert documented_codes(NOW.date()) == {"2.3", "3.1"}
    assert 14 <= (won.visit_starts_at - won.frozen_at).days <= 21
    assert [(task.recommended, bool(task.done_at)) for task in queries.tasks(won)] == [
        (True, True)
    ] * 3
    assert (won.certificate_name, won.certificate_to) == (
        "Cluster Excellence Gold", date(2027, 4, 5),
    )  # fmt: skip
    assert certificates.displayed_assessment(NOW.date(), on_home=False) is won


def test_frozen_values_have_their_lists_and_documents_stand_for_what_was_kept_elsewhere(demo_app):
    questions = db.session.scalars(select(AssessmentPack.content)).one()["questions"]
    live = {each["code"]: each for each in questions if each["calculation"]}
    assert len(live) == 23
    elsewhere = {code for code, each in live.items() if not each["value"]}
    assert elsewhere == {"4.12", "5.2"}
    for code, each in live.items():
        assert each["documents"] if code in elsewhere else each["listed"]["counted"], code
    # An expert asks why one of fifteen has not signed.
    assert (live["1.1"]["value"], live["1.1"]["listed"]["totals"]) == (93_33, [14, 1])


def test_page_one_of_its_archive_has_members_programmes_fairs_and_initiatives_by_year(demo_app):
    archive = ZipFile(BytesIO(files.read(assessment(AssessmentState.PASSED).pack_file)))
    table = BeautifulSoup(archive.read("index.html"), "html.parser").table
    years, *rows = [list(row.stripped_strings) for row in table.select("tr")]
    assert years[-4:] == ["2022", "2023", "2024", "2025"]
    # Counted by hand in the demo's content.
    assert rows == [
        ["Members at the end of the year", "1", "8", "15", "15"],
        ["Companies that began in a programme", "–", "–", "2", "0"],
        ["Fairs and other events", "–", "–", "1", "0"],
        ["Companies that took part in them", "–", "–", "3", "0"],
        ["Initiatives under way", "–", "–", "1", "1"],
    ]


def test_its_archive_has_the_lists_and_the_documents(demo_app):
    archive = ZipFile(BytesIO(files.read(assessment(AssessmentState.PASSED).pack_file)))
    names = archive.namelist()
    assert "index.html" in names
    assert sum(name.startswith("documents/") for name in names) == 6
    page = next(name for name in names if "personal-contact" in name)
    assert "Byfjord Tidende" in archive.read(page).decode()


def test_its_renewal_is_under_way_and_the_experts_come_before_it_ends(demo_app):
    renewal = assessment(AssessmentState.PREPARING)
    answered = [score.own_points is not None for score in queries.scores(renewal)]
    assert answered == [True] * 12 + [False] * 19
    assert len(queries.documents(renewal)) == 2
    assert [task.done_at for task in queries.tasks(renewal)] == [None, None]
    ends_on = assessment(AssessmentState.PASSED).certificate_to
    assert NOW.date() < renewal.visit_starts_at.date() < renewal.visit_ends_at.date() < ends_on


def test_of_all_its_files_an_expert_opens_no_more_than_a_stranger(demo_app):
    first, _second = queries.experts(assessment(AssessmentState.PASSED))
    expert = actor_of(first.person, now=NOW)
    assert expert.expert
    closed = set()
    with clock.at(NOW):
        for kind, id in db.session.execute(select(StoredFile.owner_type, StoredFile.owner_id)):
            if not OWNERS[kind](id, actor=None):
                assert not OWNERS[kind](id, actor=expert), kind
                closed.add(kind)
    assert closed >= {"agenda_item", "application", "assessment_document"}


@pytest.mark.parametrize("ending", [".html", ".nb.html"])
def test_the_index_of_its_archive_opens_every_value_list_and_document(demo_app, ending):
    archive = ZipFile(BytesIO(files.read(assessment(AssessmentState.PASSED).pack_file)))
    questions = db.session.scalars(select(AssessmentPack.content)).one()["questions"]
    index = BeautifulSoup(archive.read(f"index{ending}"), "html.parser")
    for each, row in zip(questions, index.select("table")[-1].select("tbody tr"), strict=True):
        name = row.th.a["href"]
        page = BeautifulSoup(archive.read(name), "html.parser")
        assert page.h1.text.startswith(f"{each['code']} ")
        if each["value"]:
            assert page.select_one(".stat strong").text == row.td.text
            assert row.select(f"a[href='{name}#list']")
            assert len(page.select("#list tbody tr")) == len(each["listed"]["counted"])
    documents = {name for name in archive.namelist() if name.startswith("documents/")}
    assert {link["href"] for link in index.select("a.document")} == documents


@pytest.mark.parametrize("language", ["en", "nb"])
def test_each_live_indicator_shows_value_day_formula_and_list(
    demo_portal, server, tmp_path, at, language
):
    at(NOW)
    with demo_portal.copy(server, tmp_path) as database:
        with database.app.app_context():
            office = (
                db.session.scalars(select(StaffGrant).filter_by(role="membership")).first().person
            )
            live = db.session.scalars(select(Indicator).where(Indicator.calculation != "")).all()
        assert len(live) == 23
        browser = Browser(database.app)
        browser.language = language
        browser.sign_in(office)
        for indicator in live:
            page = browser.get("label.indicator", id=indicator.id)
            value, _standing, formula, day, *_aim = page.select("[aria-labelledby=value] p")
            assert value.strong.text != "–", indicator.code
            assert formula.text, indicator.code
            assert f"november {NOW.year}" in day.text.lower(), indicator.code
            assert page.select("main .grid > div > details tbody th"), indicator.code
