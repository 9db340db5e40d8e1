"""Forms for those who bind a member: give notice, ask for another year or another kind."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, Self

from flask_babel import gettext, lazy_gettext as _
from wtforms import BooleanField, HiddenField, RadioField
from wtforms.fields import SelectChoice
from wtforms.validators import InputRequired, ValidationError

from portal.members.accounts.forms import throttling
from portal.members.accounts.forms.fields import text_field
from portal.members.memberships.queries import tier_requests
from portal.members.memberships.rules import periods
from portal.members.memberships.service.tier_requests import RequestedTier
from portal.models import Membership, MembershipTier, TierRequestTakes
from portal.platform import cluster
from portal.platform.auth.who import current_actor, request_time
from portal.platform.language import day, localized_text
from portal.platform.money import amount
from portal.platform.versions import short_hash
from portal.web.forms.form import BlankForm, Form
from portal.web.forms.words import WordField

CHANGED = _("The price has changed since you opened this page. Read it once more, then send.")


class ResignForm(BlankForm):
    """Give notice for a member."""

    why = text_field(
        _("Why do you leave?"),
        InputRequired(_("Write a line about why.")),
        most=1000,
        description=_("We read it to learn from it. Nobody else but your own people does."),
    )
    sure = BooleanField(_("Yes, we give notice"), [InputRequired(_("Tick this if you mean it."))])
    shown = HiddenField()


class StayForm(BlankForm):
    """Take back the end of a membership that was on the screen."""

    shown = HiddenField()


class AskForm(Form):
    """Ask for another year, or for another kind of membership."""

    tier = RadioField(_("Which kind of membership?"), [InputRequired(_("Choose a kind."))])
    takes = RadioField(
        _("From when?"), [InputRequired(_("Choose one."))], coerce=WordField(TierRequestTakes)
    )
    message = text_field(_("What should we know about it?"), most=1000)
    shown = HiddenField()
    begins_on: Any = None
    #: By kind, a hash of its prices: today and in the next period.
    marks: Mapping[str, str] = {}

    @classmethod
    def about(cls, membership: Membership) -> Self:
        """Offer the kinds with what a year costs this organisation, and the days that can be."""
        today = cluster.today(now=request_time())
        form = cls()
        current = periods.period_on(membership.periods, today)
        present = current.tier_id if current else None
        form.every_tier = [t for t in cluster.tiers() if t.open_to_apply or t.id == present]
        form.begins_on = periods.changes_on(membership.periods, today=today, grace=cluster.grace())
        costs = tier_requests.prices(membership.organisation, day=form.begins_on)
        running = periods.period_covering(membership.periods, today)
        at_once = tier_requests.prices(membership.organisation, day=today) if running else costs
        form.tier.choices = [
            SelectChoice(
                str(tier.id), form.label_of(tier, at_once.get(tier.id), costs.get(tier.id))
            )
            for tier in form.every_tier
        ]
        form.marks = {
            str(tier.id): short_hash(tier.id, at_once.get(tier.id), costs.get(tier.id))
            for tier in form.every_tier
        }
        form.shown.render_kw = {"value": " ".join(form.marks.values())}
        form.takes.choices = list(form.moments(running=running))
        if not form.is_submitted():
            form.tier.data = str(present) if present else None
            form.takes.data = TierRequestTakes.NEXT_PERIOD
        return form

    every_tier: Sequence[MembershipTier] = ()

    def label_of(self, tier: MembershipTier, at_once: int | None, next_period: int | None) -> str:
        """Name a kind with its price; with both, where the next period has another."""
        label = tier_with_price(tier, at_once)
        if next_period == at_once:
            return label
        cost = gettext("Ask us about the price.") if next_period is None else cost_of(next_period)
        later = gettext("From %(day)s: %(amount)s", day=day(self.begins_on), amount=cost)
        return f"{label} · {later}"

    def moments(self, *, running: object) -> Iterator[SelectChoice]:
        """Yield the choices for the start: at once only where a period runs."""
        label = gettext("With the next period, from %(day)s", day=day(self.begins_on))
        yield SelectChoice(TierRequestTakes.NEXT_PERIOD, label)
        if running:
            yield SelectChoice(TierRequestTakes.AT_ONCE, _(TierRequestTakes.AT_ONCE.label))

    def validate_tier(self, field: RadioField) -> None:
        """Require that the page showed the chosen kind with its present prices."""
        mark = self.marks.get(field.data)
        if mark and self.shown.data and mark not in self.shown.data.split():
            raise ValidationError(str(CHANGED))

    def read(self) -> None:
        """Count the letter."""
        super().read()
        if self.accepted:
            throttling.count_letter_to_staff(current_actor().id)

    def requested_tier(self) -> RequestedTier:
        """Return the answers as the service takes them."""
        chosen: dict[str, MembershipTier] = {str(tier.id): tier for tier in cluster.tiers()}
        return RequestedTier(
            tier=chosen[str(self.tier.data)],
            takes=self.takes.data,
            message=self.message.data or "",
        )


def tier_with_price(tier: MembershipTier, price_ore: int | None) -> str:
    """Name a kind with what a year of it costs."""
    name = localized_text(tier, "name")
    return name if price_ore is None else f"{name} · {cost_of(price_ore)}"


def cost_of(price_ore: int) -> str:
    """Say what a year costs."""
    cost = gettext("%(amount)s a year", amount=amount(price_ore)) if price_ore else _("Free")
    return str(cost)
