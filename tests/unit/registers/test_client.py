"""A register that is slow, silent or wrong costs nobody more than the seconds they gave it."""

import time
from dataclasses import replace

import pytest

from portal.registers.client import (
    LONGEST,
    PATIENCE,
    NotRegistered,
    RecordWithdrawn,
    RegisterUnavailable,
    resting,
)


def test_a_document_comes_with_its_question(answers):
    answers.bodies["/enheter"] = {"page": {}}
    assert answers.register().json("enheter", {"navn": "Blåfjell & Co"}) == {"page": {}}
    assert answers.requests == [("/enheter", {"navn": "Blåfjell & Co"})]


@pytest.mark.parametrize(
    ("status", "error"), [(404, NotRegistered), (400, NotRegistered), (410, RecordWithdrawn)]
)
def test_a_number_that_is_not_there_rests_no_register(answers, status, error):
    answers.status = status
    with pytest.raises(error):
        answers.register().json("enheter/1")
    assert not resting.get(answers.address)


def test_a_fault_about_one_number_leaves_the_others_alone(answers):
    answers.status = 500
    with pytest.raises(RegisterUnavailable):
        answers.register().json("regnskap/1")
    answers.status = 200
    answers.bodies["/regnskap/2"] = []
    assert answers.register().json("regnskap/2") == []


def test_a_register_that_asks_for_patience_gets_it(answers):
    answers.status, answers.headers = 429, {"Retry-After": "120"}
    with pytest.raises(RegisterUnavailable) as raised:
        answers.register().json("enheter/1")
    assert raised.value.rest == 120
    with pytest.raises(RegisterUnavailable):
        answers.register().json("enheter/2")
    assert len(answers.requests) == 1


@pytest.mark.parametrize(
    ("status", "asked", "seconds"),
    [
        (503, "90", 90), (429, "", PATIENCE), (429, "soon", PATIENCE), (429, "9" * 400, LONGEST),
        (429, "Mon, 01 Jan 2001 00:00:00 GMT", 0), (429, "Fri, 01 Jan 2100 00:00:00 GMT", LONGEST),
    ],
)  # fmt: skip
def test_patience_is_asked_for_in_seconds_or_by_day_and_has_an_end(answers, status, asked, seconds):
    answers.status, answers.headers = status, {"Retry-After": asked}
    with pytest.raises(RegisterUnavailable) as raised:
        answers.register().json("enheter/1")
    assert raised.value.rest == seconds


@pytest.mark.parametrize("how", ["wait", "byte_delay"])
def test_nobody_waits_longer_than_they_said(answers, how):
    setattr(answers, how, 1.0 if how == "wait" else 0.1)
    answers.bodies["/enheter/1"] = {"navn": "A" * 100}
    began = time.monotonic()
    with pytest.raises(RegisterUnavailable):
        answers.register(seconds=0.2).json("enheter/1")
    assert time.monotonic() - began < 0.9


def test_several_questions_take_no_longer_than_one(answers):
    answers.wait = 0.2
    answers.bodies["/enheter/1"] = {}
    register = replace(answers.register(), until=time.monotonic() + 0.3)
    assert register.json("enheter/1") == {}
    with pytest.raises(RegisterUnavailable):
        register.json("enheter/1")
    assert time.monotonic() < register.until + 0.2


def test_nothing_is_asked_once_the_time_is_up(answers):
    with pytest.raises(RegisterUnavailable, match="took too long"):
        replace(answers.register(), until=time.monotonic()).json("enheter/1")
    assert answers.requests == []


def test_an_answer_that_is_no_json_or_has_no_end_is_no_answer(answers):
    answers.bodies |= {"/a": b"<html>", "/b": b"[" + b" " * 5_000_000}
    for path in ("a", "b"):
        with pytest.raises(RegisterUnavailable):
            answers.register().json(path)


def test_a_register_that_is_gone_is_asked_again_later(answers):
    register = answers.register()
    gone = type(register)(address="http://127.0.0.1:9", seconds=1)
    with pytest.raises(RegisterUnavailable):
        gone.json("enheter/1")
    assert resting[gone.address] > time.monotonic()
