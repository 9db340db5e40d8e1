"""Pages of hours with mentors: opened, booked, moved, cancelled, and what became of them."""

from textwrap import shorten

from flask import Response, flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _, ngettext

from portal.models import Mentor, MentorSession, SessionSide, SessionState, SessionWord
from portal.platform import calendar, language, mail
from portal.programmes import policy
from portal.programmes.calendars import session_entry
from portal.programmes.forms.mentor_sessions import (
    BookForm,
    CancelSessionForm,
    DisputeForm,
    MoveSessionForm,
    OpenHoursForm,
    PlanAgreedForm,
    ReportForm,
)
from portal.programmes.queries import mentor_sessions as queries
from portal.programmes.queries.mentorings import minutes_spent, own_mentorings
from portal.programmes.queries.mentors import mentor as find_mentor
from portal.programmes.rules import mentor_sessions as rules
from portal.programmes.rules.mentor_sessions import not_reported_by_both
from portal.programmes.service import mentor_reports, mentor_sessions as service
from portal.programmes.views.flashes import flash_notified_of_session
from portal.programmes.views.mentors import bp
from portal.programmes.workflow import MENTOR_SESSION
from portal.web.access import allows, current_actor, request_time, sees


@bp.route("/<uuid:id>/hours", methods=["GET", "POST"])
@allows(policy.manages_hours, on=find_mentor, form=OpenHoursForm)
def open_hours(mentor: Mentor, form: OpenHoursForm) -> ResponseReturnValue:
    """Open office hours: several times at once."""
    if not form.accepted:
        closed = rules.no_mentor(mentor)
        return form.page("programmes/mentors/open_hours.html", mentor=mentor, closed=closed)
    actor, place = current_actor(), form.place.data or ""
    opened, left_out = service.open_hours(
        mentor, form.hours(), place=place, actor=actor, now=request_time()
    )
    count_text = ngettext("%(num)s time is open.", "%(num)s times are open.", len(opened))
    first = _("The first is on %(when)s.", when=language.deadline(opened[0]))
    flash(f"{count_text} {first}", "good")
    if left_out:
        flash(_("Left out for other times or an absence: %(number)s.", number=left_out))
    own = policy.is_mentor(actor, mentor)
    return redirect(url_for(".week") if own else url_for(".mentor", id=mentor.id))


@bp.get("/sessions/<uuid:id>")
@sees(on=queries.session)
def session(session: MentorSession) -> ResponseReturnValue:
    """Show an hour with a mentor: when, what about, what became of it, what can be done."""
    actor, now = current_actor(), request_time()
    begun, is_mentor = session.starts_at <= now, policy.is_session_mentor(actor, session)
    moves = MENTOR_SESSION.open_to(session, actor=actor)
    agreed = rules.agreed_points(session.agreed)
    plans = agreed and rules.can_be_planned(session) and policy.arranges_session(actor, session)
    plans = plans and not mentor_reports.is_former_mentor(session, actor=actor)
    return render_template(
        "programmes/mentors/session.html",
        session=session,
        moves={move.name for move in moves if not move.unless(session, now=now)},
        begun=begun,
        is_mentor=is_mentor,
        is_company=policy.is_of_booking_company(actor, session),
        hosts=policy.hosts_session(actor, session),
        settles=policy.resolves_dispute(actor, session),
        bookable=not begun and not is_mentor and policy.books_session(actor, session),
        reads_staff_notes=policy.reads_staff_notes(actor, session),
        agreed=agreed,
        plan_form=PlanAgreedForm.about(session) if plans else None,
    )


def redirect_to_session(session: MentorSession) -> ResponseReturnValue:
    """Go back to the page of an hour."""
    return redirect(url_for(".session", id=session.id))


@bp.get("/sessions/<uuid:id>/calendar.ics")
@allows(policy.arranges_session, on=queries.session)
def session_calendar(session: MentorSession) -> Response:
    """Give the entry of an hour, to be saved in a calendar."""
    content = calendar.write_calendar(
        [session_entry(session, base=mail.link(""))], name="", feed=False
    )
    response = Response(content, content_type="text/calendar; charset=utf-8")
    response.headers.set("Content-Disposition", "attachment", filename="mentor.ics")
    return response


