"""What somebody types is not dropped because another field kept its default."""

import pytest
from sqlalchemy import select

from portal.models import Ballot, BodyKind, HelpAudience, InitiativeRole, Recusal, StartRequirement
from tests.factories.base import days


@pytest.mark.parametrize(
    ("was", "status"), [(HelpAudience.MEMBERS, 422), (HelpAudience.TIERS, 302)]
)
def test_kinds_of_membership_are_ticked_only_for_an_offer_to_some(browser, make, was, status):
    lead, gold = make.InitiativePerson(role=InitiativeRole.LEAD), make.MembershipTier()
    item = make.CatalogueItem(initiative=lead.initiative, audience=was)
    browser.sign_in(lead.person)
    answers = {"audience": "members", "tier_ids": [str(gold.id)]}
    browser.fill("initiatives.edit_item", answers, id=item.id, expect=status)


def test_news_for_all_members_takes_no_kind_of_membership(browser, make):
    browser.sign_in(make.staff("editor"))
    answers = {"audience": "members", "tier_id": str(make.MembershipTier().id)}
    page = browser.fill("news.edit_details", answers, id=make.Article().id, expect=422)
    assert "does nothing" in page.select_one("#tier_id-error").text


def test_a_limit_is_of_something(browser, make):
    browser.sign_in(make.staff("programmes"))
    call, term = make.Call(draft=True), {"text_en": "A small company", "at_most": "49"}
    page = browser.fill("programmes.criteria", term, id=call.id, expect=422)
    assert "what the limits are of" in page.select_one("#measure-error").text


def test_options_belong_to_a_choice(browser, make):
    browser.sign_in(make.staff("membership"))
    draft, question = make.Consultation(state="draft"), {"label_en": "Where?", "options_nb": "A\nB"}
    page = browser.fill("governance.add_consultation_question", question, id=draft.id, expect=422)
    assert "Only a choice has options" in page.select_one("#options_en-error").text


def test_a_requirement_in_own_words_is_not_the_signed_agreement(browser, session, make):
    browser.sign_in(make.staff("programmes"))
    own = {"title_en": "Proof of insurance"}
    browser.fill("programmes.start_requirements", own, id=make.Programme().id, expect=422)
    assert not session.scalars(select(StartRequirement).filter_by(**own)).all()


def test_an_election_is_to_the_board_unless_another_body_is_chosen(browser, session, make):
    make.Body(kind=BodyKind.ASSEMBLY)
    make.Body(kind=BodyKind.ADVISORY_BOARD)
    board = make.Body(kind=BodyKind.BOARD)
    browser.sign_in(make.staff("membership"))
    times = {"opens_at": f"{days(1):%Y-%m-%dT%H:%M}", "closes_at": f"{days(9):%Y-%m-%dT%H:%M}"}
    election = {"title_en": "Election", "record_on": f"{days(0):%Y-%m-%d}"}
    browser.fill("governance.new_election", election | times)
    assert session.scalars(select(Ballot)).one().seats_body_id == board.id


def test_nobody_steps_out_who_was_not_chosen(browser, session, make):
    board = make.BodySeat(body=make.Body()).body
    item = make.AgendaItem(meeting=make.BodyMeeting(body=board))
    browser.sign_in(make.staff("membership"))
    page = browser.fill("governance.step_out", {"reason": "Owns shares"}, id=item.id, expect=422)
    assert "Choose who steps out" in page.select_one("#person_id-error").text
    assert not session.scalars(select(Recusal)).all()


def test_a_new_kind_of_membership_is_the_last_and_none_is_chosen_for_a_new_member(browser, make):
    make.MembershipTier(code="gold", rank=1)
    make.MembershipTier(code="basic", rank=2)
    browser.sign_in(make.staff("membership"))
    assert browser.get("members.new_tier").select_one("#rank")["value"] == "3"
    page = browser.fill("members.start_membership", slug=make.Organisation().slug, expect=422)
    assert "Choose a kind" in page.select_one("#tier-error").text


@pytest.mark.parametrize(
    ("day", "where"), [(20, {}), (60, {}), (60, {"country": "GB", "place": "London"})]
)
def test_registration_that_closes_at_the_start_follows_the_start_of_a_draft(
    browser, make, day, where
):
    begins = days(30).replace(hour=9, minute=0, second=0, microsecond=0)
    draft = make.Event(draft=True, starts_at=begins, registration_closes_at=begins)
    browser.sign_in(make.staff("events"))
    moved = {
        "starts_at": f"{days(day):%Y-%m-%d}T09:00",
        "ends_at": f"{days(day + 1):%Y-%m-%d}T09:00",
    }
    browser.fill("events.edit_event", moved | where, slug=draft.slug)
    assert draft.registration_closes_at == draft.starts_at != begins


def test_a_draft_that_moves_before_its_registration_opens_is_told_so(browser, make):
    begins = days(30).replace(hour=9, minute=0, second=0, microsecond=0)
    window = {"registration_opens_at": days(22), "registration_closes_at": begins}
    draft = make.Event(draft=True, starts_at=begins, **window)
    browser.sign_in(make.staff("events"))
    moved = {"starts_at": f"{days(20):%Y-%m-%d}T09:00", "ends_at": f"{days(21):%Y-%m-%d}T09:00"}
    page = browser.fill("events.edit_event", moved, slug=draft.slug, expect=422)
    assert "before the event begins" in page.select_one("#registration_opens_at-error").text
