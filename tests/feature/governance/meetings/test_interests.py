"""Who has an interest in an item steps out: nothing of it reaches them, and no vote counts them."""

from io import BytesIO

import pytest
from sqlalchemy import select

from portal.extensions import db
from portal.governance.meetings import documents
from portal.governance.meetings.queries.minutes import readable_minutes
from portal.models import (
    AgendaItem,
    BodyKind,
    BodyMeeting,
    GovernanceAudience,
    Person,
    Resolution,
    SeatRole,
    StoredFile,
)
from portal.platform import jobs
from portal.platform.auth.who import actor_of
from tests.factories.base import days
from tests.feature.governance.meetings.conftest import seats
from tests.support.browser import data_to_submit
from tests.support.own_data import in_copy

PDF = b"%PDF-1.7 terms of the loan"
SECRETS = ("Secret terms.", "borrows a million", "Per objected.", "terms.pdf")


@pytest.fixture
def loan(browser, session, past_meeting, kari):
    """The item about a loan, with a paper, minutes and a resolution."""
    thing = session.scalars(select(AgendaItem)).one()
    browser.sign_in(kari)
    browser.fill("governance.edit_item", {"paper": (BytesIO(PDF), "terms.pdf")}, id=thing.id)
    browser.fill("governance.write_minutes", {"minutes_text": "Per objected."}, id=thing.id)
    return thing


def resolve(browser, thing, **answers):
    given = {"outcome": "adopted", "owner_id": ""} | answers
    return browser.fill("governance.resolve", given, id=thing.id)


def test_nothing_of_it_reaches_who_stepped_out(
    browser, session, past_meeting, loan, per, kari, mails
):
    browser.sign_in(per)
    browser.fill("governance.step_out", {"reason": "My brother’s bank."}, id=loan.id)
    assert "You stepped out." in browser.get("governance.meeting", id=past_meeting.id).text
    browser.sign_in(kari)
    resolve(browser, loan)
    browser.press("governance.meeting", "Send the minutes", id=past_meeting.id)
    paper_id = session.scalars(select(StoredFile.id)).one()
    resolution = session.scalars(select(Resolution)).one()
    assert not any(secret in each.text for each in mails() for secret in SECRETS)
    browser.sign_in(per)
    for address in (
        {"endpoint": "governance.meeting", "id": past_meeting.id},
        {"endpoint": "governance.minutes", "id": past_meeting.id},
        {"endpoint": "governance.resolutions"},
        {"endpoint": "governance.export_resolutions", "kind": "csv"},
        {"endpoint": "search.results", "q": "million"},
        {"endpoint": "site.desk"},
    ):
        browser.get(**address)
        assert not any(secret in browser.response.text for secret in SECRETS), address
    assert "Stepped out: Per Dahl" in browser.get("governance.minutes", id=past_meeting.id).text
    browser.get("files.show", id=paper_id, expect=404)
    browser.get("governance.resolution", id=resolution.id, expect=404)
    for endpoint in ("edit_item", "write_minutes", "resolve", "step_out"):
        browser.get(f"governance.{endpoint}", id=loan.id, expect=404)
    browser.send("governance.let_back", id=loan.id, person_id=per.id, expect=404)


def test_why_an_item_is_dropped_is_not_for_who_stepped_out(
    browser, session, meeting, per, kari, mails
):
    [thing] = meeting.items
    browser.sign_in(per)
    browser.fill("governance.step_out", id=thing.id)
    browser.sign_in(kari)
    browser.fill("governance.drop_item", {"reason": "The bank asks for more."}, id=thing.id)
    told = {letter.recipient: letter.text for letter in mails()}
    assert "“A loan” is dropped." in told[per.email]
    reads_why = {to for to, text in told.items() if "The bank asks for more." in text}
    assert reads_why == told.keys() - {per.email}


