"""Programmes: calls, applications, decisions, cohorts."""

from flask import Flask

from portal.core.wording import Bilingual
from portal.models import Application, Mentoring, Offer, Participation
from portal.platform import audit
from portal.programmes import calendars, indicators, jobs, personal_data, searchable
from portal.programmes.audit_actions import (
    COHORT_OUTCOMES,
    ApplicationAction,
    CohortAction,
    FigureAction,
    MentorAction,
    ProgrammeAction,
    ReviewAction,
)
from portal.programmes.panels import (
    applications,
    cohorts,
    decisions,
    mentors,
    milestones,
    public,
    tasks,
)
from portal.programmes.presentation.figures import write_figure, write_source
from portal.programmes.views import bp, figures_bp, mentors as mentor_pages

__all__ = ["init_app", "jobs"]


def init_app(app: Flask) -> None:
    """Register the pages, panels, jobs and audit actions of the programmes."""
    for actions in (
        ProgrammeAction, ApplicationAction, ReviewAction, CohortAction, MentorAction, FigureAction,
    ):  # fmt: skip
        audit.register_actions(actions)
    audit.name_outcomes(ProgrammeAction.COHORT_MOVED, COHORT_OUTCOMES)
    audit.name_subjects(Application, lambda row: Bilingual.of(row.call, "title"))
    audit.name_subjects(Offer, lambda row: Bilingual.of(row.application.call, "title"))
    audit.name_subjects(Participation, lambda row: Bilingual.of(row.cohort, "name"))
    audit.name_subjects(Mentoring, lambda row: Bilingual.of(row.participation.cohort, "name"))
    for panels in (public, applications, decisions, mentors, milestones, cohorts, tasks):
        panels.init_app()
    calendars.init_app()
    indicators.init_app()
    searchable.init_app()
    personal_data.init_app()
    app.jinja_env.filters["figure"] = write_figure
    app.jinja_env.filters["figure_source"] = write_source
    app.register_blueprint(bp)
    app.register_blueprint(mentor_pages.bp)
    app.register_blueprint(figures_bp)
