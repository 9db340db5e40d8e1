"""What a company reads of its aid in its own timeline."""


def test_it_reads_of_a_link_but_not_how_staff_know(browser, make):
    make.AidScheme()
    make.Organisation(display_name="Fjord Holding")
    colleague = make.colleague(make.Organisation(slug="fjordlyd"), "member")
    browser.sign_in(make.staff("programmes"))
    answers = {"parent": "Fjord Holding", "valid_from": "2026-01-01", "basis": "In confidence."}
    browser.fill("aid.add_link", answers, slug="fjordlyd")
    browser.sign_in(colleague)
    timeline = browser.get("members.organisation", slug="fjordlyd").select_one("#timeline").text
    assert "Control by another company proposed" in timeline
    assert "In confidence" not in timeline
