"""The preview of a merge: stored when it is proposed, and put into sentences when shown."""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from datetime import datetime
from itertools import chain
from typing import Any, TypeVar, cast

from sqlalchemy import Select, func, select

from portal.core.numbers import in_threes
from portal.core.wording import N_, Bilingual, Sentence
from portal.extensions import db
from portal.members.merges import interests, loose_ends
from portal.members.merges.cohorts import (
    select_ending_waits,
    select_not_begun,
    select_reported_ends,
)
from portal.members.merges.history import with_what_is_over
from portal.members.merges.memberships import (
    membership_ending,
    other_membership,
    outlasts,
    periods_to_carry,
)
from portal.members.merges.organisations import (
    reopens_aid_history,
    rows_that_stay,
    select_ending_applications,
    shared_events,
)
from portal.members.merges.reference_rules import (
    RULES,
    TABLE_LABELS,
    ReferenceRule,
    count_references,
)
from portal.members.merges.roles import live_roles
from portal.members.merges.votes import select_lapsing_votes
from portal.models import (
    AffiliationRole,
    Application,
    MergeRecord,
    Organisation,
    Participation,
    Person,
    StaffGrant,
)
from portal.models.members.merges import Mergeable, have_own_numbers
from portal.platform import language, mail
from portal.platform.cluster import today

#: What is kept of a clash: the key of its sentence, as `what`, and what goes in the gaps.
Clash = Mapping[str, Any]
T = TypeVar("T", Person, Organisation)


def preview_merge(
    survivor: T, duplicate: T, *, same_business: bool = False, now: datetime
) -> dict[str, object]:
    """Return how many rows point to the duplicate, by column, and where the two clash."""
    if isinstance(survivor, Person):
        clashes = clashes_of_people(survivor, duplicate)
        loose = loose_ends.of_people(survivor, duplicate, now=now)
    else:
        clashes = chain(
            clashes_of_organisations(survivor, duplicate, now=now),
            clashes_of_numbers(survivor, duplicate, same_business=same_business),
        )
        loose = loose_ends.of_organisations(survivor, duplicate, now=now)
    every: list[Clash] = list(clashes)
    every += [{"what": what, "number": count_rows(rows)} for what, rows in loose.items()]
    return {
        "rows": count_moving(survivor, duplicate, same_business=same_business),
        "clashes": [clash for clash in every if clash.get("number") != 0],
    }


def count_moving(
    survivor: Mergeable, duplicate: Mergeable, *, same_business: bool = False
) -> dict[str, int]:
    """Count the rows that point to the duplicate, but for those that stay with it."""
    if isinstance(survivor, Person):
        return count_references(duplicate, but=interests.rows_that_stay(survivor))
    pair = survivor, cast(Organisation, duplicate)
    stay = with_what_is_over(rows_that_stay(survivor), *pair, same_business=same_business)
    return count_references(duplicate, but=stay)


def count_rows(rows: Select[object]) -> int:
    """Count what a statement selects."""
    return db.session.scalar(select(func.count()).select_from(rows.subquery())) or 0


def clashes_of_people(survivor: Person, duplicate: Person) -> Iterator[Clash]:
    """Yield each role of the account that goes, with what the other is there; then staff roles."""
    own = {row.organisation_id: row.role.value for row in live_roles(survivor)}
    for row in sorted(live_roles(duplicate), key=lambda row: row.organisation.name_key):
        role = own.get(row.organisation_id)
        yield {
            "what": "role_stays" if role else "role_asked",
            "name": row.organisation.display_name,
            "lost": row.role.value,
            "kept": role,
        }
    grants = select(func.count()).where(
        StaffGrant.person_id == duplicate.id, StaffGrant.ends_at.is_(None)
    )
    yield {"what": "grants_end", "number": db.session.scalar(grants)}
    if mail.is_unreachable(survivor.email) and not mail.is_unreachable(duplicate.email):
        yield {"what": "kept_unreachable"}


def clashes_of_organisations(
    survivor: Organisation, duplicate: Organisation, *, now: datetime
) -> Iterator[Clash]:
    """Yield what the two both have, and how many people are asked for afresh."""
    ours, theirs = ({row.person_id for row in live_roles(each)} for each in (survivor, duplicate))
    yield {"what": "people_stay", "number": len(theirs & ours)}
    yield {"what": "people_asked", "number": len(theirs - ours)}
    yield from clashes_of_pages(survivor, duplicate)
    yield from clashes_of_memberships(survivor, duplicate, now=now)
    for event, outcome in shared_events(survivor, duplicate).items():
        yield {"what": outcome.value, "event_en": event.title_en, "event_nb": event.title_nb}
    for model in (Application, Participation):
        stays = rows_that_stay(survivor)[model.__tablename__]
        rows = select(func.count()).where(model.organisation_id == duplicate.id, stays)
        yield {"what": "rows_stay", "table": model.__tablename__, "number": db.session.scalar(rows)}
    applications = db.session.scalars(select_ending_applications(survivor, duplicate)).all()
    yield {"what": "applications_end", "number": len(applications)}
    waits = select_ending_waits(survivor, duplicate).where(Application.id.not_in(applications))
    yield {"what": "waits_end", "number": count_rows(waits)}
    places = select(func.count()).where(
        Participation.organisation_id == duplicate.id,
        Participation.left_on.is_(None),
        rows_that_stay(survivor)[Participation.__tablename__],
    )
    yield {"what": "places_end", "number": db.session.scalar(places)}
    yield {"what": "kept_not_begun", "number": count_rows(select_not_begun(survivor, duplicate))}
    votes = db.session.scalars(select_lapsing_votes(survivor, duplicate, now=now)).all()
    yield {"what": "votes_lapse", "number": len(votes)}
    if reopens_aid_history(survivor, duplicate):
        yield {"what": "aid_unknown"}


