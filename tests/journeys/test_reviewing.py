"""A call is assessed: planned, read by people from inside and outside, and published by two."""

import pytest
from sqlalchemy import select

from portal.models import Application, ApplicationState, CallStage, Review, ReviewState

OUTSIDE = "eva@abroad.example"
LANGUAGES = {"en": "English", "nb": "Norsk"}


@pytest.fixture
def call(make, credentials):
    """A closed call with three applications that were taken into assessment."""
    contact = make.staff("programmes")
    closed_call = make.Call(closed=True, title_en="The lab", title_nb="Laben", contact=contact)
    make.Agreement(cohort_id=closed_call.cohort.id)
    form = make.questions(closed_call, "short", "long")
    sender = make.Person()
    for name in ("Alfa", "Beta", "Gamma"):
        row = make.Application(
            call=closed_call, organisation=make.Organisation(display_name=name), sent=True
        )  # fmt: skip
        make.ApplicationRevision(
            application_id=row.id, form_version_id=form.id, submitted_by_id=sender.id,
            answers={"short": f"{name} makes subtitles.", "long": "For everybody."},
        )  # fmt: skip
    return closed_call


def test_from_a_planned_stage_to_published_decisions(db_session, make, credentials, visitors, call):
    leader = make.staff("programmes", name="Ingrid", email="ingrid@cluster.example", **credentials)
    second = make.staff("programmes", name="Jon", email="jon@cluster.example", **credentials)
    inside = make.Person(name="Ann Lie", email="ann@member.example", **credentials)
    db_session.commit()
    staff = visitors()
    staff.sign_in(leader.email)
    plan_stage(staff, call)
    db_session.rollback()
    stage = db_session.scalar(select(CallStage))
    ask_to_read(staff, stage, (inside.email, ""), (OUTSIDE, "Eva Lund"))
    for application in db_session.scalars(select(Application)):
        staff.go(f"/programmes/manage/applications/{application.id}")
        staff.press("Take into assessment")

    ann, eva = visitors(), visitors()
    ann.sign_in(inside.email)
    ann.go(ann.letter(inside.email))
    promise(ann)
    eva.go(eva.letter(OUTSIDE))
    eva.fill("Your new password", "a quiet harbour at 5")
    eva.press("Set the password")
    promise(eva)

    staff.go(f"/programmes/manage/stages/{stage.id}/share")
    staff.press("Give it to them")
    db_session.rollback()
    for reader in (ann, eva):
        for _number in range(3):
            read_one(reader)
    db_session.rollback()
    assert {row.state for row in db_session.scalars(select(Review))} == {ReviewState.SUBMITTED}
    decide(staff, visitors, stage, second)
    db_session.rollback()
    states = {row.state for row in db_session.scalars(select(Application))}
    assert states == {ApplicationState.UNSUCCESSFUL}


def plan_stage(staff, call):
    staff.go(f"/programmes/manage/calls/{call.id}/stages")
    staff.fill("Name in English", "Read by two")
    staff.fill("Name in Norwegian", "Lest av to")
    staff.press("Plan the stage")
    staff.fill("What is scored, in English", "Team")
    staff.fill("What is scored, in Norwegian", "Lag")
    staff.press("Add it")


def ask_to_read(staff, stage, *people):
    staff.go(f"/programmes/manage/stages/{stage.id}/reviewers")
    staff.fill("E-mail addresses", "; ".join(f"{name} <{email}>" for email, name in people))
    staff.choose("Language, if they are new here", LANGUAGES[staff.variant.language])
    staff.press("Send the invitations")


def promise(reader):
    reader.fill("How many applications can you read?", "3")
    reader.tick("I keep what I read to myself, and delete what I saved of it.")
    reader.press("Yes, I read them")


def read_one(reader):
    """Read the first application that is not read yet."""
    reader.go("/programmes/reviews")
    unread = reader.page.locator("main .rows li", has_text=reader.t("To be read"))
    with reader.page.expect_navigation():
        unread.first.get_by_role("link").click()
    reader.tick("Nothing: I can judge it fairly")
    reader.press("Go on")
    assert not reader.is_asked_before_leaving()
    reader.tick("4")
    reader.fill("For the applicant", "Talk to ten customers.")
    assert reader.is_asked_before_leaving()
    reader.tick("My review is finished")
    reader.press("Save")


def decide(staff, visitors, stage, second):
    staff.go(f"/programmes/manage/stages/{stage.id}?places=1")
    staff.follow("Decide on several")
    for box in staff.page.locator("main input[name=applications]").all():
        box.check()
    staff.tick("Not this time")
    staff.fill("What each applicant reads", "Dear [company].\n\n[reviews]")
    staff.press("Prepare the decisions")
    other = visitors()
    other.sign_in(second.email)
    other.go(f"/programmes/manage/calls/{stage.call_id}/approve")
    for box in other.page.locator("main input[name=decisions]").all():
        box.check()
    other.press("Approve what is ticked")
    other.go(f"/programmes/manage/calls/{stage.call_id}/decisions")
    with other.page.expect_navigation():
        other.page.locator("main form button.btn-primary").last.click()
