"""Letters about becoming a member."""

from collections.abc import Iterable, Mapping
from datetime import date, datetime

from portal.core.wording import N_, Money, Quotation, Sentence
from portal.members.accounts.rules.display import day_before
from portal.members.memberships.rules.applications import first_period
from portal.models import JoiningState, MembershipApplication, Organisation, Person
from portal.platform import mail
from portal.platform.cluster import today
from portal.platform.mail import Letter

APPLIED = Sentence(N_("You get this e-mail because your organisation applies for membership."))
TASKS = Sentence(N_("You get this e-mail because you look after this."))
APPEAL = Sentence(
    N_("If you think that we are wrong, answer this within four weeks by writing to us: the board"
       " then looks at it again.")
)  # fmt: skip

PERIOD_COSTS = N_("The first period lasts until %(last)s and costs %(price)s, excluding VAT.")
YEAR_COSTS = N_("The first period lasts until %(last)s. A year costs %(price)s, excluding VAT.")
OTHER_KIND = N_(
    "The first period lasts until %(last)s. It is of another kind than you applied for: see which,"
    " and what it costs, on the page of your membership."
)


def greeting(person: Person) -> Sentence:
    """Greet somebody."""
    return Sentence(N_("Hello %(name)s,"), {"name": person.name})


def letter_values(row: MembershipApplication) -> dict[str, object]:
    """Return the values that every letter about an application may use."""
    return {"organisation": row.organisation.display_name, "reference": row.reference or ""}


def day_of(moment: datetime | None) -> date | None:
    """Return the date of a moment in the cluster's time zone."""
    return moment and today(now=moment)


def to_applicants(
    row: MembershipApplication,
    readers: Iterable[Person],
    *,
    subject: Sentence,
    paragraphs: tuple[Sentence, ...],
    button: Sentence,
) -> list[Letter]:
    """Write to those who speak for the organisation; the button leads to the application."""
    return [
        Letter(
            **mail.to(person),
            subject=subject,
            paragraphs=(greeting(person), *paragraphs),
            button=(button, mail.link(f"/join/applications/{row.id}")),
            why=APPLIED,
        )
        for person in readers
    ]


def to_staff(
    row: MembershipApplication,
    readers: Iterable[Person],
    *,
    subject: Sentence,
    paragraphs: tuple[Sentence, ...],
) -> list[Letter]:
    """Write to colleagues; the button leads to the page where it is handled."""
    return [
        Letter(
            **mail.to(person),
            subject=subject,
            paragraphs=paragraphs,
            button=(Sentence(N_("Open the application")), mail.link(f"/admin/joining/{row.id}")),
            why=TASKS,
        )
        for person in readers
    ]


def application_received(row: MembershipApplication, readers: Iterable[Person]) -> list[Letter]:
    """Confirm that an application is here, and say by when there is an answer."""
    promised = letter_values(row) | {"day": day_of(row.promised_at)}
    return to_applicants(
        row,
        readers,
        subject=Sentence(
            N_("We have your application for membership (%(reference)s)"), letter_values(row)
        ),
        paragraphs=(
            Sentence(N_("Thank you: %(organisation)s has applied for membership. You have an answer"
                        " by %(day)s."), promised),
            Sentence(N_("The page of the application shows who looks after it, and how far we have"
                        " come.")),
        ),
        button=Sentence(N_("See the application")),
    )  # fmt: skip


def application_arrived(row: MembershipApplication, readers: Iterable[Person]) -> list[Letter]:
    """Tell staff that an organisation applies."""
    values = letter_values(row) | {"day": day_of(row.promised_at)}
    return to_staff(
        row,
        readers,
        subject=Sentence(N_("%(organisation)s applies for membership"), letter_values(row)),
        paragraphs=(
            Sentence(N_("%(organisation)s has applied for membership, and is promised an"
                        " answer by %(day)s."), values),
        ),
    )  # fmt: skip


