"""Initiatives, the catalogue, and requests for help from the first word to the rating."""

from tests.architecture.matrix import To

# The columns are those of `programmes`; the foreign one leads the initiative, and the staff for
# events have an expert in it.
TABLE = """
#                                             s nu mra f PMEDB i
GET  initiatives.index                        . .. ... . ..... .
GET  initiatives.item                         . .. ... . ..... .
GET  initiatives.initiative                   . .. ... . ..... .
GET  initiatives.initiative (planned)         o oo ooo o .ooo. .
GET  initiatives.make                         - xx xxx x .xxx. .
POST initiatives.make                         - xx xxx x >xxx> >
GET  initiatives.manage                       - xx xxx . .xxx. .
GET  initiatives.export_figures               - xx xxx . .xxx. .
GET  initiatives.edit                         - xx xxx . .xxx. .
POST initiatives.edit                         - xx xxx > >xxx> >
POST initiatives.move                         - oo ooo o >ooo> >
POST initiatives.move (asked)                 - xx xxx x !xxx! !  # somebody waits for it
POST initiatives.discard                      - oo ooo o >ooo> >
POST initiatives.discard (running)            - xx xxx x !xxx! !
GET  initiatives.add_partner                  - xx xxx . .xxx. .
POST initiatives.add_partner                  - xx xxx > >xxx> >
POST initiatives.end_partner                  - xx xxx > >xxx> >
GET  initiatives.add_contract                 - xx xxx . .xxx. .
POST initiatives.add_contract                 - xx xxx > >xxx> >
GET  initiatives.edit_contract                - oo ooo . .ooo. .
POST initiatives.edit_contract                - oo ooo > >ooo> >
GET  initiatives.add_person                   - xx xxx . .xxx. .
POST initiatives.add_person                   - xx xxx > >xxx> >
GET  initiatives.change_person                - xx xxx . .xxx. .
POST initiatives.change_person                - xx xxx > >xxx> >
POST initiatives.end_person                   - xx xxx > >xxx> >
GET  initiatives.stories                      - xx xxx . .xxx. .
POST initiatives.stories                      - xx xxx > >xxx> >

GET  initiatives.office                       - xx xxx x .xxx. .
GET  initiatives.export_office_figures        - xx xxx x .xxx. .
GET  initiatives.add_office_item              - xx xxx x .xxx. .
POST initiatives.add_office_item              - xx xxx x >xxx> >
GET  initiatives.add_item                     - xx xxx . .xxx. .
POST initiatives.add_item                     - xx xxx > >xxx> >
GET  initiatives.edit_item                    - xx xxx . .xxx. .
POST initiatives.edit_item                    - xx xxx > >xxx> >
GET  initiatives.edit_item (office)           - xx xxx x .xxx. .

GET  initiatives.ask                          - xx ... . xxxxx .
POST initiatives.ask                          - xx >>> ? xxxxx >
GET  initiatives.help_requests                - .. ... . ..... .
GET  initiatives.help_request                 - oo ... . .o.o. .
GET  initiatives.help_request (delivered)     - oo ... . .o.o. .
GET  initiatives.answer                       - oo xxx . .o.o. x
POST initiatives.answer                       - oo xxx > >o>o> x
POST initiatives.answer (no)                  - oo xxx > >o>o> x
POST initiatives.answer (question)            - oo xxx > >o>o> x
POST initiatives.answer (agreed)              - oo xxx ! !o!o! x
GET  initiatives.call_off                     - oo xxx . .o.o. x
POST initiatives.call_off                     - oo xxx > >o>o> x
GET  initiatives.deliver                      - oo xxx . .o.o. x
POST initiatives.deliver                      - oo xxx > >o>o> x
GET  initiatives.correct                      - oo xxx . .o.o. x
POST initiatives.correct                      - oo xxx ! !o!o! x  # noted too long ago
POST initiatives.reply                        - oo >>> x xoxox >
POST initiatives.drop_question                - oo xxx > >o>o> x
POST initiatives.take                         - oo x>> x xoxox >
POST initiatives.withdraw                     - oo >>> x xoxox >
POST initiatives.rate                         - oo >>> x xoxox >
"""

