"""The archive of frozen evidence: pages that open without a network, and the documents."""

from collections.abc import Iterator, Mapping

from flask import current_app

from portal.excellence.assessments import rules
from portal.excellence.assessments.presentation.evidence import (
    all_evidence,
    day_frozen,
    recommended_in,
    results_of,
)
from portal.models import Assessment
from portal.platform import cluster
from portal.platform.language import LANGUAGES, in_language

#: How the pages in a language end; who opens the archive finds the first one.
ENDINGS = {"en": ".html", "nb": ".nb.html"}


def write_pages(assessment: Assessment, content: Mapping[str, object]) -> Iterator[tuple[str, str]]:
    """Yield each page of the archive with its name, in both languages."""
    served = cluster.profile()
    for language in LANGUAGES:
        with in_language(language):
            evidence = all_evidence(content)
            context = {
                "language": language,
                "ending": ENDINGS[language],
                "others": {each: end for each, end in ENDINGS.items() if each != language},
                "cluster_name": served.name if served else "",
                "assessment": assessment,
                "visit": rules.visit_days(assessment),
                "content": content,
                "frozen_on": day_frozen(content),
                "evidence": evidence,
                "results": results_of(content),
                "recommended": recommended_in(content),
            }
            yield f"index{ENDINGS[language]}", render("index", context)
            for each in evidence:
                page = render("question", context | {"each": each})
                yield f"{each.page}{ENDINGS[language]}", page


def render(name: str, context: Mapping[str, object]) -> str:
    """Write a page of the archive."""
    template = current_app.jinja_env.get_template(f"excellence/assessments/archive/{name}.html")
    return template.render(context)
