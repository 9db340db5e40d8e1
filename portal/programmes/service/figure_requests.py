"""Companies are asked for figures when the day comes, reminded, and looked up in registers."""

from collections.abc import Callable, Iterable, Sequence
from datetime import date, datetime
from functools import partial
from uuid import UUID

from sqlalchemy import ColumnElement, exists, select
from sqlalchemy.orm import aliased

from portal.core.errors import Mistake, Refused, require_found
from portal.core.wording import N_, Bilingual, Sentence
from portal.core.workflow import Step
from portal.extensions import db
from portal.models import (
    PORTAL,
    Actor,
    Application,
    Cohort,
    CompanyFate,
    CompanyRecord,
    EmailAddress,
    FigureMoment,
    FigureRequest,
    FigureRequestState,
    FigureSource,
    FigureValue,
    Participation,
    Person,
    Reminder,
)
from portal.models.members.addresses import is_reachable
from portal.models.programmes.figures import is_withdrawn
from portal.platform import audit, cluster, language, mail
from portal.platform.audit import AuditContext
from portal.platform.cluster import today
from portal.platform.double_submits import is_repeat
from portal.platform.locks import lock
from portal.platform.mail import Letter
from portal.platform.organisations import (
    people_or_representatives,
    people_to_notify,
)
from portal.platform.reminders import was_reminded
from portal.programmes.audit_actions import FigureAction
from portal.programmes.mails import figures as letters
from portal.programmes.queries import figure_requests as queries, register_lookups
from portal.programmes.queries.portfolio_scope import is_of_applicant
from portal.programmes.queries.programmes import responsible_staff
from portal.programmes.queries.register_figures import record_to_use, register_figures
from portal.programmes.rules import figure_times as times
from portal.programmes.rules.figure_times import FigureTime, ParticipationPeriod
from portal.programmes.rules.register_figures import closure_figure, may_be_looked_up
from portal.programmes.service.deadlines import forget_reminder
from portal.programmes.workflow import FIGURES

NOT_THERE = Sentence(N_("We cannot send the link to this address. Choose another colleague."))
#: Requests whose links show figures.
LINKED = (*queries.UNANSWERED, FigureRequestState.ANSWERED)
#: Writes a letter to each of some people.
Write = Callable[[FigureRequest, Sequence[Person]], Sequence[Letter]]


def ask_participant(participation: Participation, *, now: datetime) -> FigureRequest | None:
    """Ask a company of a cohort for the figures that are due, if any are: once."""
    lock(participation)
    cohort = participation.cohort
    days = participation.joined_on, participation.left_on, cohort.starts_on, cohort.ends_on
    when = times.times_of_stay(ParticipationPeriod(*days, today(now=participation.created_at)))
    return request_figures(participation, when, cohort.programme_id, now=now)


def ask_applicant(application: Application, *, now: datetime) -> FigureRequest | None:
    """Ask an applicant who was turned down and agreed to it, to compare."""
    lock(application)
    if application.figures_agreed_at is None or application.ended_at is None:
        return None
    when = times.times_afterwards(today(now=application.ended_at))
    return request_figures(application, when, application.call.programme_id, now=now)


def request_figures(
    place: Participation | Application,
    when: Iterable[FigureTime],
    programme_id: UUID,
    *,
    now: datetime,
) -> FigureRequest | None:
    """Make the request that is due and write to the company.

    One that could not be reached is looked up in registers alone, where that is allowed. One that
    told another programme that it closed or was sold gets no letter: that is its answer here, too.
    """
    earlier, plan = queries.earlier_requests(place), queries.plan_of(programme_id)
    due = times.find_due(when, plan, earlier, today=today(now=now))
    was_unreachable = bool(earlier) and earlier[-1].fate is CompanyFate.UNREACHABLE
    is_unreachable = was_unreachable and not queries.was_reached_since(
        place.organisation_id, earlier[-1].as_of, noted_at=earlier[-1].noted_at
    )
    if due is None or (is_unreachable and not may_be_looked_up(place.organisation)):
        return None
    company_state = (
        CompanyFate.UNREACHABLE if is_unreachable else queries.end_reported_elsewhere(place)
    )
    if withdrawn := queries.withdrawn_request(place, due.as_of):  # a day has one request
        return renew_request(withdrawn, due, fate=company_state, now=now)
    request = make_request(place, due, now=now)
    request.figures = [each.figure for each in plan if each.figure and times.is_asked_at(each, due)]
    request.asks_fate = all(times.is_asked_at(each, due) for each in plan if not each.figure)
    if company_state:
        request.state, request.fate = FigureRequestState.WAIVED, company_state
    db.session.add(request)
    audit_request(FigureAction.ASKED, request, internal=bool(company_state), actor=PORTAL, now=now)
    if not company_state:
        write_to_company(request, letters.request_letters, now=now)
    return request


