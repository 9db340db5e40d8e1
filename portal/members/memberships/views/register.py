"""The register as it was on a day: on pages and as files."""

from collections import Counter
from collections.abc import Iterator, Sequence
from datetime import date

from flask import render_template, request
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.core.dates import is_meant, read_day
from portal.members.accounts import policy
from portal.members.accounts.rules import display
from portal.members.blueprint import bp
from portal.members.memberships.queries import register, role_register
from portal.models import AffiliationRole, MembershipStatus, ResultRow
from portal.platform import cluster
from portal.platform.language import localized_text
from portal.web import exports
from portal.web.access import request_time, signed_in


def requested_day() -> date:
    """Read the day that is asked for; what is none means today."""
    day = read_day(request.args.get("day", ""))
    return day if day and is_meant(day) else cluster.today(now=request_time())


def requested_role() -> AffiliationRole | None:
    """Read the role that is asked for, if it is one."""
    value = request.args.get("role", "")
    return next((role for role in AffiliationRole if role.value == value), None)


@bp.get("/admin/register")
@signed_in(may=policy.membership_staff)
def member_register() -> ResponseReturnValue:
    """Show the members of a day, with tier and status, and how many there were of each tier."""
    day, tiers = requested_day(), cluster.tiers()
    show, code = request.args.get("show", ""), request.args.get("tier", "")
    return render_template(
        "members/memberships/register.html",
        day=day,
        tiers=tiers,
        show=show,
        code=code,
        found=register.members(day, show, code, mark=request.args.get("mark")),
        counts=register.counts(tiers, day),
        most=register.COUNTED,
        words=list(MembershipStatus),
        labels={status.value: status for status in MembershipStatus},
    )


@bp.get("/admin/register/export")
@signed_in(may=policy.membership_staff, fresh=True)
def export_register() -> ResponseReturnValue:
    """Give the members of a day as a file, with how many there were of each kind beside it."""
    day = requested_day()
    rows = register.members_for_export(
        day, request.args.get("show", ""), request.args.get("tier", "")
    )
    kind, name = request.args.get("kind", "csv"), f"members-{day.isoformat()}"
    beside = {
        _("How many"): count_rows(rows),
        _("Staff"): grants(day),
    }
    return exports.download(kind, name, member_rows(rows), more_sheets=beside)


def member_rows(rows: Sequence[ResultRow]) -> Iterator[list[object]]:
    """Put the register into the reader's language, below its headings."""
    yield [
        *(_("Number"), _("Member organisation"), _("Kind")),
        *(_("Status"), _("First day"), _("Last day")),
    ]
    for row in rows:
        status, last = MembershipStatus.of(row.status), display.day_before(row.to_on)
        first_cells = (row.number, row.holder, localized_text(row, "name"))
        yield [*first_cells, _(status.label), row.from_on, last]


def count_rows(rows: Sequence[ResultRow]) -> Iterator[list[object]]:
    """Count the rows of a register by tier and status."""
    yield [_("Kind"), _("Status"), _("Members")]
    counts = Counter((localized_text(row, "name"), row.status) for row in rows)
    for (tier, status), count in sorted(counts.items()):
        yield [tier, _(MembershipStatus.of(status).label), count]


def grants(day: date) -> Iterator[list[object]]:
    """List the staff of a day."""
    yield [_("Name"), _("Role"), _("Since")]
    for row in role_register.grants_for_export(day):
        yield [row.name, _(row.role.label), row.starts_at]


@bp.get("/admin/register/roles")
@signed_in(may=policy.membership_staff)
def register_roles() -> ResponseReturnValue:
    """Show who had a role in an organisation on a day."""
    day, role = requested_day(), requested_role()
    return render_template(
        "members/memberships/register_roles.html",
        day=day,
        role=role,
        roles=list(AffiliationRole),
        found=role_register.roles(day, role, request.args.get("mark")),
    )


@bp.get("/admin/register/roles/export")
@signed_in(may=policy.membership_staff, fresh=True)
def export_register_roles() -> ResponseReturnValue:
    """Give who had a role on a day as a file."""
    day = requested_day()
    headings = [_("Name"), _("Organisation"), _("Role"), _("Job title"), _("Since")]
    rows = (
        [row.name, row.holder, _(row.role.label), row.title, row.starts_at]
        for row in role_register.roles_for_export(day, requested_role())
    )
    kind = request.args.get("kind", "csv")
    return exports.download(kind, f"roles-{day.isoformat()}", [headings, *rows])


@bp.get("/admin/register/staff")
@signed_in(may=policy.membership_staff)
def register_staff() -> ResponseReturnValue:
    """Show who worked for the cluster on a day."""
    day = requested_day()
    page = role_register.staff(day, request.args.get("mark"))
    return render_template("members/memberships/register_staff.html", day=day, found=page)
