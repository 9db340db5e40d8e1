"""Consultations as everybody reads them, and as staff draft and publish them."""

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.governance.blueprint import bp
from portal.governance.strategy import policy, rules
from portal.governance.strategy.forms.consultations import (
    ConsultationForm,
    EditConsultationForm,
    EditQuestionForm,
    NewQuestionForm,
)
from portal.governance.strategy.presentation import charts
from portal.governance.strategy.queries import consultations as queries
from portal.governance.strategy.service import consultations as service
from portal.governance.strategy.workflow import CONSULTATION
from portal.models import Consultation, ConsultationPhase, ConsultationQuestion
from portal.web.access import (
    allows,
    current_actor,
    everyone,
    find_actor_if_known,
    request_time,
    sees,
    signed_in,
)


def back_to(consultation: Consultation) -> ResponseReturnValue:
    """Lead to the page of a consultation."""
    return redirect(url_for(".consultation", id=consultation.id))


@bp.get("/consultations")
@everyone
def consultations() -> ResponseReturnValue:
    """List what members and bodies are asked, and were asked before."""
    actor, now = find_actor_if_known(), request_time()
    found = queries.consultations(request.args.get("mark"), actor=actor)
    return render_template(
        "governance/consultations/list.html",
        found=found,
        own=queries.own_responses(found.rows, actor=actor),
        phase_of=lambda row: rules.phase(row, now=now),
        writes=actor is not None and policy.office(actor),
    )


@bp.get("/consultations/<uuid:id>")
@sees(on=queries.consultation, public=True)
def consultation(found: Consultation) -> ResponseReturnValue:
    """Show what is asked; when it is closed, what came in and what it led to."""
    actor, phase = find_actor_if_known(), rules.phase(found, now=request_time())
    over = phase in {ConsultationPhase.CLOSED, ConsultationPhase.ANSWERED}
    writes = actor is not None and policy.office(actor)
    return render_template(
        "governance/consultations/consultation.html",
        consultation=found,
        phase=phase,
        over=over,
        own=queries.own_responses([found], actor=actor)[found.id] if actor else (),
        turnout=queries.turnout(found) if over or writes else None,
        charts=charts(found, queries.tallies(found)) if over else (),
        strategies=queries.strategies_from(found, actor=actor) if over else (),
        writes=writes,
        waits=writes and phase is ConsultationPhase.CLOSED and queries.unanswered_thought(found),
        moves={move.name for move in CONSULTATION.open_to(found, actor=actor)} if actor else set(),
    )


@bp.route("/consultations/new", methods=["GET", "POST"])
@signed_in(may=policy.office, form=ConsultationForm)
def make_consultation(form: ConsultationForm) -> ResponseReturnValue:
    """Draft a consultation."""
    if not form.accepted:
        return form.page("governance/consultations/edit.html", consultation=None)
    made = service.make_consultation(
        form.terms(), form.chosen_bodies(), actor=current_actor(), now=request_time()
    )
    flash(_("The draft is kept. Write its questions next."), "good")
    return back_to(made)


@bp.route("/consultations/<uuid:id>/edit", methods=["GET", "POST"])
@allows(policy.consults, on=queries.consultation, form=EditConsultationForm)
def edit_consultation(found: Consultation, form: EditConsultationForm) -> ResponseReturnValue:
    """Change a consultation."""
    if not form.accepted:
        return form.page("governance/consultations/edit.html", consultation=found)
    who = {"version": form.edited_version.data, "actor": current_actor(), "now": request_time()}
    service.edit_consultation(found, form.terms(), form.chosen_bodies(), **who)
    flash(_("Saved."), "good")
    return back_to(found)


@bp.route("/consultations/<uuid:id>/questions/new", methods=["GET", "POST"])
@allows(policy.consults, on=queries.consultation, form=NewQuestionForm)
def add_consultation_question(found: Consultation, form: NewQuestionForm) -> ResponseReturnValue:
    """Ask one thing more."""
    if not form.accepted:
        return form.page("governance/consultations/question.html", consultation=found)
    service.add_question(found, form.terms(), actor=current_actor(), now=request_time())
    flash(_("The question is there."), "good")
    return back_to(found)


@bp.route("/consultations/questions/<uuid:id>/edit", methods=["GET", "POST"])
@allows(policy.consults, on=queries.question, form=EditQuestionForm)
def edit_consultation_question(
    question: ConsultationQuestion, form: EditQuestionForm
) -> ResponseReturnValue:
    """Ask it otherwise."""
    found = question.consultation
    if not form.accepted:
        return form.page("governance/consultations/question.html", consultation=found)
    version, actor = form.edited_version.data, current_actor()
    service.edit_question(question, form.terms(), version=version, actor=actor, now=request_time())
    flash(_("Saved."), "good")
    return back_to(found)


@bp.post("/consultations/questions/<uuid:id>/remove")
@allows(policy.consults, on=queries.question)
def remove_consultation_question(question: ConsultationQuestion) -> ResponseReturnValue:
    """Leave a question out."""
    found = question.consultation
    service.remove_question(question, actor=current_actor(), now=request_time())
    flash(_("The question is removed."), "good")
    return back_to(found)


@bp.post("/consultations/<uuid:id>/discard")
@allows(policy.consults, on=queries.consultation)
def discard_consultation(found: Consultation) -> ResponseReturnValue:
    """Throw a draft away."""
    service.discard_consultation(found, actor=current_actor(), now=request_time())
    flash(_("The draft is gone."))
    return redirect(url_for(".consultations"))


@bp.post("/consultations/<uuid:id>/publish")
@allows(policy.consults, on=queries.consultation)
def publish_consultation(found: Consultation) -> ResponseReturnValue:
    """Announce a consultation."""
    service.publish(found, actor=current_actor(), now=request_time())
    flash(_("It is published. Whoever is asked gets a letter when it opens."), "good")
    return back_to(found)


@bp.post("/consultations/<uuid:id>/call-back")
@allows(policy.consults, on=queries.consultation)
def call_consultation_back(found: Consultation) -> ResponseReturnValue:
    """Take back a consultation that has not opened."""
    service.call_back(found, actor=current_actor(), now=request_time())
    flash(_("It is a draft again."), "good")
    return back_to(found)