def renew_request(
    request: FigureRequest, due: FigureTime, *, fate: CompanyFate | None, now: datetime
) -> FigureRequest:
    """Make a request again that was taken back; a `fate` that is known is its answer."""
    request.moment, request.months, request.fate = due.moment, due.months, fate
    db.session.flush()  # asking again reads the row afresh
    if fate is None:
        ask_again(request, actor=PORTAL, now=now)
    return request


def make_request(
    place: Participation | Application, due: FigureTime, *, now: datetime
) -> FigureRequest:
    """Return a request for the figures of a company as they are on a day."""
    return FigureRequest(
        organisation=place.organisation,
        participation=place if isinstance(place, Participation) else None,
        application=place if isinstance(place, Application) else None,
        moment=due.moment,
        months=due.months,
        as_of=due.as_of,
        due_on=today(now=now) + times.ANSWER_WITHIN,
        created_at=now,
    )


def people_to_ask(request: FigureRequest, *, now: datetime) -> Sequence[Person]:
    """Return who tells a company's figures: the responsible, else who led the application.

    Where neither can be written to, it is whoever represents the company.
    """
    place = request.participation
    application = place.application if place else request.application
    is_responsible = (Person.id == (place and place.responsible_id)) & is_reachable()
    is_lead = Person.id == (application and application.lead_id)
    responsible = people_to_notify(request.organisation_id, is_responsible, now=now)
    return responsible or people_or_representatives(request.organisation_id, is_lead, now=now)


def write_to_company(request: FigureRequest, letter: Write, *, now: datetime) -> None:
    """Write to whoever tells a company's figures now, and to a colleague who was to take over."""
    people = people_to_ask(request, now=now)
    request.contact = people[0] if people else None
    db.session.flush()  # links are signed for the request and for whom we write to
    mail.queue(*letter(request, people))
    colleagues = request.contact_email.split()
    if colleagues and not queries.is_blocked_address(colleagues[-1]):
        # The language of the worker, or of staff, says nothing of what the colleague reads.
        like = request.contact or cluster.profile()
        written_in = like.language if like else ""
        is_late = request.due_on < today(now=now)
        mail.queue(letters.colleague_letter(request, written_in=written_in, is_late=is_late))


def remind_company(request: FigureRequest, *, now: datetime) -> None:
    """Remind a company of what it was asked, before the last day and after it, once each."""
    lock(request)
    rule = queries.RULES.get((request.state, request.due_on <= today(now=now)))
    is_near = request.due_on <= today(now=now) + times.REMINDED_BEFORE
    if rule is None or not is_near or was_reminded(request.id, rule):
        return
    db.session.add(Reminder(subject_id=request.id, rule=rule, sent_at=now))
    place = request.participation
    if request.moment is FigureMoment.START and place and queries.end_reported_elsewhere(place):
        return  # it stays open for staff to fill in, since all else is compared with it
    audit_request(FigureAction.REMINDED, request, actor=PORTAL, now=now)
    is_late = request.due_on < today(now=now)
    write_to_company(request, partial(letters.reminder_letters, is_late=is_late), now=now)


