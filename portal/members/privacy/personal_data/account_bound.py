"""Personal data that is deleted with the account."""

from typing import Any

from sqlalchemy.orm import InstrumentedAttribute

from portal.members.privacy.personal_data.reasons import ENDS
from portal.platform.personal_data import DataCategory, Erasure, by_person


def deleted_with_account(
    key: str, label: str, model: Any, *columns: InstrumentedAttribute[object]
) -> DataCategory:
    """Return a category that is found by person id, exported, and deleted on erasure."""
    return DataCategory(
        key=key,
        label=label,
        model=model,
        keys=(model.person_id,),
        belongs_to=by_person(model.person_id),
        exported=columns,
        on_erasure=Erasure.DELETED,
        reason=ENDS,
    )
