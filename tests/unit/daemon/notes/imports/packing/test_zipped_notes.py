"""A small archive cannot take much, and a damaged member costs only itself."""

import gzip
import io
import random
import tracemalloc
import zipfile
from pathlib import Path

import pytest

from crdt.errors import RefusedError
from daemon.formats import compression, tar, zip_members
from daemon.formats.records import RecordFailure
from daemon.notes.imports.packing.zipped_notes import zipped_notes

MIB = 1024**2
METHODS = pytest.mark.parametrize(
    "method",
    [zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED, zipfile.ZIP_BZIP2, zipfile.ZIP_LZMA],
)


def zipped(files, method=zipfile.ZIP_DEFLATED):
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w", method) as archive:
        for name, each in files.items():
            archive.writestr(name, each)
    return content.getvalue()


def opened(content):
    return zipped_notes(Path("notes.zip"), "", io.BytesIO(content))


def sent(notes):
    """Return the content of each file that is sent; None if it is unreadable."""
    found = {}
    for each in tar.read(notes.stream(), "", 64 * MIB):
        if isinstance(each, RecordFailure):
            found[each.place] = None
        else:
            found[each.path] = each.content
    return found


@METHODS
@pytest.mark.parametrize("size", [4000, 3 * MIB // 2])
def test_a_damaged_member_costs_only_itself(method, size):
    """Also if the damage is far from the start of a large file."""
    noise = random.Random(1).randbytes(2000)
    files = {"a.md": b"A", "b.bin": bytes(size) + noise, "c.bin": noise, "d.md": b""}
    content = bytearray(zipped(files, method))
    assert sent(opened(content)) == files

    end = content.index(b"c.bin") - 30
    content[end - 50 : end - 40] = b"\xff" * 10
    notes = opened(content)

    assert sent(notes) == {**files, "b.bin": None}
    assert notes.unreadable == {"b.bin": "it is damaged, or has a password"}


@pytest.mark.parametrize("method", [zipfile.ZIP_BZIP2, zipfile.ZIP_LZMA])
def test_a_member_is_never_held_whole(method):
    """The standard library would decompress all of it at once."""
    notes = opened(zipped({"scan.tif": bytes(24 * MIB)}, method))

    tracemalloc.start()
    size = sum(map(len, notes.stream()))
    peak = tracemalloc.get_traced_memory()[1]
    tracemalloc.stop()

    assert size > 24 * MIB
    assert peak < 22 * MIB  # two LZMA decoders take 16


def test_a_damaged_part_of_an_export_costs_only_itself():
    """It is listed, so that its notes do not count as deleted."""
    parts = {"1.zip": zipped({"a.md": "A"}), "2.zip": b"PK"}

    assert sent(opened(zipped(parts))) == {"a.md": b"A", "2.zip": None}


def test_the_number_of_files_is_limited(monkeypatch):
    """Also in ZIP files inside the ZIP file."""
    monkeypatch.setattr(zip_members, "MAX_MEMBERS", 2)
    content = zipped(dict.fromkeys(("a.md", "b.md", "c.md"), ""))

    for each in (content, zipped({"part.zip": content})):
        with pytest.raises(RefusedError, match="more than 2 files"):
            opened(each)


def test_the_unpacked_size_is_limited_by_the_packed_size(monkeypatch):
    """A large archive may hold much; a small one may not."""
    monkeypatch.setattr(compression, "ALWAYS_UNPACKED_BYTES", MIB)
    zeros, noise = bytes(MIB), random.Random(1).randbytes(MIB)

    assert len(opened(zipped({"a": zeros, "b": noise})).files) == 2
    chunks = compression.decompressed([gzip.compress(noise + zeros)], ".gz", "a.gz")
    assert b"".join(chunks) == noise + zeros
    with pytest.raises(RefusedError, match="100 times its size"):
        opened(zipped({"a": zeros, "b": zeros}))
    with pytest.raises(RefusedError, match="100 times its size"):
        list(compression.decompressed([gzip.compress(2 * zeros)], ".gz", "a.gz"))


def test_inner_archives_that_would_fill_the_memory_are_refused():
    """They are not streamed, because their directory is at their end."""
    inner = zipped({"scan.tif": bytes(17 * MIB)}, zipfile.ZIP_STORED)

    with pytest.raises(RefusedError, match="Unpack them"):
        opened(zipped({"part.zip": inner}))
