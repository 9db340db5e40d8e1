"""Pages of those who read applications: answering an invitation, reading, scoring."""

from flask import Response, flash, redirect, render_template, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.models import Question, Review, Reviewer, ReviewerState, ReviewState, StoredFile
from portal.platform import files
from portal.platform.language import localized_text
from portal.programmes import policy
from portal.programmes.forms.reviews import AcceptForm, ReviewForm, TieForm
from portal.programmes.queries import reviews as queries
from portal.programmes.queries.programmes import contact_of
from portal.programmes.rules import reviews as rules
from portal.programmes.service import assignment, conflicts, reviewers, reviews as service
from portal.programmes.views.blueprint import bp
from portal.web.access import allows, current_actor, request_time, signed_in
from portal.web.files import content_of, set_file_name
from portal.web.forms.form import KeyedButton


@bp.get("/reviews")
@signed_in
def reviews() -> ResponseReturnValue:
    """Show a reviewer what to answer and what to read."""
    actor = current_actor()
    invitations, reviews = queries.own_reviewers(actor), queries.own_reviews(actor)
    owed = [row for row in reviews if row.state is ReviewState.ASSIGNED and row.changeable]
    unread = {row.reviewer_id for row in owed if not row.open_tie}
    done = {row.reviewer_id for row in reviews if row.changeable} - unread
    return render_template(
        "programmes/reviews/reviews.html",
        invitations=invitations,
        reviews=reviews,
        one_more=KeyedButton(),
        more={
            each.id for each in invitations if each.id in done and assignment.find_one_more(each)
        },
    )


@bp.route("/reviews/invitations/<uuid:id>", methods=["GET", "POST"])
@allows(policy.is_invited_reviewer, on=queries.reviewer, form=AcceptForm)
def accept_reviewing(reviewer: Reviewer, form: AcceptForm) -> ResponseReturnValue:
    """Say how many applications one reads."""
    if not form.accepted:
        contact = contact_of(reviewer.stage.call, now=request_time())
        closed = reviewers.why_no_answer(reviewer, actor=current_actor())
        page = "programmes/reviews/invitation.html"
        return form.page(page, reviewer=reviewer, contact=contact, closed=closed)
    thanks = _("Thank you. We write to you when there is something to read.")
    text = _("Saved.") if reviewer.state is ReviewerState.READY else thanks
    reviewers.accept_invitation(
        reviewer, form.commitment(), actor=current_actor(), now=request_time()
    )
    flash(text, "good")
    return redirect(url_for(".reviews"))


@bp.post("/reviews/invitations/<uuid:id>/decline")
@allows(policy.is_invited_reviewer, on=queries.reviewer)
def decline_reviewing(reviewer: Reviewer) -> ResponseReturnValue:
    """Say no."""
    reviewers.decline_invitation(reviewer, actor=current_actor(), now=request_time())
    flash(_("Thank you for telling us. We ask somebody else."))
    return redirect(url_for(".reviews"))


@bp.post("/reviews/invitations/<uuid:id>/more")
@allows(policy.is_invited_reviewer, on=queries.reviewer, form=KeyedButton)
def one_more(reviewer: Reviewer, form: KeyedButton) -> ResponseReturnValue:
    """Give a reviewer one application more."""
    key, actor = form.key.data, current_actor()
    review = assignment.take_one_more(reviewer, key=key, actor=actor, now=request_time())
    return redirect(url_for(".review", id=review.id))


@bp.route("/reviews/<uuid:id>/ties", methods=["GET", "POST"])
@allows(policy.writes_review, on=queries.own_review, form=TieForm)
def ties(review: Review, form: TieForm) -> ResponseReturnValue:
    """Ask whether anything ties a reviewer to the applicant, before anything is read."""
    if review.stage.blind:  # they named their ties before, and must not learn here who applied
        return redirect(url_for(".review", id=review.id))
    if not form.accepted:
        closed = rules.why_not_opened(review)
        return form.page("programmes/reviews/ties.html", review=review, closed=closed)
    tie = form.tie()
    conflicts.declare_ties(review, tie, actor=current_actor(), now=request_time())
    if tie is None and review.independent_since:
        return redirect(url_for(".review", id=review.id))
    if tie is None:
        flash(_("You have ties to this applicant, or your company applies, too. The team looks at"
                " it; read another one meanwhile."), "wait")  # fmt: skip
    else:
        flash(_("Thank you for telling us. The team looks at it; read another one meanwhile."))
    return redirect(url_for(".reviews"))


@bp.route("/reviews/<uuid:id>", methods=["GET", "POST"])
@allows(policy.writes_review, on=queries.own_review, form=ReviewForm)
def review(review: Review, form: ReviewForm) -> ResponseReturnValue:
    """Read an application and score it."""
    if rules.asks_for_ties(review, actor=current_actor()):
        return redirect(url_for(".ties", id=review.id))
    if form.accepted:
        return save_review(review, form)
    return form.page(
        "programmes/reviews/review.html",
        review=review,
        number=queries.number_of(review),
        closed=rules.not_editable(review),
        others=queries.other_reviews(review, actor=current_actor()),
        **queries.answers_shown(review),
    )


def save_review(review: Review, form: ReviewForm) -> ResponseReturnValue:
    """Save a review; once it is submitted, redirect to the list."""
    finished, version = form.finished.data, form.edited_version.data
    actor, now = current_actor(), request_time()
    service.fill_in(
        review, form.opinion(), finished=finished, version=version, actor=actor, now=now
    )
    conflicts.note_own_company(review, actor=actor, now=now)  # nobody asks in a blind stage
    if review.state is not ReviewState.SUBMITTED:
        flash(_("Saved. Tick “My review is finished” when it is."))
        return redirect(url_for(".review", id=review.id))
    flash(_("Your review is in. You can change it until the team has decided."), "good")
    return redirect(url_for(".reviews"))


@bp.get("/reviews/<uuid:id>/files/<key>")
@allows(policy.reviews_file, on=queries.file_of)
def review_file(subject: tuple[Review, Question, StoredFile]) -> Response:
    """Give a reviewer a file; in a blind stage its name says nothing of whoever sent it."""
    review, question, stored = subject
    response = Response(content_of(stored, files.read), content_type=stored.media_type)
    title = f"{review.application.applicant_name} - {localized_text(question, 'label')}".replace(
        "/", "-"
    )
    ending = "." + stored.name.rpartition(".")[2]
    name = files.safe_name((_("file") if review.stage.blind else title) + ending, ending)
    set_file_name(response, name)
    response.headers["Content-Security-Policy"] = "default-src 'none'; sandbox"
    response.headers["Cache-Control"] = "private, no-store"
    return response
