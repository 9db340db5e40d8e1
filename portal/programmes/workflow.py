"""State machines of calls, applications, decisions, offers, cohorts, milestones and sessions."""

from portal.core.wording import N_
from portal.core.workflow import Move, Workflow
from portal.models import (
    Actor,
    Application,
    ApplicationDecision,
    Call,
    Cohort,
    ConflictOfInterest,
    FigureRequest,
    FormVersion,
    FunderReport,
    MentorSession,
    Milestone,
    Offer,
    Participation,
    Review,
    Reviewer,
)
from portal.models import ApplicationState as S
from portal.models import CallState as C
from portal.models import CohortState as K
from portal.models import ConflictState as I
from portal.models import DecisionState as D
from portal.models import FigureRequestState as Q
from portal.models import FormState as F
from portal.models import MilestoneState as M
from portal.models import OfferState as O
from portal.models import ParticipationState as P
from portal.models import ReportState as T
from portal.models import ReviewerState as R
from portal.models import ReviewState as V
from portal.models import SessionState as H
from portal.programmes import policy
from portal.programmes.rules import calls as call_rules
from portal.programmes.rules import cohorts as cohort_rules
from portal.programmes.rules import decisions as decision_rules
from portal.programmes.rules import figure_times as figure_rules
from portal.programmes.rules import mentor_sessions as session_rules
from portal.programmes.rules import offers as offer_rules

CALL: Workflow[Call, Actor] = Workflow(
    Move(name="publish", label=N_("Publish call"), sources=(C.DRAFT,), target=C.PUBLISHED,
         may=policy.manages_programme, unless=call_rules.not_ready),
    Move(name="unpublish", label=N_("Unpublish"), sources=(C.PUBLISHED,), target=C.DRAFT,
         may=policy.manages_programme),
    Move(name="decide", label=N_("Close as decided"), sources=(C.PUBLISHED,), target=C.DECIDED,
         may=policy.manages_programme, unless=call_rules.not_closed),
    Move(name="cancel", label=N_("Cancel call"), sources=(C.DRAFT, C.PUBLISHED),
         target=C.CANCELLED, may=policy.manages_programme),
    Move(name="archive", label=N_("Archive call"), sources=(C.DECIDED, C.CANCELLED),
         target=C.ARCHIVED, may=policy.manages_programme),
)  # fmt: skip

FORM: Workflow[FormVersion, Actor] = Workflow(
    Move(name="publish", label=N_("Publish questions"), sources=(F.DRAFT,), target=F.PUBLISHED,
         may=policy.manages_programme),
    Move(name="unpublish", label=N_("Unpublish"), sources=(F.PUBLISHED,), target=F.DRAFT,
         may=policy.manages_programme),
    Move(name="retire", label=N_("Replace questions"), sources=(F.PUBLISHED,), target=F.RETIRED,
         may=policy.manages_programme),
)  # fmt: skip

