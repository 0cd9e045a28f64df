"""Upgrades a home whose store has an older format, before the store is opened.

Read first: `upgrade`.
"""
