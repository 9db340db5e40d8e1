"""The page on which people search."""

from collections.abc import Sequence

from flask import Blueprint, render_template, request
from flask.typing import ResponseReturnValue

from portal.platform import language
from portal.search import menu, queries, suggestions
from portal.search.highlight import highlight
from portal.search.queries import Question, SearchHit
from portal.search.sources import SOURCES
from portal.web.access import everyone, find_actor_if_known

bp = Blueprint("search", __name__)

#: How many of each kind are shown side by side, and of one kind alone.
OF_EACH, OF_ONE = 5, 25


@bp.get("/search")
@everyone
def results() -> ResponseReturnValue:
    """Show what a visitor finds of all that they may open, or of one kind."""
    question = queries.read_question(request.args.get("q", ""))
    source = SOURCES.get(request.args.get("kind", ""))
    actor, spoken = find_actor_if_known(), language.current()
    groups = queries.search(
        question,
        kind=source.kind if source else None,
        most=OF_ONE if source else OF_EACH,
        language=spoken,
        actor=actor,
    )
    in_menu = () if source else menu.find_entries(question, language=spoken, actor=actor)
    return render_template(
        "search/results.html",
        question=question,
        in_menu=in_menu,
        meant=None if groups or in_menu else suggestions.suggest_name(question, actor=actor),
        groups=[(group, highlight_results(question, group.results)) for group in groups],
        only=source,
    )


def highlight_results(question: Question, results: Sequence[SearchHit]) -> list[dict[str, str]]:
    """Return what is shown of each result, with the words marked that match."""
    return [
        {
            "address": row.address,
            "language": row.language,
            "title": highlight(
                row.title, question.stems[row.language], language=row.language, named=True
            ),
            "piece": highlight(row.piece, question.stems[row.language], language=row.language),
        }
        for row in results
    ]
