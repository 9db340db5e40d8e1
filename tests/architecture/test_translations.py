"""Nothing is said to people in only one language."""

import ast
from pathlib import Path

from portal.cli.catalogues import report_faults
from portal.core.vocabulary import Word
from tests.architecture.pseudo_locale import texts

ROOT = Path(__file__).parents[2]
MODULES = sorted((ROOT / "portal").rglob("*.py"))
#: What marks a text for the catalogue.
MARKS = {"_", "N_", "gettext", "ngettext", "lazy_gettext"}


def all_words(kind=Word):
    for words in kind.__subclasses__():
        yield from words
        yield from all_words(words)


def test_the_norwegian_catalogue_is_complete_and_holds_nothing_else():
    assert sorted(report_faults()) == []


def test_every_word_that_is_shown_is_marked():
    labels = {word.label for word in all_words()}
    assert len(labels) > 50
    assert labels - {text if isinstance(text, str) else text[0] for text in texts()} == set()


def test_every_sentence_is_marked_where_it_is_collected():
    wrong = [f"{path}:{line}: {told}" for path in MODULES for line, told in unmarked(path)]
    assert wrong == []


def test_no_value_is_put_into_a_text_that_is_translated_later():
    """Such a text counts as HTML in a template, with whatever somebody's name holds."""
    wrong = [f"{path}:{line}" for path in MODULES for line in filled_in_later(path)]
    assert wrong == []


def filled_in_later(path):
    """Return the lines in functions of a module that give a lazy text its values."""
    tree = ast.parse(path.read_text())
    imports = [node for node in ast.walk(tree) if isinstance(node, ast.ImportFrom)]
    names = [name for node in imports if node.module == "flask_babel" for name in node.names]
    lazy = {name.asname or name.name for name in names if name.name.startswith("lazy_")}
    for function in ast.walk(tree):
        if isinstance(function, ast.FunctionDef):
            calls = [node for node in ast.walk(function) if isinstance(node, ast.Call)]
            yield from (c.lineno for c in calls if c.keywords and getattr(c.func, "id", "") in lazy)


def unmarked(path):
    """Return the lines of a module that keep a text from the catalogue, and what is wrong there."""
    for node in ast.walk(ast.parse(path.read_text())):
        if isinstance(node, ast.Call) and getattr(node.func, "id", "") == "Sentence":
            if isinstance(node.args[0], ast.Constant | ast.JoinedStr):
                yield node.lineno, "say N_(…), and no f-string"
        elif isinstance(node, ast.JoinedStr):
            calls = [each.func for each in ast.walk(node) if isinstance(each, ast.Call)]
            if MARKS & {getattr(func, "id", getattr(func, "attr", "")) for func in calls}:
                yield node.lineno, "translate before the f-string, not inside"
