"""Pages on what a place in a cohort brings, and on signing for it."""

from flask import flash, redirect, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.aid.queries import ledger as aid_queries
from portal.aid.queries.accounts import declaration_of
from portal.aid.service.declarations import declare_for_aid
from portal.models import Cohort, Participation
from portal.programmes import policy
from portal.programmes.forms.support import (
    DeskForm,
    MoreHoursForm,
    MoreMonthsForm,
    PackageForm,
    SignForm,
    UnusedAidForm,
)
from portal.programmes.queries import (
    cohorts as queries,
    programmes as programme_queries,
    support as support_queries,
)
from portal.programmes.queries.support import PlaceUse, UnusedAid
from portal.programmes.rules.cohorts import without_signature
from portal.programmes.rules.support import support_lines
from portal.programmes.service import programmes as programme_service, support as service
from portal.programmes.views.blueprint import bp
from portal.web.access import allows, current_actor, request_time
from portal.web.flashes import flash_written_to


@bp.route("/manage/cohorts/<uuid:id>/package", methods=["GET", "POST"])
@allows(policy.manages_programme, on=programme_queries.cohort, form=PackageForm)
def write_package(cohort: Cohort, form: PackageForm) -> ResponseReturnValue:
    """Say what a place in a cohort brings, and what it is worth."""
    if not form.accepted:
        return form.page("programmes/support/package.html", cohort=cohort)
    seen, actor, now = form.edited_version.data, current_actor(), request_time()
    programme_service.write_package(cohort, form.filled_lines(), seen=seen, actor=actor, now=now)
    flash(_("Saved. It holds for new offers, and for who was taken in and has not signed."))
    return redirect(url_for(".manage_cohort", id=cohort.id))


@bp.route("/participations/<uuid:id>/agreement", methods=["GET", "POST"])
@allows(policy.takes_part, on=queries.participation, form=SignForm)
def sign_agreement(participation: Participation, form: SignForm) -> ResponseReturnValue:
    """Show the agreement of a company that came without an application; who may, signs it."""
    if form.accepted:
        return sign_from_form(participation, form)
    is_open = participation.is_present and not participation.signed_at
    return form.page(
        "programmes/support/sign.html",
        participation=participation,
        unfit=service.why_not_signed(participation, now=request_time()),
        lines=support_lines(participation.agreement.support) if participation.agreement else [],
        signs=policy.signs_agreement(current_actor(), participation) and is_open,
    )


def sign_from_form(participation: Participation, form: SignForm) -> ResponseReturnValue:
    """Sign, and lead on to the company's page; or back, where its aid does not fit today."""
    name, seen = form.name.data or "", form.seen_version.data
    actor, now = current_actor(), request_time()
    is_signed = service.sign_agreement(participation, name=name, seen=seen, actor=actor, now=now)
    if "declares" in form:
        declare_for_aid(participation.organisation_id, actor=actor, now=now)
    if is_signed:
        flash(_("The agreement is signed."))
        return redirect(url_for(".participation", id=participation.id))
    flash(_("You cannot sign today. The place stays yours, and the team writes to you."))
    return redirect(url_for(".sign_agreement", id=participation.id))


@bp.route("/manage/participations/<uuid:id>/unused", methods=["GET", "POST"])
@allows(policy.adjusts_aid, on=support_queries.unused_aid, form=UnusedAidForm)
def settle_aid(unused: UnusedAid, form: UnusedAidForm) -> ResponseReturnValue:
    """Take back the unused aid of a company that left early."""
    if form.accepted:
        actor, now = current_actor(), request_time()
        service.take_back_unused(
            unused, form.cents(), reason=form.reason.data or "", actor=actor, now=now
        )
        flash(_("Noted. What is taken back frees the company’s room."))
        return redirect(url_for(".participation", id=unused.participation.id))
    closed = service.why_settled(unused.participation)
    unsettled = support_queries.has_unsettled_hours(unused.participation, now=request_time())
    page = "programmes/support/settle.html"
    return form.page(page, unused=unused, closed=closed, has_unsettled_hours=unsettled)


@bp.route("/manage/participations/<uuid:id>/hours", methods=["GET", "POST"])
@allows(policy.adjusts_aid, on=support_queries.place_hours, form=MoreHoursForm)
def grant_hours(hours: PlaceUse, form: MoreHoursForm) -> ResponseReturnValue:
    """Show how many of the hours that a place brings were held, and grant more."""
    return grant_more(hours, form)


@bp.route("/manage/participations/<uuid:id>/desk", methods=["GET", "POST"])
@allows(policy.adjusts_aid, on=support_queries.place_desk, form=DeskForm)
def note_desk(desk: PlaceUse, form: DeskForm) -> ResponseReturnValue:
    """Note how long a company has had its desk; what goes beyond its place is offered to grant."""
    if not form.accepted:
        return form.page("programmes/support/desk.html", desk=desk)
    service.note_desk(desk, form.months.data, actor=current_actor(), now=request_time())
    flash(_("Saved."))
    then = ".grant_months" if form.months.data > desk.allowance else ".participation"
    return redirect(url_for(then, id=desk.participation.id))


@bp.route("/manage/participations/<uuid:id>/desk/more", methods=["GET", "POST"])
@allows(policy.adjusts_aid, on=support_queries.place_desk, form=MoreMonthsForm)
def grant_months(desk: PlaceUse, form: MoreMonthsForm) -> ResponseReturnValue:
    """Grant months at a desk beyond those that a place brings."""
    return grant_more(desk, form)


def grant_more(use: PlaceUse, form: MoreHoursForm) -> ResponseReturnValue:
    """Ask how many hours or months to grant beyond those of a place, and grant them."""
    company = aid_queries.survivor_of(use.participation.organisation)
    if not form.accepted:
        unsigned = without_signature(use.participation, now=request_time())
        scheme = aid_queries.scheme(use.lines[0].scheme) if use.lines else None
        return form.page(
            "programmes/support/more.html", use=use, unsigned=unsigned, scheme=scheme,
            declaration=declaration_of(company),
        )  # fmt: skip
    actor, now = current_actor(), request_time()
    service.grant_more(use, form.number.data, key=form.key.data, actor=actor, now=now)
    flash_written_to(company.id, _("Granted, and the company is told."))
    return redirect(url_for(".participation", id=use.participation.id))
