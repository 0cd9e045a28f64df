"""A setting is replaced only by somebody who saw it; else it can be had back."""

import json
import os
import random

import pytest

from crdt.graph.commands import DeleteNode, PutNode, SetOrigin
from crdt.graph.conflict_copies import cause_of
from crdt.graph.origin import Origin, item_in
from daemon.notes.folders.disk.errors import INVALID_ELSEWHERE, INVALID_JSON
from daemon.notes.folders.kinds import editor_files
from tests.support.bookmarks import bookmarks
from tests.support.replicas.exchanging import give
from tests.support.replicas.mirrored import exchange, with_folders
from tests.support.work import lines_run

DATA, LIST = ".obsidian/plugins/p/data.json", ".obsidian/community-plugins.json"
CODE = ".obsidian/plugins/p/main.js"


def opt_in(one, since_ms=1):
    one.cycle.save()
    one.settings = {
        "syncs_settings": True,
        "syncs_plugins": True,
        "plugins_since_ms": since_ms,
    }
    one.begin()
    one.settle()


def bring(one, path, value):
    """Write a file that is older than the opt-in."""
    one.write(path, json.dumps(value))
    os.utime(one.folder / path, ns=(1, 1))


def save(one, value, path=DATA):
    one.write(path, json.dumps(value))
    one.settle()


def load(one, path=DATA):
    return json.loads(one.read()[path])


def state(*devices, path=DATA):
    """Return the settings, and the cause and content of each conflict, of all."""
    exchange(*devices)
    found = []
    for one in devices:
        nodes = [each.node for each in one.conflicts()]
        copies = [(cause_of(e), load(one, item_in(e.metadata))) for e in nodes]
        assert (one.read(), one.cycle.left_out) == (devices[0].read(), {})
        assert sum("other version" in each for each in one.read()) == len(copies)
        found.append((load(one, path), copies))
    assert found == found[:1] * len(devices)
    return found[0]


@pytest.fixture
def both(two):
    for each in two:
        opt_in(each)
    save(two[0], {"size": 4})
    exchange(*two)
    return two


def dispute(both):
    """Let both change `size`; return the merged settings and those of the copy."""
    save(both[0], {"size": 2, "a": "secret"})
    save(both[1], {"size": 8, "b": 1})
    kept, [(cause, other)] = state(*both)
    assert (cause, kept | {"size": 10 - kept["size"]}) == ("edits", other)
    assert kept.keys() == {"size", "a", "b"}
    return kept, other


def test_keys_and_plugins_of_both_are_merged(both):
    """Also in a file that both have created."""
    for one, name in zip(both, "ab", strict=True):
        save(one, {"size": 4, name: 1})
        save(one, ["p", name], LIST)
    assert state(*both) == ({"size": 4, "a": 1, "b": 1}, [])
    assert sorted(load(both[0], LIST)) == ["a", "b", "p"]


@pytest.mark.parametrize("side", ["first", "second"])
@pytest.mark.parametrize("edit", ["none", "seen", "unseen"])
def test_settling_decides_only_the_disputed_settings(both, side, edit):
    """Also if another setting was changed since."""
    kept, other = dispute(both)
    added = {} if edit == "none" else {"c": 1}
    if added:
        save(both[1], kept | added)
    if edit == "seen":
        exchange(*both)
    both[0].keep(side)
    assert state(*both) == ((kept if side == "first" else other) | added, [])


@pytest.mark.parametrize("what", ["file", "node"])
def test_deleting_the_copy_settles_the_conflict(both, what):
    """The node that lists it has nothing of its content."""
    kept, _ = dispute(both)
    (conflict,) = both[0].conflicts()
    assert "secret" not in f"{conflict}{both[0].texts()}"
    assert "file" not in conflict.node.metadata
    if what == "file":
        (both[0].folder / item_in(conflict.node.metadata)).unlink()
    else:
        both[0].do(DeleteNode(conflict.node.key))
    assert state(*both) == (kept, [])


def test_keeping_both_leaves_the_copy(both):
    """It is no longer listed."""
    dispute(both)
    files = both[0].read()
    both[0].keep("both")
    exchange(*both)
    assert [(e.read(), e.conflicts()) for e in both] == [(files, [])] * 2


