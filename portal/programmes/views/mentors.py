"""Pages of mentors: the pool, each of them, and the week of one."""

from typing import Any

from flask import Blueprint, flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.models import Mentor
from portal.programmes import policy
from portal.programmes.forms.mentors import (
    AcceptMentorForm,
    AwayForm,
    EditProfileForm,
    InviteMentorForm,
)
from portal.programmes.queries import (
    mentor_sessions as session_queries,
    mentorings as mentoring_queries,
    mentors as queries,
)
from portal.programmes.queries.desk import own_participations
from portal.programmes.queries.mentor_people import not_notified_of_absence, not_notified_of_return
from portal.programmes.rules.mentor_sessions import no_mentor
from portal.programmes.service import mentors as service
from portal.programmes.views.flashes import warn_of_companies_without_reader
from portal.web.access import allows, current_actor, request_time, sees, signed_in
from portal.web.flashes import flash_people_notified

bp = Blueprint("mentors", __name__, url_prefix="/mentors")


@bp.get("/")
@signed_in
def index() -> ResponseReturnValue:
    """Show the mentors: to companies when they are free, to staff how busy they are."""
    actor = current_actor()
    runs = policy.runs_programmes(actor)
    more = pool_context() if runs else company_context()
    own = {each.mentor_id for each in more.get("own", ())}
    return render_template(
        "programmes/mentors/index.html",
        mentors=sorted(queries.mentors(actor=actor), key=lambda each: each.id not in own),
        runs=runs,
        takes_part=not runs and bool(own_participations(actor)),
        **more,
    )


def company_context() -> dict[str, Any]:
    """Return when mentors are free, and which of them follow one's own companies."""
    own = mentoring_queries.own_mentorings(current_actor())
    spent = mentoring_queries.minutes_spent(own)
    return {"next_free": session_queries.next_free(now=request_time()), "own": own, "spent": spent}


def pool_context() -> dict[str, Any]:
    """Return how busy the pool is, and what is missing in it."""
    return {
        "loads": queries.loads(now=request_time()),
        "services": queries.services_not_covered(),
        "trades": queries.trades_not_covered(),
        "alone": queries.companies_without_mentor(),
        "most_alone": queries.MOST_ALONE,
    }


@bp.route("/invite", methods=["GET", "POST"])
@signed_in(may=policy.runs_programmes, form=InviteMentorForm)
def invite(form: InviteMentorForm) -> ResponseReturnValue:
    """Ask somebody to be a mentor."""
    if not form.accepted:
        return form.page("programmes/mentors/invite.html")
    service.invite_mentor(
        form.invitee(), key=form.key.data, actor=current_actor(), now=request_time()
    )
    flash_people_notified(
        [form.invitee().email], _("Asked. They answer with a link in the letter.")
    )
    return redirect(url_for(".index"))


@bp.get("/week")
@sees(on=queries.own_mentor)
def week(mentor: Mentor) -> ResponseReturnValue:
    """Show a mentor who comes when, what was agreed last time, and what waits for them."""
    if mentor.accepted_at is None:
        return redirect(url_for(".accept", id=mentor.id))
    if not current_actor().verified:
        return redirect(url_for("members.confirm_address", next=request.path))
    now = request_time()
    coming = session_queries.coming_sessions(mentor, now=now)
    companies = mentoring_queries.mentorings_of_mentor(mentor)
    return render_template(
        "programmes/mentors/week.html",
        mentor=mentor,
        waiting=session_queries.sessions_to_report(mentor, now=now),
        booked=session_queries.booked_with_mentor(mentor, now=now),
        free=[session for session in coming if not session.participation],
        agreed=session_queries.last_agreed(mentor, now=now),
        companies=companies,
        spent=mentoring_queries.minutes_spent(companies),
        earlier=mentoring_queries.earlier_mentorings(mentor),
        reported=session_queries.reported_sessions(mentor),
    )


