"""A company asks for help: answered, delivered, rated; its aid and its benefit are counted."""

from datetime import date, timedelta
from urllib.parse import unquote

import pytest
from sqlalchemy import func, select

from portal.models import (
    Affiliation,
    AidEntry,
    AidHold,
    BenefitUse,
    HelpRequest,
    HelpState,
    MembershipPeriod,
    OutgoingMail,
    PersonState,
)
from tests.feature.initiatives.request_steps import NOW, WISH, answer, ask, only
from tests.support.browser import data_to_submit

pytestmark = pytest.mark.usefixtures("that_day")


def test_a_request_is_answered_by_its_day_delivered_and_rated(browser, make, session, member, item,
                                                              expert):  # fmt: skip
    ask(browser, make, member, item)
    asked = only(session)
    assert asked.due_on == date(2026, 5, 8)  # five working days; 1 May is a holiday
    founder = asked.asked_by
    answer(browser, asked, expert.person, answer="question", text="How many are there?")
    browser.sign_in(founder, now=NOW)
    assert "How many are there?" in browser.get("initiatives.help_request", id=asked.id).text
    browser.fill("initiatives.help_request", {"text": "Ten thousand."}, id=asked.id,
                 form="form[action$=reply]")  # fmt: skip
    browser.sign_in(expert.person, now=NOW)
    page = browser.get("initiatives.answer", id=asked.id).text
    assert page.index("How many are there?") < page.index("Ten thousand.")
    answer(browser, asked, expert.person, quantity="4")
    browser.fill("initiatives.deliver", {"quantity": "3", "was_all": "y"}, id=asked.id)
    browser.sign_in(founder, now=NOW)
    browser.press("initiatives.help_request", "5", id=asked.id)
    session.refresh(asked)
    assert (asked.state, asked.agreed, asked.delivered, asked.rating) == ("delivered", 4, 3, 5)
    subjects = session.scalars(select(OutgoingMail.subject).order_by(OutgoingMail.id)).all()
    assert subjects == [
        "Nordlys asks for “Hours with an expert”",
        "A question about “Hours with an expert”",
        "Nordlys has written back about “Hours with an expert”",
        "Yes to a part of “Hours with an expert”",
        "How was “Hours with an expert”?",
    ]
    letters = session.scalars(select(OutgoingMail.text)).all()
    assert any("gets 4 hours of the 10 that you asked for" in text for text in letters)
    assert sum("Answer Nordlys by" in text for text in letters) == 2


def test_a_page_for_later_leads_back_to_a_request_that_waits(browser, make, item, expert, subtests):
    asked = make.HelpRequest(item=item)
    browser.sign_in(expert.person, now=NOW)
    for page in ["deliver", "correct", "call_off"]:
        with subtests.test(page=page):
            browser.get(f"initiatives.{page}", id=asked.id, expect=302)
            assert browser.response.location.endswith(f"/requests/{asked.id}")


def test_a_no_says_why(browser, make, session, member, item, expert):
    ask(browser, make, member, item)
    asked = only(session)
    browser.sign_in(expert.person, now=NOW)
    page = browser.fill("initiatives.answer", {"answer": "no", "text": ""}, id=asked.id, expect=422)
    assert "Write why." in page.text
    page = browser.fill("initiatives.answer", {"answer": "question"}, id=asked.id, expect=422)
    assert "Write what you want to know." in page.select_one("#text-error").text
    answer(browser, asked, expert.person, answer="no", text="We are on holiday.")
    assert only(session).state is HelpState.DECLINED
    assert asked.asked_by.email in browser.get("initiatives.help_request", id=asked.id).text
    browser.sign_in(asked.asked_by, now=NOW)
    page = browser.get("initiatives.help_request", id=asked.id).text
    assert "We are on holiday." in page
    assert "Ask for it again" in page


