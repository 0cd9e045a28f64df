"""Reads Markdown exports of a format that is no longer written.

Read first: `legacy_export`.
"""