def application_assigned(row: MembershipApplication, handler: Person, who: str) -> list[Letter]:
    """Tell a colleague that an application is theirs now."""
    return to_staff(
        row,
        [handler],
        subject=Sentence(N_("The application of %(organisation)s is yours"), letter_values(row)),
        paragraphs=(Sentence(N_("%(who)s asks you to look after it."), {"who": who}),),
    )


def question_asked(
    row: MembershipApplication, question: str, readers: Iterable[Person]
) -> list[Letter]:
    """Put a question to the applicants, and say where to answer and until when."""
    values = letter_values(row) | {"question": question, "day": day_of(row.answer_by)}
    return to_applicants(
        row,
        readers,
        subject=Sentence(
            N_("A question about your application (%(reference)s)"), letter_values(row)
        ),
        paragraphs=(
            Sentence(N_("Before we can decide about the membership of %(organisation)s, we would"
                        " like to know:"), values),
            Sentence(N_("“%(question)s”"), values),
            Sentence(N_("Answer by %(day)s. If we hear nothing by then, we take the application as"
                        " withdrawn."), values),
        ),
        button=Sentence(N_("Answer the question")),
    )  # fmt: skip


def question_reminder(row: MembershipApplication, readers: Iterable[Person]) -> list[Letter]:
    """Remind the applicants of a question before the time for an answer is over."""
    values = letter_values(row) | {"day": day_of(row.answer_by)}
    return to_applicants(
        row,
        readers,
        subject=Sentence(N_("We still wait for your answer (%(reference)s)"), letter_values(row)),
        paragraphs=(
            Sentence(N_("We asked you something about the application of"
                        " %(organisation)s. If we hear nothing by %(day)s, we take it as"
                        " withdrawn."), values),
        ),
        button=Sentence(N_("Answer the question")),
    )  # fmt: skip


def question_answered(row: MembershipApplication, readers: Iterable[Person]) -> list[Letter]:
    """Tell whoever handles it that the answer is here."""
    return to_staff(
        row,
        readers,
        subject=Sentence(N_("%(organisation)s has answered"), letter_values(row)),
        paragraphs=(
            Sentence(N_("The answer to your question is on the page of the application.")),
        ),
    )


def application_deferred(
    row: MembershipApplication, readers: Iterable[Person], *, until: date, reason: Quotation | str
) -> list[Letter]:
    """Tell the applicants that it takes longer, until when and why."""
    values = letter_values(row) | {"day": until, "reason": reason}
    return to_applicants(
        row,
        readers,
        subject=Sentence(N_("Your application is put off (%(reference)s)"), letter_values(row)),
        paragraphs=(
            Sentence(
                N_("We take up the application of %(organisation)s again on %(day)s."), values
            ),
            Sentence(N_("The reason: %(reason)s"), values),
            Sentence(N_("You need do nothing.")),
        ),
        button=Sentence(N_("See the application")),
    )


def application_resumed(row: MembershipApplication, readers: Iterable[Person]) -> list[Letter]:
    """Tell the applicants that a declined application is looked at again, and until when."""
    values = letter_values(row) | {"day": day_of(row.promised_at)}
    return to_applicants(
        row,
        readers,
        subject=Sentence(N_("We look at your application again (%(reference)s)"), values),
        paragraphs=(
            Sentence(N_("We had declined the application of %(organisation)s. We look at it again"
                        " now, and you have an answer by %(day)s."), values),
        ),
        button=Sentence(N_("See the application")),
    )  # fmt: skip


def to_confirm(row: MembershipApplication, first: str, readers: Iterable[Person]) -> list[Letter]:
    """Ask colleagues for the second approval."""
    values = letter_values(row) | {"who": first}
    return to_staff(
        row,
        readers,
        subject=Sentence(N_("%(organisation)s waits for a second approval"), letter_values(row)),
        paragraphs=(
            Sentence(N_("%(who)s has approved the application. Somebody else has to"
                        " approve it too."), values),
        ),
    )  # fmt: skip


