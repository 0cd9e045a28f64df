"""A large file that keeps changing is read less often, and in the end."""

import os

from crdt.read_model.graph_view import visible_node
from daemon.notes.folders.scan.settled_files import MAX_REST_MS
from tests.support.replicas.mirrored import with_folders


def versions_after_saves(size):
    """Append to a file every second; return how many versions were stored."""
    with with_folders(1) as (laptop,):
        path, hashes = laptop.folder / "book.pdf", set()
        path.write_bytes(b"a" * size)
        for second in range(60):
            with path.open("ab") as file:
                file.write(b"highlight")
            os.utime(path, (10**9 + second, 10**9 + second))
            for _ in range(2):
                laptop.look(500)
            if visible_node(laptop.replica, "book.pdf"):
                hashes.add(described(laptop)["hash"])
        for _ in range(3):
            laptop.look(MAX_REST_MS)
        assert described(laptop)["size"] == path.stat().st_size
        return len(hashes)


def described(one):
    return visible_node(one.replica, "book.pdf").metadata["file"]


def test_only_a_large_file_waits():
    """A canvas or a drawing still follows each save."""
    assert versions_after_saves(1_100_000) <= 6
    assert versions_after_saves(1_000) >= 50
