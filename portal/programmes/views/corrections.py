"""Pages about what was sent and changed since."""

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.models import Application
from portal.programmes import policy
from portal.programmes.forms.applications import DropForm
from portal.programmes.forms.reopenings import ReopenForm
from portal.programmes.queries import answers as queries
from portal.programmes.queries.answers import Questionnaire
from portal.programmes.queries.applications import application_with_call, application_with_history
from portal.programmes.queries.revisions import SentApplication, compare_revisions, sent_application
from portal.programmes.rules.reopenings import not_reopenable
from portal.programmes.service import corrections as service, reopenings
from portal.programmes.views.blueprint import bp
from portal.programmes.views.flashes import flash_applicant_notified
from portal.web.access import allows, current_actor, request_time, sees


@bp.post("/applications/<uuid:id>/drop-changes")
@allows(policy.edits_part, on=queries.questionnaire, form=DropForm)
def drop_changes(questionnaire: Questionnaire, form: DropForm) -> ResponseReturnValue:
    """Put back what was sent."""
    application = questionnaire.application
    if form.accepted:
        seen, actor = form.seen.data or None, current_actor()
        service.drop_correction(application, seen=seen, actor=actor, now=request_time())
        flash(_("Your changes are dropped. What you sent counts."))
    return redirect(url_for(".application", id=application.id))


@bp.get("/applications/<uuid:id>/versions")
@sees(on=sent_application)
def versions(sent: SentApplication) -> ResponseReturnValue:
    """Show how two versions of what was sent differ: the last two unless others are chosen."""
    before, after = (
        sent.revision_by_number(request.args.get(name, type=int)) for name in ("before", "after")
    )
    if len(sent.revisions) > 1:
        before, after = before or sent.revisions[1], after or sent.revisions[0]
    return render_template(
        "programmes/corrections/versions.html",
        application=sent.application,
        revisions=sent.revisions,
        compared=compare_revisions(sent, before, after) if before and after else None,
        may_assess=policy.assesses_application(current_actor(), sent.application),
    )


@bp.route("/manage/applications/<uuid:id>/reopen", methods=["GET", "POST"])
@allows(policy.assesses_application, on=application_with_history, form=ReopenForm)
def reopen(application: Application, form: ReopenForm) -> ResponseReturnValue:
    """Have an applicant correct some pages of what was sent."""
    if form.accepted and form.until.data:
        reopenings.reopen_sections(
            application,
            form.sections.data,
            request=form.request.data or "",
            by_language=form.reason_by_language(),
            until=form.until.data,
            key=form.key.data,
            actor=current_actor(),
            now=request_time(),
        )
        message = _("These pages are open again, and we wrote to the applicant.")
        flash_applicant_notified(application, message)
        return redirect(url_for(".assess", id=application.id))
    decided = application.pending_decision is not None
    closed = not_reopenable(application, decided=decided, now=request_time())
    return form.page("programmes/corrections/reopen.html", application=application, closed=closed)


@bp.post("/manage/applications/<uuid:id>/close-again")
@allows(policy.assesses_application, on=application_with_call)
def close_again(application: Application) -> ResponseReturnValue:
    """Close what was opened again before its time."""
    reopenings.close_sections(application, actor=current_actor(), now=request_time())
    flash(_("Nothing can be corrected any more. What was sent last counts."), "good")
    return redirect(url_for(".assess", id=application.id))
