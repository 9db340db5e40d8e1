"""Companies in their cohorts: joining from elsewhere, who is responsible, going on, leaving."""

from collections.abc import Iterable, Sequence
from contextlib import nullcontext
from datetime import date, datetime
from uuid import UUID

from sqlalchemy import delete, select, update

from portal.aid.service.ledger import release_room as release_aid
from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.wording import N_, Bilingual, Sentence
from portal.extensions import db
from portal.models import (
    PORTAL,
    Actor,
    Application,
    ApplicationState,
    Attendance,
    Cohort,
    FigureRequest,
    Milestone,
    MilestoneState,
    Organisation,
    Participation,
    ParticipationState,
    Person,
    Programme,
)
from portal.platform import audit, mail
from portal.platform.audit import AuditContext
from portal.platform.cluster import today
from portal.platform.locks import lock
from portal.platform.organisations import people_of, require_unmerged
from portal.programmes import places, policy
from portal.programmes.audit_actions import ApplicationAction, CohortAction
from portal.programmes.mails import cohorts as letters, decisions as decision_letters
from portal.programmes.queries import cohorts as queries
from portal.programmes.queries.applications import applicants_to_notify, live_application
from portal.programmes.queries.cohort_companies import chosen_companies
from portal.programmes.queries.offers import latest_agreement
from portal.programmes.queries.organisations import lock_organisation
from portal.programmes.queries.programmes import responsible_staff
from portal.programmes.queries.start_requirements import start_items
from portal.programmes.rules import cohorts as rules
from portal.programmes.service import mentorings, milestones, support
from portal.programmes.service.cohort_sessions import calendars_follow
from portal.programmes.service.figure_requests import count_as_end, stop_comparing, withdraw_after
from portal.programmes.service.mentor_sessions import booked_times_follow
from portal.programmes.service.start_requirements import require_start
from portal.programmes.workflow import APPLICATION, PARTICIPATION

THERE_ALREADY = Sentence(N_("This company is in the cohort already, or was."))
LEFT_IT = Sentence(
    N_("This company left this cohort. Open it in the list of companies, and take it back there.")
)
OFFERED = Sentence(
    N_("This company has an open offer of a place here. It joins when it accepts the offer.")
)
NOT_THAT_DAY = N_("Choose a day from %(day)s, when the cohort began, to today.")
AFTER_COHORT = N_("The last day of the cohort is %(day)s. Choose no later day.")
NO_PLACE_KEPT = Sentence(N_("This company has no place on the waiting list to return to."))
TOO_LATE = Sentence(
    N_("Something has happened in its part since. End the participation without that tick.")
)
NOT_OURS = Sentence(N_("Choose somebody who belongs to the company."))
#: Milestones in these states keep their owner when that person leaves.
CLOSED_MILESTONES = (MilestoneState.ACHIEVED, MilestoneState.DROPPED)
AUDIT_ACTIONS = {
    "begin": CohortAction.BEGAN,
    "not_begun": CohortAction.NOT_BEGUN,
    "pause": CohortAction.PAUSED,
    "resume": CohortAction.RESUMED,
    "graduate": CohortAction.GRADUATED,
    "finish": CohortAction.FINISHED,
    "leave": CohortAction.LEFT,
    "terminate": CohortAction.TERMINATED,
}


def admit_company(
    cohort: Cohort,
    organisation: Organisation,
    *,
    reason: str,
    actor: Actor,
    now: datetime,
    by_language: Bilingual | None = None,
    joined_on: date | None = None,
) -> Participation:
    """Take a company into a cohort without an offer, and say why. It waits for a place no more.

    It takes part from `joined_on`, else from today, or from the start of a cohort that is past.
    What its place brings has to fit under the ceiling, as when a place is offered.
    """
    if not policy.manages_programme(actor, cohort) or actor.is_own(organisation.id):
        raise NotAllowed
    require_unmerged(organisation.id)
    waiting = queries.lock_waiting_applications(cohort.id, organisation.id)
    check_admission(cohort, organisation, joined_on=joined_on, now=now)
    places.take_place(cohort.id)
    with calendars_follow(cohort, now=now):
        participation = Participation(
            cohort=cohort,
            organisation=organisation,
            joined_on=joined_on or rules.usual_first_day(cohort, today=today(now=now)),
            reason=reason,
            agreement=latest_agreement(cohort.id),
        )
        participation.save_reason(by_language)
        db.session.add(participation)
    try:
        support.hold_until_signed(participation, now=now)
    except Refused as refusal:
        raise Mistake("organisation", refusal.reason) from refusal
    about = AuditContext(organisation_id=organisation.id, note=reason)
    audit.record(CohortAction.JOINED, participation, actor=actor, now=now, about=about)
    end_waits(participation, waiting, actor=actor, now=now)
    stop_comparing(participation, now=now)
    mail.queue(*letters.welcome(participation, people_to_tell(participation, now=now)))
    return participation


