"""An organisation votes once, through whoever comes first."""

import pytest
from sqlalchemy import func, select

from portal.governance.votes import jobs
from portal.models import (
    Affiliation,
    Ballot,
    BallotEntitlement,
    BallotState,
    BallotVote,
    Cluster,
    MembershipPeriod,
    MergeRecord,
    NumberKind,
    OutgoingMail,
)
from tests.factories.base import days
from tests.feature.governance.merges import merge_organisations


@pytest.fixture
def strime(make):
    return make.voting_member(votes=2, display_name="Strime", slug="strime")


@pytest.fixture
def by_tier(make):
    make.MembershipTerms(votes_counted="by_tier")


@pytest.fixture
def ballot(make):
    return make.ballot()


def option(ballot, answer):
    return next(str(each.id) for each in ballot.options if each.answer == answer)


def test_two_of_one_organisation_have_one_vote(
    browser, another_browser, session, make, strime, by_tier, ballot
):
    first, second = (make.colleague(strime, "representative", name=n) for n in ("Ada", "Bo"))
    where = {"id": ballot.id, "slug": "strime"}
    browser.sign_in(first)
    another_browser.sign_in(second)
    another_browser.get("governance.cast_vote", **where)
    page = browser.get("governance.cast_vote", **where)
    assert "It has 2 votes" in page.main.text
    browser.fill("governance.cast_vote", {"chosen": option(ballot, "for")}, **where)
    another_browser.send("governance.cast_vote", {"chosen": option(ballot, "against")}, **where)
    page = another_browser.get("governance.ballot", id=ballot.id)
    assert "That vote counts" in page.text
    assert "Voted: In favour" in page.main.text
    assert "Ada," in page.main.text
    assert "2 of 2 votes cast" in page.main.text
    assert session.execute(select(BallotVote.weight)).all() == [(2,)]


def test_a_button_pressed_twice_votes_once(browser, session, make, strime, ballot):
    browser.sign_in(make.colleague(strime))
    for _ in range(2):
        answers = {"chosen": option(ballot, "for")}
        browser.send("governance.cast_vote", answers, id=ballot.id, slug="strime")
        assert "Your vote is cast" in browser.get("governance.ballot", id=ballot.id).text
    assert session.scalar(select(func.count()).select_from(BallotVote)) == 1


def test_a_single_vote_is_told_as_one_in_both_languages(browser, make, strime):
    ballot = make.ballot(quorum_percent=50)
    browser.sign_in(make.colleague(strime))
    answer = {"chosen": option(ballot, "for")}
    browser.fill("governance.cast_vote", answer, id=ballot.id, slug="strime")
    said = browser.get("governance.ballot", id=ballot.id).main.text
    assert "1 of 1 vote cast" in said
    assert "The quorum of 1 vote is reached." in said
    browser.language = "nb"
    said = browser.get("governance.ballot", id=ballot.id).main.text
    assert "1 av 1 stemme er avgitt" in said


def test_bad_choices_are_explained_and_nothing_is_kept(browser, session, make, strime, ballot):
    browser.sign_in(make.colleague(strime))
    where = {"id": ballot.id, "slug": "strime"}
    for answers in ({}, {"chosen": "x"}, {"chosen": option(make.ballot(), "for")}):
        browser.fill("governance.cast_vote", answers, expect=422, **where)
    assert session.scalar(select(BallotVote)) is None


def test_who_cannot_vote_reads_who_can(browser, make, strime):
    ballot = make.ballot(opens_at=days(1))
    for role, said in (("representative", "You can vote from"), ("member", "Its representatives")):
        browser.sign_in(make.colleague(strime, role))
        page = browser.get("governance.ballot", id=ballot.id)
        assert page.select_one("main .panel p:not(.quiet)").text.startswith(said)


def test_others_do_not_vote_for_it(browser, make, strime, ballot):
    where = {"id": ballot.id, "slug": "strime"}
    browser.get("governance.cast_vote", expect=401, **where)
    browser.sign_in(make.colleague(strime, "member"))
    browser.get("governance.cast_vote", expect=403, **where)
    browser.sign_in(make.colleague(make.voting_member()))
    browser.get("governance.cast_vote", expect=404, **where)
    browser.sign_in(make.staff("administrator"))
    browser.get("governance.cast_vote", expect=404, **where)


