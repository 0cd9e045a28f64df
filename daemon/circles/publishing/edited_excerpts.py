"""Records which excerpts their author has edited, and a hash of the note at that time.

An edited excerpt differs from the note's prose although the note has not changed. The
hashes that distinguish the two cases are fields of the shared state node: they reach
all of the person's devices, and no member.
"""

import hashlib
from typing import Final

from consensus.records.contribution import Reference
from crdt.graph.records import Metadata

_DIGITS: Final = 8


def digest_of(excerpt: str, text: str) -> str:
    """Return the hash of an excerpt, followed by the hash of its source text."""
    return short_hash(excerpt) + short_hash(text)


def is_digest_of(digest: str, excerpt: str) -> bool:
    """Whether an (excerpt, source text) hash pair was made from `excerpt`."""
    return digest[:_DIGITS] == short_hash(excerpt)


def with_excerpt(digest: str, excerpt: str) -> str:
    """Replace the excerpt's half of an (excerpt, source text) hash pair."""
    return short_hash(excerpt) + digest[_DIGITS:]


def decode_edit(fields: Metadata, post: Reference, excerpt: str) -> str | None:
    """Return a post's (excerpt, source text) hash pair from the shared state node's
    `fields`; None unless its author edited `excerpt`.
    """
    digest = fields.get(_name(post))
    return digest if isinstance(digest, str) and is_digest_of(digest, excerpt) else None


def encode_edit(post: Reference, digest: str | None) -> Metadata:
    """Return the shared state field that marks a post's excerpt as edited, or clears
    the mark if `digest` is None.
    """
    return {_name(post): digest}


def _name(post: Reference) -> str:
    return f"excerpt.{post[:10].hex()}"


def short_hash(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()[:_DIGITS]
