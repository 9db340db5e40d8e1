"""The office keeps in passing what the label asks of it: its team, its age, and documents."""

from datetime import date, timedelta

import pytest
from sqlalchemy import select
from sqlalchemy.exc import IntegrityError

from portal.excellence.indicators.presentation import write_table
from portal.excellence.indicators.service import readings
from portal.models import EvidenceDocument, Indicator, Membership, OfficePost, OfficeTraining
from portal.platform.database import transaction
from portal.platform.personal_data import DataSubject, exported_categories
from tests.feature.excellence.indicators.conftest import NOW
from tests.feature.governance.merges import merge_people
from tests.support.erasure import erase

TODAY = NOW.date()


@pytest.fixture
def office(make):
    return make.staff("membership")


@pytest.fixture
def desk(browser, office):
    browser.sign_in(office)
    return browser


def test_the_office_is_as_old_as_its_founding_day_says(read, desk):
    assert read("management_years")[0] is None
    desk.fill("label.team", {"founded_on": "11.05.2016"})
    assert read("management_years")[0] == 10
    desk.fill("label.team", {"founded_on": "11.05.2023"})
    assert read("management_years")[0] == 3
    desk.fill("label.team", {"founded_on": "11.05.2027"}, expect=422)


def test_the_office_is_a_year_older_on_its_founding_day_and_not_before(read, desk, at):
    desk.fill("label.team", {"founded_on": "12.05.2023"})
    assert read("management_years")[0] == 2.91
    at(NOW + timedelta(days=1))
    assert read("management_years")[0] == 3


def test_posts_count_by_their_share_and_days(read, desk, make, member, session, office):
    for number in range(10):
        member(f"Member {number}", from_on=date(2026, 5, 1))
    renewed = session.scalars(select(Membership)).first()  # last year's is in its days of grace
    make.MembershipPeriod(membership=renewed, from_on=date(2025, 5, 1), to_on=date(2026, 5, 1))
    assert read("posts_per_50_members")[0] is None
    post = {"person_id": office.id, "title": "Adviser", "percent": "80"}
    desk.fill("label.add_post", post | {"from_on": "2025-05-01", "last_on": ""})
    assert read("posts_per_50_members") == (4, ["Adviser"])
    left = {"person_id": make.staff("editor").id, "from_on": "2025-01-01"}
    desk.fill("label.add_post", post | left | {"last_on": "2026-05-10"})
    assert read("posts_per_50_members")[0] == 4
    assert read("team_stayed") == (50, ["Adviser"])
    desk.fill("label.add_post", post | left | {"last_on": "2024-05-10"}, expect=422)
    more = {"person_id": office.id, "percent": "30", "from_on": "2026-01-01", "last_on": ""}
    page = desk.fill("label.add_post", post | more, expect=422)
    assert "more than a full post" in page.text
    desk.fill("label.add_post", post | more | {"percent": "20"})
    assert read("posts_per_50_members")[0] == 5  # a full post for ten members
    for number in range(10, 20):
        member(f"Member {number}")
    assert read("posts_per_50_members")[0] == 2.5


def test_a_team_is_its_people_however_many_posts_they_share(read, make, session):
    leader, former = make.Person(), make.Person()
    last_year = {"from_on": date(2025, 1, 1)}
    ended = OfficePost(person_id=former.id, title="Editor", percent=100, to_on=TODAY, **last_year)
    session.add_all((
        OfficePost(person_id=leader.id, title="Leader", percent=50, **last_year),
        OfficePost(person_id=leader.id, title="Adviser", percent=50, **last_year),
        ended,
    ))  # fmt: skip
    assert read("team_stayed", "missing") == (50, ["Editor"])
    ended.to_on = TODAY + timedelta(days=1)
    assert read("team_stayed", "missing") == (100, [])


def test_training_of_who_left_teaches_the_team_nothing(read, make, session):
    last_year = {"from_on": date(2025, 1, 1)}
    here, left = make.Person(), make.Person()
    part = OfficePost(person_id=here.id, title="Half", percent=50, to_on=TODAY, **last_year)
    full = OfficePost(person_id=here.id, title="Full", percent=100, from_on=TODAY)
    ended = OfficePost(person_id=left.id, title="Gone", percent=100, to_on=TODAY, **last_year)
    session.add_all((part, full, ended))
    session.flush()
    for post, title in ((part, "Own course"), (ended, "Course of who left")):
        held = {"held_on": date(2026, 2, 1), "half_days": 4, "title": title}
        session.add(OfficeTraining(post_id=post.id, **held))
    assert read("training_days") == (2, ["Own course"])


