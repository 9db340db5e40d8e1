"""What becomes of a deputy who leaves an organisation."""

import pytest
from sqlalchemy import select

from portal.governance.votes import jobs
from portal.models import Affiliation, BallotDeputy, BallotState, OutgoingMail
from portal.platform import audit
from tests.factories import days
from tests.feature.governance.merges import merge_organisations
from tests.support.browser import Browser, data_to_submit
from tests.support.overlaps import meanwhile


@pytest.fixture
def strime(make):
    return make.voting_member(display_name="Strime", slug="strime")


@pytest.fixture
def cai(make, strime):
    return make.colleague(strime, "member", name="Cai")


@pytest.fixture
def ballot(browser, make, strime, cai):
    """A vote in which Cai is to vote for Strime, whose administrator is signed in."""
    ballot = make.ballot()
    browser.sign_in(make.colleague(strime))
    browser.fill("governance.name_deputy", {"colleague": str(cai.id)}, id=ballot.id, slug="strime")
    return ballot


def vote(browser, ballot):
    answer = {"chosen": str(ballot.options[0].id)}
    browser.fill("governance.cast_vote", answer, id=ballot.id, slug="strime")


def test_a_deputy_who_leaves_another_company_votes_for_their_own(browser, make, cai, ballot):
    other = make.Organisation()
    role = make.Affiliation(person=cai, organisation=other, role="member")
    browser.sign_in(make.colleague(other))
    browser.send("members.end_affiliation", slug=other.slug, id=role.id)
    browser.sign_in(cai)
    vote(browser, ballot)


def test_a_deputy_who_has_left_reads_no_more_what_the_company_voted(
    browser, session, make, cai, ballot
):
    vote(browser, ballot)
    role = session.scalars(select(Affiliation).filter_by(person_id=cai.id)).one()
    browser.send("members.end_affiliation", slug="strime", id=role.id)
    assert "Voted:" in browser.get("governance.ballot", id=ballot.id).main.text
    assert not session.scalar(select(OutgoingMail).where(OutgoingMail.text.contains("has left.")))
    make.Affiliation(person=cai, organisation=make.voting_member(), role="member")
    browser.sign_in(cai)
    assert "Voted:" not in browser.get("governance.ballot", id=ballot.id).main.text


@pytest.mark.both_databases
def test_a_deputy_from_elsewhere_is_asked_to_vote_only_while_they_may(
    app, browser, session, make, ballot
):
    kim = make.colleague(make.voting_member(), "representative")
    make.MembershipTerms(outside_deputies=True)
    browser.fill("governance.name_deputy", {"address": kim.email}, id=ballot.id, slug="strime")
    with app.app_context():
        jobs.open_and_close()
    browser.sign_in(kim)
    assert "Strime has not voted yet" in browser.get("site.desk").text
    session.scalars(select(Affiliation).filter_by(person_id=kim.id)).one().role = "member"
    browser.get("governance.cast_vote", id=ballot.id, slug="strime", expect=403)
    assert "Strime has not voted yet" not in browser.get("site.desk").text


@pytest.mark.parametrize("stays", [True, False])
def test_a_deputy_from_elsewhere_stays_while_they_represent_a_member(browser, make, ballot, stays):
    role = make.Affiliation(organisation=make.voting_member(), role="representative")
    kim, other = role.person, role.organisation
    if stays:
        make.Affiliation(person=kim, organisation=make.voting_member(), role="representative")
    make.MembershipTerms(outside_deputies=True)
    browser.fill("governance.name_deputy", {"address": kim.email}, id=ballot.id, slug="strime")
    browser.sign_in(make.colleague(other))
    browser.send("members.end_affiliation", slug=other.slug, id=role.id)
    told = select(OutgoingMail.id).where(OutgoingMail.subject.startswith("Strime has no deputy"))
    assert (browser.session.scalar(told) is None) is stays
    browser.sign_in(kim)
    browser.get("governance.cast_vote", id=ballot.id, slug="strime", expect=200 if stays else 404)


