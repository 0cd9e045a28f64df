"""Steps that rename, move, delete and erase files and folders."""

import shutil
from posixpath import basename, dirname

from tests.support.daemons.daemons import wait_until
from tests.support.household import transitions
from tests.support.household.notes import (
    File,
    from_template,
    lines_of,
    note_of,
    text_of,
    with_doses,
)
from tests.support.household.steps.texts import delete_line, replace_line
from tests.support.household.steps.weights import step


def _new_name(house, path):
    return f"{note_of(path)} {house.new_name('r')}.md"


def _move(one, path, folder, name=None):
    """Move a file or folder unless its new place is taken; return where it is."""
    moved = f"{folder}/{name or basename(path)}"
    if (one.vault / moved).exists() or moved.startswith(f"{path}/"):
        return path
    (one.vault / path).rename(one.vault / moved)
    return moved


@step(2)
def rename_note(house, one, dice):
    with house.editing(one):
        if path := house.pick_note(one, dice):
            _move(one, path, dirname(path), _new_name(house, path))


@step(1)
def rename_with_links(house, one, dice):
    """Fractality renames the note, and updates the links to it."""
    one.scan()
    files = one.files()
    if not one.is_on or one.is_full or not (path := house.pick_note(one, dice, files)):
        return
    name = _new_name(house, path)
    words = "folder", "rename", one.vault / path, name.removesuffix(".md")
    if one.run(*words, *house.space_flags(one, path), check=False):
        return
    renamed = {f"{dirname(path)}/{name}" if e == path else e: files[e] for e in files}
    house.model.hear(one.name, files, renamed)
    one.loaded.pop(path, None)
    for at, text in renamed.items():
        if linking := [e for e in text.splitlines() if f"[[{note_of(path)}" in e]:
            file, lines = File(one.person, at, text), lines_of(text_of(linking))
            house.model.add(one.name, file, file, relinked=frozenset(lines))
    one.scan()


@step(1)
def swap_names(house, one, dice):
    with house.editing(one):
        if (path := house.pick_note(one, dice)) is None:
            return
        folder = dirname(path)
        beside = (e for e in one.notes() if dirname(e) == folder and e != path)
        if other := min(beside, default=None):
            aside = _move(one, path, folder, "swapping.md")
            _move(one, other, folder, basename(path))
            _move(one, aside, folder, basename(other))


@step(1)
def reuse_name(house, one, dice):
    """A note is filed away, and a fresh one from the template takes its name."""
    with house.editing(one):
        if path := house.pick_note(one, dice):
            _move(one, path, dirname(path), _new_name(house, path))
            lines = from_template(house.new_name("note"), [house.new_line(one)])
            house.save(one, path, text_of(lines))


@step(0)
def move_and_reuse_name(house, one, dice):
    """A note moves to another space, and a fresh one takes its name."""
    with house.editing(one):
        if path := house.pick_note(one, dice):
            _move(one, path, house.pick_folder(one, dice, other_than=path))
            lines = from_template(house.new_name("note"), [house.new_line(one)])
            house.save(one, path, text_of(lines))


@step(4)
def move_note(house, one, dice):
    """Mostly into another space."""
    with house.editing(one):
        if path := house.pick_note(one, dice):
            house.focus = _move(
                one, path, house.pick_folder(one, dice, other_than=path)
            )


@step(1)
def move_renamed(house, one, dice):
    with house.editing(one):
        if path := house.pick_note(one, dice):
            folder = house.pick_folder(one, dice, other_than=path)
            _move(one, path, folder, _new_name(house, path))


@step(1)
def move_edited(house, one, dice, *, keeps_inode=True):
    """The daemon finds the move and the edit together."""
    with house.editing(one):
        if path := house.pick_note(one, dice):
            path = _move(one, path, house.pick_folder(one, dice, other_than=path))
            text = (one.vault / path).read_text()
            text = with_doses(text, lambda e: [*e[:-1], house.new_value(e[-1], dice)])
            if not keeps_inode:
                (one.vault / path).unlink()
            house.save(one, path, text)


@step(1)
def move_rewritten(house, one, dice):
    """The editor saves by replacing the file."""
    move_edited(house, one, dice, keeps_inode=False)


@step(1)
def shorten_and_move(house, one, dice):
    """The daemon reads that a line is deleted, and then the move."""
    delete_line(house, one, dice)
    one.scan()
    with house.aiming(one):
        move_note(house, one, dice)


