"""What is done with requests about people's own data."""

from collections import Counter
from dataclasses import replace
from datetime import datetime
from uuid import uuid4

from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.wording import N_, Sentence
from portal.core.workflow import Step
from portal.extensions import db
from portal.members.accounts.policy import membership_staff
from portal.members.privacy import data_exports, mails, policy, rules
from portal.members.privacy.audit_actions import PrivacyAction
from portal.members.privacy.queries import requests
from portal.members.privacy.workflow import REQUEST
from portal.models import Actor, Person, PrivacyKind, PrivacyRequest
from portal.platform import audit, cluster, mail, personal_data
from portal.platform.audit import AuditContext
from portal.platform.language import translate

UNDER_WAY = Sentence(N_("This was asked already, and is under way."))
UNKNOWN = Sentence(
    N_("The portal finds nothing under this address. Ask whether they have used another one.")
)
NO_ACCOUNT = N_(
    "No account has this address, but the portal holds data under it: %(kinds)s. Ask them to make"
    " an account with it; a copy or an erasure then covers these data too."
)
OWN_PAGE = Sentence(N_("Ask for yourself on your own page."))
ERASED_THERE = Sentence(N_("Erasing has a page of its own, with a preview."))


def deadline_zone() -> str:
    """Return the time zone in which deadlines end."""
    profile = cluster.profile()
    return profile.zone if profile else "Europe/Oslo"


def request_privacy(
    kind: PrivacyKind, message: str, *, actor: Actor, now: datetime
) -> PrivacyRequest:
    """Ask something about one's own data."""
    person = db.session.get_one(Person, actor.id, with_for_update=True)
    return create_request(person, kind, message, received_at=now, actor=actor, now=now)


def enter_request(
    address: str,
    kind: PrivacyKind,
    message: str,
    *,
    received_at: datetime,
    actor: Actor,
    now: datetime,
) -> PrivacyRequest:
    """Write down what somebody asked by letter or by phone, and when it came."""
    if not membership_staff(actor):
        raise NotAllowed
    person = requests.person_by_address(address)
    if person is None:
        raise Mistake("email", describe_data_under(address))
    if person.id == actor.id:
        raise Mistake("email", OWN_PAGE)
    return create_request(person, kind, message, received_at=received_at, actor=actor, now=now)


def describe_data_under(address: str) -> Sentence:
    """Say what is kept under an address that no account has: as a delegate's, say."""
    # The address stands in for the name: an empty one would match every empty name.
    stranger = personal_data.DataSubject(id=uuid4(), name=address, addresses=(address,))
    found = personal_data.count_rows(stranger)
    kinds = [
        translate(each.label) for key, each in personal_data.CATEGORIES.items() if key in found
    ]
    return Sentence(NO_ACCOUNT, {"kinds": "; ".join(kinds)}) if kinds else UNKNOWN


def create_request(
    person: Person,
    kind: PrivacyKind,
    message: str,
    *,
    received_at: datetime,
    actor: Actor,
    now: datetime,
) -> PrivacyRequest:
    """Create a request with its deadline, and confirm it by e-mail."""
    if requests.is_under_way(person.id, kind):
        raise Refused(UNDER_WAY)
    row = PrivacyRequest(
        person_id=person.id,
        asked_by_id=actor.id,
        kind=kind,
        wish=message,
        received_at=received_at,
        due_at=rules.due_at(received_at, deadline_zone()),
        preview={},
        created_at=now,
    )
    db.session.add(row)
    db.session.flush()
    mail.queue(mails.request_received(row, now=now))
    audit_request(PrivacyAction.ASKED, row, actor=actor, now=now)
    return row


def audit_request(
    action: PrivacyAction,
    row: PrivacyRequest,
    *,
    actor: Actor,
    now: datetime,
    step: Step | None = None,
) -> None:
    """Write down what was done with a request; what it says stays out of the audit."""
    details = {"kind": row.kind.value}
    audit.record(action, row, actor=actor, now=now, about=AuditContext(step=step, details=details))


def check_identity(row: PrivacyRequest, how: str, *, actor: Actor, now: datetime) -> None:
    """Say how it was made sure who asks; for erasing, count what there is of them."""
    step = REQUEST.make("check", row, actor=actor, now=now)
    row.checked_at, row.checked_by_id, row.identity = now, actor.id, how
    if row.kind is PrivacyKind.ERASE:
        row.preview = count_personal_data(row.person)
    audit_request(PrivacyAction.CHECKED, row, actor=actor, now=now, step=step)


