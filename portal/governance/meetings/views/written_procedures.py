"""Pages on which a body resolves in writing."""

from flask import flash, redirect, render_template, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.governance.blueprint import bp
from portal.governance.bodies.rules import why_gone
from portal.governance.meetings import policy, rules
from portal.governance.meetings.forms.meetings import CancelForm
from portal.governance.meetings.forms.replacement import ReplacedForm
from portal.governance.meetings.forms.written_procedures import AnswerForm, ProposalForm
from portal.governance.meetings.queries import (
    meetings as meeting_queries,
    written_procedures as queries,
)
from portal.governance.meetings.queries.resolutions import is_readable
from portal.governance.meetings.service import written_procedures as service
from portal.governance.meetings.views.flashes import warn_of_unreached_voters
from portal.governance.meetings.workflow import WRITTEN
from portal.models import Body, WrittenAnswer, WrittenChoice, WrittenProcedure, WrittenState
from portal.platform.auth.who import lacks_factor
from portal.web.access import allows, current_actor, request_time, sees


def redirect_to_procedure(procedure: WrittenProcedure) -> ResponseReturnValue:
    """Go back to the page of a proposal."""
    return redirect(url_for("governance.procedure", id=procedure.id))


def takes_answers(procedure: WrittenProcedure) -> bool:
    """Tell whether a proposal is open, and its time is not over."""
    in_time = rules.written_is_open(procedure, now=request_time())
    return procedure.state is WrittenState.OPEN and in_time


@bp.route("/boards/<slug>/written/new", methods=["GET", "POST"])
@allows(policy.plans_meetings, on=meeting_queries.body, form=ProposalForm)
def propose_in_writing(body: Body, form: ProposalForm) -> ResponseReturnValue:
    """Send a proposal to everybody with a vote."""
    if not form.accepted:
        anybody, closed = queries.has_voters(body, now=request_time()), why_gone(body)
        return form.page(
            "governance/written/propose.html", body=body, anybody=anybody, closed=closed
        )
    key, paper, actor = form.key.data, form.paper.upload, current_actor()
    procedure = service.propose_in_writing(
        body, form.to_proposal(), key=key, paper=paper, actor=actor, now=request_time()
    )
    flash(_("The proposal is sent to everybody who has a vote."), "good")
    warn_of_unreached_voters(procedure)
    return redirect_to_procedure(procedure)


@bp.get("/boards/written/<uuid:id>")
@sees(on=queries.known_procedure)
def procedure(procedure: WrittenProcedure) -> ResponseReturnValue:
    """Show a proposal in writing, who answered, and what came of it.

    Who stepped out reads its title, and how they are let back in.
    """
    actor, now, is_open = current_actor(), request_time(), takes_answers(procedure)
    if departure := queries.own_departure(procedure, actor=actor):
        page = "governance/written/left.html"
        return render_template(page, procedure=procedure, answer=departure, is_open=is_open)
    voters, answers = queries.voters(procedure, now=now), queries.answers(procedure)
    has_vote = any(seat.person_id == actor.id for seat in voters)
    return render_template(
        "governance/written/procedure.html",
        procedure=procedure,
        papers=queries.papers(procedure),
        reads_earlier=is_readable(procedure.replaces, actor=actor),
        voters=voters,
        answers=answers,
        answer=answers.get(actor.id) if has_vote else None,
        is_open=is_open,
        form=AnswerForm.about(procedure) if has_vote and is_open else None,
        needs_factor=lacks_factor(actor),
        prepares=policy.prepares_business(actor, procedure),
        countable=not is_open or all(seat.person_id in answers for seat in voters),
    )


@bp.route("/boards/written/<uuid:id>/answer", methods=["GET", "POST"])
@allows(policy.sits_in_body, on=queries.known_procedure, form=AnswerForm, fresh=True)
def answer_in_writing(procedure: WrittenProcedure, form: AnswerForm) -> ResponseReturnValue:
    """Answer a proposal, or step out of it. Who stepped out answers no more."""
    actor = current_actor()
    if queries.own_departure(procedure, actor=actor):
        return redirect_to_procedure(procedure)
    if not form.accepted:
        if not takes_answers(procedure) or lacks_factor(actor):
            return redirect_to_procedure(procedure)
        reads = is_readable(procedure.replaces, actor=actor)
        page = "governance/written/answer.html"
        return form.page(page, procedure=procedure, reads_earlier=reads)
    choice, comment = form.choice.data, form.comment.data or ""
    service.answer_proposal(procedure, choice, comment=comment, actor=actor, now=request_time())
    if choice is WrittenChoice.STEPPED_OUT:
        flash(_("You have stepped out."))
        return redirect_to_procedure(procedure)
    flash(_("Thank you. You can change your answer until the answers are counted."), "good")
    return redirect_to_procedure(procedure)


@bp.post("/boards/written/<uuid:id>/people/<uuid:person_id>/back")
@allows(policy.ends_recusal_in_writing, on=queries.departure)
def let_back_in_writing(recusal: WrittenAnswer) -> ResponseReturnValue:
    """Let somebody who stepped out of a proposal answer it after all."""
    procedure = recusal.procedure
    service.readmit_voter(recusal, actor=current_actor(), now=request_time())
    flash(_("They see the proposal again, and can answer it."))
    return redirect_to_procedure(procedure)


@bp.post("/boards/written/<uuid:id>/close")
@allows(policy.prepares_business, on=queries.procedure, form=ReplacedForm)
def close_procedure(procedure: WrittenProcedure, form: ReplacedForm) -> ResponseReturnValue:
    """Count the answers, and ask what is replaced where that has changed."""
    if not form.accepted:
        back = url_for("governance.procedure", id=procedure.id)
        title, button_label = procedure.title, _("Count the answers")
        return form.page(
            "governance/resolutions/replaced.html",
            title=title,
            button_label=button_label,
            back=back,
        )
    replaces_id, actor = form.replaces_id.data, current_actor()
    service.close_procedure(procedure, replaces_id=replaces_id, actor=actor, now=request_time())
    return redirect_to_procedure(procedure)


@bp.route("/boards/written/<uuid:id>/cancel", methods=["GET", "POST"])
@allows(policy.prepares_business, on=queries.procedure, form=CancelForm)
def cancel_procedure(procedure: WrittenProcedure, form: CancelForm) -> ResponseReturnValue:
    """Take a proposal back."""
    if not form.accepted:
        closed = WRITTEN.why_closed("cancel", procedure, actor=current_actor())
        return form.page("governance/written/cancel.html", procedure=procedure, closed=closed)
    reason, actor = form.reason.data or "", current_actor()
    service.cancel_procedure(procedure, reason=reason, actor=actor, now=request_time())
    flash(_("The proposal is taken back. Everybody who was asked is told."))
    warn_of_unreached_voters(procedure)
    return redirect_to_procedure(procedure)
