"""Figures that companies tell, and what staff make of them. Values are added, never changed."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from sqlalchemy import false, or_, select

from portal.core.errors import Mistake, Refused, require_found
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.models import (
    PORTAL,
    Actor,
    Cohort,
    CompanyFate,
    FigureMoment,
    FigureRequest,
    FigureRequestState,
    FigureSource,
    FigureTotal,
    FigureValue,
)
from portal.platform.cluster import today
from portal.platform.locks import lock
from portal.platform.versions import require_version, short_hash
from portal.programmes.audit_actions import FigureAction
from portal.programmes.mails import figures as letters
from portal.programmes.queries import figure_requests as queries
from portal.programmes.queries.figure_sheets import next_amount
from portal.programmes.queries.owed_figures import is_owed
from portal.programmes.queries.portfolio import waits_for
from portal.programmes.queries.portfolio_scope import is_in_scope
from portal.programmes.rules.figure_times import (
    OVER,
    SILENT_AFTER,
    STILL_ASKED,
    nobody_to_ask,
    why_not_asked,
)
from portal.programmes.service.figure_requests import (
    add_figures_of_end,
    ask_again,
    audit_request,
    extend_deadline,
    waive_request,
    write_to_company,
)
from portal.programmes.workflow import FIGURES

#: So many are accepted with one button.
MOST_AT_ONCE = 500
CHANGED = Sentence(
    N_("The company changed its figures since you opened this page. Read them once more.")
)
START_STAYS = Sentence(
    N_("The figures of its start would count as 0. If it closed later, choose “In business” here,"
       " and enter the closure on a later request. Else empty the figures.")
)  # fmt: skip
OWN_START_STAYS = Sentence(
    N_("These are the figures of your start, and they would count as 0. If the company closed"
       " later, choose “In business”, as it was then. Else empty the figures.")
)  # fmt: skip
COVERED = N_(
    "The answer of %(day)s covers these months too, so this could count twice. Leave it empty here."
)
WHAT = Sentence(N_("Write what you want to know."))


@dataclass(frozen=True, kw_only=True)
class SubmittedFigure:
    """A value that somebody gives, in hundredths. None is no answer."""

    figure_id: UUID
    key: str
    hundredths: int | None
    source: FigureSource
    source_note: str = ""


@dataclass(frozen=True, kw_only=True)
class SubmittedAnswer:
    """An answer to a request, with the version of the request that its form showed.

    `source` is where staff know it from, also where there is no figure. `fate` and `reply` are
    None where the company was not asked for them.
    """

    figures: Sequence[SubmittedFigure]
    fate: CompanyFate | None = CompanyFate.TRADING
    reply: str | None = None
    source: str = ""
    version: int | None


def answer_request(request: FigureRequest, submission: SubmittedAnswer, *, now: datetime) -> None:
    """Take the figures that a company tells by its link. Sent twice, they are saved once."""
    lock(request)
    if is_repeated(request, submission) and request.state is FigureRequestState.ANSWERED:
        return
    if request.state is FigureRequestState.WAIVED and (reason := why_not_asked(request)):
        raise Refused(reason)  # before the version, whose clash would ask to send them once more
    theirs = {**current_values(request), "reply": request.reply}
    require_version(request, submission.version, theirs=theirs)
    if wipes_start(request, submission):
        raise Mistake("fate", OWN_START_STAYS)
    require_not_covered(request, submission)
    FIGURES.make("answer", request, actor=PORTAL, now=now)
    was_over = request.fate in OVER
    save_values(request, submission, actor=PORTAL, now=now)
    if submission.reply is not None:
        request.reply = submission.reply
    audit_request(FigureAction.ANSWERED, request, actor=PORTAL, now=now)
    waive_earlier(request, actor=PORTAL, now=now)
    propagate_closure(request, was_over=was_over, actor=PORTAL, now=now)


def enter_figures(
    request: FigureRequest, submission: SubmittedAnswer, *, actor: Actor, now: datetime
) -> None:
    """Save figures that staff learned elsewhere, with their source."""
    lock(request)
    require_version(request, submission.version, theirs=current_values(request))
    if wipes_start(request, submission):
        raise Mistake("fate", START_STAYS)
    require_not_covered(request, submission)
    with db.session.no_autoflush:  # the check constraint holds only once all is set
        FIGURES.make("enter", request, actor=actor, now=now)
        was_over = request.fate in OVER
        save_values(request, submission, actor=actor, now=now)
        request.accepted_at, request.accepted_by_id = now, actor.id
        request.contact_email = ""
        close_question(request)
    audit_request(
        FigureAction.ENTERED, request, note=submission.source, internal=True, actor=actor, now=now
    )
    waive_earlier(request, actor=actor, now=now)
    propagate_closure(request, was_over=was_over, actor=actor, now=now)


def wipes_start(request: FigureRequest, submission: SubmittedAnswer) -> bool:
    """Tell whether an answer gives the figures of a start with a closure, which counts as 0."""
    is_start, is_closed = (
        request.moment is FigureMoment.START,
        submission.fate is CompanyFate.CLOSED,
    )
    return is_start and is_closed and any(each.hundredths for each in submission.figures)


def require_not_covered(request: FigureRequest, submission: SubmittedAnswer) -> None:
    """Refuse a late amount for months that were skipped: the next answer covers them."""
    if request.moment is FigureMoment.START:
        return
    adding_up = {figure.id for figure in request.figures if figure.total is FigureTotal.SUM}
    for each in submission.figures:
        if each.hundredths and each.figure_id in adding_up:
            later = next_amount(request, each.figure_id)
            if later and later.hundredths and was_blank(request, each.figure_id, at=later.told_at):
                raise Mistake(f"figure_{each.key}", Sentence(COVERED, {"day": later.as_of}))


def was_blank(request: FigureRequest, figure_id: UUID, *, at: datetime) -> bool:
    """Tell whether a request had no value of a figure at a moment."""
    value = last_values(each for each in request.values if each.created_at <= at).get(figure_id)
    return value is None or value.hundredths is None


def lock_consent(request: FigureRequest) -> None:
    """Read afresh whether an applicant agrees to be asked, and let a withdrawal wait."""
    if request.application:
        lock(request.application, shared=True)


def ask_company(request: FigureRequest, *, actor: Actor, now: datetime) -> None:
    """Ask a company again. What staff entered for it, perhaps by mistake, counts no more."""
    lock_consent(request)
    was_over = request.fate in OVER
    ask_again(request, actor=actor, now=now)
    request.asked_again_at = now
    for value in last_values(request.values).values():
        if value.source is FigureSource.STAFF and value.hundredths is not None:
            blank = FigureValue(
                request=request, figure_id=value.figure_id, number=value.number + 1,
                hundredths=None, source=value.source, given_by_id=actor.id, created_at=now,
            )  # fmt: skip
            db.session.add(blank)
    if was_over:
        ask_elsewhere(request, now=now)


def accept_figures(
    request: FigureRequest, *, shown_at: datetime | None = None, actor: Actor, now: datetime
) -> None:
    """Accept the figures of a company, unless it changed them after they were shown."""
    lock(request)
    if is_answered_since(request, shown_at):
        raise Refused(CHANGED)
    FIGURES.make("accept", request, actor=actor, now=now)
    request.accepted_at, request.accepted_by_id = now, actor.id
    request.contact_email = ""
    close_question(request)
    audit_request(FigureAction.ACCEPTED, request, actor=actor, now=now)


def is_answered_since(request: FigureRequest, moment: datetime | None) -> bool:
    """Tell whether the last answer came after a moment."""
    return bool(moment and request.answered_at and request.answered_at > moment)


def accept_all(
    cohort: Cohort, *, shown_at: datetime | None = None, actor: Actor, now: datetime
) -> int:
    """Accept the figures of a cohort that waited when it was shown, but not one's own company's."""
    unread = (
        select(FigureRequest)
        .where(is_in_scope(cohort), waits_for(actor))
        .order_by(FigureRequest.id)
    )
    waiting = db.session.scalars(unread.limit(MOST_AT_ONCE))
    requests = [each for each in waiting if not is_answered_since(each, shown_at)]
    for request in requests:
        accept_figures(request, shown_at=shown_at, actor=actor, now=now)
    return len(requests)


def answer_fingerprint(request: FigureRequest) -> str:
    """Return a short hash of the last answer, to detect another since a page was read."""
    return short_hash(request.answered_at and request.answered_at.timestamp())


def ask_back(
    request: FigureRequest, question: str, *, seen: str | None = None, actor: Actor, now: datetime
) -> None:
    """Ask a company about its figures. Until it answers they do not count."""
    if not question.strip():
        raise Mistake("question", WHAT)
    lock_consent(request)
    lock(request)
    if seen and seen != answer_fingerprint(request):
        raise Mistake("seen", CHANGED)
    FIGURES.make("return", request, actor=actor, now=now)
    close_question(request)
    request.question = question
    if request.moment is FigureMoment.END:  # it may have been answered as a quarter
        add_figures_of_end(request)
    extend_deadline(request, today(now=now) + 2 * SILENT_AFTER)
    audit_request(FigureAction.RETURNED, request, actor=actor, now=now)
    write_to_company(request, letters.question_letters, now=now)


def close_question(request: FigureRequest) -> None:
    """End what staff asked back; a reply is kept with its question."""
    if request.reply:
        earlier = {"question": request.question, "reply": request.reply}
        request.earlier_replies = [*request.earlier_replies, earlier]
    request.question = request.reply = ""


def waive_earlier(request: FigureRequest, *, actor: Actor, now: datetime) -> None:
    """Waive the company's earlier unanswered requests, except that of its start.

    What staff asked back about, or asked for again, stays while the company can answer it.
    """
    is_gone = request.fate in {*OVER, CompanyFate.UNREACHABLE}
    earlier = select(FigureRequest).where(
        FigureRequest.participation_id == request.participation_id
        if request.participation_id
        else FigureRequest.application_id == request.application_id,
        FigureRequest.as_of < request.as_of,
        FigureRequest.moment != FigureMoment.START,
        FigureRequest.state.in_(queries.UNANSWERED),
    )
    if not is_gone:
        earlier = earlier.where(~is_owed())
    for each in db.session.scalars(earlier.with_for_update()):
        waive_request(each, actor=actor, now=now)


def propagate_closure(
    request: FigureRequest, *, was_over: bool, actor: Actor, now: datetime
) -> None:
    """Apply a closure or sale to the company's other requests, or undo that."""
    place = request.participation or require_found(request.application)
    if request.fate in OVER:
        waive_elsewhere(request, corrects=was_over, actor=actor, now=now)
    elif was_over and not queries.end_reported_elsewhere(place):
        ask_elsewhere(request, now=now)


