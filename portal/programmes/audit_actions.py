"""The audit actions of the programmes, with their labels in timelines."""

from portal.core.vocabulary import Word
from portal.core.wording import N_
from portal.models import CohortState
from portal.platform.audit import AuditAction

#: What `COHORT_MOVED` is called, by the state that it led to.
COHORT_OUTCOMES: dict[Word, str] = {
    CohortState.RUNNING: N_("Cohort started"),
    CohortState.COMPLETED: N_("Cohort completed"),
    CohortState.CANCELLED: N_("Cohort cancelled"),
}


class ProgrammeAction(AuditAction):
    """Actions on programmes, calls and cohorts."""

    PROGRAMME_MADE = "programme.made", N_("Programme made")
    PROGRAMME_EDITED = "programme.edited", N_("Programme edited")
    PROGRAMME_ARCHIVED = "programme.archived", N_("Programme archived")
    PROGRAMME_RESTORED = "programme.restored", N_("Programme brought back")
    COHORT_MADE = "cohort.made", N_("Cohort made")
    COHORT_EDITED = "cohort.edited", N_("Cohort edited")
    COHORT_MOVED = "cohort.moved", N_("Cohort moved on")
    COHORT_REOPENED = "cohort.reopened", N_("Cohort brought back")
    START_CHANGED = "programme.start", N_("List of what companies owe at the start changed")
    MILESTONES_CHANGED = "programme.milestones", N_("Milestones for whole cohorts changed")
    AGREEMENT_WRITTEN = "agreement.written", N_("Agreement written")
    CALL_MADE = "call.made", N_("Call made")
    CALL_EDITED = "call.edited", N_("Call edited")
    CALL_PREVIEWED = "call.previewed", N_("Call looked at before opening")
    CALL_PUBLISHED = "call.published", N_("Call published")
    CALL_UNPUBLISHED = "call.unpublished", N_("Call made a draft again")
    CALL_CANCELLED = "call.cancelled", N_("Call cancelled")
    CALL_DECIDED = "call.decided", N_("All applications decided")
    CALL_REOPENED = "call.reopened", N_("Call brought back with its cohort")
    CALL_ARCHIVED = "call.archived", N_("Call archived")
    CRITERION_CHANGED = "call.criteria", N_("Terms changed")
    STAGE_CHANGED = "call.stages", N_("Stages changed")
    TIMES_OFFERED = "call.times", N_("Times for talks offered")
    TIME_REMOVED = "call.time_removed", N_("Time for a talk taken back")
    REPORT_MADE = "report.made", N_("Report to a funder asked for")
    REPORT_HANDED_OVER = "report.handed_over", N_("Report handed over to a funder")
    REPORT_DISCARDED = "report.discarded", N_("Report to a funder thrown away")
    BUDGETED = "budget.planned", N_("Line of the budget added")
    BUDGET_EDITED = "budget.edited", N_("Line of the budget changed")
    BUDGET_REMOVED = "budget.removed", N_("Line of the budget removed")
    SPENT = "budget.spent", N_("Expense entered")
    SECTION_ADDED = "section.added", N_("Page of questions added")
    SECTION_EDITED = "section.edited", N_("Page of questions renamed")
    SECTION_REMOVED = "section.removed", N_("Page of questions removed")
    QUESTION_ADDED = "question.added", N_("Question added")
    QUESTION_EDITED = "question.edited", N_("Question edited")
    QUESTION_REMOVED = "question.removed", N_("Question removed")
    QUESTIONS_ORDERED = "question.ordered", N_("Questions put in another order")
    FORM_DRAFTED = "form.drafted", N_("New version of the questions begun")
    FORM_PUBLISHED = "form.published", N_("Questions published")