def check_admission(
    cohort: Cohort, organisation: Organisation, *, joined_on: date | None, now: datetime
) -> None:
    """Raise Mistake for a company that cannot be taken in now, or not from that day."""
    if queries.has_left(cohort.id, organisation.id):
        raise Mistake("organisation", LEFT_IT)
    if queries.takes_part_already(cohort.id, organisation.id):
        raise Mistake("organisation", THERE_ALREADY)
    if queries.has_open_offer(cohort.id, organisation.id):
        raise Mistake("organisation", OFFERED)
    if joined_on and cohort.ends_on < joined_on:
        raise Mistake("joined_on", Sentence(AFTER_COHORT, {"day": cohort.ends_on}))
    if joined_on and not cohort.starts_on <= joined_on <= today(now=now):
        raise Mistake("joined_on", Sentence(NOT_THAT_DAY, {"day": cohort.starts_on}))


def end_waits(
    participation: Participation, waiting: Sequence[Application], *, actor: Actor, now: datetime
) -> None:
    """Take an admitted company off the waiting list; its first application counts as accepted."""
    if not waiting:
        return
    application, *others = waiting
    participation.application = application
    step = APPLICATION.make("admit", application, actor=actor, now=now)
    about = AuditContext(organisation_id=application.organisation_id, step=step)
    audit.record(ApplicationAction.ADMITTED, application, actor=actor, now=now, about=about)
    end_other_waits(others, actor=actor, now=now)


def end_other_waits(applications: Iterable[Application], *, actor: Actor, now: datetime) -> None:
    """Take a company off the waiting list with its other applications, too: it has its place."""
    for application in applications:
        step = APPLICATION.make("wait_no_more", application, actor=PORTAL, now=now)
        about = AuditContext(organisation_id=application.organisation_id, step=step)
        action = ApplicationAction.PLACED_OTHERWISE
        audit.record(action, application, actor=actor, now=now, about=about)


def end_waits_of_survivor(organisation_id: UUID, *, now: datetime) -> None:
    """Let the company that this one was merged into wait for no cohort in which it has a place."""
    survivor_id = db.session.get_one(Organisation, organisation_id).merged_into_id
    places_held = select(Participation).filter_by(organisation_id=survivor_id, left_on=None)
    for place in db.session.scalars(places_held.order_by(Participation.id)).all():
        waiting = queries.lock_waiting_applications(place.cohort_id, place.organisation_id)
        end_other_waits(waiting, actor=PORTAL, now=now)


def name_responsible(
    participation: Participation, person_id: UUID, *, actor: Actor, now: datetime
) -> None:
    """Say who of the company is responsible for its part in the cohort."""
    if not policy.takes_part(actor, participation):
        raise NotAllowed
    lock(participation)
    if reason := rules.not_in_cohort(participation):
        raise Refused(reason)
    ours = {person.id for person in people_of(participation.organisation_id, now=now)}
    if person_id not in ours:
        raise Mistake("responsible_id", NOT_OURS)
    if participation.responsible_id == person_id:
        return
    person = db.session.get_one(Person, person_id)
    with (
        booked_times_follow(participation.organisation_id, now=now),
        calendars_follow(participation.cohort, now=now),
    ):
        participation.responsible = person
    about = audit_context(participation, actor=actor).naming(person)
    audit.record(CohortAction.RESPONSIBLE_NAMED, participation, actor=actor, now=now, about=about)
    if person.id != actor.id:
        mail.queue(letters.responsibility_notice(participation, person))


def name_next_step(
    participation: Participation, programme: Programme | None, *, actor: Actor, now: datetime
) -> None:
    """Say in which programme a company goes on, if in any. Its result here stays what it is."""
    if not policy.guides_company(actor, participation):
        raise NotAllowed
    lock(participation)
    participation.next_programme = programme
    about = AuditContext(
        organisation_id=participation.organisation_id,
        details=audit.in_both("part", Bilingual.of(programme, "name")) if programme else {},
    )
    audit.record(CohortAction.NEXT_NAMED, participation, actor=actor, now=now, about=about)


