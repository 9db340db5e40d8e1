"""What people are told when they cannot have what they asked for."""

import logging
from urllib.parse import quote

from flask import (
    Flask,
    Response,
    abort,
    current_app,
    make_response,
    redirect,
    render_template,
    request,
    url_for,
)
from flask.typing import ResponseReturnValue
from flask_wtf.csrf import CSRFError, generate_csrf
from sqlalchemy.exc import DataError, IntegrityError
from sqlalchemy.orm.exc import StaleDataError
from werkzeug.exceptions import HTTPException, MethodNotAllowed

from portal.core.errors import Clash, Missing, Mistake, NotAllowed, Refused, TooOften, Unavailable
from portal.core.wording import N_, Sentence
from portal.platform import outages
from portal.platform.auth.sessions import half_session
from portal.platform.auth.who import find_actor, request_time
from portal.platform.language import current, translate_sentence
from portal.web import unsent_forms
from portal.web.authentication import FOR_EXPERTS, NotSetUp, OnlyEvidence, SecondFactorRequired
from portal.web.context import THEME, THEMES
from portal.web.referrer import came_from
from portal.web.view_wrapper import SAFE

log = logging.getLogger("portal")

#: What was sent is not in the answer: too large to be read, or kept for its writer.
UNREAD = {401, 413}
#: Two hundred people who were ticked in a list make half of this.
LONGEST_QUERY = 16 * 1024
#: What stands in the query of an address and means something there.
AS_SENT = "=&%+/:,;@!$'()*?"

NOTHING = Sentence(N_("There is no such page, or it is not for you. Check the address."))
GONE = Sentence(
    N_("What this form was for is not there any more, or it is not for you. Nothing was saved.")
)
QUICKER = Sentence(
    N_("Somebody else changed this at the same moment. Nothing of yours was saved: go back, look"
       " at it again, and send it once more.")
)  # fmt: skip
CLASH = Sentence(
    N_("This does not fit with what is already saved. Nothing was changed: go back and look again.")
)
UNFIT = Sentence(
    N_("Something that you sent cannot be kept: a number that is too large, or a character that"
       " nobody types. Nothing was changed. Go back and look at it again.")
)  # fmt: skip
BUSY = Sentence(N_("The portal is busy. Nothing was changed. Try again in a moment."))
BUSY_SAVING = Sentence(
    N_("The portal is busy, and this was not saved. If you pressed the button twice, the first may"
       " still go through: look in a moment, before you send it again.")
)  # fmt: skip
KEPT = Sentence(
    N_("You are not signed in any more. What you wrote is kept for a day: sign in, and you see it"
       " again. Nobody else does.")
)  # fmt: skip
KEPT_FOR_ANOTHER = Sentence(
    N_("This page was opened by somebody else, who was signed in here before you. Nothing was sent."
       " What they wrote there is kept for a day, for them alone.")
)  # fmt: skip
OLD_PAGE = Sentence(
    N_("You signed in or out after you had opened this page, so nothing was sent. What you wrote is"
       " still here.")
)  # fmt: skip
AWAY = Sentence(
    N_("Something that the portal needs is not there just now. Nothing was changed, and what you"
       " typed is still there when you go back. Try again in a few minutes.")
)  # fmt: skip
UNSURE = Sentence(
    N_("The line to our database broke while this was being saved, so we cannot tell whether it"
       " was. Look whether it is there before you send it again.")
)  # fmt: skip
OTHERWISE = Sentence(N_("This page cannot be shown."))
BROKEN = Sentence(
    N_("Something went wrong on our side, and nothing was changed. We have made a note of it. Go"
       " back and try again; if it happens twice, write to us.")
)  # fmt: skip
BY_STATUS = {
    400: Sentence(
        N_("We could not tell that this came from our own page. Go back, load the page again, and"
           " repeat what you did.")
    ),
    401: Sentence(N_("Sign in first, then do it once more.")),
    403: Sentence(N_("This did not come from a page of ours.")),
    404: NOTHING,
    405: Sentence(N_("This cannot be done in that way. Open the page and use its buttons.")),
    413: Sentence(
        N_("What you sent is too large. Choose a file of at most %(most)s megabytes, and save large"
           " files one at a time."), {"most": 20}
    ),
    414: Sentence(N_("This address is too long. Open the page afresh, and choose less.")),
    500: BROKEN,
}  # fmt: skip


