"""Letters about membership over the years."""

from dataclasses import replace
from datetime import date

from portal.core.dates import months_after
from portal.core.wording import N_, Bilingual, Money, Quotation, Sentence
from portal.members.accounts.rules.display import day_before
from portal.models import (
    Actor,
    Membership,
    MembershipTier,
    MembershipTurn,
    Organisation,
    Person,
    RenewalLine,
    TierRequest,
    TierRequestTakes,
)
from portal.platform import mail
from portal.platform.mail import Letter

HELLO = N_("Hello %(name)s,")
WHY = Sentence(N_("You get this e-mail because you represent a member of ours."))
TASKS = Sentence(N_("You get this e-mail because you look after membership."))
OPEN = Sentence(N_("See your membership"))
OPEN_IT = Sentence(N_("See the membership"))


def page_of(organisation: Organisation) -> str:
    """Return where an organisation's people find its membership."""
    return mail.link(f"/organisations/{organisation.slug}/membership")


def greeting(person: Person) -> Sentence:
    """Greet somebody."""
    return Sentence(HELLO, {"name": person.name})


def membership_excluded(
    membership: Membership, reason: Quotation | str, from_on: date, *, to: Person
) -> Letter:
    """Tell a member that it is excluded, and why."""
    words = {
        "organisation": membership.organisation.display_name, "day": from_on, "reason": reason,
    }  # fmt: skip
    return Letter(
        **mail.to(to),
        subject=Sentence(N_("%(organisation)s is excluded from membership"), words),
        paragraphs=(
            greeting(to),
            Sentence(N_("We have excluded %(organisation)s from membership from %(day)s."), words),
            Sentence(N_("The reason: %(reason)s"), words),
            Sentence(N_("If you think this is wrong, answer this e-mail: the statutes say how a"
                        " decision is looked at again.")),
        ),
        button=(OPEN, page_of(membership.organisation)),
        why=WHY,
    )  # fmt: skip


#: What a member asks for, by from when.
REQUEST_TEXTS = {
    TierRequestTakes.AT_ONCE: N_("%(who)s asks for “%(tier)s”, as soon as we agree."),
    TierRequestTakes.NEXT_PERIOD: N_("%(who)s asks for “%(tier)s”, with the next period."),
}


def tier_request_values(row: TierRequest) -> dict[str, object]:
    """Return what letters about a request tell of it."""
    return {
        "organisation": row.membership.organisation.display_name,
        "tier": Bilingual.of(row.tier, "name"),
    }


def tier_requested(row: TierRequest, *, who: Actor, to: Person) -> Letter:
    """Tell staff what a member asks for."""
    words = tier_request_values(row) | {"who": who.name, "message": row.message}
    quotation = (Sentence(N_("They write: “%(message)s”"), words),) if row.message else ()
    return Letter(
        **mail.to(to),
        subject=Sentence(N_("%(organisation)s asks about its membership"), words),
        paragraphs=(Sentence(REQUEST_TEXTS[row.takes], words), *quotation),
        button=(Sentence(N_("Answer it")), mail.link(f"/admin/membership/requests/{row.id}")),
        why=TASKS,
    )


def tier_request_granted(row: TierRequest, first: date, *, to: Person) -> Letter:
    """Tell a member that it has what it asked for."""
    words = tier_request_values(row) | {"first": first}
    return Letter(
        **mail.to(to),
        subject=Sentence(N_("The membership of %(organisation)s: we agree"), words),
        paragraphs=(
            greeting(to),
            Sentence(N_("From %(first)s the membership of %(organisation)s is “%(tier)s”, as you"
                        " asked."), words),
        ),
        button=(OPEN, page_of(row.membership.organisation)),
        why=WHY,
    )  # fmt: skip