def test_the_minutes_name_who_stepped_out_under_that_item_alone(
    app, browser, make, past_meeting, loan, per, eva, kari
):
    make.AgendaItem(meeting=past_meeting, position=2, title="Dinner", minutes_text="Fish.")
    for person in (per, eva):
        said = {"person_id": str(person.id), "reason": "A brother’s bank."}
        browser.fill("governance.step_out", said, id=loan.id)
    browser.press("governance.meeting", "Send the minutes", id=past_meeting.id)
    page = browser.get("governance.minutes", id=past_meeting.id)
    first, second = (item.text for item in page.select("main section.panel"))
    assert "Stepped out: Per Dahl, Eva Moe" in first
    assert "Stepped out" not in second
    with app.test_request_context():
        meeting = db.session.get_one(BodyMeeting, past_meeting.id)
        actor = actor_of(db.session.get_one(Person, kari.id), now=days(0))
        printed = documents.contents(meeting, readable_minutes(meeting, actor=actor))["items"]
    assert [item["stepped_out"] for item in printed] == ["Stepped out: Per Dahl, Eva Moe", ""]


def test_the_document_has_a_version_for_each_reader(browser, past_meeting, loan, per, kari):
    browser.sign_in(kari)
    browser.fill("governance.step_out", {"person_id": str(per.id)}, id=loan.id)
    browser.press("governance.meeting", "Send the minutes", id=past_meeting.id)
    sizes = []
    for person in (kari, per):
        browser.sign_in(person)
        browser.get("governance.minutes_document", id=past_meeting.id)
        assert browser.response.data.startswith(b"%PDF-")
        sizes.append(browser.response.data)
    assert sizes[0] != sizes[1]


def test_the_quorum_is_counted_without_them(browser, session, past_meeting, loan, per, eva, kari):
    browser.fill("governance.step_out", {"person_id": str(per.id)}, id=loan.id)
    page = browser.get("governance.resolve", id=loan.id)
    assert "Votes: 2 of 2 present; it takes 2 to decide." in page.text
    there = [box["value"]
             for box in browser.get("governance.meeting_attendance", id=past_meeting.id)
             .select("[name=there]")][:1]  # fmt: skip
    browser.fill("governance.meeting_attendance", {"there": there}, id=past_meeting.id)
    given = {"outcome": "adopted"}
    page = browser.fill("governance.resolve", given, id=loan.id, expect=422)
    assert "Too few are there to decide this" in page.text
    browser.fill("governance.resolve", {"outcome": "deferred"}, id=loan.id)


def test_who_stepped_out_is_let_back_by_others(browser, loan, past_meeting, per, kari):
    browser.fill("governance.step_out", {"person_id": str(per.id)}, id=loan.id)
    browser.fill("governance.step_out", {"person_id": str(per.id)}, id=loan.id)  # twice is once
    page = browser.get("governance.step_out", id=loan.id)
    assert len(page.select("main .rows li")) == 1
    browser.press("governance.step_out", "Let back in", id=loan.id)
    browser.sign_in(per)
    assert "Secret terms." in browser.get("governance.meeting", id=past_meeting.id).text


def test_a_secretary_who_stepped_out_cannot_prepare_it(browser, loan, past_meeting, kari):
    browser.fill("governance.step_out", {"person_id": str(kari.id)}, id=loan.id)
    page = browser.get("governance.meeting", id=past_meeting.id)
    assert "Secret terms." not in page.text
    browser.get("governance.edit_item", id=loan.id, expect=404)
    browser.send("governance.let_back", id=loan.id, person_id=kari.id, expect=404)


def test_staff_who_have_an_interest_do_not_see_it_either(browser, make, loan, past_meeting, elect):
    staff = make.staff("membership")
    make.BodySeat(body=past_meeting.body, person=staff)
    browser.sign_in(staff)
    assert "Secret terms." in browser.get("governance.meeting", id=past_meeting.id).text
    browser.fill("governance.step_out", {"person_id": str(staff.id)}, id=loan.id)
    assert "Secret terms." not in browser.get("governance.meeting", id=past_meeting.id).text


