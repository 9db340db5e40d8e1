"""Labels and formatting of funder reports."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from datetime import date
from typing import Any

from flask import url_for

from portal.core.vocabulary import Word
from portal.core.wording import N_
from portal.models import (
    AidKind,
    ApplicationState,
    CompanyFate,
    FigureRequestState,
    FunderReport,
    MilestoneState,
    ParticipationState,
)
from portal.platform import language
from portal.platform.cluster import today
from portal.platform.language import translate
from portal.platform.money import amount
from portal.programmes.presentation.figures import count_companies
from portal.programmes.rules.funder_reports import (
    FEWEST,
    ChangedNumber,
    ReportNumber,
    ReportSection,
    Shares,
    disclosed_keys,
    is_few_missing,
    is_start_disclosed,
)

#: What sections and numbers are called, and what each means: the code book.
SECTIONS: Mapping[str, str] = {
    "selection": N_("Applications and selection"),
    "companies": N_("Companies"),
    "hours": N_("Hours with mentors"),
    "milestones": N_("Milestones"),
    "figures": N_("Figures of the companies, from their start to now"),
    "aid": N_("Aid to companies"),
    "money": N_("Money spent"),
    "answers": N_("Who answered"),
}
NUMBERS: Mapping[str, tuple[str, str]] = {
    "selection.sent": (N_("Applications sent"), N_("Sent in the period, whatever became of them.")),
    "selection.accepted": (N_("Accepted a place"), N_("Of the applications sent in the period.")),
    "selection.placed_otherwise": (
        N_("Place through another application"),
        N_("The company waited for one place by several applications, and got it by another."),
    ),
    "selection.turned_down": (
        N_("Not admitted"),
        N_("Turned down, outside the terms, or still open when the call or cohort was called off."),
    ),
    "selection.withdrawn": (
        N_("Withdrawn or declined"),
        N_("By the company, before or after an offer, or the offer expired."),
    ),
    "selection.open": (
        N_("Not decided yet"), N_("Being assessed, on the waiting list, or with an open offer."),
    ),
    "companies.took_part": (
        N_("Companies that took part"), N_("In a cohort on at least one day of the period."),
    ),
    "companies.places": (
        N_("Places that they had"),
        N_("A company in two cohorts had two. The list has a line for each place."),
    ),
    "companies.joined": (N_("Joined in the period"), N_("Their first day was in the period.")),
    "companies.ended": (
        N_("Had their last day in the period"), N_("Whatever the reason was."),
    ),
    "companies.graduated": (N_("Graduated in the period"), N_("With every milestone settled.")),
    "companies.finished": (
        N_("Finished without graduating in the period"), N_("They stayed to the end."),
    ),
    "companies.left_early": (N_("Left early in the period"), N_("Before their cohort ended.")),
    "companies.terminated": (
        N_("Ended by us in the period"), N_("They had to leave before their cohort ended."),
    ),
    "hours.confirmed": (
        N_("Hours that both sides confirmed"), N_("Held, and confirmed by mentor and company."),
    ),
    "hours.by_one": (
        N_("Hours that one side confirmed"), N_("Held, and confirmed by one side or none."),
    ),
    "milestones.due": (N_("Milestones due"), N_("Their day was in the period.")),
    "milestones.achieved": (N_("Achieved"), N_("Of those due; our staff judged them.")),
    "milestones.open": (N_("Not achieved"), N_("Of those due; some may still be judged.")),
    "milestones.ahead": (
        N_("Milestones still to come"),
        N_("Their day is in the period, but had not come when the report was made."),
    ),
    "aid.companies": (
        N_("Companies that were given aid with their place"),
        N_("Aid for anything else stands in the account of each company."),
    ),
    "aid.total": (
        N_("Aid that came with places"),
        N_("Gross grant equivalent on the day of the grant, less what was taken back."),
    ),
    "money.budget": (N_("Budget"), N_("Of the years that the period touches.")),
    "money.spent": (N_("Spent"), N_("Paid in the period.")),
    "answers.asked": (N_("Requests for figures"), N_("Due in the period; answered or overdue.")),
    "answers.answered": (
        N_("Answered"), N_("By the company or our staff, or a register says that it has closed."),
    ),
    "answers.open": (N_("Not answered"), N_("No answer, or one that we asked about again.")),
}  # fmt: skip
FIGURE = N_(
    "Companies whose figure is known both times, from them or from a public register; one that"
    " closed counts as 0."
)
SHARE = N_(
    "Companies whose figure is known both times, from them or from a public register; one that"
    " closed is left out."
)
ADDED_FIGURE = N_(
    "Companies that answered the last time they were asked, or closed. What they answered since"
    " their start is added up."
)
AVERAGED = N_("The per cents are the average of the companies; each counts the same.")
COVERED_AT_LEAST = N_("at least %(counted)s of %(asked)s companies")
COLUMNS: Mapping[str, str] = {
    "reference": N_("Reference"), "company": N_("Company"), "sent_on": N_("Sent"),
    "application_state": N_("Stands"), "number": N_("Organisation number"), "cohort": N_("Cohort"),
    "joined_on": N_("First day"), "left_on": N_("Last day"), "participation_state": N_("Stands"),
    "mentor": N_("Mentor"), "held_on": N_("Day"), "hours": N_("Hours"),
    "confirmed_by": N_("Confirmed by"), "milestone": N_("Milestone"), "due_on": N_("Due on"),
    "milestone_state": N_("Stands"), "granted_on": N_("Granted on"), "euro": N_("Euro"),
    "kroner": N_("Kroner"), "aid_kind": N_("What"), "legal_basis": N_("Legal basis"),
    "purpose": N_("For what"), "budget_line": N_("Line of the budget"),
    "year": N_("Year"), "budget": N_("Budget"), "spent": N_("Spent"), "as_of": N_("As of"),
    "figure_state": N_("Stands"), "figure": N_("Figure"), "at_the_start": N_("At the start"),
    "now": N_("Now"), "which_report": N_("Report"),
}  # fmt: skip
STATES: Mapping[str, type[Word]] = {
    "aid_kind": AidKind,
    "application_state": ApplicationState,
    "participation_state": ParticipationState,
    "milestone_state": MilestoneState,
}
#: The page of the record behind a line of each list.
PAGES: Mapping[str, str] = {
    "selection": "programmes.application",
    "companies": "programmes.participation",
    "hours": "mentors.session",
    "milestones": "programmes.milestone",
    "figures": "programmes.participation",
    "money": "programmes.expenses",
    "answers": "programmes.figure_request",
}
#: Columns of sums; their headings say of what.
MONEY = frozenset({"euro", "kroner", "budget", "spent"})
WORDS: Mapping[str, Mapping[str, str]] = {
    "confirmed_by": {"both": N_("Both sides"), "one": N_("One side or none")},
    "figure_state": {word.value: word.label for word in (*FigureRequestState, *CompanyFate)},
    "which_report": {"last": N_("Last report"), "now": N_("Now")},
}
NO_COMPANIES = N_("No company to compare yet.")
UNITS = {"euro": "EUR", "kroner": "NOK", "hours": N_("hours"), "percent": "%"}
NOT_DISCLOSED = N_("Not told: it would say something about one or two companies.")
NOT_TOLD = N_("not told")
NOT_ENTERED = N_("not entered")
OLDER_AID_ADDED = N_("%(company)s was given %(amount)s more in aid than an older report says.")
OLDER_AID_TAKEN_BACK = N_("%(company)s was given %(amount)s less in aid than an older report says.")
#: What is missing where nobody entered a sum.
UNENTERED = {
    "money.budget": N_("Nobody has entered a budget for this period."),
    "money.spent": N_("Nobody has entered what was paid in this period."),
}
#: What is said of a report whose content has one of these marks.
NOTED_GAPS = {
    "lists_cleared": N_("The lists behind the numbers have been cleared."),
    "unjudged": N_("Some milestones are handed in and not judged yet. Until then they count as not"
                   " achieved."),
    "entered_late": N_("A cohort was entered in the portal after it had begun. Its applications,"
                       " hours and milestones from before that may be missing."),
    "uncompleted": N_("A cohort is over and not completed yet. Its companies are not counted among"
                      " those that had their last day."),
}  # fmt: skip


def sections_of(report: FunderReport) -> Sequence[ReportSection]:
    """Return the sections of a report."""
    return [ReportSection.of(section) for section in report.content.get("sections", ())]


def changes_in(report: FunderReport) -> Sequence[ChangedNumber]:
    """Return what has changed since the last report."""
    return [ChangedNumber(**change) for change in report.content.get("changes", ())]


def changed_lists(report: FunderReport) -> Sequence[ReportSection]:
    """Return the lines that have changed in the lists of the last report."""
    return [ReportSection.of(section) for section in report.content.get("changed_lists", ())]


def head_changes(report: FunderReport) -> str:
    """Return the heading of the changes, with the period of the earlier report if stored."""
    days = days_of_last(report)
    if not days:
        return translate(N_("What has changed since the last report"))
    return translate(N_("What has changed in the last report, for %(first)s to %(last)s"), **days)


def days_of_last(report: FunderReport) -> Mapping[str, str]:
    """Return the first and the last day of the report whose numbers have changed, if it is kept."""
    days = map(date.fromisoformat, report.content.get("compared", ()))
    return dict(zip(("first", "last"), map(language.day, days), strict=False))


def name_number(number: ReportNumber | ChangedNumber) -> str:
    """Return what a number is called."""
    return localized_name(number.name) if number.name else translate(NUMBERS[number.key][0])


def name_change(change: ChangedNumber) -> str:
    """Return what a number that has changed is called; of a figure also whether it is the start."""
    name = name_number(change)
    return translate(N_("%(name)s, at the start"), name=name) if change.at_start else name


def localized_name(names: Mapping[str, str]) -> str:
    """Return a name in the reader's language, or in the other where it has none."""
    return names.get(language.current()) or next(filter(None, names.values()), "")


