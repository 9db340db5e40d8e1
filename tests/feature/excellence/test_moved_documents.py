"""A document is moved to another indicator, as when a new sheet has other numbers."""

import pytest

from portal.models import EvidenceDocument
from tests.factories import days


@pytest.fixture
def indicator(make):
    return make.Indicator(code="1.1")


@pytest.fixture
def document(session, make, indicator):
    owner = make.staff("events")
    document = EvidenceDocument(owner=owner, code="9.9", title="Statutes", due_on=days(90).date())
    session.add(document)
    return document


def test_a_document_whose_number_is_gone_is_listed_until_it_is_moved(
    browser, make, document, indicator
):
    browser.sign_in(make.staff("membership"))
    browser.fill("label.document", {"title": "Our statutes"}, id=document.id)
    assert "Our statutes" in browser.get("label.index").text
    browser.fill("label.document", {"code": "1.1"}, id=document.id)
    assert "Our statutes" not in browser.get("label.index").text
    assert "Our statutes" in browser.get("label.indicator", id=indicator.id).text


def test_the_office_alone_moves_it_and_only_to_an_indicator(browser, make, document):
    browser.sign_in(make.staff("membership"))
    typed = {"title": "Ours", "owner_id": document.owner_id, "due_on": str(document.due_on)}
    typed["edited_version"] = document.version
    browser.send("label.document", typed | {"code": "7.7"}, id=document.id, expect=422)
    browser.sign_in(document.owner)
    assert not browser.get("label.document", id=document.id).select("#code")
    browser.send("label.document", typed | {"code": "1.1"}, id=document.id)
    assert (document.title, document.code) == ("Ours", "9.9")
