"""The steps that people take in a simulated household.

Each gets the household, a computer and dice. A step that is not possible does nothing.
Its weight says how often it is drawn; a step above 4 is in every story. A step
without weight is only for written stories.
"""

import shutil
import subprocess
import time
from posixpath import dirname

from tests.support.daemons.daemons import node_path, wait_until
from tests.support.daemons.households import wait_listed
from tests.support.household.laws import (
    folder_of,
    is_secret,
    lines_of,
    note_of,
    require,
)

STEPS, WEIGHTS = {}, {}


def step(weight):
    def register(function):
        STEPS[function.__name__] = function
        if weight:
            WEIGHTS[function.__name__] = weight
        return function

    return register


@step(0)
def rest(house, _one, _dice):
    house.rest()


def _edit_lines(house, one, dice, change):
    with house.editing(one):
        if path := house.pick_note(one, dice):
            lines = (one.vault / path).read_text().splitlines()
            # People mostly work near the top, so that their edits meet.
            if lines := change(lines, int(len(lines) * dice.random() ** 3)):
                house.save(one, path, lines)


@step(5)
def add_line(house, one, dice):
    def add(lines, _):
        at = dice.randint(0, len(lines))
        return [*lines[:at], house.new_line(one, dice), *lines[at:]]

    _edit_lines(house, one, dice, add)


@step(10)
def replace_line(house, one, dice):
    def replace(lines, at):
        new = lines and house.new_value(lines[at], dice)
        return [new if each == lines[at] else each for each in lines]

    _edit_lines(house, one, dice, replace)


@step(2)
def move_line(house, one, dice):
    def move(lines, at):
        lines.insert(dice.randint(0, len(lines)), lines.pop(at)) if lines else None
        return lines

    _edit_lines(house, one, dice, move)


@step(3)
def delete_line(house, one, dice):
    _edit_lines(house, one, dice, lambda lines, at: _without(lines, lines[at : at + 1]))


def _without(lines, some):
    return [each for each in lines if lines_of(each) != lines_of("\n".join(some))]


@step(2)
def save_stale(house, one, dice):
    """An editor has a note open while the other computer changes it, and saves it."""
    house.rest()
    other, path = house.other(one), house.pick_note(one, dice)
    if path is None:
        return
    loaded = (one.vault / path).read_text().splitlines()
    house.only_note = note_of(path)
    dice.choice((add_line, replace_line, delete_line))(house, other, dice)
    house.only_note = None
    house.rest()
    line = house.new_line(one, dice)
    with one.daemon.standing_still():
        if (one.vault / path).exists():
            text = (one.vault / path).read_text()
            house.model.hear(one.name, {path: text}, {path: f"{text}\n{line}"})
            house.save(one, path, [*loaded, line])
    house.rest()


@step(2)
def add_note(house, one, dice):
    with house.editing(one):
        house.add_note(one, house.pick_folder(one, dice), dice)


@step(0)
def add_daily_note(house, one, dice):
    """Both computers fill in a template: a section each, and one value differently."""
    house.rest()
    path = f"{house.pick_folder(one, dice)}/{house.new_name('note')}.md"
    work, home, habits = (f"## {house.new_name('part')}" for _ in range(3))
    a, b, c, d, common, value = (house.new_line(one, dice) for _ in range(6))
    one.set_apart(is_apart=True)
    with house.editing(one):
        house.save(one, path, ["\n\n".join((work, a, b, home, habits)), common, value])
    other, edited = house.other(one), house.new_value(value, dice)
    with house.editing(other):
        top = "\n\n".join((work, home, c, d, habits))
        house.save(other, path, [top, common, edited])
    one.scan()
    house.rest()
    text, wanted = one.files()[path], "\n\n".join((work, a, b, home, c, d, habits))
    require(text.startswith(wanted), "text", f"the sections are mixed: {text!r}")
    disputed = house.model.views[one.person].disputed(note_of(path))
    values = {*lines_of(f"{value}\n{edited}")}
    require(disputed == values, "truth", f"{disputed} conflict instead of {values}")


