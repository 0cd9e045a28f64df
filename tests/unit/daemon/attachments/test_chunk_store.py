"""The versions of a file share their chunks, and a chunk goes with its last version."""

import errno
import os
import random
import threading
from contextlib import closing, contextmanager
from itertools import count
from pathlib import Path

import pytest

from crdt.errors import DamagedError, NotFoundError, StoreError
from daemon.attachments.file_store import FileStore
from daemon.attachments.sealed_file import SealedFile, piece_hash
from daemon.system.backups.backups import copy_attachments, forget_deleted
from fractality_client import platform
from tests.support.replicas.replicas import scratch_folder
from transport.file_sync.piece_tree import PIECE_BYTES

KEY = b"a key of a test, 32 bytes long.."
BOOK = random.Random(1).randbytes(4 * PIECE_BYTES + 17)


@contextmanager
def opened(home, key=KEY):
    home.mkdir(exist_ok=True)
    with closing(FileStore(home, key, os.urandom)) as store:
        store.load()
        yield store


@pytest.fixture
def home():
    with scratch_folder() as folder:
        yield folder


def content_of(store, file):
    return b"".join(store.read(file.hash))


def hashes_of(content):
    starts = range(0, len(content), PIECE_BYTES)
    return [piece_hash(content[at : at + PIECE_BYTES]) for at in starts]


def chunks_in(home):
    """Return the paths of the chunks, by their hashes."""
    found = {}
    for path in (home / "files").glob("chunk-*"):
        with closing(SealedFile.open(path, KEY)) as file:
            found[file.hash] = path
    return found


def stored_bytes(home):
    return sum(each.stat().st_size for each in (home / "files").iterdir())


def fetch(giver, taker, file, former=None):
    kept = taker.resume(file)
    hashes = giver.piece_hashes(file.hash)
    if former is not None:
        kept = taker.reuse(file.hash, hashes, former.hash)
    for index in {*range(len(hashes))} - {*kept}:
        content, proof = giver.piece(file.hash, index)
        taker.keep(file, index, proof, content)
    assert taker.finish(file.hash)
    return len(hashes) - len(kept)


def changed(content, dice):
    at = dice.randrange(len(content))
    return dice.choice(
        (
            content + dice.randbytes(dice.choice((9, PIECE_BYTES))),
            content[:at] + dice.randbytes(1) + content[at + 1 :],
            content[: at + 1],
            content[:PIECE_BYTES] * 3,
            BOOK,
        )
    )


def test_an_append_writes_what_is_new(home, monkeypatch):
    """That holds for the receiver too, and for a file that is uploaded in parts."""
    with opened(home / "giver") as giver, opened(home / "taker") as taker:
        former, written, write = None, [], platform.write_at
        monkeypatch.setattr(
            platform, "write_at", lambda *e: (written.append(len(e[1])), write(*e))
        )
        for number in range(6):
            written.clear()
            new = giver.begin()
            new.write(content := BOOK + b"more" * number)
            fetch(giver, taker, file := new.finish(), former)
            former = file

        assert sum(written) < 2000
        assert content_of(taker, file) == content
        for each in ("giver", "taker"):
            assert stored_bytes(home / each) < len(BOOK) + 6000


def test_a_file_that_never_changes_stays_one_file(home):
    """Adding it again does not split it."""
    with opened(home) as store:
        for content in (BOOK, BOOK[::-1], BOOK):
            store.add([content])

    assert len([*(home / "files").iterdir()]) == 2


@pytest.mark.parametrize("seed", range(12))
def test_the_disk_has_the_kept_versions_and_nothing_else(home, seed):
    """Versions are added, fetched and removed in any order."""
    dice, versions = random.Random(seed), {}
    with opened(home / "giver") as giver:
        for _ in range(4):  # each time after a restart
            with opened(home) as store:
                for _ in range(6):
                    former = dice.choice([*versions]) if versions else None
                    content = changed(versions.get(former, BOOK), dice)
                    act = dice.choice(("add", "fetch", "remove"))
                    if act == "remove" and former:
                        store.remove(former.hash)
                        del versions[former]
                    elif act == "add":
                        versions[store.add([content])] = content
                    elif (file := giver.add([content])) not in versions:
                        fetch(giver, store, file, dice.choice((former, None)))
                        versions[file] = content

                    assert {e: content_of(store, e) for e in versions} == versions
                    needed = {e for each in versions.values() for e in hashes_of(each)}
                    assert chunks_in(home).keys() <= needed
                    files = {*(home / "files").iterdir()} - {*chunks_in(home).values()}
                    assert files == {store.path(each.hash) for each in versions}


class KilledError(BaseException):
    """Stands for the end of the process."""


