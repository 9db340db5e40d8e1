"""What is pasted into a form is read as it was meant, in every class of field."""

from flask import request
from wtforms import EmailField, PasswordField, SelectField

from portal.core.addresses import email_address
from portal.web.forms.fields import Prose, TrimmedField, WholeField
from portal.web.forms.form import Form

PASTED = {
    "text": "Three signed\x0bNo churn\x0bDanish first\r\n",
    "name": "Åse\u200b O\xadds\u00a0 Moe\x0b",
    "email": "Åse Moe <Ase@Firma.no\u200b>",
    "number": "\u200e1\u202f200 ",
    "choice": "nordic\ufeff",
    "password": "three\u200b words\xad here",
}


class PastedForm(Form):
    text = Prose()
    name = TrimmedField()
    email = EmailField(filters=[email_address])
    number = WholeField()
    choice = SelectField(choices=["nordic"])
    password = PasswordField()


def test_every_field_takes_what_is_pasted(app):
    with app.test_request_context(method="POST", data=PASTED):
        form = PastedForm()
        assert form.validate()
    assert form.data == {
        "text": "Three signed\nNo churn\nDanish first",
        "name": "Åse Ods Moe",
        "email": "ase@firma.no",
        "number": 1200,
        "choice": "nordic",
        "password": PASTED["password"],
    }


def test_a_choice_in_an_address_is_read_the_same(app):
    with app.test_request_context("/members?size=under_10%E2%80%8B%20&place=A%CC%8Alesund"):
        assert request.args.to_dict() == {"size": "under_10", "place": "Ålesund"}
