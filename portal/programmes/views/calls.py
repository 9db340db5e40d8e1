"""Pages on which staff write a call, publish it and bring it to its end."""

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.models import Actor, Call, CallState, Cohort, Criterion
from portal.platform import audit
from portal.programmes import policy
from portal.programmes.forms.calls import (
    CancelCallForm,
    EditCallForm,
    EditCriterionForm,
    NewCallForm,
    NewCriterionForm,
)
from portal.programmes.forms.preview import PreviewForm
from portal.programmes.queries import (
    calls as queries,
    extensions as extension_queries,
    programmes as programme_queries,
    questions as question_queries,
    stages as stage_queries,
    support as support_queries,
)
from portal.programmes.queries.offers import latest_agreement
from portal.programmes.queries.questions import CallPreview
from portal.programmes.rules import calls as rules, offers as offer_rules, stages as stage_rules
from portal.programmes.rules.conditions import conditions
from portal.programmes.service import calls as service
from portal.programmes.views.blueprint import bp
from portal.programmes.views.flashes import warn_of_companies_without_reader
from portal.programmes.workflow import CALL
from portal.web.access import allows, current_actor, request_time
from portal.web.forms.form import Form


@bp.route("/manage/cohorts/<uuid:id>/calls/new", methods=["GET", "POST"])
@allows(policy.manages_programme, on=programme_queries.cohort, form=NewCallForm)
def make_call(cohort: Cohort, form: NewCallForm) -> ResponseReturnValue:
    """Draft a call for a cohort."""
    if not form.accepted:
        closed = offer_rules.cohort_over(cohort)
        return form.page("programmes/calls/make.html", cohort=cohort, closed=closed)
    like, key, actor, now = form.model(), form.key.data, current_actor(), request_time()
    call = service.make_call(cohort, form.terms(), like=like, key=key, actor=actor, now=now)
    flash(_("The call is drafted. Only the team sees it until you publish it."), "good")
    return redirect(url_for(".manage_call", id=call.id))


def address_of_next(call: Call, *, actor: Actor) -> str:
    """Return where the call after this one is, or is drafted, or its cohort is planned."""
    following = programme_queries.next_cohort(call.cohort, actor=actor)
    if following is None:
        return url_for(".make_cohort", id=call.programme_id, like=call.id)
    if following.call_id is None:
        return url_for(".make_call", id=following.id, like=call.id)
    return url_for(".manage_call", id=following.call_id)


@bp.get("/manage/calls/<uuid:id>")
@allows(policy.manages_programme, on=queries.call)
def manage_call(call: Call) -> ResponseReturnValue:
    """Show staff how far a call is, what it still lacks and what can be done with it."""
    actor, now = current_actor(), request_time()
    form = question_queries.shown_form(call, actor=actor, now=now)
    is_draft = call.state is CallState.DRAFT
    return render_template(
        "programmes/calls/call.html",
        call=call,
        phase=rules.phase(call, now=now),
        closed=extension_queries.not_open_to_anybody(call, now=now),
        lacks_contact=not (rules.not_editable(call) or programme_queries.contact_of(call, now=now)),
        form_version=form,
        next_call=address_of_next(call, actor=actor),
        criteria=queries.criteria(call),
        stages=stage_queries.stages(call),
        lacking=service.publication_blockers(call, form, now=now) if is_draft else (),
        stays_public=service.ANSWERED if not is_draft and queries.is_answered(call) else None,
        moves={move.name for move in CALL.open_to(call, actor=actor)},
        history=audit.timeline(call, request.args.get("mark"), internal=True, most=20),
    )


@bp.route("/manage/calls/<uuid:id>/edit", methods=["GET", "POST"])
@allows(policy.manages_programme, on=queries.call, form=EditCallForm)
def edit_call(call: Call, form: EditCallForm) -> ResponseReturnValue:
    """Change what a call says."""
    if not form.accepted:
        closed = rules.not_editable(call)
        return form.page("programmes/calls/edit.html", call=call, closed=closed)
    version = form.edited_version.data
    service.edit_call(
        call, form.terms(), version=version, actor=current_actor(), now=request_time()
    )
    flash(_("Saved."), "good")
    return redirect(url_for(".manage_call", id=call.id))


