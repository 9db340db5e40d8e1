"""All retention rules, each with its period and its reason."""

from collections.abc import Sequence
from datetime import datetime, timedelta
from math import ceil
from uuid import UUID

from sqlalchemy import String, cast, delete, exists, or_, select

from portal.core.wording import N_
from portal.extensions import db
from portal.members.imports import service
from portal.members.privacy import data_exports, inactive_accounts
from portal.members.privacy.retention.batches import (
    NOT_NEEDED,
    RetentionRule,
    column_clearer,
    due_selector,
    empty_audit_notes,
    expiring_rows,
    older_than,
    row_deleter,
)
from portal.members.privacy.retention.guests import (
    forget_guests,
    forget_unconfirmed,
    select_guests,
)
from portal.members.privacy.retention.programme_applications import (
    clear_applications,
    select_ended,
)
from portal.members.privacy.retention.programme_results import (
    HAS_LISTS,
    clear_lists,
    remove_figures,
)
from portal.models import (
    AddressClaim,
    AidEntry,
    AidNotice,
    AuditEvent,
    ContactNote,
    EmailAddress,
    EnquiryState,
    ExportState,
    FigureRequest,
    FunderReport,
    ImportRow,
    ImportState,
    Invitation,
    InvitationState,
    Job,
    JoiningMessage,
    JoiningState,
    LoginSession,
    MailState,
    MemberImport,
    MembershipApplication,
    MembershipEnquiry,
    MentorSession,
    OneTimeToken,
    OutgoingMail,
    PersonalExport,
    SignInLink,
    Throttle,
    UnconfirmedRegistration,
    UnsentForm,
    UsedAnswer,
)
from portal.platform import mail
from portal.platform.cluster import figure_years, ledger_years, note_years


def empty_applications(keys: Sequence[UUID], *, now: datetime) -> None:
    """Empty what applications that came to nothing say, and what was said about them."""
    columns = ("billing_email", "invoice_reference", "reason", "reason_en", "reason_nb")
    column_clearer(MembershipApplication.id, answers={}, **dict.fromkeys(columns, ""))(
        keys, now=now
    )
    column_clearer(JoiningMessage.application_id, text="")(keys, now=now)
    is_application = AuditEvent.subject_type == MembershipApplication.__tablename__
    empty_audit_notes(is_application & AuditEvent.subject_id.in_(keys), now=now)


def forget_copies(keys: Sequence[UUID], *, now: datetime) -> None:
    """Delete copies whose days are over, bytes and all."""
    for row in db.session.scalars(select(PersonalExport).where(PersonalExport.id.in_(keys))):
        data_exports.delete_file(row, now=now)


def forget_lists(keys: Sequence[UUID], *, now: datetime) -> None:
    """Remove what old lists hold of people."""
    service.clear_old_imports(now=now)


YEAR, QUARTER, MONTH, DAY = (timedelta(days=number) for number in (365, 90, 30, 1))
CAME_TO_NOTHING = N_(
    "No agreement came of it. A year is long enough to answer a complaint (GDPR, article 5 no. 1"
    " e)."
)
SAFETY = N_("Kept for as long as it helps to find misuse (GDPR, article 6 no. 1 f).")

FOLLOWED = N_("We follow how companies grow, and funders may check it (GDPR, article 5 no. 1 e).")
FOLLOWED_AFTER = N_("We follow companies after a programme (GDPR, article 5 no. 1 e).")


def whole_years(count: int) -> timedelta:
    """Return the longest that so many years can last, with their leap days."""
    return count * YEAR + ceil(count / 4) * DAY


def remove_aid(keys: Sequence[UUID], *, now: datetime) -> None:
    """Remove grants with what was taken back of them, and with their notices."""
    of_these = or_(AidEntry.id.in_(keys), AidEntry.reverses_id.in_(keys))
    ids = db.session.scalars(select(AidEntry.id).where(of_these)).all()
    db.session.execute(delete(AidNotice).where(AidNotice.entry_id.in_(ids)))
    db.session.execute(delete(AidEntry).where(AidEntry.reverses_id.in_(ids)))
    db.session.execute(delete(AidEntry).where(AidEntry.id.in_(ids)))


