"""Letters about companies in cohorts and their milestones."""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import date

from portal.core import clock
from portal.core.errors import require_found
from portal.core.wording import N_, Bilingual, Sentence, list_names
from portal.models import Cohort, Milestone, Participation, Person
from portal.platform import mail
from portal.platform.mail import Letter
from portal.programmes.queries.programmes import responsible_staff

TAKES_PART = N_("You get this because you look after %(company)s’s part in “%(cohort)s”.")
MANAGER = N_("You get this because you run this cohort.")
NO_MANAGER = N_("You get this because nobody who runs “%(cohort)s” can see to it.")
LISTED = N_("“%(title)s”, due on %(due)s")
NEW_START = N_("“%(cohort)s” has a new first day: %(starts)s")
WAS_TO_BEGIN = N_("“%(cohort)s” was to begin on %(before)s. It runs from %(starts)s to %(ends)s.")
NEW_END = N_("“%(cohort)s” has a new last day: %(ends)s")
WAS_TO_END = N_("“%(cohort)s” was to end on %(before)s. It runs from %(starts)s to %(ends)s.")
HAS_PLACE = N_("%(company)s has a place in “%(cohort)s”, which runs from %(starts)s.")
SIGN_FIRST = N_("Sign the agreement on its page first: it says what the place includes.")
TEAM = Sentence(N_("the programme team"))
OPEN = Sentence(N_("Open the milestone"))
OPEN_PLACE = Sentence(N_("Open your place in the cohort"))
OPEN_COHORT = Sentence(N_("Open the cohort"))
OPEN_COMPANY = Sentence(N_("Open the company’s page"))


def why_staff(cohort: Cohort, person: Person) -> str:
    """Say why somebody on the team reads of a cohort: they run it, or nobody can."""
    return MANAGER if person.id == cohort.manager_id else NO_MANAGER


def responsibility_notice(participation: Participation, person: Person) -> Letter:
    """Tell somebody that they are responsible for their company's part in a cohort."""
    paragraphs = (
        N_("You are now responsible for %(company)s’s part in “%(cohort)s”."),
        N_("We write to you about milestones and dates. You can see them all on one page."),
    )
    subject = N_("You are responsible for %(company)s in “%(cohort)s”")
    return about_company(participation, person, (subject, paragraphs))


def manager_notice(cohort: Cohort, manager: Person) -> Letter:
    """Tell somebody of the team that they run a cohort from now on."""
    values = {"cohort": Bilingual.of(cohort, "name"), "first": cohort.starts_on,
              "last": cohort.ends_on}  # fmt: skip
    paragraphs = (
        N_("You now run “%(cohort)s”, from %(first)s to %(last)s."),
        N_("What its companies need appears on your desk, and they write to you."),
    )
    return Letter(
        **mail.to(manager),
        subject=Sentence(N_("You run “%(cohort)s” now"), values),
        paragraphs=tuple(Sentence(text, values) for text in paragraphs),
        button=(OPEN_COHORT, mail.link(f"/programmes/cohorts/{cohort.id}")),
        why=Sentence(MANAGER),
    )


def welcome(participation: Participation, people: Iterable[Person]) -> Sequence[Letter]:
    """Tell a company that staff have taken it into a cohort."""
    paragraphs: tuple[str, ...] = (
        HAS_PLACE,
        N_("Name the person who is responsible for it on your side, so that we know whom to"
           " write to."),
    )  # fmt: skip
    if participation.agreement:
        paragraphs += (SIGN_FIRST,)
    words = (N_("Welcome to “%(cohort)s”"), paragraphs)
    return [about_company(participation, person, words) for person in people]


def signature_request(participation: Participation, people: Iterable[Person]) -> Sequence[Letter]:
    """Ask a company to sign the agreement that was written after it was taken in."""
    words = (N_("Sign the agreement for “%(cohort)s”"), (HAS_PLACE, SIGN_FIRST))
    return [about_company(participation, person, words) for person in people]


def start_moved(
    participation: Participation, people: Iterable[Person], *, before: date, with_milestones: bool
) -> Sequence[Letter]:
    """Tell a company that its cohort begins on another day."""
    follow = N_("Milestones have moved with the first day. Your page in the cohort has their days.")
    values = sentence_values(participation)
    values |= {"before": before, "ends": participation.cohort.ends_on}
    words = (NEW_START, (WAS_TO_BEGIN, follow) if with_milestones else (WAS_TO_BEGIN,))
    return [about_company(participation, person, words, values=values) for person in people]


def end_moved(place: Participation, people: Iterable[Person], *, before: date) -> Sequence[Letter]:
    """Tell a company that its cohort ends on another day."""
    values = sentence_values(place) | {"before": before, "ends": place.cohort.ends_on}
    words = (NEW_END, (WAS_TO_END,))
    return [about_company(place, person, words, values=values) for person in people]


