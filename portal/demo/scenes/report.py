"""A programme's budget and expenses, and the report that its funder was given."""

from datetime import datetime

from portal.demo.content import Entry, read
from portal.demo.staff import PROGRAMME_LEAD
from portal.demo.steps import Demo, one
from portal.extensions import db
from portal.models import BudgetLine
from portal.programmes.service import funder_reports


def schedule(demo: Demo) -> None:
    """Add the budget, what was paid from it, and the report."""
    script, calendar = read("report"), demo.calendar
    for line in script["budget"]:
        demo.add(calendar.morning(line["planned"]), plan_spending, script["report"], line)
        for expense in line["expenses"]:
            demo.add(calendar.morning(expense["day"]), enter_expense, line, expense)
    demo.add(calendar.at(script["report"]["handed_over"]), hand_over_report, script["report"])


def plan_spending(demo: Demo, script: Entry, line: Entry, *, now: datetime) -> None:
    """Add a line to the budget of the report's programme."""
    programme, actor = demo.programmes[script["programme"]], demo.actor(PROGRAMME_LEAD, now=now)
    funder_reports.plan_spending(
        programme, line["title"], now.year, amount=line["kroner"] * 100, actor=actor, now=now
    )


def enter_expense(demo: Demo, line: Entry, expense: Entry, *, now: datetime) -> None:
    """Enter a payment, or a refund, on its day."""
    row, actor = one(BudgetLine, title=line["title"]), demo.actor(PROGRAMME_LEAD, now=now)
    funder_reports.enter_expense(
        row, expense["text"], now.date(), amount=expense["kroner"] * 100, actor=actor, now=now
    )


def hand_over_report(demo: Demo, script: Entry, *, now: datetime) -> None:
    """Make the report as the worker would, and hand it over."""
    programme, actor = demo.programmes[script["programme"]], demo.actor(PROGRAMME_LEAD, now=now)
    first, last = demo.calendar.day(script["from"]), demo.calendar.day(script["to"])
    report = funder_reports.begin_report(programme, first, last, actor=actor, now=now)
    for number in range(funder_reports.STEPS - 1):
        funder_reports.make_step(report.id, number, now=now)
    funder_reports.finish_report(report.id, now=now)
    db.session.flush()  # handing over locks the row and reads it again
    funder_reports.hand_over(report, comment=script["comment"], actor=actor, now=now)
