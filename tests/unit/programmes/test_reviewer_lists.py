"""Lists of people, as staff type them and as mail programs copy them."""

from hypothesis import given, settings, strategies as st

from portal.core.addresses import split_people
from portal.programmes.forms.reviewers import read_person

WAYS = (
    "{first} {last} <{address}>",
    '"{last}, {first}" <{address}>',
    "{last}, {first} <{address}>",
    "{first} {last}, {address}",
    "{first} {last}\t{address}",
    "{first} {last} ({address})",
    "{first} {last} [{address}]",
    "{first} {last} <mailto:{address}>",
)
NAMES = st.sampled_from(["Kari", "Åse", "Anne Grethe", "O’Neil", "Moe-Ødegård"])
ADDRESSES = st.from_regex(r"[a-z]{1,8}(\.[a-z]{1,8})?@[a-z]{1,8}\.no", fullmatch=True)
PEOPLE = st.lists(st.tuples(st.sampled_from(WAYS), NAMES, NAMES, ADDRESSES), max_size=4)
seeded = settings(max_examples=100, deadline=None, derandomize=True, database=None)


@seeded
@given(PEOPLE, st.sampled_from([", ", ",", "; ", "\n", "\r\n", ";\r\n", "\n\n"]))
def test_everybody_is_read_back_however_the_list_is_written(people, between):
    text = between.join(
        way.format(first=first, last=last, address=address) for way, first, last, address in people
    )
    read = [read_person(each) for each in split_people(text)]
    assert read == [(f"{first} {last}", address) for _way, first, last, address in people]


@seeded
@given(st.text('a @,;<>()\n"'))
def test_no_address_gets_lost_in_any_text(text):
    assert "".join(split_people(text)).count("@") == text.count("@")
