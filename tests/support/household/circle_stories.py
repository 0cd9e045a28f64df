"""Plays a seeded story of a circle on five daemons in this process.

    python -m tests.support.household.circle_stories SEED [STEPS]

Members post, decline, reply, vote, correct, withdraw and leave, with computers off or
killed. A vote counts only while its post has the text that the voter had.
Each text has a marker word. At the end, each store has just the markers that it should.
"""

from tests.support.one_process import standard_library

standard_library.install()

# ruff: noqa: E402
import hashlib
import os
import random
import re
import sys
import time
import traceback
from dataclasses import dataclass, field
from itertools import count

from daemon.embeddings.circle_models import CircleModels
from daemon.embeddings.meaning import Embedding
from tests.compat.programs import ask
from tests.support.circles.contributions import MODELS
from tests.support.daemons.daemons import node_path, wait_until
from tests.support.household.computers import Computer
from tests.support.one_process import daemons, files
from tests.support.one_process.scheduler import scheduler
from tests.support.replicas.remains import all_in_home

CIRCLE = "/v1/circles/term"
MARKER = re.compile(r"x(?:ada|bob|cat|dan)\d+x")


@dataclass
class Post:
    """A post as all members should have it."""

    author: str
    note: str
    marker: str
    replies: dict = field(default_factory=dict)
    """The author and the marker of each, by its key."""
    votes: dict = field(default_factory=dict)
    """The marker of the text that each voter saw."""


class Term:
    """Four members write. Ada's second computer only reads."""

    def __init__(self, dice):
        self.dice, self.numbers, self.posts, self.in_notes = dice, count(), {}, set()
        *self.members, self.second = (
            Computer(files.ROOT / "term", name, daemons.SimulatedDaemon, 0)
            for name in ("ada0", "bob0", "cat0", "dan0", "ada1")
        )
        ada = self.members[0]
        for each in self.members:
            each.initialise()
            each.turn_on()
        self.second.join(ada, "ada1", "--key-file")
        ask(ada.daemon, "POST", "/v1/circles", {"name": "term"})
        ticket = _ask(ada, "POST", "invites", {"uses": 3})["ticket"]
        for each in self.members[1:]:
            ask(each.daemon, "POST", "/v1/circles/join", {"ticket": ticket})
        self.rest()

    def marker(self, one):
        return f"x{one.person}{next(self.numbers)}x"

    def write(self, one, note, title):
        marker, secret = self.marker(one), self.marker(one)
        text = f"It says {marker} about [[{secret}]].\n"
        one.daemon.api.put_node(note, title)
        one.daemon.api.request("PUT", node_path(note, "/body"), content=text.encode())
        self.in_notes |= {marker, secret}
        return marker

    def send(self, one, note, *declined):
        unticked = [{"key": each} for each in declined]
        asked = {"keys": [note, *declined], "whole": True, "unticked": unticked}
        rows = _ask(one, "POST", "note-posts/preview", asked)["items"]
        names = "key", "title", "excerpt", "whole"
        items = [{e: row[e] for e in names} for row in rows if row["ticked"]]
        consent = {"with_excerpts": True, "with_whole_notes": True}
        _ask(
            one, "POST", "note-posts", {"items": items, "unticked": unticked, **consent}
        )
        return next(
            e["key"] for e in _list(one, "posts") if e["title"] == rows[0]["title"]
        )

    def some(self, choices):
        """Return a list with one of the choices, or with none."""
        choices = [*choices]
        return self.dice.sample(choices, min(1, len(choices)))

    def own_post(self, one):
        return self.some(key for key, e in self.posts.items() if e.author == one.person)

    def post(self, one):
        note, declined = (f"Mill {next(self.numbers)}" for _ in range(2))
        marker = self.write(one, note, note)
        self.write(one, declined, declined)
        self.posts[self.send(one, note, declined)] = Post(one.person, note, marker)

    def correct(self, one):
        for key in self.own_post(one):
            post = self.posts[key]
            post.marker = self.write(
                one, post.note, post.note + self.dice.choice(("", " again"))
            )
            assert self.send(one, post.note) == key

    def correct_after_votes(self, one):
        """Chance alone seldom gives votes to a post just before its last update."""
        self.post(one)
        time.sleep(5)
        self.vote(one)
        self.correct(one)

    def withdraw(self, one):
        for key in self.own_post(one):
            _ask(
                one, "POST", "note-posts/withdraw", {"keys": [self.posts.pop(key).note]}
            )

    def reply(self, one):
        """The post may be withdrawn already, without this computer knowing."""
        for post in self.some(_list(one, "posts")):
            self.answer(one, "POST", post["key"], f"posts/{post['key']}/replies")

    def edit_reply(self, one):
        for each in self.some(e for e in _list(one, "replies") if e["mine"]):
            self.answer(one, "PUT", each["post"], f"replies/{each['key']}")

    def answer(self, one, method, post, route):
        answer = one.ask(
            method, f"{CIRCLE}/{route}", {"text": (text := self.marker(one))}
        )
        if post in self.posts:
            self.posts[post].replies[answer.document["key"]] = one.person, text

    def vote(self, one):
        """The text may be outdated already, without this computer knowing."""
        keys = {each["id"]: each["key"] for each in _list(one, "posts")}
        for asked in _ask(one, "GET", "round")["items"]:
            post, markers = (
                self.posts.get(keys.get(asked["id"])),
                MARKER.findall(asked["body"]),
            )
            if post and markers:
                vote = {"contribution": asked["id"], "vote": "affirm"}
                one.ask("POST", f"{CIRCLE}/votes", vote)
                post.votes[one.person] = markers[0]

    def withdraw_reply(self, one):
        for each in self.some(e for e in _list(one, "replies") if e["mine"]):
            one.ask("DELETE", f"{CIRCLE}/replies/{each['key']}")
            if each["post"] in self.posts:
                del self.posts[each["post"]].replies[each["key"]]

    def read(self, _one):
        (one := self.dice.choice((self.members[0], self.second))).turn_on()
        texts = _list(one, "posts") + _list(one, "replies")
        _ask(one, "POST", "posts/seen", {"ids": [e["id"] for e in texts[::2]]})

    def stop(self, one):
        self.dice.choice((one, one, self.second)).turn_off(
            is_killed=self.dice.random() < 0.5
        )

    def leave(self, one):
        if one.person != "ada" and len(self.members) == 4:
            ask(one.daemon, "DELETE", CIRCLE)
            self.members.remove(one)
            self.posts = {k: e for k, e in self.posts.items() if e.author != one.person}
            for post in self.posts.values():
                post.votes.pop(one.person, None)
                post.replies = {
                    k: e for k, e in post.replies.items() if e[0] != one.person
                }

    def rest(self):
        """Wait until all show the same, and Ada's computers have seen the same."""
        wanted = {
            key: [post.marker, *sorted(marker for _, marker in post.replies.values())]
            for key, post in self.posts.items()
        }
        computers = [*self.members, self.second]
        for each in computers:
            each.turn_on()
        time.sleep(10)
        wait_until(lambda: time.sleep(2) or all(_shown(e) == wanted for e in computers))
        wait_until(
            lambda: time.sleep(2) or _unseen(computers[0]) == _unseen(self.second)
        )
        votes = {
            key: [*post.votes.values()].count(post.marker)
            for key, post in self.posts.items()
        }
        wait_until(lambda: time.sleep(2) or all(_votes(e) == votes for e in computers))
        assert len({_ask(each, "GET", "report")["hash"] for each in computers}) == 1
        return {marker for each in wanted.values() for marker in each}

    def check_stores(self):
        wanted = self.rest()
        time.sleep(130)  # free space is cleared once a minute
        for one in (*self.members, self.second):
            own = {each for each in self.in_notes if one.person in each}
            stored = b"\n".join(all_in_home(one.daemon.home)).decode("latin1")
            wrong = ({*MARKER.findall(stored)} ^ wanted) - own
            assert not wrong, f"{one.name} lacks {wrong & wanted}, has {wrong - wanted}"


