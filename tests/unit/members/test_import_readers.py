"""Lists as Excel writes them, read as rows of text."""

import zipfile
from datetime import date, datetime
from io import BytesIO

import pytest
from openpyxl import Workbook

from portal.core.errors import Refused
from portal.members.imports.reader.layout import read_table
from portal.platform import spreadsheets


def cells(content):
    return [list(row) for _number, row in read_table(content, "list").rows]


def workbook(*rows, **more):
    book = Workbook()
    for row in rows:
        book.active.append(row)
    for name, hidden in more.items():
        book.create_sheet(name).sheet_state = hidden
    content = BytesIO()
    book.save(content)
    return content.getvalue()


def refusal(content):
    with pytest.raises(Refused) as caught:
        read_table(content, "list")
    return caught.value.reason.text


@pytest.mark.parametrize("alphabet", ["cp1252", "utf-8", "utf-8-sig", "utf-16"])
@pytest.mark.parametrize("sign", [";", ",", "\t", "|"])
@pytest.mark.parametrize("end", ["\r\n", "\n"])
def test_csv_is_read_in_every_alphabet_and_with_every_sign_between_cells(alphabet, sign, end):
    text = f"Navn{sign}Sted{end}Blåbær{sign}Tromsø{end}Æra{sign}Ås{end}"
    assert cells(text.encode(alphabet)) == [["Navn", "Sted"], ["Blåbær", "Tromsø"], ["Æra", "Ås"]]


def test_cells_of_a_workbook_are_read_as_they_are_shown():
    book, content = Workbook(iso_dates=True), BytesIO()
    book.active.append(["Navn", "Andel", "Aktiv", "Fra", "Omsetning"])
    book.active.append(["Sval", 0.805, True, date(2026, 3, 1), 1e16])
    book.active["B2"].number_format = "0.0%"
    book.save(content)
    assert cells(content.getvalue())[1] == ["Sval", "80.5 %", "1", "2026-03-01", str(10**16)]


def test_what_excel_saves_for_old_terminals_is_read_as_it_was_meant():
    text = "Bedrift;Sted\r\nBølgeskår Lyd;Ålesund\r\n"
    assert cells(text.encode("cp850")) == [["Bedrift", "Sted"], ["Bølgeskår Lyd", "Ålesund"]]
    assert cells("Navn;By\r\nL’Œuvre d’Or;Nice\r\n".encode("cp1252"))[1] == ["L’Œuvre d’Or", "Nice"]


def test_one_broken_letter_makes_no_other_one_of_the_rest():
    content = "Navn;By\nSmåfisk;Ålesund\n".encode() + b"Sk\xf8yte;Oslo\n"
    assert "has a letter that cannot be read" in refusal(content)


@pytest.mark.parametrize("alphabet", ["cp1251", "gbk", "cp949"])
def test_letters_that_are_not_ours_are_no_noise(alphabet):
    word = {"cp1251": "Ледута", "gbk": "虫博亢罢", "cp949": "볍좝엣"}[alphabet]
    assert "has a letter that cannot be read" in refusal(f"Navn;By\n{word};Oslo\n".encode(alphabet))


def test_letters_that_are_two_characters_are_one():
    assert cells("Navn;By\nSma\u030afisk;Oslo\n".encode())[1] == ["Småfisk", "Oslo"]


def test_the_sign_that_cuts_rows_alike_is_taken_though_others_are_more():
    content = b"Name;About\r\nA;one, two, three, four\r\nB;five, six\r\n"
    assert cells(content) == [["Name", "About"], ["A", "one, two, three, four"], ["B", "five, six"]]


@pytest.mark.parametrize("line_end", [b"\r\n", b"\n", b"\r"])
def test_excels_own_note_of_its_sign_is_minded_and_counts_as_a_row(line_end):
    table = read_table(line_end.join([b"sep=|", b"Name|Town", b"A;B|C", b""]), "list")
    assert table.rows == [(2, ["Name", "Town"]), (3, ["A;B", "C"])]


