"""Migrations: they make what the models say, on both databases, and lose nothing on the way."""

import re
from collections.abc import Callable, Iterator
from datetime import date
from pathlib import Path

import flask_migrate
import pytest
import sqlalchemy as sa
from alembic.autogenerate import compare_metadata
from alembic.config import Config
from alembic.migration import MigrationContext
from alembic.operations import Operations
from alembic.script import ScriptDirectory
from flask import Flask

from portal import create_app
from portal.core import clock
from portal.extensions import db
from portal.models import (
    Application,
    AuditEvent,
    Base,
    FormerHolder,
    HelpRequest,
    Indicator,
    MergeRecord,
    Milestone,
    OrganisationDomain,
    VatCode,
)
from portal.models.search import include_name
from tests import factories
from tests.support.databases import settings, temporary_database

pytestmark = pytest.mark.both_databases

ROOT = Path(__file__).parents[2]
MIGRATIONS = ROOT / "migrations"
NAMED = re.compile(r"(\d{4})_[a-z]+(_[a-z]+)*\.py\Z")

TRIGGERS = {
    "sqlite": "SELECT name, tbl_name, sql FROM sqlite_master WHERE type = 'trigger'",
    "postgresql": """SELECT tgname, tgrelid::regclass::text, pg_get_triggerdef(oid)
                     FROM pg_trigger WHERE NOT tgisinternal""",
}
INDEXES = {
    "sqlite": "SELECT name, tbl_name, sql FROM sqlite_master WHERE type = 'index' AND sql NOT NULL",
    "postgresql": """SELECT indexname, tablename, indexdef FROM pg_indexes
                     WHERE schemaname = 'public' AND tablename <> 'alembic_version'""",
}
CHECKS = {
    "sqlite": "SELECT name, name, sql FROM sqlite_master WHERE type = 'table'",
    "postgresql": """SELECT conname, conrelid::regclass::text, pg_get_constraintdef(oid)
                     FROM pg_constraint WHERE conrelid <> 'alembic_version'::regclass""",
}


@pytest.fixture
def migrated(
    server: str | None, dialect: str, request: pytest.FixtureRequest, tmp_path: Path
) -> Iterator[Flask]:
    """A portal on an empty database of this version."""
    like = request.getfixturevalue(f"migrated_{dialect}")
    with temporary_database(server, tmp_path, like) as url:
        yield from opened(url, tmp_path)


def opened(url: str, folder: Path) -> Iterator[Flask]:
    app = create_app(settings(url, folder))
    yield app
    with app.app_context():
        db.engine.dispose()


def upgrade(app: Flask, folder: Path = MIGRATIONS) -> None:
    with app.app_context():
        flask_migrate.upgrade(directory=str(folder))
        db.engine.dispose()


def downgrade(app: Flask, to: str) -> None:
    with app.app_context():
        flask_migrate.downgrade(revision=to)
        db.engine.dispose()


def read(app: Flask, questions: dict[str, str]) -> set[tuple[str, str, str]]:
    with app.app_context(), db.engine.connect() as connection:
        rows = connection.execute(sa.text(questions[connection.dialect.name])).all()
    db_free = {(name, table, " ".join(text.replace('"', "").split())) for name, table, text in rows}
    return {row for row in db_free if "alembic_version" not in row[1]}


def columns(app: Flask) -> dict[str, list[tuple[str, str, bool]]]:
    with app.app_context():
        inspector = sa.inspect(db.engine)
        return {
            table: sorted(
                (c["name"], str(c["type"]), c["nullable"]) for c in inspector.get_columns(table)
            )
            for table in inspector.get_table_names()
        }


def parts_of_tables(app: Flask) -> dict[str, set[str]]:
    """Return the lines of every CREATE TABLE, since SQLite keeps its checks nowhere else."""
    tables = {}
    for name, _, text in read(app, CHECKS):
        body = text.partition("(")[2]
        tables[name] = {part.strip(" ()") for part in re.split(r",\s*(?![^()]*\))", body)}
    return tables


def test_numbers_are_words_in_one_line_with_one_head():
    names = sorted(path.name for path in (MIGRATIONS / "versions").glob("*.py"))
    assert [name for name in names if not NAMED.match(name)] == []
    config = Config()
    config.set_main_option("script_location", str(MIGRATIONS))
    scripts = list(ScriptDirectory.from_config(config).walk_revisions())
    assert [s.revision for s in reversed(scripts)] == [f"{n:04}" for n in range(1, len(names) + 1)]


