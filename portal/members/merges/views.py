"""Pages of merges."""

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.core.errors import require_found
from portal.members.accounts import policy as accounts_policy
from portal.members.accounts.approval_messages import first_approval_message
from portal.members.accounts.queries import people
from portal.members.blueprint import bp
from portal.members.merges import policy, queries, service
from portal.members.merges.forms import KeepApartForm, MergeOrganisationForm, MergePersonForm
from portal.members.merges.preview import T, moving_rows, sentences
from portal.members.merges.workflow import MERGE
from portal.members.organisations.queries import organisations
from portal.models import MergeRecord, Organisation, Person
from portal.models.members.merges import have_own_numbers
from portal.platform import audit
from portal.web.access import allows, current_actor, request_time, sees, signed_in
from portal.web.forms.form import Form


@bp.get("/admin/merges")
@signed_in(may=accounts_policy.membership_staff)
def merges() -> ResponseReturnValue:
    """List what was and is to be brought together, the newest first."""
    page = queries.merges(request.args.get("mark"), actor=current_actor())
    return render_template("members/merges/merges.html", found=page)


@bp.route("/admin/people/<uuid:id>/merge", methods=["GET", "POST"])
@allows(policy.proposes_person, on=people.person, form=MergePersonForm)
def merge_person(person: Person, form: MergePersonForm) -> ResponseReturnValue:
    """Propose that an account becomes a part of another of the same person."""
    if not form.accepted:
        return form.page("members/merges/merge_person.html", person=person)
    return propose_merge(require_found(form.survivor()), person, form.reason.data or "")


@bp.route("/organisations/<slug>/merge", methods=["GET", "POST"])
@allows(policy.proposes_organisation, on=organisations.own_organisation, form=MergeOrganisationForm)
def merge_organisation(
    organisation: Organisation, form: MergeOrganisationForm
) -> ResponseReturnValue:
    """Propose that an organisation becomes a part of another that it is."""
    if not form.accepted:
        return form.page("members/merges/merge_organisation.html", organisation=organisation)
    survivor, reason = require_found(form.survivor()), form.reason.data or ""
    return propose_merge(survivor, organisation, reason, same_business=form.is_same_business())


def propose_merge(
    survivor: T, duplicate: T, reason: str, *, same_business: bool = False
) -> ResponseReturnValue:
    """Keep the proposal, and show what it would do."""
    actor, now = current_actor(), request_time()
    row = service.propose_merge(
        survivor, duplicate, reason, same_business=same_business, actor=actor, now=now
    )
    flash(_("Proposed. A second member of the staff looks at it and decides."))
    return redirect(url_for(".merge", id=row.id))


@bp.get("/admin/merges/<uuid:id>")
@sees(on=queries.merge, form=KeepApartForm)
def merge(row: MergeRecord, form: KeepApartForm) -> ResponseReturnValue:
    """Show what bringing the two together would do, or did."""
    return show_merge(row, form)


def show_merge(row: MergeRecord, form: KeepApartForm) -> ResponseReturnValue:
    """Draw the page, with what this person may do."""
    survivor, duplicate = row.kept_organisation, row.lost_organisation
    return form.page(
        "members/merges/merge.html",
        row=row,
        two_companies=survivor and duplicate and have_own_numbers(survivor, duplicate),
        rows=moving_rows(row),
        clashes=sentences(row.counted.get("clashes", ())),
        moves={move.name for move in MERGE.open_to(row, actor=current_actor())},
        needs_administrator=service.needs_administrator(
            row, actor=current_actor(), now=request_time()
        ),
        timeline=audit.timeline(row, request.args.get("mark"), internal=True),
    )


@bp.post("/admin/merges/<uuid:id>/approve")
@allows(policy.approves_merge, on=queries.merge, form=Form, fresh=True)
def approve_merge(row: MergeRecord, form: Form) -> ResponseReturnValue:
    """Bring the two together."""
    seen_version = request.form.get("version", type=int)
    if service.count_anew(row, now=request_time()) or service.has_changed(row, seen_version):
        flash(_("The two have changed since this was proposed. Read it once more."), "warning")
        return redirect(url_for(".merge", id=row.id))
    before = row.proposed_by
    done = service.approve_merge(row, actor=current_actor(), now=request_time())
    flash(_("The two are one now.") if done else first_approval_message(before))
    return redirect(url_for(".merge", id=row.id))


@bp.post("/admin/merges/<uuid:id>/decline")
@allows(policy.declines_merge, on=queries.merge, form=KeepApartForm)
def decline_merge(row: MergeRecord, form: KeepApartForm) -> ResponseReturnValue:
    """Keep the two apart."""
    if not form.accepted:
        return show_merge(row, form)
    service.decline_merge(row, form.reason.data or "", actor=current_actor(), now=request_time())
    flash(_("The two stay apart."))
    return redirect(url_for(".merge", id=row.id))


@bp.post("/admin/merges/<uuid:id>/withdraw")
@allows(policy.withdraws_merge, on=queries.merge, form=Form)
def withdraw_merge(row: MergeRecord, form: Form) -> ResponseReturnValue:
    """Take the proposal back."""
    service.withdraw_merge(row, actor=current_actor(), now=request_time())
    flash(_("You have taken it back."))
    return redirect(url_for(".merges"))
