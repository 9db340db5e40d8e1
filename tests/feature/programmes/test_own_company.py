"""Lists of the programme team lead nobody to what they may not do about their own company."""

from portal.models import AidNotice, ParticipationState


def links_to(page, address):
    return page.select(f"[href^='{address}'], [action^='{address}']")


def test_the_figures_of_a_cohort_name_the_own_company_without_a_link(browser, make, team):
    request = make.FigureRequest(participation=make.Participation(state=ParticipationState.ACTIVE))
    address = browser.address("programmes.figure_request", id=request.id)
    cohort_id = request.participation.cohort_id
    browser.sign_in(team)
    assert links_to(browser.get("programmes.cohort_figures", id=cohort_id), address)
    make.Affiliation(person=team, organisation=request.organisation)
    page = browser.get("programmes.cohort_figures", id=cohort_id)
    assert request.organisation.display_name in page.main.text
    assert not links_to(page, address)


def test_the_page_of_aid_has_no_buttons_about_the_own_company(browser, session, make, team):
    company = make.Organisation()
    link = make.ControlLink(parent=company, state="proposed")
    entry = make.AidEntry(organisation=company, kind="granted")
    session.add(AidNotice(entry_id=entry.id, register_due_on=entry.granted_on))
    make.Participation(organisation=company, application=make.Application(organisation=company))
    addresses = [
        browser.address("aid.confirm_link", id=link.id),
        browser.address("aid.registered", id=entry.id),
        browser.address("aid.enter_earlier", slug=company.slug),
    ]
    browser.sign_in(team)
    page = browser.get("aid.index")
    assert all(links_to(page, address) for address in addresses)
    make.Affiliation(person=team, organisation=company)
    page = browser.get("aid.index")
    assert not any(links_to(page, address) for address in addresses)
