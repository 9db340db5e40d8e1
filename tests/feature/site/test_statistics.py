"""SQLite knows how much is in its tables, as PostgreSQL does by itself."""

from sqlalchemy import text

from portal.platform import jobs


def test_the_worker_keeps_statistics(app, session, make, dialect):
    for _number in range(30):
        make.Organisation()
    session.commit()
    with app.app_context():
        jobs.REGISTRY["site.keep_statistics"]()
    if dialect == "sqlite":
        rows = text("SELECT tbl, max(CAST(stat AS INTEGER)) FROM sqlite_stat1 GROUP BY tbl")
        counted = dict(session.execute(rows).all())
        assert counted["organisation"] == 30
        # else a search for the few that wait would begin with all organisations
        assert counted["exclusion"] == min(counted.values()) == 1
