"""The first visit to an empty portal, and the cluster's details later."""

from flask import flash, make_response, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.core.errors import Refused
from portal.members.accounts.forms.throttling import remember_browser
from portal.models import Cluster
from portal.platform import audit, cluster
from portal.platform.auth.sessions import open_session, store_in_browser
from portal.site import policy, queries, service
from portal.site.forms import ClusterForm, SetUpForm
from portal.site.views.blueprint import bp
from portal.web.access import allows, current_actor, everyone, request_time
from portal.web.authentication import NotSetUp


@bp.route("/setup", methods=["GET", "POST"])
@everyone(form=SetUpForm, when_empty=True)
def setup(form: SetUpForm) -> ResponseReturnValue:
    """Open an empty portal with the code from the terminal, once."""
    if cluster.profile():
        raise Refused(service.SET_UP_ALREADY)
    if not form.accepted:
        return form.page("site/setup.html")
    now, logo = request_time(), form.logo.upload
    administrator = form.newcomer()
    details, code = form.details(), form.code.data or ""
    person = service.set_up(code, details, administrator=administrator, now=now, logo=logo)
    browser = request.user_agent.string
    token = open_session(person, browser=browser, address="", now=now)
    store_in_browser(token)
    flash(_("The portal is open. This is your desk."), "good")
    response = make_response(redirect(url_for("site.desk")))
    remember_browser(response, person.id)
    return response


def show_empty(_error: NotSetUp) -> ResponseReturnValue:
    """Lead whoever comes to an empty portal to where it is opened."""
    status = 200 if request.method in {"GET", "HEAD"} else 503
    return render_template("site/empty.html"), status, {"Cache-Control": "no-store"}


@bp.route("/admin/cluster", methods=["GET", "POST"])
@allows(policy.edits_cluster, on=queries.cluster, form=ClusterForm)
def edit_cluster(subject: Cluster, form: ClusterForm) -> ResponseReturnValue:
    """Change what the cluster says of itself."""
    if not form.accepted:
        history = audit.timeline(subject, request.args.get("mark"), internal=True, most=10)
        return form.page("site/edit_cluster.html", subject=subject, history=history)
    service.change_cluster(
        subject,
        form.details(),
        version=form.edited_version.data,
        actor=current_actor(),
        now=request_time(),
        logo=form.logo.upload,
    )
    flash(_("The cluster’s details are saved."), "good")
    return redirect(url_for("site.edit_cluster"))
