"""Cohorts in a merge of organisations: one company has one place in each."""

from uuid import UUID

from sqlalchemy import Select, and_, or_, select, union

from portal.core.errors import Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.models import (
    Application,
    ApplicationState,
    Call,
    CompanyFate,
    FigureRequest,
    Offer,
    OfferState,
    Organisation,
    Participation,
)
from portal.models.programmes.cohorts import has_begun

SECOND_PLACE = Sentence(
    N_("One of the two has an offer for a cohort in which the other has a place or an offer, or had"
       " a place. Have the offer declined or taken back first.")
)  # fmt: skip


def check_offers(survivor: Organisation, duplicate: Organisation) -> None:
    """Refuse a merge after which an offer would hold a place that nobody can take."""
    for one, other in ((survivor, duplicate), (duplicate, survivor)):
        taken = union(select_places(other), select_offers(other))
        if db.session.scalar(select_offers(one).where(Offer.cohort_id.in_(taken)).limit(1)):
            raise Refused(SECOND_PLACE)


def select_places(organisation: Organisation) -> Select[UUID]:
    """Select the cohorts in which a company has a place, or had one."""
    return select(Participation.cohort_id).filter_by(organisation_id=organisation.id)


def select_offers(organisation: Organisation) -> Select[UUID]:
    """Select the cohorts for which a company has an open offer."""
    return (
        select(Offer.cohort_id)
        .join(Offer.application)
        .where(Application.organisation_id == organisation.id, Offer.state == OfferState.OPEN)
    )


def select_ending_waits(survivor: Organisation, duplicate: Organisation) -> Select[UUID]:
    """Select the applications by which one waits for a cohort in which the other keeps a place."""
    present = Participation.left_on.is_(None)
    own = select_places(survivor).where(present)
    moving = select_places(duplicate).where(
        present, Participation.cohort_id.not_in(select_places(survivor))
    )
    has_place = or_(
        and_(Application.organisation_id == duplicate.id, Call.cohort_id.in_(own)),
        and_(Application.organisation_id == survivor.id, Call.cohort_id.in_(moving)),
    )
    waiting = Application.state == ApplicationState.WAITLISTED
    return select(Application.id).join(Application.call).where(waiting, has_place)


def select_not_begun(survivor: Organisation, duplicate: Organisation) -> Select[UUID]:
    """Select the cohorts in which both have a place, and the duplicate alone began."""
    began = select_places(duplicate).where(*has_begun())
    return select_places(survivor).where(~and_(*has_begun()), Participation.cohort_id.in_(began))


def select_reported_ends(organisation: Organisation) -> Select[UUID]:
    """Select the answers, also a register's, that say that a company has closed or was sold."""
    return select(FigureRequest.id).where(
        FigureRequest.organisation_id == organisation.id,
        FigureRequest.fate.in_((CompanyFate.CLOSED, CompanyFate.SOLD)),
    )


def carry_agreements(survivor: Organisation, duplicate: Organisation) -> None:
    """Note at a place that moved what was signed for it, where its application stayed behind."""
    signed = (
        select(Participation, Offer)
        .join(Participation.application)
        .join(Application.offers)
        .where(Participation.organisation_id == survivor.id, Participation.agreement_id.is_(None))
        .where(Application.organisation_id == duplicate.id, Offer.state == OfferState.ACCEPTED)
        .execution_options(populate_existing=True)
    )
    for place, offer in db.session.execute(signed).all():
        place.agreement_id, place.signed_at = offer.agreement_id, offer.answered_at
        place.signed_name, place.signed_by_id = offer.accepted_name or "", offer.answered_by_id