def test_who_lapses_after_the_record_day_keeps_the_vote(
    app, browser, session, make, strime, ballot
):
    session.scalars(select(MembershipPeriod)).one().to_on = ballot.record_on
    make.MembershipTerms(grace_days=0)
    late = make.voting_member(slug="late")
    session.scalars(
        select(MembershipPeriod).where(MembershipPeriod.membership.has(organisation_id=late.id))
    ).one().from_on = days(-1).date()
    ballot.record_on = days(-3).date()
    session.commit()
    with app.app_context():
        jobs.open_and_close()
    browser.sign_in(make.colleague(strime))
    browser.fill(
        "governance.cast_vote", {"chosen": option(ballot, "for")}, id=ballot.id, slug="strime"
    )
    browser.sign_in(make.colleague(late))
    browser.get("governance.cast_vote", expect=404, id=ballot.id, slug="late")
    assert (
        "Your organisation has no vote here" in browser.get("governance.ballot", id=ballot.id).text
    )
    browser.sign_in(make.staff("editor"))
    page = browser.get("governance.ballot", id=ballot.id)
    assert "Your organisation has no vote here" not in page.text  # who has none


def test_nobody_votes_before_or_after_its_time(browser, session, make, strime):
    browser.sign_in(make.colleague(strime))
    for opens, closes in ((1, 2), (-2, -1)):
        ballot = make.ballot(opens_at=days(opens), closes_at=days(closes))
        ballot.record_on = days(-3).date()
        where = {"id": ballot.id, "slug": "strime"}
        browser.get("governance.cast_vote", expect=302, **where)
        answers = {"chosen": option(ballot, "for")}
        browser.send("governance.cast_vote", answers, expect=409, **where)
    assert session.scalar(select(BallotVote)) is None


def test_who_votes_needs_a_second_factor(browser, session, make, strime, ballot):
    session.scalars(select(Cluster)).one().factors_from = days(-1)
    somebody = make.colleague(strime, "representative")
    browser.sign_in(somebody)
    where = {"id": ballot.id, "slug": "strime"}
    assert "Set it up" in browser.get("governance.cast_vote", **where).main.text
    browser.send("governance.cast_vote", {"chosen": option(ballot, "for")}, expect=403, **where)
    somebody.factor_since = days(-1)
    browser.fill("governance.cast_vote", {"chosen": option(ballot, "for")}, **where)


def test_who_names_a_deputy_reads_that_no_letter_goes(browser, make, strime, ballot, bounce):
    cai = make.colleague(strime, "member", name="Cai")
    bounce(cai)
    browser.sign_in(make.colleague(strime))
    browser.fill("governance.name_deputy", {"colleague": str(cai.id)}, id=ballot.id, slug="strime")
    text = browser.get("governance.ballot", id=ballot.id).text
    assert ("Our letters to Cai come back" in text, "gets an e-mail" in text) == (True, False)


def test_a_deputy_votes(browser, session, make, strime, ballot):
    host, colleague = make.colleague(strime), make.colleague(strime, "member", name="Cai")
    where = {"id": ballot.id, "slug": "strime"}
    browser.sign_in(host)
    browser.fill("governance.name_deputy", {}, expect=422, **where)
    browser.fill("governance.name_deputy", {"colleague": str(colleague.id)}, **where)
    assert "Deputy: Cai" in browser.get("governance.ballot", id=ballot.id).text
    browser.sign_in(colleague)
    make.ballot(title_en="Fees")
    session.commit()
    with browser.app.app_context():
        jobs.open_and_close()
    desk = browser.get("site.desk").text
    assert ("Vote on “New statutes”" in desk, "Vote on “Fees”" in desk) == (True, False)
    browser.fill("governance.cast_vote", {"chosen": option(ballot, "against")}, **where)
    browser.sign_in(host)
    page = browser.get("governance.name_deputy", **where).main
    assert ("No deputy is needed" in page.text, page.form) == (True, None)
    browser.send("governance.name_deputy", {"colleague": str(colleague.id)}, expect=409, **where)


@pytest.mark.parametrize(("state", "letters"), [("active", 2), ("blocked", 1)])
def test_a_deputy_who_is_blocked_does_not_hear_of_the_next(
    browser, session, make, strime, ballot, state, letters
):
    cai, dag = (make.colleague(strime, "member") for _each in range(2))
    where = {"id": ballot.id, "slug": "strime"}
    browser.sign_in(make.colleague(strime))
    browser.fill("governance.name_deputy", {"colleague": str(cai.id)}, **where)
    cai.state = state
    browser.fill("governance.name_deputy", {"colleague": str(dag.id)}, **where)
    assert session.query(OutgoingMail).filter_by(person_id=cai.id).count() == letters