def move_participation(
    participation: Participation,
    name: str,
    *,
    actor: Actor,
    now: datetime,
    reason: str = "",
    by_language: Bilingual | None = None,
) -> None:
    """Make a move of a participation. A company that graduates or finishes keeps its place.

    `reason` is why it ended, where somebody said so.
    """
    lock(participation)
    stays = name in {"begin", "not_begun", "pause", "resume"}
    # Following reads all people of the cohort: too much for each of 200 companies that begin.
    calendars = nullcontext() if stays else calendars_follow(participation.cohort, now=now)
    with calendars, db.session.no_autoflush:  # constraints hold only after all changes
        step = PARTICIPATION.make(name, participation, actor=actor, now=now)
        if name == "begin":
            require_start(participation)
        if name in {"graduate", "finish"}:
            participation.left_on = rules.last_day(participation, today=today(now=now))
            participation.reason = reason
            participation.save_reason(by_language)
    about = AuditContext(organisation_id=participation.organisation_id, step=step, note=reason)
    audit.record(AUDIT_ACTIONS[name], participation, actor=actor, now=now, about=about)
    if name == "resume":
        milestones.give_time_after_pause(participation, actor=actor, now=now)
    if participation.left_on is not None:
        count_as_end(participation.left_on, Participation.id == participation.id)
        release_aid(participation)
        mentorings.end_all_of_company(participation, actor=actor, now=now)
    if name == "graduate":
        people = people_to_tell(participation, now=now)
        mail.queue(*letters.congratulations(participation, people))


def begin_ready(cohort: Cohort, *, actor: Actor, now: datetime) -> tuple[int, int]:
    """Let all companies begin that owe nothing any more; return how many did, and how many not."""
    if not policy.manages_programme(actor, cohort):
        raise NotAllowed
    new = [
        each
        for each in chosen_companies(cohort, actor=actor)
        if each.state is ParticipationState.ONBOARDING and policy.guides_company(actor, each)
    ]
    ready = [
        each
        for each in new
        if not rules.without_signature(each, now=now)
        and all(item.done for item in start_items(each))
    ]
    for each in sorted(ready, key=lambda each: each.id):  # the order of locks
        move_participation(each, "begin", actor=actor, now=now)
    return len(ready), len(new) - len(ready)


def finish_participation(
    participation: Participation,
    *,
    reason: str,
    actor: Actor,
    now: datetime,
    by_language: Bilingual | None = None,
) -> None:
    """Let a company that does not graduate stay to its end, without what is open, and say why."""
    lock(participation)
    milestones.drop_open(
        participation, reason=reason, by_language=by_language, actor=actor, now=now
    )
    move_participation(
        participation, "finish", reason=reason, by_language=by_language, actor=actor, now=now
    )
    notify_company(participation, now=now)


def leave_cohort(
    participation: Participation,
    *,
    reason: str,
    actor: Actor,
    now: datetime,
    by_language: Bilingual | None = None,
    alone: bool = True,
) -> None:
    """Let a company leave before the end. Its place is free for another."""
    end_participation(participation, "leave", reason=reason, alone=alone, actor=actor, now=now)
    participation.save_reason(by_language)
    if not policy.guides_company(actor, participation):
        mail.queue(
            *letters.departure_notice(
                participation, responsible_staff(participation.cohort, now=now)
            )
        )
    else:
        notify_company(participation, now=now)


def terminate_participation(
    participation: Participation,
    *,
    reason: str,
    actor: Actor,
    now: datetime,
    by_language: Bilingual | None = None,
    alone: bool = True,
) -> None:
    """End a company's participation, and say why. Its place is free for another."""
    end_participation(participation, "terminate", reason=reason, alone=alone, actor=actor, now=now)
    participation.save_reason(by_language)
    notify_company(participation, now=now)


def take_out(
    participation: Participation,
    *,
    reason: str,
    actor: Actor,
    now: datetime,
    by_language: Bilingual | None = None,
) -> None:
    """Undo that a company was taken in by mistake, as if it never had been, and tell it why."""
    if not policy.guides_company(actor, participation):
        raise NotAllowed
    lock(participation)
    queries.lock_cohort(participation.cohort_id)  # before its requests, as whoever edits it
    query = select(FigureRequest).where(FigureRequest.participation_id == participation.id)
    requests = db.session.scalars(query.order_by(FigureRequest.id).with_for_update()).all()
    if gone := rules.not_in_cohort(participation):
        raise Refused(gone)
    if not queries.is_untouched(participation):
        raise Mistake("by_mistake", TOO_LATE)
    participation.reason = reason
    participation.save_reason(by_language)
    people = people_to_tell(participation, now=now)
    mail.queue(*letters.taken_out(participation, people))
    about = AuditContext(organisation_id=participation.organisation_id, note=reason)
    audit.record(CohortAction.TAKEN_OUT, participation, actor=actor, now=now, about=about)
    with calendars_follow(participation.cohort, now=now):
        places.give_back(participation.cohort_id)
        release_aid(participation)
        db.session.execute(delete(Attendance).filter_by(participation_id=participation.id))
        for row in (*requests, *participation.milestones, participation):
            db.session.delete(row)