def explain_number(number: ReportNumber) -> str:
    """Return what a number means."""
    if not number.name:
        return translate(NUMBERS[number.key][1])
    compared = SHARE if number.omits_closed else FIGURE
    counted = translate(ADDED_FIGURE if number.before is None else compared)
    return f"{counted} {translate(AVERAGED)}" if number.unit == "percent" else counted


def write_value(value: int | None, unit: str) -> str:
    """Write a value with its unit."""
    if value is None:
        return translate(NOT_ENTERED)
    if unit == "euro":
        return amount(value, "EUR")
    if unit == "kroner":
        return amount(value)
    if unit == "percent":
        return f"{language.number(value / 100)} %"
    return language.number(value if unit == "number" else value / 100)


def write_number(number: ReportNumber) -> str:
    """Write the value of a number; a figure also as it was at the start."""
    if number.name and not number.who:
        return translate(NO_COMPANIES)
    now = write_value(number.value, number.unit)
    return now if number.before is None else f"{write_value(number.before, number.unit)} → {now}"


def write_coverage(number: ReportNumber, *, exactly: bool = True) -> str:
    """Say how many companies a figure covers, to funders not `exactly` where few are missing."""
    if not (number.asked and number.who):
        return ""
    requested, counted = number.asked, len(number.who)
    if exactly or not is_few_missing(number):
        return count_companies(counted, requested)
    return translate(COVERED_AT_LEAST, counted=max(FEWEST, requested - FEWEST + 1), asked=requested)


