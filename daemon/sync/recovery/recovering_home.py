"""Creates a home from the recovery phrase and a source of roster statements."""

import os
import time
from collections.abc import Mapping, Sequence
from pathlib import Path

from crdt.errors import ConflictError
from crdt.ids import SpaceId, format_id
from crdt.keys.crypto import person_keys
from crdt.keys.device_names import open_name
from crdt.keys.phrase import is_marked_as_shared, parse_phrase
from crdt.roster.membership import Membership
from crdt.roster.recovery import recover
from crdt.store.key_sources import KeySource
from daemon.core.home.home import locked, make_private, unfinished_folder
from daemon.core.home.home_exchange import (
    NewDevice,
    install_joined_device,
    mark_joined,
    write_device,
)
from daemon.core.home.paused_parts import paused_part
from daemon.core.home.setup import (
    AskPassphrase,
    InitResult,
    Secrets,
    choose_model,
    new_device,
    new_home_key,
    refuse_existing,
)
from daemon.sync.recovery.source import NothingFoundError, RecoverySource
from fractality_client.messages import Message


async def recover_home(
    home: Path,
    words: str,
    source: RecoverySource,
    *,
    space: SpaceId | None,
    name: str | None,
    key_source: KeySource | None,
    ask_passphrase: AskPassphrase | None,
    environment: Mapping[str, str] = os.environ,
) -> InitResult:
    """Make a new device in `home` for the person with these 24 words.

    It has the keys of the space, and syncs the graph when it runs. `space` is needed
    only if the source has several spaces of the person. Raises the error that prevented
    it; then the home has no store.
    """
    entropy = parse_phrase(words)
    if is_marked_as_shared(entropy):  # private notes would reach all its members
        message = Message(
            "recovery.of_shared_space",
            "This is the recovery phrase of a shared space, which cannot become your"
            " personal one. Nothing was changed. Set up this device first. Then ask an"
            " admin for an invitation, or restore a backup: fractality space restore"
            " FILE --as MEMBER",
        )
        raise ConflictError(message)
    refuse_existing(home)
    identity, person = new_device(entropy, name), person_keys(entropy)
    found = await source(person, identity)
    membership = _chosen(recover(person, identity, found.statements), space)
    made = NewDevice(
        Secrets(identity, membership.keys),
        membership.roster.statements,
        found.addresses,
        found.folders,
        recovery_seed=person.recovery_seed,
    )
    make_private(home)
    with locked(home):
        refuse_existing(home)
        key = new_home_key(home, key_source, ask_passphrase, environment)
        with unfinished_folder(home) as folder:
            write_device(folder, key.key, made, time.time_ns() // 1_000_000)
            mark_joined(home)
        install_joined_device(home)
        choose_model(home, environment)
    paused = [paused_part("shared_folder", each.path) for each in found.folders]
    return InitResult.of("", identity, key.source, paused)


def _chosen(found: Sequence[Membership], space: SpaceId | None) -> Membership:
    """Return the only space, or the one that the person chose."""
    fitting = [each for each in found if space in {None, each.keys.space}]
    if not fitting:
        message = Message(
            "recovery.nothing_found",
            "Nothing was found there that belongs to this recovery phrase. Nothing was"
            " changed. Check the words, or try another place.",
        )
        raise NothingFoundError(message)
    if len(fitting) > 1:
        listed = "".join(f"\n  {_described(each)}" for each in fitting)
        message = Message(
            "recovery.several_spaces",
            "There are several spaces with your name on them. Nothing was changed."
            " Somebody who has a device of yours may have made the others. Name the"
            " one with the devices that you know: --space ID{spaces}",
            spaces=listed,
        )
        raise ConflictError(message)
    return fitting[0]


def _described(membership: Membership) -> str:
    """Return the id of a space and the names of its devices."""
    names = (
        open_name(membership.keys, each.device, each.sealed_name)
        for each in membership.roster.members.values()
        if each.device != membership.identity.device
    )
    return f"{format_id(membership.keys.space)}: {', '.join(names)}"
