"""Runs the rounds in which the guests of open circles vote, and serves their reports.

`guests` handles requests, `held_round` keeps one circle's round in memory, and
`writing` and `reading` access the database. The formats and the analysis are in
`consensus.guests`, and HTTP in `relay.server`.

Specification: docs/protocol/guests.md. Read first: `guests`.
"""
