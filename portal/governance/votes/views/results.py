"""Pages about votes that are closed: who voted, what was counted, the protocol."""

from flask import Response, flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.governance.blueprint import bp
from portal.governance.votes import policy
from portal.governance.votes.forms.results import CertifyForm, CountsForm, LotsForm
from portal.governance.votes.protocols import write_protocol
from portal.governance.votes.queries import ballots as queries, electorate
from portal.governance.votes.rules import ballots as rules
from portal.governance.votes.service import results as service
from portal.models import Ballot
from portal.platform import language
from portal.web.access import allows, current_actor, request_time
from portal.web.flashes import former_first_message


@bp.get("/votes/<uuid:id>/protocol")
@allows(policy.reads_voters, on=queries.ballot)
def protocol(ballot: Ballot) -> ResponseReturnValue:
    """List who may vote and who did; how, once the vote is closed."""
    page = electorate.voters(ballot, request.args.get("mark"))
    shows_choices = rules.is_counted(ballot, now=request_time()) and not ballot.secret
    ids = [row.organisation_id for row in page.rows]
    choices = electorate.choices(ballot, ids) if shows_choices else {}
    return render_template(
        "governance/votes/protocol.html",
        ballot=ballot,
        voters=page,
        choices=choices,
        shows_choices=shows_choices,
    )


@bp.get("/votes/<uuid:id>/protocol.pdf")
@allows(policy.reads_voters, on=queries.ballot)
def protocol_document(ballot: Ballot) -> ResponseReturnValue:
    """Give the protocol of a vote as a document."""
    response = Response(write_protocol(ballot, now=request_time()), content_type="application/pdf")
    name = f"protocol-{language.day_of(ballot.closes_at, language.zone())}.pdf"
    response.headers.set("Content-Disposition", "attachment", filename=name)
    return response


@bp.route("/votes/<uuid:id>/counts", methods=["GET", "POST"])
@allows(policy.certifies_ballot, on=queries.ballot, form=CountsForm)
def enter_counts(ballot: Ballot, form: CountsForm) -> ResponseReturnValue:
    """Enter what a secret vote in the meeting came to."""
    if not form.accepted:
        closed = service.why_no_counts(ballot, now=request_time())
        return form.show(ballot).page("governance/votes/counts.html", ballot=ballot, closed=closed)
    counts, now = form.counts(ballot), request_time()
    service.enter_counts(ballot, counts, actor=current_actor(), now=now)
    flash(_("The counts are entered. Two people certify them."))
    return redirect(url_for(".ballot", id=ballot.id))


@bp.route("/votes/<uuid:id>/lots", methods=["GET", "POST"])
@allows(policy.certifies_ballot, on=queries.ballot, form=LotsForm)
def draw_lots(ballot: Ballot, form: LotsForm) -> ResponseReturnValue:
    """Enter whom the lots gave the last seats."""
    if not form.accepted:
        return form.show(ballot).page("governance/votes/lots.html", ballot=ballot)
    drawn, seen = form.drawn.data, form.seen.data
    service.draw_lots(ballot, drawn, seen=seen, actor=current_actor(), now=request_time())
    flash(_("The lots are entered. Two people certify the result."))
    return redirect(url_for(".ballot", id=ballot.id))


@bp.post("/votes/<uuid:id>/certify")
@allows(policy.certifies_ballot, on=queries.ballot, form=CertifyForm, fresh=True)
def certify_ballot(ballot: Ballot, form: CertifyForm) -> ResponseReturnValue:
    """Certify the protocol of a vote, and ask what is replaced where that has changed."""
    back = url_for(".ballot", id=ballot.id)
    if not form.accepted:
        title, button_label = language.localized_text(ballot, "title"), _("Certify the protocol")
        return form.page(
            "governance/resolutions/replaced.html",
            title=title,
            button_label=button_label,
            back=back,
        )
    seen_counts, replaces_id, actor = (
        form.counts.data or None,
        form.replaces_id.data,
        current_actor(),
    )
    certified = service.certify_protocol(
        ballot, seen_counts=seen_counts, replaces_id=replaces_id, actor=actor, now=request_time()
    )
    describe_certification(certified)
    return redirect(back)


def describe_certification(certified: service.Certification) -> None:
    """Say what it means that somebody certified a protocol."""
    if certified.unseated:
        text = _("Certified. The body has no empty seat for %(names)s: hand on the seat of"
                 " whoever leaves, or their own.",
                 names=", ".join(certified.unseated))  # fmt: skip
        flash(text, "wait")
    elif certified.by_two:
        flash(_("The protocol is certified, and the result is part of the record."))
    elif certified.former_first:
        flash(former_first_message(certified.former_first), "wait")
    else:
        flash(_("You certified the protocol. A second person does so too."))
    if certified.inactive:
        text = _("No seat was given to %(names)s: the account is blocked or closed.",
                 names=", ".join(certified.inactive))  # fmt: skip
        flash(text, "wait")
