"""Every column that names a person: is it in their copy, and if not, why not. Written by hand."""

from portal.models import Base
from portal.platform import personal_data

#: Through these columns a row is somebody's, and their copy has it.
IN_A_COPY = {
    "address_claim.person_id", "affiliation.person_id", "application.lead_id",
    "application_message.author_id",
    "article.author_id", "article_revision.by_id", "assessment_expert.person_id",
    "audit_event.actor_id", "authenticator_app.person_id", "ballot_deputy.person_id",
    "ballot_entitlement.voted_by_id", "ballot_option.person_id", "body_seat.person_id",
    "calendar_feed.person_id", "conflict_of_interest.person_id", "consent_event.person_id",
    "consultation_response.author_id", "consultation_response.person_id",
    "assessment_task.owner_id",
    "delegate.person_id", "email_address.person_id", "factor_removal.person_id",
    "evidence_document.owner_id", "figure_request.contact_id", "mentor.person_id",
    "office_post.person_id",
    "follow_up.owner_id", "help_message.author_id",
    "help_request.asked_by_id", "initiative_person.person_id",
    "former_delegate.person_id", "invitation.invited_by_id", "issuer_identity.person_id",
    "join_request.person_id", "joining_message.person_id", "login_session.person_id",
    "membership_application.applicant_id", "merge_record.kept_person_id",
    "merge_record.lost_person_id", "milestone.owner_id", "news_feed.person_id",
    "offer.answered_by_id", "one_time_token.person_id", "organisation_proposal.proposed_by_id",
    "outgoing_mail.person_id", "outgoing_mail.written_by_id", "passkey.person_id",
    "person_visibility.person_id",
    "participation.signed_by_id",
    "personal_export.person_id", "privacy_request.person_id", "recovery_code.person_id",
    "recusal.person_id", "removed_address.person_id",
    "registration.registered_by_id", "reviewer.person_id", "reviewer_tie.person_id",
    "seat_request.person_id", "sign_in_link.person_id", "staff_grant.person_id",
    "strategy_action.owner_id",
    "stored_file.uploaded_by_id", "succession.person_id", "succession.successor_id",
    "unsent_form.person_id",
}  # fmt: skip

