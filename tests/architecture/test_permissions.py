"""Who may do what, as the administration shows it: read from the guards, and as known by hand."""

import sys

import pytest

from portal import cli
from portal.cli.__main__ import main
from portal.web.access import everyone, guard_of, signed_in
from portal.web.permissions import is_policy, page_access
from tests.architecture.visits import ROWS

#: What writes behind a guard that only finds what a page is about. Of each: why that is enough.
OWN = {
    "events.answer_offer": "the secret of a letter to them",
    "events.end_calendar": "their own calendar",
    "events.register_guest": "a letter, which holds no place",
    "events.registration_by_link": "the secret of a letter to them",
    "figures.answer": "the secret of a letter to them",
    "figures.hand_over": "the secret of a letter to them",
    "members.account": "their own account",
    "members.ask_for_another_link": "a letter to where the first one went",
    "members.ask_for_invitation": "a letter to where the first one went",
    "members.ask_by_domain": "a question, which gives no right",
    "members.ask_to_join": "a question, which gives no right",
    "members.change_password": "their own account",
    "members.end_other_sessions": "their own account",
    "members.enter_by_link": "the secret of a letter to them",
    "members.from_issuer": "what the issuer signed about them",
    "members.reset": "the secret of a letter to them",
    "members.verify": "the secret of a letter to them",
    "programmes.begin": "a draft of their own organisation, which the deed insists on",
}


def test_the_pages_and_the_matrix_by_hand_know_the_same_addresses(database):
    found = {
        (method, page.endpoint)
        for page in page_access(database.app)
        for method in page.methods.split()
    }
    assert found == {(row.method, row.endpoint) for row in ROWS}


def test_every_page_says_for_whom_it_is(database):
    assert [page.address for page in page_access(database.app) if not page.audience] == []


@pytest.mark.parametrize(
    ("language", "words"), [("en", "The programme team."), ("nb", "Programteamet.")]
)
def test_administrators_read_it_in_their_language(browser, make, language, words):
    browser.language = language
    browser.sign_in(make.staff("administrator", language=language))
    text = browser.get("site.permissions").text
    assert "/admin/jobs/<id>/retry" in text
    assert words in text


def test_the_command_prints_it_and_fails_when_a_page_has_no_guard(database, monkeypatch):
    runner = database.app.test_cli_runner()
    printed = runner.invoke(args=["permissions"]).output
    assert "/admin/jobs/<id>/retry" in printed
    assert runner.invoke(args=["permissions", "--check"]).exit_code == 0
    monkeypatch.setitem(database.app.view_functions, "site.admin", lambda: "")
    refused = runner.invoke(args=["permissions", "--check"])
    assert refused.exit_code == 1
    assert "No guard on: site.admin" in refused.output


def test_the_command_names_a_page_that_is_without_a_guard_from_the_start(monkeypatch, tmp_path):
    monkeypatch.setattr(cli, "init_app", lambda app: app.add_url_rule("/open", "open", str))
    monkeypatch.setattr(sys, "argv", ["portal", "permissions", "--check"])
    monkeypatch.setenv("INSTANCE_DIR", str(tmp_path))
    monkeypatch.setenv("LOG_LEVEL", "error")  # as in all other tests, which share the logger
    monkeypatch.setenv("FLASK_RUN_FROM_CLI", "true")  # Flask sets it, and would leave it set
    with pytest.raises(SystemExit, match="^No guard on: open$"):
        main()


def test_what_writes_behind_a_guard_of_reading_is_ones_own(database):
    behind = set()
    for rule in database.app.url_map.iter_rules():
        guard = guard_of(database.app.view_functions[rule.endpoint])
        reads = guard not in {None, everyone, signed_in} and not is_policy(guard)
        if "POST" in rule.methods and reads:
            behind.add(rule.endpoint)
    assert behind == set(OWN)
