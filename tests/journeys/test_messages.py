"""An applicant asks, the programme team answers and keeps a note, and the applicant answers."""

from portal.models import ApplicationMessage

TEAM, FOUNDER = "ingrid@cluster.example", "kari@nordlys.example"


def test_a_question_and_its_answer(db_session, make, credentials, visitors):
    organisation = make.Organisation(display_name="Nordlys")
    lead = make.colleague(organisation, name="Kari Nes", email=FOUNDER, **credentials)
    contact = make.staff("programmes", name="Ingrid Vik", email=TEAM, **credentials)
    call = make.Call(title_en="Accelerator", title_nb="Akselerator", contact=contact)
    make.questions(call)
    draft = make.Application(call=call, organisation=organisation, lead_id=lead.id)
    db_session.commit()

    applicant, staff = visitors(), visitors()
    applicant.sign_in(FOUNDER)
    applicant.go(f"/programmes/applications/{draft.id}")
    write(applicant, "May we send a film?")
    applicant.sees("The programme team has not answered yet.")

    staff.sign_in(TEAM)
    staff.go("/desk")
    staff.follow("Answer %(applicant)s", applicant="Nordlys")
    staff.sees("May we send a film?")
    staff.page.locator("#messages summary").last.click()
    staff.fill("Note for the team", "They are good at films.")
    staff.press("Keep the note")
    staff.page.locator("[name=is_final]").uncheck()
    write(staff, "Yes. How long is it?", opened=True)

    applicant.go("/desk")
    applicant.sees("Answer the programme team")
    applicant.go(applicant.letter(FOUNDER))
    applicant.sees("This waits for your answer.")
    applicant.does_not_see("They are good at films.")
    write(applicant, "Three minutes.", opened=True)
    db_session.rollback()
    assert db_session.query(ApplicationMessage).count() == 4


def write(visitor, text, *, opened=False):
    """Write to the other side; the box is open where an answer is owed."""
    if not opened:
        visitor.page.locator("#messages summary").first.click()
    visitor.fill("Your message", text)
    visitor.press("Send the message")
    visitor.sees(text)