DEED = "that they did it is in their copy as a line of what they did in the portal"
CONTACT = "whom a page names to be asked; the page is public, and the deed is in the audit"
KEY = "a key beside another row of theirs, which is in their copy"
NOT_IN_A_COPY = {
    "aid_declaration.asked_by_id": DEED,
    "aid_declaration.declared_by_id": DEED,
    "aid_entry.entered_by_id": DEED,
    "aid_history.confirmed_by_id": DEED,
    "agenda_item.proposed_by_id": DEED,
    "aid_notice.registered_by_id": DEED,
    "control_link.judged_by_id": DEED,
    "affiliation.ended_by_id": DEED,
    "affiliation.granted_by_id": DEED,
    "agreement.written_by_id": DEED,
    "answer.edited_by_id": "an answer is the organisation's; who typed it last is in the audit",
    "application_decision.approved_by_id": DEED,
    "application_decision.prepared_by_id": DEED,
    "application_revision.submitted_by_id": DEED,
    "audit_redaction.person_id": "there is one only of somebody who was erased",
    "ballot.certified_by_id": DEED,
    "ballot.first_certified_by_id": DEED,
    "ballot_deputy.named_by_id": DEED,
    "benefit_use.recorded_by_id": DEED,
    "body_seat.appointed_by_id": DEED,
    "body_seat.ended_by_id": DEED,
    "call.contact_id": CONTACT,
    "cohort.manager_id": CONTACT,
    "conflict_of_interest.judged_by_id": DEED,
    "contact_note.author_id": DEED,
    "deadline_extension.granted_by_id": DEED,
    "delegate_history.actor_id": DEED,
    "eligibility_check.checked_by_id": DEED,
    "event.contact_id": CONTACT,
    "exclusion.decided_by_id": DEED,
    "exclusion.proposed_by_id": DEED,
    "factor_removal.approved_by_id": DEED,
    "factor_removal.checked_by_id": DEED,
    "figure_request.accepted_by_id": DEED,
    "figure_value.given_by_id": DEED,
    "expense.entered_by_id": DEED,
    "expert_question.answered_by_id": DEED,
    "funder_report.handed_over_by_id": DEED,
    "funder_report.made_by_id": DEED,
    "join_request.answered_by_id": DEED,
    "material_change.announced_by_id": DEED,
    "member_import.confirmed_by_id": DEED,
    "member_import.first_confirmed_by_id": DEED,
    "member_import.uploaded_by_id": DEED,
    "meeting_minutes.sent_by_id": DEED,
    "membership_application.decided_by_id": DEED,
    "membership_application.first_approved_by_id": DEED,
    "membership_application.handler_id": DEED,
    "membership_enquiry.handled_by_id": DEED,
    "mentor_session.booked_by_id": DEED,
    "merge_record.answered_by_id": DEED,
    "merge_record.proposed_by_id": DEED,
    "milestone.assessed_by_id": DEED,
    "organisation.confirmed_by_id": DEED,
    "organisation_domain.added_by_id": DEED,
    "organisation_domain.verified_by_id": DEED,
    "organisation_proposal.answered_by_id": DEED,
    "page_revision.edited_by_id": DEED,
    "participation.responsible_id": CONTACT,
    "person.merged_into_id": KEY,
    "privacy_request.asked_by_id": KEY,
    "privacy_request.checked_by_id": DEED,
    "privacy_request.closed_by_id": DEED,
    "recusal.recorded_by_id": DEED,
    "renewal_run.confirmed_by_id": DEED,
    "renewal_run.made_by_id": DEED,
    "reopening.opened_by_id": DEED,
    "retention_run.counted_by_id": DEED,
    "review.assigned_by_id": DEED,
    "reviewer.invited_by_id": DEED,
    "staff_grant.ended_by_id": DEED,
    "staff_grant.granted_by_id": DEED,
    "seat_request.answered_by_id": DEED,
    "stage_result.agreed_by_id": DEED,
    "start_check.checked_by_id": DEED,
    "succession.closed_by_id": DEED,
    "tier_request.asked_by_id": DEED,
    "tier_request.decided_by_id": DEED,
    "tier_request.first_approved_by_id": DEED,
    "written_procedure.owner_id": "what they are to do is in their copy once it is resolved",
    "written_procedure.sent_by_id": DEED,
}
#: What is kept as it is when its person is erased: by key, because a law or the statutes say so.
KEPT = {
    "consents", "successions", "staff_roles", "membership_applications", "membership_messages",
    "files", "events_given_up", "articles", "article_versions", "applications", "agreements",
    "milestones", "reviews", "conflicts_of_interest", "application_messages",
    "mentors", "figure_requests", "assessment_experts", "follow_ups", "seats",
    "mentor_skills", "mentor_trades", "mentorings", "mentor_sessions", "review_scores",
    "signed_places", "votes_cast", "vote_deputies",
    "help_requests", "help_messages",
    "consultation_answers", "consultation_responses", "strategy_actions",
    "assessment_tasks", "expert_scores", "expert_questions",
    "office_posts", "office_trainings", "evidence_documents",
}  # fmt: skip
#: No copy has what only proves or opens something: of these columns none is told.
SECRET = ("hash", "secret", "salt", "public_key", "credential_id", "token", "last_step")


def names_of_people():
    return {
        f"{table.name}.{column.name}"
        for table in Base.metadata.tables.values()
        for column in table.columns
        for key in column.foreign_keys
        if key.column.table.name == "person"
    }


def list_exported_columns():
    return {
        f"{key.class_.__tablename__}.{key.key}"
        for holding in personal_data.CATEGORIES.values()
        for key in holding.keys
        if holding.exported
    }


def test_every_column_that_names_a_person_is_in_a_copy_or_says_why_not(database):
    assert names_of_people() == IN_A_COPY | set(NOT_IN_A_COPY)
    assert set(NOT_IN_A_COPY) & IN_A_COPY == set()


def test_a_copy_has_what_the_table_says(database):
    assert list_exported_columns() == IN_A_COPY


def test_a_copy_tells_no_secret(database):
    columns = [
        f"{holding.key}.{column.name}"
        for holding in personal_data.CATEGORIES.values()
        for column in holding.exported
        if any(word in column.name for word in SECRET)
    ]
    assert columns == []


def test_what_is_kept_as_it_is_when_somebody_is_erased_is_known(database):
    kept = {
        key
        for key, each in personal_data.CATEGORIES.items()
        if each.on_erasure is personal_data.Erasure.KEPT
    }
    assert kept == KEPT
    assert [each.key for each in personal_data.CATEGORIES.values() if not each.reason] == []
