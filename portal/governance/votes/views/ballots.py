"""Pages on which a vote is prepared, announced and looked at."""

from dataclasses import replace

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.governance.blueprint import bp
from portal.governance.bodies.service.seats import why_not_there
from portal.governance.letters import any_uninvited
from portal.governance.votes import policy
from portal.governance.votes.forms.ballots import (
    CancelForm,
    EditBallotForm,
    NewElectionForm,
    NewResolutionForm,
)
from portal.governance.votes.forms.candidates import CandidateForm
from portal.governance.votes.queries import ballots as queries
from portal.governance.votes.queries.ballot_page import ballot_page
from portal.governance.votes.queries.letters import count_unreached
from portal.governance.votes.rules import ballots as rules
from portal.governance.votes.service import ballots as service, candidates as candidates_service
from portal.governance.votes.workflow import BALLOT
from portal.models import Ballot, BallotOption, BallotState
from portal.platform.language import translate_sentence
from portal.web.access import allows, current_actor, request_time, sees, signed_in
from portal.web.forms.form import Form


def redirect_to_ballot(ballot: Ballot) -> ResponseReturnValue:
    """Go to the page of a vote."""
    return redirect(url_for(".ballot", id=ballot.id))


@bp.get("/votes")
@signed_in
def ballots() -> ResponseReturnValue:
    """List the votes of the members."""
    actor, now = current_actor(), request_time()
    page = queries.ballots(request.args.get("mark"), actor=actor)
    phases = {row.id: rules.phase(row, now=now) for row in page.rows}
    open_first = sorted(page.rows, key=lambda row: phases[row.id] is not BallotState.OPEN)
    return render_template(
        "governance/votes/index.html",
        ballots=replace(page, rows=open_first),
        phases=phases,
        office=policy.membership_staff(actor),
    )


@bp.route("/votes/new", methods=["GET", "POST"])
@signed_in(may=policy.membership_staff, form=NewResolutionForm)
def new_ballot(form: NewResolutionForm) -> ResponseReturnValue:
    """Prepare a vote on a resolution."""
    if not form.accepted:
        return form.page("governance/votes/new.html", assembly=queries.assembly())
    now = request_time()
    ballot = service.prepare_ballot(form.terms(), key=form.key.data, actor=current_actor(), now=now)
    flash(_("The vote is a draft. Look at it, then announce it."))
    return redirect_to_ballot(ballot)


@bp.route("/votes/new-election", methods=["GET", "POST"])
@signed_in(may=policy.membership_staff, form=NewElectionForm)
def new_election(form: NewElectionForm) -> ResponseReturnValue:
    """Prepare an election."""
    if not form.accepted:
        return form.page("governance/votes/new.html", assembly=queries.assembly())
    now = request_time()
    ballot = service.prepare_ballot(form.terms(), key=form.key.data, actor=current_actor(), now=now)
    flash(_("The election is a draft. Add who stands for it."))
    return redirect(url_for(".candidates", id=ballot.id))


@bp.get("/votes/<uuid:id>")
@sees(on=queries.ballot)
def ballot(ballot: Ballot) -> ResponseReturnValue:
    """Show a vote: what it is about, how far it is, and what came of it."""
    page = ballot_page(ballot, request.args.get("mark"), actor=current_actor(), now=request_time())
    will_write = "schedule" in page.moves and not ballot.secret
    uninvited = will_write and any_uninvited(now=request_time())
    return render_template(
        "governance/votes/ballot.html", ballot=ballot, page=page, uninvited=uninvited
    )


@bp.route("/votes/<uuid:id>/edit", methods=["GET", "POST"])
@allows(policy.manages_ballot, on=queries.ballot, form=EditBallotForm)
def edit_ballot(ballot: Ballot, form: EditBallotForm) -> ResponseReturnValue:
    """Change the draft of a vote."""
    if not form.accepted:
        closed = service.why_not_editable(ballot)
        return form.page("governance/votes/edit.html", ballot=ballot, closed=closed)
    version, now = form.edited_version.data, request_time()
    service.edit_ballot(ballot, form.terms(), version=version, actor=current_actor(), now=now)
    flash(_("Saved."))
    return redirect_to_ballot(ballot)