APPLICATION: Workflow[Application, Actor] = Workflow(
    Move(name="submit", label=N_("Send application"), sources=(S.DRAFT,), target=S.SUBMITTED,
         may=policy.binds_applicant, unless=call_rules.too_late),
    Move(name="lapse", label=N_("Let lapse"), sources=(S.DRAFT,), target=S.LAPSED,
         may=policy.is_the_portal, unless=call_rules.not_over),
    Move(name="reopen", label=N_("Open again"), sources=(S.LAPSED,), target=S.DRAFT,
         may=policy.assesses_application),
    Move(name="take_in", label=N_("Take into assessment"), sources=(S.SUBMITTED,),
         target=S.IN_REVIEW, may=policy.assesses_application),
    Move(name="advance", label=N_("On to the next stage"), sources=(S.IN_REVIEW,),
         target=S.IN_REVIEW, may=policy.assesses_application),
    Move(name="offer", label=N_("Offer a place"), sources=(S.IN_REVIEW,), target=S.OFFERED,
         may=policy.assesses_application),
    Move(name="waitlist", label=N_("Put on the waiting list"), sources=(S.IN_REVIEW,),
         target=S.WAITLISTED, may=policy.assesses_application),
    Move(name="turn_down", label=N_("Not this time"), sources=(S.IN_REVIEW,),
         target=S.UNSUCCESSFUL, may=policy.assesses_application),
    Move(name="exclude", label=N_("Outside the terms"), sources=(S.SUBMITTED, S.IN_REVIEW),
         target=S.INELIGIBLE, may=policy.assesses_application),
    Move(name="promote", label=N_("Offer the free place"), sources=(S.WAITLISTED,),
         target=S.OFFERED, may=policy.assesses_application),
    Move(name="admit", label=N_("Take into the cohort"), sources=(S.WAITLISTED,),
         target=S.ACCEPTED, may=policy.assesses_application),
    Move(name="wait_no_more", label=N_("Has a place already"), sources=(S.WAITLISTED,),
         target=S.PLACED_OTHERWISE, may=policy.is_the_portal),
    Move(name="release", label=N_("Take off the waiting list"), sources=(S.WAITLISTED,),
         target=S.UNSUCCESSFUL, may=policy.assesses_application),
    Move(name="accept", label=N_("Accept the offer"), sources=(S.OFFERED,), target=S.ACCEPTED,
         may=policy.binds_applicant),
    Move(name="decline", label=N_("Decline the offer"), sources=(S.OFFERED,), target=S.DECLINED,
         may=policy.binds_applicant),
    Move(name="lapse_offer", label=N_("Let the offer expire"), sources=(S.OFFERED,),
         target=S.OFFER_LAPSED, may=policy.portal_or_assessor),
    Move(name="take_back", label=N_("Take the offer back"), sources=(S.OFFERED,),
         target=S.IN_REVIEW, may=policy.assesses_application),
    Move(name="assess_again", label=N_("Assess it once more"), target=S.IN_REVIEW,
         sources=(S.WAITLISTED, S.UNSUCCESSFUL, S.INELIGIBLE, S.DECLINED, S.OFFER_LAPSED,
                  S.WITHDRAWN),
         may=policy.assesses_application, unless=decision_rules.not_assessable_again),
    Move(name="accept_again", label=N_("Has its place again"), sources=(S.WITHDRAWN,),
         target=S.ACCEPTED, may=policy.is_the_portal),
    Move(name="end_unanswered", label=N_("Call or cohort over"), target=S.UNSUCCESSFUL,
         may=policy.cancels_application,
         sources=(S.SUBMITTED, S.IN_REVIEW, S.OFFERED, S.WAITLISTED)),
    Move(name="end_unsent", label=N_("Call or cohort over"), sources=(S.DRAFT,), target=S.LAPSED,
         may=policy.cancels_application),
    Move(name="end_merged", label=N_("Withdraw"), target=S.WITHDRAWN, may=policy.is_the_portal,
         sources=(S.DRAFT, S.SUBMITTED, S.IN_REVIEW, S.WAITLISTED)),
    Move(name="withdraw", label=N_("Withdraw"), target=S.WITHDRAWN, may=policy.binds_applicant,
         sources=(S.DRAFT, S.SUBMITTED, S.IN_REVIEW, S.OFFERED, S.WAITLISTED, S.ACCEPTED)),
)  # fmt: skip

DECISION: Workflow[ApplicationDecision, Actor] = Workflow(
    Move(name="approve", label=N_("Approve"), sources=(D.DRAFT,), target=D.APPROVED,
         may=policy.approves_decision),
    Move(name="publish", label=N_("Publish"), sources=(D.APPROVED,), target=D.PUBLISHED,
         may=policy.prepares_decision),
    Move(name="revoke", label=N_("Take back"), sources=(D.DRAFT, D.APPROVED), target=D.REVOKED,
         may=policy.prepares_decision),
    Move(name="fall_away", label=N_("Not needed any more"), sources=(D.DRAFT, D.APPROVED),
         target=D.REVOKED, may=policy.voids_decision),
)  # fmt: skip

REVIEWER: Workflow[Reviewer, Actor] = Workflow(
    Move(name="accept", label=N_("Read applications"), sources=(R.INVITED, R.DECLINED, R.READY),
         target=R.READY, may=policy.is_invited_reviewer),
    Move(name="decline", label=N_("Say no"), sources=(R.INVITED, R.READY), target=R.DECLINED,
         may=policy.is_invited_reviewer),
    Move(name="release", label=N_("Release"), sources=(R.INVITED, R.READY), target=R.RELEASED,
         may=policy.chooses_reviewer),
    Move(name="invite_again", label=N_("Invite again"), sources=(R.DECLINED, R.RELEASED),
         target=R.INVITED, may=policy.chooses_reviewer),
)  # fmt: skip