def tier_request_declined(row: TierRequest, *, to: Person) -> Letter:
    """Tell a member why it does not have what it asked for."""
    words = tier_request_values(row) | {"reason": row.quote_reason(row.answer)}
    return Letter(
        **mail.to(to),
        subject=Sentence(N_("The membership of %(organisation)s: your request"), words),
        paragraphs=(
            greeting(to),
            Sentence(N_("You asked for “%(tier)s”, and we do not agree to it."), words),
            Sentence(N_("The reason: %(reason)s"), words),
            Sentence(N_("The membership stays as it is.")),
        ),
        button=(OPEN, page_of(row.membership.organisation)),
        why=WHY,
    )


#: Texts for a tier change by staff, and for its reversal.
TIERS = {
    False: N_("We have changed the membership of %(organisation)s: from %(first)s it is"
              " “%(tier)s”."),
    True: N_("We have taken a change back: the membership of %(organisation)s is “%(tier)s”, as it"
             " was before %(first)s."),
}  # fmt: skip


def tier_changed(
    membership: Membership, tier: MembershipTier, first: date, *, is_back: bool, to: Person
) -> Letter:
    """Tell a member which kind of membership it has, where it did not ask for a change."""
    words = {
        "organisation": membership.organisation.display_name, "first": first,
        "tier": Bilingual.of(tier, "name"),
    }  # fmt: skip
    return Letter(
        **mail.to(to),
        subject=Sentence(N_("The membership of %(organisation)s: “%(tier)s”"), words),
        paragraphs=(
            greeting(to),
            Sentence(TIERS[is_back], words),
            Sentence(N_("If this is not right, answer this e-mail.")),
        ),
        button=(OPEN, page_of(membership.organisation)),
        why=WHY,
    )


def notice_given(
    membership: Membership, last: date, *, who: Actor, to: Person, why: Sentence = WHY
) -> Letter:
    """Confirm that a member leaves, and until when that can be taken back."""
    words = {"organisation": membership.organisation.display_name, "last": last, "who": who.name}
    return Letter(
        **mail.to(to),
        subject=Sentence(N_("%(organisation)s leaves: its last day is %(last)s"), words),
        paragraphs=(
            greeting(to),
            Sentence(N_("%(who)s gave notice for %(organisation)s. Until %(last)s nothing changes,"
                        " and the notice can be taken back."), words),
        ),
        button=(OPEN_IT, page_of(membership.organisation)),
        why=why,
    )  # fmt: skip


def left_at_once(
    membership: Membership, last: date, *, who: Actor, to: Person, why: Sentence = WHY
) -> Letter:
    """Confirm a notice that ended a membership at once, as in the days of grace."""
    words = {"organisation": membership.organisation.display_name, "last": last, "who": who.name}
    text = N_("%(who)s gave notice for %(organisation)s, and the membership ended at once. If that"
              " was a mistake, our office can take the notice back.")  # fmt: skip
    return replace(
        notice_given(membership, last, who=who, to=to, why=why),
        subject=Sentence(N_("%(organisation)s has left: its last day was %(last)s"), words),
        paragraphs=(greeting(to), Sentence(text, words)),
    )


#: Said whether it was notice, or staff had entered the end.
GOES_ON = N_("%(who)s took back that %(organisation)s leaves. The membership goes on.")
IF_RENEWED = N_(
    "%(who)s took back that %(organisation)s leaves. Its last period is over, so it counts again"
    " once it is renewed."
)


def notice_withdrawn(
    membership: Membership, *, who: Actor, to: Person, why: Sentence = WHY, has_lapsed: bool = False
) -> Letter:
    """Tell that a member stays after all, or can stay if it renews."""
    words = {"organisation": membership.organisation.display_name, "who": who.name}
    stays, may_stay = (
        N_("%(organisation)s stays a member"),
        N_("%(organisation)s can stay a member"),
    )
    return Letter(
        **mail.to(to),
        subject=Sentence(may_stay if has_lapsed else stays, words),
        paragraphs=(greeting(to), Sentence(IF_RENEWED if has_lapsed else GOES_ON, words)),
        button=(OPEN_IT, page_of(membership.organisation)),
        why=why,
    )


PERIOD_COSTS = N_("This period costs %(price)s, excluding VAT.")
YEAR_COSTS = N_("A whole year costs %(price)s, excluding VAT.")
LAST_PERIOD = Sentence(N_("It is the last period: the membership ends with it."))


