"""What is written to those who are asked in a consultation, and who answer for an action."""

from collections.abc import Collection, Iterator

from portal.core.wording import N_, Bilingual, Quotation, Sentence
from portal.models import (
    Consultation,
    ConsultationAnswer,
    ConsultationQuestionKind,
    ConsultationResponse,
    Person,
    Strategy,
    StrategyAction,
    StrategyAim,
)
from portal.platform import mail
from portal.platform.mail import Letter, Link

OPEN = Sentence(N_("Answer"))
READ = Sentence(N_("Follow your thoughts"))
WHY = N_("You get this because you speak for %(whom)s in “%(title)s”.")
WHY_IN_PERSON = N_("You get this because you have a seat in a body that is asked.")
INTO_ACTION = N_("It went into the action “%(title)s” of our strategy")
INTO_AIM = N_("It went into the aim “%(title)s” of our strategy")
#: So much of a thought is quoted.
MOST_QUOTED = 200


def invitation_letter(response: ConsultationResponse, reader: Person) -> Letter:
    """Ask for thoughts; only who can answer in words hears of an outcome."""
    kinds = {question.kind for question in response.consultation.questions}
    outcome = N_("Afterwards we tell you what became of each of your thoughts.")
    return letter(
        response,
        reader,
        subject=N_("What do you think? %(title)s"),
        paragraphs=(
            N_("We ask for your thoughts: “%(title)s”."),
            whose_voice(response),
            N_("You can answer until %(day)s. It takes a few minutes, and you can change your"
               " answer until then."),
            *((outcome,) if ConsultationQuestionKind.TEXT in kinds else ()),
        ),
    )  # fmt: skip


def reminder_letter(response: ConsultationResponse, reader: Person) -> Letter:
    """Remind of the last day, once; also of a draft that nobody has sent."""
    silent = N_("We have not heard from you yet: “%(title)s”.")
    draft = N_("There is a draft of your answer to “%(title)s”. It counts once you send it.")
    return letter(
        response,
        reader,
        subject=N_("Until %(day)s: %(title)s"),
        paragraphs=(
            draft if response.saved_at else silent,
            whose_voice(response),
            N_("You can answer until %(day)s. We remind you again only if that day moves."),
        ),
    )


def whose_voice(response: ConsultationResponse) -> str:
    """Say for whom somebody answers: who has several voices gets a letter about each."""
    if response.organisation:
        return N_("You answer for %(whom)s.")
    return N_("You answer for yourself.")


def letter(
    response: ConsultationResponse, reader: Person, *, subject: str, paragraphs: tuple[str, ...]
) -> Letter:
    """Put a letter about a consultation together."""
    values = placeholders(response)
    return Letter(
        **mail.to(reader),
        subject=Sentence(subject, values),
        paragraphs=tuple(Sentence(text, values) for text in paragraphs),
        button=(OPEN, address(response)),
        why=reason_for_letter(response),
    )


def placeholders(response: ConsultationResponse) -> dict[str, object]:
    """Return the placeholder values of a letter."""
    consultation, organisation = response.consultation, response.organisation
    return {
        "title": title_of(consultation),
        "day": consultation.closes_on,
        "whom": organisation.display_name if organisation else "",
    }


def title_of(row: Consultation | StrategyAim | StrategyAction) -> Bilingual:
    """Return a title for readers of both languages, though it may be written in one."""
    return Bilingual(row.title_en or row.title_nb, row.title_nb or row.title_en)


def reason_for_letter(response: ConsultationResponse) -> Sentence:
    """Say why somebody is written to."""
    return (
        Sentence(WHY, placeholders(response)) if response.organisation else Sentence(WHY_IN_PERSON)
    )


def address(response: ConsultationResponse) -> str:
    """Return the URL of a response's page; nobody can open a duplicate's, so the consultation's."""
    giver = response.organisation or response.person
    if giver and giver.merged_into_id:
        return mail.link(f"/consultations/{response.consultation_id}")
    return mail.link(f"/consultations/responses/{response.id}")


