"""Finds the statements of a person's spaces in a folder, with the 24 words alone.

Whoever has lost every device begins with them: they bring members and keys. After that
the folder is read as by any other device.
"""

from crdt.errors import PeerError
from crdt.ids import SpaceId
from daemon.store_and_forward.sealed_folder import SealedFolder
from transport.folder_sync.manifest import read_manifest
from transport.folder_sync.sealed_file import FileKind


async def find_statements(folder: SealedFolder) -> dict[SpaceId, list[bytes]]:
    """Return all statements by space: not checked yet, and parents first.

    The keys of `folder` are `folder_keys(person_keys(entropy).secret, random bytes)`.
    Raises `FolderFaultError`.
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
        except PeerError:
            continue  # another device has the same statements
    return {space: list(statements) for space, statements in found.items()}