def ask_elsewhere(request: FigureRequest, *, now: datetime) -> None:
    """Undo a mistaken closure or sale on the company's other requests; reopen the recent ones.

    What was asked long before got its answer from another request, and keeps it.
    """
    is_near = FigureRequest.as_of >= request.as_of - STILL_ASKED
    others = select(FigureRequest).where(
        FigureRequest.organisation_id == request.organisation_id,
        FigureRequest.id != request.id,
        FigureRequest.state == FigureRequestState.WAIVED,
        FigureRequest.fate.in_(OVER),
        is_near | (FigureRequest.created_at >= request.created_at),
        ~queries.is_of_merged_company(request),
    )
    for each in db.session.scalars(others.with_for_update()):
        each.fate = None
        if each.as_of > today(now=now) - STILL_ASKED and not nobody_to_ask(each, now=now):
            ask_again(each, actor=PORTAL, now=now)


def waive_elsewhere(request: FigureRequest, *, corrects: bool, actor: Actor, now: datetime) -> None:
    """Take that a company closed or was sold as its answer to what other programmes ask, too.

    It says nothing of a day long before. What `corrects` an answer goes where that went.
    """
    is_outdated = or_(
        FigureRequest.fate.in_(OVER) if corrects else false(),
        (FigureRequest.fate == CompanyFate.UNREACHABLE) & (FigureRequest.as_of > request.as_of),
    )
    is_copy = (FigureRequest.state == FigureRequestState.WAIVED) & is_outdated
    is_copy &= ~queries.is_of_merged_company(request)
    others = select(FigureRequest).where(
        FigureRequest.organisation_id == request.organisation_id,
        FigureRequest.id != request.id,
        FigureRequest.moment != FigureMoment.START,
        FigureRequest.state.in_(queries.UNANSWERED) | is_copy,
    )
    if db.session.scalar(
        select(FigureRequest.id).filter_by(id=request.id).where(queries.predates_merge())
    ):
        others = others.where(
            queries.is_of(request.participation or require_found(request.application))
        )
    for each in db.session.scalars(others.with_for_update()):
        if each.state in queries.UNANSWERED:
            waive_request(each, actor=actor, now=now)
        if each.as_of >= request.as_of - STILL_ASKED:
            each.fate = request.fate


