"""Letters about assessments: to staff who have something to do, and to experts."""

from portal.core.wording import N_, Sentence
from portal.excellence.assessments import rules
from portal.models import Assessment, AssessmentExpert, AssessmentTask, ExpertQuestion, Person
from portal.platform import cluster, mail
from portal.platform.mail import Letter

WHY_OWNER = Sentence(N_("You get this because you were given this task."))
WHY_OFFICE = Sentence(N_("You get this because you look after membership."))
WHY_EXPERT = Sentence(N_("You get this because you assess the cluster."))
EVIDENCE = "/label/assessments/evidence"
READ = Sentence(N_("Read the evidence"))
LATER = N_("We write to you again when the evidence is ready, some weeks before your visit.")
LOOK_THROUGH = Sentence(
    N_("Look through the questions once more, then freeze it. From then on it cannot be changed.")
)
OPEN_AGAIN = N_(
    "It was frozen on %(day)s, for an earlier visit. Open it again, bring it up to date, and freeze"
    " it anew three weeks before they come."
)


def task_given(task: AssessmentTask, *, only_moved: bool = False) -> Letter:
    """Tell somebody what they are to do, and by when."""
    values = {"title": task.title, "due": task.due_on}
    opening = N_("You were given a task for the assessment of the cluster: “%(title)s”.")
    if only_moved:
        opening = N_("Your task for the assessment of the cluster has a new deadline: “%(title)s”.")
    return Letter(
        **mail.to(task.owner),
        subject=Sentence(N_("For you by %(due)s: %(title)s"), values),
        paragraphs=(
            Sentence(opening, values),
            Sentence(N_("It is due on %(due)s, and stays on your desk until it is done."), values),
        ),
        button=(Sentence(N_("Open the task")), mail.link(f"/label/assessments/tasks/{task.id}")),
        why=WHY_OWNER,
    )  # fmt: skip


def task_taken(task: AssessmentTask, former: Person) -> Letter:
    """Tell somebody that what they were to do is another's task."""
    values = {"title": task.title}
    return Letter(
        **mail.to(former),
        subject=Sentence(N_("Not for you any more: %(title)s"), values),
        paragraphs=(Sentence(N_("Somebody else does this now, and it is off your desk.")),),
        why=WHY_OWNER,
    )


def freeze_soon(assessment: Assessment, person: Person) -> Letter:
    """Remind the office that the evidence is to be frozen, or anew for a postponed visit."""
    starts, frozen_at = assessment.visit_starts_at, assessment.frozen_at
    todo = Sentence(OPEN_AGAIN, {"day": rules.own_day(frozen_at)}) if frozen_at else LOOK_THROUGH
    values = {"day": starts and rules.first_day(starts)}
    return Letter(
        **mail.to(person),
        subject=Sentence(N_("Freeze the evidence for the experts this week")),
        paragraphs=(
            Sentence(N_("The experts come on %(day)s. They read the evidence before that."),
                     values),
            todo,
        ),
        button=(
            Sentence(N_("Look through the questions")),
            mail.link(f"/label/assessments/{assessment.id}"),
        ),
        why=WHY_OFFICE,
    )  # fmt: skip


def invitation(expert: AssessmentExpert, link: str) -> Letter:
    """Give an expert the way in."""
    served = cluster.profile()
    values = {"name": expert.person.name, "cluster": served.name if served else ""}
    ready = expert.assessment.frozen_at is not None
    when = N_("The evidence is ready. You can read it until your visit is over.")
    return Letter(
        **mail.to(expert.person),
        subject=Sentence(N_("Your account for the assessment of %(cluster)s"), values),
        paragraphs=(
            Sentence(N_("Hello %(name)s,"), values),
            Sentence(N_("thank you for assessing %(cluster)s. This account opens the evidence for"
                        " that, and nothing else."), values),
            Sentence(when if ready else LATER),
        ),
        button=(READ if ready else Sentence(N_("Open your account")), link),
        secret=link != mail.link(EVIDENCE),
        why=WHY_EXPERT,
    )  # fmt: skip


