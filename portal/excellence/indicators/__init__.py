"""Indicators of the label: sets of them, and their values from the portal's own records."""

from flask import Flask

from portal.excellence.indicators import calculations, jobs, panels, personal_data
from portal.excellence.indicators.audit_actions import IndicatorAction
from portal.excellence.indicators.presentation import (
    write_minimum,
    write_set_name,
    write_table,
    write_value,
)
from portal.excellence.indicators.views import bp
from portal.platform import audit

__all__ = ["init_app", "jobs"]


def init_app(app: Flask) -> None:
    """Register what indicators add to the portal."""
    audit.register_actions(IndicatorAction)
    calculations.init_app()
    panels.init_app()
    personal_data.init_app()
    app.add_template_filter(write_value, "indicator_value")
    app.add_template_filter(write_minimum, "official_minimum")
    app.add_template_filter(write_set_name, "set_name")
    app.add_template_filter(write_table, "indicator_table")
    app.register_blueprint(bp)
