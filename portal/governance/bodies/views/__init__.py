"""Pages of bodies."""

from portal.governance.bodies.views import applications, bodies, seats

__all__ = ["applications", "bodies", "seats"]