class ApplicationAction(AuditAction):
    """Actions on an application, from the draft to the answered offer."""

    BEGUN = "application.begun", N_("Application begun")
    ANSWERED = "application.answered", N_("Answer saved")
    MESSAGE_SENT = "application.message", N_("Message written")
    MESSAGE_SETTLED = "application.message_settled", N_("Said that a message needs no answer")
    NOTE_WRITTEN = "application.note", N_("Note for the team written")
    SUBMITTED = "application.submitted", N_("Application sent")
    CORRECTED = "application.corrected", N_("Correction sent")
    REOPENED = "application.reopened", N_("Sections opened again for corrections")
    CLOSED_AGAIN = "application.closed_again", N_("Closed to corrections again")
    FIGURES_AGREED = "application.figures_agreed", N_("Agreed to be asked for figures later")
    FIGURES_TAKEN_BACK = (
        "application.figures_taken_back",
        N_("Does not want to be asked for figures any more"),
    )
    WITHDRAWN = "application.withdrawn", N_("Application withdrawn")
    CALLED_OFF = "application.called_off", N_("Ended because the call was cancelled")
    COHORT_OVER = "application.cohort_over", N_("Ended with the cohort")
    REINSTATED = "application.reinstated", N_("Brought back with the cohort")
    LAPSED = "application.lapsed", N_("Not sent before the deadline")
    EXTENDED = "application.extended", N_("More time given")
    NOT_EXTENDED = "application.not_extended", N_("More time taken back")
    REMINDED = "application.reminded", N_("Reminder of the deadline sent")
    CHECKED = "application.checked", N_("Checklist filled in")
    TAKEN_IN = "application.taken_in", N_("Taken into assessment")
    TIME_TAKEN = "application.time_taken", N_("Time for a talk chosen")
    DECISION_PREPARED = "decision.prepared", N_("Decision prepared")
    DECISION_TAKEN_OVER = "decision.taken_over", N_("Prepared decision taken over")
    DECISION_APPROVED = "decision.approved", N_("Decision approved")
    DECISION_REVOKED = "decision.revoked", N_("Prepared decision taken back")
    DECISION_FELL_AWAY = "decision.fell_away", N_("Prepared decision fell away")
    DECISION_PUBLISHED = "decision.published", N_("Decision published")
    OFFERED = "application.offered", N_("Place offered from the waiting list")
    OUT_OF_TURN = "application.out_of_turn", N_("Others on the waiting list were passed over")
    ADMITTED = "application.admitted", N_("Taken into the cohort from the waiting list")
    PLACED_OTHERWISE = (
        "application.placed_otherwise",
        N_("Off the waiting list: the company got its place by another application"),
    )
    ACCEPTED_AGAIN = "application.accepted_again", N_("Has its place again")
    WAITS_AGAIN = "application.waits_again", N_("On the waiting list again")
    OFFER_REMINDED = "offer.reminded", N_("Reminder of the offer sent")
    ACCEPTED = "application.accepted", N_("Offer accepted")
    SIGNING_POSTPONED = (
        "application.signing_postponed",
        N_("Could not sign yet: the aid could not be given"),
    )
    DECLINED = "application.declined", N_("Offer declined")
    OFFER_LAPSED = "application.offer_lapsed", N_("Offer expired without an answer")
    OFFER_REVOKED = "application.offer_revoked", N_("Offer taken back")
    RELEASED = "application.released", N_("Taken off the waiting list")
    ASSESSED_AGAIN = "application.assessed_again", N_("Taken into assessment once more")


class ReviewAction(AuditAction):
    """Actions of reviewers, and of the staff who manage them."""

    INVITED = "reviewer.invited", N_("Reviewer invited")
    ACCEPTED = "reviewer.accepted", N_("Reviewer said yes")
    DECLINED = "reviewer.declined", N_("Reviewer said no")
    RELEASED = "reviewer.released", N_("Reviewer released")
    REMINDED = "reviewers.reminded", N_("Reviewers reminded")
    SHARED_OUT = "reviews.shared_out", N_("Applications shared out among reviewers")
    ASSIGNED = "review.assigned", N_("Application given to a reviewer")
    SAVED = "review.saved", N_("Review written")
    SUBMITTED = "review.submitted", N_("Review handed in")
    TAKEN_AWAY = "review.taken_away", N_("Application taken from a reviewer")
    AGREED = "score.agreed", N_("Score agreed on by the panel")
    CONFLICT_TOLD = "conflict.told", N_("Possible conflict of interest told")
    CONFLICT_UPHELD = "conflict.upheld", N_("Conflict of interest upheld")
    CONFLICT_CLEARED = "conflict.cleared", N_("Conflict of interest cleared")


