"""Issuers as their documents say, and as they are on a bad day."""

from dataclasses import replace

import pytest
from sqlalchemy import func, select

from portal.config import Issuer
from portal.members.accounts import issuer_names, issuers
from portal.models import IssuerIdentity, LoginSession
from tests.feature.members.conftest import PASSWORD
from tests.feature.members.issuer_steps import come_back, go_out

NUMBER, ANOTHER = "5f2b1c9e-0000-4000-8000-00000000000a", "5f2b1c9e-0000-4000-8000-00000000000b"
METADATA = "/.well-known/openid-configuration"


@pytest.fixture
def kari(linked_person):
    return linked_person


@pytest.fixture
def tenant(app, issuer, monkeypatch, session, kari):
    """Let the settings name a tenant, and link Kari's account of tenant NUMBER."""

    def named(name):
        setting = replace(issuer.setting, url=f"{issuer.url}/{name}/v2.0")
        monkeypatch.setitem(app.config, "ISSUERS", {"local": setting})
        at = f"{issuer.url}/{NUMBER}/v2.0"
        session.scalars(select(IssuerIdentity)).one().issuer = at
        session.commit()
        issuer.alter_claims = lambda claims: claims | {"iss": at, "tid": NUMBER}
        return at

    return named


def is_in(browser, session):
    session.rollback()
    return session.scalar(select(func.count()).select_from(LoginSession)) == 1


def test_a_tenant_by_its_domain(browser, session, issuer, tenant):
    issuer.known_as = tenant("firma.example")
    come_back(browser, go_out(browser, issuer))
    assert browser.response.location == "/desk"
    assert "Local ID" in browser.get("members.identities").main.text


@pytest.mark.parametrize("several", ["common", "organizations"])
def test_several_tenants_at_once(browser, session, issuer, tenant, several):
    tenant(several)
    issuer.known_as = f"{issuer.url}/{{tenantid}}/v2.0"
    issuer.of_key = {"issuer": issuer.known_as}
    come_back(browser, go_out(browser, issuer))
    assert browser.response.location == "/desk"


TENANT_LIES = {
    "another tenant": {"tid": ANOTHER},
    "no tenant": {"tid": None},
    "a gap": {"iss": "{tenantid}", "tid": "{tenantid}"},
    "no number": {"iss": "firma.example", "tid": "firma.example"},
}


@pytest.mark.parametrize("lie", TENANT_LIES.values(), ids=TENANT_LIES)
def test_the_tenant_of_a_token_is_its_own(browser, session, issuer, tenant, lie):
    tenant("common")
    issuer.known_as = f"{issuer.url}/{{tenantid}}/v2.0"
    at = f"{issuer.url}/{lie.get('iss', NUMBER)}/v2.0"
    issuer.alter_claims = lambda claims: claims | lie | {"iss": at}
    come_back(browser, go_out(browser, issuer), expect=409)
    assert not is_in(browser, session)


def test_a_key_signs_for_its_own_tenant_alone(browser, session, issuer, tenant):
    tenant("common")
    issuer.known_as = f"{issuer.url}/{{tenantid}}/v2.0"
    issuer.of_key = {"issuer": f"{issuer.url}/{ANOTHER}/v2.0"}
    come_back(browser, go_out(browser, issuer), expect=409)
    assert not is_in(browser, session)


ENTRA, GOOGLE = "https://login.microsoftonline.com", "https://accounts.google.com"


@pytest.mark.parametrize(
    ("configured", "name", "fits"),
    [
        (GOOGLE, GOOGLE, True),
        (GOOGLE, "accounts.google.com", False),  # in tokens alone
        ("https://id.example", "https://id.example/", True),
        ("https://id.example", "https://id.example/other", False),
        ("https://id.example", None, False),
        (f"{ENTRA}/{NUMBER}/v2.0", f"{ENTRA}/{NUMBER}/v2.0", True),
        (f"{ENTRA}/{NUMBER}/v2.0", f"{ENTRA}/{ANOTHER}/v2.0", False),
        (f"{ENTRA}/{NUMBER}/v2.0", f"{ENTRA}/{{tenantid}}/v2.0", False),
        (f"{ENTRA}/firma.example/v2.0", f"{ENTRA}/{NUMBER}/v2.0", True),
        (f"{ENTRA}/firma.example/v2.0", f"{ENTRA}/{{tenantid}}/v2.0", False),
        (f"{ENTRA}/firma.example/v2.0", f"https://evil.example/{NUMBER}/v2.0", False),
        (f"{ENTRA}/common/v2.0", f"{ENTRA}/{{tenantid}}/v2.0", True),
    ],
)
def test_an_issuer_calls_itself_as_the_settings_or_its_documents_say(configured, name, fits):
    assert issuer_names.is_name_of(configured, name) is fits


