"""What the members' room keeps of an account, and of signing in with it."""

from portal.core.wording import N_
from portal.members.privacy.personal_data.account_bound import deleted_with_account
from portal.members.privacy.personal_data.reasons import ENDS, PROOF
from portal.models import (
    AddressClaim,
    AuthenticatorApp,
    ConsentEvent,
    EmailAddress,
    FactorRemoval,
    IssuerIdentity,
    LoginSession,
    OneTimeToken,
    PageRevision,
    Passkey,
    Person,
    PersonVisibility,
    RecoveryCode,
    RemovedAddress,
    SignInLink,
    Throttle,
    UnsentForm,
)
from portal.models.members.addresses import Delivery
from portal.platform.personal_data import DataCategory, Erasure, by_person, mentioned_in

ACCOUNT = (
    DataCategory(
        key="account",
        label=N_("The account: name, address, phone"),
        model=Person,
        belongs_to=lambda whose: Person.id == whose.id,
        exported=(
            Person.name, Person.email, Person.phone, Person.language, Person.zone, Person.state,
            Person.created_at, Person.invited_at, Person.verified_at, Person.last_signed_in_at,
            Person.former_addresses,
        ),
        on_erasure=Erasure.NAMELESS,
        reason=N_("Other rows hang on it. No name, address, phone or password is left."),
    ),
    DataCategory(
        key="addresses",
        label=N_("E-mail addresses"),
        model=EmailAddress,
        keys=(EmailAddress.person_id,),
        belongs_to=by_person(EmailAddress.person_id),
        exported=(
            EmailAddress.address, EmailAddress.is_primary, EmailAddress.verified_at,
            EmailAddress.delivery, EmailAddress.created_at,
        ),
        on_erasure=Erasure.NAMELESS,
        reason=N_("One stays, which leads nowhere, so that nobody can take the account over."),
        cleared={
            "refusal": "", "delivery": Delivery.FINE, "unreachable_since": None,
            "verified_at": None,
        },
    ),
    deleted_with_account(
        "address_claims", N_("Addresses that were never proven"), AddressClaim,
        AddressClaim.address, AddressClaim.created_at, AddressClaim.expires_at,
    ),
    deleted_with_account(
        "removed_addresses", N_("Addresses that they removed"), RemovedAddress,
        RemovedAddress.address, RemovedAddress.created_at,
    ),
    deleted_with_account(
        "visibility", N_("Who sees which of their details"), PersonVisibility,
        PersonVisibility.name, PersonVisibility.email, PersonVisibility.phone,
    ),
    DataCategory(
        key="consents",
        label=N_("Texts that they accepted"),
        model=ConsentEvent,
        keys=(ConsentEvent.person_id,),
        belongs_to=by_person(ConsentEvent.person_id),
        exported=(
            PageRevision.page_key.label("text"), PageRevision.number.label("text_version"),
            PageRevision.title_en.label("title"), ConsentEvent.at,
        ),
        joined=lambda rows: rows.join(
            PageRevision, PageRevision.id == ConsentEvent.revision_id
        ),
        on_erasure=Erasure.KEPT,
        reason=PROOF,
    ),
)  # fmt: skip

SIGNING_IN = (
    deleted_with_account(
        "sessions", N_("Browsers that they signed in with"), LoginSession,
        LoginSession.way, LoginSession.factor, LoginSession.authenticated_at, LoginSession.seen_at,
        LoginSession.ended_at, LoginSession.end_reason, LoginSession.browser,
        LoginSession.address_prefix,
    ),
    deleted_with_account(
        "passkeys", N_("Passkeys"), Passkey,
        Passkey.name, Passkey.created_at, Passkey.last_used_at, Passkey.synced,
    ),
    deleted_with_account(
        "authenticator_apps", N_("Authenticator apps"), AuthenticatorApp,
        AuthenticatorApp.created_at, AuthenticatorApp.confirmed_at,
    ),
    deleted_with_account(
        "recovery_codes", N_("Recovery codes"), RecoveryCode,
        RecoveryCode.created_at, RecoveryCode.active_at, RecoveryCode.used_at,
    ),
    deleted_with_account(
        "factor_removals", N_("Requests to have lost passkeys and apps taken away"), FactorRemoval,
        FactorRemoval.reason, FactorRemoval.state, FactorRemoval.created_at,
        FactorRemoval.closed_at,
    ),
    deleted_with_account(
        "sign_in_links", N_("Links that sign them in"), SignInLink,
        SignInLink.created_at, SignInLink.expires_at, SignInLink.used_at,
    ),
    deleted_with_account(
        "identities", N_("Accounts elsewhere that they sign in with"), IssuerIdentity,
        IssuerIdentity.issuer, IssuerIdentity.subject, IssuerIdentity.claimed,
        IssuerIdentity.created_at, IssuerIdentity.last_used_at,
    ),
    deleted_with_account(
        "links", N_("Links of letters that work once"), OneTimeToken,
        OneTimeToken.purpose, OneTimeToken.created_at, OneTimeToken.expires_at,
        OneTimeToken.used_at,
    ),
    deleted_with_account(
        "unsent_forms", N_("What they wrote when they were no longer signed in"), UnsentForm,
        UnsentForm.path, UnsentForm.texts, UnsentForm.created_at,
    ),
    DataCategory(
        key="throttles",
        label=N_("How often something was tried with their address"),
        model=Throttle,
        belongs_to=mentioned_in(Throttle.key),
        on_erasure=Erasure.DELETED,
        reason=ENDS,
    ),
)  # fmt: skip
