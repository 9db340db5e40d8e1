"""The moves of initiatives and requests, written a second time by hand."""

from portal.initiatives.workflow import HELP, INITIATIVE

OPEN = ["asked", "questioned", "offered", "agreed"]
INITIATIVE_MOVES = {
    "publish": (["draft"], "running", "manages_initiative"),
    "revise": (["running"], "draft", "manages_initiative"),
    "end": (["running"], "ended", "manages_initiative"),
    "resume": (["ended"], "running", "manages_initiative"),
}
HELP_MOVES = {
    "agree": (["asked"], "agreed", "answers_request"),
    "offer": (["asked"], "offered", "answers_request"),
    "question": (["asked"], "questioned", "answers_request"),
    "decline": (["asked"], "declined", "answers_request"),
    "reply": (["questioned"], "asked", "is_of_requester"),
    "drop_question": (["questioned"], "asked", "answers_request"),
    "take": (["offered"], "agreed", "binds_requester"),
    "call_off": (OPEN[1:], "declined", "answers_request"),
    "withdraw": (OPEN, "withdrawn", "is_of_requester"),
    "deliver": (["agreed"], "delivered", "answers_request"),
    "still_deliver": (["delivered"], "agreed", "answers_request"),
}


def written_out(workflow):
    return {move.name: ([*move.sources], move.target, move.may.__name__) for move in workflow}


def test_an_initiative_moves_so_and_not_otherwise():
    assert written_out(INITIATIVE) == INITIATIVE_MOVES


def test_a_request_moves_so_and_not_otherwise():
    assert written_out(HELP) == HELP_MOVES
