"""Pages of aid: the account of an organisation, and what staff do with the ledger."""

from collections.abc import Iterable, Sequence
from datetime import date
from decimal import Decimal

from flask import Blueprint, Response, flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _, ngettext

from portal.aid import policy
from portal.aid.forms import (
    DeclarationForm,
    DeclaredAidForm,
    EarlierAidForm,
    EditSchemeForm,
    FormerPlaceForm,
    GrantForm,
    IndustryForm,
    LinkEndForm,
    LinkForm,
    NewSchemeForm,
    RegisteredForm,
    TakeBackForm,
)
from portal.aid.list_form import EarlierListForm
from portal.aid.notices import write_notice, write_rate_of
from portal.aid.pasted_lines import LONGEST_TEXT, SHORTENED
from portal.aid.queries import accounts, doubles, ledger as queries, rates, waiting
from portal.aid.rate_fields import RateForm
from portal.aid.service import declarations, ledger, schemes, undertakings
from portal.aid.service.ledger import AidWords
from portal.aid.service.valuation import AidValue
from portal.aid.wording import translated_text
from portal.core.errors import Mistake, Refused
from portal.core.paths import own_path
from portal.core.wording import N_, Sentence, list_names
from portal.models import AidEntry, AidNotice, AidScheme, ControlLink, Organisation, Participation
from portal.platform import audit
from portal.platform.cluster import today
from portal.platform.exchange_rates import EURO, KRONER
from portal.platform.language import translate_sentence
from portal.web.access import allows, current_actor, request_time, sees, signed_in
from portal.web.exports import download
from portal.web.flashes import flash_written_to
from portal.web.forms.form import Form

RATE_LACKS = Sentence(N_("The portal does not know this rate. Write what one euro cost that day."))
MAY_COUNT_TWICE = N_(
    "Check that nothing counts twice for %(companies)s: there is aid with a place in a cohort, and"
    " earlier aid without one. If they are the same, take back the line without a place."
)
#: A message has to fit into the cookie.
MOST_NAMED = 30
bp = Blueprint("aid", __name__, url_prefix="/aid")


def warn_of_doubles(organisations: Iterable[Organisation]) -> None:
    """Warn where earlier aid may be that of a place, under another sum or day."""
    if names := doubles.names_with_both({each.id for each in organisations}):
        warning = Sentence(MAY_COUNT_TWICE, {"companies": list_names(names, most=MOST_NAMED)})
        flash(translate_sentence(warning), "wait")


def back_to(organisation: Organisation) -> ResponseReturnValue:
    """Go to the account of an organisation."""
    return redirect(url_for(".account", slug=organisation.slug))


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


@bp.route("/organisations/<slug>/earlier", methods=["GET", "POST"])
@allows(policy.enters_aid, on=accounts.account, form=FormerPlaceForm)
def enter_earlier(organisation: Organisation, form: FormerPlaceForm) -> ResponseReturnValue:
    """Enter what an organisation was given before."""
    if not form.accepted:
        return form.page("aid/earlier.html", organisation=organisation)
    enter_from_form(organisation, form, declared=bool(form.grantor.data), about=form.chosen_place)
    flash(_("Entered."))
    if form.amount.data and not form.grantor.data:
        warn_of_doubles([organisation])
        warn_if_settled(form.chosen_place)
        flash(
            _(
                "No letter is sent of aid that is entered afterwards. If it is missing in the"
                " public register, press “List for the register” at its line."
            ),
            "info",
        )
    return back_to(organisation)


def warn_if_settled(place: Participation | None) -> None:
    """Warn that no desk will ask what was not used of a worth that is entered now."""
    if place and place.aid_settled_at:
        text = _(
            "The company has left this cohort. If it did not use a part of this aid, take that"
            " back on this account: your desk does not ask again."
        )
        flash(text, "wait")


@bp.route("/organisations/<slug>/declare", methods=["GET", "POST"])
@allows(policy.declares_aid, on=accounts.account, form=DeclaredAidForm)
def declare(organisation: Organisation, form: DeclaredAidForm) -> ResponseReturnValue:
    """Declare what an organisation was given by others."""
    back = own_path(request.args.get("next", ""), url_for(".account", slug=organisation.slug))
    if not form.accepted:
        since, linked = what_to_list(organisation)
        return form.page(
            "aid/declare.html", organisation=organisation, counts_from=since, linked=linked,
            back=back,
        )  # fmt: skip
    enter_from_form(organisation, form, declared=True)
    flash(_("Thank you. It counts from now on."))
    return redirect(back)


