"""People and companies: a change of name, a role to fill, and who is here twice."""

from datetime import date
from typing import Any

from portal.core import clock
from portal.models import (
    AffiliationRole,
    CompanyAccounts,
    CompanyGroupLink,
    CompanyRecord,
    ExchangeRate,
    MergeRecord,
    NumberKind,
    OrganisationProposal,
    PersonVisibility,
    Reach,
    Succession,
    SuccessionCause,
)
from tests import factories
from tests.architecture.sample_data.members import NUMBER
from tests.architecture.sample_data.rows import put


def make(everybody: dict[str, Any], own: dict[str, Any]) -> dict[str, Any]:
    """Make what waits for staff and for the organisation; return it by name."""
    firm, host = own["own_row"], everybody["administrator"]
    proposal = put(
        OrganisationProposal(
            organisation=firm, display_name="Own and Sons", legal_name="Own and Sons AS",
            number_kind=NumberKind.NORWEGIAN, number=NUMBER, country="NO", message="Since May.",
            proposed_by=host,
        )
    )  # fmt: skip
    now = clock.now()
    put(CompanyRecord(organisation=firm, name="Own Norge AS", asked_at=now, news_since=now))
    put(
        CompanyAccounts(
            organisation_id=firm.id, asked_at=now, first_on=date(2025, 1, 1),
            last_on=date(2025, 12, 31), of_group=False, liquidation=False, currency="NOK",
            turnover=4_500_000, result=-20_000,
        )
    )  # fmt: skip
    put(
        CompanyGroupLink(
            organisation_id=firm.id, asked_at=now, parent="310000000", parent_name="«Mother AS»",
            child=NUMBER, child_name="«Own AS»", kind="KDAT", basis="«100 %»",
        )
    )  # fmt: skip
    put(ExchangeRate(currency="EUR", quoted_on=now.date(), millionths=11_648_000, asked_at=now))
    gone = factories.Person(name="Gone", email="gone@data.example")
    vacancy = put(
        Succession(
            organisation=firm, person=gone, role=AffiliationRole.REPRESENTATIVE,
            cause=SuccessionCause.LEFT,
        )
    )  # fmt: skip
    open_person = factories.Person(name="Open", email="open@data.example", phone="87654321")
    put(
        PersonVisibility(
            person_id=open_person.id, name=Reach.PUBLIC, email=Reach.PUBLIC, phone=Reach.PUBLIC
        )
    )
    return {
        "proposal": proposal, "succession": vacancy, "person_open": open_person,
    } | merges(everybody)  # fmt: skip


def merges(everybody: dict[str, Any]) -> dict[str, Any]:
    """Make two pairs of accounts that are held to be one, proposed by different people."""
    found = {}
    for name, by in (("merge_by_deputy", "deputy"), ("merge_by_boss", "boss")):
        kept, lost = (
            factories.Person(name="Twin", email=f"{name}-{side}@data.example")
            for side in ("kept", "lost")
        )
        found[name] = put(
            MergeRecord(
                kept_person_id=kept.id, lost_person_id=lost.id, reason="They wrote.",
                counted={"rows": {"affiliation.person_id": 1}, "clashes": []}, moved={},
                proposed_by_id=everybody[by].id,
            )
        )  # fmt: skip
    return found
