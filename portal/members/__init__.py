"""Members: accounts, organisations, memberships, imports, merges, privacy."""

from uuid import UUID

from flask import Flask

from portal.core.hooks import hook_into
from portal.core.wording import N_
from portal.extensions import db
from portal.members import (
    accounts,
    imports,
    memberships,
    merges,
    organisations,
    panels,
    privacy,
    searchable,
)
from portal.members.audit_actions import MemberAction
from portal.members.blueprint import bp
from portal.models import Actor, Organisation
from portal.platform import audit
from portal.web import files, navigation, panels as pages
from portal.web.navigation import Item


def init_app(app: Flask) -> None:
    """Register the blueprint and all that the members package adds to the app."""
    app.register_blueprint(bp)
    audit.register_actions(MemberAction)
    accounts.init_app(app)
    organisations.init_app()
    memberships.init_app(app)
    imports.init_app()
    privacy.init_app()
    searchable.init_app()
    files.OWNERS["organisation"] = sees_organisation
    navigation.add(Item(key="members", label=N_("Members"), endpoint="members.directory", rank=30))
    navigation.add(memberships.ITEM)
    hook_into(pages.DESK, panels.task_lines, accounts.panels.task_lines)
    hook_into(pages.HOME, panels.on_home)
    hook_into(pages.SITEMAP, panels.in_sitemap)
    for subject in (accounts, organisations, memberships, imports, merges, privacy):
        hook_into(pages.ADMINISTRATION, *subject.ENTRIES)


def sees_organisation(id: UUID, *, actor: Actor | None) -> bool:
    """Tell whether a visitor may see an organisation, and so its logo."""
    visible = Organisation.visible_to(actor).where(Organisation.id == id)
    return db.session.scalar(visible.with_only_columns(Organisation.id)) is not None
