"""What the terms of a call say: when it can be answered, published and closed as decided."""

from collections.abc import Collection
from datetime import date, datetime
from zoneinfo import ZoneInfo

from portal.core.wording import N_, InZone, Sentence
from portal.models import (
    Application,
    ApplicationState,
    Call,
    CallPhase,
    CallStage,
    CallState,
    Criterion,
    FormVersion,
)
from portal.platform.versions import short_hash
from portal.programmes.rules import questions


def phase(call: Call, *, now: datetime) -> CallPhase:
    """Read where a call stands: its deadline is exclusive, to the second."""
    by_state = {
        CallState.DRAFT: CallPhase.DRAFT,
        CallState.DECIDED: CallPhase.DECIDED,
        CallState.ARCHIVED: CallPhase.ARCHIVED,
        CallState.CANCELLED: CallPhase.CANCELLED,
    }
    if call.state in by_state:
        return by_state[call.state]
    if now < call.opens_at:
        return CallPhase.UPCOMING
    return CallPhase.OPEN if now < call.closes_at else CallPhase.ASSESSING


def not_open(call: Call, *, now: datetime, closes_at: datetime | None = None) -> Sentence | None:
    """Say why a call cannot be answered now, if so.

    `closes_at` is the deadline of whoever asks, where it is another than the call's.
    """
    current_phase, closes_at = phase(call, now=now), closes_at or call.closes_at
    if current_phase is CallPhase.OPEN or (
        current_phase is CallPhase.ASSESSING and now < closes_at
    ):
        return None
    if current_phase is CallPhase.UPCOMING:
        return Sentence(
            N_("This call opens on %(when)s."), {"when": InZone(call.opens_at, call.zone)}
        )
    if current_phase is CallPhase.ASSESSING:
        closed = N_("This call closed on %(when)s. What is sent after that is not taken.")
        return Sentence(closed, {"when": InZone(closes_at, call.zone)})
    return Sentence(
        N_("This call cannot be answered. It is “%(phase)s”."), {"phase": current_phase}
    )


def too_late(application: Application, *, now: datetime) -> Sentence | None:
    """Say that the deadline has passed, if it has."""
    return not_open(application.call, now=now, closes_at=application.closes_at)


def not_over(application: Application, *, now: datetime) -> Sentence | None:
    """Refuse to let a draft lapse while its call is open."""
    if application.closes_at > now and application.call.state is CallState.PUBLISHED:
        return Sentence(N_("This call is still open."))
    return None


def not_ready(call: Call, *, now: datetime) -> Sentence | None:
    """Say what a call lacks before it can be published, if anything."""
    if call.closes_at <= now:
        return Sentence(N_("The closing time has passed. Choose a later one."))
    if not ((call.title_en and call.text_en) or (call.title_nb and call.text_nb)):
        return Sentence(N_("Write the title and the text first, in one language at least."))
    if early := promised_too_early(call.decision_on, call.closes_at, call.zone):
        return early
    if call.previewed_at is None:
        return Sentence(N_("Look at the preview first, as an applicant will see it."))
    return None


def not_closed(call: Call, *, now: datetime) -> Sentence | None:
    """Say that a call cannot be closed as decided while it can still be answered, if so."""
    if now < call.closes_at:
        when = {"when": InZone(call.closes_at, call.zone)}
        return Sentence(N_("This call is open until %(when)s. It cannot be decided before."), when)
    return None


def terms_published(call: Call) -> Sentence | None:
    """Say that the terms of a call stay as they are, once it is no draft."""
    if call.state is CallState.DRAFT:
        return None
    return Sentence(N_("Applicants have read these terms. They stay as they were published."))


def not_editable(call: Call) -> Sentence | None:
    """Say that a call is over and is not edited any more, if so."""
    if call.state in {CallState.DRAFT, CallState.PUBLISHED}:
        return None
    return Sentence(
        N_("This call is “%(state)s” and is not edited any more."), {"state": call.state}
    )


