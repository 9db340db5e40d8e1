"""What can be chosen in a vote, as people read it."""

from portal.core.errors import require_found
from portal.core.wording import N_
from portal.models import BallotAnswer, BallotKind, BallotOption
from portal.platform.language import translate

#: Not “none of them”: it is no vote against anybody.
BLANK = N_("Blank vote")


def name_option(option: BallotOption) -> str:
    """Return what an option is called; candidates who would read alike get their number."""
    if option.person is None:
        in_election = option.ballot.kind is BallotKind.ELECTION
        is_blank = in_election and option.answer is BallotAnswer.ABSTAIN
        return translate(BLANK if is_blank else option.answer.label)
    name = name_with_organisation(option)
    alike = (name_with_organisation(each).casefold() for each in namesakes(option))
    return f"{name} (#{option.position})" if name.casefold() in alike else name


def name_candidate(option: BallotOption) -> str:
    """Return the name of a candidate alone, or as on the ballot if a namesake stands too."""
    return name_option(option) if namesakes(option) else require_found(option.person).name


def name_with_organisation(option: BallotOption) -> str:
    """Return the name of a candidate, and for whom they stand."""
    name = require_found(option.person).name
    return f"{name}, {option.organisation.display_name}" if option.organisation else name


def namesakes(option: BallotOption) -> list[BallotOption]:
    """Return the other candidates who have the name of this one."""
    name = require_found(option.person).name.casefold()
    others = (each for each in option.ballot.options if each is not option)
    return [each for each in others if each.person and each.person.name.casefold() == name]