def thoughts_answered(
    response: ConsultationResponse, reader: Person, *, readable: Collection[Strategy]
) -> Letter:
    """Tell what became of each thought, why, and into which part of the strategy it went.

    Only the versions of the strategy that are `readable` to whom it goes are named.
    """
    values = placeholders(response)
    thoughts = [each for each in response.answers if each.text]
    return Letter(
        **mail.to(reader),
        subject=Sentence(N_("What became of your thoughts: %(title)s"), values),
        paragraphs=(
            Sentence(N_("Thank you for answering “%(title)s”."), values),
            *(part for each in thoughts for part in describe_outcome(each, readable)),
        ),
        button=(READ, address(response)),
        why=reason_for_letter(response),
    )


def describe_outcome(
    thought: ConsultationAnswer, readable: Collection[Strategy]
) -> Iterator[Sentence | Link]:
    """Quote a thought, and say what became of it."""
    text = " ".join(thought.text.split())
    quoted = text if len(text) <= MOST_QUOTED else f"{text[:MOST_QUOTED].rstrip()} …"
    yield Sentence(N_("You wrote: “%(text)s”"), {"text": quoted})
    reason = Quotation.of(thought, "reason")
    values = {"outcome": thought.outcome, "reason": reason}
    yield Sentence(N_("%(outcome)s. %(reason)s"), values)
    if thought.action and thought.action.aim.strategy in readable:
        went = Sentence(INTO_ACTION, {"title": title_of(thought.action)})
        yield went, mail.link(f"/strategy/actions/{thought.action.id}")
    elif thought.aim and thought.aim.strategy in readable:
        went = Sentence(INTO_AIM, {"title": title_of(thought.aim)})
        yield went, mail.link(f"/strategy/versions/{thought.aim.strategy_id}")


def correction_letter(response: ConsultationResponse, reader: Person) -> Letter:
    """Put right that a thought went into an adopted strategy: no body has adopted it."""
    values = placeholders(response)
    return Letter(
        **mail.to(reader),
        subject=Sentence(N_("A correction about your thoughts: %(title)s"), values),
        paragraphs=(
            Sentence(N_("You answered “%(title)s”, and we told you what became of it."), values),
            Sentence(N_("Some of your thoughts went into a draft of our strategy. By mistake, we"
                        " showed that draft as adopted. It is not, and it can still change.")),
            Sentence(N_("What we said about your thoughts stays as it was. We are sorry for the"
                        " confusion.")),
        ),
        button=(READ, address(response)),
        why=reason_for_letter(response),
    )  # fmt: skip


def thought_struck(response: ConsultationResponse, reader: Person) -> Letter:
    """Tell that what a thought went into was removed from the draft."""
    values = placeholders(response)
    return Letter(
        **mail.to(reader),
        subject=Sentence(N_("News about your thoughts: %(title)s"), values),
        paragraphs=(
            Sentence(N_("You answered “%(title)s”, and we told you what became of it."), values),
            Sentence(N_("Since then, a part of the draft strategy that a thought of yours went into"
                        " has been removed.")),
        ),
        button=(READ, address(response)),
        why=reason_for_letter(response),
    )  # fmt: skip


def taken_over(action: StrategyAction, former: Person) -> Letter:
    """Tell somebody that they answer for an action no longer."""
    return Letter(
        **mail.to(former),
        subject=Sentence(N_("You need not see to “%(title)s”"), {"title": title_of(action)}),
        paragraphs=(Sentence(N_("Somebody else answers for this action of our strategy now.")),),
        why=Sentence(N_("You get this because you answered for it.")),
    )


def handed_over(action: StrategyAction, owner: Person) -> Letter:
    """Tell somebody that they answer for an action from now on."""
    values = {"title": title_of(action)}
    return Letter(
        **mail.to(owner),
        subject=Sentence(N_("You answer for “%(title)s”"), values),
        paragraphs=(
            Sentence(N_("This is an action in our strategy. Report progress now and then: your"
                        " desk reminds you.")),
        ),
        button=(Sentence(N_("Open the page")), mail.link(f"/strategy/actions/{action.id}")),
        why=Sentence(N_("You get this because somebody chose you for it.")),
    )  # fmt: skip
