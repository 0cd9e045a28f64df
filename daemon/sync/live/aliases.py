"""Hides the client ids of editors here from other devices.

A client id belongs to the device that first stored a change with it. If another device
learned the id of an editor before the editor's first change, it could take the id, and
what the person types would be refused. So other devices see an alias of each editor.
"""

import re
from collections.abc import Collection, Iterable
from hashlib import blake2b
from typing import Final

from msgspec.structs import replace

from daemon.sync.live.y_protocol import YPresence

SECRET_BYTES: Final = 32
_CLIENT_BYTES: Final = 8
_ALIAS_BYTES: Final = 4
"""Yjs chooses client ids of this size, too."""
_POSITION_OR_NUMBER: Final = re.compile(
    r'client\\*": *[0-9]+, *\\*"clock\\*": *[0-9]+|[0-9]+'
)
"""The id of a character in JSON, also if that is a string within JSON; or a number."""


def alias_of(client: int, secret: bytes) -> int:
    """Return the alias of an editor's client id; reversing it requires the secret."""
    encoded = client.to_bytes(_CLIENT_BYTES)
    return int.from_bytes(
        blake2b(encoded, digest_size=_ALIAS_BYTES, key=secret).digest()
    )


def hide_clients(
    presences: Iterable[YPresence], editors: Collection[int], secret: bytes
) -> list[YPresence]:
    """Return the presences with aliases instead of the client ids of `editors`.

    Some editors repeat client ids in their states, so they are replaced there, too. But
    a cursor stands beside a character, which (client id, clock) identifies. These stay:
    the character would not be found otherwise, and its author has used the id already.
    """
    aliases = {str(client): str(alias_of(client, secret)) for client in editors}

    def hide(found: re.Match[str]) -> str:
        return aliases.get(found[0], found[0])

    return [
        replace(
            each,
            client=alias_of(each.client, secret),
            state=each.state and _POSITION_OR_NUMBER.sub(hide, each.state),
        )
        for each in presences
    ]
