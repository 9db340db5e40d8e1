"""Pages of the sessions of a cohort."""

from flask import Response, flash, redirect, render_template, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.models import Cohort, CohortSession
from portal.platform import calendar
from portal.programmes import policy
from portal.programmes.forms.cohort_sessions import (
    AttendanceForm,
    EditSessionForm,
    PlanSessionForm,
)
from portal.programmes.mails.cohort_sessions import calendar_entry
from portal.programmes.queries import (
    cohort_sessions as queries,
    cohorts as cohort_queries,
    programmes as programme_queries,
)
from portal.programmes.service import cohort_sessions as service
from portal.programmes.views.blueprint import bp
from portal.programmes.views.flashes import warn_of_unreached_companies
from portal.web.access import allows, current_actor, request_time, sees


def redirect_to_session(session: CohortSession) -> ResponseReturnValue:
    """Go back to the page of a session."""
    return redirect(url_for(".cohort_session", id=session.id))


@bp.route("/manage/cohorts/<uuid:id>/sessions/new", methods=["GET", "POST"])
@allows(policy.manages_programme, on=programme_queries.cohort, form=PlanSessionForm)
def plan_cohort_session(cohort: Cohort, form: PlanSessionForm) -> ResponseReturnValue:
    """Plan a session of a whole cohort."""
    if not form.accepted:
        closed = service.why_not_planned(cohort)
        return form.page("programmes/sessions/plan.html", cohort=cohort, closed=closed)
    key, actor, now = form.key.data, current_actor(), request_time()
    session = service.plan_session(cohort, form.words(), key=key, actor=actor, now=now)
    if session.starts_at <= now:
        flash(_("The session is written down. Say who came."), "good")
        return redirect(url_for(".attendance", id=session.id))
    if queries.companies_then(session):
        flash(_("The session is planned, and the companies are told."), "good")
        warn_of_unreached_companies(session)
    else:
        flash(_("The session is planned. Companies that join find it on their page."), "good")
    return redirect_to_session(session)


@bp.get("/cohorts/<uuid:id>/sessions")
@sees(on=cohort_queries.cohort)
def cohort_sessions(cohort: Cohort) -> ResponseReturnValue:
    """List when a cohort meets and has met."""
    sessions = queries.visible_sessions(cohort, actor=current_actor())
    return render_template("programmes/sessions/list.html", cohort=cohort, sessions=sessions)


@bp.get("/sessions/<uuid:id>")
@sees(on=queries.cohort_session)
def cohort_session(session: CohortSession) -> ResponseReturnValue:
    """Show when and where a cohort meets; to staff also who came."""
    runs = policy.manages_programme(current_actor(), session)
    return render_template(
        "programmes/sessions/session.html",
        session=session,
        entry=calendar_entry(session),
        runs=runs,
        companies=queries.companies_then(session) if runs and session.attendance_at else (),
    )


@bp.get("/sessions/<uuid:id>/calendar.ics")
@sees(on=queries.cohort_session)
def cohort_session_calendar(session: CohortSession) -> ResponseReturnValue:
    """Give a session as a file for a calendar."""
    entry = calendar_entry(session)
    content = calendar.write_calendar([entry], name=session.title, feed=False)
    response = Response(content, content_type="text/calendar; charset=utf-8")
    response.headers.set("Content-Disposition", "attachment", filename="session.ics")
    response.last_modified = entry.changed_at
    return response


@bp.route("/manage/sessions/<uuid:id>/edit", methods=["GET", "POST"])
@allows(policy.manages_programme, on=queries.cohort_session, form=EditSessionForm)
def edit_cohort_session(session: CohortSession, form: EditSessionForm) -> ResponseReturnValue:
    """Change a session that is to come."""
    if not form.accepted:
        closed = service.why_not_editable(session, now=request_time())
        return form.page("programmes/sessions/edit.html", session=session, closed=closed)
    arguments = {
        "version": form.edited_version.data,
        "actor": current_actor(),
        "now": request_time(),
    }
    service.edit_session(session, form.words(), **arguments)
    flash(_("Saved."), "good")
    warn_of_unreached_companies(session)
    return redirect_to_session(session)


@bp.post("/manage/sessions/<uuid:id>/cancel")
@allows(policy.manages_programme, on=queries.cohort_session)
def cancel_cohort_session(session: CohortSession) -> ResponseReturnValue:
    """Cancel a session that is to come, or say that one did not take place."""
    now = request_time()
    service.cancel_session(session, actor=current_actor(), now=now)
    notified = session.starts_at > now and session.cohort.held
    flash(
        _("The session is cancelled, and the companies are told.")
        if notified
        else _("This session is cancelled.")
    )
    warn_of_unreached_companies(session)
    return redirect_to_session(session)


@bp.route("/manage/sessions/<uuid:id>/attendance", methods=["GET", "POST"])
@allows(policy.manages_programme, on=queries.cohort_session, form=AttendanceForm)
def attendance(session: CohortSession, form: AttendanceForm) -> ResponseReturnValue:
    """Say which companies came to a session."""
    if not form.accepted:
        return form.page("programmes/sessions/attendance.html", session=session)
    arguments = {
        "version": form.edited_version.data,
        "actor": current_actor(),
        "now": request_time(),
    }
    service.save_attendance(session, form.attendee_ids(), **arguments)
    flash(_("Saved."), "good")
    return redirect(url_for(".cohort", id=session.cohort_id))
