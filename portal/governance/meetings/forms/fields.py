"""Questions that several forms about meetings ask."""

from collections.abc import Iterable, Sequence
from uuid import UUID

from flask_babel import LazyString, lazy_gettext as _
from wtforms import SelectField
from wtforms.fields import SelectChoice
from wtforms.validators import DataRequired, Optional

from portal.governance.bodies.namesakes import person_choices
from portal.models import Body, BodyKind, GovernanceAudience, Person, Resolution, ResultRow
from portal.platform.language import localized_text
from portal.web.forms.fields import DayField, MarkedText, MaxLength, Prose, TrimmedField, Validator
from portal.web.forms.words import WordField, choices

LINE = MaxLength(160)
TEXT = MaxLength(10_000)


def as_id(value: object) -> UUID | None:
    """Parse the id of a choice; an invalid one counts as no choice."""
    try:
        return value if isinstance(value, UUID) else UUID(str(value))
    except ValueError:
        return None


def title_field(label: LazyString, **more: object) -> TrimmedField:
    """Ask for a title."""
    return TrimmedField(label, validators=[DataRequired(_("Write a title.")), LINE], **more)


def words_field(label: LazyString, *, required: LazyString | None = None, **more: object) -> Prose:
    """Ask for words that are kept as they are typed."""
    first = DataRequired(required) if required else Optional()
    return Prose(label, validators=[first, TEXT], **more)


def marked_field(label: LazyString) -> MarkedText:
    """Ask for a text with lists and links."""
    about = _("**Bold**, - lists and [links](https://…) work.")
    return MarkedText(label, validators=[Optional(), TEXT], description=about)


def first_audience(body: Body) -> GovernanceAudience:
    """Return who reads what a body resolves unless its people choose others: themselves."""
    of_members = body.kind is BodyKind.ASSEMBLY
    return GovernanceAudience.MEMBERS if of_members else GovernanceAudience.BODY


def audience_field() -> SelectField:
    """Ask who may read a resolution."""
    return SelectField(
        _("Who may read the resolution?"),
        description=_("They can still read it if another resolution replaces it."),
        choices=choices(GovernanceAudience),
        coerce=WordField(GovernanceAudience),
    )


def owner_field(*validators: Validator) -> SelectField:
    """Ask who sees to what is resolved."""
    return SelectField(_("Who sees to it?"), validators, coerce=as_id)


def due_field() -> DayField:
    """Ask by when it is to be done."""
    return DayField(_("By which day?"), validators=[Optional()])


def replaces_field(description: LazyString) -> SelectField:
    """Ask which earlier resolution a new one replaces."""
    return SelectField(
        _("Does it replace an earlier one?"),
        description=description,
        coerce=as_id,
        validate_choice=False,  # the service says what replaced it meanwhile
    )


def resolution_choices(
    resolutions: Iterable[Resolution], *, also: Resolution | None = None
) -> list[SelectChoice]:
    """Return resolutions as choices after an empty one; `also` is listed by number only."""
    labels = {each.id: f"{each.number} {localized_text(each.titles)}" for each in resolutions}
    if also:
        labels.setdefault(also.id, also.number)
    return [SelectChoice("", _("No, it is new"))] + [
        SelectChoice(id, label) for id, label in labels.items()
    ]


def people_choices(people: Sequence[Person | ResultRow]) -> list[SelectChoice]:
    """Return people as choices, after nobody."""
    return [SelectChoice("", _("Nobody has to do anything")), *person_choices(people)]
