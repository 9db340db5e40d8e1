"""What a merge ends in other rooms, or leaves to somebody there: rows for the preview to count."""

from datetime import datetime
from uuid import UUID

from sqlalchemy import Select, exists, or_, select
from sqlalchemy.orm import aliased

from portal.members.merges import consultations, interests
from portal.models import (
    ACTIVE_STATES,
    Affiliation,
    Assessment,
    AssessmentExpert,
    AssessmentState,
    BodyMeeting,
    BodyMeetingState,
    BodySeat,
    ConsultationResponse,
    Delegate,
    Event,
    FollowUp,
    GovernanceAudience,
    InitiativePerson,
    MeetingAttendance,
    Mentor,
    OfficePost,
    Organisation,
    Person,
    Presence,
    Registration,
    Resolution,
    Review,
    ReviewState,
    WrittenAnswer,
    WrittenProcedure,
    WrittenState,
    seat_counts,
)
from portal.models.members.merges import Mergeable


def of_people(survivor: Person, duplicate: Person, *, now: datetime) -> dict[str, Select[object]]:
    """Return the rows that a merge of accounts concerns, by the key of their sentence."""
    answered = consultations.select_answered(survivor, now=now)
    return {
        "own_seats_end": select_seats(now=now).filter_by(person_id=duplicate.id),
        "mentor_stops": select(Mentor.id).filter_by(person_id=duplicate.id, ended_on=None),
        "reviews_unread": interests.select_reviews(duplicate).where(
            Review.state == ReviewState.ASSIGNED
        ),
        "answers_lapse": interests.select_open_answers(duplicate),
        "present_twice": select_meetings(duplicate).where(
            BodyMeeting.id.in_(select_meetings(survivor))
        ),
        "resolutions_open": select_opened_resolutions(survivor, duplicate, now=now),
        "drafts_deleted": select_drafts(survivor, duplicate, now=now),
        "answered_twice": consultations.select_answered(duplicate, now=now).where(
            ConsultationResponse.consultation_id.in_(answered)
        ),
        "expert_stays": select_assessments(duplicate),
        "posts_overlap": select_second_posts(survivor, duplicate),
        "places_twice": select_events(duplicate, now=now).where(
            Event.id.in_(select_events(survivor, now=now))
        ),
        "coordinates_no_more": select_delegates(duplicate, now=now),
    }


def of_organisations(
    survivor: Organisation, duplicate: Organisation, *, now: datetime
) -> dict[str, Select[object]]:
    """Return the rows that a merge of organisations concerns, by the key of their sentence."""
    held_for = {"organisation_id": duplicate.id}
    return {
        "seats_end": select_seats_for(duplicate, now=now),
        "answers_lapse": select_answers_for(duplicate, now=now),
        "parts_end": select(InitiativePerson.id).filter_by(**held_for, ended_at=None),
        "drafts_deleted": select_drafts(survivor, duplicate, now=now),
    }


def select_seats(*, now: datetime) -> Select[UUID]:
    """Select the seats that are not over, nor were taken back before they began."""
    lasts = (BodySeat.ends_at > now) & (BodySeat.ends_at > BodySeat.starts_at)
    return select(BodySeat.id).where(or_(BodySeat.ends_at.is_(None), lasts))


def select_seats_for(organisation: Organisation, *, now: datetime) -> Select[UUID]:
    """Select the seats that end with the roles in an organisation; those of outsiders move."""
    people = select(Affiliation.person_id).filter_by(organisation_id=organisation.id, ends_at=None)
    held_for = select_seats(now=now).filter_by(organisation_id=organisation.id)
    return held_for.where(BodySeat.person_id.in_(people))


def select_answers_for(organisation: Organisation, *, now: datetime) -> Select[UUID]:
    """Select the answers to open proposals by those who sit for an organisation, in any term."""
    used = aliased(BodySeat)
    sits = select_seats_for(organisation, now=now).filter_by(
        person_id=used.person_id, body_id=used.body_id
    )
    return (
        select(WrittenAnswer.id)
        .join(used, used.id == WrittenAnswer.seat_id)
        .join(WrittenAnswer.procedure)
        .where(WrittenProcedure.state == WrittenState.OPEN, WrittenProcedure.closes_at > now)
        .where(sits.exists())
    )


def select_drafts(survivor: Mergeable, duplicate: Mergeable, *, now: datetime) -> Select[UUID]:
    """Select the responses that are removed, and in which somebody has written."""
    lapsing = consultations.select_lapsing(survivor, duplicate, now=now)
    return lapsing.where(ConsultationResponse.saved_at.is_not(None))


def select_meetings(person: Person) -> Select[UUID]:
    """Select the meetings at which somebody was, and whose minutes can still be corrected."""
    return (
        select(BodyMeeting.id)
        .join(MeetingAttendance, MeetingAttendance.meeting_id == BodyMeeting.id)
        .join(MeetingAttendance.seat)
        .where(BodySeat.person_id == person.id, MeetingAttendance.presence == Presence.PRESENT)
        .where(BodyMeeting.state.in_((BodyMeetingState.HELD, BodyMeetingState.MINUTED)))
    )


def select_opened_resolutions(
    survivor: Person, duplicate: Person, *, now: datetime
) -> Select[UUID]:
    """Select what only a body reads, and the survivor from now on: the task to see to it moves."""
    bodies = select(BodySeat.body_id).where(
        BodySeat.person_id == survivor.id, *seat_counts(now=now)
    )
    return (
        select(Resolution.id)
        .join(FollowUp, FollowUp.resolution_id == Resolution.id)
        .where(FollowUp.owner_id == duplicate.id, Resolution.body_id.not_in(bodies))
        .where(Resolution.audience == GovernanceAudience.BODY)
    )


def select_assessments(expert: Person) -> Select[UUID]:
    """Select the assessments that are under way, and in which somebody is an expert."""
    return (
        select(Assessment.id)
        .join(AssessmentExpert, AssessmentExpert.assessment_id == Assessment.id)
        .where(AssessmentExpert.person_id == expert.id, AssessmentExpert.ended_at.is_(None))
        .where(Assessment.state.in_((AssessmentState.PREPARING, AssessmentState.FROZEN)))
    )


def select_second_posts(survivor: Person, duplicate: Person) -> Select[UUID]:
    """Select the duplicate's posts in the office that share a day with one of the survivor's."""
    own = aliased(OfficePost)
    at_once = exists().where(
        own.person_id == survivor.id,
        or_(own.to_on.is_(None), own.to_on > OfficePost.from_on),
        or_(OfficePost.to_on.is_(None), OfficePost.to_on > own.from_on),
    )
    return select(OfficePost.id).where(OfficePost.person_id == duplicate.id, at_once)


def select_events(person: Person, *, now: datetime) -> Select[UUID]:
    """Select the events, on or to come, for which somebody is registered."""
    theirs = select(Delegate.event_id).where(
        Delegate.person_id == person.id, Delegate.state.in_(ACTIVE_STATES)
    )
    return select(Event.id).where(Event.id.in_(theirs), Event.ends_at > now)


def select_delegates(coordinator: Person, *, now: datetime) -> Select[UUID]:
    """Select the others whom somebody has registered for events that are on or to come."""
    theirs = select(Registration.id).where(
        Registration.registered_by_id == coordinator.id,
        Registration.event.has(Event.ends_at > now),
    )
    return select(Delegate.id).where(
        Delegate.registration_id.in_(theirs),
        Delegate.state.in_(ACTIVE_STATES),
        Delegate.person_id.is_distinct_from(coordinator.id),
    )
