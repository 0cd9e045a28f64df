"""Obsidian's settings and plugins sync only where a device asks for them."""

import shutil

import pytest

from crdt.graph.commands import PutNode, SetOrigin
from crdt.graph.origin import Origin
from daemon.notes.folders.editor_paths import EditorChoice
from tests.support.replicas.mirrored import exchange

APP = ".obsidian/app.json"
SETTINGS = {
    APP: "{}",
    ".obsidian/snippets/a b.css": "a",
    ".obsidian/themes/T/theme.css": "t",
}
PLUGINS = {
    ".obsidian/community-plugins.json": "[]",
    ".obsidian/plugins/p/main.js": "run()",
}
LOCAL = dict.fromkeys(
    (".obsidian/workspace.json", ".obsidian/plugins/p/cache.json", ".git/config"), "own"
)


def choose(one, *, settings=True, plugins=True):
    one.cycle.save()
    one.settings = {"syncs_settings": settings, "syncs_plugins": plugins}
    one.begin()


@pytest.fixture
def filled(two):
    choose(two[0])
    for path, text in (SETTINGS | PLUGINS | LOCAL).items():
        two[0].write(path, text)
    two[0].settle()
    return two


@pytest.mark.parametrize("settings", [False, True])
@pytest.mark.parametrize("plugins", [False, True])
def test_a_device_gets_what_it_has_chosen(filled, settings, plugins):
    """None of the files is a node."""
    choose(filled[1], settings=settings, plugins=plugins)
    exchange(*filled)
    assert filled[1].read() == (SETTINGS if settings else {}) | (
        PLUGINS if plugins else {}
    )
    assert (filled[0].read(), filled[1].labels()) == (SETTINGS | PLUGINS | LOCAL, {})


def test_changes_follow_until_a_device_opts_out(filled):
    """After that it neither writes nor deletes, in either direction."""
    laptop, phone = filled
    choose(phone)
    exchange(*filled)
    phone.write(APP, '{"a": 1}')
    (phone.folder / ".obsidian/themes/T").rename(phone.folder / ".obsidian/themes/U")
    exchange(*filled)
    assert laptop.read() == phone.read() | LOCAL

    choose(phone, settings=False, plugins=False)
    (laptop.folder / APP).unlink()
    shutil.rmtree(phone.folder / ".obsidian/plugins")
    before = [each.read() for each in filled]
    exchange(*filled)
    assert [each.read() for each in filled] == before


def test_removing_all_settings_is_asked_about(filled):
    """However many notes there are."""
    laptop = filled[0]
    laptop.write("tea.md", "")
    laptop.settle()
    shutil.rmtree(laptop.folder / ".obsidian")
    laptop.settle()
    assert laptop.cycle.gone.paths == sorted(SETTINGS | PLUGINS)
    laptop.cycle.answer(are_deleted=False)
    laptop.settle()
    assert laptop.read().items() >= (SETTINGS | PLUGINS).items()


def test_no_node_becomes_a_plugin(two):
    """Nodes are what programs and phones can write."""
    laptop = two[0]
    choose(laptop)
    laptop.do(
        PutNode("code", "main.js", "file", laptop.files.add([b"run()"], "text/plain")),
        SetOrigin(key="code", origin=Origin("notes", ".obsidian/plugins/p/main.js")),
    )
    laptop.settle()
    assert laptop.read() == {}


@pytest.mark.parametrize(
    "name",
    [
        "Community-Plugins.json",
        "plugins/p/data.json",
        "themes/../manifest.json",
        "snippets/a.js",
    ],
)
def test_no_setting_is_code(name):
    """Nor can it switch a plugin on, whatever the disk makes of its name."""
    assert not EditorChoice(settings=True).has_file(f".obsidian/{name}")


@pytest.mark.parametrize("editor", [0, 1])
def test_an_edit_wins_against_a_deletion(filled, editor):
    """Whichever of the two the graph keeps."""
    choose(filled[1])
    exchange(*filled)
    filled[editor].write(APP, '{"a": 1}')
    (filled[1 - editor].folder / APP).unlink()
    exchange(*filled)
    assert [each.read()[APP] for each in filled] == ['{"a": 1}'] * 2


def test_deleted_notes_do_not_count_against_the_editors_files(filled):
    """Each kind stays below the limit of a mass deletion on its own."""
    laptop, phone = filled
    choose(phone)
    for number in range(40):
        laptop.write(f"{number}.md", f"Line {number}.\n")
    exchange(*filled)
    for number in range(9):
        (laptop.folder / f"{number}.md").unlink()
    laptop.settle()
    (laptop.folder / ".obsidian/snippets/a b.css").unlink()
    exchange(*filled)

    assert (laptop.cycle.gone, phone.cycle.gone) == (None, None)
    assert ".obsidian/snippets/a b.css" not in phone.read()


@pytest.mark.posix("modes")
@pytest.mark.parametrize("private", [0, 1])
def test_a_mode_syncs_beside_a_concurrent_edit(filled, private):
    """Neither undoes the other, whichever device wins a tie; and it can go back."""
    path = ".obsidian/plugins/p/main.js"
    (filled[0].folder / path).chmod(0o644)
    choose(filled[1])
    exchange(*filled)
    usual = (filled[1].folder / path).stat().st_mode & 0o777
    (filled[private].folder / path).chmod(0o600)
    filled[1 - private].write(path, "walk()")
    exchange(*filled)

    assert [(e.folder / path).stat().st_mode & 0o777 for e in filled] == [0o600] * 2
    assert [each.read()[path] for each in filled] == ["walk()"] * 2
    (filled[0].folder / path).chmod(0o644)
    exchange(*filled)
    assert (filled[1].folder / path).stat().st_mode & 0o777 == usual
