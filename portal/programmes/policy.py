"""Who may do what with a programme."""

from typing import Protocol
from uuid import UUID

from portal.models import (
    PORTAL,
    Actor,
    Application,
    ApplicationDecision,
    ApplicationState,
    BudgetLine,
    Call,
    Cohort,
    CohortSession,
    ConflictOfInterest,
    Criterion,
    DeadlineExtension,
    Figure,
    FormVersion,
    FunderReport,
    InterviewTime,
    Mentor,
    Mentoring,
    MentorSession,
    Milestone,
    MilestoneTemplate,
    Offer,
    Participation,
    Programme,
    Question,
    Review,
    Reviewer,
    Section,
    StaffRole,
    StartRequirement,
    StoredFile,
)


class PartOfCompany(Protocol):
    """Something about one company in its cohort."""

    @property
    def participation(self) -> Participation:
        """The company in its cohort."""


class PartOfApplication(Protocol):
    """A sheet, a page or a question of an application."""

    @property
    def application(self) -> Application:
        """The application that it belongs to."""


class AidOfPlace(Protocol):
    """What a company used of the aid that its place brings, or did not."""

    @property
    def participation(self) -> Participation:
        """Its part in the cohort."""


Run = (
    Programme
    | Cohort
    | CohortSession
    | MilestoneTemplate
    | StartRequirement
    | Call
    | Criterion
    | DeadlineExtension
    | FormVersion
    | Section
    | Question
    | Figure
)


class CompanyFigures(Protocol):
    """Figures that a company is asked for."""

    @property
    def organisation_id(self) -> UUID:
        """Whose figures they are."""


def runs_programmes(actor: Actor) -> bool:
    """The programme team."""
    return actor.works_on(StaffRole.PROGRAMMES)


def manages_programme(actor: Actor, _thing: Run) -> bool:
    """The programme team, for anything that a programme is made of."""
    return runs_programmes(actor)


def runs_time(actor: Actor, _time: InterviewTime) -> bool:
    """The programme team, for the times at which it talks with applicants."""
    return runs_programmes(actor)


def applies_to_calls(actor: Actor) -> bool:
    """People with a confirmed address who belong to an organisation."""
    return actor.verified and bool(actor.standings)


def fills_in_application(actor: Actor, application: Application) -> bool:
    """People of the organisation, and the programme team on its behalf."""
    return actor.belongs_to(application.organisation_id) or runs_programmes(actor)


def edits_application(actor: Actor, application: Application) -> bool:
    """People of the organisation; until it is sent, also the programme team on its behalf."""
    drafted = application.state is ApplicationState.DRAFT
    return actor.belongs_to(application.organisation_id) or (drafted and runs_programmes(actor))


def binds_applicant(actor: Actor, application: Application) -> bool:
    """Representatives and administrators of the organisation that applies."""
    return actor.represents(application.organisation_id)


def edits_part(actor: Actor, part: PartOfApplication) -> bool:
    """Those who may change the answers of an application, for anything that is a part of it."""
    return edits_application(actor, part.application)


def assesses_application(actor: Actor, application: Application) -> bool:
    """The programme team, except on an application of an organisation of their own."""
    return runs_programmes(actor) and not actor.is_own(application.organisation_id)


def cancels_application(actor: Actor, _application: Application) -> bool:
    """The programme team, when it cancels the call that was answered."""
    return runs_programmes(actor)


def prepares_decision(actor: Actor, decision: ApplicationDecision) -> bool:
    """Those who assess the application."""
    return assesses_application(actor, decision.application)


def voids_decision(actor: Actor, decision: ApplicationDecision) -> bool:
    """Those who bind the organisation, and the portal in a merge: nothing is left to decide."""
    return actor is PORTAL or binds_applicant(actor, decision.application)


def approves_decision(actor: Actor, decision: ApplicationDecision) -> bool:
    """Those who assess the application, but for whoever prepared the decision."""
    return prepares_decision(actor, decision) and actor.id != decision.prepared_by_id


def answers_offer(actor: Actor, offer: Offer) -> bool:
    """Representatives and administrators of the organisation that was offered the place."""
    return binds_applicant(actor, offer.application)