@bp.route("/sessions/<uuid:id>/book", methods=["GET", "POST"])
@allows(policy.books_session, on=queries.session_to_book, form=BookForm)
def book(session: MentorSession, form: BookForm) -> ResponseReturnValue:
    """Book a time for a company."""
    if not form.accepted:
        if session.state is not SessionState.FREE:
            return offer_others(session, form)
        own = [each for each in own_mentorings(current_actor())
               if each.mentor_id == session.mentor_id]  # fmt: skip
        form.propose(own)
        page, spent = "programmes/mentors/book.html", minutes_spent(own)
        day = service.local_day(session.starts_at)
        ending = {each.cohort for each in form.places if each.cohort.ends_on < day}
        return form.page(page, session=session, own=own, spent=spent, ending=ending)
    actor, topic = current_actor(), form.topic.data or ""
    service.book_session(session, form.chosen_id, topic=topic, actor=actor, now=request_time())
    flash_notified_of_session(
        session, _("Booked. You get an e-mail with an entry for your calendar.")
    )
    return redirect_to_session(session)


def offer_others(session: MentorSession, form: BookForm) -> ResponseReturnValue:
    """Show the hours still free in place of one that is gone, with the topic as it was typed."""
    status = 422 if form.errors else 200
    form.topic.errors = ()  # nothing is wrong with what was typed
    free = queries.free_sessions(session.mentor, now=request_time())
    page = render_template("programmes/mentors/taken.html", session=session, form=form, free=free)
    return page, status


@bp.route("/sessions/<uuid:id>/move", methods=["GET", "POST"])
@allows(policy.hosts_session, on=queries.session, form=MoveSessionForm)
def move(session: MentorSession, form: MoveSessionForm) -> ResponseReturnValue:
    """Move a time that is booked."""
    if not form.accepted:
        closed = service.why_not_movable(session, now=request_time())
        return form.page("programmes/mentors/move.html", session=session, closed=closed)
    arguments = {
        "version": form.edited_version.data,
        "actor": current_actor(),
        "now": request_time(),
    }
    if service.move_session(session, form.appointment(), **arguments):
        flash_notified_of_session(
            session, _("Moved. Both sides get an e-mail, and calendars follow.")
        )
    return redirect_to_session(session)


@bp.route("/sessions/<uuid:id>/cancel", methods=["GET", "POST"])
@allows(policy.arranges_session, on=queries.session, form=CancelSessionForm)
def cancel(session: MentorSession, form: CancelSessionForm) -> ResponseReturnValue:
    """Cancel a time that is booked."""
    if not form.accepted:
        closed = service.why_not_cancelled(session, actor=current_actor(), now=request_time())
        return form.page("programmes/mentors/cancel.html", session=session, closed=closed)
    actor, reason, reopen = current_actor(), form.reason.data or "", form.reopens(session)
    service.cancel_session(session, reason=reason, reopen=reopen, actor=actor, now=request_time())
    if session.starts_at > request_time():
        flash_notified_of_session(session, _("Cancelled. The other side is told."))
    else:
        flash(_("Cancelled. Nobody gets an e-mail."))
    return redirect_to_session(session)


@bp.post("/sessions/<uuid:id>/remove")
@allows(policy.hosts_session, on=queries.session)
def remove(session: MentorSession) -> ResponseReturnValue:
    """Take back a time that nobody has booked."""
    service.remove_office_hour(session, actor=current_actor(), now=request_time())
    flash(_("The time is taken back."), "good")
    own = policy.is_session_mentor(current_actor(), session)
    return redirect(url_for(".week") if own else url_for(".mentor", id=session.mentor_id))


@bp.post("/<uuid:id>/hours/remove")
@allows(policy.manages_hours, on=find_mentor)
def remove_free(mentor: Mentor) -> ResponseReturnValue:
    """Take back all times that nobody has booked."""
    service.remove_free(mentor, actor=current_actor(), now=request_time())
    flash(_("All free times are taken back."), "good")
    own = policy.is_mentor(current_actor(), mentor)
    return redirect(url_for(".week") if own else url_for(".mentor", id=mentor.id))


