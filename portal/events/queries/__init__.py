"""Queries about events: for services, pages and jobs."""
