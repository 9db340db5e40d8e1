"""Amounts as the portal writes them are read back as the same amounts."""

from hypothesis import given, settings, strategies as st

from portal.platform import language, money


def test_what_the_portal_writes_it_reads_back(app):
    @settings(max_examples=100, deadline=None, derandomize=True, database=None)
    @given(ore=st.integers(0, 100_000_000), spoken=st.sampled_from(language.LANGUAGES))
    def write_and_read(ore: int, spoken: str) -> None:
        with language.in_language(spoken):
            for amount in (ore, ore // 100 * 100):
                assert money.parse_amount(money.amount(amount)) == amount

    with app.app_context():
        write_and_read()


def test_no_line_breaks_between_a_sum_and_its_currency(app):
    written = []
    for spoken in ("en", "nb"):
        with app.app_context(), language.in_language(spoken):
            written += [money.amount(4_500_00), money.amount(-103_44, "EUR")]
    joined = [text.replace("\N{NO-BREAK SPACE}", "~") for text in written]
    assert joined == ["NOK~4,500", "EUR~-103.44", "4~500~kr", "EUR~-103,44"]
