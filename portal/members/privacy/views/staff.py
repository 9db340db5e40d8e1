"""Pages on which staff answer requests about people's data, and clear what is old."""

from uuid import UUID

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.members.accounts.approval_messages import recheck_message
from portal.members.accounts.policy import administrator, membership_staff
from portal.members.accounts.queries import cluster
from portal.members.blueprint import bp
from portal.members.privacy import consents, erasure, policy, retention_runs, service
from portal.members.privacy.forms import (
    AnnounceForm,
    CountForm,
    EnterForm,
    EraseForm,
    PeriodsForm,
    StepForm,
)
from portal.members.privacy.queries import namesakes, requests
from portal.members.privacy.retention.periods import change_periods
from portal.members.privacy.retention.rules import BY_KEY, RULES
from portal.members.privacy.rules import outdated_count
from portal.members.privacy.workflow import CLEARING, REQUEST
from portal.models import Actor, Cluster, PageRevision, PrivacyRequest, RetentionRun, RunState
from portal.platform import audit, mail, personal_data
from portal.web.access import allows, current_actor, request_time, sees, signed_in
from portal.web.flashes import warn_of_unreached
from portal.web.forms.form import Form

STEPS = {
    "check": service.check_identity,
    "extend": service.extend_deadline,
    "refuse": service.refuse_request,
    "strike": service.strike_request,
    "finish": service.finish_request,
}


@bp.get("/admin/privacy")
@signed_in(may=membership_staff)
def privacy_requests() -> ResponseReturnValue:
    """List what people ask about their data, the first due first."""
    everything = request.args.get("show") == "all"
    page = requests.queue(everything, request.args.get("mark"), actor=current_actor())
    return render_template(
        "members/privacy/queue.html", found=page, everything=everything, now=request_time()
    )


@bp.route("/admin/privacy/new", methods=["GET", "POST"])
@signed_in(may=membership_staff, form=EnterForm)
def enter_privacy_request(form: EnterForm) -> ResponseReturnValue:
    """Write down what somebody asked by letter or by phone."""
    if not form.accepted:
        return form.page("members/privacy/enter.html")
    row = service.enter_request(
        form.email.data,
        form.kind.data,
        form.wish.data or "",
        received_at=form.received_at(),
        actor=current_actor(),
        now=request_time(),
    )
    return redirect(url_for(".privacy_request", id=row.id))


@bp.get("/admin/privacy/<uuid:id>")
@allows(policy.handles_request, on=requests.request)
def privacy_request(row: PrivacyRequest) -> ResponseReturnValue:
    """Show a request, what would be erased, and what can be done next."""
    actor, now = current_actor(), request_time()
    moves = [move.name for move in REQUEST.open_to(row, actor=actor)]
    return render_template(
        "members/privacy/request.html",
        row=row,
        moves=moves,
        may_extend=row.closed_at is None and row.extended_at is None and now < row.due_at,
        preview=erasure_preview(row),
        timeline=audit.timeline(row, request.args.get("mark"), internal=True),
    )


def erasure_preview(row: PrivacyRequest) -> list[tuple[personal_data.DataCategory, int]]:
    """Return what there was of somebody when it was counted, by what becomes of it."""
    order = list(personal_data.Erasure)
    known = ((personal_data.CATEGORIES.get(key), number) for key, number in row.preview.items())
    there = [(category, number) for category, number in known if category]
    return sorted(there, key=lambda each: order.index(each[0].on_erasure))


def request_at(id: UUID, _move: str, *, actor: Actor) -> PrivacyRequest:
    """Find the request that a step is about."""
    return requests.request(id, actor=actor)


@bp.route(
    "/admin/privacy/<uuid:id>/<any('check', 'extend', 'refuse', 'strike', 'finish'):move>",
    methods=["GET", "POST"],
)
@allows(policy.handles_request, on=request_at, form=StepForm)
def step_privacy_request(row: PrivacyRequest, form: StepForm) -> ResponseReturnValue:
    """Take a request one step further, and say how or why."""
    move = (request.view_args or {})["move"]
    if not form.accepted:
        closed = service.why_closed(row, move, actor=current_actor(), now=request_time())
        return form.ask(move).page("members/privacy/step.html", row=row, move=move, closed=closed)
    STEPS[move](row, form.words.data or "", actor=current_actor(), now=request_time())
    flash(_("Saved."))
    if move != "check":  # which sends no letter
        warn_of_unreached(mail.names_not_reached([row.person.email]))
    return redirect(url_for(".privacy_request", id=row.id))


