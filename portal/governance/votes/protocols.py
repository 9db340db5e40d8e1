"""The protocol of a vote as a document: what was asked, what was counted, who voted how."""

from collections.abc import Iterator, Mapping
from datetime import datetime

from portal.core.errors import Refused
from portal.core.wording import N_, Sentence
from portal.governance.votes import policy
from portal.governance.votes.presentation import name_option
from portal.governance.votes.queries import electorate
from portal.governance.votes.queries.ballots import secret_ballots
from portal.governance.votes.queries.results import VoteResult, read_result
from portal.governance.votes.rules import ballots as rules
from portal.governance.votes.rules.results import Turnout
from portal.models import Actor, Ballot, BallotKind, BallotState, BodyMeeting
from portal.platform import cluster, language
from portal.platform.approvals import still_counts
from portal.platform.documents import write_pdf
from portal.platform.language import localized_text, translate, translate_sentence
from portal.web.paragraphs import read_paragraphs

NOT_COUNTED = Sentence(N_("There is a protocol once the vote is closed and counted."))
TOO_FEW = N_("Too few votes were cast. Nothing is decided, and it can be put to the vote again.")
NOT_CERTIFIED = N_("It counts once two people have certified the protocol.")
#: A document of more organisations would take long to write: they stand on the page.
MOST_NAMED = 3_000


def write_protocol(ballot: Ballot, *, now: datetime) -> bytes:
    """Write the protocol of a vote that was counted."""
    is_counted = rules.is_counted(ballot, now=now)
    turnout = electorate.turnout(ballot)
    result = read_result(ballot, turnout) if is_counted else None
    if result is None:
        raise Refused(NOT_COUNTED)
    first_id = ballot.first_certified_by_id
    is_signed = ballot.certified_at or still_counts(
        first_id, policy.certifies_ballot, ballot, now=now
    )
    profile = cluster.profile()
    content = {
        "sender": profile.name if profile else "",
        "draft": "" if ballot.certified_at else translate(NOT_CERTIFIED),
        "period": f"{language.moment(ballot.opens_at)} – {language.moment(ballot.closes_at)}",
        "text": list(read_paragraphs(localized_text(ballot, "text"))),
        "comment": ballot.notes.splitlines(),
        "parts": [result_part(ballot, result, turnout), *voters_part(ballot)],
        "columns": [translate(N_("What")), translate(N_("Value"))],
        "method": translate(N_("Certified by")),
        "gaps": list(certifiers(ballot)) if is_signed else [translate(N_("Nobody yet"))],
    }
    title = translate(N_("Protocol: %(title)s"), title=localized_text(ballot, "title"))
    return write_pdf("report", title, content, at=ballot.certified_at or now)


def annexes_to_minutes(meeting: BodyMeeting, *, actor: Actor) -> Iterator[Mapping[str, object]]:
    """Yield the secret votes of a meeting, as their certified protocols have them."""
    for ballot in secret_ballots(meeting, actor=actor):
        if ballot.state is BallotState.DRAFT:
            continue
        turnout = electorate.turnout(ballot)
        if ballot.certified_at and (result := read_result(ballot, turnout)):
            numbers = result_numbers(ballot, result, turnout)
            numbers.append([translate(N_("Certified by")), "; ".join(certifiers(ballot))])
        else:
            numbers = [[translate(N_("Result")), translate(NOT_CERTIFIED)]]
        title = localized_text(ballot, "title")
        yield {
            "heading": translate(N_("Secret vote: %(title)s"), title=title),
            "numbers": [{"name": name, "value": value} for name, value in numbers],
        }


def result_part(ballot: Ballot, result: VoteResult, turnout: Turnout) -> Mapping[str, object]:
    """Return the part with the numbers."""
    numbers = result_numbers(ballot, result, turnout)
    entries = [{"name": name, "value": value} for name, value in numbers]
    return {"heading": translate(N_("Result")), "numbers": entries}


def result_numbers(ballot: Ballot, result: VoteResult, turnout: Turnout) -> list[list[str]]:
    """Return what was counted and what came of it, each as a name and a value."""
    numbers = [[name_option(option), str(votes)] for option, votes in result.votes.items()]
    numbers += [
        [translate(N_("Votes cast")), str(turnout.used)],
        [translate(N_("Votes in all")), str(turnout.total)],
        [translate(N_("Votes needed for a quorum")), str(turnout.votes_needed)],
    ]
    if ballot.kind is BallotKind.RESOLUTION and result.outcome:
        numbers += [
            [translate(N_("Majority")), translate(ballot.majority.label)],
            [translate(N_("Result")), translate(result.outcome.label)],
        ]
        if ballot.replaces:
            numbers.append([translate(N_("Was to replace")), ballot.replaces.number])
    else:
        numbers += election_numbers(ballot, result)
    if ballot.resolution:
        numbers.append([translate(N_("Resolution")), ballot.resolution.number])
    if not turnout.is_quorate:
        numbers.append([translate(N_("Quorum")), translate(TOO_FEW)])
    return numbers


def election_numbers(ballot: Ballot, result: VoteResult) -> Iterator[list[str]]:
    """Yield to what an election was and who won it, each as a name and a value."""
    if ballot.seats_body:
        yield [translate(N_("Elected to")), localized_text(ballot.seats_body, "name")]
        yield [translate(N_("Seats")), str(ballot.seats)]
    names = [name_option(option) for option in result.votes if result.has_seat(option)]
    yield [translate(N_("Elected")), "; ".join(names) or translate(N_("Nobody"))]
    if tied := "; ".join(map(name_option, result.elected.tied)):
        lots = N_("Lots decide") if result.waits_for_lots else N_("Lots were drawn between")
        yield [translate(lots), tied]


def voters_part(ballot: Ballot) -> Iterator[Mapping[str, object]]:
    """Yield the part that names who voted how; a secret vote has none."""
    if ballot.secret:
        return
    rows = electorate.votes_cast(ballot, most=MOST_NAMED + 1)
    heading = translate(N_("Who voted how"))
    if len(rows) > MOST_NAMED:
        where = translate(N_("More than %(most)s organisations voted. They stand on the page of the"
                             " protocol."), most=language.number(MOST_NAMED))  # fmt: skip
        yield {"heading": heading, "numbers": [{"name": where, "value": ""}]}
        return
    names = {option.id: name_option(option) for option in ballot.options}
    choice_texts = ["; ".join(names[id] for id in row.chosen) for row in rows]
    columns = (
        (N_("Organisation"), [row.organisation_name for row in rows]),
        (N_("Votes"), [str(row.weight) for row in rows]),
        (N_("Choice"), choice_texts),
    )
    yield {
        "heading": heading,
        "numbers": [],
        "columns": [
            {"heading": translate(text), "width": 1, "cells": cells} for text, cells in columns
        ],
    }


def certifiers(ballot: Ballot) -> Iterator[str]:
    """Yield who certified the protocol, and when."""
    signed = (
        (ballot.first_certified_by, ballot.first_certified_at),
        (ballot.certified_by, ballot.certified_at),
    )
    for person, at in signed:
        if person and at:
            yield translate_sentence(
                Sentence(N_("%(name)s, %(time)s"), {"name": person.name, "time": at})
            )
