"""The question before a deed that cannot be undone, on a page of its own.

A button that needs one sends it along. A script of ours asks on the spot and takes it out; where
none runs, the guard asks here, once it is clear that the visitor may do the deed.
"""

from flask import Response, make_response, render_template, request

from portal.web.referrer import came_from

QUESTION, ABOUT, LABEL, TONE = "ask_question", "ask_about", "ask_label", "ask_tone"


def is_asked_for() -> bool:
    """Tell whether the visitor has not been asked yet."""
    return request.method == "POST" and bool(request.form.get(QUESTION))


def ask() -> Response:
    """Show the question, with all that was sent, to be sent again without it."""
    sent = request.form.items(multi=True)
    carried = [each for each in sent if each[0] not in {QUESTION, ABOUT, LABEL, TONE, "csrf_token"}]
    back = came_from()
    page = render_template(
        "components/confirmation.html",
        question=request.form[QUESTION],
        about=request.form.get(ABOUT, ""),
        label=request.form.get(LABEL, ""),
        tone="danger" if request.form.get(TONE) == "danger" else "primary",
        carried=carried,
        back="/" if back[:1] != "/" or back[1:2] in {"/", "\\"} else back,
    )
    return make_response(page)
