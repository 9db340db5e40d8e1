"""Letters about decisions, offers and the waiting list."""

from collections.abc import Iterable, Sequence
from datetime import date, datetime

from portal.core.wording import N_, Bilingual, InZone, Quotation, Sentence
from portal.models import (
    Application,
    ApplicationDecision,
    Offer,
    Outcome,
    Participation,
    Person,
    StageKind,
)
from portal.platform import mail
from portal.platform.mail import Letter
from portal.programmes.mails.applications import whom_to_ask, why_contact
from portal.programmes.mails.cohorts import NEW_END, NEW_START, WAS_TO_BEGIN, WAS_TO_END, why_staff
from portal.programmes.mails.interviews import with_talk_off
from portal.programmes.rules.applications import promised_on

BELONGING = N_("You get this because you belong to %(applicant)s, which applied.")
OPEN = Sentence(N_("Open the application"))
OPEN_OFFER = Sentence(N_("Open the offer"))
OPEN_PLACE = Sentence(N_("Open your place in the cohort"))

SUBJECTS = {
    Outcome.ADVANCE: N_("Your application goes on: “%(call)s”"),
    Outcome.OFFER: N_("You are offered a place: “%(call)s”"),
    Outcome.WAITLIST: N_("You are on the waiting list for “%(call)s”"),
    Outcome.UNSUCCESSFUL: N_("Our answer to your application to “%(call)s”"),
    Outcome.INELIGIBLE: N_("Your application to “%(call)s” does not meet its terms"),
}
ANSWERS = {
    Outcome.ADVANCE: (
        N_("The application of %(applicant)s to “%(call)s” has come to the next stage: %(stage)s."),
        N_("There is nothing that you need to do now."),
    ),
    Outcome.OFFER: (
        N_("We would like %(applicant)s to join “%(cohort)s”, which runs from %(starts)s."),
        N_("Somebody who may bind %(applicant)s reads the agreement and answers by %(answer_by)s."
           " After that, the place goes to the next."),
    ),
    Outcome.WAITLIST: (
        N_("%(applicant)s is on the waiting list for “%(cohort)s”."),
        N_("When a place becomes free, we offer it to the next. You hear from us when it is your"
           " turn; there is nothing that you need to do until then."),
    ),
    Outcome.UNSUCCESSFUL: (
        N_("Thank you for applying. We cannot give %(applicant)s a place in “%(cohort)s” this"
           " time."),
    ),
    Outcome.INELIGIBLE: (
        N_("%(applicant)s’s application %(reference)s does not meet the terms of this call, so it"
           " was not compared with the others."),
    ),
}  # fmt: skip
#: Takes the place of "nothing to do" where the next stage is a talk.
CHOOSE_TIME = N_(
    "We would like to talk with you. Choose a time on the page of your application, as soon as"
    " times stand there."
)
PROMISE = N_("You hear from us by %(promised)s.")
OVERDUE = N_("You hear from us as soon as we have decided.")
FEEDBACK = N_("What we want to tell you: %(feedback)s")


def decision_notice(
    application: Application,
    decision: ApplicationDecision,
    offer: Offer | None,
    *,
    people: Iterable[Person],
    talk: datetime | None = None,
    is_overdue: bool = False,
) -> Sequence[Letter]:
    """Tell the applicant what was decided, what staff want it to know, and which talk is off."""
    values = sentence_values(application, offer) | {
        "feedback": decision.quote_reason(decision.feedback)
    }
    paragraphs, stage = ANSWERS[decision.outcome], application.stage
    if decision.outcome is Outcome.ADVANCE and stage and stage.kind is StageKind.INTERVIEW:
        paragraphs = (paragraphs[0], CHOOSE_TIME)
    if decision.outcome is Outcome.ADVANCE:
        paragraphs += (OVERDUE if is_overdue else PROMISE,)
    paragraphs += (FEEDBACK,) if decision.feedback else ()
    words = SUBJECTS[decision.outcome], paragraphs
    written = [letter(application, person, words, values=values, offer=offer) for person in people]
    return with_talk_off(written, talk, application.call.zone)


def waiting_list_offer(offer: Offer, people: Iterable[Person]) -> Sequence[Letter]:
    """Tell somebody on the waiting list that it is their turn."""
    paragraphs = (
        N_("A place in “%(cohort)s” has become free, and it is %(applicant)s’s turn."),
        N_("Somebody who may bind %(applicant)s reads the agreement and answers by %(answer_by)s."
           " After that, the place goes to the next."),
    )  # fmt: skip
    return to_applicant(offer, people, (SUBJECTS[Outcome.OFFER], paragraphs))


def reminder(offer: Offer, people: Iterable[Person]) -> Sequence[Letter]:
    """Remind of an offer before it ends."""
    paragraphs = (
        N_("%(applicant)s has not yet signed for our offer of a place in “%(cohort)s”."),
        N_("The offer ends on %(answer_by)s. If you cannot take the place, please decline it, so"
           " that we can offer it to somebody else."),
    )  # fmt: skip
    subject = N_("Answer by %(answer_by)s: your place in “%(cohort)s”")
    return to_applicant(offer, people, (subject, paragraphs))


