"""The pages of staff: the queue, one application with everything, and what can be done with it."""

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.members.accounts import policy as accounts_policy
from portal.members.accounts.approval_messages import first_approval_message
from portal.members.accounts.queries import people
from portal.members.blueprint import bp
from portal.members.memberships import policy as memberships_policy
from portal.members.memberships.forms.application_review import (
    ApproveForm,
    AskForm,
    AssignForm,
    DeclineForm,
    DeferForm,
    ResumeForm,
)
from portal.members.memberships.queries import (
    application_queue,
    applications as applications_queries,
    prices,
)
from portal.members.memberships.queries.application_queue import ApplicationFilter
from portal.members.memberships.rules.applications import first_period
from portal.members.memberships.service import application_review
from portal.members.memberships.service.application_steps import applicant_recipients, is_overdue
from portal.members.memberships.workflow import JOINING
from portal.models import JoiningState, MembershipApplication, ResultRow
from portal.platform import audit
from portal.platform.cluster import today
from portal.platform.language import localized_text
from portal.web import exports
from portal.web.access import allows, current_actor, request_time, signed_in
from portal.web.flashes import flash_read_by


def read_filter() -> ApplicationFilter:
    """Read how the list is filtered."""
    return ApplicationFilter.of(request.args.get("show", ""), request.args.get("whose", ""))


@bp.get("/admin/joining")
@signed_in(may=accounts_policy.membership_staff)
def joining_queue() -> ResponseReturnValue:
    """List the applications for membership; those that are late come first."""
    filters, now = read_filter(), request_time()
    page = application_queue.queue(
        filters, request.args.get("mark"), actor=current_actor(), now=now
    )
    late = {row.id for row in page.rows if is_overdue(row, now=now)}
    states = [state for state in JoiningState if state is not JoiningState.DRAFT]
    return render_template(
        "members/applications/queue.html", found=page, list_filter=filters, late=late, states=states
    )


@bp.get("/admin/joining/export")
@signed_in(may=accounts_policy.membership_staff, fresh=True)
def export_joining() -> ResponseReturnValue:
    """Give the list as a file for a spreadsheet, narrowed like the page."""
    rows = application_queue.every_application(
        read_filter(), actor=current_actor(), now=request_time()
    )
    kind = request.args.get("kind", "csv")
    return exports.download(kind, "applications", [headings(), *(cells(row) for row in rows)])


def headings() -> list[str]:
    """Name the columns."""
    return [
        _("Reference"),
        _("Organisation"),
        _("Kind of membership"),
        _("Size"),
        _("State"),
        _("Sent"),
        _("Answer promised by"),
        _("Who looks after it"),
        _("Price in kroner"),
    ]


def cells(row: ResultRow) -> list[object]:
    """Put a row into the reader's language."""
    return [
        row.reference,
        row.display_name,
        localized_text(row, "name"),
        _(row.size.label),
        _(row.state.label),
        row.submitted_at,
        None if row.answer_by or row.deferred_until else row.promised_at,
        row.handler or "",
        "" if row.price_ore is None else row.price_ore / 100,
    ]


@bp.get("/admin/joining/<uuid:id>")
@allows(
    memberships_policy.handles_application, on=applications_queries.application, form=AssignForm
)
def handle_joining(row: MembershipApplication, form: AssignForm) -> ResponseReturnValue:
    """Show an application with everything, and what can be done with it."""
    return show_application(row, form)


def show_application(row: MembershipApplication, form: AssignForm) -> ResponseReturnValue:
    """Draw the page, perhaps with why a colleague cannot be given the application."""
    actor, now = current_actor(), request_time()
    return form.page(
        "members/applications/handle.html",
        row=row,
        late=is_overdue(row, now=now),
        is_first=application_review.waits_for_first(row, now=now),
        messages=applications_queries.messages(row.id),
        timeline=audit.timeline(row, request.args.get("mark"), internal=True),
        moves={move.name for move in JOINING.open_to(row, actor=actor)},
    )


def redirect_to_application(row: MembershipApplication) -> ResponseReturnValue:
    """Go back to the page of an application."""
    return redirect(url_for(".handle_joining", id=row.id))


@bp.post("/admin/joining/<uuid:id>/assign")
@allows(
    memberships_policy.handles_application, on=applications_queries.application, form=AssignForm
)
def assign_joining(row: MembershipApplication, form: AssignForm) -> ResponseReturnValue:
    """Give an application to a colleague, or to oneself."""
    if not form.accepted:
        return show_application(row, form)
    actor, now = current_actor(), request_time()
    handler = people.person(form.chosen_handler_id(), actor=actor)
    application_review.assign_application(row, handler, actor=actor, now=now)
    flash(_("%(name)s looks after it now.", name=handler.name))
    return redirect_to_application(row)