def makes_offer(actor: Actor, offer: Offer) -> bool:
    """Those who assess the application."""
    return assesses_application(actor, offer.application)


def is_invited_reviewer(actor: Actor, reviewer: Reviewer) -> bool:
    """The person who was asked to read."""
    return actor.id == reviewer.person_id


def chooses_reviewer(actor: Actor, _reviewer: Reviewer) -> bool:
    """The programme team."""
    return runs_programmes(actor)


def writes_review(actor: Actor, review: Review) -> bool:
    """The reviewer to whom the application was given."""
    return actor.id == review.reviewer.person_id


def reviews_file(actor: Actor, review_file: tuple[Review, Question, StoredFile]) -> bool:
    """The reviewer to whom the application was given."""
    return writes_review(actor, review_file[0])


def assigns_review(actor: Actor, review: Review) -> bool:
    """Those who assess the application."""
    return assesses_application(actor, review.application)


def gives_up(actor: Actor, review: Review) -> bool:
    """Those who assess the application, and the reviewer to whom it was given."""
    return assigns_review(actor, review) or writes_review(actor, review)


def leaves_unread(actor: Actor, review: Review) -> bool:
    """The reviewer who says no, and the programme team, when it releases them."""
    return runs_programmes(actor) or writes_review(actor, review)


def shares_out_reviews(actor: Actor, _review: Review) -> bool:
    """The programme team, when it shares out all applications of a stage."""
    return runs_programmes(actor)


def judges_conflict(actor: Actor, conflict: ConflictOfInterest) -> bool:
    """Those who assess the application, but for whoever the conflict is about."""
    return assesses_application(actor, conflict.application) and actor.id != conflict.person_id


def has_conflict(actor: Actor, conflict: ConflictOfInterest) -> bool:
    """The person whom the conflict is about."""
    return actor.id == conflict.person_id


def is_the_portal(actor: Actor, _thing: object) -> bool:
    """Nobody: what a date demands, the portal does."""
    return actor is PORTAL


def portal_or_assessor(actor: Actor, application: Application) -> bool:
    """The portal when a date demands it, and those who assess."""
    return actor is PORTAL or assesses_application(actor, application)


def guides_company(actor: Actor, participation: Participation) -> bool:
    """The programme team, except for an organisation of their own."""
    return runs_programmes(actor) and not actor.is_own(participation.organisation_id)


def portal_or_guide(actor: Actor, participation: Participation) -> bool:
    """The portal when the company has become a part of another, and those who guide it."""
    return actor is PORTAL or guides_company(actor, participation)


def checks_start(actor: Actor, part: PartOfCompany) -> bool:
    """The programme team, except for an organisation of their own."""
    return guides_company(actor, part.participation)


def takes_part(actor: Actor, participation: Participation) -> bool:
    """People of the company, and the programme team."""
    return actor.belongs_to(participation.organisation_id) or runs_programmes(actor)


def leaves_cohort(actor: Actor, participation: Participation) -> bool:
    """Those who bind the company, and the programme team."""
    return actor.represents(participation.organisation_id) or guides_company(actor, participation)


def signs_agreement(actor: Actor, participation: Participation) -> bool:
    """Representatives and administrators of the company."""
    return actor.represents(participation.organisation_id)


def adjusts_aid(actor: Actor, aid: AidOfPlace) -> bool:
    """The programme team, except for an organisation of their own."""
    return guides_company(actor, aid.participation)


def manages_report(actor: Actor, _report: FunderReport) -> bool:
    """The programme team."""
    return runs_programmes(actor)


def manages_budget(actor: Actor, _line: BudgetLine) -> bool:
    """The programme team."""
    return runs_programmes(actor)


def works_on_milestone(actor: Actor, milestone: Milestone) -> bool:
    """People of the company, and the programme team."""
    return takes_part(actor, milestone.participation)


def judges_milestone(actor: Actor, milestone: Milestone) -> bool:
    """The programme team, except for an organisation of their own."""
    return guides_company(actor, milestone.participation)


