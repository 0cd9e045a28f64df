"""Plays a story on four real daemons, and tells the model what the people do."""

import random
import shutil
from contextlib import ExitStack, contextmanager
from functools import partial
from itertools import count
from pathlib import Path

from tests.compat.programs import LAST_RELEASE, TODAY, ask, released
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.spaces import invite, new_space
from tests.support.household.computers import Computer, ending, wait_calm
from tests.support.household.laws import (
    LINE,
    PARTNER,
    BrokenLawError,
    Model,
    View,
    folder_of,
    is_secret,
    note_of,
    require,
)
from tests.support.household.steps import STEPS, git_commit
from tests.support.household.stories import COMPUTERS
from tests.support.replicas.remains import all_in_home
from tests.support.replicas.replicas import scratch_folder

_DAYS_AHEAD = 3
MARKER = ".fractality-space"
_FOCUS = 0.6
"""How often a step takes the note or folder of the step before."""


class Household:
    """Ada and Bob have a folder each, and share `box1`. Ada may share `box2` too."""

    def __init__(self, folder, setting, release):
        self.folder, self.model, self._numbers = folder, Model(), count(3)
        self.computers = [
            Computer(
                folder,
                name,
                released(release) if name == setting.get("old") else TODAY,
                _DAYS_AHEAD * (name == setting.get("late")),
            )
            for name in COMPUTERS
        ]
        self.route, self.words = None, {}
        self.spaces, self.founders = {}, {}
        """The space of each folder that was ever shared, and who founded it."""
        self.repairs = []
        """What people still have to do before all can be well."""
        self.renamed = set()
        """Top folders, perhaps empty ones, that were renamed since the last rest."""
        self.globs = set()
        """Computers, each with a folder in which it ignores all secret notes."""
        self.focus, self.only_note = "box1/sub/note", None
        self.is_at_rest = False

    def begin(self, route):
        dice, self.route = random.Random(0), route
        for first, second in (self.computers[:2], self.computers[2:]):
            self.words[first.person] = first.program.init(first.daemon.home)
            first.turn_on()
            second.program.join(first.daemon, second.daemon.home)
            second.turn_on()
            boxes = ("box1", "box1/sub", "box2") if first.person == "ada" else ()
            with self.editing(first):
                for folder in (f"own-{first.person}", *boxes, *boxes[:1]):
                    self.add_note(first, folder, dice)
            for each in (first, second):
                body = {"path": str(each.vault), "source": "notes"}
                ask(each.daemon, "POST", "/v1/notes-folders", body)
                self.add_route(each)
        self.rest()
        founder = next(each for each in self.computers if not each.is_old)
        self.share(founder, "box1", None)
        self.rest()
        self._check_nothing_deleted()
        for each in self.computers:
            if self.has_stick and each is not founder:
                self.add_route(each, "--space", self.spaces["box1"])
            git_commit(self, each, dice)
            self.back_up(each)

    def _check_nothing_deleted(self):
        """Each note that sharing has put into a trash is marked as moved."""
        for each in self.computers:
            if not (each.is_old or self.other(each).is_old):
                trash = each.daemon.api.get("/v1/nodes", trash="true")["items"]
                keys = [node["key"] for node in trash if "moved_to" not in node]
                require(not keys, "truth", f"{each.name} shows {keys} as deleted")

    @property
    def has_stick(self):
        """Whether there is a transfer folder, which each computer adds by itself."""
        return isinstance(self.route, Path)

    def add_route(self, one, *flags):
        if self.has_stick and not one.is_old:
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

    def new_name(self, kind):
        return f"{kind}{next(self._numbers)}"

    def new_line(self, one, dice):
        notes = [e for e in sorted(one.files()) if not is_secret(e)]
        line = f"{self.new_name('dose')}x is 2.0 ml"
        if notes and dice.random() < 0.3:
            line += f", see [[{dice.choice(notes).rpartition('/')[2][:-3]}]]"
        return line

    def new_value(self, line, dice):
        """Return a line with a dose that it never had; mostly one digit changes."""
        if (old := LINE.match(line)) is None:
            return line
        name, _, value, _ = old[0].split()
        digits = value.split(".")
        while f"{name} is {'.'.join(digits)} ml" in self.model.written:
            digits[dice.randrange(2)] = str(dice.randrange(10))
        return line.replace(value, ".".join(digits), 1)

    def add_note(self, one, folder, dice):
        lines = [self.new_line(one, dice) for _ in range(3)]
        self.save(one, f"{folder}/{self.new_name('note')}.md", lines)

    def save(self, one, path, lines):
        (one.vault / path).parent.mkdir(parents=True, exist_ok=True)
        (one.vault / path).write_text("".join(f"{each}\n" for each in lines))
        self.focus, self.is_at_rest = path, False

    def pick_note(self, one, dice):
        paths = [each for each in sorted(one.files()) if not is_secret(each)]
        wanted = self.only_note or note_of(self.focus)
        near = [each for each in paths if note_of(each) == wanted]
        is_near = dice.random() < _FOCUS and near
        paths = near if self.only_note or is_near else paths
        self.focus = dice.choice(paths) if paths else self.focus
        return self.focus if paths else None

    def top_folders(self, one):
        """Return one name for each folder: renames can leave a second, empty one."""
        folders = [e for e in one.vault.glob("*/") if "(not shared)" not in e.name]
        folders.sort(key=lambda e: ((e / MARKER).exists(), len([*e.rglob("*.md")]), e))
        return sorted({folder_of(each.name): each.name for each in folders}.values())

    def pick_folder(self, one, dice, other_than=""):
        """Return a folder or subfolder, outside the top folder of `other_than`."""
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
    def editing(self, one):
        """Change the files of a computer in one instant."""
        listed = one.conflicts() if one.is_on and not one.is_full else []
        with one.daemon.standing_still():
            before, folders = one.files(), self.top_folders(one)
            yield
            after = one.files()
            self.renamed.update(map(folder_of, {*folders} - {*self.top_folders(one)}))
            self.model.hear(one.name, before, after, one.left_out)
            self.model.settle_by_edit(one.name, before, after, listed)
            if one.is_old:  # it may not mark a note that it moves to another space
                moves = (e for e in self.model.edits if e.computer == one.name)
                self.model.doubled.update(e.note for e in moves if e.leaves_folder)
            # Outside a shared folder, a file syncs once no pattern covers it.
            one.left_out &= {
                note_of(at) for at in after if one.ignores(at) or self.space_of(one, at)
            }
        self.is_at_rest = False

    def before_deleting(self, one):
        """No program can know of an edit that is deleted before it has been read."""
        one.scan()
        if not one.is_on or one.is_full:
            self.model.unread.add(one.name)

    def share(self, one, name, dice):
        """Share a folder; its first space gets the partner as a member."""
        folder, partner = folder_of(name), self.partner(one)
        is_renamed = any(e.is_renamed and folder in e.folders for e in self.model.edits)
        if folder in self.model.unsteady | self.renamed or self.repairs or is_renamed:
            self.rest()
            name = next(e for e in self.top_folders(one) if folder_of(e) == folder)
        if {e.partition("/")[0] for e in one.files() if folder_of(e) == folder} - {
            name
        }:
            return  # a rename has split it, and the model knows only whole folders
        one.make_usable()
        if is_new := folder not in self.spaces:
            space = new_space(one.daemon, folder, one.person)
            self.spaces[folder], self.founders[space] = space, one.person
            self.add_route(one, "--space", space)
        # An edit of a connected computer may arrive before the files are listed.
        other = self.other(one)
        sources = [one] + [other] * (other.is_on and not other.is_apart)
        one.left_out &= {note_of(at) for at in one.files() if one.ignores(at)}
        texts = [
            text
            for each in sources
            for at, text in each.files().items()
            if folder_of(at) == folder and note_of(at) not in each.left_out
        ]
        self.model.share(one.person, folder, texts)
        body = {"path": str(one.vault / name), "to": self.spaces[folder]}
        assert one.ask_until_done("/v1/spaces/share", body, _kill_time(dice)) == 200
        if is_new:
            self._invite(one, self.spaces[folder], "--folder", partner.vault / folder)
            self.model.share(partner.person, folder, ())
        self.is_at_rest = False

    def unshare(self, one, name, dice):
        """A computer that does not know of it yet still shares the folder."""
        folder = folder_of(name)
        if folder in self.model.unsteady or self.repairs:
            self.rest()
            name = next(e for e in self.top_folders(one) if folder_of(e) == folder)
        one.turn_on()
        one.set_full(is_full=False)
        body = {"path": str(one.vault / name)}
        status = one.ask_until_done("/v1/spaces/unshare", body, _kill_time(dice))
        if status != 409:  # it names a computer that has to be upgraded first
            marker = one.vault / name / MARKER
            wait_until(lambda: not marker.exists())
            self.model.unshare(one.name, folder)
            self.globs -= {(each.name, folder) for each in (one, self.other(one))}
        self.is_at_rest = False

    def _invite(self, one, space, *flags):
        partner = self.partner(one)
        for each in (one, partner):
            each.make_usable()
        code = invite(one.daemon, space, partner.person)
        place = "--at", code["endpoint"]
        partner.run("space", "join", code["code"], *place, *flags, "--yes")

    def remove_partner(self, one, space):
        one.run("space", "remove", space, PARTNER[one.person], "--yes")
        (folder,) = (name for name, each in self.spaces.items() if each == space)
        self.model.read_only |= {(f"{PARTNER[one.person]}{n}", folder) for n in (0, 1)}
        self.repairs.append(partial(self._invite, one, space))

    def revoke(self, one):
        if self.model.unsteady:
            self.rest()
        one.make_usable()
        one.scan()
        shared = (each for each in self.spaces if self.space_of(one, each))
        self.model.read_only |= {(one.name, each) for each in shared}
        self._revoke(one.daemon.api.get("/v1/status")["device"]["id"], self.other(one))
        one.is_revoked = True
        self.repairs.append(partial(self._join_again, one))

    def _revoke(self, device, other):
        other.make_usable()
        other.run("revoke", device, "--yes")

    def _join_again(self, one):
        other = self.other(one)
        other.make_usable()
        one.turn_off(is_killed=False)
        code = ask(other.daemon, "POST", "/v1/pairing", {})["code"]
        place = "--at", other.address, "--name", self.new_name(f"{one.name}-")
        one.run("join", code, "--again", *place)
        one.is_revoked, other.has_backup = False, False
        one.turn_on()

    def back_up(self, one):
        path = self.folder / f"{one.name}.backup"
        path.unlink(missing_ok=True)
        one.run("backup", path)
        one.has_backup = True

    def restore(self, one):
        """Resume all, by commands or by one request, and revoke the lost device."""
        # A shared folder that the lost home had not seen renamed would be a leftover.
        moves = (e for e in self.model.edits if e.is_renamed and e.computer == one.name)
        is_renamed = any(self.space_of(one, each.folders[0]) for each in moves)
        if self.model.unsteady or is_renamed or not one.has_backup:
            self.rest()
        if not one.has_backup:
            self.back_up(one)
        one.turn_on()
        lost = one.daemon.api.get("/v1/status")["device"]["id"]
        one.turn_off(is_killed=True)
        self.model.lose_home(one.name)
        shutil.rmtree(one.daemon.home)
        backup, name = self.folder / f"{one.name}.backup", self.new_name(f"{one.name}-")
        words = "restore", backup, "--name", name, "--key-file"
        one.run(*words, typed=self.words[one.person])
        one.is_apart = self.is_at_rest = False
        one.is_restored = True
        one.turn_on()
        other = self.other(one)
        other.make_usable()
        if one.is_old or one.name.endswith("0") or not self._resume_all(one, other):
            for flags in ((), *(("--space", each) for each in one.spaces())):
                one.run("sync", "--resume", *flags)
                if self.has_stick:
                    self.add_route(one, *flags)
            one.run("peers", "--add", other.address)
            one.run("folder", "resume", one.vault)
        self._revoke(lost, other)
        other.has_backup = False

    def _resume_all(self, one, other):
        """Resume as the web app does; return False if a shared folder is in doubt."""
        one.run("peers", "--add", other.address)
        answer = one.ask("POST", "/v1/restore/resume", {}).document
        if answer.get("code") == "restore.unshared_files":
            return False
        assert answer == {"missing": []}, answer
        return True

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
        wait_calm(self.computers, self.model.is_deleted)
        views = {}
        for one, other in (self.computers[:2], self.computers[2:]):
            files, others = one.synced_files(), other.synced_files()
            detail = f"{one.name} has {files}, but {other.name} {others}"
            require(files == others, "truth", detail)
            notices = [
                e["subject"].removeprefix("notes/")
                for e in (*one.items("/v1/attention"), *other.items("/v1/attention"))
                if e["kind"] == "conflict"
            ]
            views[one.person] = View(files, one.conflicts(), notices)
        for each in self.computers:
            files = each.files()
            self.model.check_audience(each.person, "files", "\n".join(files.values()))
            lost = each.left_out - {*map(note_of, files)}
            require(not lost, "text", f"{each.name} lacks its ignored {lost}")
        self.model.check(views)
        self.renamed.clear()
        for each in self.computers:
            each.is_restored = False
        self.is_at_rest = True

    def check_stores(self):
        """Stores keep their history, so one look at the end finds each leak."""
        for each in self.computers:
            for space in (None, *each.spaces()):
                text = b"\n".join(all_in_home(each.daemon.home, space)).decode("latin1")
                reader = None if space else each.person
                self.model.check_audience(reader, f"store on {each.name}", text)


def _kill_time(dice):
    return dice.random() ** 3 if dice and dice.random() < 0.3 else None


def play(story, release=LAST_RELEASE):
    """Raise `BrokenLawError` if a story breaks a law."""
    with scratch_folder() as folder, ExitStack() as stack:
        house = Household(folder, story.setting, release)
        stack.enter_context(ending(house.computers))
        (folder / "stick").mkdir()
        routes = {
            "folder": lambda: folder / "stick",
            # Not shared between stories: it limits the codes that one address tries.
            "relay": lambda: TODAY.relay(stack, folder / "relay").invitation,
        }
        house.begin(routes.get(story.setting.get("route"), lambda: None)())
        for done, each in enumerate(story.steps):
            try:
                dice = random.Random(each.seed)
                STEPS[each.kind](house, house.named(each.computer), dice)
            except BrokenLawError as error:
                error.steps = done + 1
                raise
        house.rest()
        house.check_stores()
