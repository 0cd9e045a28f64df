"""A vault arrives with its bytes, its names and its links, in whatever order."""

import random
from collections.abc import Iterator

import pytest

from crdt.graph.commands import (
    DeleteEdge,
    DeleteNode,
    PatchNode,
    PutBody,
    PutEdge,
    PutNode,
    RestoreNode,
)
from crdt.ids import edge_id
from daemon.formats import tar
from daemon.formats.tar import ArchivedFile
from tests.support.replicas.exchanging import give
from tests.support.replicas.mirrored import Mirrored, exchange, with_folders
from tests.support.replicas.read_sources import readings
from tests.support.replicas.vaults import check_graph, some_vault


@pytest.fixture
def pair() -> Iterator[list[Mirrored]]:
    """Run two devices of one person, each with an empty folder."""
    with with_folders(2) as devices:
        yield devices


def shuffled(vault, dice):
    """Return the files of a vault in some order."""
    return dice.sample(sorted(vault.files.items()), len(vault.files))


@pytest.mark.parametrize("seed", range(12))
def test_files_come_in_any_order_on_any_device(pair, seed):
    """No file gets other bytes at any time, and both end with the same graph."""
    dice = random.Random(seed)
    vault = some_vault(dice)
    for path, text in shuffled(vault, dice):
        one, other = dice.sample(pair, 2) if seed % 2 else pair
        one.write(path, text)
        if dice.random() < 0.7:
            one.settle()
        if dice.random() < 0.3:
            give(one.device, other.device)
            other.settle()
        assert all(each.read().items() <= vault.files.items() for each in pair)
    exchange(*pair)

    for each in pair:
        assert each.read() == vault.files
        check_graph(each.replica, vault)


@pytest.mark.parametrize("seed", range(8))
def test_an_import_gives_the_same_graph_in_parts(seed):
    """The folder grows between the imports, and its files come in any order."""
    dice = random.Random(seed)
    vault = some_vault(dice)
    files = [ArchivedFile(path, text.encode()) for path, text in shuffled(vault, dice)]
    with readings() as it:
        for end in (*sorted(dice.sample(range(1, len(files)), seed % 4)), len(files)):
            it.file("markdown", b"".join(tar.write(files[:end])), "/notes")

        check_graph(it.replica, vault)


@pytest.mark.parametrize("seed", [*range(4), 289])
def test_texts_written_in_the_graph_give_the_same_graph(pair, seed):
    """The notes had each other's texts before; nothing of those stays."""
    dice = random.Random(seed)
    vault, (laptop, desk) = some_vault(dice), pair
    for path, text in vault.files.items():
        laptop.write(path, text)
    exchange(*pair)
    texts = {key: text for key, text in desk.texts().items() if text}

    for bodies in dice.sample([*texts.values()], len(texts)), texts.values():
        desk.do(*map(PutBody, texts, bodies, strict=False))
        desk.settle()
    exchange(*pair)

    assert laptop.read() == vault.files == desk.read()
    check_graph(laptop.replica, vault)


@pytest.mark.parametrize("copies", [0, 120])
def test_a_folder_that_is_added_makes_only_placeholders_that_stay(pair, copies):
    """Notes are read before pictures, whose links must get no placeholders."""
    vault, laptop = some_vault(random.Random(1)), pair[0]
    for number in range(copies):
        vault.add(
            f"z/{number}.md", "", str(number), [("[[x/log]]", "link", "x/log.md")]
        )
    for path, text in vault.files.items():
        laptop.write(path, text)

    laptop.cycle.step()
    laptop.settle()

    check_graph(laptop.replica, vault)
    assert len(laptop.replica.index.keys) == len(laptop.labels())


@pytest.mark.parametrize("name", ["Weir.md", "Weir.png"])
def test_a_placeholder_made_apart_does_not_replace_its_file(pair, name):
    """Both have one key, and the placeholder is the later one."""
    laptop, desk = pair
    files = {name: "# The weir\n", "index.md": f"[[{name}]]\n"}
    for one, path in zip(pair, files, strict=True):
        one.device.now_ms = max(laptop.device.now_ms, desk.device.now_ms) + 10**12
        one.write(path, files[path])
        one.settle()
    exchange(*pair)

    assert laptop.read() == files == desk.read()
    labels = {"Weir": "The weir"} if name.endswith("md") else {name: name}
    assert desk.labels() == {"index": "index", **labels}


def test_only_what_a_person_set_is_written(pair):
    """It stays through edits of the file, and goes if it is removed there."""
    laptop, desk = pair
    text = "---\naliases: [Race]\ntags: [old, wood]\n---\n[[Nowhere]] [[Race]]\n"
    laptop.write("mill.md", text)
    laptop.write("weir.md", "[[Race]]\n")
    laptop.write("barn.md", "")
    exchange(*pair)

    desk.do(
        PutEdge("weir", "barn", "link"),
        DeleteEdge(edge_id("mill", "tagged", "tag:old")),
    )
    exchange(*pair)
    linked = '---\nlink: "[[barn]]"\n---\n[[Race]]\n'
    assert laptop.read()["weir.md"] == linked
    assert laptop.read()["mill.md"] == text.replace("[old, wood]", "[wood]")

    for path in "mill.md", "weir.md":
        laptop.write(path, laptop.read()[path] + "More.\n")
    exchange(*pair)
    assert desk.read()["weir.md"] == linked + "More.\n"
    assert "old" not in desk.read()["mill.md"]

    laptop.write("weir.md", "[[Race]]\n")
    exchange(*pair)
    assert desk.linked("weir") == {"mill"}


def test_a_tag_in_the_metadata_stays_without_an_edge(pair):
    """A program has written it; its edge follows."""
    laptop, desk = pair
    laptop.write("mill.md", "Turns.\n")
    exchange(*pair)

    desk.do(PatchNode("mill", metadata={"tags": ["wood"]}))
    exchange(*pair)

    assert laptop.read() == {"mill.md": "---\ntags:\n  - wood\n---\nTurns.\n"}
    assert laptop.linked("mill") == {"tag:wood"}


def test_a_new_link_leaves_a_note_in_the_trash_whole(pair):
    """Its placeholder gets another key."""
    laptop = pair[0]
    laptop.do(PutNode("weir", "The weir"), PutBody("weir", "Dear."), DeleteNode("weir"))
    laptop.write("mill.md", "[[weir]]\n")
    laptop.settle()
    assert laptop.linked("mill") == {"notes/weir"}

    laptop.do(RestoreNode("weir"))
    laptop.settle()

    assert laptop.texts() == {"mill": "[[weir]]\n", "weir": "Dear."}
    assert laptop.linked("mill") == {"weir"}


@pytest.mark.parametrize("section", ["Words.\n\n# Old\n", "## Old\n", "# A\n\n# Old\n"])
def test_a_new_label_leaves_section_headings_alone(pair, section):
    """The file gets the name."""
    laptop, desk = pair
    laptop.write("tea.md", section)
    exchange(*pair)
    assert desk.labels() == {"tea": "tea"}

    desk.do(PatchNode("tea", label="Milk"))
    exchange(*pair)

    assert laptop.read() == {"Milk.md": section} == desk.read()


def test_a_front_matter_too_large_for_metadata_keeps_its_bytes(pair):
    """It stays in the text, and still gives the title."""
    note = {"tea.md": f"---\ntitle: Green\nnote: {'x' * 70_000}\n---\nText.\n"}
    pair[0].write("tea.md", note["tea.md"])
    exchange(*pair)

    assert pair[0].read() == note == pair[1].read()
    assert pair[1].labels() == {"tea": "Green"}
