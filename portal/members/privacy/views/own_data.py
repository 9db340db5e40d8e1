"""Pages on which people look after their own data."""

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.members.accounts.views.redirects import next_path
from portal.members.blueprint import bp
from portal.members.privacy import consents, data_exports, mails, policy, service
from portal.members.privacy.forms import AcceptForm, AskForm
from portal.members.privacy.queries import requests
from portal.models import PageRevision, Person, PrivacyRequest
from portal.web.access import allows, current_actor, request_time, sees, signed_in
from portal.web.forms.form import Form


@bp.get("/account/privacy")
@signed_in
def privacy() -> ResponseReturnValue:
    """Show somebody what they accepted, their copies, and what they asked of us."""
    actor = current_actor()
    return render_template(
        "members/privacy/own.html",
        copies=requests.data_exports_of(actor=actor),
        requests=requests.own_requests(actor=actor),
        consents=requests.consents(actor=actor),
        to_read=requests.texts_to_read(actor.id),
        request_texts=mails.REQUEST_TEXTS,
    )


@bp.post("/account/privacy/copy")
@signed_in(form=Form, fresh=True)
def ask_for_copy(form: Form) -> ResponseReturnValue:
    """Ask for a copy of everything that is kept about oneself."""
    data_exports.request_export(actor=current_actor(), now=request_time())
    flash(_("We put the copy together and write to you when it is ready."))
    return redirect(url_for(".privacy"))


@bp.route("/account/privacy/ask", methods=["GET", "POST"])
@signed_in(form=AskForm)
def ask_privacy(form: AskForm) -> ResponseReturnValue:
    """Ask something about one's own data."""
    if form.accepted:
        service.request_privacy(
            form.kind.data, form.wish.data or "", actor=current_actor(), now=request_time()
        )
        flash(_("We have your request. You find it below, with the day by which we answer."))
        return redirect(url_for(".privacy"))
    return form.page("members/privacy/ask.html")


@bp.post("/account/privacy/<uuid:id>/withdraw")
@allows(policy.withdraws_request, on=requests.own_request, form=Form)
def withdraw_privacy(row: PrivacyRequest, form: Form) -> ResponseReturnValue:
    """Take back what one asked."""
    service.withdraw_request(row, actor=current_actor(), now=request_time())
    flash(_("Your request is withdrawn."))
    return redirect(url_for(".privacy"))


@bp.get("/account/privacy/texts/<uuid:id>")
@sees(on=requests.accepted_text)
def accepted_text(text: PageRevision) -> ResponseReturnValue:
    """Show a text as it stood when somebody accepted it."""
    return render_template("members/privacy/text.html", text=text)


def what_is_new(person: Person, next_page: str) -> str | None:
    """Lead somebody who signs in past what is new in the texts, if anything is."""
    return url_for(".text_changes", next=next_page) if requests.texts_to_read(person.id) else None


@bp.route("/account/privacy/changes", methods=["GET", "POST"])
@signed_in(form=AcceptForm)
def text_changes(form: AcceptForm) -> ResponseReturnValue:
    """Tell somebody what is new in the texts that they accepted, and let them accept it."""
    actor = current_actor()
    onward = next_path() or url_for("site.desk")
    if form.accepted:
        consents.accept_texts(form.accepts.revision_ids, actor=actor, now=request_time())
        flash(_("Thank you. It is noted which version you accepted."))
        return redirect(onward)
    to_read = requests.texts_to_read(actor.id)
    if not to_read and request.method == "GET":
        return redirect(onward)
    return form.page("members/privacy/changes.html", to_read=to_read, onward=onward)
