"""The public list of members, and the page that each chose to show."""

from flask import render_template, request
from flask.typing import ResponseReturnValue

from portal.core.alphabet import name_key
from portal.members.accounts.views.redirects import redirect_from_former
from portal.members.blueprint import bp
from portal.members.organisations.queries import (
    directory as directory_queries,
    directory_filters,
    profile,
)
from portal.members.organisations.queries.viewers import viewer_at
from portal.models import Organisation, Service, SizeClass
from portal.platform.language import translate
from portal.web import panels
from portal.web.access import everyone, find_actor_if_known, request_time, sees


@bp.get("/members")
@everyone
def directory() -> ResponseReturnValue:
    """List the members that chose to be shown, perhaps only those that fit."""
    now, filters = request_time(), directory_filters.read_filters(request.args)
    services = {service: translate(service.label) for service in Service}
    return render_template(
        "members/directory.html",
        found=directory_filters.directory(filters, request.args.get("mark"), now=now),
        chosen=filters,
        sectors=directory_filters.sectors(),
        towns=directory_filters.towns(now=now),
        sizes=SizeClass,
        services=sorted(services.items(), key=lambda each: name_key(each[1])),
    )


@bp.get("/members/<slug>")
@sees(on=directory_queries.public_member, public=True)
def show(organisation: Organisation) -> ResponseReturnValue:
    """Show a member as it chose to be shown, with what other rooms say of it."""
    if to_itself := redirect_from_former(organisation, "members.show"):
        return to_itself
    actor, now = find_actor_if_known(), request_time()
    viewer = viewer_at(organisation.id, actor=actor, now=now)
    return render_template(
        "members/show.html",
        organisation=organisation,
        profile=profile.profile(organisation, viewer=viewer, is_public=True, now=now),
        panels=panels.of_organisation(organisation, actor=actor, now=now),
        preview=False,
    )
