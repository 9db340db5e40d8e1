"""Pages on which people say whether they come, who came, and who stepped out of an item."""

from datetime import datetime

from flask import flash, redirect, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.governance.blueprint import bp
from portal.governance.meetings import policy
from portal.governance.meetings.forms.attendance import AttendanceForm
from portal.governance.meetings.forms.meetings import StepOutForm
from portal.governance.meetings.queries import meetings as queries
from portal.governance.meetings.queries.meetings import MeetingAnswer
from portal.governance.meetings.service import attendance as service
from portal.governance.meetings.views.items import to_meeting
from portal.governance.meetings.views.meetings import redirect_to_meeting
from portal.governance.meetings.workflow import MEETING
from portal.models import AgendaItem, BodyMeeting, Presence, Recusal
from portal.web.access import allows, current_actor, request_time


@bp.post("/boards/meetings/<uuid:id>/<any(coming, apologies):answer>")
@allows(policy.answers_meeting, on=queries.meeting_answer)
def answer_meeting(answer: MeetingAnswer) -> ResponseReturnValue:
    """Say whether one comes: one press."""
    shown = request.form.get("starts_at", type=datetime.fromisoformat)
    actor, now = current_actor(), request_time()
    service.answer_call(answer.meeting, answer.presence, starts_at=shown, actor=actor, now=now)
    comes = answer.presence is Presence.COMING
    flash(
        _("Thank you. You are expected.") if comes else _("Thank you. The others see it."), "good"
    )
    return redirect_to_meeting(answer.meeting)


@bp.route("/boards/meetings/<uuid:id>/attendance", methods=["GET", "POST"])
@allows(policy.prepares_business, on=queries.meeting, form=AttendanceForm)
def meeting_attendance(meeting: BodyMeeting, form: AttendanceForm) -> ResponseReturnValue:
    """Say who came."""
    if not form.accepted:
        has_begun = meeting.starts_at <= request_time()
        office = policy.membership_staff(current_actor())
        closed = has_begun and MEETING.why_closed("hold", meeting, actor=current_actor())
        page = "governance/meetings/attendance.html"
        return form.page(page, meeting=meeting, begun=has_begun, office=office, closed=closed)
    actor, now, members = current_actor(), request_time(), form.presence_by_member()
    service.save_attendance(meeting, form.presence_by_seat(), members=members, actor=actor, now=now)
    if (following := form.next_page()) is not None:
        flash(_("Saved."), "good")
        return redirect(url_for(".meeting_attendance", id=meeting.id, **following))
    flash(_("Saved. Write the minutes of each item now."), "good")
    return redirect_to_meeting(meeting)


@bp.route("/boards/items/<uuid:id>/step-out", methods=["GET", "POST"])
@allows(policy.attends_or_prepares_item, on=queries.item, form=StepOutForm)
def step_out(item: AgendaItem, form: StepOutForm) -> ResponseReturnValue:
    """Step out of an item, or note that somebody did."""
    if not form.accepted:
        leads = policy.prepares_item(current_actor(), item)
        out = queries.recusals_of(item) if leads else ()
        closed = service.why_no_recusals(item.meeting)
        return form.page("governance/meetings/step_out.html", item=item, out=out, closed=closed)
    reason, actor, person_id = form.reason.data or "", current_actor(), form.chosen_person_id()
    if address := form.chosen_address():
        person_id = service.find_representative(item.meeting, address, now=request_time())
    service.step_out(item, person_id, reason=reason, actor=actor, now=request_time())
    if person_id == actor.id:
        message = _(
            "You stepped out. If that was a mistake, whoever leads the body can let you back in."
        )
    else:
        message = _("That is written down. The papers and minutes of this item are closed to them.")
    flash(message, "good")
    return redirect(to_meeting(item))


@bp.post("/boards/items/<uuid:id>/people/<uuid:person_id>/back")
@allows(policy.ends_recusal, on=queries.recusal)
def let_back(recusal: Recusal) -> ResponseReturnValue:
    """Let somebody back into an item."""
    item, person_id = recusal.item, recusal.person_id
    service.readmit_to_item(item, person_id, actor=current_actor(), now=request_time())
    flash(_("They see the papers of this item again."))
    return redirect(url_for("governance.step_out", id=item.id))