def write_cell(column: str, value: Any) -> object:
    """Put a cell of a list into words; numbers and days stay what they are."""
    if isinstance(value, Mapping):
        return localized_name(value)
    if column in STATES:
        return translate(STATES[column].of(value).label)
    if column in WORDS:
        return translate(WORDS[column][value])
    if column.endswith("_on") or column == "as_of":
        return date.fromisoformat(value) if value else ""
    return value


def headings(section: ReportSection) -> Sequence[str]:
    """Return the headings of a section's list."""
    return [translate(COLUMNS[column]) for column in section.columns]


def list_rows(section: ReportSection) -> Sequence[Sequence[object]]:
    """Return a section's list in words."""
    return [
        [write_cell(column, value) for column, value in zip(section.columns, row, strict=True)]
        for row in section.rows
    ]


def disclosed_numbers(
    section: ReportSection, earlier: Mapping[str, Sequence[Shares]]
) -> Sequence[tuple[ReportNumber, str]]:
    """Return each number with its text for funders: the value, or why it is suppressed."""
    disclosed, withheld = disclosed_keys(section.numbers, earlier), translate(NOT_DISCLOSED)
    return [
        (each, write_for_funder(each, earlier) if each.key in disclosed else withheld)
        for each in section.numbers
    ]


def write_for_funder(number: ReportNumber, earlier: Mapping[str, Sequence[Shares]]) -> str:
    """Write a number that is disclosed; of a figure perhaps not the start."""
    if is_start_disclosed(number, earlier):
        return write_number(number)
    return f"{translate(NOT_TOLD)} → {write_value(number.value, number.unit)}"


