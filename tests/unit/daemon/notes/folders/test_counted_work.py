"""Each step of sync has a bound on its statements, parses and documents per note."""

import gc
import os
from collections import Counter
from contextlib import contextmanager
from types import FunctionType, ModuleType

import pytest

from crdt.properties import front_matter
from crdt.replica.commands import source_items
from crdt.replica.erasing.erasures import ScrubState
from crdt.store.erasures import ErasureKind
from crdt.yjs.document import BodyDocument
from daemon.formats.ignore_rules import IGNORE_FILE
from daemon.formats.markdown import links
from daemon.formats.markdown.parse_cache import clear_parse_caches
from daemon.notes.links.deriving import Deriver
from tests.support.replicas.exchanging import give
from tests.support.replicas.mirrored import exchange
from tests.support.replicas.remains import in_device

pytestmark = pytest.mark.posix("a disk with fine times")
NOTES = 120
"""More than one group, so that the importer reads the new ones."""
COUNTED = {
    "markdown": (links, "_parse"),
    "front matter": (front_matter, "decode"),
    "documents": (BodyDocument, "_load"),
    "copies of texts": (source_items, "write_given_text"),
    "derived again": (Deriver, "deriving"),
}
BOUNDS = {
    # SQL statements, then the counts of `COUNTED`.
    "first reading": (40, 1, 1, 0, 0, 0),
    "first sync": (32, 0, 1, 0, 0, 0),
    "restart": (2, 0, 0, 0, 0, 0),
    "replace: sender": (73, 1, 1, 2, 0, 0),
    "replace: receiver": (49, 0, 1, 1, 0, 0),
    "rename: sender": (26, 0, 0, 0, 0, 0),
    "rename: receiver": (19, 0, 0, 0, 0, 0),
    "new ignore rules": (0.5, 0, 0, 0, 0, 0),
}


def write_all(one, word):
    for number in range(NOTES):
        front = f"---\naliases:\n- Cup {number}\ntags:\n- \npublish: true\n---\n"
        body = f"# Note {number}\n\n{word} [[Note {(number + 1) % NOTES}]] #tea\n"
        one.write(f"a/Note {number}.md", front + body + "\nSome more words.\n" * 20)


@contextmanager
def counting(one):
    """Count the work of a device in the block, beginning with empty caches."""
    counts, store = Counter(), one.device.database.writer

    def counted(name, function):
        return lambda *arguments: counts.update([name]) or function(*arguments)

    clear_parse_caches()
    with pytest.MonkeyPatch.context() as patch:
        for name, (owner, member) in COUNTED.items():
            patch.setattr(owner, member, counted(name, getattr(owner, member)))
        store.exec_trace = counted("statements", lambda *_: True)
        yield counts
        store.exec_trace = None


def test_the_work_for_one_note_is_bounded(two):
    """If a change needs more work for each note, measure it with a big vault."""
    (laptop, phone), work = two, {}

    def step(name, one, act):
        with counting(one) as counts:
            act()
            one.settle()
            one.cycle.save()
        work[name] = [round(counts[e] / NOTES, 1) for e in ("statements", *COUNTED)]

    def receive():
        give(laptop.device, phone.device)

    step("first reading", laptop, lambda: write_all(laptop, "old"))
    step("first sync", phone, receive)
    step("restart", phone, phone.begin)
    step("replace: sender", laptop, lambda: write_all(laptop, "new"))
    step("replace: receiver", phone, receive)
    folder = laptop.folder / "a"
    step("rename: sender", laptop, lambda: folder.rename(folder.with_name("b")))
    step("rename: receiver", phone, receive)

    assert phone.read() == laptop.read()
    assert "new [[" in phone.read()["b/Note 0.md"]
    step("new ignore rules", phone, lambda: phone.write(IGNORE_FILE, "c/\n"))
    assert {
        name: work[name]
        for name, bounds in BOUNDS.items()
        if any(a > b for a, b in zip(work[name], bounds, strict=True))
    } == {}


def test_a_save_is_one_commit_with_its_pulse(two):
    """That holds on each device, also for the next save of the same note."""
    (laptop, phone), statements, events = two, [], []
    for one in two:
        one.ledger_mark = "abcd"
        one.begin()
    laptop.write("tea.md", "Green.\n")
    exchange(*two)
    laptop.replica.observe(events.extend)
    for one in two:
        one.cycle.save()
        one.device.database.writer.exec_trace = lambda _, text, __, one=one: (
            statements.append((one, text)) or True
        )

    for text in ("Green.\nBlack.\n", "Green.\nBlack.\nWhite.\n"):
        statements.clear()
        laptop.write("tea.md", text)
        os.utime(laptop.folder / "tea.md", ns=(laptop.device.now_ms * 1_000_000,) * 2)
        laptop.settle()
        commits = [statements.count((laptop, "COMMIT"))]
        give(laptop.device, phone.device)
        phone.settle()

        assert [*commits, statements.count((phone, "COMMIT"))] == [1, 1]
        assert phone.read() == {"tea.md": text}
    assert "pulse" in {each.type for each in events}


def is_in_memory(root, marker):
    """Whether a string or bytes that can be reached from an object hold a marker."""
    waiting, seen = [root], set()
    while waiting:
        each = waiting.pop()
        if id(each) in seen or isinstance(each, type | ModuleType | FunctionType):
            continue
        seen.add(id(each))
        if isinstance(each, str | bytes) and marker in repr(each):
            return True
        waiting += [*each, *each.values()] if isinstance(each, dict) else []
        waiting += gc.get_referents(each)
    return False


@pytest.mark.parametrize("kind", [ErasureKind.NODE, ErasureKind.VERSIONS])
def test_an_erasure_leaves_no_marker_in_a_cache(two, kind):
    """Neither the replica nor the folder has the text or a property in memory."""
    laptop, marker = two[0], "zqxmarkerzqx"
    long = "".join(f"Line {number**3}.\n" for number in range(3_000))
    for word in ("first", marker, "last"):
        laptop.write("tea.md", f"---\nkind: {word}\n---\n{long}{word}\n")
        exchange(*two)
    assert is_in_memory(laptop, marker)

    laptop.replica.erasures.erase(["tea"], kind, laptop.device.now_ms)
    for _ in range(2):
        exchange(*two)
        for one in two:
            one.cycle.save()
            one.pass_days(8)  # the grace period of the other device
            while one.replica.erasures.step(one.device.now_ms) is ScrubState.WORKING:
                pass

    for one in two:
        assert not in_device(one.device, marker)
        assert not is_in_memory(one, marker)
