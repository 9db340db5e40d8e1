"""Every key to a person or an organisation: somebody decided what becomes of it in a merge."""

from portal.members.merges.reference_rules import RULES, TABLE_LABELS, ReferenceRule
from portal.models import Base

#: What must never move from one account to another: it opens something.
OPENS = {
    "address_claim.person_id", "assessment_expert.person_id",
    "authenticator_app.person_id", "ballot_deputy.person_id",
    "body_seat.person_id", "calendar_feed.person_id",
    "delegate.person_id", "email_address.person_id", "issuer_identity.person_id",
    "login_session.person_id", "news_feed.person_id", "one_time_token.person_id",
    "passkey.person_id", "recovery_code.person_id", "sign_in_link.person_id",
    "staff_grant.person_id", "article.author_id", "registration.registered_by_id",
    "invitation.invited_by_id", "membership_application.applicant_id",
    "initiative_person.person_id",
}  # fmt: skip


def keys():
    """Return every key to people or organisations, but for those to who did something."""
    return {
        f"{here.name}.{key.parent.name}"
        for here in Base.metadata.sorted_tables
        for key in here.foreign_keys
        if key.column.table.name in {"person", "organisation"}
        and not key.parent.name.endswith("by_id")
    }


def test_every_key_has_a_rule_and_every_rule_a_key():
    assert keys() ^ set(RULES) == set()


def test_what_opens_something_never_moves():
    assert {key for key in OPENS if RULES.get(key) is ReferenceRule.MOVES} == set()


def test_append_only_rows_stay():
    kept = {table.name for table in Base.metadata.sorted_tables if table.info.get("append_only")}
    moved = {key for key, rule in RULES.items() if rule is not ReferenceRule.STAYS}
    assert {key for key in moved if key.partition(".")[0] in kept} == set()
    assert set(TABLE_LABELS) <= set(Base.metadata.tables) | set(RULES)