@bp.get("/<uuid:id>")
@sees(on=queries.mentor)
def mentor(mentor: Mentor) -> ResponseReturnValue:
    """Show what a mentor can help with, and when they can be booked."""
    actor, now = current_actor(), request_time()
    keeps = policy.manages_hours(actor, mentor)
    companies = mentoring_queries.mentorings_of_mentor(mentor) if keeps else []
    return render_template(
        "programmes/mentors/mentor.html",
        mentor=mentor,
        keeps=keeps,
        runs=policy.runs_mentor(actor, mentor),
        free=session_queries.free_sessions(mentor, now=now),
        unsettled=session_queries.unconfirmed_sessions(mentor, now=now) if keeps else (),
        companies=companies,
        spent=mentoring_queries.minutes_spent(companies),
        load=queries.loads(now=now, mentor=mentor)[mentor.id] if keeps else None,
    )


@bp.route("/<uuid:id>/accept", methods=["GET", "POST"])
@allows(policy.is_mentor, on=queries.mentor, form=AcceptMentorForm)
def accept(mentor: Mentor, form: AcceptMentorForm) -> ResponseReturnValue:
    """Say yes, and what one can help with."""
    if not form.accepted:
        closed = service.why_not_invited(mentor)
        return form.page("programmes/mentors/accept.html", mentor=mentor, closed=closed)
    service.accept_invitation(mentor, form.profile(), actor=current_actor(), now=request_time())
    flash(_("Thank you. Open some hours, so that companies can book them."), "good")
    return redirect(url_for(".week"))


@bp.post("/<uuid:id>/decline")
@allows(policy.is_mentor, on=queries.mentor)
def decline(mentor: Mentor) -> ResponseReturnValue:
    """Say no."""
    service.decline_invitation(mentor, actor=current_actor(), now=request_time())
    flash(_("Thank you for telling us. We ask somebody else."))
    return redirect(url_for("site.desk"))


@bp.route("/<uuid:id>/edit", methods=["GET", "POST"])
@allows(policy.manages_hours, on=queries.mentor, form=EditProfileForm)
def edit(mentor: Mentor, form: EditProfileForm) -> ResponseReturnValue:
    """Change what a mentor offers."""
    if not form.accepted:
        return form.page("programmes/mentors/edit.html", mentor=mentor, closed=no_mentor(mentor))
    version, actor = form.edited_version.data, current_actor()
    service.edit_profile(mentor, form.profile(), version=version, actor=actor, now=request_time())
    flash(_("Saved."), "good")
    return redirect(url_for(".mentor", id=mentor.id))


@bp.route("/<uuid:id>/away", methods=["GET", "POST"])
@allows(policy.manages_hours, on=queries.mentor, form=AwayForm)
def away(mentor: Mentor, form: AwayForm) -> ResponseReturnValue:
    """Say when a mentor is away, or that they are back."""
    if not form.accepted:
        return form.page("programmes/mentors/away.html", mentor=mentor, closed=no_mentor(mentor))
    absence, version, now = form.absence(), form.edited_version.data, request_time()
    first, last = absence.first, absence.last
    unreached = (
        not_notified_of_absence(mentor, first, last, now=now)
        if first and last
        else not_notified_of_return(mentor, now=now)
    )
    if service.go_away(mentor, absence, version=version, actor=current_actor(), now=now):
        flash(_("Saved. Companies are told.") if first and not unreached else _("Saved."), "good")
        warn_of_companies_without_reader(unreached)
    else:
        flash(_("The days are as before, so nothing new is sent."), "info")
    return redirect(url_for(".mentor", id=mentor.id))


@bp.post("/<uuid:id>/end")
@allows(policy.runs_mentor, on=queries.mentor)
def end(mentor: Mentor) -> ResponseReturnValue:
    """Let somebody be a mentor no more."""
    unreached = not_notified_of_absence(mentor, now=request_time())
    service.end_mentor_role(mentor, actor=current_actor(), now=request_time())
    all_told = _("%(name)s is no mentor any more. Companies are told.", name=mentor.person.name)
    flash(_("Saved.") if unreached else all_told)
    warn_of_companies_without_reader(unreached)
    return redirect(url_for(".index"))
