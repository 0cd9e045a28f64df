"""A program that has an old text open is told from a person who removes a change."""

import os
import random

import pytest
from hypothesis import given
from hypothesis import strategies as st

from crdt.graph.commands import PutBody
from crdt.ids import NodeKey
from crdt.replica.commands.text_merging import merged_texts
from crdt.replica.erasing.erasures import ScrubState
from crdt.store.erasures import ErasureKind
from crdt.store.sources.notes_folders import NotesFolder, write_notes_folder
from daemon.notes_folders.graph import save_base
from daemon.notes_folders.graph.save_base import text_before
from daemon.notes_folders.graph.stale_saves import OPEN_MS
from tests.support.replicas.mirrored import Mirrored, exchange
from tests.support.replicas.remains import in_device

LINES = st.lists(st.sampled_from(("Green tea.\n", "\n", "- [ ] milk\n")), max_size=8)
PLACES = st.integers(0, 8)


def with_line(lines: list[str], place: int, line: str) -> list[str]:
    """Return lines with one more."""
    return [*lines[:place], line, *lines[place:]]


@given(lines=LINES, theirs=PLACES, own=PLACES, is_newer_known=st.booleans())
def test_what_others_wrote_stays_when_an_old_text_is_saved(
    *, lines: list[str], theirs: int, own: int, is_newer_known: bool
) -> None:
    """Wherever both wrote; of several texts, the one is found that was open."""
    former = "".join(lines)
    held = "".join(with_line(lines, theirs, "Others wrote this.\n"))
    saved = "".join(with_line(lines, own, "My words are here.\n"))
    known = [former, "".join(with_line(lines, theirs, "Others\n"))]
    base = text_before(
        saved.encode(),
        held.encode(),
        [each.encode() for each in known[: 1 + is_newer_known]],
    ).decode()
    assert base == former
    merged = merged_texts(base, saved, held)
    assert {"Others wrote this.\n", "My words are here.\n"} <= {
        *merged.splitlines(keepends=True)
    }


@pytest.mark.parametrize(
    "saved",
    [
        "tea\nmilk\n",
        "tea\nmilk\nbuy some oat drink\noil\n",
        "tea\nmilk\nbuy an oat drink\noil\n",
        "tea\nbuy some oat drink\nmilk\noil\n",
        "tea\nmilk\nbuy some\noil\n",
        "tea\nmilk\nsalt\noil\n",
    ],
    ids=["removed", "kept", "corrected", "moved", "shortened", "kept in part"],
)
def test_who_has_read_a_change_decides_what_becomes_of_it(saved: str) -> None:
    """Whatever a person does to it, it neither comes back nor is there twice."""
    held = b"tea\nmilk\nbuy some oat drink\nsalt\n"
    assert text_before(saved.encode(), held, [b"tea\nmilk\n"]) == held


def test_a_heading_that_both_wrote_proves_nothing() -> None:
    """Who has an old text may begin the same section."""
    held = b"one\n\n## Evening\nsoup with leek and potatoes for eight persons\n"
    saved = b"one\n\n## Evening\ncalled mum\n"
    assert text_before(saved, held, [b"one\n"]) == b"one\n"


def test_what_others_removed_can_be_written_again() -> None:
    """It is not removed once more."""
    held, saved = b"one\nthree\n", b"one\nimportant words indeed\nthree\n"
    assert text_before(saved, held, [b"one\nimportant words\nthree\n"]) == held


def test_an_editor_that_has_an_old_text_undoes_no_change_of_others(
    two: tuple[Mirrored, Mirrored],
) -> None:
    """However often it saves without reading the file again."""
    laptop, phone = two
    laptop.write("tea.md", "one\n\ntwo\n\nthree\n")
    exchange(*two)
    for times in (1, 2):
        phone.do(PutBody("tea", "zero\n" + phone.texts()[NodeKey("tea")]))
        exchange(*two)
        laptop.write("tea.md", "one\n\ntwo\n\nthree\n" + "four\n" * times)
        exchange(*two)

    text = "zero\nzero\none\n\ntwo\n\nthree\nfour\nfour\n"
    assert laptop.read() == {"tea.md": text} == phone.read()


@pytest.mark.parametrize(
    ("text", "minutes"), [("one\n", 0), ("one\nthree\n", 10)], ids=["same", "later"]
)
def test_a_change_of_another_device_can_be_removed(
    two: tuple[Mirrored, Mirrored], text: str, minutes: int
) -> None:
    """At once if that is all, and with other changes after a while."""
    laptop, phone = two
    laptop.write("tea.md", "one\n")
    exchange(*two)
    phone.do(PutBody("tea", "one\ntwo\n"))
    exchange(*two)
    assert laptop.read() == {"tea.md": "one\ntwo\n"}

    laptop.device.now_ms += minutes * 60_000
    laptop.write("tea.md", text)
    exchange(*two)
    assert laptop.read() == {"tea.md": text} == phone.read()


