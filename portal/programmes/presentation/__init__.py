"""Formatting of figures and reports."""
