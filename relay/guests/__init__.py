"""Serves the rounds in which guests of open circles vote, and their reports.

Specification: docs/protocol/guests.md. Read first: `guests`.
"""
