"""Finding: which words lead where, and how it is shown."""

import pytest

from tests.support.statements import recorded_statements

pytestmark = pytest.mark.both_databases


def test_what_is_found_stands_by_kind(find, index, make, make_listed):
    make_listed(display_name="Fjord Lyd", standfirst="Sound for drama.")
    make.Programme(name_en="Sound Accelerator", name_nb="Lydakselerator")
    make.Call(title_en="Sound and picture", title_nb="Lyd og bilde", previewed_at=None)
    index()
    assert find("sound") == {
        "Programmes": ["Sound Accelerator"],
        "Calls": ["Sound and picture"],
        "Organisations": ["Fjord Lyd"],
    }


def test_norwegian_words_are_found_in_any_form(find, index, make_listed, subtests):
    make_listed(
        display_name="Nordlys",
        language="nb",
        standfirst="Vi hjelper bedrifter.",
        description="Vi lager **roboter**.",
    )
    make_listed(display_name="Elsewhere", language="nb", standfirst="Noe helt annet.")
    index()
    for words in ["bedrift", "Bedriftene", "bedrifter nordlys", "NORDLYS robot"]:
        with subtests.test(words=words):
            assert find(words) == {"Organisations": ["Nordlys"]}


def test_english_words_are_found_in_any_form(find, index, make_listed, subtests):
    make_listed(display_name="Nordlys", standfirst="We help companies.")
    index()
    for words in ["company", "companies", "helping Companies"]:
        with subtests.test(words=words):
            assert find(words) == {"Organisations": ["Nordlys"]}


def test_names_are_found_by_their_beginnings_and_after_those_that_are_whole(
    browser, find, index, make_listed, make
):
    make_listed(display_name="Nord", standfirst="Light.")
    make_listed(display_name="Nordsjø Språklab", standfirst="Open models.")
    make.Programme(name_en="Nordic growth", name_nb="Nordisk vekst")
    index()
    assert find("nord") == {"Organisations": ["Nord", "Nordsjø Språklab"]}
    assert find("språk") == find("SPR nords") == {"Organisations": ["Nordsjø Språklab"]}
    assert find("no") == find("lab") == {}
    assert browser.get("search.results", q="språk").select_one("mark").text == "Språklab"


def test_a_company_is_found_by_its_website_and_by_staff_by_its_number(
    browser, find, index, make, make_listed, subtests
):
    number = {"number": "923609016", "number_kind": "norwegian"}
    make_listed(display_name="Nordlys", website="https://www.aurora.example/nb", **number)
    make_listed(display_name="Sørlys", website="https://shy.example", shows_website=False)
    index()
    nordlys, sorlys = {"Organisations": ["Nordlys"]}, {"Organisations": ["Sørlys"]}
    assert find("www.aurora.example") == nordlys
    assert find("923609016") == find("shy.example") == {}
    browser.sign_in(make.staff("events"))
    for typed in ("923609016", "NO 923 609 016 MVA", "https://www.aurora.example/"):
        with subtests.test(typed=typed):
            assert find(typed) == nordlys
    assert find("shy.example") == sorlys


def test_staff_find_a_company_by_its_legal_name(browser, find, index, make, make_listed):
    make_listed(display_name="Nordlys", legal_name="Bjørnstad Kringkasting AS")
    index()
    browser.sign_in(make.staff("events"))
    assert find("Bjørnstad Kringkasting") == {"Organisations": ["Nordlys"]}


def test_letters_with_and_without_a_ring_are_two(find, index, make_listed):
    make_listed(display_name="Ålesund Film")
    make_listed(display_name="Alesund Film")
    make_listed(display_name="Café Noir")
    index()
    assert find("ålesund") == {"Organisations": ["Ålesund Film"]}
    assert find("A\u030alesund") == {"Organisations": ["Ålesund Film"]}
    assert find("alesund") == {"Organisations": ["Alesund Film"]}
    assert find("cafe") == {"Organisations": ["Café Noir"]}


