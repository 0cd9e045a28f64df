"""What people did to one note since the last rest, and which results that allows.

The model does not see what the daemons exchange. So edits on two computers count as
concurrent, unless the later one shows that it saw the earlier one.
"""

from dataclasses import dataclass, field
from functools import cached_property
from itertools import permutations, product

from tests.support.household.notes import NOT_SHARED, File, dose_of, own_lines

ALL_COMPUTERS = "*"
"""In place of a computer's digit: all that a person did between two earlier rests."""


@dataclass(eq=False)
class Edit:
    """What a person did to a file on one computer. None is a file that is not there."""

    computer: str
    before: File | None
    after: File | None
    was_shared: bool = False
    is_shared: bool = False
    absences: frozenset = frozenset()
    """The computers that were off or apart, each with the number of that absence."""
    settled: frozenset = frozenset()
    """The lines of the conflicts that were listed. The edit chooses among them."""
    undecided: frozenset = frozenset()
    """Lines of which the product decides, as when it is told to settle a conflict."""
    relinked: frozenset = frozenset()
    """Lines in which the product updates a link."""
    is_of_copy: bool = False
    """Whether its person has unshared the folder. The space keeps a note of its own."""
    is_stale: bool = False
    is_erasure: bool = False
    may_be_erased: bool = False
    """Whether a trash was emptied after this deletion."""
    is_with_folder: bool = False
    """Whether the file has only followed a folder that was moved."""
    is_certain: bool = True
    """False for a deletion that the product may or may not derive from another act."""

    def __str__(self):
        paths = (each.path if each else "nothing" for each in (self.before, self.after))
        signs = {"+": self.added, "-": self.removed, "?": self.undecided}
        lines = [f"{sign}{e}" for sign in signs for e in own_lines(sorted(signs[sign]))]
        kinds = {
            "stale": self.is_stale,
            "erased": self.is_erasure,
            "reordered": self.is_reordering,
        }
        lines += filter(kinds.get, kinds)
        return (
            f"{self.computer}: {' -> '.join(dict.fromkeys(paths))} {', '.join(lines)}"
        )

    @property
    def person(self):
        return self.computer[:-1]

    @property
    def is_deletion(self):
        return self.after is None

    @cached_property
    def added(self):
        return {*_lines(self.after)} - {*_lines(self.before)}

    @cached_property
    def removed(self):
        """The lines that it took out of a file which is still there."""
        return {*_lines(self.before)} - {*self.after.lines} if self.after else set()

    @property
    def changed_doses(self):
        return {*map(dose_of, self.added | self.removed | self.relinked)}

    @property
    def deleted_doses(self):
        return {*map(dose_of, self.removed)} - {*map(dose_of, self.added)}

    @property
    def is_reordering(self):
        old, new = ([*map(dose_of, _lines(e))] for e in (self.before, self.after))
        return [e for e in old if e in new] != [e for e in new if e in old]

    @property
    def changes_text(self):
        is_changed = self.changed_doses or self.undecided or self.is_reordering
        return bool(is_changed) and not self.is_deletion

    @property
    def changes_note(self):
        """Whether it changes the text or the place. A folder's rename does neither."""
        return self.changes_text or self.changes("place")

    def changes(self, attribute):
        """Whether the file stays, and one of its attributes differs."""
        old, new = (getattr(e, attribute, None) for e in (self.before, self.after))
        return None not in (old, new) and old != new

    def writes(self, line):
        """Return True if it puts a line in, False if it takes it out, else None."""
        is_touched = line in self.added or line in self.removed or line in self.settled
        return line in _lines(self.after or self.before) if is_touched else None

    def is_in_sequence_with(self, other):
        is_earlier = ALL_COMPUTERS in self.computer + other.computer
        is_own = self.person == other.person and is_earlier
        return is_own or self.computer == other.computer

    def is_apart_from(self, other):
        """Whether one of the two computers was absent from one edit to the other."""
        absent = {name for name, _ in self.absences & other.absences}
        return bool(absent & {self.computer, other.computer})


