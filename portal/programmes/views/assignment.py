"""Pages on which staff share applications out, and see and settle the reviews of one."""

from collections import Counter

from flask import flash, redirect, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _, ngettext

from portal.core.alphabet import name_key
from portal.core.errors import require_found
from portal.extensions import db
from portal.models import Application, CallStage, Review, Reviewer
from portal.programmes import policy
from portal.programmes.forms.assignment import AgreedForm, GiveForm, ShareOutForm
from portal.programmes.queries import (
    assignment,
    results as result_queries,
    reviews as queries,
    stages as stage_queries,
)
from portal.programmes.queries.applications import application_with_history
from portal.programmes.rules import assignment as rules
from portal.programmes.service import assignment as service, results, reviews
from portal.programmes.views.blueprint import bp
from portal.programmes.workflow import REVIEW
from portal.web.access import allows, current_actor, request_time


@bp.route("/manage/stages/<uuid:id>/share", methods=["GET", "POST"])
@allows(policy.manages_programme, on=stage_queries.stage, form=ShareOutForm)
def share_out(stage: CallStage, form: ShareOutForm) -> ResponseReturnValue:
    """Show who would read what, and give it to them."""
    actor, seen = current_actor(), form.seen.data or ""
    if form.accepted:
        number = service.share_out(stage, seen=seen, actor=actor, now=request_time())
        flash(ngettext("%(num)s review is given.", "%(num)s reviews are given.", number), "good")
        return redirect(url_for(".reviewers", id=stage.id))
    pool = assignment.pool(stage)
    plan = rules.propose_assignment(pool.readers, pool.needs)
    form.seen.data = service.fingerprint(plan)
    names = result_queries.names(stage, actor=actor)
    return form.page(
        "programmes/stages/share_out.html",
        stage=stage,
        plan=plan,
        readers=sorted(pool.readers, key=lambda reader: name_key(reader.name)),
        numbers=Counter(reviewer for _application, reviewer in plan.pairs),
        applicants=plan.by_reader(names),
        names=names,
        hides_readers=not pool.is_among(names),
    )


def flash_ties(name: str) -> None:
    """Say why a reviewer was not given an application."""
    text = _(
        "%(name)s has ties to the applicant. Judge that first, under “Conflicts of interest”.",
        name=name,
    )
    flash(text, "wait")


@bp.route("/manage/applications/<uuid:id>/reviews", methods=["GET", "POST"])
@allows(policy.assesses_application, on=application_with_history, form=GiveForm)
def application_reviews(application: Application, form: GiveForm) -> ResponseReturnValue:
    """Show what reviewers gave for an application, and give it to one more."""
    actor = current_actor()
    if form.accepted:
        reviewer = require_found(db.session.get(Reviewer, form.reviewer_id.data))
        name = reviewer.person.name
        review = service.assign_unless_tied(application, reviewer, actor=actor, now=request_time())
        if review is None:
            flash_ties(name)
            return redirect(url_for(".reviewers", id=reviewer.stage_id))
        flash(_("Given to %(name)s.", name=name), "good")
        return redirect(url_for(".application_reviews", id=application.id))
    all_reviews, stage_id = queries.reviews_to(application), application.stage_id
    return form.page(
        "programmes/stages/application.html",
        application=application,
        reviews=all_reviews,
        result=stage_id and stage_queries.stage_result(application.id, stage_id),
        ends={each.id for each in all_reviews if REVIEW.offers("take_away", each, actor=actor)},
    )


@bp.post("/manage/reviews/<uuid:id>/take-away")
@allows(policy.assigns_review, on=queries.any_review)
def take_review_away(review: Review) -> ResponseReturnValue:
    """Let a review count no more."""
    reviews.take_away(review, reason="staff", actor=current_actor(), now=request_time())
    flash(_("It does not count any more."), "good")
    return redirect(url_for(".application_reviews", id=review.application_id))


@bp.route("/manage/applications/<uuid:id>/score", methods=["GET", "POST"])
@allows(policy.assesses_application, on=application_with_history, form=AgreedForm)
def agree_on_score(application: Application, form: AgreedForm) -> ResponseReturnValue:
    """Write down the score on which a panel agreed."""
    if not form.accepted:
        closed = results.why_no_score(application)
        form.seen.current = results.fingerprint(application)
        result = stage_queries.agreed_result(application)
        return form.page(
            "programmes/stages/agree.html", application=application, result=result, closed=closed
        )
    score, reason = form.agreed.data, form.reason.data or ""
    seen, actor, now = form.seen.data, current_actor(), request_time()
    results.agree_on_score(application, score, reason, seen=seen, actor=actor, now=now)
    flash(_("Saved."), "good")
    return redirect(url_for(".application_reviews", id=application.id))