def describe(app: Flask, dialect: str) -> dict[str, object]:
    """Return all that a database says of its tables."""
    return {
        "columns": columns(app),
        "checks": parts_of_tables(app) if dialect == "sqlite" else read(app, CHECKS),
        "indexes": read(app, INDEXES),
        "triggers": read(app, TRIGGERS),
    }


def test_down_to_nothing_and_up_again_makes_what_the_models_say(migrated, dialect):
    """A new portal has the tables of the models, every other those of the migrations."""
    from_models = describe(migrated, dialect)
    assert len(from_models["triggers"]) >= 5
    downgrade(migrated, "base")
    assert set(columns(migrated)) == {"alembic_version"}
    assert read(migrated, TRIGGERS) == set()
    upgrade(migrated)
    assert describe(migrated, dialect) == from_models
    with migrated.app_context(), db.engine.connect() as connection:
        context = MigrationContext.configure(
            connection, opts={"compare_type": True, "include_name": include_name}
        )
        assert compare_metadata(context, Base.metadata) == []


def fill(app: Flask) -> None:
    """Put a row in tables that hang on one another."""
    with app.app_context():
        with sa.orm.Session(db.engine) as session, factories.filling(session):
            factories.set_up()
            offer = factories.Offer()
            factories.ApplicationRevision(
                application_id=offer.application.id,
                form_version_id=factories.FormVersion(call=offer.application.call).id,
                submitted_by_id=factories.Person().id,
            )
            factories.Milestone()
            session.commit()
        db.engine.dispose()


def counted(app: Flask) -> dict[str, int]:
    with app.app_context(), db.engine.connect() as connection:
        return {
            table.name: connection.scalar(sa.select(sa.func.count()).select_from(table))
            for table in Base.metadata.sorted_tables
        }


def rebuild(operations: Operations) -> None:
    """Change tables as makes SQLite build them anew: two parents, and one with triggers."""
    anew = "always" if operations.get_bind().dialect.name == "sqlite" else "never"
    for table in ("application", "application_revision", "cohort"):
        with operations.batch_alter_table(table, recreate=anew) as batch:
            batch.add_column(sa.Column("added", sa.String()))


def careless(operations: Operations) -> None:
    """Drop a parent's row while nobody looks."""
    operations.execute("DELETE FROM cohort")


@pytest.fixture
def next_migration(tmp_path: Path) -> Callable[[str], Path]:
    """Write one more migration that does what it is told, in a folder of its own."""

    def write(does: str) -> Path:
        folder = tmp_path / "migrations"
        (folder / "versions").mkdir(parents=True, exist_ok=True)
        for path in (*MIGRATIONS.glob("*.*"), *(MIGRATIONS / "versions").glob("*.py")):
            (folder / path.relative_to(MIGRATIONS)).write_text(path.read_text())
        head = max(path.name[:4] for path in (MIGRATIONS / "versions").glob("*.py"))
        (folder / "versions" / "9999_next.py").write_text(
            f"from alembic import op\nfrom {__name__} import {does}\n"
            f"revision, down_revision = '9999', '{head}'\n"
            f"def upgrade(): {does}(op)\ndef downgrade(): pass\n"
        )
        return folder

    return write


def test_a_table_built_anew_keeps_its_rows_its_children_and_its_triggers(migrated, next_migration):
    fill(migrated)
    rows, triggers = counted(migrated), read(migrated, TRIGGERS)
    assert rows["application_revision"] == rows["offer"] == 1
    upgrade(migrated, next_migration("rebuild"))
    assert counted(migrated) == rows
    assert read(migrated, TRIGGERS) == triggers
    assert "added" in {name for name, *_ in columns(migrated)["application"]}


def test_a_migration_that_leaves_rows_without_parents_is_not_kept(migrated, next_migration):
    fill(migrated)
    rows = counted(migrated)
    with pytest.raises(Exception, match="without parents|foreign key"):
        upgrade(migrated, next_migration("careless"))
    assert counted(migrated) == rows


