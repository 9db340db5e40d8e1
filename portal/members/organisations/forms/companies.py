"""Choosing one's company from the register, in place of typing what stands there."""

from contextlib import suppress
from typing import Self

from flask import request
from wtforms import HiddenField

from portal.core.legible import legible
from portal.members.organisations.rules.organisations import norwegian_number
from portal.registers import companies, sources
from portal.registers.client import NotRegistered, RegisterUnavailable
from portal.registers.companies import RegisteredCompany
from portal.web.forms.form import Form

#: So many letters of a name are needed before it is worth asking.
SHORTEST = 3


class CompanySearch:
    """What somebody typed to find their company, and what the register found.

    `failed` says that the register does not answer, so that one types as without it.
    """

    def __init__(self, typed: str) -> None:
        self.typed = legible(typed).strip()[:100]
        self.offered = sources.companies() is not None
        self.failed = self.has_searched = False
        self.found: list[RegisteredCompany] = []
        if self.offered and len(self.typed) >= SHORTEST:
            self.search()

    @classmethod
    def of_request(cls) -> Self:
        """Read the question from the address of the page."""
        return cls(request.args.get("q", ""))

    @property
    def needs_typing(self) -> bool:
        """Whether details must be typed by hand: the register is down or lacks the number.

        It returns no sole proprietors, who are people.
        """
        return self.failed or (self.has_searched and not self.found and not self.name)

    @property
    def name(self) -> str:
        """The name that was looked for, to begin with where one writes it by hand."""
        is_number = norwegian_number(self.typed) or self.typed.replace(" ", "").isdigit()
        return "" if is_number else self.typed

    def search(self) -> None:
        """Ask by number where it is one, else by name."""
        register = sources.companies()
        if register is None:
            return
        self.has_searched = True
        number = norwegian_number(self.typed)
        try:
            if number:
                self.found = [companies.find_company(register, number)]
            else:
                self.found = [*companies.search_companies(register, self.typed)]
        except NotRegistered:
            self.found = []
        except RegisterUnavailable:
            self.failed = True


class ChooseCompanyForm(Form):
    """The number of the company that was tapped. The register is asked for it once more."""

    company = HiddenField()
    registered_company: RegisteredCompany | None = None

    @classmethod
    def about(cls, *_subjects: object) -> Self:
        """Begin with nothing: the buttons have the numbers."""
        return cls()

    def read(self) -> None:
        """Look the company up while no other writer waits."""
        super().read()
        register = sources.companies()
        if not self.accepted or register is None:
            return
        with suppress(NotRegistered, RegisterUnavailable):  # who chose it writes the rest by hand
            self.registered_company = companies.find_company(register, self.company.data or "")
