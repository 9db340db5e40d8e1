"""Times in which the mail server takes no letters: since when, why, and when it is asked again."""

import re
from datetime import datetime, timedelta

from sqlalchemy import select

from portal.extensions import db
from portal.models import MailFault, MailOutage
from portal.platform.database import insert

#: A pause is as long as the outage has lasted, within these limits.
SHORTEST, LONGEST = timedelta(seconds=10), timedelta(minutes=4)
#: So many letters in a row that are refused alike are no matter of their recipients.
SEVERAL = 3
#: What concerns every letter from the first on.
OF_ALL = (MailFault.SILENT, MailFault.ENCRYPTION, MailFault.SIGN_IN)
#: What else lasts so long is told to administrators, too.
LONG = timedelta(hours=1)
#: The same answer, however it goes on: the code, and the longer one if there is one.
CODES = re.compile(r"\d{3}(\s+\d\.\d+\.\d+)?")


def find_outage() -> MailOutage | None:
    """Return the outage that there is now, if any."""
    return db.session.scalar(select(MailOutage))


def stops_all(row: MailOutage) -> bool:
    """Tell whether there is no use in trying other letters."""
    return row.fault in OF_ALL or (row.fault is MailFault.REFUSAL and row.letters >= SEVERAL)


def is_pause(row: MailOutage, *, now: datetime) -> bool:
    """Tell whether the mail server is left alone for a while."""
    return stops_all(row) and now < row.tried_at + min(
        max(row.tried_at - row.since, SHORTEST), LONGEST
    )


def alerts_administrators(row: MailOutage, *, now: datetime) -> bool:
    """Tell whether administrators hear of an outage: of one that will hardly end by itself."""
    return stops_all(row) or now >= row.since + LONG


def record_outage(fault: MailFault, answer: str, *, is_first_try: bool, now: datetime) -> None:
    """Write down that the mail server did not take a letter."""
    new = {"single": 1, "since": now, "tried_at": now, "fault": fault, "answer": "", "letters": 0}
    db.session.execute(insert(MailOutage).values(new).on_conflict_do_nothing())
    row = db.session.scalars(select(MailOutage).with_for_update()).one()
    if row.letters and (row.fault, codes(row.answer)) != (fault, codes(answer)):
        row.letters = 0
    row.letters += is_first_try or not row.letters
    row.fault, row.answer, row.tried_at = fault, answer, now


def codes(answer: str) -> str:
    """Return what an answer begins with when a mail server gives it again."""
    codes = CODES.match(answer)
    return codes[0] if codes else ""
