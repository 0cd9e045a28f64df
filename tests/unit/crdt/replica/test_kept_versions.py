"""History keeps text that was deleted, and a busy note costs only its own versions."""

import random

import pytest

from crdt.graph.commands import EditBody, PatchNode, PutBody, PutNode, Undo, text_tag
from crdt.read_model.past import past_blocks
from crdt.read_model.past.large_deletions import LARGE_DELETION
from crdt.read_model.past.node_past import DAY_MS, changes_of, replaced_since
from crdt.read_model.past.thinning import thin
from crdt.read_model.past.undo_plan import StoredGraph, plan_undo
from crdt.replica.erasing.erasures import ScrubState
from crdt.store.bodies import body_updates_since
from crdt.store.erasures import ErasureKind
from tests.support.replicas.exchanging import give, running, settle
from tests.support.replicas.remains import in_device
from tests.support.replicas.replicas import content
from tests.support.replicas.yjs_clients import YjsClient

LIMIT = 60_000


def do(device, *commands):
    for outcome in device.replica.apply(commands, device.now_ms):
        assert not isinstance(outcome, Exception), outcome


def words(roll, count):
    return "".join(f"{roll.randbytes(3).hex()} " for _ in range(count))


def changes(device, key):
    return changes_of(device.database.writer, device.replica.index.keys.number(key))


def versions(device, key):
    """Return the former texts of a node, the oldest first."""
    return [e.before.text for e in reversed(changes(device, key)) if e.before.text]


def text_of(device, key):
    return content(device).nodes[key][1]


def undo(device):
    """Undo the last step; return whether there was one."""
    plan = plan_undo(StoredGraph(device.database.writer, device.replica.index))
    if plan is not None:
        do(device, Undo(step=plan.step))
    return plan is not None


def thin_all(device, **options):
    while thin(device.database.writer, device.now_ms, LIMIT, **options):
        pass


class Editor:
    """Types into a new note, with one request for each edit."""

    def __init__(self, device):
        do(device, PutNode("note", "note"), PutBody("note", "Start. "))
        self.device, self.client, self.text = device, YjsClient(1001), "Start. "
        number = device.replica.index.keys.number("note")
        self.client.hear(body_updates_since(device.database.writer, number, b"\0")[0])

    def replace(self, start, length, text=""):
        updates = [self.client.delete(start, length)] if length else []
        updates += [self.client.insert(start, text)] if text else []
        do(self.device, EditBody(key="note", updates=tuple(updates)))
        self.text = self.text[:start] + text + self.text[start + length :]

    def type(self, text):
        self.replace(len(self.text), 0, text)


@pytest.mark.parametrize("seed", range(20))
def test_the_text_before_a_large_deletion_is_a_version_on_all_devices(seed):
    """However it is deleted, and however the edits are grouped on their way."""
    roll = random.Random(seed)
    with running(2) as (here, there):
        editor, wanted = Editor(here), []
        for pasted in "WXYZ":
            for _ in range(3):
                editor.type(words(roll, 5))
                if roll.random() < seed % 3 / 2:
                    give(here, there)
            wanted.append(editor.text)
            length = roll.randrange(LARGE_DELETION + 10, 100)
            start = roll.randrange(len(editor.text) - length)
            match roll.choice(("all", "part", "paste", "backspace")):
                case "all":
                    editor.replace(0, len(editor.text), "x")
                case "part":
                    editor.replace(start, length)
                case "paste":
                    editor.replace(start, length, pasted * 2 * length)
                case "backspace":
                    for at in reversed(range(start, start + length)):
                        editor.replace(at, 1)
        settle((here, there))

        assert versions(here, "note") == ["Start. ", *wanted]
        assert versions(there, "note")[-4:] == wanted
        for text in reversed(wanted):
            assert undo(here)
            assert text_of(here, "note") == text


def test_corrections_start_no_version_but_wiping_a_short_note_does():
    """Typing stays one change, however many typos are deleted."""
    with running(1) as (device,):
        editor = Editor(device)
        for _ in range(20):
            editor.type("1oops")
            editor.replace(len(editor.text) - 4, 4)
        editor.replace(0, len(editor.text), "x")
        assert versions(device, "note") == ["Start. ", "Start. " + "1" * 20]


