"""The cluster as the subject of audit lines."""

from sqlalchemy import select

from portal.core.errors import require_found
from portal.extensions import db
from portal.models import (
    Actor,
    Cluster,
)


def cluster(*, actor: Actor) -> Cluster:
    """Find the cluster, which is the subject of audit lines about portal-wide settings."""
    profile: Cluster = require_found(db.session.scalar(select(Cluster)))
    return profile
