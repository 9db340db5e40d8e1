"""Staff change a company while the worker stores what a register said of it."""

from datetime import date

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.extensions import db
from portal.members.merges import service as merges
from portal.members.organisations import jobs
from portal.members.organisations.service import (
    company_figures,
    company_records,
    identity_proposals,
)
from portal.models import CompanyGroupLink, CompanyRecord, MergeRecord, NumberKind, Organisation
from portal.platform.database import transaction
from portal.registers import companies
from portal.registers.groups import GroupLink
from tests.races.concurrency import load_actor
from tests.support.overlaps import meanwhile

pytestmark = pytest.mark.on_postgresql

OLD, NEW = "389869481", "351930152"
LINK = GroupLink(
    parent=OLD, parent_name="Lyd", child="374650750", child_name="Lys", kind="KDAT", basis="100%",
    share=None, since_on=date(2024, 5, 1),
)  # fmt: skip


@pytest.fixture
def firm(make, monkeypatch):
    """A member, of whatever number the register knows."""

    def known(_register, numbers):
        found = [companies.RegisteredCompany(number=each, name="Lyd") for each in numbers]
        return found, set(), set()

    monkeypatch.setattr(companies, "known_by_number", known)
    row = make.Organisation(number=OLD, number_kind=NumberKind.NORWEGIAN)
    make.Membership(organisation=row)
    return row.id


@pytest.fixture
def staff(make):
    return make.staff("membership").id


@pytest.fixture
def renumber(firm, staff):
    @transaction()
    def change():
        row = db.session.get_one(Organisation, firm)
        new = identity_proposals.Identity(
            **vars(identity_proposals.identity_of(row)) | {"number": NEW}
        )
        identity_proposals.change_identity(row, new, actor=load_actor(staff), now=clock.now())

    return change


def ask_for_records():
    jobs.ask_batch(None)


def ask_for_groups():
    jobs.ask_each(
        CompanyRecord.group_due_at, lambda _number: [LINK], store=company_figures.store_group
    )


def test_no_record_of_the_old_number_stays(app, session, renumber):
    session.commit()
    with app.app_context(), meanwhile(app, renumber, after=(company_records, "with_number")):
        ask_for_records()
    assert session.scalar(select(CompanyRecord)) is None


@pytest.mark.parametrize("step", ["due_companies", "schedule_lookup"])
def test_nor_do_its_figures(app, session, renumber, step):
    def renumber_and_ask():
        renumber()
        ask_for_records()

    session.commit()
    with app.app_context():
        ask_for_records()
        with meanwhile(app, renumber_and_ask, after=(company_figures, step)):
            ask_for_groups()
    assert session.scalar(select(CompanyGroupLink)) is None


def test_a_company_that_is_merged_gets_no_record(app, session, make, firm, staff):
    kept = make.Organisation(number="556677", number_kind=NumberKind.FOREIGN, country="SE").id
    pair = {"kept_organisation_id": kept, "lost_organisation_id": firm}
    first = make.staff("membership").id
    session.add(MergeRecord(**pair, counted={}, moved={}, reason="So.", proposed_by_id=first))
    session.commit()
    merging = meanwhile(app, ask_for_records, after=(merges, "lock_rows"))
    with app.app_context(), merging, transaction():
        row = db.session.scalar(select(MergeRecord))
        merges.approve_merge(row, actor=load_actor(staff), now=clock.now())
    assert session.scalar(select(CompanyRecord)) is None


def test_an_edit_does_not_fail_the_job(app, session, firm, monkeypatch):
    told = companies.RegisteredCompany(number=OLD, name="Lyd", website="https://lyd.example")
    monkeypatch.setattr(companies, "known_by_number", lambda *_asked: ([told], set(), set()))
    session.commit()
    editing = meanwhile(app, ask_for_records, after=(db.session, "flush"))
    with app.app_context(), editing, transaction():
        db.session.get_one(Organisation, firm).website = "https://ours.example"
        db.session.flush()
    assert session.get(Organisation, firm).website == "https://ours.example"


def test_nor_do_staff_who_leave_its_news(app, session, firm, staff):
    session.add(CompanyRecord(organisation_id=firm, name="Lyd", news_since=clock.now()))
    session.commit()
    leaving = meanwhile(app, ask_for_records, after=(company_records, "ignore_register"))
    with app.app_context(), leaving, transaction():
        record, actor = db.session.scalar(select(CompanyRecord)), load_actor(staff)
        company_records.ignore_register(record, actor=actor, now=clock.now())
    assert session.scalar(select(CompanyRecord.news_since)) is None
