"""Presentation of events, prices and places: text for people, data for machines."""
