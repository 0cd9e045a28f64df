"""Two people with two computers each do all kinds of things, in a seeded order."""

import os
import random
import re
import shutil
import threading
import time
from contextlib import suppress
from http.client import HTTPException

import pytest

from daemon.formats.folder_marker import MARKER_FILE
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.device_groups import peer_port, start
from tests.support.daemons.households import (
    attention,
    codes,
    files_of,
    household,
    join_with_folder,
    run,
    save,
    share,
    vault,
    wait_calm,
    wait_listed,
)
from tests.support.replicas.remains import in_home

STEPS = int(os.environ.get("STEPS", "14"))
KINDS = os.environ.get("KINDS", "")
"""The names of the only steps to take, separated by commas."""
TOKEN = re.compile(r"\w+x\d+x")


class Story:
    """Each saved line is a token. It is private unless somebody has shared it."""

    def __init__(self, house, seed):
        self.house, self.dice, self.count = house, random.Random(seed), 0
        self.people = {name: [house.first(name)] for name in ("ada", "bob")}
        for name, computers in self.people.items():
            computers.append(house.further(computers[0], f"{name}-desk"))
        house.keep_vaults(*self.computers)
        self.saved, self.private = set(), {name: set() for name in self.people}
        self.ignored, self.all_spaces = set(), []
        self.spaces = {name: {} for name in self.people}
        """For each person, the ids by the names of their folders."""
        self.share("ada", *self.people["ada"])

    @property
    def computers(self):
        return [each for computers in self.people.values() for each in computers]

    def name(self, kind):
        self.count += 1
        return f"{kind}x{self.count}x"

    def append(self, who, one, path):
        token, file = self.name("marker"), vault(one) / path
        with one.standing_still():
            save(
                one, {path: (file.read_text() if file.exists() else "") + f"{token}\n"}
            )
        self.saved.add(token)
        if path.partition("/")[0] not in self.spaces[who] or "/hidden/" in path:
            self.private[who].add(token)
        return token

    def folder(self, who):
        return self.dice.choice([*self.spaces[who]])

    def edit(self, who, one, _other):
        for folder in ("own", *self.spaces[who]):
            self.append(who, one, f"{folder}/{self.dice.randrange(3)}.md")

    def move(self, who, one, _other):
        folders = self.dice.sample(["own", self.folder(who)], 2)
        for path in sorted((vault(one) / folders[0]).glob("*.md"))[:1]:
            self.private[who] -= {*TOKEN.findall(path.read_text())}
            (vault(one) / folders[1]).mkdir(exist_ok=True)
            path.rename(vault(one) / folders[1] / f"{self.name('moved')}.md")

    def ignore(self, who, one, _other):
        save(one, {".fractalityignore": "/*/hidden/\n"})
        self.ignored.add(self.append(who, one, f"{self.folder(who)}/hidden/gift.md"))

    def share(self, who, one, other):
        """The other computer is off, and edits its personal copy meanwhile."""
        folder = self.name("shared")
        for path in ("0.md", "1.md"):
            self.private[who].remove(self.append(who, one, f"{folder}/{path}"))
        wait_calm(*self.computers)
        other.kill()
        self.append(who, other, f"{folder}/0.md")
        space = share(one, folder)
        self.all_spaces.append(space)
        for spaces in self.spaces.values():
            spaces[folder] = space
        start(other)
        join_with_folder(one, space, self.partner(who)[0], folder)

    def copy(self, who, one, other):
        """A copy gets a private note; it may outlive the folder, or take its name."""
        folder, copy = self.folder(who), self.name("copy")
        shutil.copytree(vault(one) / folder, vault(one) / copy)
        self.append(who, one, f"{copy}/lawyer.md")
        wait_listed(one, vault(one) / copy)
        if self.dice.random() < 0.7:
            self.delete(who, one, other, folder, copy)
        self.ask(one, "unshare", copy)

    def delete(self, who, one, _other, folder=None, copy=None):
        """The folder is deleted, and comes back from the space."""
        folder = folder or self.folder(who)
        path, space = vault(one) / folder, self.spaces[who][folder]
        is_replaced = copy is not None and self.dice.random() < 0.5
        with one.standing_still():
            shutil.rmtree(path)
            if is_replaced:
                (vault(one) / copy).rename(path)
        self.may_kill(one)
        wait_listed(one, path)
        self.forget_ignored()
        if is_replaced:
            path.rename(vault(one) / copy)
        path.mkdir()
        self.ask(one, "share", folder, to=space)

    def rename(self, who, one, other):
        """A personal folder takes the former name; the other computer may be off."""
        folder, new = self.folder(who), self.name("renamed")
        is_off = self.dice.random() < 0.5
        if is_off:
            other.kill()
        (vault(one) / folder).rename(vault(one) / new)
        self.spaces[who][new] = self.spaces[who].pop(folder)
        self.append(who, one, f"{folder}/mine.md")
        self.may_kill(one)
        if is_off:
            start(other)

    def unshare(self, who, one, other):
        """It gets a private line, and is shared again if it was the last one."""
        folder = self.folder(who)
        space = self.spaces[who].pop(folder)
        other.kill()
        self.ask(one, "unshare", folder)
        self.append(who, one, f"{folder}/0.md")
        start(other)
        if not self.spaces[who]:
            self.check()
            texts = (
                e for at, e in files_of(one, folder).items() if "hidden/" not in at
            )
            self.private[who] -= {*TOKEN.findall(" ".join(texts))}
            self.ask(one, "share", folder, to=space)
            self.spaces[who][folder] = space

    def ask(self, one, verb, folder, **more):
        """Share or unshare. After a kill the person asks again, unless it is done."""
        path, answers = vault(one) / folder, []

        def send():
            with suppress(OSError, HTTPException):
                body = {"path": str(path), **more}
                answers.append(one.api.request("POST", f"/v1/spaces/{verb}", body))

        sending = threading.Thread(target=send)
        sending.start()
        self.may_kill(one, sending.join)
        if not answers:
            send()
            if verb == "unshare" and answers[0].status == 422:
                assert not (path / MARKER_FILE).exists()
                return
        assert answers[0].status == 200, answers[0].content

    def may_kill(self, one, wait=bool):
        is_killed, seconds = self.dice.random() < 0.5, self.dice.random() ** 3
        if is_killed:
            time.sleep(seconds)
            one.kill()
        wait()
        if is_killed:
            start(one)

    def rejoin(self, who, one, other):
        """A computer is revoked, is written on, and joins again."""
        device = one.api.get("/v1/status")["device"]["id"]
        one.stop()
        run(other, "revoke", device, "--yes")
        self.append(who, one, "own/0.md")
        code = other.api.request("POST", "/v1/pairing", {}).document["code"]
        place = "--at", f"127.0.0.1:{peer_port(other)}", "--name", self.name(who)
        run(one, "join", code, "--again", *place)
        self.may_kill(start(one))

    def go_offline(self, who, one, other):
        one.stop()
        for each in (one, other):
            self.edit(who, each, None)
        run(other, "sync")
        assert attention(other)
        start(one)

    def kill(self, who, one, other):
        self.dice.choice((self.edit, self.move))(who, one, other)
        time.sleep(self.dice.random() / 4)
        one.kill()
        start(one)

    def erase(self, who, one, _other):
        folder, name = self.folder(who), self.name("erased")
        token = self.append(who, one, f"{folder}/{name}.md")
        wait_calm(*self.computers)
        run(one, "erase", name, "--space", self.spaces[who][folder], "--yes")
        self.saved.remove(token)
        wait_until(lambda: "attention.erasures" in codes(self.partner(who)[0]))

    def revoke(self, who, one, other):
        self.lose(who, one, other, self.house.further(other, self.name(who)))

    def restore(self, who, one, other):
        backup = self.house.folder / self.name("backup")
        run(one, "backup", backup)
        new = self.house.regained(self.name(who), who, "restore", backup)
        # On another machine these folders would not be there.
        for each in new.api.get("/v1/spaces")["items"]:
            run(new, "folder", "remove", "--space", each["id"])
            run(new, "sync", "--resume", "--space", each["id"])
        self.may_kill(new)
        self.lose(who, one, other, new)

    def lose(self, who, one, other, new):
        self.house.keep_vaults(new)
        wait_calm(new, *self.computers)
        device = one.api.get("/v1/status")["device"]["id"]
        one.kill()
        run(other, "revoke", device, "--yes")
        self.people[who] = [other, new]
        self.forget_ignored()

    def forget_ignored(self):
        """An ignored file goes with its disk, or its folder."""
        self.saved -= self.ignored - self.on_disks()

    def on_disks(self):
        texts = (text for each in self.computers for text in files_of(each).values())
        return {*TOKEN.findall(" ".join(texts))}

    def partner(self, who):
        return self.people["bob" if who == "ada" else "ada"]

    def check(self):
        def synced(daemon, folder=""):
            return {
                at: e
                for at, e in files_of(daemon, folder).items()
                if "hidden/" not in at
            }

        wait_calm(*self.computers)
        for who, (one, other) in self.people.items():
            assert synced(one) == synced(other)
            partners = self.partner(who)
            theirs = self.spaces["bob" if who == "ada" else "ada"]
            for folder, space in self.spaces[who].items():
                for name in (name for name in theirs if theirs[name] == space):
                    assert synced(one, folder) == synced(partners[0], name)
            for partner in partners:
                on_disk = " ".join(files_of(partner).values())
                assert not self.private[who] & {*TOKEN.findall(on_disk)}
                for space in self.all_spaces:
                    assert not in_home(partner.home, *self.private[who], space=space)
        assert self.on_disks() == self.saved


@pytest.mark.timeout(300 + 60 * STEPS)
@pytest.mark.parametrize("seed", range(1))
def test_nothing_leaks_nothing_is_lost_and_the_list_is_true(seed):
    """Once no list has more than notices, the folders are equal without a wait."""
    with household() as house:
        story = Story(house, seed)
        story.check()
        kinds = [story.edit, story.move, story.ignore, story.share, story.go_offline]
        kinds += story.kill, story.erase, story.revoke, story.restore, story.rejoin
        kinds += story.copy, story.delete, story.rename, story.unshare
        kinds = [e for e in kinds if not KINDS or e.__name__ in KINDS.split(",")]
        for step in story.dice.sample(kinds * -(-STEPS // len(kinds)), STEPS):
            who = story.dice.choice([*story.people])
            print(step.__name__, who)  # noqa: T201  # for a failure
            step(who, *story.dice.sample(story.people[who], 2))
            story.check()
