"""When messages about an application can be written."""

from portal.core.wording import N_, Sentence
from portal.models import Application, ApplicationState

LONGEST = 5000
MEANWHILE = N_("%(name)s wrote while you were writing. Read it above; then send yours, if it still"
               " fits.")  # fmt: skip
WITHDRAWN = Sentence(
    N_("This application is withdrawn, so nobody reads messages about it any more. Write to the"
       " other side by e-mail if there is still something to say.")
)  # fmt: skip
CLEARED = Sentence(
    N_("The messages about this application are deleted. Write to the other side by e-mail if there"
       " is still something to say.")
)  # fmt: skip


def not_writable(application: Application) -> Sentence | None:
    """Say why nobody writes about an application any more, if so."""
    if application.cleared_at is not None:
        return CLEARED
    return WITHDRAWN if application.state is ApplicationState.WITHDRAWN else None


def written_meanwhile(name: str) -> Sentence:
    """Say who wrote what somebody has not read yet."""
    return Sentence(MEANWHILE, {"name": name})
