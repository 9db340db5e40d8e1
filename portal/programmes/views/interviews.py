"""Pages about times for talks: staff offer them, applicants choose."""

from flask import flash, redirect, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.models import Application, CallStage, InterviewTime
from portal.programmes import policy
from portal.programmes.forms.interviews import OfferTimesForm, TakeTimeForm
from portal.programmes.queries import interviews as queries, stages as stage_queries
from portal.programmes.queries.applications import application_with_call
from portal.programmes.queries.programmes import contact_of
from portal.programmes.rules import stages as rules
from portal.programmes.service import interviews as service
from portal.programmes.views.blueprint import bp
from portal.programmes.views.flashes import flash_applicant_notified
from portal.web.access import allows, current_actor, request_time


@bp.route("/manage/stages/<uuid:id>/times", methods=["GET", "POST"])
@allows(policy.manages_programme, on=stage_queries.stage, form=OfferTimesForm)
def interview_times(stage: CallStage, form: OfferTimesForm) -> ResponseReturnValue:
    """Show who comes when, and offer more times."""
    actor = current_actor()
    if form.accepted:
        series = form.series()
        added = service.offer_times(stage, series, actor=actor, now=request_time())
        flash_offered(added, asked=series.number)
        return redirect(url_for(".interview_times", id=stage.id))
    times, over = queries.times(stage, actor=actor), rules.not_planned(stage.call)
    return form.page("programmes/stages/times.html", stage=stage, times=times, over=over)


def flash_offered(added: int, *, asked: int) -> None:
    """Say that times are open, and that some were there already."""
    if added:
        flash(_("The times are open to applicants in this stage."), "good")
    if added < asked:
        text = _(
            "Times that this place had already are offered only once. "
            "For talks side by side, give each panel its own room or link."
        )
        flash(text, "info")


@bp.post("/manage/times/<uuid:id>/remove")
@allows(policy.runs_time, on=queries.time)
def remove_interview_time(time: InterviewTime) -> ResponseReturnValue:
    """Take back a time that nobody took."""
    stage_id = time.stage_id
    service.remove_time(time, actor=current_actor(), now=request_time())
    flash(_("The time is taken back."), "good")
    return redirect(url_for(".interview_times", id=stage_id))


@bp.route("/applications/<uuid:id>/time", methods=["GET", "POST"])
@allows(policy.fills_in_application, on=application_with_call, form=TakeTimeForm)
def take_interview_time(application: Application, form: TakeTimeForm) -> ResponseReturnValue:
    """Choose when to talk."""
    if form.accepted:
        chosen, actor = form.time_id.data, current_actor()
        service.take_time(application, chosen, actor=actor, now=request_time())
        if not actor.belongs_to(application.organisation_id):
            flash_applicant_notified(
                application, _("The talk has its time, and the applicant is told.")
            )
            return redirect(url_for(".interview_times", id=application.stage_id))
        flash(_("See you then. We wrote you a confirmation."), "good")
        return redirect(url_for(".application", id=application.id))
    return form.page(
        "programmes/applications/time.html",
        application=application,
        taken=queries.taken_time(application),
        contact=contact_of(application.call, now=request_time()),
    )
