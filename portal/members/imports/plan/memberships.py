"""What a row would do about a membership."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date, timedelta

from portal.core.alphabet import name_key
from portal.core.wording import N_, Bilingual, Sentence
from portal.members.imports.plan.existing_records import OrganisationRecord, PeriodRecord
from portal.members.imports.plan.row_plan import RowPlan
from portal.members.imports.reader.fields import INVOICE_FIELDS
from portal.members.imports.reader.values import NOTHING
from portal.members.imports.reader.vocabulary import comma_list
from portal.members.memberships.rules.applications import first_period
from portal.members.memberships.service.memberships import has_lost_number
from portal.models import ImportVerdict, MembershipTier

DAY = timedelta(days=1)
#: What a list says of a membership.
STATED = {"tier", "from_on", "last_on", "left_on"}

NO_MEMBER = Sentence(N_("A membership needs an organisation. Say which in this row."))
NO_TIER = Sentence(N_("Say which kind of membership it is."))
NO_TIERS = Sentence(
    N_("There is no kind of membership yet. Add one under Administration, Kinds of membership, and"
       " check the list again.")
)  # fmt: skip
NO_SUCH_TIER = N_(
    "There is no kind of membership called “%(typed)s”. Write one of these: %(words)s. Or say under"
    " “Change the columns” which one it is."
)
SEVERAL_TIERS = Sentence(
    N_("Several kinds of membership are called so. Write the code of the one.")
)
ANOTHER_TIER = Sentence(
    N_("It is a member of another kind already. Change that on the page of its membership.")
)
NO_FIRST = Sentence(N_("Say on which day the membership begins."))
BACKWARDS = Sentence(N_("The last day must come after the first."))
OVERLAPS = N_(
    "This period overlaps another that is here already: %(first)s to %(last)s. Change that one on"
    " the page of its membership."
)
STARTS = N_("%(organisation)s becomes a member: %(tier)s, %(first)s to %(last)s")
GOES_ON = N_("%(organisation)s stays a member: %(tier)s, %(first)s to %(last)s")
NO_INVOICES = N_(
    "%(organisation)s is no member, or is leaving: where its invoices go is not taken from a list."
)
LEAVES = N_("%(organisation)s resigned: its last day as a member is %(last)s")
CAME_BACK = N_("%(organisation)s left on %(last)s and came back later: it stays a member.")
HAS_LEFT = N_(
    "The membership of %(organisation)s ends or has ended: only a row with a first day of its own"
    " begins a new one."
)
RAN_OUT = N_(
    "The membership of %(organisation)s ran out on %(last)s: only a row with a later first day"
    " makes it a member again."
)
BEGINS_LATER = N_(
    "The membership of %(organisation)s begins on %(first)s here. A list does not change that."
)
STAYS_ENDED = N_(
    "The membership of %(organisation)s ends or has ended. A list does not take that back."
)
LEFT_OTHERWISE = N_(
    "The membership of %(organisation)s has another last day already. A list does not change that."
)


def plan_membership(plan: RowPlan) -> None:
    """See which periods of membership a row would add, and whether it ends one."""
    fields, company = plan.values.fields, plan.company
    stated = STATED & fields.keys()
    if company is None:
        if stated and not plan.findings:
            plan.add_error("tier", NO_MEMBER)
        elif "tier" in fields:
            find_tier(plan, fields["tier"])  # the second fault of a row is told with the first
    elif "left_on" in fields and company.periods and not begins_later(plan, company):
        plan_resignation(plan, company, fields["left_on"])
    elif stays_ended(plan, company):
        plan.add_step(ImportVerdict.SAME, HAS_LEFT, organisation=company.name)
    elif stated or plan.defaults.get("tier"):
        plan_periods(plan, company)
    if company:
        plan_invoices(plan, company)


def begins_later(plan: RowPlan, company: OrganisationRecord) -> bool:
    """Tell whether a row gives a period, with its kind, that lies behind all that is here."""
    fields = plan.values.fields
    if "from_on" not in fields or not (fields.get("tier") or plan.defaults.get("tier")):
        return False
    known_until = max(*(each.to_on for each in company.periods), *company.endings, date.min)
    return bool(known_until <= fields["from_on"])


def stays_ended(plan: RowPlan, company: OrganisationRecord) -> bool:
    """Tell whether a row gives a former member a kind of membership, but no first day."""
    fields = plan.values.fields
    has_kind = bool(fields.get("tier") or plan.defaults.get("tier"))
    live = [each for each in company.periods if each.live]
    if company.is_member and has_kind and "from_on" not in fields:
        return has_lost_number(live, plan.records.today)
    is_former = bool(company.periods) and not company.is_member
    return is_former and has_kind and "from_on" not in fields


def plan_invoices(plan: RowPlan, company: OrganisationRecord) -> None:
    """See whether the invoices of a member would go elsewhere."""
    if not (company.is_member or plan.periods):
        if set(INVOICE_FIELDS) & plan.values.fields.keys():
            plan.add_step(ImportVerdict.SAME, NO_INVOICES, organisation=company.name)
        return
    for key in INVOICE_FIELDS:
        before, after = company.invoices.get(key, ""), plan.values.fields.get(key)
        if after and after != before:
            plan.invoices[key] = after
            plan.add_change(company.name, key, before, after=after)


def plan_resignation(plan: RowPlan, company: OrganisationRecord, last: date) -> None:
    """See whether a membership that is here would end; one that ended stays as it is."""
    if not company.is_member:
        if last + DAY not in company.endings:
            plan.add_step(ImportVerdict.SAME, LEFT_OTHERWISE, organisation=company.name)
    elif joins_after(company, last):
        plan.add_step(ImportVerdict.SAME, CAME_BACK, organisation=company.name, last=last)
    else:
        plan.ends_on = last + DAY
        plan.add_step(ImportVerdict.CHANGED, LEAVES, organisation=company.name, last=last)


def joins_after(company: OrganisationRecord, day: date) -> bool:
    """Tell whether a period that is no renewal begins after a day."""
    live = [each for each in company.periods if each.live]
    ends = {each.to_on for each in live}
    return any(each.from_on > day and each.from_on not in ends for each in live)


def plan_periods(plan: RowPlan, company: OrganisationRecord) -> None:
    """See which periods are not here yet. Without a last day, who is a member stays one."""
    fields, defaults, today = plan.values.fields, plan.defaults, plan.records.today
    last = fields.get("left_on") or fields.get("last_on")
    running = [each for each in company.periods if each.live and each.to_on > today]
    if running and not last:
        compare_running(plan, company, running[-1])
        return
    tier = find_tier(plan, fields.get("tier") or defaults.get("tier"))
    default_day = defaults.get("from_on")
    first = fields.get("from_on") or (date.fromisoformat(default_day) if default_day else None)
    if tier is None:
        return
    if not first:
        plan.add_error("from_on", NO_FIRST)
    elif last and last < first:
        plan.add_error("last_on", BACKWARDS)
    elif not last and (end := lapse_to_keep(plan, company, tier)):
        plan.add_step(ImportVerdict.SAME, RAN_OUT, organisation=company.name, last=end - DAY)
    else:
        spans = [(first, last + DAY)] if last else spans_until(today, first, tier, company=company)
        add_periods(plan, company, tier, spans=spans)
        if last and "left_on" in fields and not plan.findings:
            plan.ends_on = last + DAY
            plan.add_step(ImportVerdict.NEW, LEAVES, organisation=company.name, last=last)


def lapse_to_keep(plan: RowPlan, company: OrganisationRecord, tier: MembershipTier) -> date | None:
    """Return when the periods ran out, if a row's first day is older and no renewal would do."""
    live, today = [each for each in company.periods if each.live], plan.records.today
    end = max((each.to_on for each in live), default=date.min)
    if plan.values.fields.get("from_on", end) >= end:
        return None
    _begins, renewed_until = first_period(tier.year, end)
    return end if renewed_until <= today or has_lost_number(live, today) else None


