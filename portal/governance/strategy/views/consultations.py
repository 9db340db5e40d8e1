"""Consultations as everybody reads them, and as staff draft and publish them."""

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.governance.blueprint import bp
from portal.governance.letters import any_uninvited
from portal.governance.strategy import policy, rules
from portal.governance.strategy.forms.consultations import (
    EditConsultationForm,
    EditQuestionForm,
    NewConsultationForm,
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
    page = queries.consultations(request.args.get("mark"), actor=actor)
    return render_template(
        "governance/consultations/list.html",
        consultations=page,
        own=queries.own_responses(page.rows, actor=actor),
        phase_of=lambda row: rules.phase(row, now=now),
        writes=actor is not None and policy.membership_staff(actor),
    )


@bp.get("/consultations/<uuid:id>")
@sees(on=queries.consultation, public=True)
def consultation(consultation: Consultation) -> ResponseReturnValue:
    """Show what is asked; when it is closed, what came in and what it led to."""
    actor, phase = find_actor_if_known(), rules.phase(consultation, now=request_time())
    over = phase in {ConsultationPhase.CLOSED, ConsultationPhase.ANSWERED}
    writes = actor is not None and policy.membership_staff(actor)
    answers = writes and phase is ConsultationPhase.CLOSED
    moves = {move.name for move in CONSULTATION.open_to(consultation, actor=actor)} if actor else ()
    will_write = "publish" in moves and consultation.asks_members
    return render_template(
        "governance/consultations/consultation.html", fingerprint=rules.fingerprint(consultation),
        consultation=consultation, phase=phase, over=over, writes=writes, moves=moves,
        outcomes=answers and queries.outcomes_fingerprint(consultation, actor=current_actor()),
        own=queries.own_responses([consultation], actor=actor)[consultation.id] if actor else (),
        turnout=queries.turnout(consultation) if over or writes else None,
        charts=charts(consultation, queries.tallies(consultation)) if over else (),
        strategies=queries.strategies_from(consultation, actor=actor) if over else (),
        unasked=phase is ConsultationPhase.OPEN and not queries.is_anybody_asked(consultation),
        uninvited=will_write and any_uninvited(now=request_time()),
        waits=answers and queries.unanswered_thought(consultation),
        obstacle="publish" in moves and rules.is_incomplete(consultation, now=request_time()),
    )  # fmt: skip


@bp.route("/consultations/new", methods=["GET", "POST"])
@signed_in(may=policy.membership_staff, form=NewConsultationForm)
def make_consultation(form: NewConsultationForm) -> ResponseReturnValue:
    """Draft a consultation."""
    if not form.accepted:
        return form.page("governance/consultations/edit.html", consultation=None, closed=None)
    key, actor, now = form.key.data, current_actor(), request_time()
    draft = service.make_consultation(
        form.terms(), form.chosen_bodies(), key=key, actor=actor, now=now
    )
    flash(_("The draft is kept. Write its questions next."), "good")
    return back_to(draft)


@bp.route("/consultations/<uuid:id>/edit", methods=["GET", "POST"])
@allows(policy.manages_consultation, on=queries.consultation, form=EditConsultationForm)
def edit_consultation(
    consultation: Consultation, form: EditConsultationForm
) -> ResponseReturnValue:
    """Change a consultation."""
    if not form.accepted:
        page, closed = "governance/consultations/edit.html", service.why_not_editable(consultation)
        return form.page(page, consultation=consultation, closed=closed)
    service.edit_consultation(
        consultation,
        form.terms(),
        form.chosen_bodies(),
        version=form.edited_version.data,
        actor=current_actor(),
        now=request_time(),
    )
    flash(_("Saved."), "good")
    return back_to(consultation)


@bp.route("/consultations/<uuid:id>/questions/new", methods=["GET", "POST"])
@allows(policy.manages_consultation, on=queries.consultation, form=NewQuestionForm)
def add_consultation_question(
    consultation: Consultation, form: NewQuestionForm
) -> ResponseReturnValue:
    """Add a question."""
    if not form.accepted:
        closed = rules.why_questions_stay(consultation)
        return form.page(
            "governance/consultations/question.html", consultation=consultation, closed=closed
        )
    key, actor, now = form.key.data, current_actor(), request_time()
    service.add_question(consultation, form.terms(), key=key, actor=actor, now=now)
    flash(_("The question is there."), "good")
    return back_to(consultation)


@bp.route("/consultations/questions/<uuid:id>/edit", methods=["GET", "POST"])
@allows(policy.manages_consultation, on=queries.question, form=EditQuestionForm)
def edit_consultation_question(
    question: ConsultationQuestion, form: EditQuestionForm
) -> ResponseReturnValue:
    """Edit a question."""
    consultation = question.consultation
    if not form.accepted:
        closed = rules.why_questions_stay(consultation)
        return form.page(
            "governance/consultations/question.html", consultation=consultation, closed=closed
        )
    version, actor = form.edited_version.data, current_actor()
    service.edit_question(question, form.terms(), version=version, actor=actor, now=request_time())
    flash(_("Saved."), "good")
    return back_to(consultation)


@bp.post("/consultations/questions/<uuid:id>/remove")
@allows(policy.manages_consultation, on=queries.question)
def remove_consultation_question(question: ConsultationQuestion) -> ResponseReturnValue:
    """Leave a question out."""
    consultation = question.consultation
    service.remove_question(question, actor=current_actor(), now=request_time())
    flash(_("The question is removed."), "good")
    return back_to(consultation)


@bp.post("/consultations/<uuid:id>/discard")
@allows(policy.manages_consultation, on=queries.consultation)
def discard_consultation(consultation: Consultation) -> ResponseReturnValue:
    """Throw a draft away."""
    service.discard_consultation(consultation, actor=current_actor(), now=request_time())
    flash(_("The draft is gone."))
    return redirect(url_for(".consultations"))


@bp.post("/consultations/<uuid:id>/publish")
@allows(policy.manages_consultation, on=queries.consultation)
def publish_consultation(consultation: Consultation) -> ResponseReturnValue:
    """Announce a consultation."""
    seen = request.form.get("seen")
    service.publish_consultation(consultation, seen=seen, actor=current_actor(), now=request_time())
    flash(_("It is published. Whoever is asked gets a letter when it opens."), "good")
    return back_to(consultation)


@bp.post("/consultations/<uuid:id>/call-back")
@allows(policy.manages_consultation, on=queries.consultation)
def call_consultation_back(consultation: Consultation) -> ResponseReturnValue:
    """Take back a consultation that has not opened."""
    service.call_back(consultation, actor=current_actor(), now=request_time())
    flash(_("It is a draft again."), "good")
    return back_to(consultation)
