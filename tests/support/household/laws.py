"""The laws of a household. They share no code with the product.

- Text. A note has exactly the lines that nobody removed, once and as written, or a
  listed conflict names the difference. Deleted and erased notes stay away.
- Identity. One note has one file, at a place where somebody put it, or a notice names
  both. An unsharing makes two notes.
- Quiet. Acts that do not contradict each other raise no conflict and no question.
- Audience. A member has only lines that a person put into a file that was shared then.
- Truth. When all is well, the folders are equal, with their attachments. A conflict
  stays listed until a person settles it.
- Past. A new member can decrypt no line or name that was gone before the invitation.
- Removal. A removed computer can decrypt nothing that its remover writes afterwards.

The checks of one note are here. `model` has those of whole vaults, and
`steps/outsiders.py` those of the last two laws. The order of lines is not checked.
"""

from collections import Counter
from dataclasses import dataclass, field
from itertools import combinations

from tests.support.household.notes import File, dose_of, own_lines
from tests.support.household.severity import CLASS_OF


class BrokenLawError(AssertionError):
    """`symptom` is the name of a law, a colon, and the way in which it is broken."""

    def __init__(self, symptom, detail):
        super().__init__(f"{symptom}: {detail}")
        self.symptom, self.detail = symptom, detail


def require(is_kept, symptom, detail):
    assert symptom in CLASS_OF, f"{symptom!r} needs a class in severity.py"
    if not is_kept:
        raise BrokenLawError(symptom, detail)


@dataclass
class Found:
    """What the people find of one note at rest."""

    files: list[File]
    shared_folders: set[str]
    """The folders of which both people are members."""
    disputed: set[str] = field(default_factory=set)
    """The lines that listed conflicts name."""
    named: set[File] = field(default_factory=set)
    """The files that a notice or a conflict copy names."""
    set_aside: set[File] = field(default_factory=set)
    """The files in a folder that a notice names as not shared."""

    def __str__(self):
        return str({f"{e.person}: {e.path}": own_lines(e.lines) for e in self.files})

    def owner(self, file):
        """Return the person of a private file, and None for a shared one."""
        return None if file.top in self.shared_folders else file.person

    def of(self, person):
        return [each for each in self.files if each.person == person]

    @property
    def has_copies(self):
        return any(len(self.of(each.person)) > 1 for each in self.files)


def check_nothing_lost(history, found, symptom="text: a line is lost"):
    """Each line is in some file or conflict, unless a person deleted it."""
    deleted = (each.before.lines for each in history.edits if each.is_deletion)
    needed = {*filter(history.has_line, history.lines)}.difference(*deleted)
    # An edit of another file of the note may follow only now.
    needed -= history.removed_earlier.difference(*(e.added for e in history.edits))
    lost = needed.difference(found.disputed, *(each.lines for each in found.files))
    require(not lost, symptom, f"{own_lines(sorted(lost))} of {found}")


def check_text(history, found):
    for file in found.files:
        _check_written(history, found, file)
        owner = found.owner(file)
        if file not in found.named and not history.copies_kept:
            require(not history.is_deleted(owner), "text: a note is back", found)
            _check_erased(history, found, file)
        if not found.has_copies:
            _check_merged(history, found, file)


def _check_written(history, found, file):
    undecided = found.disputed.union(*(each.undecided for each in history.edits))
    counts = Counter(each for each in file.lines if each not in undecided)
    for line, count in counts.items():
        most = max((each.lines.count(line) for each in history.versions), default=0)
        require(most, "text: nobody wrote a line there", f"{line!r} in {file}")
        require(count <= most, "text: a line is doubled", f"{line!r} in {found}")


def _check_erased(history, found, file):
    """Only the lines of a concurrent edit outlast an erasure, or a shared note that a
    notice names to the person who erased it. The other member is not told of that.
    """
    shared = (e for e in found.named if not (found.owner(e) or found.owner(file)))
    told = {each.person for each in shared}
    for erasure in (e for e in history.edits_of(found.owner(file)) if e.is_erasure):
        if erasure.person in told:
            continue
        others = [e for e in history.edits if e.computer != erasure.computer]
        edited = found.disputed.union(
            *(each.added | each.relinked for each in others),
            *(each.after.lines for each in others if each.is_reordering),
        )
        back = {*erasure.before.lines} & {*file.lines} - edited
        require(not back, "text: erased lines are back", found)


def _check_merged(history, found, file):
    is_erased = any(each.is_erasure or each.may_be_erased for each in history.edits)
    for line in sorted(history.lines - found.disputed):
        wanted, detail = history.has_line(line, found.owner(file)), f"{line!r}: {found}"
        if line in file.lines:
            require(wanted is not False, "text: a line is back", detail)
        elif not is_erased:
            require(wanted is not True, "text: a file lacks a line", detail)
    seen = [{*each.lines} for each in history.versions]
    seen += (found.disputed, *(each.undecided for each in history.edits))
    for pair in combinations({*file.lines}, 2):
        is_known = len({*map(dose_of, pair)}) == 2 or any({*pair} <= e for e in seen)
        require(is_known, "text: two values without a conflict", found)


def check_identity(history, found):
    moves = [e for e in history.edits if e.is_of_copy and e.changes("top")]
    for file in found.files:
        kept = {each.before.top for each in moves if each.person != file.person}
        own = [each for each in found.of(file.person) if each.top not in kept]
        if len(own) > 1 + history.copies_kept:
            require({*own} <= found.named, "identity: two files", found)
        elif not (found.has_copies or history.copies_kept or file in found.named):
            _check_place(history, found, file)
    for person in sorted({each.person for each in history.versions}):
        may_be_gone = any(
            each.is_deletion or (each.person != person and each.changes("top"))
            for each in history.edits
        )
        detail = f"{person}'s {history.note}: {found}"
        require(found.of(person) or may_be_gone, "identity: no file", detail)


def _check_place(history, found, file):
    """One act may give the folder, and a concurrent one the name."""
    owner = found.owner(file)
    if file in found.set_aside and history.missed_sharing(file):
        return
    if file.place in history.rival_places(owner):
        return
    places = history.last_versions("place", owner)
    is_placed = file.place in {each.place for each in places} or all(
        getattr(file, part)
        in {getattr(e, part) for e in history.last_versions(part, owner)}
        for part in ("folders", "name")
    )
    if history.bases and not any(each.changes("place") for each in history.edits):
        places = history.last_versions("inner_path", owner)
        is_placed &= file.inner_path in {each.inner_path for each in places}
    detail = f"{found} instead of {sorted({each.path for each in places})}"
    require(is_placed, "identity: a wrong place", detail)
