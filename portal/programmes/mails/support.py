"""Letters about the aid that a place brings."""

from datetime import datetime

from portal.core.wording import N_, Bilingual, Sentence
from portal.models import Cohort, Organisation, Person
from portal.platform import mail
from portal.platform.mail import Letter
from portal.programmes.mails.cohorts import why_staff

POSTPONED = (
    N_("%(company)s wants to sign for its place in “%(cohort)s”, and the aid that comes with it"
       " cannot be given today."),
    N_("Why: %(reason)s"),
    N_("Look at the company’s aid, then write to them."),
)  # fmt: skip
STAYS = N_("The place stays theirs.")
STAYS_UNTIL = N_("The place stays theirs until %(until)s.")


def postponement_notice(
    organisation: Organisation,
    cohort: Cohort,
    reason: Sentence,
    *,
    to: Person,
    until: datetime | None = None,
) -> Letter:
    """Tell whoever runs a cohort that a company could not sign, why, and how long it may still."""
    values: dict[str, object] = {
        "company": organisation.display_name, "cohort": Bilingual.of(cohort, "name"),
        "reason": reason, "until": until,
    }  # fmt: skip
    texts = (*POSTPONED, STAYS_UNTIL if until else STAYS)
    return Letter(
        **mail.to(to),
        subject=Sentence(N_("%(company)s cannot sign yet"), values),
        paragraphs=tuple(Sentence(text, values) for text in texts),
        button=(Sentence(N_("See its aid")), mail.link(f"/aid/organisations/{organisation.slug}")),
        why=Sentence(why_staff(cohort, to), values),
    )
