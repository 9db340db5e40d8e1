"""The list of bodies, the page of each, and what its chair and staff do there."""

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _, ngettext

from portal.governance.blueprint import bp
from portal.governance.bodies import policy
from portal.governance.bodies.forms import EditBodyForm, LetterForm, NewBodyForm
from portal.governance.bodies.panels import of_body
from portal.governance.bodies.queries import bodies as queries
from portal.governance.bodies.queries.seats import count_unreached, has_people, people_to_write_to
from portal.governance.bodies.rules import why_gone
from portal.governance.bodies.service import bodies as service, letters
from portal.models import Actor, Body, BodyKind
from portal.platform.mail import names_not_reached
from portal.web.access import (
    allows,
    current_actor,
    everyone,
    find_actor_if_known,
    request_time,
    sees,
    signed_in,
)
from portal.web.flashes import warn_of_unreached


@bp.get("/boards")
@everyone
def bodies() -> ResponseReturnValue:
    """List the boards and groups that a visitor may read of."""
    actor = find_actor_if_known()
    return render_template(
        "governance/bodies/bodies.html",
        bodies=queries.bodies(actor=actor, with_dissolved=True),
        own=set(actor.body_ids) if actor else set(),
        office=actor is not None and policy.membership_staff(actor),
    )


@bp.get("/boards/<slug>")
@sees(on=queries.body, public=True)
def body(body: Body) -> ResponseReturnValue:
    """Show what a body is for, who sits in it, and what can be done there."""
    actor, now = find_actor_if_known(), request_time()
    most = queries.ALL if request.args.get("seats") == "all" else queries.MOST
    found = queries.seats_of(body, actor=actor, now=now, most=most + 1)
    all_seats = found[:most]
    seats = [each for each in all_seats if not each.seat.awaits_successor]
    return render_template(
        "governance/bodies/body.html",
        body=body,
        seats=seats,
        sits=actor is not None and any(each.seat.person_id == actor.id for each in seats),
        waiting=[each for each in all_seats if each.seat.awaits_successor],
        most=most,
        more_seats=len(found) > most,
        panels=of_body(body, actor=actor, now=now),
        **rights(body, actor=actor),
    )


def rights(body: Body, *, actor: Actor | None) -> dict[str, object]:
    """Return what a visitor may do on the page of a body, and who asks for a seat there."""
    if actor is None:
        return dict.fromkeys(
            ("own_request", "office", "appoints", "writes", "may_join", "reads_names")
        )
    requests = queries.open_requests(body, actor=actor)
    return {
        "own_request": next((row for row in requests if row.person_id == actor.id), None),
        "office": policy.membership_staff(actor),
        "appoints": policy.gives_seats(actor, body),
        "writes": policy.writes_to_body(actor, body),
        "may_join": policy.requests_seat(actor, body) and actor.is_of_member,
        "requests": requests,
        "hands_on": policy.hands_on_seat,
        "reads_names": policy.reads_names(actor),
    }


@bp.get("/boards/<slug>/people")
@sees(on=queries.body)
def people_of_body(body: Body) -> ResponseReturnValue:
    """Show who sat in a body before; of the assembly, whom each member sends."""
    actor, now, mark = current_actor(), request_time(), request.args.get("mark")
    if body.kind is BodyKind.ASSEMBLY and policy.reads_names(actor) and "past" not in request.args:
        members = queries.members_of_assembly(mark, now=now)
        names = queries.representatives(members, now=now)
        more = {"members": members, "names": names}
        return render_template("governance/bodies/assembly.html", body=body, **more)
    former = queries.former_seats(body, mark, actor=actor, now=now)
    edits = policy.gives_seats(actor, body) and not body.dissolved_on
    return render_template("governance/bodies/former.html", body=body, former=former, edits=edits)


@bp.route("/boards/new", methods=["GET", "POST"])
@signed_in(may=policy.membership_staff, form=NewBodyForm)
def make_body(form: NewBodyForm) -> ResponseReturnValue:
    """Make a board or a group."""
    if not form.accepted:
        return form.page("governance/bodies/edit.html", body=None, closed=None)
    key, actor, now = form.key.data, current_actor(), request_time()
    new_body = service.make_body(form.terms(), key=key, actor=actor, now=now)
    if new_body.kind is BodyKind.ASSEMBLY:
        flash(_("Made. Whoever may act for a member sits in it. Now choose who leads it."), "good")
    else:
        flash(_("Made. Now give people their seats."), "good")
    return redirect(url_for(".body", slug=new_body.slug))


@bp.route("/boards/<slug>/edit", methods=["GET", "POST"])
@allows(policy.manages_body, on=queries.body, form=EditBodyForm)
def edit_body(body: Body, form: EditBodyForm) -> ResponseReturnValue:
    """Change what a board or a group is."""
    if not form.accepted:
        return form.page("governance/bodies/edit.html", body=body, closed=why_gone(body))
    version, corrects = form.edited_version.data, form.corrects_quorum.data
    actor, now = current_actor(), request_time()
    service.edit_body(
        body, form.terms(), version=version, corrects_quorum=corrects, actor=actor, now=now
    )
    flash(_("Saved."), "good")
    return redirect(url_for(".body", slug=body.slug))


@bp.post("/boards/<slug>/dissolve")
@allows(policy.manages_body, on=queries.body)
def dissolve_body(body: Body) -> ResponseReturnValue:
    """End a board or a group, and all seats in it."""
    service.dissolve_body(body, actor=current_actor(), now=request_time())
    flash(_("Dissolved. What it did stays to be read."))
    return redirect(url_for(".bodies"))


@bp.route("/boards/<slug>/write", methods=["GET", "POST"])
@allows(policy.writes_to_body, on=queries.body, form=LetterForm)
def write_to_body(body: Body, form: LetterForm) -> ResponseReturnValue:
    """Write to everybody in a body."""
    if not form.accepted:
        anybody, closed = has_people(body, now=request_time()), why_gone(body)
        return form.page("governance/bodies/write.html", body=body, anybody=anybody, closed=closed)
    words = (form.subject.data or "", form.text.data or "")
    number = letters.write_to_all(body, *words, actor=current_actor(), now=request_time())
    flash(ngettext("Sent to %(num)s person.", "Sent to %(num)s people.", number), "good")
    warn_of_unreached_readers(body)
    return redirect(url_for(".body", slug=body.slug))


def warn_of_unreached_readers(body: Body) -> None:
    """Name whom a letter misses. The members' people may hide their names, so they are counted."""
    if body.kind is not BodyKind.ASSEMBLY:
        people = people_to_write_to(body, now=request_time())
        warn_of_unreached(names_not_reached([each.email for each in people]))
    elif number := count_unreached(body, now=request_time()):
        text = _(
            "Our letters to %(number)s of them come back. Membership staff can look up whose"
            " letters do.",
            number=number,
        )
        flash(text, "warning")
