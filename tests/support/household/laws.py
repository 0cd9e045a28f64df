"""The model of a household, and its three laws. It shares no code with the product.

Each line is written once, into one note: `dose7x is 2.5 ml`. A note is known by the
start of its file name, and so is a folder, through all renames. The model hears what
people did to their files, and at each rest it checks:

- Text. Each file has exactly the lines that nobody removed, once and as written, or a
  listed conflict names the difference. Deleted and erased notes stay away.
- Audience. A member has only lines that a person put into a file that was shared then.
- Truth. When all is well, the folders are equal. A conflict stays listed until a person
  settles it.

Where two steps raced, and either order is right, a line is `OPEN`.
"""

import re
from collections import Counter, defaultdict
from dataclasses import dataclass, field

LINE = re.compile(r"dose\d+x is \d+\.\d+ ml")
_LINK = re.compile(r", see \[\[[^]]*\]\]")
PRESENT, REMOVED, OPEN = "present", "removed", "open"
PARTNER = {"ada": "bob", "bob": "ada"}


class BrokenLawError(AssertionError):
    """`law` is text, audience or truth; or rest, if the daemons never come to one."""

    def __init__(self, law, detail):
        super().__init__(f"{law}: {detail}")
        self.law = law
        self.steps = None
        """How many steps of the story were taken; None for all."""


def require(is_kept, law, detail):
    if not is_kept:
        raise BrokenLawError(law, detail)


def lines_of(text):
    """Return the lines of a text without their links, which renames may update."""
    return [each for each in _LINK.sub("", text or "").splitlines() if each.strip()]


def note_of(path):
    return re.match(r"[a-z]*\d*", path.rpartition("/")[2])[0]


def folder_of(path):
    """The personal notes that were set aside from a shared folder are no part of it."""
    top = path.partition("/")[0]
    return top if "(not shared)" in top else top.partition(" ")[0]


def is_secret(path):
    """Whether a file was made to be ignored."""
    return note_of(path).startswith("secret")


@dataclass(frozen=True)
class Edit:
    """What a person did to one note on one computer."""

    computer: str
    note: str
    folders: tuple[str | None, str | None]
    """Its folder before and afterwards; None if it did not exist."""
    added: frozenset[str] = frozenset()
    removed: frozenset[str] = frozenset()
    kept: frozenset[str] = frozenset()
    undecided: frozenset[str] = frozenset()
    """Lines of which the product decides, as it is told to settle a conflict."""
    is_renamed: bool = False

    @property
    def person(self):
        return self.computer[:-1]

    @property
    def leaves_folder(self):
        return self.folders[0] not in (None, self.folders[1])


@dataclass
class View:
    """What a person finds at rest, on each of their computers alike."""

    files: dict[str, str]
    conflicts: list[dict]
    notices: list[str]
    """The subjects of the entries in the list of what needs attention."""

    def notes(self):
        found = defaultdict(dict)
        for path, text in self.files.items():
            found[note_of(path)][path] = Counter(lines_of(text))
        return found

    def disputed(self, note):
        """Return the lines that the listed conflicts of a note name."""
        named = set()
        for each in self.conflicts:
            if note_of(each["path"] or "") == note and each["kind"] == "copy":
                named.update(*self.notes()[note].values())
            elif note_of(each["path"] or "") == note:
                named.update(*(lines_of(each[e]) for e in ("first", "second", "text")))
        return named


