"""A working group: made, led by somebody new, joined by a rival, written to, and left."""

from sqlalchemy import select

from portal.models import BodySeat
from tests.journeys.test_reviewing import LANGUAGES
from tests.journeys.visitor import PASSWORD

OUTSIDE = "ola@abroad.example"


def test_a_working_group(db_session, make, credentials, visitors):
    leader = make.staff("membership", email="turid@cluster.example", **credentials)
    firm = make.Organisation(display_name="Nordlys")
    make.MembershipPeriod(membership=make.Membership(organisation=firm))
    rival = make.colleague(
        firm, "member", name="Kari Nes", email="kari@nordlys.example", **credentials
    )
    db_session.commit()
    office, chair, member = visitors(), visitors(), visitors()
    office.sign_in(leader.email)
    make_group(office)
    appoint_chair(office)

    chair.go(chair.letter(OUTSIDE))
    chair.fill("Your new password", PASSWORD)
    chair.press("Set the password")
    chair.tick("I have read the rules on competition, and keep to them.")
    chair.press("Accept")

    member.sign_in(rival.email)
    member.go("/boards")
    member.follow("Captions")
    member.follow("Ask for a seat")
    member.fill("Why would you like a seat?", "We caption, too.")
    member.tick("I have read the rules on competition, and keep to them.")
    member.press("Ask for a seat")

    chair.go("/boards/captions")
    chair.sees("We caption, too.")
    chair.page.locator("form[action$=accept] button").click()
    chair.sees("%(name)s has a seat, and gets a letter about it.", name="Kari Nes")
    chair.follow("Write to everybody")
    chair.fill("Subject", "First meeting")
    chair.fill("Message", "On **Monday**.")
    chair.press("Send")
    chair.sees("Sent to %(num)s people.", num=2)

    member.go("/boards/captions")
    member.page.locator("form[action$=end] button").click()
    with member.page.expect_navigation():
        member.page.get_by_role("dialog").get_by_role("button", name=member.t("Leave")).click()
    member.sees("You have left. Thank you for your work.")
    db_session.rollback()
    left = db_session.scalars(select(BodySeat).where(BodySeat.person_id == rival.id)).one()
    assert left.ends_at is not None


def make_group(office):
    office.go("/boards")
    office.follow_first("main a[href$=new]")
    office.choose("Kind", office.t("Working group"))
    office.fill("Name in English", "Captions")
    office.choose("How do people get a seat?", office.t("Members may ask for a seat"))
    office.tick("Companies that compete sit here together")
    office.press("Save")


def appoint_chair(office):
    office.follow_first("main a[href$=appoint]")
    office.fill("E-mail", OUTSIDE)
    office.fill("Name, if they are new here", "Ola Berg")
    office.choose("Language, if they are new here", LANGUAGES[office.variant.language])
    office.choose("Role", office.t("Chair"))
    office.press("Give the seat")