def test_a_button_pressed_twice_asks_once(browser, make, session, member, item):
    ask(browser, make, member, item)
    form = browser.get("initiatives.ask", id=item.id)
    key = form.select_one("input[name=key]")["value"]
    for _time in range(2):
        sent = {"wish": "More.", "quantity": "1"}
        sent |= {"key": key, "organisation_id": str(member[0].id)}
        browser.send("initiatives.ask", sent, id=item.id)
    assert session.scalar(select(func.count()).select_from(HelpRequest)) == 2


def test_who_goes_back_and_sends_the_same_again_finds_the_first(
    browser, make, session, member, item, at
):
    ask(browser, make, member, item)
    first = only(session)
    browser.fill("initiatives.ask", WISH, id=item.id)
    assert browser.response.location.endswith(str(first.id))
    browser.fill("initiatives.ask", WISH | {"quantity": "2"}, id=item.id)
    browser.fill("initiatives.ask", WISH, id=make.CatalogueItem().id)
    at(NOW + timedelta(hours=1))
    browser.fill("initiatives.ask", WISH, id=item.id)
    assert session.scalar(select(func.count()).select_from(HelpRequest)) == 4


def test_only_members_get_what_is_for_members(browser, make, session, item):
    outsider = make.Organisation(display_name="Sørlys"), None
    browser.sign_in(make.colleague(outsider[0], "administrator"), now=NOW)
    for page in ("item", "ask"):
        assert (
            "is for members, and Sørlys is none"
            in browser.get(f"initiatives.{page}", id=item.id).text
        )
    sent = WISH | {"organisation_id": str(outsider[0].id)}
    browser.send("initiatives.ask", sent, id=item.id, expect=409)
    assert session.scalars(select(HelpRequest)).all() == []


def test_a_year_has_only_so_many_hours(browser, make, session, member, item, expert):
    others = make.HelpRequest(item=item, quantity=12, state=HelpState.AGREED)
    others.agreed_on = date(2026, 1, 1)
    make.HelpRequest(item=item, state=HelpState.AGREED, agreed_on=date(2025, 12, 31))
    make.HelpRequest(state=HelpState.AGREED)  # of another offer
    page = ask(browser, make, member, item, expect=422)
    assert "Left this year: 8." in page.select_one("#quantity-help").text
    assert "only 8" in page.select_one("#quantity-error").text
    others.agreed = 10
    ask(browser, make, member, item)
    others.agreed = 12
    asked = session.scalars(select(HelpRequest).where(HelpRequest.state == HelpState.ASKED)).one()
    browser.sign_in(expert.person, now=NOW)
    page = browser.fill("initiatives.answer", {"answer": "yes"}, id=asked.id, expect=422)
    assert "There is not so much of it left this year: only 8." in page.text
    answer(browser, asked, expert.person, quantity="8")


def test_who_signs_in_to_ask_and_has_no_company_reads_how_to_register_one(browser, make, item):
    page = browser.get("initiatives.item", id=item.id)
    way = next(link["href"] for link in page.select("main a") if link.text == "Ask for it")
    assert way.startswith("/sign-in?next=")
    browser.sign_in(make.Person(), now=NOW)
    page = browser.open("GET", unquote(way.partition("next=")[2]))
    register = next(link for link in page.select("main a") if "Register" in link.text)
    assert register["href"].endswith(f"?next=/initiatives/catalogue/{item.id}/ask")


def test_what_is_used_up_this_year_says_so_before_somebody_asks(browser, make, member, item):
    make.HelpRequest(item=item, quantity=20, agreed=20, agreed_on=NOW.date(), state="agreed")
    browser.sign_in(make.colleague(member[0]), now=NOW)
    page = browser.get("initiatives.item", id=item.id).text
    assert "is promised" in page
    assert "20 hours for all companies together" in page
    assert "What a membership brings" not in page  # which would bring no more of it


