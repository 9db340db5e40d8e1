"""Pages on which editors find articles and write them."""

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.models import Article, ArticlePhase, ArticleRevision
from portal.news import policy, rules
from portal.news.forms.articles import NewArticleForm, TextForm
from portal.news.forms.publication import DetailsForm
from portal.news.presentation.diff import differences
from portal.news.queries import articles as queries
from portal.news.queries.articles import ArticleFilter
from portal.news.service import articles as service
from portal.news.service.articles import Details
from portal.news.views.blueprint import bp
from portal.news.workflow import ARTICLE
from portal.platform import audit
from portal.web.access import allows, current_actor, request_time, signed_in


@bp.get("/manage")
@signed_in(may=policy.editor)
def manage() -> ResponseReturnValue:
    """List all articles, the latest work first, by where they stand and by language."""
    filters, now = ArticleFilter.from_address(request.args), request_time()
    return render_template(
        "news/manage/list.html",
        chosen=filters,
        phases=list(ArticlePhase),
        page=queries.articles(filters, request.args.get("mark"), now=now),
        phase_of=lambda row: rules.phase(row, now=now),
    )


@bp.route("/manage/new", methods=["GET", "POST"])
@signed_in(may=policy.editor, form=NewArticleForm)
def make_article(form: NewArticleForm) -> ResponseReturnValue:
    """Begin an article."""
    if not form.accepted:
        return form.page("news/manage/make.html")
    actor = current_actor()
    details = Details(language=form.language.data, byline=actor.name)
    article = service.make_article(
        form.text(), details, key=form.key.data, actor=actor, now=request_time()
    )
    flash(_("The draft is kept. Only editors see it until it is published."), "good")
    return redirect(url_for(".article", id=article.id))


@bp.get("/manage/<uuid:id>")
@allows(policy.edits_article, on=queries.article)
def article(article: Article) -> ResponseReturnValue:
    """Show editors an article as it stands, and what can be done with it."""
    actor, now, newest = current_actor(), request_time(), queries.newest_version(article)
    return render_template(
        "news/manage/article.html",
        article=article,
        newest=newest,
        phase=rules.phase(article, now=now),
        lacking=rules.publishing_obstacles(newest, pictured=newest.picture_id is not None),
        editable=rules.why_closed(article) is None,
        moves={move.name for move in ARTICLE.open_to(article, actor=actor)},
        history=audit.timeline(article, request.args.get("mark"), internal=True, most=20),
    )


@bp.route("/manage/<uuid:id>/text", methods=["GET", "POST"])
@allows(policy.edits_article, on=queries.article, form=TextForm)
def edit_text(article: Article, form: TextForm) -> ResponseReturnValue:
    """Write another version."""
    if not form.accepted:
        closed = rules.why_closed(article)
        return form.page("news/manage/text.html", article=article, closed=closed)
    version, actor = form.edited_version.data, current_actor()
    service.edit_text(article, form.text(), version=version, actor=actor, now=request_time())
    flash(_("The new version is kept."), "good")
    return redirect(url_for(".article", id=article.id))


@bp.route("/manage/<uuid:id>/details", methods=["GET", "POST"])
@allows(policy.edits_article, on=queries.article, form=DetailsForm)
def edit_details(article: Article, form: DetailsForm) -> ResponseReturnValue:
    """Change the details of an article."""
    if not form.accepted:
        closed = rules.why_closed(article)
        return form.page("news/manage/details.html", article=article, closed=closed)
    version, actor = form.edited_version.data, current_actor()
    service.edit_details(article, form.details(), version=version, actor=actor, now=request_time())
    flash(_("Saved."), "good")
    return redirect(url_for(".article", id=article.id))


@bp.get("/manage/<uuid:id>/versions")
@allows(policy.edits_article, on=queries.article)
def versions(article: Article) -> ResponseReturnValue:
    """List what an article has said, the newest first."""
    page = queries.versions(article, request.args.get("mark"))
    newest = queries.newest_version(article)
    return render_template("news/manage/versions.html", article=article, newest=newest, page=page)


@bp.get("/manage/<uuid:id>/versions/<int(max=999999):number>")
@allows(policy.edits_article, on=queries.revision)
def version(revision: ArticleRevision) -> ResponseReturnValue:
    """Show one version, and what is different from the one before."""
    before = queries.previous_version(revision)
    return render_template(
        "news/manage/version.html",
        article=revision.article,
        revision=revision,
        before=before,
        changes=differences(before, revision) if before else (),
        editable=rules.why_closed(revision.article) is None,
    )