def test_quoted_cells_hold_signs_quotes_and_line_ends():
    content = b'Name;Note\r\n"Fjord; AS";"He said ""yes"".\r\nTwice."\r\n'
    assert cells(content)[1] == ["Fjord; AS", 'He said "yes".\nTwice.']


def test_rows_keep_their_numbers_when_empty_ones_are_left_out():
    content = b"List of 2026\r\n\r\nName;Town\r\n;;\r\nA;B;;;\r\n;\r\n;\r\n"
    assert read_table(content, "list").rows == [
        (1, ["List of 2026"]),
        (3, ["Name", "Town"]),
        (5, ["A", "B"]),
    ]


def test_a_workbook_gives_numbers_and_days_as_people_write_them():
    rows = cells(
        workbook(
            ["Navn", "Orgnr", "Fra", "Til", "Andel"],
            ["Ærlig Øl", 923609016.0, datetime(2026, 1, 31), date(2026, 12, 31), 0.5],  # noqa: DTZ001 - as Excel keeps them
        )
    )
    assert rows[1] == ["Ærlig Øl", "923609016", "2026-01-31", "2026-12-31", "0.5"]


def test_a_cell_that_is_merged_with_those_below_it_holds_for_each_of_their_rows():
    book = Workbook()
    for row in (
        ["Members"],
        ["Name", "E-mail"],
        ["Fjord", "a@x.no"],
        [None, "b@x.no"],
        [None, "c@x.no"],
    ):
        book.active.append(row)
    for merged in ("A1:B1", "A3:A4"):
        book.active.merge_cells(merged)
    content = BytesIO()
    book.save(content)
    assert cells(content.getvalue())[1:] == [
        ["Name", "E-mail"], ["Fjord", "a@x.no"], ["Fjord", "b@x.no"], ["", "c@x.no"],
    ]  # fmt: skip


def test_sheets_that_are_hidden_or_empty_are_passed_over():
    book = Workbook()
    book.active.title = "Empty"
    book.create_sheet("Hidden").append(["Secret"])
    book["Hidden"].sheet_state = "hidden"
    book.create_sheet("Members").append(["Name"])
    book["Members"].append(["Fjord"])
    content = BytesIO()
    book.save(content)
    assert cells(content.getvalue()) == [["Name"], ["Fjord"]]


def test_rows_that_a_filter_hides_are_not_taken_unseen():
    book = Workbook()
    for row in (["Name"], ["Fjord"], ["Left in 2020"]):
        book.active.append(row)
    for row in (3, 4):
        book.active.row_dimensions[row].hidden = True
    content = BytesIO()
    book.save(content)
    assert "Some rows of this list are hidden" in refusal(content.getvalue())


def test_the_sheet_with_the_list_is_read_and_not_the_cover_before_it():
    book = Workbook()
    book.active.append(["Medlemsliste"])
    book.active.append(["Oppdatert", "2026-12-01"])
    sheet = book.create_sheet("Medlemmer")
    for row in (["Bedrift", "Sted"], ["Lydfyr", "Bergen"], ["Remsa", "Førde"]):
        sheet.append(row)
    content = BytesIO()
    book.save(content)
    assert cells(content.getvalue())[0] == ["Bedrift", "Sted"]


def test_of_two_lists_in_a_workbook_people_read_which_one_it_is():
    book = Workbook()
    book.active.title = "Tidligere"
    for row in (["Bedrift", "Sted"], ["Lydfyr", "Bergen"]):
        book.active.append(row)
    for row in (["Bedrift", "Sted"], ["Remsa", "Førde"], ["Tind", "Voss"]):
        (book["Medlemmer"] if "Medlemmer" in book else book.create_sheet("Medlemmer")).append(row)
    content = BytesIO()
    book.save(content)
    table = read_table(content.getvalue(), "liste.xlsx")
    assert (table.name, table.other_sheets) == ("liste.xlsx, Medlemmer", ["Tidligere"])
    other = read_table(content.getvalue(), "liste.xlsx", title="tidligere ")
    assert (other.rows[1][1], other.other_sheets) == (["Lydfyr", "Bergen"], ["Medlemmer"])
    with pytest.raises(Refused, match="shows no sheet"):
        read_table(content.getvalue(), "liste.xlsx", title="Nye")


