"""Mentors: the pool, the companies that they follow, and their hours."""

from tests.architecture.matrix import To
from tests.factories.base import days

# The columns are those of `programmes`. The foreign administrator is the mentor of the company that
# the others belong to, and sees nothing else of it. The insider reads here what the company reads.
TABLE = """
#                                     s nu mra f PMEDB i
GET  mentors.index                    - .. ... . ..... .
GET  mentors.invite                   - xx xxx x .xxx. .
POST mentors.invite                   - xx xxx x >xxx> >
GET  mentors.week                     - oo ooo . ooooo o
GET  mentors.mentor                   - oo ... . .ooo. .
GET  mentors.accept                   - oo xxx . xooox x
POST mentors.accept                   - oo xxx > xooox x
POST mentors.decline                  - oo xxx ! xooox x
GET  mentors.edit                     - oo xxx . .ooo. .
POST mentors.edit                     - oo xxx > >ooo> >
GET  mentors.away                     - oo xxx . .ooo. .
POST mentors.away                     - oo xxx > >ooo> >
POST mentors.end                      - oo xxx o >ooo> >
GET  mentors.open_hours               - oo xxx . .ooo. .
POST mentors.open_hours               - oo xxx > >ooo> >
POST mentors.remove_free              - oo xxx > >ooo> >

GET  mentors.match                    - oo xxx o .ooo. x
POST mentors.match                    - oo xxx o >ooo> x
GET  mentors.times                    - oo ... o .ooo. .
GET  mentors.mentoring                - oo ... . .ooo. .
GET  mentors.change_terms             - oo xxx x .ooo. x
POST mentors.change_terms             - oo xxx x >ooo> x
POST mentors.end_mentoring            - oo xxx x >ooo> x
GET  mentors.plan_session             - oo xxx . .ooo. x
POST mentors.plan_session             - oo xxx > >ooo> x

GET  mentors.session                  - oo ... . .ooo. .
GET  mentors.session (free)           - oo ... . .ooo. .
GET  mentors.session (held)           - oo ... . .ooo. .
GET  mentors.session (disputed)       - oo ... . .ooo. .
GET  mentors.session_calendar         - oo ... . .ooo. .
GET  mentors.book                     - oo ... . xooox .
GET  mentors.book (taken)             - oo ... . xooox .
POST mentors.book                     - oo >>> ? xooox >
GET  mentors.move                     - oo xxx . .ooo. .
POST mentors.move                     - oo xxx > >ooo> >
GET  mentors.cancel                   - oo ... . .ooo. .
POST mentors.cancel                   - oo >>> > >ooo> >
POST mentors.remove                   - oo xxx > >ooo> >
GET  mentors.report                   - oo xxx . xooox x
POST mentors.report                   - oo xxx > xooox x
POST mentors.confirm                  - oo >>> x xooox >
GET  mentors.settle                   - oo xxx x .ooo. x
POST mentors.settle                   - oo xxx x >ooo> x
GET  mentors.plan_agreed              - oo ... . .ooo. .
POST mentors.plan_agreed              - oo >>> > >ooo> >
"""

MENTOR, PAIR = {"id": "{mentor}"}, {"id": "{mentoring}"}
FREE, BOOKED = {"id": "{free_hour}"}, {"id": "{booked_hour}"}
PROFILE = {"hours_a_month": "4", "skills": "export", "presentation": "Sold two companies."}
WHEN = {"starts_at": f"{days(200):%Y-%m-%d}T10:00", "minutes": "60", "place": "Room 2"}
AWAY = {"away_from": f"{days(230):%Y-%m-%d}", "away_until": f"{days(260):%Y-%m-%d}"}
TERMS = {"goal": "A customer abroad", "hours": "2", "beyond": "y"}

WAYS = {
    "mentors.invite": To(body={"email": "new@data.example", "name": "New", "language": "en"}),
    "mentors.mentor": To(values=MENTOR),
    "mentors.accept": To(values=MENTOR, body=PROFILE | {"confidential": "y"}),
    "mentors.decline": To(values=MENTOR),
    "mentors.edit": To(values=MENTOR, body=PROFILE),
    "mentors.away": To(values=MENTOR, body=AWAY),
    "mentors.end": To(values={"id": "{free_mentor}"}),
    "mentors.remove_free": To(values=MENTOR),
    "mentors.open_hours": To(
        values=MENTOR,
        body={"day": "{soon}", "first": "13:00", "last": "15:00", "minutes": "60"},
    ),
    "mentors.match": To(
        values={"id": "{participation}"}, body=TERMS | {"mentor_id": "{free_mentor}"}
    ),
    "mentors.times": To(values={"id": "{participation}"}),
    "mentors.mentoring": To(values=PAIR),
    "mentors.change_terms": To(values=PAIR, body=TERMS | {"edited_version": "1"}),
    "mentors.end_mentoring": To(values=PAIR),
    "mentors.plan_session": To(values=PAIR, body=WHEN | {"topic": "Prices abroad"}),
    "mentors.session": To(values=BOOKED),
    "mentors.session (free)": To(values=FREE),
    "mentors.session (held)": To(values={"id": "{held_hour}"}),
    "mentors.session (disputed)": To(values={"id": "{disputed_hour}"}),
    "mentors.session_calendar": To(values=BOOKED),
    "mentors.book (taken)": To(values=BOOKED),
    "mentors.book": To(
        values=FREE, body={"participation_id": "{participation}", "topic": "Prices abroad"}
    ),
    "mentors.move": To(values=BOOKED, body=WHEN | {"edited_version": "1"}),
    "mentors.cancel": To(values=BOOKED, body={"reason": "We are ill."}),
    "mentors.remove": To(values=FREE),
    "mentors.report": To(
        values={"id": "{past_hour}"}, body={"outcome": "held", "agreed": "Call ten shops"}
    ),
    "mentors.confirm": To(values={"id": "{past_hour}", "outcome": "held"}),
    "mentors.settle": To(
        values={"id": "{disputed_hour}"}, body={"counts": "held", "reason": "The place was booked."}
    ),
    "mentors.plan_agreed": To(values={"id": "{held_hour}"}, body={"due_on": str(days(200).date())}),
}
