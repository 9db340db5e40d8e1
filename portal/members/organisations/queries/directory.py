"""The members that everybody may see."""

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import select

from portal.core.errors import require_found
from portal.extensions import db
from portal.members.organisations.queries.organisations import includes_former, with_tags
from portal.models import Actor, Organisation
from portal.models.members.membership import shown_to_all
from portal.platform.auth.who import request_time
from portal.platform.cluster import counting_days


def public_member(slug: str, *, actor: Actor | None) -> Organisation:
    """Find a member that chose to be shown, for anybody. Raises Missing otherwise.

    The address of what became a part of it leads to it.
    """
    members = Organisation.visible_to(None).where(*shown_to_all(*counting_days(now=request_time())))
    public = with_tags(members)
    here = db.session.scalars(public.where(Organisation.slug == slug)).unique().first()
    former = public.where(includes_former(slug))
    return require_found(here or db.session.scalars(former).unique().first())


def members_on_home(*, now: datetime) -> Sequence[Organisation]:
    """Return the newest members, for the public home."""
    public = select(Organisation).where(*shown_to_all(*counting_days(now=now)))
    return db.session.scalars(public.order_by(Organisation.id.desc()).limit(9)).all()


def public_addresses(*, now: datetime) -> Sequence[str]:
    """Return the addresses of all public pages, for the sitemap."""
    rows = select(Organisation.slug).where(*shown_to_all(*counting_days(now=now)))
    return db.session.scalars(rows.order_by(Organisation.name_key).limit(40_000)).all()
