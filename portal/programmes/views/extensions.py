"""Pages on which staff give one organisation more time."""

from uuid import UUID

from flask import redirect, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.models import Application, Call, DeadlineExtension
from portal.programmes import policy
from portal.programmes.forms.extensions import CallExtensionForm, ExtensionForm
from portal.programmes.queries import calls as call_queries, extensions as queries
from portal.programmes.queries.applications import application_with_call, live_application
from portal.programmes.queries.organisations import organisation as organisation_of
from portal.programmes.rules import extensions as rules
from portal.programmes.service import extensions as service
from portal.programmes.views.blueprint import bp
from portal.programmes.views.flashes import flash_applicant_notified
from portal.web.access import allows, current_actor, request_time
from portal.web.flashes import flash_read_by


@bp.route("/manage/calls/<uuid:id>/extensions", methods=["GET", "POST"])
@allows(policy.manages_programme, on=call_queries.call, form=CallExtensionForm)
def extensions(call: Call, form: CallExtensionForm) -> ResponseReturnValue:
    """Show who has more time than others to answer a call, and give it to somebody."""
    if form.accepted:
        organisation, actor = organisation_of(form.found_id), current_actor()
        service.extend_deadline(
            call, organisation, **form.arguments(), actor=actor, now=request_time()
        )
        flash_notified(call, organisation.id, _("They have more time, and we wrote to them."))
        return redirect(url_for(".extensions", id=call.id))
    granted, sent, now = queries.extensions_of(call), queries.sent_since(call), request_time()
    refusals = {
        each.id: rules.not_taken_back(each, sent=each.organisation_id in sent, now=now)
        for each in granted
    }
    return form.page(
        "programmes/calls/extensions.html",
        call=call,
        extensions=granted,
        refusals=refusals,
        closed=rules.not_extendable(call, None),
    )


@bp.post("/manage/extensions/<uuid:id>/take-back")
@allows(policy.manages_programme, on=queries.extension)
def take_extension_back(extension: DeadlineExtension) -> ResponseReturnValue:
    """Take back the time that was given to the wrong organisation."""
    service.take_back(extension, actor=current_actor(), now=request_time())
    text = _("They have as long as everybody else, and we wrote to them.")
    flash_notified(extension.call, extension.organisation_id, text)
    return redirect(url_for(".extensions", id=extension.call_id))


@bp.route("/manage/applications/<uuid:id>/extend", methods=["GET", "POST"])
@allows(policy.assesses_application, on=application_with_call, form=ExtensionForm)
def extend(application: Application, form: ExtensionForm) -> ResponseReturnValue:
    """Give an applicant more time."""
    call = application.call
    if form.accepted:
        organisation, actor = application.organisation, current_actor()
        service.extend_deadline(
            call, organisation, **form.arguments(), actor=actor, now=request_time()
        )
        flash_applicant_notified(application, _("They have more time, and we wrote to them."))
        return redirect(url_for(".assess", id=application.id))
    return form.page(
        "programmes/corrections/extend.html",
        application=application,
        closed=rules.not_extendable(call, live_application(call, application.organisation_id)),
    )


def flash_notified(call: Call, organisation_id: UUID, text: str) -> None:
    """Say that an organisation is told of its time, if anybody there reads such letters."""
    application = live_application(call, organisation_id)
    flash_read_by(service.people_to_notify(organisation_id, application, now=request_time()), text)
