"""Steps that change the texts of notes and attachments."""

import time
from posixpath import dirname

from tests.support.daemons.daemons import node_path, wait_until
from tests.support.household.computers import IGNORE_FILE
from tests.support.household.laws import require
from tests.support.household.model import conflict_lines, conflicts_of
from tests.support.household.notes import (
    File,
    dose_of,
    from_template,
    lines_of,
    note_of,
    text_of,
    with_doses,
)
from tests.support.household.steps.weights import step

_LATE_SECONDS = 310
_ARRIVAL_SECONDS = 5


def _edit_doses(house, one, dice, change):
    """`change` gets the doses of a note, and the place of the one to work on."""
    with house.editing(one):
        if path := house.pick_note(one, dice):
            text = (one.vault / path).read_text()
            text = with_doses(text, lambda e: change(e, house.pick_line(e, dice)))
            house.save(one, path, text)


def _replaced(lines, old, new):
    return [new if each == old else each for each in lines]


@step(5)
def add_line(house, one, dice):
    def add(lines, _):
        at = dice.randint(0, len(lines))
        return [*lines[:at], house.new_line(one, dice), *lines[at:]]

    _edit_doses(house, one, dice, add)


@step(1)
def write_to_open_file(house, one, dice):
    """A program has a note open while a change arrives, and then adds a line."""
    house.rest()
    if (path := house.pick_note(one, dice)) is None:
        return
    with (one.vault / path).open("r+") as file:
        with house.aiming(one):
            replace_line(house, house.other(one), dice)
        time.sleep(_ARRIVAL_SECONDS)
        with house.editing(one):
            line = house.new_line(one, dice)
            text = with_doses(file.read(), lambda lines: [*lines, line])
            file.seek(0)
            file.write(text)
            file.flush()
            assert line in (one.vault / path).read_text(), "the file was replaced"


@step(10)
def replace_line(house, one, dice):
    def replace(lines, at):
        return _replaced(lines, lines[at], house.new_value(lines[at], dice))

    _edit_doses(house, one, dice, replace)


@step(0)
def replace_last_line(house, one, dice):
    def replace(lines, _):
        return _replaced(lines, lines[-1], house.new_value(lines[-1], dice))

    _edit_doses(house, one, dice, replace)


@step(2)
def move_line(house, one, dice):
    def move(lines, at):
        to = dice.randint(0, len(lines))
        lines.insert(to + (to == at), lines.pop(at))
        return lines

    _edit_doses(house, one, dice, move)


@step(3)
def delete_line(house, one, dice):
    def delete(lines, at):
        return [each for each in lines if lines_of(each) != lines_of(lines[at])]

    _edit_doses(house, one, dice, delete)


@step(0)
def type_only_former_value(house, one, dice):
    def replace(lines, at):
        return _replaced(lines, lines[at], house.former_value(lines[at], dice))

    _edit_doses(house, one, dice, replace)
    one.scan()


@step(2)
def type_former_value(house, one, dice):
    """A dose gets a value that it had before, and the person goes on writing."""
    type_only_former_value(house, one, dice)
    with house.aiming(one):
        add_line(house, one, dice)


@step(2)
def undo_change(house, one, dice):
    """A value changes and changes back, as when a task is ticked by mistake."""
    values = []

    def replace(lines, at):
        values.extend((lines[at], house.former_value(lines[at], dice)))
        return _replaced(lines, *values)

    _edit_doses(house, one, dice, replace)
    one.scan()
    with house.aiming(one):
        if values:
            path = house.focus
            _edit_doses(house, one, dice, lambda e, _: _replaced(e, *values[::-1]))
            # The product may have put the value back first, as after a stale save.
            if values[0] in (text := one.files().get(path, "")):
                file, lines = File(one.person, path, text), text_of(values)
                house.model.add(one.name, file, file, settled={*lines_of(lines)})
    one.scan()


@step(1)
def retype_line(house, one, dice):
    """A line is deleted, saved, and typed anew with another value."""
    deleted = {}

    def delete(lines, at):
        deleted[at] = lines.pop(at)
        return lines

    def retype(lines, _):
        for at, line in deleted.items():
            if dose_of(line) not in map(dose_of, lines):
                lines.insert(at, house.new_value(line, dice))
        return lines

    _edit_doses(house, one, dice, delete)
    one.scan()
    with house.aiming(one):
        _edit_doses(house, one, dice, retype)


