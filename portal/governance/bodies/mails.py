"""Letters about seats, and the chair's letters to a body."""

from dataclasses import replace
from datetime import datetime

from portal.core.wording import N_, Bilingual, Sentence
from portal.governance.bodies import policy
from portal.governance.bodies.rules import DAY
from portal.models import Actor, Body, BodySeat, GovernanceAudience, Person, SeatRequest
from portal.platform import language, mail
from portal.platform.invitees import lead_to
from portal.platform.mail import Letter

SITS = N_("You get this because you have a seat in “%(body)s”.")
ASKED = N_("You get this because you asked for a seat in “%(body)s”.")
LEADS = N_("You get this because you lead “%(body)s”.")
SPEAKS = N_("You get this because you may act for %(organisation)s.")
OPEN = Sentence(N_("Open the page"))
OPEN_DESK = Sentence(N_("Open your desk"))
SAID = "%(said)s"


def values(row: BodySeat | SeatRequest) -> dict[str, object]:
    """Return the placeholder values of letters about a seat."""
    placeholders: dict[str, object] = {
        "body": Bilingual.of(row.body, "name"),
        "name": row.person.name,
    }
    if row.organisation is not None:
        placeholders["organisation"] = row.organisation.display_name
    return placeholders


def page_of(body: Body) -> str:
    """Return where a body has its page."""
    return mail.link(f"/boards/{body.slug}")


def has_rules_to_accept(seat: BodySeat) -> bool:
    """Tell whether a seat does not count yet, since its person has to accept the rules first."""
    return seat.body.rivals and seat.rules_id is None


def first_page(seat: BodySeat, *, counts: bool) -> str:
    """Return where somebody with a new seat goes: a closed body is hidden until the seat counts."""
    if has_rules_to_accept(seat):
        return f"/boards/seats/{seat.id}/rules"
    is_public = seat.body.audience is GovernanceAudience.EVERYBODY
    return f"/boards/{seat.body.slug}" if counts or is_public else "/desk"


def appointment_letter(seat: BodySeat, *, belongs: bool, now: datetime) -> Letter:
    """Tell somebody that they have a seat, and what it waits for if it does not count yet."""
    day = language.day_of(seat.starts_at, language.zone())
    about = values(seat) | {"role": seat.role, "day": day}
    if seat.deputy_of:
        about["principal"] = seat.deputy_of.person.name
    if seat.ends_at:
        about["last"] = language.day_of(seat.ends_at, language.zone()) - DAY
    rules = N_("Companies that compete sit here together. Read the rules on competition, and accept"
               " them: your seat counts from then on.")  # fmt: skip
    whose = N_("You sit there for %(organisation)s, as long as you belong to it.")
    if not belongs:
        whose = N_("You sit there for %(organisation)s. Your seat counts once you belong to it in"
                   " the portal: ask to join it there, or have it invite you.")  # fmt: skip
    texts = (
        N_("Hello %(name)s,"),
        N_("You have a seat in “%(body)s”: %(role)s, from %(day)s."),
        *((N_("You are the deputy of %(principal)s."),) if seat.deputy_of else ()),
        *((N_("Your term lasts until %(last)s."),) if seat.ends_at else ()),
        *((whose,) if seat.organisation else ()),
        *((rules,) if has_rules_to_accept(seat) else ()),
    )
    page = first_page(seat, counts=belongs and seat.starts_at <= now)
    return Letter(
        **mail.to(seat.person),
        subject=Sentence(N_("Your seat in “%(body)s”"), about),
        paragraphs=tuple(Sentence(text, about) for text in texts),
        **lead_to(seat.person, page, OPEN, now=now),
        why=Sentence(SITS, about),
    )


def rules_to_accept(seat: BodySeat) -> Letter:
    """Ask somebody who sits in a body to accept the rules on competition."""
    about = values(seat)
    text = N_("Competing companies now sit together in “%(body)s”. Read and accept the rules on"
              " competition: until you do, your seat does not count.")  # fmt: skip
    return Letter(
        **mail.to(seat.person),
        subject=Sentence(N_("Please accept the rules on competition for “%(body)s”"), about),
        paragraphs=(Sentence(N_("Hello %(name)s,"), about), Sentence(text, about)),
        button=(Sentence(N_("Read the rules")), mail.link(f"/boards/seats/{seat.id}/rules")),
        why=Sentence(SITS, about),
    )