@bp.route("/organisations/<slug>/declaration", methods=["GET", "POST"])
@allows(policy.signs_declaration, on=accounts.account, form=DeclarationForm)
def declaration(organisation: Organisation, form: DeclarationForm) -> ResponseReturnValue:
    """Declare that all aid from others is listed."""
    actor, mark = current_actor(), request.args.get("mark")
    if not form.accepted:
        since, linked = what_to_list(organisation)
        page = accounts.entries_from_others(organisation, mark, since=since, actor=actor)
        return form.page(
            "aid/declaration.html", organisation=organisation, counts_from=since, linked=linked,
            page=page, translated_text=translated_text,
        )  # fmt: skip
    seen = form.seen.data or ""
    declarations.declare_all_listed(organisation, seen=seen, actor=actor, now=request_time())
    flash(_("Thank you. We have your declaration."))
    return back_to(organisation)


@bp.post("/organisations/<slug>/declaration/ask")
@allows(policy.enters_aid, on=accounts.account, form=Form)
def ask_to_declare(organisation: Organisation, form: Form) -> ResponseReturnValue:
    """Ask a company to declare that all aid from others is listed."""
    declarations.ask_for_declaration(organisation, actor=current_actor(), now=request_time())
    text = _("The company is asked. You get a letter when it has declared.")
    flash_written_to(organisation.id, text)
    return back_to(organisation)


def what_to_list(organisation: Organisation) -> tuple[date, Sequence[str]]:
    """Return from which day a company lists aid from others, and whose aid counts already."""
    day = today(now=request_time())
    linked = queries.names_beside(organisation, queries.counted_with(organisation.id, on=day))
    return queries.first_day_counted(queries.all_schemes(), on=day), linked


def enter_from_form(
    organisation: Organisation,
    form: EarlierAidForm,
    *,
    declared: bool,
    about: Participation | None = None,
) -> None:
    """Put the answers of a form into the ledger."""
    day: date = form.granted_on.data
    currency = form.currency.data if form.amount.data else EURO  # 0 needs no rate of exchange
    try:
        value = AidValue.of(form.amount.data, currency, on=day, typed_rate=form.typed_rate)
    except Refused:
        raise Mistake("rate", RATE_LACKS) from None
    words = AidWords(
        scheme=queries.scheme(form.scheme.data), purpose=form.purpose.data or "",
        grantor=form.grantor.data or "", key=form.key.data,
    )  # fmt: skip
    ledger.enter_earlier_aid(
        organisation, value, words, granted_on=day, declared=declared, about=about,
        is_another=form.is_another.data, actor=current_actor(), now=request_time(),
    )  # fmt: skip


@bp.route("/earlier", methods=["GET", "POST"])
@signed_in(may=policy.manages_ledger, form=EarlierListForm)
def enter_list(form: EarlierListForm) -> ResponseReturnValue:
    """Enter earlier aid of many companies at once."""
    if not form.accepted:
        return form.page("aid/list.html")
    basis = queries.scheme(form.scheme.data)
    new = ledger.enter_lines(form.grants, basis, actor=current_actor(), now=request_time())
    if new:
        flash(ngettext("One grant is entered.", "%(num)s grants are entered.", new))
        warn_of_doubles(each.organisation for each in form.grants if not each.grantor)
    if skipped := len(form.grants) - new:
        flash(ngettext("One was there already.", "%(num)s were there already.", skipped))
    if lines := [str(each.line) for each in form.grants if each.is_shortened]:
        shortened = Sentence(SHORTENED, {"most": LONGEST_TEXT, "lines": list_names(lines)})
        flash(translate_sentence(shortened), "info")
    return redirect(url_for(".index"))


