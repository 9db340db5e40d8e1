"""A question that an answer asks for comes and goes while somebody fills in an application."""

import pytest

from portal.models import Section

EMAIL = "aud@fjordlys.example"


@pytest.fixture
def draft(db_session, make, credentials):
    """Whether there are customers; if so how many, and if they are abroad, where."""
    organisation = make.Organisation(display_name="Fjordlys")
    person = make.colleague(organisation, name="Aud Lie", email=EMAIL, **credentials)
    call = make.Call()
    version = make.questions(call, "yesno", "multiple", "short")
    [section] = db_session.query(Section).filter_by(form_version_id=version.id)
    for question, answer in zip(section.questions[1:], ("yesno:yes", "multiple:eu"), strict=True):
        question.condition_key, question.condition_code = answer.split(":")
    draft = make.Application(call=call, organisation=organisation, lead_id=person.id)
    db_session.commit()
    return f"/programmes/applications/{draft.id}/sections/1"


def test_what_an_answer_asks_for_comes_and_goes(draft, visitor):
    visitor.sign_in(EMAIL)
    visitor.go(draft)
    where, town = (
        visitor.page.locator(f"[name=answer_{key}]").first for key in ("multiple", "short")
    )
    assert not where.is_visible()
    assert not town.is_visible()
    visitor.page.locator("[name=answer_yesno][value=yes]").check()
    assert where.is_visible()
    assert not town.is_visible()
    visitor.page.locator("[name=answer_multiple][value=eu]").check()
    town.fill("Kiel")
    visitor.check_page()
    visitor.page.locator("[name=answer_yesno][value=no]").check()
    assert not town.is_visible()
    visitor.page.locator("[name=answer_yesno][value=yes]").check()
    assert town.input_value() == "Kiel"
    visitor.press("Save and go on")
    visitor.sees("Kiel")


KINDS = ("email", "phone", "amount", "rows")
SENT = {
    "email": "aud@fjordlys.example", "phone": "+47 22 33 44 55", "amount": "1250000",
    "rows": [{"no": "Aud Lie", "eu": "60 %"}, {"no": "Even Moe", "eu": "40 %"}],
}  # fmt: skip


def test_addresses_amounts_and_tables_are_fit_for_all(db_session, make, credentials, visitor):
    organisation = make.Organisation(display_name="Fjordlys")
    person = make.colleague(organisation, name="Aud Lie", email=EMAIL, **credentials)
    staff = make.staff(
        "programmes", name="Petra Holm", email="petra@cluster.example", **credentials
    )
    call = make.Call(contact=staff)
    version = make.questions(call, *KINDS)
    draft = make.Application(call=call, organisation=organisation, lead_id=person.id)
    for key, value in SENT.items():
        make.Answer(application_id=draft.id, key=key, value=value)
    db_session.commit()
    visitor.sign_in(EMAIL)
    visitor.go(f"/programmes/applications/{draft.id}/sections/1")
    boxes = visitor.page.locator("[name=answer_rows]")
    assert boxes.count() == 10
    boxes.nth(4).fill("Siv Dahl")
    visitor.press("Save and go on")
    visitor.sees("Siv Dahl")
    visitor.sign_in(staff.email)
    visitor.go(f"/programmes/manage/calls/{call.id}/preview")
    visitor.press("Check the answers")
    visitor.sees("Something needs another look")
    visitor.go(f"/programmes/manage/sections/{version.sections[0].id}/questions/rows")