def seat_ended_letter(seat: BodySeat) -> Letter:
    """Tell somebody that their seat has ended, and whether leaving an organisation ended it."""
    about = values(seat)
    text = N_("Your seat in “%(body)s” has ended. Thank you for your work.")
    if seat.awaits_successor and seat.organisation:
        text = N_("You do not belong to %(organisation)s any more, so your seat in “%(body)s” has"
                  " ended. Thank you for your work.")  # fmt: skip
    return Letter(
        **mail.to(seat.person),
        subject=Sentence(N_("Your seat in “%(body)s” has ended"), about),
        paragraphs=(
            Sentence(N_("Hello %(name)s,"), about),
            Sentence(text, about),
        ),
        why=Sentence(N_("You get this because you had a seat in “%(body)s”."), about),
    )


def seat_withdrawn_letter(seat: BodySeat) -> Letter:
    """Tell somebody that a seat or a term of theirs does not begin after all."""
    about = values(seat) | {"day": language.day_of(seat.starts_at, language.zone())}
    text = N_("Your term in “%(body)s” that was to begin on %(day)s is taken back.")
    return Letter(
        **mail.to(seat.person),
        subject=Sentence(N_("Your seat in “%(body)s”"), about),
        paragraphs=(Sentence(N_("Hello %(name)s,"), about), Sentence(text, about)),
        why=Sentence(N_("You get this because you had a seat in “%(body)s”."), about),
    )


def successor_wanted(seat: BodySeat, reader: Person) -> Letter:
    """Ask an organisation for a successor of somebody who left it. In a board the office does."""
    about = values(seat)
    departure_text = N_(
        "%(name)s sat in “%(body)s” for %(organisation)s, and does not belong to it any more."
    )
    names = seat.body.kind in policy.GROUPS
    next_one = N_("The seat waits for somebody else of yours. Name a successor from your desk.")
    if not names:
        next_one = N_("Our office sees to a successor. Tell us if you would like to suggest one.")
    return Letter(
        **mail.to(reader),
        subject=Sentence(N_("A seat of %(organisation)s in “%(body)s” is empty"), about),
        paragraphs=(Sentence(departure_text, about), Sentence(next_one)),
        # The seat's own page closes to them once a colleague has named somebody.
        button=(OPEN_DESK, mail.link("/desk")) if names else None,
        why=Sentence(SPEAKS, about),
    )


def successor_after_merge(seat: BodySeat, reader: Person, *, former: str) -> Letter:
    """Do the same for a seat that was held for an organisation which is now a part of theirs."""
    text = N_("%(name)s sat in “%(body)s” for %(former)s, which is now a part of %(organisation)s."
              " The seat ended with that.")  # fmt: skip
    letter = successor_wanted(seat, reader)
    cause = Sentence(text, values(seat) | {"former": former})
    return replace(letter, paragraphs=(cause, *letter.paragraphs[1:]))


def seat_request_letter(request: SeatRequest, reader: Person) -> Letter:
    """Tell who leads a body that somebody would like a seat."""
    about = values(request) | {"message": request.message}
    texts = [N_("%(name)s of %(organisation)s would like a seat in “%(body)s”.")]
    texts += [N_("They write: %(message)s")] if request.message else []
    return Letter(
        **mail.to(reader),
        subject=Sentence(N_("%(name)s would like a seat in “%(body)s”"), about),
        paragraphs=tuple(Sentence(text, about) for text in texts),
        button=(Sentence(N_("Answer")), page_of(request.body)),
        why=Sentence(LEADS, about),
    )


def request_declined_letter(request: SeatRequest, reason: str) -> Letter:
    """Tell somebody that they get no seat, and why if that was said."""
    about = values(request) | {"reason": reason}
    texts = [
        N_("Hello %(name)s,"),
        N_("Thank you for asking. There is no seat for you in “%(body)s” at the moment."),
    ]
    texts += ["%(reason)s"] if reason else []
    return Letter(
        **mail.to(request.person),
        subject=Sentence(N_("Your request for a seat in “%(body)s”"), about),
        paragraphs=tuple(Sentence(text, about) for text in texts),
        why=Sentence(ASKED, about),
    )


def request_lapsed_letter(request: SeatRequest) -> Letter:
    """Tell somebody that their request ended with the role in which they made it."""
    text = N_("Your request has lapsed, because your role at %(organisation)s ended. You can ask"
              " again.")  # fmt: skip
    paragraphs = (Sentence(text, values(request)),)
    return replace(request_declined_letter(request, ""), paragraphs=paragraphs)


def letter_from_chair(
    body: Body, reader: Person, *, subject: str, text: str, writer: Actor
) -> Letter:
    """Send the chair's message to one person; replies go to the chair."""
    about = {"body": Bilingual.of(body, "name"), "writer": writer.name, "said": subject}
    return Letter(
        **mail.to(reader),
        subject=Sentence(SAID, about),
        paragraphs=(Sentence(N_("%(writer)s writes to everybody in “%(body)s”:"), about),),
        prose=text,
        written_by_id=writer.id,
        button=(OPEN, page_of(body)),
        why=Sentence(SITS, about),
    )
