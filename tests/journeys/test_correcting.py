"""After the deadline: staff begin for who has more time, and an applicant corrects one page."""

from datetime import timedelta

import pytest

from portal.core import clock
from portal.models import ApplicationRevision, DeadlineExtension, Reopening

TEAM, FOUNDER = "ingrid@cluster.example", "kari@nordlys.example"


@pytest.fixture
def call(make, credentials):
    contact = make.staff("programmes", name="Ingrid Vik", email=TEAM, **credentials)
    return make.Call(title_en="Accelerator", title_nb="Akselerator", closed=True, contact=contact)


@pytest.fixture
def company(make, credentials):
    company = make.Organisation(display_name="Nordlys")
    make.colleague(company, "administrator", name="Kari Nes", email=FOUNDER, **credentials)
    return company


def test_staff_begin_for_who_has_more_time(db_session, make, call, company, visitor):
    make.questions(call)
    make.Organisation(display_name="Fjordlys")
    db_session.commit()
    visitor.sign_in(TEAM)
    begin = f"/programmes/manage/calls/{call.id}/begin"
    visitor.go(begin)
    visitor.sees("Give more time")
    db_session.add(
        DeadlineExtension(
            call_id=call.id, organisation_id=company.id, until=clock.now() + timedelta(days=3),
            reason="They were ill.", granted_by_id=call.contact_id,
        )
    )  # fmt: skip
    db_session.commit()
    visitor.go(f"/programmes/manage/calls/{call.id}")
    visitor.follow("Begin for somebody")
    visitor.sees("See who has more time")
    visitor.fill("Organisation", "Fjordlys")
    visitor.press("Begin the application")
    visitor.sees("Something needs another look")
    visitor.fill("Organisation", "Nordlys")
    visitor.press("Begin the application")
    visitor.sees("What we ask")


def test_a_corrected_answer_asks_for_another_on_a_closed_page(
    db_session, make, call, company, visitor
):
    version = make.questions(call, "yesno")
    numbers = make.Section(form_version_id=version.id, title_en="Numbers", title_nb="Tall")
    for position, (key, source) in enumerate({"town": "", "sold": "yesno"}.items()):
        make.Question(
            form_version_id=version.id, section_id=numbers.id, key=key, position=position,
            condition_key=source, condition_code="yes" if source else "",
        )  # fmt: skip
    application = make.Application(call=call, organisation=company, reviewed=True)
    answers = {"yesno": "no", "town": "Bergen"}
    make.ApplicationRevision(
        application_id=application.id, form_version_id=version.id, answers=answers,
        submitted_by_id=call.contact_id,
    )  # fmt: skip
    for key, value in answers.items():
        make.Answer(application_id=application.id, key=key, value=value)
    db_session.add(
        Reopening(
            application_id=application.id, sections=[str(version.sections[0].id)],
            request="Have you customers by now?", until=clock.now() + timedelta(days=3),
            opened_by_id=call.contact_id,
        )
    )  # fmt: skip
    db_session.commit()
    visitor.sign_in(FOUNDER)
    visitor.go(f"/programmes/applications/{application.id}")
    visitor.sees("Have you customers by now?")
    visitor.follow_first("main a[href$='/sections/1']")
    visitor.page.locator("[name=answer_yesno][value=yes]").check()
    visitor.press("Save and check")
    visitor.follow_first("main a[href*='/sections/2']")
    assert visitor.page.locator("[name=answer_town]").count() == 0
    visitor.page.locator("[name=answer_sold]").fill("Twelve")
    visitor.press("Save and check")
    visitor.go(f"/programmes/applications/{application.id}")
    visitor.follow("Check and send")
    visitor.tick("What we wrote is true, and I may send it for the organisation")
    visitor.press("Send the correction")
    db_session.rollback()
    sent = db_session.query(ApplicationRevision).order_by(ApplicationRevision.number.desc()).first()
    assert sent.answers == {"yesno": "yes", "town": "Bergen", "sold": "Twelve"}
