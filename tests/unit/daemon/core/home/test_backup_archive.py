"""Damage to a backup's tar file costs only the damaged member."""

import random
import tarfile

import pytest

from daemon.core.home.backup_archive import (
    END_OF_TAR,
    ArchiveContents,
    contents_chunks,
    member_chunks,
    open_archive,
)

CONTENTS = ArchiveContents(spaces={"a" * 26: [b"sealed key"]})


def backup(folder, dice, *, has_contents=True):
    """Return the bytes of an archive, and those of its members by name."""
    names = ["store.backup", f"spaces/{'a' * 26}.backup"]
    names += [f"files/{dice.randbytes(16).hex()}" for _ in range(2)]
    members = {name: dice.randbytes(dice.randint(30, 600)) + b"!" for name in names}
    chunks = [*contents_chunks(CONTENTS)] if has_contents else []
    for name, content in members.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_bytes(content)
        with (folder / name).open("rb") as file:
            chunks += member_chunks(name, file)
    return b"".join(chunks) + END_OF_TAR, members


def lost(path, members, contents):
    with open_archive(path) as archive:
        assert archive.contents() == contents
        read = {n: (file := archive.open(n)) and file.read() for n in members}
    return [name for name in members if read[name] != members[name]]


@pytest.mark.parametrize("seed", range(4))
def test_a_flipped_bit_costs_only_the_member_whose_content_it_hits(tmp_path, seed):
    """One in a header or in the table of contents costs nothing."""
    dice, path = random.Random(seed), tmp_path / "backup.tar"
    whole, members = backup(tmp_path, dice, has_contents=seed % 2)
    contents = CONTENTS.with_checksum() if seed % 2 else ArchiveContents()
    for at in range(seed, len(whole), 7):
        data = bytearray(whole)
        data[at] ^= 1 << dice.randrange(8)
        path.write_bytes(data)

        hit = [name for name, content in members.items() if content not in data]
        assert lost(path, members, contents) == hit, at


@pytest.mark.parametrize("top", [".", "my backup", "files", "long" * 40])
@pytest.mark.parametrize("form", [tarfile.GNU_FORMAT, tarfile.PAX_FORMAT])
def test_a_repacked_backup_opens(tmp_path, top, form):
    """Its names then begin with a folder."""
    _, members = backup(tmp_path / "unpacked", random.Random(1), has_contents=False)
    with tarfile.open(tmp_path / "again.tar", "w", format=form) as archive:
        archive.add(tmp_path / "unpacked", top)

    assert lost(tmp_path / "again.tar", members, ArchiveContents()) == []
