"""A set of indicators of the label, and what a calculation gave."""

from typing import Any

from portal.excellence.indicators.service.readings import as_json
from portal.members.memberships.indicators import TERMS
from portal.models import (
    EvidenceDocument,
    IndicatorReading,
    IndicatorUnit,
    OfficePost,
    OfficeTraining,
)
from portal.platform.indicators import ListedRow, Reading
from tests import factories
from tests.architecture.sample_data.rows import put
from tests.factories.base import days


def make(everybody: dict[str, Any]) -> dict[str, Any]:
    """Make a set with one indicator and its value of yesterday; return them by name."""
    indicator = factories.Indicator(
        calculation="committed_share", unit=IndicatorUnit.PERCENT, aim=75_00
    )
    reading = Reading(
        value=50_00, numbers={"committed": 1, "members": 2},
        counted=[ListedRow(name="«Own»", about=TERMS)], missing=[ListedRow(name="«Other»")],
    )  # fmt: skip
    put(
        IndicatorReading(
            calculation="committed_share", as_of=days(-1).date(), value=reading.value,
            listed=as_json(reading), calculated_at=days(-1),
        )
    )  # fmt: skip
    office, today = everybody["membership"], days(0).date()
    document = EvidenceDocument(
        code=indicator.code, title="Statutes", url="https://own.example/statutes",
        owner_id=office.id, due_on=today,
    )  # fmt: skip
    post = OfficePost(person_id=office.id, title="Adviser", percent=80, from_on=days(-900).date())
    put(document), put(post)
    training = OfficeTraining(post_id=post.id, title="Facilitation", held_on=today, half_days=3)
    put(training)
    return {
        "indicator": indicator, "indicator_set": indicator.indicator_set,
        "evidence_document": document, "office_post": post, "office_training": training,
    }  # fmt: skip