def test_a_cell_that_our_own_download_kept_from_being_a_formula_is_itself_again():
    content = b"Name;Phone\r\n'=1+1;'+47 900\r\n'tis;x\r\n"
    assert cells(content)[1:] == [["=1+1", "+47 900"], ["'tis", "x"]]


def test_what_no_person_types_is_left_out():
    assert cells("Name\r\nFjord\u202e\u0007 AS\u00a0\r\n".encode())[1] == ["Fjord AS"]


@pytest.mark.parametrize(
    ("content", "words"),
    [
        (b"", "is empty"),
        (b"\r\n;;\r\n", "is empty"),
        (b"Name;Town\r\n", "is empty"),
        (b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1" + b"\0" * 600, "with a password"),
        (b"%PDF-1.7\nA list; of members\n1; 2\n", "cannot read this file"),
        (b"\x89PNG\r\n\x1a\n" + b"\0" * 60, "cannot read this file"),
        (b"PK\x03\x04 and no more", "cannot read"),
        (b"\x89PNG\r\n\x1a\n\x00\x00\x00\rIHDR", "cannot read"),
        (b"Name\r\nA\r\n" * 10_002, "more than %(most)s rows"),
        (b";".join([b"x"] * 401) + b"\r\ny\r\n", "more than %(most)s columns"),
        (b"x" * (10 * 1024 * 1024 + 1), "too large"),
    ],
)
def test_what_is_no_list_is_refused_with_the_reason(content, words):
    assert words in refusal(content)


def zipped(**parts):
    content = BytesIO()
    with zipfile.ZipFile(content, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, text in parts.items():
            archive.writestr(name.replace("__", "/") + ".xml", text)
    return content.getvalue()


def test_a_zip_bomb_is_refused_before_it_is_unpacked(monkeypatch):
    monkeypatch.setattr(spreadsheets, "load_workbook", None, raising=False)
    bomb = zipped(xl__workbook="<x/>", xl__worksheets__sheet1=b"0" * (70 * 1024 * 1024))
    assert len(bomb) < 100_000
    assert "too large when it is opened" in refusal(bomb)
    many = zipped(**{f"xl__part{number}": "" for number in range(600)})
    assert "too large when it is opened" in refusal(many)
    comment = f"<x><!--{'x' * 2_000_000}--></x>"  # an older parser reads it again at each piece
    assert "too large when it is opened" in refusal(zipped(xl__workbook=comment))
    assert "cannot read" in refusal(zipped(word__document="<w/>"))


def test_a_sheet_that_lies_about_its_size_costs_nothing():
    content = workbook(["Name"], ["Fjord"])
    lying = BytesIO()
    with zipfile.ZipFile(BytesIO(content)) as honest, zipfile.ZipFile(lying, "w") as archive:
        for part in honest.infolist():
            text = honest.read(part)
            if part.filename.endswith("sheet1.xml"):
                text = text.replace(b'ref="A1:A2"', b'ref="A1:XFD1048576"')
                text = text.replace(b'<row r="2"', b'<row r="99999999999"', 0)
            archive.writestr(part, text)
    assert cells(lying.getvalue()) == [["Name"], ["Fjord"]]


def test_a_row_far_beyond_the_end_of_a_sheet_is_not_counted_up_to():
    content = workbook(["Name"], ["Fjord"], ["Far"])
    lying = BytesIO()
    with zipfile.ZipFile(BytesIO(content)) as honest, zipfile.ZipFile(lying, "w") as archive:
        for part in honest.infolist():
            text = honest.read(part)
            if part.filename.endswith("sheet1.xml"):
                text = text.replace(b'<row r="3"', b'<row r="99999999999"')
                text = text.replace(b'r="A3"', b'r="A99999999999"')
            archive.writestr(part, text)
    assert cells(lying.getvalue()) == [["Name"], ["Fjord"]]


@pytest.mark.parametrize("writes", [b"<v></v>", b"<v/>", b"", b"<v>0</v>"])
def test_formulas_that_were_saved_without_results_are_no_empty_cells(writes):
    rows = ["Navn", "Org.nr.", "Avgift"], ["Fjord", "=1+1", "=2+2"], ["Sum", "=COUNT(B2)", "=2+2"]
    assert "The formula in cell %(cell)s" in refusal(rewritten(workbook(*rows), b"<v></v>", writes))
    unread = ["Fjord", "923609016", "=2+2"]
    content = rewritten(workbook(rows[0], unread, rows[2]), b"<v></v>", writes)
    assert cells(content)[1][:2] == ["Fjord", "923609016"]
    content = rewritten(workbook(*rows), b"<v></v>", b"<v>923609016</v>")
    assert cells(content)[1] == ["Fjord", "923609016", "923609016"]
    empty = rewritten(workbook(*rows), b'"><f>', b'" t="str"><f>')  # what ="" gives
    assert cells(empty)[1] == ["Fjord"]


def test_a_workbook_that_says_nothing_of_calculating_is_read_and_its_noughts_are_results():
    content = workbook(["Navn", "Ansatte"], ["Fjord", "=1-1"])
    content = rewritten(content, b'<calcPr calcId="124519" fullCalcOnLoad="1"/>', b"")
    assert "The formula in cell %(cell)s" in refusal(content)
    assert cells(rewritten(content, b"<v></v>", b"<v>0</v>"))[1] == ["Fjord", "0"]


def test_a_list_of_formulas_alone_is_not_called_empty():
    assert "The formula in cell %(cell)s" in refusal(workbook(["=Data!A1"], ["=Data!A2"]))


def rewritten(content, old, new):
    """Return a workbook with something else in its parts."""
    changed = BytesIO()
    with zipfile.ZipFile(BytesIO(content)) as book, zipfile.ZipFile(changed, "w") as archive:
        for part in book.infolist():
            text = book.read(part)
            archive.writestr(part, text.replace(old, new))
    return changed.getvalue()


def test_rows_that_are_formatted_and_empty_do_not_count(monkeypatch):
    monkeypatch.setattr(spreadsheets, "MOST_ROWS", 3)
    book = Workbook()
    for row in (["Navn"], ["Fjord"], ["Skog"]):
        book.active.append(row)
    for row in range(4, 30):
        book.active.cell(row, 1).number_format = "0.00"
        book.active.cell(row, 2).value = '=""'
    book.create_sheet("Old").sheet_state = "hidden"
    for _row in range(9):
        book["Old"].append(["x"])
    content = BytesIO()
    book.save(content)
    content = rewritten(content.getvalue(), b'"><f>', b'" t="str"><f>')
    assert cells(content) == [["Navn"], ["Fjord"], ["Skog"]]


def test_a_workbook_of_too_many_rows_is_refused_before_its_cells_are_read(monkeypatch):
    monkeypatch.setattr(spreadsheets, "MOST_ROWS", 3)
    with monkeypatch.context() as reading:
        reading.setattr(spreadsheets, "sheet_rows", None)
        assert "more than %(most)s rows" in refusal(workbook(*[["x"]] * 5))
    assert "more than %(most)s rows" in refusal(workbook(*[["x"]] * 5))
    assert len(cells(workbook(*[["x"]] * 4))) == 4
