"""Pages of those who apply: beginning, one's own applications, where one stands, withdrawing."""

from uuid import UUID

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.core.errors import Missing
from portal.models import Application, ApplicationState, Call, Organisation, StageKind
from portal.platform import audit
from portal.platform.organisations import people_of
from portal.programmes import policy
from portal.programmes.forms.applications import BeginForm, BeginForOthersForm, WithdrawForm
from portal.programmes.queries import (
    answers as answer_queries,
    applications as queries,
    calls as call_queries,
    extensions as extension_queries,
    public,
)
from portal.programmes.queries.corrections import unsent_corrections
from portal.programmes.queries.decision_basis import comments_for_applicant
from portal.programmes.queries.interviews import taken_time
from portal.programmes.queries.offers import waiting_position
from portal.programmes.queries.organisations import organisation as organisation_of
from portal.programmes.queries.programmes import contact_of
from portal.programmes.rules import (
    answers as answer_rules,
    applications as rules,
    calls as call_rules,
)
from portal.programmes.service import applications as service, figures
from portal.programmes.views.answers import files_of, first_incomplete, section_urls
from portal.programmes.views.blueprint import bp
from portal.programmes.views.messages import conversation_context
from portal.programmes.workflow import APPLICATION
from portal.web.access import allows, current_actor, request_time, sees, signed_in
from portal.web.arrivals import ARRIVALS
from portal.web.flashes import warn_if_unconfirmed


@bp.route("/calls/<slug>/apply", methods=["GET", "POST"])
@sees(on=call_queries.call_at, form=BeginForm)
def begin(call: Call, form: BeginForm) -> ResponseReturnValue:
    """Begin a draft for one's organisation, or go on with the one that it has."""
    actor = current_actor()
    if form.accepted:
        organisation = organisation_of(UUID(form.organisation.data))
        application = queries.live_application(call, organisation.id)
        application = application or service.begin_application(
            call, organisation, actor=actor, now=request_time()
        )
        return redirect(url_for(".application", id=application.id))
    chosen = form.proposed and queries.live_application(call, form.proposed.organisation_id)
    closes_at = extension_queries.closes_at(call, actor.organisation_ids)
    closed = call_rules.not_open(call, now=request_time(), closes_at=closes_at)
    if request.method == "GET" and actor.verified and not actor.standings and not closed:
        return redirect(url_for("members.new_organisation", next=request.path))
    around = {"call": call, "existing": chosen, "closed": closed, "closes_at": closes_at}
    return form.page("programmes/applications/begin.html", **around)


def begin_for_newcomer(organisation: Organisation, slug: str) -> str | None:
    """Begin the application for which somebody registered their organisation."""
    actor, now = current_actor(), request_time()
    try:
        call = call_queries.call_at(slug, actor=actor)
    except Missing:  # it was unpublished while they registered
        return url_for("programmes.index")
    if call_rules.not_open(call, now=now):
        return None
    begun = service.begin_application(call, organisation, actor=actor, now=now)
    if not answer_queries.questionnaire_of(begun).sections:
        return url_for("programmes.application", id=begun.id)
    return url_for("programmes.section", id=begun.id, position=1)


ARRIVALS["programmes.begin"] = begin_for_newcomer


@bp.route("/manage/calls/<uuid:id>/begin", methods=["GET", "POST"])
@allows(policy.manages_programme, on=call_queries.call, form=BeginForOthersForm)
def begin_for_others(call: Call, form: BeginForOthersForm) -> ResponseReturnValue:
    """Begin a draft on behalf of an organisation."""
    if form.accepted:
        organisation = organisation_of(form.found_id)
        application = queries.live_application(call, organisation.id)
        application = application or service.begin_application(
            call, organisation, actor=current_actor(), now=request_time()
        )
        warn_if_unconfirmed(organisation)
        return redirect(url_for(".application", id=application.id))
    closed = extension_queries.not_open_to_anybody(call, now=request_time())
    return form.page("programmes/applications/begin_for_others.html", call=call, closed=closed)


@bp.get("/applications")
@signed_in
def applications() -> ResponseReturnValue:
    """List the applications of one's own organisations."""
    actor, now = current_actor(), request_time()
    page = queries.own_applications(actor, mark=request.args.get("mark"))
    unsent = unsent_corrections(page.rows, actor=actor, now=now)
    return render_template("programmes/applications/applications.html", page=page, unsent=unsent)


