"""Whoever reads blind finds nowhere who applied: words are planted where they could show."""

import pytest
from sqlalchemy import select

from portal.models import (
    Application,
    FormVersion,
    OutgoingMail,
    Question,
    Review,
    Section,
)
from portal.platform import files

PLANTED = ("Zebrafisk", "Quagga", "Okapi", "Tapir", "Serval")


@pytest.fixture
def reviewer(app, make, session, read):
    """A blind reviewer of an application whose names and closed answers are planted words."""
    stage = read.stage
    stage.blind = True
    review = read("Zebrafisk AS")[:1]
    assert not review
    application = session.scalars(select(Application)).one()
    organisation = application.organisation
    organisation.legal_name, organisation.place = "Zebrafisk Holding AS", "Quagga"
    application.lead_id = make.Person(name="Okapi Nes", email="okapi@zebrafisk.example").id
    form = session.scalars(select(FormVersion)).one()
    section = session.scalars(select(Section)).one()
    for key, kind, seen in (("open", "short", True), ("paper", "file", True)):
        make.Question(
            form_version_id=form.id, section_id=section.id, key=key, kind=kind,
            for_blind_reviewers=seen,
        )  # fmt: skip
    stored = make.StoredFile(
        key="application/paper", name="tapir-zebrafisk.pdf", owner_type="application",
        owner_id=application.id,
    )  # fmt: skip
    with app.app_context():
        files.store().put(stored.key, b"%PDF-1.4 words")
    sent = make.ApplicationRevision(
        application_id=application.id, form_version_id=form.id, number=2,
        answers={"short": "Serval is ours.", "open": "For everybody.", "paper": str(stored.id)},
        submitted_by_id=application.lead_id,
    )  # fmt: skip
    reader = make.Reviewer(stage=stage, person=make.Person(name="Eva", email="eva@example.org"))
    make.Review(reviewer=reader, application=application, revision=sent)
    session.commit()
    return reader


def shown(browser, address):
    """Return all that a visit brings: the page or file, where it leads, and its headers."""
    browser.open("GET", address, expect={200, 302, 403, 404})
    return f"{browser.response.headers}{browser.response.get_data(as_text=True)}"


def places(browser, review):
    about = {"id": review.id}
    yield browser.address("programmes.reviews")
    yield browser.address("programmes.accept_reviewing", id=review.reviewer_id)
    yield browser.address("programmes.review", **about)
    yield browser.address("programmes.ties", **about)
    for key in ("paper", "short", "open"):
        yield browser.address("programmes.review_file", key=key, **about)
    yield browser.address("programmes.application", id=review.application_id)
    yield browser.address("programmes.assess", id=review.application_id)
    yield browser.address("site.desk")
    yield browser.address("programmes.call", slug=review.stage.call.slug)


@pytest.mark.both_databases
def test_nothing_tells_a_blind_reviewer_who_applied(browser, session, make, reviewer):
    review = session.scalars(select(Review)).one()
    browser.sign_in(reviewer.person)
    for address in places(browser, review):
        text = shown(browser, address)
        assert [word for word in PLANTED if word.lower() in text.lower()] == [], address
    page = browser.get("programmes.review", id=review.id)
    assert "For everybody." in page.text
    stored = browser.address("programmes.review_file", id=review.id, key="paper")
    browser.open("GET", stored)
    assert browser.response.data == b"%PDF-1.4 words"


def test_nor_one_who_was_given_nothing(browser, another_browser, session, make, reviewer):
    review = session.scalars(select(Review)).one()
    other = make.Reviewer(stage=reviewer.stage, person=make.Person(name="Bo"))
    browser.sign_in(other.person)
    for address in places(browser, review):
        text = shown(browser, address)
        assert [word for word in PLANTED if word.lower() in text.lower()] == [], address


@pytest.mark.both_databases
def test_nor_a_letter(browser, session, make, team, reviewer):
    browser.sign_in(team)
    second = make.Person(name="Bo", email="bo@example.org")
    make.Reviewer(stage=reviewer.stage, person=second)
    browser.press("programmes.share_out", "Give it to them", id=reviewer.stage_id)
    letters = session.scalars(
        select(OutgoingMail).where(OutgoingMail.recipient.like("%.org"))
    ).all()
    assert letters
    for letter in letters:
        text = f"{letter.subject} {letter.text} {letter.html}".lower()
        assert [word for word in PLANTED if word.lower() in text] == []


def test_the_questions_open_to_blind_reviewers_are_chosen(session, reviewer):
    keys = session.scalars(select(Question.key).where(Question.for_blind_reviewers))
    assert sorted(keys) == ["open", "paper"]


def test_nobody_is_promised_that_the_team_reads_blind(browser, make, team, reviewer):
    promise = "You do not learn who applied."
    browser.sign_in(reviewer.person)
    assert promise in browser.get("programmes.accept_reviewing", id=reviewer.id).text
    of_team = make.Reviewer(stage=reviewer.stage, person=team)
    browser.sign_in(team)
    page = browser.get("programmes.reviewers", id=reviewer.stage_id)
    assert "Zebrafisk" in page.text
    assert promise not in browser.get("programmes.accept_reviewing", id=of_team.id).text
    assert "see who applied, even as reviewers" in page.text
    assert "To keep this stage blind" in page.text


def test_a_question_is_not_opened_by_a_draft_or_by_another_call(browser, session, make, reviewer):
    draft = make.FormVersion(call=reviewer.stage.call, number=2, state="draft", published_at=None)
    for form in (draft, make.FormVersion(number=2)):
        section = make.Section(form_version_id=form.id)
        make.Question(
            form_version_id=form.id, section_id=section.id, key="short", for_blind_reviewers=True
        )
    review = session.scalars(select(Review)).one()
    review.independent_since = review.created_at
    browser.sign_in(reviewer.person)
    page = browser.get("programmes.review", id=review.id).text
    assert ("For everybody." in page, "Serval" in page) == (True, False)
