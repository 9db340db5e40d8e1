"""What the members package adds to the desk, the public home and the sitemap."""

from collections.abc import Callable, Iterator
from datetime import date, datetime, time, timedelta
from zoneinfo import ZoneInfo

from flask import url_for

from portal.core.wording import N_, Sentence
from portal.members import desk
from portal.members.accounts.queries import mfa_resets
from portal.members.desk_query import DeskTask
from portal.members.imports import queries as import_queries
from portal.members.memberships.queries import (
    pending_applications,
    pending_tier_requests,
    proposed_exclusions,
    renewals,
)
from portal.members.organisations.queries import directory, domain_tasks, staff_tasks
from portal.members.organisations.rules.memberships import RENEWAL_NOTICE
from portal.members.privacy.queries import open_requests
from portal.models import Actor
from portal.platform import cluster, language
from portal.platform.cluster import end_of_day
from portal.web.panels import DeskItem, Panel


def task_lines(*, actor: Actor, now: datetime) -> Iterator[DeskItem]:
    """Say what waits for this person in our room: at most three statements."""
    if not actor.verified:
        yield confirm_address()
    for task in desk.tasks(actor=actor, now=now):
        yield LINES[task.kind](task)
    if actor.standings:
        yield from renewal_lines(actor=actor, now=now)


def confirm_address() -> DeskItem:
    """Ask somebody to prove their address."""
    return DeskItem(
        title=Sentence(N_("Confirm your e-mail address")),
        why=Sentence(N_("We sent you an e-mail. Until you press its button you can only look.")),
        endpoint="members.confirm_address",
    )


def no_organisation(_task: DeskTask) -> DeskItem:
    """Invite somebody to register their organisation."""
    return DeskItem(
        title=Sentence(N_("Register your organisation")),
        why=Sentence(N_("Then you can apply for it and invite your colleagues.")),
        endpoint="members.new_organisation",
    )


def join_request_line(task: DeskTask) -> DeskItem:
    """Point to a request to join."""
    words = {"name": task.name, "organisation": task.slug}
    return DeskItem(
        title=Sentence(N_("%(name)s asks to join %(organisation)s"), words),
        why=Sentence(N_("Let them join if you know them; decline if you do not.")),
        endpoint="members.answer_request",
        values={"id": task.id},
        since=task.at,
    )


def asked_to_join_line(task: DeskTask) -> DeskItem:
    """Tell somebody that the organisation which they asked to join has not answered."""
    return DeskItem(
        title=Sentence(N_("You asked to join %(name)s"), {"name": task.name}),
        why=Sentence(N_("Its administrator answers, and you get an e-mail.")),
        endpoint="members.withdraw_request",
        values={"id": task.id},
        since=task.at,
        waits=False,
    )


def privacy_request_line(task: DeskTask) -> DeskItem:
    """Point staff to what somebody asks about their own data."""
    return DeskItem(
        title=Sentence(N_("Answer %(name)s, who asks about their own data"), {"name": task.name}),
        why=Sentence(N_("We owe an answer within a calendar month.")),
        endpoint="members.privacy_request",
        values={"id": task.id},
        due=task.at,
    )


def invitation_line(task: DeskTask) -> DeskItem:
    """Point somebody to an invitation."""
    return DeskItem(
        title=Sentence(N_("You are invited to join %(name)s"), {"name": task.name}),
        why=Sentence(N_("Accept the invitation or decline it.")),
        endpoint="members.invitation",
        values={"key": task.id},
        due=task.at,
    )


def succession_line(task: DeskTask) -> DeskItem:
    """Point to a role that needs somebody new."""
    slug, _break, organisation = task.slug.partition("\n")
    words = {"who": task.name, "organisation": organisation}
    return DeskItem(
        title=Sentence(N_("Name a successor for %(who)s at %(organisation)s"), words),
        why=Sentence(N_("Choose a colleague or invite one.")),
        endpoint="members.hand_over",
        values={"slug": slug, "id": task.id},
        since=task.at,
    )


def identity_proposal_line(task: DeskTask) -> DeskItem:
    """Point staff to a change that an organisation proposes."""
    return DeskItem(
        title=Sentence(N_("%(name)s asks for another name or number"), {"name": task.name}),
        why=Sentence(N_("Compare it with the register, then make the change or decline it.")),
        endpoint="members.proposal",
        values={"slug": task.slug, "id": task.id},
        since=task.at,
    )