def test_what_everybody_reads_they_read_too(browser, session, past_meeting, loan, per, kari):
    browser.fill("governance.step_out", {"person_id": str(per.id)}, id=loan.id)
    resolve(browser, loan, audience=GovernanceAudience.EVERYBODY.value)
    resolution = session.scalars(select(Resolution)).one()
    browser.sign_in(per)
    browser.get("governance.resolution", id=resolution.id)


@pytest.mark.parametrize(
    "deed", ["drop_follow_up", "finish_follow_up", "reopen_follow_up", "entrust_resolution"]
)
def test_a_chair_who_reads_it_as_a_member_has_no_say_in_its_task(
    browser, session, make, board, loan, per, eva, deed
):
    chair = make.colleague(make.voting_member())
    make.BodySeat(body=board, person=chair, role=SeatRole.CHAIR)
    browser.fill("governance.step_out", {"person_id": str(chair.id)}, id=loan.id)
    resolve(browser, loan, audience="members", owner_id=str(per.id))
    id = session.scalars(select(Resolution.id)).one()
    if deed == "reopen_follow_up":
        browser.press("governance.resolution", "No longer needed", id=id)
    browser.sign_in(chair)
    page = browser.get("governance.resolution", id=id)
    browser.send(f"governance.{deed}", {"owner_id": str(eva.id)}, id=id, expect=403)
    assert not page.select("main form, main a[href$=owner]")
    if deed in {"finish_follow_up", "entrust_resolution"}:
        assert "You stepped out" in browser.get(f"governance.{deed}", id=id, expect=403).text


@pytest.mark.parametrize("in_writing", [False, True])
def test_nor_does_the_desk_ask_them_who_sees_to_its_task(browser, make, loan, elect, in_writing):
    chair, item = elect("Cato Lie", SeatRole.CHAIR), None if in_writing else loan
    resolution = make.Resolution(body=chair.body, item=item, audience="everybody")
    make.FollowUp(resolution=resolution)
    browser.sign_in(chair.person)
    assert "Choose who sees to" in browser.get("site.desk").text
    if in_writing:
        procedure = make.WrittenProcedure(body=chair.body, state="decided", resolution=resolution)
        make.WrittenAnswer(procedure=procedure, seat=chair, choice="stepped_out")
    else:
        make.Recusal(item=loan, person=chair.person)
    assert "Choose who sees to" not in browser.get("site.desk").text


def test_their_copy_of_their_data_says_no_more(browser, app, session, loan, per, kari):
    browser.fill("governance.step_out", {"person_id": str(per.id)}, id=loan.id)
    from portal.platform import personal_data  # noqa: PLC0415

    with app.app_context():
        while jobs.run_one():
            pass
        subject = personal_data.DataSubject(id=per.id, name=per.name, addresses=(per.email,))
        told = [
            str(row) for each in personal_data.exported_categories() for row in each.rows(subject)
        ]
    assert not any(secret in line for line in told for secret in SECRETS)


def test_nor_does_it_say_what_they_were_to_see_to(browser, app, make, loan, per, kari):
    resolve(browser, loan, title="A million from the bank", owner_id=str(per.id))
    make.Recusal(item=loan)
    make.Recusal(person=per)
    browser.session.commit()
    assert len(in_copy(app, per, "follow_ups")) == 1
    browser.fill("governance.step_out", {"person_id": str(per.id)}, id=loan.id)
    assert in_copy(app, per, "follow_ups") == []


def test_who_steps_out_of_what_they_see_to_hears_no_more_of_it_and_another_is_chosen(
    browser, session, loan, per, eva, kari, mails
):
    resolve(browser, loan, title="A million from the bank", owner_id=str(per.id))
    browser.fill("governance.step_out", {"person_id": str(per.id)}, id=loan.id)
    mails()
    browser.sign_in(per)
    assert "A million" not in browser.get("site.desk").text
    browser.sign_in(kari)
    assert "Choose who sees to “A million from the bank”" in browser.get("site.desk").text
    id = session.scalars(select(Resolution.id)).one()
    browser.fill("governance.entrust_resolution", {"owner_id": str(eva.id)}, id=id)
    assert [letter.recipient for letter in mails()] == [eva.email]


