"""Pages on which staff read an application, check it, decide on it and publish decisions."""

from flask import flash, redirect, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _, ngettext

from portal.core.wording import Sentence
from portal.models import Actor, Application, ApplicationDecision, Outcome
from portal.platform import audit
from portal.programmes import policy
from portal.programmes.forms.decisions import (
    ApproveForm,
    AssessAgainForm,
    ChecklistForm,
    DecisionForm,
    PublishAllForm,
    TakeInForm,
)
from portal.programmes.queries import decisions as queries
from portal.programmes.queries.applicants import applicant_of
from portal.programmes.queries.applications import (
    application_with_call,
    application_with_history,
)
from portal.programmes.queries.decision_basis import basis_of, unmet_terms
from portal.programmes.queries.decisions import ApprovedDecisions
from portal.programmes.queries.offers import waiting_position
from portal.programmes.rules import decisions as rules
from portal.programmes.rules.answers import not_answerable
from portal.programmes.rules.reopenings import being_corrected
from portal.programmes.service import decisions as service
from portal.programmes.service.many_decisions import fill_for
from portal.programmes.service.offers import why_twice
from portal.programmes.service.support import unfit_offers, why_not_today
from portal.programmes.views.applications import answers_context
from portal.programmes.views.blueprint import bp
from portal.programmes.views.call_applications import filter_of_list
from portal.programmes.views.flashes import flash_applicant_notified, warn_of_unreached_applicants
from portal.programmes.views.messages import conversation_context
from portal.programmes.workflow import APPLICATION, DECISION
from portal.web.access import allows, current_actor, request_time


@bp.route("/manage/applications/<uuid:id>", methods=["GET", "POST"])
@allows(policy.assesses_application, on=application_with_history, form=ChecklistForm)
def assess(application: Application, form: ChecklistForm) -> ResponseReturnValue:
    """Show an application to those who decide on it; what they fill in is its checklist."""
    if form.accepted:
        actor, now, version = current_actor(), request_time(), form.edited_version.data
        service.fill_checklist(application, form.checks(), version=version, actor=actor, now=now)
        flash(_("The checklist is saved."))
        return redirect_to_decision(application)
    return form.page(
        "programmes/decisions/assess.html",
        application=application,
        waiting_position=waiting_position(application),
        checklist=form.checklist,
        timeline=audit.timeline(application, request.args.get("mark"), internal=True),
        applicant=applicant_of(application, actor=current_actor(), now=request_time()),
        checkable=not rules.not_checkable(application),
        decidable=not rules.not_assessed(application),
        correctable=not not_answerable(application, now=request_time()),
        unfit=why_unfit(application),
        **open_moves(application, actor=current_actor()),
        **answers_context(application),
        **conversation_context(application),
    )


def why_unfit(application: Application) -> Sentence | None:
    """Say why an applicant that is offered a place, or is to be, cannot be given its aid today."""
    offer, decision = application.open_offer, application.pending_decision
    if offer or (decision and decision.outcome is Outcome.OFFER):
        return why_not_today(application, offer, now=request_time())
    return None


def open_moves(application: Application, *, actor: Actor) -> dict[str, set[str]]:
    """Return what this person may do with an application and with its decision."""
    decision = application.pending_decision
    of_decision = DECISION.open_to(decision, actor=actor) if decision else []
    return {
        "moves": {move.name for move in APPLICATION.open_to(application, actor=actor)},
        "decision_moves": {move.name for move in of_decision},
    }


def redirect_to_decision(application: Application) -> ResponseReturnValue:
    """Go back to the page of an application."""
    return redirect(url_for(".assess", id=application.id, **filter_of_list()))


@bp.post("/manage/applications/<uuid:id>/take-in")
@allows(policy.assesses_application, on=application_with_call, form=TakeInForm)
def take_in(application: Application, form: TakeInForm) -> ResponseReturnValue:
    """Take an application into assessment."""
    if form.accepted:
        seen, actor = form.seen.data, current_actor()
        service.take_in(application, seen=seen, actor=actor, now=request_time())
        flash(_("The application is in assessment. Decide when you are ready."))
    return redirect_to_decision(application)


@bp.route("/manage/applications/<uuid:id>/assess-again", methods=["GET", "POST"])
@allows(policy.assesses_application, on=application_with_call, form=AssessAgainForm)
def assess_again(application: Application, form: AssessAgainForm) -> ResponseReturnValue:
    """Assess once more what was decided by mistake."""
    if form.accepted:
        why, texts, actor = form.reason.data or "", form.reason_by_language(), current_actor()
        service.assess_again(
            application, reason=why, by_language=texts, actor=actor, now=request_time()
        )
        message = _("The application is in assessment again, and the applicant is told.")
        flash_applicant_notified(application, message)
        if not queries.checklist(application).complete:
            flash(_("Its checklist is not filled in. Do that before you decide."), "warning")
        return redirect_to_decision(application)
    may = APPLICATION.offers("assess_again", application, actor=current_actor())
    closed = rules.not_assessable_again(application, now=request_time())
    closed = service.why_no_second_look(application) or closed
    page = "programmes/decisions/assess_again.html"
    return form.page(page, application=application, may=may, closed=closed)


