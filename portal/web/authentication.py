"""Who is let in at all, and why somebody is not."""

from datetime import timedelta

from flask import current_app, request

from portal.core.errors import NotAllowed, Refused
from portal.core.wording import N_, Sentence
from portal.models import Actor
from portal.platform import cluster
from portal.platform.auth.who import current_actor, find_actor, request_time

NOT_OPENED = Sentence(N_("This portal has not been set up yet. Whoever started it can open it."))


#: How long ago somebody may have proved who they are, for what would hurt most in wrong hands.
FRESH = timedelta(minutes=15)
STALE = Sentence(N_("Confirm that it is you first."))
BARRED = Sentence(
    N_("Your role needs a second way to show that it is you, such as a passkey. Set one up first;"
       " then everything is open to you again.")
)  # fmt: skip

ONLY_EVIDENCE = Sentence(
    N_("You are here to assess the cluster. Your account opens the evidence for that, and nothing"
       " else.")
)  # fmt: skip
#: The pages of the assessment itself, by their endpoints: the label's room names them, first the
#: one where experts begin.
FOR_EXPERTS: list[str] = []


class NotSetUp(Refused):
    """The portal is empty: there is no cluster yet."""


class FreshProofRequired(Refused):
    """It is too long ago that this person proved who they are, for this page."""


class SecondFactorRequired(NotAllowed):
    """Somebody must set up a second factor before anything else."""


class OnlyEvidence(NotAllowed):
    """An expert asked for something that is no evidence for the assessment."""


def require_actor(*, even_barred: bool) -> Actor:
    """Return who is signed in, once it is sure that this page is open to them at all."""
    require_cluster()
    actor = current_actor()
    if actor.barred and not even_barred:
        raise SecondFactorRequired(BARRED)
    if actor.expert and not (even_barred or is_for_experts()):
        raise OnlyEvidence(ONLY_EVIDENCE)
    return actor


def is_for_experts() -> bool:
    """Tell whether this page is one of the assessment, or of somebody's own account."""
    return request.endpoint in FOR_EXPERTS or request.path.startswith("/account")


def require_fresh_proof(actor: Actor) -> None:
    """Turn away whoever proved too long ago that it is them. They prove it again and go on."""
    if actor.proved_at is None or request_time() - actor.proved_at > FRESH:
        raise FreshProofRequired(STALE)


def require_cluster() -> None:
    """Turn everybody away while the portal is empty."""
    if cluster.profile() is None:
        raise NotSetUp(NOT_OPENED)


def find_actor_if_known() -> Actor | None:
    """Return who is signed in on a page for everybody; a browser without a cookie is not asked."""
    name = current_app.config["SESSION_COOKIE_NAME"]
    return find_actor() if name in request.cookies else None
