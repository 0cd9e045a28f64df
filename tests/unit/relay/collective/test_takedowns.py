"""What an operator takes down leaves the whole map at once, and stays away."""

from collections.abc import AsyncIterator
from functools import cache
from pathlib import Path

import pytest

from consensus.collective.voices import input_lines, public_id
from consensus.rule.parameters import Preset
from consensus.verify import verify
from crdt.errors import DamagedError, InvalidError, NotFoundError, StoreError
from crdt.ids import SpaceId
from crdt.roster.circle_roster import ReadingRelay, found_circle
from relay.collective import voice_tables
from relay.collective.collective_map import map_code, sponsor_of
from relay.collective.takedown_filter import Takedown, TakedownKind
from relay.collective.takedowns import is_taken_down, read_takedowns, store_decisions
from relay.database.mailbox import Mailbox
from relay.server import moderation
from relay.server.relay_home import RelayHome
from relay.server.upkeep_jobs import RelayPlace, back_up, restore
from relay.upkeep.takedown_file import TAKEDOWNS_FILE
from tests.support.circles.contributions import turned, vector
from tests.support.circles.people import person
from tests.support.relay.asking import ask
from tests.support.relay.collective import World, named, world
from tests.support.relay.open_circles import town
from tests.support.relay.postgres import run_sql
from tests.unit.relay.collective.test_collective_map import subjects
from tests.unit.relay.server.test_open_web import relay_at
from transport.relay.failures import RelayError
from transport.relay.relay_address import parse_relay_address
from transport.relay.sharing import visiting_open_relay

SAID = {"baker": turned(0), "mill": vector(1)}
TEXT_TABLES = {"cell_voice": "voice", "collective_node": "node"}


@pytest.fixture
async def place(dsn: str, tmp_path: Path) -> RelayPlace:
    """Return a stopped relay: only the commands themselves compute."""
    home = RelayHome(tmp_path / "relay")
    home.folder.mkdir()
    home.keys()
    async with Mailbox(dsn):
        return RelayPlace(home.folder, dsn)


@pytest.fixture
async def there(dsn: str) -> AsyncIterator[World]:
    """Return a map on which three circles say the same two things."""
    async with world(dsn, max_home_voices=12) as found:
        for circle in "abc":
            await found.hold(circle, SAID)
        await found.settle()
        yield found


async def is_public(there: World, words: str) -> bool:
    """Whether any voice or node has some words, as a text or as a circle's name."""
    for table, column in TEXT_TABLES.items():
        query = f"SELECT count(*) FROM {table} WHERE position($1 in {column}) > 0"
        if await there.connection.fetchval(query, words.encode()):
            return True
    return False


async def node_id(there: World, label: str) -> bytes:
    (found,) = (each for each in await there.nodes() if each.node.label == label)
    return found.node.id


async def test_a_text_leaves_its_node(place: RelayPlace, there: World) -> None:
    """It is given as the page shows it. The other circles still make the node."""
    rude = "the  baker \u202echeats"
    await there.hold("d", {rude: turned(5)}, affirm=2)
    await there.settle()

    done = await moderation.take_down_text(place, " the baker \\u202echeats")

    assert not await is_public(there, "cheats")
    for placed in await there.nodes():
        voices = await voice_tables.read_voices(there.connection, placed.cell)
        again = verify(input_lines(voices), Preset.STRICT)["nodes"]
        assert placed.node.key.hex() in {each["key"] for each in again}
    await there.hold("e", {rude: turned(6)})
    await there.settle()
    assert not await is_public(there, "cheats")

    await moderation.undo_takedown(place, done.id)
    holders = [each for placed in await there.nodes() for each in placed.node.holders]
    assert {(h.name, h.affirm) for h in holders if h.label == rude} == {
        ("d", 2),
        ("e", 0),
    }


@pytest.mark.parametrize("jobs_done", [0, 1])
async def test_a_long_queue_keeps_no_text_public(
    place: RelayPlace, there: World, jobs_done: int
) -> None:
    """Its circle has dropped it, but its voice or its node waits for a worker."""
    await there.hold("d", {"the baker cheats": turned(5)})
    await there.settle()
    await there.hold("d", {})
    for _ in range(jobs_done):
        await there.step()
    assert await is_public(there, "cheats")

    await moderation.take_down_text(place, "the baker cheats")

    assert not await is_public(there, "cheats")