def expiry_notice(offer: Offer, people: Iterable[Person]) -> Sequence[Letter]:
    """Tell the applicant that the offer has ended without an answer."""
    paragraphs = (
        N_("Our offer of a place in “%(cohort)s” ended on %(answer_by)s, and %(applicant)s had not"
           " signed. The place goes to the next on the waiting list."),
        N_("If this was not what you wanted, ask %(contact)s soon."),
    )  # fmt: skip
    subject = N_("The offer of a place has ended: “%(call)s”")
    return after_offer(offer, people, (subject, paragraphs))


def taken_back(offer: Offer, people: Iterable[Person]) -> Sequence[Letter]:
    """Tell the applicant that the offer was a mistake, and why."""
    paragraphs = (
        N_("We have to take back our offer of a place in “%(cohort)s”. Your application is being"
           " assessed once more, and you hear from us again."),
        N_("Why: %(note)s"),
        N_("We are sorry. Ask %(contact)s whatever you want to know."),
    )  # fmt: skip
    subject = N_("We have to take back our offer: “%(call)s”")
    return after_offer(offer, people, (subject, paragraphs))


def assessed_again(
    application: Application, why: Quotation | str, people: Iterable[Person]
) -> Sequence[Letter]:
    """Tell the applicant that an application is assessed once more, and why."""
    paragraphs = (
        N_("The application of %(applicant)s to “%(call)s” is being assessed once more, and you"
           " hear from us when it is decided."),
        N_("Why: %(why)s"),
    )  # fmt: skip
    words = (N_("Your application is assessed once more: “%(call)s”"), paragraphs)
    return letters_with_reason(application, people, words, why=why)


def waits_again(
    application: Application, why: Quotation | str, people: Iterable[Person]
) -> Sequence[Letter]:
    """Tell the applicant that it was taken in from the waiting list by mistake, and why."""
    paragraphs = (
        N_("We took %(applicant)s into “%(cohort)s” by mistake, and have to take that back. You are"
           " on the waiting list again, in the place that you had."),
        N_("Why: %(why)s"),
        N_("We are sorry. Ask %(contact)s whatever you want to know."),
    )  # fmt: skip
    words = (N_("You are on the waiting list for “%(cohort)s” again"), paragraphs)
    return letters_with_reason(application, people, words, why=why)


def letters_with_reason(
    application: Application,
    people: Iterable[Person],
    words: tuple[str, Iterable[str]],
    *,
    why: Quotation | str,
) -> Sequence[Letter]:
    """Write to the people of an applicant, with the reason that staff gave."""
    values = sentence_values(application, None) | whom_to_ask(application.call) | {"why": why}
    return [letter(application, person, words, values=values) for person in people]


def acceptance_receipt(
    offer: Offer, participation: Participation, people: Iterable[Person]
) -> Sequence[Letter]:
    """Confirm that the place is taken, what was signed and what comes next."""
    paragraphs = (
        N_("%(applicant)s has a place in “%(cohort)s”, which runs from %(starts)s."),
        N_("%(name)s accepted version %(number)s of the agreement on %(answered)s. You can read it"
           " whenever you like."),
        N_("Name the person who is responsible for it on your side, so that we know whom to"
           " write to."),
    )  # fmt: skip
    values = sentence_values(offer.application, offer)
    subject = N_("Welcome to “%(cohort)s”")
    button = (OPEN_PLACE, mail.link(f"/programmes/participations/{participation.id}"))
    return [
        letter(offer.application, person, (subject, paragraphs), values=values, button=button)
        for person in people
    ]


def release_notice(application: Application, people: Iterable[Person]) -> Sequence[Letter]:
    """Tell somebody on the waiting list that no place became free."""
    paragraphs = (
        N_("%(applicant)s is not on the waiting list for “%(cohort)s” any more: we could not give"
           " you a place this time."),
        N_("What we want to tell you: %(reason)s"),
    )  # fmt: skip
    subject = N_("The waiting list for “%(call)s” has ended for you")
    values = sentence_values(application, None)
    return [letter(application, person, (subject, paragraphs), values=values) for person in people]


def acceptance_notice(offer: Offer, participation: Participation, person: Person) -> Letter:
    """Tell whoever runs the cohort that a company has joined."""
    values = sentence_values(offer.application, offer)
    return Letter(
        **mail.to(person),
        subject=Sentence(N_("%(applicant)s joins “%(cohort)s”"), values),
        paragraphs=(
            Sentence(N_("%(name)s accepted the offer for %(applicant)s on %(answered)s."), values),
        ),
        button=(
            Sentence(N_("Open the company’s page")),
            mail.link(f"/programmes/participations/{participation.id}"),
        ),
        why=Sentence(why_staff(offer.cohort, person), values),
    )