@bp.post("/organisations/<slug>/history")
@allows(policy.enters_aid, on=accounts.account, form=Form)
def confirm_history(organisation: Organisation, form: Form) -> ResponseReturnValue:
    """Say that all earlier aid of an organisation is entered."""
    seen, actor = request.form.get("seen"), current_actor()
    undertakings.confirm_history(organisation, seen=seen, actor=actor, now=request_time())
    together = queries.counted_with(organisation.id, on=today(now=request_time()))
    if queries.without_history(together):
        flash(_("Noted. Aid waits until this is so for all that count as one with the company."))
    else:
        flash(_("Noted. The company can be granted aid from now on."))
    return back_to(organisation)


@bp.post("/organisations/<slug>/history/reopen")
@allows(policy.enters_aid, on=accounts.account, form=Form)
def reopen_history(organisation: Organisation, form: Form) -> ResponseReturnValue:
    """Take back that all earlier aid of an organisation is entered."""
    undertakings.reopen_history(organisation, actor=current_actor(), now=request_time())
    flash(_("Taken back. Until its earlier aid is confirmed, the company is granted nothing new."))
    return back_to(organisation)


@bp.route("/organisations/<slug>/industry", methods=["GET", "POST"])
@allows(policy.enters_aid, on=accounts.account, form=IndustryForm)
def correct_industry(organisation: Organisation, form: IndustryForm) -> ResponseReturnValue:
    """Correct the industry code of an organisation, which the public register wants."""
    if not form.accepted:
        return form.page("aid/industry.html", organisation=organisation)
    code, actor = form.industry_code.data or "", current_actor()
    schemes.correct_industry(organisation, code, actor=actor, now=request_time())
    flash(_("Saved."))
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


@bp.post("/entries/<uuid:id>/to-register")
@allows(policy.lists_for_register, on=accounts.own_grant, form=Form)
def list_for_register(entry: AidEntry, form: Form) -> ResponseReturnValue:
    """List aid that was entered later for the public register."""
    ledger.list_for_register(entry, actor=current_actor(), now=request_time())
    flash(_("It is now on the list for the public register."))
    return redirect(url_for(".index"))


@bp.route("/entries/<uuid:id>/registered", methods=["GET", "POST"], endpoint="registered")
@allows(policy.registers_notice, on=accounts.notice, form=RegisteredForm)
def note_registered(notice: AidNotice, form: RegisteredForm) -> ResponseReturnValue:
    """Note that a grant is in the public register."""
    if not form.accepted:
        return form.page(
            "aid/registered.html",
            notice=notice,
            entry=notice.entry,
            translated_text=translated_text,
        )
    day, reference = form.registered_on.data, form.reference.data or ""
    actor, now = current_actor(), request_time()
    keep_sum, seen = form.keeps_sum(), form.seen_cents.data
    ledger.note_registered(
        notice, day, reference=reference, keep_sum=keep_sum, seen_cents=seen, actor=actor, now=now
    )
    flash(_("Noted. The sum is still to be corrected there.") if keep_sum else _("Noted."))
    return redirect(url_for(".index"))


@bp.post("/entries/<uuid:id>/not-registered")
@allows(policy.registers_notice, on=accounts.notice, form=Form)
def not_registered(notice: AidNotice, form: Form) -> ResponseReturnValue:
    """Take back that a grant is in the public register."""
    ledger.note_not_registered(notice, actor=current_actor(), now=request_time())
    flash(_("Noted. It is back on the list for the public register."))
    return redirect(url_for(".index"))


@bp.get("/register")
@signed_in(may=policy.manages_ledger)
def register_lines() -> ResponseReturnValue:
    """Download the lines that the public register wants."""
    kind = request.args.get("kind", "csv")
    grants = accounts.to_register(size=accounts.MOST).rows
    return download(kind, "aid-to-register", schemes.register_rows(grants))


@bp.route("/organisations/<slug>/control", methods=["GET", "POST"])
@allows(policy.enters_aid, on=accounts.account, form=LinkForm)
def add_link(organisation: Organisation, form: LinkForm) -> ResponseReturnValue:
    """Say which company controls an organisation."""
    if not form.accepted:
        return form.page("aid/link.html", organisation=organisation)
    parent = form.parent.found
    assert parent is not None  # noqa: S101 - an accepted form has found it
    undertakings.propose_link(
        parent, organisation, valid_from=form.valid_from.data, basis=form.basis.data or "",
        actor=current_actor(), now=request_time(),
    )  # fmt: skip
    flash(_("Noted. Confirm it, and both share their ceilings."))
    return back_to(organisation)