@bp.get("/applications/<uuid:id>")
@sees(on=queries.application_with_history)
def application(application: Application) -> ResponseReturnValue:
    """Tell where an application stands, what happens next, and when."""
    actor, now = current_actor(), request_time()
    offer, contact = application.open_offer, contact_of(application.call, now=now)
    assesses, mark = policy.assesses_application(actor, application), request.args.get("mark")
    context = draft_context if application.state is ApplicationState.DRAFT else sent_context
    return render_template(
        "programmes/applications/application.html",
        application=application,
        next=rules.describe_next_step(application, offer, now=now, has_contact=contact is not None),
        promised=rules.open_promise(application, now=now),
        contact=contact,
        waiting_position=waiting_position(application),
        comments=comments_for_applicant(application),
        **next_steps(application),
        timeline=audit.timeline(application, mark, internal=assesses),
        may_withdraw=may_withdraw(application),
        may_bind=policy.binds_applicant(actor, application),
        may_assess=assesses,
        **context(application),
        **conversation_context(application),
    )


def may_withdraw(application: Application) -> bool:
    """Tell whether to offer withdrawing: not once the place that it led to is left."""
    is_offered = APPLICATION.offers("withdraw", application, actor=current_actor())
    return is_offered and not rules.has_left(application)


def next_steps(application: Application) -> dict[str, object]:
    """Return where an applicant goes on whose application did not lead to a place."""
    again, now = application.state in rules.WITHOUT_PLACE, request_time()
    open_calls = public.other_open_calls(application.call, now=now) if again else []
    stage = application.stage if application.state is ApplicationState.IN_REVIEW else None
    talk = taken_time(application) if stage and stage.kind is StageKind.INTERVIEW else None
    return {"may_try_again": again, "open_calls": open_calls, "talk": talk}


def draft_context(application: Application) -> dict[str, object]:
    """Return what the page of a draft tells: how far it is, and who works on it."""
    questionnaire = answer_queries.questionnaire_of(application)
    return {
        "questionnaire": questionnaire,
        "go_on": first_incomplete(questionnaire),
        "closed": answer_rules.not_answerable(application, now=request_time()),
        "people": people_of(application.organisation_id, now=request_time()),
    }


def answers_context(application: Application) -> dict[str, object]:
    """Return what was sent; of a draft that never was, what was written."""
    if application.revision is None:
        questionnaire = answer_queries.questionnaire_of(application)
        sections, values = questionnaire.sections, questionnaire.to_send
    else:
        sections = answer_queries.sections_of(application)
        values = application.revision.answers
    questions = [question for section in sections for question in section.questions]
    files = answer_queries.files_in(questions, values)
    return {"sections": sections, "values": values, "files": files}


def sent_context(application: Application) -> dict[str, object]:
    """Return what was sent and, for the applicant's own people, how to correct it."""
    is_undecided = application.state in answer_rules.CORRECTED
    if not (is_undecided and policy.edits_application(current_actor(), application)):
        return answers_context(application)
    questionnaire = answer_queries.questionnaire_of(application)
    closed = answer_rules.not_answerable(application, now=request_time())
    return {
        "questionnaire": questionnaire,
        "sections": questionnaire.sections,
        "values": questionnaire.sent.answers if questionnaire.sent else questionnaire.to_send,
        "files": files_of(questionnaire),
        "closed": closed,
        "section_urls": {} if closed else section_urls(questionnaire),
    }


@bp.post("/applications/<uuid:id>/figures/agree")
@allows(policy.binds_applicant, on=queries.application_with_call)
def agree_to_figures(application: Application) -> ResponseReturnValue:
    """Agree that we may ask for figures later."""
    figures.save_consent(application, actor=current_actor(), now=request_time())
    flash(_("Thank you. We may ask you for figures later."), "good")
    return redirect(url_for(".application", id=application.id))


@bp.post("/applications/<uuid:id>/figures")
@allows(policy.binds_applicant, on=queries.application_with_call)
def take_back_figures(application: Application) -> ResponseReturnValue:
    """Take back that we may ask for figures later."""
    figures.take_back(application, actor=current_actor(), now=request_time())
    flash(_("We do not ask you for figures."), "good")
    return redirect(url_for(".application", id=application.id))


@bp.route("/applications/<uuid:id>/withdraw", methods=["GET", "POST"])
@allows(policy.binds_applicant, on=queries.application_with_call, form=WithdrawForm)
def withdraw(application: Application, form: WithdrawForm) -> ResponseReturnValue:
    """Withdraw an application, whatever has become of it."""
    actor = current_actor()
    if form.accepted:
        reason, seen = form.reason.data or "", form.seen.data
        service.withdraw_application(
            application, reason=reason, seen=seen, actor=actor, now=request_time()
        )
        flash(_("The application is withdrawn."))
        return redirect(url_for(".application", id=application.id))
    form.seen.current = application.state.value
    may = APPLICATION.offers("withdraw", application, actor=actor)
    return form.page("programmes/applications/withdraw.html", application=application, may=may)
