"""Pages between a phone and a desktop: on a tablet, or in half of a screen."""

import pytest

from portal.models import CohortState, ParticipationState
from tests.journeys.visitor import COLUMNS_FROM, PHONE, Visitor

pytestmark = pytest.mark.variants(PHONE)  # for its language: Bokmål has the longer words
EMAIL = "ingrid@cluster.example"
WIDTHS = (600, 768, 820, COLUMNS_FROM, 1024)
#: The words of a page that are broken over two lines; an address may be.
BROKEN_WORDS = r"""() => {
  const texts = document.createTreeWalker(document.querySelector("main"), NodeFilter.SHOW_TEXT);
  const broken = [], range = document.createRange();
  for (let text; (text = texts.nextNode()); ) {
    if (text.data.includes("@") || text.parentElement.closest(".visually-hidden, thead")) continue;
    for (const word of text.data.matchAll(/\p{L}+/gu)) {
      range.setStart(text, word.index);
      range.setEnd(text, word.index + word[0].length);
      const lines = new Set([...range.getClientRects()].map(each => Math.round(each.top)));
      if (lines.size > 1) broken.push(word[0]);
    }
  }
  return broken;
}"""
SCROLLING = "tables => tables.filter(each => each.scrollWidth > each.clientWidth).length"


def check_widths(visitor: Visitor, path: str, shows: str) -> None:
    """Fail if a page breaks a word or cuts off a table at one of the widths."""
    visitor.go(path)
    visitor.sees(shows)
    for width in WIDTHS:
        visitor.page.set_viewport_size({"width": width, "height": 1024})
        visitor.check_page()
        assert visitor.page.evaluate(BROKEN_WORDS) == [], f"{path} at {width} px"
        assert not visitor.page.locator(".scroll").evaluate_all(SCROLLING), f"{path} at {width} px"


def test_a_board_member_reads_who_came_and_what_is_overdue(db_session, make, credentials, visitor):
    member = make.Person(name="Torbjørn Myklestad", email=EMAIL, **credentials)
    meeting = make.BodyMeeting(state="held", starts_at=make.days(-1))
    make.MeetingAttendance(meeting=meeting, seat__person=member)
    resolution = make.Resolution(body=meeting.body, title="Samarbeidsavtalen")
    make.FollowUp(resolution=resolution, owner=member, due_on=make.days(-5).date())
    db_session.commit()
    visitor.sign_in(EMAIL)
    check_widths(visitor, "/desk", "Samarbeidsavtalen")
    check_widths(visitor, f"/boards/meetings/{meeting.id}", "Was there")


def test_the_lists_of_staff_show_every_column(db_session, make, credentials, visitor):
    make.staff("administrator", email=EMAIL, **credentials)
    make.Organisation(display_name="Bildeinstituttet")
    make.Event(title_nb="Lyttetur til Salford")
    make.MembershipTier(name_nb="Standard")
    db_session.commit()
    visitor.sign_in(EMAIL)
    check_widths(visitor, "/admin/organisations", "Bildeinstituttet")
    check_widths(visitor, "/events/manage", "Lyttetur til Salford")
    check_widths(visitor, "/admin/tiers", "Standard")


def test_the_tick_of_a_company_stands_beside_its_name(db_session, make, credentials, visitor):
    manager = make.staff("programmes", email=EMAIL, **credentials)
    cohort = make.Cohort(state=CohortState.RUNNING, manager=manager, capacity=5)
    for name in ("Brisk", "Ravn"):
        firm = make.Organisation(display_name=name)
        make.Participation(cohort=cohort, organisation=firm, state=ParticipationState.ACTIVE)
    db_session.commit()
    visitor.sign_in(EMAIL)
    visitor.go(f"/programmes/cohorts/{cohort.id}")
    for width in WIDTHS:
        visitor.page.set_viewport_size({"width": width, "height": 1024})
        tick = visitor.page.locator("tbody .tick input").first.bounding_box()
        name = visitor.page.locator("tbody a").first.bounding_box()
        assert tick["x"] + tick["width"] < name["x"], f"at {width} px"
