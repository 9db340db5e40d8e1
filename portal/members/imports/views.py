"""The pages of an import: upload, columns, preview, progress, result; and the list to download."""

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.core.wording import list_names
from portal.members.accounts import policy as accounts_policy
from portal.members.accounts.approval_messages import first_approval_message
from portal.members.blueprint import bp
from portal.members.imports import exports as imports_exports, policy, queries, rules, service
from portal.members.imports.forms import ColumnsForm, ConfirmForm, ImportForm
from portal.members.imports.plan.preview import preview_row
from portal.members.imports.reader.layout import find_other_contacts, find_unused_names
from portal.members.imports.workflow import BEFORE_WRITING
from portal.members.memberships.queries.two_person_rule import requires_two
from portal.models import ImportState, MemberImport
from portal.platform import cluster, mail
from portal.platform.approvals import still_counts
from portal.web import exports
from portal.web.access import allows, current_actor, request_time, sees, signed_in
from portal.web.forms.form import Form

WORKING = (ImportState.CHECKING, ImportState.WRITING)


@bp.get("/admin/imports")
@signed_in(may=accounts_policy.membership_staff)
def imports() -> ResponseReturnValue:
    """List what was brought in, the newest first."""
    page = queries.imports(request.args.get("mark"), actor=current_actor())
    return render_template("members/imports.html", found=page)


@bp.route("/admin/imports/new", methods=["GET", "POST"])
@signed_in(may=accounts_policy.membership_staff, form=ImportForm)
def new_import(form: ImportForm) -> ResponseReturnValue:
    """Upload a list. Nothing of it is written by that."""
    if not form.accepted:
        return form.page("members/import_new.html")
    key, actor = form.key.data, current_actor()
    row = service.upload_list(form.file.upload, key=key, actor=actor, now=request_time())
    return redirect(url_for(".import_columns", id=row.id))


@bp.route("/admin/imports/<uuid:id>/columns", methods=["GET", "POST"])
@allows(policy.manages_import, on=queries.member_import, form=ColumnsForm)
def import_columns(row: MemberImport, form: ColumnsForm) -> ResponseReturnValue:
    """Match the columns, and have the list checked."""
    if not form.accepted:
        if row.state not in BEFORE_WRITING:
            return redirect(url_for(".member_import", id=row.id))
        return form.page(
            "members/import_columns.html",
            row=row,
            contacts=find_other_contacts(row.headings, row.columns),
            names=find_unused_names(form.samples, row.columns),
        )
    actor, now = current_actor(), request_time()
    if form.moves_header:
        service.move_header(row, form.header.data, form.defaults(), actor=actor, now=now)
        return redirect(url_for(".import_columns", id=row.id))
    service.match_columns(row, form.columns(), form.defaults(), actor=actor, now=now)
    return redirect(url_for(".member_import", id=row.id))


@bp.get("/admin/imports/<uuid:id>")
@sees(on=queries.member_import, form=ConfirmForm)
def member_import(row: MemberImport, form: ConfirmForm) -> ResponseReturnValue:
    """Show how far a list has come: its preview, its progress or its result."""
    if row.state in WORKING:
        total = row.total if row.state is ImportState.CHECKING else rules.rows_to_write(row)
        return render_template("members/import_working.html", row=row, total=total)
    if row.state is ImportState.MATCHING:
        return redirect(url_for(".import_columns", id=row.id))
    show = request.args.get("show", "")
    page = queries.rows(row, show, request.args.get("mark"))
    first, now = row.first_confirmed_by, request_time()
    counts = still_counts(row.first_confirmed_by_id, policy.manages_import, row, now=now)
    return render_template(
        "members/import.html",
        row=row,
        form=form,
        show=show,
        found=page,
        rows=[preview_row(each, row) for each in page.rows],
        to_write=rules.rows_to_write(row),
        two=row.state is ImportState.READY and requires_two(row.kinds),
        first=first if counts else None,  # whoever may not any more did not
    )


@bp.post("/admin/imports/<uuid:id>/confirm")
@allows(policy.manages_import, on=queries.member_import, form=ConfirmForm, fresh=True)
def confirm_import(row: MemberImport, form: ConfirmForm) -> ResponseReturnValue:
    """Have a list written as its preview says."""
    if not form.accepted:
        return redirect(url_for(".member_import", id=row.id))
    before = row.first_confirmed_by
    if not service.confirm_import(
        row, form.edited_version.data, actor=current_actor(), now=request_time()
    ):
        flash(first_approval_message(before))
    return redirect(url_for(".member_import", id=row.id))


@bp.post("/admin/imports/<uuid:id>/discard")
@allows(policy.manages_import, on=queries.member_import, form=Form)
def discard_import(row: MemberImport, form: Form) -> ResponseReturnValue:
    """Throw a list away before it is written."""
    service.discard_import(row, actor=current_actor(), now=request_time())
    flash(_("The list is thrown away. Nothing of it was written."))
    return redirect(url_for(".imports"))


@bp.get("/admin/imports/<uuid:id>/refused")
@sees(on=queries.member_import)
def import_refused(row: MemberImport) -> ResponseReturnValue:
    """Give the rows that were not written as a file, each with the reason."""
    headings = [*row.headings, _("Row in the list"), _("Why it was not imported")]
    lines = [headings, *imports_exports.refused_cells(row)]
    return exports.download(request.args.get("kind", "csv"), "refused", lines)


@bp.route("/admin/imports/invite", methods=["GET", "POST"])
@signed_in(may=accounts_policy.membership_staff, form=Form, fresh=True)
def invite_people(form: Form) -> ResponseReturnValue:
    """Invite everybody whom staff added to choose a password, after saying how many that are."""
    if form.accepted:
        service.invite_people(actor=current_actor())
        flash(_("The invitations are on their way."))
        return redirect(url_for(".imports"))
    unreached = queries.names_not_to_invite()
    return form.page(
        "members/import_invite.html",
        unreached=list_names(unreached) if unreached else None,
        people=queries.count_uninvited(),
        most=queries.MOST_COUNTED,
        unsendable=mail.reaches_nobody(),
    )


@bp.get("/admin/imports/list")
@signed_in(may=accounts_policy.membership_staff, fresh=True)
def export_members() -> ResponseReturnValue:
    """Give organisations, people and memberships as a list that can be imported again."""
    empty = request.args.get("rows") == "none"
    day = cluster.today(now=request_time())
    rows = [] if empty else imports_exports.export_rows(actor=current_actor(), day=day)
    return exports.download(
        request.args.get("kind", "csv"), "members", [imports_exports.headings(), *rows]
    )
