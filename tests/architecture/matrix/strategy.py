"""The strategy, and the consultations in which it is made."""

from tests.architecture.matrix import To

# s = stranger, nu = newcomer and unverified, mra = member, representative and administrator of the
# organisation, f = administrator of another, PMEDB = staff for programmes, membership, events, the
# editor, administrator of the portal, i = programme team and administrator of the organisation.
# The member answers for the action of the strategy in force.
TABLE = """
#                                               s nu mra f PMEDB i
GET  governance.strategy                        . .. ... . ..... .
GET  governance.strategy_versions               . .. ... . ..... .
GET  governance.strategy_version                o oo ... . ..... .
GET  governance.strategy_version (draft)        o oo ooo o o.oo. o
GET  governance.begin_strategy                  - xx xxx x x.xx. x
POST governance.begin_strategy                  - xx xxx x x>xx> x
GET  governance.edit_strategy                   - oo ooo o o.oo. o
POST governance.edit_strategy                   - oo ooo o o>oo> o
POST governance.edit_strategy (adopted)         - oo xxx x x!xx! x
POST governance.discard_strategy                - oo ooo o o>oo> o
POST governance.discard_strategy (adopted)      - oo xxx x x!xx! x
POST governance.propose_strategy                - oo ooo o o>oo> o
POST governance.take_strategy_back              - oo xxx x x>xx> x
GET  governance.adopt_strategy                  - oo ooo o o.oo. o
POST governance.adopt_strategy                  - oo ooo o o>oo> o
GET  governance.adopt_first_strategy            - oo ooo o o.oo. o
POST governance.adopt_first_strategy            - oo ooo o o!oo! o
GET  governance.take_back_adoption              - oo xxx x x.xx. x
POST governance.take_back_adoption              - oo xxx x x>xx> x
POST governance.take_back_adoption (draft)      - oo ooo o o!oo! o
POST governance.share_strategy                  - oo xxx x x>xx> x
GET  governance.write_review                    - oo xxx x x.xx. x
POST governance.write_review                    - oo xxx x x>xx> x
GET  governance.edit_review                     - oo xxx x x.xx. x
POST governance.edit_review                     - oo xxx x x>xx> x
GET  governance.add_aim                         - oo ooo o o.oo. o
POST governance.add_aim                         - oo ooo o o>oo> o
GET  governance.edit_aim                        - oo ooo o o.oo. o
POST governance.edit_aim                        - oo ooo o o>oo> o
POST governance.remove_aim                      - oo ooo o o>oo> o
POST governance.remove_aim (adopted)            - oo xxx x x!xx! x
GET  governance.add_strategy_action             - oo ooo o o.oo. o
POST governance.add_strategy_action             - oo ooo o o>oo> o
GET  governance.strategy_action                 o oo ... . ..... .
GET  governance.edit_strategy_action            - oo ooo o o.oo. o
POST governance.edit_strategy_action            - oo ooo o o>oo> o
POST governance.remove_strategy_action          - oo ooo o o>oo> o
GET  governance.update_strategy_action          - oo .xx x x.xx. x
POST governance.update_strategy_action          - oo >xx x x>xx> x
POST governance.remove_strategy_reading         - oo >xx x x>xx> x
GET  governance.hand_over_strategy_action       - oo xxx x x.xx. x
POST governance.hand_over_strategy_action       - oo xxx x x>xx> x

GET  governance.consultations                   . .. ... . ..... .
GET  governance.consultation                    o oo ... . ..... .
GET  governance.consultation (draft)            o oo ooo o o.oo. o
GET  governance.consultation (closed)           o oo ... . ..... .
GET  governance.consultation (answered)         o oo ... . ..... .
GET  governance.make_consultation               - xx xxx x x.xx. x
POST governance.make_consultation               - xx xxx x x>xx> x
GET  governance.edit_consultation               - oo ooo o o.oo. o
POST governance.edit_consultation               - oo ooo o o>oo> o
POST governance.edit_consultation (answered)    - oo xxx x x!xx! x
POST governance.discard_consultation            - oo ooo o o>oo> o
POST governance.discard_consultation (open)     - oo xxx x x!xx! x
GET  governance.add_consultation_question       - oo ooo o o.oo. o
POST governance.add_consultation_question       - oo ooo o o>oo> o
GET  governance.edit_consultation_question      - oo ooo o o.oo. o
POST governance.edit_consultation_question      - oo ooo o o>oo> o
POST governance.remove_consultation_question    - oo ooo o o>oo> o
POST governance.remove_consultation_question (asked) - oo xxx x x!xx! x
POST governance.publish_consultation            - oo ooo o o>oo> o
POST governance.call_consultation_back          - oo xxx x x>xx> x
POST governance.call_consultation_back (open)   - oo xxx x x!xx! x

GET  governance.consultation_response           - oo ... o ooooo .
POST governance.consultation_response           - oo >>> o ooooo >
GET  governance.consultation_response (closed)  - oo ... o ooooo .
POST governance.consultation_response (closed)  - oo !!! o ooooo !
POST governance.take_response_back              - oo >>> o ooooo >
POST governance.remove_response_name            - oo >>> o ooooo >
POST governance.withdraw_thought                - oo >>> o ooooo >
GET  governance.consultation_thoughts           o oo ... . ..... .
GET  governance.consultation_thought            o oo ... . ..... .
GET  governance.consultation_thought (unanswered) o oo ... o o.oo. .  # its givers and its readers
GET  governance.answer_thoughts                 - oo xxx x x.xx. x
POST governance.answer_thoughts                 - oo xxx x x>xx> x
POST governance.publish_consultation_answers    - oo xxx x x>xx> x
POST governance.publish_consultation_answers (waiting) - oo xxx x x!xx! x
"""

