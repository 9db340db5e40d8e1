"""Deciding on several applications at once: prepared by one, approved by another."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from uuid import UUID

from portal.core.alphabet import name_key
from portal.core.errors import Mistake, Refused
from portal.core.wording import N_, Bilingual, Sentence, list_names
from portal.models import Actor, Application, CallStage
from portal.programmes.queries import decisions as decision_queries, many_decisions as queries
from portal.programmes.queries.decisions import lock_applications
from portal.programmes.rules import decisions as rules
from portal.programmes.service import decisions
from portal.programmes.service.decisions import DecisionWords

NOT_THEIRS = Sentence(
    N_("Nothing was prepared now. You may not decide on all of these any more. Look at the list"
       " again.")
)  # fmt: skip
NO_REVIEWS = Sentence(
    N_("Reviewers wrote nothing for these applicants. Write yourself what they should know.")
)
NO_REVIEWS_OF_ONE = Sentence(
    N_("Reviewers wrote nothing for this applicant. Write yourself what they should know.")
)
#: Said of applications that were withdrawn, or for which a decision is prepared already.
NOT_OPEN = N_("Nothing was prepared now. These have a decision already, or are not assessed any"
              " more: %(names)s. Look at the others, and send again.")  # fmt: skip


def prepare_together(
    stage: CallStage,
    ids: Collection[UUID],
    words: DecisionWords,
    *,
    actor: Actor,
    now: datetime,
) -> Sequence[Application]:
    """Prepare one decision for several applications; return those left out for want of feedback."""
    lock_applications(sorted(ids))
    feedback = queries.feedback_of(stage, ids)
    applications = queries.applications(ids, actor=actor)
    if len(applications) < len(set(ids)):  # a conflict of interest hides an application
        raise Mistake("applications", NOT_THEIRS)
    require_undecided(stage, applications, actor=actor)
    without: list[Application] = []
    for application in applications:
        reviews = feedback.get(application.id, "")
        own = fill_words(words, company=application.applicant_name, reviews=reviews)
        lacking = not reviews and quotes_reviews(words)
        if rules.without_feedback(words.outcome, "" if lacking else own.feedback):
            without.append(application)
            continue
        try:
            decisions.prepare_decision(application, own, actor=actor, now=now)
        except Refused as refusal:
            why = {"applicant": application.applicant_name, "reason": refusal.reason}
            raise Mistake("applications", Sentence(N_("%(applicant)s: %(reason)s"), why)) from None
    if len(without) == len(applications):
        raise Mistake("feedback", NO_REVIEWS)
    return without


def require_undecided(
    stage: CallStage, applications: Sequence[Application], *, actor: Actor
) -> None:
    """Refuse to decide on what was withdrawn or decided on since the list was opened."""
    ids = [each.id for each in applications]
    undecided = {row.id for row in queries.undecided_applications(stage, among=ids, actor=actor)}
    if gone := [each.applicant_name for each in applications if each.id not in undecided]:
        names = list_names(sorted(gone, key=name_key))
        raise Mistake("applications", Sentence(NOT_OPEN, {"names": names}))


def fill_for(application: Application, words: DecisionWords) -> DecisionWords:
    """Fill in the placeholders of a decision that is written for one applicant alone."""
    stage = application.stage
    feedback = queries.feedback_of(stage, [application.id]) if stage else {}
    reviews = feedback.get(application.id, "")
    if not reviews and quotes_reviews(words):
        raise Mistake("feedback", NO_REVIEWS_OF_ONE)
    return fill_words(words, company=application.applicant_name, reviews=reviews)


def quotes_reviews(words: DecisionWords) -> bool:
    """Tell whether a decision has the placeholder for what reviewers wrote."""
    both = words.by_language
    text = f"{both.en} {both.nb}" if both else words.feedback
    return any(gap.casefold() in rules.REVIEWS for gap in rules.GAP.findall(text))


def fill_words(words: DecisionWords, *, company: str, reviews: str) -> DecisionWords:
    """Fill in the placeholders of a decision for one applicant, in each language."""
    texts = words.by_language
    values = dict.fromkeys(rules.COMPANY, company) | dict.fromkeys(rules.REVIEWS, reviews)
    by_language = texts and Bilingual(fill_gaps(texts.en, values), fill_gaps(texts.nb, values))
    return replace(words, feedback=fill_gaps(words.feedback, values), by_language=by_language)


def fill_gaps(text: str, values: Mapping[str, str]) -> str:
    """Replace the placeholders in a text."""
    return rules.GAP.sub(lambda gap: values.get(gap[1].casefold(), gap[0]), text).strip()


def approve_together(seen: Mapping[UUID, int], *, actor: Actor, now: datetime) -> int:
    """Agree to several decisions as they were read, all or none; return how many are approved."""
    return sum(
        decisions.approve_decision(
            decision_queries.decision(id, actor=actor), seen=version, actor=actor, now=now
        )
        for id, version in sorted(seen.items())
    )
