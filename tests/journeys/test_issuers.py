"""On to another issuer in a real browser, which lets no form lead away from the portal."""

from datetime import timedelta

import pytest

from portal.members.accounts import issuers
from tests.journeys.visitor import PASSWORD
from tests.support.issuer import run_issuer


@pytest.fixture
def issuer(app, monkeypatch):
    with run_issuer() as issuer:
        monkeypatch.setattr(issuers, "REMEMBERED", issuers.CachedMetadata())
        monkeypatch.setitem(app.config, "ISSUERS", {"local": issuer.setting})
        yield issuer


@pytest.mark.parametrize("script", [True, False])
def test_whoever_confirms_on_the_way_arrives(
    session, make, credentials, visitors, issuer, pass_time, script
):
    person = make.Person(email="kari@example.org", **credentials)
    session.commit()
    kari = visitors(script=script)
    kari.go("/sign-in")
    kari.fill("E-mail address", person.email)
    kari.fill("Password", PASSWORD)
    kari.press("Sign in")
    pass_time(timedelta(minutes=16))
    kari.go("/account/identities/local/link")
    kari.fill("Your password", PASSWORD)
    kari.button("Confirm").click()
    kari.page.wait_for_url(f"{issuer.url}/authorize?**")
    assert "/authorize" in issuer.requests
