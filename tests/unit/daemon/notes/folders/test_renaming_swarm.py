"""Keys and files are renamed at any pace, on devices that are apart."""

import random
from collections.abc import Callable, Sequence
from contextlib import suppress
from itertools import chain
from typing import NamedTuple

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

from crdt.graph.commands import PutBody, RenameNode
from daemon.notes.folders.notes_folders import changed_keys
from tests.support.replicas.exchanging import give
from tests.support.replicas.mirrored import Mirrored, exchange, with_folders
from tests.support.replicas.other_files import OtherFiles, only_notes

NOTES = ("milk", "tea")
ACTS = (
    "key",
    "key",
    "move",
    "move",
    "save",
    "write",
    "look",
    "rest",
    "give",
    "kill",
    "race",
    "other",
    "other",
    "days",
)
PAUSES_MS = (0, 30, 70, 500, 950, 1050)
Names = Callable[[str], Sequence[str]]


class Step(NamedTuple):
    """What happens on one device; `choice` is a name, a place or a time."""

    act: str
    device: int
    note: str = NOTES[0]
    choice: int = 0


def own_names(note: str) -> Sequence[str]:
    """Return its first name, and others that sort before and after it."""
    return note, f"a {note}", f"b {note}", f"z {note}"


def shared_names(_note: str) -> Sequence[str]:
    return *NOTES, "a", "z"


class People:
    """Rename notes and add lines. A note is known by its first line."""

    def __init__(self, devices: Sequence[Mirrored], names: Names) -> None:
        self.names = names
        self.devices = devices
        self.unreported: dict[Mirrored, list[str]] = {each: [] for each in devices}
        self.lines = {note: [note, f"end of {note}"] for note in NOTES}
        for note, lines in self.lines.items():
            devices[0].write(f"{note}.md", "".join(f"{line}\n" for line in lines))
        self.others = OtherFiles()
        self.others.fill(devices[0].folder)
        exchange(*devices)

    def act(self, step: Step) -> None:
        one = self.devices[step.device % len(self.devices)]
        match step.act:
            case "key" | "write":
                self.change_node(one, step)
            case "move" | "save":
                self.change_file(one, step)
            case "look":
                self.look(one, step)
            case "race":
                one.intruder = step.choice // 4, lambda: self.change_file(one, step)
                self.look(one, step)
                one.intruder = None
            case "other":
                before = one.read()
                self.others.act(one.folder, random.Random(step.choice))
                self.unreported[one] += sorted(
                    dict(before.items() ^ one.read().items())
                )
            case "days":
                for each in self.devices:
                    each.pass_days(2 * step.choice)
            case "rest":
                one.settle()
            case "kill":
                one.survive(step.choice)
            case "give":
                others = [each for each in self.devices if each is not one]
                give(one.device, others[step.choice % len(others)].device)

    def look(self, one: Mirrored, step: Step) -> None:
        """Let time pass and the folder do a step; the last rename may be news later."""
        late, pause = divmod(step.choice, len(PAUSES_MS))
        one.device.monotonic_ms += PAUSES_MS[pause]
        one.device.now_ms += PAUSES_MS[pause]
        paths = self.unreported[one]
        count = max(len(paths) - late % 3, 0)
        one.cycle.files_changed(paths[:count])
        del paths[:count]
        if (committed := one.replica.take_committed()) is not None:
            one.cycle.nodes_changed(changed_keys(committed))
        one.cycle.step()

    def change_node(self, one: Mirrored, step: Step) -> None:
        with suppress(LookupError):
            key, text = chosen(one.texts(), step)
            command = (
                RenameNode(key, self.names(step.note)[step.choice % 4])
                if step.act == "key"
                else PutBody(key, self.with_line(text, step))
            )
            one.replica.apply([command], one.device.now_ms)

    def change_file(self, one: Mirrored, step: Step) -> None:
        files = only_notes(one.read())
        with suppress(LookupError):
            path, text = chosen(files, step)
            to = one.folder / f"{self.names(step.note)[step.choice % 4]}.md"
            if step.act == "save":
                one.write(path, self.with_line(text, step))
                self.unreported[one].append(path)
            elif not to.exists():
                (one.folder / path).rename(to)
                self.unreported[one] += path, to.name

    def with_line(self, text: str, step: Step) -> str:
        written, lines = self.lines[step.note], text.splitlines(keepends=True)
        written.append(f"{step.note}{len(written)}")
        first = lines.index(f"{step.note}\n") + 1
        lines.insert(first + step.choice % (len(lines) - first + 1), f"{written[-1]}\n")
        return "".join(lines)


