"""Opening every page there is: from the table of routes, from links, and by forms that ask."""

import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Set
from contextlib import suppress
from html import unescape
from io import BytesIO
from itertools import product
from typing import Any
from urllib.parse import parse_qs, quote, unquote, urlencode, urlsplit
from zipfile import ZipFile, is_zipfile

from bs4 import BeautifulSoup
from flask import Flask
from sqlalchemy import Select, select
from werkzeug.exceptions import NotFound
from werkzeug.routing import Rule

from portal import models
from portal.extensions import db
from tests.feature.canaries.words import SHARED, find_secrets
from tests.support.guards import Guard, find_guard, refusal, request_as

#: What the first gap of an address is filled with, by how the address begins: longest first.
GAPS: Mapping[str, Any] = {
    "/account/addresses/confirm/": ("guessed",),
    "/account/privacy/texts/": models.PageRevision.id,
    "/account/security/passkeys/": models.Passkey.id,
    "/admin/benefits/": models.Benefit.id,
    "/admin/clearing/": models.RetentionRun.id,
    "/admin/enquiries/": models.MembershipEnquiry.id,
    "/admin/exclusions/": models.Exclusion.id,
    "/admin/imports/": models.MemberImport.id,
    "/admin/joining/": models.MembershipApplication.id,
    "/admin/lost-factors/": models.FactorRemoval.id,
    "/admin/membership/requests/": models.TierRequest.id,
    "/admin/merges/": models.MergeRecord.id,
    "/admin/people/": models.Person.id,
    "/admin/prices/": models.TierPrice.id,
    "/admin/privacy/": models.PrivacyRequest.id,
    "/admin/privacy/texts/": models.PageRevision.id,
    "/admin/renewals/": models.RenewalRun.id,
    "/admin/tiers/": models.MembershipTier.id,
    "/aid/entries/": models.AidEntry.id,
    "/aid/links/": models.ControlLink.id,
    "/aid/organisations/": models.Organisation.slug,
    "/aid/schemes/": models.AidScheme.id,
    "/consultations/": models.Consultation.id,
    "/consultations/questions/": models.ConsultationQuestion.id,
    "/consultations/responses/": models.ConsultationResponse.id,
    "/consultations/thoughts/": models.ConsultationAnswer.id,
    "/boards/": models.Body.slug,
    "/boards/requests/": models.SeatRequest.id,
    "/boards/seats/": models.BodySeat.id,
    "/boards/items/": models.AgendaItem.id,
    "/boards/meetings/": models.BodyMeeting.id,
    "/boards/written/": models.WrittenProcedure.id,
    "/events/": models.Event.slug,
    "/events/delegates/": models.Delegate.id,
    "/events/feeds/": (),
    "/events/quotas/": models.Quota.id,
    "/events/registrations/": models.Registration.id,
    "/events/registrations/by-link/": ("guessed",),
    "/events/tickets/": models.TicketType.id,
    "/figures/": ("guessed",),
    "/files/": models.StoredFile.id,
    "/initiatives/": models.Initiative.slug,
    "/initiatives/catalogue/": models.CatalogueItem.id,
    "/initiatives/contracts/": models.InitiativeContract.id,
    "/initiatives/partners/": models.InitiativePartner.id,
    "/initiatives/people/": models.InitiativePerson.id,
    "/initiatives/requests/": models.HelpRequest.id,
    "/join/applications/": models.MembershipApplication.id,
    "/label/assessments/": models.Assessment.id,
    "/label/assessments/asked/": models.ExpertQuestion.id,
    "/label/assessments/documents/": models.AssessmentDocument.id,
    "/label/assessments/tasks/": models.AssessmentTask.id,
    "/label/documents/": models.EvidenceDocument.id,
    "/label/indicators/": models.Indicator.id,
    "/label/team/": models.OfficePost.id,
    "/mailbox/": models.OutgoingMail.id,
    "/members/": models.Organisation.slug,
    "/mentors/": models.Mentor.id,
    "/mentors/companies/": models.Mentoring.id,
    "/mentors/times/": models.Participation.id,
    "/mentors/match/": models.Participation.id,
    "/mentors/sessions/": models.MentorSession.id,
    "/news/": models.Article.slug,
    "/news/manage/": models.Article.id,
    "/news/manage/tags/": models.Tag.id,
    "/news/members/": models.Organisation.slug,
    "/news/private/": (),
    "/news/proposals/": models.Article.id,
    "/organisations/": models.Organisation.slug,
    "/organisations/join/": ("NO",),
    "/organisations/offered/": models.Organisation.slug,
    "/organisations/talks/": models.ContactNote.id,
    "/events/offers/": ("guessed",),
    "/people/": models.Person.id,
    "/programmes/": models.Programme.slug,
    "/programmes/applications/": models.Application.id,
    "/programmes/calls/": models.Call.slug,
    "/programmes/cohorts/": models.Cohort.id,
    "/programmes/manage/applications/": models.Application.id,
    "/programmes/manage/calls/": models.Call.id,
    "/programmes/manage/cohorts/": models.Cohort.id,
    "/programmes/manage/criteria/": models.Criterion.id,
    "/programmes/manage/decisions/": models.ApplicationDecision.id,
    "/programmes/manage/figure-requests/": models.FigureRequest.id,
    "/programmes/manage/figures/": models.Figure.id,
    "/programmes/manage/programmes/": models.Programme.id,
    "/programmes/manage/questions/": models.Question.id,
    "/programmes/manage/requirements/": models.StartRequirement.id,
    "/programmes/manage/scored/": models.RubricCriterion.id,
    "/programmes/manage/sections/": models.Section.id,
    "/programmes/manage/sessions/": models.CohortSession.id,
    "/programmes/manage/stages/": models.CallStage.id,
    "/programmes/manage/templates/": models.MilestoneTemplate.id,
    "/programmes/milestones/": models.Milestone.id,
    "/programmes/manage/budget/": models.BudgetLine.id,
    "/programmes/manage/participations/": models.Participation.id,
    "/programmes/manage/reports/": models.FunderReport.id,
    "/programmes/participations/": models.Participation.id,
    "/programmes/reviews/": models.Review.id,
    "/programmes/reviews/invitations/": models.Reviewer.id,
    "/programmes/sessions/": models.CohortSession.id,
    "/resolutions/": models.Resolution.id,
    "/requests/": models.JoinRequest.id,
    "/reset/": ("guessed",),
    "/sign-in/link/": ("guessed",),
    "/strategy/actions/": models.StrategyAction.id,
    "/strategy/aims/": models.StrategyAim.id,
    "/strategy/reviews/": models.StrategyReview.id,
    "/strategy/versions/": models.Strategy.id,
    "/verify/": ("guessed",),
    "/votes/": models.Ballot.id,
}
#: What further gaps are filled with, by their names.
MORE_GAPS: Mapping[str, Any] = {
    "number": ("0", "1", "2"),
    "id": select(models.Affiliation.id).limit(2),
    "key": ("home", "about", "contact", "privacy", "terms", "accessibility", "sea", "guessed"),
    "kind": ("rss", "atom", "json", "csv", "xlsx", "short"),
    "move": ("check", "extend", "refuse", "finish"),
    "position": ("1", "2"),
    "slug": select(models.Organisation.slug).limit(3),
    "requirement_id": models.StartRequirement.id,
}
#: Gaps that are filled by how the address begins, where they come first.
NAMED_BY_BEGIN = {"id", "slug", "token", "country"}
#: Of one address with different questions, no more than so many are asked.
MOST_QUESTIONS = 12
STATIC = {"static", "bootstrap.static"}
#: Questions that only say in which order or size a page shows the same, or where one came from.
SAYS_THE_SAME = re.compile(r"(?:^|&)(?:next|size|sort)=[^&]*")
#: Links, pictures, and forms that ask, as the pages of the portal write them.
LINKED = re.compile(r'<(?:a|link|img)\s(?:[^>]*\s)?(?:href|src)="([^"]*)"')
ASKING = re.compile(r'<form\s(?:[^>]*\s)?method="get".*?</form>', re.DOTALL)


