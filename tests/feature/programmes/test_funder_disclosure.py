"""What funders read in their reports is stored before the shares that decide it are cleared."""

from datetime import date

from portal.models import FunderReport, ReportState
from portal.platform.database import transaction
from portal.programmes.rules.funder_reports import ReportNumber, ReportSection
from portal.programmes.service.funder_reports import freeze_disclosure
from tests.feature.programmes.report_data import at
from tests.support.statements import recorded_statements


def handed_over(programme, staff, month, companies, **content):
    number = ReportNumber(key="hours", value=1, public=False, who=dict.fromkeys(companies, 60))
    sections = [ReportSection(key="hours", numbers=[number]).as_dict()]
    return FunderReport(
        programme=programme, from_on=date(2024, 1, 1), to_on=date(2024, 12, 31),
        state=ReportState.HANDED_OVER, made_at=at(month), made_by_id=staff.id,
        handed_over_at=at(month), content={"sections": sections, **content},
    )  # fmt: skip


def test_each_report_is_read_once_and_judged_by_those_before_it(app, session, make):
    programme, staff = make.Programme(), make.staff("programmes")
    reports = [
        handed_over(programme, staff, 1, "abc"),
        handed_over(programme, staff, 2, "abcd"),
        handed_over(programme, staff, 3, "klm"),
        handed_over(programme, staff, 3, "klmn"),
        handed_over(programme, staff, 4, "xyzq", merged={"a": "x", "b": "y", "c": "z"}),
    ]
    session.add_all(reports)
    session.commit()
    with app.app_context(), recorded_statements() as statements, transaction():
        freeze_disclosure(now=at(12))
    assert sum(statement.startswith("SELECT") for statement in statements) == 1
    told = [report.content["sections"][0]["numbers"][0]["told"] for report in reports]
    assert told == [True, False, True, True, False]
