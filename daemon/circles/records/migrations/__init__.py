"""Converts the records that earlier releases have signed.

Read first: `hidden_posts`.
"""
