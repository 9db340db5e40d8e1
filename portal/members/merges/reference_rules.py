"""What a merge does with each foreign key to the duplicate: a table, and the step that does it.

A test compares it with the models: a new key to a person or an organisation needs a line here. Only
keys to who did something (`…by_id`) have none: they always stay as history.
"""

from collections.abc import Mapping
from uuid import UUID

from sqlalchemy import (
    Column,
    ColumnElement,
    delete,
    false,
    func,
    literal,
    select,
    union_all,
    update,
)

from portal.core.vocabulary import Word
from portal.core.wording import N_
from portal.extensions import db
from portal.models import Base
from portal.models.members.merges import Mergeable


class ReferenceRule(Word):
    """What becomes of rows when what they point to becomes a part of another.

    What moves or is removed does so by `apply_rules`, what ends in its own way before that.
    """

    MOVES = "moves", N_("Moves"), "good"
    REMOVED = "removed", N_("No longer valid"), "bad"
    ENDS = "ends", N_("No longer valid"), "bad"
    STAYS = "stays", N_("Stays as history")


MOVES, REMOVED, ENDS, STAYS = ReferenceRule

RULES: Mapping[str, ReferenceRule] = {
    # Keys to people. What gives access never moves: roles are asked for afresh, sign-ins end, and a
    # place at an event is found again by whoever proves its address.
    "address_claim.person_id": REMOVED,
    "affiliation.person_id": MOVES,
    "application.lead_id": MOVES,
    "application_message.author_id": STAYS,
    "article.author_id": STAYS,
    "assessment_expert.person_id": STAYS,
    "assessment_task.owner_id": MOVES,
    "audit_event.actor_id": STAYS,
    "audit_redaction.person_id": STAYS,
    "authenticator_app.person_id": REMOVED,
    "ballot_deputy.person_id": REMOVED,
    "ballot_option.person_id": STAYS,
    "body_seat.person_id": ENDS,
    "calendar_feed.person_id": REMOVED,
    "call.contact_id": STAYS,
    "cohort.manager_id": STAYS,
    "conflict_of_interest.person_id": MOVES,
    "consent_event.person_id": STAYS,
    "consultation_response.author_id": STAYS,
    "consultation_response.person_id": STAYS,
    "contact_note.author_id": STAYS,
    "delegate.person_id": ENDS,
    "delegate_history.actor_id": STAYS,
    "email_address.person_id": ENDS,
    "event.contact_id": STAYS,
    "evidence_document.owner_id": MOVES,
    "factor_removal.person_id": STAYS,
    "figure_request.contact_id": MOVES,
    "follow_up.owner_id": MOVES,
    "former_delegate.person_id": STAYS,
    "help_message.author_id": STAYS,
    "initiative_person.person_id": REMOVED,
    "issuer_identity.person_id": REMOVED,
    "join_request.person_id": MOVES,
    "joining_message.person_id": STAYS,
    "login_session.person_id": ENDS,
    "membership_application.applicant_id": STAYS,
    "membership_application.handler_id": STAYS,
    "mentor.person_id": ENDS,
    "merge_record.kept_person_id": STAYS,
    "merge_record.lost_person_id": STAYS,
    "milestone.owner_id": MOVES,
    "news_feed.person_id": REMOVED,
    "office_post.person_id": MOVES,
    "one_time_token.person_id": REMOVED,
    "outgoing_mail.person_id": STAYS,
    "participation.responsible_id": MOVES,
    "passkey.person_id": REMOVED,
    "person.merged_into_id": MOVES,
    "person_visibility.person_id": REMOVED,
    "personal_export.person_id": STAYS,
    "privacy_request.person_id": STAYS,
    "recovery_code.person_id": REMOVED,
    "recusal.person_id": MOVES,
    "removed_address.person_id": STAYS,
    "reviewer.person_id": STAYS,
    "reviewer_tie.person_id": MOVES,
    "seat_request.person_id": ENDS,
    "sign_in_link.person_id": REMOVED,
    "staff_grant.person_id": ENDS,
    "strategy_action.owner_id": MOVES,
    "succession.person_id": MOVES,
    "succession.successor_id": MOVES,
    "unsent_form.person_id": REMOVED,
    "written_procedure.owner_id": MOVES,
    # Keys to organisations. Who belongs to it keeps what they are in the other, or asks to join it.
    "affiliation.organisation_id": MOVES,
    "aid_declaration.organisation_id": REMOVED,
    "aid_entry.organisation_id": STAYS,  # what was given to either counts for the one that is left
    "aid_history.organisation_id": REMOVED,
    "aid_hold.organisation_id": MOVES,
    "application.organisation_id": MOVES,
    "article.proposed_for_id": MOVES,
    "article_organisation.organisation_id": MOVES,
    "ballot_deputy.organisation_id": STAYS,
    "ballot_entitlement.organisation_id": MOVES,
    "ballot_option.organisation_id": STAYS,
    "body_seat.organisation_id": MOVES,
    "company_accounts.organisation_id": MOVES,
    "company_group_link.organisation_id": MOVES,
    "company_record.organisation_id": REMOVED,
    "consultation_response.organisation_id": MOVES,
    "contact_note.organisation_id": MOVES,
    "control_link.child_id": MOVES,
    "control_link.parent_id": MOVES,
    "deadline_extension.organisation_id": MOVES,
    "delegate.organisation_id": MOVES,
    "figure_request.organisation_id": MOVES,
    "former_holder.organisation_id": STAYS,
    "help_request.organisation_id": MOVES,
    "initiative_partner.organisation_id": MOVES,
    "initiative_person.organisation_id": MOVES,
    "invitation.organisation_id": STAYS,
    "join_request.organisation_id": MOVES,
    "login_session.acting_id": ENDS,
    "member_attendance.organisation_id": STAYS,
    "membership.organisation_id": MOVES,
    "membership_application.organisation_id": MOVES,
    "merge_record.kept_organisation_id": STAYS,
    "merge_record.lost_organisation_id": STAYS,
    "organisation.merged_into_id": MOVES,
    "organisation_domain.organisation_id": REMOVED,
    "organisation_proposal.organisation_id": MOVES,
    "organisation_service.organisation_id": STAYS,
    "organisation_tag.organisation_id": STAYS,
    "participation.organisation_id": MOVES,
    "registration.organisation_id": MOVES,
    "renewal_line.organisation_id": STAYS,
    "reviewer_tie.organisation_id": MOVES,
    "seat_request.organisation_id": MOVES,
    "succession.organisation_id": MOVES,
}

