"""docs/protocol/files.md says what the code does; its example is golden."""

import hashlib
import json
import re
from pathlib import Path
from typing import Final

from daemon.attachments import piece_requests as giving
from daemon.attachments.file_store import FileStore
from tests.support.replicas.replicas import scratch_folder
from transport.file_sync import fetching, frames, piece_tree
from transport.file_sync.frames import (
    FileFrame,
    FileHash,
    FilesDropped,
    FilesHeld,
    PieceGiven,
    PiecesWanted,
    PipeOpened,
    decode,
    encode,
)

ROOT: Final = Path(__file__).parents[4]
PAGE: Final = (ROOT / "docs" / "protocol" / "files.md").read_text()
VECTOR: Final = json.loads((ROOT / "tests/vectors/files.json").read_text())
LIMITS: Final = re.compile(r"MAX_\w+|WINDOW|\w+_(?:BYTES|MS)")
CONTENT: Final = b"a golden file"
HASH: Final = FileHash(hashlib.sha256(CONTENT).digest())
FRAMES: Final[list[FileFrame]] = [
    FilesHeld((HASH,), is_first=True, keeps_all=True),
    PiecesWanted(HASH, 0, 1),
    PipeOpened(b"name of a pipe..", b"\x02" * 32),
    PieceGiven(HASH, 0, b"", CONTENT),
    FilesDropped((HASH,)),
]


def on_the_disk() -> bytes:
    """Return the only file of a home whose random bytes count up from 0."""
    with scratch_folder() as home:
        store = FileStore(home, b"\x01" * 32, lambda count: bytes(range(count)))
        store.load()
        store.add([CONTENT])
        (path,) = (home / "files").iterdir()
        return path.name.encode() + b" " + path.read_bytes()


def split_on_the_disk() -> dict[str, str]:
    """Return the SHA-256 of each file of such a home with two versions, by name."""
    with scratch_folder() as home:
        salts = (bytes([each]) * 32 for each in range(9))
        store = FileStore(home, b"\x01" * 32, lambda _: next(salts))
        store.load()
        for ending in (b"", CONTENT):
            store.add([bytes(piece_tree.PIECE_BYTES), CONTENT, ending])
        paths = sorted((home / "files").iterdir())
        return {e.name: hashlib.sha256(e.read_bytes()).hexdigest() for e in paths}


def test_the_example_is_what_the_code_writes() -> None:
    """Frames, and the file on the disk, are those of the vector and of the page."""
    name, content = on_the_disk().split(b" ", 1)

    assert VECTOR == {
        "frames": [encode(each).hex() for each in FRAMES],
        "name": name.decode(),
        "file": content.hex(),
        "split": split_on_the_disk(),
    }
    example = re.sub(r"\s", "", PAGE.split("## Example")[1])
    for shown in (*VECTOR["frames"], VECTOR["name"], VECTOR["file"]):
        assert shown in example
    assert [decode(encode(each)) for each in FRAMES] == FRAMES


def test_the_limits_are_those_of_the_code() -> None:
    """The page lists each limit with its value, no more, no fewer."""
    own = {
        name: value
        for module in (piece_tree, frames, fetching, giving)
        for name, value in vars(module).items()
        if LIMITS.fullmatch(name) and isinstance(value, int)
    }

    rows = re.findall(r"^\| `(\w+)` \| ([\d,]+) \|", PAGE, re.MULTILINE)

    assert {name: int(value.replace(",", "")) for name, value in rows} == {
        name: value
        for name, value in own.items()
        if name not in {"HASH_BYTES", "MAX_PIECES"}
    }


def test_the_kinds_are_those_of_the_code() -> None:
    """Every frame stands in the grammar with its kind."""
    for kind in frames.FileFrame.__value__.__args__:
        tag = kind.__struct_config__.tag
        assert re.search(rf"{kind.__name__} +:= \[{tag}\b", PAGE), kind
