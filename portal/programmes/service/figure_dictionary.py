"""The figures that companies can be asked for, and when each programme asks for which."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import asdict, dataclass, replace
from datetime import datetime
from uuid import UUID

from sqlalchemy import select

from portal.core.errors import Mistake, Refused
from portal.core.slugs import distinct_name, slug
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.models import (
    Actor,
    Figure,
    FigurePeriod,
    FigureRhythm,
    FigureTotal,
    FigureUnit,
    PlannedFigure,
    Programme,
)
from portal.platform import audit
from portal.platform.database import lock_by_name
from portal.platform.locks import lock
from portal.platform.versions import bump_version, require_version
from portal.programmes.audit_actions import FigureAction
from portal.programmes.queries import figures as queries
from portal.programmes.rules.register_figures import KNOWN

FROM_REGISTERS = Sentence(
    N_("The public registers fill this figure in, so its meaning stays. Add another figure.")
)
IN_USE = Sentence(
    N_("Companies have answered this already, and their answers would mean something else. Choose"
       " “Ask no more” in the list of figures, and add another.")
)  # fmt: skip
NAME_TAKEN = Sentence(
    N_("Another figure has this name now. Give one of the two another name first.")
)
THERE_ALREADY = Sentence(N_("There is a figure with this name already."))
SUM_OF_SHARES = Sentence(N_("Percentages cannot be added up. Choose “The latest value counts”."))
NO_SUCH = Sentence(N_("This figure is not asked any more."))


@dataclass(frozen=True, kw_only=True)
class FigureWords:
    """What a figure is called, and what its values mean."""

    name_en: str
    name_nb: str
    help_en: str = ""
    help_nb: str = ""
    unit: FigureUnit
    period: FigurePeriod = FigurePeriod.YEAR
    total: FigureTotal = FigureTotal.LATEST


@dataclass(frozen=True, kw_only=True)
class FigurePlan:
    """When a programme asks for a figure."""

    at_start: bool = False
    rhythm: FigureRhythm = FigureRhythm.NEVER
    at_end: bool = False
    afterwards: bool = False

    @property
    def is_empty(self) -> bool:
        """Tell whether it is never asked."""
        return self == FigurePlan()


#: The four times at which a figure can be asked.
PARTS = ("at_start", "rhythm", "at_end", "afterwards")
MONEY = FigureWords(name_en="", name_nb="", unit=FigureUnit.MONEY)
RAISED = replace(MONEY, total=FigureTotal.SUM)
#: What every portal begins with; staff add to it. Migration 0060 gave it to those that were there.
FIRST: Mapping[str, FigureWords] = {
    "employees": FigureWords(
        name_en="Employees",
        name_nb="Ansatte",
        help_en="Everybody with a contract of employment, founders included.",
        help_nb="Alle med arbeidskontrakt, også gründere.",
        unit=FigureUnit.PEOPLE,
        period=FigurePeriod.DAY,
    ),
    "turnover": replace(MONEY, name_en="Turnover", name_nb="Omsetning"),
    "export": replace(MONEY, name_en="Turnover from abroad", name_nb="Omsetning fra utlandet"),
    "equity_raised": replace(RAISED, name_en="Equity raised", name_nb="Hentet egenkapital"),
    "loans_raised": replace(RAISED, name_en="New loans", name_nb="Nye lån"),
    "grants_raised": replace(RAISED, name_en="Grants", name_nb="Tilskudd"),
    "rights_filed": FigureWords(
        name_en="Rights filed",
        name_nb="Søkte rettigheter",
        help_en="Patents, trade marks and designs.",
        help_nb="Patenter, varemerker og design.",
        unit=FigureUnit.NUMBER,
        total=FigureTotal.SUM,
    ),
}


def write_first_figures(*, now: datetime) -> None:
    """Write the dictionary that a portal begins with. What is there already is left alone."""
    existing_keys = set(db.session.scalars(select(Figure.key)))
    for key, words in FIRST.items():
        if key not in existing_keys:
            db.session.add(Figure(key=key, created_at=now, **asdict(words)))
    db.session.flush()


def make_figure(words: FigureWords, *, actor: Actor, now: datetime) -> Figure:
    """Add a figure to the dictionary."""
    require_new_names(words)
    require_possible_sum(words)
    base_key = (slug(words.name_en or words.name_nb) or "figure").replace("-", "_")
    key = distinct_name(base_key, set(db.session.scalars(select(Figure.key))))
    figure = Figure(key=key, created_at=now, **asdict(words))
    db.session.add(figure)
    audit.record(FigureAction.MADE, figure, actor=actor, now=now)
    return figure


def require_possible_sum(words: FigureWords) -> None:
    """Refuse to add up a company's answers where each is a share."""
    if words.total is FigureTotal.SUM and words.unit is FigureUnit.PERCENT:
        raise Mistake("total", SUM_OF_SHARES)


