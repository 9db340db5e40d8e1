"""How far the cluster is in getting ready, question by question."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import groupby

from portal.excellence.assessments.queries import assessments as queries
from portal.excellence.assessments.rules import Tally
from portal.excellence.indicators.presentation import group_name
from portal.excellence.indicators.rules import awaits_minimum, misses_minimum, shows_something
from portal.models import (
    Assessment,
    AssessmentDocument,
    AssessmentScore,
    Indicator,
    IndicatorReading,
    IndicatorUnit,
)


@dataclass(frozen=True, kw_only=True)
class AnsweredQuestion:
    """An indicator with what is said of it, its value, and how many documents show it."""

    score: AssessmentScore
    indicator: Indicator
    reading: IndicatorReading | None
    documents: int
    own_documents: Sequence[AssessmentDocument] = ()

    @property
    def has_evidence(self) -> bool:
        """Whether a value or a document shows it: that something is missing shows nothing."""
        value = self.reading.value if self.reading else None
        lacks = value is None or (value == 0 and self.indicator.unit is IndicatorUnit.PRESENT)
        return bool(self.documents) or not lacks

    @property
    def misses_minimum(self) -> bool:
        """Whether its value misses the official minimum."""
        return misses_minimum(self.indicator, self.reading.value if self.reading else None)


@dataclass(frozen=True, kw_only=True)
class Overview:
    """All questions of an assessment, and what our own scores come to."""

    questions: Sequence[AnsweredQuestion]
    tally: Tally

    @property
    def groups(self) -> Sequence[Sequence[AnsweredQuestion]]:
        """The questions by their groups, in the order of the set."""
        group_of = group_name([each.indicator for each in self.questions])
        grouped = groupby(self.questions, lambda each: group_of(each.indicator))
        return [list(group) for _name, group in grouped]

    @property
    def unscored_questions(self) -> Sequence[AnsweredQuestion]:
        """The questions without our own score."""
        return [each for each in self.questions if each.score.own_points is None]

    @property
    def scored_count(self) -> int:
        """How many questions have our own score."""
        return len(self.questions) - len(self.unscored_questions)

    @property
    def documents(self) -> int:
        """How many documents there are."""
        return sum(each.documents for each in self.questions)

    @property
    def next_position(self) -> int | None:
        """The first question without our own score, if there is one."""
        return next((each.indicator.position for each in self.unscored_questions), None)

    @property
    def without_evidence(self) -> Sequence[AnsweredQuestion]:
        """The questions that have no document, and no value but 0."""
        return [
            each
            for each in self.questions
            if not each.documents
            and not shows_something(each.indicator, each.reading.value if each.reading else None)
        ]

    @property
    def without_minimum(self) -> Sequence[Indicator]:
        """The indicators whose official minimum is still to be entered by hand."""
        return [each.indicator for each in self.questions if awaits_minimum(each.indicator)]


def overview_of(assessment: Assessment) -> Overview:
    """Read how far an assessment is: four statements."""
    scores = queries.scores(assessment)
    readings = queries.newest_readings([score.indicator for score in scores])
    documents = queries.documents(assessment)
    own = Counter(each.indicator_id for each in documents)
    frozen = assessment.frozen_at is not None  # what was filed then is among the own ones
    filed = () if frozen else queries.enclosed_documents([score.indicator for score in scores])
    by_code = Counter(document.code for document, _file in filed)
    questions = [
        AnsweredQuestion(
            score=score,
            indicator=score.indicator,
            reading=readings.get(score.indicator.calculation),
            documents=own[score.indicator_id] + by_code[score.indicator.code],
            own_documents=[each for each in documents if each.indicator_id == score.indicator_id],
        )
        for score in scores
    ]
    rules = assessment.indicator_set
    tally = Tally(
        points=sum(score.own_points or 0 for score in scores),
        most=len(scores) * rules.most_points,
        pass_percent=rules.pass_percent,
        missed=[each.indicator.code for each in questions if each.misses_minimum],
    )
    return Overview(questions=questions, tally=tally)