@step(2)
def add_note_by_api(house, one, dice):
    """A program hands over a text, and appends a line to it."""
    if house.model.unsteady or house.renamed or house.repairs:
        house.rest()
    top, name = dice.choice(house.top_folders(one)), house.new_name("note")
    space, lines = house.space_of(one, top), [house.new_line(one, dice) for _ in "ab"]
    note = {"name": name, "body": f"{lines[0]}\n"}
    note |= {} if space else {"folder": f"notes/{top}"}
    if not one.is_on or one.is_full:
        return
    made = one.ask("POST", "/v1/tree/notes", note, space)
    if made.status == 201:
        edits = {"edits": [{"op": "append", "text": lines[1]}]}
        route = node_path(made.document["key"], "/edits")
        assert one.ask("POST", route, edits, space).status == 204
        house.model.hear(one.name, {}, {f"{top}/{name}.md": "\n".join(lines)})
        wait_until(lambda: one.scan() or lines[1] in str(one.files()))


@step(2)
def rename_note(house, one, dice):
    with house.editing(one):
        if path := house.pick_note(one, dice):
            name = f"{note_of(path)} {house.new_name('r')}.md"
            (one.vault / path).rename((one.vault / path).with_name(name))


@step(1)
def rename_with_links(house, one, dice):
    """Fractality renames the note, and updates the links to it."""
    one.scan()
    if one.is_on and (path := house.pick_note(one, dice)):
        name = f"{note_of(path)} {house.new_name('r')}"
        space = house.space_of(one, path)
        flags = ("--space", space) if space else ()
        house.model.hear(one.name, {path: ""}, {f"{dirname(path)}/{name}.md": ""})
        one.run("folder", "rename", one.vault / path, name, *flags, check=False)


@step(4)
def move_note(house, one, dice):
    """Mostly into another space."""
    with house.editing(one):
        if path := house.pick_note(one, dice):
            _move(one, path, house.pick_folder(one, dice, other_than=path))


def _move(one, path, folder):
    target = one.vault / folder / path.rpartition("/")[2]
    if not target.exists() and not target.is_relative_to(one.vault / path):
        (one.vault / path).rename(target)


@step(3)
def delete_note(house, one, dice):
    house.before_deleting(one)
    with house.editing(one):
        if path := house.pick_note(one, dice):
            (one.vault / path).unlink()


@step(3)
def rename_folder(house, one, dice):
    with house.editing(one):
        folder = one.vault / house.pick_folder(one, dice)
        name = f"{folder.name.partition(' ')[0]} {house.new_name('r')}"
        if "(not shared)" not in folder.name:
            folder.rename(folder.with_name(name))


@step(1)
def move_folder(house, one, dice):
    with house.editing(one):
        if "/" in (folder := house.pick_folder(one, dice)):
            top = house.pick_folder(one, dice, other_than=folder).partition("/")[0]
            _move(one, folder, top)


@step(1)
def delete_folder(house, one, dice):
    house.before_deleting(one)
    with house.editing(one):
        if "/" in (folder := house.pick_folder(one, dice)):
            shutil.rmtree(one.vault / folder)


@step(3)
def ignore(house, one, dice):
    """Write a secret note, and a pattern for it unless there is one."""
    if one.is_old:
        return
    one.turn_on()
    one.set_full(is_full=False)
    folder, name = house.pick_folder(one, dice), house.new_name("secret")
    top = folder.partition("/")[0]
    if (one.name, top.partition(" ")[0]) in house.globs and house.space_of(one, top):
        folder = top
    elif "/" in folder or dice.random() < 0.3:
        one.ignore(f"/{folder}/{name}.md")
    else:
        one.ignore(f"/{folder}/secret*.md")
        if house.space_of(one, folder):
            house.globs.add((one.name, folder_of(folder)))
    one.scan()
    one.left_out.add(name)
    with house.editing(one):
        if (one.vault / folder).is_dir():
            house.save(one, f"{folder}/{name}.md", [house.new_line(one, dice)])
    one.scan()


