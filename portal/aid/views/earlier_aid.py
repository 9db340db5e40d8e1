"""Pages on which staff enter what was given before, and confirm that it is all."""

from collections.abc import Iterable
from datetime import date

from flask import flash, redirect, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _, ngettext

from portal.aid import policy
from portal.aid.forms import EarlierAidForm, FormerPlaceForm
from portal.aid.list_form import EarlierListForm
from portal.aid.pasted_lines import LONGEST_TEXT, SHORTENED
from portal.aid.queries import accounts, doubles, ledger as queries
from portal.aid.service import ledger, undertakings
from portal.aid.service.ledger import AidWords
from portal.aid.service.valuation import AidValue
from portal.aid.views.blueprint import back_to, bp
from portal.core.errors import Mistake, Refused
from portal.core.wording import N_, Sentence, list_names
from portal.models import Organisation, Participation
from portal.platform.cluster import today
from portal.platform.exchange_rates import EURO
from portal.platform.language import translate_sentence
from portal.web.access import allows, current_actor, request_time, signed_in
from portal.web.forms.form import Form

RATE_LACKS = Sentence(N_("The portal does not know this rate. Write what one euro cost that day."))
MAY_COUNT_TWICE = N_(
    "Check that nothing counts twice for %(companies)s: there is aid with a place in a cohort, and"
    " earlier aid without one. If they are the same, take back the line without a place."
)
DECLARED_TWICE = N_(
    "%(companies)s: aid from others with the same sum and day was on the account already. If it is"
    " the same aid, take back one of the lines."
)
#: A message has to fit into the cookie.
MOST_NAMED = 30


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


def warn_of_doubles(organisations: Iterable[Organisation]) -> None:
    """Warn where earlier aid may be that of a place, under another sum or day."""
    if names := doubles.names_with_both({each.id for each in organisations}):
        warning = Sentence(MAY_COUNT_TWICE, {"companies": list_names(names, most=MOST_NAMED)})
        flash(translate_sentence(warning), "wait")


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
    twice = doubles.names_declared_before(queries.not_entered(form.grants, basis))
    new = ledger.enter_lines(form.grants, basis, actor=current_actor(), now=request_time())
    if new:
        flash(ngettext("One grant is entered.", "%(num)s grants are entered.", new))
        warn_of_doubles(each.organisation for each in form.grants if not each.grantor)
    if twice:
        warning = Sentence(DECLARED_TWICE, {"companies": list_names(twice, most=MOST_NAMED)})
        flash(translate_sentence(warning), "wait")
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
