"""Files on the disk: whole or absent, sealed, and fetched again only where torn."""

import errno
import os
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st

from crdt.errors import DamagedError, ForgedError, NotFoundError, StoreError
from daemon.attachments.file_store import FileStore
from fractality_client import platform
from tests.support.replicas.replicas import scratch_folder
from transport.file_sync.frames import FileHash
from transport.file_sync.piece_tree import PIECE_BYTES, piece_count

KEY = b"a key of a test, 32 bytes long.."
LONG = os.urandom(5 * PIECE_BYTES + 17)


OPENED = ExitStack()
"""Closes the stores of a test before their folder goes."""


def opened(home: Path) -> FileStore:
    """Return the store of a home, loaded."""
    home.mkdir(exist_ok=True)
    store = FileStore(home, KEY, os.urandom)
    store.load()
    OPENED.callback(store.close)
    return store


@pytest.fixture
def home() -> Iterator[Path]:
    """Return an empty folder."""
    with scratch_folder() as folder, OPENED:
        yield folder


@given(
    st.sampled_from([0, 1, PIECE_BYTES - 1, PIECE_BYTES, PIECE_BYTES + 1, len(LONG)]),
    st.integers(1, 2 * PIECE_BYTES),
    st.integers(0, len(LONG)),
    st.integers(0, len(LONG)),
)
def test_what_is_added_reads_back(size: int, step: int, start: int, end: int) -> None:
    """Chunks of any size make the same file; each range of it is that of the bytes."""
    content = LONG[:size]
    with scratch_folder() as home:
        store = opened(home)
        file = store.add(content[at : at + step] for at in range(0, size, step))
        again = opened(home)

        assert b"".join(again.read(file.hash)) == content
        assert b"".join(again.read(file.hash, start, end)) == content[start:end]
        assert [each.hash for each in again.load()] == [file.hash]


@given(
    st.sampled_from([0, 1, PIECE_BYTES, 2 * PIECE_BYTES, len(LONG)]),
    st.sampled_from([0, 1, PIECE_BYTES, PIECE_BYTES + 1, len(LONG)]),
    st.sampled_from([0, PIECE_BYTES - 1, PIECE_BYTES, 2 * PIECE_BYTES, len(LONG)]),
)
def test_a_file_that_is_here_is_not_written_again(
    size: int, former: int, changed: int
) -> None:
    """Only one that has other bytes than before is, and it is as if it was new."""
    before, content = LONG[:former], LONG[:size]
    if changed < size:
        other = bytes([content[changed] ^ 1])
        content = content[:changed] + other + content[changed + 1 :]
    with scratch_folder() as home:
        store = opened(home)
        likely = store.add([before]).hash
        inode = store.path(likely).stat().st_ino

        file = store.add([content], likely)

        is_same = store.path(file.hash).stat().st_ino == inode
        assert is_same == (content == before)
        assert b"".join(store.read(file.hash)) == content
        assert file == opened(home).add([content])


def test_a_damaged_file_is_written_again(home: Path) -> None:
    """Reading its folder again brings back what the disk has lost."""
    store = opened(home)
    file = store.add([LONG])
    path = store.path(file.hash)
    path.write_bytes(path.read_bytes()[:-1000] + bytes(1000))

    assert store.add([LONG], file.hash) == file
    assert b"".join(store.read(file.hash)) == LONG


def test_a_file_that_no_key_opens_is_set_aside(home: Path) -> None:
    """It takes no room in the store for ever, and whoever has its key can use it."""
    FileStore(home, bytes(32), os.urandom).load()
    former = FileStore(home, bytes(32), os.urandom).add([LONG])

    assert opened(home).load() == []

    assert list((home / "files").iterdir()) == []
    (path,) = (home / "former" / "files").iterdir()
    path.replace(home / "files" / path.name)
    (held,) = FileStore(home, bytes(32), os.urandom).load()
    assert held.hash == former.hash


def test_nothing_is_in_clear(home: Path) -> None:
    """Neither the content nor its hash is on the disk."""
    file = opened(home).add([b"a private letter" * 100])

    (path,) = (home / "files").iterdir()
    written = path.name.encode() + path.read_bytes()
    for secret in (b"private", file.hash, file.hash.hex().encode()):
        assert secret not in written


def test_a_broken_off_file_leaves_nothing(home: Path) -> None:
    """Neither an error nor a crash leaves a file that is there in part."""

    def broken() -> Iterator[bytes]:
        yield LONG
        raise ConnectionError

    store = opened(home)
    with pytest.raises(ConnectionError):
        store.add(broken())
    assert list((home / "files").iterdir()) == []

    left = store.begin()
    left.write(LONG)
    left._draft.file.close()  # noqa: SLF001  # as after a crash
    assert opened(home).load() == []
    assert list((home / "files").iterdir()) == []


