"""What platforms of clusters ask of us, on a page and as a file."""

from flask import render_template, request
from flask.typing import ResponseReturnValue

from portal.excellence.indicators import policy, profile
from portal.excellence.indicators.queries import indicators as queries
from portal.excellence.indicators.views.blueprint import bp
from portal.platform import language
from portal.web.access import signed_in
from portal.web.exports import download


@bp.get("/platforms")
@signed_in(may=policy.membership_staff)
def platforms() -> ResponseReturnValue:
    """Show what platforms ask of us, and what they would miss."""
    readings, profile_language = queries.readings(profile.KEYS, queries.today()), choose_language()
    with language.in_language(profile_language):
        parts = profile.parts_of(readings)
    return render_template(
        "excellence/indicators/platforms.html",
        parts=parts,
        chosen=profile_language,
        lacks=list(profile.unmet_minimums(readings)),
    )


@bp.get("/platforms/file")
@signed_in(may=policy.membership_staff)
def export_profile() -> ResponseReturnValue:
    """Download the same as a spreadsheet."""
    readings = queries.readings(profile.KEYS, queries.today())
    with language.in_language(choose_language()):
        rows = list(profile.as_rows(profile.parts_of(readings), profile.unmet_minimums(readings)))
    return download(request.args.get("kind", "csv"), "cluster-profile", rows)


def choose_language() -> str:
    """Return the language that the profile is wanted in: a platform may ask for another."""
    requested = request.args.get("language", "")
    return requested if requested in language.LANGUAGES else language.current()
