"""Boards and groups, and their seats."""

from tests.architecture.matrix import To

# The group is one that everybody reads of. The representative leads it, the member sits in it, and
# the foreign administrator asks for a seat. Of the organisations, only `own` is a member.
TABLE = """
#                                     s nu mra f PMEDB i
GET  governance.bodies                . .. ... . ..... .
GET  governance.body                  . .. ... . ..... .
GET  governance.body (board)          o oo ooo o o.oo. o
GET  governance.people_of_body        - .. ... . ..... .
GET  governance.make_body             - xx xxx x x.xx. x
POST governance.make_body             - xx xxx x x>xx> x
GET  governance.edit_body             - xx xxx x x.xx. x
POST governance.edit_body             - xx xxx x x>xx> x
POST governance.dissolve_body         - xx xxx x x>xx> x
GET  governance.write_to_body         - xx x.x x x.xx. x
POST governance.write_to_body         - xx x>x x x>xx> x

GET  governance.appoint               - xx x.x x x.xx. x
POST governance.appoint               - xx x>x x x>xx> x
GET  governance.hand_on_seat          - oo x.x x x.xx. x
POST governance.hand_on_seat          - oo x>x x x>xx> x
POST governance.end_seat              - oo >>x x x>xx> x
POST governance.strike_out_seat       - oo x!x x x!xx! x
GET  governance.accept_rules          - oo .xx x xxxxx x
POST governance.accept_rules          - oo >xx x xxxxx x

GET  governance.join_body             - xx !!. . xxxxx .
POST governance.join_body             - xx !!> ! xxxxx >
POST governance.accept_request        - oo o>o x o>oo> o
GET  governance.decline_request       - oo o.o x o.oo. o
POST governance.decline_request       - oo o>o x o>oo> o
POST governance.withdraw_request      - oo oxo > oxoox o
"""

GROUP, SEAT, REQUEST = {"slug": "{body}"}, {"id": "{seat}"}, {"id": "{seat_request}"}
TERMS = {
    "kind": "working_group", "name_en": "Export", "audience": "members", "joining": "open",
    "notice_days": "7", "quorum_percent": "50",
}  # fmt: skip
NEW = {
    "email": "new@data.example", "name": "New", "language": "en", "role": "member", "votes": "y",
    "starts_on": "{soon}",
}  # fmt: skip
SUCCESSOR = {name: NEW[name] for name in ("email", "name", "language", "starts_on")}

WAYS = {
    "governance.body": To(values=GROUP),
    "governance.body (board)": To(values={"slug": "{board}"}),
    "governance.people_of_body": To(values=GROUP),
    "governance.make_body": To(body=TERMS),
    "governance.edit_body": To(values=GROUP, body=TERMS | {"edited_version": "1"}),
    "governance.dissolve_body": To(values=GROUP),
    "governance.write_to_body": To(values=GROUP, body={"subject": "Dinner", "text": "At seven."}),
    "governance.appoint": To(values=GROUP, body=NEW),
    "governance.hand_on_seat": To(values=SEAT, body=SUCCESSOR),
    "governance.end_seat": To(values=SEAT),
    "governance.strike_out_seat": To(values=SEAT),
    "governance.accept_rules": To(values=SEAT, body={"shown": "{rules}", "accepts": "y"}),
    "governance.join_body": To(values=GROUP, body={"message": "May we?"}),
    "governance.accept_request": To(values=REQUEST),
    "governance.decline_request": To(values=REQUEST, body={"reason": "We are full."}),
    "governance.withdraw_request": To(values=REQUEST),
}