@bp.route("/sessions/<uuid:id>/report", methods=["GET", "POST"])
@allows(policy.is_session_mentor, on=queries.session, form=ReportForm)
def report(session: MentorSession, form: ReportForm) -> ResponseReturnValue:
    """Say as a mentor whether one met, and write down what was said and agreed."""
    if not form.accepted:
        too_early = rules.NOT_YET if session.starts_at > request_time() else None
        closed = MENTOR_SESSION.why_closed("hold", session, actor=current_actor()) or too_early
        return form.page("programmes/mentors/report.html", session=session, closed=closed)
    actor, now = current_actor(), request_time()
    if "outcome" in form:
        mentor_reports.report_session(
            session, form.absent(), form.session_notes(), actor=actor, now=now
        )
    else:
        mentor_reports.change_notes(session, form.session_notes(), actor=actor, now=now)
    flash_saved(session, form)
    return redirect_to_session(session)


def flash_saved(session: MentorSession, form: ReportForm) -> None:
    """Say that a mentor's report is saved, and what of it came too late."""
    flash(_("Saved."), "good")
    if late := mentor_reports.points_left_out(session, form.session_notes().agreed):
        points = shorten("; ".join(late), 600, placeholder=" …")
        flash(_("Milestones were made meanwhile, so this is not saved: %(points)s", points=points),
              "warning")  # fmt: skip
    if form.answers_too_late:
        flash(_("Your answer on whether you met is not saved: that was settled meanwhile. Write to"
                " the programme team if it is wrong."), "warning")  # fmt: skip


@bp.post("/sessions/<uuid:id>/<any(held, mentor, company):outcome>")
@allows(policy.is_of_booking_company, on=queries.session_with_outcome)
def confirm(subject: queries.SessionOutcome) -> ResponseReturnValue:
    """Say as a company whether one met, or who did not come."""
    absent = None if subject.outcome == "held" else SessionSide.of(subject.outcome)
    seen, actor = request.form.get("minutes", type=int), current_actor()
    mentor_reports.report_session(
        subject.session, absent, seen_minutes=seen, actor=actor, now=request_time()
    )
    flash(_("Thank you. That is written down."), "good")
    return redirect_to_session(subject.session)


@bp.route("/sessions/<uuid:id>/settle", methods=["GET", "POST"])
@allows(policy.resolves_dispute, on=queries.session, form=DisputeForm)
def settle(session: MentorSession, form: DisputeForm) -> ResponseReturnValue:
    """Say what counts where the sides differ, stay silent, or are both wrong."""
    if not form.accepted:
        closed = not_reported_by_both(session, now=request_time())
        return form.page("programmes/mentors/settle.html", session=session, closed=closed)
    counts, reason = SessionWord.of(form.counts.data), form.reason.data or ""
    version, actor, now = form.edited_version.data, current_actor(), request_time()
    mentor_reports.resolve_dispute(
        session, counts, reason=reason, minutes=form.minutes.data, version=version,
        seen=form.seen.data, actor=actor, now=now,
    )  # fmt: skip
    flash_notified_of_session(session, _("Saved. Both sides are told."))
    return redirect_to_session(session)


@bp.route("/sessions/<uuid:id>/milestones", methods=["GET", "POST"])
@allows(policy.arranges_session, on=queries.session, form=PlanAgreedForm)
def plan_agreed(session: MentorSession, form: PlanAgreedForm) -> ResponseReturnValue:
    """Make milestones of what was agreed."""
    if not form.accepted:
        points = rules.agreed_points(session.agreed)
        closed = mentor_reports.why_planned(session)
        return form.page(
            "programmes/mentors/plan_agreed.html", session=session, agreed=points, closed=closed
        )
    seen, actor, now = form.seen.data, current_actor(), request_time()
    number = mentor_reports.plan_agreed(session, form.due_on.data, seen=seen, actor=actor, now=now)
    flash(
        ngettext("%(num)s milestone is planned.", "%(num)s milestones are planned.", number), "good"
    )
    return redirect_to_session(session)
