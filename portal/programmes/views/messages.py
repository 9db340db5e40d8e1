"""Pages on which applicants and the programme team write to each other about an application."""

from typing import Any

from flask import flash, redirect, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.models import Application
from portal.platform.paging import SIZE
from portal.programmes import policy
from portal.programmes.forms.messages import MessageForm, NoteForm, SeenForm
from portal.programmes.queries import messages as queries
from portal.programmes.queries.applications import application_with_call
from portal.programmes.rules import messages as rules
from portal.programmes.service import messages as service
from portal.programmes.views.blueprint import bp
from portal.programmes.views.call_applications import filter_of_list
from portal.web.access import allows, current_actor, request_time
from portal.web.flashes import flash_read_by


def conversation_context(
    application: Application, mark: str | None = None, *, size: int = queries.LATEST
) -> dict[str, Any]:
    """Return what a page shows of the messages about an application, with empty boxes to write."""
    conversation = queries.conversation(application, mark, actor=current_actor(), size=size)
    as_staff = policy.assesses_application(current_actor(), application)
    owed = ("staff" if as_staff else "applicant") in conversation.waits_for
    return {
        "conversation": conversation,
        "owed": owed,
        "message_form": MessageForm.after(conversation, is_final=as_staff and owed),
        "note_form": NoteForm.after(conversation),
        "silent": rules.not_writable(application),
        "whole": size > queries.LATEST,
        "came_by": filter_of_list(),
        "as_staff": as_staff,
    }


def redirect_to_conversation(application: Application) -> ResponseReturnValue:
    """Go back to the messages on the page of an application: staff to theirs."""
    page = (
        ".assess" if policy.assesses_application(current_actor(), application) else ".application"
    )
    return redirect(url_for(page, id=application.id, **filter_of_list(), _anchor="messages"))


@bp.route("/applications/<uuid:id>/messages", methods=["GET", "POST"])
@allows(policy.fills_in_application, on=application_with_call, form=MessageForm)
def messages(application: Application, form: MessageForm) -> ResponseReturnValue:
    """Show all that was written about an application, and write to the other side."""
    actor = current_actor()
    if form.accepted:
        service.send_message(
            application,
            form.text.data or "",
            seen=form.last_seen,
            needs_answer=not form.is_final.data,
            actor=actor,
            now=request_time(),
        )
        return confirm_message(application)
    return conversation_page(application, form)


def confirm_message(application: Application) -> ResponseReturnValue:
    """Say that a message is sent, or warn staff at the top of their page that no letter goes."""
    text = _("Your message is on its way.")
    if not policy.assesses_application(current_actor(), application):
        flash(text)
    elif not flash_read_by(queries.applicants_to_notify(application, now=request_time()), text):
        return redirect(url_for(".assess", id=application.id, **filter_of_list()))
    return redirect_to_conversation(application)


@bp.route("/manage/applications/<uuid:id>/notes", methods=["GET", "POST"])
@allows(policy.assesses_application, on=application_with_call, form=NoteForm)
def notes(application: Application, form: NoteForm) -> ResponseReturnValue:
    """Add an internal note to an application."""
    if form.accepted:
        actor, now, text = current_actor(), request_time(), form.note.data or ""
        service.write_note(application, text, seen=form.last_seen, actor=actor, now=now)
        flash(_("The note is kept."))
        return redirect_to_conversation(application)
    return conversation_page(application, form)


def conversation_page(application: Application, form: SeenForm) -> ResponseReturnValue:
    """Show all messages, a page at a time, with what was typed in its box."""
    context = conversation_context(application, request.args.get("mark"), size=SIZE)
    if request.method == "POST":
        if not form.keeps_seen:
            form.seen.data = context["conversation"].last_id
        context["note_form" if isinstance(form, NoteForm) else "message_form"] = form
    return form.page("programmes/messages/messages.html", application=application, **context)


@bp.post("/applications/<uuid:id>/messages/settle")
@allows(policy.fills_in_application, on=application_with_call, form=SeenForm)
def settle_messages(application: Application, form: SeenForm) -> ResponseReturnValue:
    """Say that what was written needs no answer."""
    seen = form.last_seen or queries.NONE
    service.mark_answered(application, seen=seen, actor=current_actor(), now=request_time())
    flash(_("Nothing waits for an answer any more."))
    return redirect_to_conversation(application)