def shows_value(text: str) -> bool:
    """Tell whether the text of a number for funders has its value."""
    return text != translate(NOT_DISCLOSED)


def write_change(change: ChangedNumber) -> str:
    """Write a number as it was in the last report, and as it is now."""
    return f"{write_value(change.was, change.unit)} → {write_value(change.now, change.unit)}"


def document_rows(section: ReportSection) -> Sequence[Sequence[str]]:
    """Return a section's list as text."""
    return [
        [in_document(column, cell) for column, cell in zip(section.columns, row, strict=True)]
        for row in list_rows(section)
    ]


def lines_of(
    section: ReportSection, closed: Collection[str]
) -> Iterator[tuple[str, Sequence[str]]]:
    """Yield a section's list for staff: of each line the page of its record, and its cells.

    There is no page for records that are `closed` to them, nor in reports that do not name any.
    """
    records = section.records or [""] * len(section.rows)
    for record, cells in zip(records, document_rows(section), strict=True):
        yield address_of(section, record) if record and record not in closed else "", cells


def address_of(section: ReportSection, record: str) -> str:
    """Return where the record behind a line is found; aid stands in the account of a company."""
    if section.key == "aid":
        return url_for("aid.account", slug=record)
    return url_for(PAGES[section.key], id=record)


def in_document(column: str, cell: Any) -> str:
    """Write a cell of a list as a document shows it; the figures of a year are not grouped."""
    if isinstance(cell, date):
        return language.day(cell)
    if column in MONEY and isinstance(cell, int | float):
        return language.money(round(cell * 100), "").strip()
    grouped = isinstance(cell, int | float) and column != "year"
    return language.number(cell) if grouped else str(cell)


def describe_gaps(report: FunderReport) -> Sequence[str]:
    """Say how the numbers came to be, and what is missing in them."""
    values = {n.key: n.value for section in sections_of(report) for n in section.numbers}
    numbers = {key: value or 0 for key, value in values.items()}
    notes = [
        translate(N_("Every number is worked out from the records of the portal on %(day)s."),
                  day=language.day(report.made_at)),
        translate(N_("Figures are told by the companies, or taken from public registers. Totals are"
                     " told for three companies or more.")),
    ]  # fmt: skip
    if today(now=report.made_at) <= report.to_on:
        notes.append(
            translate(N_("The period was not over on that day: it lasts until %(day)s."),
                      day=language.day(report.to_on))
        )  # fmt: skip
    notes += [translate(text) for key, text in NOTED_GAPS.items() if report.content.get(key)]
    if numbers.get("answers.asked", 0) > numbers.get("answers.answered", 0):
        notes.append(translate(N_("Some requests for figures have no answer.")))
    if numbers.get("hours.by_one"):
        notes.append(
            translate(N_("Some hours with mentors are confirmed by one side only, or were settled"
                         " by staff."))
        )  # fmt: skip
    if unknown := report.content.get("without_aid"):
        notes.append(
            translate(N_("Places whose worth nobody has entered: %(count)s. Their aid is missing in"
                         " the total."), count=unknown)
        )  # fmt: skip
    notes += [translate(UNENTERED[key]) for key in UNENTERED if values.get(key, 0) is None]
    return [*notes, *describe_withheld_changes(report), *describe_older_aid(report)]


def describe_withheld_changes(report: FunderReport) -> Iterator[str]:
    """Say where the last report is outdated by numbers that funders do not get."""
    if keys := report.content.get("withheld_changes"):
        text = N_(
            "Numbers in these parts of the last report have changed since: %(parts)s. The funder’s"
            " copy leaves out new values that could tell of a single company."
        )
        yield translate(text, parts="; ".join(translate(SECTIONS[key]) for key in keys))


def describe_older_aid(report: FunderReport) -> Iterator[str]:
    """Say of each company how its aid has changed for the time of an earlier report."""
    for company, cents in report.content.get("older_aid", ()):
        text = OLDER_AID_ADDED if cents > 0 else OLDER_AID_TAKEN_BACK
        yield translate(text, company=company, amount=amount(abs(cents), "EUR"))