def test_an_organisation_hears_that_its_deputy_has_left(browser, session, make, strime, ballot):
    head, cai = make.colleague(strime), make.colleague(strime, "member", name="Cai")
    where = {"id": ballot.id, "slug": "strime"}
    browser.sign_in(head)
    browser.fill("governance.name_deputy", {"colleague": str(cai.id)}, **where)
    place = session.scalars(select(Affiliation).filter_by(person_id=cai.id)).one()
    browser.send("members.end_affiliation", slug="strime", id=place.id)
    letters = session.scalars(select(OutgoingMail).filter_by(person_id=head.id)).all()
    assert "Cai was to vote for Strime, and has left." in letters[-1].text
    assert "Deputy: Cai" not in browser.get("governance.ballot", id=ballot.id).text


@pytest.mark.both_databases
def test_the_vote_of_who_leaves_waits_for_a_successor_and_then_stays(
    browser, another_browser, session, make, strime
):
    ada = make.colleague(strime, "representative", name="Ada")
    cai = make.colleague(strime, "member", name="Cai")
    ballot = make.ballot("open", total_votes=1)
    session.add(BallotEntitlement(ballot_id=ballot.id, organisation_id=strime.id, weight=1))
    where, line = {"id": ballot.id, "slug": "strime"}, "Vote on “New statutes”"
    head, answer = another_browser, {"chosen": option(ballot, "for")}

    def place_of(person):
        lasts = select(Affiliation.id).filter_by(person_id=person.id, ends_at=None)
        return {"slug": "strime", "id": session.scalars(lasts).one()}

    head.sign_in(make.colleague(strime))
    browser.sign_in(ada)
    assert line in browser.get("site.desk").text
    head.send("members.end_affiliation", **place_of(ada))
    assert line not in browser.get("site.desk").text
    browser.send("governance.cast_vote", answer, expect=404, **where)
    assert line in head.get("site.desk").text
    browser.sign_in(cai)
    assert line not in browser.get("site.desk").text
    head.send("members.change_role", {"role": "representative"}, **place_of(cai))
    assert line in browser.get("site.desk").text
    browser.fill("governance.cast_vote", answer, **where)
    head.send("members.end_affiliation", **place_of(cai))
    said = head.get("governance.ballot", id=ballot.id).main.text
    assert "1 of 1 vote cast" in said
    assert "Cai," in said


def test_the_office_sets_how_votes_are_counted_for_those_that_open_later(
    app, browser, session, make, strime
):
    make.voting_member(votes=3)
    browser.sign_in(make.staff("membership"))
    opened = []
    for counted in ("by_tier", "one_each"):
        browser.fill("members.membership_terms", {"votes_counted": counted})
        shown = browser.get("members.membership_terms").select_one("#votes_counted [selected]")
        assert shown["value"] == counted
        opened.append(make.ballot())
        session.commit()
        with app.app_context():
            jobs.open_and_close()
    browser.sign_in(make.colleague(strime))
    for ballot, own, in_all in zip(opened, ("2 votes", "1 vote"), (5, 2), strict=True):
        page = browser.get("governance.ballot", id=ballot.id)
        assert page.find("h3", string="Strime").find_next("p").text == own
        assert f"0 of {in_all} votes cast" in page.main.text


def test_a_deputy_who_is_not_needed_any_more_is_told(browser, session, make, strime, ballot):
    cai, dea = (make.colleague(strime, "member", name=name) for name in ("Cai", "Dea"))
    where = {"id": ballot.id, "slug": "strime"}
    browser.sign_in(make.colleague(strime))
    for deputy in (cai, dea, dea):
        browser.fill("governance.name_deputy", {"colleague": str(deputy.id)}, **where)
    browser.send("governance.remove_deputy", **where)
    browser.send("governance.remove_deputy", **where)
    told = select(OutgoingMail.recipient_name).where(
        OutgoingMail.subject.startswith("You need not")
    )
    assert session.scalars(told.order_by(OutgoingMail.id)).all() == ["Cai", "Dea"]


def test_who_is_alone_invites_a_colleague_first(browser, make, strime, ballot):
    browser.sign_in(make.colleague(strime))
    page = browser.get("governance.name_deputy", id=ballot.id, slug="strime")
    assert page.main.find("a", string="Invite a colleague")
    assert not page.main.find("select")


def test_a_deputy_comes_to_the_meeting_where_a_secret_vote_is_held(
    app, browser, session, make, strime
):
    colleague, office = make.colleague(strime, "member", name="Cai"), make.staff("membership")
    ballot = make.ballot(secret=True)
    browser.sign_in(make.colleague(strime))
    page = browser.get("governance.ballot", id=ballot.id)
    assert page.find("a", string="Name a deputy")
    chosen = {"colleague": str(colleague.id)}
    browser.fill("governance.name_deputy", chosen, id=ballot.id, slug="strime")
    letter = session.scalars(select(OutgoingMail)).one()
    assert "held in the meeting" in letter.text
    with app.app_context():
        jobs.open_and_close()
    browser.sign_in(office)
    row = browser.get("governance.protocol", id=ballot.id).select_one("tbody tr").text
    assert ("Strime" in row, "Cai" in row) == (True, True)


