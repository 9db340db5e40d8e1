"""Pages of meetings: a body's list, one to prepare from, and those to plan and call it."""

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _, lazy_gettext

from portal.governance.blueprint import bp
from portal.governance.bodies.rules import why_gone
from portal.governance.meetings import policy, rules
from portal.governance.meetings.forms.meetings import (
    CallForm,
    CancelForm,
    EditMeetingForm,
    EnterCallForm,
    EnterMeetingForm,
    PlanMeetingForm,
)
from portal.governance.meetings.panels import of_unminuted_meeting
from portal.governance.meetings.queries import (
    approval,
    meetings as queries,
    members as member_queries,
    written_procedures as written_queries,
)
from portal.governance.meetings.service import meetings as service
from portal.governance.meetings.views.flashes import warn_of_unreached_invitees
from portal.governance.meetings.workflow import MEETING
from portal.models import Body, BodyMeeting
from portal.web.access import allows, current_actor, request_time, sees

ENTERED = lazy_gettext("The meeting is entered. Say who came, then write the minutes.")


def redirect_to_meeting(meeting: BodyMeeting) -> ResponseReturnValue:
    """Go back to the page of a meeting."""
    return redirect(url_for("governance.meeting", id=meeting.id))


@bp.get("/boards/<slug>/meetings")
@allows(policy.reads_meetings, on=queries.body)
def meetings(body: Body) -> ResponseReturnValue:
    """List the meetings of a body, and what it resolves in writing."""
    actor = current_actor()
    most = written_queries.ALL if request.args.get("written") == "all" else written_queries.MOST
    written = written_queries.procedures(body, actor=actor, most=most + 1)
    return render_template(
        "governance/meetings/list.html",
        body=body,
        meetings=queries.meetings(body, request.args.get("mark"), actor=actor),
        written=written[:most],
        more_written=len(written) > most,
        plans=policy.plans_meetings(actor, body),
    )


@bp.route("/boards/<slug>/meetings/new", methods=["GET", "POST"])
@allows(policy.plans_meetings, on=queries.body, form=PlanMeetingForm)
def plan_meeting(body: Body, form: PlanMeetingForm) -> ResponseReturnValue:
    """Plan a meeting. Nobody is written to before it is called."""
    if not form.accepted:
        return form.page("governance/meetings/plan.html", body=body, closed=why_gone(body))
    key, actor, now = form.key.data, current_actor(), request_time()
    meeting = service.plan_meeting(body, form.facts(), key=key, actor=actor, now=now)
    flash(_("The meeting is planned. Put items on the agenda, and call it."), "good")
    return redirect_to_meeting(meeting)


@bp.route("/boards/<slug>/meetings/held", methods=["GET", "POST"])
@allows(policy.plans_meetings, on=queries.body, form=EnterMeetingForm)
def enter_meeting(body: Body, form: EnterMeetingForm) -> ResponseReturnValue:
    """Enter a meeting that was held without a call from here."""
    if not form.accepted:
        return form.page("governance/meetings/enter.html", body=body)
    call_note, key, now = form.called.data or "", form.key.data, request_time()
    meeting = service.enter_past_meeting(
        body, form.facts(), call_note=call_note, key=key, actor=current_actor(), now=now
    )
    flash(ENTERED, "good")
    return redirect_to_meeting(meeting)


@bp.route("/boards/meetings/<uuid:id>/held", methods=["GET", "POST"])
@allows(policy.prepares_business, on=queries.meeting, form=EnterCallForm)
def enter_call(meeting: BodyMeeting, form: EnterCallForm) -> ResponseReturnValue:
    """Say that a meeting which was planned here was called elsewhere, and held."""
    if not form.accepted:
        closed = MEETING.why_closed("enter_call", meeting, actor=current_actor())
        return form.page("governance/meetings/enter_call.html", meeting=meeting, closed=closed)
    service.enter_call(meeting, form.called.data or "", actor=current_actor(), now=request_time())
    flash(ENTERED, "good")
    return redirect_to_meeting(meeting)


