"""The personal data that the programmes store."""

from sqlalchemy import ColumnElement, SQLColumnExpression, and_, case, func, or_, select

from portal.core.wording import N_
from portal.extensions import db
from portal.models import (
    Application,
    ApplicationMessage,
    Call,
    CallStage,
    ConflictOfInterest,
    FigureRequest,
    Mentor,
    Mentoring,
    MentorSession,
    MentorSkill,
    Milestone,
    Offer,
    Organisation,
    Participation,
    Review,
    Reviewer,
    ReviewerTie,
    ReviewScore,
    RubricCriterion,
    Tag,
)
from portal.platform.organisations import still_belongs
from portal.platform.personal_data import (
    Condition,
    DataCategory,
    DataSubject,
    Erasure,
    by_person,
    register,
)

PUBLIC_MONEY = N_(
    "An application, its decision and its agreement are the organisation’s and the proof of how"
    " public support was given. Such proof is kept at least ten years (Regulation (EU) 2023/2831,"
    " article 6)."
)


def by_mentor(column: SQLColumnExpression[object]) -> Condition:
    """Return what finds the rows about somebody as a mentor."""
    return lambda subject: column.in_(select(Mentor.id).where(Mentor.person_id == subject.id))


def passed_on_to(subject: DataSubject) -> ColumnElement[bool]:
    """Return what finds the requests for figures whose link was sent on to somebody."""
    spaced = " " + FigureRequest.contact_email + " "
    return or_(*(spaced.contains(f" {each} ", autoescape=True) for each in subject.addresses))


class PassedOnLinks(DataCategory):
    """Requests for figures that hold an address, also of somebody outside the company."""

    def erase(self, subject: DataSubject) -> None:
        """Take their addresses out, which ends their links; those of colleagues stay."""
        theirs = select(FigureRequest).where(self.belongs_to(subject)).order_by(FigureRequest.id)
        for request in db.session.scalars(theirs.with_for_update()):
            others = [at for at in request.contact_email.split() if at not in subject.addresses]
            request.contact_email = " ".join(others)
        db.session.flush()


