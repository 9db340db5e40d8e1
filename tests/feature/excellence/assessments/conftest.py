"""An office, a set of 31 indicators as the label has it, and an assessment."""

from io import BytesIO

import pytest
from sqlalchemy import select

from portal.models import (
    Assessment,
)
from tests.factories.base import days

PDF = b"%PDF-1.4 our statutes"


@pytest.fixture
def office(make, browser):
    person = make.staff("membership", name="Maren Dahl")
    browser.sign_in(person)
    return person


@pytest.fixture
def indicators(make):
    """31 questions; the first one has a value that the portal works out."""
    chosen = make.IndicatorSet(name="Gold")
    return [
        make.Indicator(
            indicator_set=chosen, position=number, code=f"1.{number}", name_en=f"Question {number}"
        )
        for number in range(1, 32)
    ]


@pytest.fixture
def ready(browser, session, make, office, indicators):
    """An assessment with a document and a note, two and a half weeks before its visit."""
    browser.press("assessments.index", "Begin to get ready")
    assessment = session.scalars(select(Assessment)).one()
    assessment.visit_starts_at, assessment.visit_ends_at = days(17), days(19)
    session.commit()
    sent = {"title": "Vedtekter på norsk", "file": (BytesIO(PDF), "vedtekter.pdf")}
    browser.send("assessments.add_document", sent, id=assessment.id, position=2)
    note = {"own_points": "3", "own_note": "All have signed."}
    browser.fill("assessments.question", note, id=assessment.id, position=1)
    return assessment
