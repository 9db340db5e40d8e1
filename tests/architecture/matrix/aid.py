"""Aid: what its own people read of an organisation, and what the programme team keeps."""

from tests.architecture.matrix import To

# The columns are those of `programmes`.
TABLE = """
#                                     s nu mra f PMEDB i
GET  aid.index                        - xx xxx x .xxx. .
GET  aid.register_lines               - xx xxx x .xxx. .
GET  aid.enter_rate                   - xx xxx x .xxx. .
POST aid.enter_rate                   - xx xxx x >xxx> >
GET  aid.enter_list                   - xx xxx x .xxx. .
POST aid.enter_list                   - xx xxx x >xxx> >
GET  aid.add_scheme                   - xx xxx x .xxx. .
POST aid.add_scheme                   - xx xxx x >xxx> >
GET  aid.edit_scheme                  - xx xxx x .xxx. .
POST aid.edit_scheme                  - xx xxx x >xxx> >
POST aid.archive_scheme               - xx xxx x >xxx> >
POST aid.restore_scheme               - xx xxx x >xxx> >

GET  aid.account                      - oo ... o .ooo. .
GET  aid.notice                       - oo ... o .ooo. .
GET  aid.declare                      - oo x.. o .ooo. .
POST aid.declare                      - oo x>> o >ooo> >
GET  aid.declaration                  - oo x.. o xooox .
POST aid.declaration                  - oo x?? o xooox ?
POST aid.ask_to_declare               - oo xxx o >ooo> x
POST aid.take_back_request            - oo xxx o >ooo> x
GET  aid.enter_earlier                - oo xxx o .ooo. x
POST aid.enter_earlier                - oo xxx o >ooo> x
GET  aid.grant                        - oo xxx o .ooo. x
POST aid.grant                        - oo xxx o >ooo> x
POST aid.confirm_history              - oo xxx o >ooo> x
POST aid.reopen_history               - oo xxx o >ooo> x
GET  aid.correct_industry             - oo xxx o .ooo. x
POST aid.correct_industry             - oo xxx o >ooo> x
GET  aid.take_back                    - oo xxx o .ooo. x
POST aid.take_back                    - oo xxx o >ooo> x
POST aid.list_for_register            - oo xxx o >ooo> x
GET  aid.registered                   - oo ooo o .ooo. x
POST aid.registered                   - oo ooo o >ooo> x
POST aid.not_registered               - oo ooo o >ooo> x
GET  aid.add_link                     - oo xxx o .ooo. x
POST aid.add_link                     - oo xxx o >ooo> x
POST aid.confirm_link                 - oo ooo o >ooo> x
POST aid.refuse_link                  - oo ooo o >ooo> x
GET  aid.end_link                     - oo ooo o .ooo. x
POST aid.end_link                     - oo ooo o >ooo> x
"""

OWN, ENTRY, LINK = {"slug": "{own}"}, {"id": "{aid_entry}"}, {"id": "{control_link}"}
WORDS = {"scheme": "small", "purpose": "A stand", "amount": "1000"}
EARLIER = WORDS | {"currency": "EUR", "granted_on": "2026-01-05", "grantor": "Others", "place": ""}
SCHEME = {
    "name_en": "Small", "name_nb": "Liten", "basis_en": "A law", "basis_nb": "En lov",
    "ceiling": "300000", "years": "3", "register_days": "20",
}  # fmt: skip

WAYS = {
    "aid.enter_rate": To(body={"rate": "11.5", "source": "A bank"}),
    "aid.enter_list": To(body={"scheme": "small", "lines": "Other;31.12.2025;1000;EUR;;A stand"}),
    "aid.add_scheme": To(body=SCHEME),
    "aid.edit_scheme": To(values={"id": "{aid_scheme}"}, body=SCHEME | {"edited_version": "1"}),
    "aid.archive_scheme": To(values={"id": "{aid_scheme}"}),
    "aid.restore_scheme": To(values={"id": "{archived_scheme}"}),
    "aid.account": To(values=OWN),
    "aid.notice": To(values=ENTRY),
    "aid.declare": To(values=OWN, body=EARLIER),
    "aid.declaration": To(values=OWN, body={"declares": "y"}),
    "aid.ask_to_declare": To(values=OWN),
    "aid.take_back_request": To(values=OWN),
    "aid.enter_earlier": To(values=OWN, body=EARLIER),
    "aid.grant": To(values=OWN, body=WORDS | {"declared": "y"}),
    "aid.confirm_history": To(values=OWN),
    "aid.reopen_history": To(values=OWN),
    "aid.correct_industry": To(values=OWN, body={"industry_code": "62.010"}),
    "aid.take_back": To(values=ENTRY, body={"amount": "10", "reason": "Left."}),
    "aid.registered": To(values=ENTRY, body={"registered_on": "2026-01-05", "reference": "R1"}),
    "aid.list_for_register": To(values=ENTRY, quiet=True),
    "aid.not_registered": To(values=ENTRY),
    "aid.add_link": To(
        values=OWN, body={"parent": "Other", "valid_from": "2026-01-05", "basis": "100 %"}
    ),
    "aid.confirm_link": To(values=LINK),
    "aid.refuse_link": To(values=LINK),
    "aid.end_link": To(values=LINK, body={"valid_to": "2040-01-01"}),
}
