"""Erasing a person in one transaction: rows are deleted or anonymised.

Rows that others refer to stay, with a key to a person without name or address. In the append-only
audit, names are emptied in the lines that `AuditRedaction` lists.
"""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from uuid import UUID

from sqlalchemy import ColumnElement, Uuid, and_, delete, insert, literal, or_, select, update

from portal.core.errors import NotAllowed, Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.members.accounts.queries.email_owners import has_staff_role
from portal.members.accounts.service.accounts import owner_as_actor
from portal.members.organisations.service import affiliations
from portal.members.privacy import data_exports, mails, policy
from portal.members.privacy.audit_actions import PrivacyAction
from portal.members.privacy.queries import namesakes, requests
from portal.members.privacy.service import audit_request, check_anew, close_request
from portal.members.privacy.workflow import PERSON
from portal.models import (
    Actor,
    AuditEvent,
    AuditRedaction,
    EmailAddress,
    Job,
    MailState,
    OutgoingMail,
    Person,
    PrivacyKind,
    PrivacyRequest,
    PrivacyState,
)
from portal.models.base import Moment
from portal.platform import audit, jobs, mail, personal_data, signals
from portal.platform.approvals import still_counts
from portal.platform.audit import AuditContext
from portal.platform.auth.sessions import end_sessions
from portal.platform.locks import lock_account
from portal.platform.personal_data import DataSubject

FORGET = "members.forget_words"
#: Categories that the code below erases, and not their own declaration.
BY_HAND = ("account", "copies", "letters", "letters_about_them", "work")
#: Categories whose rows are about the person, so that a reason given for one need not name them.
WITH_REASONS = ("events", "factor_removals", "merges")
#: What is true of letters that wait no longer.
SENT_OR_REFUSED = or_(OutgoingMail.state == MailState.SENT, OutgoingMail.refused_at.is_not(None))

ALONE = Sentence(
    N_("They are the last administrator of %(names)s. Let them name a successor first. If there is"
       " nobody to name, press “End the role” among the organisation’s people.")
)  # fmt: skip
WORKS_HERE = Sentence(N_("They work for the cluster. Their roles have to end first."))
NOT_ASKED = Sentence(N_("Nobody asked for this to be erased."))
GONE = Sentence(N_("This was erased already."))


def reason_against_erasure(person: Person, *, now: datetime) -> Sentence | None:
    """Say what has to be done before somebody can be erased."""
    if person.pseudonymised_at is not None:
        return GONE
    if has_staff_role(person.id, now=now):
        return WORKS_HERE
    names = requests.alone_in(person.id)
    return Sentence(ALONE.text, {"names": ", ".join(names)}) if names else None


def erase_person(row: PrivacyRequest, answer: str, *, actor: Actor, now: datetime) -> bool:
    """Erase whom a request is about: by another than the one who checked who asks.

    Return whether that is done. Where the first may not handle requests any more, who asks is
    checked anew.
    """
    if row.kind is not PrivacyKind.ERASE:
        raise Refused(NOT_ASKED)
    if not policy.finishes_request(actor, row):
        raise NotAllowed
    waits = row.state is PrivacyState.CHECKED
    if waits and not still_counts(row.checked_by_id, policy.handles_request, row, now=now):
        check_anew(row, actor=actor, now=now)
        return False
    lock_account(row.person_id)
    for place in requests.live_affiliations(row.person_id):
        affiliations.lock_organisation(
            place.organisation_id
        )  # before the person, as when a role is given
    person = db.session.get_one(Person, row.person_id, with_for_update=True)
    if reason := reason_against_erasure(person, now=now):
        raise Refused(reason)
    goodbye = mails.farewell(person, answer, categories_kept(row))
    close_request(row, "finish", "", actor=actor, now=now)  # the answer is in the letter alone
    wipe_identity(person, goodbye=goodbye, actor=actor, now=now)
    details = {"request": str(row.id)}
    audit.record(
        PrivacyAction.ERASED, person, actor=actor, now=now, about=AuditContext(details=details)
    )
    return True


def categories_kept(row: PrivacyRequest) -> list[personal_data.DataCategory]:
    """Return the kinds of somebody's data that stay, as counted when it was checked who asks."""
    held = (each for key, each in personal_data.CATEGORIES.items() if row.preview.get(key))
    return [each for each in held if each.on_erasure is not personal_data.Erasure.DELETED]


def wipe_identity(
    person: Person,
    *,
    goodbye: mail.Letter | None = None,
    by_name: bool = True,
    actor: Actor,
    now: datetime,
) -> None:
    """Remove all that identifies somebody, also in accounts that became a part of theirs.

    `goodbye` is the last letter, where it is not the usual one. Unless `by_name`, texts that have
    only their name stay. The caller checks rights.
    """
    goodbye = goodbye or mails.farewell(person)
    for place in requests.live_affiliations(person.id):
        affiliations.end_affiliation(place, actor=actor, now=now)
    accounts = (person, *requests.merged_accounts(person.id))
    for account in accounts:
        signals.send(signals.ACCOUNT_ENDED, account, now=now)
    end_sessions(person.id, now=now, reason="erased")
    withdraw_requests(person, actor=actor, now=now)
    for account in accounts:
        wipe_account(account, by_name=by_name, actor=actor, now=now)
    db.session.expire_all()
    mail.queue(goodbye)


