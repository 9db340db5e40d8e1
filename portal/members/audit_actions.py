"""The audit actions that all subjects of the members package share."""

from portal.core.wording import N_
from portal.platform.audit import AuditAction


class MemberAction(AuditAction):
    """Audit actions about people, organisations and memberships."""

    SIGNED_UP = "person.signed_up", N_("Signed up")
    SIGNED_UP_AGAIN = "person.signed_up_again", N_("Somebody tried to sign up with this address")
    VERIFIED = "person.verified", N_("Confirmed the e-mail address")
    VERIFY_ASKED = "person.verify_asked", N_("Asked for a new e-mail to confirm the address")
    SIGNED_IN = "person.signed_in", N_("Signed in")
    HALF_WAY = "person.half_way", N_("Signed in, up to the second factor")
    SIGN_IN_REFUSED = "person.sign_in_refused", N_("A try to sign in was refused")
    SIGNED_OUT = "person.signed_out", N_("Signed out")
    RESET_ASKED = "person.reset_asked", N_("Asked for a new password")
    RESET_DONE = "person.reset_done", N_("Chose a new password by mail")
    PASSWORD_CHANGED = "person.password_changed", N_("Changed the password")
    PROFILE_CHANGED = "person.profile_changed", N_("Changed name, phone or language")
    SESSION_ENDED = "person.session_ended", N_("Ended a session")
    ACTED_FOR = "person.acted_for", N_("Chose which organisation to act for")
    SESSIONS_ENDED = "person.sessions_ended", N_("Ended the other sessions")
    BLOCKED = "person.blocked", N_("Blocked the account")
    UNBLOCKED = "person.unblocked", N_("Opened the account again")
    UNLOCKED = "person.unlocked", N_("Let the person try to sign in again")
    ADDED = "person.added", N_("Was added by staff")

    ORGANISATION_CREATED = "organisation.created", N_("Registered the organisation")
    ORGANISATION_EDITED = "organisation.edited", N_("Changed the organisation’s page")
    ORGANISATION_CONFIRMED = "organisation.confirmed", N_("Confirmed the organisation")
    IDENTITY_PROPOSED = "proposal.sent", N_("Asked for another name or number")
    IDENTITY_CHANGED = "organisation.identity_changed", N_("Changed the name or number")
    IDENTITY_ACCEPTED = "proposal.accepted", N_("Made the change of name or number")
    ORGANISATION_COMPLETED = (
        "organisation.completed",
        N_("Completed the organisation’s page from the register of companies"),
    )
    REGISTER_SEEN = (
        "organisation.register_seen",
        N_("Left the company as it is here"),
    )
    IDENTITY_DECLINED = "proposal.declined", N_("Declined the change of name or number")
    IDENTITY_WITHDRAWN = "proposal.withdrawn", N_("Took back the change of name or number")

    AFFILIATED = "affiliation.granted", N_("Gave a person a role")
    ROLE_CHANGED = "affiliation.changed", N_("Changed a person’s role")
    AFFILIATION_ENDED = "affiliation.ended", N_("Ended a person’s role")
    HANDED_OVER = "succession.handed_over", N_("Named a successor")
    SUCCESSION_DROPPED = "succession.dropped", N_("Said that no successor is needed")
    INVITED = "invitation.sent", N_("Invited a person")
    INVITED_AGAIN = "invitation.sent_again", N_("Sent an invitation again")
    INVITATION_REVOKED = "invitation.revoked", N_("Withdrew an invitation")
    INVITATION_ACCEPTED = "invitation.accepted", N_("Accepted an invitation")
    INVITATION_DECLINED = "invitation.declined", N_("Declined an invitation")
    ASKED_TO_JOIN = "join_request.sent", N_("Asked to join")
    JOIN_ACCEPTED = "join_request.accepted", N_("Let a person join")
    JOIN_DECLINED = "join_request.declined", N_("Declined a request to join")
    JOIN_WITHDRAWN = "join_request.withdrawn", N_("Withdrew a request to join")

    SHOWN_CHANGED = "person.shown_changed", N_("Chose what others see")
    MERGE_PROPOSED = "merge.proposed", N_("Proposed to bring two together")
    MERGED = "merge.done", N_("Brought two together")
    MERGE_DECLINED = "merge.declined", N_("Kept the two apart")
    MERGE_WITHDRAWN = "merge.withdrawn", N_("Took back the proposal to bring two together")

    GRANTED = "staff_grant.given", N_("Gave a staff role")
    GRANT_ENDED = "staff_grant.ended", N_("Ended a staff role")

    TIER_ADDED = "tier.added", N_("Added a kind of membership")
    TIER_CHANGED = "tier.changed", N_("Changed a kind of membership")
    MEMBERSHIP_STARTED = "membership.started", N_("Started the membership")
    MEMBERSHIP_RENEWED = "membership.renewed", N_("Renewed the membership")
    MEMBERSHIP_REINSTATED = "membership.reinstated", N_("Took the membership up again")
    PERIOD_TAKEN_BACK = "membership.period_taken_back", N_("Took a period of membership back")
    TIER_OF_MEMBER_CHANGED = "membership.tier_changed", N_("Changed the kind of the membership")
    TIER_CHANGE_TAKEN_BACK = (
        "membership.tier_change_taken_back",
        N_("Took a change of the kind of membership back"),
    )
    RESIGNED = "membership.resigned", N_("Gave notice")
    NOTICE_WITHDRAWN = "membership.notice_withdrawn", N_("Took the notice back")
    MEMBERSHIP_ENDED = "membership.ended", N_("Ended the membership")
    AGREEMENT_NOTED = "membership.agreement_noted", N_("Noted the signed agreement")
    INVOICES_CHANGED = "membership.invoices_changed", N_("Changed where invoices go")
    MEMBERSHIP_SUSPENDED = "membership.suspended", N_("Suspended the membership")
    SUSPENSION_TAKEN_BACK = "membership.suspension_taken_back", N_("Took the suspension back")
    EXCLUSION_TAKEN_BACK = "membership.exclusion_taken_back", N_("Took the exclusion back")
    SUSPENSION_LIFTED = "membership.suspension_lifted", N_("Lifted the suspension")
    ENQUIRED = "enquiry.sent", N_("Asked to become a member")
    ENQUIRY_TAKEN = "enquiry.taken", N_("Took the enquiry")
    ENQUIRY_ANSWERED = "enquiry.answered", N_("Answered the enquiry")
    ENQUIRY_CLOSED = "enquiry.closed", N_("Closed the enquiry")
