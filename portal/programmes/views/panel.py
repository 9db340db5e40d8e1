"""What a panel needs when it meets: an agenda that becomes the minutes, and the scores."""

from collections.abc import Iterator, Mapping, Sequence
from uuid import UUID

from flask import render_template, request
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.models import Application, CallStage, Review, StageResult
from portal.platform.language import localized_text
from portal.programmes import policy
from portal.programmes.queries import panel as queries, scores, stages as stage_queries
from portal.programmes.views.blueprint import bp
from portal.web.access import allows, current_actor, request_time
from portal.web.exports import download


@bp.get("/manage/stages/<uuid:id>/panel")
@allows(policy.manages_programme, on=stage_queries.stage)
def panel_agenda(stage: CallStage) -> ResponseReturnValue:
    """Show what a panel talks about, who is out for it, and what was decided."""
    items = queries.agenda(stage, actor=current_actor())
    return render_template(
        "programmes/stages/panel.html",
        stage=stage,
        items=items,
        most=queries.MOST,
        today=request_time(),
    )


@bp.get("/manage/stages/<uuid:id>/scores.<any(csv, xlsx):kind>")
@allows(
    policy.manages_programme,
    on=lambda id, kind, *, actor: stage_queries.stage(id, actor=actor),
    fresh=True,
)
def export_scores(stage: CallStage) -> ResponseReturnValue:
    """Give all reviews of a stage with their scores as a file."""
    reviews = scores.reviews_for_file(stage, actor=current_actor())
    results = scores.results_of(stage)
    kind = str((request.view_args or {})["kind"])
    name = _("scores")
    unreviewed = scores.scored_without_review(stage, actor=current_actor())
    rows = [*rows_of(stage, reviews, results), *rows_without_review(stage, unreviewed, results)]
    return download(kind, f"{name}-{stage.call.slug}", rows)


def rows_without_review(
    stage: CallStage, applications: Sequence[Application], results: Mapping[UUID, StageResult]
) -> Iterator[Sequence[object]]:
    """Write a row for each application that has an agreed score alone."""
    of_review = [None] * (5 + 2 * len(stage.criteria))
    for each in applications:
        result = results[each.id]
        yield [each.reference, each.applicant_name, *of_review, result.score, result.agreed_reason]


def rows_of(
    stage: CallStage, reviews: Sequence[Review], results: Mapping[UUID, StageResult]
) -> Iterator[Sequence[object]]:
    """Write a heading and a row for each review, with how its application stands."""
    labels = [str(localized_text(each, "label")) for each in stage.criteria]
    reason = _("Why")
    why = [f"{label}: {reason}" for label in labels]
    headings = [_("Reference"), _("Applicant"), _("Reviewer"), _("Status"), _("Score")]
    counted = [_("Score of the application"), _("Why another score was agreed")]
    yield [*headings, *labels, *why, _("For the team"), _("For the applicant"), *counted]
    for review in reviews:
        result = results.get(review.application_id)
        by_criterion = {score.criterion_id: score for score in review.scores}
        scored = [by_criterion.get(each.id) for each in stage.criteria]
        yield [
            review.application.reference, review.application.applicant_name,
            review.reviewer.person.name, _(review.state.label),
            review.score and round(review.score, 2),
            *(score and score.value for score in scored),
            *(score.comment if score else "" for score in scored), review.note, review.feedback,
            result and result.score, result and result.agreed_reason,
        ]  # fmt: skip
