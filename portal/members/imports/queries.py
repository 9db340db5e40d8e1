"""What the pages and jobs of an import read."""

from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime, timedelta
from uuid import UUID

from sqlalchemy import Row, Select, String, case, cast, exists, false, func, literal, or_, select
from sqlalchemy.orm import joinedload

from portal.core.errors import require_found
from portal.extensions import db
from portal.members.desk_query import TaskQuery
from portal.members.imports.reader.layout import ABOVE, NAMING, find_people_below
from portal.models import (
    Actor,
    Affiliation,
    ImportOutcome,
    ImportRow,
    ImportState,
    ImportVerdict,
    JoiningTerms,
    MemberImport,
    MembershipTier,
    Organisation,
    Person,
    PersonState,
    RegisterMark,
    StaffRole,
)
from portal.models.members.addresses import is_reachable
from portal.platform.auth.roles import select_staff_ids
from portal.platform.paging import Order, PageOfRows, page
from portal.platform.spreadsheets import LOOKED_AT, Rows

MARKED = "marked"
#: So many organisations can be left out one by one.
MOST_MARKED = 200
#: Exact counts end here.
MOST_COUNTED = 1_000
#: The kinds of the lines on a desk about lists that take a second person, or no longer do.
CONFIRM_LIST, FINISH_LIST = "confirm list", "finish list"
#: That of the line about people to invite, and for how long after they were brought in it stands.
INVITE, ASKED_TO_INVITE = "invite", timedelta(days=30)


def member_import(id: UUID, *, actor: Actor) -> MemberImport:
    """Find a list that was uploaded."""
    rows = MemberImport.visible_to(actor).where(MemberImport.id == id)
    whose = (joinedload(MemberImport.uploaded_by), joinedload(MemberImport.first_confirmed_by))
    return require_found(db.session.scalar(rows.options(*whose)))


def imports(mark: str | None, *, actor: Actor) -> PageOfRows:
    """Return a page of the lists that were uploaded, the newest first."""
    order = Order(MemberImport.created_at, MemberImport.id, descending=True)
    rows = MemberImport.visible_to(actor).options(joinedload(MemberImport.uploaded_by))
    return page(rows, order, mark)


def select_importers(*, now: datetime) -> Select[Person]:
    """Select the staff who may bring lists in."""
    grants = select_staff_ids(StaffRole.MEMBERSHIP, now=now)
    staff = select(Person).where(Person.id.in_(grants), Person.state == PersonState.ACTIVE)
    return staff.order_by(Person.id)


def select_rows(row: MemberImport) -> Select[ImportRow]:
    """Select the rows of a list below its headings."""
    return select(ImportRow).where(ImportRow.import_id == row.id, ImportRow.number > row.header)


def rows(row: MemberImport, show: str, mark: str | None) -> PageOfRows:
    """Return a page of the rows of a list, perhaps those of one verdict or outcome alone.

    MARKED shows those that the register of companies marked.
    """
    statement = select_rows(row)
    if show in {verdict.value for verdict in ImportVerdict}:
        statement = statement.where(ImportRow.verdict == ImportVerdict.of(show))
    elif show in {outcome.value for outcome in ImportOutcome}:
        statement = statement.where(ImportRow.outcome == ImportOutcome.of(show))
    elif show == MARKED:
        statement = statement.where(ImportRow.mark.is_not(None))
    return page(statement, Order(ImportRow.number, ImportRow.id), mark)


def marked_organisations(row: MemberImport) -> Mapping[str, tuple[str, RegisterMark]]:
    """Return whom the register of companies marked, by number: the name in the list, the mark."""
    statement = (
        select(ImportRow.cells, ImportRow.registered, ImportRow.mark)
        .where(ImportRow.import_id == row.id, ImportRow.mark.is_not(None))
        .order_by(ImportRow.number)
    )
    column = row.columns.get("display_name", row.columns.get("legal_name", -1))
    return {
        registered["number"]: (dict(enumerate(cells)).get(column) or registered["legal_name"], mark)
        for cells, registered, mark in db.session.execute(statement)
    }


def has_rows(row: MemberImport, rows: Rows) -> bool:
    """Tell whether a list was uploaded with exactly these rows."""
    stored = select(ImportRow.number, ImportRow.cells).where(ImportRow.import_id == row.id)
    uploaded = db.session.execute(stored.order_by(ImportRow.number))
    return [tuple(each) for each in uploaded] == [(number, list(cells)) for number, cells in rows]


def first_rows(row: MemberImport, header: int) -> Sequence[Row[int, list[str]]]:
    """Return the heading row and some after it, to match columns by."""
    statement = select(ImportRow.number, ImportRow.cells).where(
        ImportRow.import_id == row.id, ImportRow.number >= header
    )
    return db.session.execute(statement.order_by(ImportRow.number).limit(LOOKED_AT + 1)).all()


def column_cells(row: MemberImport, column: int) -> Sequence[str]:
    """Return what stands in a column below its heading, each text once."""
    statement = select_rows(row).with_only_columns(ImportRow.cells[column].as_string())
    return [cell for cell in db.session.scalars(statement.distinct()) if cell]