def return_to_waiting_list(
    participation: Participation,
    *,
    reason: str,
    actor: Actor,
    now: datetime,
    by_language: Bilingual | None = None,
) -> None:
    """End the part of a company that was taken in by mistake. It waits again, where it waited."""
    lock_organisation(participation.organisation_id)
    waited = queries.lock_applications_that_waited(participation)
    end_participation(participation, "terminate", reason=reason, alone=True, actor=actor, now=now)
    came_by = participation.application
    if came_by is None or came_by not in waited:
        raise Refused(NO_PLACE_KEPT)
    participation.save_reason(by_language)
    participation.application = None
    for application in waited:
        wait_again(application, actor=actor, now=now)
    why, people = participation.quote_reason(reason), applicants_to_notify(came_by, now=now)
    mail.queue(*decision_letters.waits_again(came_by, why, people))
    others = [each for each in people_to_tell(participation, now=now) if each not in people]
    mail.queue(*letters.taken_out(participation, others))


def wait_again(application: Application, *, actor: Actor, now: datetime) -> None:
    """Give an application its place on the waiting list again, unless another has followed it."""
    other = live_application(application.call, application.organisation_id)
    if other is not None and other is not application:
        return
    admitted = application.state is ApplicationState.ACCEPTED
    move, by = ("admit", actor) if admitted else ("wait_no_more", PORTAL)
    step = APPLICATION.undo(move, application, ApplicationState.WAITLISTED.value, actor=by)
    about = AuditContext(organisation_id=application.organisation_id, step=step)
    audit.record(ApplicationAction.WAITS_AGAIN, application, actor=actor, now=now, about=about)


def end_participation(
    participation: Participation,
    name: str,
    *,
    reason: str,
    alone: bool = False,
    actor: Actor,
    now: datetime,
) -> None:
    """End a participation early, and release its place and its held aid.

    One that goes `alone` before it began owes no figures; where its cohort ends, staff say so.
    """
    lock(participation)
    with calendars_follow(participation.cohort, now=now):
        with db.session.no_autoflush:  # constraints hold only after all changes
            step = PARTICIPATION.make(name, participation, actor=actor, now=now)
            participation.left_on = rules.last_day(participation, today=today(now=now))
            participation.reason = reason
        db.session.flush()
        places.give_back(participation.cohort_id)
    if alone and step.before is ParticipationState.ONBOARDING:
        withdraw_after(date.min, participation, actor=actor, now=now)
    count_as_end(participation.left_on, Participation.id == participation.id)
    release_aid(participation)
    about = audit_context(participation, actor=actor, note=reason)
    about = AuditContext(
        organisation_id=about.organisation_id,
        on_behalf_of_id=about.on_behalf_of_id if name == "leave" else None,
        step=step,
        note=reason,
    )
    audit.record(AUDIT_ACTIONS[name], participation, actor=actor, now=now, about=about)
    mentorings.end_all_of_company(participation, actor=actor, now=now)


def people_to_tell(participation: Participation, *, now: datetime) -> Sequence[Person]:
    """Return who hears that a company's part begins, ends or goes on again."""
    if not rules.should_notify(participation):
        return ()
    return queries.company_to_notify(participation, now=now)


def notify_company(participation: Participation, *, now: datetime) -> None:
    """Write to the company that its part has ended."""
    mail.queue(*letters.termination_notice(participation, people_to_tell(participation, now=now)))


def audit_context(participation: Participation, *, actor: Actor, note: str = "") -> AuditContext:
    """Return the audit context, with the organisation on whose behalf staff act."""
    id = participation.organisation_id
    return AuditContext(
        organisation_id=id, on_behalf_of_id=None if actor.belongs_to(id) else id, note=note
    )


def release_tasks(person_id: UUID, organisation_id: UUID, *, now: datetime) -> None:
    """Remove a person who left a company as its responsible person and milestone owner."""
    ours = Participation.organisation_id == organisation_id
    responsible = update(Participation).where(ours, Participation.responsible_id == person_id)
    db.session.execute(responsible.values(responsible_id=None, version=Participation.version + 1))
    seen_to = update(Milestone).where(
        Milestone.owner_id == person_id,
        Milestone.state.not_in(CLOSED_MILESTONES),
        Milestone.participation_id.in_(select(Participation.id).where(ours)),
    )
    db.session.execute(seen_to.values(owner_id=None, version=Milestone.version + 1))


#: The names of earlier versions, which other programs may use.
admit = admit_company
move = move_participation
leave = leave_cohort
terminate = terminate_participation
