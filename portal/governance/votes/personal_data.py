"""What votes keep about people."""

from portal.core.wording import N_
from portal.models import Ballot, BallotDeputy, BallotEntitlement, BallotOption, BallotState
from portal.platform.personal_data import DataCategory, Erasure, by_person, register

RECORD = N_("The protocol of the members’ assembly is kept as it was certified.")
#: Whom the office thinks of for an election is its own until the vote is announced.
ANNOUNCED = Ballot.state != BallotState.DRAFT

CATEGORIES = (
    DataCategory(
        key="candidacies",
        label=N_("Elections in which they stood"),
        model=BallotOption,
        keys=(BallotOption.person_id,),
        belongs_to=by_person(BallotOption.person_id),
        joined=lambda rows: rows.join(Ballot, Ballot.id == BallotOption.ballot_id).where(ANNOUNCED),
        exported=(
            Ballot.title_en, Ballot.title_nb, BallotOption.about, BallotOption.votes,
            BallotOption.elected,
        ),
        on_erasure=Erasure.NAMELESS,
        reason=RECORD,
        cleared={"about": ""},
    ),
    DataCategory(
        key="votes_cast",
        label=N_("Votes that they cast for organisations"),
        model=BallotEntitlement,
        keys=(BallotEntitlement.voted_by_id,),
        belongs_to=by_person(BallotEntitlement.voted_by_id),
        joined=lambda rows: rows.join(Ballot, Ballot.id == BallotEntitlement.ballot_id),
        exported=(Ballot.title_en, Ballot.title_nb, BallotEntitlement.voted_at),
        on_erasure=Erasure.KEPT,
        reason=RECORD,
    ),
    DataCategory(
        key="vote_deputies",
        label=N_("Votes in which they were a deputy"),
        model=BallotDeputy,
        keys=(BallotDeputy.person_id,),
        belongs_to=by_person(BallotDeputy.person_id),
        joined=lambda rows: rows.join(Ballot, Ballot.id == BallotDeputy.ballot_id),
        exported=(Ballot.title_en, Ballot.title_nb, BallotDeputy.created_at),
        on_erasure=Erasure.KEPT,
        reason=RECORD,
    ),
)  # fmt: skip


def init_app() -> None:
    """Register the personal data that is stored, its purpose, and how it is exported."""
    register(*CATEGORIES)