def test_what_comes_back_can_be_removed_again(two: tuple[Mirrored, Mirrored]) -> None:
    """Nobody can tell at once if a person removed a change or never saw it."""
    laptop, phone = two
    laptop.write("tea.md", "one\n")
    exchange(*two)
    phone.do(PutBody("tea", "one\ntwo\n"))
    exchange(*two)
    laptop.write("tea.md", "zero\none\n")
    exchange(*two)
    assert laptop.read() == {"tea.md": "zero\none\ntwo\n"}
    laptop.write("tea.md", "zero\none\n")
    exchange(*two)
    assert laptop.read() == {"tea.md": "zero\none\n"} == phone.read()


def sentence(roll):
    """Return a task that has its markup and its short words in common with others."""
    words = ("".join(roll.choices("abcdefghiklmnoprstu", k=6)) for _ in range(3))
    return "- [ ] {} the {} of {}.\n".format(*words)


def sentences(roll, count):
    return [sentence(roll) for _ in range(count)]


@pytest.mark.parametrize(
    ("seed", "count", "length"),
    [*((seed, 3, 4) for seed in range(8)), (8, 120, 3), (9, 1, 3000)],
)
def test_a_stale_save_removes_nothing(two, seed, count, length):
    """However many or large the notes, whichever version was open, after a kill too."""
    roll, (laptop, phone) = random.Random(seed), two
    notes = {f"{n}.md": [sentences(roll, length)] for n in range(count)}

    def edited(lines):
        return with_line(lines, roll.randint(0, len(lines)), sentence(roll))

    for _ in range(8 if count == 3 else 2):
        for path, versions in notes.items():
            versions.append(edited(versions[-1]))
            phone.write(path, "".join(versions[-1]))
        exchange(*two)
    saved = {path: edited(roll.choice(e[1:-1])) for path, e in notes.items()}
    for path, lines in saved.items():
        laptop.write(path, "".join(lines))
    if seed % 2:
        laptop.begin()
        laptop.survive(roll.randrange(60))
    exchange(*two)

    files = laptop.read()
    assert files == phone.read()
    for path, lines in saved.items():
        wanted = sorted({*lines, *notes[path][-1]})
        assert sorted(files[path].splitlines(keepends=True)) == wanted


def arrive(two, old, new):
    """Let the laptop's file change from one text to another by an edit on the phone."""
    for text in (old, new):
        two[1].write("tea.md", text)
        exchange(*two)


def test_the_time_of_the_save_counts_if_the_daemon_was_stopped(two):
    """It may start days later."""
    laptop = two[0]
    arrive(two, "one\n", "one\ntwo\n")
    laptop.write("tea.md", "zero\none\n")
    os.utime(laptop.folder / "tea.md", ns=(0, laptop.device.now_ms * 1_000_000))
    laptop.device.now_ms += 1000 * OPEN_MS
    laptop.begin()
    exchange(*two)
    assert laptop.read() == {"tea.md": "zero\none\ntwo\n"}


@pytest.mark.parametrize("line", ["- [ ]\n", "modified: 2026-03-01\n", "|---|\n"])
def test_a_line_that_programs_add_proves_nothing(line):
    """A plugin on each device may write it."""
    held, saved = f"{line}one\nsoup with leek and potatoes\n", f"{line}zero\none\n"
    assert text_before(saved.encode(), held.encode(), [b"one\n"]) == b"one\n"


@pytest.mark.parametrize("seed", range(40))
def test_a_corrected_typo_shows_that_the_text_was_seen(seed):
    """Also if the rest of what arrived is deleted, and a paragraph is added."""
    roll = random.Random(seed)
    old, word, at = sentences(roll, 4), "chamomile\n", roll.randrange(8)
    slip = roll.choice(("", "x", word[at] * 2))
    swapped = word[:at] + word[at + 1] + word[at] + word[at + 2 :]
    typo = roll.choice((word[:at] + slip + word[at + 1 :], swapped))
    held = "".join([*old, typo, *sentences(roll, seed % 3)]).encode()
    saved = "".join([*old, word, *sentences(roll, 2)]).encode()
    assert text_before(saved, held, ["".join(old).encode()]) == held