async def test_a_worker_notices_a_takedown_while_it_places(
    there: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The command cannot see the voices that a worker is about to store."""
    add_copies = voice_tables.add_copies
    decision = Takedown(TakedownKind.TEXT, b"cheats", "cheats", 1, texts=("cheats",))

    async def decide_meanwhile(*arguments) -> None:
        await store_decisions(there.connection, [decision])
        await add_copies(*arguments)

    monkeypatch.setattr(voice_tables, "add_copies", decide_meanwhile)
    await there.hold("d", {"cheats": turned(5)})
    await there.settle()

    assert not await is_public(there, "cheats")


async def test_a_takedown_finishes_a_split(place: RelayPlace, there: World) -> None:
    """The successors of a cell have its old nodes until its last voice has moved."""
    for number, circle in enumerate("def"):
        await there.hold(circle, subjects(20, number))
    while len(await there.cells()) == 1:
        await there.step()

    await moderation.take_down_text(place, "baker")

    assert not await is_public(there, "baker")
    assert "mill" in await there.labels()


async def test_a_node_does_not_come_back(place: RelayPlace, there: World) -> None:
    """Not by other words, other circles or split cells; the node beside it stays."""
    for circle in "xyz":
        await there.hold(circle, {"bread": turned(48)})
    await there.settle()
    node = await node_id(there, "baker")

    done = await moderation.take_down_node(place, f"http://relay/map/{node.hex()}")

    assert await there.labels() == ["bread", "mill"]
    assert await is_taken_down(there.connection, node)
    for number, circle in enumerate("abcdef"):
        await there.hold(circle, {"baker!": turned(-number), **subjects(20, number)})
    await there.settle()
    assert len(await there.cells()) > 4
    assert await there.labels() == ["bread", *subjects(20, 0)]
    assert not await is_public(there, "baker")

    assert (await moderation.take_down_node(place, node.hex())).id == done.id
    await moderation.undo_takedown(place, done.id)
    assert "baker!" in await there.labels()
    assert not await is_taken_down(there.connection, node)


async def test_a_circle_leaves_all_nodes(place: RelayPlace, there: World) -> None:
    """Its own consensus stays, and the map tells how much is gone."""
    await there.hold("spammers", SAID)
    await there.settle()

    await moderation.take_down_circle(place, public_id(named("spammers")).hex())

    assert [each.node.circles for each in await there.nodes()] == [3, 3]
    await there.hold("spammers", {**SAID, "more": vector(2)})
    await there.settle()
    assert not await is_public(there, "spammers")
    own = "SELECT count(*) FROM consensus_node WHERE circle_id = $1"
    assert await there.connection.fetchval(own, named("spammers")) == 3
    async with town(place.dsn) as asked:
        answer = await ask(asked, "{ map { removed { texts nodes circles codes } } }")
    assert [*answer.data["map"]["removed"].values()] == [0, 0, 1, 0]


async def test_two_takedowns_need_two_undos(place: RelayPlace, there: World) -> None:
    """A voice stays away as long as any decision covers it."""
    text = await moderation.take_down_text(place, "mill")
    circle = await moderation.take_down_circle(place, public_id(named("a")).hex())

    await moderation.undo_takedown(place, circle.id)
    assert await there.labels() == ["baker"]
    await moderation.undo_takedown(place, text.id)
    assert await there.labels() == ["baker", "mill"]
    assert await moderation.list_takedowns(place) == []


async def test_a_revoked_code_founds_no_circle(place: RelayPlace) -> None:
    """The running relay knows it at once; a circle that it has can still visit."""
    keys = RelayHome(place.folder).keys()
    async with relay_at(place.folder.parent, place.dsn) as relay:
        address = f"127.0.0.1:{relay.port}"

        @cache
        def founded(name: str) -> bytes:
            founding, _ = found_circle(
                person("ada"),
                SpaceId(bytes(16)),
                bytes(32),
                name=name,
                preset=0,
                reader=ReadingRelay(address, keys.public_key, is_on_map=True),
            )
            return founding

        async def visit(name: str) -> None:
            async with visiting_open_relay(parse_relay_address(address)) as visiting:
                await visiting.open(founded(name), map_code(keys, "town"))

        await visit("early")
        done, circles = await moderation.revoke_code(place, "town", takes_circles=False)
        await visit("early")
        with pytest.raises(RelayError):
            await visit("late")
        await moderation.undo_takedown(place, done.id)
        await visit("late")

    assert circles == 1


async def test_a_code_can_take_its_circles(place: RelayPlace, there: World) -> None:
    """Only if the operator says so, and revoking it again does not bring them back."""
    keys = RelayHome(place.folder).keys()
    code = map_code(keys, "mallet")
    await there.connection.execute(
        "UPDATE open_circle SET sponsor = $2 WHERE circle_id = $1",
        named("a"),
        sponsor_of(keys, code),
    )

    await moderation.revoke_code(place, code, takes_circles=False)
    assert await there.labels() == ["baker", "mill"]
    for takes_circles in (True, False):
        await moderation.revoke_code(place, "mallet", takes_circles=takes_circles)
        assert await there.labels() == []
    told = await read_takedowns(there.connection)
    assert (told.circles, told.codes) == (1, 1)


async def test_what_is_not_there_is_refused(place: RelayPlace, there: World) -> None:
    """Nothing is stored then."""
    for job, given, error in (
        (moderation.take_down_text, "bake r", NotFoundError),
        (moderation.take_down_text, "", NotFoundError),
        (moderation.take_down_text, "\udcff", InvalidError),
        (moderation.take_down_node, "0" * 32, NotFoundError),
        (moderation.take_down_node, "baker", InvalidError),
        (moderation.take_down_circle, named("a").hex(), NotFoundError),
        (moderation.take_down_circle, "a", InvalidError),
        (moderation.undo_takedown, "0" * 12, NotFoundError),
    ):
        with pytest.raises(error):
            await job(place, given)
    with pytest.raises(InvalidError, match="not a map code"):
        await moderation.revoke_code(place, "town.00", takes_circles=False)
    assert await moderation.list_takedowns(place) == []

    (place.folder / TAKEDOWNS_FILE).write_text("{")
    with pytest.raises(DamagedError, match="move it away"):
        await moderation.take_down_text(place, "baker")
    assert await there.labels() == ["baker", "mill"]


@pytest.mark.usefixtures("server_dsn")  # another engine is not empty
async def test_a_relay_without_a_map_says_so(place: RelayPlace) -> None:
    """It has never run with open circles."""
    with pytest.raises(StoreError, match="no collective map"):
        await moderation.list_takedowns(place)


@pytest.mark.parametrize("survivor", ["folder", "database"])
async def test_takedowns_survive_an_older_backup(
    place: RelayPlace, there: World, tmp_path: Path, survivor: str
) -> None:
    """So do undos. The map is right before any worker has run."""
    undone = await moderation.take_down_text(place, "mill")
    await back_up(place, tmp_path / "backup")
    await moderation.undo_takedown(place, undone.id)
    await moderation.take_down_node(place, (await node_id(there, "baker")).hex())
    if survivor == "folder":
        await run_sql(place.dsn, "DELETE FROM open_circles.takedown")
    else:
        (place.folder / TAKEDOWNS_FILE).unlink()

    await restore(place, tmp_path / "backup", may_replace=True)

    assert await there.labels() == ["mill"]
    assert not await is_public(there, "baker")


async def test_a_start_applies_what_the_database_lacks(
    place: RelayPlace, there: World
) -> None:
    """As after a restore by the tools of PostgreSQL."""
    done = await moderation.take_down_text(place, "baker")
    saved = (place.folder / TAKEDOWNS_FILE).read_bytes()
    await moderation.undo_takedown(place, done.id)
    await run_sql(place.dsn, "DELETE FROM open_circles.takedown")
    (place.folder / TAKEDOWNS_FILE).write_bytes(saved)

    async with relay_at(place.folder.parent, place.dsn):
        assert await there.labels() == ["mill"]
