"""What this room keeps about people."""

from sqlalchemy import case

from portal.core.wording import N_
from portal.models import CatalogueItem, HelpMessage, HelpRequest, Initiative, InitiativePerson
from portal.platform.organisations import still_belongs
from portal.platform.personal_data import DataCategory, Erasure, by_person, register

SUPPORT = N_(
    "A request for help is the organisation’s, and the proof of how support was given. Such proof"
    " is kept at least ten years (Regulation (EU) 2023/2831, article 6)."
)
STILL_THEIRS = still_belongs(HelpRequest.asked_by_id, HelpRequest.organisation_id)

CATEGORIES = (
    DataCategory(
        key="initiatives",
        label=N_("Initiatives that they work in"),
        model=InitiativePerson,
        keys=(InitiativePerson.person_id,),
        belongs_to=by_person(InitiativePerson.person_id),
        exported=(
            Initiative.name_en, Initiative.name_nb, InitiativePerson.role, InitiativePerson.title,
            InitiativePerson.created_at, InitiativePerson.ended_at,
        ),
        joined=lambda rows: rows.join(Initiative, Initiative.id == InitiativePerson.initiative_id),
        on_erasure=Erasure.DELETED,
        reason=N_("It ends with the account."),
    ),
    DataCategory(
        key="help_requests",
        label=N_("What they asked for, for a company"),
        model=HelpRequest,
        keys=(HelpRequest.asked_by_id,),
        belongs_to=by_person(HelpRequest.asked_by_id),
        exported=(
            CatalogueItem.name_en, CatalogueItem.name_nb, HelpRequest.wish,
            case((STILL_THEIRS, HelpRequest.state)).label("state"), HelpRequest.created_at,
        ),
        joined=lambda rows: rows.join(CatalogueItem, CatalogueItem.id == HelpRequest.item_id),
        on_erasure=Erasure.KEPT,
        reason=SUPPORT,
    ),
    DataCategory(
        key="help_messages",
        label=N_("What they wrote about a request for help"),
        model=HelpMessage,
        keys=(HelpMessage.author_id,),
        belongs_to=by_person(HelpMessage.author_id),
        exported=(HelpMessage.text, HelpMessage.created_at),
        on_erasure=Erasure.KEPT,
        reason=SUPPORT,
    ),
)  # fmt: skip


def init_app() -> None:
    """Register the personal data that is stored, its purpose, and how it is exported."""
    register(*CATEGORIES)
