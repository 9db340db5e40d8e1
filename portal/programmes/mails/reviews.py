"""Letters to reviewers, and about them."""

from collections.abc import Iterable, Sequence

from portal.core.wording import N_, Bilingual, InZone, Sentence
from portal.models import Person, Review, Reviewer
from portal.platform import mail
from portal.platform.mail import Letter
from portal.programmes.mails.applications import whom_to_ask, why_contact

WHY = Sentence(N_("You get this because the programme team asked you to read applications."))


def sentence_values(reviewer: Reviewer) -> dict[str, object]:
    """Return the placeholder values of these letters."""
    stage = reviewer.stage
    due = stage.reviews_due_at
    return {
        "name": reviewer.person.name,
        "call": Bilingual.of(stage.call, "title"),
        "due": InZone(due, stage.call.zone) if due else "",
    }


def invitation(reviewer: Reviewer, link: str) -> Letter:
    """Ask somebody to read applications."""
    values = sentence_values(reviewer) | whom_to_ask(reviewer.stage.call)
    due = (Sentence(N_("Reviews are due on %(due)s."), values),) if values["due"] else ()
    return Letter(
        **mail.to(reviewer.person),
        subject=Sentence(N_("Would you read applications to “%(call)s”?"), values),
        paragraphs=(
            Sentence(N_("Hello %(name)s,"), values),
            Sentence(N_("we would like you to read some of the applications to “%(call)s” and to"
                        " score them. You choose how many, and may say no."), values),
            *due,
            Sentence(N_("Questions? Ask %(contact)s: %(email)s"), values),
        ),
        button=(Sentence(N_("Answer")), link),
        secret=link != mail.link(f"/programmes/reviews/invitations/{reviewer.id}"),
        why=WHY,
    )  # fmt: skip


def to_read(reviewer: Reviewer, number: int) -> Letter:
    """Tell a reviewer that there is something to read."""
    values = sentence_values(reviewer) | {"number": number}
    due = (Sentence(N_("Reviews are due on %(due)s."), values),) if values["due"] else ()
    return Letter(
        **mail.to(reviewer.person),
        subject=Sentence(N_("Applications for you to read: “%(call)s”"), values),
        paragraphs=(
            Sentence(N_("Hello %(name)s,"), values),
            Sentence(N_("new applications for you to read: %(number)s."), values),
            *due,
        ),
        button=(Sentence(N_("Begin to read")), mail.link("/programmes/reviews")),
        why=WHY,
    )


def correction_notice(review: Review) -> Letter:
    """Tell a reviewer of a correction; the stage may be blind, so the applicant is not named."""
    values, page = sentence_values(review.reviewer), f"/programmes/reviews/{review.id}"
    return Letter(
        **mail.to(review.reviewer.person),
        subject=Sentence(N_("An application that you read was corrected: “%(call)s”"), values),
        paragraphs=(
            Sentence(N_("Hello %(name)s,"), values),
            Sentence(N_("the team asked an applicant for a correction, and it has come. See"
                        " whether it changes your review.")),
        ),
        button=(Sentence(N_("Read the application")), mail.link(page)),
        why=WHY,
    )  # fmt: skip


def reminder(reviewer: Reviewer, number: int) -> Letter:
    """Remind a reviewer of what is due."""
    values = sentence_values(reviewer) | {"number": number}
    due = N_("Due on %(due)s: your reviews of “%(call)s”")
    return Letter(
        **mail.to(reviewer.person),
        subject=Sentence(due if values["due"] else N_("Your reviews of “%(call)s”"), values),
        paragraphs=(
            Sentence(N_("Hello %(name)s,"), values),
            Sentence(N_("applications that still wait for your review: %(number)s."), values),
            Sentence(N_("If you cannot read them, say so now, and somebody else does.")),
        ),
        button=(Sentence(N_("Go on reading")), mail.link("/programmes/reviews")),
        why=WHY,
    )


def call_cancelled(reviewer: Reviewer) -> Letter:
    """Tell a reviewer that the call has ended."""
    text = N_("the call has ended, so you need read no more applications. Thank you for your"
              " time.")  # fmt: skip
    return nothing_to_read(reviewer, text)


def release_notice(reviewer: Reviewer) -> Letter:
    """Tell a reviewer that what they had not read goes to others."""
    text = N_("others take over the applications that you have left to read. Thank you for your"
              " time.")  # fmt: skip
    return nothing_to_read(reviewer, text)


def nothing_to_read(reviewer: Reviewer, text: str) -> Letter:
    """Tell a reviewer why there is nothing more to read."""
    values = sentence_values(reviewer)
    return Letter(
        **mail.to(reviewer.person),
        subject=Sentence(N_("No more reviews are needed: “%(call)s”"), values),
        paragraphs=(Sentence(N_("Hello %(name)s,"), values), Sentence(text)),
        why=WHY,
    )


def call_resumed(reviewer: Reviewer) -> Letter:
    """Tell a reviewer that a call that had ended goes on."""
    values = sentence_values(reviewer)
    text = N_("the call goes on after all, and your reviews are needed again.")
    return Letter(
        **mail.to(reviewer.person),
        subject=Sentence(N_("Applications for you to read: “%(call)s”"), values),
        paragraphs=(Sentence(N_("Hello %(name)s,"), values), Sentence(text)),
        button=(Sentence(N_("Go on reading")), mail.link("/programmes/reviews")),
        why=WHY,
    )


def decline_notice(reviewer: Reviewer, people: Iterable[Person]) -> Sequence[Letter]:
    """Tell whoever answers for a call that somebody does not read."""
    values = sentence_values(reviewer)
    unread = N_("What %(name)s was given and did not read waits for somebody else.")
    button = (
        Sentence(N_("Open the reviewers")),
        mail.link(f"/programmes/manage/stages/{reviewer.stage_id}/reviewers"),
    )
    return [
        Letter(
            **mail.to(person),
            subject=Sentence(N_("%(name)s does not read applications to “%(call)s”"), values),
            paragraphs=(Sentence(unread, values),),
            button=button,
            why=why_contact(reviewer.stage.call, person),
        )
        for person in people
    ]
