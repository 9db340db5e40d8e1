"""Prefilling a new draft with known facts about the organisation."""

from datetime import datetime

from portal.extensions import db
from portal.models import Answer, Application
from portal.programmes.queries import company_facts as queries
from portal.programmes.queries.answers import published_sections
from portal.programmes.rules import company_facts as rules


def fill_in(application: Application, *, now: datetime) -> None:
    """Answer the questions of a new draft that ask for a known fact about its organisation."""
    sections = published_sections(application.call_id)
    questions = [
        question for section in sections for question in section.questions if question.fact
    ]
    facts = queries.known_facts(application.organisation, now=now) if questions else {}
    for question in questions:
        fact = question.fact and facts.get(question.fact)
        value = rules.fitting_answer(question, fact.texts) if fact else None
        if fact and value is not None:
            answer = Answer(
                application_id=application.id,
                key=question.key,
                value=value,
                source=fact.source,
                edited_at=fact.told_at,
                created_at=now,
            )
            db.session.add(answer)
