"""What the members' room keeps of people in organisations."""

from sqlalchemy import case, func

from portal.core.wording import N_
from portal.members.privacy.personal_data.reasons import ACCOUNTABLE, AGREEMENT, OF_ORGANISATION
from portal.members.privacy.queries.namesakes import mentioned_in_contact_note
from portal.models import (
    Affiliation,
    ContactNote,
    FormerHolder,
    ImportRow,
    Invitation,
    JoiningMessage,
    JoinRequest,
    Membership,
    MembershipApplication,
    MembershipEnquiry,
    MergeRecord,
    Organisation,
    OrganisationProposal,
    StaffGrant,
    Succession,
)
from portal.models.members.merges import former_holder
from portal.platform.organisations import BINDING, still_belongs
from portal.platform.personal_data import (
    DataCategory,
    Erasure,
    by_address,
    by_address_at,
    by_person,
    mentioned_in,
)

APPLICANT_BINDS = still_belongs(
    MembershipApplication.applicant_id,
    MembershipApplication.organisation_id,
    Affiliation.role.in_(BINDING),
)
#: What somebody sent stays as it was; colleagues go on writing in a draft.
SHOWS_ANSWERS = MembershipApplication.submitted_at.is_not(None) | APPLICANT_BINDS
#: A takeover moves ended roles to the buyer, in which nobody had them.
ROLE_HELD_IN = func.coalesce(
    former_holder(Affiliation.id, FormerHolder.is_takeover), Affiliation.organisation_id
)
ORGANISATIONS = (
    DataCategory(
        key="affiliations",
        label=N_("Roles in organisations"),
        model=Affiliation,
        keys=(Affiliation.person_id,),
        belongs_to=by_person(Affiliation.person_id),
        exported=(
            Organisation.display_name.label("organisation"), Affiliation.role, Affiliation.title,
            Affiliation.starts_at, Affiliation.ends_at, Affiliation.reason,
        ),
        joined=lambda rows: rows.join(Organisation, Organisation.id == ROLE_HELD_IN),
        on_erasure=Erasure.NAMELESS,
        reason=OF_ORGANISATION,
        cleared={"title": "", "reason": ""},
    ),
    DataCategory(
        key="successions",
        label=N_("Roles of theirs that need a successor"),
        model=Succession,
        keys=(Succession.person_id, Succession.successor_id),
        belongs_to=by_person(Succession.person_id, Succession.successor_id),
        exported=(
            Organisation.display_name.label("organisation"), Succession.role, Succession.cause,
            Succession.state, Succession.created_at,
        ),
        joined=lambda rows: rows.join(
            Organisation, Organisation.id == Succession.organisation_id
        ),
        on_erasure=Erasure.KEPT,
        reason=N_("The task is the organisation’s. It holds no name."),
    ),
    DataCategory(
        key="staff_roles",
        label=N_("Roles in the cluster’s staff"),
        model=StaffGrant,
        keys=(StaffGrant.person_id,),
        belongs_to=by_person(StaffGrant.person_id),
        exported=(StaffGrant.role, StaffGrant.starts_at, StaffGrant.ends_at),
        on_erasure=Erasure.KEPT,
        reason=N_("Who could do what, and when, must be shown (GDPR, article 5 no. 2)."),
    ),
    DataCategory(
        key="invitations",
        label=N_("Invitations to them"),
        model=Invitation,
        belongs_to=by_address_at(Invitation.email, Invitation.created_at),
        exported=(
            Organisation.display_name.label("organisation"), Invitation.role,
            Invitation.message, Invitation.state, Invitation.created_at,
        ),
        joined=lambda rows: rows.join(Organisation, Organisation.id == Invitation.organisation_id),
        on_erasure=Erasure.DELETED,
        reason=N_("Nobody needs them any more."),
    ),
    DataCategory(
        key="invitations_sent",
        label=N_("Invitations that they sent"),
        model=Invitation,
        keys=(Invitation.invited_by_id,),
        belongs_to=by_person(Invitation.invited_by_id),
        exported=(
            Organisation.display_name.label("organisation"), Invitation.role,
            Invitation.message, Invitation.state, Invitation.created_at,
        ),
        joined=lambda rows: rows.join(Organisation, Organisation.id == Invitation.organisation_id),
        on_erasure=Erasure.NAMELESS,
        reason=N_("They are for others. What was written in them goes."),
        cleared={"message": ""},
    ),
    DataCategory(
        key="requests_to_join",
        label=N_("Requests to join an organisation"),
        model=JoinRequest,
        keys=(JoinRequest.person_id,),
        belongs_to=by_person(JoinRequest.person_id),
        exported=(
            Organisation.display_name.label("organisation"), JoinRequest.message,
            JoinRequest.state, JoinRequest.created_at, JoinRequest.answered_at,
        ),
        joined=lambda rows: rows.join(
            Organisation, Organisation.id == JoinRequest.organisation_id
        ),
        on_erasure=Erasure.DELETED,
        reason=N_("Nobody needs them any more."),
    ),
    DataCategory(
        key="proposed_changes",
        label=N_("Changes to an organisation that they proposed"),
        model=OrganisationProposal,
        keys=(OrganisationProposal.proposed_by_id,),
        belongs_to=by_person(OrganisationProposal.proposed_by_id),
        exported=(
            OrganisationProposal.display_name, OrganisationProposal.legal_name,
            OrganisationProposal.message, OrganisationProposal.state,
            OrganisationProposal.created_at,
        ),
        on_erasure=Erasure.NAMELESS,
        reason=OF_ORGANISATION,
        cleared={"message": ""},
    ),
    DataCategory(
        key="membership_applications",
        label=N_("Applications for membership"),
        model=MembershipApplication,
        keys=(MembershipApplication.applicant_id,),
        belongs_to=by_person(MembershipApplication.applicant_id),
        exported=(
            MembershipApplication.reference,
            case((APPLICANT_BINDS, MembershipApplication.state)).label("state"),
            Organisation.display_name.label("organisation"),
            *(case((SHOWS_ANSWERS, column)).label(column.key) for column in (
                MembershipApplication.answers, MembershipApplication.billing_email,
                MembershipApplication.invoice_reference,
            )),
            MembershipApplication.submitted_at,
            case((APPLICANT_BINDS, MembershipApplication.decided_at)).label("decided_at"),
        ),
        joined=lambda rows: rows.join(
            Organisation, Organisation.id == MembershipApplication.organisation_id
        ),
        on_erasure=Erasure.KEPT,
        reason=AGREEMENT,
    ),
    DataCategory(
        key="billing_addresses",
        label=N_("Their address as the one that invoices go to"),
        model=MembershipApplication,
        belongs_to=by_address(MembershipApplication.billing_email),
        on_erasure=Erasure.NAMELESS,
        reason=N_("The organisation names another."),
        cleared={"billing_email": ""},
    ),
    DataCategory(
        key="billing_addresses_of_members",
        label=N_("Their address as the one that a member’s invoices go to"),
        model=Membership,
        belongs_to=by_address(Membership.billing_email),
        on_erasure=Erasure.NAMELESS,
        reason=N_("The organisation names another."),
        cleared={"billing_email": ""},
    ),
    DataCategory(
        key="membership_messages",
        label=N_("What they wrote about an application for membership"),
        model=JoiningMessage,
        keys=(JoiningMessage.person_id,),
        belongs_to=by_person(JoiningMessage.person_id),
        exported=(JoiningMessage.text, JoiningMessage.at),
        on_erasure=Erasure.KEPT,
        reason=AGREEMENT,
    ),
    DataCategory(
        key="enquiries",
        label=N_("Enquiries about membership"),
        model=MembershipEnquiry,
        belongs_to=by_address_at(MembershipEnquiry.email, MembershipEnquiry.created_at),
        exported=(
            MembershipEnquiry.organisation_name, MembershipEnquiry.name, MembershipEnquiry.email,
            MembershipEnquiry.phone, MembershipEnquiry.message, MembershipEnquiry.created_at,
        ),
        on_erasure=Erasure.DELETED,
        reason=N_("Nobody needs them any more."),
    ),
    DataCategory(
        key="talks_with_them",
        label=N_("Talks with them that staff noted"),
        model=ContactNote,
        belongs_to=mentioned_in_contact_note(ContactNote.talked_with),
        on_erasure=Erasure.NAMELESS,
        reason=N_("The talk was with their organisation. The name goes."),
        cleared={"talked_with": ""},
    ),
    DataCategory(
        key="talks_about_them",
        label=N_("Notes of talks that speak of them"),
        model=ContactNote,
        belongs_to=mentioned_in_contact_note(ContactNote.text),
        on_erasure=Erasure.NAMELESS,
        reason=N_("What was written goes; that there was a talk stays."),
        cleared={"text": ""},
    ),
    DataCategory(
        key="merges",
        label=N_("That two accounts of theirs were brought together"),
        model=MergeRecord,
        keys=(MergeRecord.kept_person_id, MergeRecord.lost_person_id),
        belongs_to=by_person(MergeRecord.kept_person_id, MergeRecord.lost_person_id),
        exported=(MergeRecord.state, MergeRecord.created_at, MergeRecord.answered_at),
        on_erasure=Erasure.NAMELESS,
        reason=ACCOUNTABLE,
        cleared={"reason": "", "answer": ""},
    ),
    DataCategory(
        key="imported_rows",
        label=N_("Rows about them in lists that were imported"),
        model=ImportRow,
        belongs_to=mentioned_in(ImportRow.cells, ImportRow.steps, ImportRow.findings),
        on_erasure=Erasure.NAMELESS,
        reason=N_("What was typed goes; how many rows a list had stays."),
        cleared={"cells": [], "steps": [], "findings": [], "registered": {}},
    ),
)  # fmt: skip