CENTRE = {"slug": "{initiative}"}
PARTNER, CONTRACT = {"id": "{initiative_partner}"}, {"id": "{initiative_contract}"}
ITEM = {"id": "{catalogue_item}"}
WORDS = {"name_en": "Another centre", "name_nb": "Et annet senter"}
TERMS = {"title": "Licences", "starts_on": "2026-01-01", "ends_on": "2030-01-01"}
OFFER = WORDS | {
    "kind": "lab", "audience": "members", "unit": "hours", "answer_days": "3",
    "vat_code": "standard", "scheme": "", "benefit_key": "", "is_open": "y",
}  # fmt: skip
YES = {"answer": "yes", "quantity": "2", "text": "Come on Monday."}


def request_in(state: str) -> dict[str, str]:
    """Return which request is meant, by how far it is."""
    return {"id": f"{{help_{state}}}"}


WAYS = {
    "initiatives.item": To(values=ITEM),
    "initiatives.initiative": To(values=CENTRE),
    "initiatives.initiative (planned)": To(values={"slug": "{planned_initiative}"}),
    "initiatives.make": To(body=WORDS),
    "initiatives.manage": To(values=CENTRE),
    "initiatives.export_figures": To(values=CENTRE | {"kind": "csv"}),
    "initiatives.edit": To(values=CENTRE, body=WORDS | {"edited_version": "1"}),
    "initiatives.move": To(values={"slug": "{planned_initiative}", "move": "publish"}),
    "initiatives.move (asked)": To(values=CENTRE | {"move": "end"}),
    "initiatives.discard": To(values={"slug": "{planned_initiative}"}),
    "initiatives.discard (running)": To(values=CENTRE),
    "initiatives.add_partner": To(values=CENTRE, body={"name": "Other", "role": "content"}),
    "initiatives.end_partner": To(values=PARTNER),
    "initiatives.add_contract": To(values=PARTNER, body=TERMS),
    "initiatives.edit_contract": To(values=CONTRACT, body=TERMS | {"edited_version": "1"}),
    "initiatives.add_person": To(
        values=CENTRE, body={"email": "colleague@data.example", "role": "expert"}
    ),
    "initiatives.change_person": To(
        values={"id": "{initiative_expert}"}, body={"role": "expert", "title": "Adviser"}
    ),
    "initiatives.end_person": To(values={"id": "{initiative_expert}"}),
    "initiatives.stories": To(values=CENTRE, body={"events": "{fair}"}),
    "initiatives.add_office_item": To(body=OFFER),
    "initiatives.add_item": To(values=CENTRE, body=OFFER),
    "initiatives.edit_item": To(values=ITEM, body=OFFER | {"edited_version": "1"}),
    "initiatives.edit_item (office)": To(values={"id": "{office_item}"}),
    "initiatives.ask": To(
        values=ITEM, body={"organisation_id": "{own_id}", "wish": "Pictures.", "quantity": "2"}
    ),
    "initiatives.help_request": To(values=request_in("asked")),
    "initiatives.help_request (delivered)": To(values=request_in("delivered")),
    "initiatives.answer": To(values=request_in("asked"), body=YES),
    "initiatives.answer (no)": To(values=request_in("asked"), body=YES | {"answer": "no"}),
    "initiatives.answer (question)": To(
        values=request_in("asked"), body=YES | {"answer": "question"}
    ),
    "initiatives.answer (agreed)": To(values=request_in("agreed"), body=YES),
    "initiatives.call_off": To(values=request_in("agreed"), body={"reason": "Nobody is left."}),
    "initiatives.deliver": To(
        values=request_in("agreed"),
        body={"quantity": "2", "delivered_on": "{today}", "was_all": "y"},
    ),
    "initiatives.correct": To(
        values=request_in("delivered"), body={"quantity": "3", "delivered_on": "{today}"}
    ),
    "initiatives.reply": To(values=request_in("questioned"), body={"text": "Ten."}),
    "initiatives.drop_question": To(values=request_in("questioned")),
    "initiatives.take": To(values=request_in("offered")),
    "initiatives.withdraw": To(values=request_in("asked")),
    "initiatives.rate": To(values=request_in("delivered"), body={"rating": "5"}),
}
