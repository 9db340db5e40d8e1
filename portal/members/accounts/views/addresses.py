"""The pages about one's own addresses, and what staff mark about them."""

from uuid import UUID

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.members.accounts import policy
from portal.members.accounts.forms.addresses import AddressForm, AgainForm
from portal.members.accounts.queries import addresses as addresses_queries, email_owners, people
from portal.members.accounts.service import addresses as addresses_service
from portal.members.accounts.views.redirects import next_path
from portal.members.blueprint import bp
from portal.models import Actor, AddressClaim, EmailAddress, Person
from portal.web.access import allows, current_actor, request_time, signed_in
from portal.web.forms.form import Form, KeyedButton


@bp.get("/account/addresses")
@signed_in(may=policy.has_confirmed_email, even_barred=True)
def addresses() -> ResponseReturnValue:
    """List the addresses that somebody has, and those that wait to be proven."""
    actor = current_actor()
    return render_template(
        "members/addresses/addresses.html",
        addresses=email_owners.addresses(actor.id),
        claims=email_owners.claims(actor.id),
        resend=KeyedButton(),
        now=request_time(),
    )


@bp.route("/account/addresses/add", methods=["GET", "POST"])
@signed_in(may=policy.has_confirmed_email, form=AddressForm, fresh=True, even_barred=True)
def add_address(form: AddressForm) -> ResponseReturnValue:
    """Ask to add an address. What is shown is the same for an address of somebody else."""
    if not form.accepted:
        return form.page("members/addresses/add.html")
    actor, now = current_actor(), request_time()
    addresses_service.claim_address(
        form.email.data, after=next_path(), key=form.key.data, actor=actor, now=now
    )
    flash(_("We have sent an e-mail to %(email)s. Press its button.", email=form.email.data))
    return redirect(url_for(".addresses"))


@bp.route("/account/addresses/confirm/<token>", methods=["GET", "POST"])
@allows(policy.claims_address, on=addresses_queries.claim_by_letter, form=Form, even_barred=True)
def confirm_claim(claim: AddressClaim, form: Form) -> ResponseReturnValue:
    """Take an address as proven; mail scanners open links, so it takes a button."""
    if not form.accepted:
        return form.page("members/addresses/confirm.html", address=claim.address)
    addresses_service.confirm_claim(claim, actor=current_actor(), now=request_time())
    flash(_("The address is yours. You can sign in with it too."))
    return redirect(next_path() or url_for(".addresses"))


@bp.post("/account/addresses/claims/<uuid:id>/again")
@allows(
    policy.claims_address, on=addresses_queries.claim, form=AgainForm, fresh=True, even_barred=True
)
def claim_again(claim: AddressClaim, form: AgainForm) -> ResponseReturnValue:
    """Send the letter once more; the one before no longer works."""
    addresses_service.claim_address(
        claim.address, key=form.key.data, actor=current_actor(), now=request_time()
    )
    flash(_("We have sent you another e-mail. Use the newest one."))
    return redirect(url_for(".addresses"))


@bp.post("/account/addresses/claims/<uuid:id>/drop")
@allows(policy.claims_address, on=addresses_queries.claim, form=Form, even_barred=True)
def drop_claim(claim: AddressClaim, form: Form) -> ResponseReturnValue:
    """Do not add an address after all."""
    addresses_service.drop_claim(claim, actor=current_actor(), now=request_time())
    flash(_("The address is not added."))
    return redirect(url_for(".addresses"))


@bp.post("/account/addresses/<uuid:id>/primary")
@allows(policy.owns_address, on=addresses_queries.address, form=Form, fresh=True, even_barred=True)
def primary_address(row: EmailAddress, form: Form) -> ResponseReturnValue:
    """Be reached at another address from now on."""
    addresses_service.make_primary(row, actor=current_actor(), now=request_time())
    flash(_("From now on we reach you at %(email)s.", email=row.address))
    return redirect(url_for(".addresses"))


@bp.post("/account/addresses/<uuid:id>/remove")
@allows(policy.owns_address, on=addresses_queries.address, form=Form, fresh=True, even_barred=True)
def remove_address(row: EmailAddress, form: Form) -> ResponseReturnValue:
    """Have an address no longer."""
    addresses_service.remove_address(row, actor=current_actor(), now=request_time())
    flash(_("The address is removed."))
    return redirect(url_for(".addresses"))


@bp.get("/admin/people/<uuid:id>/addresses")
@allows(policy.looks_into_person, on=people.person)
def person_addresses(person: Person) -> ResponseReturnValue:
    """List the addresses of somebody, for staff."""
    return render_template(
        "members/addresses/person.html",
        person=person,
        addresses=email_owners.addresses(person.id),
        may_mark=addresses_service.may_mark(person.id, actor=current_actor(), now=request_time()),
    )


def address_by_id(id: UUID, address_id: UUID, _mark: str, *, actor: Actor) -> EmailAddress:
    """Find the address that staff mark."""
    return addresses_queries.address_of(id, address_id, actor=actor)


@bp.post(
    "/admin/people/<uuid:id>/addresses/<uuid:address_id>/<any('unreachable', 'reachable'):mark>"
)
@allows(policy.marks_address, on=address_by_id, form=Form)
def mark_address(row: EmailAddress, form: Form) -> ResponseReturnValue:
    """Write down whether letters to an address get through."""
    actor, now = current_actor(), request_time()
    if request.path.endswith("/unreachable"):
        addresses_service.mark_unreachable(row, "", actor=actor, now=now)
    else:
        addresses_service.mark_reachable(row, actor=actor, now=now)
    flash(_("Saved."))
    return redirect(url_for(".person_addresses", id=row.person_id))
