"""What voters read about candidates where they cast their vote."""


def test_the_form_says_what_was_written_about_candidates(browser, make):
    election = make.Ballot(kind="election", state="scheduled", seats_body=make.Body())
    liv = make.Person(name="Liv Moe")
    make.BallotOption(ballot=election, answer="candidate", person=liv, about="Runs a studio.")
    browser.sign_in(make.colleague(make.voting_member(slug="strime"), "representative"))
    page = browser.get("governance.cast_vote", id=election.id, slug="strime")
    assert "Liv MoeRuns a studio." in page.main.text
