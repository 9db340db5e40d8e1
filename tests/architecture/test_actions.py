"""Every form that is sent: who may, what it leaves behind, and what it says and takes."""

from collections.abc import Iterator
from uuid import UUID

import pytest

from portal.models import Base
from tests.architecture.forms import NASTY, fields, fields_without_class, is_explained
from tests.architecture.matrix import Row
from tests.architecture.pseudo_locale import PSEUDO, pseudo_locale, untranslatable_texts
from tests.architecture.sample_portal import SamplePortal
from tests.architecture.visits import ROWS, row_params, visitors, who_may
from tests.support.databases import Database, temporary_database

#: What a refused deed may leave behind: that it was tried.
TRACES = ("audit_event", "throttle")
#: Deeds that are told of in more than one line of the audit, and in how many.
LINES = {
    "events.cancel_event": 5,  # the event, and each of its four delegates
    "governance.adopt_strategy": 2,  # the version that is in force, and the one that it replaces
    "governance.close_procedure": 2,  # the proposal, and the resolution that it becomes
    "governance.take_back_adoption": 2,  # the version, and the one that is in force again
    "members.approve_joining": 2,  # the application, and the membership that it becomes
    "members.decide_exclusion": 2,  # what was proposed, and the membership that ends
    "members.register_for": 2,  # the organisation, and that it is confirmed
    "members.verify": 2,  # the address, and who signs in with it
    "members.tier_request": 2,  # what was asked, and the membership that changes
    "mentors.end_mentoring": 2,  # the company with its mentor, and the hour that they had booked
    "programmes.accept_offer": 2,  # the offer, and the place that is taken
    "programmes.end_participation": 3,  # a mentor and a booked hour end with it
    "programmes.finish_participation": 6,  # the same, and three open milestones
    "programmes.make_report_again": 2,  # the report that goes, and the one in its place
    "programmes.leave_cohort": 3,  # a mentor and a booked hour end with it
}
#: Sent in every column that a form does not ask for; it must be found nowhere afterwards.
MARK = UUID("5afe5afe-5afe-4afe-8afe-5afe5afe5afe")
COLUMNS = {column.name for table in Base.metadata.sorted_tables for column in table.columns}
#: What every form has, or may have, whatever it asks.
OF_FORMS = {"csrf_token", "language", "theme", "next"}

pytestmark = pytest.mark.usefixtures("no_throttle")


@pytest.fixture(scope="module")
def sample(tmp_path_factory: pytest.TempPathFactory) -> Iterator[SamplePortal]:
    """A portal with one of everything that speaks the pseudo-locale as well."""
    folder = tmp_path_factory.mktemp("actions")
    with pseudo_locale(folder / "catalogue"), temporary_database(None, folder) as url:
        database = Database(url, folder)
        yield SamplePortal(database)
        database.close()


@pytest.mark.parametrize("row", row_params(method="POST"))
def test_an_action(sample: SamplePortal, row: Row) -> None:
    try:
        is_refused_and_leaves_nothing(sample, row)
        for kind in visitors(row):
            if row.status(kind) < 400:
                asked = fields(sample, row, sample.resolve(row.to.body), kind=kind)
                is_done_and_told(sample, row, asked, kind=kind)
                sample.restore()
                takes_anything(sample, row, fields_without_class(sample, row, asked), kind=kind)
        says_what_is_missing(sample, row)
    finally:
        sample.restore()


def is_refused_and_leaves_nothing(sample: SamplePortal, row: Row) -> None:
    """Fail when somebody does what they may not, or leaves a trace of having tried."""
    path, sent = sample.path_of(row), sample.resolve(row.to.body)
    for kind in visitors(row):
        if row.status(kind) >= 400:
            assert sample.post(path, sent, kind=kind).status_code == row.status(kind), kind
    assert sample.changed_rows(*TRACES) == {}


def is_done_and_told(sample: SamplePortal, row: Row, asked: list[str], *, kind: str) -> None:
    """Fail when a deed is not done, is not audited, takes what it did not ask, or leads astray."""
    unasked = dict.fromkeys(COLUMNS - {*asked, *OF_FORMS}, str(MARK))
    earlier = sample.new_audit_lines()
    response = sample.post(sample.path_of(row), sample.resolve(row.to.body) | unasked, kind=kind)
    assert response.status_code == row.status(kind), kind
    lines, told = LINES.get(row.endpoint, 1), sample.new_audit_lines() - earlier
    assert row.to.quiet or told == lines, f"{kind}: {told} lines in the audit"
    written = str(sample.changed_rows())
    assert str(MARK) not in written
    assert MARK.hex not in written
    path, _, anchor = (response.location or "").partition("#")
    if anchor:
        assert f' id="{anchor}"' in sample.open("GET", path, kind=kind).text, "its anchor is there"


def takes_anything(sample: SamplePortal, row: Row, names: list[str], *, kind: str) -> None:
    """Fail when a form fails on fields that `test_form_fields` cannot know by their class."""
    if names:
        mad = sample.resolve(row.to.body) | dict.fromkeys(names, NASTY["what nobody types"])
        response = sample.post(sample.path_of(row), mad, kind=kind)
        assert is_explained(response), response.status
        sample.restore()


def says_what_is_missing(sample: SamplePortal, row: Row) -> None:
    """Fail when an empty form is answered with words that nobody can translate."""
    response = sample.post(sample.path_of(row), {}, kind=who_may(row), language=PSEUDO)
    assert is_explained(response), response.status
    if response.status_code >= 400 and response.mimetype == "text/html":
        assert untranslatable_texts(response.text) == set()


def test_no_form_is_exempt_from_its_token(sample: SamplePortal) -> None:
    elsewhere = {"Origin": "https://elsewhere.example"}
    for row in ROWS:
        if row.method == "POST":
            by_origin = row.to.guarded == "origin"
            response = sample.post(
                sample.path_of(row), sample.resolve(row.to.body), kind=who_may(row), token=False,
                headers=elsewhere if by_origin else {},
            )  # fmt: skip
            assert response.status_code == (403 if by_origin else 400), row
    assert sample.changed_rows() == {}


def test_who_must_sign_in_first_is_told_in_words_of_ours(sample: SamplePortal) -> None:
    response = sample.post("/sign-out", {}, kind="stranger", language=PSEUDO)
    assert response.status_code == 401
    assert untranslatable_texts(response.text) == set()
