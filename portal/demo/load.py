"""Loading the demo: all of it in one transaction, or nothing."""

import secrets
from datetime import datetime

from sqlalchemy import select, update

from portal.core import clock
from portal.core.errors import Refused
from portal.core.wording import N_, Sentence
from portal.demo import illustrations, pictures
from portal.demo.calendar import Calendar
from portal.demo.content import articles, organisations, read
from portal.demo.scenes import (
    aid,
    applications,
    assessments,
    bodies,
    change_requests,
    cluster,
    cohorts,
    decisions,
    events,
    factors,
    figures,
    follow_up,
    initiatives,
    invitations,
    label,
    meetings,
    membership_applications,
    memberships,
    mentors,
    news,
    organisations as organisations_scene,
    privacy,
    programmes,
    report,
    reviews,
    strategy,
    votes,
)
from portal.demo.steps import Demo
from portal.extensions import db
from portal.members.organisations import jobs
from portal.members.organisations.service import company_figures
from portal.models import Cluster, Counter, Job, MailState, OutgoingMail, Person
from portal.platform import passwords
from portal.platform.database import begin, transaction
from portal.site.jobs import ask_rates

#: Where the day is kept that the demo's dates are counted from.
DAY = "demo-day"
NOT_EMPTY = Sentence(
    N_("The demo is loaded into an empty database alone, and this one holds something already.")
)


def load(*, password: str, now: datetime) -> None:
    """Load the demo into a database that holds nothing.

    Raises Refused when there is a cluster or a person. Hashes and pictures are made first.
    """
    begin(writing=False)
    require_empty_portal()
    demo = Demo(Calendar.of(read("cluster")["cluster"]["zone"], now=now), now)
    password_hash = passwords.hash_password(password)
    locked_hash = passwords.hash_password(secrets.token_urlsafe())  # nobody knows its password
    for entry in organisations():
        mark, palette = entry["logo"].split()
        demo.uploads[entry["key"]] = pictures.upload(mark, palette, entry["key"])
    demo.uploads |= (
        applications.draw_decks() | meetings.draw_papers() | assessments.draw_documents()
    )
    for entry in articles():
        if "picture" in entry:
            demo.uploads[entry["picture"]] = illustrations.upload(entry["picture"])
    schedule(demo, password_hash=password_hash, locked_hash=locked_hash)
    with transaction():
        require_empty_portal()
        demo.run()
        mark_mail_and_jobs_done()
        db.session.add(Counter(series=DAY, value=demo.calendar.today.toordinal()))
    with clock.at(now):
        ask_registers()
        assessments.make_archive()


def ask_registers() -> None:
    """Ask the demo's own registers at once, as the worker does later a little at a time."""
    jobs.ask_registers()
    for _ in range(len(organisations()) // company_figures.MOST + 1):
        jobs.ask_figures()
    ask_rates()


def require_empty_portal() -> None:
    """Refuse a database that has a cluster or a person."""
    if db.session.scalar(select(Cluster.id)) or db.session.scalar(select(Person.id).limit(1)):
        raise Refused(NOT_EMPTY)


def schedule(demo: Demo, *, password_hash: str, locked_hash: str) -> None:
    """Schedule all that happened."""
    cluster.schedule(demo, password_hash=password_hash)
    factors.schedule(demo, locked_hash=locked_hash)
    organisations_scene.schedule(demo, password_hash=password_hash, locked_hash=locked_hash)
    invitations.schedule(demo, locked_hash=locked_hash)
    membership_applications.schedule(demo)
    memberships.schedule(demo)
    programmes.schedule(demo)
    applications.schedule(demo)
    decisions.schedule(demo)
    reviews.schedule(demo)
    cohorts.schedule(demo)
    figures.schedule(demo)
    follow_up.schedule(demo)
    aid.schedule(demo)
    report.schedule(demo)
    mentors.schedule(demo, password_hash=password_hash)
    events.schedule(demo)
    bodies.schedule(demo)
    strategy.schedule(demo)
    votes.schedule(demo)
    meetings.schedule(demo)
    assessments.schedule(demo, locked_hash=locked_hash)
    news.schedule(demo)
    initiatives.schedule(demo)
    change_requests.schedule(demo, locked_hash=locked_hash)
    privacy.schedule(demo)
    label.schedule(demo)  # last, since it looks at all the others


def mark_mail_and_jobs_done() -> None:
    """Mark all mail as sent on its day, and all jobs as done."""
    letters = update(OutgoingMail).values(state=MailState.SENT, sent_at=OutgoingMail.created_at)
    db.session.execute(letters)
    open_jobs = update(Job).where(Job.done_at.is_(None)).values(done_at=Job.run_at)
    db.session.execute(open_jobs)
