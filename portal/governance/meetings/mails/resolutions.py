"""Letters to whoever sees to a resolution, and to whoever did."""

from datetime import datetime

from portal.core.wording import N_, Sentence
from portal.models import FollowUp, Person, Resolution
from portal.platform import invitees, mail
from portal.platform.mail import Letter

OPEN = Sentence(N_("Open the resolution"))


def to_owner(follow_up: FollowUp, owner: Person, *, now: datetime) -> Letter:
    """Tell somebody that they see to a resolution, and by when."""
    resolution = follow_up.resolution
    values = {"number": resolution.number, "title": resolution.titles, "due": follow_up.due_on}
    by = N_("It is to be done by %(due)s, and stays on your desk until you say that it is.")
    open_ended = N_("It stays on your desk until you say that it is done.")
    return Letter(
        **mail.to(owner),
        subject=Sentence(N_("You see to resolution %(number)s: %(title)s"), values),
        paragraphs=(
            Sentence(N_("You were chosen to see to “%(title)s”."), values),
            Sentence(by if follow_up.due_on else open_ended, values),
        ),
        **invitees.lead_to(owner, f"/resolutions/{resolution.id}", OPEN, now=now),
        why=Sentence(N_("You get this because you were named in resolution %(number)s."), values),
    )


def to_former_owner(resolution: Resolution, owner: Person) -> Letter:
    """Tell somebody that they do not see to a resolution any more, and perhaps may not read it."""
    values = {"number": resolution.number, "title": resolution.titles}
    text = N_("It is off your desk: somebody else sees to it, or nobody has to any more.")
    return Letter(
        **mail.to(owner),
        subject=Sentence(N_("You need not see to resolution %(number)s: %(title)s"), values),
        paragraphs=(Sentence(text),),
        why=Sentence(N_("You get this because you were named in resolution %(number)s."), values),
    )