def test_a_secretary_who_stepped_out_is_not_asked_who_sees_to_it(
    browser, make, past_meeting, loan, kari
):
    resolution = make.Resolution(
        body=past_meeting.body, item=loan, title="A million", audience="body"
    )
    make.FollowUp(resolution=resolution)
    assert "Choose who sees to “A million”" in browser.get("site.desk").text
    browser.fill("governance.step_out", {"person_id": str(kari.id)}, id=loan.id)
    assert "A million" not in browser.get("site.desk").text


def test_an_item_of_sent_minutes_stays_on_the_agenda_and_closed_to_who_stepped_out(
    browser, past_meeting, loan, per
):
    past_meeting.called_at, past_meeting.called_elsewhere = None, "By phone."
    browser.fill("governance.step_out", {"person_id": str(per.id)}, id=loan.id)
    browser.press("governance.meeting", "Send the minutes", id=past_meeting.id)
    browser.press("governance.minutes", "Correct the minutes", id=past_meeting.id)
    browser.press("governance.edit_item", "Take it off the agenda", id=loan.id, expect=409)
    browser.sign_in(per)
    assert "Per objected." not in browser.get("governance.minutes", id=past_meeting.id).text


def test_who_was_called_hears_that_a_paper_is_taken_away_unless_they_stepped_out(
    browser, meeting, kari, per, eva, mails
):
    [item] = meeting.items
    browser.sign_in(kari)
    browser.fill("governance.edit_item", {"paper": (BytesIO(PDF), "terms.pdf")}, id=item.id)
    browser.fill("governance.step_out", {"person_id": str(per.id)}, id=item.id)
    mails()
    browser.press("governance.edit_item", "Take away", id=item.id)
    assert {letter.recipient for letter in mails()} == {kari.email, eva.email}


def test_a_paper_that_is_sent_twice_is_added_and_told_of_once(
    browser, session, meeting, kari, mails
):
    [item] = meeting.items
    browser.sign_in(kari)
    page = browser.get("governance.edit_item", id=item.id)
    given = data_to_submit(page.select_one("main form[enctype]"))
    for expect in (302, 422):
        mails()
        paper = {"paper": (BytesIO(PDF), "terms.pdf")}
        browser.send("governance.edit_item", given | paper, id=item.id, expect=expect)
    assert mails() == []
    assert session.scalars(select(StoredFile.name)).all() == ["terms.pdf"]


def test_their_document_is_given_nothing_of_the_item(
    browser, monkeypatch, past_meeting, loan, per, kari
):
    browser.fill("governance.step_out", {"person_id": str(per.id)}, id=loan.id)
    resolve(browser, loan)
    browser.press("governance.meeting", "Send the minutes", id=past_meeting.id)
    printed = []
    monkeypatch.setattr(documents, "write_pdf", lambda *given, at: printed.append(given[2]) or b"")
    for person in (kari, per):
        browser.sign_in(person)
        browser.get("governance.minutes_document", id=past_meeting.id)
    hers, his = ([secret for secret in SECRETS if secret in str(each)] for each in printed)
    assert ({"borrows a million", "Per objected."} <= set(hers), his) == (True, [])


def test_the_papers_of_what_was_adopted_stay(browser, session, loan):
    paper_id = session.scalars(select(StoredFile.id)).one()
    form = data_to_submit(browser.get("governance.edit_item", id=loan.id).select_one("[enctype]"))
    resolve(browser, loan)
    browser.send("governance.remove_paper", id=loan.id, paper_id=paper_id, expect=409)
    another = {"paper": (BytesIO(PDF), "other.pdf")}
    browser.send("governance.edit_item", form | another, id=loan.id, expect=409)
    assert session.scalars(select(StoredFile.id)).all() == [paper_id]


