"""Programs read the map of an open circle by GraphQL: few queries, and no surprise."""

from contextlib import aclosing
from unittest.mock import patch

import pytest

from consensus.records.contribution import decode_contribution
from consensus.records.vote import Choice
from crdt.circle_records.items import ItemKind
from crdt.errors import StoreError
from crdt.keys.crypto import SIGNATURE_BYTES
from relay.graphql import loading
from relay.graphql.schema import SCHEMA
from relay.graphql.serving import context_of
from relay.open_circles import map_reader
from tests.support.circles.contributions import MODELS, vector
from tests.support.circles.records import writer
from tests.support.relay.asking import ask
from tests.support.relay.open_circles import NAMES, Town, town

HOUR_MS = 3_600_000
PAGE = """query ($id: ID!, $first: Int!) { circle(id: $id) {
  name members contributions consensusNodes resultHash
  nodes(first: $first) { next nodes {
    id label people status affirm
    members(first: 3) { author text week }
    evolution { hour people }
    tree(steps: 1) { steps parent weight node { label members(first: 1) { text } } }
  } } } }"""


async def test_a_page_takes_few_queries(dsn: str) -> None:
    """Their number does not depend on that of the nodes."""
    async with town(dsn) as there:
        for topic in range(6):
            await there.say(topic)
        await there.circles.compute(there.id)
        small = await ask(there, PAGE, first=2)
        large = await ask(there, PAGE, first=6)

    assert (small.errors, large.errors) == ([], [])
    assert [len(each.data["circle"]["nodes"]["nodes"]) for each in (small, large)] == [
        2,
        6,
    ]
    assert small.queries == large.queries <= 7
    circle = large.data["circle"]
    assert (circle["members"], circle["contributions"]) == (4, 18)
    node = circle["nodes"]["nodes"][0]
    assert (node["people"], node["status"]) == (3, "emerging")
    assert len({each["author"] for each in node["members"]}) == 3


async def test_pages_follow_each_other(dsn: str) -> None:
    """Each node is on one page, although all resonate equally."""
    query = """query ($id: ID!, $after: String) { circle(id: $id) {
      nodes(first: 2, after: $after) { next nodes { id } } } }"""
    async with town(dsn) as there:
        for topic in range(5):
            await there.say(topic)
        await there.circles.compute(there.id)
        seen: list[str] = []
        after: str | None = None
        for _ in range(3):
            page = (await ask(there, query, after=after)).data["circle"]["nodes"]
            seen += [each["id"] for each in page["nodes"]]
            after = page["next"]

    assert len(set(seen)) == len(seen) == 5
    assert after is None


async def test_votes_and_changes_show(dsn: str) -> None:
    """A vote counts; more people make a node rise; its history has both hours."""
    query = """query ($id: ID!) { circle(id: $id) {
      nodes { nodes { affirm people evolution(hours: 48) { people } } }
      day: patterns(hours: 24) { kind }
      patterns(hours: 48) { kind peopleBefore peopleAfter node { people } } } }"""
    async with town(dsn) as there:
        (first, *_) = await there.say(1)
        await there.circles.compute(there.id)
        there.clock.now_ms += 30 * HOUR_MS
        await there.say(1, NAMES[3:])
        names = [id_of(first)]
        vote = writer(there.circle, "bob").votes("any", 1, Choice.AFFIRM, names)
        await there.circles.keep(there.id, ItemKind.VOTE, [vote])
        await there.circles.compute(there.id)
        answer = await ask(there, query)

    assert answer.errors == []
    (node,) = answer.data["circle"]["nodes"]["nodes"]
    assert node["affirm"] == 1
    assert [each["people"] for each in node["evolution"]] == [3, 4]
    assert answer.data["circle"]["day"] == []
    rising = {"kind": "rising", "peopleBefore": 0, "peopleAfter": 4}
    assert answer.data["circle"]["patterns"] == [rising | {"node": {"people": 4}}]


async def test_each_change_of_a_node_can_be_read(dsn: str) -> None:
    """Also two within an hour; the newest comes first, and older ones follow a time."""
    query = """query ($id: ID!, $before: DateTime) { circle(id: $id) {
      nodes { nodes { changes(first: 1, before: $before) { at people } } } } }"""
    async with town(dsn) as there:
        for names in (NAMES[:3], NAMES[3:]):
            await there.say(1, names)
            await there.circles.compute(there.id)
            there.clock.now_ms += 1500
        people, before = [], None
        for _ in range(3):
            answer = await ask(there, query, before=before)
            for change in answer.data["circle"]["nodes"]["nodes"][0]["changes"]:
                people.append(change["people"])
                before = change["at"]
        without_zone = await ask(there, query, before="2026-01-01T00:00:00")

    assert people == [4, 3]
    assert "before: it must be a time like" in without_zone.errors[0]


