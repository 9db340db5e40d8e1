"""Pages about what others see of people."""

from flask import flash, redirect, render_template, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.members.blueprint import bp
from portal.members.organisations.forms.people_visibility import ShownForm
from portal.members.organisations.queries import people_visibility as people_visibility_queries
from portal.members.organisations.service import people_visibility as people_visibility_service
from portal.members.organisations.views.organisations import chosen_viewer
from portal.models import Viewer
from portal.web.access import current_actor, request_time, sees, signed_in

#: The kinds of viewer that the preview offers.
AS = (Viewer.PUBLIC, Viewer.MEMBER, Viewer.COLLEAGUE, Viewer.KEEPER, Viewer.STAFF)


@bp.route("/account/shown", methods=["GET", "POST"], endpoint="shown")
@signed_in(form=ShownForm)
def choose_visibility(form: ShownForm) -> ResponseReturnValue:
    """Choose who sees which detail."""
    if not form.accepted:
        return form.page("members/visibility/shown.html", viewers=AS)
    people_visibility_service.choose_visibility(
        form.chosen_reaches(), actor=current_actor(), now=request_time()
    )
    flash(_("Your choice counts from now on, on every page."))
    return redirect(url_for(".shown"))


@bp.get("/people/<uuid:id>")
@sees(on=people_visibility_queries.visible_person, public=True)
def somebody(page: people_visibility_queries.Page) -> ResponseReturnValue:
    """Show somebody, as far as they let this visitor see them."""
    return render_template("members/visibility/person.html", page=page, preview=None, viewers=AS)


@bp.get("/account/shown/as")
@signed_in
def shown_as() -> ResponseReturnValue:
    """Show people their own page as another would see it."""
    actor, now = current_actor(), request_time()
    viewer = chosen_viewer(AS)
    seen = people_visibility_queries.person_if_visible(
        actor.id, viewer=viewer, actor=actor, now=now
    )
    page = "members/visibility/person.html" if seen else "members/visibility/not_shown.html"
    return render_template(page, page=seen, preview=viewer, viewers=AS)