def _save_stale(house, one, dice, *, times=1, seconds=0):
    """An editor has not reloaded a note since the last rest, or its own last save."""
    if (path := house.pick_note(one, dice, one.loaded)) is None:
        return
    with house.aiming(one, one.loaded):
        if not house.model.edits:  # else nothing would arrive
            change = dice.choice((add_line, replace_line, delete_line))
            change(house, house.other(one), dice)
    house.let_arrive(seconds)
    loaded, line = one.loaded[path], house.new_line(one, dice)
    text = with_doses(loaded, lambda lines: [*lines, line])
    for _ in range(times):
        with one.daemon.standing_still():
            if not (one.vault / path).parent.exists():
                return
            files = (File(one.person, path, each) for each in (loaded, text))
            house.model.add_stale_save(one.name, *files, one.files().get(path))
            house.save(one, path, text)
            loaded = one.loaded[path] = text
        house.let_arrive()


@step(2)
def save_stale(house, one, dice):
    _save_stale(house, one, dice)


@step(1)
def save_stale_twice(house, one, dice):
    _save_stale(house, one, dice, times=2)


@step(1)
def save_stale_late(house, one, dice):
    _save_stale(house, one, dice, seconds=_LATE_SECONDS)


@step(0)
def type_one_of_two_lines(house, one, dice):
    """Two lines arrive. An editor that has not reloaded gets one of them typed."""
    path, other = house.pick_note(one, dice), house.other(one)
    loaded, lines = one.loaded[path], [house.new_line(one) for _ in range(2)]
    with house.editing(other):
        house.save(other, path, with_doses(loaded, lambda e: e + lines))
    house.let_arrive()
    text = with_doses(loaded, lambda e: e + lines[:1])
    files = (File(one.person, path, each) for each in (loaded, text))
    house.model.add_stale_save(one.name, *files, loaded)
    house.save(one, path, text)


@step(2)
def add_note(house, one, dice):
    with house.editing(one):
        house.add_note(one, house.pick_folder(one, dice), dice)


@step(1)
def fill_template(house, one, dice):
    """Whoever does this in one folder before the next rest creates the same note."""
    with house.editing(one):
        folder = house.pick_folder(one, dice)
        name = house.daily_name(one, f"{folder}/")
        if name not in (note_of(*each) for each in one.files().items()):
            lines = from_template(name, [house.new_line(one, dice)])
            house.save(one, f"{folder}/{name}.md", text_of(lines))


@step(0)
def add_daily_note(house, one, dice):
    """Both computers fill in a template: a section each, and one value differently."""
    house.rest()
    path = f"{house.pick_folder(one, dice)}/{house.new_name('note')}.md"
    work, home, habits = (f"## {house.new_name('part')}" for _ in range(3))
    a, b, c, d, common, value = (house.new_line(one, dice) for _ in range(6))
    one.set_apart(is_apart=True)
    with house.editing(one):
        house.save(
            one, path, text_of(["\n\n".join((work, a, b, home, habits)), common, value])
        )
    other, edited = house.other(one), house.new_value(value, dice)
    with house.editing(other):
        top = "\n\n".join((work, home, c, d, habits))
        house.save(other, path, text_of([top, common, edited]))
    one.scan()
    house.rest()
    text, wanted = one.files()[path], "\n\n".join((work, a, b, home, c, d, habits))
    require(text.startswith(wanted), "text: sections are mixed", text)
    disputed = conflict_lines(conflicts_of(path, house.conflicts(one)))
    values = {*lines_of(f"{value}\n{edited}")}
    require(disputed == values, "quiet: a needless conflict", disputed)


@step(2)
def add_note_by_api(house, one, dice):
    """A program hands over a text, and appends a line to it."""
    if house.model.unsteady or house.renamed or house.repairs:
        house.rest()
    top, name = dice.choice(house.top_folders(one)), house.new_name("note")
    space, lines = house.space_of(one, top), [house.new_line(one, dice) for _ in "ab"]
    note = {"name": name, "body": f"{lines[0]}\n"}
    note |= {} if space else {"folder": f"notes/{top}"}
    if not one.is_on or one.is_full or one.is_resuming:
        return
    made = one.ask("POST", "/v1/tree/notes", note, space)
    if made.status == 201:
        edits = {"edits": [{"op": "append", "text": lines[1]}]}
        route = node_path(made.document["key"], "/edits")
        assert one.ask("POST", route, edits, space).status == 204
        house.model.hear(one.name, {}, {f"{top}/{name}.md": "\n".join(lines)})
        wait_until(lambda: one.scan() or lines[1] in str(one.files()))


