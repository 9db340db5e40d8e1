"""Letters about what became of one delegate."""

from collections.abc import Iterable, Sequence
from dataclasses import replace

from portal.core.wording import N_, Bilingual, InZone, Sentence
from portal.events.mails.letters import (
    COORDINATES,
    OPEN_EVENT,
    WHY,
    LetterTemplate,
    entry_for,
    name_contact,
    placeholders,
    reader,
    stayed_behind,
    to_both,
    to_delegate,
    to_holder,
    to_representative,
)
from portal.events.mails.registrations import FOLLOWS, OTHERWISE, OWN, WHERE, describe_price
from portal.models import Actor, Delegate, DelegateState, Event, Person
from portal.platform import mail
from portal.platform.mail import Letter

ASK = N_("Ask %(contact)s whatever you want to know.")
WITH_AID = N_("With the place, %(organisation)s is granted %(aid)s of public aid.")
STAYED_BEHIND = N_(
    "The registration is from before your organisations were merged, and only the event team can"
    " change it. Tell %(contact)s who comes instead, or that nobody does."
)
HELD_UNTIL = N_("A place is held for you until %(until)s.")
#: What somebody wrote, as it is.
SAID = "%(said)s"

OF_OTHERS = {
    DelegateState.CONFIRMED: LetterTemplate(
        N_("%(name)s has a place at “%(event)s”"),
        (N_("%(name)s has a place at “%(event)s”, with the ticket “%(ticket)s”."),),
    ),
    DelegateState.WAITLISTED: LetterTemplate(
        N_("%(name)s is on the waiting list for “%(event)s”"),
        (N_("%(name)s is approved. Every place is held, or others wait for it; so %(name)s is on"
            " the waiting list, in the order of today."),),
    ),
}  # fmt: skip
UNANSWERED = N_(
    "You have not answered yet. The place is yours until %(until)s; after that, it goes to the"
    " next."
)


def approval_letters(delegate: Delegate, for_vacancy: Iterable[Person] = ()) -> list[Letter]:
    """Tell that somebody has a place or waits for one; also those asked who comes instead."""
    other = OF_OTHERS[delegate.state]
    return [
        *to_both(delegate, OWN[delegate.state], other),
        *(to_representative(delegate, each, other) for each in for_vacancy),
    ]


def acceptance_letters(delegate: Delegate) -> list[Letter]:
    """Confirm that an offered place is taken."""
    return to_both(delegate, OWN[delegate.state], OF_OTHERS[delegate.state])


def rejection_letters(delegate: Delegate, for_vacancy: Iterable[Person] = ()) -> list[Letter]:
    """Tell that somebody cannot come, and why; also those asked who comes instead."""
    own = LetterTemplate(
        N_("We cannot give you a place at “%(event)s”"),
        (N_("You asked to come to “%(event)s”. We cannot approve it this time."), WHY, ASK),
    )
    other = LetterTemplate(
        N_("%(name)s cannot come to “%(event)s”"),
        (N_("We could not approve the registration of %(name)s for “%(event)s”."), WHY, ASK),
    )
    return refusal_letters(delegate, own, other, for_vacancy=for_vacancy)


def refusal_letters(
    delegate: Delegate, own: LetterTemplate, other: LetterTemplate, *, for_vacancy: Iterable[Person]
) -> list[Letter]:
    """Write of a place that staff deny to all whom it concerns, and say whom to ask."""
    contact = name_contact(delegate.event)
    return [
        *to_both(delegate, own, other, contact=contact),
        *(to_representative(delegate, each, other, contact=contact) for each in for_vacancy),
    ]


def aid_paragraphs(delegate: Delegate) -> tuple[str, ...]:
    """Say what aid a company is granted with a place, if any."""
    return (WITH_AID,) if delegate.organisation_id and delegate.ticket.aid_ore else ()


def offer_letters(delegate: Delegate) -> list[Letter]:
    """Tell that it is somebody's turn, until when, and what aid comes with the place."""
    aid = aid_paragraphs(delegate)
    own = LetterTemplate(
        N_("It is your turn: a place at “%(event)s”"),
        (
            N_("A place at “%(event)s” is free, and it is yours until %(until)s. Accept it before"
               " then; after that, it goes to the next."),
            N_("If you cannot come, please decline it, so that the next need not wait."),
            WHERE,
            *aid,
        ),
    )  # fmt: skip
    other = LetterTemplate(
        N_("It is the turn of %(name)s: a place at “%(event)s”"),
        (
            N_("A place at “%(event)s” is free for %(name)s, until %(until)s. You or %(name)s can"
               " accept or decline it; after that, it goes to the next."),
            *aid,
        ),
    )  # fmt: skip
    return to_both(delegate, own, other)


