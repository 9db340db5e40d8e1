"""The questions of a consultation are changed and put in order while it is a draft."""

from sqlalchemy import select

from portal.models import ConsultationQuestion


def test_options_in_one_language_are_changed_in_that_one_alone(browser, session, make):
    draft = make.Consultation(state="draft")
    browser.sign_in(make.staff("membership"))
    asked = {"label_nb": "Hva?", "kind": "choice", "options_nb": "Mesee\nKurs"}
    browser.fill("governance.add_consultation_question", asked, id=draft.id)
    question = session.scalars(select(ConsultationQuestion).filter_by(label_nb="Hva?")).one()
    mended = {"options_nb": "Kurs\nMesse\nReise"}
    browser.fill("governance.edit_consultation_question", mended, id=question.id)
    assert question.options == [{"en": each, "nb": each} for each in ("Kurs", "Messe", "Reise")]


def test_a_question_stands_at_the_place_that_it_is_given(browser, session, make):
    draft = make.Consultation(state="draft")

    def ids():
        session.expire_all()
        return {each.label_en: each.id for each in draft.questions}

    def add(label, **more):
        asked = {"label_en": label, "kind": "text", **more}
        browser.fill("governance.add_consultation_question", asked, id=draft.id)

    browser.sign_in(make.staff("membership"))
    for label in "ABCD":
        add(label)
    browser.fill("governance.edit_consultation_question", {"position": "1"}, id=ids()["C"])
    assert "".join(ids()) == "CABD"
    for label in "AC":
        browser.send("governance.remove_consultation_question", id=ids()[label])
    add("E")
    add("F", position="1")
    assert "".join(ids()) == "FBDE"