def test_a_node_cannot_pose_as_the_copy_of_a_plugin(both):
    """Nodes are what programs and phones can write."""
    laptop, copy = both[0], ".obsidian/plugins/p/data (other version 123456).json"
    laptop.do(
        PutNode(copy, "x", "file", laptop.files.add([b"[]"], "text/plain")),
        SetOrigin(key=copy, origin=Origin("notes", copy)),
    )
    laptop.keep("second")
    assert state(*both) == ({"size": 4}, [])


def test_code_is_not_merged(both):
    """Either version can be chosen."""
    for one, name in zip(both, "ab", strict=True):
        save(one, {name: 1}, CODE)
    kept, [(_, other)] = state(*both, path=CODE)
    assert sorted([*kept, *other]) == ["a", "b"]
    both[1].keep("second")
    assert state(*both, path=CODE) == (other, [])


@pytest.mark.parametrize("first", [0, 1])
@pytest.mark.parametrize("way", ["connected", "apart", "through a third device"])
def test_the_device_that_opted_in_first_wins(first, way):
    """The other one adds nothing. Its own settings can be had back."""
    with with_folders(3) as (*two, third):
        early, late = two[first], two[1 - first]
        bring(early, DATA, {"size": 2, "vim": True})
        bring(early, LIST, ["p"])
        bring(late, DATA, {"size": 4, "theme": "white"})
        bring(late, LIST, [])
        opt_in(early, 10)
        opt_in(third, 30)
        if way == "connected":
            exchange(early, late)
        opt_in(late, 20)
        if way == "through a third device":
            exchange(early, third)
            exchange(third, late)
        own = {"size": 4, "theme": "white", "vim": True}
        assert state(*two, third) == ({"size": 2, "vim": True}, [("first_sync", own)])
        assert load(late, LIST) == ["p"]
        late.keep("second")
        assert state(*two, third) == (own, [])


def test_a_stale_save_takes_nothing_back(both):
    """However late and often it comes, also after a restart, it leaves one copy."""
    laptop, desk = both
    for icons in ({"a": 1}, {"a": 1, "b": 1}):
        save(laptop, {"size": 4, "icons": icons})
        exchange(*both)
    desk.pass_days(3)
    for count in range(4):
        desk.cycle.save()
        desk.begin()
        save(desk, saved := {"size": 4, "zoom": count})
        assert state(*both) == (saved | {"icons": icons}, [("stale_save", saved)])
    laptop.keep("second")
    assert state(*both) == (saved, [])


def test_a_stale_save_that_crosses_another_change_takes_nothing_back(both):
    """It is merged with both."""
    laptop, desk = both
    save(laptop, {"size": 4, "a": 1})
    exchange(*both)
    save(laptop, {"size": 4, "a": 1, "b": 1})
    saved = {"size": 4, "b": 1, "c": 1}
    desk.write(DATA, json.dumps({"size": 4, "c": 1}))
    give(laptop.device, desk.device)
    assert state(*both) == (saved | {"a": 1}, [("stale_save", saved)])


def test_one_setting_can_be_changed_back(both):
    """That is listed only if another device had set it."""
    laptop, desk = both
    for size in (2, 4, 2):
        save(laptop, {"size": size})
        assert state(*both) == ({"size": size}, [])
    save(desk, {"size": 4})
    assert state(*both) == ({"size": 4}, [("changed_back", {"size": 2})])


@pytest.mark.parametrize(
    ("key", "start", "most"),
    [("lastRun", 1_790_000_000_000, 0), ("started", 1, 0), ("n", 1, 6)],
)
def test_a_plugin_that_stamps_its_start_leaves_no_pile(both, key, start, most):
    """A stamp is no conflict. One that is not recognised leaves only a few copies."""
    for turn in range(10):
        for number, one in enumerate(both):
            save(one, {"size": 4, key: start + 2 * turn + number})
        giver, taker = both if turn < 5 else both[::-1]
        give(giver.device, taker.device)
        taker.settle()
    _, copies = state(*both)
    assert len(copies) <= most


