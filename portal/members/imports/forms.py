"""The forms of an import: the upload, the columns, the confirmation."""

from collections.abc import Mapping, Sequence
from datetime import date
from functools import partial
from typing import Any, ClassVar, Self

from flask import request
from flask_babel import gettext, lazy_gettext as _
from flask_wtf.file import FileRequired
from wtforms import BooleanField, SelectField, SelectMultipleField
from wtforms.fields import SelectChoice
from wtforms.validators import InputRequired, NumberRange, Optional
from wtforms.widgets import CheckboxInput, ListWidget

from portal.core.dates import ASK, DAY_FIRST, MONTH_FIRST
from portal.core.wording import N_
from portal.members.imports import queries
from portal.members.imports.plan.memberships import unknown_tiers
from portal.members.imports.plan.rows import FIRST, OTHERS, SAME
from portal.members.imports.reader.fields import FIELDS, IDENTIFYING
from portal.members.imports.reader.layout import ABOVE, NOBODY, cells_in_column, read_table
from portal.members.imports.reader.sizes import (
    ASK_CODES,
    ASK_OCTOBER,
    CODES,
    FROM_ONE,
    FROM_TEN,
    PEOPLE,
    find_meaning,
)
from portal.members.organisations.forms.organisations import countries
from portal.members.organisations.forms.people import EXPLAINED
from portal.models import AffiliationRole, MemberImport, OrganisationKind, SizeClass
from portal.platform.cluster import tiers
from portal.platform.language import NAMES, localized_text, translate
from portal.platform.versions import short_hash
from portal.web.forms.fields import DayField, FormKey, Label, TrimmedField, WholeField
from portal.web.forms.form import Form, VersionedForm
from portal.web.forms.uploads import UploadField
from portal.web.forms.words import choices

#: What the sizes of a column may mean, by what has to be asked.
SIZES = {
    ASK_CODES: {
        PEOPLE: _("1 to 4 are numbers of people"),
        CODES: _("1 to 4 are classes: fewer than 10 people, 10 to 49, 50 to 249, 250 or more"),
    },
    ASK_OCTOBER: {
        FROM_ONE: _("1 October was 1-10 before Excel made a day of it"),
        FROM_TEN: _("1 October was 10-19 or the like before Excel made a day of it"),
    },
}
#: What is said where one of these is asked and not answered.
UNANSWERED = {
    "days": _("Say how days are written in this list."),
    "sizes": _("Say what the sizes in this list mean."),
    "unnamed": _("Say whose people they are."),
}
NOBODY_NAMED = _(
    "Say in which column the organisation’s name or number is, or the person’s e-mail."
)
ROLES = (AffiliationRole.MEMBER, AffiliationRole.REPRESENTATIVE, AffiliationRole.ADMINISTRATOR)
#: A column with more words than these for kinds of membership holds something else.
MOST_WORDS = 20
#: So many cells show below each heading.
EXAMPLES = 3


class ListField(UploadField):
    """A list, read before anything is written."""

    upload: Any = None

    def pre_validate(self, form: Form) -> None:
        """Read the sheet that was chosen beside it."""
        read = partial(read_table, title=form.sheet.data or "")
        self.check = read  # type: ignore[assignment]  # a table is no file to keep
        super().pre_validate(form)


class ImportForm(Form):
    """The file to bring in."""

    file = ListField(
        _("The list"),
        [FileRequired(_("Choose a file."))],
        description=_("An Excel workbook (.xlsx) or CSV, at most 20,000 rows, 400 columns and 10"
                      " megabytes."),
        render_kw={"accept": ".csv,.txt,.xlsx,text/csv"},
    )  # fmt: skip
    sheet = TrimmedField(
        _("Sheet of the workbook"),
        description=_("Only if several sheets hold lists. Left empty, we read the longest."),
    )
    key = FormKey()  # another file or sheet begins another import, without a question

    @classmethod
    def about(cls, *_subjects: object) -> Self:
        """Take the sheet from the link that tells of it."""
        form = cls()
        if not form.is_submitted():
            form.sheet.data = request.args.get("sheet", "")
        return form


