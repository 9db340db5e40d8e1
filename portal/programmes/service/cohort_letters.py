"""What staff write to companies of a cohort."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID, uuid5

from portal.core.errors import NotAllowed, Refused
from portal.core.wording import N_, Bilingual, Sentence
from portal.extensions import db
from portal.models import Actor, Cohort, Participation, Reminder
from portal.platform import audit, mail
from portal.platform.audit import About
from portal.platform.cluster import today
from portal.platform.reminders import was_reminded
from portal.programmes import policy
from portal.programmes.audit_actions import CohortAction
from portal.programmes.mails import cohort_letters as letters
from portal.programmes.queries.cohort_companies import chosen_companies, people_to_notify
from portal.programmes.queries.cohorts import lock_cohort

NOBODY = Sentence(N_("None of these companies takes part any more. Look at the list again."))
#: The reminder rule that marks a letter as sent.
SENT = "cohort-letter"


@dataclass(frozen=True)
class MailingResult:
    """To how many people a letter went, and the companies in which there is nobody to write to."""

    people: int
    without: Sequence[Participation]


def write_to_companies(
    cohort: Cohort,
    ids: Sequence[UUID],
    *,
    subject: Bilingual,
    text: Bilingual,
    actor: Actor,
    now: datetime,
) -> MailingResult:
    """Write to companies of a cohort; the same letter to the same people goes out once a day."""
    if not policy.runs(actor, cohort):
        raise NotAllowed
    lock_cohort(cohort.id)
    companies = chosen_companies(cohort, ids, actor=actor)
    if not companies:
        raise Refused(NOBODY)
    people = people_to_notify(companies, now=now)
    result = MailingResult(
        people=sum(len(several) for several in people.values()),
        without=[each for each in companies if not people[each.id]],
    )
    to = sorted((each.id, sorted(one.id for one in people[each.id])) for each in companies)
    key = uuid5(cohort.id, repr((today(now=now), subject, text, to)))
    if was_reminded(key, SENT):
        return result
    db.session.add(Reminder(subject_id=key, rule=SENT, sent_at=now))
    about = About(note=subject.en or subject.nb, details={"companies": len(companies)})
    audit.record(CohortAction.WRITTEN_TO, cohort, actor=actor, now=now, about=about)
    for each in companies:
        theirs = people[each.id]
        mail.queue(*letters.letters(each, theirs, subject=subject, text=text, writer=actor))
    return result
