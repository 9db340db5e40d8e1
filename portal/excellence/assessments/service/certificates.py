"""The certificate of an assessment that was passed, here or before the portal."""

from dataclasses import dataclass
from datetime import date, datetime
from uuid import UUID

from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.wording import N_, Sentence
from portal.excellence.assessments import policy, rules
from portal.excellence.assessments.audit_actions import AssessmentAction
from portal.excellence.assessments.queries import assessments as queries
from portal.excellence.assessments.service.assessments import NO_SET
from portal.extensions import db
from portal.models import Actor, Assessment, AssessmentState
from portal.platform import audit, files
from portal.platform.database import lock_by_name
from portal.platform.files import Upload
from portal.platform.locks import lock
from portal.platform.versions import require_version

NOT_PASSED = Sentence(N_("There is a certificate only for an assessment that was passed."))
BACKWARDS = Sentence(N_("Choose a day after the first."))
TOO_SHORT = Sentence(N_("Choose a day that is not before the certificate ends."))
NOT_YET = Sentence(N_("Choose today or an earlier day."))
HAS_LABEL = Sentence(N_("A label is entered already. Open its assessment to correct it."))


@dataclass(frozen=True, kw_only=True)
class CertificateWords:
    """What a certificate is called, how long it holds, and where it is shown.

    It can be renewed until `renewable_to`, also after it has ended.
    """

    certificate_name: str
    certificate_from: date
    certificate_to: date
    renewable_to: date | None = None
    on_home: bool = False
    on_about: bool = False


def enter_certificate(
    assessment: Assessment,
    words: CertificateWords,
    upload: Upload | None,
    *,
    version: int | None,
    actor: Actor,
    now: datetime,
) -> None:
    """Enter a certificate: what it is called, how long it holds, where the public sees it."""
    if not policy.prepares_assessment(actor, assessment):
        raise NotAllowed
    lock(assessment)
    if assessment.state is not AssessmentState.PASSED:
        raise Refused(NOT_PASSED)
    require_version(
        assessment, version, theirs={name: getattr(assessment, name) for name in vars(words)}
    )
    save_certificate(assessment, words, upload, actor=actor, now=now)


def why_no_earlier_label() -> Sentence | None:
    """Say that a label is known already, or that there are no indicators to file it under."""
    if queries.has_passed():
        return HAS_LABEL
    return None if queries.oldest_set() else NO_SET


def enter_earlier_label(
    words: CertificateWords, upload: Upload | None, *, key: UUID, actor: Actor, now: datetime
) -> Assessment:
    """Enter the label that the cluster won before it had the portal, once for each key."""
    if not policy.membership_staff(actor):
        raise NotAllowed
    lock_by_name("earlier label")
    if existing := db.session.get(Assessment, key):
        return existing
    if reason := why_no_earlier_label():
        raise Refused(reason)
    oldest = queries.oldest_set()  # it is scored with none, and this one is never thrown away
    assessment = Assessment(id=key, indicator_set=oldest, state=AssessmentState.PASSED)
    save_certificate(assessment, words, upload, actor=actor, now=now)
    return assessment


def save_certificate(
    assessment: Assessment,
    words: CertificateWords,
    upload: Upload | None,
    *,
    actor: Actor,
    now: datetime,
) -> None:
    """Store a certificate with its file, and audit it."""
    if words.certificate_to <= words.certificate_from:
        raise Mistake("certificate_to", BACKWARDS)
    if words.renewable_to and words.renewable_to < words.certificate_to:
        raise Mistake("renewable_to", TOO_SHORT)
    if assessment.predates_portal:
        if words.certificate_from > rules.own_day(now):
            raise Mistake("certificate_from", NOT_YET)
        assessment.created_at = rules.midnight(words.certificate_from)
    for name, value in vars(words).items():
        setattr(assessment, name, value)
    db.session.add(assessment)
    if upload:
        replace_file(assessment, upload, actor=actor)
    audit.record(AssessmentAction.CERTIFIED, assessment, actor=actor, now=now)


def replace_file(assessment: Assessment, upload: Upload, *, actor: Actor) -> None:
    """Keep the file of a certificate, and discard the one before."""
    before, owner = assessment.certificate, Assessment.__tablename__
    stored = files.store_upload(upload, owner_type=owner, owner_id=assessment.id, actor=actor)
    assessment.certificate = stored
    db.session.flush()
    if before:
        files.discard(before)
