"""Reports to funders: made by the worker section by section; what is handed over stays as it is."""

from collections import defaultdict, deque
from collections.abc import Mapping
from datetime import date, datetime
from uuid import UUID

from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.models import (
    PORTAL,
    Actor,
    BudgetLine,
    Expense,
    FunderReport,
    MilestoneState,
    Programme,
    ReportState,
)
from portal.platform import audit, cluster, jobs
from portal.platform.cluster import today
from portal.platform.locks import lock
from portal.platform.versions import require_version
from portal.programmes import policy
from portal.programmes.audit_actions import ProgrammeAction
from portal.programmes.queries import funder_reports as queries
from portal.programmes.queries.report_figures import figures
from portal.programmes.queries.report_gaps import (
    count_places_without_aid,
    has_uncompleted_cohort,
    has_unrecorded_days,
)
from portal.programmes.queries.report_sections import SECTIONS, ReportPeriod, in_both_languages
from portal.programmes.rules.funder_reports import (
    ReportSection,
    Shares,
    add_disclosed,
    changed_lists,
    changed_numbers,
    follow_merges,
    sections_with_withheld_changes,
    with_disclosure,
)
from portal.programmes.workflow import REPORT

MAKE = "reports.make"
BACKWARDS = Sentence(N_("The last day must not come before the first."))
TOO_LONG = Sentence(N_("Choose at most five years."))
MERGED_SINCE = Sentence(N_("A company of this report was merged since it was made. Make it again."))
NOT_COMPARED = Sentence(
    N_("Another report was handed over since this one was made. Make it again, so that it says what"
       " has changed.")
)  # fmt: skip
HANDED_OVER = Sentence(N_("This report was handed over, so it stays."))
PAID_FROM = Sentence(N_("Payments are entered on this line, so it stays. You can change it."))
PAID = Sentence(
    N_("Just that is entered already. If it was paid twice, say so here: “Taxi, second trip”.")
)
STEPS = len(SECTIONS) + 2


def begin_report(
    programme: Programme,
    from_on: date,
    to_on: date,
    *,
    key: UUID | None = None,
    actor: Actor,
    now: datetime,
) -> FunderReport:
    """Ask for a report on a programme and a time, once if sent twice; the worker makes it."""
    if not policy.manages_programme(actor, programme):
        raise NotAllowed
    if to_on < from_on:
        raise Mistake("to_on", BACKWARDS)
    if (to_on - from_on).days > 5 * 366:
        raise Mistake("to_on", TOO_LONG)
    lock(programme)
    if key and (here := db.session.get(FunderReport, key)):
        return here
    report = FunderReport(
        id=key, programme=programme, from_on=from_on, to_on=to_on, made_at=now, made_by_id=actor.id
    )
    db.session.add(report)
    audit.record(ProgrammeAction.REPORT_MADE, programme, actor=actor, now=now)
    jobs.enqueue(MAKE, {"report": str(report.id)}, urgent=True)
    return report


def section_of(report: FunderReport, number: int, *, now: datetime) -> ReportSection:
    """Work out one section of a report as it looks now; the figures come last."""
    period = ReportPeriod(report.from_on, report.to_on, today(now=now))
    if number < len(SECTIONS):
        return SECTIONS[number](report.programme, period)
    return figures(report.programme, period)


def make_step(report_id: UUID, number: int, *, now: datetime) -> None:
    """Compute and store one section, so that the page can show progress."""
    report = queries.any_report(report_id)
    if report is None or report.state is not ReportState.MAKING:
        return
    report.made_at = now
    section = section_of(report, number, now=report.made_at).as_dict()
    before = report.content.get("sections", [])[:number]
    report.content = {"sections": [*before, section]}
    report.progress = number + 1


def finish_report(report_id: UUID, *, now: datetime) -> None:
    """Add the comparison with the last report, and mark the report as a draft."""
    report = queries.any_report(report_id)
    if report is None or report.state is not ReportState.MAKING:
        return
    period = ReportPeriod(report.from_on, report.to_on, today(now=now))
    report.content = report.content | compare_with_last(report, now=now) | {
        "unjudged": has_unjudged_milestones(report),
        "without_aid": count_places_without_aid(report.programme, period),
        "entered_late": has_unrecorded_days(report.programme, period),
        "uncompleted": has_uncompleted_cohort(report.programme, period),
        "merged": queries.merged_companies(),
    }  # fmt: skip
    report.progress = STEPS
    REPORT.make("finish", report, actor=PORTAL, now=now)


def compare_with_last(report: FunderReport, *, now: datetime) -> dict[str, object]:
    """Return what differs today from the last report that was handed over."""
    last = queries.last_handed_over(report)
    if last is None:
        return {"changes": [], "since": "", "compared": []}
    sections = [section_of(last, each, now=now) for each in range(STEPS - 1)]
    last_sections = [ReportSection.of(section) for section in last.content["sections"]]
    lists = [] if last.content.get("lists_cleared") else changed_lists(last_sections, sections)
    return {
        "changes": [vars(change) for change in changed_numbers(last_sections, sections)],
        "changed_lists": [each.as_dict() for each in lists],
        "withheld_changes": sections_with_withheld_changes(last_sections, sections),
        "older_aid": queries.changes_of_older_aid(report, last),
        "since": str(last.id),
        "compared": (last.from_on.isoformat(), last.to_on.isoformat()),
    }


def has_unjudged_milestones(report: FunderReport) -> bool:
    """Tell whether companies handed in milestones that were due and that nobody has judged yet."""
    day = today(now=report.made_at).isoformat()
    return any(
        state == MilestoneState.SUBMITTED.value and due_on <= day
        for section in report.content["sections"]
        if section["key"] == "milestones"
        for _company, _title, due_on, state in section["rows"]
    )


