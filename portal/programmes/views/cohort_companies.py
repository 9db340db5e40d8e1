"""What staff do with the companies of a cohort: write to them, give milestones, take a file."""

from collections.abc import Iterator, Sequence

from flask import flash, redirect, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _, ngettext

from portal.models import Cohort
from portal.platform import language
from portal.programmes import policy
from portal.programmes.forms.cohort_companies import CompanyLetterForm, GiveMilestoneForm
from portal.programmes.queries import (
    cohort_companies as queries,
    milestone_templates as template_queries,
    programmes as programme_queries,
)
from portal.programmes.queries.cohort_companies import CompanyFilter, CompanyLine
from portal.programmes.rules.cohort_needs import Need
from portal.programmes.service import cohort_letters, cohorts, milestone_templates
from portal.programmes.views.blueprint import bp
from portal.web import exports
from portal.web.access import allows, current_actor, request_time


@bp.get("/manage/cohorts/<uuid:id>/companies.<any(csv, xlsx):kind>")
@allows(policy.manages_programme, on=programme_queries.cohort_for_file, fresh=True)
def export_companies(cohort: Cohort) -> ResponseReturnValue:
    """Give all companies that the list shows on its pages as a file."""
    chosen, actor, now = CompanyFilter.of(request.args), current_actor(), request_time()
    lines = queries.all_lines(cohort, chosen, actor=actor, now=now)
    kind = (request.view_args or {})["kind"]
    return exports.download(kind, "companies", company_rows(lines))


def company_rows(lines: Sequence[CompanyLine]) -> Iterator[Sequence[object]]:
    """Yield the headings, and a row for each company."""
    yield [
        _("Company"), _("State"), _("Why it needs somebody"), _("Figures owed since"),
        _("Hours with mentors"), _("Hours agreed"), _("Last heard from"), _("How"),
        _("Responsible person"), _("Goes on in"),
    ]  # fmt: skip
    for line in lines:
        company, sign = line.company, line.company.last_sign
        yield [
            company.name, language.translate(company.state.label),
            " ".join(language.translate_sentence(reason.text) for reason in line.reasons),
            next((each.since for each in line.reasons if each.need is Need.FIGURES), None),
            company.hours_used, company.hours_agreed,
            sign and sign[1], sign and language.translate(sign[0].label), company.responsible,
            language.translate_value(company.next_programme),
        ]  # fmt: skip


@bp.route("/manage/cohorts/<uuid:id>/write", methods=["GET", "POST"])
@allows(policy.manages_programme, on=programme_queries.cohort, form=CompanyLetterForm)
def write_to_companies(cohort: Cohort, form: CompanyLetterForm) -> ResponseReturnValue:
    """Write to companies of a cohort, to each person in their language."""
    if not form.accepted:
        return form.page("programmes/cohorts/write.html", cohort=cohort)
    mailing = cohort_letters.write_to_companies(
        cohort, form.ids(), **form.words(), actor=current_actor(), now=request_time()
    )
    number = mailing.people
    flash(ngettext("%(num)s e-mail is on its way.", "%(num)s e-mails are on their way.", number))
    if mailing.without:
        names = ", ".join(each.organisation.display_name for each in mailing.without)
        flash(_("Nobody can be written to at: %(names)s.", names=names), "warning")
    return redirect(url_for(".cohort", id=cohort.id))


@bp.route("/manage/cohorts/<uuid:id>/milestones", methods=["GET", "POST"])
@allows(policy.manages_programme, on=programme_queries.cohort, form=GiveMilestoneForm)
def give_milestone(cohort: Cohort, form: GiveMilestoneForm) -> ResponseReturnValue:
    """Give companies of a cohort milestones of the programme."""
    if not form.accepted:
        return form.page("programmes/cohorts/give.html", cohort=cohort)
    actor, now = current_actor(), request_time()
    templates = template_queries.templates(cohort.programme_id)
    chosen = [each for each in templates if each.id in form.template_ids.data]
    number = milestone_templates.plan_from_templates(
        chosen, cohort, form.ids(), due_on=form.due_on.data, actor=actor, now=now
    )
    text = ngettext("%(num)s company has them now.", "%(num)s companies have them now.", number)
    flash(text if number else _("All of them had these already. Nothing was changed."))
    return redirect(url_for(".cohort", id=cohort.id))


@bp.post("/manage/cohorts/<uuid:id>/begin")
@allows(policy.manages_programme, on=programme_queries.cohort)
def begin_companies(cohort: Cohort) -> ResponseReturnValue:
    """Let all companies of a cohort begin that owe nothing any more."""
    begun, waiting = cohorts.begin_ready(cohort, actor=current_actor(), now=request_time())
    if waiting and not begun:
        flash(_("No company is ready. The page of each says what is missing."), "warning")
    else:
        flash(ngettext("%(num)s company has begun.", "%(num)s companies have begun.", begun))
    if waiting and begun:
        flash(_("Something is still missing at %(number)s more.", number=waiting), "warning")
    return redirect(url_for(".cohort", id=cohort.id))