@pytest.mark.both_databases
def test_an_item_that_somebody_stepped_out_of_is_taken_off_a_plan(
    browser, session, meeting, per, kari
):
    [thing], meeting.state, meeting.called_at = meeting.items, "planned", None
    browser.sign_in(kari)
    browser.fill("governance.edit_item", {"paper": (BytesIO(PDF), "terms.pdf")}, id=thing.id)
    browser.fill("governance.step_out", {"person_id": str(per.id)}, id=thing.id)
    browser.press("governance.edit_item", "Take it off the agenda", id=thing.id)
    assert "A loan" not in browser.get("governance.meeting", id=meeting.id).text
    assert session.scalar(select(StoredFile)) is None


@pytest.fixture
def accounts(make):
    """An item of the members' assembly, which has a chair."""
    assembly = make.Body(kind=BodyKind.ASSEMBLY)
    make.BodySeat(body=assembly, role=SeatRole.CHAIR)
    meeting = make.BodyMeeting(body=assembly, starts_at=days(30))
    return make.AgendaItem(meeting=meeting, title="Accounts", text="What the auditor found.")


@pytest.mark.both_databases
def test_in_the_assembly_an_interest_is_noted_by_address(browser, make, accounts):
    rita = make.colleague(make.voting_member(), name="Rita Berg")
    browser.sign_in(rita)
    assert accounts.text in browser.get("governance.meeting", id=accounts.meeting_id).text
    assert not browser.get("governance.step_out", id=accounts.id).select("#address")
    browser.sign_in(make.staff("membership"))
    browser.fill("governance.step_out", {"address": f" {rita.email.upper()} "}, id=accounts.id)
    assert "Rita Berg" in browser.get("governance.step_out", id=accounts.id).text
    browser.sign_in(rita)
    assert accounts.text not in browser.get("governance.meeting", id=accounts.meeting_id).text


def test_in_the_assembly_one_of_its_people_has_to_be_named(browser, session, make, accounts):
    chair = seats(session, accounts.meeting)[0].person
    browser.sign_in(make.staff("membership"))
    for answers, message in (
        ({}, "Choose who steps out."),
        ({"address": make.Person().email}, "Nobody with this address acts for a member."),
        ({"address": chair.email, "person_id": str(chair.id)}, "not both"),
    ):
        page = browser.fill("governance.step_out", answers, id=accounts.id, expect=422)
        assert message in page.text
    browser.fill("governance.step_out", {"person_id": str(chair.id)}, id=accounts.id)


def test_the_next_meeting_does_not_tell_them_what_is_still_to_be_done(
    browser, make, board, meeting, per, eva
):
    earlier = make.AgendaItem(meeting__body=board, meeting__starts_at=days(-10))
    make.Recusal(item=earlier, person=per)
    resolution = make.Resolution(body=board, item=earlier, title="A million", audience="body")
    make.FollowUp(resolution=resolution)
    for person, reads in ((eva, True), (per, False)):
        browser.sign_in(person)
        assert ("A million" in browser.get("governance.meeting", id=meeting.id).text) is reads


def test_a_chair_who_stepped_out_reads_no_request_while_the_minutes_are_corrected(
    browser, make, past_meeting, loan, kari, per, elect
):
    chair = elect("Cato Lie", SeatRole.CHAIR).person
    make.Recusal(item=loan, person=chair)
    browser.press("governance.meeting", "Send the minutes", id=past_meeting.id)
    browser.sign_in(per)
    browser.fill(
        "governance.ask_correction", {"correction": "It is 2 million."}, id=past_meeting.id
    )
    browser.sign_in(kari)
    browser.press("governance.minutes", "Correct the minutes", id=past_meeting.id)
    for person, reads in ((kari, True), (chair, False)):
        browser.sign_in(person)
        assert ("2 million" in browser.get("governance.meeting", id=past_meeting.id).text) is reads


