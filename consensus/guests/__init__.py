"""Guests of an open circle: their link, codes and votes, and the report with them.

Specification: docs/protocol/guests.md. Read first: `signed`, then `report`.
"""
