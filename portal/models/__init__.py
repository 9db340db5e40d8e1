"""The one model layer that every room of the portal shares."""

from portal.models.actor import (
    PORTAL as PORTAL,
    Actor as Actor,
    SeatHeld as SeatHeld,
    Standing as Standing,
)
from portal.models.base import (
    AnySelect as AnySelect,
    Base as Base,
    ResultRow as ResultRow,
    Row as Row,
)
from portal.models.aid import (
    AidDeclaration as AidDeclaration,
    AidEntry as AidEntry,
    AidHistory as AidHistory,
    AidHold as AidHold,
    AidKind as AidKind,
    AidNotice as AidNotice,
    AidScheme as AidScheme,
    ControlLink as ControlLink,
    LinkState as LinkState,
)
from portal.models.events.delegates import (
    GUESTS_KEPT as GUESTS_KEPT,
    CalendarFeed as CalendarFeed,
    Delegate as Delegate,
    DelegateHistory as DelegateHistory,
    FormerDelegate as FormerDelegate,
    Registration as Registration,
    UnconfirmedRegistration as UnconfirmedRegistration,
)
from portal.models.events.events import (
    Event as Event,
    Quota as Quota,
    TicketType as TicketType,
    event_tier as event_tier,
    ticket_quota as ticket_quota,
)
from portal.models.events.words import (
    ACTIVE_STATES as ACTIVE_STATES,
    HOLDING_STATES as HOLDING_STATES,
    PENDING_STATES as PENDING_STATES,
    DelegateOutcome as DelegateOutcome,
    DelegateState as DelegateState,
    EventPhase as EventPhase,
    EventState as EventState,
    VatCode as VatCode,
)
from portal.models.excellence.assessments import (
    Assessment as Assessment,
    AssessmentDocument as AssessmentDocument,
    AssessmentExpert as AssessmentExpert,
    AssessmentPack as AssessmentPack,
    AssessmentScore as AssessmentScore,
    AssessmentTask as AssessmentTask,
    ExpertQuestion as ExpertQuestion,
    ExpertScore as ExpertScore,
)
from portal.models.excellence.indicators import (
    Indicator as Indicator,
    IndicatorReading as IndicatorReading,
    IndicatorSet as IndicatorSet,
)
from portal.models.excellence.records import (
    EvidenceDocument as EvidenceDocument,
    OfficePost as OfficePost,
    OfficeTraining as OfficeTraining,
)
from portal.models.excellence.words import (
    AssessmentState as AssessmentState,
    IndicatorUnit as IndicatorUnit,
)
from portal.models.governance.ballot_words import (
    BallotAnswer as BallotAnswer,
    BallotKind as BallotKind,
    BallotMajority as BallotMajority,
    BallotState as BallotState,
)
from portal.models.governance.ballots import (
    Ballot as Ballot,
    BallotDeputy as BallotDeputy,
    BallotEntitlement as BallotEntitlement,
    BallotOption as BallotOption,
    BallotVote as BallotVote,
)
from portal.models.governance.bodies import (
    Body as Body,
    BodySeat as BodySeat,
    SeatRequest as SeatRequest,
    belongs_there as belongs_there,
    seat_counts as seat_counts,
)
from portal.models.governance.consultations import (
    Consultation as Consultation,
    ConsultationAnswer as ConsultationAnswer,
    ConsultationQuestion as ConsultationQuestion,
    ConsultationResponse as ConsultationResponse,
    consultation_body as consultation_body,
    satisfaction_of_members as satisfaction_of_members,
)
from portal.models.governance.meetings import (
    AgendaItem as AgendaItem,
    BodyMeeting as BodyMeeting,
    MeetingAttendance as MeetingAttendance,
    MeetingMinutes as MeetingMinutes,
    MemberAttendance as MemberAttendance,
    Recusal as Recusal,
    stepped_out_of as stepped_out_of,
)
from portal.models.governance.resolutions import (
    FollowUp as FollowUp,
    Resolution as Resolution,
    WrittenAnswer as WrittenAnswer,
    WrittenProcedure as WrittenProcedure,
)
from portal.models.governance.strategies import (
    Strategy as Strategy,
    StrategyAction as StrategyAction,
    StrategyAim as StrategyAim,
    StrategyReading as StrategyReading,
    StrategyReview as StrategyReview,
)
from portal.models.governance.strategy_words import (
    ConsultationPhase as ConsultationPhase,
    ConsultationQuestionKind as ConsultationQuestionKind,
    ConsultationState as ConsultationState,
    StrategyState as StrategyState,
    ThoughtOutcome as ThoughtOutcome,
)
from portal.models.governance.words import (
    AgendaPurpose as AgendaPurpose,
    BodyJoining as BodyJoining,
    BodyKind as BodyKind,
    BodyMeetingState as BodyMeetingState,
    FollowUpState as FollowUpState,
    GovernanceAudience as GovernanceAudience,
    Presence as Presence,
    ResolutionOutcome as ResolutionOutcome,
    SeatRole as SeatRole,
    WrittenChoice as WrittenChoice,
    WrittenState as WrittenState,
)
from portal.models.initiatives.initiatives import (
    Initiative as Initiative,
    InitiativeContract as InitiativeContract,
    InitiativePartner as InitiativePartner,
    InitiativePerson as InitiativePerson,
    initiative_article as initiative_article,
    initiative_event as initiative_event,
)
from portal.models.initiatives.requests import (
    CatalogueItem as CatalogueItem,
    HelpMessage as HelpMessage,
    HelpRequest as HelpRequest,
    catalogue_item_tier as catalogue_item_tier,
)
from portal.models.initiatives.words import (
    OPEN_HELP as OPEN_HELP,
    PROMISED_HELP as PROMISED_HELP,
    HelpAudience as HelpAudience,
    HelpKind as HelpKind,
    HelpState as HelpState,
    HelpUnit as HelpUnit,
    InitiativeRole as InitiativeRole,
    InitiativeState as InitiativeState,
    PartnerRole as PartnerRole,
)
from portal.models.members.addresses import (
    AddressClaim as AddressClaim,
    RemovedAddress as RemovedAddress,
    Delivery as Delivery,
    EmailAddress as EmailAddress,
    domain_of as domain_of,
)
from portal.models.members.membership_changes import (
    Exclusion as Exclusion,
    ExclusionState as ExclusionState,
    FormerSuspension as FormerSuspension,
    MembershipNotice as MembershipNotice,
    MembershipTerms as MembershipTerms,
    MembershipTurn as MembershipTurn,
    ResignationTakes as ResignationTakes,
    TierRequest as TierRequest,
    TierRequestState as TierRequestState,
    TierRequestTakes as TierRequestTakes,
    VotesCounted as VotesCounted,
    members_on as members_on,
    was_suspended as was_suspended,
)
from portal.models.members.benefits import (
    Benefit as Benefit,
    BenefitUse as BenefitUse,
    BenefitYear as BenefitYear,
)
from portal.models.members.contacts import ContactNote as ContactNote
from portal.models.members.domains import (
    DomainProof as DomainProof,
    OrganisationDomain as OrganisationDomain,
)
from portal.models.members.sign_in_ways import (
    IssuerIdentity as IssuerIdentity,
    SignInLink as SignInLink,
    UsedAnswer as UsedAnswer,
)
from portal.models.members.factor_words import (
    FactorKind as FactorKind,
    RemovalState as RemovalState,
    SignInWay as SignInWay,
)
from portal.models.members.factors import (
    AuthenticatorApp as AuthenticatorApp,
    FactorRemoval as FactorRemoval,
    Passkey as Passkey,
    RecoveryCode as RecoveryCode,
)
from portal.models.members.imports import (
    ImportOutcome as ImportOutcome,
    ImportRow as ImportRow,
    ImportState as ImportState,
    ImportVerdict as ImportVerdict,
    MemberImport as MemberImport,
    RegisterMark as RegisterMark,
)
from portal.models.members.invitations import (
    Invitation as Invitation,
    JoinRequest as JoinRequest,
)
from portal.models.members.applications import (
    DECIDED_JOINING as DECIDED_JOINING,
    OPEN_JOINING as OPEN_JOINING,
    QUEUED_JOINING as QUEUED_JOINING,
    JoiningMessage as JoiningMessage,
    JoiningState as JoiningState,
    JoiningTerms as JoiningTerms,
    MembershipApplication as MembershipApplication,
    PriceBand as PriceBand,
    TierPrice as TierPrice,
)
from portal.models.members.membership import (
    GRACE as GRACE,
    Membership as Membership,
    MembershipEnquiry as MembershipEnquiry,
    MembershipPeriod as MembershipPeriod,
    MembershipTier as MembershipTier,
)
from portal.models.members.merges import (
    FormerHolder as FormerHolder,
    MergeRecord as MergeRecord,
    MergeState as MergeState,
)
from portal.models.members.organisations import (
    SOLE_PROPRIETOR as SOLE_PROPRIETOR,
    Affiliation as Affiliation,
    Organisation as Organisation,
    OrganisationService as OrganisationService,
    Tag as Tag,
    organisation_tag as organisation_tag,
)
from portal.models.members.people import (
    ConsentEvent as ConsentEvent,
    LoginSession as LoginSession,
    OneTimeToken as OneTimeToken,
    Person as Person,
    StaffGrant as StaffGrant,
)
from portal.models.members.privacy import (
    AuditRedaction as AuditRedaction,
    ExportState as ExportState,
    MaterialChange as MaterialChange,
    PersonalExport as PersonalExport,
    PrivacyKind as PrivacyKind,
    PrivacyRequest as PrivacyRequest,
    PrivacyState as PrivacyState,
    RetentionRun as RetentionRun,
    RunState as RunState,
)
from portal.models.members.proposals import (
    OrganisationProposal as OrganisationProposal,
    ProposalState as ProposalState,
    Succession as Succession,
    SuccessionCause as SuccessionCause,
    SuccessionState as SuccessionState,
)
from portal.models.members.registers import (
    CompanyAccounts as CompanyAccounts,
    CompanyGroupLink as CompanyGroupLink,
    CompanyRecord as CompanyRecord,
)
from portal.models.members.renewals import (
    RenewalLine as RenewalLine,
    RenewalOutcome as RenewalOutcome,
    RenewalRun as RenewalRun,
    RenewalState as RenewalState,
    RenewalVerdict as RenewalVerdict,
)
from portal.models.members.unsent_forms import (
    UnsentForm as UnsentForm,
)
from portal.models.members.visibility import (
    Field as Field,
    PersonVisibility as PersonVisibility,
    Reach as Reach,
    Viewer as Viewer,
)
from portal.models.members.words import (
    AffiliationRole as AffiliationRole,
    ContactKind as ContactKind,
    EndReason as EndReason,
    EnquiryState as EnquiryState,
    InvitationState as InvitationState,
    MembershipStatus as MembershipStatus,
    MembershipYear as MembershipYear,
    NumberKind as NumberKind,
    OrganisationKind as OrganisationKind,
    PersonState as PersonState,
    RequestState as RequestState,
    Service as Service,
    ServiceSide as ServiceSide,
    SizeClass as SizeClass,
    StaffRole as StaffRole,
    TokenPurpose as TokenPurpose,
)
from portal.models.names import (
    NameWord as NameWord,
)
from portal.models.news.articles import (
    Article as Article,
    ArticleRevision as ArticleRevision,
    ArticleSlug as ArticleSlug,
    FormerTag as FormerTag,
    NewsFeed as NewsFeed,
    article_organisation as article_organisation,
    article_tag as article_tag,
)
from portal.models.news.words import (
    ArticlePhase as ArticlePhase,
    ArticleState as ArticleState,
    Audience as Audience,
)
from portal.models.platform import (
    FIGURE_YEARS as FIGURE_YEARS,
    LEDGER_YEARS as LEDGER_YEARS,
    NOTE_YEARS as NOTE_YEARS,
    AuditEvent as AuditEvent,
    Cluster as Cluster,
    Counter as Counter,
    ExchangeRate as ExchangeRate,
    Heartbeat as Heartbeat,
    Job as Job,
    MailFault as MailFault,
    MailOutage as MailOutage,
    MailState as MailState,
    OutgoingMail as OutgoingMail,
    Page as Page,
    PageRevision as PageRevision,
    StoredFile as StoredFile,
    Throttle as Throttle,
)
from portal.models.programmes.applications import (
    Answer as Answer,
    Application as Application,
    ApplicationDecision as ApplicationDecision,
    ApplicationRevision as ApplicationRevision,
    EligibilityCheck as EligibilityCheck,
    Offer as Offer,
    Reminder as Reminder,
)
from portal.models.programmes.calls import (
    Agreement as Agreement,
    Call as Call,
    Cohort as Cohort,
    Criterion as Criterion,
    FormVersion as FormVersion,
    Programme as Programme,
    Question as Question,
    Section as Section,
)
from portal.models.programmes.cohorts import (
    Milestone as Milestone,
    Participation as Participation,
)
from portal.models.programmes.cohort_sessions import (
    Attendance as Attendance,
    CohortSession as CohortSession,
    MilestoneTemplate as MilestoneTemplate,
    StartCheck as StartCheck,
    StartRequirement as StartRequirement,
)
from portal.models.programmes.cohort_words import (
    CompanyFate as CompanyFate,
    FigureMoment as FigureMoment,
    FigurePeriod as FigurePeriod,
    FigureRequestState as FigureRequestState,
    FigureRhythm as FigureRhythm,
    FigureSource as FigureSource,
    FigureTotal as FigureTotal,
    FigureUnit as FigureUnit,
    SessionSide as SessionSide,
    SessionState as SessionState,
    SessionWord as SessionWord,
    StartRule as StartRule,
)
from portal.models.programmes.figures import (
    Figure as Figure,
    FigureRequest as FigureRequest,
    FigureValue as FigureValue,
    PlannedFigure as PlannedFigure,
    requested_figure as requested_figure,
)
from portal.models.programmes.mentors import (
    Mentor as Mentor,
    Mentoring as Mentoring,
    MentorSession as MentorSession,
    MentorSkill as MentorSkill,
    mentor_tag as mentor_tag,
)
from portal.models.programmes.deadlines import DeadlineExtension as DeadlineExtension
from portal.models.programmes.deadlines import Reopening as Reopening
from portal.models.programmes.messages import ApplicationMessage as ApplicationMessage
from portal.models.programmes.conflicts import (
    ConflictOfInterest as ConflictOfInterest,
)
from portal.models.programmes.interviews import (
    InterviewTime as InterviewTime,
)
from portal.models.programmes.review_words import (
    CommentRule as CommentRule,
    ConflictKind as ConflictKind,
    ConflictSource as ConflictSource,
    ConflictState as ConflictState,
    ReviewerState as ReviewerState,
    ReviewState as ReviewState,
    StageKind as StageKind,
)
from portal.models.programmes.reports import (
    BudgetLine as BudgetLine,
    Expense as Expense,
    FunderReport as FunderReport,
    ReportState as ReportState,
)
from portal.models.programmes.reviews import (
    Review as Review,
    Reviewer as Reviewer,
    ReviewerTie as ReviewerTie,
    ReviewScore as ReviewScore,
    StageResult as StageResult,
    SubmittedReview as SubmittedReview,
    reviewer_tag as reviewer_tag,
)
from portal.models.programmes.stages import (
    HIGHEST_SCORE as HIGHEST_SCORE,
    LOWEST_SCORE as LOWEST_SCORE,
    CallStage as CallStage,
    RubricCriterion as RubricCriterion,
)
from portal.models.programmes.words import (
    LIVE_STATES as LIVE_STATES,
    PENDING_DECISIONS as PENDING_DECISIONS,
    ApplicationState as ApplicationState,
    CallPhase as CallPhase,
    CallState as CallState,
    CohortState as CohortState,
    CompanyFact as CompanyFact,
    DecisionState as DecisionState,
    FactSource as FactSource,
    FormState as FormState,
    Measure as Measure,
    MilestoneState as MilestoneState,
    OfferState as OfferState,
    Outcome as Outcome,
    ParticipationState as ParticipationState,
    ProgrammeKind as ProgrammeKind,
    QuestionKind as QuestionKind,
)
from portal.models.search import (
    SearchDocument as SearchDocument,
)