def offer_ends(delegate: Delegate, for_vacancy: Iterable[Person] = ()) -> list[Letter]:
    """Remind of an offer before it ends; also those asked who comes instead."""
    own = LetterTemplate(
        N_("Answer by %(until)s: your place at “%(event)s”"),
        (UNANSWERED,),
    )  # fmt: skip
    other = LetterTemplate(
        N_("Answer by %(until)s: the place of %(name)s at “%(event)s”"),
        (N_("The place that is offered to %(name)s goes to the next after %(until)s. You can accept"
            " or decline it for them."),),
    )  # fmt: skip
    asked = [ask_representative(delegate, each, other) for each in for_vacancy]
    return [*to_both(delegate, own, other), *asked]


def starts_soon(delegate: Delegate) -> list[Letter]:
    """Remind somebody with a place of when and where the event is."""
    words = LetterTemplate(N_("On %(starts)s: “%(event)s”"), (WHERE, OTHERWISE, ASK))
    values = placeholders(delegate, contact=name_contact(delegate.event))
    return to_holder(delegate, words, values=values)


def without_place(delegate: Delegate) -> list[Letter]:
    """Tell somebody who waited that there is no place, before they travel."""
    own = LetterTemplate(
        N_("We have no place for you at “%(event)s”"),
        (N_("“%(event)s” begins on %(starts)s, and we have no place to offer you. If we do after"
            " all, we write to you."), ASK),
    )  # fmt: skip
    other = LetterTemplate(
        N_("We have no place for %(name)s at “%(event)s”"),
        (N_("“%(event)s” begins on %(starts)s, and we have no place to offer %(name)s. If we do"
            " after all, we write to you."),),
    )  # fmt: skip
    return to_both(delegate, own, other, contact=name_contact(delegate.event))


def undecided(delegate: Delegate) -> list[Letter]:
    """Tell somebody whose registration nobody has approved that it is no place yet."""
    own = LetterTemplate(
        N_("Your registration for “%(event)s” is not decided yet"),
        (N_("“%(event)s” begins on %(starts)s, and we have not decided on your registration. Until"
            " we write that it is approved, you have no place."), ASK),
    )  # fmt: skip
    other = LetterTemplate(
        N_("The registration of %(name)s for “%(event)s” is not decided yet"),
        (N_("“%(event)s” begins on %(starts)s, and we have not decided on this registration. Until"
            " we write that it is approved, %(name)s has no place."),),
    )  # fmt: skip
    return to_both(delegate, own, other, contact=name_contact(delegate.event))


def expiry_letters(delegate: Delegate, for_vacancy: Iterable[Person] = ()) -> list[Letter]:
    """Tell that an offer has ended without an answer; also those asked who comes instead."""
    own = LetterTemplate(
        N_("The offer of a place at “%(event)s” has ended"),
        (N_("You did not answer in time, so we hold the place no longer. While registration is open"
            " you can register again; you then wait behind those who wait now."),),
    )  # fmt: skip
    other = LetterTemplate(
        N_("The offer of a place to %(name)s at “%(event)s” has ended"),
        (N_("Nobody answered in time, so we hold the place no longer."),),
    )
    told = [to_representative(delegate, each, other) for each in for_vacancy]
    return [*to_both(delegate, own, other), *told]


def withdrawal_letters(delegate: Delegate) -> list[Letter]:
    """Confirm that somebody does not come."""
    own = LetterTemplate(
        N_("You are not registered for “%(event)s” any more"),
        (N_("Your registration for “%(event)s” is withdrawn."),),
        with_entry=True,
    )
    other = LetterTemplate(
        N_("%(name)s does not come to “%(event)s”"),
        (N_("The registration of %(name)s for “%(event)s” is withdrawn."),),
    )
    return to_both(delegate, own, other)


def cancellation_letters(delegate: Delegate, for_vacancy: Iterable[Person] = ()) -> list[Letter]:
    """Tell that staff took a registration away, and why; also those asked who comes instead."""
    own = LetterTemplate(
        N_("Your registration for “%(event)s” is cancelled"),
        (N_("We had to cancel your registration for “%(event)s”."), WHY, ASK),
        with_entry=True,
    )
    other = LetterTemplate(
        N_("The registration of %(name)s for “%(event)s” is cancelled"),
        (N_("We had to cancel the registration of %(name)s for “%(event)s”."), WHY, ASK),
    )
    return refusal_letters(delegate, own, other, for_vacancy=for_vacancy)


