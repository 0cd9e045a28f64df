"""Two people with two computers each do all kinds of things, in a seeded order."""

import os
import random
import re
import time

import pytest

from tests.support.daemons.daemons import wait_until
from tests.support.daemons.device_groups import start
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
)
from tests.support.replicas.remains import in_home

STEPS = int(os.environ.get("STEPS", "10"))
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
        self.spaces = {}
        """The ids by the names of their folders."""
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
        if path.partition("/")[0] not in self.spaces or "/hidden/" in path:
            self.private[who].add(token)
        return token

    def edit(self, who, one, _other):
        for folder in ("own", *self.spaces):
            self.append(who, one, f"{folder}/{self.dice.randrange(3)}.md")

    def move(self, who, one, _other):
        folders = self.dice.sample(["own", self.dice.choice([*self.spaces])], 2)
        for path in sorted((vault(one) / folders[0]).glob("*.md"))[:1]:
            self.private[who] -= {*TOKEN.findall(path.read_text())}
            (vault(one) / folders[1]).mkdir(exist_ok=True)
            path.rename(vault(one) / folders[1] / f"{self.name('moved')}.md")

    def ignore(self, who, one, _other):
        save(one, {".fractalityignore": "/*/hidden/\n"})
        self.append(who, one, f"{self.dice.choice([*self.spaces])}/hidden/gift.md")

    def share(self, who, one, other):
        """The other computer is off, and edits its personal copy meanwhile."""
        folder = self.name("shared")
        for path in ("0.md", "1.md"):
            self.private[who].remove(self.append(who, one, f"{folder}/{path}"))
        wait_calm(*self.computers)
        other.kill()
        self.append(who, other, f"{folder}/0.md")
        self.spaces[folder] = share(one, folder)
        start(other)
        join_with_folder(one, self.spaces[folder], self.partner(who)[0], folder)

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
        folder, name = self.dice.choice([*self.spaces]), self.name("erased")
        token = self.append(who, one, f"{folder}/{name}.md")
        wait_calm(*self.computers)
        run(one, "erase", name, "--space", self.spaces[folder], "--yes")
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
        self.lose(who, one, other, new)

    def lose(self, who, one, other, new):
        self.house.keep_vaults(new)
        wait_calm(new, *self.computers)
        device = one.api.get("/v1/status")["device"]["id"]
        one.kill()
        run(other, "revoke", device, "--yes")
        self.people[who] = [other, new]
        self.saved -= {
            *TOKEN.findall(
                " ".join(e for at, e in files_of(one).items() if "hidden/" in at)
            )
        }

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
            for folder, space in self.spaces.items():
                for partner in self.partner(who):
                    assert synced(one, folder) == synced(partner, folder)
                    assert not in_home(partner.home, *self.private[who], space=space)
        texts = (text for each in self.computers for text in files_of(each).values())
        assert {*TOKEN.findall(" ".join(texts))} == self.saved


@pytest.mark.timeout(300 + 60 * STEPS)
@pytest.mark.parametrize("seed", range(1))
def test_nothing_leaks_nothing_is_lost_and_the_list_is_true(seed):
    """Once no list has more than notices, the folders are equal without a wait."""
    with household() as house:
        story = Story(house, seed)
        story.check()
        kinds = [story.edit, story.move, story.ignore, story.share, story.go_offline]
        kinds += story.kill, story.erase, story.revoke, story.restore, story.edit
        for step in story.dice.sample(kinds * -(-STEPS // len(kinds)), STEPS):
            who = story.dice.choice([*story.people])
            print(step.__name__, who)  # noqa: T201  # for a failure
            step(who, *story.dice.sample(story.people[who], 2))
            story.check()
