"""Articles are written, proposed, answered, published, changed and archived."""

from collections.abc import Callable
from datetime import datetime

from portal.demo.content import Entry, articles
from portal.demo.steps import Demo, Step, one
from portal.models import Actor, Audience, MembershipTier
from portal.news.service import articles as article_service, proposals, publication
from portal.news.service.articles import Details, Text

#: Who looks after the news.
EDITOR = "editor"
CREDIT = "Fjord Media Cluster"


def schedule(demo: Demo) -> None:
    """Add every article, from its first words to where it stands now."""
    at = demo.calendar.at
    for entry in articles():
        begin, first = (
            (propose_article, "proposed") if "proposed" in entry else (make_article, "made")
        )
        demo.add(at(entry[first]), begin, entry)
        for name, step in STEPS.items():
            if name in entry:
                demo.add(at(entry[name]), step, entry)
        for edit in entry.get("edit", ()):
            demo.add(at(edit["at"]), edit_article, entry, edit)
            if "published" in edit:
                demo.add(at(edit["published"]), editor_step(publication.publish_version), entry)


def make_article(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Let the editor begin an article."""
    actor = demo.actor(EDITOR, now=now)
    row = article_service.make_article(text_of(demo, entry), details_of(demo, entry, actor=actor),
                               actor=actor, now=now)  # fmt: skip
    demo.articles[entry["key"]] = row


def propose_article(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Let a member propose news about themselves."""
    row = proposals.propose_news(
        demo.organisations[entry["proposed_for"]],
        text_of(demo, entry),
        language=entry["language"],
        actor=demo.actor(entry["by"], now=now),
        now=now,
    )
    demo.articles[entry["key"]] = row


def text_of(demo: Demo, entry: Entry, *, added: str = "") -> Text:
    """Return what an article says, with what was added to it later."""
    has_picture = "picture" in entry
    return Text(
        title=entry["title"],
        standfirst=entry["standfirst"],
        body=entry["body"].strip() + added.rstrip(),
        picture=demo.uploads[entry["picture"]] if has_picture and not added else None,
        alternative=entry["alternative"] if has_picture else "",
        credit=CREDIT if has_picture else "",
    )


def details_of(demo: Demo, entry: Entry, *, actor: Actor) -> Details:
    """Return an article's language, byline, audience and subjects."""
    tier = one(MembershipTier, code=entry["tier"]).id if "tier" in entry else None
    return Details(
        language=entry["language"],
        byline=entry.get("byline", actor.name),
        audience=Audience.of(entry.get("audience", "public")),
        tier_id=tier,
        tags=[demo.tags[key] for key in entry["tags"]],
        organisations=[demo.organisations[key] for key in entry.get("about", ())],
        success=entry.get("success", False),
    )


def take_up_proposal(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Let the editor take up what a member proposed, and fill in its details."""
    actor, row = demo.actor(EDITOR, now=now), demo.articles[entry["key"]]
    proposals.take_up(row, actor=actor, now=now)
    details = details_of(demo, entry, actor=actor)
    article_service.edit_details(row, details, version=row.version, actor=actor, now=now)


def decline_proposal(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Let the editor say why a proposal becomes no article."""
    row, actor = demo.articles[entry["key"]], demo.actor(EDITOR, now=now)
    proposals.decline_proposal(row, entry["answer"], actor=actor, now=now)


def withdraw_proposal(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Let the member withdraw a proposal."""
    row, actor = demo.articles[entry["key"]], demo.actor(entry["by"], now=now)
    proposals.withdraw_proposal(row, actor=actor, now=now)


def publish_article(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Let readers see an article, at once or from a later moment on."""
    at = demo.calendar.at(entry["out"]) if "out" in entry else None
    row, actor = demo.articles[entry["key"]], demo.actor(EDITOR, now=now)
    publication.publish_article(row, at=at, zone=demo.calendar.zone, actor=actor, now=now)


def edit_article(demo: Demo, entry: Entry, edit: Entry, *, now: datetime) -> None:
    """Write a new version of an article, which readers do not see yet."""
    row, actor = demo.articles[entry["key"]], demo.actor(EDITOR, now=now)
    text = text_of(demo, entry, added="\n" + edit["added"])
    article_service.edit_text(row, text, version=row.version, actor=actor, now=now)


def editor_step(action: Callable[..., None]) -> Step:
    """Make a step of an editor's action that takes only the article."""

    def step(demo: Demo, entry: Entry, *, now: datetime) -> None:
        action(demo.articles[entry["key"]], actor=demo.actor(EDITOR, now=now), now=now)

    return step


#: What happens to an article, by the name of its moment, in this order.
STEPS = {
    "taken_up": take_up_proposal,
    "declined": decline_proposal,
    "withdrawn": withdraw_proposal,
    "submitted": editor_step(publication.submit_article),
    "published": publish_article,
    "archived": editor_step(publication.archive_article),
}