def people_below(
    row: MemberImport, columns: Mapping[str, int], among: Sequence[ImportRow] = ()
) -> Iterator[tuple[int, Sequence[str]]]:
    """Find the people below an organisation whose rows name none, in the list or `among` some."""
    statement = select_rows(row).with_only_columns(ImportRow.number, ImportRow.cells)
    if among:
        first = nearest_organisation(row, columns, among[0].number)
        statement = statement.where(ImportRow.number.between(first, among[-1].number))
    rows = db.session.execute(statement.order_by(ImportRow.number))
    return find_people_below(((number, cells) for number, cells in rows), columns)


def nearest_organisation(row: MemberImport, columns: Mapping[str, int], number: int) -> int:
    """Return the nearest row that names an organisation: this one or one above it, if any does."""
    cells = (ImportRow.cells[columns[key]].as_string() for key in NAMING if key in columns)
    statement = select(ImportRow.number).where(
        ImportRow.import_id == row.id,
        ImportRow.number.between(row.header + 1, number),
        or_(false(), *(cell != "" for cell in cells)),
    )
    return db.session.scalar(statement.order_by(ImportRow.number.desc()).limit(1)) or number


def organisations_above(
    row: MemberImport, among: Sequence[ImportRow] = ()
) -> Mapping[int, Sequence[str]]:
    """Return for each such row the one above with its organisation, if staff chose so."""
    belong_above = row.defaults.get("unnamed") == ABOVE
    return dict(people_below(row, row.columns, among)) if belong_above else {}


def count_below(row: MemberImport, number: int) -> int:
    """Count the rows below one, which are at most as many as a list may have."""
    statement = select(func.count()).where(ImportRow.import_id == row.id, ImportRow.number > number)
    return db.session.scalar(statement) or 0


def refused_rows(row: MemberImport) -> Sequence[ImportRow]:
    """Return the rows that were not written, and why."""
    wrong = or_(
        ImportRow.verdict == ImportVerdict.WRONG, ImportRow.outcome == ImportOutcome.REFUSED
    )
    statement = select(ImportRow).where(ImportRow.import_id == row.id, wrong)
    return db.session.scalars(statement.order_by(ImportRow.number)).all()


def select_uninvited(*, reachable: bool = True) -> Select[Person]:
    """Select whom staff added to organisations, who never were here and were not invited yet."""
    belongs = exists().where(Affiliation.person_id == Person.id, Affiliation.ends_at.is_(None))
    return select(Person).where(
        Person.password_hash.is_(None),
        Person.last_signed_in_at.is_(None),
        Person.invited_at.is_(None),
        Person.state == PersonState.ACTIVE,
        is_reachable() if reachable else ~is_reachable(),
        belongs,
    )


def select_to_invite(*, now: datetime) -> TaskQuery:
    """Select the newest list whose people nobody has invited yet, for a month."""
    waits = select_uninvited().where(Person.created_at > now - ASKED_TO_INVITE).exists()
    return (
        select(
            literal(INVITE).label("kind"),
            MemberImport.id,
            literal("").label("name"),
            literal("").label("slug"),
            MemberImport.finished_at.label("at"),
        )
        .where(MemberImport.state == ImportState.DONE, waits)
        .order_by(MemberImport.finished_at.desc())
        .limit(1)
    )


def count_uninvited() -> int:
    """Count the people to invite, up to one more than MOST_COUNTED."""
    statement = select_uninvited().with_only_columns(Person.id).limit(MOST_COUNTED + 1)
    return db.session.scalar(select(func.count()).select_from(statement.subquery())) or 0


def names_not_to_invite() -> Sequence[str]:
    """Name who would be invited if their letters did not come back."""
    names = select_uninvited(reachable=False).with_only_columns(Person.name)
    return db.session.scalars(names.order_by(Person.name_key)).all()


def organisation_of(person: Person) -> Organisation:
    """Return an organisation that somebody belongs to."""
    mine = (Affiliation.person_id == person.id, Affiliation.ends_at.is_(None))
    rows = select(Organisation).join(Affiliation, Affiliation.organisation_id == Organisation.id)
    return db.session.scalars(rows.where(*mine).order_by(Affiliation.id).limit(1)).one()


def select_to_confirm(person_id: UUID) -> TaskQuery:
    """Select the lists with a first confirmation; one's own only if they no longer take two."""
    # The two databases share no operator for what a JSON list contains.
    is_listed = cast(MemberImport.kinds, String).contains('"' + MembershipTier.code + '"')
    takes_two = or_(
        exists().where(JoiningTerms.two_approve),
        exists().where(MembershipTier.two_approve, is_listed),
    )
    return (
        select(
            case((takes_two, CONFIRM_LIST), else_=FINISH_LIST).label("kind"),
            MemberImport.id,
            Person.name.label("name"),
            literal("").label("slug"),
            MemberImport.moved_at.label("at"),
        )
        .join(Person, Person.id == MemberImport.first_confirmed_by_id)
        .where(MemberImport.state == ImportState.READY, or_(Person.id != person_id, ~takes_two))
        .order_by(MemberImport.moved_at)
    )
