"""The office of the cluster: since when there is one, who works there, what they learn."""

from flask import flash, redirect, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.excellence.indicators import policy
from portal.excellence.indicators.forms.records import (
    EditPostForm,
    FoundedForm,
    PostForm,
    TrainingForm,
)
from portal.excellence.indicators.queries import records
from portal.excellence.indicators.service import office as service
from portal.excellence.indicators.views.blueprint import bp
from portal.models import Cluster, OfficePost, OfficeTraining
from portal.web.access import allows, current_actor, request_time, signed_in
from portal.web.forms.form import Form


@bp.route("/team", methods=["GET", "POST"])
@allows(policy.manages_records, on=records.cluster, form=FoundedForm)
def team(cluster: Cluster, form: FoundedForm) -> ResponseReturnValue:
    """List who works in the office, and say since when there is one."""
    if not form.accepted:
        return form.page("excellence/indicators/team.html", team=records.team())
    service.found_office(form.founded_on.data, actor=current_actor(), now=request_time())
    flash(_("Saved."))
    return redirect(url_for(".team"))


@bp.route("/team/new", methods=["GET", "POST"])
@signed_in(may=policy.membership_staff, form=PostForm)
def add_post(form: PostForm) -> ResponseReturnValue:
    """Enter somebody of the office."""
    if not form.accepted:
        return form.page("excellence/indicators/post.html", post=None)
    person_id, key = form.person_id.data, form.key.data
    service.add_post(person_id, form.words(), key=key, actor=current_actor(), now=request_time())
    flash(_("Saved."))
    return redirect(url_for(".team"))


@bp.route("/team/<uuid:id>", methods=["GET", "POST"])
@allows(policy.manages_records, on=records.post, form=EditPostForm)
def edit_post(post: OfficePost, form: EditPostForm) -> ResponseReturnValue:
    """Change a post, or say when it ended."""
    if not form.accepted:
        return form.page("excellence/indicators/post.html", post=post)
    service.edit_post(
        post, form.person_id.data, form.words(), version=form.edited_version.data,
        actor=current_actor(), now=request_time(),
    )  # fmt: skip
    flash(_("Saved."))
    return redirect(url_for(".team"))


@bp.route("/team/<uuid:id>/training", methods=["GET", "POST"])
@allows(policy.manages_records, on=records.post, form=TrainingForm)
def add_training(post: OfficePost, form: TrainingForm) -> ResponseReturnValue:
    """Note training that somebody had."""
    if not form.accepted:
        return form.page("excellence/indicators/training.html", post=post)
    service.add_training(
        post, form.title.data or "", held_on=form.held_on.data, half_days=form.half_days,
        key=form.key.data, actor=current_actor(), now=request_time(),
    )  # fmt: skip
    flash(_("Noted."))
    return redirect(url_for(".team"))


@bp.post("/team/<uuid:id>/remove")
@allows(policy.manages_records, on=records.post, form=Form)
def remove_post(post: OfficePost, form: Form) -> ResponseReturnValue:
    """Take out a post that was entered by mistake."""
    service.remove_post(post, actor=current_actor(), now=request_time())
    flash(_("It is taken out."))
    return redirect(url_for(".team"))


@bp.post("/team/training/<uuid:id>/remove")
@allows(policy.manages_records, on=records.training, form=Form)
def remove_training(training: OfficeTraining, form: Form) -> ResponseReturnValue:
    """Take out training that was noted by mistake."""
    post_id = training.post_id
    service.remove_training(training, actor=current_actor(), now=request_time())
    flash(_("It is taken out."))
    return redirect(url_for(".edit_post", id=post_id))
