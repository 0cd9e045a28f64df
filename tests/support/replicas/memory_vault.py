"""A vault without a disk, for the matcher."""

from collections import defaultdict
from dataclasses import dataclass, field

from crdt.store.sources.notes_folders import FileMark
from daemon.notes.folders.match.evidence import OtherFolder
from daemon.notes.folders.plan.states import FormerNote

OWN = ""
"""The name of the folder that asks."""


@dataclass(frozen=True)
class File:
    """A file on the disk."""

    content: bytes
    inode: int
    time_ns: int = 1

    @property
    def mark(self):
        return FileMark(len(self.content), self.time_ns, self.inode)


@dataclass
class MemoryVault:
    """Files by folder and path. Other folders have read only the `settled` ones."""

    files: dict[tuple[str, str], File] = field(default_factory=dict)
    settled: set[tuple[str, str]] = field(default_factory=set)
    last_synced: dict[str, bytes] = field(default_factory=lambda: defaultdict(bytes))
    has_just_started: bool = False
    scans: int = 0
    former: dict[str, list[FormerNote]] = field(default_factory=dict)

    @property
    def has_others(self):
        return any(name != OWN for name, _ in self.files)

    def other_folders(self):
        self.scans += 1
        found = []
        for name in sorted({name for name, _ in self.files} - {OWN}):
            marks = {at: e.mark for (of, at), e in self.files.items() if of == name}
            new = {at for at in marks if (name, at) not in self.settled}
            found.append(OtherFolder(name, name, name, marks, new))
        return found

    def synced(self, entries):
        return {each.node: self.last_synced[each.node] for each in entries}

    def former_notes(self, files):
        return {at: self.former[at] for at in files if at in self.former}

    def versions(self, key):
        return [self.last_synced[key]]

    def contents(self, paths, folder=None):
        name = OWN if folder is None else folder.path
        return {
            at: self.files[name, at].content for at in paths if (name, at) in self.files
        }