def membership_renewed(
    line: RenewalLine,
    organisation: Organisation,
    tier: Bilingual,
    *,
    to: Person,
    is_last: bool = False,
) -> Letter:
    """Tell a member that its membership goes on, and its price; it may be no whole year."""
    words = {
        "organisation": organisation.display_name, "tier": tier, "first": line.from_on,
        "last": day_before(line.to_on),
    }  # fmt: skip
    text = YEAR_COSTS if is_last or line.to_on < months_after(line.from_on, 12) else PERIOD_COSTS
    costs = Sentence(text, {"price": Money(line.price_ore or 0)})
    return Letter(
        **mail.to(to),
        subject=Sentence(N_("The membership of %(organisation)s goes on"), words),
        paragraphs=(
            greeting(to),
            Sentence(N_("The membership of %(organisation)s is renewed: %(tier)s, from %(first)s to"
                        " %(last)s. Thank you for being with us."), words),
            *([LAST_PERIOD] if is_last else []),
            *([costs] if line.price_ore else []),
            Sentence(N_("There you see what it brings, what of it is used, and how it can be"
                        " changed or ended.")),
        ),
        button=(OPEN, page_of(organisation)),
        why=WHY,
    )  # fmt: skip


TELL_US = Sentence(N_("Tell us if it should go on, or if it should end."))
ASKED = Sentence(
    N_("You have asked us about it already. We owe you the answer; you need do nothing.")
)
#: Subject and explanation, by status change.
STATUS_CHANGES = {
    MembershipTurn.RENEWAL_DUE: (
        N_("The membership of %(organisation)s is due for renewal"),
        N_("The last period of its membership is over. It still counts until %(until)s."),
    ),
    MembershipTurn.LAPSED: (
        N_("The membership of %(organisation)s has lapsed"),
        N_("It was not renewed, and counts no longer. Until %(until)s it can be taken up again with"
           " the same number: tell us, and we renew it."),
    ),
    MembershipTurn.REINSTATED: (
        N_("The membership of %(organisation)s counts again"),
        N_("Everything that it brings is open to you as before."),
    ),
    MembershipTurn.OVER: (
        N_("The membership of %(organisation)s is over"),
        N_("Its last day was %(until)s. Thank you for the time with us; you are welcome back."),
    ),
}  # fmt: skip


def status_changed(
    turn: MembershipTurn,
    organisation: Organisation,
    until: date | None,
    *,
    has_asked: bool = False,
    to: Person,
) -> Letter:
    """Tell a member what became of its membership; `until` is a last day.

    Who `has_asked` to go on is not told to ask.
    """
    subject, meaning = STATUS_CHANGES[turn]
    if turn is MembershipTurn.LAPSED and until is None:
        meaning = N_("The membership has lapsed. Whoever joins again gets a new number.")
    then = ASKED if has_asked else TELL_US if turn is MembershipTurn.RENEWAL_DUE else None
    words = {"organisation": organisation.display_name, "until": until}
    return Letter(
        **mail.to(to),
        subject=Sentence(subject, words),
        paragraphs=(greeting(to), Sentence(meaning, words), *([then] if then else [])),
        button=(OPEN, page_of(organisation)),
        why=WHY,
    )


def lapses_soon(
    organisation: Organisation, lapses: date, *, has_asked: bool = False, to: Person
) -> Letter:
    """Tell a member that was not renewed how long it still counts, and what ends then."""
    words = {"organisation": organisation.display_name, "until": day_before(lapses)}
    return Letter(
        **mail.to(to),
        subject=Sentence(N_("The membership of %(organisation)s lapses after %(until)s"), words),
        paragraphs=(
            greeting(to),
            Sentence(N_("It has not been renewed. What it brings ends with it: prices and places"
                        " for members, votes, and seats that are held for %(organisation)s."),
                     words),
            ASKED if has_asked else TELL_US,
        ),
        button=(OPEN, page_of(organisation)),
        why=WHY,
    )  # fmt: skip