def test_a_kill_at_any_step_loses_no_version(home, monkeypatch):
    """After the kill, nothing more reaches the disk. A start deletes the rest."""
    for last in count():
        steps, place = count(), home / str(last)

        def dying(function, steps=steps, last=last):
            def call(*arguments, **named):
                if next(steps) >= last:
                    raise KilledError
                return function(*arguments, **named)

            return call

        with opened(place) as store, monkeypatch.context() as patch:
            versions = {store.add([BOOK]): BOOK}
            for owner, name in (
                (platform, "flush"),
                (Path, "replace"),
                (Path, "unlink"),
            ):
                patch.setattr(owner, name, dying(getattr(owner, name)))
            try:
                file = store.add([BOOK + b"more"])
                versions = {file: BOOK + b"more"}
                store.remove(piece_hash(BOOK))
                break
            except KilledError:
                pass

        with opened(place) as store:
            assert {e: content_of(store, e) for e in versions} == versions
            for each in store.load():
                store.remove(each.hash)
        assert [*(place / "files").iterdir()] == []
    assert last > 20


def test_a_full_disk_leaves_the_former_version(home, monkeypatch):
    """No chunk of the new one stays."""
    with opened(home) as store:
        file, calls, flush = store.add([BOOK]), count(), platform.flush

        def filling(descriptor):
            if next(calls) > 2:
                raise OSError(errno.ENOSPC, "full")
            flush(descriptor)

        monkeypatch.setattr(platform, "flush", filling)
        with pytest.raises(StoreError, match="disk is full"):
            store.add([BOOK + b"more"])

        assert content_of(store, file) == BOOK
        assert [*(home / "files").iterdir()] == [store.path(file.hash)]


@pytest.mark.parametrize("damage", ["missing", "changed", "swapped"])
def test_only_a_damaged_chunk_is_fetched_again(home, damage):
    """That mends the other versions too."""
    with opened(home / "giver") as giver, opened(home) as store:
        old, new = (store.add([each]) for each in (BOOK, BOOK + b"more"))
        giver.add([BOOK + b"more"])
        other, path = (chunks_in(home)[each] for each in hashes_of(BOOK)[1:3])
        path.write_bytes(other.read_bytes()[: None if damage == "swapped" else -99])
        if damage == "missing":
            path.unlink()

        with pytest.raises(DamagedError):
            content_of(store, new)
        store.set_back(new.hash)

        assert fetch(giver, store, new) == 1
        assert [content_of(store, e) for e in (old, new)] == [BOOK, BOOK + b"more"]


def test_a_version_that_is_deleted_while_it_is_read_is_not_damaged(home):
    """Otherwise it would be fetched again."""
    with opened(home) as store:
        store.add([BOOK])
        file = store.add([BOOK + b"more"])
        reading = store.read(file.hash)
        next(reading)

        store.remove(file.hash)

        with pytest.raises(NotFoundError):
            b"".join(reading)


def test_a_version_that_is_erased_while_it_is_split_stays_away(home, monkeypatch):
    """Another thread erases it."""
    with opened(home) as store:
        old, read = store.add([BOOK]), SealedFile.read_piece

        def erasing(file, index):
            if file.hash == old.hash and index == 4:
                store.remove(old.hash)
            return read(file, index)

        new = store.begin()
        new.write(BOOK + b"more")
        monkeypatch.setattr(SealedFile, "read_piece", erasing)
        new.finish()

        assert not store.path(old.hash).exists()
        assert chunks_in(home).keys() == {*hashes_of(BOOK + b"more")}


def test_the_chunks_of_another_home_are_set_aside(home):
    """Whoever has their key can use them."""
    with opened(home, bytes(32)) as store:
        store.add([BOOK])
        file = store.add([BOOK + b"more"])

    with opened(home):
        assert [*(home / "files").iterdir()] == []

    for path in (home / "former" / "files").iterdir():
        path.replace(home / "files" / path.name)
    with opened(home, bytes(32)) as store:
        assert content_of(store, file) == BOOK + b"more"


def test_a_scheduled_copy_outlasts_its_chunks(home):
    """The home has deleted the split file, and has got it again as a whole one."""
    copies = home / "backup" / "files"
    copies.parent.mkdir()
    with opened(home) as store:
        files = [store.add([each]) for each in (BOOK, BOOK + b"more")]
        copy_attachments(home, copies, 0, threading.Event())
        for each in files:
            store.remove(each.hash)
        store.add([BOOK])

    forget_deleted(home, copies, float("inf"))
    copy_attachments(home, copies, 0, threading.Event())

    with opened(copies.parent) as store:
        assert content_of(store, files[0]) == BOOK
