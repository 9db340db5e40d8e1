"""What the register of companies tells, with its traps."""

from datetime import date

import pytest

from portal.models import SizeClass
from portal.registers import companies
from portal.registers.client import NotRegistered, RecordWithdrawn, RegisterUnavailable

BLUE = {
    "organisasjonsnummer": "314852532",
    "navn": "BLÅFJELL LYD AS",
    "organisasjonsform": {"kode": "AS"},
    "forretningsadresse": {
        "adresse": ["c/o Nes", "Kaigata 4"], "postnummer": "5003", "poststed": "BERGEN",
        "landkode": "NO",
    },
    "hjemmeside": "www.blaafjell.example",
    "stiftelsesdato": "2021-03-04",
    "antallAnsatte": 21,
    "harRegistrertAntallAnsatte": True,
    "konkurs": False,
    "underAvvikling": False,
}  # fmt: skip


def hits(*found):
    return {"_embedded": {"enheter": list(found)}, "page": {"totalElements": len(found)}}


def test_a_company_is_read_as_people_write_it(answers):
    answers.bodies["/enheter/314852532"] = BLUE
    found = companies.find_company(answers.register(), "314852532")
    assert (found.name, found.legal_form) == ("Blåfjell Lyd AS", "AS")
    assert (found.address, found.postcode, found.place) == ("c/o Nes, Kaigata 4", "5003", "Bergen")
    assert found.website == "https://www.blaafjell.example"
    assert found.founded_on == date(2021, 3, 4)
    assert found.size is SizeClass.SMALL
    assert found.active


@pytest.mark.parametrize(
    ("told", "size"),
    [
        ({"harRegistrertAntallAnsatte": True}, SizeClass.MICRO),  # one to four are withheld
        ({"harRegistrertAntallAnsatte": False}, None),
        ({}, None),
        ({"antallAnsatte": 9}, SizeClass.MICRO),
        ({"antallAnsatte": 10}, SizeClass.SMALL),
        ({"antallAnsatte": 249}, SizeClass.MEDIUM),
        ({"antallAnsatte": 21_000}, SizeClass.LARGE),
    ],
)
def test_the_size_follows_the_employees_and_is_never_guessed(told, size):
    assert companies.read_company({"organisasjonsnummer": "3", "navn": "A"} | told).size is size


def test_the_number_of_a_branch_leads_to_its_company(answers):
    answers.bodies["/underenheter/357551315"] = {"overordnetEnhet": "314852532"}
    answers.bodies["/enheter/314852532"] = BLUE
    assert companies.find_company(answers.register(), "357551315").number == "314852532"


def test_what_was_withdrawn_is_not_looked_for_elsewhere(answers):
    answers.status = 410
    with pytest.raises(RecordWithdrawn):
        companies.find_company(answers.register(), "314852532")
    assert len(answers.requests) == 1


def test_people_are_not_looked_up(answers):
    person = BLUE | {"organisasjonsform": {"kode": "ENK"}}
    answers.bodies |= {"/enheter/314852532": person, "/enheter": hits(person, BLUE)}
    with pytest.raises(NotRegistered):
        companies.find_company(answers.register(), "314852532")
    found = companies.search_companies(answers.register(), "Blåfjell")
    assert [each.legal_form for each in found] == ["AS"]


def test_a_search_leaves_the_legal_form_out_and_puts_what_fits_first(answers):
    others = [BLUE | {"navn": name} for name in ("LYD I NORD AS", "NYE BLÅFJELL LYD AS")]
    answers.bodies["/enheter"] = hits(*others, BLUE)
    found = companies.search_companies(answers.register(), "Blåfjell Lyd AS")
    assert [each.name for each in found] == ["Blåfjell Lyd AS", "Nye Blåfjell Lyd AS"]
    assert answers.requests[0][1]["navn"] == "Blåfjell Lyd"


def test_a_dot_in_a_name_is_asked_as_it_is_written(answers):
    answers.bodies["/enheter"] = hits(BLUE | {"navn": "MEDIAKAI.NO AS"})
    [found] = companies.search_companies(answers.register(), "Mediakai.no")
    assert found.name == "Mediakai.no AS"
    assert answers.requests[0][1]["navn"] == "Mediakai.no"


def test_no_hits_are_no_fault(answers):
    answers.bodies["/enheter"] = {"page": {"totalElements": 0}}
    assert companies.search_companies(answers.register(), "Ingen") == []


def test_a_company_that_ended_says_so():
    ended = [{"konkurs": True}, {"underAvvikling": True}, {"slettedato": "2026-01-02"},
             {"underTvangsavviklingEllerTvangsopplosning": True}]  # fmt: skip
    assert not any(companies.read_company(BLUE | each).active for each in ended)


def test_changes_are_read_to_their_end(answers):
    page = {"oppdaterteEnheter": [{"organisasjonsnummer": "314852532", "oppdateringsid": 7}]}
    answers.bodies["/oppdateringer/enheter"] = {"_embedded": page}
    assert [*companies.changed_numbers(answers.register(), date(2026, 12, 1))] == ["314852532"]


def test_a_full_page_of_changes_is_followed_by_the_next(answers):
    def page(question):
        first = int(question.get("oppdateringsid", 0))
        ids = range(first, min(first + int(question["size"]), 10_002))
        changes = [{"organisasjonsnummer": str(id), "oppdateringsid": id} for id in ids]
        return {"_embedded": {"oppdaterteEnheter": changes}}

    answers.bodies["/oppdateringer/enheter"] = page
    numbers = companies.changed_numbers(answers.register(), date(2026, 12, 1))
    assert [*map(int, numbers)] == [*range(10_002)]


def test_a_register_that_asks_for_patience_is_not_blamed_on_one_company(answers):
    answers.bodies["/enheter"] = {}
    answers.statuses["/enheter/314852532"] = 429
    with pytest.raises(RegisterUnavailable, match="patience"):
        companies.known_by_number(answers.register(), ["314852532"])


@pytest.mark.parametrize(
    ("told", "written"),
    [
        ("NRK AS", "NRK AS"), ("HAV OG LAND TV AS", "Hav og Land TV AS"),
        ("NORD-SØR FILM", "Nord-Sør Film"), ("Allerede Skrevet AS", "Allerede Skrevet AS"),
        ("KI-VERKSTEDET AS", "KI-Verkstedet AS"),
    ],
)  # fmt: skip
def test_names_are_written_as_people_do(told, written):
    assert companies.readable_name(told) == written


@pytest.mark.parametrize(
    ("name", "everyday"),
    [
        ("DA Vinci Media AS", "DA Vinci Media"),
        ("AS Fjordlyd", "Fjordlyd"),
        ("SF Studios as.", "SF Studios"),
        ("AS", "AS"),
    ],
)
def test_a_name_loses_its_legal_form_and_nothing_else(name, everyday):
    assert companies.everyday_name(name) == everyday