def chosen(texts: dict[str, str], step: Step) -> tuple[str, str]:
    """Return name and text of a note; for a while it may be there twice, or not."""
    found = sorted(e for e in texts.items() if step.note in e[1].splitlines())
    return found[step.choice // 4 % max(len(found), 1)]


def check(count: int, steps: Sequence[Step], names: Names = own_names) -> None:
    """Take the steps on so many devices, then compare with what was written."""
    with with_folders(count) as every:
        people = People(every, names)
        for step in steps:
            people.act(step)
        for _ in range(2):
            for each in every:
                each.replica.prune(each.device.now_ms)  # as the daemon does at rest
            exchange(*every)

        files = every[0].read()
        assert all(each.read() == files for each in every), [e.read() for e in every]
        people.others.check(files)
        bodies = [text.rpartition("---\n")[2] for text in only_notes(files).values()]
        found = [each.splitlines() for each in bodies]
        wanted = list(people.lines.values())
        if names is shared_names:
            # Notes that get one key are one. The label of a merged one becomes a line.
            found = [[e for e in chain(*found) if e not in ("", "a", "z")]]
            wanted = [[*chain(*wanted)]]
        assert sorted(map(sorted, found)) == sorted(map(sorted, wanted)), files


STEP = st.builds(
    Step,
    st.sampled_from(ACTS),
    st.integers(0, 2),
    st.sampled_from((NOTES[0], *NOTES)),
    st.integers(0, 23),
)


def steps_of(text: str) -> list[Step]:
    """Return the steps of a text in which each is `act,device,choice`."""
    found = (each.split(",") for each in text.split())
    return [
        Step(act, int(device), NOTES[0], int(choice)) for act, device, choice in found
    ]


@pytest.mark.parametrize(
    ("count", "steps"),
    [
        pytest.param(2, "key,0,3 move,1,3", id="key here, file there"),
        pytest.param(2, "key,0,1 rest,0,0 key,0,0 key,1,3", id="there and back"),
        pytest.param(2, "key,0,1 key,0,3 key,1,3 key,1,1", id="circle"),
        pytest.param(2, "key,0,1 key,1,2 key,1,1 key,0,2 key,1,2", id="circle and on"),
        pytest.param(
            2, "save,1,0 move,0,1 look,0,0 move,0,2 look,0,17", id="late report"
        ),
        pytest.param(
            2,
            "write,0,10 key,1,6 race,1,6 give,1,0 save,0,7 race,0,8 give,0,9 give,1,16",
            id="file of a merged node is saved",
        ),
        pytest.param(
            2,
            "key,1,3 key,0,3 key,1,2 kill,0,12 key,0,1 key,1,3 key,1,0 key,0,3",
            id="both return to one key",
        ),
        pytest.param(
            2,
            "look,0,5 move,1,10 look,1,19 move,0,14 key,0,3 key,1,9 look,1,5 write,0,9"
            " give,1,22",
            id="wanted path is freed later",
        ),
        pytest.param(
            3,
            "write,1,7 key,1,17 write,2,1 key,2,23 give,2,14 give,1,8",
            id="lines come by two ways",
        ),
        pytest.param(
            3,
            "key,2,3 write,1,4 key,1,3 key,1,14 key,1,7 give,1,22 key,0,21 key,1,2"
            " give,2,2 give,0,11",
            id="first text and next one come together",
        ),
        pytest.param(
            3, "write,0,21 key,1,5 give,1,4 race,0,10", id="renamed while it is moved"
        ),
        pytest.param(
            2,
            "key,0,10 look,0,17 key,1,17 give,1,22 give,0,8 look,0,9"
            " give,1,19 race,0,5",
            id="renamed while it is removed",
        ),
    ],
)
def test_renames_that_cross_leave_one_note(count: int, steps: str) -> None:
    """The law below holds for these rare orders, which few seeds would not find."""
    check(count, steps_of(steps))


@settings(max_examples=settings().max_examples // 2)
@given(st.integers(2, 3), st.lists(STEP, min_size=4, max_size=20))
def test_no_rename_loses_or_doubles_a_note(count: int, steps: list[Step]) -> None:
    """All folders end equal, with one file for each note and each of its lines once."""
    check(count, steps)


@settings(max_examples=settings().max_examples // 4)
@given(st.lists(STEP, min_size=4, max_size=12))
@example(
    [
        *steps_of("key,1,2"),
        Step("key", 0, "tea", 2),
        *steps_of("key,1,0"),
        Step("key", 1, "tea", 2),
    ]
)
@example([*steps_of("key,1,2 give,1,0 key,0,0"), Step("key", 1, "tea", 0)])
def test_notes_may_get_the_names_of_each_other(steps: list[Step]) -> None:
    """All folders end equal, and each line is there once."""
    check(2, steps, shared_names)
