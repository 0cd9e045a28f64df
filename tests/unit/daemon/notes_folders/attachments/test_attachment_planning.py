"""What follows from the three states of an attachment."""

from dataclasses import dataclass, field
from typing import TypeAlias

from hypothesis import example, given
from hypothesis import strategies as st

from crdt.graph.conflict_copies import copy_path
from crdt.graph.replaced_files import is_known, with_replaced
from daemon.notes_folders.attachments.attachment_planning import Todo, todo
from daemon.notes_folders.note_paths import is_kept_attachment

FILES = st.one_of(st.none(), st.sampled_from("abc"))


@given(FILES, FILES, FILES, st.sets(st.sampled_from("abc")))
def test_no_file_is_lost(
    agreed: str | None, file: str | None, node: str | None, before: set[str]
) -> None:
    """A file gives way only if the other side knew it, and a node likewise."""
    match todo(agreed, file, node, before):
        case Todo.AGREE:
            assert file == node is not None
        case Todo.FORGET:
            assert file is node is None
        case Todo.WRITE:
            assert node is not None
            assert file is None or file in before
        case Todo.REMOVE_FILE:
            assert node is None
            assert file == agreed
        case Todo.REMOVE_NODE:
            assert file is None
            assert node == agreed
        case Todo.TAKE:
            assert file is not None
            assert node in (None, agreed)
        case Todo.KEEP_BOTH:
            assert None not in (file, node)


Version: TypeAlias = tuple[int, int, str | None, tuple[str, ...]]
"""(time, device, hash, what the node had before)"""


@dataclass
class Side:
    """A device with its copy of the graph, its folder, and what was agreed."""

    name: int
    nodes: dict[str, Version] = field(default_factory=dict)
    files: dict[str, str] = field(default_factory=dict)
    agreed: dict[str, str] = field(default_factory=dict)

    def settle(self, time: int) -> None:
        """Do what is to do until nothing is."""
        is_done = False
        while not is_done:
            is_done = not [path for path in self.paths() if self.step(path, time)]

    def paths(self) -> list[str]:
        """Return all paths that were ever used."""
        return sorted({*self.nodes, *self.files, *self.agreed})

    def step(self, path: str, time: int) -> bool:
        """Do the next thing for a file; return whether there was any."""
        *_, node, before = self.nodes.get(path, (0, 0, None, ()))
        file, agreed = self.files.get(path), self.agreed.get(path)
        if file == agreed == node:
            return False
        what = todo(agreed, file, node, before)
        if what is Todo.REMOVE_FILE and file and not is_known(file, before):
            what = Todo.TAKE  # whoever deleted the node did not know this file
        if what in (Todo.TAKE, Todo.REMOVE_NODE):
            known = with_replaced(node, before) if node else before
            self.nodes[path] = time, self.name, file, known
            node = file
        elif what is Todo.KEEP_BOTH:
            assert file
            self.files[copy_path(path, file)] = file
            node = None
        for state in (self.files, self.agreed):
            state.pop(path, None)
            if node is not None:
                state[path] = node
        return True

    def hear(self, other: "Side") -> None:
        """Take what is newer in the graph of the other one."""
        for path, node in other.nodes.items():
            self.nodes[path] = newest(node, self.nodes.get(path, node))


def newest(one: Version, other: Version) -> Version:
    """Return what the graph keeps: nobody deletes a file that he does not know."""
    for deleted, version in ((one, other), (other, one)):
        if deleted[2] is None and version[2] and version[2] not in deleted[3]:
            return version
    return max(one, other, key=lambda each: each[:2])


EVENTS = st.lists(
    st.one_of(
        st.tuples(st.just("write"), st.integers(0, 1), st.sampled_from("xy")),
        st.tuples(st.just("delete"), st.integers(0, 1), st.sampled_from("xy")),
        st.tuples(st.just("settle"), st.integers(0, 1), st.just("")),
        st.tuples(st.just("hear"), st.integers(0, 1), st.just("")),
    ),
    max_size=30,
)


@given(EVENTS)
@example(
    [
        ("write", 0, "x"),
        ("write", 1, "x"),
        ("settle", 1, ""),
        ("settle", 0, ""),
        ("hear", 1, ""),
        ("delete", 0, "x"),
    ]
)
def test_two_devices_end_with_the_same_files(
    events: list[tuple[str, int, str]],
) -> None:
    """Each file is there that nobody has replaced or deleted where it was seen."""
    sides = Side(0), Side(1)
    unseen: set[str] = set()
    for time, (what, number, path) in enumerate(events, 1):
        side, other = sides[number], sides[1 - number]
        if what in ("write", "delete"):
            unseen.discard(side.files.pop(path, ""))
        if what == "write":
            side.files[path] = f"{time:06}" + "0" * 10
            unseen.add(side.files[path])
        elif what == "settle":
            side.settle(time)
        elif what == "hear":
            side.hear(other)
    for time in range(len(events) + 1, len(events) + 6):
        for side, other in (sides, sides[::-1]):
            side.settle(time)
            other.hear(side)

    assert sides[0].files == sides[1].files
    assert unseen <= {*sides[0].files.values()}


def test_notes_and_unfinished_files_are_no_attachments() -> None:
    """Also hidden ones, those that lead out of the folder, and unreadable names."""
    assert all(map(is_kept_attachment, ["tea.png", "a b/Übung.PDF", "README"]))
    others = ["tea.md", ".a/b.png", "../b.png", "/b.png", "b.png.part", "~$b.docx"]
    assert not any(map(is_kept_attachment, [*others, "b\udcff.png", "a//b.png"]))
