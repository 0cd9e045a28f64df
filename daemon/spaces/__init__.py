"""Manages shared spaces: graphs that several people edit, beside the personal one.

Each space is a small home with its own identity, so it contains no key or name from the
personal space. `spaces` opens and deletes them. `coordinator` makes this device's
spaces match the `records` in the personal space. Each space syncs by the ordinary code
in `daemon.sync`.

Read first: `spaces`, then `coordinator`.
"""
