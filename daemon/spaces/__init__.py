"""Shared spaces: graphs that several people write, beside the personal one.

Each is a small home with a person of its own, so no key or name of the personal space
is in it. Read first: `spaces`, then `coordinator`, which ties them to the person.
"""