def test_all_the_words_are_needed(find, index, make_listed):
    make_listed(display_name="Berg", standfirst="Light and sound.")
    make_listed(display_name="Dal", standfirst="Light alone.")
    index()
    assert find("light sound") == {"Organisations": ["Berg"]}
    assert find("light the sound") == {"Organisations": ["Berg"]}
    assert find("light darkness") == {}


def test_titles_come_before_texts_and_newer_before_older(find, index, make_listed):
    make_listed(display_name="Old", standfirst="All about drones.")
    make_listed(display_name="Drones", standfirst="We fly.")
    make_listed(display_name="New", standfirst="All about drones.")
    index()
    assert find("drone") == {"Organisations": ["Drones", "New", "Old"]}


def test_a_programme_is_found_once_and_rather_in_the_readers_language(browser, find, index, make):
    make.Programme(name_en="Robotics", name_nb="Robotikk", text_en="Drama.", text_nb="Drama.")
    index()
    assert find("drama") == {"Programmes": ["Robotics"]}
    assert find("robotikk") == {"Programmes": ["Robotikk"]}
    browser.language = "nb"
    assert list(find("drama").values()) == [["Robotikk"]]


def test_the_words_that_were_found_are_marked_and_the_rest_is_harmless(browser, index, make_listed):
    make_listed(
        display_name="Sound & <b>Light</b>",
        description=f"{'Before. ' * 50} We make sounds of `<i>`. {'After. ' * 50}",
    )
    index()
    page = browser.get("search.results", q="sound")
    [row] = page.select("main li")
    assert [mark.text for mark in row.select("mark")] == ["Sound", "sounds"]
    assert row.a.text == "Sound & <b>Light</b>"
    assert not row.select("b, i")
    assert row.p.text.startswith("… Before.")
    assert row.p.text.endswith(" …")
    assert len(row.p.text) < 240


def test_few_of_each_kind_are_shown_and_more_of_one(browser, find, index, make_listed):
    for number in range(30):
        make_listed(display_name=f"Drone {number:02}")
    index()
    assert find("drone") == {"Organisations": [f"Drone {n:02}" for n in range(29, 24, -1)]}
    page = browser.get("search.results", q="drone")
    page = browser.open("GET", page.select_one("main .head a")["href"])
    assert len(page.select("main li")) == 25
    assert page.h1.text == "Organisations"
    assert "Add a word" in page.main.text


HOSTILE = [
    "", "   ", "'", '"', "' OR 1=1 --", "*", "dr*n*", "NEAR(a b)", "a:b", "-", "--", "\\", "%",
    "_", "dr_ne", "drone NOT fields", "(", "{}", "\x01", "a" * 5000, "å" * 300, "🤖", "&|!",
    "<->", "drone' || 'x", "' " * 400, "x y z " * 300, "%s %(a)s", "{{ 7*7 }}", "\u202e",
]  # fmt: skip


def test_hostile_words_find_nothing_and_are_no_error(browser, index, make_listed, subtests):
    make_listed(display_name="Drone Fields")
    index()
    for words in HOSTILE:
        with subtests.test(words=words):
            page = browser.get("search.results", q=words)
            assert page.select("main li") == []


def test_what_no_character_is_finds_nothing(browser):
    assert not browser.open("GET", "/search?q=%ED%A0%80%FF&kind=%FF").select("main li")


def test_who_asks_nothing_is_told_what_can_be_asked(browser):
    assert "Type one or more words" in browser.get("search.results").main.text
    for common in ("for", "the", "og"):  # in both languages, or in one of them
        page = browser.get("search.results", q=common)
        assert "in nearly every text" in page.main.text
    page = browser.get("search.results", q="unheard")
    assert "try fewer" in page.main.text
    ways_on = [a["href"] for a in page.main.select("p a")]
    assert ways_on == ["/news", "/events", "/programmes", "/members"]
    assert "try fewer" in browser.get("search.results", q="unheard", kind="call").main.text
    assert "try fewer" in browser.get("search.results", q="unheard", kind="nonsense").main.text


