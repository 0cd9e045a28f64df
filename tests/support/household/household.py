"""Two people with four computers. It tells the model what the people do."""

import random
import time
from contextlib import contextmanager
from itertools import count
from pathlib import Path
from posixpath import dirname

from tests.compat.programs import ask
from tests.support.daemons.daemons import Daemon, wait_until
from tests.support.household import transitions
from tests.support.household.advice import code_of, wait_calm
from tests.support.household.computers import MARKER, Computer
from tests.support.household.laws import require
from tests.support.household.model import PARTNER, Model, View
from tests.support.household.notes import (
    DOSE,
    dose_line,
    dose_of,
    folder_of,
    from_template,
    note_of,
    text_of,
)
from tests.support.household.steps import texts
from tests.support.household.stories import COMPUTERS
from tests.support.replicas.remains import all_in_home

DAYS_AHEAD = 3
_FOCUS = 0.6
"""How often a step takes the note or folder of the step before."""


class Household:
    """Ada and Bob have a folder each, and share `box1`. Ada may share `box2` too."""

    daemon_class = Daemon

    def __init__(self, folder, setting):
        self.folder, self._setting, self._numbers = folder, setting, count(3)
        self.model = Model(self._absences)
        self.computers = [
            Computer(
                folder,
                name,
                self.daemon_class,
                DAYS_AHEAD * (name == setting.get("late")),
            )
            for name in COMPUTERS
        ]
        self.route, self.words = None, {}
        self.spaces, self.founders = {}, {}
        """The space of each folder that was ever shared, and who founded it."""
        self.repairs = []
        """What people still have to do before all can be well."""
        self.needless_questions = []
        """They are answered first, so that they hide no worse fault."""
        self.renamed = set()
        """Top folders, perhaps empty ones, that were renamed since the last rest."""
        self.globs = set()
        """Computers, each with a folder in which it ignores all secret notes."""
        self.focus, self.only_note, self._daily_names = "box1/sub/note", None, {}
        self.is_at_rest = self.has_erased = False

    def begin(self, relay=None):
        """Pair the computers, and share `box1`. `relay` is a relay's invitation."""
        dice, self.route = random.Random(0), relay
        if self._setting.get("route") == "folder":
            self.route = self.folder / "stick"
            self.route.mkdir()
        for first, second in (self.computers[:2], self.computers[2:]):
            self.words[first.person] = first.initialise()
            first.turn_on()
            second.join(first, second.name, "--key-file")
            boxes = ("box1", "box1/sub", "box2") if first.person == "ada" else ()
            with self.editing(first):
                for folder in (f"own-{first.person}", *boxes, *boxes[:1]):
                    self.add_note(first, folder, dice)
            for each in (first, second):
                body = {"path": str(each.vault), "source": "notes"}
                ask(each.daemon, "POST", "/v1/notes-folders", body)
                self.add_route(each)
        self.rest()
        founder = self.computers[0]
        transitions.share(self, founder, "box1", None)
        self.rest()
        self._check_nothing_deleted()
        for each in self.computers:
            if self.has_stick and each is not founder:
                self.add_route(each, "--space", self.spaces["box1"])
            texts.git_commit(self, each, dice)
        if "plans" in self._setting:
            self._add_plans(founder, dice)
        for each in self.computers:
            transitions.back_up(self, each)

    def _add_plans(self, one, dice):
        """Fill a subfolder. Its last note gets a picture, and a former value."""
        with self.editing(one):
            for _ in range(int(self._setting.get("files", 3)) - 1):
                self.add_note(one, f"{self._setting['plans']}/plans", dice)
        with self.aiming(one):
            texts.change_attachment(self, one, dice)
            self.rest()
            for each in self.computers:
                texts.git_commit(self, each, dice)
            texts.replace_line(self, one, dice)
        self.rest()

    def _absences(self):
        absent = (each for each in self.computers if each.is_apart or not each.is_on)
        return frozenset((each.name, each.returns) for each in absent)

    def _check_nothing_deleted(self):
        """Each note that sharing has put into a trash is marked as moved."""
        for each in self.computers:
            trash = each.daemon.api.get("/v1/nodes", trash="true")["items"]
            keys = [node["key"] for node in trash if "moved_to" not in node]
            require(not keys, "truth: a move shows as a deletion", keys)

    @property
    def has_stick(self):
        """Whether there is a transfer folder, which each computer adds by itself."""
        return isinstance(self.route, Path)

    def add_route(self, one, *flags):
        if self.has_stick:
            if not flags:
                one.run("relay", "add", self.route, "--all-spaces")
        elif self.route is not None:
            one.run("relay", "add", self.route, *flags)

    def named(self, name):
        return self.computers[COMPUTERS.index(name)]

    def other(self, one):
        return self.named(f"{one.person}{1 - int(one.name[-1])}")

    def partner(self, one):
        return self.named(f"{PARTNER[one.person]}0")

    def space_of(self, one, path):
        is_member = one.person in self.model.members[folder_of(path)]
        return self.spaces[folder_of(path)] if is_member else None

    def conflicts(self, one):
        """Return a computer's conflicts, each with the path of its file in the vault.

        A space keeps its conflicts when its folder is unshared. Those get no folder.
        """
        tops = {self.space_of(one, each): f"{each}/" for each in self.top_folders(one)}
        tops[None] = ""
        return [
            each | {"path": f"{tops.get(each['space'], '/')}{each['path']}"}
            for each in one.conflicts()
        ]

    def space_flags(self, one, path):
        return ("--space", space) if (space := self.space_of(one, path)) else ()

    def new_name(self, kind):
        return f"{kind}{next(self._numbers)}"

    def daily_name(self, one, path):
        """Return the name of a folder's daily note. Each rest begins a new day."""
        key = self.space_of(one, path) or one.person, path
        return self._daily_names.setdefault(key, self.new_name("note"))

    def new_line(self, one, dice=None):
        """Return a new dose; with dice, perhaps with a link."""
        line = dose_line(self.new_name("dose"))
        if dice and (notes := one.notes()) and dice.random() < 0.3:
            line += f", see [[{dice.choice(notes).rpartition('/')[2][:-3]}]]"
        return line

    def new_value(self, line, dice):
        """Return a line with a dose that it never had; mostly one digit changes."""
        if (old := DOSE.match(line)) is None:
            return line
        value = old[0].split()[-2]
        digits = value.split(".")
        while old[0].replace(value, ".".join(digits)) in self.model.authors:
            digits[dice.randrange(2)] = str(dice.randrange(10))
        return line.replace(value, ".".join(digits), 1)

    def former_value(self, line, dice):
        """Return a line with the first other value that its dose had, or a new one."""
        values = (each for each in self.model.authors if dose_of(each) == dose_of(line))
        former = next((each for each in values if each not in line), None)
        return DOSE.sub(former, line) if former else self.new_value(line, dice)

    def add_note(self, one, folder, dice):
        doses = [self.new_line(one, dice) for _ in range(3)]
        name = self.new_name("note")
        self.save(one, f"{folder}/{name}.md", text_of(from_template(name, doses)))

    def save(self, one, path, text):
        (one.vault / path).parent.mkdir(parents=True, exist_ok=True)
        (one.vault / path).write_text(text)
        self.focus, self.is_at_rest = path, False

    @contextmanager
    def aiming(self, one, files=None):
        """Let steps choose only the last step's note, its folder and its first dose."""
        former, text = self.only_note, (files or one.files()).get(self.focus, "")
        self.only_note = former or note_of(self.focus, text)
        yield
        self.only_note = former

    def pick_note(self, one, dice, files=None):
        files = one.files() if files is None else files
        paths = one.notes(files)
        wanted = self.only_note or note_of(self.focus, files.get(self.focus, ""))
        near = [each for each in paths if note_of(each, files[each]) == wanted]
        is_near = dice.random() < _FOCUS and near
        paths = near if self.only_note or is_near else paths
        self.focus = dice.choice(paths) if paths else self.focus
        return self.focus if paths else None

    def pick_line(self, lines, dice):
        """People mostly work near the top, so that their edits meet."""
        return 0 if self.only_note else int(len(lines) * dice.random() ** 3)

    def top_folders(self, one):
        """Return one name for each folder: renames can leave a second, empty one."""
        folders = [e for e in one.vault.glob("[!.]*/") if "(not shared)" not in e.name]
        folders.sort(key=lambda e: ((e / MARKER).exists(), len([*e.rglob("*.md")]), e))
        return sorted({folder_of(each.name): each.name for each in folders}.values())

    def pick_folder(self, one, dice, other_than=""):
        """Return a folder or subfolder, outside the top folder of `other_than`."""
        if self.only_note and other_than:
            across = "box1" if other_than.startswith("own") else "own"
            for each in self.top_folders(one):
                if each.startswith(across):
                    return each
        elif self.only_note and (path := self.pick_note(one, dice)):
            return dirname(path)
        folders = [
            each.relative_to(one.vault).as_posix()
            for top in self.top_folders(one)
            for each in (one.vault / top, *sorted((one.vault / top).glob("*/")))
        ]
        outside = [e for e in folders if folder_of(e) != folder_of(other_than)]
        near = [each for each in outside if each == self.focus.rpartition("/")[0]]
        return dice.choice(
            near if near and dice.random() < _FOCUS else outside or folders
        )

    @contextmanager
    def editing(self, one, **details):
        """Change a computer's files in one instant. `details` are fields of `Edit`."""
        listed = self.conflicts(one) if one.is_on and self.model.may_conflict() else []
        with one.daemon.standing_still():
            before, folders = one.files(), self.top_folders(one)
            yield
            after = one.files()
            self.renamed.update(map(folder_of, {*folders} - {*self.top_folders(one)}))
            details["left_out"] = one.left_out
            self.model.hear(one.name, before, after, listed, **details)
            for path in before.keys() - after.keys():
                one.loaded.pop(path, None)
            one.loaded |= {at: e for at, e in after.items() if before.get(at) != e}
            # Outside a shared folder, a file syncs once no pattern covers it.
            one.left_out &= {
                note_of(at) for at in after if one.ignores(at) or self.space_of(one, at)
            }
        self.is_at_rest = False

    @contextmanager
    def deleting(self, one):
        """No program can know of an edit that is deleted before it has been read."""
        one.scan()
        with self.editing(one):
            yield
        if not one.is_on or one.is_full or one.is_resuming or one.is_revoked:
            self.model.forget_unread(one.name)

    def repair(self):
        while self.repairs:
            self.repairs.pop()()
            self.is_at_rest = False

    def rest(self):
        """Wait until all is well, and check the laws."""
        is_usable = all(
            e.is_on and not e.is_apart and not e.is_full for e in self.computers
        )
        self.repair()
        if self.is_at_rest and is_usable and not self.model.edits:
            return
        for each in self.computers:
            each.make_usable()
        lists = wait_calm(self, self.stillness())
        pairs = self.computers[:2], self.computers[2:]
        views = {
            each[0].person: _view(*each, lists, self.conflicts(each[0]))
            for each in pairs
        }
        for each in self.computers:
            each.loaded, each.is_resuming = each.files(), False
            self.model.check_audience(each.person, each.name, str(each.loaded))
            lost = each.left_out - {*map(note_of, each.loaded)}
            require(not lost, "text: an ignored file is lost", f"{lost} on {each.name}")
        self.model.check(views)
        questions = self.needless_questions
        require(not questions, "quiet: a needless question", questions[:1])
        self.renamed.clear()
        self._daily_names.clear()
        self.is_at_rest = True

    def stillness(self):
        """Return the test for `wait_calm`: all is well twice, with the same state."""
        states = [None]

        def is_still(*, is_well):
            time.sleep(0 if is_well else 0.3)
            for each in self.computers if is_well else ():
                each.scan()
            states.append(
                is_well and [(e.files(), e.digests()) for e in self.computers]
            )
            return is_well and states[-1] == states[-2]

        return is_still

    def let_arrive(self, seconds=0):
        """Wait for the changes of the connected computers, and then some seconds."""
        is_still = self.stillness()
        wait_until(lambda: time.sleep(1) or is_still(is_well=True))
        time.sleep(seconds)

    def check_stores(self):
        """Stores keep their history, so one look at the end finds each leak."""
        for each in self.computers:
            for space in (None, *each.spaces()):
                text = b"\n".join(all_in_home(each.daemon.home, space)).decode("latin1")
                reader = None if space else each.person
                self.model.check_audience(reader, f"store on {each.name}", text)


def _view(one, other, lists, conflicts):
    files = one.synced_files()
    differing = sorted(files.items() ^ other.synced_files().items())
    require(not differing, "truth: a person's computers differ", differing)
    entries = [*lists[one], *lists[other]]
    missing = [e for e in entries if code_of(e) == "attention.files_unavailable"]
    require(not missing, "truth: an attachment is missing", missing)
    notices = [
        f"{each['subject']}: {each['cause']}"
        for each in entries
        if each["kind"] == "conflict" and code_of(each) != "attention.conflict"
    ]
    trashed = [e for e in entries if code_of(e) == "attention.conflict_not_shared"]
    return View(files, conflicts, notices, [each["subject"] for each in trashed])
