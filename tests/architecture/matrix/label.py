"""The indicators of the label: for staff who look after the members."""

from hashlib import sha256

from tests.architecture.matrix import To

# The columns are those of `memberships`.
TABLE = """
#                                      s nu mra f PMEDB i
GET  label.index                       - xx xxx x x.xx. x
GET  label.indicator                   - xx xxx x x.xx. x
POST label.read                        - xx xxx x x>xx> x
GET  label.add_document                - xx xxx x x.xx. x
POST label.add_document                - xx xxx x x>xx> x
GET  label.document                    - oo ooo o o.oo. o
POST label.document                    - oo ooo o o>oo> o
POST label.remove_document             - oo ooo o o>oo> o
GET  label.edit_indicator              - xx xxx x x.xx. x
POST label.edit_indicator              - xx xxx x x>xx> x
GET  label.platforms                   - xx xxx x x.xx. x
GET  label.export_profile              - xx xxx x x.xx. x
GET  label.sets                        - xx xxx x x.xx. x
GET  label.bring_set                   - xx xxx x x.xx. x
POST label.bring_set                   - xx xxx x x>xx> x
POST label.remove_set                  - xx xxx x x>xx> x
GET  label.team                        - xx xxx x x.xx. x
POST label.team                        - xx xxx x x>xx> x
GET  label.add_post                    - xx xxx x x.xx. x
POST label.add_post                    - xx xxx x x>xx> x
GET  label.edit_post                   - xx xxx x x.xx. x
POST label.edit_post                   - xx xxx x x>xx> x
GET  label.add_training                - xx xxx x x.xx. x
POST label.add_training                - xx xxx x x>xx> x
POST label.remove_training             - xx xxx x x>xx> x
POST label.remove_post                 - xx xxx x x>xx> x
"""

INDICATOR = {"id": "{indicator}"}
DOCUMENT = {"title": "Statutes", "owner_id": "{membership}", "due_on": "2040-01-01"}
POST = {"title": "Adviser", "percent": "80", "from_on": "2026-01-05", "last_on": ""}
TRAINING = {"title": "A course", "held_on": "2026-01-05", "days": "1"}
LINES = "1.1 Participants\n1.2 Composition"
SHEET = {
    "name": "Indicators 2027", "valid_from": "2027-01-01", "language": "en", "most_points": "4",
    "pass_percent": "80", "lines": LINES, "seen": sha256(LINES.encode()).hexdigest()[:16],
}  # fmt: skip
VERSION = {"edited_version": "1"}

WAYS = {
    "label.indicator": To(values=INDICATOR),
    "label.read": To(quiet=True),
    "label.add_document": To(values=INDICATOR, body=DOCUMENT),
    "label.document": To(values={"id": "{evidence_document}"}, body=DOCUMENT | VERSION),
    "label.remove_document": To(values={"id": "{evidence_document}"}),
    "label.edit_indicator": To(values=INDICATOR, body=VERSION | {"aim": "80"}),
    "label.bring_set": To(body=SHEET),
    "label.remove_set": To(values={"id": "{indicator_set}"}),
    "label.team": To(body={"founded_on": "2015-03-02"}),
    "label.add_post": To(body=POST | {"person_id": "{programmes}"}),
    "label.edit_post": To(values={"id": "{office_post}"}, body=POST | VERSION),
    "label.add_training": To(values={"id": "{office_post}"}, body=TRAINING),
    "label.remove_training": To(values={"id": "{office_training}"}),
    "label.remove_post": To(values={"id": "{office_post}"}),
}