REVIEW: Workflow[Review, Actor] = Workflow(
    Move(name="submit", label=N_("Hand in"), sources=(V.ASSIGNED, V.SUBMITTED),
         target=V.SUBMITTED, may=policy.writes_review),
    Move(name="take_away", label=N_("Take away"), sources=(V.ASSIGNED, V.SUBMITTED),
         target=V.VOID, may=policy.gives_up),
    Move(name="give_back", label=N_("Give back"), sources=(V.VOID,), target=V.ASSIGNED,
         may=policy.assigns_review),
    Move(name="leave", label=N_("Take away"), sources=(V.ASSIGNED,), target=V.VOID,
         may=policy.leaves_unread),
    Move(name="share_again", label=N_("Give back"), sources=(V.VOID,), target=V.ASSIGNED,
         may=policy.shares_out_reviews),
    Move(name="count_again", label=N_("Let it count again"), sources=(V.VOID,),
         target=V.SUBMITTED, may=policy.assigns_review),
)  # fmt: skip

CONFLICT: Workflow[ConflictOfInterest, Actor] = Workflow(
    Move(name="uphold", label=N_("May not read it"), sources=(I.OPEN, I.CLEARED),
         target=I.UPHELD, may=policy.judges_conflict),
    Move(name="clear", label=N_("May read it"), sources=(I.OPEN, I.UPHELD), target=I.CLEARED,
         may=policy.judges_conflict),
    Move(name="tell_again", label=N_("Tell of a tie"), sources=(I.CLEARED,), target=I.OPEN,
         may=policy.has_conflict),
)  # fmt: skip

OFFER: Workflow[Offer, Actor] = Workflow(
    Move(name="accept", label=N_("Accept the offer"), sources=(O.OPEN,), target=O.ACCEPTED,
         may=policy.answers_offer, unless=offer_rules.not_acceptable),
    Move(name="decline", label=N_("Decline the offer"), sources=(O.OPEN,), target=O.DECLINED,
         may=policy.answers_offer),
    Move(name="lapse", label=N_("Let the offer expire"), sources=(O.OPEN,), target=O.LAPSED,
         may=policy.is_the_portal, unless=offer_rules.not_expired),
    Move(name="revoke", label=N_("Take the offer back"), sources=(O.OPEN,), target=O.REVOKED,
         may=policy.makes_offer),
)  # fmt: skip

COHORT: Workflow[Cohort, Actor] = Workflow(
    Move(name="start", label=N_("Start cohort"), sources=(K.PLANNED,), target=K.RUNNING,
         may=policy.manages_programme),
    Move(name="complete", label=N_("Complete cohort"), sources=(K.RUNNING,), target=K.COMPLETED,
         may=policy.manages_programme),
    Move(name="cancel", label=N_("Cancel cohort"), sources=(K.PLANNED, K.RUNNING),
         target=K.CANCELLED, may=policy.manages_programme),
)  # fmt: skip

PARTICIPATION: Workflow[Participation, Actor] = Workflow(
    Move(name="begin", label=N_("Begin"), sources=(P.ONBOARDING,), target=P.ACTIVE,
         may=policy.guides_company, unless=cohort_rules.without_signature),
    Move(name="not_begun", label=N_("It has not begun"), sources=(P.ACTIVE,), target=P.ONBOARDING,
         may=policy.guides_company),
    Move(name="pause", label=N_("Pause"), sources=(P.ACTIVE,), target=P.PAUSED,
         may=policy.guides_company),
    Move(name="resume", label=N_("Go on"), sources=(P.PAUSED,), target=P.ACTIVE,
         may=policy.guides_company),
    Move(name="graduate", label=N_("Graduate"), sources=(P.ACTIVE,), target=P.GRADUATED,
         may=policy.guides_company, unless=cohort_rules.milestones_still_open),
    Move(name="finish", label=N_("Finish without graduating"), sources=(P.ACTIVE, P.PAUSED),
         target=P.FINISHED, may=policy.guides_company),
    Move(name="leave", label=N_("Leave the cohort"), target=P.LEFT_EARLY, may=policy.leaves_cohort,
         sources=(P.ONBOARDING, P.ACTIVE, P.PAUSED)),
    Move(name="terminate", label=N_("End participation"), target=P.TERMINATED,
         may=policy.portal_or_guide, sources=(P.ONBOARDING, P.ACTIVE, P.PAUSED)),
)  # fmt: skip

