"""The programmes' room: what everybody reads, applying, and what the programme team runs."""

from tests.architecture.matrix import To
from tests.architecture.sample_data.programmes import ANSWERS
from tests.factories.base import days

# The columns are those of `members`: s = stranger, nu = newcomer and unverified, mra = member,
# representative and administrator of the organisation, f = administrator of another, PMEDB =
# staff for programmes, membership, events, the editor, administrator of the portal, i = programme
# team and administrator of the organisation.
TABLE = """
#                                     s nu mra f PMEDB i
GET  programmes.index                 . .. ... . ..... .
GET  programmes.programme             . .. ... . ..... .
GET  programmes.programme (archived)  o oo ooo o .ooo. .
GET  programmes.call                  . .. ... . ..... .
GET  programmes.call (draft)          o oo ooo o .ooo. .

GET  programmes.begin                 - >. ... . >>>>> .
POST programmes.begin                 - ?? >>> ? ????? >
POST programmes.begin (closed)        - ?? !!! ? ????? !
GET  programmes.begin (draft)         - oo ooo o .ooo. .
GET  programmes.begin_for_others      - xx xxx x .xxx. .
POST programmes.begin_for_others      - xx xxx x >xxx> >
GET  programmes.applications          - .. ... . ..... .
GET  programmes.application           - oo ... o .ooo. .
GET  programmes.application (sent)    - oo ... o .ooo. .
GET  programmes.application (decided) - oo ... o .ooo. .
GET  programmes.application (offered) - oo ... o .ooo. .
GET  programmes.section               - oo ... o .ooo. .
POST programmes.section               - oo >>> o >ooo> >
POST programmes.section (sent)        - oo !!! o xooox !
POST programmes.answer                - oo ... o .ooo. .
GET  programmes.send                  - oo ... o .ooo. .
POST programmes.send                  - oo x>> o xooox >
GET  programmes.versions              - oo ... o .ooo. .
GET  programmes.versions (once)       - oo ... o .ooo. .
POST programmes.drop_changes          - oo !!! o xooox !
POST programmes.agree_to_figures      - oo x>> o xooox >
POST programmes.take_back_figures     - oo x>> o xooox >
GET  programmes.withdraw              - oo x.. o xooox .
POST programmes.withdraw              - oo x>> o xooox >
POST programmes.withdraw (waiting)    - oo x>> o xooox >

GET  programmes.manage                - xx xxx x .xxx. .
GET  programmes.make_programme        - xx xxx x .xxx. .
POST programmes.make_programme        - xx xxx x >xxx> >
GET  programmes.manage_programme      - xx xxx x .xxx. .
GET  programmes.edit_programme        - xx xxx x .xxx. .
GET  programmes.funder_reports        - xx xxx x .xxx. .
POST programmes.funder_reports        - xx xxx x >xxx> >
GET  programmes.funder_report         - oo ooo o .ooo. .
GET  programmes.report_copy           - oo ooo o .ooo. .
POST programmes.hand_over_report      - oo ooo o >ooo> >
POST programmes.discard_report        - oo ooo o >ooo> >
POST programmes.make_report_again     - oo ooo o >ooo> >
GET  programmes.budget                - xx xxx x .xxx. .
POST programmes.budget                - xx xxx x >xxx> >
GET  programmes.expenses              - oo ooo o .ooo. .
POST programmes.expenses              - oo ooo o >ooo> >
GET  programmes.edit_budget_line      - oo ooo o .ooo. .
POST programmes.edit_budget_line      - oo ooo o >ooo> >
POST programmes.remove_budget_line    - oo ooo o !ooo! !
POST programmes.edit_programme        - xx xxx x >xxx> >
POST programmes.archive_programme     - xx xxx x >xxx> >
POST programmes.restore_programme     - oo ooo o >ooo> >
GET  programmes.make_cohort           - xx xxx x .xxx. .
POST programmes.make_cohort           - xx xxx x >xxx> >
GET  programmes.manage_cohort         - xx xxx x .xxx. .
GET  programmes.edit_cohort           - xx xxx x .xxx. .
POST programmes.edit_cohort           - xx xxx x >xxx> >
POST programmes.take_over_cohort      - xx xxx x >xxx> >
POST programmes.move_cohort           - xx xxx x >xxx> >
GET  programmes.end_cohort            - xx xxx x .xxx. .
POST programmes.end_cohort            - xx xxx x >xxx> >
GET  programmes.reopen_cohort         - xx xxx x .xxx. .
POST programmes.reopen_cohort         - xx xxx x !xxx! !
GET  programmes.write_agreement       - xx xxx x .xxx. .
POST programmes.write_agreement       - xx xxx x >xxx> >
GET  programmes.write_package         - xx xxx x .xxx. .
POST programmes.write_package         - xx xxx x >xxx> >

GET  programmes.make_call             - xx xxx x .xxx. .
POST programmes.make_call             - xx xxx x >xxx> >
GET  programmes.manage_call           - oo ooo o .ooo. .
GET  programmes.manage_call (public)  - xx xxx x .xxx. .
GET  programmes.edit_call             - oo ooo o .ooo. .
POST programmes.edit_call             - oo ooo o >ooo> >
GET  programmes.criteria              - oo ooo o .ooo. .
POST programmes.criteria              - oo ooo o >ooo> >
GET  programmes.edit_criterion        - oo ooo o .ooo. .
POST programmes.edit_criterion        - oo ooo o >ooo> >
POST programmes.remove_criterion      - oo ooo o >ooo> >
POST programmes.raise_criterion       - oo ooo o >ooo> >
POST programmes.lower_criterion       - oo ooo o >ooo> >
GET  programmes.stages                - oo ooo o .ooo. .
POST programmes.stages                - oo ooo o >ooo> >
GET  programmes.stage                 - xx xxx x .xxx. .
GET  programmes.stage (cut)           - xx xxx x .xxx. .
GET  programmes.stage (unscored)      - xx xxx x .xxx. .
GET  programmes.edit_stage            - xx xxx x .xxx. .
POST programmes.edit_stage            - xx xxx x >xxx> >
POST programmes.remove_stage          - xx xxx x >xxx> >
POST programmes.raise_stage           - xx xxx x >xxx> >
POST programmes.lower_stage           - xx xxx x >xxx> >
GET  programmes.reviewers             - xx xxx x .xxx. .
POST programmes.reviewers             - xx xxx x >xxx> >
GET  programmes.panel_agenda          - xx xxx x .xxx. .
GET  programmes.export_scores         - xx xxx x .xxx. .
GET  programmes.export_scores (xlsx)  - xx xxx x .xxx. .
GET  programmes.interview_times       - xx xxx x .xxx. .
POST programmes.interview_times       - xx xxx x >xxx> >
POST programmes.remove_interview_time - oo ooo o >ooo> >
GET  programmes.take_interview_time   - oo ... o .ooo. .
POST programmes.take_interview_time   - oo >>> o >ooo> >
GET  programmes.decide_together       - xx xxx x .xxx. .
POST programmes.decide_together       - xx xxx x >xxx> ?
GET  programmes.approve_together      - xx xxx x .xxx. .
POST programmes.approve_together      - xx xxx x ?xxx? ?
GET  programmes.share_out             - xx xxx x .xxx. .
POST programmes.share_out             - xx xxx x !xxx! !
GET  programmes.application_reviews   - oo xxx o .ooo. x
POST programmes.application_reviews   - oo xxx o ?ooo? x
POST programmes.take_review_away      - oo ooo x >ooo> o
GET  programmes.agree_on_score        - oo xxx o .ooo. x
POST programmes.agree_on_score        - oo xxx o >ooo> x
POST programmes.one_more              - oo ooo ! xooox x
POST programmes.remind_reviewers      - xx xxx x >xxx> >
POST programmes.release_reviewer      - oo ooo x >ooo> >
POST programmes.uphold_conflict       - oo ooo o >oxo> x
POST programmes.clear_conflict        - oo ooo o >oxo> x
GET  programmes.reviews               - .. ... . ..... .
GET  programmes.accept_reviewing      - oo ooo . xooox x
POST programmes.accept_reviewing      - oo ooo > xooox x
POST programmes.decline_reviewing     - oo ooo > xooox x
GET  programmes.ties                  - oo ooo . ooooo o
POST programmes.ties                  - oo ooo > ooooo o
GET  programmes.review                - oo ooo . ooooo o
POST programmes.review                - oo ooo > ooooo o
GET  programmes.review_file           - oo ooo o ooooo o
GET  programmes.rubric                - xx xxx x .xxx. .
POST programmes.rubric                - xx xxx x >xxx> >
GET  programmes.edit_scored           - xx xxx x .xxx. .
POST programmes.edit_scored           - xx xxx x >xxx> >
POST programmes.remove_scored         - xx xxx x >xxx> >
POST programmes.raise_scored          - xx xxx x >xxx> >
POST programmes.lower_scored          - xx xxx x >xxx> >
GET  programmes.preview               - oo ooo o .ooo. .
POST programmes.preview               - oo ooo o >ooo> >
GET  programmes.try_questions         - oo ooo o .ooo. .
POST programmes.try_questions         - oo ooo o ?ooo? ?
GET  programmes.publish_call          - oo ooo o .ooo. .
POST programmes.publish_call          - oo ooo o >ooo> >
POST programmes.unpublish_call        - xx xxx x >xxx> >
GET  programmes.cancel_call           - xx xxx x .xxx. .
POST programmes.cancel_call           - xx xxx x >xxx> >
POST programmes.decide_call           - xx xxx x >xxx> >
POST programmes.archive_call          - xx xxx x >xxx> >

GET  programmes.questions             - oo ooo o .ooo. .
POST programmes.questions             - oo ooo o >ooo> >
GET  programmes.edit_section          - oo ooo o .ooo. .
POST programmes.edit_section          - oo ooo o >ooo> >
POST programmes.raise_section         - oo ooo o >ooo> >
POST programmes.lower_section         - oo ooo o >ooo> >
POST programmes.remove_section        - oo ooo o >ooo> >
GET  programmes.add_question          - oo ooo o .ooo. .
POST programmes.add_question          - oo ooo o >ooo> >
GET  programmes.edit_question         - oo ooo o .ooo. .
POST programmes.edit_question         - oo ooo o >ooo> >
POST programmes.raise_question        - oo ooo o >ooo> >
POST programmes.lower_question        - oo ooo o >ooo> >
POST programmes.remove_question       - oo ooo o >ooo> >
POST programmes.draft_form            - xx xxx x >xxx> >
POST programmes.publish_form          - xx xxx x >xxx> >
"""

