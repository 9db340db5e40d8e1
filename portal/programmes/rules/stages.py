"""What the stages of a call allow."""

from collections.abc import Sequence

from portal.core.wording import N_, Bilingual, Sentence
from portal.models import Call, CallStage, CallState, FormVersion

#: The states of a call that is not over.
PLANNED = (CallState.DRAFT, CallState.PUBLISHED)
CLOSED_TO_BLIND = N_(
    "In “%(stage)s” reviewers do not learn who applied, and none of the answers is open to them."
    " Edit the questions whose answers they should read."
)


def not_planned(call: Call) -> Sentence | None:
    """Say that nothing more is planned for a call that is over, if so."""
    if call.state in PLANNED:
        return None
    return Sentence(N_("This call is over. Its stages stay as they were."))


def already_reached(*, applications: bool) -> Sentence | None:
    """Say that a stage holds applications and stays where it is, if so."""
    if applications:
        return Sentence(N_("Applications are in this stage already. It stays where it is."))
    return None


def assessed_without_stages(*, applications: bool) -> Sentence | None:
    """Refuse a first stage for a call that is being assessed without stages."""
    if applications:
        return Sentence(
            N_("Applications to this call are being assessed without stages. Finish them so.")
        )
    return None


def already_scored(*, reviews: bool) -> Sentence | None:
    """Say that criteria are in use: what was scored by them would mean something else."""
    if reviews:
        return Sentence(
            N_("Reviews were handed in by these criteria. Only their texts can still be changed.")
        )
    return None


def nothing_to_read(stages: Sequence[CallStage], form: FormVersion | None) -> Sequence[Sentence]:
    """Say in which stages reviewers would see no answer: blind ones, when none is open to them."""
    sections = form.sections if form else ()
    questions = [question for section in sections for question in section.questions]
    if any(question.for_blind_reviewers for question in questions):
        return ()
    return [
        Sentence(CLOSED_TO_BLIND, {"stage": Bilingual.of(stage, "name")})
        for stage in stages
        if stage.blind
    ]


def next_stage(stages: Sequence[CallStage], stage: CallStage | None) -> CallStage | None:
    """Return the stage that comes after one, if there is any."""
    later = [each for each in stages if stage is not None and each.position > stage.position]
    return min(later, key=lambda each: each.position, default=None)
