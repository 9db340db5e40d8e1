"""Thoughts that came in: what became of each, and the thread from a thought to its result."""

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.governance.blueprint import bp
from portal.governance.strategy import policy, rules
from portal.governance.strategy.forms.consultations import VerdictForm
from portal.governance.strategy.queries import consultations as queries
from portal.governance.strategy.service import consultations as service
from portal.models import Consultation, ConsultationAnswer
from portal.web.access import allows, current_actor, find_actor_if_known, request_time, sees


@bp.get("/consultations/<uuid:id>/thoughts")
@sees(on=queries.consultation, public=True)
def consultation_thoughts(consultation: Consultation) -> ResponseReturnValue:
    """List the thoughts that came in, each with what became of it."""
    actor = find_actor_if_known()
    return render_template(
        "governance/consultations/thoughts.html",
        consultation=consultation,
        thoughts=queries.thoughts(consultation, request.args.get("mark"), actor=actor),
        writes=actor is not None and policy.membership_staff(actor),
    )


@bp.get("/consultations/thoughts/<uuid:id>")
@sees(on=queries.thought, public=True)
def consultation_thought(thought: ConsultationAnswer) -> ResponseReturnValue:
    """Follow a thought to what came of it: the answer, the strategy, the resolution, the review."""
    actor = find_actor_if_known()
    aim = thought.aim or (thought.action.aim if thought.action else None)
    readable = queries.readable_strategy(aim.strategy_id, actor=actor) if aim else None
    return render_template(
        "governance/consultations/thought.html",
        thought=thought,
        aim=aim if readable else None,
        strategy=readable,
        reviews=queries.reviews_since(thought, readable, actor=actor) if readable else (),
        too_late=readable is not None and rules.came_too_late(thought, readable),
        writes=actor is not None and policy.membership_staff(actor),
    )


@bp.route("/consultations/<uuid:id>/thoughts/answer", methods=["GET", "POST"])
@allows(policy.manages_consultation, on=queries.consultation, form=VerdictForm)
def answer_thoughts(consultation: Consultation, form: VerdictForm) -> ResponseReturnValue:
    """Say what became of some thoughts; the next ones follow."""
    if not form.accepted:
        closed = service.why_not_answerable(consultation, now=request_time())
        page = "governance/consultations/answer.html"
        return form.page(page, consultation=consultation, closed=closed)
    thoughts, verdict, version = form.chosen_thoughts(), form.verdict(), form.edited_version.data
    actor, now = current_actor(), request_time()
    service.answer_thoughts(consultation, thoughts, verdict, version=version, actor=actor, now=now)
    flash(_("Saved. Contributors are told when you publish the outcome."), "good")
    return redirect(url_for(".answer_thoughts", id=consultation.id))


@bp.post("/consultations/<uuid:id>/publish-answers")
@allows(policy.manages_consultation, on=queries.consultation)
def publish_consultation_answers(consultation: Consultation) -> ResponseReturnValue:
    """Publish what became of each thought, and tell who gave them."""
    seen = request.form.get("seen")
    service.publish_answers(consultation, seen=seen, actor=current_actor(), now=request_time())
    flash(_("It is published, and whoever gave a thought gets a letter."), "good")
    return redirect(url_for(".consultation", id=consultation.id))