TEXTS = {"title_en": "Further", "text_en": "Together."}
YEARS = {"first_year": "2030", "last_year": "2033", "audience": "members"}
ACTION = TEXTS | {
    "position": "1",
    "owner_id": "{membership}",
    "start": "1",
    "target": "9,5",
    "measure_en": "Halls",
}
DAYS = {"opens_on": "2030-01-01", "closes_on": "2030-01-31", "asks_members": "y"}
QUESTION = {"label_en": "What next?", "kind": "rating", "position": "1", "required": "y"}
PRESENT, DRAFT = {"id": "{strategy_present}"}, {"id": "{strategy_draft}"}
AIM, ADOPTED_AIM = {"id": "{strategy_aim_draft}"}, {"id": "{strategy_aim}"}
UNSENT, OPEN = {"id": "{consultation_draft}"}, {"id": "{consultation_open}"}
CLOSED, ANSWERED = {"id": "{consultation_closed}"}, {"id": "{consultation_answered}"}
FIRST = {"edited_version": "1"}

WAYS = {
    "governance.strategy_version": To(values=PRESENT),
    "governance.strategy_version (draft)": To(values=DRAFT),
    "governance.begin_strategy": To(body=TEXTS | YEARS),
    "governance.edit_strategy": To(values=DRAFT, body=TEXTS | YEARS | FIRST),
    "governance.edit_strategy (adopted)": To(values=PRESENT, body=TEXTS | YEARS | FIRST),
    "governance.discard_strategy": To(values=DRAFT),
    "governance.discard_strategy (adopted)": To(values=PRESENT),
    "governance.propose_strategy": To(values=DRAFT),
    "governance.take_strategy_back": To(values={"id": "{strategy_to_read}"}),
    "governance.adopt_first_strategy": To(
        values=DRAFT, body={"body_id": "{board_row}", "decided_on": "2026-01-05"}
    ),
    "governance.adopt_strategy": To(values=DRAFT, body={"resolution_id": "{strategy_resolution}"}),
    "governance.share_strategy": To(values=PRESENT, body={"audience": "everybody"}),
    "governance.take_back_adoption": To(values=PRESENT, body={"reason": "The other draft was."}),
    "governance.take_back_adoption (draft)": To(values=DRAFT, body={"reason": "It is none."}),
    "governance.write_review": To(values=PRESENT, body={"text_en": "Good.", "year": "2026"}),
    "governance.edit_review": To(
        values={"id": "{strategy_review}"}, body={"year": "2025", "text_en": "Good."} | FIRST
    ),
    "governance.add_aim": To(values=DRAFT, body=TEXTS | {"position": "2"}),
    "governance.edit_aim": To(values=AIM, body=TEXTS | {"position": "2"} | FIRST),
    "governance.remove_aim": To(values=AIM),
    "governance.remove_aim (adopted)": To(values=ADOPTED_AIM),
    "governance.add_strategy_action": To(values=AIM, body=ACTION),
    "governance.strategy_action": To(values={"id": "{strategy_action}"}),
    "governance.edit_strategy_action": To(
        values={"id": "{strategy_action_draft}"}, body=ACTION | FIRST
    ),
    "governance.remove_strategy_action": To(values={"id": "{strategy_action_draft}"}),
    "governance.update_strategy_action": To(
        values={"id": "{strategy_action}"}, body={"value": "35", "read_on": "2026-01-15"}
    ),
    "governance.remove_strategy_reading": To(
        values={"id": "{strategy_action}"}, body={"read_on": "2026-01-15"}
    ),
    "governance.hand_over_strategy_action": To(
        values={"id": "{strategy_action}"}, body={"owner_id": "{membership}"}
    ),
    "governance.consultation": To(values=OPEN),
    "governance.consultation (draft)": To(values=UNSENT),
    "governance.consultation (closed)": To(values=CLOSED),
    "governance.consultation (answered)": To(values=ANSWERED),
    "governance.make_consultation": To(body=TEXTS | DAYS | {"audience": "members"}),
    "governance.edit_consultation": To(
        values=UNSENT, body=TEXTS | DAYS | {"audience": "members"} | FIRST
    ),
    "governance.edit_consultation (answered)": To(
        values=ANSWERED, body=TEXTS | DAYS | {"audience": "members"} | FIRST
    ),
    "governance.discard_consultation": To(values=UNSENT),
    "governance.discard_consultation (open)": To(values=OPEN),
    "governance.add_consultation_question": To(values=UNSENT, body=QUESTION),
    "governance.edit_consultation_question": To(
        values={"id": "{consultation_question}"}, body=QUESTION | FIRST
    ),
    "governance.remove_consultation_question": To(values={"id": "{consultation_question}"}),
    "governance.remove_consultation_question (asked)": To(
        values={"id": "{consultation_open_question}"}
    ),
    "governance.publish_consultation": To(values=UNSENT),
    "governance.call_consultation_back": To(values={"id": "{consultation_later}"}),
    "governance.call_consultation_back (open)": To(values=OPEN),
    "governance.consultation_response": To(values={"id": "{consultation_response}"}, body=FIRST),
    "governance.take_response_back": To(values={"id": "{consultation_response}"}, quiet=True),
    "governance.remove_response_name": To(values={"id": "{consultation_response_closed}"}),
    "governance.consultation_response (closed)": To(
        values={"id": "{consultation_response_closed}"}, body=FIRST
    ),
    "governance.withdraw_thought": To(
        values={"id": "{consultation_response_closed}"}, body={"thought": "{consultation_thought}"}
    ),
    "governance.consultation_thoughts": To(values=ANSWERED),
    "governance.consultation_thought": To(values={"id": "{consultation_thought_answered}"}),
    "governance.consultation_thought (unanswered)": To(values={"id": "{consultation_thought}"}),
    "governance.answer_thoughts": To(
        values=CLOSED,
        body={
            "thoughts": "{consultation_thought}",
            "outcome": "taken_up",
            "reason": "Yes.",
            "into": "",
        },
    ),
    "governance.publish_consultation_answers": To(values={"id": "{consultation_handled}"}),
    "governance.publish_consultation_answers (waiting)": To(values=CLOSED),
}