def init_app(app: Flask) -> None:
    """Give every refusal a page with a sentence on it."""
    app.before_request(refuse_what_no_address_holds)
    app.register_error_handler(Missing, explain_missing)
    app.register_error_handler(NotAllowed, lambda error: explain_refusal(error.reason, 403))
    app.register_error_handler(SecondFactorRequired, lead_to_factors)
    app.register_error_handler(OnlyEvidence, lead_to_evidence)
    app.register_error_handler(TooOften, explain_throttle)
    app.register_error_handler(Mistake, lambda error: explain_refusal(error.reason, 422))
    app.register_error_handler(Clash, lambda error: explain_refusal(error.reason, 409))
    app.register_error_handler(NotSetUp, lambda error: explain_refusal(error.reason, 503))
    app.register_error_handler(Unavailable, lambda error: explain_refusal(error.reason, 503))
    app.register_error_handler(Refused, lambda error: explain_refusal(error.reason, 409))
    app.register_error_handler(StaleDataError, lambda error: explain_refusal(QUICKER, 409))
    app.register_error_handler(
        IntegrityError, lambda error: report_database_error(error, CLASH, 409)
    )
    app.register_error_handler(DataError, lambda error: report_database_error(error, UNFIT, 422))
    for unavailable in outages.UNAVAILABLE:
        app.register_error_handler(unavailable, explain_outage)
    app.register_error_handler(CSRFError, explain_token)
    app.register_error_handler(HTTPException, explain_status)
    app.register_error_handler(Exception, explain_failure)


def refuse_what_no_address_holds() -> None:
    """Find nothing at an address with a zero byte in it, which PostgreSQL takes in no text.

    One that is longer than any choice of filters is not read.
    """
    if "\x00" in request.path or b"%00" in request.query_string:
        raise Missing
    if len(request.query_string) > LONGEST_QUERY:
        abort(414)


def explain_refusal(reason: Sentence, status: int) -> ResponseReturnValue:
    """Show the reason for a refusal on a page of its own, with what its reader wrote."""
    if wants_json():
        return {"error": translate_sentence(reason)}, status
    written = None if status in UNREAD else unsent_forms.own_form()
    if status >= 500:
        return render_bare_page(reason, status, written), status
    try:
        page = render_template(
            "errors/refused.html",
            reason=translate_sentence(reason),
            status=status,
            bare=False,
            written=written,
            onward=came_from() if status == 401 else None,
            wanted=wanted_address(),
        )
    except outages.UNAVAILABLE:
        page = render_bare_page(reason, status, written)
    return page, status


def render_bare_page(reason: Sentence, status: int, written: unsent_forms.SentForm | None) -> str:
    """Write the page without asking who reads it or whose portal it is: that may be what broke."""
    page = current_app.jinja_env.get_template("errors/refused.html")
    chosen = request.cookies.get(THEME)
    return page.render(
        reason=translate_sentence(reason),
        status=status,
        bare=True,
        actor=None,
        language=current(),
        theme=chosen if chosen in THEMES else THEMES[0],
        written=written,
        csrf_token=generate_csrf,
    )


def wants_json() -> bool:
    """Tell whether a script of ours is asking, which wants the sentence alone."""
    return request.accept_mimetypes.best == "application/json"


def explain_missing(_error: Missing) -> ResponseReturnValue:
    """Say that there is nothing here. Who sent a form typed no address that they could check."""
    return explain_refusal(NOTHING if request.method in SAFE else GONE, 404)


