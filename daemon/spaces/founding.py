"""Makes a new shared space, with a person and keys of its own."""

import secrets
from typing import Any
from unicodedata import category

from crdt.errors import RefusedError
from crdt.keys.crypto import KEY_BYTES
from crdt.keys.identity import DEVICE_RANDOMNESS_BYTES, check_name, new_identity
from crdt.keys.phrase import ENTROPY_BYTES, marked_as_shared, new_phrase
from crdt.keys.space_keys import new_space_keys
from crdt.roster.member_names import check_member, name_of_device
from daemon.core.home.home_exchange import NewDevice
from daemon.core.home.setup import Secrets
from daemon.spaces.coordinator import SpaceCoordinator
from daemon.spaces.installing import install_device
from daemon.spaces.open_space import RunningSpace
from daemon.spaces.person import PersonSpaces
from daemon.spaces.spaces import SharedSpace
from fractality_client.messages import message_of


async def found_shared_space(
    coordinator: SpaceCoordinator, name: str, member: str, device: str | None
) -> tuple[SharedSpace[Any], str]:
    """Return a new space and its 24 words. Raises a `RefusedError`."""
    # Something must be left without zero-width characters.
    check_name("".join(each for each in name if category(each) != "Cf"), "name")
    entropy = marked_as_shared(secrets.token_bytes(ENTROPY_BYTES))
    identity = new_identity(
        entropy,
        secrets.token_bytes(DEVICE_RANDOMNESS_BYTES),
        person_name=check_name(name, "name").strip(),
        device_name=name_of_device(check_member(member), device),
    )
    keys = new_space_keys(secrets.token_bytes(KEY_BYTES))
    made = NewDevice(Secrets(identity, keys), statements=(), addresses=())
    async with coordinator.changing() as person:
        person.spaces.check_room()
        space = await install_device(person.spaces, made, 0)
        person.state.of(space.id).spreads = True
    return space, new_phrase(entropy)


async def add_own_relays(person: PersonSpaces, space: RunningSpace) -> dict[str, str]:
    """Let a space use the person's relays; return why some refused, by address.

    Only the device on which a relay was added has its access code.
    """
    failed: dict[str, str] = {}
    for relay in person.personal.devices.relays():
        _, mark, code = person.state.relays.get(relay.device, "").partition("#")
        try:
            await space.devices.add_relay(relay.name + mark + code)
        except RefusedError as error:
            failed[relay.name] = message_of(error)
    return failed