def test_a_benefit_goes_when_the_day_is_put_right_to_one_that_brings_none(
    browser, make, session, member, item, expert, at
):
    make.Benefit(tier=member[1], key="expert", quantity=20)
    item.benefit_key = "expert"
    period = session.scalars(select(MembershipPeriod)).one()
    period.to_on = date(2026, 5, 1)
    make.MembershipPeriod(
        membership=period.membership, tier=make.MembershipTier(),
        from_on=date(2026, 5, 1), to_on=date(2027, 1, 1),
    )  # fmt: skip
    ask(browser, make, member, item)
    answer(browser, only(session), expert.person)
    browser.fill("initiatives.deliver", id=only(session).id)
    assert sum(session.scalars(select(BenefitUse.quantity))) == 10
    at(NOW + timedelta(days=5))
    browser.sign_in(expert.person, now=NOW + timedelta(days=5))
    browser.fill("initiatives.correct", {"delivered_on": "2026-05-04"}, id=only(session).id)
    assert sum(session.scalars(select(BenefitUse.quantity))) == 0


def test_what_was_rated_is_put_right_no_more(browser, make, session, member, item, expert):
    ask(browser, make, member, item)
    answer(browser, only(session), expert.person)
    browser.fill("initiatives.deliver", id=only(session).id)
    assert "Put it right" in browser.get("initiatives.help_request", id=only(session).id).text
    browser.get("initiatives.correct", id=only(session).id)
    sent = data_to_submit(browser.read().cssselect("main form")[0])
    only(session).rating = 5
    page = browser.get("initiatives.correct", id=only(session).id)
    assert "for 30 days" in page.main.text
    assert not page.select("main form")
    browser.send("initiatives.correct", sent, id=only(session).id, expect=409)


def test_a_yes_needs_a_number_and_a_no_needs_none(browser, make, session, member, item, expert):
    ask(browser, make, member, item)
    browser.sign_in(expert.person, now=NOW)
    yes = {"answer": "yes", "quantity": ""}
    page = browser.fill("initiatives.answer", yes, id=only(session).id, expect=422)
    assert "Write how many." in page.select_one("#quantity-error").text
    no = {"answer": "no", "quantity": "", "text": "We are full."}
    browser.fill("initiatives.answer", no, id=only(session).id)
    assert only(session).state is HelpState.DECLINED


def test_who_answers_second_reads_who_answered_and_how_far_it_is(
    browser, another_browser, make, session, member, item, expert
):
    ask(browser, make, member, item)
    asked = only(session)
    another_browser.sign_in(make.staff("programmes"), now=NOW)
    answer(browser, asked, expert.person, text="Gladly.")
    when = "on Thursday 30 April 2026 at 12:00."
    others = f"{expert.person.name} has answered this already, {when}"
    late = {"answer": "no", "text": "We are on holiday."}
    page = another_browser.send("initiatives.answer", late, id=asked.id, expect=409)
    assert others in page.main.text
    assert "Agreed" in page.select_one(".lead").text
    assert page.main.text.count("We are on holiday.") == 1
    again = {"answer": "yes", "quantity": "10", "text": "Gladly."}
    page = browser.send("initiatives.answer", again, id=asked.id, expect=409)
    assert f"You have answered this already, {when}" in page.main.text
    assert "was not sent" not in page.main.text
    assert page.select_one("#left-over") is None
    another_browser.get("initiatives.answer", id=asked.id, expect=302)
    page = another_browser.open("GET", another_browser.response.location)
    assert others in page.main.text


def test_who_answers_what_was_withdrawn_reads_that(browser, make, session, member, item, expert):
    ask(browser, make, member, item)
    browser.press("initiatives.help_request", "Withdraw the request", id=only(session).id)
    browser.sign_in(expert.person, now=NOW)
    browser.get("initiatives.answer", id=only(session).id, expect=302)
    page = browser.open("GET", browser.response.location)
    assert "Nordlys withdrew this request on Thursday 30 April 2026" in page.main.text


def test_an_offer_that_was_not_taken_is_not_called_agreed(browser, make):
    asked = make.HelpRequest(state="withdrawn", agreed=1, agreed_on=NOW.date())
    browser.sign_in(make.colleague(asked.organisation), now=NOW)
    terms = [dt.text for dt in browser.get("initiatives.help_request", id=asked.id).select("dt")]
    assert ("Offer made" in terms, "Agreed" in terms) == (True, False)


