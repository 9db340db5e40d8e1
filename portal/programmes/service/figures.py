"""Whether an applicant may be asked for figures later: agreed to at sending, and taken back."""

from datetime import datetime

from portal.core.errors import NotAllowed
from portal.models import Actor, Application
from portal.platform import audit
from portal.platform.audit import About
from portal.platform.locks import lock
from portal.programmes import policy
from portal.programmes.audit_actions import ApplicationAction
from portal.programmes.service.figure_requests import stop_asking


def agree(application: Application, *, actor: Actor, now: datetime) -> None:
    """Save the consent to be asked for figures. Whoever agreed becomes lead if there is none."""
    if not policy.binds(actor, application):
        raise NotAllowed
    lock(application)
    if application.figures_agreed_at is None:
        application.figures_agreed_at = now
        application.lead_id = application.lead_id or actor.id
        record(ApplicationAction.FIGURES_AGREED, application, actor=actor, now=now)


def take_back(application: Application, *, actor: Actor, now: datetime) -> None:
    """Withdraw the consent, and remove a contact that was retained only for it."""
    if not policy.binds(actor, application):
        raise NotAllowed
    lock(application)
    if application.figures_agreed_at is not None:
        application.figures_agreed_at = None
        if application.cleared_at is not None:
            application.remove_contact()
        stop_asking(application, actor=actor, now=now)
        record(ApplicationAction.FIGURES_TAKEN_BACK, application, actor=actor, now=now)


def record(
    action: ApplicationAction, application: Application, *, actor: Actor, now: datetime
) -> None:
    """Record it in the timeline of the application."""
    about = About(organisation_id=application.organisation_id)
    audit.record(action, application, actor=actor, now=now, about=about)