def application_line(task: DeskTask) -> DeskItem:
    """Point staff to an application for membership that waits for their answer."""
    return DeskItem(
        title=Sentence(N_("%(name)s applies for membership"), {"name": task.name}),
        why=Sentence(N_("They are promised an answer by %(day)s."), {"day": day_of(task.at)}),
        endpoint="members.handle_joining",
        values={"id": task.id},
        due=task.at and end_of_day(task.at),
    )


def renewals_line(task: DeskTask) -> DeskItem:
    """Point staff to the members whose next year nobody has entered."""
    title = N_("Renew one membership") if task.slug == "1" else N_("Renew %(number)s memberships")
    first = date.fromisoformat(task.name)
    return DeskItem(
        title=Sentence(title, {"number": task.slug}),
        why=Sentence(N_("You see who it is before anything is renewed.")),
        endpoint="members.new_renewals",
        due=datetime.combine(first, time(), ZoneInfo(language.zone())),
    )


def own_application_line(
    title: str, why: str, *, waits: bool, due: bool
) -> Callable[[DeskTask], DeskItem]:
    """Return what points people to the application of their organisation in one state."""

    def make_line(task: DeskTask) -> DeskItem:
        """Make the line of one application."""
        gaps = {"name": task.name, "day": day_of(task.at)}
        return DeskItem(
            title=Sentence(title, gaps),
            why=Sentence(why, gaps),
            endpoint="members.joining",
            values={"id": task.id},
            due=end_of_day(task.at) if due and task.at else None,
            since=None if due else task.at,
            waits=waits,
        )

    return make_line


def day_of(moment: datetime) -> date:
    """Return the date of a moment in the cluster's time zone."""
    return cluster.today(now=moment)


#: What applicants read on their desk, by the state of the application.
GOING = {
    "draft": own_application_line(
        N_("Finish the application of %(name)s for membership"),
        N_("Nothing is sent yet."),
        waits=True,
        due=False,
    ),
    "asked": own_application_line(
        N_("Answer a question about the membership of %(name)s"),
        N_("Answer by %(day)s, or we take the application as withdrawn."),
        waits=True,
        due=True,
    ),
    "submitted": own_application_line(
        N_("The application of %(name)s for membership"),
        N_("It is with us; you have an answer by %(day)s."),
        waits=False,
        due=True,
    ),
    "deferred": own_application_line(
        N_("The application of %(name)s for membership"),
        N_("It is put off. Its page says until when, and why."),
        waits=False,
        due=False,
    ),
}


def domain_offer_line(task: DeskTask) -> DeskItem:
    """Offer somebody new to ask for a place where they have an address."""
    return DeskItem(
        title=Sentence(N_("Ask to join %(name)s"), {"name": task.name}),
        why=Sentence(N_("Your address is at its domain. Its administrator answers.")),
        endpoint="members.ask_by_domain",
        values={"slug": task.slug},
    )


def line_for(
    title: str, why: str, endpoint: str, *, by: str = "id"
) -> Callable[[DeskTask], DeskItem]:
    """Return what points to one thing that waits, found by its id or by the organisation’s slug."""

    def make_line(task: DeskTask) -> DeskItem:
        """Make the line of one thing."""
        return DeskItem(
            title=Sentence(title, {"name": task.name, "domain": task.name}),
            why=Sentence(why),
            endpoint=endpoint,
            values={by: getattr(task, by)},
            since=task.at,
        )

    return make_line


def first_step(title: str, why: str, endpoint: str) -> Callable[[DeskTask], DeskItem]:
    """Return what points a new administrator to something that the portal needs first."""
    return lambda task: DeskItem(
        title=Sentence(title), why=Sentence(why), endpoint=endpoint, since=task.at
    )


