"""An applicant agrees to be asked for figures, and takes it back."""

from portal.models import ApplicationState
from tests.factories.base import days

FOUNDER = "kari@nordlys.example"


def test_figures_are_agreed_to_and_taken_back(db_session, make, credentials, visitors):
    organisation = make.Organisation(display_name="Nordlys")
    lead = make.colleague(organisation, "administrator", email=FOUNDER, **credentials)
    call = make.Call(title_en="Accelerator", title_nb="Akselerator")
    make.questions(call, "short")
    draft = make.Application(call=call, organisation=organisation, lead_id=lead.id)
    make.Answer(application_id=draft.id, key="short", value="Subtitles")
    db_session.commit()

    applicant = visitors()
    applicant.sign_in(FOUNDER)
    applicant.go(f"/programmes/applications/{draft.id}/send")
    applicant.page.locator("#confirm").check()
    applicant.press("Send application")
    applicant.press("Yes, you may ask")
    applicant.sees("Your figures later")

    db_session.rollback()
    call.opens_at, call.closes_at = days(-30), days(-1)
    draft.state = ApplicationState.UNSUCCESSFUL
    db_session.commit()
    applicant.go(f"/programmes/applications/{draft.id}")
    applicant.sees("We keep your answers until")
    applicant.press("Take it back")
    applicant.sees("We do not ask you for figures.")
    applicant.does_not_see("Your figures later")