async def test_the_closest_contributions_are_found(dsn: str) -> None:
    """A program that has a model asks with a vector of its own."""
    query = """query ($id: ID!, $vector: String!, $model: String!) {
      circle(id: $id) { closest(vector: $vector, model: $model, first: 3) {
        similarity contribution { text } } } }"""
    async with town(dsn) as there:
        for topic in (1, 2):
            await there.say(topic)
        answer = await ask(there, query, vector=vector(2).hex(), model=MODELS[0].hex())

    found = answer.data["circle"]["closest"]
    assert [each["contribution"]["text"][:7] for each in found] == ["topic 2"] * 3


DEEP = "node(id: $id) {" + 4 * " tree { node {" + " id " + 8 * "}" + "}"
MANY = """query ($id: ID!) { circle(id: $id) {
  nodes(first: 100) { nodes { members(first: 100) { text } } } } }"""


@pytest.mark.parametrize(
    ("query", "complaint"),
    [
        (f"query ($id: ID!) {{ {DEEP} }}", "exceeds maximum"),
        (
            "query ($id: ID!) {"
            + "".join(f"a{n}: circle(id: $id) {{ name }}" for n in range(16))
            + "}",
            "aliases",
        ),
        ("{" + "__typename " * 1000 + "}", "token"),
        (
            "query ($id: ID!) { circle(id: $id) { nodes(first: 101) { next } } }",
            "first: 1 to 100",
        ),
        (MANY, "more than 5000 rows"),
        ('{ circle(id: "mill") { name } }', "id: write 32 bytes"),
    ],
)
async def test_a_large_request_is_refused(dsn: str, query: str, complaint: str) -> None:
    """Depth, aliases, size and rows have limits, and the answer says which."""
    async with town(dsn) as there:
        await many_nodes(there)
        answer = await ask(there, query)

    assert any(complaint in each for each in answer.errors), answer.errors


async def test_long_histories_are_refused(
    dsn: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The moments of all nodes together count, too: thirty nodes have one each."""
    monkeypatch.setattr(loading, "MAX_ROWS", 50)
    query = """query ($id: ID!, $first: Int!) { circle(id: $id) {
      nodes(first: $first) { nodes { evolution(hours: 2160) { hour } } } } }"""
    async with town(dsn) as there:
        await many_nodes(there)
        fits = await ask(there, query, first=20)
        answer = await ask(there, query, first=30)

    assert fits.errors == []
    assert any("more than 50 rows" in each for each in answer.errors)


async def test_who_watches_sees_what_is_now(
    dsn: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Each state is read anew, and may have as many rows as an answer."""
    monkeypatch.setattr(loading, "MAX_ROWS", 30)  # a state has 20 nodes and 5 members
    query = """subscription ($id: ID!) { circle(id: $id) {
      nodes { nodes { people members { author } } } } }"""
    async with town(dsn) as there:
        await there.say(1)
        await there.circles.compute(there.id)
        context = context_of(there.circles, there.clock)
        states = await SCHEMA.subscribe(query, {"id": there.id.hex()}, context)
        async with aclosing(states):
            seen = [await anext(states)]
            await there.say(1, NAMES[3:])
            await there.circles.compute(there.id)
            seen.append(await anext(states))

    told = [each.data for each in seen if each.data is not None]
    nodes = [each["circle"]["nodes"]["nodes"][0] for each in told]
    assert [(each["people"], len(each["members"])) for each in nodes] == [
        (3, 3),
        (4, 4),
    ]


@pytest.mark.parametrize(
    ("fault", "message"),
    [
        (ValueError, "Unexpected error."),
        (StoreError, "The relay's database is not available. Try again later."),
    ],
)
async def test_a_fault_says_nothing_of_the_server(
    dsn: str, caplog: pytest.LogCaptureFixture, fault: type[Exception], message: str
) -> None:
    """Neither the answer nor the log has the text of an error, which may have rows."""
    query = "query ($id: ID!) { circle(id: $id) { name } }"
    async with town(dsn) as there:
        with patch.object(map_reader, "read_circles", side_effect=fault("a row")):
            answer = await ask(there, query)

    assert answer.errors == [message]
    assert fault.__name__ in caplog.text
    assert "a row" not in caplog.text


def id_of(record: bytes) -> bytes:
    """Return the id of a signed contribution."""
    return decode_contribution(record[:-SIGNATURE_BYTES]).id


async def many_nodes(there: Town) -> None:
    """Let sixty nodes resonate."""
    for topic in range(60):
        await there.say(topic)
    await there.circles.compute(there.id)
