"""The options of a question that is asked in one language can be changed in that one alone."""

from sqlalchemy import select

from portal.models import ConsultationQuestion


def test_the_other_language_follows(browser, session, make):
    draft = make.Consultation(state="draft")
    browser.sign_in(make.staff("membership"))
    asked = {"label_nb": "Hva?", "kind": "choice", "options_nb": "Mesee\nKurs"}
    browser.fill("governance.add_consultation_question", asked, id=draft.id)
    question = session.scalars(select(ConsultationQuestion).filter_by(label_nb="Hva?")).one()
    mended = {"options_nb": "Kurs\nMesse\nReise"}
    browser.fill("governance.edit_consultation_question", mended, id=question.id)
    assert question.options == [{"en": each, "nb": each} for each in ("Kurs", "Messe", "Reise")]
