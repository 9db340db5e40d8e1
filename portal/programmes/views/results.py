"""The ranking of a stage, and the effect of a cut."""

from flask import render_template, request
from flask.typing import ResponseReturnValue

from portal.models import CallStage
from portal.platform.paging import PageOfRows
from portal.programmes import policy
from portal.programmes.forms.ranking import read_places
from portal.programmes.queries import results as queries, stages as stage_queries
from portal.programmes.queries.results import CutResult
from portal.programmes.views.blueprint import bp
from portal.web.access import allows, current_actor


@bp.get("/manage/stages/<uuid:id>")
@allows(policy.manages_programme, on=stage_queries.stage)
def stage(stage: CallStage) -> ResponseReturnValue:
    """Rank the applications of a stage, the best first; those without a score stand apart."""
    actor, typed = current_actor(), request.args.get("places", "")
    places = read_places(typed)
    cut = queries.cut_ranking(stage, places=places, actor=actor) if places else None
    selection = read_choice(request.args.get("show", ""), cut)
    page = listed_applications(stage, selection, cut)
    return render_template(
        "programmes/stages/results.html",
        stage=stage,
        counts=queries.counts(stage, actor=actor),
        selection=selection,
        page=page,
        typed=typed,
        is_wrong=bool(typed.strip()) and places is None,
        places=places,
        cut=cut,
        partial=bool(cut) and queries.leaves_some_out(stage, actor=actor),
    )


def listed_applications(stage: CallStage, selection: str, cut: CutResult | None) -> PageOfRows:
    """Return the page that is asked for of the scored applications, or of others."""
    return queries.results(
        stage,
        scored=selection != "unscored",
        tied_at=cut.tied_score if cut and selection == "tied" else None,
        mark=request.args.get("mark"),
        actor=current_actor(),
    )


def read_choice(text: str, cut: CutResult | None) -> str:
    """Read which applications are listed: the scored ones unless others are asked for."""
    if text == "tied" and cut and cut.tied:
        return text
    return text if text == "unscored" else ""