@pytest.mark.parametrize("kind", [ErasureKind.NODE, ErasureKind.VERSIONS])
def test_erasing_reaches_the_last_small_deletion(kind):
    """Its characters are stored in case that more deletions follow."""
    with running(1) as (device,):
        editor = Editor(device)
        editor.type("zzqquince, and more words after it")
        editor.replace(7, 9)
        assert "setting" in in_device(device, "zzqquince")
        device.replica.erasures.erase(["note"], kind, device.now_ms)
        while device.replica.erasures.step(device.now_ms) is not ScrubState.IDLE:
            pass
        assert in_device(device, "zzqquince") == set()


@pytest.mark.parametrize("ample_bytes", [0, 10**9])
@pytest.mark.parametrize("seed", range(4))
def test_each_saved_line_lasts_as_long_as_the_trash(seed, ample_bytes):
    """A large history loses only autosaves whose lines a later version has."""
    roll, lines, saved = random.Random(seed), [""], set()
    with running(1) as (device,):
        do(device, PutNode("note", "note"))
        for _ in range(100):
            if roll.random() < 0.1 and len(lines) > 1:
                del lines[roll.randrange(len(lines))]
            elif roll.random() < 0.3:
                lines.append("")
            lines[-1] += words(roll, 1)
            do(device, PutBody("note", "\n".join(lines)))
            saved.update(lines)
            device.now_ms += 2000
        device.now_ms += 29 * DAY_MS
        while thin(device.database.writer, device.now_ms, ample_bytes=ample_bytes):
            pass
        left = versions(device, "note")
        kept = "\n".join([*left, text_of(device, "note")])
        assert [each for each in saved if each not in kept] == []
        assert len(left) == 99 if ample_bytes else len(left) < 25


def test_a_save_reads_only_the_versions_that_it_needs(monkeypatch):
    """Its base is found without reading the older history."""
    with running(1) as (device,):
        texts = ["A line.\n" * count for count in range(50, 150)]
        do(device, PutNode("note", "note"))
        for text in texts:
            do(device, PutBody("note", text))
        read, decompress = [], past_blocks.decompress
        monkeypatch.setattr(
            past_blocks, "decompress", lambda *e: read.append(e) or decompress(*e)
        )
        do(device, PutBody("note", "New\n" + texts[-3], base=text_tag(texts[-3])))
        assert text_of(device, "note") == "New\n" + texts[-1]
        assert 0 < len(read) < 5


@pytest.mark.parametrize("seed", range(12))
def test_autosaves_cost_only_versions_of_their_own_note(seed, monkeypatch):
    """Whoever saves. What is left of it is true, and undo and merges still work."""
    # As for a note that is too long for a base text: each version is a whole copy.
    monkeypatch.setattr("crdt.store.base_texts._SIZES", range(0))
    roll = random.Random(seed)
    with running(2) as devices:
        here = devices[0]
        do(here, PutNode("quiet", "quiet"), PutNode("busy", "busy"))
        for _ in range(roll.randrange(3, 20)):
            do(here, PutBody("quiet", words(roll, 10)))
        settle(devices)
        quiet, texts = changes(here, "quiet"), [words(roll, 400) + "\n"]
        savers = (devices[:1], devices[1:], devices)[seed % 3]
        deleted_at = roll.randrange(5, 30)
        for count in range(100):
            saver = savers[count % len(savers)]
            kept = texts[-1][200:] if count == deleted_at else texts[-1]
            texts.append(kept + f"line {count}\n")
            do(saver, PutBody("busy", texts[-1]))
            if roll.random() < 0.2:
                do(saver, PatchNode("busy", label=f"{count}"))
            here.now_ms += roll.randrange(1000, 3000)
            settle(devices)

        def states():
            return {
                each.id: replaced_since(here.database.writer, each.node, each.id)
                for each in changes(here, "busy")
                if each.before.text
            }

        before, keeps_authors = states(), seed >= 6
        thin_all(here, keeps_authors=keeps_authors)

        assert changes(here, "quiet") == quiet
        left = versions(here, "busy")
        assert 10 < len(left) < 40
        assert left[-5:] == texts[-6:-1]
        assert all(state == before[id_] for id_, state in states().items())
        if not (keeps_authors and savers == devices):
            assert texts[deleted_at] in left
        do(here, PutBody("busy", "New\n" + texts[-4], base=text_tag(texts[-4])))
        assert text_of(here, "busy") == "New\n" + texts[-1]
        theirs = {
            f"line {n}" for n in range(100) if savers[n % len(savers)] is not here
        }
        while undo(here):
            assert theirs <= {*text_of(here, "busy").splitlines()}
