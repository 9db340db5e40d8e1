"""The moves of initiatives and requests, written a second time by hand."""

from portal.initiatives.workflow import HELP, INITIATIVE

OPEN = ["asked", "questioned", "offered", "agreed"]
INITIATIVE_MOVES = {
    "publish": (["draft"], "running", "runs"),
    "revise": (["running"], "draft", "runs"),
    "end": (["running"], "ended", "runs"),
    "resume": (["ended"], "running", "runs"),
}
HELP_MOVES = {
    "agree": (["asked"], "agreed", "answers"),
    "offer": (["asked"], "offered", "answers"),
    "question": (["asked"], "questioned", "answers"),
    "decline": (["asked"], "declined", "answers"),
    "reply": (["questioned"], "asked", "speaks"),
    "drop_question": (["questioned"], "asked", "answers"),
    "take": (["offered"], "agreed", "binds"),
    "call_off": (OPEN[1:], "declined", "answers"),
    "withdraw": (OPEN, "withdrawn", "speaks"),
    "deliver": (["agreed"], "delivered", "answers"),
    "still_deliver": (["delivered"], "agreed", "answers"),
}


def written_out(workflow):
    return {move.name: ([*move.sources], move.target, move.may.__name__) for move in workflow}


def test_an_initiative_moves_so_and_not_otherwise():
    assert written_out(INITIATIVE) == INITIATIVE_MOVES


def test_a_request_moves_so_and_not_otherwise():
    assert written_out(HELP) == HELP_MOVES
