"""Letters that ask companies for figures. Their button answers without signing in."""

from collections.abc import Iterable, Sequence
from typing import Any

from portal.core.wording import N_, Bilingual, Sentence
from portal.models import Cohort, FigureMoment, FigureRequest, FigureRequestState, Person
from portal.platform import language, mail
from portal.platform.mail import Letter
from portal.programmes.mails.cohorts import why_staff
from portal.programmes.queries.figure_requests import link_token, representative_token

ANSWER = Sentence(N_("Answer"))
ENTER = Sentence(N_("Enter what you learn"))
TAKES_PART = N_("You get this because %(company)s takes part in “%(programme)s”, or did.")
APPLIED = N_(
    "You get this because %(company)s agreed to it after applying to “%(programme)s”. Whoever may"
    " sign for it can take that back on the page of the application."
)
TAKE_OVER = N_("You get this because a colleague gave us your address.")
NO_SIGN_IN = N_("You need not sign in. If all is as last time, two taps are enough.")
NOTHING_BEFORE = N_("You need not sign in, and it takes two minutes.")
BY = N_("Please answer by %(due)s.")
LATE = N_("The last day was %(due)s, but you can still answer.")
QUESTION = (
    N_("Thank you for your figures. We have a question: %(question)s"),
    N_("Correct them, or send them again if they are right."),
)
NO_FIGURES = N_("%(company)s has not reported its figures for %(day)s.")
NO_REPLY = N_(
    "%(company)s has not answered our question about its figures of %(day)s: %(question)s"
)

Words = tuple[str, Sequence[str]]


def link_path(request: FigureRequest, *, to_colleague: bool = False) -> str:
    """Return the path at which a request is answered by whoever has it."""
    return f"/figures/{link_token(request, to_colleague=to_colleague)}"


def request_letters(request: FigureRequest, people: Iterable[Person]) -> Sequence[Letter]:
    """Ask a company for its figures."""
    subject = N_("%(company)s on %(day)s: a few figures")
    text = N_("How is %(company)s doing? Please send us a few figures as of %(day)s.")
    return letters_to(request, people, (subject, (text, effort_sentence(request), BY)))


def effort_sentence(request: FigureRequest) -> str:
    """Return how little it takes: there is no last time at a start, or for a new applicant."""
    may_be_first = request.moment is FigureMoment.START or request.application_id
    return NOTHING_BEFORE if may_be_first else NO_SIGN_IN


def what_to_do(request: FigureRequest, *, is_late: bool) -> Sequence[str]:
    """Say what is wanted and by when: figures, or an answer to the question about them."""
    is_question = request.state is FigureRequestState.RETURNED
    wanted = QUESTION if is_question else (effort_sentence(request),)
    return (*wanted, LATE if is_late else BY)


def reminder_letters(
    request: FigureRequest, people: Iterable[Person], *, is_late: bool = False
) -> Sequence[Letter]:
    """Remind a company of the figures that it has not told; it `is_late` after the last day."""
    subject = N_("We still miss the figures of %(company)s")
    text = N_("We asked for a few figures of %(company)s, as they were on %(day)s.")
    texts = (text, *what_to_do(request, is_late=is_late))
    return letters_to(request, people, (subject, texts))


def call_letter(request: FigureRequest, cohort: Cohort, person: Person) -> Letter:
    """Ask somebody on the team to call a company that answers no letter."""
    subject = N_("Call %(company)s about its figures")
    texts = (
        NO_REPLY if request.state is FigureRequestState.RETURNED else NO_FIGURES,
        N_("Call them, and enter what you learn. That a company is closed, sold or cannot be"
           " reached is an answer, too."),
    )  # fmt: skip
    content = letter_content(request, (subject, texts), why_staff(cohort, person))
    address = mail.link(f"/programmes/manage/figure-requests/{request.id}")
    return Letter(**mail.to(person), **content, button=(ENTER, address))


def question_letters(request: FigureRequest, people: Iterable[Person]) -> Sequence[Letter]:
    """Ask a company about the figures that it told."""
    subject = N_("A question about the figures of %(company)s")
    return letters_to(request, people, (subject, QUESTION))


def colleague_letter(
    request: FigureRequest, *, written_in: str = "", is_late: bool = False
) -> Letter:
    """Ask a colleague for the figures, at the last address that somebody of the company gave.

    Unless another language is named, it is in that of the page on which the address was given.
    """
    subject = N_("%(company)s on %(day)s: a few figures")
    texts = (
        N_("A colleague thinks that you know the figures of %(company)s as they were on %(day)s."),
        *what_to_do(request, is_late=is_late),
    )
    return Letter(
        address=request.contact_email.split()[-1],
        language=written_in or language.current(),
        **letter_content(request, (subject, texts), TAKE_OVER),
        button=(ANSWER, mail.link(link_path(request, to_colleague=True))),
    )


def letters_to(request: FigureRequest, people: Iterable[Person], words: Words) -> Sequence[Letter]:
    """Write to people of the company. Of several, each gets a link that ends when they leave."""
    why = TAKES_PART if request.participation else APPLIED
    content = letter_content(request, words, why)
    paths = {person: f"/figures/{representative_token(request, person)}" for person in people}
    if len(paths) == 1:
        paths = dict.fromkeys(paths, link_path(request))
    return [
        Letter(**mail.to(person), **content, button=(ANSWER, mail.link(path)))
        for person, path in paths.items()
    ]


def letter_content(request: FigureRequest, words: Words, why: str) -> dict[str, Any]:
    """Return the words of a letter with their gaps filled."""
    values = sentence_values(request)
    return {
        "subject": Sentence(words[0], values),
        "paragraphs": tuple(Sentence(text, values) for text in words[1]),
        "why": Sentence(why, values),
    }


def sentence_values(request: FigureRequest) -> dict[str, object]:
    """Return what stands in the gaps of these letters."""
    place, application = request.participation, request.application
    return {
        "cohort": place and Bilingual.of(place.cohort, "name"),
        "company": request.organisation.display_name,
        "day": request.as_of,
        "due": request.due_on,
        "question": request.question,
        "programme": Bilingual.of(place.cohort, "name")
        if place
        else application and Bilingual.of(application.call, "title"),
    }
