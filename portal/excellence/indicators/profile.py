"""What platforms of clusters ask of us, from the same numbers as the indicators."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass

from portal.core.wording import N_, Sentence
from portal.excellence.indicators.presentation import write_rows
from portal.models import IndicatorReading, OrganisationKind
from portal.platform.language import translate, translate_sentence

#: What a profile is made of, in the order in which platforms ask: heading and calculation.
PARTS = (
    (N_("Members by kind"), "business_share"),
    (N_("Members by size"), "members_by_size"),
    (N_("Team, in percent of a full post"), "posts_per_50_members"),
    (N_("Services"), "services_offered"),
)
COMMITTED, KINDS, TEAM = "committed_members", "business_share", "posts_per_50_members"
KEYS = {COMMITTED, *(key for _heading, key in PARTS)}

#: What the European platform of clusters asks of a profile at the least.
MEMBERS, SIDES, POSTS = 15, 2, 0.5
#: Industry, research, public bodies, civil society.
SIDES_OF = (
    (OrganisationKind.COMPANY, OrganisationKind.STARTUP, OrganisationKind.FINANCE),
    (OrganisationKind.RESEARCH,),
    (OrganisationKind.PUBLIC,),
    (OrganisationKind.ASSOCIATION,),
)
FEW_MEMBERS = N_("%(number)s members have a proof of commitment. Platforms ask for at least 15.")
ONE_MEMBER = N_("One member has a proof of commitment. Platforms ask for at least 15.")
FEW_SIDES = Sentence(
    N_("Platforms ask for members of at least two of these: industry, research, public bodies,"
       " civil society.")
)  # fmt: skip
FEW_POSTS = N_("The office has %(number)s posts. Platforms ask for at least half a post.")


@dataclass(frozen=True, kw_only=True)
class ProfilePart:
    """A heading of the profile, with its rows: what, and how many."""

    heading: str
    rows: Sequence[tuple[str, int | None]]

    @property
    def is_counted(self) -> bool:
        """Whether its rows have numbers; services are only named."""
        return all(count is not None for _name, count in self.rows)


def parts_of(readings: Mapping[str, IndicatorReading]) -> Sequence[ProfilePart]:
    """Return the profile as people read it."""
    return [
        ProfilePart(
            heading=translate(heading),
            rows=[
                (f"{name}, {detail}" if detail and key != TEAM else name, count)
                for (name, detail, _written), (*_stored, count) in zip(
                    write_rows(readings[key].listed), readings[key].listed["counted"], strict=True
                )
            ],
        )
        for heading, key in PARTS
        if key in readings
    ]


def unmet_minimums(readings: Mapping[str, IndicatorReading]) -> Iterator[Sentence]:
    """Yield what platforms ask for at the least and we do not have."""
    numbers = {key: reading.listed["numbers"] for key, reading in readings.items()}
    committed = numbers.get(COMMITTED, {}).get("committed", 0)
    if committed < MEMBERS:
        yield Sentence(ONE_MEMBER if committed == 1 else FEW_MEMBERS, {"number": committed})
    kinds = numbers.get(KINDS, {})
    if sum(any(kinds.get(kind.value) for kind in side) for side in SIDES_OF) < SIDES:
        yield FEW_SIDES
    posts = numbers.get(TEAM, {}).get("posts", 0)
    if posts < POSTS:
        yield Sentence(FEW_POSTS, {"number": posts})


def as_rows(
    parts: Sequence[ProfilePart], unmet: Iterable[Sentence] = ()
) -> Iterator[Sequence[object]]:
    """Yield the profile for a file: the headings first, the unmet minimums last."""
    yield translate(N_("About")), translate(N_("What")), translate(N_("How many"))
    for part in parts:
        yield from ((part.heading, name, count) for name, count in part.rows)
    for sentence in unmet:
        yield translate(N_("What is missing")), translate_sentence(sentence), None
