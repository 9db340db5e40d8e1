"""Forms for sign-in by link and by OpenID Connect. Issuers are called here, before any write."""

from collections.abc import Mapping
from hmac import compare_digest

from flask import current_app, session, url_for
from flask_babel import lazy_gettext as _
from wtforms import HiddenField

from portal.config import Issuer
from portal.core.errors import Refused, require_found
from portal.core.wording import Sentence
from portal.members.accounts import issuer_names, issuers
from portal.members.accounts.forms import throttling
from portal.members.accounts.forms.fields import email_field
from portal.members.accounts.issuers import IssuerClaims, IssuerSignIn
from portal.members.accounts.rules import sign_in_links
from portal.platform import limits, throttle, tokens
from portal.platform.auth.who import request_time
from portal.web.forms.fields import FormKey
from portal.web.forms.form import Form

#: Session keys: the mark of a browser that asked for a link, and its OpenID Connect attempt.
BROWSER_MARK, ATTEMPT = "link", "issuer"
[ANSWERS] = limits.ISSUER_FROM.allowed


def known_issuers() -> Mapping[str, Issuer]:
    """Return the issuers that the settings name."""
    issuers_by_key: Mapping[str, Issuer] = current_app.config["ISSUERS"]
    return issuers_by_key


def issuer_of(key: str) -> Issuer:
    """Find an issuer. Raises Missing for one that the settings do not name."""
    return require_found(known_issuers().get(key))


def issuer_by_identifier(name: str) -> Issuer | None:
    """Find the configured issuer with this identifier; an exact match comes first."""
    known = known_issuers().values()
    same = [issuer for issuer in known if issuer.url == name]
    alike = (issuer for issuer in known if issuer_names.is_name_of(issuer.url, name))
    return next(iter([*same, *alike]), None)


def redirect_uri(issuer: Issuer) -> str:
    """Return the address at which an issuer sends people back to us."""
    return f"{current_app.config['BASE_URL']}{url_for('members.from_issuer', key=issuer.key)}"


def browser_mark() -> str:
    """Return the mark that binds links to this browser; nothing if it asked for none."""
    return str(session.get(BROWSER_MARK, ""))


def mark_browser() -> str:
    """Mark the browser as one that asked for a link, and return the mark."""
    return str(session.setdefault(BROWSER_MARK, tokens.new_secret()))


class LinkForm(Form):
    """Ask for a link that signs one in."""

    email = email_field(_("Your e-mail address"))
    key = FormKey()

    def read(self) -> None:
        """Count the letter, whether the address is known or not."""
        super().read()
        if self.accepted:
            throttling.count_letter_to_account("sign-in-link", self.email.data)


class LinkUsedForm(Form):
    """The button behind which a link signs somebody in."""

    def read(self) -> None:
        """Take the e-mail off the rate limit of this network."""
        super().read()
        throttling.forget_letter("sign-in-link")


class AnswerForm(Form):
    """The authorisation response of an issuer. It is checked when the form is submitted."""

    code = HiddenField()
    state = HiddenField()
    iss = HiddenField()
    issuer: Issuer
    attempt: IssuerSignIn | None = None
    vouched: IssuerClaims | None = None
    problem: Sentence | None = None

    @classmethod
    def about(cls, issuer: Issuer) -> "AnswerForm":
        """Read the response from the query string, and the attempt from the session."""
        form = cls()
        form.issuer = issuer
        form.attempt = IssuerSignIn.from_session(session.get(ATTEMPT))
        return form

    def read(self) -> None:
        """Exchange the code at the issuer, and validate the token."""
        super().read()
        if not self.accepted:
            return
        try:
            throttle.hit(ANSWERS, limits.ISSUER_FROM.counts, throttling.network())
            attempt = self.require_attempt()
            back, now = redirect_uri(self.issuer), request_time()
            code = self.code.data or ""
            self.vouched = issuers.exchange_code(self.issuer, attempt, code, back=back, now=now)
            throttle.take_back(ANSWERS, limits.ISSUER_FROM.counts, throttling.network())
        except (issuers.InvalidAnswer, issuers.IssuerUnavailable, StaleAttempt) as refusal:
            self.accepted, self.problem = False, refusal.reason

    def require_attempt(self) -> IssuerSignIn:
        """Return the attempt of this response. Raises StaleAttempt for a foreign or an old one."""
        attempt = self.attempt
        fits = (
            attempt is not None
            and attempt.issuer == self.issuer.key
            and compare_digest(attempt.state.encode(), (self.state.data or "").encode())
            and not attempt.is_over(now=request_time())
        )
        identifier = self.iss.data
        if identifier and not issuer_names.is_name_of(self.issuer.url, identifier):
            fits = False
        if attempt is None or not fits:
            raise StaleAttempt(sign_in_links.ANSWER_OVER)
        return attempt


class StaleAttempt(Refused):
    """An answer that belongs to no attempt of this browser, or comes too late."""
