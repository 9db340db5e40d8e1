"""What tests of the search share."""

import pytest

from portal.search.index import rebuild


@pytest.fixture
def index(app, session):
    """Bring the index up to date with what factories made beside the portal."""

    def rebuild_index() -> int:
        session.commit()
        with app.app_context():
            return rebuild()

    return rebuild_index


@pytest.fixture
def make_listed(make):
    """Make an organisation with a public page."""

    def create(**answers):
        organisation = make.Organisation(**answers)
        make.MembershipPeriod(membership=make.Membership(organisation=organisation))
        return organisation

    return create


@pytest.fixture
def find(browser):
    """Search, and return the titles that were found by heading."""

    def search(words, **more):
        page = browser.get("search.results", q=words, **more)
        return {
            section.h2.text: [link.text for link in section.select("li a")]
            for section in page.select("main section")
        }

    return search