def send_again(
    request: FigureRequest, *, key: UUID | None = None, actor: Actor, now: datetime
) -> None:
    """Send the letter with the link once more, with two weeks to answer it."""
    lock(request)
    if request.state not in queries.UNANSWERED:
        raise Refused(times.why_not_asked(request) or times.ANSWERED)
    if is_repeat(key, request.id, now=now):
        return
    extend_deadline(request, today(now=now) + 2 * times.SILENT_AFTER)
    request.asked_again_at = now
    audit_request(FigureAction.SENT_AGAIN, request, actor=actor, now=now)
    is_question = request.state is FigureRequestState.RETURNED
    write_to_company(
        request, letters.question_letters if is_question else letters.request_letters, now=now
    )


def ask_for_call(request: FigureRequest, *, now: datetime) -> None:
    """Ask whoever runs the cohort to call a company that answers no letter, once."""
    lock(request)
    place = request.participation
    if place is None or request.state not in queries.UNANSWERED:
        return
    if not was_reminded(request.id, queries.CALL):
        db.session.add(Reminder(subject_id=request.id, rule=queries.CALL, sent_at=now))
        people = responsible_staff(place.cohort, outside=place.organisation_id, now=now)
        mail.queue(*(letters.call_letter(request, place.cohort, person) for person in people))


def ask_for_call_if_silent(request: FigureRequest, *, now: datetime) -> None:
    """Ask for a call, unless the company was given more time meanwhile or is known to be gone."""
    lock(request)
    is_gone = closure_figure(record_to_use(request.organisation)) is not None
    if place := request.participation:
        is_gone |= queries.end_reported_elsewhere(place) is CompanyFate.CLOSED
    if times.is_silent(request, today=today(now=now)) and not is_gone:
        ask_for_call(request, now=now)


def look_up(request: FigureRequest, *, now: datetime) -> None:
    """Save what open registers know of a company that does not answer.

    That it is closed is the answer to its newest request alone: earlier it was in business.
    """
    lock(request)
    if times.nobody_to_ask(request, now=now):
        return
    is_unreachable = request.fate is CompanyFate.UNREACHABLE
    if not is_unreachable and not times.is_silent(request, today=today(now=now)):
        return
    company_record = record_to_use(request.organisation)
    if closure := closure_figure(company_record):
        if request.state in queries.UNANSWERED:
            waive_request(request, reason=closure.source, actor=PORTAL, now=now)
        is_newest = not register_lookups.has_later_request(request)
        if is_newest and not was_in_business(request, company_record):
            request.fate = CompanyFate.CLOSED
            return
    save_register_values(request, company_record, now=now)


def was_in_business(request: FigureRequest, company_record: CompanyRecord | None) -> bool:
    """Tell whether a company that closed had figures on a request's day, which then stay."""
    if company_record and company_record.deleted_on:
        return company_record.deleted_on > request.as_of and bool(request.values)
    # Of a bankruptcy we have no day; none was known when the register's figures were saved.
    return any(value.source is FigureSource.REGISTER for value in request.values)


def save_register_values(
    request: FigureRequest, company_record: CompanyRecord | None, *, now: datetime
) -> None:
    """Answer from the registers what a request still lacks."""
    from_registers = register_figures(request.organisation, company_record, as_of=request.as_of)
    answered = {value.figure_id for value in request.values}
    new_values = [
        FigureValue(
            request=request,
            figure=figure,
            hundredths=from_registers[figure.key].hundredths,
            source=FigureSource.REGISTER,
            source_note=from_registers[figure.key].source,
            created_at=now,
        )
        for figure in request.figures
        if figure.id not in answered
        and figure.key in from_registers
        and from_registers[figure.key].hundredths is not None
    ]
    if new_values:
        db.session.add_all(new_values)
        audit_request(FigureAction.LOOKED_UP, request, actor=PORTAL, now=now)


def hand_over(
    request: FigureRequest,
    address: str,
    *,
    keep: Sequence[str] | None = None,
    key: UUID | None = None,
    now: datetime,
) -> None:
    """Send the link to a colleague. Other colleagues go on with theirs: all, or those to `keep`."""
    lock(request)
    if reason := times.why_not_asked(request):
        raise Refused(reason)
    if queries.is_blocked_address(address):
        raise Mistake("email", NOT_THERE)
    if is_repeat(key, request.id, address, keep, now=now):
        return
    others = [each for each in request.contact_email.split() if each != address]
    others = [each for each in others if keep is None or each in keep]
    request.contact_email = " ".join([*others, address])
    db.session.flush()
    audit_request(FigureAction.HANDED_OVER, request, actor=PORTAL, now=now)
    mail.queue(letters.colleague_letter(request, is_late=request.due_on < today(now=now)))