@pytest.mark.parametrize("text", ["<<<<<<< HEAD\n{}\n", "\0\0\0\0", '{"size":'])
def test_invalid_json_stays_on_its_device(both, text):
    """Nothing is written over it. When it is corrected, it merges."""
    laptop, desk = both
    laptop.write(DATA, text)
    laptop.write(LIST, text)
    exchange(*both)
    assert desk.read() == {DATA: '{"size": 4}'}
    save(desk, {"size": 4, "b": 1})
    save(desk, ["p"], LIST)
    exchange(*both)
    assert laptop.read() == {DATA: text, LIST: text}
    assert laptop.cycle.left_out == {DATA: INVALID_JSON, LIST: INVALID_JSON}
    laptop.write(DATA, '\ufeff{\r\n"size": 5}\r\n')
    (laptop.folder / LIST).unlink()
    assert state(*both) == ({"size": 5, "b": 1}, [])
    assert load(laptop, LIST) == ["p"]


def test_invalid_json_of_an_earlier_release_is_not_written(both, monkeypatch):
    """The next valid save replaces it."""
    laptop, desk = both
    with monkeypatch.context() as patch:
        patch.setattr(editor_files, "is_valid_json", lambda _: True)
        laptop.write(DATA, "1 2")
        laptop.settle()
    exchange(*both)
    assert (load(desk), desk.cycle.left_out) == ({"size": 4}, {DATA: INVALID_ELSEWHERE})
    save(desk, {"size": 5})
    exchange(*both)
    assert [(load(e), e.cycle.left_out) for e in both] == [({"size": 5}, {})] * 2


@pytest.mark.parametrize("seed", range(9))
def test_three_devices_agree_and_lose_no_setting(seed):
    """Plugins save what they had loaded, and devices meet in any order and are killed.

    A value stays, in the file or in a listed copy, until one who saw it changes it.
    """
    dice = random.Random(seed)
    with with_folders(3) as devices:
        for each in devices:
            opt_in(each)
        save(devices[0], dict.fromkeys("abcd", 0))
        exchange(*devices)
        memory, wanted = {each: load(each) for each in devices}, set()
        for value in range(1, 13):
            one, other = dice.sample(devices, 2)
            if dice.random() < 0.5:
                memory[one] = load(one)
            key = dice.choice("abcdef")
            wanted -= {memory[one].get(key), load(one).get(key)}
            wanted.add(value)
            memory[one] = memory[one] | {key: value}
            save(one, memory[one])
            if dice.random() < 0.6:
                give(one.device, other.device)
                other.survive(dice.randrange(60))
                other.settle()
        kept, copies = state(*devices)
        found = {e for each in (kept, *(e for _, e in copies)) for e in each.values()}
        assert wanted <= found


def test_opting_in_costs_in_proportion_to_the_plugins():
    """Beside lines of Python, the bytes of the node that describes them all count."""

    def cost(count):
        with with_folders(1) as (one,):
            for number in range(count):
                for name in ("main.js", "data.json"):
                    one.write(f".obsidian/plugins/{number}/{name}", f'"{number}{name}"')
            read = []
            one.replica.read_store(
                lambda store: store.set_row_trace(
                    lambda _, row: read.append(len(str(row))) or row
                )
            )
            lines, _ = lines_run(opt_in, one)
            assert len(one.files.files) == 2 * count
            return lines, sum(read)

    small, large = cost(8), cost(48)
    assert all(b < 7 * a for a, b in zip(small, large, strict=True)), (small, large)


def test_bookmarks_merge_without_a_conflict(both):
    """Made apart, then in a stale save; and one that has arrived can be deleted."""
    laptop, desk = both
    path = ".obsidian/bookmarks.json"

    def names():
        found, copies = state(*both, path=path)
        assert copies == []
        return "".join(sorted(each["path"] for each in found["items"]))

    save(laptop, bookmarks("a"), path)
    exchange(*both)
    save(laptop, bookmarks("a b"), path)
    save(desk, bookmarks("a c"), path)
    assert names() == "abc"
    save(desk, bookmarks("a b c d"), path)
    assert names() == "abcd"
    save(laptop, bookmarks("a b c d e"), path)
    assert names() == "abcde"
    save(desk, bookmarks("b c d f"), path)
    assert names() == "bcdef"
    save(laptop, bookmarks("b c d e"), path)
    assert names() == "bcde"
