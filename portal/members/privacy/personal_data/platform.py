"""Personal data in the platform's tables: the audit, e-mails, jobs, files."""

from sqlalchemy import ColumnElement, case, false, func, or_

from portal.core.wording import N_
from portal.members.privacy.personal_data.account_bound import deleted_with_account
from portal.members.privacy.personal_data.reasons import ACCOUNTABLE
from portal.models import (
    AuditEvent,
    Job,
    OutgoingMail,
    PersonalExport,
    PrivacyRequest,
    PrivacyState,
    StoredFile,
)
from portal.platform.personal_data import (
    DataCategory,
    DataSubject,
    Erasure,
    by_address_at,
    by_person,
    contains_whole,
    mentioned_in,
)


def about_them(whose: DataSubject) -> ColumnElement[bool]:
    """Return what is true of the audit's lines about somebody that are theirs to read."""
    theirs = (AuditEvent.subject_type == "person") & (AuditEvent.subject_id == whose.id)
    return theirs & AuditEvent.internal.is_(False)


def letters_to(whose: DataSubject) -> ColumnElement[bool]:
    """Return what is true of letters to somebody, and not to who had their address before."""
    to_address = by_address_at(OutgoingMail.recipient, OutgoingMail.created_at)(whose)
    return (OutgoingMail.person_id == whose.id) | (OutgoingMail.person_id.is_(None) & to_address)


#: A name shorter than this stands in many a word of ours.
SHORT = 5
WORDS = (OutgoingMail.subject, OutgoingMail.text, OutgoingMail.html)


def letters_with(identifier: str) -> ColumnElement[bool]:
    """Return what is true of letters that have a name or an address anywhere."""
    return or_(*(contains_whole(column, identifier) for column in WORDS))


def letters_about(whose: DataSubject) -> ColumnElement[bool]:
    """Return what is true of letters to others that speak of somebody.

    A name is looked for in what fills the gaps of their sentences, and not in our own words around
    them; where that is not kept, in all of it.
    """
    named, name = OutgoingMail.named, whose.name
    alone = named.icontains(f"\n{name}\n", autoescape=True)
    in_gaps = contains_whole(named, name) if whose.has_distinct_name else alone
    unknown = func.coalesce(named, "") == ""
    return or_(
        false(),
        *(letters_with(address) for address in whose.addresses),
        *(
            letters_with(address) & (OutgoingMail.created_at <= until)
            for address, until in whose.removed_addresses
        ),
        in_gaps if name else false(),
        unknown & letters_with(name) if len(name) >= SHORT else false(),
    )


FLOOR = (
    DataCategory(
        key="done",
        label=N_("What they did in the portal"),
        model=AuditEvent,
        keys=(AuditEvent.actor_id,),
        belongs_to=by_person(AuditEvent.actor_id),
        exported=(AuditEvent.at, AuditEvent.action, AuditEvent.subject_type),
        on_erasure=Erasure.NAMELESS,
        reason=ACCOUNTABLE,
    ),
    DataCategory(
        key="done_to_them",
        label=N_("What was done with their account"),
        model=AuditEvent,
        belongs_to=about_them,
        exported=(AuditEvent.at, AuditEvent.action),
        on_erasure=Erasure.NAMELESS,
        reason=ACCOUNTABLE,
    ),
    DataCategory(
        key="letters",
        label=N_("E-mails to them"),
        model=OutgoingMail,
        keys=(OutgoingMail.person_id,),
        belongs_to=letters_to,
        exported=(
            OutgoingMail.recipient, OutgoingMail.subject, OutgoingMail.text,
            OutgoingMail.created_at, OutgoingMail.sent_at,
        ),
        on_erasure=Erasure.DELETED,
        reason=N_("Nobody needs them any more. One last letter says that it is done."),
    ),
    DataCategory(
        key="letters_by_them",
        label=N_("E-mails that they wrote to others here"),
        model=OutgoingMail,
        keys=(OutgoingMail.written_by_id,),
        belongs_to=by_person(OutgoingMail.written_by_id),
        exported=(OutgoingMail.subject, OutgoingMail.created_at),
        on_erasure=Erasure.NAMELESS,
        reason=N_("They were written for the cluster. Answers to them then go to its address."),
    ),
    DataCategory(
        key="letters_about_them",
        label=N_("E-mails to others that speak of them"),
        model=OutgoingMail,
        belongs_to=letters_about,
        on_erasure=Erasure.NAMELESS,
        reason=N_("What was written goes; that it was sent stays."),
        cleared={"subject": "", "text": "", "html": "", "calendar": "", "named": ""},
    ),
    DataCategory(
        key="work",
        label=N_("Work done for them in the background"),
        model=Job,
        belongs_to=mentioned_in(Job.arguments, Job.error),
        on_erasure=Erasure.DELETED,
        reason=N_("Nobody needs it any more."),
    ),
    DataCategory(
        key="files",
        label=N_("Files that they uploaded for organisations"),
        model=StoredFile,
        keys=(StoredFile.uploaded_by_id,),
        belongs_to=by_person(StoredFile.uploaded_by_id),
        exported=(StoredFile.name, StoredFile.media_type, StoredFile.size, StoredFile.created_at),
        on_erasure=Erasure.KEPT,
        reason=N_("A logo or an enclosure belongs to the organisation it was uploaded for."),
    ),
    deleted_with_account(
        "copies", N_("Copies of their data"), PersonalExport,
        PersonalExport.asked_at, PersonalExport.ready_at, PersonalExport.expires_at,
    ),
    DataCategory(
        key="privacy_requests",
        label=N_("What they asked about their own data"),
        model=PrivacyRequest,
        keys=(PrivacyRequest.person_id,),
        belongs_to=by_person(PrivacyRequest.person_id),
        exported=(
            PrivacyRequest.kind, PrivacyRequest.state, PrivacyRequest.wish,
            PrivacyRequest.received_at, PrivacyRequest.due_at, PrivacyRequest.closed_at,
            PrivacyRequest.answer,
        ),
        on_erasure=Erasure.NAMELESS,
        reason=N_(
            "That we did what was asked, and when, must be shown (GDPR, article 5 no. 2). What was"
            " written goes."
        ),
        cleared={  # a refusal and an extension must have a reason
            "wish": "", "identity": "",
            "answer": case((PrivacyRequest.state == PrivacyState.REFUSED, "–"), else_=""),
            "extension": case((PrivacyRequest.extended_at.is_not(None), "–"), else_=""),
        },
    ),
)  # fmt: skip
