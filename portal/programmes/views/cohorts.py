"""Pages of cohorts: their companies, who waits for a place, and each company's own page."""

from datetime import datetime
from uuid import UUID

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.aid.queries.accounts import declaration_of
from portal.aid.queries.ledger import entries_about
from portal.core.errors import require_found
from portal.models import Actor, Cohort, Organisation, Participation, ParticipationState
from portal.platform import audit
from portal.platform.cluster import today
from portal.programmes import policy
from portal.programmes.forms.cohorts import (
    AdmitForm,
    CompanyDaysForm,
    DepartureForm,
    EndForm,
    NextStepForm,
    ReadmitForm,
    ResponsibleForm,
    TerminationForm,
)
from portal.programmes.queries import (
    cohort_companies as company_queries,
    cohort_sessions as session_queries,
    cohorts as queries,
    programmes as programme_queries,
    start_requirements as start_queries,
    support as support_queries,
)
from portal.programmes.queries.cohort_companies import CompanyFilter
from portal.programmes.queries.cohorts import ParticipationMove
from portal.programmes.queries.figure_curves import own_figures
from portal.programmes.queries.mentorings import mentorings_of_company
from portal.programmes.queries.organisations import organisation
from portal.programmes.queries.register_figures import record_to_use
from portal.programmes.rules.cohort_needs import Need
from portal.programmes.rules.cohorts import (
    is_for_the_record,
    not_in_cohort,
    should_notify,
    without_days,
)
from portal.programmes.rules.offers import OVER, no_free_place
from portal.programmes.rules.register_figures import closure_figure
from portal.programmes.service import cohort_days, cohorts as service, returns
from portal.programmes.views.blueprint import bp
from portal.programmes.views.flashes import flash_applicant_notified, warn_of_ungranted_hours
from portal.programmes.workflow import PARTICIPATION
from portal.web.access import allows, current_actor, request_time, sees
from portal.web.flashes import flash_read_by
from portal.web.forms.form import Form

#: How a company stands that owes what there is to do at the start.
NEW = ParticipationState.ONBOARDING


@bp.get("/cohorts/<uuid:id>")
@sees(on=queries.cohort)
def cohort(cohort: Cohort) -> ResponseReturnValue:
    """Show staff which companies need somebody, and companies what is theirs."""
    actor, now, mark = current_actor(), request_time(), request.args.get("mark")
    if policy.manages_programme(actor, cohort):
        return followed_companies(cohort, mark, actor=actor, now=now)
    page = queries.companies(cohort, mark=mark, actor=actor)
    ids = [row.id for row in page.rows]
    takes_part = any(row.left_on is None for row in page.rows)
    return render_template(
        "programmes/cohorts/cohort.html",
        cohort=cohort,
        page=page,
        milestones=queries.milestones_of(ids, actor=actor),
        others=queries.other_companies(cohort, actor=actor),
        sessions=session_queries.coming_sessions(cohort, now=now) if takes_part else (),
    )


def followed_companies(
    cohort: Cohort, mark: str | None, *, actor: Actor, now: datetime
) -> ResponseReturnValue:
    """Show the companies of a cohort, those first that need somebody, and who waits for a place."""
    chosen = CompanyFilter.of(request.args)
    applications = queries.waiting_applications(cohort, actor=actor)
    return render_template(
        "programmes/cohorts/companies.html",
        cohort=cohort,
        chosen=chosen,
        page=company_queries.page_of_companies(cohort, chosen, mark, actor=actor, now=now),
        mark=mark,
        needs=Need,
        states=ParticipationState,
        offered=[row for row in applications if row.waiting_rank is None],
        waiting=[row for row in applications if row.waiting_rank is not None],
        sessions=session_queries.coming_sessions(cohort, now=now, most=session_queries.ALL),
        past_sessions=session_queries.held_sessions(cohort, now=now),
    )


@bp.route("/manage/cohorts/<uuid:id>/admit", methods=["GET", "POST"])
@allows(policy.manages_programme, on=programme_queries.cohort, form=AdmitForm)
def admit(cohort: Cohort, form: AdmitForm) -> ResponseReturnValue:
    """Take a company into a cohort without an application."""
    if not form.accepted:
        page, closed = "programmes/cohorts/admit.html", no_free_place(cohort)
        return form.page(page, cohort=cohort, closed=closed, is_told=not is_for_the_record(cohort))
    company = organisation(form.found_id)
    participation = service.admit_company(
        cohort,
        company,
        reason=form.reason.data or "",
        by_language=form.reason_by_language(),
        joined_on=form.joined_on.data if "joined_on" in form else None,
        actor=current_actor(),
        now=request_time(),
    )
    flash(_("%(company)s is in the cohort.", company=company.display_name))
    warn_of_unconfirmed(company, participation)
    warn_of_open_application(participation)
    return redirect_to_cohort(participation.id)


