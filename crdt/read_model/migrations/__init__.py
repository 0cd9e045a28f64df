"""Brings derived tables of an older format to the present one, while the store is idle.

Read first: `older_texts`.
"""
