"""Who may do what in the members' room: a row for each deed, a column for each kind of person."""

from types import SimpleNamespace as Thing
from uuid import UUID

import pytest

from portal.members.accounts import policy as accounts_policy
from portal.members.memberships import policy as memberships_policy
from portal.members.organisations import policy as organisations_policy
from portal.members.privacy import policy as privacy_policy
from portal.models import Actor, AffiliationRole, StaffRole, Standing

FIRM, OTHER, ME = UUID(int=1), UUID(int=2), UUID(int=9)


def somebody(role=None, staff=(), where=FIRM, verified=True):
    standings = ()
    if role:
        standings = (
            Standing(
                organisation_id=where,
                organisation_name="Firm",
                slug="firm",
                role=AffiliationRole.of(role),
            ),
        )
    return Actor(
        id=ME,
        name="Me",
        email="me@example.org",
        staff=frozenset(StaffRole.of(name) for name in staff),
        standings=standings,
        verified=verified,
    )


PEOPLE = {
    "administrator of it": somebody("administrator"),
    "representative of it": somebody("representative"),
    "member of it": somebody("member"),
    "administrator of another": somebody("administrator", where=OTHER),
    "nobody": somebody(),
    "membership": somebody(staff=["membership"]),
    "programmes": somebody(staff=["programmes"]),
    "editor": somebody(staff=["editor"]),
    "admin": somebody(staff=["administrator"]),
}
ORGANISATION = Thing(id=FIRM, confirmed_at=None)
CONFIRMED = Thing(id=FIRM, confirmed_at="then")
OF_IT = Thing(organisation_id=FIRM, person_id=UUID(int=5))
MINE = Thing(organisation_id=FIRM, person_id=ME)
PERSON, MYSELF = Thing(id=UUID(int=5)), Thing(id=ME)
INVITATION = Thing(organisation_id=FIRM, email="me@example.org", invited_by_id=None)
INVITED = Thing(email="other@example.org", holder_id=ME, invited_by_id=None)
FROM_ME = Thing(email="other@example.org", holder_id=ME, invited_by_id=ME)

#                                           administrator, representative, member of it,
#                                           administrator of another, nobody,
#                                           membership, programmes, editor, admin
TABLE = [
    (organisations_policy.edits_organisation, ORGANISATION, "y n n n n  y n n y"),
    (organisations_policy.sees_people, ORGANISATION, "y y y n n  y y y y"),
    (organisations_policy.manages_people, ORGANISATION, "y n n n n  y n n y"),
    (organisations_policy.confirms_organisation, ORGANISATION, "n n n n n  y n n y"),
    (organisations_policy.confirms_organisation, CONFIRMED, "n n n n n  y n n y"),
    (organisations_policy.manages_membership, ORGANISATION, "n n n n n  y n n y"),
    (memberships_policy.changes_membership, OF_IT, "n n n n n  y n n y"),
    (memberships_policy.manages_tier, Thing(), "n n n n n  y n n y"),
    (organisations_policy.changes_affiliation, OF_IT, "y n n n n  y n n y"),
    (organisations_policy.ends_affiliation, OF_IT, "y n n n n  y n n y"),
    (organisations_policy.ends_affiliation, MINE, "y y y y y  y y y y"),
    (organisations_policy.manages_invitation, INVITATION, "y n n n n  y n n y"),
    (organisations_policy.is_invited, INVITATION, "y y y y y  y y y y"),
    (
        organisations_policy.is_invited,
        Thing(email="other@example.org", holder_id=None, invited_by_id=None),
        "n n n n n  n n n n",
    ),
    (organisations_policy.is_invited, INVITED, "y y y y y  y y y y"),
    (organisations_policy.is_invited, FROM_ME, "n n n n n  n n n n"),
    (organisations_policy.answers_request, OF_IT, "y n n n n  y n n y"),
    (organisations_policy.withdraws_request, OF_IT, "n n n n n  n n n n"),
    (organisations_policy.withdraws_request, MINE, "y y y y y  y y y y"),
    (memberships_policy.handles_enquiry, Thing(), "n n n n n  y n n y"),
    (accounts_policy.ends_session, OF_IT, "n n n n n  n n n y"),
    (accounts_policy.ends_session, MINE, "y y y y y  y y y y"),
    (accounts_policy.manages_account, PERSON, "n n n n n  n n n y"),
    (accounts_policy.manages_account, MYSELF, "n n n n n  n n n n"),
    (accounts_policy.gives_grants, PERSON, "n n n n n  n n n y"),
    (accounts_policy.ends_grant, PERSON, "n n n n n  n n n y"),
    (accounts_policy.looks_into_person, PERSON, "n n n n n  y n n y"),
    (accounts_policy.owns_address, OF_IT, "n n n n n  n n n n"),
    (accounts_policy.claims_address, OF_IT, "n n n n n  n n n n"),
    (accounts_policy.unlinks_identity, OF_IT, "n n n n n  n n n n"),
    (organisations_policy.verifies_domain, OF_IT, "n n n n n  y n n y"),
    (organisations_policy.checks_identity, ORGANISATION, "n n n n n  y n n y"),
    (organisations_policy.reads_notes, ORGANISATION, "n n n n n  y y y y"),
    (privacy_policy.handles_request, OF_IT, "n n n n n  y n n y"),
    (privacy_policy.handles_request, MINE, "n n n n n  n n n n"),
    (privacy_policy.closes_account, PERSON, "n n n n n  y n n y"),
    (privacy_policy.closes_account, MYSELF, "n n n n n  n n n n"),
]


@pytest.mark.parametrize(("may", "subject", "answers"), TABLE)
def test_who_may(may, subject, answers):
    expected = dict(zip(PEOPLE, answers.split(), strict=True))
    found = {name: "y" if may(person, subject) else "n" for name, person in PEOPLE.items()}
    assert found == expected


def test_an_address_must_be_proved_before_an_invitation_counts():
    assert not organisations_policy.is_invited(somebody(verified=False), INVITATION)


def test_some_pages_ask_for_a_role_alone():
    found = {
        name: (accounts_policy.administrator(p), accounts_policy.membership_staff(p))
        for name, p in PEOPLE.items()
    }
    assert {name: answer for name, answer in found.items() if any(answer)} == {
        "membership": (False, True),
        "admin": (True, True),
    }


@pytest.mark.parametrize(
    "may", [memberships_policy.changes_membership, organisations_policy.compares_with_register]
)
def test_staff_do_not_act_on_their_own_organisation(may):
    assert may(somebody("member", staff=["membership"], where=OTHER), OF_IT)
    assert not may(somebody("member", staff=["membership"]), OF_IT)


def test_who_joined_an_organisation_corrects_no_note_of_theirs_about_it():
    note = Thing(organisation=Thing(id=FIRM), author_id=ME)
    assert organisations_policy.corrects_note(somebody(staff=["membership"]), note)
    assert not organisations_policy.corrects_note(somebody("member", staff=["membership"]), note)


def test_only_those_who_handle_a_request_strike_it_out():
    written_down = Thing(person_id=OTHER, asked_by_id=ME)
    assert privacy_policy.strikes_out_request(PEOPLE["membership"], written_down)
    assert not privacy_policy.strikes_out_request(PEOPLE["programmes"], written_down)
