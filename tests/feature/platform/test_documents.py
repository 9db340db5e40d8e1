"""Documents are tagged, and where one cannot claim PDF/UA the log says why."""

import logging

from portal.core import clock
from portal.platform.documents import write_pdf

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
