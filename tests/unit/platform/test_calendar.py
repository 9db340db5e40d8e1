"""What stands in a calendar file, without a database."""

from datetime import UTC, datetime
from zoneinfo import ZoneInfo

import pytest
from icalendar import Calendar

from portal.platform.calendar import (
    CalendarEntry,
    last_modified,
    uid,
    write_calendar,
    write_invitation,
)

CHANGED = datetime(2027, 5, 1, 12, 30, 15, tzinfo=UTC)


def entry(**more):
    given = {
        "uid": "event-1@portal",
        "title": "IBC",
        "starts_at": datetime(2027, 9, 10, 8, tzinfo=UTC),
        "ends_at": datetime(2027, 9, 13, 16, tzinfo=UTC),
        "place": "Amsterdam",
        "text": "Meet us.",
        "url": "https://portal.example/events/ibc",
        "sequence": 2,
        "changed_at": CHANGED,
    }
    return CalendarEntry(**(given | more))


def read(*entries, **more):
    return Calendar.from_ical(write_calendar(entries, name="Events", **more))


def test_lines_end_and_fold_as_the_standard_says():
    content = write_calendar([entry(title="Æøå " * 60)], name="Events")
    lines = content.split(b"\r\n")
    assert all(len(line) <= 75 for line in lines)
    assert b"\n" not in content.replace(b"\r\n", b"")
    assert str(Calendar.from_ical(content).walk("VEVENT")[0]["SUMMARY"]) == "Æøå " * 60


def test_signs_that_mean_something_to_calendars_are_kept_as_text():
    typed = "A; B, C \\ D\nBEGIN:VEVENT\r\nEND:VCALENDAR"
    calendar = read(entry(title=typed, text=typed, place=typed))
    [found] = calendar.walk("VEVENT")
    assert "BEGIN:VEVENT" in str(found["SUMMARY"])
    assert str(found["DESCRIPTION"]).startswith("A; B, C \\ D\n")


def test_the_same_entries_are_the_same_file():
    assert write_calendar([entry()], name="Events") == write_calendar([entry()], name="Events")


def test_an_entry_keeps_its_name_and_tells_its_revision():
    [found] = read(entry()).walk("VEVENT")
    assert str(found["UID"]) == "event-1@portal"
    assert int(found["SEQUENCE"]) == 2
    assert found.decoded("LAST-MODIFIED") == found.decoded("DTSTAMP") == CHANGED
    assert uid("event", 7) == "event-7@portal"


@pytest.mark.parametrize(
    ("given", "status", "busy"),
    [
        ({}, "CONFIRMED", "OPAQUE"),
        ({"sure": False}, "TENTATIVE", "TRANSPARENT"),
        ({"cancelled": True}, "CANCELLED", "TRANSPARENT"),
        ({"cancelled": True, "sure": False}, "CANCELLED", "TRANSPARENT"),
    ],
)
def test_an_entry_says_whether_it_stands(given, status, busy):
    [found] = read(entry(**given)).walk("VEVENT")
    assert (str(found["STATUS"]), str(found["TRANSP"])) == (status, busy)


@pytest.mark.parametrize("month", [1, 7])
def test_times_are_utc_which_every_calendar_reads(month):
    starts = datetime(2027, month, 10, 10, tzinfo=ZoneInfo("Europe/Amsterdam"))
    content = write_calendar([entry(starts_at=starts)], name="Events").decode()
    assert f"DTSTART:2027{month:02}10T{10 - starts.utcoffset().seconds // 3600:02}0000Z" in content
    assert "TZID" not in content
    assert "VTIMEZONE" not in content


def test_a_feed_says_what_it_is_called_and_when_to_ask_again():
    content = write_calendar([], name="Events of Ås")
    for line in ("X-WR-CALNAME:Events of Ås", "REFRESH-INTERVAL;VALUE=DURATION:PT1H",
                 "X-PUBLISHED-TTL:PT1H", "VERSION:2.0", "METHOD:PUBLISH"):  # fmt: skip
        assert line.encode() in content
    assert b"X-WR-CALNAME" not in write_calendar([], name="Events", feed=False)


def test_a_calendar_changed_when_its_last_entry_did():
    later = datetime(2027, 5, 2, tzinfo=UTC)
    assert last_modified([entry(), entry(changed_at=later)]) == later
    assert last_modified([]) is None


def test_an_invitation_names_its_guest_as_the_letter_does():
    written = write_invitation(entry(), organiser="post@ørsta.example", guest="kari@blåbær.example")
    [found] = Calendar.from_ical(written).walk("VEVENT")
    assert found["ORGANIZER"] == "mailto:post@xn--rsta-fra.example"
    assert found["ATTENDEE"] == "mailto:kari@xn--blbr-roah.example"
