"""What somebody is told who uploads a list that cannot be read to its end."""

from io import BytesIO
from zipfile import ZipFile

import pytest

from portal.models import MemberImport
from portal.platform import spreadsheets
from tests.feature.members.import_steps import FJORD, HEADINGS, SKOG, csv, upload, xlsx
from tests.support.refusals import count, error_at


@pytest.fixture
def refusal(browser, session, make):
    browser.sign_in(make.staff("administrator"))

    def of(content):
        page = upload(browser, content, expect=422)
        assert count(session, MemberImport) == 0
        return error_at(page, "file")

    return of


def test_an_open_quotation_mark_swallows_no_rows(refusal):
    content = csv([*HEADINGS, "Notat"], [*FJORD, '"Ring dem'], SKOG)
    assert "Row 2 has a quotation mark that is never closed." in refusal(content)


@pytest.mark.parametrize("note", ['"Ring; skriv"', 'Har en 27" skjerm'])
def test_nor_does_it_up_to_the_quotation_mark_of_a_later_row(refusal, note):
    content = csv([*HEADINGS, "Notat"], [*FJORD, '"Ring dem'], [*SKOG, note])
    assert "Row 2 has a quotation mark that is never closed." in refusal(content)


@pytest.mark.parametrize("end", ["", "\r", "\r\n", " \n", "\x1a"])
def test_quotation_marks_that_swallow_nothing_are_read(end):
    text = 'Navn;Notat\n"Fjord" AS;27" skjerm\nSkog;"Ring\n""Kari"" nå"' + end
    table = spreadsheets.read_table(text.encode(), "list.csv", count_known=len)
    assert table.rows[1:] == [(2, ["Fjord AS", '27" skjerm']), (3, ["Skog", 'Ring\n"Kari" nå'])]


def test_nor_does_it_in_a_list_that_is_longer_than_any_cell(refusal):
    content = csv(HEADINGS, ['"Fjord'], *[SKOG] * 2_500)
    assert "We cannot read this file as a list." in refusal(content)


def test_utf_16_that_does_not_say_so_is_not_read_as_noise(refusal):
    content = csv(["Navn", "Sted"], ["Fjord", "Bergen"], alphabet="utf-16-le")
    assert "We cannot read this file as a list." in refusal(content)


def test_a_workbook_that_lacks_a_part_is_refused(refusal):
    content = BytesIO()
    with ZipFile(BytesIO(xlsx(HEADINGS, FJORD))) as whole, ZipFile(content, "w") as broken:
        for name in set(whole.namelist()) - {"[Content_Types].xml"}:
            broken.writestr(name, whole.read(name))
    assert "We cannot read this file as a list." in refusal(content.getvalue())


def test_rows_that_begin_with_a_space_count_as_rows(refusal, monkeypatch):
    monkeypatch.setattr(spreadsheets, "MOST_ROWS", 2)
    assert "Split it" in refusal(xlsx(["Navn"], *[[" Fjord"]] * 3))