def test_another_members_representative_votes_where_the_statutes_allow_it(
    browser, make, strime, ballot
):
    other = make.colleague(make.voting_member(), "representative", email="kim@example.org")
    make.colleague(make.Organisation(), email="no-member@example.org")
    where = {"id": ballot.id, "slug": "strime"}
    browser.sign_in(make.colleague(strime))
    browser.send("governance.name_deputy", {"address": "kim@example.org"}, expect=422, **where)
    make.MembershipTerms(outside_deputies=True)
    wrong = {"address": "no-member@example.org"}
    browser.fill("governance.name_deputy", wrong, expect=422, **where)
    browser.fill("governance.name_deputy", {"address": "kim@example.org"}, **where)
    browser.sign_in(other)
    browser.fill("governance.cast_vote", {"chosen": option(ballot, "for")}, **where)


def test_opening_writes_down_who_may_vote(browser, session, make, strime, by_tier, ballot):
    make.voting_member(votes=0)
    make.Organisation()
    make.voting_member(votes=3)
    browser.sign_in(make.colleague(strime))
    answers = {"chosen": option(ballot, "for")}
    browser.fill("governance.cast_vote", answers, id=ballot.id, slug="strime")
    weights = session.scalars(select(BallotEntitlement.weight)).all()
    assert sorted(weights) == [2, 3]
    kept = session.get_one(Ballot, ballot.id)
    assert (kept.state, kept.total_votes) == (BallotState.OPEN, 5)


def test_a_deputy_who_leaves_while_the_vote_is_a_draft_again_does_not_vote(
    browser, session, make, strime
):
    ballot = make.ballot(opens_at=days(1))
    head, cai = make.colleague(strime), make.colleague(strime, "member", name="Cai")
    place = session.scalars(select(Affiliation).filter_by(person_id=cai.id)).one()
    where = {"id": ballot.id, "slug": "strime"}
    browser.sign_in(head)
    browser.fill("governance.name_deputy", {"colleague": str(cai.id)}, **where)
    ballot.state = BallotState.DRAFT
    browser.send("members.end_affiliation", slug="strime", id=place.id)
    make.Affiliation(person=cai, organisation=make.voting_member(), role="representative")
    ballot.state, ballot.opens_at = BallotState.SCHEDULED, days(-1)
    browser.sign_in(cai)
    browser.get("governance.cast_vote", expect=404, **where)


def cast_for(browser, make, ballot, member):
    browser.sign_in(make.colleague(member))
    answer = {"chosen": option(ballot, "for")}
    browser.fill("governance.cast_vote", answer, id=ballot.id, slug=member.slug)


@pytest.mark.both_databases
def test_an_unused_vote_goes_with_a_member_that_is_merged(
    app, browser, session, make, strime, ballot
):
    survivor = make.Organisation()
    cast_for(browser, make, ballot, make.voting_member())
    merge_organisations(app, session, make, survivor, strime)
    cast_for(browser, make, ballot, survivor)
    assert "2 of 2 votes cast" in browser.get("governance.ballot", id=ballot.id).main.text


@pytest.mark.parametrize("case", ["used", "both are members", "closed"])
def test_a_merge_gives_no_second_vote_and_changes_no_closed_one(
    app, browser, session, make, strime, ballot, case
):
    survivor = make.voting_member() if case == "both are members" else make.Organisation()
    cast_for(browser, make, ballot, strime if case == "used" else make.voting_member())
    if case == "closed":
        ballot.state = BallotState.CLOSED
    entitled = select(BallotEntitlement.organisation_id)
    before = set(session.scalars(entitled))
    lapsed = {strime.id} if case == "both are members" else set()
    merge_organisations(app, session, make, survivor, strime)
    assert set(session.scalars(entitled)) == before - lapsed


@pytest.mark.both_databases
@pytest.mark.parametrize("case", ["unused", "used", "over"])
def test_a_vote_that_lapses_by_a_merge_does_not_count_for_the_quorum(
    app, browser, session, make, strime, by_tier, ballot, case
):
    survivor = make.voting_member()
    for member in (survivor, strime) if case == "used" else (survivor,):
        cast_for(browser, make, ballot, member)
    if case == "over":
        ballot.opens_at, ballot.closes_at = days(-8), days(-1)
    merge_organisations(app, session, make, survivor, strime)
    assert ballot.total_votes == (1 if case == "unused" else 3)
    browser.sign_in(make.staff("membership"))
    preview = browser.get("members.merge", id=session.scalar(select(MergeRecord.id))).main.text
    assert ("an unused vote lapses" in preview) is (case == "unused")


