"""The model of a household. It hears what people do, and checks `laws` at each rest."""

from collections import defaultdict
from dataclasses import dataclass, field
from itertools import combinations, product
from posixpath import basename

from tests.support.household import laws, severity
from tests.support.household.histories import ALL_COMPUTERS, Edit, History
from tests.support.household.laws import BrokenLawError, Found, require
from tests.support.household.notes import (
    DOSE,
    NOT_SHARED,
    File,
    dose_of,
    folder_of,
    is_secret,
    lines_of,
    note_of,
)

PARTNER = {"ada": "bob", "bob": "ada"}


@dataclass
class View:
    """What a person finds at rest, on each of their computers alike."""

    files: dict[str, str] = field(default_factory=dict)
    conflicts: list[dict] = field(default_factory=list)
    notices: list[str] = field(default_factory=list)
    """The texts of the notices about notes, other than those of `conflicts`."""
    trashed_conflicts: list[str] = field(default_factory=list)
    """The former paths of moved notes, whose conflicts a notice offers to restore."""

    def names(self, path):
        """Whether a notice names a file."""
        return any(basename(path) in each for each in self.notices)

    def names_as_not_shared(self, folder):
        is_named = any(each.startswith(f"notes/{folder}: ") for each in self.notices)
        return is_named and folder.endswith(NOT_SHARED)

    def offers_conflict_of(self, history):
        """Whether a notice offers to restore a note with its conflict."""
        paths = {path for e in history.versions for path in (e.path, e.inner_path)}
        return not paths.isdisjoint(self.trashed_conflicts)


def conflict_lines(conflicts):
    sides = (each[side] for each in conflicts for side in ("first", "second", "text"))
    return frozenset().union(*map(lines_of, sides))


def conflicts_of(path, conflicts):
    return [each for each in conflicts if each["path"] == path]


