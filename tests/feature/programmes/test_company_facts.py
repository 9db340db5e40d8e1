"""Questions that ask for what the portal knows of a company are answered when it begins."""

from datetime import UTC, date, datetime

import pytest
from sqlalchemy import select

from portal.models import (
    Answer,
    CompanyFact,
    CompanyRecord,
    FormVersion,
    NumberKind,
    OrganisationKind,
    Question,
    QuestionKind,
)

ASKED_AT = datetime(2026, 12, 14, 9, tzinfo=UTC)
FACTS = {
    "name": "short", "legal_form": "single", "number": "short", "town": "short",
    "website": "link", "employees": "number", "founded": "date", "kind": "single",
    "description": "long",
}  # fmt: skip
OPTIONS = [
    {"code": "as", "en": "AS", "nb": "AS"},
    {"code": "startup", "en": "Start-up", "nb": ""},
]


@pytest.fixture
def call(make):
    """A call that asks for every kind of fact, and once for nothing that is known."""
    call = make.Call()
    form = make.FormVersion(call=call)
    section = make.Section(form_version_id=form.id, position=1)
    where = {"form_version_id": form.id, "section_id": section.id}
    for fact, kind in FACTS.items():
        options = OPTIONS if kind == "single" else []
        make.Question(
            **where, key=fact, fact=CompanyFact.of(fact), kind=QuestionKind.of(kind),
            options=options,
        )  # fmt: skip
    make.Question(**where, key="idea")
    return call


@pytest.fixture
def company(make):
    return make.Organisation(
        display_name="Fjordlyd", legal_name="Fjordlyd AS", legal_form="AS", place="Bergen",
        number="389869481", number_kind=NumberKind.NORWEGIAN, website="https://fjordlyd.example",
        kind=OrganisationKind.STARTUP, description="We make sound.\n\nAnd silence.",
    )  # fmt: skip


@pytest.fixture
def record(make, session, company):
    row = CompanyRecord(
        organisation=company, name="Fjordlyd AS", employees=21, founded_on=date(2019, 4, 1),
        asked_at=ASKED_AT,
    )  # fmt: skip
    session.add(row)
    session.commit()
    return row


@pytest.fixture
def section(browser, make, company, call):
    """Begin an application; return the address of its questions."""

    def begin():
        browser.sign_in(make.colleague(company, "administrator"))
        browser.fill("programmes.begin", slug=call.slug)
        return browser.response.location + "/sections/1"

    return begin


def sources(page):
    return {
        each.find_parent(attrs={"data-name": True})["data-name"].removeprefix("answer_"):
            " ".join(each.text.split())
        for each in page.select("[role=status] .quiet")
    }  # fmt: skip


def test_what_is_known_is_filled_in_with_its_source(browser, session, record, section):
    page = browser.open("GET", section())
    answers = {each.key: each.value for each in session.scalars(select(Answer))}
    assert answers == {
        "name": "Fjordlyd", "legal_form": "as", "number": "389869481", "town": "Bergen",
        "website": "https://fjordlyd.example", "employees": "21", "founded": "2019-04-01",
        "kind": "startup", "description": "We make sound.\n\nAnd silence.",
    }  # fmt: skip
    said = sources(page)
    register = "From the register of companies, 14 December 2026"
    assert {key for key, text in said.items() if text == register} == {
        "legal_form", "number", "employees", "founded"
    }  # fmt: skip
    own = {key for key, text in said.items() if text == "From your company’s page"}
    assert own == {"name", "town", "website", "kind", "description"}


def test_whoever_changes_an_answer_takes_its_source_away(browser, session, record, section):
    section()
    where = {"id": session.scalar(select(Answer.application_id)), "position": 1}
    changes = {"answer_employees": "24", "answer_town": ""}
    browser.fill("programmes.section", changes, **where)
    page = browser.get("programmes.section", **where)
    assert page.select_one("[name=answer_employees]")["value"] == "24"
    assert set(sources(page)) == {*FACTS} - {"employees", "town"}


