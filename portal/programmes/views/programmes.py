"""Pages on which staff run programmes and plan cohorts."""

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.models import Call, CallPhase, CallState, Cohort, Programme
from portal.platform import audit
from portal.programmes import policy
from portal.programmes.forms.programmes import (
    AgreementForm,
    CohortForm,
    EditCohortForm,
    EditProgrammeForm,
    NewCohortForm,
    NewProgrammeForm,
)
from portal.programmes.queries import calls as call_queries, programmes as queries
from portal.programmes.queries.cohort_sessions import has_session_before_start
from portal.programmes.queries.cohorts import nothing_to_sign
from portal.programmes.rules import calls as call_rules
from portal.programmes.rules.support import support_lines
from portal.programmes.service import programmes as service
from portal.programmes.views.blueprint import bp
from portal.programmes.workflow import COHORT
from portal.web.access import allows, current_actor, request_time, signed_in


@bp.get("/manage")
@signed_in(may=policy.runs_programmes)
def manage() -> ResponseReturnValue:
    """Show staff every programme and, page by page, every call."""
    state = request.args.get("state", "")
    chosen = CallState.of(state) if state in set(CallState) else None
    actor = current_actor()
    return render_template(
        "programmes/programmes/manage.html",
        programmes=queries.programmes(actor),
        cohorts=queries.running_cohorts(actor),
        calls=call_queries.calls(actor, state=chosen, mark=request.args.get("mark")),
        state=chosen,
        states=CallState,
        phase_of=phase_now,
    )


def phase_now(call: Call) -> CallPhase:
    """Tell where a call stands at this moment."""
    return call_rules.phase(call, now=request_time())


@bp.route("/manage/programmes/new", methods=["GET", "POST"])
@signed_in(may=policy.runs_programmes, form=NewProgrammeForm)
def make_programme(form: NewProgrammeForm) -> ResponseReturnValue:
    """Create a programme."""
    if not form.accepted:
        return form.page("programmes/programmes/make.html")
    programme = service.make_programme(
        form.words(), key=form.key.data, actor=current_actor(), now=request_time()
    )
    flash(_("The programme is made. Plan its first cohort next."), "good")
    return redirect(url_for(".manage_programme", id=programme.id))


@bp.get("/manage/programmes/<uuid:id>")
@allows(policy.manages_programme, on=queries.programme)
def manage_programme(programme: Programme) -> ResponseReturnValue:
    """Show staff one programme: its cohorts, its calls, what happened to it."""
    actor = current_actor()
    return render_template(
        "programmes/programmes/programme.html",
        programme=programme,
        cohorts=queries.cohorts_of(programme, actor=actor),
        calls=queries.calls_of(programme=programme, actor=actor),
        history=audit.timeline(programme, request.args.get("mark"), internal=True, most=20),
        phase_of=phase_now,
    )


@bp.route("/manage/programmes/<uuid:id>/edit", methods=["GET", "POST"])
@allows(policy.manages_programme, on=queries.programme, form=EditProgrammeForm)
def edit_programme(programme: Programme, form: EditProgrammeForm) -> ResponseReturnValue:
    """Change what a programme says of itself."""
    if not form.accepted:
        return form.page("programmes/programmes/edit.html", programme=programme)
    version = form.edited_version.data
    service.edit_programme(
        programme, form.words(), version=version, actor=current_actor(), now=request_time()
    )
    flash(_("Saved."), "good")
    return redirect(url_for(".manage_programme", id=programme.id))


@bp.post("/manage/programmes/<uuid:id>/archive")
@allows(policy.manages_programme, on=queries.programme)
def archive_programme(programme: Programme) -> ResponseReturnValue:
    """Take a programme off the public pages."""
    service.archive_programme(programme, actor=current_actor(), now=request_time())
    flash(_("The programme is archived. The public does not see it any more."), "good")
    return redirect(url_for(".manage_programme", id=programme.id))


@bp.post("/manage/programmes/<uuid:id>/restore")
@allows(policy.manages_programme, on=queries.programme)
def restore_programme(programme: Programme) -> ResponseReturnValue:
    """Put an archived programme back."""
    service.restore_programme(programme, actor=current_actor(), now=request_time())
    flash(_("The programme is public again."), "good")
    return redirect(url_for(".manage_programme", id=programme.id))


