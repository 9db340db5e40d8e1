"""Page one of the frozen evidence: the results by year."""

import pytest

from portal.excellence.assessments.queries.results import RESULTS
from tests.journeys.visitor import PHONE


@pytest.mark.parametrize("variant", [PHONE], ids=str)
def test_all_five_years_are_in_sight_on_a_phone(db_session, make, credentials, visitor):
    years, numbers = [2022, 2023, 2024, 2025, 2026], [0, 98, 240, 1_150, 1_204]
    results = {"years": years, "rows": [[key, numbers] for key in RESULTS]}
    pack = make.AssessmentPack(content={"results": results, "questions": []})
    leader = make.staff("membership", **credentials)
    db_session.commit()
    visitor.sign_in(leader.email)
    visitor.go(f"/label/assessments/{pack.assessment_id}/evidence")
    table = visitor.page.locator("main .scroll")
    assert table.locator("td").count() == len(years) * len(RESULTS)
    assert table.evaluate("table => table.scrollWidth - table.clientWidth") == 0
    visitor.check_page()