def congratulations(participation: Participation, people: Iterable[Person]) -> Sequence[Letter]:
    """Congratulate a company that graduated."""
    paragraphs = (
        N_("%(company)s has graduated from “%(cohort)s”. Congratulations!"),
        N_("Your results are kept, and you can view them at any time."),
    )
    words = (N_("%(company)s has graduated from “%(cohort)s”"), paragraphs)
    return [about_company(participation, person, words) for person in people]


def termination_notice(participation: Participation, people: Iterable[Person]) -> Sequence[Letter]:
    """Tell a company that its part in a cohort is over, and why."""
    paragraphs = (
        N_("%(company)s’s part in “%(cohort)s” has ended."),
        N_("Why: %(reason)s"),
        N_("Your results are kept, and you can view them at any time."),
    )
    words = (N_("%(company)s’s part in “%(cohort)s” has ended"), paragraphs)
    return [about_company(participation, person, words) for person in people]


def taken_out(participation: Participation, people: Iterable[Person]) -> Sequence[Letter]:
    """Tell a company that it was taken into a cohort by mistake; its page there is gone."""
    paragraphs = (
        N_("We took %(company)s into “%(cohort)s” by mistake, and have taken that back. We are"
           " sorry. There is nothing that you need to do."),
        N_("Why: %(reason)s"),
    )  # fmt: skip
    words = (N_("%(company)s is not in “%(cohort)s”: it was our mistake"), paragraphs)
    written = [about_company(participation, person, words) for person in people]
    return [replace(letter, button=None, why=None) for letter in written]


def signature_notice(
    participation: Participation, people: Iterable[Person], staff: Iterable[Person]
) -> Sequence[Letter]:
    """Tell a company that came without an offer, and its cohort's staff, what was signed."""
    words = (
        N_("%(company)s has signed the agreement of “%(cohort)s”"),
        [N_("%(name)s signed version %(number)s of the agreement for %(company)s.")],
    )
    signed = {
        "name": participation.signed_name,
        "number": require_found(participation.agreement).number,
    }
    values, cohort = sentence_values(participation) | signed, participation.cohort
    readers = dict.fromkeys(people, TAKES_PART) | {each: why_staff(cohort, each) for each in staff}
    return [
        about_company(participation, person, words, why=why, values=values)
        for person, why in readers.items()
    ]


def departure_notice(participation: Participation, people: Iterable[Person]) -> Sequence[Letter]:
    """Tell whoever runs a cohort that a company has left it."""
    paragraphs = (
        N_("%(company)s has left “%(cohort)s”. Its place is free."),
        *([N_("What they say about it: %(reason)s")] if participation.reason else []),
    )
    words = (N_("%(company)s has left “%(cohort)s”"), paragraphs)
    cohort = participation.cohort
    return [
        about_company(participation, person, words, why=why_staff(cohort, person))
        for person in people
    ]


def milestone_reminder(milestone: Milestone, people: Iterable[Person]) -> Sequence[Letter]:
    """Remind of a milestone before its day."""
    paragraphs = (
        N_("“%(title)s” is due on %(due)s."),
        N_("When you have reached it, hand it in and briefly describe the evidence. If you need"
           " more time, change the due date and tell us."),
    )  # fmt: skip
    subject = N_("“%(title)s” is due on %(due)s")
    return [about_milestone(milestone, person, (subject, paragraphs)) for person in people]


def new_milestones(milestones: Sequence[Milestone], people: Iterable[Person]) -> Sequence[Letter]:
    """Tell a company of milestones that staff gave it."""
    if len(milestones) > 1:
        return [milestone_list(milestones, person) for person in people]
    paragraphs = (
        N_("%(company)s has a new milestone in “%(cohort)s”: “%(title)s”, due on %(due)s."),
        N_("When you have reached it, hand it in and briefly describe the evidence. If you need"
           " more time, change the due date and tell us."),
    )  # fmt: skip
    subject = N_("A new milestone: “%(title)s”")
    return [about_milestone(milestones[0], person, (subject, paragraphs)) for person in people]


def owner_notice(milestone: Milestone, owner: Person) -> Letter:
    """Tell somebody that they see to a milestone from now on."""
    text = N_("You are now responsible for “%(title)s” at %(company)s. It is due on %(due)s.")
    return about_milestone(milestone, owner, (N_("You answer for “%(title)s”"), (text,)))


def milestone_list(milestones: Sequence[Milestone], person: Person) -> Letter:
    """Name all milestones that a company got at once in one letter."""
    paragraphs = (
        N_("%(company)s has new milestones in “%(cohort)s”:"),
        N_("When you have reached one, hand it in and briefly describe the evidence. If you need"
           " more time, change the due date and tell us."),
    )  # fmt: skip
    words = (N_("New milestones for %(company)s"), paragraphs)
    letter = about_company(milestones[0].participation, person, words)
    first, last = letter.paragraphs
    listed = [Sentence(LISTED, {"title": each.title, "due": each.due_on}) for each in milestones]
    return replace(letter, paragraphs=(first, *listed, last))