@step(1)
def move_twice(house, one, dice):
    """Mostly into another space, and back to another place in the first."""
    move_note(house, one, dice)
    one.scan()
    with house.aiming(one):
        move_note(house, one, dice)


@step(1)
def move_all_files(house, one, dice):
    """All files beside a note move with it; the setting `files` gives their number."""
    with house.editing(one):
        if path := house.pick_note(one, dice):
            folder = house.pick_folder(one, dice, other_than=path)
            for each in sorted(one.synced_files()):
                if dirname(each) == dirname(path):
                    _move(one, each, folder)


@step(3)
def delete_note(house, one, dice):
    with house.deleting(one):
        if path := house.pick_note(one, dice):
            (one.vault / path).unlink()


@step(1)
def delete_and_create(house, one, dice):
    """A note is deleted, and another one is made beside it from the same template."""
    with house.deleting(one):
        if path := house.pick_note(one, dice):
            (one.vault / path).unlink()
            house.add_note(one, dirname(path), dice)


@step(3)
def rename_folder(house, one, dice):
    with house.editing(one):
        folder = one.vault / house.pick_folder(one, dice)
        name = f"{folder.name.partition(' ')[0]} {house.new_name('r')}"
        if "(not shared)" not in folder.name:
            folder.rename(folder.with_name(name))


@step(1)
def move_folder(house, one, dice):
    with house.editing(one, is_with_folder=True):
        if "/" in (folder := house.pick_folder(one, dice)):
            top = house.pick_folder(one, dice, other_than=folder).partition("/")[0]
            _move(one, folder, top)


@step(1)
def delete_folder(house, one, dice):
    with house.deleting(one):
        if "/" in (folder := house.pick_folder(one, dice)):
            shutil.rmtree(one.vault / folder)


@step(1)
def move_vault(house, one, dice):
    """The person goes on writing, and names the new place before the next rest."""
    if not house.repairs:
        transitions.move_vault(house, one)
        replace_line(house, one, dice)


@step(1)
def delete_while_not_syncing(house, one, dice):
    """A note that is deleted between "Stop syncing" and adding the vault comes back."""
    house.rest()
    path = house.pick_note(one, dice)
    if path and not house.space_of(one, path) and not one.ignores(path):
        one.run("folder", "remove", one.vault)
        (one.vault / path).unlink()
        one.run("folder", "add", one.vault, "--source", "notes")
        wait_until((one.vault / path).exists)
        house.is_at_rest = False


def _last_at(house, one, file):
    """Return a file, or the note that took its path if a rename has arrived since."""
    note_in = house.model.note_in
    note = note_in(file.path, file.text)
    saves = (
        e.after for e in house.model.edits if e.after and e.after.path == file.path
    )
    others = [each.text for each in saves if note_in(each.path, each.text) != note]
    now = {note_in(*each) for each in one.files().items()}
    is_taken = others and note in now and note_in(file.path, others[-1]) not in now
    return File(file.person, file.path, others[-1]) if is_taken else file


@step(2)
def erase(house, one, dice):
    one.turn_on()
    one.set_full(is_full=False)
    one.scan()
    files = one.files()
    if (path := house.pick_note(one, dice, files)) is None:
        return
    file, flags = File(one.person, path, files[path]), house.space_flags(one, path)
    if not one.run("erase", one.vault / path, "--yes", *flags, check=False):
        # The command takes a moment, in which the changes of others may arrive.
        file = _last_at(house, one, file)
        files[path] = file.text
        edits = () if one.is_apart else house.model.history_of(file).edits
        arrived = frozenset().union(*(each.added for each in edits)) - {*file.lines}
        left = {at: text for at, text in files.items() if at != path}
        house.model.hear(one.name, files, left, undecided=arrived, is_erasure=True)
        house.model.erase_attachment(one.name, file)
        house.has_erased = True
        one.loaded.pop(path, None)
        one.scan()


@step(2)
def empty_trash(house, one, _dice):
    if one.is_on and not one.is_full:
        house.has_erased = True
        for each in house.model.edits:
            is_in_reach = each.was_shared or each.person == one.person
            each.may_be_erased |= each.is_deletion and is_in_reach
        for flags in ((), *(("--space", each) for each in one.spaces())):
            one.run("erase", "--trash", "--yes", *flags, check=False)