def replacement_letters(delegate: Delegate) -> list[Letter]:
    """Tell the former holder that a colleague comes instead. Call it before the row changes."""
    words = LetterTemplate(
        N_("A colleague comes to “%(event)s” in your place"),
        (N_("Your place at “%(event)s” was given to a colleague. You need do nothing."),),
    )
    values, entry = placeholders(delegate), entry_for(delegate)
    letter = Letter(
        **reader(delegate),
        subject=Sentence(words.subject, values),
        paragraphs=tuple(Sentence(text, values) for text in words.paragraphs),
        button=(OPEN_EVENT, mail.link(f"/events/{delegate.event.slug}")),
        why=Sentence(N_("You get this because you were registered for this event.")),
        entry=replace(entry, cancelled=True, sequence=entry.sequence + 1),
    )
    return [letter]


def substitute_letters(delegate: Delegate) -> list[Letter]:
    """Tell the colleague that the place is theirs."""
    opening = N_("%(organisation)s gave you the place of a colleague.")
    if delegate.organisation is None or delegate.organisation.confirmed_at is None:
        opening = N_("The place of somebody else was given to you.")
    words = replace(OWN[DelegateState.CONFIRMED], paragraphs=(opening, WHERE, FOLLOWS, OTHERWISE))
    return [to_delegate(delegate, words, values=placeholders(delegate))]


def ask_representative(
    delegate: Delegate, person: Person, words: LetterTemplate, **more: object
) -> Letter:
    """Ask for something to be done with a vacant place; through the team, if it stayed behind."""
    if stayed_behind(delegate):
        words = replace(words, paragraphs=(*words.paragraphs, STAYED_BEHIND))
        more["contact"] = name_contact(delegate.event)
    return to_representative(delegate, person, words, **more)


def vacancy_letter(delegate: Delegate, person: Person, *, erased: bool = False) -> Letter:
    """Tell somebody who binds an organisation that one of its delegates has left it.

    It has no name in it: a letter that names somebody who is being erased is emptied. Who is
    `erased` may have been its guest, and never have belonged to it.
    """
    opening = N_("Somebody who is registered for “%(event)s” has left %(organisation)s.")
    if erased:
        opening = N_("Somebody who is registered for “%(event)s” with %(organisation)s is not"
                     " coming.")  # fmt: skip
    advice = N_("Withdraw the registration, and register a colleague if somebody is to come.")
    if delegate.state is DelegateState.CONFIRMED:
        advice = N_("The place stays yours. Give it to a colleague, or withdraw the registration.")
    elif delegate.state is DelegateState.OFFERED:
        advice = N_("A place is held for you until %(until)s. Accept it and give it to a colleague,"
                    " or decline it.")  # fmt: skip
    words = LetterTemplate(N_("Who comes to “%(event)s” instead?"), (opening, advice))
    if stayed_behind(delegate):
        held = [HELD_UNTIL] if delegate.state is DelegateState.OFFERED else []
        words = replace(words, paragraphs=(opening, *held))
    return ask_representative(delegate, person, words, name="")


def vacant_place_offered(delegate: Delegate, person: Person) -> Letter:
    """Tell somebody who binds an organisation that it is the turn of a delegate who has left it."""
    words = LetterTemplate(
        N_("It is your turn: a place at “%(event)s”"),
        (N_("A place at “%(event)s” is free until %(until)s for somebody who was to come with"
            " %(organisation)s. Accept it and give it to a colleague, or decline it."),
         *aid_paragraphs(delegate)),
    )  # fmt: skip
    return ask_representative(delegate, person, words)


def vacant_place_moved(delegate: Delegate, person: Person) -> Letter:
    """Tell somebody who binds an organisation that the event of its vacant place has moved."""
    words = LetterTemplate(
        N_("“%(event)s” has moved"),
        (
            N_("“%(event)s” now begins on %(starts)s, ends on %(ends)s, and takes place in"
               " %(place)s."),
            WHY,
            N_("The registration of somebody who was to come with %(organisation)s still stands."
               " Let a colleague come instead, or withdraw it."),
        ),
    )  # fmt: skip
    reason = delegate.event.quote_reason(delegate.event.move_reason)
    return ask_representative(delegate, person, words, reason=reason)