def addresses(app: Flask) -> list[str]:
    """Fill every address that can be read with every row that it could be about."""
    rules = [r for r in app.url_map.iter_rules() if "GET" in r.methods and r.endpoint not in STATIC]
    with app.app_context():
        return sorted({path for rule in rules for path in filled(rule)})


def filled(rule: Rule) -> Iterator[str]:
    """Fill one address."""
    begin, *rest = re.split(r"<[^>]+>", rule.rule)
    names = re.findall(r"<(?:[^:>]+:)?(\w+)>", rule.rule)
    gaps = [
        GAPS[begin] if number == 0 and name in NAMED_BY_BEGIN else MORE_GAPS[name]
        for number, name in enumerate(names)
    ]
    for values in product(*map(choices, gaps)):
        yield begin + "".join(quote(v) + part for v, part in zip(values, rest, strict=True))


def choices(gap: Any) -> list[str]:
    """Return what a gap may be filled with."""
    if isinstance(gap, tuple):
        return list(gap)
    asked = gap if isinstance(gap, Select) else select(gap)
    return [str(value) for value in db.session.scalars(asked)]


def guards(app: Flask) -> dict[str, tuple[Guard, Callable[[], object]]]:
    """Return the guard of every address at which there is something."""
    found = {}
    for path in addresses(app):
        with suppress(NotFound):
            found[path] = find_guard(app, path)
    return found


