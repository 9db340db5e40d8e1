"""Pages for sign-in by an e-mailed link, and by OpenID Connect."""

from flask import flash, redirect, render_template, request, session, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.config import Issuer
from portal.core.errors import Refused
from portal.core.wording import Sentence
from portal.members.accounts import issuers, policy
from portal.members.accounts.forms.accounts import INTRODUCED
from portal.members.accounts.forms.sign_in_links import (
    ATTEMPT,
    AnswerForm,
    LinkForm,
    LinkUsedForm,
    browser_mark,
    issuer_by_identifier,
    issuer_of,
    known_issuers,
    mark_browser,
    redirect_uri,
)
from portal.members.accounts.issuers import IssuerClaims, IssuerSignIn
from portal.members.accounts.queries import sign_in_links as sign_in_links_queries
from portal.members.accounts.rules import sign_in_links as sign_in_links_rules
from portal.members.accounts.service import sign_in_links as sign_in_links_service
from portal.members.accounts.views.redirects import next_path, url_with_next
from portal.members.accounts.views.sign_in import current_visitor, start_browser_session
from portal.members.blueprint import bp
from portal.models import Actor, IssuerIdentity, SignInLink
from portal.platform import demo
from portal.platform.language import chosen_language, translate_sentence
from portal.web.access import (
    allows,
    current_actor,
    everyone,
    find_actor_if_known,
    request_time,
    sees,
    signed_in,
)
from portal.web.forms.form import Form


@bp.route("/sign-in/link", methods=["GET", "POST"])
@everyone(form=LinkForm)
def ask_for_link(form: LinkForm) -> ResponseReturnValue:
    """Send a link that signs its reader in, if the address is known."""
    browser, after = mark_browser(), next_path()  # on opening: a double click loses one answer
    if not form.accepted:
        return form.page("members/sign_in/ask_for_link.html", after=after)
    email, key = form.email.data, form.key.data
    sign_in_links_service.ask_for_link(email, browser=browser, after=after, key=key)
    return redirect(url_with_next(".link_sent"))


@bp.get("/sign-in/link-sent")
@everyone
def link_sent() -> ResponseReturnValue:
    """Say that a link is on its way, if the address is known."""
    return render_template("members/sign_in/link_sent.html", after=next_path())


def link_by_letter(token: str, *, actor: Actor | None) -> SignInLink:
    """Find the link that somebody opened. Raises Refused for one that does not work here."""
    link = sign_in_links_queries.sign_in_link(token)
    row = sign_in_links_service.require_usable_link(
        link, browser=browser_mark(), now=request_time()
    )
    if not demo.may_sign_in(row.person.email):
        raise Refused(sign_in_links_rules.LINK_OVER)
    return row


@bp.route("/sign-in/link/<token>", methods=["GET", "POST"])
@sees(on=link_by_letter, form=LinkUsedForm, public=True)
def enter_by_link(row: SignInLink, form: LinkUsedForm) -> ResponseReturnValue:
    """Let somebody in; mail scanners open links, so it takes a button."""
    if not form.accepted:
        return form.page("members/sign_in/link.html", name=row.person.name)
    visitor, before = current_visitor(row.person_id), find_actor_if_known()
    entered = sign_in_links_service.enter_by_link(
        row, visitor=visitor, replacing=before, language=chosen_language(), now=request_time()
    )
    return start_browser_session(entered)


def issuer_by_key(key: str, *, actor: Actor | None) -> Issuer:
    """Find an issuer that the settings name; everybody may know of it."""
    return issuer_of(key)


@bp.get("/sign-in/with/<key>")
@sees(on=issuer_by_key, public=True)
def with_issuer(issuer: Issuer) -> ResponseReturnValue:
    """Send somebody to an issuer to sign in."""
    return redirect(begin_attempt(issuer, after=next_path()))


def begin_attempt(issuer: Issuer, *, person: str = "", after: str = "") -> str:
    """Begin an attempt, which this browser keeps. Return where one signs in at the issuer."""
    attempt = IssuerSignIn.begin(issuer, now=request_time(), person=person, after=after)
    address = issuers.authorisation_url(issuer, attempt, back=redirect_uri(issuer))
    session[ATTEMPT] = attempt.to_session()
    return address