class CohortAction(AuditAction):
    """Actions of a company in its cohort."""

    JOINED = "participation.joined", N_("Joined the cohort")
    SIGNED = "participation.signed", N_("Agreement signed")
    SIGNING_POSTPONED = (
        "participation.signing_postponed",
        N_("Could not sign yet: the aid could not be given"),
    )
    AID_SETTLED = "participation.aid_settled", N_("Unused aid looked at")
    DESK_NOTED = "participation.desk_noted", N_("Use of the desk noted")
    BEGAN = "participation.began", N_("Began in the cohort")
    NOT_BEGUN = "participation.not_begun", N_("Has not begun after all")
    PAUSED = "participation.paused", N_("Participation paused")
    RESUMED = "participation.resumed", N_("Participation taken up after a pause")
    GRADUATED = "participation.graduated", N_("Graduated from the cohort")
    FINISHED = "participation.finished", N_("Finished the cohort without graduating")
    TERMINATED = "participation.terminated", N_("Participation ended by the cluster")
    TAKEN_OUT = "participation.taken_out", N_("Taken in by mistake, and out of the cohort again")
    LEFT = "participation.left", N_("Left the cohort")
    REINSTATED = "participation.reinstated", N_("Back in the cohort")
    START_SETTLED = "participation.start_settled", N_("Settled something that is owed at the start")
    START_MISSING = "participation.start_missing", N_("Said that something is missing at the start")
    DAYS_CORRECTED = "participation.days", N_("Days in the cohort corrected")
    NEXT_NAMED = "participation.next_step", N_("Next programme named")
    WRITTEN_TO = "cohort.written_to", N_("Wrote to companies")
    SESSION_PLANNED = "cohort.session_planned", N_("Session planned")
    SESSION_CHANGED = "cohort.session_changed", N_("Session changed")
    SESSION_CANCELLED = "cohort.session_cancelled", N_("Session cancelled")
    ATTENDANCE_SAVED = "cohort.attendance", N_("Said who came to a session")
    RESPONSIBLE_NAMED = "participation.responsible", N_("Responsible person named")
    MILESTONE_PLANNED = "milestone.planned", N_("Milestone planned")
    MILESTONE_EDITED = "milestone.edited", N_("Milestone edited")
    MILESTONE_STARTED = "milestone.started", N_("Work on the milestone begun")
    MILESTONE_HANDED_IN = "milestone.handed_in", N_("Milestone handed in")
    MILESTONE_ACHIEVED = "milestone.achieved", N_("Milestone achieved")
    MILESTONE_RETURNED = "milestone.returned", N_("More asked for about the milestone")
    MILESTONE_MISSED = "milestone.missed", N_("Milestone missed")
    MILESTONE_REOPENED = "milestone.reopened", N_("Milestone opened again")
    MILESTONE_DROPPED = "milestone.dropped", N_("Milestone dropped")
    MILESTONE_REMINDED = "milestone.reminded", N_("Reminder of the milestone sent")


class MentorAction(AuditAction):
    """Actions on mentors, mentorings and mentor sessions."""

    INVITED = "mentor.invited", N_("Mentor invited")
    ACCEPTED = "mentor.accepted", N_("Mentor said yes")
    DECLINED = "mentor.declined", N_("Mentor said no")
    EDITED = "mentor.edited", N_("Mentor edited")
    ENDED = "mentor.ended", N_("No mentor any more")
    AWAY = "mentor.away", N_("Said when the mentor is away")
    HOURS_OPENED = "mentor.hours_opened", N_("Office hours opened")
    AGREED = "mentoring.agreed", N_("Mentor chosen")
    CHANGED = "mentoring.changed", N_("Goal or hours with the mentor changed")
    RESUMED = "mentoring.resumed", N_("The company’s time with the mentor goes on")
    FINISHED = "mentoring.finished", N_("The company’s time with the mentor ended")
    BOOKED = "mentor_session.booked", N_("Time with a mentor booked")
    MOVED = "mentor_session.moved", N_("Time with a mentor moved")
    CANCELLED = "mentor_session.cancelled", N_("Time with a mentor cancelled")
    TAKEN_BACK = "mentor_session.taken_back", N_("Free time of a mentor taken back")
    HELD = "mentor_session.held", N_("Time with a mentor took place")
    MISSED = "mentor_session.missed", N_("Time with a mentor did not take place")
    SETTLED = "mentor_session.settled", N_("Said what counts of a time with a mentor")
    NOTED = "mentor_session.noted", N_("Notes of a time with a mentor written")


class FigureAction(AuditAction):
    """Actions on figures: the dictionary, requests and answers."""

    MADE = "figure.made", N_("Figure added to the dictionary")
    EDITED = "figure.edited", N_("Figure of the dictionary edited")
    ARCHIVED = "figure.archived", N_("Figure not asked any more")
    RESTORED = "figure.restored", N_("Figure brought back")
    PLANNED = "figures.planned", N_("Said which figures are asked for, and when")
    ASKED = "figures.asked", N_("Asked for figures")
    REMINDED = "figures.reminded", N_("Reminder of the figures sent")
    SENT_AGAIN = "figures.sent_again", N_("Letter about the figures sent again")
    HANDED_OVER = "figures.handed_over", N_("Link to the figures sent to a colleague")
    ANSWERED = "figures.answered", N_("Figures told")
    LOOKED_UP = "figures.looked_up", N_("Figures taken from public registers")
    ENTERED = "figures.entered", N_("Figures entered by the programme team")
    ACCEPTED = "figures.accepted", N_("Figures accepted")
    RETURNED = "figures.returned", N_("Asked back about the figures")
    WAIVED = "figures.waived", N_("Figures not needed any more")
    WITHDRAWN = "figures.withdrawn", N_("Request for figures taken back")
    ASKED_AGAIN = "figures.asked_again", N_("Figures wanted after all")
