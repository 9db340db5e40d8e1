"""Pages on which staff end a cohort with all that is open in it, and bring one back."""

from flask import flash, redirect, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.core.errors import Mistake
from portal.models import Cohort, Participation
from portal.programmes import policy
from portal.programmes.forms.cohort_endings import EndCohortForm, ReopenCohortForm
from portal.programmes.queries import cohort_endings as queries, programmes as programme_queries
from portal.programmes.queries.cohort_endings import CohortEnding
from portal.programmes.rules import cohort_endings as rules
from portal.programmes.rules.cohorts import is_for_the_record
from portal.programmes.service import cohort_endings as service
from portal.programmes.views.blueprint import bp
from portal.programmes.views.flashes import (
    warn_of_companies_without_reader,
    warn_of_ungranted_hours,
)
from portal.programmes.workflow import COHORT
from portal.web.access import allows, current_actor, request_time


@bp.route("/manage/cohorts/<uuid:id>/end/<any(complete, cancel):move>", methods=["GET", "POST"])
@allows(policy.manages_programme, on=queries.cohort_ending, form=EndCohortForm)
def end_cohort(ending: CohortEnding, form: EndCohortForm) -> ResponseReturnValue:
    """Name what is open in a cohort, settle it, and complete or cancel the cohort."""
    cohort, actor, now = ending.cohort, current_actor(), request_time()
    if form.accepted:
        unreached = queries.not_notified_of_end(cohort, actor=actor, now=now)
        service.end_cohort(cohort, ending.move, form.closing_plan(), actor=actor, now=now)
        message = _("The cohort is over, and everybody concerned is told.")
        flash(_("Saved.") if unreached or is_for_the_record(cohort) else message, "good")
        warn_of_companies_without_reader(unreached)
        warn_of_ungranted_hours(Participation.cohort_id == cohort.id)
        return redirect(url_for(".manage_cohort", id=cohort.id))
    if form.ending.parts.fingerprint != ending.parts.fingerprint:  # somebody was first
        form = EndCohortForm.about(ending)
    if form.seen.data != ending.parts.fingerprint and not form.seen.errors:
        form.refuse(Mistake("seen", rules.OTHERS))
    form.seen.data = ending.parts.fingerprint
    return ending_page(ending, form)


def ending_page(ending: CohortEnding, form: EndCohortForm) -> ResponseReturnValue:
    """Show what is open in a cohort, and whether the reader may end it."""
    cohort, actor = ending.cohort, current_actor()
    return form.page(
        "programmes/cohorts/end.html",
        cohort=cohort,
        move=ending.move,
        parts=ending.parts,
        may=COHORT.offers(ending.move, cohort, actor=actor),
        closed=rules.own_part(ending.parts.organisation_ids, actor=actor),
    )


@bp.route("/manage/cohorts/<uuid:id>/reopen", methods=["GET", "POST"])
@allows(policy.manages_programme, on=programme_queries.cohort, form=ReopenCohortForm)
def reopen_cohort(cohort: Cohort, form: ReopenCohortForm) -> ResponseReturnValue:
    """Bring back a cohort that somebody else ended."""
    actor = current_actor()
    if form.accepted:
        reason = form.reason.data or ""
        both, now = form.reason_by_language(), request_time()
        service.reopen_cohort(
            cohort,
            reason=reason,
            by_language=both,
            declared="declared" in form,
            actor=actor,
            now=now,
        )
        flash_reopened(cohort)
        return redirect(url_for(".manage_cohort", id=cohort.id))
    closed = rules.not_reopened(queries.last_ending(cohort), actor=actor)
    return form.page("programmes/cohorts/reopen.html", cohort=cohort, closed=closed)


def flash_reopened(cohort: Cohort) -> None:
    """Say that a cohort is back, and who gets no letter: those who would get none of its end."""
    unreached = queries.not_notified_of_end(cohort, actor=current_actor(), now=request_time())
    message = _("The cohort is back, and everybody concerned is told.")
    flash(_("Saved.") if unreached or is_for_the_record(cohort) else message, "good")
    warn_of_companies_without_reader(unreached)