def test_giving_up_a_file_touches_no_other(home: Path) -> None:
    """Who was cancelled gives up a file that a thread has finished, or still writes."""
    store = opened(home)
    new = store.begin()
    new.write(LONG)
    file = new.finish()
    other = os.open(home / "another file", os.O_RDWR | os.O_CREAT)
    new.abandon()
    os.write(other, b"as it was")
    assert b"".join(store.read(file.hash)) == LONG

    late = store.begin()
    late.abandon()
    again = os.open(home / "a third file", os.O_RDWR | os.O_CREAT)
    with pytest.raises(StoreError):
        late.write(LONG)
    assert os.fstat(again).st_size == 0
    os.close(again)
    os.close(other)


def test_fetching_goes_on_after_a_crash(home: Path) -> None:
    """Pieces that are whole on the disk stay; torn ones are missing."""
    giver, taker = opened(home / "giver"), opened(home / "taker")
    file = giver.add([LONG])
    assert taker.resume(file) == []
    for index in (0, 2, 3):
        content, proof = giver.piece(file.hash, index)
        taker.keep(file, index, proof, content)
    (part,) = (home / "taker" / "files").iterdir()
    with part.open("r+b") as torn:
        torn.seek(3 * PIECE_BYTES + 1000)
        torn.write(b"torn")

    after = opened(home / "taker")
    assert after.resume(file) == [0, 2]
    for index in {*range(piece_count(file.size))} - {0, 2}:
        content, proof = giver.piece(file.hash, index)
        after.keep(file, index, proof, content)

    assert after.finish(file.hash)
    assert b"".join(after.read(file.hash)) == LONG
    assert after.piece(file.hash, 4) == giver.piece(file.hash, 4)


def test_a_wrong_piece_is_not_kept(home: Path) -> None:
    """Each piece is checked by the tree before it is written."""
    giver, taker = opened(home / "giver"), opened(home / "taker")
    file = giver.add([LONG])
    taker.resume(file)
    content, proof = giver.piece(file.hash, 1)

    with pytest.raises(ForgedError):
        taker.keep(file, 1, proof, content[:-1] + bytes([content[-1] ^ 1]))
    with pytest.raises(ForgedError):
        taker.keep(file, 2, proof, content)


def test_a_wrongly_described_file_is_not_kept(home: Path) -> None:
    """Pieces that fit the tree, but make another file than the hash says, go."""
    giver, taker = opened(home / "giver"), opened(home / "taker")
    file = giver.add([LONG])
    wrong = type(file)(FileHash(bytes(32)), file.size, file.root)
    taker.resume(wrong)
    for index in range(piece_count(file.size)):
        content, proof = giver.piece(file.hash, index)
        taker.keep(wrong, index, proof, content)

    assert not taker.finish(wrong.hash)
    assert list((home / "taker" / "files").iterdir()) == []


def test_a_wrong_size_does_not_prevent_the_right_file(home: Path) -> None:
    """Any program may describe a file with another size than it has."""
    giver, taker = opened(home / "giver"), opened(home / "taker")
    file = giver.add([LONG])
    for size in (1, 3 * PIECE_BYTES):
        taker.resume(type(file)(file.hash, size, file.root))

    assert taker.resume(file) == []
    for index in range(piece_count(file.size)):
        content, proof = giver.piece(file.hash, index)
        taker.keep(file, index, proof, content)
    assert taker.finish(file.hash)
    assert b"".join(taker.read(file.hash)) == LONG


def test_a_faulty_disk_is_an_error_of_the_store(
    home: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Whoever reads or gives files can go on with the others."""
    store = opened(home)
    file = store.add([LONG])
    store.piece(file.hash, 0)

    def fail(*_: object) -> bytes:
        raise OSError(errno.EIO, os.strerror(errno.EIO))

    monkeypatch.setattr(platform, "read_at", fail)
    for work in (
        lambda: store.piece(file.hash, 0),
        lambda: list(store.read(file.hash)),
        lambda: store.resume(file),
    ):
        with pytest.raises(StoreError, match="Input/output"):
            work()


def test_damage_is_noticed(home: Path) -> None:
    """A changed byte is an error, never another picture; a missing file says so."""
    store = opened(home)
    file = store.add([b"a picture"])
    (path,) = (home / "files").iterdir()
    content = bytearray(path.read_bytes())
    content[-40] ^= 1
    path.write_bytes(content)

    with pytest.raises(DamagedError):
        list(store.read(file.hash)), store.piece(file.hash, 0)
    store.remove(file.hash)
    with pytest.raises(NotFoundError):
        list(store.read(file.hash))