@bp.post("/links/<uuid:id>/confirm")
@allows(policy.judges_link, on=accounts.link, form=Form)
def confirm_link(link: ControlLink, form: Form) -> ResponseReturnValue:
    """Confirm that one company controls another."""
    undertakings.judge_link(link, controls=True, actor=current_actor(), now=request_time())
    flash(_("Confirmed. Both share their ceilings from the day of the link."))
    return back_to(link.child)


@bp.post("/links/<uuid:id>/refuse")
@allows(policy.judges_link, on=accounts.link, form=Form)
def refuse_link(link: ControlLink, form: Form) -> ResponseReturnValue:
    """Say that one company does not control another."""
    undertakings.judge_link(link, controls=False, actor=current_actor(), now=request_time())
    flash(_("Noted. Each has its own ceilings."))
    return back_to(link.child)


@bp.route("/links/<uuid:id>/end", methods=["GET", "POST"])
@allows(policy.judges_link, on=accounts.link, form=LinkEndForm)
def end_link(link: ControlLink, form: LinkEndForm) -> ResponseReturnValue:
    """Say from which day a company does not control another any more."""
    if not form.accepted:
        return form.page("aid/end_link.html", link=link)
    undertakings.end_link(link, form.valid_to.data, actor=current_actor(), now=request_time())
    flash(_("Noted."))
    return back_to(link.child)


@bp.route("/schemes/new", methods=["GET", "POST"])
@signed_in(may=policy.manages_ledger, form=NewSchemeForm)
def add_scheme(form: NewSchemeForm) -> ResponseReturnValue:
    """Add a legal basis, with its ceiling."""
    if not form.accepted:
        return form.page("aid/scheme.html", scheme=None)
    schemes.add_scheme(form.data, id=form.key.data, actor=current_actor(), now=request_time())
    flash(_("Saved."))
    return redirect(url_for(".index"))


@bp.route("/schemes/<uuid:id>", methods=["GET", "POST"])
@allows(policy.manages_scheme, on=accounts.scheme, form=EditSchemeForm)
def edit_scheme(scheme: AidScheme, form: EditSchemeForm) -> ResponseReturnValue:
    """Change what the law says of a kind of aid."""
    if not form.accepted:
        history = audit.timeline(scheme, request.args.get("mark"), internal=True, most=10)
        return form.page("aid/scheme.html", scheme=scheme, history=history)
    version, actor = form.edited_version.data, current_actor()
    schemes.edit_scheme(scheme, form.data, version=version, actor=actor, now=request_time())
    flash(_("Saved."))
    return redirect(url_for(".index"))


@bp.post("/schemes/<uuid:id>/archive")
@allows(policy.manages_scheme, on=accounts.scheme, form=Form)
def archive_scheme(scheme: AidScheme, form: Form) -> ResponseReturnValue:
    """Offer a legal basis for new aid no more."""
    schemes.stop_offering(scheme, actor=current_actor(), now=request_time())
    flash(_("It is not offered any more. What was granted on it stays as it is."))
    return redirect(url_for(".index"))


@bp.post("/schemes/<uuid:id>/restore")
@allows(policy.manages_scheme, on=accounts.scheme, form=Form)
def restore_scheme(scheme: AidScheme, form: Form) -> ResponseReturnValue:
    """Offer a legal basis for new aid again."""
    schemes.offer_again(scheme, actor=current_actor(), now=request_time())
    flash(_("It is offered again."))
    return redirect(url_for(".index"))


@bp.route("/rate", methods=["GET", "POST"])
@signed_in(may=policy.manages_ledger, form=RateForm)
def enter_rate(form: RateForm) -> ResponseReturnValue:
    """Enter what one euro costs today, where no bank told it, or correct an earlier rate."""
    if not form.accepted:
        return form.page("aid/rate.html", history=rates.entered_rates(request.args.get("mark")))
    rate, day, now = form.rate.euro or Decimal(0), form.quoted_on.data, request_time()
    schemes.enter_rate(rate, source=form.source.data or "", on=day, actor=current_actor(), now=now)
    if day and day < today(now=now):
        flash(_("The rate is corrected. What was granted or offered at the old one keeps its sum."))
    else:
        flash(_("Saved. Aid can be granted for a week."))
    return redirect(url_for(".index"))
