"""Whether an applicant may be asked for figures later: agreed to at sending, and taken back."""

from collections.abc import Sequence
from datetime import datetime
from uuid import UUID

from sqlalchemy import select

from portal.core.errors import NotAllowed
from portal.extensions import db
from portal.models import PORTAL, Actor, Application, Call
from portal.platform import audit
from portal.platform.audit import AuditContext
from portal.platform.locks import lock
from portal.programmes import policy
from portal.programmes.audit_actions import ApplicationAction
from portal.programmes.service.figure_requests import stop_asking


def save_consent(application: Application, *, actor: Actor, now: datetime) -> None:
    """Save the consent to be asked for figures. Whoever agreed becomes lead if there is none."""
    if not policy.binds_applicant(actor, application):
        raise NotAllowed
    lock(application)
    if application.figures_agreed_at is None:
        application.figures_agreed_at = now
        application.lead_id = application.lead_id or actor.id
        audit_consent(ApplicationAction.FIGURES_AGREED, application, actor=actor, now=now)


def take_back(application: Application, *, actor: Actor, now: datetime) -> None:
    """Withdraw the consent for a programme: else another application to it would go on asking."""
    if not policy.binds_applicant(actor, application):
        raise NotAllowed
    for each in applications_to_programme(application):
        withdraw_consent(each, actor=actor, now=now)


def applications_to_programme(application: Application) -> Sequence[Application]:
    """Return a company's applications to the programme of one of them, in the order of locking."""
    theirs = select(Application).filter_by(organisation_id=application.organisation_id)
    same = theirs.join(Application.call).where(Call.programme_id == application.call.programme_id)
    return db.session.scalars(same.order_by(Application.id)).all()


def withdraw_consent(application: Application, *, actor: Actor, now: datetime) -> None:
    """Withdraw the consent of one application, and remove a contact that was kept only for it."""
    lock(application)
    if application.figures_agreed_at is not None:
        application.figures_agreed_at = None
        if application.cleared_at is not None:
            application.remove_contact()
        stop_asking(application, actor=actor, now=now)
        audit_consent(ApplicationAction.FIGURES_TAKEN_BACK, application, actor=actor, now=now)


def end_consents_of_duplicate(organisation_id: UUID, *, now: datetime) -> None:
    """Withdraw the consents that stayed with a merged company: nobody is left who could."""
    theirs = Application.open_to_figures().filter_by(organisation_id=organisation_id)
    for application in db.session.scalars(theirs.order_by(Application.id)).all():
        withdraw_consent(application, actor=PORTAL, now=now)


def audit_consent(
    action: ApplicationAction, application: Application, *, actor: Actor, now: datetime
) -> None:
    """Record it in the timeline of the application."""
    about = AuditContext(organisation_id=application.organisation_id)
    audit.record(action, application, actor=actor, now=now, about=about)
