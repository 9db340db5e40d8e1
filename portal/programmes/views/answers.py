"""Pages on which a draft is filled in: its sections, each answer by itself, and the last check."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from uuid import UUID

from flask import flash, redirect, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.models import Answer, StoredFile
from portal.platform import language, money
from portal.platform.language import localized_text
from portal.platform.organisations import BINDING, people_of
from portal.programmes import policy
from portal.programmes.forms.answers import AnswerForm, SectionForm
from portal.programmes.forms.applications import SendForm
from portal.programmes.queries import answers as queries
from portal.programmes.queries.answers import (
    ApplicationQuestion,
    Questionnaire,
    QuestionnaireSection,
)
from portal.programmes.rules import answers as rules
from portal.programmes.service import answers as service, corrections, earlier_answers
from portal.programmes.views.blueprint import bp
from portal.web.access import allows, current_actor, request_time


@bp.app_template_filter()
def written_day(value: str) -> str:
    """Write the day of an answer as people write days."""
    return language.day(date.fromisoformat(value))


@bp.app_template_filter()
def written_number(value: str) -> str:
    """Write the number of an answer with the reader's separators."""
    return language.number(Decimal(value))


@bp.app_template_filter()
def written_amount(value: str, currency: str) -> str:
    """Write an amount of money with its currency."""
    return money.amount(int(Decimal(value) * 100), currency)


@bp.route("/applications/<uuid:id>/sections/<int:position>", methods=["GET", "POST"])
@allows(policy.edits_part, on=queries.questionnaire_section, form=SectionForm)
def section(current: QuestionnaireSection, form: SectionForm) -> ResponseReturnValue:
    """Fill in one section of a draft."""
    application = current.application
    if form.accepted:
        actor, now = current_actor(), request_time()
        answers = service.save_answers(application, form.inputs(), actor=actor, now=now)
        earlier_answers.confirm_answers(application, [each.key for each in form.questions])
        flash(_("Saved."))
        return redirect(next_url(current, answers))
    closed = rules.not_answerable(application, now=request_time())
    if request.method == "GET" and (closed or not current.is_open):
        return redirect(url_for(".application", id=application.id))
    if not form.questions:
        return redirect(next_url(current, current.questionnaire.answers))
    return form.page(
        "programmes/applications/section.html",
        questionnaire=current.questionnaire,
        section=form.section,
        number=current.number,
        **sidebar(current.questionnaire, number=current.number),
    )


def next_url(current: QuestionnaireSection, answers: Mapping[str, Answer]) -> str:
    """Return where to go on after a section: to the next that asks something, else to the check.

    Whoever corrects what was sent changes an answer or two, and goes to the check at once.
    """
    id, questionnaire = current.application.id, replace(current.questionnaire, answers=answers)
    following = next((number for number in questionnaire.pages if number > current.number), None)
    if questionnaire.sent or following is None:
        return url_for(".send", id=id)
    return url_for(".section", id=id, position=following)


@bp.post("/applications/<uuid:id>/answers/<key>")
@allows(policy.edits_part, on=queries.application_question, form=AnswerForm)
def answer(subject: ApplicationQuestion, form: AnswerForm) -> ResponseReturnValue:
    """Save one answer for the script, and tell it the version that was saved."""
    if not form.accepted:
        return form.refusal()
    inputs = [form.answer_input()]
    answers = service.save_answers(
        subject.application, inputs, actor=current_actor(), now=request_time()
    )
    saved = answers.get(subject.question.key)
    return {"version": saved.version if saved else 0}


@bp.route("/applications/<uuid:id>/send", methods=["GET", "POST"])
@allows(policy.edits_part, on=queries.questionnaire, form=SendForm)
def send(questionnaire: Questionnaire, form: SendForm) -> ResponseReturnValue:
    """Read a draft or a correction once more and send it; who may not send it sees who may."""
    application, actor = questionnaire.application, current_actor()
    if form.accepted:
        corrections.send_answers(application, seen=form.seen.data, actor=actor, now=request_time())
        flash(_("Your application is sent. We wrote you a receipt."))
        return redirect(url_for(".application", id=application.id))
    if request.method == "GET" and rules.not_answerable(application, now=request_time()):
        return redirect(url_for(".application", id=application.id))
    form.show(questionnaire.fingerprint)
    return form.page(
        "programmes/applications/send.html",
        questionnaire=questionnaire,
        may_send=policy.binds_applicant(actor, application),
        files=files_of(questionnaire),
        section_urls=section_urls(questionnaire),
        **sidebar(questionnaire, number=len(questionnaire.sections) + 1),
    )


def files_of(questionnaire: Questionnaire) -> Mapping[str, StoredFile]:
    """Return the files among the answers as they are, and as they were sent."""
    sent = questionnaire.sent.answers if questionnaire.sent else {}
    return queries.files_in(questionnaire.questions, questionnaire.values, sent)


def section_urls(questionnaire: Questionnaire) -> Mapping[UUID, str]:
    """Return where each section is filled in."""
    id = questionnaire.application.id
    return {
        each.id: url_for(".section", id=id, position=number)
        for number, each in questionnaire.open_sections
    }


def sidebar(questionnaire: Questionnaire, *, number: int) -> dict[str, object]:
    """Return what stands beside step `number`: the steps, how far it is, and who else edits."""
    me, application = current_actor().id, questionnaire.application
    people = people_of(application.organisation_id, now=request_time())
    return {
        "application": application,
        "progress": questionnaire.progress,
        "steps_shown": steps(questionnaire, current=number),
        "colleagues": [person for person in people if person.id != me],
        "senders": [person for person in people if person.role in BINDING],
    }


def first_incomplete(questionnaire: Questionnaire) -> int:
    """Return the number of the first section that still lacks something."""
    incomplete = {lack.question.section_id for lack in questionnaire.progress.lacks}
    numbers = (n for n, each in enumerate(questionnaire.sections, 1) if each.id in incomplete)
    return next(numbers, 1)


def steps(questionnaire: Questionnaire, *, current: int) -> Sequence[dict[str, object]]:
    """Return the sections and the last check, each with how far it is."""
    id = questionnaire.application.id
    incomplete = {lack.question.section_id for lack in questionnaire.progress.lacks}
    by_number: dict[int, dict[str, object]] = {
        number: {
            "label": localized_text(each, "title"),
            "href": url_for(".section", id=id, position=number),
            "state": "done" if each.id not in incomplete else "todo",
        }
        for number, each in questionnaire.open_sections
        if number in questionnaire.pages or number == current
    }
    last = {"label": _("Check and send"), "href": url_for(".send", id=id), "state": "todo"}
    by_number[len(questionnaire.sections) + 1] = last
    if current in by_number:
        by_number[current].update(state="current", href=None)
    return list(by_number.values())