@pytest.mark.parametrize(("came", "secret"), [(1, "A million"), (2, "how Per Dahl voted")])
def test_minutes_that_cannot_be_sent_tell_nothing_to_a_chair_who_stepped_out(
    browser, session, loan, kari, eva, per, elect, came, secret
):
    chair = elect("Cato Lie", SeatRole.CHAIR).person
    seat_of = {seat.person: seat.id for seat in seats(session, loan.meeting)}
    browser.fill("governance.step_out", {"person_id": str(chair.id)}, id=loan.id)
    resolve(browser, loan, title="A million", **{f"vote_{seat_of[per].hex}": "no"})
    there = [str(seat_of[person]) for person in (kari, eva)[:came]]
    browser.fill("governance.meeting_attendance", {"there": there}, id=loan.meeting_id)
    for person, reads in ((kari, True), (chair, False)):
        browser.sign_in(person)
        page = browser.press(
            "governance.meeting", "Send the minutes", id=loan.meeting_id, expect=409
        )
        assert (secret in page.text) is reads


def test_why_a_proposal_is_taken_back_is_not_for_who_stepped_out(
    browser, make, board, elect, kari, eva, mails
):
    out, procedure = elect("Per Dahl"), make.WrittenProcedure(body=board)
    make.WrittenAnswer(procedure=procedure, seat=out, choice="stepped_out")
    browser.sign_in(kari)
    browser.fill("governance.cancel_procedure", {"reason": "The rent went up."}, id=procedure.id)
    told = {letter.recipient for letter in mails() if "The rent went up." in letter.text}
    assert told == {kari.email, eva.email}


def test_minutes_do_not_name_an_incoming_member_as_stepped_out(browser, loan, per, elect):
    liv = elect("Liv Moe", starts_at=days(0)).person
    for person in (per, liv):
        browser.fill("governance.step_out", {"person_id": str(person.id)}, id=loan.id)
    browser.press("governance.meeting", "Send the minutes", id=loan.meeting_id)
    page = browser.get("governance.minutes", id=loan.meeting_id).main
    assert "Stepped out: Per Dahl" in page.text
    assert "Liv Moe" not in page.text
    browser.sign_in(liv)
    page = browser.get("governance.minutes", id=loan.meeting_id).main
    assert not any(words in page.text for words in ("Liv Moe", *SECRETS))


def test_who_stepped_out_is_named_though_the_seat_was_handed_on_from_that_day(
    browser, session, make, loan, per
):
    browser.fill("governance.step_out", {"person_id": str(per.id)}, id=loan.id)
    [seat] = (each for each in seats(session, loan.meeting) if each.person is per)
    browser.sign_in(make.staff("membership"))
    successor = {"email": make.Person().email, "starts_on": str(days(-1).date())}
    browser.fill("governance.hand_on_seat", successor, id=seat.id)
    browser.press("governance.meeting", "Send the minutes", id=loan.meeting_id)
    page = browser.get("governance.minutes", id=loan.meeting_id).main
    assert "Per Dahl" in page.text
    assert "Stepped out: Per Dahl" in page.text


def test_a_second_interest_is_written_below_the_first(browser, loan, per):
    for reason in ("", "Owns shares.", "A brother’s bank.", "A brother’s bank.", ""):
        said = {"person_id": str(per.id), "reason": reason}
        browser.fill("governance.step_out", said, id=loan.id)
    [noted] = browser.get("governance.step_out", id=loan.id).select("main .rows .said")
    assert noted.text == "Owns shares.\nA brother’s bank."


def test_a_second_interest_is_kept_though_its_words_stand_in_the_first(browser, loan, per):
    for reason in ("Nordlys Holding", "Nordlys"):
        said = {"person_id": str(per.id), "reason": reason}
        browser.fill("governance.step_out", said, id=loan.id)
    [noted] = browser.get("governance.step_out", id=loan.id).select("main .rows .said")
    assert noted.text == "Nordlys Holding\nNordlys"


def test_unsent_minutes_and_the_interests_of_others_are_for_those_who_lead(
    browser, loan, per, eva, kari
):
    interest = {"person_id": str(per.id), "reason": "His brother’s bank."}
    browser.fill("governance.step_out", interest, id=loan.id)
    for reader, reads in ((kari, True), (eva, False)):
        browser.sign_in(reader)
        meeting = browser.get("governance.meeting", id=loan.meeting_id)
        assert ("Per objected." in meeting.text) is reads
        assert (interest["reason"] in browser.get("governance.step_out", id=loan.id).text) is reads
