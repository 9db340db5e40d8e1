"""What staff write to companies of a cohort."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID, uuid5

from portal.core.errors import NotAllowed, Refused
from portal.core.wording import N_, Bilingual, Sentence
from portal.models import Actor, Cohort, Participation, Person
from portal.platform import audit, mail
from portal.platform.audit import AuditContext
from portal.platform.cluster import today
from portal.platform.reminders import claim_first_sending
from portal.programmes import policy
from portal.programmes.audit_actions import CohortAction
from portal.programmes.mails import cohort_letters as letters
from portal.programmes.queries.cohort_companies import chosen_companies, people_to_notify
from portal.programmes.queries.cohorts import lock_cohort

NOBODY = Sentence(N_("None of these companies takes part any more. Look at the list again."))
#: How the reminder rules begin that mark a letter as sent to somebody.
SENT = "cohort-letter"

Readers = Mapping[UUID, Sequence[Person]]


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
    """Write to companies of a cohort; the same letter to the same ones goes out once a day."""
    if not policy.manages_programme(actor, cohort):
        raise NotAllowed
    lock_cohort(cohort.id)
    companies = chosen_companies(cohort, ids, actor=actor)
    if not companies:
        raise Refused(NOBODY)
    people = people_to_notify(companies, now=now)
    without = [each for each in companies if not people[each.id]]
    to = sorted(str(each.id) for each in companies)
    key = uuid5(cohort.id, repr((today(now=now), subject, text, to)))
    new = claim_readers(key, people, now=now)
    if not any(new.values()):  # a second click is told what the first did
        return MailingResult(people=sum(map(len, people.values())), without=without)
    about = AuditContext(note=subject.en or subject.nb, details={"companies": len(companies)})
    audit.record(CohortAction.WRITTEN_TO, cohort, actor=actor, now=now, about=about)
    for each in companies:
        mail.queue(*letters.letters(each, new[each.id], subject=subject, text=text, writer=actor))
    return MailingResult(people=sum(map(len, new.values())), without=without)


def claim_readers(key: UUID, people: Readers, *, now: datetime) -> Readers:
    """Return, by company, who has not had a letter yet, and note that they get it now."""
    readers = (person.id for ours in people.values() for person in ours)
    new = claim_first_sending(key, readers, rule=SENT, now=now)
    return {id: [person for person in ours if person.id in new] for id, ours in people.items()}
