"""The registers of the demo: they answer from a file, inside this process."""

import json
import tomllib
from collections.abc import Mapping, Sequence
from datetime import date, timedelta
from functools import cache
from io import BytesIO
from pathlib import Path
from typing import Any
from urllib.parse import parse_qs, urlsplit

from requests import PreparedRequest, Response
from requests.adapters import BaseAdapter
from urllib3 import HTTPResponse

from portal.core import clock

FIGURES = ("turnover", "operating_result", "result", "equity", "assets")


class SampleRegisters(BaseAdapter):
    """Answers as the registers do, about invented companies."""

    def send(self, request: PreparedRequest, **_kwargs: object) -> Response:  # type: ignore[override]
        """Answer a question."""
        parts = urlsplit(request.url or "")
        path, question = str(parts.path).strip("/"), parse_qs(str(parts.query))
        reply = answer(path, question)
        response = Response()
        response.status_code = 404 if reply is None else 200
        if path.removeprefix("accounts/regnskap/") in content()["banks"]:
            response.status_code = 500
        response.request, response.url = request, request.url or ""
        body = reply.encode() if isinstance(reply, str) else json.dumps(reply).encode()
        response.raw = HTTPResponse(BytesIO(body), preload_content=False)
        return response

    def close(self) -> None:
        """Hold nothing open."""


def answer(path: str, question: Mapping[str, list[str]]) -> object:
    """Return the document at a path, or None."""
    register, _slash, rest = path.partition("/")
    kind, _slash, key = rest.partition("/")
    if register == "accounts":
        return accounts(key)
    if register == "rates":
        return rates(key, since=question.get("startPeriod", [""])[0])
    if kind == "konsernstruktur":
        return group(key)
    if kind == "oppdateringer":
        return {}  # nothing ever changes
    return companies().get(key) if key else hits(question)


@cache
def content() -> dict[str, Any]:
    """Return what the registers know, as the file has it."""
    return tomllib.loads(Path(__file__).with_name("sample.toml").read_text("utf-8"))


@cache
def companies() -> dict[str, dict[str, Any]]:
    """Return the companies of the file as the register writes them, by number."""
    ended = content()["ended"]
    return {row[0]: company(row) | ended.get(row[0], {}) for row in content()["companies"]}


def hits(question: Mapping[str, list[str]]) -> object:
    """Return the companies with any of some words in their names, or with some numbers."""
    known = companies()
    if "navn" in question:
        words = question["navn"][0].upper().split()
        fitting = [row for row in known.values() if any(word in row["navn"] for word in words)]
        return {"_embedded": {"enheter": fitting}}
    wanted = question.get("organisasjonsnummer", [""])[0].split(",")
    return {"_embedded": {"enheter": [known[number] for number in wanted if number in known]}}


def company(row: Sequence[object]) -> dict[str, object]:
    """Write a company of the file as the register does."""
    number, name, form, address, postcode, town, employees, founded = row
    known = {"antallAnsatte": employees} if employees else {}
    return known | {
        "organisasjonsnummer": number,
        "navn": name,
        "organisasjonsform": {"kode": form},
        "forretningsadresse": {
            "adresse": [address],
            "postnummer": postcode,
            "poststed": town,
            "landkode": "NO",
        },
        "harRegistrertAntallAnsatte": True,
        "stiftelsesdato": founded,
        "erIKonsern": any(number in link[:2] for link in content()["groups"]),
    }


def accounts(number: str) -> object:
    """Return the last years of a company, counted from this one; None where it filed nothing."""
    last = clock.now().year - 1
    return [
        year(last - back, figures, kind=kind, currency=currency)
        for owner, kind, currency, *years in content()["accounts"]
        for back, figures in enumerate(years)
        if owner == number
    ] or None


def year(of: int, figures: Sequence[int | str], *, kind: str, currency: str) -> dict[str, object]:
    """Write the accounts of a year as the register does: what there is not is absent."""
    thousands = dict(zip(FIGURES, figures, strict=True))
    known = {name: value * 1000 for name, value in thousands.items() if isinstance(value, int)}
    income = {"sumDriftsinntekter": known["turnover"]} if "turnover" in known else {}
    return {
        "regnskapsperiode": {"fraDato": f"{of}-01-01", "tilDato": f"{of}-12-31"},
        "regnskapstype": kind,
        "valuta": currency,
        "resultatregnskapResultat": {
            "driftsresultat": {
                "driftsinntekter": income,
                "driftsresultat": known["operating_result"],
            },
            "aarsresultat": known["result"],
        },
        "egenkapitalGjeld": {"egenkapital": {"sumEgenkapital": known["equity"]}},
        "eiendeler": {"sumEiendeler": known["assets"]},
    }


def group(number: str) -> object:
    """Return the whole group of a company from its top; None where it is in none."""
    links = content()["groups"]
    top = number
    while above := next((link[0] for link in links if link[1] == top), None):
        top = above
    tree = node(top, {})
    return tree if "children" in tree else None


def node(number: str, link: dict[str, object]) -> dict[str, object]:
    """Write a company of a group, and those below it."""
    below = [
        node(
            child,
            {
                "knytningsform": {"kode": kind},
                "grunnlag": basis,
                "dato": since,
                "parentOrganisasjonsnummer": parent,
            },
        )
        for parent, child, kind, basis, since in content()["groups"]
        if parent == number
    ]
    name = {"organisasjonsnummer": number, "navn": companies()[number]["navn"]}
    return name | link | ({"children": below} if below else {})


def rates(series: str, *, since: str) -> str | None:
    """Return the last rate of a currency, and with `since` one of each week from that day on.

    The last is of today, or of Friday at the weekend.
    """
    today = clock.now().date()
    last: date = today - timedelta(days=max(today.weekday() - 4, 0))
    weeks = (last - date.fromisoformat(since)).days // 7 if since else 0
    for currency, value, power in content()["rates"]:
        if series == f"B.{currency}.NOK.SP":
            head = "FREQ;BASE_CUR;QUOTE_CUR;TIME_PERIOD;OBS_VALUE;UNIT_MULT"
            days = (last - timedelta(weeks=week) for week in range(weeks + 1))
            return "\n".join([head, *(f"B;{currency};NOK;{day};{value};{power}" for day in days)])
    return None
