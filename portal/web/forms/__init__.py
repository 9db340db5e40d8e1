"""Forms: the base of each, and the fields that we add."""