def warn_of_open_application(participation: Participation) -> None:
    """Say so if a company that was taken in has an application that now cannot lead to an offer."""
    if queries.is_being_assessed(participation):
        flash(_("Its application is still being assessed, and keeps the call open. Ask the company"
                " to withdraw it, or end this participation as a mistake and offer the place."),
              "wait")  # fmt: skip


def warn_of_unconfirmed(company: Organisation, participation: Participation) -> None:
    """Say what nobody has confirmed of a new company: who it is, and its earlier aid."""
    if company.confirmed_at is None:
        flash(_("Nobody has confirmed this organisation yet. Look who they are."), "warning")
    for each in support_queries.lacks_history(participation):
        flash(
            _("Nobody has confirmed what %(company)s was given before. %(signs)s signs once you"
              " have.", company=each.display_name, signs=company.display_name), "warning",
        )  # fmt: skip


def flash_company_notified(participation: Participation, text: str) -> None:
    """Say what happened and that the company is told, unless it got no letter."""
    if should_notify(participation):
        flash_read_by(queries.company_to_notify(participation, now=request_time()), text)
    else:
        flash(_("Saved."))


def redirect_to_cohort(id: UUID) -> ResponseReturnValue:
    """Go back to the page of a company in its cohort."""
    return redirect(url_for(".participation", id=id))


@bp.get("/participations/<uuid:id>")
@sees(on=queries.participation_to_show)
def participation(participation: Participation) -> ResponseReturnValue:
    """Show how a company takes part: who is responsible, its milestones, what happened."""
    actor, now = current_actor(), request_time()
    guides = policy.guides_company(actor, participation)
    return render_template(
        "programmes/cohorts/participation.html", participation=participation,
        milestones=queries.milestones(participation, actor=actor),
        moves=PARTICIPATION.open_to(participation, actor=actor),
        returns=participation.left_on and participation.cohort.state not in OVER,
        takes_part=policy.takes_part(actor, participation), guides=guides,
        closed=closure_figure(record_to_use(participation.organisation)) if guides else None,
        aided_kinds=support_queries.aided_kinds(participation) if guides else (),
        waits_for_agreement=guides and queries.waits_for_agreement(participation),
        signs=policy.signs_agreement(actor, participation), is_told=should_notify(participation),
        signers=() if guides else queries.people_to_sign(participation, now=now),
        joined_because=queries.why_it_joined(participation) if participation.left_on else "",
        start=start_queries.start_items(participation) if participation.state is NEW else (),
        sessions=session_queries.sessions_of_company(participation, now=now),
        mentorings=mentorings_of_company(participation, actor=actor),
        figures=own_figures(participation, actor=actor),
        timeline=audit.timeline(participation, request.args.get("mark"), internal=guides),
    )  # fmt: skip


@bp.route("/participations/<uuid:id>/responsible", methods=["GET", "POST"])
@allows(policy.takes_part, on=queries.participation, form=ResponsibleForm)
def name_responsible(participation: Participation, form: ResponsibleForm) -> ResponseReturnValue:
    """Say who of the company is responsible."""
    if not form.accepted:
        closed = not_in_cohort(participation)
        return form.page(
            "programmes/cohorts/responsible.html", participation=participation, closed=closed
        )
    chosen = UUID(form.responsible_id.data)
    service.name_responsible(participation, chosen, actor=current_actor(), now=request_time())
    flash(_("Saved. We write to this person from now on."))
    return redirect_to_cohort(participation.id)


@bp.route("/participations/<uuid:id>/days", methods=["GET", "POST"])
@allows(policy.guides_company, on=queries.participation, form=CompanyDaysForm)
def correct_days(participation: Participation, form: CompanyDaysForm) -> ResponseReturnValue:
    """Correct the first and the last day of a company in its cohort."""
    now = request_time()
    if not form.accepted:
        closed = without_days(participation, today=today(now=now))
        return form.page("programmes/cohorts/days.html", participation=participation, closed=closed)
    first = require_found(form.joined_on.data)
    last = form.left_on.data if "left_on" in form else None
    version, actor = form.edited_version.data, current_actor()
    cohort_days.correct_days(participation, first, last, version=version, actor=actor, now=now)
    flash(_("Saved."))
    return redirect_to_cohort(participation.id)


@bp.route("/participations/<uuid:id>/next", methods=["GET", "POST"])
@allows(policy.guides_company, on=queries.participation, form=NextStepForm)
def name_next_step(participation: Participation, form: NextStepForm) -> ResponseReturnValue:
    """Say in which programme a company goes on."""
    if not form.accepted:
        return form.page("programmes/cohorts/next.html", participation=participation)
    actor, now, chosen = current_actor(), request_time(), form.programme_id()
    programme = programme_queries.programme(chosen, actor=actor) if chosen else None
    service.name_next_step(participation, programme, actor=actor, now=now)
    flash(_("Saved."))
    return redirect_to_cohort(participation.id)