def release_contact(person_id: UUID, organisation_id: UUID, *, now: datetime) -> None:
    """Invalidate the links of somebody who left a company."""
    addresses = set(db.session.scalars(select(EmailAddress.address).filter_by(person_id=person_id)))
    linked = select(FigureRequest).where(
        FigureRequest.organisation_id == organisation_id,
        FigureRequest.state.in_(LINKED) | (FigureRequest.fate == CompanyFate.UNREACHABLE),
    )
    for request in db.session.scalars(linked.order_by(FigureRequest.id).with_for_update()):
        if request.contact_id == person_id:
            request.contact = None
        colleagues = [each for each in request.contact_email.split() if each not in addresses]
        request.contact_email = " ".join(colleagues)


def release_address(address: str) -> None:
    """Invalidate the links that were passed on to an address which its owner has given up."""
    holds_it = FigureRequest.contact_email.contains(address, autoescape=True)
    linked = select(FigureRequest).where(holds_it).order_by(FigureRequest.id)
    for request in db.session.scalars(linked.with_for_update()):
        request.contact_email = " ".join(
            at for at in request.contact_email.split() if at != address
        )


def stop_asking(application: Application, *, actor: Actor, now: datetime) -> None:
    """Take back the open requests of an applicant who withdrew consent."""
    open_ones = select(FigureRequest).where(
        FigureRequest.application_id == application.id, FigureRequest.state.in_(queries.UNANSWERED)
    )
    for request in db.session.scalars(open_ones.with_for_update()):
        withdraw_request(request, actor=actor, now=now)


def stop_comparing(place: Participation, *, now: datetime) -> None:
    """Take back what a company is asked as one that was turned down: it is in the programme now."""
    open_ones = select(FigureRequest).where(
        FigureRequest.organisation_id == place.organisation_id,
        FigureRequest.state.in_(queries.UNANSWERED),
        is_of_applicant(place.cohort.programme),
    )
    for request in db.session.scalars(open_ones.order_by(FigureRequest.id).with_for_update()).all():
        withdraw_request(request, actor=PORTAL, now=now)


def withdraw_request(request: FigureRequest, *, actor: Actor, now: datetime) -> None:
    """Take back a request whose cause was undone. It is made again if its day is due once more."""
    step = FIGURES.make("waive", request, actor=PORTAL, now=now)
    request.withdrawn, request.contact_email = True, ""
    audit_request(FigureAction.WITHDRAWN, request, step=step, actor=actor, now=now)


def waive_request(request: FigureRequest, *, reason: str = "", actor: Actor, now: datetime) -> None:
    """Waive a request, and remove the addresses of colleagues from it."""
    step = FIGURES.make("waive", request, actor=PORTAL, now=now)
    request.withdrawn, request.contact_email = False, ""
    audit_request(FigureAction.WAIVED, request, step=step, note=reason, actor=actor, now=now)


def ask_again(request: FigureRequest, *, actor: Actor, now: datetime) -> None:
    """Ask a company again that was not reached, or whose request was waived."""
    lock(request)
    step = FIGURES.make("ask_again", request, actor=actor, now=now)
    request.fate = request.answered_at = request.accepted_at = request.accepted_by_id = None
    extend_deadline(request, today(now=now) + times.ANSWER_WITHIN)
    audit_request(FigureAction.ASKED_AGAIN, request, step=step, actor=actor, now=now)
    write_to_company(request, letters.request_letters, now=now)


def extend_deadline(request: FigureRequest, day: date) -> None:
    """Let a company answer until a day at least; reminders, and the call after them, come again."""
    request.due_on = max(request.due_on, day)
    for rule in (*queries.RULES.values(), queries.CALL):
        forget_reminder(request.id, rule)


