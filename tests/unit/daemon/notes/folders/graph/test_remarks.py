"""A note whose front matter cannot be read is synced, with a remark."""

import unicodedata

import pytest

from tests.support.replicas.mirrored import Mirrored, exchange

INVALID = {
    "at.md": "---\naliases:\n- @someone\n---\nA person.\n",
    "windows.md": "\ufeff---\r\ntags: [tea\r\n---\r\nText.\r\n",
    "list.md": "---\n- one\n---\nText.\n",
}
VALID = {"empty.md": "---\n---\nText.\n", "tea.md": "---\na: 1\n---\nText.\n"}


@pytest.mark.parametrize("others", [0, 101])
def test_the_remarks_are_the_same_however_notes_are_read(two, others) -> None:
    """Alone or among many, here or on the other device, and after a restart."""
    laptop, phone = two
    notes = INVALID | VALID | {f"{n}.md": f"Note {n}.\n" for n in range(others)}
    for path, text in notes.items():
        laptop.write(path, text)
    exchange(laptop, phone)
    remarks = laptop.cycle.remarks

    assert laptop.cycle.left_out == phone.cycle.left_out == {}
    assert phone.read() == notes
    assert remarks.keys() == INVALID.keys()
    assert "line 3" in remarks["at.md"]
    assert phone.cycle.remarks == remarks
    laptop.begin()
    laptop.settle()
    assert (laptop.cycle.remarks, laptop.cycle.left_out) == (remarks, {})


def test_a_remark_follows_its_note(two) -> None:
    """It gets the new name, and goes when the note is mended or deleted."""
    laptop, phone = two
    for path in ("at.md", "list.md", "windows.md"):
        laptop.write(path, INVALID[path])
    exchange(laptop, phone)

    (phone.folder / "at.md").rename(phone.folder / "person.md")
    phone.write("list.md", VALID["tea.md"])
    (phone.folder / "windows.md").unlink()
    exchange(laptop, phone)

    assert [*laptop.cycle.remarks] == [*phone.cycle.remarks] == ["person.md"]


@pytest.mark.parametrize("others", [0, 101])
def test_a_note_that_is_refused_is_left_out(two: tuple[Mirrored, ...], others) -> None:
    """It is named as the disk spells it, and has no remark."""
    laptop, name = two[0], unicodedata.normalize("NFD", "café.md")
    (laptop.folder / name).write_bytes("café".encode("latin-1"))
    for number in range(others):
        laptop.write(f"{number}.md", f"Note {number}.\n")
    laptop.settle()

    assert ([*laptop.cycle.left_out], laptop.cycle.remarks) == ([name], {})