@bp.post("/participations/<uuid:id>/<any(begin, not_begun, pause, resume, graduate):move>")
@allows(policy.guides_company, on=queries.participation_to_move)
def move_participation(moved: ParticipationMove) -> ResponseReturnValue:
    """Let a company begin, pause, go on or graduate."""
    service.move_participation(
        moved.participation, moved.move, actor=current_actor(), now=request_time()
    )
    flash(_("Saved."))
    if moved.move == "graduate":
        warn_of_ungranted_hours(Participation.id == moved.participation.id)
    return redirect_to_cohort(moved.participation.id)


def departure_page(form: Form, participation: Participation, move: str) -> ResponseReturnValue:
    """Ask why a company's part ends, or say that it cannot end so now."""
    closed = PARTICIPATION.why_closed(move, participation, actor=current_actor())
    page = "programmes/cohorts/depart.html"
    return form.page(page, participation=participation, move=move, closed=closed)


@bp.route("/participations/<uuid:id>/finish", methods=["GET", "POST"])
@allows(policy.guides_company, on=queries.participation, form=TerminationForm)
def finish_participation(
    participation: Participation, form: TerminationForm
) -> ResponseReturnValue:
    """Let a company finish without graduating."""
    if not form.accepted:
        return departure_page(form, participation, "finish")
    service.finish_participation(
        participation,
        reason=form.reason.data or "",
        by_language=form.reason_by_language(),
        actor=current_actor(),
        now=request_time(),
    )
    flash_company_notified(
        participation, _("The company has finished without graduating, and it is told.")
    )
    warn_of_ungranted_hours(Participation.id == participation.id)
    return redirect_to_cohort(participation.id)


@bp.route("/participations/<uuid:id>/leave", methods=["GET", "POST"])
@allows(policy.leaves_cohort, on=queries.participation, form=DepartureForm)
def leave_cohort(participation: Participation, form: DepartureForm) -> ResponseReturnValue:
    """Let a company leave before the end."""
    if not form.accepted:
        return departure_page(form, participation, "leave")
    reason = form.reason.data or ""
    service.leave_cohort(participation, reason=reason, actor=current_actor(), now=request_time())
    flash(_("The company has left the cohort. Its place is free."))
    return redirect_to_cohort(participation.id)


@bp.route("/participations/<uuid:id>/terminate", methods=["GET", "POST"])
@allows(policy.guides_company, on=queries.participation, form=EndForm)
def end_participation(participation: Participation, form: EndForm) -> ResponseReturnValue:
    """End a company's participation."""
    if not form.accepted:
        return departure_page(form, participation, "terminate")
    reason, texts = form.reason.data or "", form.reason_by_language()
    actor, now = current_actor(), request_time()
    if form.by_mistake and form.by_mistake.data:
        service.take_out(participation, reason=reason, by_language=texts, actor=actor, now=now)
        text = _("The company is out of the cohort again, and it is told. Its place is free.")
        flash_company_notified(participation, text)
        return redirect(url_for(".cohort", id=participation.cohort_id))
    release_place(participation, form)
    return redirect_to_cohort(participation.id)


def release_place(participation: Participation, form: EndForm) -> None:
    """Put a company on the waiting list again, or end its participation."""
    reason, texts = form.reason.data or "", form.reason_by_language()
    actor, now = current_actor(), request_time()
    if form.waits_again and form.waits_again.data:
        came_by = participation.application
        service.return_to_waiting_list(
            participation, reason=reason, by_language=texts, actor=actor, now=now
        )
        text = _("The company is on the waiting list again, and it is told. Its place is free.")
        flash_applicant_notified(require_found(came_by), text)
    else:
        service.terminate_participation(
            participation, reason=reason, by_language=texts, actor=actor, now=now
        )
        flash_company_notified(participation, _("The participation has ended. Its place is free."))


@bp.route("/participations/<uuid:id>/readmit", methods=["GET", "POST"])
@allows(policy.guides_company, on=queries.participation, form=ReadmitForm)
def readmit(participation: Participation, form: ReadmitForm) -> ResponseReturnValue:
    """Take a company back that left its cohort."""
    if not form.accepted:
        page, has_aid = "programmes/cohorts/readmit.html", bool(entries_about(participation))
        closed = returns.why_not_readmitted(participation) or returns.why_no_place(participation)
        return form.page(
            page, participation=participation, closed=closed, has_aid=has_aid,
            declaration=declaration_of(participation.organisation),
        )  # fmt: skip
    comes_back = "declared" in form
    returns.readmit_company(
        participation,
        reason=form.reason.data or "",
        by_language=form.reason_by_language(),
        declared=comes_back,
        actor=current_actor(),
        now=request_time(),
    )
    flash_company_notified(participation, _("The company is back in the cohort, and it is told."))
    if comes_back:
        flash(_("What you took back of its aid is granted again, and counts from today."))
    return redirect_to_cohort(participation.id)