@bp.route("/manage/applications/<uuid:id>/decision", methods=["GET", "POST"])
@allows(policy.assesses_application, on=application_with_history, form=DecisionForm)
def prepare_decision(application: Application, form: DecisionForm) -> ResponseReturnValue:
    """Prepare a decision, or reword it."""
    if form.accepted:
        words, seen = fill_for(application, form.words()), form.edited_version.data
        service.prepare_decision(
            application, words, version=seen, actor=current_actor(), now=request_time()
        )
        flash(_("The decision is prepared. Somebody else on the team has to approve it."))
        return redirect_to_decision(application)
    decision = application.pending_decision
    closed = rules.not_assessed(application) or (decision and rules.already_approved(decision))
    if not form.is_submitted():  # a letter that was typed stays in its form
        closed = closed or being_corrected(application, now=request_time())
    return form.page(
        "programmes/decisions/decision.html",
        application=application,
        checklist=queries.checklist(application),
        closed=closed,
    )


@bp.route("/manage/decisions/<uuid:id>/approve", methods=["GET", "POST"])
@allows(policy.approves_decision, on=queries.decision, form=ApproveForm)
def approve_decision(decision: ApplicationDecision, form: ApproveForm) -> ResponseReturnValue:
    """Show a decision to somebody who did not prepare it, and let them agree."""
    if form.accepted:
        before, seen = decision.prepared_by.name, form.edited_version.data
        if service.approve_decision(decision, seen=seen, actor=current_actor(), now=request_time()):
            flash(_("The decision is approved. The applicant learns of it when you publish it."))
        else:
            flash(taken_over_from(before), "warning")
        return redirect_to_decision(decision.application)
    form.edited_version.data = decision.version  # what is on the screen now
    may = DECISION.offers("approve", decision, actor=current_actor())
    as_of = decision.approved_at or request_time()
    basis = basis_of([decision], as_of=as_of).get(decision.application_id)
    page = "programmes/decisions/approve.html"
    return form.page(page, decision=decision, basis=basis, may=may, unmet=unmet_terms([decision]))


def taken_over_from(before: str) -> str:
    """Say that a decision is that of its reader now, and why."""
    text = _(
        "%(name)s may not decide about this any more, so the decision counts as prepared by you."
        " Somebody else on the team has to approve it.",
        name=before,
    )
    return str(text)


@bp.post("/manage/decisions/<uuid:id>/revoke")
@allows(policy.prepares_decision, on=queries.decision)
def revoke_decision(decision: ApplicationDecision) -> ResponseReturnValue:
    """Take back a decision that nobody outside has heard of."""
    service.revoke_decision(decision, actor=current_actor(), now=request_time())
    flash(_("The decision is taken back. The applicant never heard of it."))
    return redirect_to_decision(decision.application)


@bp.post("/manage/decisions/<uuid:id>/publish")
@allows(policy.prepares_decision, on=queries.decision)
def publish_decision(decision: ApplicationDecision) -> ResponseReturnValue:
    """Let one decision take effect."""
    service.publish_decision(decision, actor=current_actor(), now=request_time())
    message = _("The decision is published, and the applicant is told.")
    flash_applicant_notified(decision.application, message)
    return redirect_to_decision(decision.application)


def publish_and_count(approved: ApprovedDecisions, *, seen: str | None) -> str:
    """Publish what is approved, and say how much it was; somebody may have been quicker."""
    if not approved.decisions:
        return str(_("Nothing is left to publish: it is published already, or was taken back."))
    now = request_time()
    number = service.publish_all(approved, seen=seen, actor=current_actor(), now=now)
    text = ngettext("%(num)s decision is published.", "%(num)s decisions are published.", number)
    if waiting := len(approved.decisions) - number:
        text += " " + _("Offers that wait, for their aid: %(number)s.", number=waiting)
    return str(text)


@bp.route("/manage/calls/<uuid:id>/decisions", methods=["GET", "POST"])
@allows(policy.manages_programme, on=queries.approved_decisions, form=PublishAllForm)
def publish_decisions(approved: ApprovedDecisions, form: PublishAllForm) -> ResponseReturnValue:
    """Show the approved decisions of a call, and publish them together."""
    if form.accepted:
        flash(publish_and_count(approved, seen=form.seen.data))
        warn_of_unreached_applicants(approved.decisions)
        return redirect(url_for(".call_applications", id=approved.call.id))
    form.seen.data = approved.fingerprint
    cohort, now = approved.call.cohort, request_time()
    free = cohort.capacity - cohort.held
    closed = rules.too_few_places(approved.offers, free) or why_twice(approved)
    unfit = unfit_offers(cohort, approved.offered_to, now=now)
    ready = len(approved.decisions) - sum(each.id in unfit.waiting for each in approved.offered_to)
    return form.page(
        "programmes/decisions/publish.html", approved=approved, closed=closed,
        unfit_offers=unfit, ready=ready,
    )  # fmt: skip
