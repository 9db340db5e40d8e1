"""Review scores, their aggregate for an application, and cuts of the ranking."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from heapq import nlargest
from itertools import chain, islice
from statistics import fmean
from uuid import UUID

from portal.models import HIGHEST_SCORE, LOWEST_SCORE

#: A review counts when so many per cent of the weight were scored.
LEAST_ANSWERED = 60
#: Reviews that lie further apart than this are worth a talk.
WIDE_SPREAD = 30


@dataclass(frozen=True, kw_only=True)
class ScoreSummary:
    """How an application stands: the mean of its reviews, their number, how far they lie apart."""

    mean: float | None
    reviews: int
    spread: float | None


@dataclass(frozen=True, kw_only=True)
class Cut:
    """Who is above a cut, and who would be if they did not share a score with too many others."""

    above: frozenset[UUID]
    tied: frozenset[UUID]


def review_score(weights: Mapping[UUID, int], values: Mapping[UUID, int | None]) -> float | None:
    """Return the weighted score of a review from 0 to 100, or None if too little was scored.

    Unscored criteria are left out; they do not count as 0. It is not rounded: means of rounded
    scores would part applications that are tied.
    """
    scored = {key: value for key, value in values.items() if value is not None}
    whole = sum(weights.values())
    weight = sum(weights.get(key, 0) for key in scored)
    if weight == 0 or 100 * weight < LEAST_ANSWERED * whole:
        return None
    gained = sum(weights.get(key, 0) * (value - LOWEST_SCORE) for key, value in scored.items())
    return 100 * gained / (weight * (HIGHEST_SCORE - LOWEST_SCORE))


def summarise_scores(scores: Iterable[float | None]) -> ScoreSummary:
    """Return the mean, number and spread of the scores."""
    values = [score for score in scores if score is not None]
    if not values:
        return ScoreSummary(mean=None, reviews=0, spread=None)
    spread = round(max(values) - min(values), 2)
    mean = round(round(fmean(values), 8), 2)  # the first drops what floats get wrong
    return ScoreSummary(mean=mean, reviews=len(values), spread=spread)


def cut_after(ranked: Sequence[tuple[UUID, float]], places: int) -> Cut:
    """Cut a ranking after `places`. Those tied across the cut are returned apart."""
    if len(ranked) <= places:
        return Cut(above=frozenset(id for id, _score in ranked), tied=frozenset())
    first_below = ranked[places][1]
    above = frozenset(id for id, score in ranked[:places] if score > first_below)
    tied = frozenset(id for id, score in ranked if score == first_below)
    return Cut(above=above, tied=tied if len(above) < places else frozenset())


def reviewer_influence(
    ranked: Sequence[tuple[UUID, float]],
    reviews: Mapping[UUID, Mapping[UUID, float]],
    *,
    places: int,
) -> Mapping[UUID, Collection[UUID]]:
    """Return by reviewer the applications that would cross the cut without their reviews.

    `reviews` holds the scores of each application by reviewer; none where a score was agreed on.
    """
    above = cut_after(ranked, places).above
    rescored: dict[UUID, dict[UUID, float | None]] = defaultdict(dict)
    for id, scores in reviews.items():
        for reviewer in scores:
            others = (score for who, score in scores.items() if who != reviewer)
            rescored[reviewer][id] = summarise_scores(others).mean
    return {
        reviewer: above ^ cut_after(best_of(ranked, instead, places), places).above
        for reviewer, instead in rescored.items()
    }


def best_of(
    ranked: Sequence[tuple[UUID, float]], instead: Mapping[UUID, float | None], places: int
) -> Sequence[tuple[UUID, float]]:
    """Return the best applications, one past the cut, some with another score or none."""
    others = islice((each for each in ranked if each[0] not in instead), places + 1)
    scored = ((id, score) for id, score in instead.items() if score is not None)
    return nlargest(places + 1, chain(others, scored), key=lambda each: each[1])
