"""What is looked up in the copies of open registers for the figures of a company."""

from collections.abc import Mapping
from datetime import date

from sqlalchemy import select

from portal.core.errors import Refused
from portal.extensions import db
from portal.models import CompanyAccounts, CompanyRecord, Organisation
from portal.platform import exchange_rates
from portal.programmes.queries.organisations import company_record
from portal.programmes.rules import register_figures as rules
from portal.programmes.rules.register_figures import RegisterFigure


def record_to_use(organisation: Organisation) -> CompanyRecord | None:
    """Return what the register of companies says of one, except of sole proprietors."""
    may = rules.may_be_looked_up(organisation)
    return company_record(organisation.id) if may else None


def register_figures(
    organisation: Organisation, record: CompanyRecord | None, *, as_of: date
) -> Mapping[str, RegisterFigure]:
    """Return what registers tell of a company around a day, by the keys of the dictionary."""
    if not rules.may_be_looked_up(organisation):
        return {}
    by_key = {
        rules.EMPLOYEES: rules.employees(record, as_of=as_of),
        rules.TURNOVER: rules.turnover(
            last_accounts(organisation, as_of=as_of), as_of=as_of, to_kroner=to_kroner
        ),
    }
    return {key: figure for key, figure in by_key.items() if figure}


def last_accounts(organisation: Organisation, *, as_of: date) -> CompanyAccounts | None:
    """Return the last accounts of a company itself before a day."""
    statement = select(CompanyAccounts).where(
        CompanyAccounts.organisation_id == organisation.id,
        CompanyAccounts.of_group.is_(False),
        CompanyAccounts.last_on <= as_of,
    )
    return db.session.scalar(statement.order_by(CompanyAccounts.last_on.desc()).limit(1))


def to_kroner(amount: int, currency: str, day: date) -> int | None:
    """Return an amount in hundredths of a krone, at the rate of a day if there is one."""
    try:
        rate = exchange_rates.rate_on(currency, day)
    except Refused:
        return None
    return amount * rate.millionths // 10_000
