"""Who may do what with aid."""

from portal.models import (
    Actor,
    AidEntry,
    AidNotice,
    AidScheme,
    ControlLink,
    Organisation,
    StaffRole,
)


def manages_ledger(actor: Actor) -> bool:
    """The programme team."""
    return actor.works_on(StaffRole.PROGRAMMES)


def manages_scheme(actor: Actor, _scheme: AidScheme) -> bool:
    """The programme team, for the legal bases that aid is granted on."""
    return manages_ledger(actor)


def enters_aid(actor: Actor, organisation: Organisation) -> bool:
    """The programme team, except for an organisation of their own."""
    return manages_ledger(actor) and not actor.is_own(organisation.id)


def declares_aid(actor: Actor, organisation: Organisation) -> bool:
    """Those who bind the organisation, and the programme team."""
    return actor.represents(organisation.id) or enters_aid(actor, organisation)


def signs_declaration(actor: Actor, organisation: Organisation) -> bool:
    """Those who bind the organisation."""
    return actor.represents(organisation.id)


def reverses_aid(actor: Actor, entry: AidEntry) -> bool:
    """The programme team, except from an organisation of their own."""
    return enters_aid(actor, entry.organisation)


def lists_for_register(actor: Actor, entry: AidEntry) -> bool:
    """The programme team, except for an organisation of their own."""
    return enters_aid(actor, entry.organisation)


def registers_notice(actor: Actor, notice: AidNotice) -> bool:
    """The programme team, except for an organisation of their own."""
    return enters_aid(actor, notice.entry.organisation)


def judges_link(actor: Actor, link: ControlLink) -> bool:
    """The programme team, except about an organisation of their own."""
    own = actor.is_own(link.parent_id) or actor.is_own(link.child_id)
    return manages_ledger(actor) and not own