@bp.route("/votes/<uuid:id>/candidates", methods=["GET", "POST"])
@allows(policy.manages_ballot, on=queries.ballot, form=CandidateForm)
def candidates(ballot: Ballot, form: CandidateForm) -> ResponseReturnValue:
    """List who stands for election, and add somebody."""
    if not form.accepted:
        closed = candidates_service.why_no_candidates(ballot)
        return form.page("governance/votes/candidates.html", ballot=ballot, closed=closed)
    added = candidates_service.add_candidate(
        ballot,
        form.address.data,
        organisation=form.organisation.found,
        about=form.about_them.data or "",
        actor=current_actor(),
        now=request_time(),
    )
    flash(_("Added to the list."))
    if added.person and (
        reason := why_not_there(added.person, added.organisation, now=request_time())
    ):
        flash(translate_sentence(reason), "wait")
    return redirect(url_for(".candidates", id=ballot.id))


@bp.post("/votes/<uuid:id>/candidates/<uuid:option_id>/remove")
@allows(policy.manages_candidate, on=queries.candidate, form=Form)
def remove_candidate(option: BallotOption, form: Form) -> ResponseReturnValue:
    """Take somebody off the list."""
    id = option.ballot_id
    candidates_service.remove_candidate(option, actor=current_actor(), now=request_time())
    flash(_("Taken off the list."))
    return redirect(url_for(".candidates", id=id))


@bp.post("/votes/<uuid:id>/announce")
@allows(policy.manages_ballot, on=queries.ballot, form=Form, fresh=True)
def schedule_ballot(ballot: Ballot, form: Form) -> ResponseReturnValue:
    """Announce a vote to members."""
    service.schedule_ballot(
        ballot, seen=request.form.get("seen"), actor=current_actor(), now=request_time()
    )
    if ballot.closes_at <= request_time():
        flash(_("Members see the vote now. It is over, so enter its counts."))
    else:
        flash(_("Members see the vote now. It opens and closes by itself."))
        warn_of_unreached_voters(ballot)
    return redirect_to_ballot(ballot)


@bp.post("/votes/<uuid:id>/revise")
@allows(policy.manages_ballot, on=queries.ballot, form=Form)
def revise_ballot(ballot: Ballot, form: Form) -> ResponseReturnValue:
    """Make a vote that has not opened a draft again."""
    service.revise_ballot(ballot, actor=current_actor(), now=request_time())
    flash(_("It is a draft again, and members do not see it."))
    return redirect_to_ballot(ballot)


@bp.route("/votes/<uuid:id>/cancel", methods=["GET", "POST"])
@allows(policy.cancels_ballot, on=queries.ballot, form=CancelForm, fresh=True)
def cancel_ballot(ballot: Ballot, form: CancelForm) -> ResponseReturnValue:
    """Cancel a vote, and say why."""
    announced = queries.was_announced(ballot)
    if not form.accepted:
        closed = BALLOT.why_closed("cancel", ballot, actor=current_actor())
        return form.page(
            "governance/votes/cancel.html", ballot=ballot, announced=announced, closed=closed
        )
    reason = (form.reason.data or "") if "reason" in form else ""
    service.cancel_ballot(ballot, reason, actor=current_actor(), now=request_time())
    if not announced:
        flash(_("The draft is thrown away."))
        return redirect(url_for(".ballots"))
    flash(_("The vote is cancelled. Members read why on its page."))
    warn_of_unreached_voters(ballot)
    return redirect_to_ballot(ballot)


def warn_of_unreached_voters(ballot: Ballot) -> None:
    """Say how many get no letter about a vote. The members' people may hide their names."""
    if number := count_unreached(ballot, now=request_time()):
        text = _(
            "Our letters to %(number)s of those who may vote or stand come back. Membership staff"
            " can look up whose letters do.",
            number=number,
        )
        flash(text, "warning")
