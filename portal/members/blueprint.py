"""The blueprint that all pages of the members package share."""

from flask import Blueprint

bp = Blueprint("members", __name__)
