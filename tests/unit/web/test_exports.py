"""A workbook can be read as it opens."""

from io import BytesIO

from openpyxl import load_workbook

from portal.web.exports import as_xlsx


def test_sentences_are_wrapped_and_stay_text_but_essays_leave_their_row_low():
    texts = ["Fjord AS", "=Hours that both sides confirmed. " * 3, "An answer. " * 100]
    sheet = load_workbook(BytesIO(as_xlsx([["Name", "Method", "Answer"], texts]))).active
    assert [cell.value for cell in sheet[2]] == texts
    assert [bool(cell.alignment.wrap_text) for cell in sheet[2]] == [False, True, False]
    assert sheet.row_dimensions[2].height == 30
    assert all(cell.quotePrefix and cell.alignment.vertical == "top" for cell in sheet[2])