GROWTH, PLANNED = {"id": "{programme}"}, {"id": "{planned}"}
FRESH, UNREADY = {"id": "{fresh}"}, {"id": "{unready}"}
NAMES = {"name_en": "New", "name_nb": "Ny"}
TITLES = {"title_en": "New", "title_nb": "Ny"}
TERM = {"text_en": "A term", "text_nb": "Et vilkår"}
QUESTION = {"label_en": "Why?", "label_nb": "Hvorfor?", "required": "y"}
COHORT = NAMES | {
    "starts_on": "2040-01-01", "ends_on": "2040-06-01", "capacity": "9", "manager_id": "{boss}",
}  # fmt: skip
CALL = TITLES | {
    "contact_id": "{programmes}", "zone": "Europe/Oslo", "opens_at": "2040-01-01T12:00",
    "closes_at": "2040-02-01T12:00", "decision_on": "2040-03-01", "offer_days": "14", "like": "",
    "text_en": "Words.", "text_nb": "Ord.",
}  # fmt: skip
SEEN = {"edited_version": "1"}
TIMES = {
    "starts_at": f"{days(200):%Y-%m-%d}T10:00", "minutes": "30", "number": "2",
    "zone": "Europe/Oslo",
}  # fmt: skip
STAGE = NAMES | {"kind": "scoring", "reviews_wanted": "2", "reviews_from_trade": "0"}
SCORED = {"label_en": "Team", "weight": "1", "comment": "never", "required": "y"}
SECTION = {f"answer_{key}": value for key, value in ANSWERS.items()} | {
    f"answer_{key}_version": "1" for key in ANSWERS
}
PACKAGE = {f"lines-{number}-{name}": value for number in range(8) for name, value in (
    ("kind", "hours"), ("scheme", "small"), ("quantity", "2"), ("worth", "100"),
)}  # fmt: skip
DRAFT, REPORT = {"id": "{draft}"}, {"id": "{funder_report}"}

