"""The former name of `portal.programmes.service.decisions`, kept for programs that use it."""

from portal.programmes.service.decisions import (
    Check,
    DecisionWords,
    approve_decision as approve,
    prepare_decision as prepare,
    publish_decision as publish,
    revoke_decision as revoke,
)

__all__ = ["Check", "DecisionWords", "approve", "prepare", "publish", "revoke"]