def milestone_moved(milestone: Milestone, people: Iterable[Person]) -> Sequence[Letter]:
    """Tell a company that staff gave a milestone another day."""
    text = N_("We have moved the day of “%(title)s”. It is now due on %(due)s.")
    words = (N_("“%(title)s” is due on %(due)s"), (text,))
    return [about_milestone(milestone, person, words) for person in people]


def dropped_milestones(
    milestones: Sequence[Milestone], people: Iterable[Person]
) -> Sequence[Letter]:
    """Tell a company in one letter which milestones staff dropped, and why."""
    first = milestones[0]
    values = sentence_values(first.participation) | {
        "titles": list_names([each.title for each in milestones]),
        "reason": first.quote_reason(first.note),
    }
    paragraphs = (
        N_("We have dropped this from your milestones: %(titles)s."),
        N_("Why: %(reason)s"),
    )
    words = (N_("Fewer milestones for %(company)s"), paragraphs)
    return [about_company(first.participation, person, words, values=values) for person in people]


def missed_milestone_notice(milestone: Milestone, people: Iterable[Person]) -> Sequence[Letter]:
    """Tell a company that a milestone counts as missed, and what to do about it."""
    text = N_("“%(title)s” was due on %(due)s and was not handed in, so it counts as missed.")
    words = (N_("Missed: “%(title)s”"), (text,))
    values = {"manager": who_reopens(milestone.participation)}
    advice = Sentence(N_("Talk to %(manager)s, who can open it again with you."), values)
    written = [about_milestone(milestone, person, words) for person in people]
    return [replace(letter, paragraphs=(*letter.paragraphs, advice)) for letter in written]


def who_reopens(participation: Participation) -> str | Sentence:
    """Name whoever runs the cohort; the team where they have left it, or belong to the company."""
    cohort = participation.cohort
    staff = responsible_staff(cohort, outside=participation.organisation_id, now=clock.now())
    return next((person.name for person in staff if person.id == cohort.manager_id), TEAM)


def handed_in(milestone: Milestone, people: Iterable[Person]) -> Sequence[Letter]:
    """Tell whoever runs a cohort that a milestone waits to be read."""
    paragraphs = (
        N_("%(company)s handed in “%(title)s”."),
        N_("What shows it: %(evidence)s"),
    )
    words = (N_("%(company)s handed in “%(title)s”"), paragraphs)
    cohort = milestone.participation.cohort
    return [
        about_milestone(milestone, person, words, why=why_staff(cohort, person))
        for person in people
    ]


def milestone_verdict(
    milestone: Milestone, people: Iterable[Person], *, achieved: bool, today: date
) -> Sequence[Letter]:
    """Tell a company what came of a milestone that it handed in."""
    good = N_("“%(title)s” counts as achieved. Well done.")
    more = N_("We have read “%(title)s” and need more before it counts as achieved.")
    remarks = [N_("What we want to tell you: %(note)s")] if milestone.note else []
    if not achieved and milestone.due_on >= today:  # it is past once the cohort's last day is
        remarks.append(N_("You have until %(due)s."))
    subject = N_("Achieved: “%(title)s”") if achieved else N_("We ask for more: “%(title)s”")
    words = (subject, (good if achieved else more, *remarks))
    return [about_milestone(milestone, person, words) for person in people]


def about_company(
    participation: Participation,
    person: Person,
    words: tuple[str, Iterable[str]],
    *,
    why: str = TAKES_PART,
    values: dict[str, object] | None = None,
) -> Letter:
    """Put a letter about a company together: the subject and the paragraphs."""
    values = values or sentence_values(participation)
    return Letter(
        **mail.to(person),
        subject=Sentence(words[0], values),
        paragraphs=tuple(Sentence(text, values) for text in words[1]),
        button=(
            OPEN_PLACE if why == TAKES_PART else OPEN_COMPANY,
            mail.link(f"/programmes/participations/{participation.id}"),
        ),
        why=Sentence(why, values),
    )


def about_milestone(
    milestone: Milestone,
    person: Person,
    words: tuple[str, Iterable[str]],
    *,
    why: str = TAKES_PART,
) -> Letter:
    """Put a letter about a milestone together: the subject and the paragraphs."""
    values = sentence_values(milestone.participation) | {
        "title": milestone.title,
        "due": milestone.due_on,
        "evidence": milestone.evidence,
        "note": milestone.quote_reason(milestone.note),
    }
    return Letter(
        **mail.to(person),
        subject=Sentence(words[0], values),
        paragraphs=tuple(Sentence(text, values) for text in words[1]),
        button=(OPEN, mail.link(f"/programmes/milestones/{milestone.id}")),
        why=Sentence(why, values),
    )


def sentence_values(participation: Participation) -> dict[str, object]:
    """Return the placeholder values of these letters."""
    cohort = participation.cohort
    return {
        "company": participation.organisation.display_name,
        "cohort": Bilingual.of(cohort, "name"),
        "starts": cohort.starts_on,
        "reason": participation.quote_reason(participation.reason),
    }
