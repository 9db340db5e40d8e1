"""The page on which staff take many applications into assessment at once."""

from collections import defaultdict

from flask import flash, redirect, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _, ngettext

from portal.core.wording import list_names
from portal.models import Call
from portal.platform.language import translate_sentence
from portal.programmes import policy
from portal.programmes.forms.intake import TakeInTogetherForm
from portal.programmes.queries import calls as call_queries
from portal.programmes.service import intake as service
from portal.programmes.service.intake import IntakeResult
from portal.programmes.views.blueprint import bp
from portal.web.access import allows, current_actor, request_time


@bp.route("/manage/calls/<uuid:id>/take-in", methods=["GET", "POST"])
@allows(policy.manages_programme, on=call_queries.call, form=TakeInTogetherForm)
def take_in_together(call: Call, form: TakeInTogetherForm) -> ResponseReturnValue:
    """Show the new applications beside the terms of their call, and take in what is ticked."""
    if not form.accepted:
        return form.page("programmes/decisions/take_in_together.html", call=call)
    actor, now = current_actor(), request_time()
    flash_results(service.take_in_together(call, form.checked_applications(), actor=actor, now=now))
    return redirect(url_for(".call_applications", id=call.id))


def flash_results(result: IntakeResult) -> None:
    """Say how many applications are in assessment, and which are not, by the reason why."""
    if result.number:
        text = ngettext(
            "%(num)s application is taken into assessment.",
            "%(num)s applications are taken into assessment.",
            result.number,
        )
        flash(text)
    if result.before:
        text = ngettext(
            "%(num)s application was in assessment already.",
            "%(num)s applications were in assessment already.",
            result.before,
        )
        flash(text, "info")
    left_out = defaultdict(list)
    for name, reason in result.left_out:
        left_out[translate_sentence(reason)].append(name)
    for why, names in left_out.items():
        values = {"names": translate_sentence(list_names(names)), "reason": why}
        flash(_("Not taken in: %(names)s. %(reason)s", **values), "warning")
