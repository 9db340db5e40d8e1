"""Services of the programmes: one function for each user action."""