@bp.get("/boards/meetings/<uuid:id>")
@sees(on=queries.meeting)
def meeting(meeting: BodyMeeting) -> ResponseReturnValue:
    """Show all that one needs to prepare for a meeting, and to lead it."""
    actor, now = current_actor(), request_time()
    return render_template(
        "governance/meetings/meeting.html",
        meeting=meeting,
        agenda=queries.agenda(meeting, actor=actor),
        owed=queries.open_follow_ups(meeting, actor=actor),
        most_owed=queries.MOST_OWED,
        corrections=approval.corrections_to_make(meeting, actor=actor),
        prepares=policy.prepares_business(actor, meeting),
        attends=policy.sits_in_body(actor, meeting),
        reads_meetings=policy.reads_meetings(actor, meeting.body),
        moves={name for name in ("hold", "cancel") if MEETING.offers(name, meeting, actor=actor)},
        begun=meeting.starts_at <= now, missed=rules.is_missed(meeting, now=now),
        joins=rules.is_joined_now(meeting, now=now),
        panels=of_unminuted_meeting(meeting, actor=actor, now=now),
        **member_queries.attendance_summary(meeting, actor=actor, now=now),
    )  # fmt: skip


@bp.route("/boards/meetings/<uuid:id>/edit", methods=["GET", "POST"])
@allows(policy.prepares_business, on=queries.meeting, form=EditMeetingForm)
def edit_meeting(meeting: BodyMeeting, form: EditMeetingForm) -> ResponseReturnValue:
    """Change when and where a meeting is."""
    if not form.accepted:
        closed = service.why_not_editable(meeting, now=request_time())
        panels = of_unminuted_meeting(meeting, actor=current_actor(), now=request_time())
        page = "governance/meetings/edit.html"
        return form.page(page, meeting=meeting, panels=panels, closed=closed)
    version, actor, now = form.edited_version.data, current_actor(), request_time()
    service.edit_meeting(
        meeting, form.facts(), version=version, **form.words(), actor=actor, now=now
    )
    flash(_("Saved."), "good")
    warn_of_unreached_invitees(meeting)
    return redirect_to_meeting(meeting)


@bp.route("/boards/meetings/<uuid:id>/call", methods=["GET", "POST"])
@allows(policy.prepares_business, on=queries.meeting, form=CallForm)
def call_meeting(meeting: BodyMeeting, form: CallForm) -> ResponseReturnValue:
    """Call a meeting, at short notice only with a reason."""
    now = request_time()
    if not form.accepted:
        late = rules.is_late(meeting, now=now)
        whom = member_queries.whom_to_call(meeting, now=now)
        closed = MEETING.why_closed("call", meeting, actor=current_actor())
        page = "governance/meetings/call.html"
        return form.page(page, meeting=meeting, late=late, closed=closed, **whom)
    service.call_meeting(meeting, reason=form.reason.data or "", actor=current_actor(), now=now)
    if any(member_queries.whom_to_call(meeting, now=now).values()):
        flash(_("The meeting is called. Everybody gets an e-mail with the agenda."), "good")
    else:
        flash(_("The meeting is called, but there is nobody to write to yet."), "warning")
    warn_of_unreached_invitees(meeting)
    return redirect_to_meeting(meeting)


@bp.route("/boards/meetings/<uuid:id>/cancel", methods=["GET", "POST"])
@allows(policy.prepares_business, on=queries.meeting, form=CancelForm)
def cancel_meeting(meeting: BodyMeeting, form: CancelForm) -> ResponseReturnValue:
    """Cancel a meeting, or say that it did not take place."""
    now = request_time()
    missed = rules.is_missed(meeting, now=now)
    if not form.accepted:
        closed = MEETING.why_closed("cancel", meeting, actor=current_actor())
        page = "governance/meetings/cancel.html"
        panels = of_unminuted_meeting(meeting, actor=current_actor(), now=now)
        return form.page(page, meeting=meeting, missed=missed, panels=panels, closed=closed)
    service.cancel_meeting(meeting, reason=form.reason.data or "", actor=current_actor(), now=now)
    if missed:
        flash(_("That is written down. Whoever the portal called is told why."))
    else:
        flash(_("The meeting is cancelled. Everybody who was called is told."))
    warn_of_unreached_invitees(meeting)
    return redirect_to_meeting(meeting)
