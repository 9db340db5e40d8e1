"""Filters that the portal writes into an address, it reads back the same."""

from hypothesis import example, given, settings, strategies as st

from portal.events.queries.delegates import DelegateFilter
from portal.models import ApplicationState, DelegateState
from portal.programmes.queries.call_applications import ApplicationFilter

STATES = [state.value for state in (*DelegateState, *ApplicationState)]
ASKED = st.fixed_dictionaries(
    {},
    optional={
        "state": st.sampled_from(STATES) | st.text(max_size=5),
        "ticket": st.uuids().map(str) | st.text(max_size=5),
        "q": st.text("aø -.\t", max_size=110) | st.just("APP-2026-0042"),
        "sort": st.sampled_from(["name", "-name", "sent", "-sent", "waiting", "x"]),
    },
)


@settings(max_examples=200, deadline=None, derandomize=True, database=None)
@given(ASKED)
@example({"q": "a" * 99 + " b"})
def test_a_filter_is_read_back_the_same(asked):
    delegates = DelegateFilter.of(asked)
    assert DelegateFilter.of(delegates.to_address()) == delegates
    applications = ApplicationFilter.from_address(asked)
    assert ApplicationFilter.from_address(applications.to_address()) == applications
