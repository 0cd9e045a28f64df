"""Remembers which names of unposted notes a person sends to a circle as plain words.

The choice and each name have a field in the shared state node, under a keyed hash.
Rule: a name counts as allowed only after a preview has listed it.
"""

from collections.abc import Mapping
from unicodedata import normalize

import msgspec

from crdt.graph.records import Metadata
from crdt.ids import NodeKey
from crdt.roster.circle_keys import CircleIdentity


class LinkNames(msgspec.Struct, frozen=True):
    """The choices in one circle; `fields` are those of the shared state node."""

    identity: CircleIdentity
    fields: Metadata

    @property
    def are_sent(self) -> bool:
        return self.choice("") is True

    def choice(self, name: str) -> bool | None:
        """Return whether a name was ticked or left out; None if it is new."""
        value = self.fields.get(self._field(name))
        return value if isinstance(value, bool) else None

    def allows(self, name: str) -> bool:
        return self.are_sent and self.choice(name) is True

    def offers(self, name: str) -> bool:
        """Whether a preview shows a name in its texts: a new one starts ticked."""
        return self.are_sent and self.choice(name) is not False

    def changes(self, names: Mapping[str, bool], *, send: bool | None) -> Metadata:
        """Return the fields that store new choices. None keeps `are_sent`."""
        is_on = self.are_sent if send is None else send
        chosen = {**names, "": True} if is_on else {"": None}
        return {self._field(name): each for name, each in chosen.items()}

    def after(self, names: Mapping[str, bool], *, send: bool | None) -> LinkNames:
        """Return the choices as they are once `changes` are stored."""
        return LinkNames(
            self.identity, {**self.fields, **self.changes(names, send=send)}
        )

    def _field(self, name: str) -> str:
        # No key has a tab, so this is the reference of no note.
        hashed = self.identity.reference(NodeKey(f"\t{folded_name(name)}"))
        return f"named.{hashed[:8].hex()}"


def folded_name(name: str) -> str:
    return normalize("NFC", name).casefold()