def explain_throttle(error: TooOften) -> Response:
    """Say how long to wait, to people and to programs."""
    response = make_response(explain_refusal(error.reason, 429))
    response.headers["Retry-After"] = str(error.seconds)
    return response


def report_database_error(error: Exception, reason: Sentence, status: int) -> ResponseReturnValue:
    """Explain what the database refused, and leave its own words in the log for us."""
    log.warning("the database refused", extra={"reason": type(error).__name__})
    return explain_refusal(reason, status)


def explain_outage(error: Exception) -> ResponseReturnValue:
    """Say what became of a request that the database could not serve, and to the log why."""
    log.warning("the database is not available", extra=outages.explain_outage(error))
    if outages.is_unsure(error) and request.method not in SAFE:
        return explain_refusal(UNSURE, 503)
    busy = BUSY if request.method in SAFE else BUSY_SAVING
    return explain_refusal(AWAY if outages.is_outage(error) else busy, 503)


def explain_status(error: HTTPException) -> ResponseReturnValue:
    """Explain a refusal that Flask made before any page of ours was reached."""
    status = error.code or 500
    if status < 400:
        return error.get_response()
    if status == 401 and not wants_json():
        return lead_to_sign_in() if request.method in SAFE else refuse_stranger()
    response = make_response(explain_refusal(BY_STATUS.get(status, OTHERWISE), status))
    if isinstance(error, MethodNotAllowed):
        response.allow.update(error.valid_methods or ())
    return response


def refuse_stranger() -> ResponseReturnValue:
    """Have somebody sign in who sent a form; what they wrote waits for them."""
    is_saved = unsent_forms.save_form(now=request_time())
    return explain_refusal(KEPT if is_saved else BY_STATUS[401], 401)


def explain_token(_error: CSRFError) -> ResponseReturnValue:
    """Explain what came of a page that was opened before somebody signed in or out, or elsewhere.

    Whoever wrote something there sees it again: at once, or once they have signed in.
    """
    if wants_json():
        return explain_refusal(BY_STATUS[400], 400)
    unsent_forms.form_token()  # says who is in this browser now
    if unsent_forms.own_form():
        return explain_refusal(OLD_PAGE, 400)
    if not unsent_forms.save_form(now=request_time()):
        return explain_refusal(BY_STATUS[400], 400)
    return explain_refusal(KEPT_FOR_ANOTHER, 400) if find_actor() else explain_refusal(KEPT, 401)


def lead_to_sign_in() -> Response:
    """Send a stranger to where people sign in, and from there to the page that they asked for.

    Whoever has shown the password already goes on where the second factor is asked.
    """
    half = half_session(now=request_time())
    page = "members.second_step" if half else "members.sign_in"
    return make_response(redirect(url_for(page, next=wanted_address())))


def wanted_address() -> str:
    """Return the path that was asked for, with its query."""
    query = quote(request.query_string, safe=AS_SENT)
    return f"{quote(request.path)}?{query}" if query else quote(request.path)


def lead_to_factors(error: SecondFactorRequired) -> ResponseReturnValue:
    """Send somebody who needs a second factor to where it is set up; a deed is refused."""
    if request.method in SAFE and not wants_json():
        return redirect(url_for("members.security"))
    return explain_refusal(error.reason, 403)


def lead_to_evidence(error: OnlyEvidence) -> ResponseReturnValue:
    """Send an expert from the desk, where everybody begins, to the evidence; refuse all else."""
    if request.endpoint == "site.desk":
        return redirect(url_for(FOR_EXPERTS[0]))
    return explain_refusal(error.reason, 403)


def explain_failure(error: Exception) -> ResponseReturnValue:
    """Say that it was our fault, without the words of the failure, and keep them in the log."""
    log.error("a page failed", exc_info=error)
    return explain_refusal(BROKEN, 500)