def _lines(file):
    return file.lines if file else []


@dataclass(eq=False)
class History:
    """One note. After an unsharing, each person's copy has a history of its own."""

    note: str
    bases: list[File]
    """Its file at the last rest; of a shared note, one for each member."""
    edits: list[Edit] = field(default_factory=list)
    earlier: list[Edit] = field(default_factory=list)
    """The edits before the last rest."""
    origin: History | None = None
    """The history of the shared note, which continues when it is shared again."""
    copies_kept: int = 0
    """How many further files of it people have seen and chosen to keep."""
    is_name_contested: bool = False
    """Whether somebody has put another note at its place."""

    @property
    def versions(self):
        """All its files that people had at the last rest, or have saved since."""
        return [*self.bases, *(each.after for each in self.edits if each.after)]

    @property
    def lines(self):
        return {line for each in self.versions for line in each.lines}

    @property
    def removed_earlier(self):
        """The lines that people took out before the last rest, and did not put back."""
        removed = set()
        for each in self.earlier:
            removed = (removed - each.added) | each.removed
        return removed

    def edits_of(self, person):
        """Return the edits of a person, or all for None."""
        return [each for each in self.edits if person in (None, each.person)]

    def has_line(self, line, person=None):
        """Return whether the note must have a line, or None if either is right.

        For a private file, name its `person`: the partner's edits may not reach it.
        """
        if any(line in each.undecided for each in self.edits):
            return None
        writers = [each for each in self.edits if each.writes(line) is not None]
        own = [each for each in writers if person in (None, each.person)]
        merged = self._merged(line, writers)
        is_sure = own == writers or (own and self._merged(line, own) == merged)
        return merged if is_sure else None

    def _merged(self, line, writers):
        """Merge the edits of a line. A change and its undoing count as no edit."""
        base = any(line in each.lines for each in self.bases)
        if not writers:
            return base
        last, result = writers[-1], writers[-1].writes(line)

        def is_undone(computer):
            own = [each for each in writers if each.computer == computer]
            # To leave a line of a conflict as it is, is no change that could be undone.
            first = next((e for e in own if line in e.added | e.removed), own[-1])
            return first.writes(line) != own[-1].writes(line)

        latest = {each.computer: each for each in writers}.values()
        differing = [each for each in latest if each.writes(line) != result]
        opposed = [each for each in differing if not is_undone(each.computer)]
        if differing and is_undone(last.computer):
            is_unseen = opposed and all(map(last.is_apart_from, opposed))
            return not result if is_unseen else None
        typists = {e.computer for e in writers if line in e.added | e.removed}
        typists -= {*filter(is_undone, typists)}
        if differing and typists <= {each.computer for each in differing}:
            return None  # the others have only left it as it came
        is_reverted = result == base and line in last.added | last.removed
        has_seen = is_reverted and sum(e.writes(line) != base for e in writers) == 1
        return result if has_seen or not opposed else None

    def last_versions(self, attribute, person=None):
        """Return the files whose value of an attribute no later edit has replaced."""

        def value(file):
            return getattr(file, attribute, None)

        def is_replaced(edit, later):
            is_new = [value(e.after) for e in changes].count(value(edit.after)) == 1
            is_new = is_new and value(edit.after) not in map(value, self.bases)
            has_seen = is_new and value(later.before) == value(edit.after)
            return has_seen or later.is_in_sequence_with(edit)

        if any(each.is_deletion for each in self.edits):
            return self.versions  # another edit brings it back as it was there
        changes = [e for e in self.edits if value(e.before) != value(e.after)]
        own = [each for each in changes if person in (None, each.person)]
        last = [
            each.after
            for at, each in enumerate(own)
            if not any(is_replaced(each, later) for later in own[at + 1 :])
        ]
        return (last or self.bases) + [e.after for e in changes if e not in own]

    def rival_places(self, person):
        """Return the places of the acts that rightly win over a concurrent move.

        That is a rename of the moved folder, or an edit that stayed behind with a
        `person` whose partner has then taken the moved note away.
        """
        moves = [each for each in self.edits if each.changes("place")]
        is_taken = person and any(
            e.person != person and e.was_shared and not e.is_shared for e in moves
        )

        def wins(edit, move):
            if move.is_with_folder and edit.changes("inner_path"):
                return True
            is_left = edit.changes_text and not edit.is_shared and move.is_shared
            return is_taken and is_left

        return {
            edit.after.place
            for edit, move in product(self.edits_of(person), moves)
            if not edit.is_in_sequence_with(move) and wins(edit, move)
        }

    def missed_sharing(self, file):
        """Whether a file was put at its path unknown to the computer that shared it."""
        place = file.top.removesuffix(NOT_SHARED), file.inner_path
        known = [*self.bases, *(e.after for e in self.edits if e.before is e.after)]
        is_known, is_there = (
            place in {(each.top, each.inner_path) for each in files}
            for files in (known, self.versions)
        )
        return is_there and not is_known

    def is_deleted(self, person=None):
        """Whether a deletion has seen each change of the note. A change would win."""

        def has_seen(deletion, edit):
            if self.edits.index(edit) > self.edits.index(deletion):
                return False
            changes = [each for each in self.edits if each.changes_note]
            is_shown = (
                {each.computer for each in changes} == {edit.computer}
                and not (edit.undecided or edit.relinked)
                and _is_same(changes[-1].after, deletion.before)
                and sum(_is_same(e, deletion.before) for e in self.versions) == 1
            )
            return is_shown or deletion.is_in_sequence_with(edit)

        return any(
            all(has_seen(deletion, each) for each in self.edits if each.changes_note)
            for deletion in self.edits_of(person)
            if deletion.is_deletion and deletion.is_certain
        )

    def has_contradiction(self):
        """Whether two acts want different things, so that a conflict is in order."""
        return (
            self.is_name_contested
            or any(
                _contradicts(one, other) or self._changes_readers(one, other)
                for one, other in permutations(self.edits, 2)
                if not one.is_in_sequence_with(other)
            )
            or any(_takes_back(one, e) for one in self.edits for e in self.earlier)
        )

    def _changes_readers(self, move, other):
        """Whether a move would give an edit new readers, or take a member's edit; or
        whether a note is shared with its folder while it is taken out of that.
        """
        is_sharing = move.before is move.after and move.is_shared > move.was_shared
        if is_sharing and other.changes("top") and not other.is_shared:
            return True
        last = [each for each in self.edits if each.computer == move.computer][-1]
        is_across = move.was_shared and move.is_shared and move.changes("top")
        is_same = move.was_shared in (move.is_shared, last.is_shared)
        if not move.before or (is_same and not is_across):
            return False
        if move.is_shared:
            return other.changes_text and other.after.top == move.before.top
        return other.changes_note and other.person != move.person


def _is_same(file, other):
    return (file.place, file.lines) == (other.place, other.lines)


def _contradicts(one, other):
    if one.is_stale or one.is_deletion:
        return other.changes_note or (one.is_stale and other.is_deletion)
    if other.is_deletion:
        return False
    for attribute in ("folders", "name"):
        is_apart = getattr(one.after, attribute) != getattr(other.after, attribute)
        if one.changes(attribute) and other.changes(attribute) and is_apart:
            return True
    if one.is_reordering and (other.is_reordering or other.deleted_doses):
        return one.after.lines != other.after.lines
    differing = {*one.after.lines} ^ {*other.after.lines}
    return bool(one.changed_doses & other.changed_doses & {*map(dose_of, differing)})


def _takes_back(one, earlier):
    """Whether an edit reverts another computer's, which a stale save does too."""
    if earlier.before is None or one.computer == earlier.computer:
        return False
    new_doses = {*map(dose_of, earlier.added)} - {*map(dose_of, earlier.removed)}
    is_reverted = one.added & earlier.removed or one.deleted_doses & new_doses
    is_moved_back = one.is_reordering and earlier.is_reordering
    return bool(is_reverted) or is_moved_back or one.is_stale
