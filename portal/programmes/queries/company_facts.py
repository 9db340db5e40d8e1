"""What the portal knows of an organisation that applies, in words that an answer may have."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from sqlalchemy import select

from portal.core.vocabulary import Word
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.models import (
    CompanyFact,
    CompanyRecord,
    FactSource,
    Membership,
    MembershipPeriod,
    MembershipTier,
    Organisation,
    SizeClass,
)
from portal.models.members.membership import counts_now, is_latest
from portal.platform import cluster, language
from portal.programmes.queries.organisations import company_record
from portal.registers.companies import size_class


@dataclass(frozen=True, kw_only=True)
class KnownFact:
    """A fact, the best of its wordings first, and since when its source says so."""

    texts: Sequence[str]
    source: FactSource
    told_at: datetime


def known_facts(organisation: Organisation, *, now: datetime) -> Mapping[CompanyFact, KnownFact]:
    """Return what is known of an organisation. What the register says goes first."""
    facts = {
        fact: KnownFact(texts=texts, source=FactSource.PAGE, told_at=now)
        for fact, texts in facts_of_page(organisation, now=now).items()
    }
    record = company_record(organisation.id)
    if record is not None:
        told_at = record.asked_at or now
        for fact, texts in facts_of_register(organisation, record).items():
            if any(texts):
                facts[fact] = KnownFact(texts=texts, source=FactSource.REGISTER, told_at=told_at)
    return facts


def facts_of_page(
    organisation: Organisation, *, now: datetime
) -> Mapping[CompanyFact, Sequence[str]]:
    """Return what an organisation told of itself, and what kind of member it is."""
    return {
        CompanyFact.NAME: [organisation.display_name],
        CompanyFact.LEGAL_NAME: [organisation.legal_name],
        CompanyFact.LEGAL_FORM: [organisation.legal_form],
        CompanyFact.NUMBER: [organisation.number or ""],
        CompanyFact.ADDRESS: [organisation.address],
        CompanyFact.TOWN: [organisation.place],
        CompanyFact.WEBSITE: [organisation.website],
        CompanyFact.EMPLOYEES: wordings(organisation.size),
        CompanyFact.KIND: wordings(organisation.kind),
        CompanyFact.MEMBERSHIP: tier_names(organisation.id, now=now),
        CompanyFact.STANDFIRST: [organisation.standfirst],
        CompanyFact.DESCRIPTION: [organisation.description],
    }


def facts_of_register(
    organisation: Organisation, record: CompanyRecord
) -> Mapping[CompanyFact, Sequence[str]]:
    """Return what the register of companies says; empty where it does not, or says otherwise."""
    same_name = record.name == organisation.legal_name
    return {
        CompanyFact.LEGAL_NAME: [record.name] if same_name else [],
        CompanyFact.LEGAL_FORM: [organisation.legal_form],
        CompanyFact.NUMBER: [organisation.number or ""],
        CompanyFact.EMPLOYEES: employees(record),
        CompanyFact.FOUNDED: [record.founded_on.isoformat()] if record.founded_on else [],
    }


def employees(record: CompanyRecord) -> Sequence[str]:
    """Return how many work in a company: as a number, which is withheld of few, and as a class."""
    if record.few_employees:
        few = language.in_both(Sentence(N_("1 to 4")))
        return [*language.in_order(few), *wordings(SizeClass.MICRO)]
    if record.employees is None:
        return []
    return [str(record.employees), *wordings(size_class(record.employees))]


def wordings(word: Word | None) -> Sequence[str]:
    """Return how people call a word: in the reader's language, and in the other."""
    return language.in_order(language.in_both(Sentence(word.label))) if word else []


def tier_names(organisation_id: UUID, *, now: datetime) -> Sequence[str]:
    """Return what the kind of a membership that counts today is called."""
    today = language.day_of(now, language.zone())
    tier = db.session.scalar(
        select(MembershipTier)
        .join(MembershipPeriod, MembershipPeriod.tier_id == MembershipTier.id)
        .join(Membership, Membership.id == MembershipPeriod.membership_id)
        .where(
            Membership.organisation_id == organisation_id,
            *counts_now(today, today - cluster.grace()),
            is_latest(today),
        )
    )
    return [str(language.localized_text(tier, "name")), tier.name_en, tier.name_nb] if tier else []
