"""A secret stands on no page, in no feed, file or map of anybody who may not read it."""

from collections.abc import Iterable

import pytest

from tests.feature.canaries.crawl import Crawler, guards, refused
from tests.feature.canaries.words import KINDS, READERS

#: Where whoever knows the secret of somebody's feeds finds them.
PRIVATE = (
    "/news/private/{}/feed.rss", "/news/private/{}/feed.atom", "/news/private/{}/feed.json",
    "/events/feeds/{}.ics",
)  # fmt: skip
#: Each reads the pages in one of these languages, so that both are read.
LANGUAGES = {kind: ("en", "nb")[place % 2] for place, kind in enumerate(KINDS)}
#: Between them, these are told whatever anybody is told.
KNOWING = ("boss", "applicant", "gold", "outsider")


@pytest.fixture(scope="module")
def crawl(canary_portal, browse):
    """Return what somebody came upon, who crawls only once.

    All others try whatever told a secret to those who know them, and leave out what told none.
    """
    portal, crawlers = canary_portal[0], {}
    tried = guards(portal)

    def crawl_as(kind: str) -> Crawler:
        if kind not in crawlers:
            known = [] if kind in KNOWING else [crawl_as(knowing) for knowing in KNOWING]
            client, place = browse(kind), KINDS.index(kind)
            cookie = client.get_cookie("portal")
            closed = refused(portal, cookie.value if cookie else "", tried)
            # What turns people away is drawn for one kind of them each time.
            left_out = {*closed} - {*closed[place :: len(KINDS)]} | telling_nothing(known)
            crawlers[kind] = Crawler(client, language=LANGUAGES[kind])
            own = [path.format(f"feed-of-{kind}") for path in PRIVATE]
            crawlers[kind].crawl([*tried, *own, *telling(known)], but=left_out)
        return crawlers[kind]

    return crawl_as


def telling(crawlers: Iterable[Crawler]) -> list[str]:
    """Return the pages that gave one of these a secret, but for feeds that are theirs alone."""
    given_away = (paths for crawler in crawlers for paths in crawler.given_away.values())
    return sorted(path for path in set().union(*given_away) if "feed-of-" not in path)


def telling_nothing(crawlers: Iterable[Crawler]) -> set[str]:
    """Return the pages that were read and gave none of these a secret, whatever was asked there."""
    places = {path.partition("?")[0] for path in telling(crawlers)}
    read = {path for crawler in crawlers for path in crawler.read}
    return {path for path in read if path.partition("?")[0] not in places}


@pytest.mark.timeout(900)
@pytest.mark.parametrize("kind", KINDS)
def test_everybody_comes_upon_what_they_may_read_and_upon_nothing_else(crawl, kind):
    given_away = crawl(kind).given_away
    found = {secret: sorted(paths)[:5] for secret, paths in given_away.items()}
    allowed = {secret for secret, readers in READERS.items() if kind in readers}
    assert {s: paths for s, paths in found.items() if s not in allowed} == {}
    assert allowed - set(found) == set(), "nobody would notice if these were not there at all"
