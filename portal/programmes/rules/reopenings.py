"""When staff can ask an applicant to correct what was sent."""

from datetime import datetime

from portal.core.wording import N_, InZone, Sentence
from portal.models import Application
from portal.programmes.rules.answers import CORRECTED, not_answerable

DECIDED = Sentence(N_("A decision is prepared. Take it back first, then open sections again."))
STILL_OPEN = Sentence(N_("The applicant can correct everything still. Write to them instead."))


def being_corrected(application: Application, *, now: datetime) -> Sentence | None:
    """Say that the applicant is correcting sections that staff opened again, if so."""
    reopening = application.reopening
    if reopening is None or now >= reopening.until:
        return None
    until = {"when": InZone(reopening.until, application.call.zone)}
    text = N_(
        "The applicant can correct sections until %(when)s. Decide after that, or close them."
    )
    return Sentence(text, until)


def not_reopenable(application: Application, *, decided: bool, now: datetime) -> Sentence | None:
    """Say why sections cannot be opened again, if so."""
    if application.state not in CORRECTED:
        state = {"state": application.state}
        return Sentence(N_("Nothing can be corrected. The application is “%(state)s”."), state)
    if application.reopening is None and not not_answerable(application, now=now):
        return STILL_OPEN
    return DECIDED if decided else None
