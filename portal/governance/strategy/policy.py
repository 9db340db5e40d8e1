"""Who may do what with the strategy and in consultations."""

from portal.models import (
    Actor,
    Consultation,
    ConsultationQuestion,
    ConsultationResponse,
    StaffRole,
    Strategy,
    StrategyAction,
    StrategyAim,
    StrategyReview,
    StrategyState,
)


def membership_staff(actor: Actor) -> bool:
    """Staff who look after membership."""
    return actor.works_on(StaffRole.MEMBERSHIP)


def writes_strategy(
    actor: Actor, _part: Strategy | StrategyAim | StrategyAction | StrategyReview
) -> bool:
    """Staff who look after membership."""
    return membership_staff(actor)


def updates_action(actor: Actor, action: StrategyAction) -> bool:
    """Whoever answers for the action or leads the body that drives it, and membership staff."""
    owns = action.owner_id == actor.id and actor.may_own_tasks
    return owns or actor.leads(action.body_id) or membership_staff(actor)


def removes_readings(actor: Actor, action: StrategyAction) -> bool:
    """Membership staff; for the strategy in force, also whoever reports progress on the action."""
    in_force = action.aim.strategy.state is StrategyState.ADOPTED
    return membership_staff(actor) or (in_force and updates_action(actor, action))


def manages_consultation(actor: Actor, _part: Consultation | ConsultationQuestion) -> bool:
    """Staff who look after membership."""
    return membership_staff(actor)


def has_voice(actor: Actor, response: ConsultationResponse) -> bool:
    """Everybody in the organisation that is asked, and whoever is asked as an individual."""
    return response.person_id == actor.id or actor.belongs_to(response.organisation_id)
