"""Pages of the agenda: an item with its papers, and its place among the others."""

from flask import flash, redirect, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.governance.blueprint import bp
from portal.governance.meetings import policy
from portal.governance.meetings.forms.meetings import DropForm, EditItemForm, NewItemForm
from portal.governance.meetings.queries import meetings as queries
from portal.governance.meetings.queries.meetings import ItemPaper
from portal.governance.meetings.rules import NOT_HELD_YET
from portal.governance.meetings.service import items as service
from portal.governance.meetings.views.flashes import warn_of_unreached_about
from portal.governance.meetings.views.meetings import redirect_to_meeting
from portal.models import AgendaItem, BodyMeeting
from portal.web.access import allows, current_actor, request_time


@bp.route("/boards/meetings/<uuid:id>/items/new", methods=["GET", "POST"])
@allows(policy.prepares_business, on=queries.meeting, form=NewItemForm)
def add_item(meeting: BodyMeeting, form: NewItemForm) -> ResponseReturnValue:
    """Put an item on the agenda."""
    if not form.accepted:
        closed = service.why_closed(meeting)
        return form.page("governance/meetings/add_item.html", meeting=meeting, closed=closed)
    paper, actor = form.paper.upload, current_actor()
    item = service.add_item(
        meeting, form.words(), key=form.key.data, paper=paper, actor=actor, now=request_time()
    )
    flash(_("It is on the agenda."), "good")
    warn_of_unreached_about(item)
    return redirect_to_meeting(meeting)


@bp.route("/boards/items/<uuid:id>/edit", methods=["GET", "POST"])
@allows(policy.prepares_item, on=queries.item, form=EditItemForm)
def edit_item(item: AgendaItem, form: EditItemForm) -> ResponseReturnValue:
    """Change an item, and add papers to it."""
    if not form.accepted:
        papers = queries.papers_of([item.id]).get(item.id, ())
        can_drop = item.meeting.called_at and item.meeting.starts_at > request_time()
        page = "governance/meetings/edit_item.html"
        stays, closed = service.was_called_to(item), service.why_not_editable(item)
        return form.page(
            page, item=item, papers=papers, can_drop=can_drop, stays=stays, closed=closed
        )
    version, paper, actor = form.edited_version.data, form.paper.upload, current_actor()
    service.edit_item(
        item, form.words(), version=version, paper=paper, actor=actor, now=request_time()
    )
    flash(_("Saved."), "good")
    if warn_of_unreached_about(item) and not paper:
        return redirect_to_meeting(item.meeting)  # the warning stands at its top
    return redirect(url_for("governance.edit_item", id=item.id) if paper else to_meeting(item))


def to_meeting(item: AgendaItem) -> str:
    """Return the address of an item on the page of its meeting."""
    return url_for("governance.meeting", id=item.meeting_id, _anchor=f"item-{item.id}")


@bp.post("/boards/items/<uuid:id>/papers/<uuid:paper_id>/remove")
@allows(policy.prepares_paper, on=queries.item_paper)
def remove_paper(item_paper: ItemPaper) -> ResponseReturnValue:
    """Take a paper away."""
    service.remove_paper(
        item_paper.item, item_paper.paper, actor=current_actor(), now=request_time()
    )
    flash(_("The paper is taken away."))
    warn_of_unreached_about(item_paper.item)
    if item_paper.item.meeting.state not in NOT_HELD_YET:
        return redirect(url_for("governance.meeting", id=item_paper.item.meeting_id))
    return redirect(url_for("governance.edit_item", id=item_paper.item.id))


@bp.post("/boards/items/<uuid:id>/up")
@allows(policy.prepares_item, on=queries.item)
def move_item_up(item: AgendaItem) -> ResponseReturnValue:
    """Put an item before the one above it."""
    position = request.form.get("position", type=int)  # where the page showed it
    service.move_up(item, position=position, actor=current_actor(), now=request_time())
    return redirect(to_meeting(item))


@bp.post("/boards/items/<uuid:id>/remove")
@allows(policy.prepares_item, on=queries.item)
def remove_item(item: AgendaItem) -> ResponseReturnValue:
    """Take an item off the agenda."""
    meeting = item.meeting
    service.remove_item(item, actor=current_actor(), now=request_time())
    flash(_("It is off the agenda."))
    return redirect_to_meeting(meeting)


@bp.route("/boards/items/<uuid:id>/drop", methods=["GET", "POST"])
@allows(policy.prepares_item, on=queries.item, form=DropForm)
def drop_item(item: AgendaItem, form: DropForm) -> ResponseReturnValue:
    """Drop an item of an agenda that people have."""
    if not form.accepted:
        closed = service.why_not_droppable(item, now=request_time())
        return form.page("governance/meetings/drop_item.html", item=item, closed=closed)
    service.drop_item(item, form.reason.data or "", actor=current_actor(), now=request_time())
    flash(_("It is dropped. Everybody who was called is told."))
    if warn_of_unreached_about(item):
        return redirect_to_meeting(item.meeting)
    return redirect(to_meeting(item))
