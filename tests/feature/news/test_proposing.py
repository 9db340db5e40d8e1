"""How members propose news about themselves, and what editors answer."""

import pytest
from sqlalchemy import select, update

from portal.models import Affiliation, Article, OutgoingMail, PersonState
from tests.factories.base import days
from tests.factories.members import LONG_AGO
from tests.feature.governance.merges import merge_people
from tests.support.browser import data_to_submit
from tests.support.own_data import in_copy

WORDS = {
    "title": "We won a prize",
    "standfirst": "For the best subtitles.",
    "body": "In Amsterdam.",
}


@pytest.fixture
def ours(browser, colleague):
    browser.sign_in(colleague)
    return browser


@pytest.fixture
def theirs(another_browser, editor):
    another_browser.sign_in(editor)
    return another_browser


@pytest.fixture
def proposal(ours, session):
    ours.fill("news.propose", WORDS)
    return session.scalars(select(Article)).one()


def subjects(session):
    to_proposer = OutgoingMail.recipient == "kari@fjord.example"
    query = select(OutgoingMail.subject).where(to_proposer)
    return session.scalars(query.order_by(OutgoingMail.created_at, OutgoingMail.id)).all()


def test_a_proposal_is_received_and_stands_on_both_desks(ours, theirs, session, proposal, member):
    assert (proposal.state, proposal.byline) == ("proposed", "Fjord Media")
    assert [each.slug for each in proposal.organisations] == ["fjord-media"]
    assert subjects(session) == ["We received your news: “We won a prize”"]
    page = ours.get("news.proposal", id=proposal.id)
    assert page.select_one(".lead .status").text == "Proposed"
    assert "In Amsterdam." in page.select_one(".prose").text
    assert "Your news: “We won a prize”" in ours.get("site.desk").text
    assert "Review “We won a prize”" in theirs.get("site.desk").text
    assert [a.text for a in ours.get("news.proposals").select(".rows a")] == ["We won a prize"]


@pytest.mark.parametrize("field", ["alternative", "credit"])
def test_a_picture_that_a_preview_lost_is_missed(ours, session, field):
    described = WORDS | {field: "The prize"}
    page = ours.fill("news.propose", described, expect=422)
    assert "Choose the picture again" in page.select_one("#picture-error").text
    assert session.scalars(select(Article)).all() == []


def test_each_editor_hears_of_a_proposal_once(ours, make, session, editor):
    second = make.staff("editor")
    make.StaffGrant(role="editor", ends_at=days(-1))
    make.staff("programmes")
    ours.fill("news.propose", WORDS)
    article = session.scalars(select(Article)).one()
    ours.fill("news.edit_proposal", {"title": "We won two prizes"}, id=article.id)
    letters = session.scalars(select(OutgoingMail)).all()
    told = [each for each in letters if "proposes news" in each.subject]
    assert {each.recipient for each in told} == {editor.email, second.email}
    assert len(told) == 2
    assert told[0].subject == "Fjord Media proposes news: “We won a prize”"
    assert f"/news/manage/{article.id}" in told[0].text


def test_without_editors_those_who_run_the_portal_hear_of_it(ours, make, session):
    head = make.staff("administrator")
    ours.fill("news.propose", WORDS)
    assert (
        session.scalar(select(OutgoingMail.subject).where(OutgoingMail.recipient == head.email))
        == "Fjord Media proposes news: “We won a prize”"
    )


def test_a_title_alone_is_nothing_to_take_up(ours, session):
    page = ours.fill("news.propose", WORDS | {"body": ""}, expect=422)
    assert "Write the story itself." in page.select_one("#body-error").text
    assert page.select_one("#title")["value"] == "We won a prize"
    assert session.scalars(select(Article)).all() == []


def test_a_proposal_is_not_changed_into_a_title_alone(ours, proposal):
    page = ours.fill("news.edit_proposal", {"body": ""}, id=proposal.id, expect=422)
    assert "Write the story itself." in page.select_one("#body-error").text


def test_a_proposal_is_no_news_yet(ours, proposal):
    ours.get("news.story", slug=proposal.slug, expect=404)
    assert "We won a prize" not in ours.get("news.index").text


def test_a_proposal_becomes_a_story_and_its_proposer_follows_it(ours, theirs, session, proposal):
    theirs.press("news.article", "Take it up", id=proposal.id)
    page = ours.get("news.proposal", id=proposal.id)
    assert page.select_one(".lead .status").text == "Draft"
    theirs.fill("news.edit_text", {"body": "Unpolished words."}, id=proposal.id)
    assert "Unpolished words." not in ours.get("news.proposal", id=proposal.id).text
    theirs.press("news.article", "Send to review", id=proposal.id)
    theirs.fill("news.publish", id=proposal.id)
    page = ours.get("news.proposal", id=proposal.id)
    assert page.select_one(".lead .status").text == "Published"
    assert page.select_one(f"a[href='/news/{proposal.slug}']")
    assert subjects(session) == [
        "We received your news: “We won a prize”",
        "We take up your news: “We won a prize”",
        "Your news is published: “We won a prize”",
    ]


