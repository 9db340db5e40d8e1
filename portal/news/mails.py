"""What the news room writes to people who proposed something, and to editors who look at it."""

from dataclasses import replace
from datetime import datetime

from portal.core.wording import N_, InZone, Sentence
from portal.models import Article, Person
from portal.news.queries.articles import proposer_id, proposers
from portal.platform import mail
from portal.platform.mail import Letter

OPEN = Sentence(N_("Open the proposal"))
WHY = N_("You get this because you proposed news for %(organisation)s.")
WHY_REPRESENTATIVE = N_("You get this because you represent %(applicant)s.")
WHY_EDITOR = N_("You get this because you are one of the editors.")
REVIEW = Sentence(N_("Read the proposal"))


def proposal_letter(article: Article, title: str, *, editor: Person, organisation: str) -> Letter:
    """Tell an editor that a member proposes news: once, when it arrives."""
    values = {"title": title, "organisation": organisation}
    return Letter(
        **mail.to(editor),
        subject=Sentence(N_("%(organisation)s proposes news: “%(title)s”"), values),
        paragraphs=(
            Sentence(N_("%(organisation)s proposes a story: “%(title)s”."), values),
            Sentence(N_("Take it up, or say why not. Whoever proposed it hears from us then.")),
        ),
        button=(REVIEW, mail.link(f"/news/manage/{article.id}")),
        why=Sentence(WHY_EDITOR),
    )


def receipt_letter(article: Article, title: str) -> Letter:
    """Write the receipt for a proposal."""
    paragraphs = (
        N_("We received what you propose for %(organisation)s: “%(title)s”."),
        N_("An editor reads it and takes it up, or tells you why not. You hear from us then."),
    )
    return letter(
        article, title, subject=N_("We received your news: “%(title)s”"), paragraphs=paragraphs
    )


def taken_up(article: Article, title: str) -> Letter:
    """Say that the editors make an article of it."""
    paragraphs = (
        N_("The editors take up your news: “%(title)s”."),
        N_("They may shorten or reword it. We write to you when it is published."),
    )
    return letter(
        article, title, subject=N_("We take up your news: “%(title)s”"), paragraphs=paragraphs
    )


def decline_letter(article: Article, title: str) -> Letter:
    """Say kindly that it becomes no article, and why."""
    paragraphs = (
        N_("The editors do not take up “%(title)s” this time."),
        N_("Why: %(answer)s"),
        N_("What you wrote is kept, and you are welcome to propose something else."),
    )
    return letter(article, title, subject=N_("About your news: “%(title)s”"), paragraphs=paragraphs)


def publication_letter(article: Article, title: str) -> Letter:
    """Say that it is published."""
    paragraphs = (N_("“%(title)s” is published on %(day)s. Thank you for telling us."),)
    return letter(
        article, title, subject=N_("Your news is published: “%(title)s”"), paragraphs=paragraphs
    )


def schedule_letter(article: Article, title: str) -> Letter:
    """Say when it will be published, unless something comes between."""
    paragraphs = (N_("We plan to publish “%(title)s” on %(day)s. Thank you for telling us."),)
    subject = N_("Your news will be published: “%(title)s”")
    return letter(article, title, subject=subject, paragraphs=paragraphs)


def called_back(article: Article, title: str) -> Letter:
    """Say that it is not published on the day that was named."""
    paragraphs = (
        N_("“%(title)s” is not published on %(day)s, as we had planned: the editors look at it"
           " again. We write to you when there is a new day."),
    )  # fmt: skip
    subject = N_("Your news is not published yet: “%(title)s”")
    return letter(article, title, subject=subject, paragraphs=paragraphs)


def put_away(article: Article, title: str) -> Letter:
    """Say that the editors publish it neither now nor on a day that was named."""
    paragraphs = (
        N_("The editors had taken up “%(title)s”, and have put it away without publishing it."),
        N_("What you wrote is kept, and you are welcome to propose something else."),
    )
    subject = N_("Your news is not published: “%(title)s”")
    return letter(article, title, subject=subject, paragraphs=paragraphs)


def letter(article: Article, title: str, *, subject: str, paragraphs: tuple[str, ...]) -> Letter:
    """Put a letter to the proposer together."""
    values = {
        "title": title,
        "organisation": article.proposed_for.display_name if article.proposed_for else "",
        "answer": article.answer,
        "day": InZone(article.published_at, article.zone) if article.published_at else "",
    }
    return Letter(
        **mail.to(article.author),
        subject=Sentence(subject, values),
        paragraphs=tuple(Sentence(text, values) for text in paragraphs),
        button=(OPEN, mail.link(f"/news/proposals/{article.id}")),
        why=Sentence(WHY, values),
    )


def to_proposers(article: Article, answer: Letter, *, now: datetime) -> list[Letter]:
    """Address a letter to the proposer, or to those who hear of the proposal in their place."""
    name = article.proposed_for.display_name if article.proposed_for else ""
    why = Sentence(WHY_REPRESENTATIVE, {"applicant": name})
    own_id = proposer_id(article)
    return [
        replace(answer, **mail.to(person), why=answer.why if person.id == own_id else why)
        for person in proposers(article, now=now)
    ]
