"""What people are written about votes."""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import datetime

from portal.core.wording import N_, Bilingual, Sentence
from portal.governance.letters import would_replace
from portal.governance.votes.presentation import name_candidate
from portal.governance.votes.protocols import TOO_FEW
from portal.governance.votes.queries.electorate import turnout
from portal.models import Ballot, BallotDeputy, BallotEntitlement, GovernanceAudience, Person
from portal.platform import invitees, mail
from portal.platform.mail import Letter

VOTE = Sentence(N_("Open the vote"))
WHY = N_("You get this because you may vote for %(organisation)s.")
WAS_CONCERNED = N_("You get this because you could vote, or stood for election.")
ONE_ENOUGH = N_("One of you votes for %(organisation)s; the others see what was cast.")
NAME_DEPUTY = Sentence(N_("If none of you has the time, name a deputy on the page of the vote."))

#: Why an organisation has no deputy any more.
HAS_LEFT = N_("%(name)s was to vote for %(organisation)s, and has left.")
REPRESENTS_NOBODY = N_(
    "%(name)s was to vote for %(organisation)s, and no longer represents a member."
)
OWN_PEOPLE_ONLY = N_(
    "%(name)s was to vote for %(organisation)s. The statutes now let only your own people vote for"
    " you."
)


def opening_letters(
    entitlement: BallotEntitlement, ballot: Ballot, people: Iterable[Person]
) -> list[Letter]:
    """Say that a vote is open, to each of those who may vote for an organisation."""
    values = values_of(ballot, entitlement.organisation.display_name)
    return letters(
        ballot,
        people,
        subject=Sentence(N_("Vote until %(closes)s: “%(title)s”"), values),
        paragraphs=(
            Sentence(N_("The members vote on “%(title)s”. It is open until %(closes)s."), values),
            *describe_replacement(ballot),
            Sentence(ONE_ENOUGH, values),
        ),
    )


def reminder(
    entitlement: BallotEntitlement,
    ballot: Ballot,
    people: Iterable[Person],
    *,
    has_deputy: bool = False,
) -> list[Letter]:
    """Remind those of an organisation that has not voted, once."""
    values = values_of(ballot, entitlement.organisation.display_name)
    return letters(
        ballot,
        people,
        subject=Sentence(N_("%(organisation)s has not voted yet: “%(title)s”"), values),
        paragraphs=(
            Sentence(
                N_("The vote on “%(title)s” closes on %(closes)s, and %(organisation)s has not"
                   " voted."),
                values,
            ),
            *describe_replacement(ballot),
            *(() if has_deputy else (NAME_DEPUTY,)),
        ),
    )  # fmt: skip


def candidacy(ballot: Ballot, person: Person, *, now: datetime) -> Letter:
    """Tell somebody that they stand for election."""
    values = {**values_of(ballot, ""), "body": Bilingual.of(ballot.seats_body, "name")}
    text = N_("You are a candidate in “%(title)s”. Members vote from %(opens)s until %(closes)s.")
    return Letter(
        **mail.to(person),
        subject=Sentence(N_("You stand for election to “%(body)s”"), values),
        paragraphs=(
            Sentence(text, values),
            Sentence(N_("If you do not want to stand, tell our office before members vote.")),
        ),
        **invitees.lead_to(person, f"/votes/{ballot.id}", VOTE, now=now),
        why=Sentence(N_("You get this because somebody proposed you.")),
    )


def candidacy_ended(ballot: Ballot, person: Person) -> Letter:
    """Tell somebody that they were taken off the list of an election."""
    values = {"title": Bilingual.of(ballot, "title")}
    text = N_(
        "We have taken you off the list of candidates. If that is a mistake, tell our office."
    )
    return Letter(
        **mail.to(person),
        subject=Sentence(N_("You are not a candidate in “%(title)s” any more"), values),
        paragraphs=(Sentence(text),),
        why=Sentence(N_("You get this because somebody proposed you.")),
    )


def result_letters(ballot: Ballot, people: Iterable[Person]) -> list[Letter]:
    """Tell those who may vote, and the candidates, how a vote ended."""
    elected = [name_candidate(each) for each in ballot.options if each.elected and each.person]
    between = "; " if any("," in name for name in elected) else ", "
    values = {"title": Bilingual.of(ballot, "title"), "names": between.join(elected)}
    text = N_("Elected: %(names)s.") if elected else N_("Nobody was elected.")
    if ballot.resolution:
        values["outcome"] = ballot.resolution.outcome
        text = N_("What became of the proposal: %(outcome)s.")
    missed = () if turnout(ballot).is_quorate else (Sentence(TOO_FEW),)
    return letters(
        ballot,
        people,
        subject=Sentence(N_("The result of the vote on “%(title)s”"), values),
        paragraphs=(Sentence(text, values), *missed),
        why=WAS_CONCERNED,
    )


