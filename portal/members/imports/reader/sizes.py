"""How many people work somewhere, as lists write it: by numbers, between two of them, or by codes.

One meaning holds for a whole column. Where it may have two, people are asked which.
"""

import re
from collections.abc import Iterable, Mapping, Sequence

from portal.core.amounts import read_number
from portal.core.dates import MONTHS
from portal.core.errors import Refused
from portal.core.wording import N_, Sentence
from portal.members.imports.reader.vocabulary import SIZES, read_word
from portal.models import SizeClass

#: What 1 to 4 are in a column that holds nothing else, and ASK_CODES where nobody said so yet.
PEOPLE, CODES, ASK_CODES = "people", "codes", "ask_codes"
#: What was typed where Excel made 1 October of it: 1-10, or 10-19 and the like.
FROM_ONE, FROM_TEN, ASK_OCTOBER = "from_one", "from_ten", "ask_october"

CODED = dict(zip("1234", SizeClass, strict=True))
EDGES = ((10, SizeClass.MICRO), (50, SizeClass.SMALL), (250, SizeClass.MEDIUM))

#: What stands around a number without changing its class.
AROUND = re.compile(
    r"[~+]|\b(?:ca|cirka|circa|about|approx|omtrent|rundt|mellom|between|minst|at least|fra|"
    r"from|eller flere|or more|people|persons?|personer|pers|employees?|ansatte?|medarbeidere|"
    r"årsverk|fte|stk)\b\.?"
)
BELOW = re.compile(r"(?:<|under|færre enn|mindre enn|fewer than|less than|opptil|inntil|up to) *")
ABOVE = re.compile(r"(?:>|over|flere enn|mer enn|more than) *")
TO = re.compile(r" *(?:[-–—]|\b(?:til|to|og|and)\b) *")

#: Excel makes days of 1-4 and 10-49, and writes them in one of these ways.
DAYS = (
    re.compile(r"(?P<year>\d{4})-(?P<one>\d\d)-(?P<other>\d\d)(?: .*)?"),
    re.compile(r"(?P<one>\d\d?)[./](?P<other>\d\d?)[./](?P<year>\d{4})"),
    re.compile(r"(?P<one>\d\d?)[. -]+(?P<month>[a-z]{3})\.?"),
    re.compile(r"(?P<month>[a-z]{3})[. -]+(?P<year>\d\d)"),
)

NOT_A_SIZE = Sentence(N_("Write how many people work there, as a number."))
MAY_BE_A_CODE = Sentence(
    N_("This may be a number of people or the code of a class. Write it in words, such as “10 to 49"
       " people”.")
)  # fmt: skip
MAY_BE_TWO = Sentence(
    N_("Excel has made a day of this size: it was 1-10, or began with 10. Format the column as text"
       " and write it again.")
)  # fmt: skip


def read_size(text: str, meaning: str) -> SizeClass:
    """Read the class of a size, in a column of this meaning."""
    if text in CODED and meaning in (CODES, ASK_CODES):
        if meaning == ASK_CODES:
            raise Refused(MAY_BE_A_CODE)
        return CODED[text]
    spans = find_spans(text.casefold())
    if not spans:
        return read_word(text, SIZES)
    classes = classes_of(spans)
    if len(classes) > 1 and meaning not in (FROM_ONE, FROM_TEN):
        raise Refused(MAY_BE_TWO)
    if not classes:
        raise Refused(NOT_A_SIZE)
    return classes[-1 if meaning == FROM_TEN else 0]


def find_meaning(cells: Iterable[str]) -> str:
    """Tell what the sizes of a column mean, or what has to be asked; "" where they say it.

    Classes follow one another: next to 11-50, 1 October was 1-10, and next to 5-9 it was 10-19.
    """
    texts = {cell.casefold() for cell in cells if any(sign.isdigit() for sign in cell)}
    if texts and texts <= CODED.keys():
        return ASK_CODES
    readings = [find_spans(text) for text in texts]
    if all(len(classes_of(spans)) < 2 for spans in readings):
        return ""
    sure = [spans[0] for spans in readings if len(classes_of(spans)) == 1]
    from_one = any(first == 11 < last for first, last in sure)
    from_ten = any(first < last == 9 for first, last in sure)
    if from_one is from_ten:
        return ASK_OCTOBER
    return FROM_ONE if from_one else FROM_TEN


def find_spans(text: str) -> Sequence[tuple[float, float]]:
    """Return between which numbers a size lies: two answers for some days that Excel made."""
    if day := next((match for form in DAYS if (match := form.fullmatch(text))), None):
        return spans_of_day(day.groupdict())
    bare = text.partition("(")[0].strip()
    bound = BELOW.match(bare) or ABOVE.match(bare)
    parts = [bare[bound.end() :]] if bound else TO.split(bare)
    ends = [read_number(AROUND.sub("|", part).strip("| "), decimals=2) for part in parts]
    if None in ends or len(ends) > 2:
        return ()
    first, last = float(ends[0] or 0), float(ends[-1] or 0)
    if bound:
        first = last = first + (-1 if bound.re is BELOW else 1)
    return [(first, last)]


def spans_of_day(day: Mapping[str, str]) -> Sequence[tuple[float, float]]:
    """Return what somebody typed of which Excel made a day: 1-4 became 1 April, 10-49 October 1949.

    The year is the one in which it was typed, or else a part of it: then the day is the first.
    """
    month = MONTHS.get(day["month"], 0) if "month" in day else int(day["other"])
    first, last = sorted((int(day.get("one", 1)), month))
    year = day.get("year", "")
    spans = [] if year and int(year) < 2000 else [(first, last)]
    if year and first == 1:
        spans.append((last, int(year[-2:])))
    return [(float(low), float(high)) for low, high in spans if 0 < low <= high]


def classes_of(spans: Iterable[tuple[float, float]]) -> Sequence[SizeClass]:
    """Return the classes that spans lie in, each once; a span over an edge lies in none."""
    # Who counts 1-10 and 11-50 means the same classes as who counts 1-9 and 10-49.
    ends = [(class_of(first), class_of(max(first, last - 1))) for first, last in spans]
    return list(dict.fromkeys(one for one, other in ends if one is other))


def class_of(number: float) -> SizeClass:
    """Return the class of a number of people."""
    return next((size for edge, size in EDGES if number < edge), SizeClass.LARGE)