MILESTONE: Workflow[Milestone, Actor] = Workflow(
    Move(name="start", label=N_("Start"), sources=(M.PLANNED,), target=M.IN_PROGRESS,
         may=policy.works_on_milestone),
    Move(name="submit", label=N_("Hand in"), sources=(M.PLANNED, M.IN_PROGRESS),
         target=M.SUBMITTED, may=policy.works_on_milestone, unless=cohort_rules.without_evidence),
    Move(name="achieve", label=N_("Achieved"), sources=(M.SUBMITTED,), target=M.ACHIEVED,
         may=policy.judges_milestone),
    Move(name="return", label=N_("Ask for more"), sources=(M.SUBMITTED,), target=M.IN_PROGRESS,
         may=policy.judges_milestone),
    Move(name="miss", label=N_("Missed"), sources=(M.PLANNED, M.IN_PROGRESS), target=M.MISSED,
         may=policy.portal_or_judge, unless=cohort_rules.not_overdue),
    Move(name="judge_again", label=N_("Judge it again"), sources=(M.ACHIEVED, M.MISSED),
         target=M.SUBMITTED, may=policy.judges_milestone),
    Move(name="reopen", label=N_("Open again"), sources=(M.MISSED, M.DROPPED),
         target=M.IN_PROGRESS, may=policy.judges_milestone),
    Move(name="drop", label=N_("Drop"),
         sources=(M.PLANNED, M.IN_PROGRESS, M.SUBMITTED, M.MISSED),
         target=M.DROPPED, may=policy.judges_milestone),
)  # fmt: skip

REPORT: Workflow[FunderReport, Actor] = Workflow(
    Move(name="finish", label=N_("Finish the report"), sources=(T.MAKING,), target=T.DRAFT,
         may=policy.is_the_portal),
    Move(name="hand_over", label=N_("Hand over the report"), sources=(T.DRAFT,),
         target=T.HANDED_OVER, may=policy.manages_report),
)  # fmt: skip

MENTOR_SESSION: Workflow[MentorSession, Actor] = Workflow(
    Move(name="book", label=N_("Book this time"), sources=(H.FREE,), target=H.BOOKED,
         may=policy.is_of_booking_company, unless=session_rules.already_begun),
    Move(name="remove", label=N_("Take back"), sources=(H.FREE,), target=H.CANCELLED,
         may=policy.portal_or_host),
    Move(name="cancel", label=N_("Cancel this time"), sources=(H.BOOKED,), target=H.CANCELLED,
         may=policy.cancels_session, unless=session_rules.already_begun),
    Move(name="call_off", label=N_("It was called off"), sources=(H.BOOKED,), target=H.CANCELLED,
         may=policy.resolves_dispute, unless=session_rules.not_reported_by_both),
    Move(name="take_back", label=N_("Take back"), sources=(H.HELD, H.MISSED), target=H.CANCELLED,
         may=policy.takes_back_report, unless=session_rules.relied_on),
    Move(name="hold", label=N_("It took place"), sources=(H.BOOKED, H.HELD, H.MISSED),
         target=H.HELD, may=policy.attends_session, unless=session_rules.not_reported),
    Move(name="miss", label=N_("It did not take place"), sources=(H.BOOKED, H.HELD, H.MISSED),
         target=H.MISSED, may=policy.attends_session, unless=session_rules.not_reported),
    Move(name="count", label=N_("It took place"), sources=(H.BOOKED, H.HELD, H.MISSED),
         target=H.HELD, may=policy.resolves_dispute, unless=session_rules.not_reported_by_both),
    Move(name="discount", label=N_("It did not take place"), sources=(H.BOOKED, H.HELD, H.MISSED),
         target=H.MISSED, may=policy.resolves_dispute, unless=session_rules.not_reported_by_both),
)  # fmt: skip

FIGURES: Workflow[FigureRequest, Actor] = Workflow(
    Move(name="answer", label=N_("Send the figures"), target=Q.ANSWERED, may=policy.reports_figures,
         sources=(Q.OPEN, Q.ANSWERED, Q.RETURNED, Q.ACCEPTED, Q.WAIVED),
         unless=figure_rules.not_reportable),
    Move(name="accept", label=N_("Accept the figures"), sources=(Q.ANSWERED,), target=Q.ACCEPTED,
         may=policy.checks_figures),
    Move(name="return", label=N_("Ask back"), sources=(Q.ANSWERED, Q.ACCEPTED), target=Q.RETURNED,
         may=policy.checks_figures, unless=figure_rules.without_consent),
    Move(name="enter", label=N_("Enter figures"), target=Q.ACCEPTED, may=policy.checks_figures,
         sources=(Q.OPEN, Q.ANSWERED, Q.RETURNED, Q.ACCEPTED, Q.WAIVED)),
    Move(name="waive", label=N_("Not needed"), sources=(Q.OPEN, Q.RETURNED), target=Q.WAIVED,
         may=policy.portal_or_checks_figures),
    Move(name="ask_again", label=N_("Ask again"), sources=(Q.ACCEPTED, Q.WAIVED), target=Q.OPEN,
         may=policy.portal_or_checks_figures, unless=figure_rules.not_to_be_asked),
)  # fmt: skip