def save_values(
    request: FigureRequest, submission: SubmittedAnswer, *, actor: Actor, now: datetime
) -> None:
    """Save an answer: a value that differs is added, and the one before stays."""
    last = last_values(request.values)
    for each in submission.figures:
        before = last.get(each.figure_id)
        if each.hundredths == (before.hundredths if before else None):
            continue
        value = FigureValue(
            request=request,
            figure_id=each.figure_id,
            number=before.number + 1 if before else 1,
            hundredths=each.hundredths,
            source=each.source,
            source_note=each.source_note,
            given_by_id=None if actor is PORTAL else actor.id,
            created_at=now,
        )
        db.session.add(value)
    request.fate, request.answered_at = submission.fate, now


def last_values(values: Iterable[FigureValue]) -> Mapping[UUID, FigureValue]:
    """Return the value of each figure that counts: the last of those that were given in order."""
    return {value.figure_id: value for value in values}


def is_repeated(request: FigureRequest, submission: SubmittedAnswer) -> bool:
    """Tell whether an answer equals the one that is stored."""
    last = last_values(request.values)
    same = all(
        each.hundredths == (before.hundredths if (before := last.get(each.figure_id)) else None)
        for each in submission.figures
    )
    return same and request.fate is submission.fate and submission.reply in {None, request.reply}


def current_values(request: FigureRequest) -> Mapping[str, object]:
    """Return the stored answer, by the fields of the form."""
    last = last_values(request.values)
    by_field = {f"figure_{each.figure.key}": each.hundredths for each in last.values()}
    return by_field | {"fate": request.fate or CompanyFate.TRADING}
