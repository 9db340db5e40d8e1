"""The layout of an uploaded table: its header row, its columns, people below their organisation.

These are guesses that staff see and correct before any row is read by them.
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence

from portal.core.alphabet import name_key, organisation_key
from portal.members.imports.reader.fields import FIELDS, PERSON
from portal.members.imports.reader.vocabulary import holds_titles
from portal.platform import spreadsheets
from portal.platform.spreadsheets import LOOKED_AT, MOST_COLUMNS, Rows, Table, heading_key, is_total

#: A heading that could be an organisation's or a person's name.
NAMES = {"name", "navn", "displayname"}
KNOWN = {name for field in FIELDS for name in field.names} | NAMES
OF_PEOPLE = {name: field.key for field in FIELDS if field.group == PERSON for name in field.names}
#: How the names of people look: two to four words with capitals.
FULL_NAME = re.compile(r"[^\W\d_a-zæøå][\w.'’-]*(?: [^\W\d_a-zæøå][\w.'’-]*){1,3}")
#: What a cell is, whatever stands above it.
CONTENT = {
    "email": re.compile(r"[^\s@]+@[^\s@]+\.[^\s@]+"),
    "number": re.compile(r"(?:NO ?)?[89]\d\d[ .]?\d{3}[ .]?\d{3}(?: ?MVA)?"),
}

#: Whose people they are: the organisation's that stands above them, or nobody's.
ABOVE, NOBODY = "above", "nobody"
#: What names an organisation, and what it is found by.
NAMING = ("display_name", "legal_name", "number")
FOUND_BY = (*NAMING, "country")
PEOPLE = ("email", "person_name", "given_name", "family_name")


def read_table(content: bytes, name: str, *, title: str = "") -> Table:
    """Read a CSV file or a workbook; the headings that we know tell how it is delimited."""
    return spreadsheets.read_table(content, name, title=title, count_known=count_known)


def cells_by_field(cells: Sequence[str], columns: Mapping[str, int]) -> dict[str, str]:
    """Return the cells of a row by the field that their column holds."""
    return {key: cells[at] for key, at in columns.items() if at < len(cells)}


def cells_in_column(rows: Iterable[Sequence[str]], column: int) -> list[str]:
    """Return the cells of a column that are not empty."""
    return [row[column] for row in rows if column < len(row) and row[column]]


def count_known(cells: Sequence[object]) -> int:
    """Count the different headings in a row that we know."""
    return len({first_key(cell) for cell in cells if isinstance(cell, str)} & KNOWN)


def first_key(heading: str) -> str:
    """Return a heading as it is compared here: the first of several, “Contact 1”, is “Contact”."""
    key = heading_key(heading)
    return key if key in KNOWN else key.removesuffix("1")


def find_header(rows: Rows) -> int:
    """Return the number of the row that holds the headings; 0 where the list has none.

    It is the one with the most headings that we know; without any, the first that is as wide as
    the list is at its start. A row of data is none, even with “Member” in it.
    """
    first = rows[:LOOKED_AT]
    scores = [0 if is_data_row(cells) else count_known(cells) for _number, cells in first]
    if max(scores) > 0:
        return first[scores.index(max(scores))][0]
    widths = [sum(1 for cell in cells if cell) for _number, cells in first]
    header, cells = first[widths.index(max(widths))]
    return 0 if is_data_row(cells) else header


def is_data_row(cells: Sequence[str]) -> bool:
    """Tell whether a row holds an e-mail address or an organisation number."""
    return any(what.fullmatch(cell) for what in CONTENT.values() for cell in cells)


def read_headings(rows: Rows, header: int) -> list[str]:
    """Return the headings in a row, and an empty one for each column that has none."""
    header_cells = next((cells for number, cells in rows if number == header), ())
    width = max(len(cells) for number, cells in rows if number >= header)
    return [*header_cells, *[""] * (width - len(header_cells))]


def guess_columns(rows: Rows, header: int) -> dict[str, int]:
    """Guess what stands in which column."""
    below = [cells for number, cells in rows if number > header]
    return match_columns(read_headings(rows, header), below[:LOOKED_AT])


def match_columns(headings: Sequence[str], rows: Sequence[Sequence[str]] = ()) -> dict[str, int]:
    """Return the column of each field: by its heading, else by what stands in some rows below."""
    keys = [first_key(heading) for heading in headings]
    columns = columns_by_heading(keys)
    for field_key, what in CONTENT.items():
        for column in set(range(len(keys))) - set(columns.values()):
            cells = cells_in_column(rows, column)
            if field_key not in columns and cells and all(what.fullmatch(cell) for cell in cells):
                columns[field_key] = column
    for column in (at for at, key in enumerate(keys) if key in NAMES):
        columns.setdefault(whose_name(columns, cells_in_column(rows, column)), column)
    roles = cells_in_column(rows, columns.get("role", MOST_COLUMNS))
    if "title" not in columns and holds_titles(roles):
        columns["title"] = columns.pop("role")
    return columns


def columns_by_heading(keys: Sequence[str]) -> dict[str, int]:
    """Return for each field the column with the surest of its headings."""
    columns = {}
    for field in FIELDS:
        fit = [(field.names.index(key), at) for at, key in enumerate(keys) if key in field.names]
        if fit:
            columns[field.key] = min(fit)[1]
    return columns


def whose_name(columns: Mapping[str, int], names: Sequence[str]) -> str:
    """Tell whether a bare “Name” is that of an organisation or of a person.

    It is a person's where another column names the organisation, and in a list of addresses that
    says nothing of an organisation's number, unless most `names` end as those of companies do.
    """
    companies = sum(organisation_key(name) != name_key(name) for name in names)
    of_organisations = (
        columns.keys() & {"number", "person_name", "given_name"} or companies > len(names) / 2
    )
    of_people = "display_name" in columns or ("email" in columns and not of_organisations)
    return "person_name" if of_people else "display_name"


def find_other_contacts(headings: Sequence[str], columns: Mapping[str, int]) -> Sequence[str]:
    """Return the headings of further contacts that are left out: “Contact 2”, “E-mail 2”."""
    left = [heading for at, heading in enumerate(headings) if at not in columns.values()]
    keys = {heading: heading_key(heading) for heading in left}
    person_keys = {heading: OF_PEOPLE.get(key[:-1]) for heading, key in keys.items()
             if key[-1:] in set("23456789")}  # fmt: skip
    names = {"person_name", "given_name"} & set(person_keys.values())
    return [heading for heading, field in person_keys.items() if field and names]


def find_unused_names(samples: Sequence[Sequence[str]], columns: Mapping[str, int]) -> int | None:
    """Return the column with people’s names that is left out where their addresses are used."""
    if "email" not in columns or columns.keys() & {"person_name", "given_name", "family_name"}:
        return None
    left = (at for at in range(len(samples)) if at not in columns.values())
    return next((at for at in left if samples[at] and all(map(FULL_NAME.fullmatch, samples[at]))),
                None)  # fmt: skip


def find_people_below(
    rows: Iterable[tuple[int, Sequence[str]]], columns: Mapping[str, int]
) -> Iterator[tuple[int, Sequence[str]]]:
    """Yield the number of each row with a person alone, and the row above with an organisation.

    Some lists name an organisation once, with its people below it. Nothing tells those from people
    who belong to none, so staff are asked.
    """
    above: Sequence[str] = ()
    for number, cells in rows:
        filled = {key for key, text in cells_by_field(cells, columns).items() if text}
        if is_total(cells):
            above = ()
        elif filled.intersection(NAMING):
            above = cells
        elif above and filled.intersection(PEOPLE):
            yield number, above


def fill_down(
    cells: Sequence[str], above: Sequence[str], columns: Mapping[str, int]
) -> Sequence[str]:
    """Write the organisation of a row above into a row that has none."""
    filled = [*cells, *[""] * (len(above) - len(cells))]
    for at in (columns[key] for key in FOUND_BY if key in columns):
        if at < len(above):
            filled[at] = filled[at] or above[at]
    return filled