@pytest.mark.both_databases
def test_a_company_that_is_no_member_keeps_nobody_a_deputy(browser, session, make, ballot):
    role = make.Affiliation(organisation=make.voting_member(), role="representative")
    kim, other = role.person, role.organisation
    make.Affiliation(person=kim, organisation=make.Organisation(), role="administrator")
    make.MembershipTerms(outside_deputies=True)
    browser.fill("governance.name_deputy", {"address": kim.email}, id=ballot.id, slug="strime")
    browser.sign_in(make.colleague(other))
    browser.send("members.end_affiliation", slug=other.slug, id=role.id)
    browser.sign_in(kim)
    answer = {"chosen": str(ballot.options[0].id)}
    browser.send("governance.cast_vote", answer, id=ballot.id, slug="strime", expect=404)
    told = select(OutgoingMail.id).where(OutgoingMail.subject.startswith("Strime has no deputy"))
    assert session.scalar(told)


@pytest.fixture
def outsider(browser, make, ballot):
    """The role of another member's representative, who is to vote for Strime."""
    role = make.Affiliation(organisation=make.voting_member(), role="representative")
    make.MembershipTerms(outside_deputies=True)
    address = {"address": role.person.email}
    browser.fill("governance.name_deputy", address, id=ballot.id, slug="strime")
    return role


def letters_of_loss(session):
    told = select(OutgoingMail.text).where(OutgoingMail.subject.startswith("Strime has no deputy"))
    return [" ".join(text.split()) for text in session.scalars(told)]


@pytest.mark.both_databases
@pytest.mark.parametrize("phase", ["scheduled", "open", "voted"])
@pytest.mark.parametrize(("role", "status"), [("administrator", 302), ("member", 404)])
def test_a_deputy_stays_who_binds_what_their_company_is_merged_into(
    app, browser, session, make, ballot, outsider, phase, role, status
):
    survivor, duplicate = make.Organisation(), outsider.organisation
    make.Affiliation(person=outsider.person, organisation=survivor, role=role)
    answer = {"chosen": str(ballot.options[0].id)}
    browser.sign_in(outsider.person)
    if phase == "open":
        with app.app_context():
            jobs.open_and_close()
    if phase == "voted":
        browser.fill("governance.cast_vote", answer, id=ballot.id, slug=duplicate.slug)
    merge_organisations(app, session, make, survivor, duplicate)
    browser.send("governance.cast_vote", answer, id=ballot.id, slug="strime", expect=status)
    assert len(letters_of_loss(session)) == (status == 404)


@pytest.mark.both_databases
@pytest.mark.parametrize(("role", "status"), [("administrator", 302), ("member", 404)])
def test_a_deputy_from_elsewhere_stays_only_in_a_role_that_binds_the_member(
    browser, session, make, ballot, outsider, role, status
):
    kim, other = outsider.person, outsider.organisation
    make.Affiliation(person=kim, organisation=make.Organisation(), role="administrator")
    browser.sign_in(make.colleague(other))
    browser.send("members.change_role", {"role": role}, slug=other.slug, id=outsider.id)
    browser.sign_in(kim)
    answer = {"chosen": str(ballot.options[0].id)}
    browser.send("governance.cast_vote", answer, id=ballot.id, slug="strime", expect=status)
    told = ["no longer represents a member" in text for text in letters_of_loss(session)]
    assert told == ([True] if status == 404 else [])


def test_a_colleague_stays_deputy_in_another_role(browser, session, cai, ballot):
    for role in ("representative", "member"):
        id = session.scalar(select(Affiliation.id).filter_by(person_id=cai.id, ends_at=None))
        browser.send("members.change_role", {"role": role}, slug="strime", id=id)
    browser.sign_in(cai)
    vote(browser, ballot)