def test_posts_of_one_typed_name_are_those_of_one_person(read, desk, session):
    post = {"person_id": "", "title": "Accountant", "percent": "40", "from_on": "2025-01-01"}
    desk.fill("label.add_post", post | {"name": "Åse Bokholder", "last_on": "2025-12-31"})
    desk.fill("label.add_post", post | {"name": "Kai Vikar", "last_on": "2025-12-31"})
    later = {"name": "åse  bokholder", "from_on": "2026-01-01", "last_on": ""}
    desk.fill("label.add_post", post | later)
    assert "Åse Bokholder" in desk.get("label.team").text
    assert read("team_stayed") == (50, ["Accountant"])
    page = desk.fill("label.add_post", post | later | {"percent": "70"}, expect=422)
    assert "more than a full post" in page.text
    first = session.scalars(select(OfficePost).where(OfficePost.name == "Åse Bokholder")).one()
    course = {"title": "Course", "held_on": "2025-09-01", "days": "2"}
    desk.fill("label.add_training", course, id=first.id)
    assert read("training_days") == (5, ["Course"])


def test_a_post_names_a_person_or_a_name_and_never_both(desk, session, office):
    post = {"title": "Accountant", "percent": "40", "from_on": "2025-01-01", "last_on": ""}
    page = desk.fill("label.add_post", post | {"person_id": "", "name": " "}, expect=422)
    assert "Choose somebody, or write their name." in page.text
    both = {"person_id": office.id, "name": "Åse Bokholder"}
    page = desk.fill("label.add_post", post | both, expect=422)
    assert "Choose somebody or write a name, not both." in page.text
    assert "Åse Bokholder" in str(page)
    session.add(OfficePost(title="Nobody", percent=40, from_on=TODAY))
    with pytest.raises(IntegrityError, match="person_or_name"):
        session.flush()


def test_who_gets_an_account_later_takes_their_post_along(desk, session, office):
    typed = OfficePost(name="Åse Bokholder", title="Adviser", percent=40, from_on=TODAY)
    session.add(typed)
    session.commit()
    desk.fill("label.edit_post", {"person_id": office.id, "name": ""}, id=typed.id)
    session.refresh(typed)
    assert (typed.display_name, typed.name) == (office.name, "")


def test_a_post_stays_with_a_person_whose_role_never_was_in_the_portal(app, desk, make, session):
    person = make.Person(name="Merged Moe")
    post = OfficePost(person_id=person.id, title="Adviser", percent=40, from_on=TODAY)
    session.add(post)
    session.commit()
    desk.fill("label.edit_post", {"title": "Leader"}, id=post.id)
    session.refresh(post)
    assert (post.title, post.holder) == ("Leader", person.id)
    erase(app, session, person)
    assert "Former member" not in desk.get("label.add_post").text
    desk.fill("label.edit_post", {"title": "Head"}, id=post.id)
    session.refresh(post)
    assert (post.title, post.holder) == ("Head", person.id)


def test_who_worked_in_the_office_before_is_entered_too(app, desk, make, session, office):
    former = make.Person(name="Liv Moe")
    make.StaffGrant(
        person=former, starts_at=NOW - timedelta(days=60), ends_at=NOW - timedelta(days=30)
    )
    session.commit()
    assert "Liv Moe" in desk.get("label.add_post").text
    assert "Liv Moe" not in desk.get("assessments.index").text
    merge_people(app, session, make, make.Person(name="Liv Moe Berg"), former)
    offered = [option.text for option in desk.get("label.add_post").select("#person_id option")]
    assert [name for name in offered if "Liv Moe" in name] == ["Liv Moe Berg"]


def test_training_is_counted_for_each_full_post(read, desk, session, office, make):
    post = OfficePost(person_id=office.id, title="Adviser", percent=50, from_on=date(2025, 1, 1))
    session.add(post)
    session.commit()
    course = {"title": "Course", "held_on": "2026-02-01"}
    desk.fill("label.add_training", course | {"days": "1,5"}, id=post.id)
    assert read("training_days") == (3, ["Course"])
    desk.fill("label.add_training", course | {"days": "0.3"}, id=post.id, expect=422)
    held = {"A year ago": "2025-05-11", "Conference": "2025-05-12", "Tomorrow": "2026-05-12"}
    for title, day in held.items():
        desk.fill("label.add_training", {"title": title, "held_on": day, "days": "2"}, id=post.id)
    assert read("training_days") == (7, ["Course", "Conference"])  # 3.5 days on half a post
    post.percent = 100
    assert read("training_days")[0] == 3.5


def test_the_list_of_training_says_how_many_days_each_took(app, session, office):
    post = OfficePost(person_id=office.id, title="Adviser", percent=50, from_on=date(2025, 1, 1))
    for title, month, half_days in (("Course", 2, 3), ("Conference", 1, 4)):
        held_on = date(2026, month, 1)
        session.add(OfficeTraining(post=post, title=title, held_on=held_on, half_days=half_days))
    session.commit()
    with app.test_request_context(), transaction(writing=False):
        _at, values = readings.work_out(now=NOW)
        table = write_table(values["training_days"][1], "training_days")
    assert [(row[0], row[2]) for row in table] == [
        ("What", "Days of training"), ("Course", "1.5"), ("Conference", "2"),
    ]  # fmt: skip


