"""Pages of minutes: written item by item, sent, read, approved, corrected."""

from collections.abc import Mapping, Sequence
from datetime import datetime

from flask import Response, flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.governance.blueprint import bp
from portal.governance.meetings import policy, rules
from portal.governance.meetings.documents import write_minutes as write_document
from portal.governance.meetings.forms.minutes import CorrectionForm, MinutesForm, ResolutionForm
from portal.governance.meetings.panels import of_meeting
from portal.governance.meetings.queries import (
    approval,
    meetings as meeting_queries,
    minutes as queries,
    resolutions as resolution_queries,
)
from portal.governance.meetings.queries.members import day_of
from portal.governance.meetings.service import minutes as service, resolutions as resolution_service
from portal.governance.meetings.service.items import why_dropped
from portal.governance.meetings.views.items import to_meeting
from portal.governance.meetings.views.meetings import redirect_to_meeting
from portal.governance.meetings.workflow import MEETING
from portal.models import (
    Actor,
    AgendaItem,
    BodyMeeting,
    BodyMeetingState,
    MeetingAttendance,
    MemberAttendance,
    Resolution,
)
from portal.web.access import allows, current_actor, request_time, sees
from portal.web.flashes import flash_people_notified


@bp.route("/boards/items/<uuid:id>/minutes", methods=["GET", "POST"])
@allows(policy.prepares_item, on=meeting_queries.item, form=MinutesForm)
def write_minutes(item: AgendaItem, form: MinutesForm) -> ResponseReturnValue:
    """Write what the minutes say of an item."""
    if not form.accepted:
        corrections = approval.corrections_to_make(item.meeting, actor=current_actor())
        closed = service.why_not_writable(item.meeting)
        page = "governance/meetings/write_minutes.html"
        return form.page(page, item=item, corrections=corrections, closed=closed)
    text, version, actor = form.minutes_text.data or "", form.edited_version.data, current_actor()
    service.write_item_minutes(item, text, version=version, actor=actor, now=request_time())
    flash(_("Saved."), "good")
    return redirect(to_meeting(item))


@bp.route("/boards/items/<uuid:id>/resolve", methods=["GET", "POST"])
@allows(policy.prepares_item, on=meeting_queries.item, form=ResolutionForm)
def resolve(item: AgendaItem, form: ResolutionForm) -> ResponseReturnValue:
    """Write down what was resolved about an item."""
    if not form.accepted:
        closed = service.why_not_writable(item.meeting) or why_dropped(item)
        page = "governance/meetings/resolve.html"
        return form.page(page, item=item, quorum=form.there.quorum, closed=closed)
    resolution = resolution_service.resolve_item(
        item,
        form.words(),
        key=form.key.data,
        replaces=form.replaces,
        seen_numbers=form.resolved.data,
        votes=form.votes(),
        actor=current_actor(),
        now=request_time(),
    )
    flash_resolved(resolution)
    return redirect(to_meeting(item))


def flash_resolved(resolution: Resolution) -> None:
    """Say the number of a new resolution, and what stays replaced although nothing was adopted."""
    flash(_("This is resolution %(number)s.", number=resolution.number), "good")
    if earlier := resolution_queries.left_without_successor(resolution):
        flash(_("%(number)s does not come back by itself. If it is to hold, it has to be resolved"
                " anew.", number=earlier.number), "wait")  # fmt: skip


@bp.post("/boards/meetings/<uuid:id>/minutes/send")
@allows(policy.prepares_business, on=meeting_queries.meeting)
def send_minutes(meeting: BodyMeeting) -> ResponseReturnValue:
    """Send the minutes to those who were there."""
    now = request_time()
    service.send_minutes(meeting, seen=request.form.get("seen"), actor=current_actor(), now=now)
    if not service.is_deserted(meeting, now=now):
        flash(_("The minutes are sent. Those who were there approve them."), "good")
    else:
        flash(_("The minutes are kept. Nobody who was there with a vote sits here any more: you can"
                " close the approval after a week."), "wait")  # fmt: skip
    return redirect(url_for("governance.minutes", id=meeting.id))


@bp.get("/boards/meetings/<uuid:id>/minutes")
@sees(on=meeting_queries.meeting)
def minutes(meeting: BodyMeeting) -> ResponseReturnValue:
    """Show the minutes of a meeting as they were sent last."""
    actor, now = current_actor(), request_time()
    read = queries.readable_minutes(meeting, most=queries.MOST_NAMED, actor=actor)
    there, minuted = read.attendances, meeting.state is BodyMeetingState.MINUTED
    members = approval.members_on_minutes(meeting, actor=actor, now=now)
    waiting = service.pending_approvers(meeting, there, now=now) if minuted else ()
    came = [row for row in there if row.seat.person_id == actor.id and row.was_there]
    may_approve = any(map(rules.can_still_approve, came)) or members.approves
    answers = minuted and (bool(came) or policy.sits_in_body(actor, meeting))
    waits = bool(waiting or members.waiting)
    return render_template(
        "governance/meetings/minutes.html", meeting=meeting, read=read, members=members,
        waiting=[row.seat.person for row in waiting],
        corrections=corrections(there, members.disputing, read, actor=actor),
        approves=may_approve and answers,
        corrects=(may_approve or bool(came)) and answers,
        moves={name for name in ("reopen", "settle") if MEETING.offers(name, meeting, actor=actor)},
        settled=minuted and is_undisputed(read, members, waits=waits, now=now),
        panels=of_meeting(meeting, actor=actor, now=now),
    )  # fmt: skip