def withdraw_requests(person: Person, *, actor: Actor, now: datetime) -> None:
    """Close what else somebody asked, in their name: nobody is left to answer."""
    for row in requests.open_requests_of(person.id):
        close_request(row, "withdraw", "", actor=owner_as_actor(person), now=now)
        audit_request(PrivacyAction.WITHDRAWN, row, actor=actor, now=now)


def wipe_account(person: Person, *, by_name: bool = True, actor: Actor, now: datetime) -> None:
    """Delete or empty the rows of one account."""
    whose = requests.erasure_subject(person)
    whose = whose if by_name else replace(whose, name="")
    data_exports.forget_all(person.id)
    anonymise_person(person, actor=actor, now=now)
    empty_audit(whose, now=now)
    personal_data.erase(whose, but=BY_HAND)
    delete_letters_and_jobs(whose, now=now)


def anonymise_person(person: Person, *, actor: Actor, now: datetime) -> None:
    """Close the account, unless a merge did, and leave of it a row without a name."""
    if person.merged_into_id is None:
        PERSON.make("close", person, actor=actor, now=now)
    others = delete(EmailAddress).where(
        EmailAddress.person_id == person.id, EmailAddress.is_primary.is_(False)
    )
    db.session.execute(others, execution_options={"synchronize_session": "fetch"})
    person.name, person.email, person.phone = "", personal_data.erased_address(person.id), ""
    person.password_hash = person.verified_at = person.factor_since = None
    person.last_signed_in_at = person.browsers_from = person.invited_at = None
    person.pseudonymised_at, person.former_addresses = now, None
    db.session.flush()


def empty_audit(whose: DataSubject, *, now: datetime) -> None:
    """Take somebody's name out of the audit, line by line, and note in which lines.

    A line is noted once: perhaps it was, for another whom it names.
    """
    db.session.flush()
    speaks = namesakes.mentioned_in_audit(whose)
    theirs = AuditEvent.actor_id == whose.id
    about = namesakes.audit_lines_about([whose.id])  # perhaps by an earlier name
    about |= or_(*(reasons_about(whose, key) for key in WITH_REASONS))
    noted = select(AuditRedaction.seq).where(AuditRedaction.seq == AuditEvent.seq)
    lines = select(AuditEvent.seq, literal(whose.id, Uuid()), literal(now, Moment())).where(
        or_(theirs, about, speaks), ~noted.exists()
    )
    columns = ["seq", "person_id", "at"]
    db.session.execute(insert(AuditRedaction).from_select(columns, lines))
    quiet = {"synchronize_session": False}
    emptied = update(AuditEvent).where(noted.exists(), theirs).values(actor_name="")
    db.session.execute(emptied, execution_options=quiet)
    emptied = update(AuditEvent).where(noted.exists(), or_(about, speaks)).values(note="")
    db.session.execute(emptied, execution_options=quiet)


def reasons_about(whose: DataSubject, key: str) -> ColumnElement[bool]:
    """Return what is true of the audit's notes on somebody's rows of one category."""
    category = personal_data.CATEGORIES[key]
    rows = select(category.model.__table__.c.id).where(category.belongs_to(whose))
    is_kind = AuditEvent.subject_type == category.model.__tablename__
    return and_(is_kind, AuditEvent.subject_id.in_(rows), AuditEvent.note != "")


def delete_letters_and_jobs(whose: DataSubject, *, now: datetime) -> None:
    """Delete letters to somebody and work for them; empty letters to others that speak of them.

    A letter to somebody else that has not left yet leaves as it is written, and is emptied after.
    """
    quiet = {"synchronize_session": False}
    to_them = personal_data.CATEGORIES["letters"].belongs_to(whose)
    to_them |= OutgoingMail.recipient.in_(whose.addresses)
    ids = [str(id) for id in db.session.scalars(select(OutgoingMail.id).where(to_them))]
    for start in range(0, len(ids), 500):
        keys = [f"{mail.SEND}:{id}" for id in ids[start : start + 500]]
        db.session.execute(delete(Job).where(Job.key.in_(keys)), execution_options=quiet)
    db.session.execute(delete(OutgoingMail).where(to_them), execution_options=quiet)
    speaks = personal_data.CATEGORIES["letters_about_them"].belongs_to(whose)
    about_them = db.session.scalars(select(OutgoingMail.id).where(speaks)).all()
    empty_once_sent(about_them, now=now)
    over = or_(Job.done_at.is_not(None), Job.failed_at.is_not(None))
    work = personal_data.CATEGORIES["work"].belongs_to(whose)
    db.session.execute(delete(Job).where(work, over), execution_options=quiet)


def empty_once_sent(ids: Sequence[UUID], *, now: datetime) -> None:
    """Empty those of some letters that have left, and look at the others again in a day."""
    # Listed first, so that a letter which leaves between the two statements is not missed.
    waiting = select(OutgoingMail.id).where(OutgoingMail.id.in_(ids), ~SENT_OR_REFUSED)
    if letters := [str(id) for id in db.session.scalars(waiting)]:
        jobs.enqueue(FORGET, {"letters": letters}, run_at=now + timedelta(days=1))
    empty_letters(ids)


def empty_letters(ids: Sequence[UUID]) -> None:
    """Empty the words of letters that have left, or never will."""
    left = update(OutgoingMail).where(OutgoingMail.id.in_(ids), SENT_OR_REFUSED)
    empties = personal_data.CATEGORIES["letters_about_them"].cleared
    db.session.execute(left.values(**empties), execution_options={"synchronize_session": False})
