"""How figures are told and read back in these tests."""

import re
from datetime import date

from sqlalchemy import select

from portal.models import CompanyAccounts, CompanyRecord, FigureValue, OutgoingMail


def newest_link(session) -> str:
    """Return the token in the newest letter that asks for figures."""
    letters = select(OutgoingMail.text).where(OutgoingMail.text.contains("/figures/"))
    newest = letters.order_by(OutgoingMail.created_at.desc(), OutgoingMail.id.desc())
    return re.findall(r"/figures/(\S+)", session.scalars(newest).first())[0]


def figure_values(session) -> list[tuple[str, int, int | None, str]]:
    """Return every value that was told: of which figure, which time, how much, who said so."""
    rows = session.scalars(select(FigureValue).order_by(FigureValue.created_at, FigureValue.id))
    return [(row.figure.key, row.number, row.hundredths, row.source.value) for row in rows]


def record(company, asked_at, **more):
    """What the register of companies says of one with twelve employees."""
    return CompanyRecord(
        organisation_id=company.id, name=company.legal_name, asked_at=asked_at, employees=12,
        **more,
    )  # fmt: skip


def accounts(company, asked_at, *, turnover):
    """What the register of accounts says of the year before."""
    return CompanyAccounts(
        organisation_id=company.id, asked_at=asked_at, turnover=turnover, currency="NOK",
        first_on=date(2025, 1, 1), last_on=date(2025, 12, 31), of_group=False, liquidation=False,
    )  # fmt: skip