def is_undisputed(
    read: queries.ReadableMinutes,
    members: approval.MembersOnMinutes,
    *,
    waits: bool,
    now: datetime,
) -> bool:
    """Tell whether the time to read the minutes is over, and nobody asks for a correction."""
    if members.disputing or any(row.correction for row in read.attendances):
        return False
    approved = members.has_approval or any(
        row.approved_number is not None for row in read.attendances
    )
    return service.is_reading_over(read.minutes, is_complete=approved and not waits, now=now)


def corrections(
    there: Sequence[MeetingAttendance],
    members: Sequence[MemberAttendance],
    read: queries.ReadableMinutes,
    *,
    actor: Actor,
) -> Mapping[str, Sequence[str]]:
    """Return what is to be corrected, and who asks: one’s own, and all for those who prepare.

    It may be about any item, so who stepped out of one does not read what others wrote, not even
    for their own organisation.
    """
    whole = not any(item.hidden for item in read.items)
    reads = whole and policy.prepares_business(actor, read.minutes.meeting)
    corrections = [
        (row.correction, row.seat.person.name)
        for row in there
        if row.correction and (reads or row.seat.person_id == actor.id)
    ]
    corrections += [
        (each.correction, each.organisation.display_name)
        for each in members
        if reads or (whole and actor.represents(each.organisation_id))
    ]
    return approval.by_text(corrections)


@bp.get("/boards/meetings/<uuid:id>/minutes.pdf")
@sees(on=meeting_queries.meeting)
def minutes_document(meeting: BodyMeeting) -> ResponseReturnValue:
    """Give the minutes as a document, without what its reader stepped out of."""
    actor = current_actor()
    read = queries.readable_minutes(meeting, actor=actor)
    response = Response(write_document(meeting, read, actor=actor), content_type="application/pdf")
    name = f"minutes-{day_of(meeting)}.pdf"
    response.headers.set("Content-Disposition", "attachment", filename=name)
    return response


@bp.post("/boards/meetings/<uuid:id>/minutes/approve")
@allows(policy.approves_minutes, on=meeting_queries.meeting)
def approve_minutes(meeting: BodyMeeting) -> ResponseReturnValue:
    """Approve the minutes as somebody who was there."""
    read_number = request.form.get("number", type=int)
    service.approve_minutes(
        meeting, read_number=read_number, actor=current_actor(), now=request_time()
    )
    flash(_("Thank you. You have approved the minutes."), "good")
    if not policy.sits_in_body(current_actor(), meeting):
        return redirect(url_for("site.desk"))  # approved minutes are for those who sit there
    return redirect(url_for("governance.minutes", id=meeting.id))


@bp.route("/boards/meetings/<uuid:id>/minutes/correction", methods=["GET", "POST"])
@allows(policy.approves_minutes, on=meeting_queries.meeting, form=CorrectionForm)
def ask_correction(meeting: BodyMeeting, form: CorrectionForm) -> ResponseReturnValue:
    """Ask for a correction as somebody who was there."""
    if not form.accepted:
        closed = service.why_not_answerable(meeting)
        return form.page("governance/meetings/correction.html", meeting=meeting, closed=closed)
    text, actor = form.correction.data or "", current_actor()
    service.ask_correction(meeting, text, actor=actor, now=request_time())
    leaders = meeting_queries.people_who_lead(meeting, now=request_time())
    others = [each.email for each in leaders if each.id != actor.id]
    flash_people_notified(others, _("Those who lead the body are told.") if others else _("Saved."))
    return redirect(url_for("governance.minutes", id=meeting.id))


@bp.post("/boards/meetings/<uuid:id>/minutes/settle", endpoint="settle_minutes")
@allows(policy.prepares_business, on=meeting_queries.meeting)
def finalise_minutes(meeting: BodyMeeting) -> ResponseReturnValue:
    """Approve the minutes by default, after the time for objections."""
    service.close_approval(meeting, actor=current_actor(), now=request_time())
    flash(_("The minutes are approved."), "good")
    return redirect(url_for("governance.minutes", id=meeting.id))


@bp.post("/boards/meetings/<uuid:id>/minutes/reopen")
@allows(policy.prepares_business, on=meeting_queries.meeting)
def reopen_minutes(meeting: BodyMeeting) -> ResponseReturnValue:
    """Open the minutes to be corrected."""
    service.reopen_minutes(meeting, actor=current_actor(), now=request_time())
    flash(_("Correct the minutes, and send them again. Until then the last ones count."))
    return redirect_to_meeting(meeting)
