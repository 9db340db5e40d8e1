"""Lines as people type and paste them, written so that Markdown shows them as they were meant."""

import re
from collections.abc import Iterator, Sequence

#: Bullets of Word, slides and telephones; those that are letters or dashes have a tab after them.
BULLET = re.compile(
    r"\A([ \t]*)(?:([•▪●‣■\uf0b7])[ \t]*|([◦○])[ \t]*|·[ \t]+|[-–*§]\t+|(o)\t+)(?=\S)"
)
NUMBERED = re.compile(r"\A([ \t]*)([0-9]{1,9})([.)])(?!\S)")
ITEM = re.compile(r"\A[ \t]*(?:[-*]|[0-9]{1,9}[.)])[ \t]")
#: More than a number is no quotation, and a plus says more than a bullet.
SIGN = re.compile(r"\A([ \t]*)(>(?=[ \t]*[0-9])|\+(?=[ \t]))")
CODE = "```"


def as_markdown(text: str) -> str:
    """Return a text whose bullets are lists, and whose numbers and signs stay as they are."""
    lines = text.split("\n")
    listed = find_numbered_items(lines)
    written: list[str] = []
    in_code = False
    for place, line in enumerate(lines):
        if line.startswith(CODE):
            in_code = not in_code
        if not in_code and not line.startswith(CODE):
            line = as_item(line) if place in listed else without_marks(as_item(line))
            if item := ITEM.match(line):
                line = item[0] + without_marks(line[item.end() :])
            if written and ends_list(written[-1], line):
                written.append("")
        written.append(line)
    return "\n".join(written)


def as_item(line: str) -> str:
    """Write a bullet as Markdown has it; a hollow one stands below a full one."""
    bullet = BULLET.match(line)
    if bullet is None:
        return line
    indent = bullet[1].replace("\t", "  ") + ("  " if bullet[3] or bullet[4] else "")
    return f"{indent}- {line[bullet.end() :]}"


def without_marks(line: str) -> str:
    """Keep a number or sign that begins a line or an item from becoming a list or a quotation."""
    return SIGN.sub(r"\1\\\2", NUMBERED.sub(r"\1\2\\\3", line))


def ends_list(before: str, line: str) -> bool:
    """Tell whether a line is the first after a list, and none of its items."""
    return (
        bool(line) and not line[0].isspace() and bool(ITEM.match(before)) and not ITEM.match(line)
    )


def find_numbered_items(lines: Sequence[str]) -> set[int]:
    """Return which lines are items of a numbered list: they begin with 1 and go on with 2.

    A year or a day at the beginning of a line, “17. mai”, is none.
    """
    by_indent: dict[str, list[tuple[int, int]]] = {}
    for place, line in enumerate(lines):
        if found := NUMBERED.match(line):
            by_indent.setdefault(found[1], []).append((int(found[2]), place))
    return {place for numbered in by_indent.values() for place in in_sequence(numbered)}


def in_sequence(numbered: Sequence[tuple[int, int]]) -> Iterator[int]:
    """Yield the places of numbers that count on from 1, two of them at least."""
    run: list[tuple[int, int]] = []
    for number, place in [*numbered, (0, 0)]:
        if run and number != run[-1][0] + 1:
            if len(run) > 1:
                yield from (place for _, place in run)
            run = []
        if run or number == 1:
            run.append((number, place))
