"""A plan: what one row would do, part by part, and how the preview tells it."""

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from datetime import date
from typing import Any

from portal.core.alphabet import name_key, organisation_key
from portal.core.wording import N_, Sentence
from portal.members.imports.plan.existing_records import (
    ExistingRecords,
    OrganisationRecord,
    PeriodRecord,
    PersonRecord,
)
from portal.members.imports.reader.fields import LABELS
from portal.members.imports.reader.values import RowFinding, RowValues, Settings
from portal.models import AffiliationRole, ImportVerdict

#: What outweighs what, where a row does several things.
WEIGHT = (ImportVerdict.SAME, ImportVerdict.CHANGED, ImportVerdict.NEW, ImportVerdict.WRONG)

CHANGED = N_("%(whose)s, %(field)s: “%(before)s” becomes “%(after)s”")
FILLED = N_("%(whose)s, %(field)s: “%(after)s”")


@dataclass(kw_only=True)
class PersonPlan:
    """What a row would do about a person: `fields` is all it says, `facts` what is written."""

    record: PersonRecord
    facts: dict[str, Any]
    fields: Mapping[str, Any]
    role: tuple[AffiliationRole, str] | None = None


@dataclass(kw_only=True)
class RowPlan:
    """What a row would do, and how the preview tells it. A part that is empty does nothing.

    `values` is what the row says, `records` what is here, `defaults` what is taken where the list
    says nothing. `begins` is the code of the kind of membership that somebody gets who had none or
    another; `ends_on` the first day without membership. A row that is left out has no verdict.
    """

    values: RowValues
    records: ExistingRecords
    defaults: Settings
    verdict: ImportVerdict | None = ImportVerdict.SAME
    company: OrganisationRecord | None = None
    number: str | None = None
    facts: dict[str, object] = field(default_factory=dict)
    people: list[PersonPlan] = field(default_factory=list)
    periods: list[PeriodRecord] = field(default_factory=list)
    invoices: dict[str, str] = field(default_factory=dict)
    begins: str = ""
    ends_on: date | None = None
    steps: list[Sentence] = field(default_factory=list)
    findings: list[RowFinding] = field(default_factory=list)

    def add_error(self, key: str, reason: Sentence, typed: str = "") -> None:
        """Add an error at a field."""
        self.findings.append(RowFinding(field=key, reason=reason, typed=typed))

    def add_step(self, verdict: ImportVerdict, text: str, **values: object) -> None:
        """Add a step to the preview, and raise the verdict to its own."""
        self.verdict = max(self.verdict or verdict, verdict, key=WEIGHT.index)
        self.steps.append(Sentence(text, values))

    def add_change(self, whose: str, key: str, before: object, *, after: object) -> None:
        """Add the step that changes a field."""
        values = {
            "field": Sentence(LABELS[key]),
            "before": in_sentence(before),
            "after": in_sentence(after),
        }
        self.add_step(ImportVerdict.CHANGED, CHANGED if before else FILLED, whose=whose, **values)


def in_sentence(value: object) -> object:
    """Return a value as it stands in a sentence: a word of ours by its label."""
    label = getattr(value, "label", None)
    return Sentence(label) if label else value


def values_differ(key: str, before: object, after: object) -> bool:
    """Tell whether two values of a field differ by more than their spelling."""
    spelling: Callable[[str], str] = SPELLINGS.get(key, str)
    return spelling(str(before)) != spelling(str(after))


SPELLINGS: dict[str, Callable[[str], str]] = {
    "display_name": organisation_key,
    "legal_name": name_key,
    "person_name": name_key,
    "place": name_key,
    # without the noughts and the plus that lists lose
    "phone": lambda text: re.sub(r"\D", "", text).lstrip("0"),
    "website": lambda text: re.sub(r"\Ahttps?://", "", text.casefold()).rstrip("/"),
}
