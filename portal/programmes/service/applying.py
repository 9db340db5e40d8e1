"""The former name of `portal.programmes.service.applications`, kept for programs that use it."""

from portal.programmes.service.applications import (
    begin_application as begin,
    lapse_application as lapse,
    remind_of_deadline as remind,
    submit_application as submit,
    withdraw_application as withdraw,
)

__all__ = ["begin", "lapse", "remind", "submit", "withdraw"]
