"""Parsing of the `places` argument, at which a ranking is cut."""

#: No cohort has more places than this.
MOST_PLACES = 10_000


def read_places(text: str) -> int | None:
    """Read after how many places the list is cut; what is no such number cuts nothing."""
    typed = text.strip()
    if not (typed.isascii() and typed.isdigit() and len(typed) < 6):
        return None
    return int(typed) if 0 < int(typed) <= MOST_PLACES else None
