"""Annual accounts and groups of companies, kept as their registers tell them."""

from collections.abc import Iterable, Sequence
from datetime import datetime, timedelta
from uuid import UUID

from sqlalchemy import (
    ColumnElement,
    SQLColumnExpression,
    case,
    delete,
    exists,
    false,
    func,
    or_,
    select,
    update,
)
from sqlalchemy.orm import InstrumentedAttribute

from portal.extensions import db
from portal.models import (
    Application,
    CompanyAccounts,
    CompanyGroupLink,
    CompanyRecord,
    Membership,
    NumberKind,
    Organisation,
    Participation,
)
from portal.platform.cluster import today
from portal.platform.database import insert, update_rows
from portal.registers.accounts import AnnualAccounts
from portal.registers.groups import GroupLink

FIGURES = ("turnover", "operating_result", "result", "equity", "assets")
LINK = ("parent", "parent_name", "child", "child_name", "kind", "basis", "since_on")
#: So many companies are asked about in one go.
MOST = 20
#: Also without news of a change, a register is asked again after this time.
FRESH = timedelta(days=30)
#: And one that has an error in place of an answer, as for all banks, after this.
AFTER_ERROR = timedelta(days=7)


def due_companies(
    due_at: InstrumentedAttribute[datetime], *, now: datetime
) -> Sequence[Organisation]:
    """Return the companies that a register is to be asked about now, by a column of theirs.

    A former member is asked about its group until it is in none: its old answer would stand.
    """
    in_group = exists().where(
        CompanyGroupLink.organisation_id == Organisation.id, CompanyGroupLink.ended_on.is_(None)
    )
    rows = (
        select(Organisation)
        .join(CompanyRecord, CompanyRecord.organisation_id == Organisation.id)
        .where(
            due_at <= now,
            CompanyRecord.name != "",
            Organisation.number_kind == NumberKind.NORWEGIAN,
            Organisation.merged_into_id.is_(None),
            belongs_here(now=now) | (in_group if due_at is CompanyRecord.group_due_at else false()),
        )
        .order_by(due_at, CompanyRecord.id)
    )
    return db.session.scalars(rows.limit(MOST)).all()


def belongs_here(*, now: datetime) -> ColumnElement[bool]:
    """Return what is true of members, and of whoever takes or took part in a programme.

    So it is of applicants, whose group has to be known before aid is granted to them, and of
    those that were turned down and agreed to be compared.
    """
    waits = Application.submitted_at.is_not(None) & Application.ended_at.is_(None)
    goes_on = or_(Membership.ends_on.is_(None), Membership.ends_on > today(now=now))
    return or_(
        exists().where(Membership.organisation_id == Organisation.id, goes_on),
        exists().where(Participation.organisation_id == Organisation.id),
        exists().where(Application.organisation_id == Organisation.id, waits),
        Application.open_to_figures()
        .where(Application.organisation_id == Organisation.id)
        .exists(),
    )


def schedule_lookup(
    organisation_id: UUID, due_at: InstrumentedAttribute[datetime], *, at: datetime
) -> bool:
    """Schedule the next lookup. Return whether the present answer is still of use.

    It is not where the company was merged away or got another number meanwhile.
    """
    record = update(CompanyRecord).where(CompanyRecord.organisation_id == organisation_id)
    return bool(update_rows(record.values({due_at: at})))


def store_accounts(
    organisation_id: UUID, accounts: Iterable[AnnualAccounts] | None, *, now: datetime
) -> None:
    """Store annual accounts beside those that are here; None removes them all.

    A figure missing from the answer stays, unless the year now has another currency.
    """
    if accounts is None:
        remove_from_source(CompanyAccounts, organisation_id)
    row = insert(CompanyAccounts)
    same = row.excluded.currency == CompanyAccounts.currency
    changes: dict[str, SQLColumnExpression[object]] = {
        name: row.excluded[name] for name in ("asked_at", "first_on", "liquidation", "currency")
    }
    for name in FIGURES:
        new = row.excluded[name]
        changes[name] = case((same, func.coalesce(new, getattr(CompanyAccounts, name))), else_=new)
    keys = [CompanyAccounts.organisation_id, CompanyAccounts.last_on, CompanyAccounts.of_group]
    once = row.on_conflict_do_update(index_elements=keys, set_=changes)
    for year in accounts or ():
        values = {"organisation_id": organisation_id, "asked_at": now, **vars(year)}
        db.session.execute(once, values)


def store_group(
    organisation_id: UUID, current_links: Iterable[GroupLink] | None, *, now: datetime
) -> None:
    """Store the links of a company's group; None removes them all.

    Links missing from the answer have ended, and stay as history.
    """
    if current_links is None:
        remove_from_source(CompanyGroupLink, organisation_id)
    row = insert(CompanyGroupLink)
    keys = [CompanyGroupLink.organisation_id, CompanyGroupLink.parent, CompanyGroupLink.child]
    changes = {name: row.excluded[name] for name in (*LINK, "asked_at", "ended_on")}
    links = [
        {"organisation_id": organisation_id, "asked_at": now, "ended_on": None}
        | {name: getattr(link, name) for name in LINK}
        for link in current_links or ()
    ]
    if links:
        once = row.on_conflict_do_update(index_elements=keys, set_=changes)
        db.session.execute(once, links)
    ended = update(CompanyGroupLink).where(
        CompanyGroupLink.organisation_id == organisation_id,
        CompanyGroupLink.asked_at < now,
        CompanyGroupLink.ended_on.is_(None),
    )
    db.session.execute(ended.values(ended_on=today(now=now)))


def remove_from_source(
    model: type[CompanyAccounts | CompanyGroupLink | CompanyRecord], organisation_id: UUID
) -> None:
    """Remove what one register told of an organisation."""
    db.session.execute(delete(model).where(model.organisation_id == organisation_id))


def remove_figures(organisation_id: UUID) -> None:
    """Remove the accounts and the group of an organisation."""
    remove_from_source(CompanyAccounts, organisation_id)
    remove_from_source(CompanyGroupLink, organisation_id)


def remove_all(organisation_id: UUID) -> None:
    """Remove all that registers told of an organisation by a number that it does not have."""
    remove_figures(organisation_id)
    remove_from_source(CompanyRecord, organisation_id)
