"""Panels that other subjects add to the page of an organisation."""

from portal.web.panels import AboutOrganisation

#: What parts of the room show on the page of an organisation that has a membership.
OF_MEMBER: list[AboutOrganisation] = []