def test_the_shorter_name_that_google_documents():
    assert issuer_names.issuer_of_token(GOOGLE, {"iss": "accounts.google.com"}) == GOOGLE
    assert issuer_names.issuer_of_token(GOOGLE, {"iss": GOOGLE}) == GOOGLE
    assert issuer_names.issuer_of_token("https://id.example", {"iss": "id.example"}) is None


def test_a_header_that_we_do_not_know_counts_for_nothing(browser, session, kari, issuer):
    issuer.header = {"rh": "1.AUEA", "x5c": ["M" * 3000]}
    come_back(browser, go_out(browser, issuer))
    assert browser.response.location == "/desk"


def test_but_one_that_matters_is_not_passed_over(browser, session, kari, issuer):
    issuer.sign = lambda claims: signed_with(issuer, claims, {"crit": ["exp"], "exp": 1})
    come_back(browser, go_out(browser, issuer), expect=409)
    assert not is_in(browser, session)


def signed_with(issuer, claims, header):
    """Sign past our library, which makes no such header."""
    import json  # noqa: PLC0415

    from cryptography.hazmat.primitives import hashes  # noqa: PLC0415
    from cryptography.hazmat.primitives.asymmetric import padding  # noqa: PLC0415

    from tests.support.issuer import in_base64  # noqa: PLC0415

    head = {"alg": "RS256", "kid": "one"} | header
    signed = ".".join(in_base64(json.dumps(part).encode()) for part in (head, claims))
    made = issuer.key.private_key.sign(signed.encode(), padding.PKCS1v15(), hashes.SHA256())
    return f"{signed}.{in_base64(made)}"


def test_a_key_of_an_unknown_kind_beside_the_others(browser, session, kari, issuer):
    issuer.more_keys = [
        {"kty": "EC", "crv": "P-999", "x": "AA", "y": "AA", "kid": "two"},
        {"kty": "AKP", "alg": "ML-DSA-44", "pub": "AA", "kid": "three"},
        {"kid": "four"},
    ]
    come_back(browser, go_out(browser, issuer))
    assert browser.response.location == "/desk"


BAD_DAYS = [
    "slowly",
    "in pieces",
    "half",
    "nothing",
    "hangs up",
    "{}",
    "[]",
    "null",
    "<h1>Sorry</h1>",
]


@pytest.mark.parametrize("fault", BAD_DAYS)
@pytest.mark.parametrize("where", [METADATA, "/keys", "/token"])
def test_on_a_bad_day_the_page_says_what_to_do_and_the_password_works(
    browser, session, kari, issuer, monkeypatch, where, fault
):
    monkeypatch.setattr(issuers, "TIMEOUT", (0.3, 0.3))
    monkeypatch.setattr(issuers, "WHOLE", 1.0)
    issuer.faults = {where: fault}
    if where == METADATA:
        page = browser.get("members.with_issuer", key="local", expect=409)
    else:
        page = come_back(browser, go_out(browser, issuer), expect=409)
    assert "Local ID" in page.main.text
    assert page.select_one("main a[href^='/sign-in']")
    assert not is_in(browser, session)
    browser.fill("members.sign_in", {"email": kari.email, "password": PASSWORD})
    assert browser.response.location == "/desk"


def test_an_issuer_that_refuses_the_connection(app, browser, kari, issuer, monkeypatch):
    from tests.support.ports import free_port  # noqa: PLC0415

    away = Issuer(
        key="local", name="Local ID", url=f"http://127.0.0.1:{free_port()}", client_id="portal"
    )
    monkeypatch.setitem(app.config, "ISSUERS", {"local": away})
    page = browser.get("members.with_issuer", key="local", expect=409)
    assert "Local ID does not answer" in page.main.text
    browser.fill("members.sign_in", {"email": kari.email, "password": PASSWORD})
