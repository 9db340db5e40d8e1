"""Letters about requests for help, to companies and to those who answer."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from portal.core.wording import N_, Bilingual, Sentence
from portal.models import HelpRequest, HelpUnit, InitiativeContract, InitiativePerson, Person
from portal.platform import mail
from portal.platform.invitees import lead_to
from portal.platform.mail import Letter


@dataclass(frozen=True, kw_only=True)
class LetterWords:
    """What a letter says: its subject, its sentences, and what its button is called."""

    subject: str
    paragraphs: tuple[str, ...]
    button: str = N_("See it")


#: Follows where one side wrote something to the other.
THEY_WRITE = N_("They write: %(text)s")
ON_THE_PAGE = N_("A reply to this e-mail goes to the cluster. The button leads to the request.")
ANSWER_BY = N_("Answer %(company)s by %(day)s: yes, no with a reason, or a question.")
ENDS_ON = N_("The contract with %(partner)s ends on %(day)s")
ENDED_ON = N_("The contract with %(partner)s ended on %(day)s")
WHY_ASKED = N_("You get this because %(company)s asked for help.")
WHY_TEAM = N_("You get this because you answer such requests.")

AGREED = LetterWords(
    subject=N_("Yes to “%(what)s”"),
    paragraphs=(N_("%(company)s gets what you asked for: “%(what)s”, %(agreed)s in all."),),
)
AGREED_IN_PART = LetterWords(
    subject=N_("Yes to a part of “%(what)s”"),
    paragraphs=(
        N_("%(company)s gets %(agreed)s of the %(quantity)s that you asked for: “%(what)s”."),
    ),
)
OFFERED = LetterWords(
    subject=N_("Yes to “%(what)s”, if you take it"),
    paragraphs=(
        N_("%(company)s can have “%(what)s”: %(agreed)s in all. It asked for %(quantity)s."),
        N_("It costs something or counts as aid, so somebody who may sign for %(company)s must"
           " accept it first."),
    ),
    button=N_("Look at the offer"),
)  # fmt: skip
QUESTIONED = LetterWords(
    subject=N_("A question about “%(what)s”"),
    paragraphs=(N_("Before there is an answer, they would like to know something."),),
    button=N_("Write back"),
)
DECLINED = LetterWords(
    subject=N_("No to “%(what)s”"),
    paragraphs=(N_("%(company)s does not get “%(what)s” this time."),),
)
CALLED_OFF = LetterWords(
    subject=N_("“%(what)s” comes to nothing"),
    paragraphs=(N_("“%(what)s” for %(company)s comes to nothing."),),
)
DELIVERED = LetterWords(
    subject=N_("How was “%(what)s”?"),
    paragraphs=(N_("%(company)s got “%(what)s”. One tap tells us how it was."),),
    button=N_("Say how it was"),
)
CORRECTED = LetterWords(
    subject=N_("A correction about “%(what)s”"),
    paragraphs=(
        N_("We noted a wrong number. %(company)s got “%(what)s”, %(delivered)s in all, and the"
           " price follows that."),
    ),
)  # fmt: skip
NOT_DELIVERED = LetterWords(
    subject=N_("A correction about “%(what)s”"),
    paragraphs=(N_("We noted by mistake that %(company)s got “%(what)s”. It is still to come."),),
)
WITHDRAWN_BY_COLLEAGUE = LetterWords(
    subject=N_("“%(what)s” comes to nothing"),
    paragraphs=(N_("A colleague at %(company)s has withdrawn the request for “%(what)s”."),),
)
ASKED = LetterWords(
    subject=N_("%(company)s asks for “%(what)s”"),
    paragraphs=(ANSWER_BY,),
    button=N_("Answer"),
)
LATE = LetterWords(
    subject=N_("The answer about “%(what)s” is late"),
    paragraphs=(
        N_("%(company)s was promised an answer by %(day)s, and there is none yet. We are sorry."),
        N_("Those who owe it have a letter from us today."),
    ),
)
OWED = LetterWords(
    subject=N_("%(company)s still waits for an answer about “%(what)s”"),
    paragraphs=(
        N_("It was promised one by %(day)s. Say yes, no with a reason, or ask a question."),
    ),
    button=N_("Answer"),
)
REPLIED = LetterWords(
    subject=N_("%(company)s has written back about “%(what)s”"),
    paragraphs=(ANSWER_BY,),
    button=N_("Answer"),
)
TAKEN = LetterWords(
    subject=N_("%(company)s takes “%(what)s”"),
    paragraphs=(N_("You can begin. Note afterwards how much they got."),),
)
WITHDRAWN = LetterWords(
    subject=N_("%(company)s needs “%(what)s” no more"),
    paragraphs=(N_("There is nothing left to do."),),
)


def words_of_yes(request: HelpRequest) -> LetterWords:
    """Return the words for a request that is agreed, whole or in part."""
    return AGREED if (request.agreed or 0) >= request.quantity else AGREED_IN_PART


def request_letters(request: HelpRequest, people: Iterable[Person]) -> Sequence[Letter]:
    """Tell those who answer what a company asks for."""
    return to_team(request, ASKED, people, text=request.wish)


def to_team(
    request: HelpRequest, words: LetterWords, people: Iterable[Person], *, text: str = ""
) -> Sequence[Letter]:
    """Write to those who answer."""
    return [letter(request, words, person, text=text, why=WHY_TEAM) for person in people]


def to_company(
    request: HelpRequest, words: LetterWords, people: Iterable[Person], *, text: str = ""
) -> Sequence[Letter]:
    """Write to people of the company."""
    return [letter(request, words, person, text=text, why=WHY_ASKED) for person in people]


def how_much(request: HelpRequest, number: int | None) -> Sentence | int | None:
    """Return so many in words: time in hours, and places and pieces by their number."""
    if request.item.unit is not HelpUnit.HOURS:
        return number
    return Sentence(N_("one hour") if number == 1 else N_("%(number)s hours"), {"number": number})


def letter(
    request: HelpRequest, words: LetterWords, person: Person, *, text: str, why: str
) -> Letter:
    """Put a letter about a request together."""
    values: dict[str, object] = {
        "what": Bilingual.of(request.item, "name"), "company": request.organisation.display_name,
        "agreed": how_much(request, request.agreed), "quantity": request.quantity,
        "delivered": how_much(request, request.delivered), "day": request.due_on, "text": text,
    }  # fmt: skip
    paragraphs = (*words.paragraphs, *((THEY_WRITE, ON_THE_PAGE) if text else ()))
    return Letter(
        **mail.to(person),
        subject=Sentence(words.subject, values),
        paragraphs=tuple(Sentence(each, values) for each in paragraphs),
        button=(Sentence(words.button), mail.link(f"/initiatives/requests/{request.id}")),
        why=Sentence(why, values),
    )


def contract_ends(contract: InitiativeContract, person: Person, *, ended: bool = False) -> Letter:
    """Tell somebody who looks after an initiative that a contract ends, or has ended."""
    partner = contract.partner
    values = {
        "title": contract.title, "partner": partner.display_name, "day": contract.ends_on,
        "initiative": Bilingual.of(partner.initiative, "name"),
    }  # fmt: skip
    subject = ENDED_ON if ended else ENDS_ON
    return Letter(
        **mail.to(person),
        subject=Sentence(subject, values),
        paragraphs=(
            Sentence(N_("It is “%(title)s”, for “%(initiative)s”."), values),
            Sentence(N_("Write down the new last day, or that it may end.")),
        ),
        button=(Sentence(N_("See it")), mail.link(f"/initiatives/contracts/{contract.id}")),
        why=Sentence(N_("You get this because you look after “%(initiative)s”."), values),
    )


def welcome_letter(row: InitiativePerson) -> Letter:
    """Tell somebody that they work in an initiative; who was never here gets a way in."""
    page = f"/initiatives/{row.initiative.slug}"
    values = {"initiative": Bilingual.of(row.initiative, "name")}
    return Letter(
        **mail.to(row.person),
        subject=Sentence(N_("You are in “%(initiative)s”"), values),
        paragraphs=(
            Sentence(N_("Companies’ requests to this initiative appear on your desk."), values),
        ),
        **lead_to(row.person, page, Sentence(N_("See it")), now=row.created_at),
        why=Sentence(N_("You get this because somebody added you to it."), values),
    )


def farewell_letter(row: InitiativePerson) -> Letter:
    """Tell somebody that they do not work in an initiative any more."""
    values = {"initiative": Bilingual.of(row.initiative, "name")}
    return Letter(
        **mail.to(row.person),
        subject=Sentence(N_("You are not in “%(initiative)s” any more"), values),
        paragraphs=(Sentence(N_("There is nothing left for you to do there. Thank you.")),),
        why=Sentence(N_("You get this because you were in it.")),
    )
