"""What a test sees through its own session."""

import pytest
from sqlalchemy import select, update

from portal.extensions import db
from portal.models import Cluster
from portal.platform.database import transaction

pytestmark = pytest.mark.both_databases


def test_it_reads_what_the_portal_saved_since_its_first_read(app, session):
    assert session.scalar(select(Cluster.place)) != "Voss"
    with app.app_context(), transaction():
        db.session.execute(update(Cluster).values(place="Voss"))
    assert session.scalar(select(Cluster.place)) == "Voss"


def test_a_read_does_not_commit_what_it_wrote(session):
    session.execute(update(Cluster).values(place="Voss"))
    assert session.scalar(select(Cluster.place)) == "Voss"
    session.rollback()
    assert session.scalar(select(Cluster.place)) != "Voss"
