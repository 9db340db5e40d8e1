"""Lists of several pages lose no row and repeat none, also where rows share their day."""

import pytest

from tests.factories.base import days
from tests.support.lists import check_three_pages

pytestmark = pytest.mark.both_databases


def texts(selector):
    return lambda page: [each.text for each in page.select(selector)]


def test_the_resolutions_of_one_body(office, make):
    board = make.Body()
    make.Resolution(title="Of another body")
    for number in range(60):
        make.Resolution(body=board, title=f"Budget {number}")
    first = office.get("governance.resolutions", body=board.slug)
    check_three_pages(office, first, texts("tbody th"))


def test_the_thoughts_of_a_consultation(office, make):
    asked = make.Consultation(opens_on=days(-9).date(), closes_on=days(-2).date())
    question, sent_at = make.ConsultationQuestion(consultation=asked), days(-3)
    for number in range(60):
        response = make.ConsultationResponse(consultation=asked, sent_at=sent_at)
        make.ConsultationAnswer(response=response, question=question, text=f"Thought {number}")
    first = office.get("governance.consultation_thoughts", id=asked.id)
    check_three_pages(office, first, texts("main .rows a"))


def test_the_board_can_be_chosen_behind_the_groups_of_many_years(office, make):
    for number in range(100):
        make.Resolution(body=make.Body(slug=f"group-{number}", kind="working_group"))
    make.Resolution(body=make.Body(slug="styret"))
    page = office.get("governance.resolutions", body="styret")
    assert page.select("option[value=styret][selected]")
