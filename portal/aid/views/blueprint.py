"""The blueprint of the pages of aid, and the page that most of them return to."""

from flask import Blueprint, redirect, url_for
from flask.typing import ResponseReturnValue

from portal.models import Organisation

bp = Blueprint("aid", __name__, url_prefix="/aid")


def back_to(organisation: Organisation) -> ResponseReturnValue:
    """Go to the account of an organisation."""
    return redirect(url_for(".account", slug=organisation.slug))