def test_a_deputy_hears_the_new_day_of_a_secret_vote(browser, session, make, strime, cai):
    ballot = make.ballot(secret=True, opens_at=days(10), closes_at=days(10.1))
    browser.sign_in(make.colleague(strime))
    dag = make.colleague(strime, "member")
    for each, deputy in ((ballot, cai), (make.ballot(body=ballot.body), dag)):
        named = {"colleague": str(deputy.id)}
        browser.fill("governance.name_deputy", named, id=each.id, slug="strime")
    browser.sign_in(make.staff("membership"))
    browser.press("governance.ballot", "Make it a draft again", id=ballot.id)
    day = days(5)
    times = {"opens_at": f"{day:%Y-%m-%d}T10:00", "closes_at": f"{day:%Y-%m-%d}T12:00"}
    browser.fill("governance.edit_ballot", times, id=ballot.id)
    browser.press("governance.ballot", "Announce the vote", id=ballot.id)
    letters = select(OutgoingMail.text).filter_by(recipient=cai.email).order_by(OutgoingMail.id)
    _first, second = session.scalars(letters)
    assert f"{day.day} {day:%B}" in " ".join(second.split())
    assert session.query(OutgoingMail).filter_by(person_id=dag.id).count() == 1


def test_namesakes_are_told_apart_for_who_names_the_deputy(browser, make, strime, cai, ballot):
    other = make.colleague(strime, "member", name="Cai")
    make.colleague(strime, "member", name="Dag")
    page = browser.get("governance.name_deputy", id=ballot.id, slug="strime")
    names = {each.text for each in page.select("#colleague option")[1:]}
    assert names == {f"Cai, {cai.email}", f"Cai, {other.email}", "Dag"}
    browser.sign_in(cai)
    browser.get("governance.name_deputy", id=ballot.id, slug="strime", expect=403)


@pytest.mark.parametrize("voter", ["member", "deputy"])
def test_a_deputy_from_elsewhere_reads_only_the_vote_that_they_cast(browser, make, voter):
    strime = make.voting_member(slug="strime")
    own, deputy = make.colleague(strime), make.colleague(make.voting_member(), "representative")
    ballot = make.ballot()
    make.MembershipTerms(outside_deputies=True)
    where = {"id": ballot.id, "slug": "strime"}
    browser.sign_in(own)
    browser.fill("governance.name_deputy", {"address": deputy.email}, **where)
    browser.sign_in(own if voter == "member" else deputy)
    browser.fill("governance.cast_vote", {"chosen": str(ballot.options[1].id)}, **where)
    for reader, reads in ((own, True), (deputy, voter == "deputy")):
        browser.sign_in(reader)
        page = browser.get("governance.ballot", id=ballot.id)
        assert ("Voted: Against" in page.text) is reads
        assert ("It has voted itself." in page.text) is not reads


def test_an_older_page_releases_no_deputy_whom_it_did_not_name(
    browser, another_browser, make, strime, cai, ballot
):
    where = {"id": ballot.id, "slug": "strime"}
    naming, removal = browser.get("governance.name_deputy", **where).select("main form")
    older = data_to_submit(naming) | {"colleague": str(cai.id)}
    dag = make.colleague(strime, "member", name="Dag")
    another_browser.sign_in(make.colleague(strime))
    another_browser.fill("governance.name_deputy", {"colleague": str(dag.id)}, **where)
    page = browser.send("governance.remove_deputy", data_to_submit(removal), expect=422, **where)
    assert "Dag was named as your deputy meanwhile" in page.text
    again = browser.send("governance.name_deputy", older, expect=422, **where).main
    assert "Deputy: Dag" in again.text
    browser.send("governance.name_deputy", data_to_submit(again.form), **where)
    assert "Deputy: Cai" in browser.get("governance.ballot", id=ballot.id).text


@pytest.mark.both_databases
@pytest.mark.parametrize("allowed", [True, False])
def test_deputies_from_elsewhere_go_when_the_statutes_allow_none(
    browser, session, make, ballot, outsider, allowed
):
    other = make.voting_member()
    own = make.colleague(other, "member")
    browser.sign_in(make.colleague(other))
    named = {"colleague": str(own.id)}
    browser.fill("governance.name_deputy", named, id=ballot.id, slug=other.slug)
    browser.sign_in(make.staff("membership"))
    browser.fill("members.membership_terms", {"outside_deputies": "y" if allowed else ""})
    told = [text for text in letters_of_loss(session) if "only your own people" in text]
    released = select(OutgoingMail).where(OutgoingMail.subject.startswith("You need not vote"))
    to_outsider = session.scalar(released.filter_by(person_id=outsider.person_id))
    assert (len(told), bool(to_outsider)) == ((0, False) if allowed else (1, True))
    browser.sign_in(outsider.person)
    browser.get("governance.cast_vote", id=ballot.id, slug="strime", expect=200 if allowed else 404)
    browser.sign_in(own)
    browser.get("governance.cast_vote", id=ballot.id, slug=other.slug)


