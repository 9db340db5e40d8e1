"""Taking many applications into assessment at once, each with a checklist of its own."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from uuid import UUID

from portal.core.errors import Refused
from portal.core.wording import N_, InZone, Sentence
from portal.extensions import db
from portal.models import Actor, Application, ApplicationState, Call
from portal.programmes.queries import decisions as decision_queries, intake as queries
from portal.programmes.rules.answers import not_answerable
from portal.programmes.service import decisions
from portal.programmes.service.decisions import Check

CORRECTABLE = N_("Can be corrected until %(when)s. Open it to take it in before that.")


@dataclass(frozen=True, kw_only=True)
class CheckedApplication:
    """Which terms an application meets, by somebody who read this revision and checklist."""

    met: Collection[UUID]
    revision: int
    version: int


@dataclass
class IntakeResult:
    """How many applications were taken in, and why others were not, by the applicant's name.

    `before` are those that somebody else, or an earlier press of the button, took in.
    """

    number: int = 0
    before: int = 0
    left_out: list[tuple[str, Sentence]] = field(default_factory=list)


def take_in_together(
    call: Call, checked: Mapping[UUID, CheckedApplication], *, actor: Actor, now: datetime
) -> IntakeResult:
    """Fill in the checklists and take in what can be; one that cannot does not stop the others."""
    decision_queries.lock_applications(sorted(checked))
    result = IntakeResult()
    for application in queries.applications(call, checked, actor=actor):
        if application.state is ApplicationState.IN_REVIEW:
            result.before += 1
            continue
        name, attempt = application.applicant_name, db.session.begin_nested()
        try:
            take_in_checked(application, checked[application.id], actor=actor, now=now)
        except Refused as refusal:
            attempt.rollback()
            result.left_out.append((name, refusal.reason))
        else:
            attempt.commit()
            result.number += 1
    return result


def take_in_checked(
    application: Application, checked: CheckedApplication, *, actor: Actor, now: datetime
) -> None:
    """Save what is new in the checklist of an application, and take it into assessment."""
    if application.state is ApplicationState.SUBMITTED and not not_answerable(application, now=now):
        until = application.reopening.until if application.reopening else application.closes_at
        raise Refused(Sentence(CORRECTABLE, {"when": InZone(until, application.call.zone)}))
    new = {
        item.criterion.id: Check(
            met=item.criterion.id in checked.met, note=item.check.note if item.check else ""
        )
        for item in decision_queries.checklist(application).items
        if item.check is None or item.check.met != (item.criterion.id in checked.met)
    }
    if new:
        version = checked.version
        decisions.fill_checklist(application, new, version=version, actor=actor, now=now)
    decisions.take_in(application, seen=checked.revision, actor=actor, now=now)