@bp.route("/manage/calls/<uuid:id>/criteria", methods=["GET", "POST"])
@allows(policy.manages_programme, on=queries.call, form=NewCriterionForm)
def criteria(call: Call, form: NewCriterionForm) -> ResponseReturnValue:
    """Show the terms of a call, and add one."""
    if not form.accepted:
        listed = queries.criteria(call)
        return form.page("programmes/calls/criteria.html", call=call, criteria=listed)
    texts = {"text_en": form.text_en.data or "", "text_nb": form.text_nb.data or ""}
    limits, key, actor = form.limits(), form.key.data, current_actor()
    service.add_criterion(call, **texts, limits=limits, key=key, actor=actor, now=request_time())
    flash(_("The term is added."), "good")
    return redirect(url_for(".criteria", id=call.id))


@bp.route("/manage/criteria/<uuid:id>", methods=["GET", "POST"])
@allows(policy.manages_programme, on=queries.criterion, form=EditCriterionForm)
def edit_criterion(criterion: Criterion, form: EditCriterionForm) -> ResponseReturnValue:
    """Reword a term."""
    if not form.accepted:
        closed = rules.terms_published(criterion.call)
        return form.page("programmes/calls/edit_criterion.html", criterion=criterion, closed=closed)
    texts, version = (form.text_en.data or "", form.text_nb.data or ""), form.edited_version.data
    actor, now, limits = current_actor(), request_time(), form.limits()
    service.edit_criterion(criterion, texts, limits=limits, version=version, actor=actor, now=now)
    flash(_("Saved."), "good")
    return redirect(url_for(".criteria", id=criterion.call_id))


@bp.post("/manage/criteria/<uuid:id>/remove")
@allows(policy.manages_programme, on=queries.criterion)
def remove_criterion(criterion: Criterion) -> ResponseReturnValue:
    """Drop a term."""
    service.remove_criterion(criterion, actor=current_actor(), now=request_time())
    flash(_("The term is removed."), "good")
    return redirect(url_for(".criteria", id=criterion.call_id))


@bp.post("/manage/criteria/<uuid:id>/up")
@allows(policy.manages_programme, on=queries.criterion)
def raise_criterion(criterion: Criterion) -> ResponseReturnValue:
    """Put a term one place earlier."""
    service.move_criterion(criterion, up=True, actor=current_actor(), now=request_time())
    return redirect(url_for(".criteria", id=criterion.call_id, _anchor=str(criterion.id)))


@bp.post("/manage/criteria/<uuid:id>/down")
@allows(policy.manages_programme, on=queries.criterion)
def lower_criterion(criterion: Criterion) -> ResponseReturnValue:
    """Put a term one place later."""
    service.move_criterion(criterion, up=False, actor=current_actor(), now=request_time())
    return redirect(url_for(".criteria", id=criterion.call_id, _anchor=str(criterion.id)))


@bp.route("/manage/calls/<uuid:id>/preview", methods=["GET", "POST"])
@allows(policy.manages_programme, on=question_queries.call_preview, form=Form)
def preview(subject: CallPreview, form: Form) -> ResponseReturnValue:
    """Show a call and its questions as an applicant will see them, and note that it is right."""
    if form.accepted:
        service.preview_call(
            subject.call, seen=request.form.get("seen"), actor=current_actor(), now=request_time()
        )
        flash(_("Noted: the preview is right."), "good")
        return redirect(url_for(".manage_call", id=subject.call.id))
    return preview_page(subject, PreviewForm.about(subject))


@bp.route("/manage/calls/<uuid:id>/preview/answers", methods=["GET", "POST"])
@allows(policy.manages_programme, on=question_queries.call_preview, form=PreviewForm)
def try_questions(subject: CallPreview, form: PreviewForm) -> ResponseReturnValue:
    """Check answers to the questions of a call as an applicant's are checked, and keep nothing."""
    return preview_page(subject, form)


