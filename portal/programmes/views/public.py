"""Pages for everybody: what the programmes are, and which calls can be answered."""

from collections.abc import Sequence
from datetime import datetime

from flask import render_template, request
from flask.typing import ResponseReturnValue

from portal.models import Actor, Application, Call, Criterion, Programme
from portal.programmes import policy
from portal.programmes.queries import (
    calls as call_queries,
    extensions as extension_queries,
    public as queries,
)
from portal.programmes.queries.offers import latest_agreement
from portal.programmes.queries.programmes import contact_of
from portal.programmes.queries.questions import newest_form
from portal.programmes.rules import calls as call_rules, terms
from portal.programmes.rules.support import support_lines
from portal.programmes.views.blueprint import bp
from portal.web.access import everyone, find_actor_if_known, request_time, sees


@bp.get("")
@everyone
def index() -> ResponseReturnValue:
    """List the calls that can be answered, with the time left, and the programmes."""
    actor = find_actor_if_known()
    return render_template(
        "programmes/public/index.html",
        may_run=bool(actor and policy.runs_programmes(actor)),
        calls=queries.current_calls(now=request_time()),
        programmes=queries.current_programmes(),
    )


@bp.get("/<slug>")
@sees(on=queries.programme, public=True)
def programme(programme: Programme) -> ResponseReturnValue:
    """Show a programme with its calls and cohorts."""
    actor, now = find_actor_if_known(), request_time()
    return render_template(
        "programmes/public/programme.html",
        may_run=bool(actor and policy.runs_programmes(actor)),
        programme=programme,
        calls=queries.calls_of(programme),
        cohorts=queries.cohorts_of(programme),
        phase_of=lambda call: call_rules.phase(call, now=now),
    )


def own_application(call: Call, *, actor: Actor | None) -> Application | None:
    """Return the live application of the organisation that the visitor acts for, if any."""
    acting = actor.acting if actor else None
    if actor is None or acting is None:
        return None
    return call_queries.own_application(call, acting.organisation_id, actor=actor)


def check_of(call: Call, criteria: Sequence[Criterion]) -> dict[str, object]:
    """Return what the terms say of the numbers in the address, and which other calls fit them."""
    measures = terms.required_measures(criteria)
    typed = {each: request.args.get(each.value, "")[:20].strip() for each in measures}
    read = {each: terms.read_measure(each, text) for each, text in typed.items()}
    values = {each: number for each, number in read.items() if number is not None}
    verdicts = terms.verdicts(criteria, values)
    outside = any(each.reason for each in verdicts)
    others = queries.other_open_calls(call, now=request_time()) if outside else []
    return {
        "measures": measures,
        "typed": typed,
        "unread": [each for each, text in typed.items() if text and each not in values],
        "verdicts": verdicts,
        "outside": outside,
        "fitting": [each for each in others if terms.may_be_eligible(each.criteria, values)],
    }


def own_deadline(call: Call, *, actor: Actor | None) -> datetime:
    """Return until when the organisation that a reader acts for can answer a call."""
    if actor is None or actor.acting is None:
        return call.closes_at
    return extension_queries.closes_at(call, [actor.acting.organisation_id])


@bp.get("/calls/<slug>")
@sees(on=call_queries.call_at, public=True)
def call(call: Call) -> ResponseReturnValue:
    """Show a call: what it offers and asks, its dates and terms, and the way to apply."""
    actor, criteria = find_actor_if_known(), call_queries.criteria(call)
    form = newest_form(call, actor=None, published=True)
    agreement = latest_agreement(call.cohort_id)
    return render_template(
        "programmes/public/call.html",
        call=call,
        phase=call_rules.phase(call, now=request_time()),
        contact=contact_of(call, now=request_time()),
        criteria=criteria,
        **check_of(call, criteria),
        sections=form.sections if form else (),
        agreement=agreement,
        lines=support_lines(agreement.support) if agreement else (),
        own=own_application(call, actor=actor),
        closes_at=own_deadline(call, actor=actor),
        may_apply=bool(actor and policy.applies_to_calls(actor)),
        may_run=bool(actor and policy.manages_programme(actor, call)),
    )
