"""When one organisation can be given more time than others."""

from datetime import datetime

from portal.core.wording import N_, InZone, Sentence
from portal.models import Application, ApplicationState, Call, CallState, DeadlineExtension
from portal.programmes.rules.calls import not_open, promised_too_early

EXTENDABLE = frozenset({ApplicationState.DRAFT, ApplicationState.SUBMITTED})


def not_extendable(call: Call, application: Application | None) -> Sentence | None:
    """Say that more time would change nothing, if so."""
    if call.state is not CallState.PUBLISHED:
        text = N_("This call is “%(state)s”, so nobody can be given more time.")
        return Sentence(text, {"state": call.state})
    if application is not None and application.state not in EXTENDABLE:
        text = N_("Their application is “%(state)s”. More time would change nothing.")
        return Sentence(text, {"state": application.state})
    return None


def not_taken_back(extension: DeadlineExtension, *, sent: bool, now: datetime) -> Sentence | None:
    """Say why an organisation keeps the time that it was given, if so."""
    if sent:
        return Sentence(N_("They have sent their application, so they keep the time they had."))
    call = extension.call
    if call.state is not CallState.PUBLISHED or extension.until <= max(now, call.closes_at):
        return Sentence(N_("They have no more time than others."))
    return None


def not_open_for(call: Call, *, closes_at: datetime, now: datetime) -> Sentence | None:
    """Say why staff cannot begin for an organisation that has until `closes_at`, if so."""
    reason = not_open(call, now=now, closes_at=closes_at)
    if reason is None or call.state is not CallState.PUBLISHED or now < closes_at:
        return reason
    text = N_("They could apply until %(when)s. Give them more time first, then begin.")
    return Sentence(text, {"when": InZone(closes_at, call.zone)})


def no_extension(
    call: Call, until: datetime, *, closes_at: datetime, now: datetime
) -> Sentence | None:
    """Say why this is no later deadline for an organisation that has until `closes_at`, if so."""
    if until <= now:
        return Sentence(N_("This time has passed. Choose a later one."))
    if until <= closes_at:
        when = {"when": InZone(closes_at, call.zone)}
        return Sentence(N_("They have until %(when)s already. Choose a later time."), when)
    return promised_too_early(call.decision_on, until, call.zone)
