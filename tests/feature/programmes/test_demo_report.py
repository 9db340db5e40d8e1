"""The demo's report on the fifth round of Medvind, days -330 to -232, worked out from its files."""

from sqlalchemy import select

from portal.extensions import db
from portal.models import FunderReport
from portal.platform.language import in_language
from portal.programmes.presentation.funder_copies import write_document
from portal.programmes.presentation.funder_reports import sections_of
from tests.support.demo_portal import NOW

#: Hours, money and figures are in hundredths.
NUMBERS = {
    # calls.toml: this round had its applications by e-mail, and the next opened on day -26.
    "selection.sent": 0, "selection.accepted": 0, "selection.placed_otherwise": 0,
    "selection.turned_down": 0, "selection.withdrawn": 0, "selection.open": 0,
    # medvind-5.toml: Skodde and Nattlys graduated, Glasskartet finished, Lydhaven left, and
    # Rundskue had to. Each had a milestone: two were achieved, two missed, and one was dropped.
    "companies.took_part": 5, "companies.places": 5, "companies.joined": 5, "companies.ended": 5,
    "companies.graduated": 2, "companies.finished": 1, "companies.left_early": 1,
    "companies.terminated": 1,
    "milestones.due": 5, "milestones.achieved": 2, "milestones.open": 3, "milestones.ahead": 0,
    # mentors.toml: Skodde had 90 and 120 minutes.
    "hours.confirmed": 3_50, "hours.by_one": 0,
    # aid.toml: Skodde and Nattlys. The programme has no budget.
    "aid.companies": 2, "aid.total": 21_400_00 + 19_800_00,
    "money.budget": None, "money.spent": None,
    # figures.toml, with 21 days to answer: all five at the start, then Lydhaven (-279) and Rundskue
    # (-261) at their ends. Glasskartet did not answer the first, nor Rundskue the last.
    "answers.asked": 7, "answers.answered": 5, "answers.open": 2,
    # Skodde and Nattlys alone told figures twice. Grants count from after the start.
    "figure.employees": 7_00 + 8_00, "figure.turnover": 1_900_000_00 + 4_600_000_00,
    "figure.grants_raised": 0 + 250_000_00,
}  # fmt: skip
AT_THE_START = {"figure.employees": 4_00 + 6_00, "figure.turnover": 1_200_000_00 + 4_100_000_00}


def test_every_number_of_the_report_is_what_the_rows_of_the_demo_add_up_to(shown):
    report = db.session.scalars(select(FunderReport)).one()
    found = [number for section in sections_of(report) for number in section.numbers]
    assert {number.key: number.value for number in found} == NUMBERS
    assert {each.key: each.before for each in found if each.before is not None} == AT_THE_START
    # Lydhaven was sold and Rundskue silent; Glasskartet still had time on the last day.
    assert [(len(each.who), each.asked) for each in found if each.name] == [(2, 4)] * 3


def test_its_document_can_be_read_out_in_both_languages(shown):
    report = db.session.scalars(select(FunderReport)).one()
    for language in ("en", "nb"):
        with shown.test_request_context(), in_language(language):
            document = write_document(report, {}, now=NOW)
        assert b"<pdfuaid:part>1<" in document
        assert f"/Lang({language})".encode() in document
