"""The administration: what staff can reach, and the work that failed."""

from flask import current_app, flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.core.legible import without_addresses
from portal.models import Cluster, Job
from portal.platform import exchange_rates as rates, mail, mail_outages
from portal.site import policy, queries, rules, service
from portal.site.panels import alerts
from portal.site.views.blueprint import bp
from portal.web import panels
from portal.web.access import allows, current_actor, request_time, signed_in
from portal.web.permissions import page_access


@bp.get("/admin")
@signed_in(may=policy.staff)
def admin() -> ResponseReturnValue:
    """Show the pages of the administration that this person may open."""
    return render_template("site/admin.html", parts=panels.administration(current_actor()))


@bp.get("/admin/permissions")
@signed_in(may=policy.administrator)
def permissions() -> ResponseReturnValue:
    """List every page with the people whom its guard lets in."""
    return render_template("site/permissions.html", pages=page_access(current_app))


@bp.get("/admin/rates")
@signed_in(may=policy.staff)
def exchange_rates() -> ResponseReturnValue:
    """List what currencies cost, and since when we know."""
    return render_template("site/exchange_rates.html", rates=rates.latest_rates())


@bp.get("/admin/jobs")
@signed_in(may=policy.administrator)
def failed_jobs() -> ResponseReturnValue:
    """List the work that nobody tries any more, with what went wrong."""
    shown = queries.failed_jobs(request.args.get("mark"), actor=current_actor())
    return render_template(
        "site/failed_jobs.html",
        shown=shown,
        letters=[job for job in shown.rows if job.name == mail.SEND],
        alerts=alerts(actor=current_actor(), now=request_time()),
        outage=mail_outages.find_outage(),
        impersonal=rules.redacted_arguments,
        without_addresses=without_addresses,
    )


@bp.post("/admin/jobs/<uuid:id>/retry")
@allows(policy.retries_job, on=queries.failed_job)
def retry(job: Job) -> ResponseReturnValue:
    """Have failed work tried again."""
    service.retry_job(job, actor=current_actor(), now=request_time())
    flash(_("The worker will try again within seconds."), "good")
    return redirect(url_for("site.failed_jobs"))


@bp.post("/admin/jobs/retry")
@allows(policy.edits_cluster, on=queries.cluster)
def retry_all(cluster: Cluster) -> ResponseReturnValue:
    """Have all failed work tried again, and all e-mail that waits sent now."""
    service.retry_all(cluster, actor=current_actor(), now=request_time())
    flash(_("The worker will try again within seconds."), "good")
    return redirect(url_for("site.failed_jobs"))


@bp.post("/admin/jobs/<uuid:id>/discard")
@allows(policy.retries_job, on=queries.failed_letter)
def discard_letter(job: Job) -> ResponseReturnValue:
    """Discard an e-mail that could not be sent."""
    service.discard_letter(job, actor=current_actor(), now=request_time())
    flash(_("The e-mail is discarded."), "good")
    return redirect(url_for("site.failed_jobs"))


@bp.post("/admin/jobs/discard")
@allows(policy.edits_cluster, on=queries.cluster)
def discard_letters(cluster: Cluster) -> ResponseReturnValue:
    """Discard all e-mails that could not be sent."""
    service.discard_letters(cluster, actor=current_actor(), now=request_time())
    flash(_("The e-mails that could not be sent are discarded."), "good")
    return redirect(url_for("site.failed_jobs"))