@bp.route("/admin/joining/<uuid:id>/ask", methods=["GET", "POST"])
@allows(memberships_policy.handles_application, on=applications_queries.application, form=AskForm)
def ask_joining(row: MembershipApplication, form: AskForm) -> ResponseReturnValue:
    """Put a question to the applicants."""
    if not form.accepted:
        closed = JOINING.why_closed("ask", row, actor=current_actor())
        return form.page(
            "members/applications/ask.html", row=row, promise=prices.joining_terms(), closed=closed
        )
    application_review.ask_applicants(
        row, form.question.data or "", actor=current_actor(), now=request_time()
    )
    flash_read_by(
        applicant_recipients(row),
        _("The question is sent. Until there is an answer, it is their turn."),
    )
    return redirect_to_application(row)


@bp.route("/admin/joining/<uuid:id>/defer", methods=["GET", "POST"])
@allows(memberships_policy.handles_application, on=applications_queries.application, form=DeferForm)
def defer_joining(row: MembershipApplication, form: DeferForm) -> ResponseReturnValue:
    """Put an application off to a day."""
    if not form.accepted:
        closed = JOINING.why_closed("defer", row, actor=current_actor())
        return form.page("members/applications/defer.html", row=row, closed=closed)
    application_review.defer_application(
        row,
        form.until.data,
        reason=form.reason.data or "",
        by_language=form.reason_by_language(),
        actor=current_actor(),
        now=request_time(),
    )
    flash_read_by(applicant_recipients(row), _("It is put off, and the applicants know why."))
    return redirect_to_application(row)


@bp.post("/admin/joining/<uuid:id>/resume")
@allows(
    memberships_policy.handles_application, on=applications_queries.application, form=ResumeForm
)
def resume_joining(row: MembershipApplication, form: ResumeForm) -> ResponseReturnValue:
    """Take an application up again before its day."""
    shown = form.shown.data or None
    application_review.resume_application(
        row, shown=shown, actor=current_actor(), now=request_time()
    )
    flash(_("It is back in the queue."))
    return redirect_to_application(row)


@bp.route("/admin/joining/<uuid:id>/approve", methods=["GET", "POST"])
@allows(
    memberships_policy.handles_application,
    on=applications_queries.application,
    form=ApproveForm,
    fresh=True,
)
def approve_joining(row: MembershipApplication, form: ApproveForm) -> ResponseReturnValue:
    """Approve an application: the organisation is a member, or a second person has to agree."""
    if not form.accepted:
        return approval_page(row, form)
    before = row.first_approved_by
    is_member = application_review.approve_application(
        row, form.from_on.data, actor=current_actor(), now=request_time()
    )
    if is_member:
        flash_approved(row)
    else:
        flash(first_approval_message(before))
    return redirect_to_application(row)


def approval_page(row: MembershipApplication, form: ApproveForm) -> ResponseReturnValue:
    """Show what approving an application would do."""
    first = application_review.waits_for_first(row, now=request_time())
    may = JOINING.offers("approve", row, actor=current_actor())
    begins = form.from_on.data or today(now=request_time())
    period = first_period(row.tier.year, begins)
    closed = may and not first and application_review.why_not_second(row, actor=current_actor())
    ended = application_review.excluded_or_dissolved(row, actor=current_actor())
    context = {"is_first": first, "may": may, "period": period, "closed": closed}
    return form.page("members/applications/approve.html", row=row, ended=ended, **context)


def flash_approved(row: MembershipApplication) -> None:
    """Say that an organisation is a member, or that a colleague was first to make it one."""
    if row.decided_by_id == current_actor().id:
        flash(_("%(name)s is a member.", name=row.organisation.display_name))
    else:
        text = _("Somebody else approved this meanwhile. The first day that they chose counts.")
        flash(text, "info")


@bp.route("/admin/joining/<uuid:id>/decline", methods=["GET", "POST"])
@allows(
    memberships_policy.handles_application, on=applications_queries.application, form=DeclineForm
)
def decline_joining(row: MembershipApplication, form: DeclineForm) -> ResponseReturnValue:
    """Decline an application, with a reason."""
    if not form.accepted:
        may = JOINING.offers("decline", row, actor=current_actor())
        return form.page("members/applications/decline.html", row=row, may=may)
    application_review.decline_application(
        row,
        form.reason.data or "",
        by_language=form.reason_by_language(),
        version=form.edited_version.data,
        actor=current_actor(),
        now=request_time(),
    )
    flash_read_by(applicant_recipients(row), _("It is declined, and the applicants know why."))
    return redirect_to_application(row)