def vacant_place_cancelled(delegate: Delegate, person: Person) -> Letter:
    """Tell somebody who binds an organisation that the event of its vacant place is cancelled."""
    words = LetterTemplate(
        N_("“%(event)s” is cancelled"),
        (
            N_("“%(event)s” does not take place. The registration of somebody who was to come with"
               " %(organisation)s has ended, and nobody has to come instead."),
            WHY,
        ),
    )  # fmt: skip
    return to_representative(delegate, person, words)


def ticket_changed(delegate: Delegate, for_vacancy: Iterable[Person] = ()) -> list[Letter]:
    """Tell that the ticket is another one now; also those asked who comes instead."""
    price = describe_price(delegate)
    own = LetterTemplate(
        N_("Your ticket for “%(event)s” has changed"),
        (N_("Your ticket for “%(event)s” is now “%(ticket)s”."), *price),
    )
    other = LetterTemplate(
        N_("The ticket of %(name)s for “%(event)s” has changed"),
        (N_("The ticket of %(name)s for “%(event)s” is now “%(ticket)s”."), *price),
    )
    told = [to_representative(delegate, each, other) for each in for_vacancy]
    return [*to_both(delegate, own, other), *told]


def event_moved(delegate: Delegate) -> list[Letter]:
    """Tell that an event takes place at another time or place; the registration stays."""
    event = delegate.event
    before = InZone(event.previous_starts_at or event.starts_at, event.previous_zone or event.zone)
    moved = N_("“%(event)s” was to begin on %(before)s. It now begins on %(starts)s, ends on"
               " %(ends)s, and takes place in %(place)s.")  # fmt: skip
    if before.at == event.starts_at:
        moved = N_("“%(event)s” now begins on %(starts)s, ends on %(ends)s, and takes place in"
                   " %(place)s.")  # fmt: skip
    words = LetterTemplate(
        N_("“%(event)s” has moved"),
        (moved, WHY, *describe_standing(delegate), ASK),
        with_entry=delegate.state is DelegateState.CONFIRMED,
    )  # fmt: skip
    reason = event.quote_reason(event.move_reason)
    values = placeholders(delegate, before=before, reason=reason, contact=name_contact(event))
    return to_holder(delegate, words, values=values)


def describe_standing(delegate: Delegate) -> tuple[str, ...]:
    """Say what somebody has at an event that moved: a place, an offer, or neither yet."""
    if delegate.state is DelegateState.OFFERED:
        return (UNANSWERED,)
    if delegate.state in {DelegateState.WAITLISTED, DelegateState.REQUESTED}:
        return (
            N_("Your registration stands, but you have no place yet. We write when you get one."),
        )
    stands = N_("Your registration stands. Calendars that follow the portal move by themselves.")
    return stands, OTHERWISE


def event_cancelled(delegate: Delegate) -> list[Letter]:
    """Tell that an event does not take place, and why."""
    words = LetterTemplate(
        N_("“%(event)s” is cancelled"),
        (
            N_("“%(event)s”, which was to begin on %(starts)s in %(place)s, does not take place."
               " Your registration has ended; you need do nothing."),
            WHY,
            ASK,
        ),
        with_entry=True,
    )  # fmt: skip
    values = placeholders(delegate, contact=name_contact(delegate.event))
    return to_holder(delegate, words, values=values)


def message(delegate: Delegate, *, subject: str, text: str, writer: Actor) -> Letter:
    """Pass on what staff write to delegates."""
    letter = to_delegate(delegate, LetterTemplate("", ()), values=placeholders(delegate))
    return replace(
        letter, subject=Sentence(SAID, {"said": subject}), prose=text, written_by_id=writer.id
    )


def message_copy(
    event: Event,
    coordinator: Person,
    names: Sequence[str],
    *,
    subject: str,
    text: str,
    writer: Actor,
) -> Letter:
    """Let whoever registered delegates read what staff write to them."""
    values = {"event": Bilingual.of(event, "title"), "names": ", ".join(names)}
    return Letter(
        **mail.to(coordinator),
        subject=Sentence(SAID, {"said": subject}),
        paragraphs=(Sentence(N_("This is what we wrote to %(names)s about “%(event)s”:"), values),),
        prose=text,
        written_by_id=writer.id,
        button=(OPEN_EVENT, mail.link(f"/events/{event.slug}")),
        why=COORDINATES,
    )  # fmt: skip
