"""Pages on which editors bring an article to its readers, and take it from them."""

from flask import flash, redirect, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.models import Article
from portal.news import policy, rules
from portal.news.forms.publication import (
    ArchiveForm,
    DeclineForm,
    NewVersionForm,
    PublishForm,
    ReturnForm,
)
from portal.news.queries import articles as queries
from portal.news.service import proposals, publication as service
from portal.news.views.blueprint import bp
from portal.news.workflow import ARTICLE
from portal.platform import language
from portal.web.access import allows, current_actor, request_time
from portal.web.flashes import flash_read_by


def back_to(article: Article) -> ResponseReturnValue:
    """Lead to the page of an article."""
    return redirect(url_for(".article", id=article.id))


@bp.post("/manage/<uuid:id>/submit")
@allows(policy.edits_article, on=queries.article)
def submit(article: Article) -> ResponseReturnValue:
    """Send a draft to review."""
    service.submit_article(article, actor=current_actor(), now=request_time())
    flash(_("It is in review now, and on the desk of every editor."), "good")
    return back_to(article)


@bp.route("/manage/<uuid:id>/return", methods=["GET", "POST"])
@allows(policy.edits_article, on=queries.article, form=ReturnForm)
def send_back(article: Article, form: ReturnForm) -> ResponseReturnValue:
    """Ask for changes."""
    if not form.accepted:
        newest = queries.newest_version(article)
        closed = ARTICLE.why_closed("return", article, actor=current_actor())
        return form.page("news/manage/return.html", article=article, newest=newest, closed=closed)
    note = form.note.data or ""
    service.send_back(article, note=note, actor=current_actor(), now=request_time())
    flash(_("It is a draft again."), "good")
    return back_to(article)


@bp.route("/manage/<uuid:id>/publish", methods=["GET", "POST"])
@allows(policy.edits_article, on=queries.article, form=PublishForm)
def publish(article: Article, form: PublishForm) -> ResponseReturnValue:
    """Publish an article now, or schedule it."""
    if not form.accepted:
        newest = queries.newest_version(article)
        lacking = rules.publishing_obstacles(newest, pictured=newest.picture_id is not None)
        closed = ARTICLE.why_closed("publish", article, actor=current_actor())
        shown = {"article": article, "newest": newest, "lacking": lacking, "closed": closed}
        form.show(newest.number, rules.readers_fingerprint(article))
        return form.page("news/manage/publish.html", **shown)
    actor, now, when = current_actor(), request_time(), {"at": form.at.data, "zone": form.zone.data}
    service.publish_article(
        article, number=form.number.data, seen=form.seen.data, **when, actor=actor, now=now
    )
    out = rules.is_out(article, now=now)
    flash(_("It is published.") if out else _("It is scheduled."), "good")
    return back_to(article)


@bp.route("/manage/<uuid:id>/publish-version", methods=["GET", "POST"])
@allows(policy.edits_article, on=queries.article, form=NewVersionForm)
def publish_version(article: Article, form: NewVersionForm) -> ResponseReturnValue:
    """Let readers of a live article see its newest version."""
    if not form.accepted:
        newest = queries.newest_version(article)
        out, closed = rules.is_out(article, now=request_time()), rules.why_no_new_version(article)
        shown = {"article": article, "newest": newest, "out": out, "closed": closed}
        form.show(newest.number, rules.readers_fingerprint(article))
        return form.page("news/manage/publish_version.html", **shown)
    how = {"number": form.number.data, "seen": form.seen.data, "small": bool(form.small.data)}
    service.publish_version(article, **how, actor=current_actor(), now=request_time())
    out = rules.is_out(article, now=request_time())
    flash(_("Readers see the newest version now.") if out else _("Saved."), "good")
    return back_to(article)


@bp.post("/manage/<uuid:id>/call-back")
@allows(policy.edits_article, on=queries.article)
def call_back(article: Article) -> ResponseReturnValue:
    """Take an article out of the schedule."""
    service.call_back(article, actor=current_actor(), now=request_time())
    flash(_("It is a draft again, and will not be published by itself."), "good")
    return back_to(article)


@bp.route("/manage/<uuid:id>/archive", methods=["GET", "POST"])
@allows(policy.edits_article, on=queries.article, form=ArchiveForm)
def archive(article: Article, form: ArchiveForm) -> ResponseReturnValue:
    """Say what archiving does; then put an article away."""
    if not form.accepted:
        newest = queries.newest_version(article)
        closed = ARTICLE.why_closed("archive", article, actor=current_actor())
        return form.page("news/manage/archive.html", article=article, newest=newest, closed=closed)
    version = form.edited_version.data
    service.archive_article(article, version=version, actor=current_actor(), now=request_time())
    flash(_("It is archived. Readers find it no more."), "good")
    return back_to(article)


@bp.post("/manage/<uuid:id>/restore")
@allows(policy.edits_article, on=queries.article)
def restore(article: Article) -> ResponseReturnValue:
    """Bring an archived article back as a draft."""
    published_at, now = article.published_at, request_time()
    service.restore_article(article, actor=current_actor(), now=now)
    flash(_("It is a draft again. Publish it to show it to readers."), "good")
    if published_at and published_at <= now:
        day = language.day(language.day_of(published_at, language.zone()))
        flash(_("It was published on %(day)s. Enter that day when you publish it again,"
                " or it is the newest news.", day=day), "warning")  # fmt: skip
    return back_to(article)


@bp.post("/manage/<uuid:id>/take-up")
@allows(policy.edits_article, on=queries.article)
def take_up(article: Article) -> ResponseReturnValue:
    """Make a draft of what a member proposed."""
    proposals.take_up(article, actor=current_actor(), now=request_time())
    readers = queries.proposers(article, now=request_time())
    flash_read_by(readers, _("It is a draft now, and its proposer is told."))
    return back_to(article)


@bp.route("/manage/<uuid:id>/decline", methods=["GET", "POST"])
@allows(policy.edits_article, on=queries.article, form=DeclineForm)
def decline(article: Article, form: DeclineForm) -> ResponseReturnValue:
    """Say why a proposal becomes no article."""
    if not form.accepted:
        newest = queries.newest_version(article)
        closed = ARTICLE.why_closed("decline", article, actor=current_actor())
        return form.page("news/manage/decline.html", article=article, newest=newest, closed=closed)
    reason, version = form.reason.data or "", form.edited_version.data
    proposals.decline_proposal(
        article, reason, version=version, actor=current_actor(), now=request_time()
    )
    readers = queries.proposers(article, now=request_time())
    flash_read_by(readers, _("Its proposer is told why."))
    return back_to(article)