def hand_over(report: FunderReport, *, comment: str, actor: Actor, now: datetime) -> None:
    """Hand a report over, which freezes it."""
    lock(report.programme)  # so that of two at once, one comes after the other
    lock(report)
    with db.session.no_autoflush:  # constraints hold only after all changes
        REPORT.make("hand_over", report, actor=actor, now=now)
        require_unmerged(report)
        renew_comparison(report, now=now)
        report.comment = comment
        names = in_both_languages(report.programme)
        sender = cluster.profile()
        report.content = report.content | {"programme": names, "sender": sender and sender.name}
        report.handed_over_at, report.handed_over_by_id = now, actor.id
    audit.record(ProgrammeAction.REPORT_HANDED_OVER, report.programme, actor=actor, now=now)


def require_unmerged(report: FunderReport) -> None:
    """Refuse a draft that counts a company which was merged since: other reports know it as one."""
    sections = map(ReportSection.of, report.content["sections"])
    counted = {id for section in sections for number in section.numbers for id in number.who}
    merged_since = queries.merged_companies().keys() - report.content.get("merged", {})
    if counted & merged_since:
        raise Refused(MERGED_SINCE)


def renew_comparison(report: FunderReport, *, now: datetime) -> None:
    """Compare a draft with a report that was handed over since; staff read any changes first."""
    last = queries.last_handed_over(report)
    if last and report.content.get("since") != str(last.id):
        comparison = compare_with_last(report, now=now)
        if comparison["changes"] or comparison["older_aid"]:
            raise Refused(NOT_COMPARED)
        report.content = report.content | comparison


def freeze_disclosure(*, now: datetime) -> None:
    """Store which totals funders read: the shares that decide it go with any report's lists."""
    reports = queries.handed_over()
    waiting = deque(reports)
    disclosed: defaultdict[str, list[Shares]] = defaultdict(list)
    for report in reports:
        if report.content.get("disclosure_frozen"):
            continue
        # Of reports that were handed over at one moment, none came before another.
        while waiting[0].handed_over_at != report.handed_over_at:
            add_disclosed(disclosed, waiting.popleft().content)
        earlier = {key: [*totals] for key, totals in disclosed.items()}
        follow_merges(earlier, report.content.get("merged", {}))
        stored = map(ReportSection.of, report.content["sections"])
        sections = [with_disclosure(each, earlier).as_dict() for each in stored]
        report.content = report.content | {"sections": sections, "disclosure_frozen": True}


def discard_report(report: FunderReport, *, actor: Actor, now: datetime) -> None:
    """Throw away a report that nobody was given."""
    lock(report)
    if not policy.manages_report(actor, report):
        raise NotAllowed
    if report.state is ReportState.HANDED_OVER:
        raise Refused(HANDED_OVER)
    audit.record(ProgrammeAction.REPORT_DISCARDED, report.programme, actor=actor, now=now)
    db.session.delete(report)


def make_again(report: FunderReport, *, actor: Actor, now: datetime) -> FunderReport:
    """Make a report afresh that nobody was given, after its records were put right."""
    programme, first, last = report.programme, report.from_on, report.to_on
    discard_report(report, actor=actor, now=now)
    return begin_report(programme, first, last, actor=actor, now=now)


def plan_spending(
    programme: Programme,
    title: str,
    year: int,
    *,
    amount: int,
    key: UUID | None = None,
    actor: Actor,
    now: datetime,
) -> BudgetLine:
    """Add a budget line. Idempotent by `key`."""
    if not policy.manages_programme(actor, programme):
        raise NotAllowed
    lock(programme)
    if key and (here := db.session.get(BudgetLine, key)):
        return here
    line = BudgetLine(
        id=key, programme=programme, title=title, year=year, amount=amount, created_at=now
    )
    db.session.add(line)
    audit.record(ProgrammeAction.BUDGETED, programme, actor=actor, now=now)
    return line


def edit_budget_line(
    line: BudgetLine,
    words: Mapping[str, object],
    *,
    version: int | None,
    actor: Actor,
    now: datetime,
) -> None:
    """Change the `title`, `year` and `amount` of a budget line."""
    if not policy.manages_programme(actor, line.programme):
        raise NotAllowed
    require_version(line, version, theirs={name: getattr(line, name) for name in words})
    for name, value in words.items():
        setattr(line, name, value)
    audit.record(ProgrammeAction.BUDGET_EDITED, line.programme, actor=actor, now=now)


def remove_budget_line(line: BudgetLine, *, actor: Actor, now: datetime) -> None:
    """Take a line off the budget that was made by mistake: nothing is paid from it."""
    if not policy.manages_programme(actor, line.programme):
        raise NotAllowed
    lock(line)
    if queries.expenses(line):
        raise Refused(PAID_FROM)
    audit.record(ProgrammeAction.BUDGET_REMOVED, line.programme, actor=actor, now=now)
    db.session.delete(line)


def enter_expense(
    line: BudgetLine,
    text: str,
    spent_on: date,
    *,
    amount: int,
    key: UUID | None = None,
    actor: Actor,
    now: datetime,
) -> Expense:
    """Add an expense to a budget line. Idempotent by `key`."""
    if not policy.manages_programme(actor, line.programme):
        raise NotAllowed
    lock(line)  # which may be about to go
    if key and (here := db.session.get(Expense, key)):
        return here
    if queries.is_paid(line, text, spent_on, amount=amount):
        raise Mistake("text", PAID)
    expense = Expense(
        id=key, line=line, text=text, spent_on=spent_on, amount=amount, entered_by_id=actor.id,
        created_at=now,
    )  # fmt: skip
    db.session.add(expense)
    audit.record(ProgrammeAction.SPENT, line.programme, actor=actor, now=now)
    return expense
