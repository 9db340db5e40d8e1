"""The strategy as everybody reads it, and its versions as staff write them."""

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.governance.blueprint import bp
from portal.governance.meetings.policy import is_inside
from portal.governance.strategy import policy, rules
from portal.governance.strategy.forms.strategies import (
    AdoptFirstForm,
    AdoptForm,
    EditReviewForm,
    EditStrategyForm,
    MistakeForm,
    NewReviewForm,
    NewStrategyForm,
)
from portal.governance.strategy.queries import strategies as queries
from portal.governance.strategy.service import adoption_reversal, strategies as service
from portal.governance.strategy.workflow import STRATEGY
from portal.models import GovernanceAudience, Strategy, StrategyReview
from portal.web.access import (
    allows,
    current_actor,
    everyone,
    find_actor_if_known,
    request_time,
    sees,
    signed_in,
)


def back_to(strategy: Strategy) -> ResponseReturnValue:
    """Lead to the page of a version."""
    return redirect(url_for(".strategy_version", id=strategy.id))


@bp.get("/strategy")
@everyone
def strategy() -> ResponseReturnValue:
    """Show the strategy in force: aims, actions, how far each is, and what the years brought."""
    actor = find_actor_if_known()
    current = queries.strategy_in_force(actor=actor)
    if current is None:
        draft = queries.draft_to_read(actor=actor)
        writes = actor is not None and policy.membership_staff(actor)
        return render_template("governance/strategy/none.html", draft=draft, writes=writes)
    return render_strategy(current)


def render_strategy(strategy: Strategy) -> ResponseReturnValue:
    """Render a version with its latest readings."""
    actor = find_actor_if_known()
    actions = [action for aim in strategy.aims for action in aim.actions]
    return render_template(
        "governance/strategy/strategy.html",
        strategy=strategy,
        readings=queries.latest_readings(actions, strategy, actor=actor),
        bodies=queries.visible_bodies(actions, actor=actor),
        is_inside=is_inside(actor),
        reviews=queries.reviews(actor=actor),
        draft=queries.draft_to_read(actor=actor),
        progress=rules.progress,
        writes=actor is not None and policy.membership_staff(actor),
        moves={move.name for move in STRATEGY.open_to(strategy, actor=actor)} if actor else set(),
        editable=rules.why_frozen(strategy) is None,
    )


@bp.get("/strategy/versions")
@everyone
def strategy_versions() -> ResponseReturnValue:
    """List the versions of the strategy, the latest first."""
    actor = find_actor_if_known()
    return render_template(
        "governance/strategy/versions.html",
        versions=queries.strategies(actor=actor),
        writes=actor is not None and policy.membership_staff(actor),
    )


@bp.get("/strategy/versions/<uuid:id>")
@sees(on=queries.strategy, public=True)
def strategy_version(strategy: Strategy) -> ResponseReturnValue:
    """Show one version, also a draft and one that was replaced."""
    return render_strategy(strategy)


@bp.route("/strategy/versions/new", methods=["GET", "POST"])
@signed_in(may=policy.membership_staff, form=NewStrategyForm)
def begin_strategy(form: NewStrategyForm) -> ResponseReturnValue:
    """Begin a version with what is in force."""
    if not form.accepted:
        return form.page("governance/strategy/begin.html")
    key, actor, now = form.key.data, current_actor(), request_time()
    draft = service.begin_strategy(form.terms(), key=key, actor=actor, now=now)
    flash(_("The draft is kept. Only staff see it until you let it be read."), "good")
    return back_to(draft)


@bp.route("/strategy/versions/<uuid:id>/edit", methods=["GET", "POST"])
@allows(policy.writes_strategy, on=queries.strategy, form=EditStrategyForm)
def edit_strategy(strategy: Strategy, form: EditStrategyForm) -> ResponseReturnValue:
    """Change what a version says of itself."""
    if not form.accepted:
        closed = rules.why_frozen(strategy)
        return form.page("governance/strategy/edit.html", strategy=strategy, closed=closed)
    version, actor = form.edited_version.data, current_actor()
    service.edit_strategy(strategy, form.terms(), version=version, actor=actor, now=request_time())
    flash(_("Saved."), "good")
    return back_to(strategy)


@bp.post("/strategy/versions/<uuid:id>/discard")
@allows(policy.writes_strategy, on=queries.strategy)
def discard_strategy(strategy: Strategy) -> ResponseReturnValue:
    """Throw a draft away."""
    service.discard_strategy(strategy, actor=current_actor(), now=request_time())
    flash(_("The draft is gone."))
    return redirect(url_for(".strategy_versions"))


@bp.post("/strategy/versions/<uuid:id>/propose")
@allows(policy.writes_strategy, on=queries.strategy)
def propose_strategy(strategy: Strategy) -> ResponseReturnValue:
    """Let a draft be read before a body adopts it."""
    service.propose_strategy(strategy, actor=current_actor(), now=request_time())
    flash(_("Its readers see the draft now."), "good")
    return back_to(strategy)


