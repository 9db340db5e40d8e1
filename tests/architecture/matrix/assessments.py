"""Assessments for the label: the office gets ready, and whoever has a task does it."""

from tests.architecture.matrix import To

TABLE = """
#                                     s nu mra f PMEDB i
GET  assessments.index                - xx xxx x x.xx. x
POST assessments.index                - xx xxx x x>xx> x
GET  assessments.assessment           - oo ooo o o.oo. o
GET  assessments.visit                - oo ooo o o.oo. o
POST assessments.visit                - oo ooo o o>oo> o
GET  assessments.give_up              - oo ooo o o.oo. o
POST assessments.give_up              - oo ooo o o>oo> o
GET  assessments.question             - oo ooo o o.oo. o
POST assessments.question             - oo ooo o o>oo> o
GET  assessments.add_document         - oo ooo o o.oo. o
POST assessments.add_document         - oo ooo o o>oo> o
GET  assessments.remove_document      - oo ooo o o.oo. o
POST assessments.remove_document      - oo ooo o o>oo> o
GET  assessments.give_task            - oo ooo o o.oo. o
POST assessments.give_task            - oo ooo o o>oo> o
GET  assessments.task                 - oo ooo o ..oo. o
POST assessments.task                 - oo ooo o >>oo> o
GET  assessments.change_task          - oo ooo o x.oo. o
POST assessments.change_task          - oo ooo o x>oo> o
GET  assessments.freeze               - oo ooo o o.oo. o
POST assessments.freeze               - oo ooo o o>oo> o
POST assessments.reopen               - oo ooo o o!oo! o  # the visit is near
GET  assessments.welcome              - xx xxx x xxxxx x
GET  assessments.pack                 - oo ooo o o.oo. o
GET  assessments.pack_question        - oo ooo o o.oo. o
POST assessments.score                - oo ooo o oxoox o
GET  assessments.ask                  - oo ooo o oxoox o
POST assessments.ask                  - oo ooo o oxoox o
GET  assessments.invite_expert        - oo ooo o o.oo. o
POST assessments.invite_expert        - oo ooo o o>oo> o
POST assessments.end_expert           - oo ooo o o>oo> o
GET  assessments.answer               - oo ooo o o.oo. o
POST assessments.answer               - oo ooo o o>oo> o
GET  assessments.result               - oo ooo o o.oo. o
POST assessments.result               - oo ooo o o>oo> o
GET  assessments.recommend            - oo ooo o o.oo. o
POST assessments.recommend            - oo ooo o o>oo> o
GET  assessments.certificate          - oo ooo o o.oo. o
POST assessments.certificate          - oo ooo o o>oo> o
GET  assessments.earlier_label        - xx xxx x x.xx. x
POST assessments.earlier_label        - xx xxx x x!xx! x  # one was passed here
"""

PREPARED = {"id": "{assessment}"}
FROZEN = {"id": "{frozen_assessment}"}
WON = {"id": "{won_assessment}"}
FIRST = PREPARED | {"position": "1"}
TASK = {"title": "Ask", "owner_id": "{membership}", "due_on": "2199-01-01"}
CERTIFICATE = {
    "certificate_name": "Gold",
    "certificate_from": "2026-01-01",
    "certificate_to": "2028-01-01",
}
WAYS = {
    "assessments.index": To(quiet=True),  # one is under way
    "assessments.assessment": To(values=PREPARED),
    "assessments.freeze": To(values={"id": "{assessment}"}),
    "assessments.reopen": To(values=FROZEN),
    "assessments.pack": To(values=FROZEN),
    "assessments.pack_question": To(values=FROZEN | {"position": "1"}),
    "assessments.score": To(values=FROZEN | {"position": "1"}, body={"points": "4"}),
    "assessments.ask": To(values=FROZEN | {"position": "1"}, body={"question": "Who?"}),
    "assessments.invite_expert": To(
        values=FROZEN, body={"email": "second@data.example", "name": "Second", "language": "en"}
    ),
    "assessments.end_expert": To(values={"id": "{assessment_expert}"}),
    "assessments.result": To(values=WON, body={"points_1": "4", "note": "Well run"}),
    "assessments.recommend": To(values=WON, body=TASK),
    "assessments.certificate": To(values=WON, body=CERTIFICATE),
    "assessments.earlier_label": To(body=CERTIFICATE),
    "assessments.answer": To(values={"id": "{expert_question}"}, body={"answer": "All"}),
    "assessments.visit": To(values=PREPARED, body={"first": "2199-03-01", "last": "2199-03-02"}),
    "assessments.give_up": To(values=PREPARED, body={"reason": "Too early"}),
    "assessments.question": To(
        values=FIRST, body={"own_points": "3", "own_note": "All", "edited_version": "1"}
    ),
    "assessments.add_document": To(values=FIRST, body={"title": "Statutes", "file": b"%PDF-1.4"}),
    "assessments.remove_document": To(values={"id": "{assessment_document}"}),
    "assessments.give_task": To(values=FIRST, body=TASK),
    "assessments.task": To(values={"id": "{assessment_task}"}, body={"note": "Asked"}),
    "assessments.change_task": To(
        values={"id": "{assessment_task}"}, body=TASK | {"edited_version": "1"}
    ),
}