@bp.route("/sign-in/from/<key>", methods=["GET", "POST"])
@sees(on=issuer_by_key, form=AnswerForm, public=True)
def from_issuer(issuer: Issuer, form: AnswerForm) -> ResponseReturnValue:
    """Handle an issuer's response; a GET consumes nothing, so it takes a button."""
    if form.problem:
        return show_refusal(issuer, translate_sentence(form.problem))
    if request.method != "POST" and not request.args.get("code"):
        return show_refusal(
            issuer, translate_sentence(Sentence(issuers.STOPPED, {"issuer": issuer.name}))
        )
    if not form.accepted or form.vouched is None or form.attempt is None:
        return show_confirmation(issuer, form)
    session.pop(ATTEMPT, None)
    sign_in_links_service.consume_answer(form.attempt, now=request_time())
    if form.attempt.person:
        return link_from_callback(issuer, form.vouched, person=form.attempt.person)
    return sign_in_linked(issuer, form.vouched)


def show_confirmation(issuer: Issuer, form: AnswerForm) -> ResponseReturnValue:
    """Show the button that submits the issuer's response."""
    if request.method != "POST":
        for name in ("code", "state", "iss"):
            form[name].data = request.args.get(name, "")
    linking = form.attempt is not None and bool(form.attempt.person)
    after = form.attempt.after if form.attempt else ""
    return form.page("members/sign_in/answered.html", issuer=issuer, linking=linking, after=after)


def show_refusal(issuer: Issuer, why: str) -> ResponseReturnValue:
    """Say what went wrong, and which ways are still open."""
    return render_template("members/sign_in/refused.html", issuer=issuer, why=why), 409


def sign_in_linked(issuer: Issuer, vouched: IssuerClaims) -> ResponseReturnValue:
    """Sign in a linked identity; explain to anybody else what to do."""
    identity = sign_in_links_queries.identity_by_subject(vouched.issuer, vouched.subject)
    if identity is None:
        session[INTRODUCED] = {"name": vouched.name, "email": vouched.email}
        return redirect(url_for(".unknown_identity", key=issuer.key))
    if not demo.may_sign_in(identity.person.email):
        raise Refused(sign_in_links_rules.ANSWER_OVER)
    visitor, before = current_visitor(identity.person_id), find_actor_if_known()
    return start_browser_session(
        sign_in_links_service.enter_by_issuer(
            identity, visitor=visitor, replacing=before, now=request_time()
        )
    )


def link_from_callback(
    issuer: Issuer, vouched: IssuerClaims, *, person: str
) -> ResponseReturnValue:
    """Link an account to that of whoever began, if they are still signed in here."""
    actor = current_actor()
    if str(actor.id) != person or actor.barred or not policy.links_identity(actor, issuer):
        raise Refused(sign_in_links_rules.ANSWER_OVER)
    sign_in_links_service.link_identity(vouched, issuer, actor=actor, now=request_time())
    flash(_("%(issuer)s signs you in from now on.", issuer=issuer.name))
    return redirect(url_for(".identities"))


@bp.get("/sign-in/unknown/<key>")
@sees(on=issuer_by_key, public=True)
def unknown_identity(issuer: Issuer) -> ResponseReturnValue:
    """Explain to somebody whom an issuer knows and we do not how to go on."""
    return render_template("members/sign_in/unknown.html", issuer=issuer)


@bp.get("/account/identities")
@signed_in(may=policy.has_confirmed_email, fresh=True)
def identities() -> ResponseReturnValue:
    """List somebody's linked identities, and the issuers that can be linked."""
    linked = sign_in_links_queries.identities(current_actor().id)
    linked_issuers = {identity.issuer: issuer_by_identifier(identity.issuer) for identity in linked}
    names = {name: issuer.name for name, issuer in linked_issuers.items() if issuer}
    others = [
        issuer for issuer in known_issuers().values() if issuer not in linked_issuers.values()
    ]
    return render_template(
        "members/sign_in/identities.html", linked=linked, names=names, others=others
    )


@bp.get("/account/identities/<key>/link")
@allows(policy.links_identity, on=issuer_by_key, fresh=True)
def link_identity(issuer: Issuer) -> ResponseReturnValue:
    """Send somebody to an issuer, to link their account there.

    A page leads there: one may come from a form, and browsers follow no redirect of a form to
    elsewhere, since our policy lets forms be sent to us alone.
    """
    address = begin_attempt(issuer, person=str(current_actor().id))
    return render_template("members/sign_in/onward.html", issuer=issuer, address=address)


@bp.post("/account/identities/<uuid:id>/unlink")
@allows(policy.unlinks_identity, on=sign_in_links_queries.identity, form=Form, fresh=True)
def unlink_identity(identity: IssuerIdentity, form: Form) -> ResponseReturnValue:
    """Unlink an identity."""
    issuer = issuer_by_identifier(identity.issuer)
    name = issuer.name if issuer else identity.issuer
    sign_in_links_service.unlink_identity(identity, name, actor=current_actor(), now=request_time())
    flash(_("%(issuer)s no longer signs you in.", issuer=name))
    return redirect(url_for(".identities"))