def portal_or_judge(actor: Actor, milestone: Milestone) -> bool:
    """The portal when a date demands it, and those who judge."""
    return actor is PORTAL or judges_milestone(actor, milestone)


def is_mentor(actor: Actor, mentor: Mentor) -> bool:
    """The mentor themselves."""
    return actor.id == mentor.person_id


def manages_hours(actor: Actor, mentor: Mentor) -> bool:
    """The mentor themselves, and the programme team."""
    return (actor.verified and is_mentor(actor, mentor)) or runs_programmes(actor)


def runs_mentor(actor: Actor, _mentor: Mentor) -> bool:
    """The programme team, for the mentors that it has."""
    return runs_programmes(actor)


def runs_mentoring(actor: Actor, mentoring: Mentoring) -> bool:
    """The programme team, except for an organisation of their own."""
    return guides_company(actor, mentoring.participation)


def plans_hours(actor: Actor, mentoring: Mentoring) -> bool:
    """The mentor of the company, and the programme team."""
    return is_mentor(actor, mentoring.mentor) or runs_mentoring(actor, mentoring)


def books_session(actor: Actor, _session: MentorSession) -> bool:
    """People of companies that take part in a programme."""
    return bool(actor.standings)


def is_session_mentor(actor: Actor, session: MentorSession) -> bool:
    """The mentor whose time it is."""
    return is_mentor(actor, session.mentor)


def hosts_session(actor: Actor, session: MentorSession) -> bool:
    """The mentor whose time it is, and the programme team."""
    return manages_hours(actor, session.mentor)


def is_of_booking_company(actor: Actor, session: MentorSession) -> bool:
    """People of the company that has booked the time."""
    participation = session.participation
    return participation is not None and actor.belongs_to(participation.organisation_id)


def attends_session(actor: Actor, session: MentorSession) -> bool:
    """The mentor, and people of the company that has booked the time."""
    return is_session_mentor(actor, session) or is_of_booking_company(actor, session)


def arranges_session(actor: Actor, session: MentorSession) -> bool:
    """The mentor, people of the company that has booked the time, and the programme team."""
    return attends_session(actor, session) or runs_programmes(actor)


def portal_or_host(actor: Actor, session: MentorSession) -> bool:
    """The portal when the mentor's account is no more, and those who host the time."""
    return actor is PORTAL or hosts_session(actor, session)


def portal_or_arranger(actor: Actor, session: MentorSession) -> bool:
    """The portal when the mentor's account is no more, and those who arrange the time."""
    return actor is PORTAL or arranges_session(actor, session)


def cancels_session(actor: Actor, session: MentorSession) -> bool:
    """Those who arrange the time; of one that was written down afterwards, not the company."""
    if actor is not PORTAL and session.created_at >= session.starts_at:
        return takes_back_report(actor, session)
    return portal_or_arranger(actor, session)


def reads_staff_notes(actor: Actor, session: MentorSession) -> bool:
    """The mentor, and the programme team, except about an organisation of their own."""
    place = session.participation
    return is_session_mentor(actor, session) or (
        guides_company(actor, place) if place else runs_programmes(actor)
    )


def takes_back_report(actor: Actor, session: MentorSession) -> bool:
    """The mentor, and the programme team, except for an organisation of their own."""
    return reads_staff_notes(actor, session)  # they go with the time


def resolves_dispute(actor: Actor, session: MentorSession) -> bool:
    """The programme team, except those who were to meet themselves."""
    place = session.participation
    is_impartial = guides_company(actor, place) if place else runs_programmes(actor)
    return is_impartial and not is_session_mentor(actor, session)


def checks_figures(actor: Actor, figures: CompanyFigures) -> bool:
    """The programme team, except for an organisation of their own."""
    return runs_programmes(actor) and not actor.is_own(figures.organisation_id)


def reports_figures(actor: Actor, _figures: CompanyFigures) -> bool:
    """Whoever has the link that the company got: the portal acts for them."""
    return actor is PORTAL


def portal_or_checks_figures(actor: Actor, figures: CompanyFigures) -> bool:
    """The portal when a later answer makes them needless, and those who check figures."""
    return actor is PORTAL or checks_figures(actor, figures)
