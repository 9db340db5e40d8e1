"""Pages on which staff read and write notes of their talks with an organisation."""

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.members.accounts.views.redirects import next_path
from portal.members.blueprint import bp
from portal.members.organisations import policy
from portal.members.organisations.forms.contact_notes import CorrectNoteForm, NoteTalkForm
from portal.members.organisations.queries import contact_notes as queries
from portal.members.organisations.queries.organisations import own_organisation
from portal.members.organisations.service import contact_notes as service
from portal.models import ContactNote, Organisation
from portal.web.access import allows, current_actor, request_time
from portal.web.forms.form import Form


def url_to_talks(organisation: Organisation) -> str:
    """Return where one was before, else the talks on the page of the organisation."""
    return next_path() or url_for(".organisation", slug=organisation.slug, _anchor="talks")


@bp.get("/organisations/<slug>/talks")
@allows(policy.reads_notes, on=own_organisation)
def contact_notes(organisation: Organisation) -> ResponseReturnValue:
    """Show all notes of talks with an organisation."""
    page = queries.page_of_notes(organisation, request.args.get("mark"), actor=current_actor())
    template = "members/contact_notes/all.html"
    return render_template(template, organisation=organisation, page=page)


@bp.route("/organisations/<slug>/talks/new", methods=["GET", "POST"])
@allows(policy.reads_notes, on=own_organisation, form=NoteTalkForm)
def note_talk(organisation: Organisation, form: NoteTalkForm) -> ResponseReturnValue:
    """Note a talk with an organisation."""
    back = url_to_talks(organisation)
    if not form.accepted:
        template = "members/contact_notes/note.html"
        return form.page(template, organisation=organisation, back=back)
    key, actor, now = form.key.data, current_actor(), request_time()
    service.note_talk(organisation, form.words(), key=key, actor=actor, now=now)
    flash(_("The talk with %(company)s is noted.", company=organisation.display_name), "good")
    return redirect(back)


@bp.route("/organisations/talks/<uuid:id>", methods=["GET", "POST"])
@allows(policy.corrects_note, on=queries.contact_note, form=CorrectNoteForm)
def correct_note(note: ContactNote, form: CorrectNoteForm) -> ResponseReturnValue:
    """Correct what one noted."""
    back = url_to_talks(note.organisation)
    if not form.accepted:
        around = {"organisation": note.organisation, "note": note, "back": back}
        return form.page("members/contact_notes/note.html", **around)
    version = form.edited_version.data
    service.correct_note(
        note, form.words(), version=version, actor=current_actor(), now=request_time()
    )
    flash(_("Saved."), "good")
    return redirect(back)


@bp.post("/organisations/talks/<uuid:id>/remove")
@allows(policy.corrects_note, on=queries.contact_note, form=Form)
def remove_note(note: ContactNote, form: Form) -> ResponseReturnValue:
    """Take away what one noted."""
    back = url_to_talks(note.organisation)
    service.remove_note(note, actor=current_actor(), now=request_time())
    flash(_("The note is gone."), "good")
    return redirect(back)
