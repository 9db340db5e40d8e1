"""Accounts, groups and rates of exchange, with the traps of their registers."""

from contextlib import suppress
from datetime import date
from decimal import Decimal
from unittest.mock import patch

import pytest
from hypothesis import given, settings, strategies as st

from portal.registers import accounts, companies, groups, rates
from portal.registers.client import NotRegistered, RecordWithdrawn, Register, RegisterUnavailable


def year(to_on, **more):
    return {
        "regnskapsperiode": {"fraDato": f"{to_on[:4]}-01-01", "tilDato": to_on},
        "valuta": "NOK", "regnskapstype": "SELSKAP", "avviklingsregnskap": False,
        "resultatregnskapResultat": {
            "aarsresultat": -120.4,
            "driftsresultat": {
                "driftsresultat": 5, "driftsinntekter": {"sumDriftsinntekter": 4_500_000.0}
            },
        },
        "egenkapitalGjeld": {"egenkapital": {"sumEgenkapital": 90}},
        "eiendeler": {"sumEiendeler": 300},
    } | more  # fmt: skip


def test_accounts_come_oldest_first_with_their_currency(answers):
    answers.bodies["/regnskap/3"] = [year("2025-12-31", valuta="EUR"), year("2024-12-31")]
    first, last = accounts.latest_accounts(answers.register(), "3")
    assert (first.last_on, first.turnover, first.result) == (date(2024, 12, 31), 4_500_000, -120)
    assert (last.currency, last.equity, last.assets) == ("EUR", 90, 300)


def test_an_absent_turnover_is_not_zero():
    holding = year("2025-12-31", resultatregnskapResultat={"aarsresultat": 7})
    found = accounts.read_accounts(holding)
    assert (found.turnover, found.operating_result, found.result) == (None, None, 7)


@pytest.mark.parametrize("odd", [{"valuta": "kroner"}, {"eiendeler": {"sumEiendeler": 1e16}}])
def test_accounts_that_cannot_be_meant_are_no_answer(answers, odd):
    answers.bodies["/regnskap/3"] = [year("2025-12-31", **odd)]
    with pytest.raises(RegisterUnavailable, match="not as described"):
        accounts.latest_accounts(answers.register(), "3")


def test_who_filed_nothing_has_no_accounts(answers):
    assert accounts.latest_accounts(answers.register(), "3") == []


def test_a_company_under_two_parents_has_two_links(answers):
    part = {"organisasjonsnummer": "333", "navn": "DATTER AS", "dato": "2024-05-01"}
    answers.bodies["/konsernstruktur/333"] = {
        "organisasjonsnummer": "311", "navn": "MOR AS",
        "children": [
            part | {"knytningsform": {"kode": "KDAT"}, "grunnlag": "99,99%"},
            {
                "organisasjonsnummer": "322", "navn": "SØSTER AS", "grunnlag": "100 %",
                "knytningsform": {"kode": "KDAT"},
                "children": [part | {"knytningsform": {"kode": "KGRL"}, "grunnlag": "20 %"}],
            },
        ],
    }  # fmt: skip
    links = groups.group_links(answers.register(), "333")
    assert {(each.parent, each.child, each.share, each.controls) for each in links} == {
        ("311", "333", Decimal("99.99"), True),
        ("311", "322", Decimal(100), True),
        ("322", "333", Decimal(20), False),
    }
    assert links[0].since_on == date(2024, 5, 1)


def link_of(basis, *, kind):
    told = {"navn": "DATTER AS", "grunnlag": basis, "knytningsform": {"kode": kind}}
    return groups.read_link(told, parent="311", parent_name="Mor AS")


def test_half_of_a_company_is_no_control():
    link = link_of("50 %", kind="KDAT")
    assert not link.controls
    told = link_of("Indirekte mor", kind="KMOR")
    assert (told.share, told.controls) == (None, True)


def test_companies_abroad_have_no_number_and_are_told_apart_by_name():
    abroad = [{"navn": name, "grunnlag": "100 %"} for name in ("DELFIN GMBH", "LAKS LTD")]
    top = {"organisasjonsnummer": "311", "navn": "MOR AS", "children": abroad}
    links = list(groups.read_links(top))
    assert [(each.parent_name, each.child) for each in links] == [
        ("Mor AS", "Delfin GMBH"), ("Mor AS", "Laks LTD"),
    ]  # fmt: skip


@pytest.mark.parametrize("ask", [accounts.latest_accounts, groups.group_links])
def test_what_was_withdrawn_is_another_thing_than_nothing(answers, ask):
    answers.status = 410
    with pytest.raises(RecordWithdrawn):
        ask(answers.register(), "333")


NUMBERS = st.none() | st.booleans() | st.integers() | st.floats() | st.text(max_size=4)
NAMES = st.sampled_from([
    "children", "navn", "valuta", "regnskapsperiode", "fraDato", "tilDato", "eiendeler",
    "sumEiendeler", "_embedded", "enheter", "antallAnsatte", "stiftelsesdato", "knytningsform",
])  # fmt: skip
DOCUMENTS = st.recursive(
    NUMBERS,
    lambda inner: st.lists(inner, max_size=3) | st.dictionaries(NAMES, inner, max_size=5),
    max_leaves=12,
)


@given(DOCUMENTS)
@settings(derandomize=True, max_examples=60)
def test_whatever_a_register_answers_is_read_or_is_no_answer(found):
    register = Answered(found)
    for ask in (
        accounts.latest_accounts, groups.group_links, companies.find_company,
        companies.search_companies,
    ):  # fmt: skip
        with suppress(NotRegistered, RegisterUnavailable):
            ask(register, "314852532")


class Answered(Register):
    """A register that always gives one answer."""

    def __init__(self, found):
        super().__init__(address="", seconds=0)
        object.__setattr__(self, "found", found)

    def json(self, path, question=None):
        return self.found


@given(st.text(max_size=60) | st.sampled_from(["NaN", "-1", "1e400", "0", "11,6480"]))
@settings(derandomize=True, max_examples=60)
def test_a_rate_is_a_price_or_no_answer(told):
    body = f"BASE_CUR;TIME_PERIOD;OBS_VALUE;UNIT_MULT\nEUR;2026-12-18;{told};0\n".encode()
    with patch.object(Register, "ask", return_value=body), suppress(RegisterUnavailable):
        found = rates.latest_rate(Register(address="", seconds=0), "EUR")
        assert 0 < found.rate < 1000


def test_who_is_in_no_group_has_no_links(answers):
    assert groups.group_links(answers.register(), "333") == []


@pytest.mark.parametrize(
    ("currency", "told", "power", "rate"),
    [("EUR", "11.6480", "0", "11.6480"), ("DKK", "156.05", "2", "1.5605")],
)
def test_a_rate_is_for_one_unit_with_its_day(answers, currency, told, power, rate):
    answers.bodies[f"/EXR/B.{currency}.NOK.SP"] = (
        "FREQ;BASE_CUR;QUOTE_CUR;TIME_PERIOD;OBS_VALUE;UNIT_MULT\n"
        f"B;{currency};NOK;2026-12-18;{told};{power}\n"
    ).encode()
    found = rates.latest_rate(answers.register(), currency)
    assert (found.rate, found.on) == (Decimal(rate), date(2026, 12, 18))


def test_an_answer_without_a_rate_is_none(answers):
    answers.bodies["/EXR/B.XXX.NOK.SP"] = b"FREQ;BASE_CUR\n"
    with pytest.raises(RegisterUnavailable):
        rates.latest_rate(answers.register(), "XXX")
