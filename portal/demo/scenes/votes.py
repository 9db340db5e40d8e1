"""What members voted on: a fee and a seat that are decided, open statutes, elections to come."""

from datetime import datetime, timedelta

from portal.demo.content import Entry, first_person, read, texts
from portal.demo.staff import OFFICE
from portal.demo.steps import Demo, one
from portal.governance.votes.queries import ballots as queries, electorate
from portal.governance.votes.service import ballots, candidates, deputies, letters, results, votes
from portal.members.memberships.service import terms as terms_service
from portal.models import Ballot, BallotMajority, ResignationTakes, VotesCounted

#: Who certifies a vote beside the office.
SECOND = "app"
#: So long after one organisation the next one votes.
APART = timedelta(hours=5, minutes=20)
CHOICES = ("for", "against", "abstain")


def schedule(demo: Demo) -> None:
    """Add every vote: prepared, announced, cast, certified."""
    script, at = read("votes"), demo.calendar.at
    demo.add(at(script["statutes"]["at"]), count_by_tier, script["statutes"])
    for entry in script["vote"]:
        demo.add(at(entry["prepared"]), prepare_vote, entry)
        for number, candidate in enumerate(entry.get("candidates", ())):
            added_at = at(entry["prepared"]) + timedelta(minutes=5 + number)
            demo.add(added_at, add_candidate, entry, candidate)
        demo.add(at(entry["prepared"]) + timedelta(hours=2), announce_vote, entry)
        demo.add(at(entry["opens"]), open_vote, entry)
        chosen = entry.get("elects") or {choice: entry.get(choice, ()) for choice in CHOICES}
        voters = [(key, choice) for choice, keys in chosen.items() for key in keys]
        for number, voter in enumerate(sorted(voters), start=1):
            demo.add(at(entry["opens"]) + number * APART, cast_vote, entry, voter)
        if "deputy" in entry:
            demo.add(at(entry["deputy"][2]), name_deputy, entry)
        for person, when in zip((OFFICE, SECOND), entry.get("certified", ()), strict=False):
            demo.add(at(when), certify_vote, entry, person)


def count_by_tier(demo: Demo, statutes: Entry, *, now: datetime) -> None:
    """Let the statutes give members as many votes as their kind of membership says."""
    terms = terms_service.StatuteTerms(
        grace_days=statutes["grace_days"],
        reinstatement_months=statutes["reinstatement_months"],
        resignation=ResignationTakes.PERIOD_END,
        notice_months=statutes["notice_months"],
        votes_counted=VotesCounted.BY_TIER,
    )
    terms_service.save_terms(terms, actor=demo.actor(OFFICE, now=now), now=now)


def prepare_vote(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Prepare a vote."""
    day, at = demo.calendar.day, demo.calendar.at
    terms = ballots.BallotTerms(
        **texts(entry, "title", "text"),
        quorum_percent=entry["quorum_percent"],
        record_on=day(entry["record"]),
        opens_at=at(entry["opens"]),
        closes_at=at(entry["closes"]),
        majority=BallotMajority.of(entry.get("majority", "simple")),
        secret=entry.get("secret", False),
        seats=entry.get("seats", 1),
        seats_body_id=demo.bodies[entry["elected_to"]].id if "elected_to" in entry else None,
    )
    ballots.prepare_ballot(terms, actor=demo.actor(OFFICE, now=now), now=now)


def ballot_of(entry: Entry) -> Ballot:
    """Return the vote of an entry."""
    return one(Ballot, title_en=entry["title_en"])


def add_candidate(demo: Demo, entry: Entry, candidate: list[str], *, now: datetime) -> None:
    """Put somebody on the list of an election."""
    name, key, about = candidate
    candidates.add_candidate(
        ballot_of(entry),
        demo.person(name).email,
        organisation=demo.organisations[key],
        about=about,
        actor=demo.actor(OFFICE, now=now),
        now=now,
    )


def announce_vote(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Tell members of a vote."""
    ballots.schedule_ballot(ballot_of(entry), actor=demo.actor(OFFICE, now=now), now=now)


def open_vote(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Write down who may vote, and write to them."""
    ballot = ballot_of(entry)
    ballots.note_times(ballot, now=now)
    while letters.write_to_some(ballot.id, reminding=False, now=now):
        pass


def cast_vote(demo: Demo, entry: Entry, voter: tuple[str, str], *, now: datetime) -> None:
    """Let an organisation vote through the person who is named first in it."""
    key, choice = voter
    actor, ballot = demo.actor(first_person(key), now=now), ballot_of(entry)
    right = electorate.right(ballot.id, demo.organisations[key].slug, actor=actor)
    option_ids = [
        option.id
        for option in ballot.options
        if choice == (option.person.name if option.person else option.answer)
    ]
    votes.cast_votes(right, option_ids, actor=actor, now=now)


def name_deputy(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Let a colleague vote for an organisation this time."""
    key, name, _at = entry["deputy"]
    actor = demo.actor(first_person(key), now=now)
    right = electorate.right(ballot_of(entry).id, demo.organisations[key].slug, actor=actor)
    deputies.name_colleague(right, demo.people[name], actor=actor, now=now)


def certify_vote(demo: Demo, entry: Entry, person: str, *, now: datetime) -> None:
    """Let one of the two certify the protocol."""
    actor = demo.actor(person, now=now)
    results.certify_protocol(queries.ballot(ballot_of(entry).id, actor=actor), actor=actor, now=now)
