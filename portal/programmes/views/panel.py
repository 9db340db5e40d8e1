"""What a panel needs when it meets: an agenda that becomes the minutes, and the scores."""

from collections.abc import Iterator, Sequence

from flask import render_template, request
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.models import CallStage, Review
from portal.platform.language import localized_text
from portal.programmes import policy
from portal.programmes.queries import panel as queries
from portal.programmes.queries import scores
from portal.programmes.queries import stages as stage_queries
from portal.programmes.views.blueprint import bp
from portal.web.access import allows, current_actor, request_time
from portal.web.exports import download


@bp.get("/manage/stages/<uuid:id>/panel")
@allows(policy.runs, on=stage_queries.stage)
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
@allows(policy.runs, on=lambda id, kind, *, actor: stage_queries.stage(id, actor=actor), fresh=True)
def export_scores(stage: CallStage) -> ResponseReturnValue:
    """Give all reviews of a stage with their scores as a file."""
    reviews = scores.reviews_for_file(stage, actor=current_actor())
    kind = str((request.view_args or {})["kind"])
    name = _("scores")
    return download(kind, f"{name}-{stage.call.slug}", rows_of(stage, reviews))


def rows_of(stage: CallStage, reviews: Sequence[Review]) -> Iterator[Sequence[object]]:
    """Write a heading and a row for each review."""
    labels = [str(localized_text(each, "label")) for each in stage.criteria]
    reason = _("Why")
    why = [f"{label}: {reason}" for label in labels]
    headings = [_("Reference"), _("Applicant"), _("Reviewer"), _("Status"), _("Score")]
    yield [*headings, *labels, *why, _("For the team"), _("For the applicant")]
    for review in reviews:
        by_criterion = {score.criterion_id: score for score in review.scores}
        scored = [by_criterion.get(each.id) for each in stage.criteria]
        yield [
            review.application.reference, review.application.applicant_name,
            review.reviewer.person.name, _(review.state.label), review.score,
            *(score and score.value for score in scored),
            *(score.comment if score else "" for score in scored), review.note, review.feedback,
        ]  # fmt: skip