WEIGHTS = {
    Term.post: 5,
    Term.correct: 4,
    Term.withdraw: 2,
    Term.reply: 9,
    Term.vote: 3,
    Term.correct_after_votes: 3,
    Term.edit_reply: 3,
    Term.withdraw_reply: 2,
    Term.read: 3,
    Term.stop: 3,
    Term.leave: 1,
}


def _ask(one, method, route, document=None):
    return ask(one.daemon, method, f"{CIRCLE}/{route}", document)


def _list(one, route):
    return one.items(f"{CIRCLE}/{route}?limit=1000")


def _shown(one):
    replies = _list(one, "replies")
    return {
        post["key"]: MARKER.findall(post["excerpt"])
        + sorted(each["text"] for each in replies if each["post"] == post["key"])
        for post in _list(one, "posts")
    }


def _votes(one):
    rows = _ask(one, "GET", "report")["texts"]
    counts = {each["id"]: each["members"]["affirm"] for each in rows}
    return {post["key"]: counts.get(post["id"]) for post in _list(one, "posts")}


def _unseen(one):
    return {e["key"] for e in _list(one, "posts") + _list(one, "replies") if e["new"]}


async def _hashed(_models, preset, texts, _seconds):
    """In place of the model, which runs in a process of its own."""
    digests = (
        hashlib.shake_128(e.encode()).digest(preset.value.dimension) for e in texts
    )
    vectors = (bytes([127, *(each % 64 for each in digest[1:])]) for digest in digests)
    return [Embedding(model=MODELS[0], vector=each) for each in vectors]


def play(seed, steps=60):
    term = Term(dice := random.Random(seed))
    for step in dice.choices([*WEIGHTS], [*WEIGHTS.values()], k=steps):
        (one := dice.choice(term.members)).turn_on()
        step(term, one)
        time.sleep(dice.choice((0, 0.05, 2)))
    term.check_stores()


if __name__ == "__main__":
    # Python's own exit would wait for the simulated threads.
    try:
        daemons.install()
        CircleModels.all_embedded = _hashed
        standard_library.install_files()
        standard_library.begin(sys.argv[1])
        scheduler.run(lambda: play(*map(int, sys.argv[1:])))
    except BaseException:  # noqa: BLE001
        traceback.print_exc(file=sys.__stderr__)
        os._exit(1)
    os._exit(0)
