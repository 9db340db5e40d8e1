"""Signing in: the same answer, after the same work, for every wrong try."""

from uuid import UUID

from flask_babel import lazy_gettext as _
from sqlalchemy import select
from wtforms import PasswordField, SelectField
from wtforms.fields import SelectChoice
from wtforms.validators import InputRequired

from portal.extensions import db
from portal.members.accounts.forms import throttling
from portal.members.accounts.forms.fields import CURRENT, email_field
from portal.members.accounts.service import sessions
from portal.models import EmailAddress, Person, PersonState
from portal.platform import demo, passwords
from portal.platform.auth.who import current_actor, request_time
from portal.platform.language import translate_sentence
from portal.web.forms.form import Form


class ActForForm(Form):
    """Choose the organisation to act for."""

    organisation = SelectField(_("Acting for"), [InputRequired(_("Choose one."))])

    @classmethod
    def about(cls, *_subjects: object) -> "ActForForm":
        """Offer the organisations that this person belongs to."""
        form = cls()
        standings = current_actor().standings
        form.organisation.choices = [
            SelectChoice(str(s.organisation_id), s.organisation_name) for s in standings
        ]
        return form

    def chosen_organisation_id(self) -> UUID:
        """Return the organisation that was chosen."""
        return UUID(self.organisation.data)


class SignInForm(Form):
    """Address and password."""

    email = email_field(_("E-mail address"))
    password = PasswordField(
        _("Password"), [InputRequired(_("Write your password."))], render_kw=CURRENT
    )
    proof: sessions.Proof | None = None

    def read(self) -> None:
        """Check the password before anything is written, and note a refused try beside it."""
        super().read()
        if not self.accepted:
            return
        person = db.session.execute(
            select(
                Person.id, Person.email, Person.password_hash, Person.state, Person.browsers_from
            )
            .join(EmailAddress, EmailAddress.person_id == Person.id)
            .where(EmailAddress.address == self.email.data)
        ).first()
        person_id = person.id if person else None
        since = person.browsers_from if person else None
        throttling.count_sign_in(person_id, self.email.data, browsers_from=since)
        fits = passwords.verify_password(
            person.password_hash if person else None, self.password.data
        )
        may = person is not None and person.state is PersonState.ACTIVE
        if person and fits and may and demo.may_sign_in(person.email):
            throttling.forget_sign_in(person.id, person.email, browsers_from=since)
            self.prove(person.id, person.password_hash)
        else:
            sessions.record_failed_sign_in(person_id, now=request_time())
            self.accepted = False
            self.password.errors = [translate_sentence(sessions.WRONG)]

    def prove(self, person_id: UUID, password_hash: str) -> None:
        """Remember which hash the password fitted, and make a better one if that is outdated."""
        outdated = passwords.is_outdated(password_hash)
        new_hash = passwords.hash_password(self.password.data) if outdated else None
        self.proof = sessions.Proof(
            person_id=person_id,
            password_hash=password_hash,
            new_hash=new_hash,
        )