class Model:
    """`absences` returns the value of `Edit.absences` for the present moment."""

    def __init__(self, absences=frozenset):
        self._absences = absences
        self.members = defaultdict(set)
        """Who shares each folder."""
        self.authors = defaultdict(set)
        """Who has written each line."""
        self.views = {each: View() for each in PARTNER}
        self.unsteady = set()
        """Folders whose members have changed since the last rest."""
        self._histories, self._shared_lines, self._note_of_dose = [], set(), {}
        self._unshared = defaultdict(list)
        """For each unshared folder, the histories of the notes that its space keeps."""
        self._unaware = set()
        """Computers, each with an unshared folder that it may still share."""

    @property
    def edits(self):
        return [each for history in self._histories for each in history.edits]

    def may_conflict(self):
        return bool(self.edits) or any(each.conflicts for each in self.views.values())

    def note_in(self, path, text):
        """Return a file's note. An erasure can leave only some of its doses."""
        doses = () if "about " in text else map(dose_of, DOSE.findall(text))
        known = filter(None, map(self._note_of_dose.get, doses))
        return next(known, None) or note_of(path, text)

    def hear(self, computer, before, after, conflicts=(), **details):
        """Record how a person changed the files of a computer, which listed
        `conflicts`. `details` are fields of `Edit`.
        """
        old, new = (
            {at: self.note_in(at, e) for at, e in files.items() if others.get(at) != e}
            for files, others in ((before, after), (after, before))
        )
        pairs = []
        for path, note in new.items():
            sources = [at for at in old if old[at] == note]
            sources.sort(key=lambda at: (at != path, before[at] != after[path]))
            pairs.append((source := next(iter(sources), None), path))
            old.pop(source, None)
        for source, path in [*pairs, *((each, None) for each in old)]:
            files = (
                at and File(computer[:-1], at, texts[at])
                for at, texts in ((source, before), (path, after))
            )
            edit = self.add(computer, *files, **details)
            if edit.changes_text or edit.is_deletion:
                edit.settled |= self._settled(edit, conflicts_of(source, conflicts))
            if edit.is_deletion or edit.changes("place"):
                self._note_choice_of_copy(edit, before)

    def add(self, computer, before, after, left_out=(), **details):
        """Record and return one edit. `left_out` are the notes that are ignored."""
        shared = (bool(e) and self._is_shared(computer, e.top) for e in (before, after))
        edit = Edit(computer, before, after, *shared, self._absences(), **details)
        if before and before.top in self.unsteady:
            edit.is_of_copy = edit.person not in self.members[before.top]
        history = self.history_of(before or after)
        history.edits.append(edit)
        for line in sorted(edit.added):
            self.authors[line].add(edit.person)
            self._note_of_dose.setdefault(dose_of(line), history.note)
        if edit.is_shared and history.note not in left_out:
            self._shared_lines.update(after.lines)
        return edit

    def add_stale_save(self, computer, loaded, saved, overwritten):
        """`overwritten` is the text that the file had by then, perhaps another note."""
        self.add(computer, loaded, saved, is_stale=True)
        there = File(saved.person, saved.path, overwritten or loaded.text)
        one, other = self.history_of(loaded), self.history_of(there)
        if one is not other:
            one.is_name_contested = other.is_name_contested = True

    def settle(self, computer, conflict, files):
        """Record that the product is told to settle a conflict, in any of its ways."""
        lines = conflict_lines([conflict])
        notes = {self.note_in(conflict["path"], "\n".join(sorted(lines)))}
        notes |= {
            self.note_in(*e) for e in files.items() if conflicts_of(e[0], [conflict])
        }
        histories = [e for e in self._histories if e.note in notes and e.versions]
        if is_copy := conflict["kind"] == "copy":
            lines = lines.union(*(each.lines for each in histories))
        for history in histories:
            file = history.versions[-1]
            after = None if is_copy else file
            history.edits.append(Edit(computer, file, after, undecided=lines))
            history.copies_kept += is_copy

    def history_of(self, file):
        note = self.note_in(file.path, file.text)
        if not (histories := self._histories_of(note)):
            self._histories += (histories := [History(note, [])])
        return max(histories, key=lambda each: self._likeness(each, file))

    def _settled(self, edit, conflicts):
        """Return the lines among which an edit chooses. A conflict may be listed just
        now, so these include the computer's earlier values of the changed doses.
        """
        edits = self.history_of(edit.before or edit.after).edits
        own = (
            e for each in edits if each.computer == edit.computer for e in each.added
        )
        values = {each for each in own if dose_of(each) in edit.changed_doses}
        return conflict_lines(conflicts) | values

    def _histories_of(self, note):
        return [each for each in self._histories if each.note == note]

    def _likeness(self, history, file):
        """Rank a history as that of a file; empty if its person cannot have it."""
        reaching = self._shared_folders | self.unsteady
        traits = "place", "top", "person", "lines"
        return max(
            (
                [getattr(each, trait) == getattr(file, trait) for trait in traits]
                for each in history.versions
                if each.person == file.person or each.top in reaching
            ),
            default=[],
        )

    def _is_shared(self, computer, folder):
        is_unaware = (computer, folder) in self._unaware
        return is_unaware or computer[:-1] in self.members[folder]

    def _note_choice_of_copy(self, edit, files):
        """A person who sees a second file of a note may delete or rename either."""
        history = self.history_of(edit.before)
        notes = [self.note_in(*each) for each in files.items()]
        known = self._histories_of(history.note)
        known = [each for each in known if self._likeness(each, edit.before)]
        if notes.count(history.note) > len(known):
            history.copies_kept += 1
            edit.undecided = frozenset(history.lines if edit.is_deletion else ())

    def share(self, computer, folder, files):
        """Record that a person has agreed to share a folder with these files."""
        self.members[folder].add(computer[:-1])
        self.unsteady.add(folder)
        # The edits since an unsharing meet as those of computers that were apart.
        for origin in self._unshared.pop(folder, ()):
            for copy in [each for each in self._histories if each.origin is origin]:
                origin.edits += copy.edits
                origin.copies_kept += copy.copies_kept
                origin.earlier += copy.earlier
                self._histories.remove(copy)
            self._histories.append(origin)
            own = [e for e in origin.edits_of(computer[:-1]) if not e.is_shared]
            if own and own[-1].is_deletion:  # the space never gets the copy's edits
                own[-1].undecided |= set().union(*(e.added | e.removed for e in own))
        for each in (File(computer[:-1], *e) for e in files.items()):
            self.add(computer, each, each).was_shared = False

    def unshare(self, computer, folder):
        """The person's other computer goes on sharing until it has heard of it."""
        self.members[folder].discard(computer[:-1])
        self._unaware.add((f"{computer[:-1]}{1 - int(computer[-1])}", folder))
        self.unsteady.add(folder)

    def is_deleted(self, path, text):
        """Whether people have deleted a file's note, and nobody has changed it."""
        return all(e.is_deleted() for e in self._histories_of(self.note_in(path, text)))

    def forget_unread(self, computer):
        """Record that a daemon may not have read the edits of the files it deleted."""
        for history in self._histories:
            own = [each for each in history.edits if each.computer == computer]
            if own and own[-1].is_deletion:
                own[-1].undecided |= set().union(*(e.added | e.removed for e in own))

    def erase_attachment(self, computer, file):
        """Record that a note's picture goes with it, if nothing else refers to it."""
        picture = self.note_in(file.path, file.text).replace("note", "scan")
        for history in self._histories_of(picture):
            for each in history.versions:
                history.edits.append(Edit(computer, each, None, is_certain=False))

    def take_back_erasure(self, path, text):
        """Record that a person was asked about an erased file, and has kept it."""
        for history in self._histories_of(self.note_in(path, text)):
            for each in filter(lambda each: each.is_erasure, history.edits):
                each.is_erasure = False
                each.undecided |= {*each.before.lines}

    def check_audience(self, person, place, text):
        """`person` is None for a place that all members can read."""
        written = {*DOSE.findall(text)} & self.authors.keys()
        for line in sorted(written - self._shared_lines):
            detail = f"{line!r} of {self._note_of_dose[dose_of(line)]} is in {place}"
            require(person in self.authors[line], "audience: a line leaks", detail)

    def is_mostly_deleting(self):
        """Whether people have deleted files, and no fewer than they moved away."""
        gone = [e for e in self.edits if e.is_deletion or e.changes("top")]
        deletions = [e for e in gone if e.is_deletion]
        return 0 < len(gone) <= 2 * len(deletions)

    def check(self, views):
        """Check the laws at rest, and begin new histories from what is there."""
        files = defaultdict(list)
        for person, view in views.items():
            self.check_audience(person, f"{person}'s vault", str(view))
            for path, text in sorted(view.files.items()):
                files[self.note_in(path, text)].append(File(person, path, text))
        self._find_contested_names()
        assigned, errors = {}, []
        for note in sorted({*files, *(each.note for each in self._histories)}):
            try:
                if not is_secret(note):
                    assigned |= self._check_note(note, files[note], views)
            except BrokenLawError as error:
                errors.append(error)
        if errors:  # a lesser fault of another note must not hide a loss
            raise min(errors, key=lambda each: severity.rank(each.symptom))
        for folder in sorted(self._shared_folders):
            ada, bob = (_below(each.files, folder) for each in views.values())
            differing = sorted(ada.items() ^ bob.items())
            require(not differing, "truth: the members differ", differing)
        self._check_conflicts(views)
        self._histories = [e for old in assigned.items() for e in self._continue(*old)]
        self.views, self.unsteady, self._unaware = views, set(), set()

    @property
    def _shared_folders(self):
        return {each for each, people in self.members.items() if len(people) == 2}

    def _key(self, file):
        """Return a value that is equal for the members' files of a shared note."""
        owner = None if file.top in self._shared_folders else file.person
        return owner, file.top, file.inner_path

    def _grouped(self, files):
        groups = defaultdict(list)
        for each in files:
            groups[self._key(each)].append(each)
        return [*groups.values()]

    def _find_contested_names(self):
        places = {
            history: {*map(self._key, history.last_versions("place"))}
            for history in self._histories
            if not history.is_deleted()
        }
        for one, other in combinations(places, 2):
            if places[one] & places[other]:
                one.is_name_contested = other.is_name_contested = True

    def _check_note(self, note, files, views):
        """Return the files of each history of a note, in a way that breaks no law."""
        if not (histories := self._histories_of(note)):
            is_named = all(views[each.person].names(each.path) for each in files)
            require(is_named, "text: a note is back", self._found(files, views))
            return {History(note, []): files}
        groups, errors = self._grouped(files), []
        likeliest_first = (
            sorted(histories, key=lambda e: self._likeness(e, each[0]), reverse=True)
            for each in groups
        )
        for choice in product(*likeliest_first):
            assigned = {each: [] for each in histories}
            for history, group in zip(choice, groups, strict=True):
                assigned[history] += group
            try:
                for history, own in assigned.items():
                    self._check_history(history, own, views)
            except BrokenLawError as error:
                errors.append(error)
            else:
                return assigned
        raise BrokenLawError(
            errors[0].symptom, self._with_edits(errors[0].detail, note)
        )

    def _with_edits(self, detail, note):
        edits = (e for each in self._histories_of(note) for e in each.edits)
        return "\n  ".join([f"{detail}, after:", *map(str, edits)])

    def _check_history(self, history, files, views):
        every = [File(e, *file) for e in views for file in views[e].files.items()]
        alike = [e for e in every if {*DOSE.findall(e.text)} & history.lines]
        if any(each.offers_conflict_of(history) for each in views.values()):
            for each in history.edits:  # that conflict is between lines that it changed
                each.undecided |= each.added | each.removed
        laws.check_nothing_lost(history, self._found([*files, *alike], views))
        # Two notes that get one name become one, or one gets another name.
        if not history.is_name_contested:
            found = self._found(files, views)
            laws.check_nothing_lost(history, found, "identity: a line is elsewhere")
            laws.check_identity(history, found)
            laws.check_text(history, found)

    def _found(self, files, views):
        conflicts = [each for view in views.values() for each in view.conflicts]
        copies = [each for each in conflicts if each["kind"] == "copy"]
        has_copy = any(conflicts_of(each.path, copies) for each in files)
        named = {e for e in files if has_copy or views[e.person].names(e.path)}
        aside = {e for e in files if views[e.person].names_as_not_shared(e.top)}
        disputed = conflict_lines(conflicts)
        return Found(files, self._shared_folders, disputed, named, aside)

    def _reported(self, view):
        """Return the conflicts and notices of each note that has any."""
        return {
            self.note_in(path, text): (
                path,
                [(e["kind"], e["first"], e["second"]) for e in conflicts]
                or view.notices[:1],
            )
            for path, text in view.files.items()
            if (conflicts := conflicts_of(path, view.conflicts)) or view.names(path)
        }

    def _check_conflicts(self, views):
        former = {e for each in self.views.values() for e in self._reported(each)}
        for person, view in views.items():
            reported = self._reported(view)
            # An older notice names a note again that has returned to its name.
            notices = [e for e in view.notices if e not in self.views[person].notices]
            new = self._reported(View(view.files, view.conflicts, notices))
            for note in sorted(new.keys() - former):
                histories = self._histories_of(note)
                require(
                    any(e.has_contradiction() for e in histories)
                    or self._has_got_second_file(person, note, view),
                    "quiet: a needless conflict",
                    self._with_edits(new[note], note),
                )
            earlier = View(self.views[person].files, self.views[person].conflicts)
            kept = {self.note_in(*each) for each in view.files.items()}
            for note, conflict in self._reported(earlier).items():
                edits = (e for each in self._histories_of(note) for e in each.edits)
                is_settled = any(
                    each.changes_text or each.is_deletion for each in edits
                )
                offers = product(views.values(), self._histories_of(note))
                is_offered = any(e.offers_conflict_of(each) for e, each in offers)
                is_gone = note in kept and note not in reported and not is_offered
                require(
                    is_settled or not is_gone,
                    "truth: a conflict is gone",
                    self._with_edits(conflict, note),
                )

    def _has_got_second_file(self, person, note, view):
        """Whether the partner has moved a note to a shared folder, while a person has
        it privately. No member may take that file away, so a notice must name both.
        """
        tops = {folder_of(e[0]) for e in view.files.items() if self.note_in(*e) == note}
        return bool(tops - self._shared_folders) and any(
            edit.changes("top") and edit.after.top in tops & self._shared_folders
            for history in self._histories_of(note)
            for edit in history.edits_of(PARTNER[person])
        )

    def _has_stayed_behind(self, history, files):
        """Whether a note has moved to another space, and is still in the first too."""
        found = Found(files, self._shared_folders)
        is_in_both = len({None if found.owner(e) else e.top for e in files}) > 1
        is_moved = any(each.changes("top") for each in history.edits)
        is_steady = self.unsteady & {each.top for each in files} <= self._shared_folders
        is_one = not (history.copies_kept or history.is_name_contested)
        return found.has_copies and is_in_both and is_moved and is_steady and is_one

    def _continue(self, history, files):
        """Return the histories with which the files of a note go on after a rest."""
        origin, groups = history.origin, self._grouped(files)
        if origin is None and self._has_stayed_behind(history, files):
            return [history]  # its edit follows once that gives it no new readers
        if origin is not None:
            for base in history.bases[:1]:
                after = next((e for e in files if e.person == base.person), None)
                origin.edits.append(Edit(base.person + ALL_COMPUTERS, base, after))
        else:
            tops = {each.top for each in history.versions}
            for folder in sorted(tops & self.unsteady - self._shared_folders)[:1]:
                self._unshared[folder].append(origin := history)
        if origin is not None:
            origin.copies_kept += Found(files, set()).has_copies
        earlier = [*history.earlier, *history.edits]
        return [History(history.note, each, [], earlier, origin) for each in groups]


def _below(files, folder):
    return {
        path.partition("/")[2]: text
        for path, text in files.items()
        if folder_of(path) == folder
    }
