"""Two versions of a text beside each other: nothing is lost on the way."""

from hypothesis import given, strategies as some

from portal.core.diff import compare


@given(some.text(), some.text())
def test_what_was_kept_and_taken_out_is_the_old_text_and_with_what_came_in_the_new(old, new):
    pieces = compare(old, new)
    assert "".join(piece.text for piece in pieces if piece.kind != "in") == old
    assert "".join(piece.text for piece in pieces if piece.kind != "out") == new


def test_a_word_that_changed_is_taken_out_and_put_in():
    told = [(piece.kind, piece.text) for piece in compare("a red boat", "a blue boat")]
    assert told == [("kept", "a "), ("out", "red "), ("in", "blue "), ("kept", "boat")]
