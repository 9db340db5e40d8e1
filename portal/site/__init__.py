"""The site: home, desk, plain pages, health, set-up, administration."""

from flask import Flask

from portal.core.hooks import hook_into
from portal.core.wording import N_
from portal.platform import audit
from portal.platform.exchange_rates import write_rate
from portal.site import jobs, policy, searchable, views
from portal.site.audit_actions import SiteAction
from portal.site.panels import failures, site_lines
from portal.site.views.setup import show_empty
from portal.web import navigation, panels
from portal.web.authentication import NotSetUp
from portal.web.files import OWNERS
from portal.web.markdown import render_marked, summary
from portal.web.paragraphs import plain_text

__all__ = ["init_app", "jobs"]

ENTRIES = (
    panels.AdminEntry(
        label=N_("Pages"),
        about=N_("The home page, and the plain ones: about, contact, privacy, terms."),
        endpoint="site.pages",
        rank=60,
        may=policy.editor,
    ),
    panels.AdminEntry(
        label=N_("The cluster"),
        about=N_("Its name, logo, place, sender address, first language and time zone."),
        endpoint="site.edit_cluster",
        rank=80,
        may=policy.administrator,
    ),
    panels.AdminEntry(
        label=N_("Exchange rates"),
        about=N_("What the euro and other currencies cost today, and since when we know."),
        endpoint="site.exchange_rates",
        rank=82,
        may=policy.staff,
    ),
    panels.AdminEntry(
        label=N_("Who may do what"),
        about=N_("Every page of the portal with the people it is for."),
        endpoint="site.permissions",
        rank=85,
        may=policy.administrator,
    ),
    panels.AdminEntry(
        label=N_("Failed work"),
        about=N_("E-mail and other work that the portal gave up on, to be tried again."),
        endpoint="site.failed_jobs",
        rank=90,
        may=policy.administrator,
    ),
)


DESK = navigation.Item(
    key="desk", label=N_("Desk"), endpoint="site.desk", rank=0, may=policy.is_signed_in
)
ADMINISTRATION = navigation.Item(
    key="admin",
    label=N_("Administration"),
    endpoint="site.admin",
    rank=90,
    may=policy.colleague,
)


def init_app(app: Flask) -> None:
    """Register the pages, panels and audit actions of the site."""
    app.register_blueprint(views.bp)
    app.register_blueprint(views.health)
    app.register_error_handler(NotSetUp, show_empty)
    app.add_template_filter(render_marked, "markdown")
    app.add_template_filter(summary, "summary")
    app.add_template_filter(plain_text, "plain_text")
    app.add_template_filter(write_rate, "rate")
    app.add_template_global(panels.show, "show")
    audit.register_actions(SiteAction)
    searchable.init_app()
    OWNERS["cluster"] = lambda _id, *, actor: True
    navigation.add(DESK)
    navigation.add(ADMINISTRATION)
    hook_into(panels.DESK, failures, site_lines)
    hook_into(panels.ADMINISTRATION, *ENTRIES)