def decline_notice(offer: Offer, people: Iterable[Person]) -> Sequence[Letter]:
    """Tell whoever answers for a call that a place was turned down."""
    note = (N_("What they say about it: %(note)s"),) if offer.answer_note else ()
    paragraphs = (
        N_("%(applicant)s declined the place in “%(cohort)s”. It is free for the next."),
        *note,
    )
    words = (N_("%(applicant)s declined a place in “%(cohort)s”"), paragraphs)
    return to_team(offer, people, words)


def not_answered(offer: Offer, people: Iterable[Person]) -> Sequence[Letter]:
    """Tell whoever answers for a call that an offer has ended without an answer."""
    paragraphs = (
        N_("%(applicant)s did not sign in time. The place in “%(cohort)s” is free for"
           " the next."),
    )  # fmt: skip
    words = (N_("%(applicant)s has not signed: a place is free"), paragraphs)
    return to_team(offer, people, words)


def to_team(
    offer: Offer, people: Iterable[Person], words: tuple[str, Iterable[str]]
) -> Sequence[Letter]:
    """Write to whoever answers for a call, with the way to the cohort whose place is free."""
    values = sentence_values(offer.application, offer)
    button = (
        Sentence(N_("Open the waiting list")),
        mail.link(f"/programmes/cohorts/{offer.cohort_id}"),
    )
    return [
        Letter(
            **mail.to(person),
            subject=Sentence(words[0], values),
            paragraphs=tuple(Sentence(text, values) for text in words[1]),
            button=button,
            why=why_contact(offer.application.call, person),
        )
        for person in people
    ]


def to_applicant(
    offer: Offer, people: Iterable[Person], words: tuple[str, Iterable[str]]
) -> Sequence[Letter]:
    """Write to those who hear about an application, about its offer."""
    application = offer.application
    values = sentence_values(application, offer)
    return [letter(application, person, words, values=values, offer=offer) for person in people]


def after_offer(
    offer: Offer, people: Iterable[Person], words: tuple[str, Iterable[str]]
) -> Sequence[Letter]:
    """Write to them about an offer that has ended, with whom to ask."""
    application = offer.application
    values = sentence_values(application, offer) | whom_to_ask(application.call)
    return [letter(application, person, words, values=values) for person in people]


def start_moved(offer: Offer, people: Iterable[Person], *, before: date) -> Sequence[Letter]:
    """Tell an applicant who is offered a place that the cohort begins on another day."""
    application = offer.application
    values = sentence_values(application, offer) | {"before": before, "ends": offer.cohort.ends_on}
    words = (NEW_START, (WAS_TO_BEGIN, N_("Our offer stands until %(answer_by)s.")))
    return [letter(application, person, words, values=values, offer=offer) for person in people]


def end_moved(offer: Offer, people: Iterable[Person], *, before: date) -> Sequence[Letter]:
    """Tell an applicant who is offered a place that the cohort ends on another day."""
    application = offer.application
    values = sentence_values(application, offer) | {"before": before, "ends": offer.cohort.ends_on}
    words = (NEW_END, (WAS_TO_END, N_("Our offer stands until %(answer_by)s.")))
    return [letter(application, person, words, values=values, offer=offer) for person in people]


def letter(
    application: Application,
    person: Person,
    words: tuple[str, Iterable[str]],
    *,
    values: dict[str, object],
    offer: Offer | None = None,
    button: tuple[Sentence, str] | None = None,
) -> Letter:
    """Put a letter together: subject, paragraphs, and the way to the page that it speaks of."""
    at = f"/programmes/applications/{application.id}"
    way = (OPEN_OFFER, mail.link(f"{at}/offer")) if offer else (OPEN, mail.link(at))
    return Letter(
        **mail.to(person),
        subject=Sentence(words[0], values),
        paragraphs=tuple(Sentence(text, values) for text in words[1]),
        button=button or way,
        why=Sentence(BELONGING, values),
    )


def sentence_values(application: Application, offer: Offer | None) -> dict[str, object]:
    """Return the placeholder values of these letters."""
    call, stage = application.call, application.stage
    values: dict[str, object] = {
        "applicant": application.applicant_name,
        "call": Bilingual.of(call, "title"),
        "cohort": Bilingual.of(call.cohort, "name"),
        "starts": call.cohort.starts_on,
        "reference": application.reference or "",
        "stage": Bilingual.of(stage, "name") if stage else "",
        "promised": promised_on(application),
        "reason": application.quote_reason(application.closed_reason),
        "about": str(application.id),
    }
    return values | (about_offer(offer, zone=call.zone) if offer else {})


def about_offer(offer: Offer, *, zone: str) -> dict[str, object]:
    """Return what letters tell of an offer."""
    return {
        "answer_by": InZone(offer.expires_at, zone),
        "answered": InZone(offer.answered_at, zone) if offer.answered_at else "",
        "name": offer.accepted_name or "",
        "number": offer.agreement.number,
        "note": offer.quote_reason(offer.answer_note),
    }