@pytest.mark.both_databases
def test_a_member_that_was_here_twice_and_has_voted_votes_no_second_time(
    app, browser, session, make, strime, by_tier, ballot
):
    survivor = make.voting_member()
    strime.number_kind, strime.number = NumberKind.NONE, None
    cast_for(browser, make, ballot, strime)
    merge_organisations(app, session, make, survivor, strime)
    browser.sign_in(make.colleague(survivor))
    page = browser.get("governance.ballot", id=ballot.id).main.text
    assert "2 of 2 votes cast" in page
    assert "has voted already, as Strime" in page
    answer = {"chosen": option(ballot, "for")}
    browser.send("governance.cast_vote", answer, id=ballot.id, slug=survivor.slug, expect=404)


def test_who_belongs_to_another_member_too_reads_which_has_voted_before_its_merge(
    app, browser, session, make, strime, by_tier, ballot
):
    survivor = make.voting_member()
    strime.number_kind, strime.number = NumberKind.NONE, None
    person, other = make.colleague(survivor), make.voting_member()
    make.Affiliation(person=person, organisation=other)
    cast_for(browser, make, ballot, strime)
    merge_organisations(app, session, make, survivor, strime)
    browser.sign_in(person)
    page = browser.get("governance.ballot", id=ballot.id)
    assert f"{survivor.display_name} has voted already, as Strime" in page.main.text
    assert other.display_name in page.select_one("[aria-labelledby=yours]").text


@pytest.mark.parametrize("third_is_kept", [True, False])
def test_a_member_that_was_here_three_times_votes_once(
    app, browser, session, make, strime, ballot, third_is_kept
):
    second, third = make.Organisation(), make.voting_member()
    for each in (strime, second, third):
        each.number_kind, each.number = NumberKind.NONE, None
    cast_for(browser, make, ballot, strime)
    merge_organisations(app, session, make, second, strime)
    merge_organisations(
        app, session, make, *((third, second) if third_is_kept else (second, third))
    )
    assert session.scalars(select(BallotEntitlement.organisation_id)).all() == [strime.id]


def test_a_member_that_takes_over_one_that_has_voted_keeps_its_own_vote(
    app, browser, session, make, strime, by_tier, ballot
):
    survivor = make.voting_member()
    for member, number in ((strime, "923609016"), (survivor, "974760673")):
        member.number_kind, member.number = NumberKind.NORWEGIAN, number
    cast_for(browser, make, ballot, strime)
    merge_organisations(app, session, make, survivor, strime)
    cast_for(browser, make, ballot, survivor)
    assert "3 of 3 votes cast" in browser.get("governance.ballot", id=ballot.id).main.text


@pytest.mark.both_databases
def test_members_in_their_days_of_grace_vote_and_lapsed_or_suspended_ones_do_not(
    app, session, make, ballot
):
    make.MembershipTerms(grace_days=30)
    began = days(-400).date()
    in_grace, _lapsed, suspended = (
        make.MembershipPeriod(from_on=began, to_on=days(ends).date(), tier__votes=1).membership
        for ends in (-29, -30, 100)
    )
    suspended.suspended_from = days(-20).date()
    session.commit()
    with app.app_context():
        jobs.open_and_close()
    session.rollback()
    entitled = session.scalars(select(BallotEntitlement.organisation_id)).all()
    assert entitled == [in_grace.organisation_id]


def test_a_deputy_needs_a_second_factor_too_and_votes_in_no_other_vote(
    browser, session, make, strime, ballot
):
    deputy, other = make.colleague(strime, "member"), make.ballot()
    where, answer = {"id": ballot.id, "slug": "strime"}, {"chosen": option(ballot, "for")}
    browser.sign_in(make.colleague(strime))
    browser.fill("governance.name_deputy", {"colleague": str(deputy.id)}, **where)
    session.scalars(select(Cluster)).one().factors_from = days(-1)
    browser.sign_in(deputy)
    browser.send("governance.cast_vote", answer, expect=403, **where)
    deputy.factor_since = days(-1)
    elsewhere = {"chosen": option(other, "for")}
    browser.send("governance.cast_vote", elsewhere, expect=403, id=other.id, slug="strime")
    browser.send("governance.cast_vote", answer, **where)
    assert session.scalars(select(BallotVote.ballot_id)).all() == [ballot.id]
