"""The programme manager's Monday: who is silent, a call, a milestone for all, and a session."""

from portal.models import CohortState, ParticipationState

MANAGER, FOUNDER = "ingrid@cluster.example", "liv@brisk.example"


def test_from_the_desk_to_a_session_for_the_whole_cohort(db_session, make, credentials, visitors):
    manager = make.staff("programmes", name="Ingrid Vik", email=MANAGER, **credentials)
    began = make.days(-100).date()
    cohort = make.Cohort(state=CohortState.RUNNING, manager=manager, starts_on=began, capacity=5)
    for name, email in (("Brisk", FOUNDER), ("Ravn", "ola@ravn.example")):
        firm = make.Organisation(display_name=name)
        make.colleague(firm, "administrator", name=f"Head of {name}", email=email, **credentials)
        place = {"state": ParticipationState.ACTIVE, "joined_on": began}
        make.Participation(cohort=cohort, organisation=firm, **place)
    make.ContactNote(organisation=firm)
    make.MilestoneTemplate(programme_id=cohort.programme_id, title="Ten talks", days_after=150)
    db_session.commit()

    staff = visitors()
    staff.sign_in(MANAGER)
    staff.go("/desk")
    staff.follow("Nothing is heard from %(company)s", company="Brisk")
    assert staff.page.locator("main tbody tr").count() == 1
    staff.follow_first("main tbody a[href*='/talks/new']")
    staff.fill("What was it about?", "They sell in Spain now.")
    staff.press("Save")
    staff.sees("The talk with %(company)s is noted.", company="Brisk")
    staff.follow("Show all")
    staff.sees("talk with us")

    staff.follow("Give milestones")
    staff.press("Give them")
    staff.sees("%(num)s companies have them now.", num=2)

    staff.follow("Plan a session")
    staff.fill("What is it about?", "Selling abroad")
    staff.fill("When does it begin?", make.days(9).strftime("%Y-%m-%dT%H:%M"))
    staff.fill("Where?", "Room 2")
    staff.press("Plan it and tell the companies")
    staff.sees("The session is planned, and the companies are told.")

    founder = visitors()
    founder.sign_in(FOUNDER)
    founder.go(founder.letter(FOUNDER))
    founder.sees("Selling abroad")
    founder.sees("Room 2")
