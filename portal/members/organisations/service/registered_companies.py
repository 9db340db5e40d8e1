"""Taking over what the register of companies tells of one."""

from portal.members.organisations.service.organisations import Facts, RegistryNumber
from portal.models import NumberKind, OrganisationKind
from portal.registers.companies import RegisteredCompany, everyday_name

#: What an organisation is by its legal form, where that says so; companies are all others.
KINDS = {
    "FLI": OrganisationKind.ASSOCIATION,
    "IKS": OrganisationKind.PUBLIC,
    "KF": OrganisationKind.PUBLIC,
    "FKF": OrganisationKind.PUBLIC,
    "KOMM": OrganisationKind.PUBLIC,
    "FYLK": OrganisationKind.PUBLIC,
    "ORGL": OrganisationKind.PUBLIC,
    "STAT": OrganisationKind.PUBLIC,
}


def registration_of(company: RegisteredCompany) -> RegistryNumber:
    """Return where a company is registered."""
    return RegistryNumber(
        number_kind=NumberKind.NORWEGIAN,
        number=company.number,
        legal_form=company.legal_form,
        industry_code=company.industry_code,
    )


def facts_of(company: RegisteredCompany, *, language: str) -> Facts:
    """Return what the register tells of a company, for its people to correct and add to."""
    return Facts(
        legal_name=company.name,
        display_name=everyday_name(company.name),
        kind=KINDS.get(company.legal_form, OrganisationKind.COMPANY),
        size=company.size,
        place=company.place,
        address=", ".join(filter(None, (company.address, company.postcode))),
        website=company.website,
        language=language,
    )