def count_personal_data(person: Person) -> dict[str, int]:
    """Count by category what there is of somebody and of the accounts merged into theirs."""
    counts = Counter(personal_data.count_rows(requests.erasure_subject(person)))
    for account in requests.merged_accounts(person.id):
        subject = requests.erasure_subject(account)
        if account.name == person.name:  # texts with this name are counted already
            subject = replace(subject, name="")
        counts.update(personal_data.count_rows(subject))
    return dict(counts)


def check_anew(row: PrivacyRequest, *, actor: Actor, now: datetime) -> None:
    """Void an identity check whose author has lost the right to make it."""
    step = REQUEST.make("check_anew", row, actor=actor, now=now)
    row.checked_by = row.checked_at = None
    row.identity, row.preview = "", {}
    audit_request(PrivacyAction.UNCHECKED, row, actor=actor, now=now, step=step)


def why_closed(row: PrivacyRequest, step: str, *, actor: Actor, now: datetime) -> Sentence | None:
    """Say that a request is past a step, or has not come to it, if so."""
    if row.closed_at is not None:
        return Sentence(N_("This request is closed."))
    if step == "extend":
        return rules.cannot_extend(row, now=now)
    return REQUEST.why_closed(step, row, actor=actor)


def extend_deadline(row: PrivacyRequest, reason: str, *, actor: Actor, now: datetime) -> None:
    """Take two months more, and say why."""
    if not policy.handles_request(actor, row):
        raise NotAllowed
    if why_not := why_closed(row, "extend", actor=actor, now=now):
        raise Refused(why_not)
    row.extended_at, row.extension = now, reason
    months = rules.MONTHS + rules.MORE_MONTHS
    row.due_at = rules.due_at(row.received_at, deadline_zone(), months=months)
    mail.queue(mails.request_extended(row, now=now))
    audit_request(PrivacyAction.EXTENDED, row, actor=actor, now=now)


def refuse_request(row: PrivacyRequest, reason: str, *, actor: Actor, now: datetime) -> None:
    """Do not do what was asked, and say why."""
    close_request(row, "refuse", reason, actor=actor, now=now)
    record_closed(PrivacyAction.REFUSED, row, actor=actor, now=now)


def strike_request(row: PrivacyRequest, reason: str, *, actor: Actor, now: datetime) -> None:
    """Take back a request that staff wrote down for the wrong person, kind or day."""
    close_request(row, "strike", reason, actor=actor, now=now)
    row.wish, row.identity, row.preview = "", "", {}  # they may be somebody else's
    record_closed(PrivacyAction.WITHDRAWN, row, actor=actor, now=now)


def finish_request(row: PrivacyRequest, answer: str, *, actor: Actor, now: datetime) -> None:
    """Say what was done. Whoever wants to see what we hold gets a copy."""
    if row.kind is PrivacyKind.ERASE:
        raise Refused(ERASED_THERE)
    close_request(row, "finish", answer, actor=actor, now=now)
    if row.kind is PrivacyKind.ACCESS:
        data_exports.begin_export(row.person, now=now)
    record_closed(PrivacyAction.FINISHED, row, actor=actor, now=now)


def close_request(
    row: PrivacyRequest, move: str, answer: str, *, actor: Actor, now: datetime
) -> None:
    """End a request with an answer."""
    with db.session.no_autoflush:  # the row meets its constraints only with its answer
        REQUEST.make(move, row, actor=actor, now=now)
        row.closed_at, row.closed_by_id, row.answer = now, actor.id, answer


def record_closed(
    action: PrivacyAction, row: PrivacyRequest, *, actor: Actor, now: datetime
) -> None:
    """Write down how a request ended, and tell whoever asked."""
    audit_request(action, row, actor=actor, now=now)
    mail.queue(mails.request_answered(row, now=now))


def withdraw_request(row: PrivacyRequest, *, actor: Actor, now: datetime) -> None:
    """Take back what one asked."""
    close_request(row, "withdraw", "", actor=actor, now=now)
    audit_request(PrivacyAction.WITHDRAWN, row, actor=actor, now=now)
