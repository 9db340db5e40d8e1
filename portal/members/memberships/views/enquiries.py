"""Those who would like to join: what they write, and how staff answer."""

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.members.accounts import policy as accounts_policy
from portal.members.blueprint import bp
from portal.members.memberships import policy as memberships_policy
from portal.members.memberships.forms.enquiries import EnquiryForm, EnquiryNoteForm
from portal.members.memberships.queries import enquiries as enquiries_queries
from portal.members.memberships.service import enquiries as enquiries_service
from portal.members.memberships.workflow import ENQUIRY
from portal.models import MembershipEnquiry
from portal.platform import audit
from portal.web.access import allows, current_actor, everyone, request_time, signed_in


@bp.route("/join/ask", methods=["GET", "POST"])
@everyone(form=EnquiryForm)
def enquire(form: EnquiryForm) -> ResponseReturnValue:
    """Let anybody tell the cluster that they would like to join, and ask first."""
    if form.accepted:
        enquiries_service.make_enquiry(form.enquiry(), key=form.key.data, now=request_time())
        return redirect(url_for(".joined"))
    return form.page("members/enquire.html")


@bp.get("/join/thank-you", endpoint="joined")
@everyone
def enquiry_thanks() -> ResponseReturnValue:
    """Thank somebody for asking, and say what happens next."""
    return render_template("members/joined.html")


@bp.get("/admin/enquiries")
@signed_in(may=accounts_policy.membership_staff)
def enquiries() -> ResponseReturnValue:
    """List those who would like to join."""
    everything = request.args.get("show") == "all"
    page = enquiries_queries.enquiries(everything, request.args.get("mark"), actor=current_actor())
    return render_template("members/enquiries.html", found=page, everything=everything)


@bp.get("/admin/enquiries/<uuid:id>")
@allows(memberships_policy.handles_enquiry, on=enquiries_queries.enquiry, form=EnquiryNoteForm)
def enquiry(row: MembershipEnquiry, form: EnquiryNoteForm) -> ResponseReturnValue:
    """Show an enquiry, and what can be done with it."""
    return show_enquiry(row, form)


def show_enquiry(row: MembershipEnquiry, form: EnquiryNoteForm) -> ResponseReturnValue:
    """Show the page of an enquiry, with a note that was written."""
    moves = ENQUIRY.open_to(row, actor=current_actor())
    timeline = audit.timeline(row, request.args.get("mark"), internal=True)
    return form.page("members/enquiry.html", row=row, moves=moves, timeline=timeline)


@bp.post("/admin/enquiries/<uuid:id>/<any('take', 'answer', 'close'):move>")
@allows(
    memberships_policy.handles_enquiry,
    on=lambda id, _move, *, actor: enquiries_queries.enquiry(id, actor=actor),
    form=EnquiryNoteForm,
)
def handle_enquiry(row: MembershipEnquiry, form: EnquiryNoteForm) -> ResponseReturnValue:
    """Take an enquiry, say that it is answered, or close it."""
    if not form.accepted:
        return show_enquiry(row, form)
    move = str((request.view_args or {})["move"])
    note = form.note.data or ""
    enquiries_service.handle_enquiry(
        row, move, note=note, actor=current_actor(), now=request_time()
    )
    flash(_("Saved."))
    return redirect(url_for(".enquiry", id=row.id))
