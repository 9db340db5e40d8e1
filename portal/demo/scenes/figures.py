"""Companies of the demo report their figures; staff enter that one was sold."""

from dataclasses import replace
from datetime import datetime, timedelta
from uuid import UUID

from sqlalchemy import select

from portal.demo.content import Entry, read
from portal.demo.scenes.cohorts import participation
from portal.demo.staff import PROGRAMME_LEAD
from portal.demo.steps import Demo
from portal.extensions import db
from portal.models import (
    CompanyFate,
    Figure,
    FigureRequest,
    FigureRhythm,
    FigureSource,
    Participation,
)
from portal.programmes.rules.figure_values import read_figure
from portal.programmes.service import figure_answers, figure_dictionary, figure_requests
from portal.programmes.service.figure_answers import SubmittedAnswer, SubmittedFigure
from portal.programmes.service.figure_dictionary import FigurePlan

#: What the programmes of the demo ask for, beside each quarter or year.
FIGURE_KEYS = ("employees", "turnover", "grants_raised")
PLAN = FigurePlan(at_start=True, at_end=True, afterwards=True)


def schedule(demo: Demo) -> None:
    """Add when companies were asked, and what they reported some days later."""
    at, script = demo.calendar.at, read("figures")
    for entry in script["plan"]:
        demo.add(at(f"{entry['made']} 10:00"), plan_figures, entry)
    for cohort in script["cohort"]:
        for day in cohort["asked"]:
            demo.add(at(f"{day} 08:00"), request_figures, cohort["key"])
        for number, answer in enumerate(cohort["answer"]):
            answered_at = at(f"{answer['asked']} 09:00") + timedelta(days=3, minutes=17 * number)
            demo.add(answered_at, report_figures, (cohort["key"], answer["organisation"]), answer)
        demo.add(at(f"{cohort['accepted']} 11:00"), accept_figures, cohort["key"])


def plan_figures(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Say what a programme asks for."""
    figures = db.session.scalars(
        select(Figure).where(Figure.key.in_(FIGURE_KEYS)).order_by(Figure.id)
    )
    figure_plan = replace(PLAN, rhythm=FigureRhythm.of(entry["rhythm"]))
    plans: dict[UUID | None, FigurePlan] = {figure.id: figure_plan for figure in figures}
    programme, actor = demo.programmes[entry["programme"]], demo.actor(PROGRAMME_LEAD, now=now)
    figure_dictionary.plan_figures(
        programme, plans, version=programme.version, actor=actor, now=now
    )


def request_figures(demo: Demo, cohort: str, *, now: datetime) -> None:
    """Let the portal ask every company of a cohort whose day has come."""
    places = select(Participation).where(Participation.cohort_id == demo.cohorts[cohort].id)
    for place in db.session.scalars(places.order_by(Participation.id)).all():
        figure_requests.ask_participant(place, now=now)


def report_figures(demo: Demo, key: tuple[str, str], script: Entry, *, now: datetime) -> None:
    """Let a company report its figures, or staff enter what they learned of it."""
    place = participation(demo, key)
    newest = select(FigureRequest).where(FigureRequest.participation_id == place.id)
    request = db.session.scalars(newest.order_by(FigureRequest.as_of.desc()).limit(1)).one()
    values, source = script.get("figures", {}), script.get("source", "")
    answer = SubmittedAnswer(
        figures=[
            SubmittedFigure(
                figure_id=figure.id,
                key=figure.key,
                hundredths=read_figure(values[figure.key], figure.unit),
                source=FigureSource.COMPANY,
            )
            for figure in request.figures
            if figure.key in values
        ],
        fate=CompanyFate.of(script.get("fate", "trading")),
        version=request.version,
    )
    if source:
        figure_answers.enter_figures(
            request, answer, actor=demo.actor(PROGRAMME_LEAD, now=now), now=now
        )
    else:
        figure_answers.answer_request(request, answer, now=now)


def accept_figures(demo: Demo, cohort: str, *, now: datetime) -> None:
    """Let staff accept the answers so far."""
    figure_answers.accept_all(
        demo.cohorts[cohort], actor=demo.actor(PROGRAMME_LEAD, now=now), now=now
    )
