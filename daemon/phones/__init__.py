"""Serves phones: the page as an installed app, which has no key of the space.

What a phone may ask is decided in `daemon.api`. Read first: `companions`, then `link`.
"""