LINES = {
    desk.KINDS: first_step(
        N_("First: add your kinds of membership"),
        N_("Members, prices and votes follow from them."),
        "members.tiers",
    ),
    desk.COLLEAGUES: first_step(
        N_("Then: let your colleagues in"),
        N_("Some decisions take two people of the office."),
        "members.staff_people",
    ),
    desk.MEMBERS: first_step(
        N_("Then: bring in the list of your members"),
        N_("From Excel or CSV. You see what would happen before anything is written."),
        "members.new_import",
    ),
    import_queries.INVITE: first_step(
        N_("Invite the people whom you brought in"),
        N_("Nobody has written to them yet, and they have no password."),
        "members.invite_people",
    ),
    desk.REGISTER: no_organisation,
    mfa_resets.LOST: line_for(
        N_("%(name)s lost what they sign in with"),
        N_("Two administrators have to agree before their factors are taken away."),
        "members.removal",
    ),
    proposed_exclusions.EXCLUDE: line_for(
        N_("Shall %(name)s be excluded?"),
        N_("A proposal waits for a decision."),
        "members.exclusion",
    ),
    import_queries.CONFIRM_LIST: line_for(
        N_("Confirm the list of members that %(name)s has confirmed"),
        N_("It makes members of a kind that two have to approve."),
        "members.member_import",
    ),
    import_queries.FINISH_LIST: line_for(
        N_("Finish the import that %(name)s has confirmed"),
        N_("It no longer takes two. Nothing is written yet."),
        "members.member_import",
    ),
    pending_tier_requests.WISH: line_for(
        N_("%(name)s asks for another year or another kind of membership"),
        N_("Agree to it, or say why not."),
        "members.tier_request",
    ),
    **GOING,
    pending_applications.DECIDE: application_line,
    open_requests.OWED: privacy_request_line,
    staff_tasks.SUCCEED: succession_line,
    staff_tasks.LOOK_OVER: identity_proposal_line,
    staff_tasks.IN_REGISTER: line_for(
        N_("The register says something new about %(name)s"),
        N_("It has another name there, or has ended. Take it over, or leave it."),
        "members.company_record",
        by="slug",
    ),
    staff_tasks.BRING_TOGETHER: line_for(
        N_("Is %(name)s here twice?"),
        N_("A colleague proposes to bring two together. A second person decides."),
        "members.merge",
    ),
    domain_tasks.OFFER: domain_offer_line,
    domain_tasks.LOOK_AT: line_for(
        N_("Is %(domain)s theirs?"),
        N_("An organisation named this domain as its own. Confirm it or remove it."),
        "members.domains",
        by="slug",
    ),
    desk.CONFIRM: line_for(
        N_("Confirm %(name)s"),
        N_("Somebody registered it, and nobody has looked at it yet."),
        "members.organisation",
        by="slug",
    ),
    desk.ANSWER: line_for(
        N_("%(name)s would like to join"),
        N_("Somebody asks about membership and waits for an answer."),
        "members.enquiry",
    ),
    renewals.DUE: renewals_line,
    desk.LET_IN: join_request_line,
    desk.ACCEPT: invitation_line,
    desk.ASKED: asked_to_join_line,
}

OTHERS_RENEW = N_(
    "The last period ended on %(day)s. It lapses on %(lapse)s unless a representative renews it."
)


def renewal_lines(*, actor: Actor, now: datetime) -> Iterator[DeskItem]:
    """Tell an organisation's people when its membership runs out."""
    today = cluster.today(now=now)
    for row in desk.last_periods(actor=actor, until=today + RENEWAL_NOTICE, now=now):
        is_over = row.to_on <= today
        advice = renewal_advice(is_over=is_over, has_asked=row.has_asked, renews=row.is_renewable)
        waits = is_over and not row.has_asked
        if waits and not actor.represents(row.id):
            advice, waits = OTHERS_RENEW, False
        yield DeskItem(
            title=Sentence(N_("The membership of %(name)s is due for renewal"), {"name": row.name}),
            why=Sentence(
                advice,
                {"day": row.to_on - timedelta(days=1), "lapse": row.to_on + cluster.grace()},
            ),
            endpoint="members.membership",
            values={"slug": row.slug},
            waits=waits,
        )


def renewal_advice(*, is_over: bool, has_asked: bool, renews: bool = True) -> str:
    """Say what people do about a membership that runs out, or `is_over` and not renewed."""
    if has_asked:
        return N_("You have asked us about it already. We owe you the answer; you need do nothing.")
    if is_over:
        return N_("The last period ended on %(day)s. Renew it before it lapses on %(lapse)s.")
    if not renews:
        return N_("It runs until %(day)s, and is not renewed while it is suspended.")
    return N_("It runs until %(day)s. You need do nothing but tell us if it should end.")


def on_home(*, now: datetime) -> Panel | None:
    """Show some members on the public home."""
    members = directory.members_on_home(now=now)
    if not members:
        return None
    return Panel(template="members/on_home.html", rank=20, context={"members": members})


def in_sitemap(*, now: datetime) -> Iterator[str]:
    """Name our public pages."""
    for endpoint in ("members.directory", "members.join"):
        yield url_for(endpoint)
    for slug in directory.public_addresses(now=now):
        yield url_for("members.show", slug=slug)