def test_both_sides_can_write_to_each_other_once_there_is_a_yes(
    browser, make, session, member, item, expert
):
    ask(browser, make, member, item)
    answer(browser, only(session), expert.person)
    asked = only(session)
    for reader, other in ((expert.person, asked.asked_by), (asked.asked_by, expert.person)):
        browser.sign_in(reader, now=NOW)
        page = browser.get("initiatives.help_request", id=asked.id)
        assert page.select_one(f"main a[href='mailto:{other.email}']")
    colleague = make.InitiativePerson(initiative=expert.initiative).person
    expert.ended_at = NOW  # whoever said yes works there no more
    page = browser.get("initiatives.help_request", id=asked.id)
    assert page.select_one(f"main a[href='mailto:{colleague.email}']")
    assert expert.person.email not in page.text


def test_a_desk_says_since_when_something_waits_for_its_rating(browser, make, member, item):
    make.HelpRequest(
        item=item, organisation=member[0], state=HelpState.DELIVERED, created_at=NOW,
        delivered_on=date(2026, 4, 28),
    )  # fmt: skip
    browser.sign_in(make.colleague(member[0], "member"), now=NOW)
    assert "Since 28 April 2026" in browser.get("site.desk").text


def test_who_cannot_bind_the_company_needs_somebody_who_takes_it(
    browser, make, session, member, item, expert, aid
):
    ask(browser, make, member, item, role="member")
    answer(browser, only(session), expert.person)
    assert only(session).state is HelpState.OFFERED
    letter = session.scalars(select(OutgoingMail.text).order_by(OutgoingMail.id.desc())).first()
    assert "can have “Hours with an expert”: 10 hours in all. It asked for 10." in letter
    assert session.scalars(select(AidHold.cents)).all() == [1000_00]
    browser.sign_in(make.colleague(member[0], "representative"), now=NOW)
    browser.press("initiatives.help_request", "Take it", id=only(session).id)
    assert only(session).state is HelpState.AGREED
    assert session.scalars(select(AidHold)).all() == []
    assert session.scalars(select(AidEntry.cents)).all() == [1000_00]


def test_what_was_delivered_counts_as_a_benefit_as_far_as_it_goes(
    browser, make, session, member, item, expert
):
    make.Benefit(tier=member[1], key="expert", quantity=6)
    item.benefit_key = "expert"
    ask(browser, make, member, item)
    answer(browser, only(session), expert.person)
    browser.fill("initiatives.deliver", id=only(session).id)
    used = session.scalars(select(BenefitUse)).one()
    assert (used.quantity, used.reference) == (6, "Hours with an expert")


def test_a_benefit_that_the_membership_does_not_bring_is_none(
    browser, make, session, member, item, expert
):
    make.Benefit(key="expert")
    item.benefit_key = "expert"
    ask(browser, make, member, item)
    answer(browser, only(session), expert.person)
    browser.fill("initiatives.deliver", id=only(session).id)
    assert session.scalars(select(BenefitUse)).all() == []


def test_what_a_company_got_stands_on_its_page_for_its_people_and_the_team(
    browser, make, session, member, item, expert
):
    make.HelpRequest(item=item, organisation=member[0], state=HelpState.DELIVERED)
    for person in (make.colleague(member[0], "member"), make.staff("programmes")):
        browser.sign_in(person, now=NOW)
        assert "Help it got" in browser.get("members.show", slug=member[0].slug).text
    browser.sign_out()
    assert "Help it got" not in browser.get("members.show", slug=member[0].slug).text


def test_what_an_initiative_without_people_is_asked_is_on_the_desk_of_the_team(browser, make, item):
    for offer in (item, make.CatalogueItem(initiative=make.Initiative(), name_en="A quiet room")):
        make.HelpRequest(item=offer, due_on=date(2026, 5, 8))
    browser.sign_in(make.staff("programmes"), now=NOW)
    page = browser.get("site.desk").text
    assert "asks for “A quiet room”" in page
    assert "asks for “Hours with an expert”" not in page


