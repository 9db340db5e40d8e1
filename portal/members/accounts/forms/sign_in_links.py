"""The forms of ways in. What an issuer says is asked for here, before anything is written."""

from collections.abc import Mapping
from hmac import compare_digest

from flask import current_app, session, url_for
from flask_babel import lazy_gettext as _
from wtforms import HiddenField

from portal.config import Issuer
from portal.core.errors import Refused, present
from portal.core.wording import Sentence
from portal.members.accounts import issuer_names, issuers
from portal.members.accounts.forms import throttling
from portal.members.accounts.forms.fields import email_field
from portal.members.accounts.issuers import Attempt, IssuerClaims
from portal.members.accounts.rules import sign_in_links
from portal.platform import limits, throttle, tokens
from portal.platform.auth.who import request_time
from portal.web.forms.form import Form

#: What a browser keeps, signed: that it asked for links, and which attempt it makes.
ASKED, ATTEMPT = "link", "issuer"
[ANSWERS] = limits.ISSUER_FROM.allowed


def known_issuers() -> Mapping[str, Issuer]:
    """Return the issuers that the settings name."""
    found: Mapping[str, Issuer] = current_app.config["ISSUERS"]
    return found


def issuer_of(key: str) -> Issuer:
    """Find an issuer. Raises Missing for one that the settings do not name."""
    return present(known_issuers().get(key))


def issuer_named(name: str) -> Issuer | None:
    """Find which issuer of the settings calls itself so, the one that does to the letter first."""
    known = known_issuers().values()
    same = [issuer for issuer in known if issuer.url == name]
    alike = (issuer for issuer in known if issuer_names.is_name_of(issuer.url, name))
    return next(iter([*same, *alike]), None)


def redirect_uri(issuer: Issuer) -> str:
    """Return the address at which an issuer sends people back to us."""
    return f"{current_app.config['BASE_URL']}{url_for('members.from_issuer', key=issuer.key)}"


def this_browser() -> str:
    """Return by what links know this browser; nothing if it asked for none."""
    return str(session.get(ASKED, ""))


def mark_browser() -> str:
    """Mark the browser as one that asked for a link, and return the mark."""
    return str(session.setdefault(ASKED, tokens.fresh()))


class LinkForm(Form):
    """Ask for a link that signs one in."""

    email = email_field(_("Your e-mail address"))

    def read(self) -> None:
        """Count the letter, whether the address is known or not."""
        super().read()
        if self.accepted:
            throttling.count_letter_home("sign-in-link", self.email.data)


class LinkUsedForm(Form):
    """The button behind which a link signs somebody in."""

    def read(self) -> None:
        """Take the letter back from the count of the network."""
        super().read()
        throttling.forget_letter("sign-in-link")


class AnswerForm(Form):
    """What an issuer sent somebody back with. It is looked at when its button is pressed."""

    code = HiddenField()
    state = HiddenField()
    iss = HiddenField()
    issuer: Issuer
    attempt: Attempt | None = None
    vouched: IssuerClaims | None = None
    problem: Sentence | None = None

    @classmethod
    def about(cls, issuer: Issuer) -> "AnswerForm":
        """Take over what stands in the address; the attempt is in the browser."""
        form = cls()
        form.issuer = issuer
        form.attempt = Attempt.kept(session.get(ATTEMPT))
        return form

    def read(self) -> None:
        """Ask the issuer for what its code stands for, and check every part of it."""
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
        except (issuers.InvalidAnswer, issuers.IssuerUnavailable, Over) as refusal:
            self.accepted, self.problem = False, refusal.reason

    def require_attempt(self) -> Attempt:
        """Return the attempt that this answer is of. Raises Over for another’s, or an old one."""
        attempt = self.attempt
        fits = (
            attempt is not None
            and attempt.issuer == self.issuer.key
            and compare_digest(attempt.state, self.state.data or "")
            and not attempt.is_over(now=request_time())
        )
        named = self.iss.data
        if named and not issuer_names.is_name_of(self.issuer.url, named):
            fits = False
        if attempt is None or not fits:
            raise Over(sign_in_links.ANSWER_OVER)
        return attempt


class Over(Refused):
    """An answer that belongs to no attempt of this browser, or comes too late."""
