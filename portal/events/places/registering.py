"""Former home of registering people."""

from portal.events.service.registrations import register_delegates as register

__all__ = ["register"]
