"""The status texts and reminders of an application."""

from collections.abc import Sequence
from datetime import date, datetime, timedelta

from portal.core.wording import N_, Bilingual, InZone, Sentence
from portal.models import Application, ApplicationState as S, Offer, Outcome
from portal.platform import language

#: A draft lapses this long after the deadline, so that requests that came in time can finish.
GRACE_PERIOD = timedelta(minutes=2)
#: How long before the deadline people are reminded of a draft, the first rule being the nearest.
REMINDERS = (("deadline-day", timedelta(days=1)), ("deadline-week", timedelta(days=7)))

#: A correction that is not sent is reminded of on its last day, when nobody wrote for an hour;
#: in its last hour at once.
CORRECTION, LAST_DAY, PAUSE = "correction", timedelta(days=1), timedelta(hours=1)

#: The states in which an application ended without a place, and another may follow.
WITHOUT_PLACE = (S.UNSUCCESSFUL, S.INELIGIBLE, S.OFFER_LAPSED, S.LAPSED)

NEXT: dict[S, str] = {
    S.SUBMITTED: N_("We have your application. You hear from us by %(promised)s."),
    S.IN_REVIEW: N_("The programme team reads your application. You hear from us by %(promised)s."),
    S.WAITLISTED: N_(
        "You are on the waiting list. When a place becomes free, we offer it to the next, and write"
        " to you as soon as it is your turn."
    ),
    S.ACCEPTED: N_("You have a place. The cohort runs from %(starts)s."),
    S.UNSUCCESSFUL: N_("You were not given a place this time. Below is what we want to tell you."),
    S.INELIGIBLE: N_("The application does not meet the terms of this call. Below is why."),
    S.DECLINED: N_("You declined the place that you were offered. There is nothing more to do."),
    S.OFFER_LAPSED: N_("The offer was not signed in time, and has expired."),
    S.WITHDRAWN: N_("This application is withdrawn. There is nothing more to do."),
    S.PLACED_OTHERWISE: N_(
        "You got a place in this cohort through another application. There is nothing more to do."
    ),
    S.LAPSED: N_("This application was not sent. Your answers are still here."),
}  # fmt: skip
IN_STAGE = N_("Your application is in this stage: %(stage)s. You hear from us by %(promised)s.")
OFFERED = N_("You are offered a place. Answer by %(answer_by)s, or the place goes to the next.")
OFFERED_SOMETIME = N_("You are offered a place. Open the offer to answer it.")
DRAFTED = N_("Nothing is sent yet. Send the application before %(closes)s.")
CLOSED = N_("This call closed on %(closes)s. A draft cannot be sent any more.")
CLEARED = N_(
    "This application is over. What was written in it and about it was deleted on %(day)s."
)
OVERDUE = N_("You were promised an answer by %(promised)s, and it is late. We are sorry. Ask"
             " %(contact)s how it stands.")  # fmt: skip
ONCE_MORE = N_("Your application is being assessed once more, and you hear from us again.")
LEFT = N_("You got a place, and your time in the cohort is over.")
#: Whom to ask once the contact of a call has left the team.
US = Sentence(N_("us"))


def describe_next_step(
    application: Application, offer: Offer | None, *, now: datetime, has_contact: bool = True
) -> Sentence:
    """Say in plain words what happens next, and when."""
    call, state = application.call, application.state
    if state is S.DRAFT:
        return deadline_notice(application, now=now)
    if application.cleared_at is not None:
        return Sentence(CLEARED, {"day": language.day_of(application.cleared_at, language.zone())})
    if state is S.OFFERED:
        if offer is None:
            return Sentence(OFFERED_SOMETIME)
        return Sentence(OFFERED, {"answer_by": InZone(offer.expires_at, call.zone)})
    if state is S.ACCEPTED and has_left(application):
        return Sentence(LEFT)
    return describe_assessment(application, now=now, has_contact=has_contact)


def describe_assessment(application: Application, *, now: datetime, has_contact: bool) -> Sentence:
    """Say by when an application that was sent is answered, or what came of it."""
    call, state, promised = application.call, application.state, promised_on(application)
    if state in {S.SUBMITTED, S.IN_REVIEW} and language.day_of(now, language.zone()) > promised:
        if was_answered(application):
            return Sentence(ONCE_MORE)
        contact = call.contact.name if has_contact else US
        return Sentence(OVERDUE, {"promised": promised, "contact": contact})
    gaps = {"promised": promised, "starts": call.cohort.starts_on}
    if state is S.IN_REVIEW and (stage := application.stage):
        return Sentence(IN_STAGE, {"stage": Bilingual.of(stage, "name"), "promised": promised})
    return Sentence(NEXT[state], gaps)


def was_answered(application: Application) -> bool:
    """Tell whether an application got its answer, also if it is assessed once more."""
    decision = application.published_decision
    return decision is not None and decision.outcome is not Outcome.ADVANCE


def is_promise_kept(application: Application, promised: date, *, now: datetime) -> bool:
    """Tell whether a promised day is over and was met, though the answer is looked at again."""
    return language.day_of(now, language.zone()) > promised and was_answered(application)


def open_promise(application: Application, *, now: datetime) -> date | None:
    """Return the promised day, unless that promise was kept."""
    promised = promised_on(application)
    return None if is_promise_kept(application, promised, now=now) else promised


def has_left(application: Application) -> bool:
    """Tell whether the company has left the place that an application led to."""
    return application.participation is not None and application.participation.left_on is not None


def promised_on(application: Application) -> date:
    """Return the day by which an applicant hears: of its stage, where that has one."""
    stage = application.stage
    return (stage and stage.answer_on) or application.call.decision_on


def deadline_notice(application: Application, *, now: datetime) -> Sentence:
    """Say until when a draft can be sent, or that it cannot."""
    closes = {"closes": InZone(application.closes_at, application.call.zone)}
    if now >= application.closes_at:
        return Sentence(CLOSED, closes)
    return Sentence(DRAFTED, closes)


def reminder_of(
    closes_at: datetime,
    reminders: Sequence[tuple[str, timedelta]] = REMINDERS,
    *,
    now: datetime,
) -> str | None:
    """Name the reminder whose time it is, if any: the nearest to the deadline alone."""
    left = closes_at - now
    if left <= timedelta(0):
        return None
    return next((name for name, before in reminders if left <= before), None)


def reminders_to_come(closes_at: datetime, *, now: datetime) -> Sequence[str]:
    """Name the reminders whose time has not come yet."""
    return [name for name, before in REMINDERS if now < closes_at - before]


def is_worth_reminding(name: str, closes_at: datetime, begun_at: datetime) -> bool:
    """Tell whether a draft was begun before the reminder was due."""
    return begun_at < closes_at - dict(REMINDERS)[name]
