"""Makes a new shared space, with a person and keys of its own."""

import asyncio
import secrets
from typing import TypeVar

from crdt.ids import format_id
from crdt.keys.crypto import KEY_BYTES
from crdt.keys.identity import DEVICE_RANDOMNESS_BYTES, check_name, new_identity
from crdt.keys.phrase import ENTROPY_BYTES, marked_as_shared, new_phrase
from crdt.keys.space_keys import new_space_keys
from crdt.roster.member_names import check_member, name_of_device
from daemon.home.home_exchange import NewDevice, write_device
from daemon.home.setup import Secrets
from daemon.spaces.spaces import SharedSpace, SharedSpaces

Served = TypeVar("Served")


async def found_shared_space(
    spaces: SharedSpaces[Served], name: str, member: str, device: str | None
) -> tuple[SharedSpace[Served], str]:
    """Return a new space and its 24 words. Raises a `RefusedError`."""
    entropy = marked_as_shared(secrets.token_bytes(ENTROPY_BYTES))
    identity = new_identity(
        entropy,
        secrets.token_bytes(DEVICE_RANDOMNESS_BYTES),
        person_name=check_name(name, "name").strip(),
        device_name=name_of_device(check_member(member), device),
    )
    keys = new_space_keys(secrets.token_bytes(KEY_BYTES))
    spaces.check_room()
    async with spaces.unfinished() as folder:
        made = NewDevice(Secrets(identity, keys), statements=(), addresses=())
        await asyncio.to_thread(write_device, folder, spaces.key, made, 0)
        return await spaces.add(format_id(keys.space_id), folder), new_phrase(entropy)
