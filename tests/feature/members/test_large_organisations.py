"""A university has hundreds of people here, and each of them counts."""


def test_the_last_of_many_people_is_listed(browser, make):
    university = make.Organisation()
    head = make.colleague(university, "administrator", name="Ada")
    for number in range(200):
        make.colleague(university, "member", name=f"Bo {number}")
    make.colleague(university, "member", name="Yngve Vik")
    browser.sign_in(head)
    assert "Yngve Vik" in browser.get("members.people", slug=university.slug).text