def test_a_search_is_one_statement_for_all_kinds(browser, index, make, make_listed):
    make_listed(display_name="Drone Fields", standfirst="They fly.")
    index()
    searches = {"drone": 1, "drone fields fly": 1, "drone unheard": 0, "": 0}
    for visitor in (None, make.staff("membership")):
        if visitor:
            browser.sign_in(visitor)
        browser.get("search.results", q="drone")
        for words, results in searches.items():
            with recorded_statements() as statements:
                page = browser.get("search.results", q=words)
            assert len(page.select("main li")) == results, words
            searching = [each for each in statements if "search_document" in each]
            # where nothing is found, the names that begin so are read once for each kind
            assert len(searching) <= (1 if results else 4 if words else 0), searching
            assert len(statements) <= 12, statements


def test_plain_pages_and_those_of_the_menu_are_found(browser, find, index, make, subtests):
    index()
    for words, expected in {
        "contact": {"Pages": ["Contact"]},
        "access": {"Pages": ["Accessibility"]},
        "prices": {"In the menu": ["Become a member"]},
        "event": {"In the menu": ["Events"]},
    }.items():
        with subtests.test(words=words):
            assert find(words) == expected
    browser.sign_in(make.staff("editor"))
    browser.fill("site.edit_page", {"body_en": "Call us about lamps."}, key="contact")
    assert find("lamps") == {"Pages": ["Contact"]}


def test_a_typing_error_leads_to_the_nearest_name_that_the_visitor_may_see(
    browser, find, index, make, make_listed, subtests
):
    make_listed(display_name="Tekstavind Live")
    make.Organisation(display_name="Tekstvinden")  # no member, so nobody sees it
    index()
    for typed, meant in {
        "Tekstvind": "Tekstavind",
        "tekstavnd life": "Tekstavind Live",
        "evnts": "Events",
        "unheard": None,
    }.items():
        with subtests.test(typed=typed):
            page = browser.get("search.results", q=typed)
            link = page.select_one("main a[href^='/search?q=']")
            assert (link and link.text) == meant
            assert not link or find(link.text)


def test_a_search_touches_no_session_and_is_listed_nowhere(browser, index, make_listed):
    make_listed(display_name="Drone Fields")
    index()
    page = browser.get("search.results", q="drone")
    assert "Set-Cookie" not in browser.response.headers
    assert page.select_one("meta[name=robots]")["content"] == "noindex"


def test_what_is_in_one_language_only_is_found_and_says_so(browser, index, make):
    make.Call(title_en="", summary_en="", text_en="", title_nb="Våropptak")
    index()
    page = browser.get("search.results", q="våropptak")
    assert page.select_one(".rows [lang=nb]").a.text == "Våropptak"


def test_a_text_is_found_in_a_language_in_which_its_name_was_not_repeated(
    browser, find, index, make
):
    make.Programme(name_en="Medvind", name_nb="", text_en="Customers.", text_nb="Kunder ute.")
    make.Consultation(title_en="", title_nb="Kaia", text_en="The harbour.", text_nb="Havna.")
    index()
    assert find("kundene") == find("medvind") == {"Programmes": ["Medvind"]}
    browser.sign_in(make.staff("membership"))
    assert find("harbours") == {"Consultations": ["Kaia"]}


@pytest.mark.both_databases
@pytest.mark.parametrize("language", ["en", "nb"])
def test_a_company_is_found_by_its_sector_in_either_language(
    browser, find, index, make, make_listed, language
):
    tag = make.Tag(key="fisheries", label_en="Fisheries", label_nb="Fiskeri")
    make_listed(
        display_name="Nordlys", place="Bergen", standfirst="Sonar", language=language, tags=[tag]
    )
    index()
    for words in ("fisheries", "fiskeriet", "fisheries bergen", "nordlys fiskeri"):
        assert find(words) == {"Organisations": ["Nordlys"]}, words
    assert "Sonar" in browser.get("search.results", q="nordlys").text


@pytest.mark.parametrize("language", ["en", "nb"])
def test_a_story_is_found_by_its_tag_in_either_language(find, index, make, language):
    tag = make.Tag(key="fisheries", label_en="Fisheries", label_nb="Fiskeri")
    make.story(title="Sonar", language=language, tags=[tag])
    index()
    for words in ("fisheries", "fiskeriet", "sonar fiskeri"):
        assert find(words) == {"News": ["Sonar"]}, words