#: What a table holds, or one key of it, as a preview names it; the others are named by none.
TABLE_LABELS: Mapping[str, str] = {
    "affiliation": N_("Roles in organisations, as history"),
    "aid_hold": N_("Aid that it is offered"),
    "application": N_("Applications to programmes"),
    "article": N_("Proposed stories"),
    "article_organisation": N_("Stories about it"),
    "assessment_task": N_("Tasks for the label"),
    "authenticator_app": N_("Authenticator apps"),
    "body_seat": N_("Seats in bodies"),
    "body_seat.organisation_id": N_("Seats in bodies, as history"),
    "calendar_feed": N_("Private calendar"),
    "company_accounts": N_("Annual accounts"),
    "company_group_link": N_("Links in its group"),
    "consultation_response": N_("Answers to consultations"),
    "contact_note": N_("Notes of talks"),
    "control_link": N_("Companies under one control"),
    "delegate": N_("Places at events"),
    "email_address": N_("E-mail addresses"),
    "evidence_document": N_("Documents for the label"),
    "figure_request": N_("Figures"),
    "follow_up": N_("Tasks after resolutions"),
    "help_request": N_("Requests for help"),
    "initiative_partner": N_("Initiatives that it carries"),
    "initiative_person": N_("Roles in initiatives"),
    "initiative_person.organisation_id": N_("Roles in initiatives, as history"),
    "invitation": N_("Invitations"),
    "issuer_identity": N_("Sign-in by others"),
    "join_request": N_("Requests to join"),
    "login_session": N_("Signed in"),
    "membership": N_("Memberships"),
    "membership_application": N_("Applications for membership"),
    "mentor": N_("That they are a mentor of companies"),
    "milestone": N_("Milestones"),
    "news_feed": N_("Private news feed"),
    "office_post": N_("Posts in the office"),
    "organisation_domain": N_("Domains"),
    "organisation_proposal": N_("Proposed names and numbers"),
    "participation": N_("Parts in cohorts"),
    "passkey": N_("Passkeys"),
    "recovery_code": N_("Recovery codes"),
    "recusal": N_("Items of meetings that they stepped out of"),
    "registration": N_("Registrations for events"),
    "reviewer_tie": N_("Ties that reviewers named"),
    "staff_grant": N_("Staff roles"),
    "succession": N_("Successors to name"),
}


def columns_to(row: Mergeable) -> list[Column[UUID]]:
    """Return every column that points to people, or to organisations."""
    return [
        key.parent
        for table in Base.metadata.sorted_tables
        for key in table.foreign_keys
        if key.column.table.name == row.__tablename__
    ]


def count_references(
    row: Mergeable, *, but: Mapping[str, ColumnElement[bool]] | None = None
) -> dict[str, int]:
    """Count the rows that point to one, by column. Columns without any are left out."""
    counts = [
        select(literal(str(column)).label("key"), func.count().label("number")).where(
            column == row.id, ~(but or {}).get(column.table.name, false())
        )
        for column in columns_to(row)
    ]
    return {key: number for key, number in db.session.execute(union_all(*counts)) if number}


def apply_rules(
    survivor: Mergeable, duplicate: Mergeable, *, stay: Mapping[str, ColumnElement[bool]]
) -> None:
    """Move or remove the rows that point to the duplicate, but for those that `stay`."""
    db.session.flush()
    for column in columns_to(duplicate):
        table, theirs = column.table, column == duplicate.id
        rule = RULES.get(str(column))
        if rule is ReferenceRule.MOVES:
            values: dict[str, object] = {column.name: survivor.id}
            if "version" in table.c:
                values["version"] = table.c.version + 1
            moves = update(table).where(theirs, ~stay.get(table.name, false()))
            db.session.execute(moves.values(values))
        elif rule is ReferenceRule.REMOVED:
            db.session.execute(delete(table).where(theirs))