def compare_running(plan: RowPlan, company: OrganisationRecord, period: PeriodRecord) -> None:
    """Say so if a row gives a member another kind, or an earlier first day than it has here."""
    tier = find_tier(plan, plan.values.fields["tier"]) if "tier" in plan.values.fields else None
    if tier and tier.code != period.code:
        plan.add_error("tier", ANOTHER_TIER)
    first = min(each.from_on for each in company.periods)
    if plan.values.fields.get("from_on", first) < first:
        plan.add_step(ImportVerdict.SAME, BEGINS_LATER, organisation=company.name, first=first)


def find_tier(plan: RowPlan, name: str | None) -> MembershipTier | None:
    """Find the kind of membership that a row names, by its code or by its name."""
    tiers = plan.records.tiers
    if not name or not tiers:
        plan.add_error("tier", NO_TIER if tiers else NO_TIERS)
        return None
    code = plan.defaults.get("tiers", {}).get(name_key(name))
    matches = [tier for tier in tiers if tier.code == code] or tiers_called(name, tiers)
    if len(matches) == 1:
        return matches[0]
    words = comma_list([Bilingual.of(tier, "name") for tier in tiers])
    unknown = Sentence(NO_SUCH_TIER, {"typed": name, "words": words})
    plan.add_error("tier", SEVERAL_TIERS if matches else unknown)
    return None