def test_of_a_story_that_is_scheduled_it_is_not_said_that_it_is_published(
    ours, theirs, session, proposal
):
    theirs.press("news.article", "Take it up", id=proposal.id)
    theirs.fill("news.edit_text", {"title": "A headline of the editors"}, id=proposal.id)
    theirs.press("news.article", "Send to review", id=proposal.id)
    theirs.fill("news.publish", {"at": "2199-01-20T09:00", "zone": "UTC"}, id=proposal.id)
    assert subjects(session)[-1] == "Your news will be published: “We won a prize”"
    page = ours.get("news.proposal", id=proposal.id)
    assert "In Amsterdam." in page.select_one(".prose").text, "what one sent stays there to read"
    theirs.send("news.call_back", id=proposal.id)
    assert subjects(session)[-1] == "Your news is not published yet: “We won a prize”"
    theirs.fill("news.archive", id=proposal.id)
    assert subjects(session)[-1] == "Your news is not published: “We won a prize”"


def test_of_a_story_that_was_out_it_is_never_said_that_it_was_not(theirs, session, proposal):
    theirs.press("news.article", "Take it up", id=proposal.id)
    theirs.press("news.article", "Send to review", id=proposal.id)
    theirs.fill("news.publish", id=proposal.id)
    theirs.fill("news.archive", id=proposal.id)
    theirs.send("news.restore", id=proposal.id)
    theirs.fill("news.archive", id=proposal.id)
    assert subjects(session)[-1] == "Your news is published: “We won a prize”"


def test_a_proposer_hears_that_it_is_put_away_though_another_article_was_before(
    theirs, make, session, proposal
):
    theirs.press("news.article", "Take it up", id=proposal.id)
    theirs.fill("news.archive", id=make.article().id)
    assert "Fjord Media proposed it, and waits" in theirs.get("site.desk").text
    theirs.fill("news.archive", id=proposal.id)
    assert subjects(session)[-1] == "Your news is not published: “We won a prize”"


def test_who_was_named_a_day_after_the_archive_hears_that_it_is_put_away_again(
    theirs, session, proposal
):
    theirs.press("news.article", "Take it up", id=proposal.id)
    theirs.fill("news.archive", id=proposal.id)
    theirs.send("news.restore", id=proposal.id)
    theirs.press("news.article", "Send to review", id=proposal.id)
    theirs.fill("news.publish", {"at": "2199-01-20T09:00", "zone": "UTC"}, id=proposal.id)
    theirs.fill("news.archive", id=proposal.id)
    assert subjects(session)[-1] == "Your news is not published: “We won a prize”"


def test_the_page_of_the_organisation_tells_the_outcome_in_its_own_words(
    ours, theirs, member, proposal
):
    theirs.press("news.article", "Take it up", id=proposal.id)
    theirs.fill("news.edit_text", {"title": "A headline of the editors"}, id=proposal.id)
    theirs.press("news.article", "Send to review", id=proposal.id)
    theirs.fill("news.publish", id=proposal.id)
    told = ours.get("members.organisation", slug=member.slug).select_one(".timeline").text
    assert "A headline of the editors" not in told
    for said in ("News proposed", "Proposed news taken up by the editors", "News published"):
        assert said in told
    assert told.count("We won a prize") == 3


def test_a_proposal_is_declined_with_a_reason_that_the_proposer_reads(
    ours, theirs, session, proposal
):
    theirs.fill("news.decline", {"reason": ""}, id=proposal.id, expect=422)
    theirs.fill("news.decline", {"reason": "We told it last week."}, id=proposal.id)
    page = ours.get("news.proposal", id=proposal.id)
    assert "We told it last week." in page.text
    assert "In Amsterdam." in page.text
    letter = session.scalars(select(OutgoingMail).order_by(OutgoingMail.created_at.desc())).first()
    assert letter.subject == "About your news: “We won a prize”"
    assert "We told it last week." in letter.text
    assert letter.recipient == "kari@fjord.example"
    theirs.press("news.article", "Take it up", id=proposal.id)
    assert subjects(session)[-1] == "We take up your news: “We won a prize”"


def test_a_proposal_is_changed_and_withdrawn_until_it_is_answered(ours, theirs, proposal):
    ours.fill("news.edit_proposal", {"title": "We won two prizes"}, id=proposal.id)
    assert "We won two prizes" in theirs.get("site.desk").text
    ours.press("news.proposal", "Withdraw the proposal", id=proposal.id)
    assert proposal.state == "withdrawn"
    ours.get("news.edit_proposal", id=proposal.id, expect=409)
    theirs.send("news.take_up", id=proposal.id, expect=409)


