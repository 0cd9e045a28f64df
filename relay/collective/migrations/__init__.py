"""Converts a collective map that is stored in an earlier form.

Read first: `flat_cells`.
"""
