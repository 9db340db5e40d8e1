"""Numbers in a series without gaps: taken in the transaction that uses them."""

from portal.extensions import db
from portal.models import Counter
from portal.platform.database import insert


def take_next_number(series: str) -> int:
    """Return the next number of a series, the first being 1.

    Whoever takes a number keeps others from taking the one after it until the transaction ends; one
    that is rolled back gives its number back.
    """
    first = insert(Counter).values(series=series, value=1)
    one_more = first.on_conflict_do_update(
        index_elements=[Counter.series], set_={"value": Counter.value + 1}
    )
    return int(db.session.execute(one_more.returning(Counter.value)).scalar_one())
