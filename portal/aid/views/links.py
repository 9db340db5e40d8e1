"""Pages about which companies are under one control."""

from flask import flash
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.aid import policy
from portal.aid.forms import LinkEndForm, LinkForm
from portal.aid.queries import accounts
from portal.aid.queries.doubles import days_declared_twice
from portal.aid.service import undertakings
from portal.aid.views.blueprint import back_to, bp
from portal.models import ControlLink, Organisation
from portal.platform import language
from portal.platform.cluster import today
from portal.web.access import allows, current_actor, request_time
from portal.web.forms.form import Form


@bp.route("/organisations/<slug>/control", methods=["GET", "POST"])
@allows(policy.enters_aid, on=accounts.account, form=LinkForm)
def add_link(organisation: Organisation, form: LinkForm) -> ResponseReturnValue:
    """Say which company controls an organisation."""
    if not form.accepted:
        return form.page("aid/link.html", organisation=organisation)
    parent = form.parent.found
    assert parent is not None  # noqa: S101 - an accepted form has found it
    undertakings.propose_link(
        parent, organisation, valid_from=form.valid_from.data, basis=form.basis.data or "",
        actor=current_actor(), now=request_time(),
    )  # fmt: skip
    flash(_("Noted. Confirm it, and both share their ceilings."))
    return back_to(organisation)


@bp.post("/links/<uuid:id>/confirm")
@allows(policy.judges_link, on=accounts.link, form=Form)
def confirm_link(link: ControlLink, form: Form) -> ResponseReturnValue:
    """Confirm that one company controls another."""
    undertakings.judge_link(link, controls=True, actor=current_actor(), now=request_time())
    flash(_("Confirmed. Both share their ceilings from the day of the link."))
    warn_of_doubles(link)
    return back_to(link.child)


def warn_of_doubles(link: ControlLink) -> None:
    """Say if linked companies list the same aid: each was asked to list that of its group."""
    if days := days_declared_twice(link, on=today(now=request_time())):
        text = _(
            "Several of these companies list the same sum from others on %(days)s. If it is one"
            " grant, it counts twice now: take it back from the company that did not get it.",
            days=", ".join(language.day(day) for day in days),
        )
        flash(text, "wait")


@bp.post("/links/<uuid:id>/refuse")
@allows(policy.judges_link, on=accounts.link, form=Form)
def refuse_link(link: ControlLink, form: Form) -> ResponseReturnValue:
    """Say that one company does not control another."""
    undertakings.judge_link(link, controls=False, actor=current_actor(), now=request_time())
    flash(_("Noted. Each has its own ceilings."))
    return back_to(link.child)


@bp.route("/links/<uuid:id>/end", methods=["GET", "POST"])
@allows(policy.judges_link, on=accounts.link, form=LinkEndForm)
def end_link(link: ControlLink, form: LinkEndForm) -> ResponseReturnValue:
    """Say from which day a company does not control another any more."""
    if not form.accepted:
        return form.page("aid/end_link.html", link=link)
    undertakings.end_link(link, form.valid_to.data, actor=current_actor(), now=request_time())
    flash(_("Noted."))
    return back_to(link.child)
