"""What the records behind the indicators keep about people."""

from sqlalchemy import ColumnElement, func, select, update

from portal.core.wording import N_
from portal.extensions import db
from portal.models import EvidenceDocument, OfficePost, OfficeTraining
from portal.platform.personal_data import (
    DataCategory,
    DataSubject,
    Erasure,
    by_person,
    register,
)

PROOF = N_("The cluster shows by it how it is run, and for how long.")


def under_name(subject: DataSubject) -> ColumnElement[bool]:
    """Return what finds the posts that were entered under somebody's name, without an account."""
    same = func.lower(OfficePost.name) == func.lower(subject.name)
    return OfficePost.person_id.is_(None) & same & (OfficePost.name != "")


def own_trainings(subject: DataSubject) -> ColumnElement[bool]:
    """Return what finds the training that somebody had."""
    return OfficeTraining.post_id.in_(select(OfficePost.id).filter_by(person_id=subject.id))


class PostsUnderName(DataCategory):
    """Posts that have a name alone. Once it goes, they are those of the account without a name.

    No copy has them: anybody can give their account any name.
    """

    def erase(self, subject: DataSubject) -> None:
        """Take the name away; the team stays as large as it was."""
        theirs = update(OfficePost).where(self.belongs_to(subject))
        nameless = theirs.values(name="", person_id=subject.id)
        db.session.execute(nameless, execution_options={"synchronize_session": False})


CATEGORIES = (
    DataCategory(
        key="office_posts",
        label=N_("Their post in the office of the cluster"),
        model=OfficePost,
        keys=(OfficePost.person_id,),
        belongs_to=by_person(OfficePost.person_id),
        exported=(OfficePost.title, OfficePost.percent, OfficePost.from_on, OfficePost.to_on),
        on_erasure=Erasure.KEPT,
        reason=PROOF,
    ),
    PostsUnderName(
        key="office_posts_under_name",
        label=N_("Posts in the office of the cluster that were entered under their name"),
        model=OfficePost,
        belongs_to=under_name,
        on_erasure=Erasure.NAMELESS,
        reason=PROOF,
    ),
    DataCategory(
        key="office_trainings",
        label=N_("Training that they had in the office of the cluster"),
        model=OfficeTraining,
        belongs_to=own_trainings,
        exported=(OfficeTraining.title, OfficeTraining.held_on, OfficeTraining.half_days),
        on_erasure=Erasure.KEPT,
        reason=PROOF,
    ),
    DataCategory(
        key="evidence_documents",
        label=N_("Documents for the label that they look after"),
        model=EvidenceDocument,
        keys=(EvidenceDocument.owner_id,),
        belongs_to=by_person(EvidenceDocument.owner_id),
        exported=(EvidenceDocument.title, EvidenceDocument.due_on),
        on_erasure=Erasure.KEPT,
        reason=PROOF,
    ),
)  # fmt: skip


def init_app() -> None:
    """Register the personal data that is stored, its purpose, and how it is exported."""
    register(*CATEGORIES)
