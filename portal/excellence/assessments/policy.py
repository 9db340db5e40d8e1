"""Who may do what with assessments of the cluster."""

from portal.models import Actor, AssessmentTask, StaffRole


def membership_staff(actor: Actor) -> bool:
    """Staff who look after membership."""
    return actor.works_on(StaffRole.MEMBERSHIP)


def prepares_assessment(actor: Actor, _thing: object) -> bool:
    """Staff who look after membership."""
    return membership_staff(actor)


def completes_task(actor: Actor, task: AssessmentTask) -> bool:
    """The person who was given the task, and staff who look after membership."""
    return task.owner_id == actor.id or membership_staff(actor)


def is_expert(actor: Actor) -> bool:
    """The experts who assess the cluster."""
    return actor.expert


def scores_assessment(actor: Actor, _thing: object) -> bool:
    """The experts who assess the cluster."""
    return actor.expert
