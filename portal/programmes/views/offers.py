"""Pages of offers: read, accepted and declined by applicants; made and taken back by staff."""

from flask import flash, redirect, render_template, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.aid.service.declarations import declare_for_aid
from portal.models import Application, Offer, OfferState
from portal.programmes import policy
from portal.programmes.forms.offers import (
    AcceptForm,
    DeclineForm,
    PromoteForm,
    ReleaseForm,
    TakeBackForm,
)
from portal.programmes.queries import offers as queries
from portal.programmes.queries.applications import application_with_call, may_see
from portal.programmes.queries.cohorts import earlier_place
from portal.programmes.queries.programmes import contact_of
from portal.programmes.rules import offers as rules
from portal.programmes.rules.support import support_lines
from portal.programmes.service import offers as service
from portal.programmes.service.support import why_not_today
from portal.programmes.views.blueprint import bp
from portal.programmes.views.flashes import flash_applicant_notified
from portal.programmes.workflow import OFFER
from portal.web.access import allows, current_actor, request_time, sees


@bp.get("/applications/<uuid:id>/offer")
@sees(on=queries.offer)
def offer(offer: Offer) -> ResponseReturnValue:
    """Show an offer with its agreement, and what became of it."""
    actor, now = current_actor(), request_time()
    is_open = offer.state is OfferState.OPEN
    return render_template(
        "programmes/offers/offer.html",
        offer=offer,
        contact=contact_of(offer.application.call, now=now),
        unfit=why_not_today(offer.application, offer, now=now) if is_open else None,
        lines=support_lines(offer.agreement.support),
        closed=rules.not_acceptable(offer, now=now),
        moves={move.name for move in OFFER.open_to(offer, actor=actor)},
        may_assess=policy.makes_offer(actor, offer),
    )


@bp.route("/applications/<uuid:id>/offer/accept", methods=["GET", "POST"])
@allows(policy.answers_offer, on=queries.offer, form=AcceptForm)
def accept_offer(offer: Offer, form: AcceptForm) -> ResponseReturnValue:
    """Take the offered place and sign its agreement."""
    if form.accepted:
        name, actor, now = form.name.data or "", current_actor(), request_time()
        joined = service.try_signing(offer, name=name, actor=actor, now=now)
        if "declares" in form:
            declare_for_aid(offer.application.organisation_id, actor=actor, now=now)
        if joined is None:
            flash(_("You cannot sign today. The offer runs on, and the team writes to you."))
            return redirect(url_for(".offer", id=offer.application_id))
        flash(_("Welcome! The place is yours."))
        return redirect(url_for(".participation", id=joined.id))
    lines, over = support_lines(offer.agreement.support), is_closed(offer, "accept")
    contact = contact_of(offer.application.call, now=request_time())
    about = {"offer": offer, "contact": contact, "lines": lines, "closed": over}
    return form.page("programmes/offers/accept.html", **about)


@bp.route("/applications/<uuid:id>/offer/decline", methods=["GET", "POST"])
@allows(policy.answers_offer, on=queries.offer, form=DeclineForm)
def decline_offer(offer: Offer, form: DeclineForm) -> ResponseReturnValue:
    """Turn the offered place down."""
    if form.accepted:
        note = form.note.data or ""
        service.decline_offer(offer, note=note, actor=current_actor(), now=request_time())
        flash(_("The offer is declined. Thank you for telling us."))
        return redirect(url_for(".application", id=offer.application_id))
    return form.page(
        "programmes/offers/decline.html", offer=offer, closed=is_closed(offer, "decline")
    )


@bp.route("/manage/applications/<uuid:id>/offer/take-back", methods=["GET", "POST"])
@allows(policy.makes_offer, on=queries.offer, form=TakeBackForm)
def take_back_offer(offer: Offer, form: TakeBackForm) -> ResponseReturnValue:
    """Take back an offer that was made by mistake."""
    if form.accepted:
        service.take_back(
            offer,
            reason=form.reason.data or "",
            by_language=form.reason_by_language(),
            actor=current_actor(),
            now=request_time(),
        )
        message = _("The offer is taken back, and the applicant is told.")
        flash_applicant_notified(offer.application, message)
        return redirect(url_for(".assess", id=offer.application_id))
    may = not is_closed(offer, "revoke")
    return form.page("programmes/offers/take_back.html", offer=offer, may=may)


def is_closed(offer: Offer, move: str) -> bool:
    """Tell whether an offer cannot be answered in this way any more."""
    over = move == "accept" and rules.not_acceptable(offer, now=request_time())
    return bool(over) or not OFFER.offers(move, offer, actor=current_actor())


@bp.route("/manage/applications/<uuid:id>/promote", methods=["GET", "POST"])
@allows(policy.assesses_application, on=application_with_call, form=PromoteForm)
def promote(application: Application, form: PromoteForm) -> ResponseReturnValue:
    """Offer a free place to somebody on the waiting list."""
    if form.accepted:
        reason = form.reason.data or ""
        service.promote_applicant(
            application, reason=reason, actor=current_actor(), now=request_time()
        )
        flash_applicant_notified(application, _("The place is offered, and the applicant is told."))
        return redirect(url_for(".cohort", id=application.call.cohort_id))
    return promotion_page(application, form)


def promotion_page(application: Application, form: PromoteForm) -> ResponseReturnValue:
    """Show whose turn it is, and what speaks against the offer."""
    cohort = application.call.cohort
    return form.page(
        "programmes/offers/promote.html",
        application=application,
        next=form.next,
        shows_next=form.next and not form.is_next and may_see(form.next.id, actor=current_actor()),
        earlier=earlier_place(application),
        has_offer=service.why_no_second_offer(application),
        no_place=rules.no_free_place(cohort),
        promised=rules.all_promised(
            queries.promised_places(cohort.id), cohort.capacity - cohort.held
        ),
        unfit=why_not_today(application, now=request_time()),
    )


@bp.route("/manage/applications/<uuid:id>/release", methods=["GET", "POST"])
@allows(policy.assesses_application, on=application_with_call, form=ReleaseForm)
def release(application: Application, form: ReleaseForm) -> ResponseReturnValue:
    """Take an applicant off the waiting list for good."""
    if form.accepted:
        service.release_applicant(
            application,
            message=form.message.data or "",
            by_language=form.reason_by_language(),
            actor=current_actor(),
            now=request_time(),
        )
        flash_applicant_notified(
            application, _("The applicant is off the waiting list, and is told why.")
        )
        return redirect(url_for(".cohort", id=application.call.cohort_id))
    return form.page("programmes/offers/release.html", application=application)
