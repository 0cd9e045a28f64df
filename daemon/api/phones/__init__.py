"""Serves phones: the page as an installed app, which has no key of the space.

Their routes are in `daemon.api.access`. Read first: `companions`, then `link`.
"""
