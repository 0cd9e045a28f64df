"""Fetches roster statements from a named device, relay or transfer folder.

Rule: the person need not know whether an address is a device or a relay. Both requests
are tried, and neither learns anything from the request meant for the other.
"""

import time
from functools import partial
from itertools import chain
from pathlib import Path
from secrets import token_bytes
from typing import Final

from msgspec.structs import replace

from crdt.keys.crypto import PersonKeys
from crdt.keys.identity import Identity
from crdt.store.settings import TransferFolder
from daemon.sync.recovery.roster_request import ask_device
from daemon.sync.recovery.source import (
    FoundStatements,
    NothingFoundError,
    RecoverySource,
)
from daemon.sync.store_and_forward.disk import (
    FolderFaultError,
    FolderThread,
    checked_folder,
    files_of,
)
from daemon.sync.store_and_forward.paths import as_folder
from daemon.sync.store_and_forward.sealed_folder import SealedFolder
from daemon.sync.store_and_forward.statements import find_statements
from fractality_client.messages import Message, message_of
from transport.dialing.endpoint import PostError, PostFailure
from transport.dialing.reasons import FIXES, RelayFailure
from transport.folder_sync.manifest import NewerManifestError
from transport.folder_sync.sealed_file import folder_keys
from transport.relay.failures import RelayError
from transport.relay.relay_address import RelayAddress, parse_relay_invitation


def source_at(place: str, home: Path) -> RecoverySource:
    """Return the source for a place; raises `InvalidError` if it names none.

    `place` is a folder, `HOST:PORT` or `https://HOST/PATH`. An access code behind a
    relay's address is not needed, and ignored. `home` is where the new device will be.
    """
    path = as_folder(place)
    if path is not None:
        return partial(_ask_folder, checked_folder(path, home))
    return partial(_ask_address, parse_relay_invitation(place, "place").address)


async def _ask_address(
    address: RelayAddress, person: PersonKeys, identity: Identity
) -> FoundStatements:
    """Fetch the person's statements from the device or relay at an address."""
    may_be_device = False
    if not address.is_https:
        try:
            return await ask_device(address.host, person, identity)
        except NothingFoundError as error:  # perhaps it is a relay
            cause = error.__cause__
            may_be_device = (
                not isinstance(cause, PostError) or cause.failure is PostFailure.SILENT
            )
    from transport.relay.visiting import recover  # loads OpenSSL

    try:
        found = await recover(address, person.signing_key)
    except RelayError as error:
        message = _not_given(address, error.failure, may_be_device=may_be_device)
        raise NothingFoundError(message) from None
    return FoundStatements(tuple(chain.from_iterable(found.values())))


def _not_given(
    address: RelayAddress, failure: RelayFailure, *, may_be_device: bool
) -> str:
    """Explain a failed fetch. Devices ignore requests with another person's phrase."""
    if failure in _NO_RELAY and may_be_device:
        return Message(
            "recovery.no_answer",
            "Nothing that belongs to this recovery phrase answers at {address}."
            " Nothing was changed here. Is your device or relay running there? On a"
            " device, 'fractality pair' shows its address.",
            address=address,
        )
    if failure in _NOT_REACHED:
        return Message(
            "recovery.unreachable",
            "Nothing was reached at {address}: {reason}. Your recovery phrase was not"
            " checked, and nothing was changed here. {advice}",
            address=address,
            reason=failure,
            advice=_NOT_REACHED[failure],
        )
    return Message(
        "recovery.relay_failed",
        "The relay at {address} gave nothing back: {reason}. Nothing was changed here."
        " Try it again later, or try another place.",
        address=address,
        reason=failure,
    )


async def _ask_folder(
    folder: TransferFolder, person: PersonKeys, identity: Identity
) -> FoundStatements:
    """Read a transfer folder's statements. The new device keeps reading the folder."""
    folder = replace(folder, access="read")
    sealed = SealedFolder(
        files_of(folder),
        FolderThread(lambda: time.monotonic_ns() // 1_000_000),
        folder_keys(person.secret, identity.signing_seed),
        token_bytes,
    )
    try:
        found = await find_statements(sealed)
    except FolderFaultError as error:
        message = Message(
            "recovery.failed",
            "{reason} Nothing was changed here. Try it again, or another place.",
            reason=message_of(error),
        )
        raise NothingFoundError(message) from None
    except NewerManifestError:
        message = Message(
            "recovery.newer_folder",
            "A newer version of Fractality has written to that folder. Nothing was"
            " changed here. Update Fractality on this device, then try again.",
        )
        raise NothingFoundError(message) from None
    if sealed.not_downloaded:  # the others alone may give an outdated roster
        message = Message(
            "recovery.not_downloaded",
            "Files in that folder are only in the cloud, such as {name}. Nothing was"
            " changed here. Tell the program that syncs the folder to keep all its"
            " files on this device, then try again.",
            name=sealed.not_downloaded[0],
        )
        raise NothingFoundError(message)
    statements = tuple(chain.from_iterable(found.values()))
    return FoundStatements(statements, folders=(folder,))


_NO_RELAY: Final = frozenset({RelayFailure.UNREACHABLE, RelayFailure.NO_RELAY})
_NOT_REACHED: Final = {
    RelayFailure.UNREACHABLE: Message(
        "recovery.unreachable.fix",
        "Is your device or relay running there? On a device, 'fractality pair' shows"
        " its address.",
    ),
    RelayFailure.NO_RELAY: FIXES[RelayFailure.NO_RELAY],
    RelayFailure.GATEWAY: FIXES[RelayFailure.GATEWAY],
    RelayFailure.TOO_MANY: FIXES[RelayFailure.TOO_MANY],
    RelayFailure.PROXY: FIXES[RelayFailure.PROXY],
}