def test_who_may_see_and_change_a_proposal(another_browser, make, member, proposal):
    people = {
        make.colleague(member, "member"): (200, 403),
        make.colleague(member, "representative"): (200, 200),
        make.colleague(make.Organisation()): (404, 404),
        make.staff("programmes"): (404, 404),
        make.staff("editor"): (200, 403),
    }
    for person, (sees, edits) in people.items():
        another_browser.sign_in(person)
        another_browser.get("news.proposal", id=proposal.id, expect=sees)
        another_browser.get("news.edit_proposal", id=proposal.id, expect=edits)


def test_only_members_propose(browser, make, session):
    company = make.Organisation()
    former = make.Membership(organisation=company)
    make.MembershipPeriod(membership=former, from_on=days(-800).date(), to_on=days(-435).date())
    browser.sign_in(make.colleague(company))
    page = browser.get("news.propose")
    assert ("Only members propose news" in page.text, page.select("main form")) == (True, [])
    about = {"organisation_id": str(company.id), "language": "en"}
    page = browser.send("news.propose", WORDS | about, expect=409)
    assert "Only members propose news" in page.text
    browser.sign_in(make.Person())
    browser.get("news.propose", expect=403)
    assert session.scalars(select(Article)).all() == []


def test_nobody_proposes_for_others(ours, make, session):
    other = make.Organisation()
    answers = WORDS | {"language": "en", "organisation_id": str(other.id)}
    ours.send("news.propose", answers, expect=422)
    assert session.scalars(select(Article)).all() == []


def test_who_left_sees_nothing_of_it_any_more(ours, session, proposal):
    ours.get("news.proposal", id=proposal.id)
    session.execute(update(Affiliation).values(ends_at=LONG_AGO))
    ours.get("news.proposal", id=proposal.id, expect=404)


@pytest.mark.parametrize("gone", ["left", "blocked"])
def test_representatives_hear_the_answer_in_place_of_a_proposer_who_is_gone(
    theirs, session, make, member, colleague, proposal, gone
):
    if gone == "left":
        session.execute(update(Affiliation).values(ends_at=LONG_AGO))
    else:
        colleague.state = PersonState.BLOCKED
    boss = make.colleague(member, "representative")
    theirs.fill("news.decline", {"reason": "We told it last week."}, id=proposal.id)
    answers = select(OutgoingMail).where(OutgoingMail.subject.startswith("About your news"))
    [letter] = session.scalars(answers)
    assert letter.recipient == boss.email
    assert "because you represent Fjord Media" in letter.text


def test_what_a_representative_changed_is_what_was_sent(ours, theirs, make, member, proposal):
    ours.sign_in(make.colleague(member, "representative"))
    ours.fill("news.edit_proposal", {"body": "In Rotterdam."}, id=proposal.id)
    theirs.press("news.article", "Take it up", id=proposal.id)
    theirs.fill("news.edit_text", {"body": "Unpolished words."}, id=proposal.id)
    assert "In Rotterdam." in ours.get("news.proposal", id=proposal.id).text


def test_what_was_sent_stays_whoever_joins_the_staff(ours, theirs, make, member, proposal):
    chair = make.colleague(member, "representative")
    ours.sign_in(chair)
    ours.fill("news.edit_proposal", {"body": "In Rotterdam."}, id=proposal.id)
    theirs.press("news.article", "Take it up", id=proposal.id)
    make.StaffGrant(person=chair, role="events")
    ours.sign_in(make.colleague(member))
    assert "In Rotterdam." in ours.get("news.proposal", id=proposal.id).text


def test_what_a_proposer_writes_as_an_editor_is_not_what_was_sent(
    theirs, make, member, editor, session
):
    make.Affiliation(person=editor, organisation=member)
    theirs.fill("news.propose", WORDS)
    id = session.scalar(select(Article.id))
    theirs.press("news.article", "Take it up", id=id)
    theirs.fill("news.edit_text", {"body": "Unpolished words."}, id=id)
    theirs.sign_in(make.colleague(member))
    page = theirs.get("news.proposal", id=id).text
    assert ("In Amsterdam." in page, "Unpolished words." in page) == (True, False)


def test_proposers_read_their_own_last_title_until_it_is_out(ours, theirs, proposal, session):
    ours.fill("news.edit_proposal", {"title": "We won second prize"}, id=proposal.id)
    theirs.press("news.article", "Take it up", id=proposal.id)
    theirs.fill("news.edit_text", {"title": "Weak story"}, id=proposal.id)
    assert [a.text for a in ours.get("news.proposals").select(".rows a")] == ["We won second prize"]
    theirs.fill("news.archive", id=proposal.id)
    assert "Your news is not published: “We won second prize”" in str(subjects(session))


