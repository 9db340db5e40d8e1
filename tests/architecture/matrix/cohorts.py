"""Cohorts that are followed: companies, sessions, what is owed at the start, notes of talks."""

from tests.architecture.matrix import To
from tests.factories.base import days

# The columns are those of `members`.
TABLE = """
#                                        s nu mra f PMEDB i
GET  programmes.cohort (silent)          - oo ... o .ooo. .
GET  programmes.export_companies         - xx xxx x .xxx. .
GET  programmes.export_companies (xlsx)  - xx xxx x .xxx. .
GET  programmes.write_to_companies       - xx xxx x .xxx. .
POST programmes.write_to_companies       - xx xxx x >xxx> >
GET  programmes.give_milestone           - xx xxx x .xxx. .
POST programmes.begin_companies          - xx xxx x >xxx> >
POST programmes.give_milestone           - xx xxx x >xxx> >
GET  programmes.plan_cohort_session      - xx xxx x .xxx. .
POST programmes.plan_cohort_session      - xx xxx x >xxx> >
GET  programmes.cohort_sessions          - oo ... o .ooo. .
GET  programmes.cohort_session           - oo ... o .ooo. .
GET  programmes.cohort_session_calendar  - oo ... o .ooo. .
GET  programmes.edit_cohort_session      - oo xxx o .ooo. .
POST programmes.edit_cohort_session      - oo xxx o >ooo> >
POST programmes.cancel_cohort_session    - oo xxx o >ooo> >
GET  programmes.attendance               - oo xxx o .ooo. .
POST programmes.attendance               - oo xxx o >ooo> >

GET  programmes.milestone_templates      - xx xxx x .xxx. .
POST programmes.milestone_templates      - xx xxx x >xxx> >
GET  programmes.edit_milestone_template  - xx xxx x .xxx. .
POST programmes.edit_milestone_template  - xx xxx x >xxx> >
POST programmes.remove_milestone_template - xx xxx x >xxx> >
GET  programmes.start_requirements       - xx xxx x .xxx. .
POST programmes.start_requirements       - xx xxx x >xxx> >
GET  programmes.edit_start_requirement   - xx xxx x .xxx. .
POST programmes.edit_start_requirement   - xx xxx x >xxx> >
POST programmes.raise_start_requirement  - xx xxx x >xxx> >
POST programmes.remove_start_requirement - xx xxx x >xxx> >
GET  programmes.settle_start             - oo xxx o .ooo. x
POST programmes.settle_start             - oo xxx o >ooo> x
GET  programmes.correct_days             - oo xxx o .ooo. x
POST programmes.correct_days             - oo xxx o >ooo> x
GET  programmes.name_next_step           - oo xxx o .ooo. x
POST programmes.name_next_step           - oo xxx o >ooo> x

GET  members.contact_notes               - oo xxx o ..... x
GET  members.note_talk                   - oo xxx o ..... x
POST members.note_talk                   - oo xxx o >>>>> x
GET  members.correct_note                - oo ooo o .xxxx o
POST members.correct_note                - oo ooo o >xxxx o
POST members.remove_note                 - oo ooo o >xxxx o
"""

RUNNING, PROGRAMME = {"id": "{running}"}, {"id": "{running_programme}"}
SESSION, HELD = {"id": "{cohort_session}"}, {"id": "{held_session}"}
PLACE, OWN = {"id": "{participation}"}, {"slug": "{own}"}
CHOSEN = {"companies": "{participation}"}
SEEN = {"edited_version": "1"}
SOON = days(2).strftime("%Y-%m-%dT%H:%M")
MEETING = {"title": "Selling abroad", "starts_at": SOON, "minutes": "90"}
MILESTONE = {"title": "Ten talks", "days_after": "30"}
OWED = {"rule": "other", "title_en": "A key", "title_nb": "En nøkkel"}
TALK = {"kind": "call", "held_on": "2026-01-05", "text": "All is well."}

WAYS = {
    "programmes.cohort (silent)": To(values=RUNNING, query={"need": "silent"}),
    "programmes.export_companies": To(values=RUNNING | {"kind": "csv"}),
    "programmes.export_companies (xlsx)": To(values=RUNNING | {"kind": "xlsx"}),
    "programmes.write_to_companies": To(
        values=RUNNING, body=CHOSEN | {"subject": "News", "text": "We meet."}
    ),
    "programmes.begin_companies": To(values=RUNNING, quiet=True),  # all there have begun
    "programmes.give_milestone": To(
        values=RUNNING,
        body=CHOSEN | {"template_ids": "{template}", "due_on": str(days(200).date())},
    ),
    "programmes.plan_cohort_session": To(values=RUNNING, body=MEETING),
    "programmes.cohort_sessions": To(values=RUNNING),
    "programmes.cohort_session": To(values=SESSION),
    "programmes.cohort_session_calendar": To(values=SESSION),
    "programmes.edit_cohort_session": To(values=SESSION, body=MEETING | SEEN),
    "programmes.cancel_cohort_session": To(values=SESSION),
    "programmes.attendance": To(values=HELD, body={"came": "{participation}"}),
    "programmes.milestone_templates": To(values=PROGRAMME, body=MILESTONE),
    "programmes.edit_milestone_template": To(values={"id": "{template}"}, body=MILESTONE | SEEN),
    "programmes.remove_milestone_template": To(values={"id": "{template}"}),
    "programmes.start_requirements": To(values=PROGRAMME, body=OWED),
    "programmes.edit_start_requirement": To(values={"id": "{requirement}"}, body=OWED | SEEN),
    "programmes.raise_start_requirement": To(values={"id": "{requirement}"}),
    "programmes.remove_start_requirement": To(values={"id": "{requirement}"}),
    "programmes.settle_start": To(
        values=PLACE | {"requirement_id": "{requirement}"}, body={"answer": "done"}
    ),
    "programmes.correct_days": To(
        values={"id": "{left_place}"}, body={"joined_on": "2020-01-06", "left_on": "2020-03-02"}
    ),
    "programmes.name_next_step": To(values=PLACE, body={"next_programme_id": ""}),
    "members.contact_notes": To(values=OWN),
    "members.note_talk": To(values=OWN, body=TALK),
    "members.remove_note": To(values={"id": "{contact_note}"}),
    "members.correct_note": To(values={"id": "{contact_note}"}, body=TALK | SEEN),
}
