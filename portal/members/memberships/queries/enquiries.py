"""Enquiries of those who would like to become members."""

from uuid import UUID

from sqlalchemy.orm import joinedload

from portal.core.errors import require_found
from portal.extensions import db
from portal.models import (
    Actor,
    EnquiryState,
    MembershipEnquiry,
)
from portal.models.base import is_one_of
from portal.platform.paging import Order, PageOfRows, page

#: Which enquiries still need somebody.
UNANSWERED = (EnquiryState.NEW, EnquiryState.TAKEN)
NEWEST_ENQUIRY = Order(MembershipEnquiry.created_at, MembershipEnquiry.id, descending=True)


def enquiries(everything: bool, mark: str | None, *, actor: Actor) -> PageOfRows:
    """Return a page of enquiries, the newest first; those that need somebody, or all."""
    rows = MembershipEnquiry.visible_to(actor)
    if not everything:
        rows = rows.where(is_one_of(MembershipEnquiry.state, UNANSWERED))
    return page(rows, NEWEST_ENQUIRY, mark)


def enquiry(id: UUID, *, actor: Actor) -> MembershipEnquiry:
    """Find an enquiry."""
    rows = MembershipEnquiry.visible_to(actor).where(MembershipEnquiry.id == id)
    return require_found(db.session.scalar(rows.options(joinedload(MembershipEnquiry.handled_by))))
