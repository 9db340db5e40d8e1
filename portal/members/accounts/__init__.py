"""Accounts: ways to sign in, second factors, e-mail addresses, sessions, staff roles."""

from flask import Flask

from portal.core.hooks import hook_into
from portal.core.wording import N_
from portal.members.accounts import jobs, panels
from portal.members.accounts.audit_actions import AddressAction, SecondFactorAction, SignInAction
from portal.members.accounts.forms.sign_in_links import known_issuers
from portal.members.accounts.passkey_ceremonies import passkeys_elsewhere
from portal.members.accounts.policy import administrator, membership_staff
from portal.members.accounts.rules.display import browser_name, day_before, host_of
from portal.members.accounts.service.accounts import link_to_first_password
from portal.members.accounts.service.addresses import record_refusal
from portal.members.accounts.views import (
    accounts,
    addresses,
    factor_removals,
    factors,
    fresh_proof,
    second_step,
    sign_in,
    sign_in_links,
    staff_people,
    unsent_forms,
)
from portal.platform import audit, first_links, signals
from portal.web.authentication import FreshProofRequired
from portal.web.panels import AdminEntry

__all__ = [
    "ENTRIES",
    "accounts",
    "addresses",
    "factor_removals",
    "factors",
    "init_app",
    "jobs",
    "panels",
    "second_step",
    "sign_in",
    "sign_in_links",
    "staff_people",
    "unsent_forms",
]

ENTRIES = (
    AdminEntry(
        label=N_("People"),
        about=N_("Accounts, staff roles, sessions, and who is locked out."),
        endpoint="members.staff_people",
        rank=10,
        may=membership_staff,
    ),
    AdminEntry(
        label=N_("Lost phones and keys"),
        about=N_("People who lost what they sign in with, and ask for help."),
        endpoint="members.removals",
        rank=12,
        may=administrator,
    ),
    AdminEntry(
        label=N_("Second factors"),
        about=N_("Who has to have one, and how long they have to set it up."),
        endpoint="members.demand_factors",
        rank=14,
        may=administrator,
    ),
)


def init_app(app: Flask) -> None:
    """Register audit actions, template filters and globals, and the page that asks for a proof."""
    for actions in (AddressAction, SignInAction, SecondFactorAction):
        audit.register_actions(actions)
    app.add_template_filter(browser_name, "browser")
    app.add_template_filter(host_of, "host")
    app.add_template_filter(day_before)
    app.add_template_global(known_issuers, "known_issuers")
    app.add_template_global(passkeys_elsewhere, "passkeys_elsewhere")
    app.register_error_handler(FreshProofRequired, fresh_proof.ask_for_proof)
    hook_into(signals.MAIL_REFUSED, record_refusal)
    hook_into(first_links.MAKERS, link_to_first_password)
