"""Pages about votes of the members."""

from portal.governance.votes.views import ballots, results, votes

__all__ = ["ballots", "results", "votes"]
