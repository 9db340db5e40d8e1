"""One piece of news for many applicants of a call."""

from collections.abc import Callable, Collection, Sequence
from datetime import datetime

from portal.models import Application, Person
from portal.platform import mail
from portal.platform.mail import Letter
from portal.programmes.queries.applications import applicants_of_each


def write_to_applicants(
    applications: Collection[Application],
    write: Callable[[Application, Sequence[Person]], Sequence[Letter]],
    *,
    now: datetime,
) -> None:
    """Queue the letters about some applications together: they may be thousands."""
    people = applicants_of_each(applications, now=now)
    mail.queue(*(letter for each in applications for letter in write(each, people[each.id])))