def opening_moved(call: Call, opens_at: datetime, *, now: datetime) -> Sentence | None:
    """Refuse to change the opening time of a call that has opened."""
    if opens_at != call.opens_at and call.state is CallState.PUBLISHED and now >= call.opens_at:
        return Sentence(N_("This call has opened. Its opening time cannot be changed any more."))
    return None


def deadline_moved(call: Call, closes_at: datetime, *, now: datetime) -> Sentence | None:
    """Say why an announced deadline cannot be moved like this, if so: it only ever moves later."""
    if closes_at == call.closes_at or call.state is not CallState.PUBLISHED:
        return None
    if now >= call.closes_at:
        return Sentence(N_("This call has closed. Its closing time cannot be changed any more."))
    if closes_at < call.closes_at:
        announced = N_("People plan by the announced time, %(when)s. It can only be moved later.")
        return Sentence(announced, {"when": InZone(call.closes_at, call.zone)})
    return None


def closes_first(opens_at: datetime, closes_at: datetime) -> Sentence | None:
    """Say that a call would close before it opens, if so."""
    if closes_at <= opens_at:
        return Sentence(N_("The closing time must come after the opening time."))
    return None


def promised_too_early(decision_on: date, closes_at: datetime, zone: str) -> Sentence | None:
    """Say that a decision is promised before anybody can have read the last application, if so."""
    if decision_on <= closes_at.astimezone(ZoneInfo(zone)).date():
        return Sentence(N_("The promised day of decision must come after the closing time."))
    return None


def already_promised(states: Collection[ApplicationState]) -> Sentence | None:
    """Refuse to cancel a call with offered, accepted or waitlisted applications."""
    if ApplicationState.ACCEPTED in states:  # staff have nothing left to settle
        return Sentence(
            N_("Somebody has got a place through this call, so it cannot be cancelled. Close it as"
               " decided after its deadline, once every applicant has an answer.")
        )  # fmt: skip
    promised = {ApplicationState.OFFERED, ApplicationState.WAITLISTED}
    if promised & set(states):
        return Sentence(
            N_("Somebody was offered a place or is on the waiting list. Settle that first, or close"
               " the call as decided.")
        )  # fmt: skip
    return None


def still_undecided(states: Collection[ApplicationState]) -> Sentence | None:
    """Say that applications wait for a decision, if any do; waiting lists may stay open."""
    waiting = {ApplicationState.SUBMITTED, ApplicationState.IN_REVIEW, ApplicationState.OFFERED}
    if waiting & set(states):
        return Sentence(N_("Some applications still wait for a decision or an answer."))
    return None


def checklist_open(*, complete: bool) -> Sentence | None:
    """Say that the checklist is not filled in, if it is not."""
    return None if complete else Sentence(N_("Answer every point of the checklist first."))


def overtakes_stage(stage: CallStage, call: Call, closes_at: datetime) -> bool:
    """Tell whether a new deadline passes the day of a stage's answer, or of its reviews."""
    if stage.reviews_due_at and call.closes_at < stage.reviews_due_at <= closes_at:
        return True
    if stage.answer_on is None or promised_too_early(stage.answer_on, call.closes_at, call.zone):
        return False
    return promised_too_early(stage.answer_on, closes_at, call.zone) is not None


def fingerprint(call: Call, criteria: Collection[Criterion], form: FormVersion | None) -> str:
    """Return a short hash of a call with its terms and questions, to detect later changes."""
    wording = (
        call.title_en,
        call.title_nb,
        call.summary_en,
        call.summary_nb,
        call.text_en,
        call.text_nb,
    )
    dates = call.opens_at.timestamp(), call.closes_at.timestamp(), call.decision_on
    terms = [(each.id, each.version) for each in criteria]
    return short_hash(wording, dates, terms, questions.fingerprint(form))