def test_the_address_does_not_tell_a_title_that_was_corrected(ours, session):
    ours.fill("news.propose", WORDS | {"title": "We sign with Nordlys"})
    article = session.scalars(select(Article)).one()
    for change in ({"title": "We sign with a customer"}, {"body": "In Bergen."}):
        ours.fill("news.edit_proposal", change, id=article.id)
        assert article.slug == "we-sign-with-a-customer"
    ours.send("news.withdraw", id=article.id)
    assert "was withdrawn" in ours.get("news.edit_proposal", id=article.id, expect=409).text


@pytest.mark.both_databases
@pytest.mark.parametrize("leaves", [True, False])
def test_a_copy_has_the_answer_only_while_the_proposer_belongs(
    app, browser, session, make, member, leaves
):
    anna = make.colleague(member, "member")
    browser.sign_in(anna)
    browser.fill("news.propose", WORDS)
    id = session.scalars(select(Article.id)).one()
    role = session.scalar(select(Affiliation).filter_by(person_id=anna.id))
    browser.sign_in(make.colleague(member, "administrator"))
    if leaves:
        browser.fill("members.end_affiliation", slug=member.slug, id=role.id)
    browser.fill("news.edit_proposal", {"title": "We are sold"}, id=id)
    browser.sign_in(make.staff("editor"))
    browser.fill("news.decline", {"reason": "Sign first."}, id=id)
    browser.sign_in(anna)
    browser.get("news.proposal", id=id, expect=404 if leaves else 200)
    [row] = in_copy(app, anna, "articles")
    told = (None, None, None) if leaves else ("we-are-sold", "declined", "Sign first.")
    assert (row["slug"], row["state"], row["answer"]) == told


@pytest.mark.both_databases
@pytest.mark.parametrize("belongs", [True, False])
@pytest.mark.parametrize("key", ["articles", "help_requests", "membership_applications"])
def test_a_copy_follows_what_a_merged_account_sent_while_its_person_belongs(
    app, session, make, key, belongs
):
    firm = make.Organisation()
    old, colleague = make.colleague(firm), make.colleague(firm)
    make.Article(author=old, proposed_for_id=firm.id, state="proposed")
    make.HelpRequest(organisation=firm, asked_by=old)
    make.MembershipApplication(organisation=firm, applicant=old, sent=True)
    merge_people(app, session, make, colleague if belongs else make.Person(), old)
    [row] = in_copy(app, old, key)
    assert bool(row["state"]) is belongs


def test_a_proposer_whose_account_was_merged_hears_the_answer(
    app, theirs, session, make, member, colleague, proposal
):
    make.colleague(member, "representative")
    kept = make.colleague(member, "member")
    merge_people(app, session, make, kept, colleague)
    theirs.fill("news.decline", {"reason": "We told it last week."}, id=proposal.id)
    answers = select(OutgoingMail).where(OutgoingMail.subject.startswith("About your news"))
    [letter] = session.scalars(answers)
    assert letter.recipient == kept.email
    assert "because you proposed news for Fjord Media" in letter.text


@pytest.mark.both_databases
def test_a_copy_does_not_tell_the_title_of_the_editors_until_it_is_out(
    app, at, theirs, colleague, proposal
):
    theirs.press("news.article", "Take it up", id=proposal.id)
    theirs.fill("news.edit_text", {"title": "Weak story"}, id=proposal.id)
    assert [row["slug"] for row in in_copy(app, colleague, "articles")] == [None]
    theirs.press("news.article", "Send to review", id=proposal.id)
    theirs.fill("news.publish", {"at": f"{days(3):%Y-%m-%dT%H:%M}"}, id=proposal.id)
    assert [row["slug"] for row in in_copy(app, colleague, "articles")] == [None]
    at(days(4))
    assert [row["slug"] for row in in_copy(app, colleague, "articles")] == ["weak-story"]


def test_a_proposal_that_was_rewritten_meanwhile_is_not_declined_unread(ours, theirs, proposal):
    answers = data_to_submit(theirs.get("news.decline", id=proposal.id).select_one("main form"))
    ours.fill("news.edit_proposal", {"body": "In Amsterdam, among forty."}, id=proposal.id)
    page = theirs.send(
        "news.decline", answers | {"reason": "Too thin."}, id=proposal.id, expect=422
    )
    assert ("saved this while you were writing" in page.text, proposal.state) == (True, "proposed")
    theirs.send("news.decline", data_to_submit(page.select_one("main form")), id=proposal.id)
    assert proposal.answer == "Too thin."
