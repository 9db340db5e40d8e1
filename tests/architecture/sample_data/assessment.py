"""An assessment that is being prepared, and one whose frozen evidence an expert reads."""

from typing import Any

from portal.models import AssessmentState
from portal.platform import files, tokens
from tests import factories
from tests.architecture.sample_data.people import token_of


def make(everybody: dict[str, Any]) -> dict[str, Any]:
    """Make it all; return it by name."""
    asked = factories.Indicator(position=1)
    preparing = factories.Assessment(
        indicator_set=asked.indicator_set,
        visit_starts_at=factories.days(15),
        visit_ends_at=factories.days(17),
    )
    about = {"assessment": preparing, "indicator": asked}
    won = factories.FrozenAssessment(
        indicator_set=asked.indicator_set, state=AssessmentState.PASSED, points=4, on_home=True,
        on_about=True, visit_starts_at=factories.days(-99), visit_ends_at=factories.days(-97),
        certificate_name="Gold", certificate_from=factories.days(-90).date(),
        certificate_to=factories.days(300).date(),
    )  # fmt: skip
    factories.AssessmentScore(assessment=won, indicator=asked, final_points=4)
    document = factories.AssessmentDocument(**about)
    files.store().put(document.file.key, b"%PDF")
    return make_frozen(everybody, asked) | {
        "won_assessment": won,
        "assessment": preparing,
        "assessment_score": factories.AssessmentScore(**about),
        "assessment_document": document,
        "assessment_task": factories.AssessmentTask(**about, owner=everybody["programmes"]),
    }


def make_frozen(everybody: dict[str, Any], asked: Any) -> dict[str, Any]:
    """Make frozen evidence about one thing, and an expert who scored it and asks about it."""
    frozen = factories.FrozenAssessment(indicator_set=asked.indicator_set)
    factories.AssessmentScore(assessment=frozen, indicator=asked)
    everybody["expert"] = factories.Person(name="Expert", email="expert@data.example")
    factories.LoginSession(
        person=everybody["expert"],
        token_hash=tokens.digest(token_of("expert")),
        browser="Firefox",
        proved_at=factories.days(1),
    )
    expert = factories.AssessmentExpert(assessment=frozen, person=everybody["expert"])
    return {
        "frozen_assessment": frozen,
        "assessment_pack": factories.AssessmentPack(assessment=frozen, content=evidence(asked)),
        "assessment_expert": expert,
        "expert_score": factories.ExpertScore(expert=expert, indicator=asked),
        "expert_question": factories.ExpertQuestion(expert=expert, indicator=asked),
    }


def evidence(asked: Any) -> dict[str, Any]:
    """Return what is frozen about one indicator."""
    names = ("group", "name", "measure", "evidence")
    words = {f"{name}_{each}": "«Words»" for name in names for each in ("en", "nb")}
    row = ["«Own»", "«Own»", "", "2026-01-01", 3]
    question = {
        "id": str(asked.id), "code": "1.1", "words": words, "unit": "percent", "value": 80_00,
        "as_of": "2026-12-01", "listed": {"counted": [row], "totals": [1, 0]}, "note": "«Note»",
        "documents": [],
    }  # fmt: skip
    return {
        "results": {"years": [2025, 2026], "rows": [["members", [9, 11]]]},
        "questions": [question],
    }