def refused(
    app: Flask, cookie: str, tried: Mapping[str, tuple[Guard, Callable[[], object]]]
) -> list[str]:
    """Return the addresses whose guards turn somebody away, without having that drawn."""
    answers: dict[Guard, int | None] = {}
    with request_as(app, cookie):
        for guard, enter in tried.values():
            if guard not in answers:
                answers[guard] = refusal(enter)
    return [path for path, (guard, _enter) in tried.items() if answers[guard]]


class Crawler:
    """Opens pages as somebody and notes every secret that is given away, and where."""

    def __init__(self, client: Any, *, language: str) -> None:
        self.client, self.language = client, language
        self.read: set[str] = set()
        self.given_away: defaultdict[str, set[str]] = defaultdict(set)
        self.asked: defaultdict[str, set[str]] = defaultdict(set)

    def crawl(self, paths: Iterable[str], *, but: Set[str]) -> None:
        """Open these addresses and whatever they lead to, but for some."""
        for path in but:
            self.is_new(path)  # as if it had been asked for
        waiting = [*paths][::-1]
        while waiting:
            path = waiting.pop()
            if self.is_new(path):
                waiting.extend(self.visit(path))

    def is_new(self, path: str) -> bool:
        """Tell whether an address was not asked for yet, nor others like it too often."""
        place, _mark, question = path.partition("?")
        question, asked = SAYS_THE_SAME.sub("", question), self.asked[place]
        if question in asked or len(asked) > MOST_QUESTIONS:
            return False
        asked.add(question)
        return True

    def visit(self, path: str) -> list[str]:
        """Open a page, note what it gives away, and return where it leads."""
        response = self.client.get(path, headers={"Accept-Language": self.language})
        assert response.status_code < 500 or path == "/readyz", f"{path}: {response.status}"
        if response.status_code == 200:
            self.read.add(path)
        headers = "\n".join(f"{name}: {value}" for name, value in response.headers)
        content = readable(response.data)
        for secret in find_secrets(without(path, headers + "\n\n" + content)):
            self.given_away[secret].add(path)
        if response.location:
            led = inside(response.location)
            return [led] if led and not led.startswith("/sign-in") else []
        return list(leads(content)) if response.mimetype == "text/html" else []


def readable(content: bytes) -> str:
    """Return what a file says, also of one that is packed."""
    if content.startswith(b"PK") and is_zipfile(BytesIO(content)):
        packed = ZipFile(BytesIO(content))
        return "\n".join(packed.read(name).decode(errors="replace") for name in packed.namelist())
    return content.decode(errors="replace")


def without(path: str, content: str) -> str:
    """Leave out what a page says only because it was asked for it."""
    place, _mark, question = path.partition("?")
    for asked in {place, *parse_qs(question).get("next", ())} - {"/"}:
        for written in {asked, quote(asked, safe=""), unquote(asked)}:
            content = content.replace(written, "")
    return content


def leads(html: str) -> Iterator[str]:
    """Yield where a page leads: its links, its pictures, its forms that ask."""
    yield from filter(None, (inside(unescape(address)) for address in LINKED.findall(html)))
    for form in BeautifulSoup("".join(ASKING.findall(html)), "html.parser").select("form"):
        words = form.select("input[type=search], input[type=text]")
        hidden = form.select("input[type=hidden][name]")
        given = {box["name"]: box.get("value", "") for box in hidden}
        given |= {box["name"]: SHARED for box in words}
        if words and (place := inside(form.get("action") or "")):
            yield f"{place}?{urlencode(given)}"


def inside(address: str) -> str:
    """Return the path of an address of ours, and nothing of another."""
    parts = urlsplit(address)
    if not parts.path.startswith("/") or parts.path.startswith("/static"):
        return ""
    if parts.netloc not in {"", "localhost", "127.0.0.1:8000"}:
        return ""
    return f"{parts.path}?{parts.query}" if parts.query else parts.path
