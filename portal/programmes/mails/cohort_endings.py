"""Letters about what ends with a cohort, and what comes back with it."""

from collections.abc import Iterable, Sequence

from portal.core.wording import N_, Quotation
from portal.models import Application, Participation, Person
from portal.platform.mail import Letter
from portal.programmes.mails import cohorts, decisions

WHY = N_("Why: %(reason)s")


def application_ended(
    application: Application, people: Iterable[Person], *, offered: bool
) -> Sequence[Letter]:
    """Tell applicants that no place comes of their application any more, and why."""
    over = N_("“%(cohort)s” takes no more companies, so %(applicant)s’s application ends here.")
    no_place = N_("“%(cohort)s” takes no more companies, so we have to take back our offer of a"
                  " place to %(applicant)s.")  # fmt: skip
    paragraphs = (
        no_place if offered else over,
        WHY,
        N_("You can still read what you wrote. Its page says until when we keep it."),
    )
    words = (N_("“%(cohort)s” takes no more companies"), paragraphs)
    values = decisions.sentence_values(application, None)
    return [decisions.letter(application, person, words, values=values) for person in people]


def application_reinstated(
    application: Application, people: Iterable[Person], *, reason: str | Quotation
) -> Sequence[Letter]:
    """Tell applicants that their application goes on after all."""
    paragraphs = (
        N_("We told you that “%(cohort)s” takes no more companies. That is taken back, and"
           " %(applicant)s’s application goes on."),
        WHY,
        N_("Open it to see how far it is."),
    )  # fmt: skip
    words = (N_("Your application to “%(call)s” goes on"), paragraphs)
    values = decisions.sentence_values(application, None) | {"reason": reason}
    return [decisions.letter(application, person, words, values=values) for person in people]


def company_finished(
    participation: Participation, people: Iterable[Person], *, reason: str | Quotation
) -> Sequence[Letter]:
    """Tell a company that stayed to the end that it does not graduate, and why."""
    paragraphs = (
        N_("“%(cohort)s” is over, and %(company)s has finished it without graduating."),
        WHY,
        N_("Your results are kept, and you can view them at any time."),
    )
    words = (N_("“%(cohort)s” is over"), paragraphs)
    values = cohorts.sentence_values(participation) | {"reason": reason}
    return [cohorts.about_company(participation, person, words, values=values) for person in people]


def company_reinstated(
    participation: Participation,
    people: Iterable[Person],
    *,
    reason: str | Quotation,
    to_sign: bool = False,
) -> Sequence[Letter]:
    """Tell a company that it is in its cohort again, and those who are `to_sign` to do so."""
    paragraphs: tuple[str, ...] = (N_("%(company)s has its place in “%(cohort)s” again."), WHY)
    if to_sign:
        paragraphs += (cohorts.SIGN_FIRST,)
    words = (N_("%(company)s takes part in “%(cohort)s” again"), paragraphs)
    values = cohorts.sentence_values(participation) | {"reason": reason}
    return [cohorts.about_company(participation, person, words, values=values) for person in people]