def evidence_ready(expert: AssessmentExpert, link: str) -> Letter:
    """Tell an expert that there is something to read."""
    values = {"name": expert.person.name}
    return Letter(
        **mail.to(expert.person),
        subject=Sentence(N_("The evidence for your assessment is ready")),
        paragraphs=(
            Sentence(N_("Hello %(name)s,"), values),
            Sentence(N_("you can read it in the portal, or fetch all of it as one file. Score and"
                        " comment where you read, and ask what you want to know.")),
        ),
        button=(READ, link),
        secret=link != mail.link(EVIDENCE),
        why=WHY_EXPERT,
    )  # fmt: skip


def evidence_reopened(expert: AssessmentExpert) -> Letter:
    """Tell an expert that what they could read is outdated, and that there will be more."""
    values = {"name": expert.person.name}
    return Letter(
        **mail.to(expert.person),
        subject=Sentence(N_("The evidence is being brought up to date")),
        paragraphs=(
            Sentence(N_("Hello %(name)s,"), values),
            Sentence(N_("we are bringing the evidence up to date for your visit. Meanwhile you"
                        " cannot read it, and a file that you fetched is out of date. Your scores"
                        " and questions stay.")),
            Sentence(LATER),
        ),
        why=WHY_EXPERT,
    )  # fmt: skip


def visit_planned(expert: AssessmentExpert) -> Letter:
    """Tell an expert the days of their visit, and with them until when they can read."""
    first, last = rules.visit_days(expert.assessment)
    values = {"name": expert.person.name, "first": first, "last": last}
    return Letter(
        **mail.to(expert.person),
        subject=Sentence(N_("Your visit begins on %(first)s"), values),
        paragraphs=(
            Sentence(N_("Hello %(name)s,"), values),
            Sentence(N_("your visit is now planned to begin on %(first)s and to end on %(last)s."
                        " After that day the evidence is closed to you."), values),
        ),
        why=WHY_EXPERT,
    )  # fmt: skip


def assessment_abandoned(expert: AssessmentExpert) -> Letter:
    """Tell an expert that an assessment is given up; the office may begin it anew at once."""
    served = cluster.profile()
    values = {"name": expert.person.name, "cluster": served.name if served else ""}
    return Letter(
        **mail.to(expert.person),
        subject=Sentence(N_("The assessment of %(cluster)s is stopped"), values),
        paragraphs=(
            Sentence(N_("Hello %(name)s,"), values),
            Sentence(N_("%(cluster)s has stopped this assessment, and there is nothing for you to"
                        " do now. If it begins anew, you get a new invitation. Thank you for your"
                        " time."), values),
        ),
        why=WHY_EXPERT,
    )  # fmt: skip


def part_ended(expert: AssessmentExpert) -> Letter:
    """Tell an expert that their part is over, and thank them."""
    served = cluster.profile()
    values = {"name": expert.person.name, "cluster": served.name if served else ""}
    return Letter(
        **mail.to(expert.person),
        subject=Sentence(N_("Your part in the assessment of %(cluster)s has ended"), values),
        paragraphs=(
            Sentence(N_("Hello %(name)s,"), values),
            Sentence(N_("your part in the assessment of %(cluster)s has ended, and the evidence is"
                        " closed to you now. There is nothing left for you to do. Thank you for"
                        " your time."), values),
        ),
        why=WHY_EXPERT,
    )  # fmt: skip


def question_letter(question: ExpertQuestion, person: Person) -> Letter:
    """Tell the office that an expert wants to know something."""
    values = {"name": question.expert.person.name, "question": question.question}
    return Letter(
        **mail.to(person),
        subject=Sentence(N_("%(name)s asks about the evidence"), values),
        paragraphs=(Sentence(N_("%(name)s wants to know: “%(question)s”"), values),),
        button=(Sentence(N_("Answer")), mail.link(f"/label/assessments/asked/{question.id}")),
        why=WHY_OFFICE,
    )


def answer_letter(question: ExpertQuestion) -> Letter:
    """Give an expert the answer."""
    values = {"question": question.question, "answer": question.answer}
    return Letter(
        **mail.to(question.expert.person),
        subject=Sentence(N_("An answer to your question about the evidence")),
        paragraphs=(
            Sentence(N_("You asked: “%(question)s”"), values),
            Sentence(N_("The answer: “%(answer)s”"), values),
        ),
        button=(READ, mail.link(EVIDENCE)),
        why=WHY_EXPERT,
    )