@pytest.mark.parametrize("seed", range(8))
def test_lines_that_are_moved_to_another_file_were_seen(two, seed):
    """To a new or a known file, saved before or together, also among many others."""
    roll, laptop = random.Random(seed), two[0]
    old, more = ("".join(sentences(roll, roll.randint(2, 5))) for _ in range(2))
    if seed % 2:
        laptop.write("z.md", "Tasks\n")
    arrive(two, old, old + more)
    wanted = {f"u{n}.md": sentence(roll) for n in range(110 if seed < 2 else 0)}
    wanted |= {"z.md": "Tasks\n" + more, "tea.md": old + "See the tasks.\n"}
    for path, text in wanted.items():
        laptop.write(path, text)
        if seed >= 6:
            laptop.settle()
    exchange(*two)
    assert laptop.read() == wanted


def test_a_line_in_another_stale_save_was_not_seen(two):
    """The other device has moved it, and both notes were open here."""
    laptop, phone = two
    line = "Buy some oat drink.\n"
    for a, b in ((line, ""), ("Something else entirely.\n", line)):
        phone.write("a.md", "one\n" + a)
        phone.write("b.md", "two\n" + b)
        exchange(*two)
    laptop.write("a.md", "zero\none\n" + line)
    laptop.write("b.md", "zero\ntwo\n")
    exchange(*two)
    assert laptop.read()["b.md"] == "zero\ntwo\n" + line


@pytest.mark.parametrize("is_guessed", [False, True])
def test_an_editor_follows_only_a_certain_rename(two, is_guessed):
    """A new file that resembles a deleted one gets no text that it never had."""
    laptop, old = two[0], "".join(sentences(random.Random(0), 8))
    arrive(two, old, old + "More.\n")
    (laptop.folder / "tea.md").rename(laptop.folder / "new.md")
    if not is_guessed:
        laptop.settle()
    laptop.write("new.md", "Mine.\n" + old)
    exchange(*two)
    assert laptop.read() == {"new.md": "Mine.\n" + old + "More.\n" * (not is_guessed)}


@pytest.mark.parametrize("kind", [None, ErasureKind.NODE, ErasureKind.VERSIONS])
def test_a_replaced_text_expires_or_is_erased(two, kind):
    """Erasing needs no running folder."""
    laptop, device = two[0], two[0].device
    folder = NotesFolder(str(laptop.folder), "notes", "0000")
    laptop.replica.write_store(lambda store: write_notes_folder(store, folder, 1))
    arrive(two, "one\nzzqquince\n", "one\ntwo\n")
    laptop.cycle.save()
    assert "agreed_content" in in_device(device, "zzqquince")
    if kind is None:
        device.now_ms += 2 * OPEN_MS
        laptop.settle()
        assert "agreed_content" not in in_device(device, "zzqquince")
    else:
        laptop.replica.erasures.erase(["tea"], kind, device.now_ms)
        while laptop.replica.erasures.step(device.now_ms) is not ScrubState.IDLE:
            pass
        assert in_device(device, "zzqquince") == set()


def test_few_of_many_versions_are_compared_word_by_word(monkeypatch):
    """Somebody who types on another device leaves hundreds of them."""
    lines, calls, difference = (
        sentences(random.Random(0), 300),
        [],
        save_base.difference,
    )
    *former, held = ("".join(lines[:n]).encode() for n in range(300))
    monkeypatch.setattr(
        save_base, "difference", lambda *texts: calls.append(1) or difference(*texts)
    )
    assert text_before(b"Mine\n" + former[123], held, former) == former[123]
    assert len(calls) < 10


@pytest.mark.parametrize(
    ("former", "held", "saved", "is_stale"),
    [
        ("Recipes here", "recipess here", "Recipes here\nMine", False),
        ("recipess here", "Recipes here", "recipess here\nMine", True),
        ("Recipes here", "recipess here\nTheirs", "Recipes here\nMine", True),
        ("sort by name", "sort by first name", "Mine", False),
        ("sort by name", "sort by first name", "sort by name, mine", True),
        ("sort by name", "Theirs\nsort by name", "Mine", True),
    ],
    ids=["typo", "correction", "typo and line", "deleted", "edited", "beside deleted"],
)
def test_which_small_changes_make_a_save_stale(two, former, held, saved, is_stale):
    """A typo that is taken back does not, nor a word in a line that is deleted."""
    former, held, saved = (f"Start\n{each}\n" for each in (former, held, saved))
    for name in ("soup", "cake"):
        two[0].write(f"{name}.md", f"Recipes for {name}\n")
    arrive(two, former, held)
    two[0].write("tea.md", saved)
    exchange(*two)
    assert (two[0].read()["tea.md"] != saved) == is_stale
