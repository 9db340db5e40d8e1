"""The form about what two have to agree on."""

from dataclasses import asdict
from typing import Self

from flask_babel import lazy_gettext as _
from wtforms import BooleanField, HiddenField, SelectMultipleField
from wtforms.fields import SelectChoice
from wtforms.widgets import CheckboxInput, ListWidget

from portal.members.memberships.queries import two_person_rule
from portal.members.memberships.service.two_person_rule import ByTwo
from portal.platform.language import localized_text
from portal.web.forms.form import Form


class ByTwoForm(Form):
    """What nobody of the staff decides alone."""

    exclusions = BooleanField(_("Two people decide that a member is excluded"))
    applications = BooleanField(_("Two people approve every application for membership"))
    kinds = SelectMultipleField(
        _("Two people approve applications for these kinds of membership"),
        description=_(
            "Two also confirm a list that is imported, where it makes such members. Nobody gives a"
            " member such a kind by hand: it asks for it, and two agree."
        ),
        widget=ListWidget(prefix_label=False),
        option_widget=CheckboxInput(),
    )
    ticked_before = HiddenField()
    stored: ByTwo

    @classmethod
    def about(cls, *_subjects: object) -> Self:
        """Show what holds now."""
        tiers = two_person_rule.tiers()
        stored = ByTwo(
            exclusions=two_person_rule.exclusion_takes_two(),
            applications=two_person_rule.every_application(),
            kinds=[tier.code for tier in tiers if tier.two_approve],
        )
        form = cls(data=asdict(stored) | {"ticked_before": " ".join(sorted(ticks_of(stored)))})
        form.stored = stored
        form.kinds.choices = [
            SelectChoice(tier.code, localized_text(tier, "name")) for tier in tiers
        ]
        return form

    def chosen_rule(self) -> ByTwo:
        """Return what is ticked on the page or holds now, but for ticks that were taken away.

        A kind that was made since it was opened, and a colleague's tick, stay as they are.
        """
        sent = ByTwo(
            exclusions=self.exclusions.data,
            applications=self.applications.data,
            kinds=self.kinds.data or (),
        )
        ticked, before = ticks_of(sent), set((self.ticked_before.data or "").split())
        ticks = (ticks_of(self.stored) | ticked) - (before - ticked)
        return ByTwo(
            exclusions="exclusions" in ticks,
            applications="applications" in ticks,
            kinds={each.value for each in self.kinds.choices if f"kind:{each.value}" in ticks},
        )


def ticks_of(rule: ByTwo) -> set[str]:
    """Name each box that a rule has ticked."""
    switches = {name for name in ("exclusions", "applications") if getattr(rule, name)}
    return switches | {f"kind:{code}" for code in rule.kinds}
