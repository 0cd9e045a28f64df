"""Excerpts in a circle whose founder and relay run 0.7.0."""

import asyncio
from contextlib import asynccontextmanager

from crdt.circle_records.items import ItemKind
from crdt.keys.crypto import SIGNATURE_BYTES
from crdt.roster.circle_keys import circle_identity
from crdt.roster.circle_roster import decode_founding
from crdt.store.circles.circles import read_circles
from crdt.store.database import Database
from daemon.circles.records.opening import open_circle
from daemon.core.home.setup import load_secrets, open_key
from tests.compat.programs import RELEASE_0_7, TODAY, WITH_MODEL, ask, released
from tests.support.circles.clocks import clocks_of
from tests.support.circles.records import DirectStore, Writer
from tests.support.daemons.circle import Circle
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.device_groups import restore, start
from tests.support.replicas.remains import in_home, secrets_of
from tests.support.replicas.replicas import scratch_folder

MILL = "The old mill must become a place for all"
MARKERS = {MILL: "millmarker", "A weir": "weirmarker", "A pond": "pondmarker"}
BOXED = "SELECT count(*) FROM relay.box_item WHERE length(sealed) > 2200"
"""Only excerpts are that large here."""


@asynccontextmanager
async def opened(home):
    """Yield the records and the founding of the circle of a stopped daemon."""
    with Database(home, open_key(home, None, environment={}).key) as database:
        (stored,) = read_circles(database.writer)
        store, own = (
            DirectStore(database.writer),
            load_secrets(database.writer).identity,
        )
        records = await open_circle(store, stored, own, clocks_of(lambda: 0))
        yield records, decode_founding(stored.founding, stored.id)


async def give_excerpts(home, author):
    """Give a member the excerpts that a newer device of `author` would sign."""
    async with opened(home) as (records, founding):
        who = Writer(circle_identity(secrets_of(author).identity, founding))
        signed = [
            who.quotes(each.encoded + bytes(SIGNATURE_BYTES), MARKERS[each.text] * 200)
            for each in await records.contributions(who.who.author_key)
        ]
        assert len((await records.keep(ItemKind.EXCERPT, signed)).new) == len(MARKERS)


async def author_in(home):
    async with opened(home) as (records, _):
        return records.author


async def excerpts_in(home):
    async with opened(home) as (records, _):
        found = await records.excerpts(x.id for x in await records.contributions())
        return [each.text for each in found.values()]


def founded(ending, folder, relay):
    """Return an open circle with posts, founded by Ben on 0.7.0, and Ada's words."""
    members, words = [], {}
    for name, program in (
        ("ben", released(RELEASE_0_7)),
        ("ada", TODAY),
        ("cleo", TODAY),
    ):
        words[name] = program.init(folder / name)
        members.append(program.serve(ending, folder / name, **WITH_MODEL))
    ben = members[0]
    ask(ben, "POST", "/v1/relays", {"address": relay.invitation})
    wishes = {"name": "mill", "open_at": relay.invitation}
    circle = Circle(ask(ben, "POST", "/v1/circles", wishes)["id"], members)
    ticket = ask(ben, "POST", f"{circle.route}/invites", {"uses": 2})["ticket"]
    for number, word in ((1, "should"), (2, "could")):
        joining = {"ticket": ticket, "accepts_reader": True}
        ask(members[number], "POST", "/v1/circles/join", joining)
        circle.publish(number, "mill", MILL.replace("must", word))
    for text in MARKERS:
        circle.publish(0, text.split()[1], text)
    wait_until(lambda: all(len(circle.texts(n)) == 5 for n in range(3)))
    return circle, words["ada"]


def are_in_sync(circle, count):
    """Whether the first `count` members say so, and have no other connections."""
    found = (circle.get(number) for number in range(count))
    wanted = (True, None, count - 1)
    return all((x["in_step"], x["cause"], x["links"]) == wanted for x in found)


def check_excerpts_pass_by_the_mailbox(circle, relay):
    """Cleo gets them while Ada is away; all have the same topics and hash."""
    ben, ada, cleo = circle.members
    cleo.stop()
    ada.stop()
    asyncio.run(give_excerpts(ada.home, ben.home))
    start(ada)
    wait_until(lambda: relay.sql(BOXED) == 3 and are_in_sync(circle, 2))
    ada.stop()
    start(cleo)
    wait_until(lambda: all(in_home(cleo.home, each) for each in MARKERS.values()))
    start(ada)
    wait_until(lambda: are_in_sync(circle, 3))
    circle.wait_for_one_result()
    assert circle.get(0, "consensus")["items"]
    assert not in_home(ben.home, *MARKERS.values())


def check_excerpts_go_with_their_posts(circle, relay):
    """Ben withdraws one post and replaces another while the others are away."""
    ben, ada, cleo = circle.members
    ada.stop()
    cleo.stop()
    ask(ben, "DELETE", f"{circle.route}/contributions/weir")
    ben.api.put_node("pond", "A lake")
    ask(ben, "PUT", f"{circle.route}/contributions/pond")
    wait_until(lambda: are_in_sync(circle, 1))
    assert relay.sql(BOXED) == 3
    for each in (cleo, ada):
        start(each)
        wait_until(lambda x=each: not in_home(x.home, "weirmarker", "pondmarker"))
    wait_until(lambda: relay.sql(BOXED) == 1)


def test_a_founder_and_a_relay_of_0_7_0_stay_in_sync(ending):
    """Excerpts pass them by a mailbox, and go with the posts that 0.7.0 withdraws.

    One that stands survives a mailbox that 0.7.0 has emptied, and a restore.
    """
    folder = ending.enter_context(scratch_folder())
    relay = released(RELEASE_0_7).relay(ending, folder / "relay", "--open-circles")
    circle, words = founded(ending, folder, relay)
    ben, ada, cleo = circle.members
    check_excerpts_pass_by_the_mailbox(circle, relay)
    check_excerpts_go_with_their_posts(circle, relay)

    cleo.stop()
    ada.stop()
    removed = asyncio.run(author_in(cleo.home))
    ask(ben, "DELETE", f"{circle.route}/members/{removed.hex()}")
    wait_until(lambda: relay.sql(BOXED) == 0)
    start(ada)
    wait_until(lambda: relay.sql(BOXED) == 1 and are_in_sync(circle, 2))

    TODAY.run(ada.home, "backup", folder / "backup")
    restore(folder / "restored", folder / "backup", words)
    assert asyncio.run(excerpts_in(folder / "restored")) == ["millmarker" * 200]

    posts = circle.get(0, "contributions", mine="false")["items"]
    (post,) = (each["id"] for each in posts if each["text"] == MILL)
    ask(ben, "POST", f"{circle.route}/hidden", {"contribution": post, "hidden": True})
    wait_until(lambda: relay.sql(BOXED) == 0 and are_in_sync(circle, 2))
    assert "Traceback" not in relay.log + ada.log + ben.log + cleo.log
