"""An offer reads right to the company and to staff: what it pays, what is aid, who answers."""

from dataclasses import asdict

from portal.programmes.rules.support import SupportLine


def line(kind, quantity, worth, price, law):
    sums = {"quantity": quantity, "worth": worth * 100, "price": price * 100}
    return asdict(SupportLine(kind=kind, scheme=law, basis_en=law, **sums))


def rows_of(browser, make, *lines):
    call = make.Call()
    make.Agreement(cohort_id=call.cohort_id, support=list(lines))
    page = browser.get("programmes.call", slug=call.slug)
    return [" ".join(row.get_text(" ").split()) for row in page.select("details .rows li")]


def test_the_aid_of_the_parts_adds_up_and_is_told_from_what_is_paid(browser, make):
    assert rows_of(
        browser, make, line("voucher", 1, 900, 0, "Act A"), line("desk", 2, 500, 150, "Act B"),
        line("training", 2, 100, 150, "Act C"),
    ) == [
        "1 × Voucher Worth NOK 900. The company pays nothing. NOK 900 in aid",
        "2 × Months at a desk Worth NOK 1,000. The company pays NOK 300. NOK 700 in aid",
        "2 × Days of training Worth NOK 200. The company pays NOK 300. Not aid",
        "Aid in all It counts towards what the law lets a company get."
        " NOK 900 under Act A NOK 700 under Act B NOK 1,600",
    ]  # fmt: skip


def test_what_is_paid_in_full_counts_towards_nothing(browser, make):
    [row] = rows_of(browser, make, line("desk", 2, 500, 500, "Act A"))
    assert row.endswith("Not aid")


def test_only_who_can_answer_is_asked_to(browser, make, team):
    offer = make.Offer()
    asked = []
    for person in (make.colleague(offer.application.organisation, "administrator"), team):
        browser.sign_in(person)
        lead = browser.get("programmes.offer", id=offer.application_id).select_one(".lead").text
        assert "The place is held for" in lead
        asked.append("then answer" in lead)
    assert asked == [True, False]