def application_approved(
    row: MembershipApplication, *, number: int, period: tuple[date, date], readers: Iterable[Person]
) -> list[Letter]:
    """Welcome a member, and say what it pays for."""
    values = letter_values(row) | {
        "number": number,
        "day": period[0],
        "last": day_before(period[1]),
    }
    return [
        Letter(
            **mail.to(person),
            subject=Sentence(N_("Welcome: %(organisation)s is a member"), values),
            paragraphs=(
                greeting(person),
                Sentence(N_("%(organisation)s is a member from %(day)s, with number %(number)s."),
                         values),
                first_price(row, values, usual=period == first_period(row.tier.year, period[0])),
                Sentence(N_("Look at your public page next, and invite your colleagues: what is for"
                            " members is open to all who belong to your organisation.")),
            ),
            button=(Sentence(N_("Open your organisation")), page_of(row.organisation)),
            why=APPLIED,
        )
        for person in readers
    ]  # fmt: skip


def first_price(
    row: MembershipApplication, values: Mapping[str, object], *, usual: bool
) -> Sentence:
    """Say how long the first period is, and what it costs if it has the `usual` length."""
    if row.state is JoiningState.WITHDRAWN:
        return Sentence(OTHER_KIND, values)
    if not row.price_ore:
        return Sentence(N_("The first period lasts until %(last)s."), values)
    return Sentence(
        PERIOD_COSTS if usual else YEAR_COSTS, {**values, "price": Money(row.price_ore)}
    )


def application_declined(
    row: MembershipApplication,
    readers: Iterable[Person],
    *,
    reason: Quotation | str,
    appeal: Sentence,
) -> list[Letter]:
    """Say no, why, and what can be done about it."""
    values = letter_values(row) | {"reason": reason}
    return to_applicants(
        row,
        readers,
        subject=Sentence(N_("Your application for membership (%(reference)s)"), values),
        paragraphs=(
            Sentence(N_("We have decided not to take %(organisation)s as a member."), values),
            Sentence(N_("The reason: %(reason)s"), values),
            appeal,
        ),
        button=Sentence(N_("See the application")),
    )


def application_withdrawn(row: MembershipApplication, readers: Iterable[Person]) -> list[Letter]:
    """Confirm to the applicants that it is withdrawn."""
    return to_applicants(
        row,
        readers,
        subject=Sentence(N_("Your application is withdrawn (%(reference)s)"), letter_values(row)),
        paragraphs=(
            Sentence(N_("The application of %(organisation)s for membership is withdrawn."
                        " You can apply again whenever you like."), letter_values(row)),
        ),
        button=Sentence(N_("See the application")),
    )  # fmt: skip


def withdrawal_to_staff(row: MembershipApplication, readers: Iterable[Person]) -> list[Letter]:
    """Tell whoever handles it that there is nothing to decide any more."""
    return to_staff(
        row,
        readers,
        subject=Sentence(N_("%(organisation)s has withdrawn its application"), letter_values(row)),
        paragraphs=(Sentence(N_("You need do nothing more about it.")),),
    )


def application_lapsed(row: MembershipApplication, readers: Iterable[Person]) -> list[Letter]:
    """Say that the time for an answer is over."""
    return to_applicants(
        row,
        readers,
        subject=Sentence(N_("Your application is withdrawn (%(reference)s)"), letter_values(row)),
        paragraphs=(
            Sentence(N_("We heard no answer to our question about %(organisation)s, so we take"
                        " the application as withdrawn. You can apply again whenever you like."),
                     letter_values(row)),
        ),
        button=Sentence(N_("See the application")),
    )  # fmt: skip


def page_of(organisation: Organisation) -> str:
    """Return where an organisation's people find it."""
    return mail.link(f"/organisations/{organisation.slug}")
