"""An applicant corrects what was sent, is asked something, and reads a no that helps."""

from datetime import timedelta

from tests.journeys.team import approve, prepare

FOUNDER, LEADER, SECOND = "liv@brisk.example", "ingrid@cluster.example", "jon@cluster.example"


def test_a_correction_a_question_and_a_useful_no(
    db_session, make, credentials, visitors, pass_time, variant
):
    firm = make.Organisation(display_name="Brisk")
    make.colleague(firm, "administrator", name="Liv Dahl", email=FOUNDER, **credentials)
    for name, email in (("Ingrid", LEADER), ("Jon", SECOND)):
        make.staff("programmes", name=name, email=email, **credentials)
    call, later = make.Call(), make.Call(title_en="Next year", title_nb="Neste år")
    later.closes_at = make.days(300)
    make.questions(call, "short")
    make.Criterion(call_id=call.id)
    make.Agreement(cohort_id=call.cohort.id)
    db_session.commit()

    founder = visitors()
    founder.sign_in(FOUNDER)
    founder.go(f"/programmes/calls/{call.slug}")
    founder.press("Begin your application")
    page = founder.page.url.removeprefix(founder.address).partition("/sections")[0]
    write(founder, page, "Wind data for harbours.", "Save and go on")
    write(founder, page, "Wind data for harbours and ferries.", "Save and check")
    founder.sees("Wind data for harbours and ferries.")

    pass_time(timedelta(days=8))
    staff = visitors()
    staff.sign_in(LEADER)
    staff.go(page.replace("/programmes/", "/programmes/manage/"))
    staff.sees("Wind data for harbours and ferries.")
    say(staff, "Who pays for it?")
    founder.sign_in(FOUNDER)
    founder.go(founder.letter(FOUNDER))
    founder.sees("Who pays for it?")
    say(founder, "Ports, each month.")

    staff.go(f"/programmes/manage/calls/{call.id}/applications")
    prepare(staff, "Brisk", "Not this time")
    staff.sign_out()
    staff.sign_in(SECOND)
    staff.go(f"/programmes/manage/calls/{call.id}/approve")
    approve(staff, "Brisk")
    staff.follow_first("main .buttons a.btn-primary")
    with staff.page.expect_navigation():
        staff.page.locator("main form button.btn-primary").last.click()

    founder.go(page)
    founder.sees("We liked what Brisk showed us.")
    kept = {
        "en": "Your answers come along when you apply again",
        "nb": "Svarene følger med når dere søker igjen",
    }
    founder.sees(kept[variant.language])
    founder.sees({"en": "Next year", "nb": "Neste år"}[variant.language])


def write(founder, page, text, button):
    """Answer the one question, and send."""
    founder.go(f"{page}/sections/1")
    founder.page.locator("main input[type=text]").first.fill(text)
    founder.press(button)
    founder.tick("What we wrote is true, and I may send it for the organisation")
    with founder.page.expect_navigation():
        founder.page.locator("main form button.btn-primary").last.click()


def say(somebody, text):
    """Write to the other side, beneath what was written."""
    box = somebody.page.locator("#messages textarea").first
    if not box.is_visible():
        somebody.page.locator("#messages summary").first.click()
    box.fill(text)
    somebody.press("Send the message")