def test_foreign_keys_are_on_again_after_a_migration(migrated):
    upgrade(migrated)
    upgrade(migrated)  # which finds nothing to do
    with migrated.app_context(), db.engine.connect() as connection:
        if connection.dialect.name == "sqlite":
            assert connection.exec_driver_sql("PRAGMA foreign_keys").scalar() == 1
        assert connection.execute(sa.text("SELECT 1")).scalar() == 1


def test_applications_that_nobody_withdrew_are_told_from_those_that_somebody_did(migrated):
    ends = {
        "application.withdrawn": "withdrawn",
        "application.called_off": "unsuccessful",
        "application.cohort_over": "unsuccessful",
        "application.placed_otherwise": "placed_otherwise",
    }
    with migrated.app_context():
        with sa.orm.Session(db.engine) as session, factories.filling(session):
            factories.set_up()
            found = {name: ended(session, name) for name in ends}
            unsent = ended(session, "application.called_off", sent=False)
            regretted = ended(session, "application.called_off", "application.withdrawn")
            admitted = factories.Application(sent=True, state="accepted", waiting_rank=3).id
            session.commit()
        db.engine.dispose()
    downgrade(migrated, "0091")
    upgrade(migrated)
    with migrated.app_context():
        with db.engine.connect() as connection:
            rows = connection.execute(sa.select(Application.id, Application.state))
            states = {id: state.value for id, state in rows}
        db.engine.dispose()
    assert {name: states[id] for name, id in found.items()} == ends
    assert [states[id] for id in (unsent, regretted, admitted)] == [
        "lapsed", "withdrawn", "accepted",
    ]  # fmt: skip


def ended(session, *deeds, sent=True):
    """Make an application that is called withdrawn since the last of some deeds."""
    application = factories.Application(sent=sent, state="withdrawn")
    session.flush()
    for deed in deeds:
        for after in ("withdrawn", None):  # what follows changes no state
            session.add(
                AuditEvent(
                    at=clock.now(), actor_name="", subject_type="application", details={},
                    subject_id=application.id, action=deed if after else "application.message",
                    after=after,
                )
            )  # fmt: skip
            session.flush()
    return application.id


def test_earlier_requests_for_help_take_tax_and_declaration_from_their_offers(migrated):
    with migrated.app_context():
        with sa.orm.Session(db.engine) as session, factories.filling(session):
            factories.set_up()
            aid = {"worth_ore": 2000_00, "scheme": factories.AidScheme()}
            priced = factories.CatalogueItem(price_ore=900_00, vat_code=VatCode.LOW, **aid)
            factories.HelpRequest(item=priced, price_ore=800_00, quantity=1)
            factories.HelpRequest(item=priced, quantity=2)
            factories.HelpRequest(quantity=3)
            session.commit()
        db.engine.dispose()
    downgrade(migrated, "0104")
    upgrade(migrated)
    terms = sa.select(HelpRequest.vat_code, HelpRequest.declared).order_by(HelpRequest.quantity)
    with migrated.app_context():
        with db.engine.connect() as connection:
            rows = connection.execute(terms).all()
        db.engine.dispose()
    assert rows == [(VatCode.LOW, True), (None, True), (None, False)]


def test_the_review_of_the_strategy_gets_its_aim(migrated):
    with migrated.app_context():
        with sa.orm.Session(db.engine) as session, factories.filling(session):
            factories.set_up()
            for calculation in ("strategy_review", "written_strategy"):
                factories.Indicator(calculation=calculation, aim=None)
            session.commit()
        db.engine.dispose()
    downgrade(migrated, "0110")
    upgrade(migrated)
    with migrated.app_context():
        with db.engine.connect() as connection:
            aims = connection.scalars(
                sa.select(Indicator.aim).order_by(Indicator.calculation)
            ).all()
        db.engine.dispose()
    assert aims == [100, None]


def test_earlier_milestones_find_the_template_of_their_programme_by_its_title(migrated):
    with migrated.app_context():
        with sa.orm.Session(db.engine) as session, factories.filling(session):
            factories.set_up()
            given = factories.Milestone(title="A pitch")
            factories.Milestone(title="A pitch elsewhere", participation=given.participation)
            factories.MilestoneTemplate(title="A pitch elsewhere")
            programme_id = given.participation.cohort.programme.id
            template = factories.MilestoneTemplate(title="A pitch", programme_id=programme_id)
            session.commit()
            expected = [template.id, None]
        db.engine.dispose()
    downgrade(migrated, "0111")
    upgrade(migrated)
    with migrated.app_context():
        with db.engine.connect() as connection:
            in_order = sa.select(Milestone.template_id).order_by(Milestone.title)
            assert connection.scalars(in_order).all() == expected
        db.engine.dispose()


