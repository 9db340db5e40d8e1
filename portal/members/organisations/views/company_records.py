"""The page on which staff compare an organisation with the register of companies."""

from flask import flash, redirect, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.members.blueprint import bp
from portal.members.organisations import policy
from portal.members.organisations.queries import company_records as queries
from portal.members.organisations.service import company_records as service
from portal.models import CompanyRecord
from portal.web.access import allows, current_actor, request_time
from portal.web.forms.form import Form


@bp.get("/organisations/<slug>/register")
@allows(policy.compares_with_register, on=queries.company_record, form=Form)
def company_record(record: CompanyRecord, form: Form) -> ResponseReturnValue:
    """Show what the register says beside what is kept here."""
    return form.page("members/company_record.html", record=record)


@bp.post("/organisations/<slug>/register/name")
@allows(policy.compares_with_register, on=queries.company_record, form=Form)
def take_registered_name(record: CompanyRecord, form: Form) -> ResponseReturnValue:
    """Take the name over."""
    service.take_name(record, actor=current_actor(), now=request_time())
    flash(_("The change is made."))
    return redirect(url_for(".organisation", slug=record.organisation.slug))


@bp.post("/organisations/<slug>/register/leave")
@allows(policy.compares_with_register, on=queries.company_record, form=Form)
def leave_registered_name(record: CompanyRecord, form: Form) -> ResponseReturnValue:
    """Leave everything as it is here."""
    service.ignore_register(record, actor=current_actor(), now=request_time())
    flash(_("It stays as it is."))
    return redirect(url_for(".organisation", slug=record.organisation.slug))
