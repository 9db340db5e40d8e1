"""Audit actions about meetings and resolutions."""

from portal.core.wording import N_
from portal.platform.audit import AuditAction


class MeetingAction(AuditAction):
    """Audit actions of those who prepare meetings, and of those who come."""

    PLANNED = "body_meeting.planned", N_("Meeting planned")
    EDITED = "body_meeting.edited", N_("Meeting changed")
    CALLED = "body_meeting.called", N_("Meeting called")
    CALL_ENTERED = "body_meeting.call_entered", N_("Meeting entered that was called elsewhere")
    CANCELLED = "body_meeting.cancelled", N_("Meeting cancelled")
    ANSWERED = "body_meeting.answered", N_("Said whether they come")
    ATTENDANCE_SAVED = "body_meeting.attendance", N_("Said who came to the meeting")
    ITEM_ADDED = "agenda_item.added", N_("Item put on the agenda")
    ITEM_EDITED = "agenda_item.edited", N_("Item of the agenda changed")
    ITEM_MOVED = "agenda_item.moved", N_("Item of the agenda moved")
    ITEM_REMOVED = "agenda_item.removed", N_("Item taken off the agenda")
    ITEM_DROPPED = "agenda_item.dropped", N_("Item of the agenda dropped")
    PAPER_REMOVED = "agenda_item.paper_removed", N_("Paper taken away")
    STEPPED_OUT = "agenda_item.stepped_out", N_("Stepped out of an item")
    STEPPED_IN = "agenda_item.stepped_in", N_("Let somebody back into an item")
    MINUTES_WRITTEN = "agenda_item.minutes", N_("Minutes of an item written")
    MINUTES_SENT = "meeting_minutes.sent", N_("Minutes sent to be approved")
    MINUTES_APPROVED = "meeting_minutes.approved", N_("Minutes approved")
    CORRECTION_ASKED = "meeting_minutes.correction_asked", N_("Asked to correct the minutes")
    MINUTES_SETTLED = "meeting_minutes.settled", N_("Minutes approved, since nobody objected")
    MINUTES_REOPENED = "meeting_minutes.reopened", N_("Minutes opened to be corrected")


class ResolutionAction(AuditAction):
    """Audit actions about what bodies resolved."""

    RESOLVED = "resolution.made", N_("Resolution written down")
    ENTRUSTED = "follow_up.entrusted", N_("Chosen who sees to a resolution")
    DONE = "follow_up.done", N_("Resolution carried out")
    DROPPED = "follow_up.dropped", N_("Resolution no longer to be carried out")
    REOPENED = "follow_up.reopened", N_("Resolution to be carried out after all")
    PROPOSED = "written_procedure.sent", N_("Proposal sent to be answered in writing")
    ANSWERED = "written_procedure.answered", N_("Proposal answered in writing")
    LET_BACK = "written_procedure.let_back", N_("Let back into a proposal in writing")
    DECIDED = "written_procedure.decided", N_("Resolved in writing")
    LAPSED = "written_procedure.no_quorum", N_("Too few answered in writing")
    CALLED_OFF = "written_procedure.cancelled", N_("Proposal in writing cancelled")
