"""Services for events, tickets, quotas and places."""