@dataclass
class Model:
    """Knows what each person's vault must hold."""

    members: dict[str, set[str]] = field(default_factory=lambda: defaultdict(set))
    """Who shares each folder."""
    written: dict[str, tuple[str, str]] = field(default_factory=dict)
    """The author and the note of each line."""
    copies: Counter[str] = field(default_factory=Counter)
    """How often a person has typed each line into a file since the last rest."""
    shared: set[str] = field(default_factory=set)
    states: dict[str, dict[str, str]] = field(
        default_factory=lambda: {each: {} for each in PARTNER}
    )
    """For each person, the state of each line at the last rest."""
    views: dict[str, View] = field(
        default_factory=lambda: {each: View({}, [], []) for each in PARTNER}
    )
    edits: list[Edit] = field(default_factory=list)
    unsteady: set[str] = field(default_factory=set)
    """Folders whose members have changed since the last rest."""
    unaware: set[tuple[str, str]] = field(default_factory=set)
    """Computers, each with an unshared folder that it may still share."""
    read_only: set[tuple[str, str]] = field(default_factory=set)
    """Computers, each with the folder of a space from which it is removed just now."""
    restored: set[str] = field(default_factory=set)
    """Computers whose shared folders may not have resumed since a restore."""
    unread: set[str] = field(default_factory=set)
    """Computers that have deleted files while their daemons could not read them."""
    doubled: set[str] = field(default_factory=set)
    """Notes that may rightly have two files, such as a personal and a shared one."""
    reordered: set[str] = field(default_factory=set)
    """Notes in which a person has moved a line into, out of or within a conflict."""
    left_in_space: dict[str, set[str]] = field(default_factory=dict)
    """The notes of each folder when it was last unshared. Its space keeps them."""

    def hear(self, computer, before, after, left_out=()):
        """Note how a person changed the files of a computer."""
        person = computer[:-1]
        gone = {at: text for at, text in before.items() if at not in after}
        for path, text in after.items():
            if before.get(path) == text:
                continue
            note = note_of(path)
            namesakes = (at for at in gone if note_of(at) == note)
            source = path if path in before else next(namesakes, None)
            gone.pop(source, None)
            old, new = {*lines_of(before.get(source))}, {*lines_of(text)}
            self.written = dict.fromkeys(new - old, (person, note)) | self.written
            self.copies |= Counter(e for e in lines_of(text) if e not in old)
            self._note_reordering(person, note, before.get(source) or "", text)
            is_unaware = (computer, folder_of(path)) in self.unaware
            is_shared = is_unaware or person in self.members[folder_of(path)]
            if is_shared and note not in left_out:
                self.shared |= new
            folders = source and folder_of(source), folder_of(path)
            lines = new - old, old - new, new & old
            is_renamed = source not in (None, path)
            self._add(Edit(computer, note, folders, *lines, is_renamed=is_renamed))
        for path, text in gone.items():
            folders, lines = (folder_of(path), None), {*lines_of(text)}
            for each in self.edits if computer in self.unread else ():
                if (each.computer, each.note) == (computer, note_of(path)):
                    lines |= each.removed
            self._add(Edit(computer, note_of(path), folders, removed=lines))

    def _note_reordering(self, person, note, before, after):
        old, new = ("\n".join(lines_of(each)) for each in (before, after))
        for each in self.views[person].conflicts:
            passage = "\n".join(lines_of(each["text"]))
            if passage in old and passage not in new:
                self.reordered.add(note)

    def _add(self, edit):
        """A missing file comes back in a read-only folder, and in one that resumes."""
        self.edits.append(edit)
        is_gone = edit.is_renamed or edit.leaves_folder
        is_unseen = (
            edit.leaves_folder
            and edit.computer in self.restored
            and edit.person in self.members[edit.folders[0]]
        )
        is_refused = is_gone and (edit.computer, edit.folders[0]) in self.read_only
        if is_unseen or is_refused:
            self.doubled.add(edit.note)
            lines = (e for e, (_, note) in self.written.items() if note == edit.note)
            self.settle(edit.computer, f"{edit.folders[0]}/{edit.note}", lines)

    def settle(self, computer, path, lines):
        folders = (folder_of(path),) * 2
        self.edits.append(Edit(computer, note_of(path), folders, undecided={*lines}))

    def settle_by_edit(self, computer, before, after, conflicts):
        """A person who removes one side of a listed conflict writes the other anew."""
        for path in before.keys() & after.keys():
            old, new = {*lines_of(before[path])}, {*lines_of(after[path])}
            for each in conflicts:
                sides = {*lines_of(each["first"]), *lines_of(each["second"])}
                if sides & (old - new):
                    folders, chosen = (folder_of(path),) * 2, sides & new
                    self.edits.append(Edit(computer, note_of(path), folders, chosen))

    def erase(self, computer, path, text, *, is_apart):
        """The command takes a moment, in which the lines of others may arrive.

        It also erases their edits. So a file that wins over the erasure, because it was
        edited elsewhere, cannot be merged with them.
        """
        edits = [each for each in self.edits if each.note == note_of(path)]
        replaced = (e.removed for e in edits if e.added & {*lines_of(text)})
        former = "\n".join(set().union(*replaced))
        added = (each.added for each in edits if not is_apart)
        self.settle(computer, path, set().union(*added) - {*lines_of(text)})
        self.hear(computer, {path: f"{text}\n{former}"}, {})

    def share(self, person, folder, texts):
        """Note that a person has agreed to share a folder with these texts."""
        self.members[folder].add(person)
        self.unsteady.add(folder)
        if self._is_linked(folder):
            self._unite(folder, person)
        else:  # as in `_unite`, sharing again deletes no note of the space
            kept = self.left_in_space.get(folder, set())
            gone = {
                each.note
                for each in self.edits
                if each.leaves_folder
                and (each.person, each.folders[0]) == (person, folder)
            }
            self.doubled |= kept - (self._notes_in(person, folder) - gone)
        self.shared.update(*map(lines_of, texts))

    def unshare(self, computer, folder):
        """The person's other computer goes on sharing until it has heard of it."""
        self.members[folder].discard(computer[:-1])
        self.left_in_space[folder] = self._notes_in(computer[:-1], folder)
        self.unaware.add((f"{computer[:-1]}{1 - int(computer[-1])}", folder))
        self.unsteady.add(folder)

    def lose_home(self, computer):
        """Deletions and moves that no other computer had are lost with a home."""
        self.restored.add(computer)
        for each in [*self.edits]:
            if each.computer == computer and (each.is_renamed or each.leaves_folder):
                is_deletion = each.folders[1] is None
                self.doubled.add(each.note)
                lines = each.removed if is_deletion else ()
                self.settle(computer, f"{each.folders[0]}/{each.note}", lines)

    def _notes_in(self, person, folder):
        return {*map(note_of, _below(self.views[person].files, folder))}

    def _unite(self, folder, person):
        """A person's version of a folder joins that of the partner.

        That deletes no note for the partner. One that the partner has deleted may go.
        """
        own, theirs = (
            {note_of(at) for at in self.views[each].files if folder_of(at) == folder}
            for each in (person, PARTNER[person])
        )
        self.doubled |= own ^ theirs
        texts = (_below(each.files, folder).values() for each in self.views.values())
        inside = {line for each in texts for line in lines_of("\n".join(each))}
        for line, (_, note) in self.written.items():
            mine, other = (self.states[e].get(line) for e in (person, PARTNER[person]))
            if note in own & theirs and PRESENT in (mine, other) and line not in inside:
                continue  # it is in a personal copy of the note, in another folder
            if note in own & theirs:
                state = REMOVED if REMOVED in (mine, other) else mine or other
            elif (note in own and mine) or (note in theirs and other):
                # A line of a copy outside the folder does not cross.
                state = OPEN if other and mine else mine or other
            else:
                continue
            for each in self.states.values() if state else ():
                each[line] = state
        for each in [*self.edits]:
            if each.leaves_folder and each.folders[0] == folder:
                self.doubled.add(each.note)
                self.settle(each.computer, f"{folder}/{each.note}", each.removed)

    def check(self, views):
        """Check the laws at rest, and begin the next period from what is there."""
        for person, view in views.items():
            self.check_audience(person, "files", "\n".join(view.files.values()))
            self.check_audience(person, "conflicts", str(view.conflicts))
        expected = {person: self._expected(person) for person in views}
        for person, view in views.items():
            self._check_text(person, view, expected[person])
            self._check_conflicts(person, view)
        for folder in filter(self._is_linked, [*self.members]):
            ada, bob = (_below(each.files, folder) for each in views.values())
            require(ada == bob, "truth", f"the members have {ada} and {bob}")
        for person, view in views.items():
            present = dict.fromkeys(lines_of("\n".join(view.files.values())), PRESENT)
            known = [e for e, state in expected[person].items() if state != OPEN]
            for each in self.edits:  # also if the note's deletion left them `OPEN`
                if each.person == person and not each.leaves_folder:
                    known += each.removed
            self.states[person] = dict.fromkeys(known, REMOVED) | present
        self.doubled = {
            note
            for view in views.values()
            for note, files in view.notes().items()
            if len(files) > 1
        }
        self.views, self.edits, self.read_only = views, [], set()
        self.reordered, self.restored, self.copies = set(), set(), Counter()
        self.unsteady, self.unaware, self.unread = set(), set(), set()

    def check_audience(self, person, place, text):
        """`person` is None for a place that all members can read."""
        for line in {*LINE.findall(text)} & self.written.keys() - self.shared:
            author, note = self.written[line]
            detail = f"{line!r} of {author}'s {note} is in {person or 'shared'} {place}"
            require(author == person, "audience", detail)

    def is_deleted(self, text):
        """Whether people have removed all lines of a text."""
        states = [self._expected(person) for person in PARTNER]
        found = ({each.get(line) for each in states} for line in lines_of(text))
        return all(REMOVED in each and PRESENT not in each for each in found)

    def _is_linked(self, folder):
        return len(self.members[folder]) == 2

    def _expected(self, person):
        """Return the state that each line must have in a person's vault."""
        states = dict(self.states[person])
        for edit in self.edits:
            rivals = [
                e for e in self.edits if e.note == edit.note
                if e.computer != edit.computer
            ]  # fmt: skip
            changes = dict.fromkeys(edit.added, PRESENT)
            changes |= dict.fromkeys(edit.removed, REMOVED)
            changes |= dict.fromkeys(edit.undecided, OPEN)
            if edit.person != person:
                changes = self._as_partner(edit, changes)
            for line, state in changes.items():
                # An edit wins over a deletion. Of a removal and a return, either may.
                is_raced = (edit.leaves_folder and state == REMOVED and rivals) or any(
                    line in e.undecided or (line in e.added and self._is_old(line))
                    for e in ([*rivals, edit] if rivals else ())
                )
                states[line] = OPEN if is_raced else state
            # A file that gets two new places becomes two notes.
            if edit.leaves_folder and any(e.is_renamed for e in rivals):
                self.doubled.add(edit.note)
        return states

    def _is_old(self, line):
        """Whether a line that a person added had been removed before."""
        is_known = any(line in each for each in self.states.values())
        return is_known or sum(line in each.added for each in self.edits) > 1

    def _as_partner(self, edit, changes):
        """Return how the changes of an edit reach the other person."""
        lines = [*changes, *edit.kept]
        if self.unsteady.intersection(edit.folders):
            return dict.fromkeys(lines if edit.leaves_folder else changes, OPEN)
        was_shared, is_shared = (e and self._is_linked(e) for e in edit.folders)
        if was_shared and not is_shared:
            # Edits just before a move may leave with the file, before they are read.
            for each in self.edits[: self.edits.index(edit)] if edit.folders[1] else ():
                if (each.computer, each.note) == (edit.computer, edit.note):
                    lines += each.removed
            return dict.fromkeys(lines, REMOVED)
        if is_shared and not was_shared:
            # Since an unsharing, the partner may have a personal note of that name.
            theirs = self.views[PARTNER[edit.person]].notes()[edit.note]
            if not all(self._is_linked(folder_of(each)) for each in theirs):
                self.doubled.add(edit.note)
            # A file that left and came back is merged with the partner's edits.
            raced = (e.removed for e in self.edits if e.person != edit.person)
            undecided = dict.fromkeys(edit.kept & set().union(*raced), OPEN)
            return dict.fromkeys(edit.kept, PRESENT) | undecided | changes
        return changes if is_shared else {}

    def _check_text(self, person, view, expected):
        notes, former = view.notes(), self.views[person].notes()
        for note in {*notes, *(note for _, note in self.written.values())}:
            if is_secret(note):
                continue
            files, disputed = notes[note], view.disputed(note)
            own = {e: at for e, at in expected.items() if self.written[e][1] == note}
            needed = {e for e, state in own.items() if state == PRESENT} - disputed
            removed = {e for e, state in own.items() if state == REMOVED} - disputed
            where = f"{person}'s {note} has { {e: [*files[e]] for e in files} }"
            lost = needed.difference(*files.values())
            require(not lost, "text", f"{where}, and lacks {lost}")
            is_gone = {*own.values()} == {REMOVED} and not disputed
            was_empty = any(not each for each in former[note].values())
            is_emptied = any(e.note == note and e.folders[1] for e in self.edits)
            is_back = files and is_gone and not (was_empty or is_emptied)
            is_named = any(at in e or e in at for e in view.notices for at in files)
            may_differ = note in self.doubled or (is_named and len(files) > 1)
            require(may_differ or not is_back, "text", f"{where}, but it was deleted")
            for lines in files.values():
                for line, count in lines.items():
                    is_written = self.written.get(line, ("", ""))[1] == note
                    require(is_written, "text", f"{where}; nobody wrote {line!r}")
                    most = max([1, *(each[line] for each in former[note].values())])
                    is_once = count <= max(most, self.copies[line]) or line in disputed
                    require(is_once, "text", f"{where}, with {line!r} twice")
                if not may_differ:
                    back, lost = removed & lines.keys(), needed - lines.keys()
                    require(not back, "text", f"{where}, but {back} was removed")
                    require(not lost, "text", f"{where}, and one file lacks {lost}")

    def _check_conflicts(self, person, view):
        touched = self.reordered | {
            e.note for e in self.edits
            if e.added or e.removed or e.undecided or e.leaves_folder
        }  # fmt: skip
        paths = [*(each["path"] or "" for each in view.conflicts), *view.notices]
        listed = {*map(note_of, paths)}
        for each in self.views[person].conflicts:
            note = note_of(each["path"] or "")
            is_open = note in listed or note in touched or not view.notes()[note]
            require(is_open, "truth", f"nobody settled {person}'s conflict {each}")


def _below(files, folder):
    return {
        path.partition("/")[2]: text
        for path, text in files.items()
        if folder_of(path) == folder and not is_secret(path)
    }