COMPANY = Organisation.display_name.label("organisation")
CALL_TITLE = func.coalesce(func.nullif(Call.title_en, ""), Call.title_nb)
LEAD_BELONGS = still_belongs(Application.lead_id, Application.organisation_id)
CONTACT_BELONGS = still_belongs(FigureRequest.contact_id, FigureRequest.organisation_id)
CATEGORIES = (
    DataCategory(
        key="applications",
        label=N_("Applications to programmes that they lead"),
        model=Application,
        keys=(Application.lead_id,),
        belongs_to=by_person(Application.lead_id),
        exported=(
            Application.reference, CALL_TITLE.label("call"),
            Organisation.display_name.label("organisation"),
            case((LEAD_BELONGS, Application.state)).label("state"),
            case((LEAD_BELONGS, Application.submitted_at)).label("submitted_at"),
            Application.created_at, Application.figures_agreed_at,
        ),
        joined=lambda rows: rows.join(Call, Call.id == Application.call_id).join(
            Organisation, Organisation.id == Application.organisation_id
        ),
        on_erasure=Erasure.KEPT,
        reason=PUBLIC_MONEY,
    ),
    DataCategory(
        key="application_messages",
        label=N_("What they wrote about an application to a programme"),
        model=ApplicationMessage,
        keys=(ApplicationMessage.author_id,),
        belongs_to=lambda subject: and_(  # notes are the programme team's
            ApplicationMessage.author_id == subject.id, ApplicationMessage.internal.is_(False)
        ),
        exported=(ApplicationMessage.text, ApplicationMessage.created_at),
        on_erasure=Erasure.KEPT,
        reason=PUBLIC_MONEY,
    ),
    DataCategory(
        key="agreements",
        label=N_("Places in programmes that they accepted with their name"),
        model=Offer,
        keys=(Offer.answered_by_id,),
        belongs_to=by_person(Offer.answered_by_id),
        exported=(
            Application.reference, Offer.state, Offer.accepted_name, Offer.answer_note,
            Offer.answered_at,
        ),
        joined=lambda rows: rows.join(Application, Application.id == Offer.application_id),
        on_erasure=Erasure.KEPT,
        reason=PUBLIC_MONEY,
    ),
    DataCategory(
        key="signed_places",
        label=N_("Agreements in cohorts that they signed with their name"),
        model=Participation,
        keys=(Participation.signed_by_id,),
        belongs_to=by_person(Participation.signed_by_id),
        exported=(COMPANY, Participation.signed_name, Participation.signed_at),
        joined=lambda rows: rows.join(Participation.organisation),
        on_erasure=Erasure.KEPT,
        reason=PUBLIC_MONEY,
    ),
    DataCategory(
        key="milestones",
        label=N_("Milestones that they are responsible for"),
        model=Milestone,
        keys=(Milestone.owner_id,),
        belongs_to=by_person(Milestone.owner_id),
        exported=(Milestone.title, Milestone.due_on, Milestone.state),
        on_erasure=Erasure.KEPT,
        reason=PUBLIC_MONEY,
    ),
    DataCategory(
        key="mentors",
        label=N_("That they are a mentor of companies"),
        model=Mentor,
        keys=(Mentor.person_id,),
        belongs_to=by_person(Mentor.person_id),
        exported=(Mentor.about, Mentor.hours_a_month, Mentor.ended_on, Mentor.away_from,
                  Mentor.away_until),
        on_erasure=Erasure.KEPT,
        reason=PUBLIC_MONEY,
    ),
    DataCategory(
        key="mentor_presentations",
        label=N_("How they were presented as a mentor"),
        model=Mentor,
        belongs_to=lambda subject: (Mentor.person_id == subject.id) & (Mentor.about != ""),
        on_erasure=Erasure.NAMELESS,
        reason=N_("It ends with the account."),
        cleared={"about": ""},
    ),
    DataCategory(
        key="mentor_skills",
        label=N_("What they help with as a mentor"),
        model=MentorSkill,
        belongs_to=by_mentor(MentorSkill.mentor_id),
        exported=(MentorSkill.skill,),
        on_erasure=Erasure.KEPT,
        reason=PUBLIC_MONEY,
    ),
    DataCategory(
        key="mentor_trades",
        label=N_("Trades that they know as a mentor"),
        model=Mentor,
        belongs_to=lambda subject: (Mentor.person_id == subject.id) & Mentor.trades.any(),
        exported=(Tag.label_en, Tag.label_nb),
        joined=lambda rows: rows.join(Mentor.trades),
        on_erasure=Erasure.KEPT,
        reason=PUBLIC_MONEY,
    ),
    DataCategory(
        key="mentorings",
        label=N_("Companies that they followed as a mentor"),
        model=Mentoring,
        belongs_to=by_mentor(Mentoring.mentor_id),
        exported=(COMPANY, Mentoring.goal, Mentoring.hours, Mentoring.began_on, Mentoring.ended_on),
        joined=lambda rows: rows.join(Mentoring.participation).join(Participation.organisation),
        on_erasure=Erasure.KEPT,
        reason=PUBLIC_MONEY,
    ),
    DataCategory(
        key="mentor_sessions",
        label=N_("Their hours as a mentor, with the notes"),
        model=MentorSession,
        belongs_to=by_mentor(MentorSession.mentor_id),
        exported=(
            COMPANY, MentorSession.starts_at, MentorSession.minutes, MentorSession.state,
            MentorSession.notes, MentorSession.agreed, MentorSession.staff_notes,
        ),
        joined=lambda rows: rows.outerjoin(MentorSession.participation).outerjoin(
            Participation.organisation
        ),
        on_erasure=Erasure.KEPT,
        reason=PUBLIC_MONEY,
    ),
    DataCategory(
        key="figure_requests",
        label=N_("Figures of companies that they were asked for"),
        model=FigureRequest,
        keys=(FigureRequest.contact_id,),
        belongs_to=by_person(FigureRequest.contact_id),
        exported=(
            FigureRequest.as_of,
            case((CONTACT_BELONGS, FigureRequest.state)).label("state"),
            case((CONTACT_BELONGS, FigureRequest.contact_email)).label("contact_email"),
        ),
        on_erasure=Erasure.KEPT,
        reason=PUBLIC_MONEY,
    ),
    PassedOnLinks(
        key="figure_links",
        label=N_("Their address as one that a link to figures was sent on to"),
        model=FigureRequest,
        belongs_to=passed_on_to,
        on_erasure=Erasure.NAMELESS,
        reason=N_("The organisation names another."),
    ),
    DataCategory(
        key="reviews",
        label=N_("Applications that they read as a reviewer, and what they thought of them"),
        model=Reviewer,
        keys=(Reviewer.person_id,),
        belongs_to=by_person(Reviewer.person_id),
        exported=(
            CALL_TITLE.label("call"), Reviewer.state, Reviewer.capacity,
            Reviewer.confidential_since, Review.submitted_at, Review.score, Review.note,
            Review.feedback,
        ),
        joined=lambda rows: rows.join(CallStage, CallStage.id == Reviewer.stage_id)
        .join(Call, Call.id == CallStage.call_id)
        .outerjoin(Review, Review.reviewer_id == Reviewer.id),
        on_erasure=Erasure.KEPT,
        reason=PUBLIC_MONEY,
    ),
    DataCategory(
        key="review_scores",
        label=N_("The scores that they gave as a reviewer, and their reasons"),
        model=ReviewScore,
        belongs_to=lambda subject: ReviewScore.review_id.in_(
            select(Review.id).join(Review.reviewer).where(Reviewer.person_id == subject.id)
        ),
        exported=(  # nothing of the applicant: the stage may be blind
            RubricCriterion.label_en, RubricCriterion.label_nb, ReviewScore.value,
            ReviewScore.cannot_judge, ReviewScore.comment,
        ),
        joined=lambda rows: rows.join(ReviewScore.criterion),
        on_erasure=Erasure.KEPT,
        reason=PUBLIC_MONEY,
    ),
    DataCategory(
        key="conflicts_of_interest",
        label=N_("What kept or might have kept them from judging an application"),
        model=ConflictOfInterest,
        keys=(ConflictOfInterest.person_id,),
        belongs_to=by_person(ConflictOfInterest.person_id),
        exported=(ConflictOfInterest.kind, ConflictOfInterest.state, ConflictOfInterest.note),
        on_erasure=Erasure.KEPT,
        reason=PUBLIC_MONEY,
    ),
    DataCategory(
        key="reviewer_ties",
        label=N_("Organisations that they named as ones they have ties to"),
        model=ReviewerTie,
        keys=(ReviewerTie.person_id,),
        belongs_to=by_person(ReviewerTie.person_id),
        exported=(ReviewerTie.name,),
        on_erasure=Erasure.DELETED,
        reason=N_("It only serves to find conflicts of interest while they read."),
    ),
)  # fmt: skip


def init_app() -> None:
    """Register the categories of personal data for export and erasure."""
    register(*CATEGORIES)
