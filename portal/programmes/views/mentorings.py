"""Pages of mentors with their companies: chosen by staff, read by both sides."""

from flask import flash, redirect, render_template, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.models import Mentoring, Participation
from portal.programmes import policy
from portal.programmes.forms.mentor_sessions import PlanSessionForm
from portal.programmes.forms.mentors import ChangeTermsForm, MatchForm
from portal.programmes.queries import mentor_sessions as session_queries, mentorings as queries
from portal.programmes.queries.cohorts import participation as find_participation
from portal.programmes.rules.cohorts import not_in_cohort
from portal.programmes.service import mentor_sessions, mentorings
from portal.programmes.views.flashes import flash_both_notified, flash_notified_of_session
from portal.programmes.views.mentors import bp
from portal.web.access import allows, current_actor, request_time, sees


@bp.route("/match/<uuid:id>", methods=["GET", "POST"])
@allows(policy.guides_company, on=find_participation, form=MatchForm)
def match(participation: Participation, form: MatchForm) -> ResponseReturnValue:
    """Propose three mentors for a company, and give it the one that is chosen."""
    if not form.accepted or form.chosen_id is None:
        page, closed = "programmes/mentors/match.html", not_in_cohort(participation)
        return form.page(page, participation=participation, closed=closed)
    actor, now = current_actor(), request_time()
    mentoring = mentorings.begin_mentoring(
        participation, form.chosen_id, form.terms(), actor=actor, now=now
    )
    flash_both_notified(mentoring, _("The mentor and the company are told."))
    return redirect(url_for(".mentoring", id=mentoring.id))


@bp.get("/times/<uuid:id>")
@sees(on=find_participation)
def times(participation: Participation) -> ResponseReturnValue:
    """List the times of a company with all mentors, also those who do not follow it."""
    return render_template(
        "programmes/mentors/times.html",
        participation=participation,
        sessions=session_queries.sessions_with_any_mentor(participation, actor=current_actor()),
    )


@bp.get("/companies/<uuid:id>")
@sees(on=queries.mentoring)
def mentoring(mentoring: Mentoring) -> ResponseReturnValue:
    """Show a mentor and a company: goal, hours, times together and milestones."""
    actor, now = current_actor(), request_time()
    return render_template(
        "programmes/mentors/mentoring.html",
        mentoring=mentoring,
        over=mentor_sessions.last_day_of(mentoring) is not None,
        takes_times=not mentor_sessions.why_not_planned(mentoring, now=now),
        is_mentor=policy.is_mentor(actor, mentoring.mentor),
        runs=policy.runs_mentoring(actor, mentoring),
        sessions=session_queries.sessions_together(mentoring),
        milestones=queries.milestones_for_mentor(mentoring),
        spent=queries.minutes_spent([mentoring])[mentoring.id],
        free=session_queries.free_sessions(mentoring.mentor, now=now),
    )


@bp.route("/companies/<uuid:id>/edit", methods=["GET", "POST"])
@allows(policy.runs_mentoring, on=queries.mentoring, form=ChangeTermsForm)
def change_terms(mentoring: Mentoring, form: ChangeTermsForm) -> ResponseReturnValue:
    """Change the goal or the hours of a mentor and a company."""
    if not form.accepted:
        closed = mentorings.why_not_editable(mentoring)
        return form.page("programmes/mentors/change_terms.html", mentoring=mentoring, closed=closed)
    version, actor = form.edited_version.data, current_actor()
    mentorings.change_mentoring(
        mentoring, form.terms(), version=version, actor=actor, now=request_time()
    )
    flash(_("Saved."), "good")
    return redirect(url_for(".mentoring", id=mentoring.id))


@bp.post("/companies/<uuid:id>/end")
@allows(policy.runs_mentoring, on=queries.mentoring)
def end_mentoring(mentoring: Mentoring) -> ResponseReturnValue:
    """End what goes on between a mentor and a company."""
    mentorings.end_mentoring(mentoring, actor=current_actor(), now=request_time())
    flash_both_notified(mentoring, _("Ended. Both sides are told."))
    return redirect(url_for(".mentoring", id=mentoring.id))


@bp.route("/companies/<uuid:id>/plan", methods=["GET", "POST"])
@allows(policy.plans_hours, on=queries.mentoring, form=PlanSessionForm)
def plan_session(mentoring: Mentoring, form: PlanSessionForm) -> ResponseReturnValue:
    """Plan a time that a mentor and a company agreed on, or write down one that they had."""
    if not form.accepted:
        closed = mentor_sessions.why_not_planned(mentoring, now=request_time())
        return form.page("programmes/mentors/plan_session.html", mentoring=mentoring, closed=closed)
    actor, now = current_actor(), request_time()
    session = mentor_sessions.plan_session(mentoring, form.appointment(), actor=actor, now=now)
    if session.starts_at > now:
        flash_notified_of_session(session, _("The time is planned."))
    else:
        flash(_("The time is planned."), "good")
    return redirect(url_for(".session", id=session.id))