def test_without_a_register_the_page_of_the_organisation_tells(browser, session, section):
    said = sources(browser.open("GET", section()))
    assert set(said.values()) == {"From your company’s page"}
    assert {"founded", "employees"}.isdisjoint(said)


def test_a_draft_that_exists_keeps_its_answers(browser, session, make, call, company, record):
    draft = make.Application(call=call, organisation=company)
    make.Answer(application_id=draft.id, key="town", value="Oslo")
    session.commit()
    browser.sign_in(make.colleague(company, "administrator"))
    browser.send("programmes.begin", slug=call.slug)
    page = browser.get("programmes.section", id=draft.id, position=1)
    assert page.select_one("[name=answer_town]")["value"] == "Oslo"
    assert sources(page) == {}


def test_staff_choose_it_where_they_edit_a_question(browser, session, make):
    call = make.Call(draft=True)
    form = make.FormVersion(call=call, state="draft", published_at=None)
    section = make.Section(form_version_id=form.id, position=1)
    session.commit()
    browser.sign_in(make.staff("programmes"))
    words = {"label_en": "Where are you?", "label_nb": "Hvor er dere?", "fact": "town"}
    browser.fill("programmes.add_question", words, id=section.id, kind="short")
    question = session.scalar(select(Question))
    assert question.fact is CompanyFact.TOWN
    assert "filled in: Town" in browser.get("programmes.questions", id=call.id).text
    page = browser.get("programmes.edit_question", id=question.id)
    assert page.select_one("#fact option[selected]")["value"] == "town"
    browser.fill("programmes.edit_question", {"fact": "founded"}, id=question.id, expect=422)
    browser.fill("programmes.edit_question", {"fact": ""}, id=question.id)
    assert question.fact is None
    page = browser.get("programmes.add_question", id=section.id, kind="file")
    assert page.select_one("#fact") is None


def test_a_new_version_of_the_questions_asks_for_the_same_facts(browser, session, make, call):
    browser.sign_in(make.staff("programmes"))
    browser.send("programmes.draft_form", id=call.id)
    copy = session.scalar(select(FormVersion).order_by(FormVersion.number.desc()))
    facts = [question.fact for question in copy.sections[0].questions]
    assert facts == [*FACTS, None]


def test_that_few_work_there_is_written_where_words_fit_and_is_no_number(
    session, make, call, record, section
):
    record.employees, record.few_employees = None, True
    number = session.scalar(select(Question).filter_by(key="employees"))
    where = {"form_version_id": number.form_version_id, "section_id": number.section_id}
    make.Question(**where, key="size", fact=CompanyFact.EMPLOYEES)
    section()
    answers = {each.key: each.value for each in session.scalars(select(Answer))}
    assert (answers["size"], answers.get("employees")) == ("1 to 4", None)


def test_an_option_in_norwegian_alone_is_chosen_for_who_reads_english(session, call, section):
    kind = session.scalar(select(Question).filter_by(key="kind"))
    kind.options = [{"code": "ny", "en": "", "nb": "Oppstartsbedrift"}]
    session.commit()
    section()
    assert session.scalar(select(Answer.value).filter_by(key="kind")) == "ny"


def test_a_membership_that_ran_out_is_not_filled_in(browser, session, make, company, section):
    make.MembershipPeriod(
        membership__organisation=company, from_on=date(2020, 1, 1), to_on=date(2020, 12, 31)
    )
    session.scalar(select(Question).filter_by(key="idea")).fact = CompanyFact.MEMBERSHIP
    section()
    assert "idea" not in session.scalars(select(Answer.key)).all()


def test_a_register_that_has_not_answered_is_no_source(browser, session, company, section):
    session.add(CompanyRecord(organisation=company))
    assert "register" not in "".join(sources(browser.open("GET", section())).values())