def test_they_go_from_a_postponed_vote_too(browser, session, make, strime, ballot, outsider):
    make.Affiliation(person=outsider.person, organisation=strime, ends_at=days(-400))
    ballot.state, ballot.opens_at, ballot.closes_at = BallotState.DRAFT, days(-5), days(-2)
    browser.sign_in(make.staff("membership"))
    browser.fill("members.membership_terms", {"outside_deputies": ""})
    assert session.scalar(select(BallotDeputy)) is None


@pytest.mark.on_postgresql
@pytest.mark.parametrize("first", [0, 1])
def test_none_stays_who_is_named_at_that_moment(app, browser, session, make, ballot, first):
    kim, office = make.colleague(make.voting_member(), "representative"), Browser(app, session)
    make.MembershipTerms(outside_deputies=True)
    office.sign_in(make.staff("membership"))

    def prepare(who, endpoint, typed, **values):
        form = who.get(endpoint, **values).select_one("main form[method=post]")
        address, data = who.address(endpoint, **values), data_to_submit(form) | typed
        return lambda: who.client.post(address, data=data)

    clicks = (
        prepare(browser, "governance.name_deputy", {"address": kim.email}, id=ballot.id,
                slug="strime"),
        prepare(office, "members.membership_terms", {"outside_deputies": ""}),
    )  # fmt: skip
    session.commit()
    with meanwhile(app, clicks[1 - first], after=(audit, "record")):
        assert clicks[first]().status_code == 302
    assert session.scalar(select(BallotDeputy).filter_by(person_id=kim.id)) is None


@pytest.mark.parametrize("has_voted", [True, False])
def test_a_deputy_from_elsewhere_stays_when_the_deputy_of_another_vote_leaves(
    browser, session, make, cai, ballot, outsider, has_voted
):
    if has_voted:
        vote(browser, ballot)
    other = make.ballot(body=ballot.body)
    browser.fill("governance.name_deputy", {"colleague": str(cai.id)}, id=other.id, slug="strime")
    role = session.scalars(select(Affiliation).filter_by(person_id=cai.id)).one()
    browser.send("members.end_affiliation", slug="strime", id=role.id)
    assert session.scalars(select(BallotDeputy.person_id)).all() == [outsider.person_id]


@pytest.mark.parametrize("over", ["voted", "closed"])
def test_nobody_is_asked_for_another_deputy_once_it_is_too_late(
    browser, session, make, ballot, outsider, over
):
    if over == "voted":
        vote(browser, ballot)
    else:
        ballot.opens_at, ballot.closes_at = days(-5), days(-2)
    browser.sign_in(make.staff("membership"))
    browser.fill("members.membership_terms", {"outside_deputies": ""})
    assert letters_of_loss(session) == []


@pytest.mark.parametrize("account", [{"state": "blocked"}, {"verified_at": None}])
def test_who_cannot_sign_in_stands_in_for_no_other_member(browser, make, ballot, account):
    make.MembershipTerms(outside_deputies=True)
    named = {"address": make.colleague(make.voting_member(), **account).email}
    browser.fill("governance.name_deputy", named, id=ballot.id, slug="strime", expect=422)


def test_a_deputy_gets_no_letter_when_another_vote_opens(app, session, make, cai, ballot):
    other = make.ballot(body=ballot.body, title_en="Higher fees")
    session.commit()
    with app.app_context():
        jobs.open_and_close()
        jobs.write_to_voters()
    letters = select(OutgoingMail.person_id).where(OutgoingMail.subject.contains(other.title_en))
    readers = session.scalars(letters).all()
    assert readers
    assert cai.id not in readers