@step(0)
def change_properties_by_api(house, one, _dice):
    """Two computers, apart, change a list and a value of a note without a file."""
    house.rest()
    key, pair = house.new_name("party"), (one, house.other(one))
    route = node_path(key)
    made = {"label": key, "type": "topic", "metadata": {"guests": ["Ada"], "year": 1}}
    assert one.ask("PUT", route, made).status == 201
    wait_until(lambda: pair[1].ask("GET", route).status == 200)
    one.set_apart(is_apart=True)
    for each, guest, year in zip(pair, ("Ben", "Cleo"), (2, 3), strict=True):
        values = {"guests": ["Ada", guest], "year": year}
        assert each.ask("PATCH", route, {"metadata": values}).status == 200
    one.set_apart(is_apart=False)
    listing = f"/v1/conflicts?key={key}"
    wait_until(lambda: all(each.items(listing) for each in pair))
    (conflict,) = one.items(listing)
    guests = one.ask("GET", route).document["metadata"]["guests"]
    require(sorted(guests) == ["Ada", "Ben", "Cleo"], "text: a line is lost", guests)
    sides = {conflict["first"], conflict["second"]}
    require(sides == {"year: 2\n", "year: 3\n"}, "text: a line is lost", sides)
    for each in (conflict["key"], key):
        one.ask("DELETE", node_path(each))
    house.is_at_rest = False


@step(2)
def change_attachment(house, one, dice):
    """A note's picture is replaced. A note without one gets one."""
    with house.editing(one):
        if (path := house.pick_note(one, dice)) is None:
            return
        files = one.files()
        name = note_of(path, files[path]).replace("note", "scan")
        if pictures := sorted(at for at in files if note_of(at) == name):
            text = files[pictures[0]]
            text = with_doses(text, lambda e: [house.new_value(e[0], dice)])
            house.save(one, pictures[0], text)
        elif f"about {name}" not in house.model.authors:
            lines = f"about {name}", house.new_line(one)
            house.save(one, f"{dirname(path)}/{name}.png", text_of(lines))
            embed = f"{house.new_line(one)}, see ![[{name}.png]]"
            house.save(one, path, with_doses(files[path], lambda e: [*e, embed]))
        house.focus = path


def _tracked(one):
    """Secret notes, attachments and markers are not tracked."""
    one.ignore()
    notes = {at: e for at, e in one.files().items() if note_of(at).startswith("note")}
    return notes | {IGNORE_FILE: (one.vault / IGNORE_FILE).read_text()}


def _check_out(house, one, texts):
    """Replace the files that differ as git does, and return their former texts."""
    note_in = house.model.note_in
    former = {
        path: text
        for path, text in _tracked(one).items()
        if texts.get(path, text) != text
        if note_in(path, text) == note_in(path, texts[path])
    }
    for path in former:
        (one.vault / path).unlink()
        (one.vault / path).write_text(texts[path])
    return former


@step(1)
def git_commit(_house, one, _dice):
    with one.daemon.standing_still():
        one.committed = _tracked(one)


@step(2)
def git_stash(house, one, _dice):
    """The changed files go back to the last commit for a while."""
    with house.editing(one):
        stash = _check_out(house, one, one.committed)
    if stash:
        time.sleep(1.5)  # a change of the ignore file counts after a second
        one.scan()
        # The product may have put a stashed line back, which this step chooses too.
        lines = ({*lines_of(stash[e])} ^ {*lines_of(one.committed[e])} for e in stash)
        with house.editing(one, settled=frozenset().union(*lines)):
            _check_out(house, one, stash)
        one.scan()


@step(2)
def settle(house, one, dice):
    if one.is_on and not one.is_full and (conflicts := house.conflicts(one)):
        conflict, keep = (
            dice.choice(conflicts),
            dice.choice(("first", "second", "both")),
        )
        house.model.settle(one.name, conflict, one.files())
        route = node_path(conflict["key"], f"/conflicts/{conflict['id']}")
        one.ask("POST", route, {"keep": keep}, conflict["space"])