WAYS = {
    "programmes.programme": To(values={"slug": "growth"}),
    "programmes.programme (archived)": To(values={"slug": "old"}),
    "programmes.call": To(values={"slug": "open"}),
    "programmes.call (draft)": To(values={"slug": "unready"}),
    "programmes.begin": To(values={"slug": "fresh"}, body={"organisation": "{own_id}"}),
    "programmes.begin (closed)": To(values={"slug": "finished"}, body={"organisation": "{own_id}"}),
    "programmes.begin (draft)": To(values={"slug": "unready"}),
    "programmes.begin_for_others": To(values=FRESH, body={"organisation": "{number}"}),
    "programmes.application": To(values=DRAFT),
    "programmes.application (sent)": To(values={"id": "{sent}"}),
    "programmes.application (decided)": To(values={"id": "{approved}"}),
    "programmes.application (offered)": To(values={"id": "{offered}"}),
    "programmes.section": To(
        values=DRAFT | {"position": "1"}, body=SECTION | {"answer_short": "Another."}
    ),
    "programmes.section (sent)": To(
        values={"id": "{sent}", "position": "1"}, body={"answer_short": "Another."}
    ),
    "programmes.answer": To(
        values=DRAFT | {"key": "short"}, body={"value": "Another.", "version": "1"}
    ),
    "programmes.send": To(values=DRAFT, body={"confirm": "y"}),
    "programmes.versions": To(values={"id": "{corrected}"}),
    "programmes.versions (once)": To(values={"id": "{sent}"}),
    "programmes.drop_changes": To(values={"id": "{sent}"}),
    "programmes.agree_to_figures": To(values={"id": "{checked}"}),
    "programmes.take_back_figures": To(values={"id": "{sent}"}),
    "programmes.withdraw": To(values={"id": "{sent}"}, body={"reason": "No time."}),
    "programmes.withdraw (waiting)": To(values={"id": "{waiting}"}, body={"reason": ""}),
    "programmes.make_programme": To(body=NAMES | {"kind": "incubator"}),
    "programmes.manage_programme": To(values=GROWTH),
    "programmes.funder_reports": To(
        values=GROWTH, body={"from_on": "2025-01-01", "to_on": "2025-12-31"}
    ),
    "programmes.funder_report": To(values=REPORT),
    "programmes.report_copy": To(values=REPORT),
    "programmes.hand_over_report": To(
        values=REPORT, body={"comment": "A good year.", "is_final": "y"}
    ),
    "programmes.discard_report": To(values=REPORT),
    "programmes.make_report_again": To(values=REPORT),
    "programmes.budget": To(
        values=GROWTH, body={"title": "Mentors", "year": "2025", "amount": "1000"}
    ),
    "programmes.edit_budget_line": To(
        values={"id": "{budget_line}"}, body={"title": "Mentors", "year": "2025", "amount": "2000"}
    ),
    "programmes.remove_budget_line": To(values={"id": "{budget_line}"}),
    "programmes.expenses": To(
        values={"id": "{budget_line}"},
        body={"text": "Fees", "spent_on": "2025-03-01", "amount": "10"},
    ),
    "programmes.edit_programme": To(values=GROWTH, body=NAMES | SEEN | {"kind": "incubator"}),
    "programmes.archive_programme": To(values=GROWTH),
    "programmes.restore_programme": To(values={"id": "{archived}"}),
    "programmes.make_cohort": To(values=GROWTH, body=COHORT),
    "programmes.manage_cohort": To(values=PLANNED),
    "programmes.edit_cohort": To(
        values=PLANNED, body=COHORT | {"edited_version": "{planned_version}"}
    ),
    "programmes.take_over_cohort": To(values={"id": "{completed}"}),
    "programmes.move_cohort": To(values=PLANNED | {"move": "start"}),
    "programmes.end_cohort": To(values={"id": "{ending}", "move": "cancel"}),
    "programmes.reopen_cohort": To(values=PLANNED, body={"reason": "A mistake."}),
    "programmes.write_agreement": To(values=PLANNED, body=TERM),
    "programmes.write_package": To(values=PLANNED, body=PACKAGE),
    "programmes.make_call": To(values=PLANNED, body=CALL),
    "programmes.manage_call": To(values=UNREADY),
    "programmes.manage_call (public)": To(values=FRESH),
    "programmes.edit_call": To(values=UNREADY, body=CALL | SEEN),
    "programmes.criteria": To(values=UNREADY, body=TERM),
    "programmes.edit_criterion": To(values={"id": "{criterion}"}, body=TERM | SEEN),
    "programmes.remove_criterion": To(values={"id": "{criterion}"}),
    "programmes.raise_criterion": To(values={"id": "{second_criterion}"}),
    "programmes.lower_criterion": To(values={"id": "{criterion}"}),
    "programmes.stages": To(values=UNREADY, body=STAGE),
    "programmes.stage": To(values={"id": "{stage}"}),
    "programmes.stage (cut)": To(values={"id": "{stage}"}, query={"places": "1"}),
    "programmes.stage (unscored)": To(values={"id": "{stage}"}, query={"show": "unscored"}),
    "programmes.edit_stage": To(values={"id": "{later_stage}"}, body=STAGE | SEEN),
    "programmes.remove_stage": To(values={"id": "{later_stage}"}),
    "programmes.raise_stage": To(values={"id": "{last_stage}"}),
    "programmes.lower_stage": To(values={"id": "{later_stage}"}),
    "programmes.reviewers": To(
        values={"id": "{stage}"},
        body={"people": "New <new@data.example>", "language": "en"},
    ),
    "programmes.panel_agenda": To(values={"id": "{stage}"}),
    "programmes.export_scores": To(values={"id": "{stage}", "kind": "csv"}),
    "programmes.export_scores (xlsx)": To(values={"id": "{stage}", "kind": "xlsx"}),
    "programmes.interview_times": To(
        values={"id": "{later_stage}"},
        body={
            "starts_at": f"{days(200):%Y-%m-%d}T10:00",
            "minutes": "30",
            "number": "2",
            "zone": "Europe/Oslo",
        },
    ),
    "programmes.remove_interview_time": To(values={"id": "{time}"}),
    "programmes.take_interview_time": To(values={"id": "{review}"}, body={"time_id": "{time}"}),
    "programmes.decide_together": To(
        values={"id": "{stage}"},
        body={"applications": "{review}", "outcome": "offer", "feedback": "Good, [company]."},
    ),
    "programmes.approve_together": To(values={"id": "{prepared_call}"}, body={"decisions": ""}),
    "programmes.share_out": To(values={"id": "{stage}"}, body={"seen": "x"}),
    "programmes.application_reviews": To(values={"id": "{review}"}, body={"reviewer_id": ""}),
    "programmes.take_review_away": To(values={"id": "{review_row}"}),
    "programmes.agree_on_score": To(
        values={"id": "{review}"}, body={"agreed": "80", "reason": "We all read it."}
    ),
    "programmes.one_more": To(values={"id": "{reviewer}"}),
    "programmes.remind_reviewers": To(values={"id": "{stage}"}, quiet=True),
    "programmes.release_reviewer": To(values={"id": "{reviewer}"}),
    "programmes.uphold_conflict": To(values={"id": "{conflict}"}),
    "programmes.clear_conflict": To(values={"id": "{conflict}"}),
    "programmes.accept_reviewing": To(
        values={"id": "{reviewer}"}, body={"capacity": "5", "confidential": "y"}
    ),
    "programmes.decline_reviewing": To(values={"id": "{reviewer}"}),
    "programmes.ties": To(values={"id": "{review_row}"}, body={"kind": "none"}, quiet=True),
    "programmes.review": To(values={"id": "{review_row}"}, body={"edited_version": "1"}),
    "programmes.review_file": To(values={"id": "{review_row}", "key": "short"}),
    "programmes.rubric": To(values={"id": "{later_stage}"}, body=SCORED),
    "programmes.edit_scored": To(values={"id": "{later_criterion}"}, body=SCORED | SEEN),
    "programmes.remove_scored": To(values={"id": "{later_criterion}"}),
    "programmes.raise_scored": To(values={"id": "{last_criterion}"}),
    "programmes.lower_scored": To(values={"id": "{later_criterion}"}),
    "programmes.preview": To(values=UNREADY),
    "programmes.try_questions": To(values=UNREADY),
    "programmes.publish_call": To(values={"id": "{ready}"}),
    "programmes.unpublish_call": To(values=FRESH),
    "programmes.cancel_call": To(values=FRESH, body={"reason": "No money."}),
    "programmes.decide_call": To(values={"id": "{finished}"}),
    "programmes.archive_call": To(values={"id": "{decided}"}),
    "programmes.questions": To(values=UNREADY, body=TITLES),
    "programmes.edit_section": To(values={"id": "{section}"}, body=TITLES | SEEN),
    "programmes.raise_section": To(values={"id": "{second_section}"}),
    "programmes.lower_section": To(values={"id": "{section}"}),
    "programmes.remove_section": To(values={"id": "{empty_section}"}),
    "programmes.add_question": To(values={"id": "{section}", "kind": "short"}, body=QUESTION),
    "programmes.edit_question": To(values={"id": "{question}"}, body=QUESTION | SEEN),
    "programmes.raise_question": To(values={"id": "{second_question}"}),
    "programmes.lower_question": To(values={"id": "{question}"}),
    "programmes.remove_question": To(values={"id": "{question}"}),
    "programmes.draft_form": To(values=FRESH),
    "programmes.publish_form": To(values={"id": "{revised}"}),
}
