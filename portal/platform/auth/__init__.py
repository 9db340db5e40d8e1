"""Who is asking, and the sessions by which we know."""

# A promised name, which other programs also import from here.
from portal.platform.auth.who import actor_of

__all__ = ["actor_of"]
