"""Whatever changes a row that can be found goes through the session, which keeps the index."""

import re
from pathlib import Path

from portal.search.sources import SOURCES

ROOT = Path(__file__).parents[2]
#: Statements past the session that change nothing that is found.
HARMLESS = {
    "portal/programmes/service/questions.py: update(Call)",  # whether a preview was looked at
    "portal/news/service/tags.py: update(Article)",  # a job lets them be found anew after it
    "portal/news/service/articles.py: update(Article)",  # when feeds last changed
    "portal/demo/refresh.py: update(Event)",  # its dates, of which the search tells nothing
    # The person changes with each of these, and is indexed anew with all addresses.
    "portal/models/members/addresses.py: insert(EmailAddress)",
    "portal/models/members/addresses.py: update(EmailAddress)",
    "portal/members/accounts/service/addresses.py: update(EmailAddress)",
    "portal/members/accounts/service/addresses.py: delete(EmailAddress)",
    "portal/members/merges/people.py: delete(EmailAddress)",
    "portal/members/privacy/erasure.py: delete(EmailAddress)",
}


def test_no_statement_changes_what_is_found_behind_the_back_of_the_session(database):
    assert set(SOURCES) == {
        "article", "body", "call", "catalogue_item", "colleague", "consultation", "event",
        "initiative", "organisation", "page", "person", "programme", "resolution", "strategy",
        "strategy_action",
    }  # fmt: skip
    models = {model.__name__ for s in SOURCES.values() for model in (s.model, *s.follows)}
    names = "|".join(sorted(models))
    past = re.compile(rf"\b(?:update|insert|delete)\((?:{names})\)")
    found = {
        f"{path.relative_to(ROOT)}: {statement}"
        for path in (ROOT / "portal").rglob("*.py")
        for statement in past.findall(path.read_text())
    }
    assert found == HARMLESS