def test_a_request_is_told_to_who_runs_the_portal_where_nobody_works_on_programmes(
    browser, make, session, member
):
    alone = make.staff("administrator")
    ask(browser, make, member, make.CatalogueItem(initiative=None))
    assert session.scalars(select(OutgoingMail.recipient)).all() == [alone.email]


def test_a_request_that_only_its_own_people_could_answer_says_so(browser, make, session, member):
    alone = make.staff("administrator")
    make.Affiliation(person=alone, organisation=member[0])
    asked = make.HelpRequest(item=make.CatalogueItem(initiative=None), organisation=member[0])
    browser.sign_in(alone, now=NOW)
    page = browser.get("initiatives.help_request", id=asked.id)
    assert "Nobody can answer this yet" in page.text
    ask(browser, make, member, asked.item)
    assert session.scalars(select(OutgoingMail.recipient)).all() == []
    make.staff("programmes")
    page = browser.get("initiatives.help_request", id=asked.id)
    assert "Nobody can answer this yet" not in page.text


def test_the_programme_team_answers_the_company_of_those_who_lead_the_initiative(
    browser, make, session, member, item, expert
):
    make.Affiliation(person=expert.person, organisation=member[0])
    team = make.staff("programmes")
    ask(browser, make, member, item)
    told = session.scalars(
        select(OutgoingMail.recipient).where(OutgoingMail.subject.contains("Nordlys"))
    ).all()
    assert told == [team.email]
    other = make.Organisation(display_name="Havglimt")  # whom they can answer themselves
    make.HelpRequest(item=item, organisation=other, due_on=date(2026, 5, 8))
    browser.sign_in(team, now=NOW)
    desk = browser.get("site.desk").text
    assert "Nordlys asks for “Hours with an expert”" in desk
    assert "Havglimt asks" not in desk


def test_a_late_answer_is_on_the_desk_of_the_programme_team_too(browser, make, item):
    make.HelpRequest(item=item, due_on=date(2026, 4, 29))
    browser.sign_in(make.staff("programmes"), now=NOW)
    assert "It was promised an answer by 29 April 2026." in browser.get("site.desk").text


def test_a_company_that_says_nothing_is_on_the_desk_of_those_who_answered(
    browser, make, item, expert
):
    company, day = make.Organisation(display_name="Nordlys"), timedelta(days=1)
    browser.sign_in(expert.person, now=NOW)
    for state, words in (
        (HelpState.QUESTIONED, "Nordlys has not answered a question about"),
        (HelpState.OFFERED, "Nordlys has not taken"),
    ):
        asked = make.HelpRequest(
            item=item, organisation=company, state=state, asked_on=NOW.date() - 13 * day
        )
        asked.agreed_on = asked.agreed_on and asked.asked_on
        assert words not in browser.get("site.desk").text
        asked.asked_on -= day
        asked.agreed_on = asked.agreed_on and asked.asked_on
        assert words in browser.get("site.desk").text


def test_what_is_to_be_delivered_hides_no_request_that_waits(browser, make, item, expert):
    early = NOW.date() - timedelta(days=40)
    for _number in range(30):
        make.HelpRequest(item=item, state=HelpState.AGREED, due_on=early)
    waits = make.HelpRequest(item=item, organisation__display_name="Nordlys")
    browser.sign_in(expert.person, now=NOW)
    assert browser.get("site.desk").select_one(f"a[href$='/requests/{waits.id}']")


def test_what_only_blocked_people_could_answer_is_on_the_desk_of_the_team(
    browser, make, item, expert
):
    expert.person.state = PersonState.BLOCKED
    make.HelpRequest(item=item)
    browser.sign_in(make.staff("programmes"), now=NOW)
    assert "asks for “Hours with an expert”" in browser.get("site.desk").text


def test_a_company_has_two_weeks_from_the_question_to_write_back(browser, make, item, expert, at):
    request = make.HelpRequest(item=item, asked_on=NOW.date() - timedelta(days=20))
    answer(browser, request, expert.person, answer="question", text="How many are there?")
    for days_later, is_silent in ((0, False), (13, False), (14, True)):
        at(NOW + timedelta(days=days_later))
        browser.sign_in(expert.person)
        assert ("has not answered a question" in browser.get("site.desk").text) is is_silent


