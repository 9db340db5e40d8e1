"""Pages on which members propose news about themselves and see what became of it."""

from uuid import UUID

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.models import Article
from portal.news import policy, rules
from portal.news.forms.articles import EditProposalForm, ProposalForm
from portal.news.queries import articles as queries
from portal.news.service import proposals as service
from portal.news.views.blueprint import bp
from portal.news.workflow import ARTICLE
from portal.web.access import allows, current_actor, request_time, signed_in


@bp.get("/proposals")
@signed_in
def proposals() -> ResponseReturnValue:
    """List what one's organisations have proposed, and where it stands."""
    actor, now = current_actor(), request_time()
    return render_template(
        "news/proposals/list.html",
        page=queries.proposals(request.args.get("mark"), actor=actor),
        phase_of=lambda row: rules.phase(row, now=now),
        may_propose=policy.proposes_news(actor),
    )


@bp.route("/proposals/new", methods=["GET", "POST"])
@signed_in(may=policy.proposes_news, form=ProposalForm)
def propose(form: ProposalForm) -> ResponseReturnValue:
    """Propose news about an organisation of one's own."""
    if not form.accepted:
        closed = None if current_actor().is_of_member else rules.NOT_A_MEMBER
        return form.page("news/proposals/make.html", closed=closed)
    actor = current_actor()
    organisation = queries.own_organisation(UUID(form.organisation_id.data), actor=actor)
    text, language = form.text(), form.language.data
    article = service.propose_news(
        organisation, text, language=language, key=form.key.data, actor=actor, now=request_time()
    )
    flash(_("Thank you. The editors look at it and write to you."), "good")
    return redirect(url_for(".proposal", id=article.id))


@bp.get("/proposals/<uuid:id>")
@allows(policy.follows_proposal, on=queries.proposal)
def proposal(article: Article) -> ResponseReturnValue:
    """Show where a proposal stands."""
    actor, now = current_actor(), request_time()
    unanswered = article.state in rules.UNANSWERED
    return render_template(
        "news/proposals/proposal.html",
        article=article,
        sent=queries.newest_version(article)
        if unanswered
        else queries.version_of_proposer(article),
        unanswered=unanswered,
        readers=queries.proposers(article, now=now) if unanswered else (),
        phase=rules.phase(article, now=now),
        moves={move.name for move in ARTICLE.open_to(article, actor=actor)},
        may_edit=policy.editor(actor),
    )


@bp.route("/proposals/<uuid:id>/edit", methods=["GET", "POST"])
@allows(policy.speaks_for_proposal, on=queries.proposal, form=EditProposalForm)
def edit_proposal(article: Article, form: EditProposalForm) -> ResponseReturnValue:
    """Change a proposal that nobody has answered yet."""
    service.require_unanswered(article)
    if not form.accepted:
        return form.page("news/proposals/edit.html", article=article)
    version, actor = form.edited_version.data, current_actor()
    service.edit_proposal(article, form.text(), version=version, actor=actor, now=request_time())
    flash(_("Saved."), "good")
    return redirect(url_for(".proposal", id=article.id))


@bp.post("/proposals/<uuid:id>/withdraw")
@allows(policy.speaks_for_proposal, on=queries.proposal)
def withdraw(article: Article) -> ResponseReturnValue:
    """Take a proposal back."""
    service.withdraw_proposal(article, actor=current_actor(), now=request_time())
    flash(_("It is withdrawn. Nobody looks at it any more."), "good")
    return redirect(url_for(".proposal", id=article.id))
