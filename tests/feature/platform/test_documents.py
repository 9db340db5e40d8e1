"""Documents are tagged, and where one cannot claim PDF/UA the log says why."""

import logging
import re
from datetime import UTC, datetime

import pytest

from portal.core import clock
from portal.platform.documents import write_pdf

NOW = datetime(2026, 5, 4, tzinfo=UTC)
EMPTY = {
    "sender": "Fjord", "period": "2025", "draft": "", "parts": [], "columns": [],
    "method": "Method", "gaps": ["None."],
}  # fmt: skip


def test_letters_that_the_type_lacks_cost_the_claim_but_not_the_tags_and_are_logged(app, caplog):
    with app.test_request_context(), caplog.at_level(logging.WARNING, "portal.documents"):
        whole, lacking = (
            write_pdf("report", "Report", EMPTY | {"comment": [words]}, at=clock.now())
            for words in ("Blåbær, Kárášjohka, Київ", "東京")
        )
    assert [b"<pdfuaid:part>1<" in each for each in (whole, lacking)] == [True, False]
    assert b"/StructTreeRoot" in lacking
    [line] = caplog.records
    assert (line.getMessage(), line.layout) == ("a document is not PDF/UA", "report")
    assert "could not be displayed" in line.why


def report(app, **content):
    with app.test_request_context():
        return write_pdf("report", "Report", EMPTY | {"comment": []} | content, at=NOW)


def pages(document):
    """Count the pages: they tell how much room a text was given."""
    return len(re.findall(rb"/Type/Page\b", document))


def test_a_tab_keeps_figures_apart(app):
    assert pages(report(app, comment=["1\t" * 2000])) == 2


def test_a_word_that_is_longer_than_its_line_is_divided(app):
    assert pages(report(app, comment=["teknologi" * 12] * 20)) == 2


@pytest.mark.parametrize("word", ["kari@firma.example;" * 8, "_" * 150, "EaB3x9Kq7Z" * 15])
def test_what_no_dictionary_divides_stays_on_the_paper(app, word):
    document = report(app, comment=[word] * 20)
    assert pages(document) == 2
    assert b"<pdfuaid:part>1<" in document


def test_a_long_name_in_a_list_stays_in_its_column(app):
    column = {"heading": "Company", "width": 1, "cells": ["Havbruksteknologiutvikling"] * 25}
    part = {"heading": "Aid", "numbers": [], "columns": [column] * 6}
    assert pages(report(app, parts=[part])) == 2


def test_a_long_value_leaves_room_for_the_names_beside_it(app):
    names = ["Anne Grethe Solbakk, Sparebanken Ytre Hardanger"] * 9
    numbers = [{"name": name, "value": "1"} for name in names]
    numbers.append({"name": "Elected", "value": "; ".join(names)})
    part = {"heading": "Result", "numbers": numbers}
    assert pages(report(app, columns=["What", "Value"], parts=[part])) == 1