def cancellation_letters(ballot: Ballot, people: Iterable[Person]) -> list[Letter]:
    """Tell those who may vote that a vote is cancelled, and why.

    One that never opened gets no button: who has lapsed since the record day cannot see its page.
    """
    values = {"title": Bilingual.of(ballot, "title"), "reason": ballot.cancel_reason}
    text = N_("The vote on “%(title)s” is cancelled. Votes that were cast count for nothing.")
    has_opened = ballot.total_votes is not None
    if not has_opened:
        text = N_("The vote on “%(title)s” is cancelled. It had not opened yet.")
    written = letters(
        ballot,
        people,
        subject=Sentence(N_("Cancelled: the vote on “%(title)s”"), values),
        paragraphs=(Sentence(text, values), Sentence(N_("Why: %(reason)s"), values)),
        why=WAS_CONCERNED,
    )
    return written if has_opened else [replace(each, button=None) for each in written]


def named_deputy(ballot: Ballot, organisation_name: str, person: Person) -> Letter:
    """Tell somebody that they may vote for an organisation this time."""
    values = values_of(ballot, organisation_name)
    when = N_("You can vote from %(opens)s until %(closes)s.")
    if ballot.secret:
        when = N_("The vote is secret and held in the meeting, on %(opens)s. Be there for them:"
                  " they can tell you where, and when the meeting begins.")  # fmt: skip
    return letters(
        ballot,
        [person],
        subject=Sentence(N_("You may vote for %(organisation)s: “%(title)s”"), values),
        paragraphs=(
            Sentence(
                N_("%(organisation)s names you its deputy in the vote on “%(title)s”."), values
            ),
            *describe_replacement(ballot),
            Sentence(when, values),
        ),
    )[0]


def released_deputy(deputy: BallotDeputy) -> Letter:
    """Tell a deputy that they do not vote for an organisation after all."""
    values = values_of(deputy.ballot, deputy.organisation.display_name)
    text = N_("You are not the deputy of %(organisation)s any more in the vote on “%(title)s”."
              " You need not do anything.")  # fmt: skip
    return Letter(
        **mail.to(deputy.person),
        subject=Sentence(N_("You need not vote for %(organisation)s: “%(title)s”"), values),
        paragraphs=(Sentence(text, values),),
        why=Sentence(N_("You get this because %(organisation)s had named you."), values),
    )


def deputy_lost(deputy: BallotDeputy, reader: Person, why: str) -> Letter:
    """Tell an organisation why whom it named for a vote is its deputy no more."""
    values = values_of(deputy.ballot, deputy.organisation.display_name)
    values["name"] = deputy.person.name
    return letters(
        deputy.ballot,
        [reader],
        subject=Sentence(N_("%(organisation)s has no deputy any more: “%(title)s”"), values),
        paragraphs=(
            Sentence(why, values),
            Sentence(N_("Vote yourselves until %(closes)s, or name another deputy."), values),
        ),
    )[0]


def describe_replacement(ballot: Ballot) -> Sequence[Sentence]:
    """Say which earlier resolution a vote would replace; its title, where all who vote read it."""
    earlier = ballot.replaces
    reads = earlier is not None and earlier.audience is not GovernanceAudience.BODY
    return would_replace(earlier, reads=reads)


def values_of(ballot: Ballot, organisation: str) -> dict[str, object]:
    """Return the placeholder values of letters about a vote."""
    return {
        "title": Bilingual.of(ballot, "title"),
        "organisation": organisation,
        "opens": ballot.opens_at,
        "closes": ballot.closes_at,
    }


def letters(
    ballot: Ballot,
    people: Iterable[Person],
    *,
    subject: Sentence,
    paragraphs: tuple[Sentence, ...],
    why: str = WHY,
) -> list[Letter]:
    """Write the same to several people."""
    return [
        Letter(
            **mail.to(person),
            subject=subject,
            paragraphs=paragraphs,
            button=(VOTE, mail.link(f"/votes/{ballot.id}")),
            why=Sentence(why, subject.values),
        )
        for person in people
    ]