def _git(one, *words):
    places = f"--git-dir={one.vault.parent / 'git'}", f"--work-tree={one.vault}"
    person = "-c", "user.name=Ada", "-c", "user.email=ada@example.org"
    command = "git", *places, *person, *words
    return subprocess.run(command, cwd=one.vault, capture_output=True, text=True)  # noqa: PLW1510


@step(1)
def git_commit(_house, one, _dice):
    """Secret notes and markers are not tracked."""
    one.ignore()
    with one.daemon.standing_still():
        _git(one, "init")
        _git(one, "add", "--all", "--", ".fractalityignore", ":(glob)**/note*.md")
        _git(one, "commit", "--message=Notes")


@step(2)
def git_stash(house, one, _dice):
    """The changed files go back to the last commit for a while."""
    if one.is_old:
        return
    with house.editing(one):
        changed = _git(one, "diff", "--name-only", "--diff-filter=M", "-z").stdout
        paths = changed.split("\0")[:-1]
        if not paths:
            return
        _git(one, "stash", "push", "--", *paths)
        stashed = one.files()
    time.sleep(1.5)  # a change of the ignore file counts after a second
    one.scan()
    with house.editing(one):
        there = [each for each in paths if (one.vault / each).exists()]
        found = one.files()
        if there:
            _git(one, "restore", "--source=stash", "--", *there)
        # This takes back what the stash added, even if a daemon has removed it already.
        restored = {at: text for at, text in one.files().items() if at in there}
        both = {at: f"{stashed[at]}\n{text}" for at, text in restored.items()}
        # A restored folder that resumed meanwhile has updated the file as an old copy.
        both |= {at: stashed[at] for at, _ in restored.items() & found.items()}
        house.model.hear(one.name, both, restored, one.left_out)


@step(2)
def settle(house, one, dice):
    if one.is_on and not one.is_full and (conflicts := one.conflicts()):
        conflict = dice.choice(conflicts)
        note = note_of(conflict["path"])
        files = {at: text for at, text in one.files().items() if note_of(at) == note}
        sides = (conflict[each] or "" for each in ("first", "second", "text"))
        texts = files.values() if conflict["kind"] == "copy" else sides
        lines = lines_of("\n".join(texts))
        for path in files:
            house.model.settle(one.name, path, lines)
        for folder, space in house.spaces.items():
            # It stays a member of a space whose folder it has unshared.
            if space == conflict["space"]:
                for each in (one, house.partner(one)):
                    if house.space_of(each, folder):
                        house.model.settle(each.name, f"{folder}/{note}", lines)
                        break
        if conflict["kind"] == "copy":
            house.model.doubled.add(note)
        route = node_path(conflict["key"], f"/conflicts/{conflict['id']}")
        keep = dice.choice(("first", "second", "both"))
        one.ask("POST", route, {"keep": keep}, conflict["space"])


@step(3)
def share(house, one, dice):
    """Share a folder for the first time, or again."""
    folders = [
        each
        for each in house.top_folders(one)
        if each.startswith("box") and not house.space_of(one, each)
    ]
    former = [each for each in folders if folder_of(each) in house.spaces]
    if folders and not one.is_old and not one.is_revoked:
        house.share(one, dice.choice(former or folders), dice)


@step(3)
def unshare(house, one, dice):
    folders = [each for each in house.top_folders(one) if house.space_of(one, each)]
    if folders and not one.is_old and not one.is_revoked:
        house.unshare(one, dice.choice(folders), dice)


