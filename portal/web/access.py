"""Guards: each page says who may open it and what it is about."""

from collections.abc import Callable
from dataclasses import replace
from typing import Any, overload

from flask import Flask

from portal.core.errors import NotAllowed
from portal.core.wording import N_, Sentence
from portal.models import Actor
from portal.platform.auth.who import current_actor, find_actor, request_time
from portal.web.authentication import (
    find_actor_if_known,
    require_actor,
    require_cluster,
    require_fresh_proof,
)
from portal.web.view_wrapper import GuardedView, MakeForm, View, wrap_view

__all__ = [
    "MissingGuard",
    "allows",
    "current_actor",
    "everyone",
    "find_actor",
    "find_actor_if_known",
    "guard_of",
    "request_time",
    "require_fresh_proof",
    "require_guards",
    "sees",
    "signed_in",
]

Guard = Callable[[View], GuardedView]
Finder = Callable[..., object]

NOT_YOURS = Sentence(N_("You do not have permission to see this page."))
OWN_ORGANISATION = Sentence(
    N_("This is about an organisation that you belong to, so a colleague has to do it.")
)


@overload
def everyone(page: View) -> GuardedView: ...
@overload
def everyone(*, form: MakeForm | None = None, when_empty: bool = False) -> Guard: ...
def everyone(
    page: View | None = None, *, form: MakeForm | None = None, when_empty: bool = False
) -> GuardedView | Guard:
    """Open a page to the public. It asks nobody who they are unless they say so by a cookie.

    `when_empty` opens it also while the portal has no cluster.
    """

    def enter() -> tuple[()]:
        if not when_empty:
            require_cluster()
        return ()

    def guard(view: View) -> GuardedView:
        return wrap_view(view, enter, guard=everyone, form=form)

    return guard(page) if page else guard


@overload
def signed_in(page: View) -> GuardedView: ...
@overload
def signed_in(
    *,
    may: Callable[[Actor], bool] | None = None,
    form: MakeForm | None = None,
    fresh: bool = False,
    even_barred: bool = False,
) -> Guard: ...
def signed_in(
    page: View | None = None,
    *,
    may: Callable[[Actor], bool] | None = None,
    form: MakeForm | None = None,
    fresh: bool = False,
    even_barred: bool = False,
) -> GuardedView | Guard:
    """Open a page to people who are signed in: their own lists, and the making of new things.

    `may` is a policy about the person alone, where a role is needed. `fresh` asks for a proof of
    who they are that is not old. `even_barred` lets those in who must set up a second factor first.
    """

    def enter() -> tuple[()]:
        actor = require_actor(even_barred=even_barred)
        if may and not may(actor):
            raise NotAllowed(NOT_YOURS)
        if fresh:
            require_fresh_proof(actor)
        return ()

    def guard(view: View) -> GuardedView:
        return wrap_view(
            view, enter, guard=may or signed_in, form=form, fresh=fresh, even_barred=even_barred
        )

    return guard(page) if page else guard


def sees(
    *,
    on: Finder,
    form: MakeForm | None = None,
    public: bool = False,
    fresh: bool = False,
    even_barred: bool = False,
) -> Guard:
    """Open a page about something to whoever may see it. To anybody else it is not there.

    `on` finds the subject from the parts of the address and `actor`, through `visible_to`. A
    `public` page has strangers as readers too; its finder gets None for them. `fresh` and
    `even_barred` are those of `signed_in`.
    """

    def enter(**address: object) -> tuple[object]:
        if public:
            require_cluster()
            return (on(*address.values(), actor=find_actor_if_known()),)
        actor = require_actor(even_barred=even_barred)
        subject = on(*address.values(), actor=actor)
        if fresh:
            require_fresh_proof(actor)
        return (subject,)

    def guard(view: View) -> GuardedView:
        opened = wrap_view(view, enter, guard=on, form=form, fresh=fresh, even_barred=even_barred)
        opened.__public__ = public  # type: ignore[attr-defined]  # read where rights are told
        return opened

    return guard


def allows(
    may: Callable[[Actor, Any], bool],
    *,
    on: Finder,
    form: MakeForm | None = None,
    once: bool = False,
    fresh: bool = False,
    even_barred: bool = False,
) -> Guard:
    """Open a page to those who may act. Who sees the subject but may not act is told so.

    `fresh` and `even_barred` are those of `signed_in`; whether a proof is fresh is asked last, of
    those who may act. `once` is for a deed that reads under a lock whatever of its subject counts:
    only who may do it is looked at again before it is done.
    """

    def permit(subject: object) -> tuple[object]:
        actor = require_actor(even_barred=even_barred)
        if not may(actor, subject):
            is_partial = actor.staff and may(replace(actor, standings=()), subject)
            raise NotAllowed(OWN_ORGANISATION if is_partial else NOT_YOURS)
        if fresh:
            require_fresh_proof(actor)
        return (subject,)

    def enter(**address: object) -> tuple[object]:
        return permit(on(*address.values(), actor=require_actor(even_barred=even_barred)))

    again = permit if once else None
    return lambda view: wrap_view(
        view, enter, guard=may, form=form, again=again, fresh=fresh, even_barred=even_barred
    )


def guard_of(view: Callable[..., object]) -> object:
    """Return what guards a view, if anything does."""
    return getattr(view, "__guard__", None)


class MissingGuard(RuntimeError):
    """A page does not say for whom it is."""


def require_guards(app: Flask) -> None:
    """Stop the portal from starting with a page whose audience nobody decided."""
    ours = {"static", "bootstrap.static"}
    unguarded = [
        name for name, view in app.view_functions.items() if name not in ours and not guard_of(view)
    ]
    if unguarded:
        raise MissingGuard(f"No guard on: {', '.join(sorted(unguarded))}")