@bp.route("/manage/programmes/<uuid:id>/cohorts/new", methods=["GET", "POST"])
@allows(policy.manages_programme, on=queries.programme, form=NewCohortForm)
def make_cohort(programme: Programme, form: CohortForm) -> ResponseReturnValue:
    """Plan a cohort."""
    if not form.accepted:
        return form.page("programmes/programmes/make_cohort.html", programme=programme)
    cohort = service.make_cohort(
        programme, form.terms(), key=form.key.data, actor=current_actor(), now=request_time()
    )
    if like := request.args.get("like"):
        flash(_("The cohort is planned. Draft its call next."), "good")
        return redirect(url_for(".make_call", id=cohort.id, like=like))
    flash(_("The cohort is planned. Write the agreement that companies sign next."), "good")
    return redirect(url_for(".manage_cohort", id=cohort.id))


@bp.get("/manage/cohorts/<uuid:id>")
@allows(policy.manages_programme, on=queries.cohort)
def manage_cohort(cohort: Cohort) -> ResponseReturnValue:
    """Show staff how a cohort is planned: places, agreement, calls."""
    actor, agreements = current_actor(), queries.agreements(cohort)
    return render_template(
        "programmes/programmes/cohort.html",
        cohort=cohort,
        agreements=agreements,
        lines=support_lines(agreements[0].support) if agreements else [],
        calls=queries.calls_of(cohort=cohort, actor=actor),
        moves=COHORT.open_to(cohort, actor=actor),
        history=audit.timeline(cohort, request.args.get("mark"), internal=True, most=20),
        phase_of=phase_now,
    )


@bp.route("/manage/cohorts/<uuid:id>/edit", methods=["GET", "POST"])
@allows(policy.manages_programme, on=queries.cohort, form=EditCohortForm)
def edit_cohort(cohort: Cohort, form: EditCohortForm) -> ResponseReturnValue:
    """Change a cohort's dates, places or manager."""
    if not form.accepted:
        closed = service.why_not_editable(cohort)
        return form.page("programmes/programmes/edit_cohort.html", cohort=cohort, closed=closed)
    version, before, now = form.edited_version.data, cohort.starts_on, request_time()
    service.edit_cohort(cohort, form.terms(), version=version, actor=current_actor(), now=now)
    flash(_("Saved."), "good")
    if cohort.starts_on > before and has_session_before_start(cohort, now=now):
        text = _("Sessions are planned before the new first day. Move or cancel them.")
        flash(text, "warning")
    return redirect(url_for(".manage_cohort", id=cohort.id))


@bp.post("/manage/cohorts/<uuid:id>/take-over")
@allows(policy.manages_programme, on=queries.cohort)
def take_over_cohort(cohort: Cohort) -> ResponseReturnValue:
    """Become the one who runs a cohort."""
    service.take_over_cohort(cohort, actor=current_actor(), now=request_time())
    flash(_("You run this cohort now. What still comes of it is on your desk."), "good")
    return redirect(url_for(".manage_cohort", id=cohort.id))


@bp.post("/manage/cohorts/<uuid:id>/<any(start, complete, cancel):move>")
@allows(policy.manages_programme, on=queries.cohort_to_move)
def move_cohort(moved: queries.CohortMove) -> ResponseReturnValue:
    """Start, complete or cancel a cohort."""
    service.move_cohort(moved.cohort, moved.move, actor=current_actor(), now=request_time())
    started = moved.move == "start"
    over = _("The cohort is over, and everybody concerned is told.")
    flash(_("The cohort has started.") if started else over, "good")
    return redirect(url_for(".manage_cohort", id=moved.cohort.id))


@bp.route("/manage/cohorts/<uuid:id>/agreement", methods=["GET", "POST"])
@allows(policy.manages_programme, on=queries.cohort, form=AgreementForm)
def write_agreement(cohort: Cohort, form: AgreementForm) -> ResponseReturnValue:
    """Write the next version of what companies sign."""
    if not form.accepted:
        taken_in = not form.edited_version.data and nothing_to_sign(cohort)
        return form.page("programmes/programmes/agreement.html", cohort=cohort, taken_in=taken_in)
    seen, actor = form.edited_version.data, current_actor()
    agreement = service.write_agreement(
        cohort,
        text_en=form.text_en.data or "",
        text_nb=form.text_nb.data or "",
        seen=seen,
        actor=actor,
        now=request_time(),
    )
    flash(_("Version %(number)s is in force for new offers.", number=agreement.number), "good")
    return redirect(url_for(".manage_cohort", id=cohort.id))
