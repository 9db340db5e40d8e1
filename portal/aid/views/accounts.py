"""The account of an organisation, its grants, and what waits for staff."""

from flask import Response, flash, render_template, request
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.aid import policy
from portal.aid.forms import GrantForm, TakeBackForm
from portal.aid.notices import write_notice, write_rate_of
from portal.aid.queries import accounts, ledger as queries, waiting
from portal.aid.service import ledger
from portal.aid.service.ledger import AidWords
from portal.aid.service.valuation import AidValue
from portal.aid.views.blueprint import back_to, bp
from portal.aid.wording import translated_text
from portal.core.errors import Mistake, Refused
from portal.models import AidEntry, Organisation
from portal.platform.cluster import today
from portal.platform.exchange_rates import KRONER
from portal.web.access import allows, current_actor, request_time, sees, signed_in
from portal.web.flashes import flash_written_to


@bp.get("/")
@signed_in(may=policy.manages_ledger)
def index() -> ResponseReturnValue:
    """List what waits for staff, and the legal bases."""
    on = today(now=request_time())
    return render_template(
        "aid/index.html",
        page=accounts.to_register(request.args.get("mark")),
        links=accounts.links_to_judge(),
        unknown=waiting.unknown_histories(actor=current_actor(), now=request_time()),
        owed=waiting.declarations_owed_to(current_actor()),
        places=accounts.places_to_value(today=on),
        schemes=queries.all_schemes(),
        lacks_rate=accounts.lacks_rate(on),
        today=on,
        translated_text=translated_text,
    )


@bp.get("/organisations/<slug>")
@sees(on=accounts.account)
def account(organisation: Organisation) -> ResponseReturnValue:
    """Show what an organisation was given, and how much more it may get."""
    rooms = accounts.scheme_rooms(organisation, today=today(now=request_time()))
    actor, together = current_actor(), dict(accounts.undertaking(organisation, rooms))
    ids, is_known = [each.id for each in together], together.get(organisation)
    signs, enters = actor.represents(organisation.id), policy.enters_aid(actor, organisation)
    return render_template(
        "aid/account.html", organisation=organisation, rooms=rooms,
        rate_of=write_rate_of, translated_text=translated_text, enters=enters, signs=signs,
        together=[each for each in together if each != organisation],
        seen=enters and not is_known and accounts.fingerprint(organisation),
        page=accounts.entries(organisation, request.args.get("mark"), actor=actor),
        links=accounts.links(organisation),
        unknown=[each for each, is_confirmed in together.items() if not is_confirmed],
        granted_on_history=enters and is_known and queries.granted_on_history(organisation.id, ids),
        to_sign=accounts.places_to_sign(organisation, rooms) if signs else (),
        declares=policy.declares_aid(actor, organisation),
        declaration=accounts.declaration_of(organisation),
    )  # fmt: skip


@bp.route("/organisations/<slug>/grant", methods=["GET", "POST"])
@allows(policy.enters_aid, on=accounts.account, form=GrantForm)
def grant(organisation: Organisation, form: GrantForm) -> ResponseReturnValue:
    """Grant aid for something that has no page of its own."""
    if not form.accepted:
        latest = accounts.declaration_of(organisation)
        return form.page("aid/grant.html", organisation=organisation, declaration=latest)
    actor, now = current_actor(), request_time()
    value = AidValue.of(form.amount.data, KRONER, on=today(now=now))
    basis = queries.scheme(form.scheme.data)
    words = AidWords(scheme=basis, purpose=form.purpose.data or "", key=form.key.data)
    about = form.chosen_place or organisation
    try:
        ledger.grant_aid(organisation, value, words, about=about, actor=actor, now=now)
    except Mistake:
        raise
    except Refused as refusal:
        raise Mistake("amount", refusal.reason) from None
    flash_written_to(organisation.id, _("The aid is granted, and the company is told."))
    return back_to(organisation)


@bp.get("/entries/<uuid:id>/notice.pdf")
@sees(on=accounts.own_grant)
def notice(entry: AidEntry) -> ResponseReturnValue:
    """Send the notice of a grant."""
    response = Response(write_notice(entry, now=request_time()), content_type="application/pdf")
    name = f"{entry.organisation.slug}-{entry.granted_on}.pdf"
    response.headers.set("Content-Disposition", "attachment", filename=name)
    return response


@bp.route("/entries/<uuid:id>/take-back", methods=["GET", "POST"])
@allows(policy.reverses_aid, on=accounts.entry, form=TakeBackForm)
def take_back(entry: AidEntry, form: TakeBackForm) -> ResponseReturnValue:
    """Take back a part of a grant, or all of it."""
    if not form.accepted:
        _cents, left = queries.left_over(entry)
        return form.page(
            "aid/take_back.html", entry=entry, left=left, translated_text=translated_text
        )
    if not ledger.written_under(form.key.data):  # after a first click, too little may be left
        cents, reason = ledger.cents_of(entry, form.amount.data), form.reason.data or ""
        ledger.take_back(
            entry, cents, amount=form.amount.data, reason=reason, key=form.key.data,
            actor=current_actor(), now=request_time(),
        )  # fmt: skip
    flash(_("Taken back. Both lines stay in the ledger."))
    return back_to(entry.organisation)
