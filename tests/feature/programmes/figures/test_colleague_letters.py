"""A colleague who got the link has no account that says which language they read."""

from sqlalchemy import select

from portal.models import OutgoingMail


def test_later_letters_are_in_the_language_of_the_companys_contact(
    browser, session, figure_request, link, founder, team, later, run_jobs
):
    founder.language = browser.language = "nb"
    browser.fill("figures.hand_over", {"email": "regnskap@nordlys.example"}, token=link)
    browser.language = "en"
    browser.sign_in(team)
    browser.send("programmes.send_figures_letter", id=figure_request.id)
    later(2026, 3, 20)
    run_jobs()
    theirs = select(OutgoingMail.language).filter_by(recipient="regnskap@nordlys.example")
    assert session.scalars(theirs).all() == ["nb", "nb", "nb"]
