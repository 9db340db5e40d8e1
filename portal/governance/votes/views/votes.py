"""Pages on which an organisation votes, or says who votes for it."""

from flask import flash, redirect, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.governance.blueprint import bp
from portal.governance.meetings.queries.resolutions import is_readable
from portal.governance.votes import policy
from portal.governance.votes.forms.votes import CastForm, DeputyForm
from portal.governance.votes.queries import electorate as queries
from portal.governance.votes.queries.electorate import VotingRight
from portal.governance.votes.rules import ballots as rules
from portal.governance.votes.service import deputies, votes as service
from portal.models import Ballot, Person
from portal.platform.auth.who import lacks_factor
from portal.web.access import allows, current_actor, request_time
from portal.web.flashes import flash_people_notified
from portal.web.forms.form import Form


def redirect_to_ballot(right: VotingRight) -> ResponseReturnValue:
    """Go to the page of the vote."""
    return redirect(url_for(".ballot", id=right.ballot.id))


@bp.route("/votes/<uuid:id>/organisations/<slug>", methods=["GET", "POST"])
@allows(policy.casts_vote, on=queries.right, form=CastForm, fresh=True)
def cast_vote(right: VotingRight, form: CastForm) -> ResponseReturnValue:
    """Vote for an organisation."""
    actor, now = current_actor(), request_time()
    if not form.accepted:
        phase = rules.phase(right.ballot, now=now)
        if right.voted_at or phase != "open" or right.ballot.secret:
            return redirect_to_ballot(right)
        return form.page(
            "governance/votes/cast.html",
            right=right,
            ballot=right.ballot,
            needs_factor=lacks_factor(actor),
            reads_earlier=is_readable(right.ballot.replaces, actor=actor),
        )
    if service.cast_votes(right, form.choice(), actor=actor, now=now):
        flash(_("Your vote is cast. Thank you."))
    else:
        flash(_("Somebody had voted for your organisation already. That vote counts."), "info")
    return redirect_to_ballot(right)


@bp.route("/votes/<uuid:id>/organisations/<slug>/deputy", methods=["GET", "POST"])
@allows(policy.names_deputy, on=queries.right, form=DeputyForm)
def name_deputy(right: VotingRight, form: DeputyForm) -> ResponseReturnValue:
    """Say who votes for an organisation this time."""
    actor, now, ballot = current_actor(), request_time(), right.ballot
    if not form.accepted:
        closed = deputies.why_too_late(ballot, right.voted_at, now=now)
        return form.page("governance/votes/deputy.html", right=right, ballot=ballot, closed=closed)
    seen = form.seen.data
    if form.colleague.data:
        deputy = deputies.name_colleague(
            right, form.colleague.data, seen=seen, actor=actor, now=now
        )
    else:
        deputy = deputies.name_outsider(right, form.address.data, seen=seen, actor=actor, now=now)
    flash_named(deputy, ballot)
    return redirect_to_ballot(right)


def flash_named(deputy: Person, ballot: Ballot) -> None:
    """Say that a deputy is named, and how they vote."""
    if ballot.secret:
        message = _("Your deputy gets an e-mail, and votes for you in the meeting.")
    else:
        message = _(
            "Your deputy gets an e-mail. You can still vote yourself: whoever is first counts."
        )
    flash_people_notified([deputy.email], message)


@bp.post("/votes/<uuid:id>/organisations/<slug>/deputy/remove")
@allows(policy.names_deputy, on=queries.right, form=Form)
def remove_deputy(right: VotingRight, form: Form) -> ResponseReturnValue:
    """Let nobody else vote for an organisation."""
    seen = request.form.get("seen")
    deputies.remove_deputy(right, seen=seen, actor=current_actor(), now=request_time())
    flash(_("Nobody is your deputy in this vote any more."))
    return redirect_to_ballot(right)