class ColumnsForm(Form):
    """What stands in which column, and what is taken where the list says nothing."""

    samples: ClassVar[Sequence[Any]] = ()
    headings: ClassVar[Sequence[str]] = ()
    stored_header: ClassVar[int] = 0
    meaning = ""
    tier_words: ClassVar[Mapping[str, str]] = {}

    header = WholeField(
        _("Row with the headings"),
        [InputRequired(_("Write a number.")), NumberRange(min=0, message=_("Write a number."))],
        description=_("What stands above it is left out. Change the number and press the"
                      " button to see the columns of another row. Write 0 if there are none."),
    )  # fmt: skip
    days = SelectField(
        _("Days in this list"),
        choices=[
            SelectChoice("", _("Choose")),
            SelectChoice(DAY_FIRST, _("Day first: 03/04/2026 is in April")),
            SelectChoice(MONTH_FIRST, _("Month first: 03/04/2026 is in March")),
        ],
    )
    sizes = SelectField(_("Sizes in this list"))
    unnamed = SelectField(
        _("People in rows without an organisation"),
        default="",
        choices=[
            SelectChoice("", _("Choose")),
            SelectChoice(ABOVE, _("They belong to the organisation above them")),
            SelectChoice(NOBODY, _("They belong to no organisation")),
        ],
    )
    left_out = SelectMultipleField(
        _("Organisations to leave out"),
        widget=ListWidget(prefix_label=False),
        option_widget=CheckboxInput(),
    )
    tier = SelectField(
        _("Kind of membership"),
        default="",
        description=_("Left empty, only those become members of whom the list says so."),
    )
    from_on = DayField(_("First day of membership"), [Optional()])
    alike = SelectField(
        _("Names that differ by AS or the like alone"),
        default="",
        choices=[
            SelectChoice("", _("Leave such rows out, and show them to me")),
            SelectChoice(SAME, _("They are the same organisation")),
            SelectChoice(OTHERS, _("They are different organisations")),
        ],
    )
    kind = SelectField(_("Kind of organisation"), choices=choices(OrganisationKind))
    size = SelectField(
        _("How many people work there"), choices=choices(SizeClass, ask=_("Not known"))
    )
    country = SelectField(_("Country"), choices=countries)
    role = SelectField(
        _("Role"),
        choices=[
            SelectChoice(
                FIRST,
                _("Administrator for the first person of an organisation, member for the others"),
            ),
            *choices(ROLES),
        ],
        description=EXPLAINED,
    )
    language = SelectField(
        _("Language"), choices=[SelectChoice(key, name) for key, name in NAMES.items()]
    )
    listed = BooleanField(_("Show new organisations in the public list while they are members"))

    @classmethod
    def about(cls, row: MemberImport) -> Self:
        """Make a question for each column, and answer it with the guess or the last choice."""
        means = {column: key for key, column in row.columns.items()}
        offered = field_choices()
        questions = {
            name_of(column): SelectField(heading or str(column + 1), choices=offered)
            for column, heading in enumerate(row.headings)
        }
        attributes = {
            "headings": row.headings,
            "stored_header": row.header,
            "samples": samples(row),
        }
        form_class: type[Self] = type(cls.__name__, (cls,), questions | attributes)
        answers = {name_of(column): means.get(column, "") for column in range(len(row.headings))}
        first, days = row.defaults.get("from_on"), row.defaults.get("days", "")
        answers |= row.defaults | {
            "header": row.header,
            "from_on": date.fromisoformat(first) if first else None,
            "days": "" if days == ASK else days,
        }
        form: Self = form_class(data=answers)
        if "tier" in form.columns():
            form = form_class.with_tier_questions(row, form.columns()["tier"])(data=answers)
        form.tier.choices = [SelectChoice("", _("None"))]
        form.tier.choices += [
            SelectChoice(tier.code, localized_text(tier, "name")) for tier in tiers()
        ]
        if not days:
            del form.days  # nothing in the list is written as a day that could be another one
        form.ask_sizes(row)
        form.ask_unnamed(row)
        form.ask_marked(row)
        return form

    @classmethod
    def with_tier_questions(cls, row: MemberImport, column: int) -> type[Self]:
        """Ask which kind of membership each word of a column means that is none of ours."""
        ours, answers = tiers(), row.defaults.get("tiers", {})
        words = unknown_tiers(queries.column_cells(row, column), ours)
        if not ours or len(words) > MOST_WORDS:
            return cls
        choices = [SelectChoice("", _("Leave such rows out, and show them to me"))]
        choices += [SelectChoice(tier.code, localized_text(tier, "name")) for tier in ours]
        # By the word and not by its place: a kind that is made meanwhile takes one away.
        names = {key: f"tier_{column}_{short_hash(key)}" for key in words}
        questions = {
            names[key]: SelectField(
                gettext("Which kind of membership is “%(word)s”?", word=word),
                default=answers.get(key, ""),
                choices=choices,
            )
            for key, word in words.items()
        }
        return type(cls.__name__, (cls,), questions | {"tier_words": names})

    def ask_sizes(self, row: MemberImport) -> None:
        """Ask what the sizes mean where the column chosen for them does not say it."""
        column = self.columns().get("size")
        self.meaning = "" if column is None else find_meaning(queries.column_cells(row, column))
        if meanings := SIZES.get(self.meaning):
            self.sizes.choices = [SelectChoice("", _("Choose"))]
            self.sizes.choices += [SelectChoice(*each) for each in meanings.items()]
        else:
            del self.sizes

    def ask_unnamed(self, row: MemberImport) -> None:
        """Ask whose people they are whose rows name no organisation, where one stands above."""
        if first := next(queries.people_below(row, self.columns()), None):
            self.unnamed.description = gettext("Row %(row)s is the first of them.", row=first[0])
        else:
            del self.unnamed

    def ask_marked(self, row: MemberImport) -> None:
        """Ask whom to leave out of those that the register of companies marked."""
        marked = [
            SelectChoice(number, f"{name}: {translate(mark.label)}")
            for number, (name, mark) in queries.marked_organisations(row).items()
        ]
        self.left_out.choices = marked[: queries.MOST_MARKED]
        if not marked:
            del self.left_out
        elif len(marked) > queries.MOST_MARKED:
            self.left_out.description = gettext(
                "Only the first %(most)s stand here. To leave out others, "
                "take them out of the list and upload it again.",
                most=queries.MOST_MARKED,
            )

    def read(self) -> None:
        """Find fields that were chosen twice, and lists that say too little."""
        super().read()
        if self.moves_header or not self.headings:
            return
        columns: dict[str, int] = {}
        for column, key in enumerate(self.chosen_fields()):
            if key in columns:
                self.add_error(name_of(column), _("You chose this for another column already."))
            elif key:
                columns[key] = column
        self.find_gaps(columns)

    def find_gaps(self, columns: Mapping[str, int]) -> None:
        """Ask once for what the list says in no column."""
        if not IDENTIFYING & columns.keys():
            self.add_error(name_of(0), NOBODY_NAMED)
        for name, reason in UNANSWERED.items():
            if name in self and not self[name].data:
                self.add_error(name, reason)
        for name in self.tier_words.values():
            if not self[name].raw_data:  # the column was chosen just then
                self.add_error(name, _("Say which kind of membership it is."))
        if {"from_on", "last_on", "left_on"} & columns.keys() and not self.has("tier", columns):
            self.add_error("tier", _("The list does not say which kind of membership it is."))
        if self.has("tier", columns) and not self.has("from_on", columns):
            self.add_error(
                "from_on", _("The list does not say on which day the memberships begin.")
            )

    def has(self, key: str, columns: Mapping[str, int]) -> bool:
        """Tell whether a column or an answer says something of all rows."""
        return key in columns or bool(self[key].data)

    def add_error(self, name: str, reason: Label) -> None:
        """Refuse the form with an error at a field."""
        self.accepted = False
        self[name].errors = [reason]

    @property
    def moves_header(self) -> bool:
        """Whether another row is to be taken for the headings."""
        return isinstance(self.header.data, int) and self.header.data != self.stored_header

    def chosen_fields(self) -> list[str]:
        """Return what was chosen for each column."""
        return [self[name_of(column)].data or "" for column in range(len(self.headings))]

    def columns(self) -> dict[str, int]:
        """Return the column of each field that was chosen."""
        return {key: column for column, key in enumerate(self.chosen_fields()) if key}

    def defaults(self) -> Mapping[str, object]:
        """Return what is taken where the list says nothing, and how it is read."""
        names = ("tier", "alike", "kind", "size", "country", "role", "language", "listed", "days",
                 "sizes", "unnamed", "left_out")  # fmt: skip
        first = self.from_on.data
        tier_codes = {key: self[name].data for key, name in self.tier_words.items()}
        answers: dict[str, object] = {"sizes": self.meaning, "tiers": tier_codes}
        answers |= {name: self[name].data for name in names if name in self}
        return answers | {"from_on": first.isoformat() if first else ""}


def name_of(column: int) -> str:
    """Return the name of the question about a column."""
    return f"column_{column}"


def field_choices() -> list[SelectChoice]:
    """Return what a column may hold, by what it is about."""
    groups = [SelectChoice("", translate(N_("Leave out")))]
    return groups + [
        SelectChoice(f.key, translate(f.label), optgroup=translate(f.group)) for f in FIELDS
    ]


def samples(row: MemberImport) -> list[list[str]]:
    """Return some cells of each column below its heading."""
    below = [cells for number, cells in queries.first_rows(row, row.header) if number > row.header]
    return [cells_in_column(below, column)[:EXAMPLES] for column in range(len(row.headings))]


class ConfirmForm(VersionedForm, Form):
    """Confirm the version of the preview that was on the screen."""
