"""The count of the forms that somebody sends."""

from types import SimpleNamespace

import pytest

from portal.web import form_rates


@pytest.mark.parametrize("first", [0, 59.5, 5999.5])
def test_forms_are_counted_for_a_whole_minute_from_the_first(first, monkeypatch):
    moments = iter([first + seconds for seconds in (0, 1, 59, 60, 61)])
    monkeypatch.setattr(form_rates, "time", SimpleNamespace(monotonic=moments.__next__))
    counter = form_rates.FormCounter()
    assert [counter.add("Kari") for _ in range(5)] == [1, 2, 3, 1, 2]