def tiers_called(name: str, tiers: Sequence[MembershipTier]) -> Sequence[MembershipTier]:
    """Return the kinds of membership of a name; a code names one alone."""
    matching = [
        tier
        for tier in tiers
        if name_key(name) in map(name_key, (tier.code, tier.name_en, tier.name_nb))
    ]
    return [tier for tier in matching if tier.code == name.casefold()] or matching


def unknown_tiers(cells: Iterable[str], tiers: Sequence[MembershipTier]) -> Mapping[str, str]:
    """Return the words of a column that name no kind of membership, each in one spelling."""
    words = {name_key(cell): cell for cell in sorted(cells) if cell.casefold() not in NOTHING}
    return {key: word for key, word in words.items() if len(tiers_called(word, tiers)) != 1}


def spans_until(
    today: date, first: date, tier: MembershipTier, *, company: OrganisationRecord
) -> Iterator[tuple[date, date]]:
    """Return the years that are over as one period, and the one that runs."""
    first = max([first, *(each.to_on for each in company.periods if each.live)])
    begins, ends = first_period(tier.year, first)
    while ends <= today:
        begins, ends = first_period(tier.year, ends)
    if first < begins:
        yield first, begins
    yield begins, ends


def passes_the_end(
    plan: RowPlan, company: OrganisationRecord, periods: Sequence[PeriodRecord]
) -> bool:
    """Tell whether a row lets a membership that was ended go on as if it had not been."""
    goes_on = "left_on" not in plan.values.fields and periods[-1].to_on > plan.records.today
    is_old = any(periods[0].from_on < end for end in company.endings)
    return goes_on and is_old and not company.is_member


def add_periods(
    plan: RowPlan,
    company: OrganisationRecord,
    tier: MembershipTier,
    *,
    spans: Iterable[tuple[date, date]],
) -> None:
    """See whether periods are here already, or would fit with those that are."""
    periods = [PeriodRecord(code=tier.code, from_on=first, to_on=after) for first, after in spans]
    if passes_the_end(plan, company, periods):
        plan.add_step(ImportVerdict.SAME, STAYS_ENDED, organisation=company.name)
        return
    had = {(each.code, each.from_on, each.to_on) for each in company.periods}
    if all((each.code, each.from_on, each.to_on) in had for each in periods):
        return
    first, after = periods[0].from_on, periods[-1].to_on
    live = [each for each in company.periods if each.live]
    in_ended = not company.is_member and any(first < end for end in company.endings)
    held = company.periods if in_ended else live
    if under := next((each for each in held if first < each.to_on and each.from_on < after), None):
        here = {"first": under.from_on, "last": under.to_on - DAY}
        plan.add_error("from_on", Sentence(OVERLAPS, here))
        return
    plan.periods = periods
    earlier = (each for each in company.periods if each.live and each.from_on <= first)
    latest = max(earlier, key=lambda each: each.from_on, default=None)
    goes_on = company.is_member and not has_lost_number(live, first)
    keeps_tier = goes_on and latest is not None and latest.code == tier.code
    plan.begins = "" if keeps_tier else tier.code
    verdict, text = (ImportVerdict.CHANGED, GOES_ON) if goes_on else (ImportVerdict.NEW, STARTS)
    values = {"tier": Bilingual.of(tier, "name"), "first": first, "last": after - DAY}
    plan.add_step(verdict, text, organisation=company.name, **values)
