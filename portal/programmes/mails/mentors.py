"""Letters to mentors, and to the companies that they follow."""

from collections.abc import Iterable, Sequence

from portal.core.wording import N_, Bilingual, Sentence
from portal.models import Mentor, Mentoring, Person, PersonState
from portal.platform import mail
from portal.platform.mail import Letter, Link
from portal.programmes.mails.cohorts import TEAM

ASKED = Sentence(N_("You get this because the programme team asked you to be a mentor."))
MENTOR = Sentence(N_("You get this because you are a mentor of companies in our programmes."))
COMPANY = N_("You get this because you look after %(company)s’s part in “%(cohort)s”.")


def invitation(mentor: Mentor, link: str) -> Letter:
    """Ask somebody to be a mentor."""
    values = {"name": mentor.person.name}
    return Letter(
        **mail.to(mentor.person),
        subject=Sentence(N_("Would you be a mentor for our companies?")),
        paragraphs=(
            Sentence(N_("Hello %(name)s,"), values),
            Sentence(N_("we would like you to help companies in our programmes with what you know."
                        " You choose how many hours a month, and may say no.")),
        ),
        button=(Sentence(N_("Answer")), link),
        secret=link != mail.link(f"/mentors/{mentor.id}/accept"),
        why=ASKED,
    )  # fmt: skip


def introduction(mentoring: Mentoring, people: Iterable[Person]) -> Sequence[Letter]:
    """Bring a mentor and a company together: what they are to reach, and how to write."""
    agreed = N_("You have agreed on %(hours)s hours together.")
    if mentoring.hours == 1:
        agreed = N_("You have agreed on one hour together.")
    goal = (N_("The goal: %(goal)s"),) if mentoring.goal else ()
    to_mentor = (
        N_("You are the mentor of %(company)s"),
        (N_("%(company)s takes part in “%(cohort)s”, and you are its mentor now."), *goal, agreed,
         N_("Write to %(contact)s to agree on a first time.")),
    )  # fmt: skip
    to_company = (
        N_("%(mentor)s is your mentor"),
        (N_("%(mentor)s will mentor %(company)s during “%(cohort)s”."), *goal, agreed,
         N_("Book a first time on the page, or write to %(address)s.")),
    )  # fmt: skip
    return letters(mentoring, people, to_mentor=to_mentor, to_company=to_company)


def resumption_notice(mentoring: Mentoring, people: Iterable[Person]) -> Sequence[Letter]:
    """Tell both sides that they go on where they stopped."""
    text = N_("%(company)s takes part in “%(cohort)s” again, with the hours that were left."
              " Times have to be booked anew.")  # fmt: skip
    words = (N_("%(mentor)s is the mentor of %(company)s again"), (text,))
    return letters(mentoring, people, to_mentor=words, to_company=words)


def end_notice(
    mentoring: Mentoring, people: Iterable[Person], *, cancelled: bool, has_another: bool
) -> Sequence[Letter]:
    """Tell both sides that a mentor follows a company no longer, and that times are cancelled."""
    booked = (N_("Times that you had booked are cancelled."),) if cancelled else ()
    to_mentor = (
        N_("Your time as mentor of %(company)s in “%(cohort)s” has ended"),
        (N_("Your time with %(company)s in “%(cohort)s” has ended. Thank you for your help."),
         *booked, N_("Your notes stay on the page.")),
    )  # fmt: skip
    to_company = (
        N_("%(mentor)s is no longer your mentor in “%(cohort)s”"),
        (N_("%(mentor)s no longer mentors %(company)s in “%(cohort)s”."), *booked,
         *describe_remaining_help(mentoring, has_another=has_another),
         N_("Your notes stay on the page.")),
    )  # fmt: skip
    return letters(mentoring, people, to_mentor=to_mentor, to_company=to_company)


def describe_remaining_help(mentoring: Mentoring, *, has_another: bool) -> Sequence[str | Link]:
    """Say how a company that takes part still finds help: its mentor may have stopped for good."""
    if not mentoring.participation.is_present:
        return ()
    is_alone = mentoring.mentor.ended_on is not None and not has_another
    looking = N_("We look for another mentor for you. Until then, you can book a time with others.")
    book = Sentence(N_("Book a time with one of our mentors"))
    return (*((looking,) if is_alone else ()), (book, mail.link("/mentors")))


def absence_notice(mentoring: Mentoring, people: Iterable[Person]) -> Sequence[Letter]:
    """Tell a company that its mentor is away for a while."""
    words = (
        N_("%(mentor)s is away from %(away_from)s to %(away_until)s"),
        (N_("%(mentor)s, the mentor of %(company)s, is away from %(away_from)s to %(away_until)s."),
         N_("What you had booked for these days is cancelled, unless the mentor agreed to meet"
            " while away. You can book a time with another mentor meanwhile.")),
    )  # fmt: skip
    return letters(mentoring, people, to_mentor=words, to_company=words)


def return_notice(mentoring: Mentoring, people: Iterable[Person]) -> Sequence[Letter]:
    """Tell a company that its mentor is back early, or stays after all."""
    text = N_("%(mentor)s is no longer marked as away. Any sessions cancelled because of the"
              " absence need to be rebooked.")  # fmt: skip
    words = (N_("%(mentor)s is there for you again"), (text,))
    return letters(mentoring, people, to_mentor=words, to_company=words)


def letters(
    mentoring: Mentoring,
    people: Iterable[Person],
    *,
    to_mentor: tuple[str, Sequence[str | Link]],
    to_company: tuple[str, Sequence[str | Link]],
) -> Sequence[Letter]:
    """Put letters about a mentor and a company together: to each side in its own words."""
    values, result = sentence_values(mentoring), []
    for person in people:
        is_mentor = person.id == mentoring.mentor.person_id
        subject, paragraphs = to_mentor if is_mentor else to_company
        letter = Letter(
            **mail.to(person),
            subject=Sentence(subject, values),
            paragraphs=tuple(
                Sentence(each, values) if isinstance(each, str) else each for each in paragraphs
            ),
            button=(Sentence(N_("Open the page")), mail.link(f"/mentors/companies/{mentoring.id}")),
            why=MENTOR if is_mentor else Sentence(COMPANY, values),
        )
        result.append(letter)
    return result


def sentence_values(mentoring: Mentoring) -> dict[str, object]:
    """Return the placeholder values of these letters."""
    participation, person = mentoring.participation, mentoring.mentor.person
    contact = participation.responsible or participation.cohort.manager
    is_there = contact.state is PersonState.ACTIVE and (
        contact is participation.responsible or participation.cohort.manager_on_team
    )
    return {
        "mentor": person.name,
        "address": person.email,
        "company": participation.organisation.display_name,
        "cohort": Bilingual.of(participation.cohort, "name"),
        "goal": mentoring.goal,
        "hours": mentoring.hours,
        "contact": f"{contact.name}, {contact.email}" if is_there else TEAM,
        "away_from": mentoring.mentor.away_from,
        "away_until": mentoring.mentor.away_until,
    }
