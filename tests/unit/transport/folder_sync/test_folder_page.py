"""docs/protocol/folder.md says what the code does; its example is golden."""

import json
import re
from pathlib import Path
from typing import Final

from crdt.keys.crypto import SigningKey, device_id
from crdt.keys.space_keys import epoch_key
from daemon.sync.transfer_folders import exchange, manifests
from transport.file_sync.plan import MAX_LEFT_BYTES, ROOM_BYTES
from transport.folder_sync import carried_files, manifest, sealed_file, writing
from transport.folder_sync.carried_files import (
    Wishes,
    encode_wishes,
    part_nonce,
    seal_part,
)
from transport.folder_sync.manifest import Manifest, StoredFile, sign_manifest
from transport.folder_sync.sealed_file import (
    FileKind,
    file_text,
    folder_keys,
    new_name,
    open_file,
    seal_file,
)
from transport.protocol import PROTOCOL

ROOT: Final = Path(__file__).parents[4]
PAGE: Final = (ROOT / "docs" / "protocol" / "folder.md").read_text()
VECTOR: Final = json.loads((ROOT / "tests/vectors/folder.json").read_text())
KEYS: Final = folder_keys(bytes(range(32)), b"\x01" * 32)
SIGNER: Final = SigningKey(b"\x01" * 32)
LIMITS: Final = re.compile(r"MAX_\w+|\w+_(?:BYTES|MS)|PATIENCE")


def counting(count: int) -> bytes:
    """Return the bytes that count up from 0."""
    return bytes(range(count))


def golden(kind: FileKind, records: list[bytes]) -> tuple[str, bytes, bytes]:
    """Return text and bytes of the name, and the content, of a file."""
    name = new_name(KEYS, counting, is_manifest=kind is FileKind.MANIFEST)
    return file_text(name), name, seal_file(KEYS, name, kind, records, counting(32))


def test_the_example_is_what_the_code_writes() -> None:
    """Names and contents are those of the page, and open again."""
    records = [b"first", b"second"]
    text, name, content = golden(FileKind.STATEMENTS, records)
    listed = Manifest(
        protocol=PROTOCOL,
        space=b"a golden space!!",
        public_key=SIGNER.public_key,
        number=1_800_000_000_000,
        held={device_id(SIGNER.public_key): 2},
        epoch=bytes(16),
        digest=None,
        roster=bytes(32),
        statements=(StoredFile(name, len(content)),),
        checkpoint=None,
        envelopes=(),
        missing=(),
    )
    signed = sign_manifest(listed, SIGNER)
    own_text, own_name, own_content = golden(FileKind.MANIFEST, list(signed))

    assert VECTOR == {
        "statements": {"name": text, "content": content.hex()},
        "manifest": {
            "name": own_text,
            "record": signed[0].hex(),
            "content": own_content.hex(),
        },
    }
    example = re.sub(r"\s", "", PAGE.split("## Example")[1])
    for shown in (text, content.hex(), own_text, signed[0].hex()):
        assert shown in example
    assert open_file(KEYS, name, FileKind.STATEMENTS, content) == tuple(records)
    opened = open_file(KEYS, own_name, FileKind.MANIFEST, own_content)
    assert manifest.read_manifest(opened) == listed


def test_attachments_are_as_the_example_says() -> None:
    """Their lists and parts are the same bytes on all devices."""
    epoch, file = epoch_key(b"\x02" * 32), counting(32)
    wishes = Wishes(1, 1_800_000_000_000, (file,))
    part = seal_part(epoch, file, 0, b"a picture")
    found = {
        "wishes": encode_wishes(wishes).hex(),
        "nonce": part_nonce(KEYS, file, 0).hex(),
        "part": b"".join(part).hex(),
    }
    assert found == json.loads((ROOT / "tests/vectors/folder-files.json").read_text())
    example = re.sub(r"\s", "", PAGE.split("## Example")[1])
    assert all(each in example for each in found.values())


def test_the_limits_are_those_of_the_code() -> None:
    """The page lists each limit with its value, no more, no fewer."""
    modules = (sealed_file, manifest, writing, manifests, exchange, carried_files)
    own = {
        name: value
        for module in modules
        for name, value in vars(module).items()
        if LIMITS.fullmatch(name) and isinstance(value, int)
    }
    own |= {"MAX_LEFT_BYTES": MAX_LEFT_BYTES, "ROOM_BYTES": ROOM_BYTES}
    formats = {"NONCE_BYTES", "TAG_BYTES", "SALT_BYTES", "MAX_SEQUENCE"}

    rows = re.findall(r"^\| `(\w+)` \| ([\d,]+) \|", PAGE, re.MULTILINE)

    assert {name: int(value.replace(",", "")) for name, value in rows} == {
        name: value for name, value in own.items() if name not in formats
    }
