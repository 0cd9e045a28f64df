"""What a person may want to import is read, or named for what it is."""

import bz2
import gzip
import io
import lzma
import tarfile
import zipfile
from collections.abc import Callable
from pathlib import Path

import click
import pytest

from crdt.errors import RefusedError
from daemon.cli.importable import Importable, open_importable


def notes_of(given: Importable) -> dict[str, bytes]:
    """Return the notes that are sent, by their paths."""
    content = b"".join(given.chunks)
    with tarfile.open(fileobj=io.BytesIO(content)) as archive:
        entries = [each for each in archive if each.isfile()]
        files = {each.name: archive.extractfile(each) for each in entries}
    return {name: file.read() for name, file in files.items() if file is not None}


def test_a_single_note_is_a_folder_with_one_note(tmp_path: Path) -> None:
    """The notes beside it stay where they are."""
    (tmp_path / "Tea.md").write_text("hot")
    (tmp_path / "Water.md").write_text("wet")

    given = open_importable(tmp_path / "Tea.md")

    assert (given.file_format, notes_of(given)) == ("markdown", {"Tea.md": b"hot"})


@pytest.mark.parametrize("top", ["", "vault/"])
def test_an_archive_is_like_the_folder_that_was_packed(
    tmp_path: Path, top: str
) -> None:
    """Whether the folder itself was packed or what is in it; umlauts are kept."""
    packed = tmp_path / "vault.zip"
    with zipfile.ZipFile(packed, "w") as archive:
        archive.writestr(f"{top}Über.md", "eins")
        archive.writestr(f"{top}deep/two.md", "zwei")
        archive.writestr(f"{top}.obsidian/notes.md", "no note")
        archive.writestr(f"{top}picture.png", b"png")
        archive.writestr("__MACOSX/vault/._two.md", b"no note")

    given = open_importable(packed)

    picture = {"picture.png": b"png"}
    assert {"Über.md": b"eins", "deep/two.md": b"zwei", **picture} == notes_of(given)
    assert given.notes is not None
    assert given.notes.left_out == 1


def test_an_archive_with_a_password_is_named(tmp_path: Path) -> None:
    """Its notes are listed with the reason."""
    packed = tmp_path / "vault.zip"
    with zipfile.ZipFile(packed, "w") as archive:
        archive.writestr("a.md", "secret")
    content = bytearray(packed.read_bytes())
    for mark, flags in ((b"PK\x03\x04", 6), (b"PK\x01\x02", 8)):
        content[content.index(mark) + flags] |= 1  # says that it is encrypted
    packed.write_bytes(content)

    given = open_importable(packed)

    assert notes_of(given) == {}
    assert given.notes is not None
    assert given.notes.unreadable == {"a.md": "it is damaged, or has a password"}


@pytest.mark.parametrize(
    ("suffix", "compress"),
    [(".gz", gzip.compress), (".bz2", bz2.compress), (".xz", lzma.compress)],
)
def test_a_compressed_file_is_read(
    tmp_path: Path, suffix: str, compress: Callable[[bytes], bytes]
) -> None:
    """If it is cut off, that is told."""
    file = tmp_path / f"graph.jsonl{suffix}"
    content = b"".join(b'{"key": "%d"}\n' % number for number in range(10_000))
    file.write_bytes(compress(content))

    given = open_importable(file)

    assert (given.file_format, b"".join(given.chunks)) == ("jsonl", content)

    file.write_bytes(compress(content)[:-20])
    with pytest.raises(RefusedError, match="damaged or incomplete"):
        list(open_importable(file).chunks)


def test_a_damaged_archive_is_named(tmp_path: Path) -> None:
    """It is not called an unknown format."""
    (tmp_path / "vault.zip").write_bytes(b"PK")

    with pytest.raises(RefusedError, match="damaged or incomplete"):
        open_importable(tmp_path / "vault.zip")


@pytest.mark.parametrize("name", ["a.xlsx", "a.xlsx.gz", "a.gz", "a"])
def test_other_files_are_wrong_usage(tmp_path: Path, name: str) -> None:
    """The message says what can be imported."""
    (tmp_path / name).write_text("x")

    with pytest.raises(click.BadParameter, match=r"a \.zip or \.tar file of notes"):
        open_importable(tmp_path / name)


def zipped(files, code_page="utf-8"):
    """Return a ZIP file with names as the Explorer of Windows writes them."""

    class Member(zipfile.ZipInfo):
        def _encodeFilenameFlags(self):  # noqa: N802
            return self.filename.encode(code_page), self.flag_bits & ~0x800  # not UTF-8

    content = io.BytesIO()
    with zipfile.ZipFile(content, "w") as archive:
        for name, text in files.items():
            archive.writestr(Member(name), text)
    return content.getvalue()


@pytest.mark.parametrize(
    ("names", "code_page"),
    [
        ("屋顶 会议记录 读书笔记", "gbk"),
        ("表 会議のメモ 読書ノート", "cp932"),  # the second byte of 表 is a backslash
        ("Крыша Заметки", "cp866"),
        ("Łąka Książki", "cp852"),
        ("Töpfe", "cp850"),
        ("Töpfe", "utf-8"),
    ],
)
def test_the_encoding_of_names_is_detected(tmp_path, names, code_page):
    """Neither Explorer nor macOS says which it has used. Only a guess is reported."""
    path, files = tmp_path / "notes.zip", {f"{each}.md": b"" for each in names.split()}
    path.write_bytes(zipped(files, code_page))

    assert notes_of(open_importable(path)) == files
    assert bool(open_importable(path).notes.remarks) == (code_page != "utf-8")


def test_a_guess_at_names_is_told_and_can_be_corrected(tmp_path):
    """One short name can be too little to detect its encoding."""
    path = tmp_path / "notes.zip"
    path.write_bytes(zipped({"表.md": ""}, "cp932"))

    assert "--encoding" in open_importable(path).notes.remarks[0]
    assert notes_of(open_importable(path, "cp932")).keys() == {"表.md"}


def test_the_parts_in_an_export_of_notion_are_read(tmp_path):
    """They are one folder."""
    path = tmp_path / "Export.zip"
    parts = {f"Part-{n}.zip": zipped({f"{n}.md": n}) for n in "12"}
    path.write_bytes(zipped(parts))

    assert notes_of(open_importable(path)) == {"1.md": b"1", "2.md": b"2"}


def test_a_note_may_have_another_suffix(tmp_path):
    """It is sent under the name of a note."""
    (tmp_path / "pond.markdown").write_text("Frogs")

    assert notes_of(open_importable(tmp_path / "pond.markdown")) == {
        "pond.md": b"Frogs"
    }