def clashes_of_numbers(
    survivor: Organisation, duplicate: Organisation, *, same_business: bool
) -> Iterator[Clash]:
    """Yield what becomes of the duplicate's number, and of its past where each has a number."""
    if have_own_numbers(survivor, duplicate):
        yield {"what": "past_moves" if same_business else "past_stays"}
        if same_business:
            yield {"what": "said_closed", "number": count_rows(select_reported_ends(duplicate))}
        yield {"what": "number_stays", "number": duplicate.number}
    elif duplicate.number and not survivor.number:
        yield {"what": "number_moves", "number": duplicate.number}


def clashes_of_pages(survivor: Organisation, duplicate: Organisation) -> Iterator[Clash]:
    """Yield what the duplicate has for the public and the survivor lacks: it does not move."""
    if duplicate.confirmed_at and not survivor.confirmed_at:
        yield {"what": "kept_unconfirmed"}
    if duplicate.listed and not survivor.listed:
        yield {"what": "kept_unlisted"}
    parts = ("standfirst", "description", "website", "logo_id")
    if any(getattr(duplicate, part) and not getattr(survivor, part) for part in parts):
        yield {"what": "page_stays"}


def clashes_of_memberships(
    survivor: Organisation, duplicate: Organisation, *, now: datetime
) -> Iterator[Clash]:
    """Yield which of two memberships ends, and when."""
    if ending := membership_ending(survivor, duplicate, now=now):
        membership, day = ending
        is_own = membership.organisation_id == survivor.id
        if day > today(now=now):
            yield {"what": "membership_ends_later"}
        else:
            yield {"what": "own_membership_ends" if is_own else "membership_ends"}
        going_on = other_membership(membership, survivor, duplicate, now=now)
        if periods_to_carry(membership, going_on, day=day):
            yield {"what": "renewal_moves"}
        elif outlasts(membership, going_on, day=day):
            yield {"what": "renewal_stays"}


def moving_rows(row: MergeRecord) -> dict[tuple[str, ReferenceRule], int]:
    """Return how many rows move or end, by what people call them."""
    counts: Counter[tuple[str, ReferenceRule]] = Counter()
    for key, number in row.counted.get("rows", {}).items():
        name = TABLE_LABELS.get(key) or TABLE_LABELS.get(key.partition(".")[0])
        rule = RULES.get(key, ReferenceRule.STAYS)
        if name and rule is not ReferenceRule.STAYS:
            counts[name, rule] += number
    return dict(sorted(counts.items()))


def sentences(clashes: Iterable[Clash]) -> list[Sentence]:
    """Say each clash in a sentence."""
    return [Sentence(CLASH_TEXTS[clash["what"]], sentence_values(clash)) for clash in clashes]


def sentence_values(clash: Clash) -> dict[str, object]:
    """Return what goes in the gaps of the sentence."""
    values: dict[str, object] = dict(clash)
    if "number" in clash:
        write = in_threes if isinstance(clash["number"], str) else language.number
        values["number"] = write(clash["number"])
    if "event_en" in clash:
        values["event"] = Bilingual(clash["event_en"], clash["event_nb"])
    if "table" in clash:
        values["table"] = Sentence(TABLE_LABELS[clash["table"]])
    for side in ("kept", "lost"):
        if clash.get(side):
            values[side] = AffiliationRole.of(clash[side])
    return values


