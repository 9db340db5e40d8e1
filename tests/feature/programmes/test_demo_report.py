"""The demo's report on the fifth round of Medvind, days -405 to -232, worked out from its files."""

from sqlalchemy import select

from portal.extensions import db
from portal.models import FunderReport
from portal.platform.language import in_language
from portal.programmes.presentation.funder_copies import write_document
from portal.programmes.presentation.funder_reports import sections_of
from tests.support.demo_portal import NOW

#: Hours, money and figures are in hundredths.
NUMBERS = {
    # applications/medvind-5.toml: Skodde and Nattlys accepted, Prismehagen declined, and Havgapet
    # was turned down. The programme's other applications were sent after the period.
    "selection.sent": 4, "selection.accepted": 2, "selection.placed_otherwise": 0,
    "selection.turned_down": 1, "selection.withdrawn": 1, "selection.open": 0,
    # cohorts/medvind-5.toml: Skodde and Nattlys graduated, Glasskartet finished, Lydhaven left, and
    # Rundskue had to. Each had a milestone: two were achieved, two missed, and one was dropped.
    "companies.took_part": 5, "companies.places": 5, "companies.joined": 5, "companies.ended": 5,
    "companies.graduated": 2, "companies.finished": 1, "companies.left_early": 1,
    "companies.terminated": 1,
    "milestones.due": 5, "milestones.achieved": 2, "milestones.open": 3, "milestones.ahead": 0,
    # mentors.toml: Skodde had 90 and 120 minutes, and 45 that the mentor alone confirmed.
    "hours.confirmed": 3_50, "hours.by_one": 75,
    # aid.toml: Skodde and Nattlys.
    "aid.companies": 2, "aid.total": 21_400_00 + 19_800_00,
    # report.toml: one payment is a refund, and the interpreter was paid after the period.
    "money.budget": 180_000_00 + 240_000_00,
    "money.spent": 64_000_00 + 71_500_00 + 212_300_00 - 18_400_00,
    # figures.toml, with 21 days to answer: all five at the start, then Lydhaven (-279) and Rundskue
    # (-261) at their ends. Glasskartet did not answer the first, nor Rundskue the last.
    "answers.asked": 7, "answers.answered": 5, "answers.open": 2,
    # Skodde and Nattlys alone told figures twice. Grants count from after the start.
    "figure.employees": 7_00 + 8_00, "figure.turnover": 1_900_000_00 + 4_600_000_00,
    "figure.grants_raised": 0 + 250_000_00,
}  # fmt: skip
AT_THE_START = {"figure.employees": 4_00 + 6_00, "figure.turnover": 1_200_000_00 + 4_100_000_00}


def test_every_number_of_the_report_is_what_the_rows_of_the_demo_add_up_to(demo_app):
    report = db.session.scalars(select(FunderReport)).one()
    all_numbers = [number for section in sections_of(report) for number in section.numbers]
    assert {number.key: number.value for number in all_numbers} == NUMBERS
    assert not report.content["entered_late"]
    assert {
        each.key: each.before for each in all_numbers if each.before is not None
    } == AT_THE_START
    # Lydhaven was sold; Rundskue and Glasskartet each lack an answer.
    assert [(len(each.who), each.asked) for each in all_numbers if each.name] == [(2, 5)] * 3


def test_its_document_can_be_read_out_in_both_languages(demo_app):
    report = db.session.scalars(select(FunderReport)).one()
    for language in ("en", "nb"):
        with demo_app.test_request_context(), in_language(language):
            document = write_document(report, {}, now=NOW)
        assert b"<pdfuaid:part>1<" in document
        assert f"/Lang({language})".encode() in document