@step(1)
def copy_shared_folder(house, one, dice):
    """A copy gets a private note, and may take the place of the folder for a while."""
    house.rest()
    folders = [each for each in house.top_folders(one) if house.space_of(one, each)]
    if not folders or one.left_out:
        return
    name, copy = dice.choice(folders), one.vault / house.new_name("copy")
    folder, aside = one.vault / name, one.vault.parent / "aside"
    shutil.copytree(folder, copy)
    line = house.new_line(one, dice)
    house.model.hear(one.name, {}, {f"{copy.name}/secret0.md": line})
    house.save(one, f"{copy.name}/secret0.md", [line])
    wait_listed(one.daemon, copy)
    if dice.random() < 0.5:
        with one.daemon.standing_still():
            folder.rename(aside)
            copy.rename(folder)
        wait_listed(one.daemon, folder)
        shutil.rmtree(aside)
        shutil.rmtree(folder)
        folder.mkdir()
        body = {"path": str(folder), "to": house.space_of(one, name)}
        assert one.ask("POST", "/v1/spaces/share", body).status == 200
    else:
        shutil.rmtree(copy)
    house.rest()


@step(1)
def remove_member(house, one, dice):
    """The partner is removed from a space, and is invited again by the next rest."""
    spaces = [e for e, founder in house.founders.items() if founder == one.person]
    if spaces and not house.repairs and not one.is_revoked:
        house.rest()
        house.remove_partner(one, dice.choice(spaces))


@step(0)
def remove_editing_member(house, one, dice):
    """The founder of `box1` and the partner, who is apart, each change another digit
    of a dose. The partner is removed before that edit is sent.
    """
    partner, line = house.partner(one), house.new_line(one, dice)
    path = f"box1/{house.new_name('note')}.md"
    with house.editing(one):
        house.save(one, path, [line])
    house.rest()
    partner.set_apart(is_apart=True)
    for each, dose in ((partner, "3.0"), (one, "2.5")):
        with house.editing(each):
            house.save(each, path, [line.replace("2.0", dose)])
        each.scan()
    house.remove_partner(one, house.spaces["box1"])


@step(2)
def revoke(house, one, _dice):
    """The computer is revoked, and joins again before the next rest."""
    if not house.repairs and not one.is_old:
        house.revoke(one)


@step(1)
def repair(house, _one, _dice):
    house.repair()


@step(1)
def back_up(house, one, _dice):
    if one.is_on and not one.is_full and not house.repairs and one.has_backup:
        house.back_up(one)


@step(2)
def restore(house, one, _dice):
    """The home is lost, and is restored from its last backup. The vault is intact."""
    if not house.repairs and not one.is_old:
        house.restore(one)


@step(2)
def erase(house, one, dice):
    one.turn_on()
    one.set_full(is_full=False)
    one.scan()
    path = house.pick_note(one, dice)
    if path is None or is_secret(path) or note_of(path) in house.model.doubled:
        return
    space, before = house.space_of(one, path), {path: one.files().get(path, "")}
    flags = ("--space", space) if space else ()
    if not one.run("erase", one.vault / path, "--yes", *flags, check=False):
        house.model.erase(one.name, path, before[path], is_apart=one.is_apart)
        wait_until(lambda: one.scan() or one.files().get(path) != before[path])


@step(2)
def empty_trash(_house, one, _dice):
    if one.is_on and not one.is_full:
        for flags in ((), *(("--space", each) for each in one.spaces())):
            one.run("erase", "--trash", "--yes", *flags, check=False)


@step(5)
def stop(_house, one, dice):
    one.turn_off(is_killed=dice.random() < 0.5)


@step(2)
def start(_house, one, _dice):
    one.make_usable()


@step(2)
def restart(_house, one, dice):
    time.sleep(dice.random() / 4)
    one.turn_off(is_killed=True)
    one.turn_on()


@step(5)
def part(_house, one, _dice):
    """The computer loses its connections."""
    if not one.is_revoked:
        one.set_apart(is_apart=True)


@step(1)
def fill_disk(_house, one, _dice):
    one.set_full(is_full=True)