RULES = (
    RetentionRule(
        key="applications",
        label=N_("Applications for membership that were declined or withdrawn"),
        after=N_("12 months after the decision: answers, messages, reasons, addresses"),
        because=CAME_TO_NOTHING,
        due=due_selector(
            MembershipApplication.id,
            MembershipApplication.state.in_((JoiningState.DECLINED, JoiningState.WITHDRAWN)),
            or_(
                cast(MembershipApplication.answers, String) != "{}",
                MembershipApplication.billing_email != "",
                MembershipApplication.reason != "",
                exists().where(
                    JoiningMessage.application_id == MembershipApplication.id,
                    JoiningMessage.text != "",
                ),
            ),
            when=older_than(MembershipApplication.decided_at, than=YEAR),
        ),
        clear=empty_applications,
    ),
    RetentionRule(
        key="contact_notes",
        label=N_("Notes of talks with organisations"),
        after=N_("%(notes)s years after the talk"),
        because=FOLLOWED_AFTER,
        due=due_selector(
            ContactNote.id,
            when=lambda now: ContactNote.held_on < (now - whole_years(note_years())).date(),
        ),
        clear=row_deleter(ContactNote.id),
    ),
    RetentionRule(
        key="mentor_notes",
        label=N_("Notes of times with mentors, and what was agreed there"),
        after=N_("%(notes)s years after they met. The hours stay"),
        because=FOLLOWED_AFTER,
        due=due_selector(
            MentorSession.id,
            or_(
                MentorSession.notes != "",
                MentorSession.agreed != "",
                MentorSession.staff_notes != "",
            ),
            when=lambda now: MentorSession.starts_at < now - whole_years(note_years()),
        ),
        clear=column_clearer(MentorSession.id, notes="", agreed="", staff_notes=""),
    ),
    RetentionRule(
        key="aid",
        label=N_("Aid that organisations were given"),
        after=N_("%(aid)s years after it was entered"),
        because=N_(
            "Proof of aid is kept at least ten years (Regulation (EU) 2023/2831, article 6)."
        ),
        due=due_selector(
            AidEntry.id,
            AidEntry.reverses_id.is_(None),
            when=lambda now: AidEntry.created_at < now - whole_years(ledger_years()),
        ),
        clear=remove_aid,
    ),
    RetentionRule(
        key="figures",
        label=N_("Figures that companies told"),
        after=N_("%(figures)s years after the day that they tell of"),
        because=FOLLOWED,
        due=due_selector(
            FigureRequest.id,
            when=lambda now: FigureRequest.as_of < (now - whole_years(figure_years())).date(),
        ),
        clear=remove_figures,
    ),
    RetentionRule(
        key="report_lists",
        label=N_("The lists of companies in reports to funders"),
        after=N_("%(figures)s years after the first day of the report. Its totals stay"),
        because=FOLLOWED,
        due=due_selector(
            FunderReport.id,
            HAS_LISTS,
            when=lambda now: FunderReport.from_on < (now - whole_years(figure_years())).date(),
        ),
        clear=clear_lists,
    ),
    RetentionRule(
        key="enquiries",
        label=N_("Enquiries about membership that are answered or closed"),
        after=N_("12 months after the answer"),
        because=CAME_TO_NOTHING,
        due=due_selector(
            MembershipEnquiry.id,
            MembershipEnquiry.state.in_((EnquiryState.ANSWERED, EnquiryState.CLOSED)),
            when=older_than(MembershipEnquiry.handled_at, than=YEAR),
        ),
        clear=row_deleter(MembershipEnquiry.id),
    ),
    RetentionRule(
        key="invitations",
        label=N_("Invitations to organisations that nobody accepted"),
        after=N_("12 months after they ran out"),
        because=CAME_TO_NOTHING,
        due=due_selector(
            Invitation.id,
            Invitation.state != InvitationState.ACCEPTED,
            when=older_than(Invitation.expires_at, than=YEAR),
        ),
        clear=row_deleter(Invitation.id),
    ),
    expiring_rows(
        "sessions",
        LoginSession.id,
        LoginSession.ended_at,
        LoginSession.expires_at,
        than=QUARTER,
        label=N_("Sessions that have ended, with network and browser"),
        after=N_("90 days"),
        because=SAFETY,
    ),
    expiring_rows(
        "links",
        OneTimeToken.id,
        OneTimeToken.used_at,
        OneTimeToken.expires_at,
        than=MONTH,
        label=N_("Links of letters that were used or are too old"),
        after=N_("30 days"),
        because=NOT_NEEDED,
    ),
    expiring_rows(
        "sign_in_links",
        SignInLink.id,
        SignInLink.expires_at,
        than=MONTH,
        label=N_("Links that signed somebody in, or are too old to"),
        after=N_("30 days"),
        because=NOT_NEEDED,
    ),
    expiring_rows(
        "address_claims",
        AddressClaim.id,
        AddressClaim.expires_at,
        than=MONTH,
        label=N_("Addresses that nobody proved"),
        after=N_("30 days"),
        because=NOT_NEEDED,
    ),
    expiring_rows(
        "unsent_forms",
        UnsentForm.id,
        UnsentForm.expires_at,
        than=timedelta(0),
        label=N_("What people wrote when they were no longer signed in"),
        after=N_("1 day, or when they see it again"),
        because=NOT_NEEDED,
    ),
    expiring_rows(
        "used_answers",
        UsedAnswer.digest,
        UsedAnswer.expires_at,
        than=DAY,
        label=N_("Marks that an answer of another issuer was used"),
        after=N_("1 day after it ran out"),
        because=SAFETY,
    ),
    expiring_rows(
        "throttles",
        Throttle.key,
        Throttle.expires_at,
        than=DAY,
        label=N_("Counts of what was tried how often"),
        after=N_("1 day after the count ended"),
        because=SAFETY,
    ),
    RetentionRule(
        key="letters",
        label=N_("The words of e-mails that were sent"),
        after=N_("90 days"),
        because=NOT_NEEDED,
        due=due_selector(
            OutgoingMail.id,
            OutgoingMail.state == MailState.SENT,
            or_(OutgoingMail.text != "", OutgoingMail.html != ""),
            when=older_than(OutgoingMail.sent_at, than=QUARTER),
        ),
        clear=column_clearer(OutgoingMail.id, text="", html="", calendar="", named=""),
        nightly=True,
    ),
    RetentionRule(
        key="letters_without_account",
        label=N_("E-mails to people without an account, with name and address"),
        after=N_("90 days"),
        because=NOT_NEEDED,
        due=due_selector(
            OutgoingMail.id,
            OutgoingMail.person_id.is_(None),
            ~exists().where(EmailAddress.address == OutgoingMail.recipient),
            when=older_than(OutgoingMail.sent_at, OutgoingMail.refused_at, than=QUARTER),
        ),
        clear=row_deleter(OutgoingMail.id),
        nightly=True,
    ),
    RetentionRule(
        key="unsent_letters",
        label=N_("E-mails that could not be sent"),
        after=N_("90 days"),
        because=NOT_NEEDED,
        due=due_selector(Job.id, *mail.GIVEN_UP, when=older_than(Job.failed_at, than=QUARTER)),
        clear=mail.discard,
        nightly=True,
    ),
    expiring_rows(
        "work",
        Job.id,
        Job.done_at,
        than=MONTH,
        label=N_("Work that was done in the background"),
        after=N_("30 days"),
        because=NOT_NEEDED,
    ),
    RetentionRule(
        key="imports",
        label=N_("Rows of lists that were imported"),
        after=N_("30 days"),
        because=NOT_NEEDED,
        due=due_selector(
            MemberImport.id,
            MemberImport.state.not_in((ImportState.WRITING, ImportState.DISCARDED)),
            or_(
                MemberImport.state != ImportState.DONE,
                exists().where(ImportRow.import_id == MemberImport.id),
            ),
            when=older_than(MemberImport.moved_at, than=service.RETENTION),
        ),
        clear=forget_lists,
        nightly=True,
    ),
    RetentionRule(
        key="guests",
        label=N_("Who came to an event alone and without an account: names and addresses"),
        after=N_("90 days after the event"),
        because=NOT_NEEDED,
        due=select_guests,
        clear=forget_guests,
        nightly=True,
    ),
    RetentionRule(
        key="programme_applications",
        label=N_("Applications to programmes that led to no place"),
        after=N_("The months that the programme says: all that was written. The numbers stay"),
        because=NOT_NEEDED,
        due=select_ended,
        clear=clear_applications,
        nightly=True,
    ),
    RetentionRule(
        key="event_links",
        label=N_("Registrations for events that nobody confirmed"),
        after=N_("30 days"),
        because=NOT_NEEDED,
        due=due_selector(
            UnconfirmedRegistration.id,
            when=older_than(UnconfirmedRegistration.expires_at, than=MONTH),
        ),
        clear=forget_unconfirmed,
        nightly=True,
    ),
    RetentionRule(
        key="copies",
        label=N_("Copies of people’s data"),
        after=N_("7 days"),
        because=NOT_NEEDED,
        due=due_selector(
            PersonalExport.id,
            PersonalExport.state == ExportState.READY,
            when=lambda now: PersonalExport.expires_at <= now,
        ),
        clear=forget_copies,
        nightly=True,
    ),
    RetentionRule(
        key="dormant",
        label=N_("People who belong nowhere and were not here for long: asked by e-mail"),
        after=N_("24 months without signing in"),
        because=NOT_NEEDED,
        due=inactive_accounts.select_inactive,
        clear=inactive_accounts.ask_to_stay,
    ),
    RetentionRule(
        key="dormant_unanswered",
        label=N_("People who were asked and did not answer: their names and addresses"),
        after=N_("60 days after the letter, which holds for two years"),
        because=NOT_NEEDED,
        due=inactive_accounts.select_unanswered,
        clear=inactive_accounts.anonymise_people,
        batch_size=1,  # all letters and the whole audit are searched for each
    ),
)
BY_KEY = {rule.key: rule for rule in RULES}
NIGHTLY = tuple(rule.key for rule in RULES if rule.nightly)