@bp.route("/admin/privacy/<uuid:id>/erase", methods=["GET", "POST"])
@allows(policy.finishes_request, on=requests.request, form=EraseForm, fresh=True)
def erase_person(row: PrivacyRequest, form: EraseForm) -> ResponseReturnValue:
    """Erase somebody, as the second of two."""
    now = request_time()
    if form.accepted:
        before = row.checked_by
        if erasure.erase_person(row, form.answer.data or "", actor=current_actor(), now=now):
            flash(_("The data is erased. One last letter says so."))
        else:
            flash(recheck_message(before), "warning")
        return redirect(url_for(".privacy_request", id=row.id))
    return form.page(
        "members/privacy/erase.html",
        row=row,
        preview=erasure_preview(row),
        obstacle=erasure.reason_against_erasure(row.person, now=now),
        has_namesake=namesakes.has_namesake(row.person),
        unreached=mail.is_unreachable(row.person.email),
    )


@bp.route("/admin/clearing", methods=["GET", "POST"])
@signed_in(may=administrator, form=CountForm)
def clearings(form: CountForm) -> ResponseReturnValue:
    """Say what is kept for how long and why, and count what is older."""
    actor = current_actor()
    if form.accepted:
        row = retention_runs.count_all(form.rules.data or (), actor=actor, now=request_time())
        return redirect(url_for(".clearing", id=row.id))
    page = requests.runs(request.args.get("mark"), actor=actor)
    return form.page("members/privacy/clearings.html", found=page, rules=RULES)


@bp.route("/admin/clearing/periods", methods=["GET", "POST"])
@allows(policy.sets_periods, on=cluster.cluster, form=PeriodsForm)
def retention_periods(row: Cluster, form: PeriodsForm) -> ResponseReturnValue:
    """Say for how many years notes, figures and aid are kept."""
    if not form.accepted:
        return form.page("members/privacy/periods.html")
    change_periods(
        row,
        notes=form.note_years.data,
        figures=form.figure_years.data,
        aid=form.ledger_years.data,
        version=form.edited_version.data,
        actor=current_actor(),
        now=request_time(),
    )
    flash(_("Saved. Check that your privacy notice names the same periods."), "good")
    return redirect(url_for(".clearings"))


@bp.get("/admin/clearing/<uuid:id>")
@sees(on=requests.run)
def clearing(row: RetentionRun) -> ResponseReturnValue:
    """Show a retention run: its counts, its progress and its result."""
    template = "working" if row.state is RunState.RUNNING else "clearing"
    return render_template(
        f"members/privacy/{template}.html",
        row=row,
        lines=[(BY_KEY[key], row.tallies[key]) for key in row.rules if key in BY_KEY],
        may_run=CLEARING.offers("run", row, actor=current_actor()),
        outdated=outdated_count(row, now=request_time()),
    )


@bp.post("/admin/clearing/<uuid:id>/run")
@allows(policy.runs_retention, on=requests.run, form=Form, fresh=True)
def run_clearing(row: RetentionRun, form: Form) -> ResponseReturnValue:
    """Start a retention run."""
    retention_runs.start_run(row, actor=current_actor(), now=request_time())
    return redirect(url_for(".clearing", id=row.id))


@bp.get("/admin/privacy/texts")
@signed_in(may=administrator)
def announceable_texts() -> ResponseReturnValue:
    """List the texts that everybody accepts, and whether they were asked to."""
    return render_template("members/privacy/texts.html", texts=requests.announceable_texts())


@bp.route("/admin/privacy/texts/<uuid:id>/announce", methods=["GET", "POST"])
@allows(policy.announces_revision, on=requests.current_text, form=AnnounceForm)
def announce_text(text: PageRevision, form: AnnounceForm) -> ResponseReturnValue:
    """Ask everybody to accept a text as it stands, and say what is new."""
    if not form.accepted:
        closed = consents.why_not_again(text)
        return form.page("members/privacy/announce.html", text=text, closed=closed)
    words = {name: form[name].data or "" for name in ("summary_en", "summary_nb")}
    consents.announce_text(text, **words, actor=current_actor(), now=request_time())
    flash(_("Everybody is asked at their next sign-in."))
    return redirect(url_for(".announceable_texts"))
