"""How much a part of a workbook makes of itself when it is read: found without keeping any of it.

A file of some kilobytes can hold a row of millions of cells, or define names that stand for more
and more of each other. Its reader would take all that in at once.
"""

from contextlib import suppress
from typing import IO
from xml.parsers import expat

#: Excel's widest row has 16 384 cells, each of some elements.
MOST_AT_ONCE, DEEPEST, PIECE = 200_000, 100, 65_536
#: Older parsers look through a tag or comment again with each piece of it.
LONGEST_TAG = 1_000_000
#: More than the rows of a sheet, or the cells of a full list.
MOST_IN_TURN = 1_300_000
#: What is let go when it was read, by the outermost element of its part.
READ_ONE_BY_ONE = {"worksheet": "row", "sst": "si"}


class TooLarge(Exception):
    """A part that becomes too large when it is read."""


def check_part(part: IO[bytes]) -> None:
    """Count the elements that are held at once. Raises TooLarge.

    No workbook defines names. What is not XML is for its reader to refuse.
    """
    names: list[str] = []
    elements = turns = 0

    def begin(name: str, _attributes: object) -> None:
        nonlocal elements
        names.append(name.rpartition(":")[2])
        elements += 1
        if elements > MOST_AT_ONCE or len(names) > DEEPEST or turns > MOST_IN_TURN:
            raise TooLarge

    def end(_name: str) -> None:
        nonlocal elements, turns
        if names.pop() == READ_ONE_BY_ONE.get(names[0] if names else ""):
            elements, turns = 0, turns + 1

    def define(*_args: object) -> None:
        raise TooLarge

    parser = expat.ParserCreate()
    parser.StartElementHandler, parser.EndElementHandler = begin, end
    parser.StartDoctypeDeclHandler = define
    with suppress(expat.ExpatError):
        read_through(parser, part)


def read_through(parser: expat.XMLParserType, part: IO[bytes]) -> None:
    """Read a part to its end. Raises TooLarge where a tag or comment does not come to its own."""
    read = 0
    while piece := part.read(PIECE):
        parser.Parse(piece, False)
        read += len(piece)
        if read - parser.CurrentByteIndex > LONGEST_TAG:
            raise TooLarge
