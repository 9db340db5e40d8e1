"""What becomes of thoughts when the aims and actions that they went into leave a draft."""

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import or_, select
from sqlalchemy.orm import selectinload

from portal.core.errors import Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.governance.strategy.service import later_letters
from portal.models import ConsultationAnswer, ConsultationState, StrategyAction, StrategyAim

IN_USE = Sentence(N_("Thoughts from a consultation went into this. Let them go elsewhere first."))


def strike_thoughts(
    aims: Sequence[StrategyAim] = (), actions: Sequence[StrategyAction] = (), *, now: datetime
) -> None:
    """Let thoughts lead to these parts no more, and tell whoever has heard what became of theirs.

    Until its consultation is answered, a thought that was sent can still be led elsewhere.
    """
    thoughts = thoughts_in(aims, [*actions, *(each for aim in aims for each in aim.actions)])
    sent = [thought for thought in thoughts if thought.response.sent_at]
    responses = dict.fromkeys(thought.response for thought in sent)
    if any(each.consultation.state is not ConsultationState.ANSWERED for each in responses):
        raise Refused(IN_USE)
    for thought in thoughts:
        thought.aim_id = thought.action_id = None
        thought.struck_at = now if thought.response.sent_at else None
    later_letters.write_later((each for each in responses if each.told_at), later_letters.STRUCK)


def thoughts_in(
    aims: Sequence[StrategyAim], actions: Sequence[StrategyAction]
) -> Sequence[ConsultationAnswer]:
    """Return the thoughts that went into some aims and actions."""
    went = or_(
        ConsultationAnswer.aim_id.in_([aim.id for aim in aims]),
        ConsultationAnswer.action_id.in_([action.id for action in actions]),
    )
    query = select(ConsultationAnswer).where(went).order_by(ConsultationAnswer.id)
    return db.session.scalars(query.options(selectinload(ConsultationAnswer.response))).all()
