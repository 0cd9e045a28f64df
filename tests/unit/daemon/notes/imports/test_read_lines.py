"""Notes that were read elsewhere arrive as they were read."""

from collections.abc import Iterable, Iterator

import pytest

from crdt.errors import InvalidError
from daemon.attachments.described import describe_unkept
from daemon.formats import tar
from daemon.formats.markdown import reader
from daemon.formats.records import KnownNotes
from daemon.formats.tar import ArchivedFile
from daemon.notes.imports import read_lines
from daemon.notes.imports.parts import ItemLinks, Part, parts

NOTES = {
    "a/tea.md": b"---\ntags: [x]\nsize:   3.10\n---\n# Tea\r\n\n[[milk]] #boat/sail",
    "milk.md": "\ufeff[[nowhere]] ![[tea.png]] \U0001f375".encode(),
    "bad.md": b"\xff",
    "tea.png": b"PNG",
}


def test_what_was_read_is_the_same_after_its_way() -> None:
    """Nodes, texts, places, links, and what could not be read."""
    archive = b"".join(tar.write(ArchivedFile(*each) for each in NOTES.items()))
    read = [*reader.read_again([archive], KnownNotes(), describe_unkept)]

    lines = b"".join(read_lines.write(read))

    expected = [*parts(read)]
    assert len(expected) > len(NOTES)
    assert [*_single(read_lines.read([lines[:99], lines[99:]]))] == expected


def _single(found: Iterable[Part]) -> Iterator[Part]:
    for part in found:
        if isinstance(part, ItemLinks):
            yield from part.edges()
        else:
            yield part


@pytest.mark.parametrize(
    "line", [b"x", b"[]", b'["Imported",{}]', b'["ReadItem",{}]', b'["ReadItem",1]']
)
def test_other_lines_end_the_import(line: bytes) -> None:
    """What stands before them is read."""
    good = b'["RecordFailure",{"place":"a","detail":"b"}]\n'
    records = read_lines.read([good + line])

    next(records)
    with pytest.raises(InvalidError, match="line 2"):
        next(records)