def preview_page(subject: CallPreview, form: PreviewForm) -> ResponseReturnValue:
    """Show a call with its questions, and what was answered to try them."""
    criteria = queries.criteria(subject.call)
    return form.page(
        "programmes/calls/preview.html",
        call=subject.call,
        contact=programme_queries.contact_of(subject.call, now=request_time()),
        criteria=criteria,
        fingerprint=rules.fingerprint(subject.call, criteria, subject.form),
        sections=subject.form.sections if subject.form else (),
        conditions=conditions(form.questions),
    )


@bp.route("/manage/calls/<uuid:id>/publish", methods=["GET", "POST"])
@allows(policy.manages_programme, on=queries.call, form=Form)
def publish_call(call: Call, form: Form) -> ResponseReturnValue:
    """Say what publishing does and what is still lacking; then publish."""
    actor, now = current_actor(), request_time()
    if form.accepted:
        service.publish_call(call, seen=request.form.get("seen"), actor=actor, now=now)
        flash(_("The call is public."), "good")
        return redirect(url_for(".manage_call", id=call.id))
    form_version = question_queries.newest_form(call, actor=actor)
    lacking = service.publication_blockers(call, form_version, now=now)
    cautions = stage_rules.nothing_to_read(stage_queries.stages(call), form_version)
    agreement = latest_agreement(call.cohort_id)
    return form.page(
        "programmes/calls/publish.html", call=call, lacking=lacking, cautions=cautions,
        fingerprint=rules.fingerprint(call, queries.criteria(call), form_version),
        brings_nothing=agreement is not None and not agreement.support,
        has_old_basis=agreement is not None and support_queries.has_archived_basis(agreement),
    )  # fmt: skip


@bp.post("/manage/calls/<uuid:id>/unpublish")
@allows(policy.manages_programme, on=queries.call)
def unpublish_call(call: Call) -> ResponseReturnValue:
    """Make a draft of a call that was published too early."""
    service.unpublish_call(call, actor=current_actor(), now=request_time())
    flash(_("The call is a draft again. Only the team sees it until you publish it."), "good")
    return redirect(url_for(".manage_call", id=call.id))


@bp.route("/manage/calls/<uuid:id>/cancel", methods=["GET", "POST"])
@allows(policy.manages_programme, on=queries.call, form=CancelCallForm)
def cancel_call(call: Call, form: CancelCallForm) -> ResponseReturnValue:
    """Cancel a call, with a reason that applicants read."""
    actor, now = current_actor(), request_time()
    if not form.accepted:
        closed = CALL.why_closed("cancel", call, actor=actor) or service.why_not_cancelled(call)
        return form.page("programmes/calls/cancel.html", call=call, closed=closed)
    unreached = queries.open_applicants_without_reader(call, actor=actor, now=now)
    reason, by_language = form.reason.data or "", form.reason_by_language()
    service.cancel_call(call, reason=reason, by_language=by_language, actor=actor, now=now)
    all_told = _("The call is cancelled, and all whose application was open are told.")
    flash(_("The call is cancelled.") if unreached else all_told, "good")
    warn_of_companies_without_reader(unreached)
    return redirect(url_for(".manage_call", id=call.id))


@bp.post("/manage/calls/<uuid:id>/decide")
@allows(policy.manages_programme, on=queries.call)
def decide_call(call: Call) -> ResponseReturnValue:
    """Close a call as decided."""
    service.decide_call(call, actor=current_actor(), now=request_time())
    flash(_("The call is closed as decided."), "good")
    return redirect(url_for(".manage_call", id=call.id))


@bp.post("/manage/calls/<uuid:id>/archive")
@allows(policy.manages_programme, on=queries.call)
def archive_call(call: Call) -> ResponseReturnValue:
    """Archive a call."""
    service.archive_call(call, actor=current_actor(), now=request_time())
    flash(_("The call is archived."), "good")
    return redirect(url_for(".manage_call", id=call.id))
