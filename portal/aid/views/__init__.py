"""Pages of aid, a module for each subject."""

from portal.aid.views import accounts, declarations, earlier_aid, links, register, schemes
from portal.aid.views.blueprint import bp

__all__ = ["accounts", "bp", "declarations", "earlier_aid", "links", "register", "schemes"]
