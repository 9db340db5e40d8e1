"""What the site shows on people's desks."""

from collections.abc import Iterable
from datetime import datetime, timedelta

from portal.core.wording import N_, Sentence
from portal.models import Actor, MailOutage
from portal.platform import mail, mail_outages, outages
from portal.site import policy, queries
from portal.web.panels import DeskItem

#: Whoever has not changed a text in this time is content with it.
CONTENT = timedelta(days=30)
#: Longer than a restart takes, so that an upgrade alarms nobody.
WORKER_SILENCE = timedelta(minutes=5)
#: A job that nobody can mend leaves the desk after this time; “Failed work” keeps it.
FAILURE_SHOWN = timedelta(days=30)


def site_lines(*, actor: Actor, now: datetime) -> Iterable[DeskItem]:
    """Tell editors of first pages, and administrators of e-mail and of jobs: one statement."""
    if not policy.editor(actor):
        return []
    facts = queries.desk_facts(failed_after=now - FAILURE_SHOWN)
    lines = []
    if policy.administrator(actor):
        lines = [
            stopped_worker(facts.worker_last_heard, now=now),
            no_mail_server() or unsent_mail(facts.mail_outage, facts.failed_letters, now=now),
            failed_work(facts.other_failed_jobs),
        ]
    return [line for line in (*lines, first_pages(facts.first_pages_since, now=now)) if line]


def stopped_worker(last_heard: datetime | None, *, now: datetime) -> DeskItem | None:
    """Tell administrators that no worker runs: pages work without one, so nobody else notices."""
    if last_heard is None or now - last_heard <= WORKER_SILENCE:
        return None
    return DeskItem(
        title=Sentence(N_("Work in the background has stopped")),
        why=Sentence(
            N_("No e-mail leaves and nobody is reminded. Whoever runs the portal has to start"
               " “portal worker”; it then catches up.")
        ),
        endpoint="site.failed_jobs",
        since=last_heard,
        outage=True,
    )  # fmt: skip


def no_mail_server() -> DeskItem | None:
    """Tell administrators of a real portal that its letters end in a folder."""
    if not mail.reaches_nobody():
        return None
    return DeskItem(
        title=Sentence(N_("E-mail does not leave the portal")),
        why=Sentence(
            N_("Letters are only written into a folder on the server, and nobody gets them. Whoever"
               " runs the portal has to set MAIL_URL.")
        ),
        endpoint="site.failed_jobs",
        outage=True,
    )  # fmt: skip


def first_pages(since: datetime | None, *, now: datetime) -> DeskItem | None:
    """Remind editors that the first texts were written by somebody who does not know them."""
    if since is None or now - since >= CONTENT:
        return None
    return DeskItem(
        title=Sentence(N_("Make the first pages your own")),
        why=Sentence(
            N_("The portal came with texts about the cluster, privacy and terms. Read them, change"
               " what is not so, and publish each: also one that is right as it is.")
        ),
        endpoint="site.pages",
        since=since,
    )  # fmt: skip


def unsent_mail(outage: MailOutage | None, number: int, *, now: datetime) -> DeskItem | None:
    """Tell administrators that e-mail does not leave, and what to do."""
    if outage and mail_outages.alerts_administrators(outage, now=now):
        return DeskItem(
            title=Sentence(N_("E-mail does not leave the portal")),
            why=Sentence(outage.fault.label),
            endpoint="site.failed_jobs",
            since=outage.since,
            outage=True,
        )
    if not number:
        return None
    return DeskItem(
        title=Sentence(N_("E-mails that could not be sent: %(number)s"), {"number": number}),
        why=Sentence(N_("The portal tried for two days. See why, then try again or discard them.")),
        endpoint="site.failed_jobs",
    )


def failed_work(number: int) -> DeskItem | None:
    """Tell administrators of jobs that were given up: who waits for them cannot see why."""
    if not number:
        return None
    return DeskItem(
        title=Sentence(N_("Work in the background that failed: %(number)s"), {"number": number}),
        why=Sentence(
            N_("A report, an import or a reminder may be waiting. See why, and try again.")
        ),
        endpoint="site.failed_jobs",
        outage=True,
    )


def failures(*, actor: Actor, now: datetime) -> Iterable[DeskItem]:
    """Tell administrators what to do about parts outside the portal that failed just now."""
    if not policy.administrator(actor):
        return
    for advice in outages.recent_remedies():
        yield DeskItem(
            title=Sentence(N_("Something that the portal needs failed in the last minutes")),
            why=Sentence(advice),
            endpoint="site.failed_jobs",
            since=now,
            outage=True,
        )


def alerts(*, actor: Actor, now: datetime) -> Iterable[DeskItem]:
    """Return what the page of failed work repeats of the desk, since those lines lead to it."""
    worker = stopped_worker(queries.worker_last_heard(), now=now)
    lines = (worker, no_mail_server(), *failures(actor=actor, now=now))
    return [line for line in lines if line]
