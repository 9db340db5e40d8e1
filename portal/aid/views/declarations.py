"""Pages on which a company declares aid from others, and staff ask it to."""

from collections.abc import Sequence
from datetime import date

from flask import flash, redirect, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.aid import policy
from portal.aid.forms import DeclarationForm, DeclaredAidForm
from portal.aid.queries import accounts, ledger as queries
from portal.aid.service import declarations
from portal.aid.views.blueprint import back_to, bp
from portal.aid.views.earlier_aid import enter_from_form
from portal.aid.wording import translated_text
from portal.core.paths import own_path
from portal.models import Organisation
from portal.platform.cluster import today
from portal.web.access import allows, current_actor, request_time
from portal.web.flashes import flash_written_to
from portal.web.forms.form import Form


@bp.route("/organisations/<slug>/declare", methods=["GET", "POST"])
@allows(policy.declares_aid, on=accounts.account, form=DeclaredAidForm)
def declare(organisation: Organisation, form: DeclaredAidForm) -> ResponseReturnValue:
    """Declare what an organisation was given by others."""
    back = own_path(request.args.get("next", ""), url_for(".account", slug=organisation.slug))
    if not form.accepted:
        since, linked = what_to_list(organisation)
        return form.page(
            "aid/declare.html", organisation=organisation, counts_from=since, linked=linked,
            back=back,
        )  # fmt: skip
    enter_from_form(organisation, form, declared=True)
    flash(_("Thank you. It counts from now on."))
    return redirect(back)


@bp.route("/organisations/<slug>/declaration", methods=["GET", "POST"])
@allows(policy.signs_declaration, on=accounts.account, form=DeclarationForm)
def declaration(organisation: Organisation, form: DeclarationForm) -> ResponseReturnValue:
    """Declare that all aid from others is listed."""
    actor, mark = current_actor(), request.args.get("mark")
    if not form.accepted:
        since, linked = what_to_list(organisation)
        page = accounts.entries_from_others(organisation, mark, since=since, actor=actor)
        return form.page(
            "aid/declaration.html", organisation=organisation, counts_from=since, linked=linked,
            page=page, translated_text=translated_text,
        )  # fmt: skip
    seen = form.seen.data or ""
    declarations.declare_all_listed(organisation, seen=seen, actor=actor, now=request_time())
    flash(_("Thank you. We have your declaration."))
    return back_to(organisation)


@bp.post("/organisations/<slug>/declaration/ask")
@allows(policy.enters_aid, on=accounts.account, form=Form)
def ask_to_declare(organisation: Organisation, form: Form) -> ResponseReturnValue:
    """Ask a company to declare that all aid from others is listed."""
    declarations.ask_for_declaration(organisation, actor=current_actor(), now=request_time())
    text = _("The company is asked. You get a letter when it has declared.")
    flash_written_to(organisation.id, text)
    return back_to(organisation)


@bp.post("/organisations/<slug>/declaration/take-back")
@allows(policy.enters_aid, on=accounts.account, form=Form)
def take_back_request(organisation: Organisation, form: Form) -> ResponseReturnValue:
    """Stop asking a company for a declaration."""
    declarations.take_back_request(organisation, actor=current_actor(), now=request_time())
    flash(_("The company is no longer asked to declare."))
    return back_to(organisation)


def what_to_list(organisation: Organisation) -> tuple[date, Sequence[str]]:
    """Return from which day a company lists aid from others, and whose aid counts already."""
    day = today(now=request_time())
    linked = queries.names_beside(organisation, queries.counted_with(organisation.id, on=day))
    return queries.first_day_counted(queries.all_schemes(), on=day), linked
