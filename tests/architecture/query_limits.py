"""What a page may ask of the database: little, the same for few rows and for many, by indexes."""

import re

from sqlalchemy import Connection

from portal.extensions import db
from tests.architecture.matrix import Row
from tests.architecture.sample_portal import SamplePortal
from tests.support.statements import MOST, ON_A_DESK, Statement, recorded_statements

#: What grows with a portal, and is never read from end to end, nor given an index for one page.
GROWS = (
    "affiliation|answer|application|application_message|benefit_use|company_accounts"
    "|company_group_link|exclusion|former_suspension|membership_notice"
    "|renewal_line|renewal_run|application_decision|application_revision|article"
    "|article_organisation|article_revision|article_slug|article_tag|audit_event"
    "|calendar_feed|delegate|delegate_history|event|former_delegate|registration"
    "|merge_record|name_word|organisation_proposal|person_visibility|succession"
    "|invitation|join_request|login_session|membership|membership_enquiry|membership_period"
    "|authenticator_app|passkey|recovery_code|consent_event|personal_export|privacy_request|retention_run"
    "|email_address|address_claim|organisation_domain|sign_in_link|issuer_identity|used_answer"
    "|member_import|member_import_row|membership_application|joining_message"
    "|milestone|offer|organisation|organisation_service|participation|person|reminder"
    "|search_document|stored_file|tier_request"
)
#: A subquery (anon_1) has no index of its own, so that SQLite may make one. What `joinedload` reads
#: through a table between two others SQLite would put together for all rows that there are.
SCANNED = re.compile(
    rf"SCAN (?:{GROWS})(?:_\d+)?(?! USING)\b(?!_)|SEARCH (?!anon_)\w+ USING AUTOMATIC"
    r"|MATERIALIZE \(join"
)
#: Lists that grow without end: none of them is sorted before its first page is shown.
LONG_LISTS = {
    "events.delegates", "events.index", "events.manage", "events.past",
    "members.directory", "members.every_domain", "members.joining_queue",
    "members.member_register", "members.register_roles", "members.renewal_run", "members.renewals",
    "members.imports", "members.member_import", "members.staff_organisations",
    "members.merges", "members.proposals", "members.staff_people",
    "members.clearings", "members.privacy_requests",
    "members.staff_requests", "programmes.call_applications",
    "news.index", "news.manage", "news.versions", "programmes.manage", "site.failed_jobs",
    "site.revisions",
}  # fmt: skip
SORTED = re.compile(
    rf"^(?:SCAN|SEARCH) (?:{GROWS}|call|job|page_revision)\b.*USE TEMP B-TREE FOR ORDER BY",
    re.DOTALL,
)
#: What is counted as it is, because there are never many: what one call asks, and the decisions
#: that somebody prepared and nobody published yet. Nobody reads more than they offered.
ALWAYS_FEW = (
    "FROM section JOIN form_version",
    "FROM application_decision",
    "FROM review \n",
    "= review.application_id \nWHERE review.stage_id",
)
#: What is counted whole although it grows: the quorum of an assembly has to be exact.
COUNTED_WHOLE = "FROM member_attendance \nWHERE member_attendance.meeting_id"

#: How the rows of a statement are found: what is given along with it changes nothing of that.
PLANS: dict[str, str] = {}


def page_statements(sample: SamplePortal, row: Row, *, kind: str) -> list[Statement]:
    """Return the statements that a page sends."""
    path = sample.path_of(row)
    with recorded_statements() as statements:
        status = sample.open("GET", path, kind=kind).status_code
    assert status == 200, (row, kind)
    return statements


def check_budget(row: Row, asked: list[Statement], before: list[Statement]) -> None:
    """Fail when a page asks too much, or more where there are more rows."""
    budget = ON_A_DESK if row.endpoint == "site.desk" else MOST
    assert len(asked) <= budget, "\n".join(asked)
    assert len(asked) == len(before), "\n".join([*asked, "but:", *before])


def check_bounded(statement: Statement) -> None:
    """Fail when a statement skips rows of its page, or counts them without end."""
    skips = statement.rstrip().endswith("OFFSET ?") and statement.parameters[-1] != 0
    assert not skips, f"{statement}\n{statement.parameters}"
    bounded = "LIMIT" in statement or any(
        each in statement for each in (*ALWAYS_FEW, COUNTED_WHOLE)
    )
    assert bounded or "count(" not in statement, statement


def query_plans(sample: SamplePortal, asked: list[Statement]) -> list[tuple[str, str]]:
    """Return how SQLite finds the rows of each statement that reads."""
    reading = [each for each in asked if each.lstrip().startswith(("SELECT", "WITH"))]
    new = [statement for statement in reading if statement not in PLANS]
    if new:
        with sample.app.app_context(), db.engine.connect() as connection:
            PLANS.update({statement: explain(connection, statement) for statement in new})
    return [(statement, PLANS[statement]) for statement in reading]


def explain(connection: Connection, statement: Statement) -> str:
    """Ask SQLite how it would find the rows of a statement."""
    plan = connection.exec_driver_sql(f"EXPLAIN QUERY PLAN {statement}", statement.parameters)
    return "\n".join(step.detail for step in plan)


def check_indexes(row: Row, plans: list[tuple[str, str]]) -> None:
    """Fail when rows are searched from end to end, or a long list sorted before its first page."""
    for statement, plan in plans:
        assert not SCANNED.search(plan), f"{plan}\n{statement}"
        page = is_long(row) and "LIMIT" in statement
        assert not (page and SORTED.search(plan)), f"{plan}\n{statement}"


def is_long(row: Row) -> bool:
    """Tell whether a list grows without end: not if it was narrowed to a few before it is sorted.

    What waits for an answer is never much, and what is found by a rare word is some thousands.
    """
    if row.endpoint == "members.enquiries":
        return row.variant == "(all)"
    return row.endpoint in LONG_LISTS and row.variant not in {"(unconfirmed)", "(named)"}
