"""Pages of the strategy and of consultations."""

from portal.governance.strategy.views import (
    consultations,
    responses,
    strategies,
    strategy_parts,
    thoughts,
)

__all__ = ["consultations", "responses", "strategies", "strategy_parts", "thoughts"]