def test_what_was_entered_by_mistake_is_taken_out(read, desk, session, office):
    post = {"person_id": office.id, "title": "Adviser", "percent": "50", "last_on": ""}
    desk.fill("label.add_post", post | {"from_on": "2025-01-01"})
    id = session.scalars(select(OfficePost.id)).one()
    for days in ("10", "1,5"):
        course = {"title": f"{days} days", "held_on": "2026-02-01", "days": days}
        desk.fill("label.add_training", course, id=id)
    wrong = session.scalars(select(OfficeTraining).where(OfficeTraining.half_days == 20)).one()
    desk.send("label.remove_training", id=wrong.id)
    assert read("training_days") == (3, ["1,5 days"])
    desk.send("label.remove_post", id=id)
    assert "Adviser" not in desk.get("label.team").text
    assert read("posts_per_50_members")[0] is read("team_stayed")[0] is None


def test_a_document_that_runs_out_is_on_its_owners_desk(desk, make, session, office):
    indicator = make.Indicator(code="4.4")
    session.commit()
    editor = make.staff("editor")
    session.commit()
    words = {"title": "Budget report", "url": "https://own.example/budget"}
    day = (TODAY + timedelta(days=31)).isoformat()
    desk.fill("label.add_document", words | {"owner_id": editor.id, "due_on": day}, id=indicator.id)
    page = desk.get("label.indicator", id=indicator.id).text
    assert "Budget report" in page
    assert "only a link, and experts do not get it" in page
    assert "Shown by documents" not in desk.get("label.index").text
    document = session.scalars(select(EvidenceDocument)).one()
    desk.sign_out()
    desk.sign_in(editor)
    assert "Budget report" not in desk.get("site.desk").text
    document.due_on = TODAY + timedelta(days=30)
    session.commit()
    assert "Document for the label: Budget report" in desk.get("site.desk").text
    newer = {"url": "https://own.example/newer", "owner_id": editor.id}
    page = desk.fill("label.document", newer, id=document.id, expect=422)
    assert "Choose until when the new document holds." in page.text
    later = {"due_on": "2027-06-01", "owner_id": editor.id}
    desk.fill("label.document", later, id=document.id)
    assert "Budget report" not in desk.get("site.desk").text
    assert session.scalar(select(Indicator.code)) == document.code


def test_half_posts_that_follow_one_another_leave_room_for_another_half(desk, office):
    post = {"person_id": office.id, "title": "Adviser", "percent": "50"}
    desk.fill("label.add_post", post | {"from_on": "2025-01-01", "last_on": "2025-06-30"})
    desk.fill("label.add_post", post | {"from_on": "2025-07-01", "last_on": ""})
    beside = post | {"from_on": "2024-01-01", "last_on": ""}
    desk.fill("label.add_post", beside | {"percent": "60"}, expect=422)
    desk.fill("label.add_post", beside)
    desk.fill("label.add_post", beside | {"from_on": "2023-01-01", "last_on": "2024-12-31"})


def test_a_link_is_taken_as_long_as_a_store_of_documents_makes_it(desk, make, session):
    indicator, editor = make.Indicator(code="4.4"), make.staff("editor")
    url = "https://own.example/Forms/AllItems.aspx?id=" + "%2FDelte%20dokumenter" * 15
    words = {"title": "Statutes", "url": url, "owner_id": editor.id}
    on_a_disk = words | {"url": "F:/Statutes.pdf"}
    page = desk.fill("label.add_document", on_a_disk, id=indicator.id, expect=422)
    assert "begins with https://." in page.select_one("#url-error").text
    desk.fill("label.add_document", words, id=indicator.id)
    assert session.scalar(select(EvidenceDocument.url)) == url


def test_a_value_just_below_a_threshold_is_not_rounded_up_to_it(read, desk, make, member, session):
    for number in range(101):
        member(f"Member {number}")
    post = {"title": "Adviser", "from_on": date(2025, 1, 1)}
    team = [OfficePost(person_id=make.Person().id, percent=each, **post) for each in (100, 51, 50)]
    session.add_all(team)
    session.commit()
    course = {"title": "Course", "held_on": "2026-02-01", "days": "2"}
    desk.fill("label.add_training", course, id=team[0].id)
    assert (read("posts_per_50_members")[0], read("training_days")[0]) == (0.99, 0.99)


@pytest.mark.parametrize("is_tied", [False, True])
def test_a_name_alone_brings_no_post_into_a_copy(app, make, session, is_tied):
    person = make.Person(name="Åse Bokholder")
    holder = {"person_id": person.id} if is_tied else {"name": person.name}
    post = OfficePost(title="Treasurer", percent=40, from_on=TODAY, **holder)
    session.add(post)
    session.flush()
    session.add(OfficeTraining(post_id=post.id, title="Ledgers", held_on=TODAY, half_days=2))
    subject = DataSubject(id=person.id, name=person.name, addresses=(person.email,))
    session.commit()
    with app.app_context():
        copy = str([row for each in exported_categories() for row in each.rows(subject)])
    assert ("Treasurer" in copy, "Ledgers" in copy) == (is_tied, is_tied)
