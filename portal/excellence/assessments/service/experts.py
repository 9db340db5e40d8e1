"""Experts: invited without any role, they score, comment and ask; the office answers."""

from datetime import datetime
from uuid import UUID

from sqlalchemy import select

from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.wording import N_, Sentence
from portal.excellence.assessments import mails, policy, rules
from portal.excellence.assessments.audit_actions import AssessmentAction
from portal.excellence.assessments.queries import assessments as queries, packs
from portal.extensions import db
from portal.models import (
    Actor,
    Assessment,
    AssessmentExpert,
    AssessmentState,
    ExpertQuestion,
    ExpertScore,
)
from portal.platform import audit, invitees, mail
from portal.platform.invitees import InvitedPerson
from portal.platform.locks import lock
from portal.platform.versions import require_version

ALREADY = Sentence(N_("This person was asked already."))
HAS_ROLE = Sentence(
    N_("This person has a role here, and would judge their own cluster. Ask somebody else.")
)
ENOUGH = Sentence(N_("Two experts assess the cluster already. End the part of one first."))


def invite_expert(
    assessment: Assessment, invited: InvitedPerson, *, actor: Actor, now: datetime
) -> AssessmentExpert:
    """Give an expert an account that opens the evidence, and nothing else."""
    if not policy.prepares_assessment(actor, assessment):
        raise NotAllowed
    lock(assessment)
    if reason := rules.takes_no_experts(assessment, now=now):
        raise Refused(reason)
    person = invitees.find_or_make(invited, now=now)
    if queries.has_role(person, now=now):
        raise Mistake("email", HAS_ROLE)
    experts = queries.experts(assessment)
    own = next((expert for expert in experts if expert.person_id == person.id), None)
    if own and own.ended_at is None:
        raise Mistake("email", ALREADY)
    if sum(1 for expert in experts if expert.ended_at is None) >= rules.EXPERTS:
        raise Mistake("email", ENOUGH)
    expert = own or AssessmentExpert(assessment=assessment, person=person, created_at=now)
    expert.ended_at = None
    db.session.add(expert)
    audit.record(AssessmentAction.EXPERT_INVITED, assessment, actor=actor, now=now)
    mail.queue(mails.invitation(expert, invitees.link_for(person, mails.EVIDENCE, now=now)))
    return expert


def end_part(expert: AssessmentExpert, *, actor: Actor, now: datetime) -> None:
    """End an expert's access to the assessment. Their scores and questions stay."""
    if not policy.prepares_assessment(actor, expert):
        raise NotAllowed
    if expert.ended_at is None:
        was_told = expert.assessment.state is AssessmentState.GIVEN_UP
        if rules.gets_letters(expert) and not was_told:
            mail.queue(mails.part_ended(expert))
        expert.ended_at = now
        audit.record(AssessmentAction.EXPERT_ENDED, expert.assessment, actor=actor, now=now)


def give_score(
    assessment: Assessment,
    indicator_id: UUID,
    points: int | None,
    *,
    comment: str,
    version: int | None = None,
    actor: Actor,
    now: datetime,
) -> ExpertScore:
    """Say what an expert thinks of one indicator."""
    expert = packs.part_of(assessment, actor=actor)
    lock(expert)
    own = select(ExpertScore).where(
        ExpertScore.expert_id == expert.id, ExpertScore.indicator_id == indicator_id
    )
    score = db.session.scalar(own)
    if score is None:
        score = ExpertScore(expert=expert, indicator_id=indicator_id, created_at=now)
        db.session.add(score)
    elif version is not None and (points, comment) != (score.points, score.comment):
        require_version(score, version, theirs={"points": score.points, "comment": score.comment})
    score.points, score.comment = points, comment
    audit.record(AssessmentAction.SCORED, assessment, actor=actor, now=now)
    return score


def ask_question(
    assessment: Assessment,
    indicator_id: UUID,
    question: str,
    *,
    key: UUID,
    actor: Actor,
    now: datetime,
) -> ExpertQuestion:
    """Ask the office something; what is sent twice under one key is asked once."""
    expert = packs.part_of(assessment, actor=actor)
    if here := db.session.get(ExpertQuestion, key):
        return here
    expert_question = ExpertQuestion(
        id=key, expert=expert, indicator_id=indicator_id, question=question, created_at=now
    )
    db.session.add(expert_question)
    audit.record(AssessmentAction.ASKED, assessment, actor=actor, now=now)
    mail.queue(
        *(
            mails.question_letter(expert_question, person)
            for person in queries.membership_staff(now=now)
        )
    )
    return expert_question


def answer_question(
    question: ExpertQuestion, text: str, *, version: int | None, actor: Actor, now: datetime
) -> None:
    """Answer what an expert asked. A better answer takes the place of the first, and is sent."""
    if not policy.prepares_assessment(actor, question):
        raise NotAllowed
    assessment = question.expert.assessment
    if assessment.state is AssessmentState.GIVEN_UP:
        raise Refused(rules.GIVEN_UP)
    lock(question)
    require_version(question, version, theirs={"answer": question.answer})
    is_new = question.answer != text
    if is_new:
        question.answer, question.answered_at, question.answered_by_id = text, now, actor.id
    audit.record(AssessmentAction.QUESTION_ANSWERED, assessment, actor=actor, now=now)
    if is_new and is_answered_by_letter(question.expert, now=now):
        mail.queue(mails.answer_letter(question))


def is_answered_by_letter(expert: AssessmentExpert, *, now: datetime) -> bool:
    """Tell whether an expert is sent an answer: only while the evidence opens for them."""
    return rules.gets_answers(expert, now=now) and not queries.has_role(expert.person, now=now)