def test_the_team_writes_to_who_binds_the_company_once_whoever_asked_has_left(
    browser, make, session, member, item, expert
):
    ask(browser, make, member, item, role="member")
    request, boss = only(session), make.colleague(member[0])
    role = session.scalars(select(Affiliation).filter_by(person_id=request.asked_by_id)).one()
    role.ends_at = NOW
    browser.sign_in(expert.person, now=NOW)
    page = browser.get("initiatives.help_request", id=request.id)
    assert [link["href"] for link in page.select("main a[href^='mailto:']")] == [
        f"mailto:{boss.email}"
    ]


def test_a_company_that_is_no_member_any_more_gets_no_yes(
    browser, make, session, member, item, expert
):
    ask(browser, make, member, item)
    period = session.scalars(select(MembershipPeriod)).one()
    period.membership.ends_on, period.membership.end_reason = NOW.date(), "resigned"
    browser.sign_in(expert.person, now=NOW)
    page = browser.fill("initiatives.answer", {"answer": "yes"}, id=only(session).id, expect=422)
    assert "is for members, and Nordlys is none" in page.select_one("#answer-error").text
    period.membership.ends_on = period.membership.end_reason = None
    item.is_open = False  # for new requests
    answer(browser, only(session), expert.person)


def test_a_correction_takes_no_more_than_is_left_of_the_year(
    browser, make, session, member, item, expert
):
    ask(browser, make, member, item)
    request = only(session)
    answer(browser, request, expert.person)
    browser.fill("initiatives.deliver", {"quantity": "3", "was_all": "y"}, id=request.id)
    make.HelpRequest(item=item, quantity=15, agreed=15, agreed_on=NOW.date(), state="agreed")
    for too_many in ("6", "0"):  # with none delivered, all ten are promised again
        sent = {"quantity": too_many, "was_all": "y"}
        page = browser.fill("initiatives.correct", sent, id=request.id, expect=422)
        assert "only 5" in page.select_one("#quantity-error").text
    browser.fill("initiatives.correct", {"quantity": "5", "was_all": "y"}, id=request.id)
    item.yearly = 10
    browser.fill("initiatives.correct", {"quantity": "4", "was_all": "y"}, id=request.id)


def test_a_company_that_is_no_member_any_more_takes_no_offer(
    browser, make, session, member, item, expert, aid
):
    ask(browser, make, member, item, role="member")
    answer(browser, only(session), expert.person)
    membership = session.scalars(select(MembershipPeriod)).one().membership
    membership.ends_on, membership.end_reason = NOW.date(), "resigned"
    browser.sign_in(make.colleague(member[0], "representative"), now=NOW)
    browser.send("initiatives.take", id=only(session).id, expect=409)
    page = browser.get("initiatives.help_request", id=only(session).id)
    assert "is for members, and Nordlys is none" in page.text
    assert "Take it" not in page.text


@pytest.mark.parametrize(("delivered_on", "used"), [("2026-04-30", 10), ("2026-05-01", 0)])
def test_the_kind_of_membership_of_its_day_counts_and_not_that_of_the_day_it_is_noted(
    browser, make, session, member, item, expert, at, delivered_on, used
):
    make.Benefit(tier=member[1], key="expert", quantity=20)
    item.benefit_key = "expert"
    period = session.scalars(select(MembershipPeriod)).one()
    period.to_on = date(2026, 5, 1)
    make.MembershipPeriod(
        membership=period.membership, from_on=period.to_on, to_on=date(2027, 1, 1)
    )
    ask(browser, make, member, item)
    answer(browser, only(session), expert.person)
    at(NOW + timedelta(days=5))
    browser.sign_in(expert.person, now=NOW + timedelta(days=5))
    browser.fill("initiatives.deliver", {"delivered_on": delivered_on}, id=only(session).id)
    assert sum(session.scalars(select(BenefitUse.quantity))) == used