def test_addresses_that_chrome_sent_get_their_own_letters(migrated):
    sent, typed = "xn--blbr-roah.no", "blåbær.no"
    with migrated.app_context():
        with sa.orm.Session(db.engine) as session, factories.filling(session):
            factories.set_up()
            for email in (f"kari@{sent}", f"twice@{sent}", f"twice@{typed}", "odd@xn--a.no"):
                factories.Person(email=email, verified_at=clock.now())
            person = factories.Person(email=f"unconfirmed@{sent}", verified_at=None)
            firm = factories.Invitation(email=f"kari@{sent}").organisation
            session.add(OrganisationDomain(organisation=firm, domain=sent, added_by_id=person.id))
            session.commit()
        db.engine.dispose()
    downgrade(migrated, "0125")
    upgrade(migrated)
    expected = {f"{name}@{typed}" for name in ("kari", "twice", "unconfirmed")}
    expected |= {f"twice@{sent}", "odd@xn--a.no"}
    assert values(migrated, "SELECT email FROM person") >= expected
    assert values(migrated, "SELECT address FROM email_address") >= expected
    own = "SELECT domain FROM email_address WHERE address LIKE 'kari@%'"
    assert values(migrated, own) == {typed}
    assert values(migrated, "SELECT address FROM removed_address") == {f"kari@{sent}"}
    assert values(migrated, "SELECT email FROM invitation") == {f"kari@{typed}"}
    assert values(migrated, "SELECT domain FROM organisation_domain") == {typed}


def test_earlier_merges_get_their_former_holders_from_the_audit(migrated):
    with migrated.app_context():
        with sa.orm.Session(db.engine) as session, factories.filling(session):
            factories.set_up()
            expected = take_over(session, clock.now())
            session.commit()
        db.engine.dispose()
    downgrade(migrated, "0127")
    upgrade(migrated)
    with migrated.app_context():
        with db.engine.connect() as connection:
            found = sa.select(
                FormerHolder.held_id, FormerHolder.organisation_id, FormerHolder.to_on
            )
            assert set(connection.execute(found.where(FormerHolder.is_takeover))) == expected
        db.engine.dispose()


def take_over(session, now):
    """Store what a merge left behind, and return whose the rows were, and until when."""
    kept = factories.Organisation()
    lost = factories.Organisation(number_kind="norwegian", number="310000022")
    both = {"kept_organisation": kept, "lost_organisation": lost, "counted": {}, "moved": {}}
    two = {"proposed_by": factories.Person(), "answered_by": factories.Person()}
    session.add(MergeRecord(state="done", answered_at=now, **both, **two))
    membership = factories.Membership(organisation=kept)
    earlier, last, _own = (
        factories.Affiliation(organisation=kept, starts_at=now, ends_at=now, reason=reason)
        for reason in ("", "merged", "")
    )
    for row in (membership, membership, earlier):
        subject = {"subject_type": row.__tablename__, "subject_id": row.id}
        named = {"action": "any", "actor_name": "", "details": {}, "organisation_id": lost.id}
        session.add(AuditEvent(at=now, **subject, **named))
    return {(row.id, lost.id, now.date()) for row in (membership, earlier, last)}


def test_a_contract_of_one_day_gets_a_second_on_the_way_down(migrated):
    with migrated.app_context():
        with sa.orm.Session(db.engine) as session, factories.filling(session):
            factories.set_up()
            for last in (date(2026, 5, 31), date(2026, 12, 31)):
                factories.InitiativeContract(starts_on=date(2026, 5, 31), ends_on=last)
            session.commit()
        db.engine.dispose()
    downgrade(migrated, "0129")
    upgrade(migrated)
    ends = values(migrated, "SELECT CAST(ends_on AS TEXT) FROM initiative_contract")
    assert ends == {"2026-06-01", "2026-12-31"}


def values(app: Flask, query: str) -> set[str]:
    with app.app_context():
        with db.engine.connect() as connection:
            found = set(connection.scalars(sa.text(query)))
        db.engine.dispose()
    return found