@bp.post("/strategy/versions/<uuid:id>/take-back")
@allows(policy.writes_strategy, on=queries.strategy)
def take_strategy_back(strategy: Strategy) -> ResponseReturnValue:
    """Withdraw a proposed draft, so that only staff see it."""
    service.take_back(strategy, actor=current_actor(), now=request_time())
    flash(_("Only staff see the draft now."), "good")
    return back_to(strategy)


@bp.route("/strategy/versions/<uuid:id>/adopt", methods=["GET", "POST"])
@allows(policy.writes_strategy, on=queries.strategy, form=AdoptForm)
def adopt_strategy(strategy: Strategy, form: AdoptForm) -> ResponseReturnValue:
    """Enter which resolution adopted a version."""
    if not form.accepted:
        is_first = queries.strategy_in_force(actor=current_actor()) is None
        return form.page("governance/strategy/adopt.html", strategy=strategy, is_first=is_first)
    service.adopt_strategy(
        strategy,
        form.chosen_resolution(),
        seen=form.seen.data,
        actor=current_actor(),
        now=request_time(),
    )
    flash(_("The strategy is adopted, and its words stay as they are."), "good")
    return redirect(url_for(".strategy"))


@bp.route("/strategy/versions/<uuid:id>/adopted-before", methods=["GET", "POST"])
@allows(policy.writes_strategy, on=queries.strategy, form=AdoptFirstForm)
def adopt_first_strategy(strategy: Strategy, form: AdoptFirstForm) -> ResponseReturnValue:
    """Enter the strategy that was in force before the portal."""
    if not form.accepted:
        return form.page("governance/strategy/adopt_first.html", strategy=strategy)
    decided_on, actor, now = form.decided_on.data, current_actor(), request_time()
    service.adopt_first(
        strategy, form.body(), decided_on, seen=form.seen.data, actor=actor, now=now
    )
    flash(_("The strategy is adopted, and its words stay as they are."), "good")
    return redirect(url_for(".strategy"))


@bp.route("/strategy/versions/<uuid:id>/mistake", methods=["GET", "POST"])
@allows(policy.writes_strategy, on=queries.strategy, form=MistakeForm)
def take_back_adoption(strategy: Strategy, form: MistakeForm) -> ResponseReturnValue:
    """Say that no body adopted a version after all."""
    if not form.accepted:
        former = queries.last_replaced()
        closed = adoption_reversal.why_final(strategy)
        return form.page(
            "governance/strategy/mistake.html", strategy=strategy, former=former, closed=closed
        )
    reason, actor = form.reason.data or "", current_actor()
    adoption_reversal.take_back_adoption(strategy, reason, actor=actor, now=request_time())
    flash(_("It is a draft again, and only staff see it until you let it be read."), "good")
    return back_to(strategy)


@bp.post("/strategy/versions/<uuid:id>/share")
@allows(policy.writes_strategy, on=queries.strategy)
def share_strategy(strategy: Strategy) -> ResponseReturnValue:
    """Let everybody read a version that members read, or the other way round."""
    public = request.form.get("audience") == GovernanceAudience.EVERYBODY.value
    service.share_strategy(strategy, public=public, actor=current_actor(), now=request_time())
    flash(_("Everybody can read it now.") if public else _("Only members can read it now."), "good")
    return back_to(strategy)


@bp.route("/strategy/versions/<uuid:id>/reviews/new", methods=["GET", "POST"])
@allows(policy.writes_strategy, on=queries.strategy, form=NewReviewForm)
def write_review(strategy: Strategy, form: NewReviewForm) -> ResponseReturnValue:
    """Say what a year brought."""
    if not form.accepted:
        written, closed = queries.review_of_year(form.year.data), service.why_no_review(strategy)
        page = "governance/strategy/review.html"
        return form.page(page, strategy=strategy, written=written, closed=closed)
    texts = {"text_en": form.text_en.data or "", "text_nb": form.text_nb.data or ""}
    actor, now = current_actor(), request_time()
    service.write_review(strategy, form.year.data, **texts, actor=actor, now=now)
    flash(_("The review appears below the strategy."), "good")
    return back_to(strategy)


@bp.route("/strategy/reviews/<uuid:id>/edit", methods=["GET", "POST"])
@allows(policy.writes_strategy, on=queries.review, form=EditReviewForm)
def edit_review(review: StrategyReview, form: EditReviewForm) -> ResponseReturnValue:
    """Change what was said of a year."""
    if not form.accepted:
        return form.page("governance/strategy/review.html", strategy=review.strategy, closed=None)
    texts = {"text_en": form.text_en.data or "", "text_nb": form.text_nb.data or ""}
    year, version, actor = form.year.data, form.edited_version.data, current_actor()
    service.edit_review(review, year, **texts, version=version, actor=actor, now=request_time())
    flash(_("Saved."), "good")
    return back_to(review.strategy)