CLASH_TEXTS: Mapping[str, str] = {
    "role_stays": N_("%(name)s: both belong to it. The account that is kept stays “%(kept)s”;"
                     " “%(lost)s” of the other ends."),
    "role_asked": N_("%(name)s: the account that is kept does not belong to it. “%(lost)s” of the"
                     " other ends, and a request to join goes to the organisation if the address"
                     " of the account that is kept is confirmed."),
    "grants_end": N_("Staff roles that end: %(number)s. They are given again to a person, never"
                     " inherited."),
    "people_stay": N_("People who belong to both, and stay what they are in the one that is kept:"
                      " %(number)s."),
    "people_asked": N_("People who belong to the other alone: %(number)s. Their roles end, and a"
                       " request to join the one that is kept is made for each."),
    "membership_ends": N_("Both are members. The membership of the one that is kept goes on; the"
                          " other ends today."),
    "own_membership_ends": N_("The membership of the one that is kept has lapsed or is ending. It"
                              " ends today, and that of the other goes on, with its number."),
    "renewal_moves": N_("The membership that ends was renewed for longer. The one that goes on"
                        " takes over that time."),
    "renewal_stays": N_("The membership that ends runs longer than the one that goes on. That time"
                        " does not come along: renew by hand afterwards, or the member lapses."),
    "registrations_join": N_("“%(event)s”: both are registered. It becomes one registration with"
                             " all of their people."),
    "registrations_beside": N_("“%(event)s”: both are registered. The one that is kept has two"
                               " registrations then, since invoices carry different references."),
    "registrations_over": N_("“%(event)s” is over. Its registrations stay as they were."),
    "registrations_personal": N_("“%(event)s”: both are registered. The one that is kept has all"
                                 " their registrations then, each with its own note."),
    "registrations_stay": N_("“%(event)s”: together the two have more people than one organisation"
                             " may have. Their registrations stay as they are, everybody keeps"
                             " their place, and nobody more is registered. The registration of the"
                             " one that goes is then with the team of the event, who find it among"
                             " the delegates, by the name of that organisation."),
    "rows_stay": N_("%(table)s that stay where they are, since the other has the like:"
                    " %(number)s."),
    "applications_end": N_("Applications that are withdrawn, since the one that is kept applies to"
                           " the same call: %(number)s."),
    "places_end": N_("Places in cohorts that end today, since the one that is kept is in the same"
                     " cohort, or was: %(number)s."),
    "kept_not_begun": N_("Cohorts in which only the one that goes has begun: %(number)s. Its place"
                         " does not move, and the one that never began stays. Consider keeping the"
                         " other organisation."),
    "votes_lapse": N_("Open votes of members in which an unused vote lapses, since the two have"
                      " one between them: %(number)s."),
    "aid_unknown": N_("Nobody has confirmed what aid the one that goes was given before. That"
                      " counts for the one that is kept, which is granted nothing until it is"
                      " confirmed."),
    "number_moves": N_("The number %(number)s goes along: the one that is kept has none."),
    "past_stays": N_("The one that goes keeps its past: applications and places in cohorts that"
                     " have ended, past events, and its figures. It is asked for no more."),
    "past_moves": N_("The past comes along: applications, places in cohorts, events and figures."
                     " The figures are one series, and the one that is kept is asked for the"
                     " next."),
    "said_closed": N_("Answers among its figures that say that it closed or was sold: %(number)s."
                      " If they only meant the old number, have the programme team correct them"
                      " first. Otherwise it counts so, and is not asked again."),
    "number_stays": N_("The number %(number)s stays with the row that goes, so that nobody"
                       " registers it again."),
    "membership_ends_later": N_("Both have a membership, and one of them has not begun. The"
                                " earlier one runs until the other begins."),
    "waits_end": N_("Places on waiting lists that end, since the other is in that cohort:"
                    " %(number)s."),
    "seats_end": N_("Seats in bodies that end, since they are held for the one that goes:"
                    " %(number)s. They have to be given anew."),
    "parts_end": N_("Roles in initiatives that end, since they are held for the one that goes:"
                    " %(number)s. They have to be given anew."),
    "drafts_deleted": N_("Answers to consultations that are begun, not sent, and are deleted:"
                         " %(number)s."),
    "answered_twice": N_("Open consultations that both accounts have answered: %(number)s. Both"
                         " answers count."),
    "reviews_unread": N_("Reviews that the account that goes has not handed in: %(number)s. Ask"
                         " the programme team to give them to somebody again."),
    "answers_lapse": N_("Answers to open proposals in writing that count no more, since the seat"
                        " ends: %(number)s."),
    "present_twice": N_("Meetings at which both accounts count as present: %(number)s. Have that"
                        " corrected before the minutes are approved."),
    "resolutions_open": N_("Resolutions that only their body reads, and that the account that is"
                           " kept can read since it takes over the task: %(number)s."),
    "expert_stays": N_("Assessments of the cluster in which the account that goes is an expert:"
                       " %(number)s. End that part, and invite somebody anew."),
    "posts_overlap": N_("Posts in the office that the two have at the same time: %(number)s."
                        " Both count, so take out what was entered twice."),
    "places_twice": N_("Events to come for which both accounts are registered: %(number)s. Both"
                       " places stay until one is cancelled."),
    "coordinates_no_more": N_("People whom the account that goes has registered for events to come:"
                              " %(number)s. They keep their places and get their own letters, but"
                              " the account that is kept gets no copies."),
    "kept_unreachable": N_("Mail to the account that is kept comes back. Keep the other one,"
                           " unless they can still sign in and change the address."),
    "kept_unconfirmed": N_("The one that goes is confirmed, and the one that is kept is not. Is"
                           " this the right way round?"),
    "kept_unlisted": N_("The one that is kept is not listed in public, and stays so."),
    "page_stays": N_("The one that goes has a text, website or logo that the other lacks. They"
                     " do not come along: copy them first."),
    "own_seats_end": N_("Seats in bodies that end with the account that goes: %(number)s. They"
                        " have to be given anew."),
    "mentor_stops": N_("The account that goes is a mentor. That ends, with its companies and"
                       " booked hours."),
}  # fmt: skip