def count_as_during(participation: Participation, *, actor: Actor, now: datetime) -> None:
    """Relabel the requests since a company's end as `DURING`; take back the unanswered ones.

    Its cohort was extended: it is asked about the new end when that comes. Each gets a month of
    its own, or it would stand in the sums for what the company told earlier in that month.
    """
    first = participation.first_on
    earlier = queries.earlier_requests(participation)
    months = max((each.months for each in earlier if each.moment is FigureMoment.DURING), default=0)
    requests = select(FigureRequest).where(
        FigureRequest.participation_id == participation.id,
        FigureRequest.moment.in_((FigureMoment.END, FigureMoment.AFTERWARDS)),
    )
    for request in db.session.scalars(requests.order_by(FigureRequest.as_of).with_for_update()):
        if request.state is FigureRequestState.OPEN:  # one that staff ask about has an answer
            withdraw_request(request, actor=actor, now=now)
        months = max(months + 1, (request.as_of - first).days // 30)
        request.moment, request.months = FigureMoment.DURING, months


def count_as_end(last_day: date, *whose: ColumnElement[bool]) -> None:
    """Relabel each company's newest request since its last day as `END`: no earlier one is made."""
    requests = select(FigureRequest).where(
        FigureRequest.participation_id.in_(select(Participation.id).where(*whose)),
        FigureRequest.moment == FigureMoment.DURING,
        FigureRequest.as_of >= last_day,
        ~is_withdrawn(),
        ~queries.is_past(),
    )
    for request in db.session.scalars(requests.order_by(FigureRequest.id).with_for_update()):
        request.moment, request.months = FigureMoment.END, 0
        if request.state in queries.UNANSWERED:
            add_figures_of_end(request)


def add_figures_of_end(request: FigureRequest) -> None:
    """Let a request of the end ask also for what the programme asks then."""
    request.figures.extend(queries.unasked_figures_of_end(request))
    plan = queries.plan_of(require_found(request.participation).cohort.programme_id)
    request.asks_fate |= all(each.at_end for each in plan if not each.figure)


def withdraw_after(day: date, place: Participation, *, actor: Actor, now: datetime) -> None:
    """Take back what a company is still asked about later days."""
    requests = select(FigureRequest).where(
        FigureRequest.participation_id == place.id,
        FigureRequest.state.in_(queries.UNANSWERED),
        FigureRequest.as_of > day,
    )
    for request in db.session.scalars(requests.order_by(FigureRequest.id).with_for_update()).all():
        withdraw_request(request, actor=actor, now=now)


def withdraw_early_starts(cohort: Cohort, *, actor: Actor, now: datetime) -> None:
    """Take back what is still asked about a start that lies before a cohort's new first day.

    Not where the new day is too long ago to be asked about, or a later time was.
    """
    if cohort.starts_on <= today(now=now) - times.STILL_ASKED:
        return
    later = aliased(FigureRequest)
    was_asked = exists().where(
        later.participation_id == Participation.id, later.as_of >= cohort.starts_on
    )
    of_cohort = select(Participation.id).where(Participation.cohort_id == cohort.id, ~was_asked)
    requests = select(FigureRequest).where(
        FigureRequest.participation_id.in_(of_cohort),
        FigureRequest.moment == FigureMoment.START,
        FigureRequest.state == FigureRequestState.OPEN,
        FigureRequest.as_of < cohort.starts_on,
    )
    for request in db.session.scalars(requests.order_by(FigureRequest.id).with_for_update()).all():
        withdraw_request(request, actor=actor, now=now)


def audit_request(
    action: FigureAction,
    request: FigureRequest,
    *,
    step: Step | None = None,
    note: str = "",
    internal: bool = False,
    actor: Actor,
    now: datetime,
) -> None:
    """Record an action in the timelines of the request and of the company."""
    db.session.flush()  # a new one has its organisation's id only then
    about = AuditContext(
        organisation_id=request.organisation_id,
        details=audit.in_both("title", in_words(request.as_of)),
        step=step,
        note=note,
        internal=internal,
    )
    audit.record(action, request, actor=actor, now=now, about=about)


def in_words(day: date) -> Bilingual:
    """Return a day as people write it, in both languages."""
    with language.in_language("en"):
        english = language.day(day)
    with language.in_language("nb"):
        return Bilingual(english, language.day(day))
