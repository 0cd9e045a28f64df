"""Gets statements from a folder or a relay with which this device does not sync yet.

They bring members and keys. After that the place is used as by any other device.
"""

import asyncio
from collections.abc import Container
from itertools import accumulate
from typing import Final

from crdt.errors import PeerError
from crdt.ids import SpaceId
from crdt.roster.roster import Roster
from daemon.sync.store_and_forward.sealed_folder import SealedFolder
from transport.dialing.reasons import RelayFailure
from transport.folder_sync.manifest import NewerManifestError, read_manifest
from transport.folder_sync.sealed_file import FileKind
from transport.link import Link, LinkClosedError
from transport.relay.failures import RelayError
from transport.space_sync.frames import (
    MAX_STATEMENTS_BYTES,
    Bye,
    Condition,
    Farewell,
    Hello,
    RosterHashes,
    Statements,
    StatementsKept,
    decode,
    encode,
)

ASK_SECONDS: Final = 20.0
MAX_ASKED_BYTES: Final = 64 * 1024 * 1024


async def ask_statements(
    link: Link, space: SpaceId, roster: Roster, *, gives: bool = False
) -> list[bytes]:
    """Return the unverified statements that a relay has beyond `roster`.

    This runs only the start of a sync session. With `gives`, it also sends one frame of
    statements. Closes the link. Raises `RelayError`.
    """
    # No roster has this fingerprint, so the relay expects the request.
    hello = Hello(space, bytes(8), 0, bytes(32), {}, 0, Condition.PAUSED)
    found, size = list[bytes](), 0
    has_all, is_kept = False, not gives
    try:
        async with asyncio.timeout(ASK_SECONDS):
            await link.send(encode(hello))
            await link.send(encode(RosterHashes(tuple(sorted(roster.hashes)))))
            while size <= MAX_ASKED_BYTES:
                encoded = await link.receive()
                size += len(encoded)
                frame = decode(encoded)
                if isinstance(frame, Statements):
                    found += frame.statements
                    if not (has_all := frame.is_last):
                        await link.send(encode(StatementsKept(bytes(32))))
                elif isinstance(frame, RosterHashes) and gives:
                    await link.send(encode(_lacking(roster, {*frame.hashes})))
                is_kept = is_kept or isinstance(frame, StatementsKept)
                if has_all and is_kept:
                    await link.send(encode(Bye(Farewell.CLOSING)))
                    return found
    except TimeoutError, LinkClosedError:
        raise RelayError(RelayFailure.BROKE_OFF) from None
    except PeerError:
        raise RelayError(RelayFailure.MALFORMED) from None
    finally:
        await link.aclose()
    raise RelayError(RelayFailure.MALFORMED)


def _lacking(roster: Roster, held: Container[bytes]) -> Statements:
    new = [each.encoded for each in roster.statements if each.hash not in held]
    count = sum(size <= MAX_STATEMENTS_BYTES for size in accumulate(map(len, new)))
    return Statements(tuple(new[:count]), is_last=True)


async def find_statements(folder: SealedFolder) -> dict[SpaceId, list[bytes]]:
    """Return all statements by space: not checked yet, and parents first.

    The keys of `folder` are `folder_keys(person_keys(entropy).secret, random bytes)`.
    Raises `FolderFaultError` or `NewerManifestError`.
    """
    await folder.look()
    found: dict[SpaceId, dict[bytes, None]] = {}
    for name in sorted(folder.manifests):
        try:
            manifest = read_manifest(await folder.open(name, FileKind.MANIFEST))
            for each in manifest.statements:
                records = await folder.open(each.name, FileKind.STATEMENTS)
                known = found.setdefault(SpaceId(manifest.space), {})
                known |= dict.fromkeys(records)
        except NewerManifestError:
            raise  # the other manifests may give an outdated roster
        except PeerError:
            continue  # another device has the same statements
    return {space: list(statements) for space, statements in found.items()}