def require_new_names(words: FigureWords, *, but: Figure | None = None) -> None:
    """Refuse a name that another figure has in either language, while that one is asked."""
    taken = names_in_use(but=but)
    for field in ("name_en", "name_nb"):
        if getattr(words, field).casefold() in taken:
            raise Mistake(field, THERE_ALREADY)


def names_in_use(*, but: Figure | None) -> set[str]:
    """Return the names of the other figures that are asked, without their case."""
    lock_by_name("names of figures")  # whoever asks is about to take one
    others = [figure for figure in queries.figures_to_ask() if figure is not but]
    return {name.casefold() for each in others for name in (each.name_en, each.name_nb) if name}


def edit_figure(
    figure: Figure, words: FigureWords, *, version: int | None, actor: Actor, now: datetime
) -> None:
    """Change what a figure is called. What its values mean stays once there are any."""
    current = {name: getattr(figure, name) for name in asdict(words)}
    require_version(figure, version, theirs=current)
    require_new_names(words, but=figure)
    for name in ("unit", "period", "total"):
        if current[name] is getattr(words, name):
            continue
        if queries.has_values(figure):
            raise Mistake(name, IN_USE)
        if figure.key in KNOWN:
            raise Mistake(name, FROM_REGISTERS)
        require_possible_sum(words)
    for name, value in asdict(words).items():
        setattr(figure, name, value)
    audit.record(FigureAction.EDITED, figure, actor=actor, now=now)


def archive_figure(figure: Figure, *, actor: Actor, now: datetime) -> None:
    """Ask for a figure no more. What companies answered stays."""
    figure.archived_at = figure.archived_at or now
    audit.record(FigureAction.ARCHIVED, figure, actor=actor, now=now)


def restore_figure(figure: Figure, *, actor: Actor, now: datetime) -> None:
    """Let programmes ask for a figure again."""
    if names_in_use(but=figure) & {figure.name_en.casefold(), figure.name_nb.casefold()}:
        raise Refused(NAME_TAKEN)
    figure.archived_at = None
    audit.record(FigureAction.RESTORED, figure, actor=actor, now=now)


def plan_figures(
    programme: Programme,
    plan: Mapping[UUID | None, FigurePlan],
    *,
    version: int | None,
    actor: Actor,
    now: datetime,
) -> None:
    """Say which figures a programme asks for, and when. What was asked before stays as it is.

    The key None is for “Alive or sold”.
    """
    lock(programme)
    figures = queries.figures_to_ask()
    if not {None, *(figure.id for figure in figures)} >= plan.keys():
        raise Refused(NO_SUCH)
    current_rows = {row.figure_id: row for row in queries.planned_figures(programme)}
    require_version(programme, version, theirs=field_values(figures, current_rows))
    bump_version(programme)
    for position, (figure_id, times) in enumerate(plan.items(), start=1):
        row = current_rows.get(figure_id)
        if figure_id and times.is_empty:
            if row:
                db.session.delete(row)
            continue
        if row is None:
            row = PlannedFigure(programme_id=programme.id, figure_id=figure_id, created_at=now)
            db.session.add(row)
        row.position = position
        for name, value in asdict(times).items():
            setattr(row, name, value)
    audit.record(FigureAction.PLANNED, programme, actor=actor, now=now)


def field_name(figure: Figure | None, part: str) -> str:
    """Return the name of the field that says when a figure is asked, or else “Alive or sold”."""
    return f"{part}_{figure.key}" if figure else f"fate_{part}"


def combine_plans(plans: Collection[PlannedFigure | FigurePlan]) -> FigurePlan:
    """Return the times at which at least one of some figures is asked."""
    rhythms = {plan.rhythm for plan in plans}
    oftenest_first = FigureRhythm.QUARTER, FigureRhythm.YEAR
    return FigurePlan(
        at_start=any(plan.at_start for plan in plans),
        rhythm=next((each for each in oftenest_first if each in rhythms), FigureRhythm.NEVER),
        at_end=any(plan.at_end for plan in plans),
        afterwards=any(plan.afterwards for plan in plans),
    )


def field_values(
    figures: Sequence[Figure], planned: Mapping[UUID | None, PlannedFigure | FigurePlan]
) -> dict[str, object]:
    """Return when figures are asked, by the names of the form's fields."""
    plans: dict[Figure | None, PlannedFigure | FigurePlan] = {
        figure: planned.get(figure.id, FigurePlan()) for figure in figures
    }
    plans[None] = planned.get(None) or combine_plans(plans.values())
    return {
        field_name(figure, part): getattr(plan, part)
        for figure, plan in plans.items()
        for part in PARTS
    }
