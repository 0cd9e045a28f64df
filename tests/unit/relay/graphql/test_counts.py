"""A number beside a text counts votes on that text, and says so in the schema."""

from graphql import GraphQLInt, GraphQLObjectType, build_schema, get_named_type

from consensus.opinions.stances import Stance, written
from consensus.records.contribution import decode_contribution
from crdt.circle_records.items import ItemKind
from crdt.keys.crypto import SIGNATURE_BYTES
from relay.graphql.schema import SCHEMA
from tests.support.circles.contributions import vector
from tests.support.circles.records import writer
from tests.support.relay.asking import ask
from tests.support.relay.collective import world
from tests.support.relay.open_circles import NAMES, thought, town

VOTES = """query ($id: ID!) { circle(id: $id) {
  nodes { nodes { label affirm dissent labelAffirm labelDissent } }
  report { topics { label { id text votes { affirm dissent } } } } } }"""


def test_each_count_has_a_description() -> None:
    """In the schema that a program gets, in which docstrings do not appear."""
    schema = build_schema(SCHEMA.as_str(), assume_valid=True)
    counts = {
        f"{kind.name}.{name}": field.description
        for kind in schema.type_map.values()
        if isinstance(kind, GraphQLObjectType)
        for name, field in kind.fields.items()
        if get_named_type(field.type) is GraphQLInt
    }

    assert "CollectiveNode.affirm" in counts
    assert [name for name, description in counts.items() if not description] == []


async def test_a_label_has_the_votes_of_the_report(dsn: str) -> None:
    """When its author replaces the label, neither it nor its node keeps the votes."""

    async def votes() -> tuple[str, list[int]]:
        await there.circles.compute(there.id)
        circle = (await ask(there, VOTES)).data["circle"]
        (node,), (topic,) = circle["nodes"]["nodes"], circle["report"]["topics"]
        label, *counts = node.values()
        reported = topic["label"]
        assert [label, *counts[2:]] == [reported["text"], *reported["votes"].values()]
        return reported["id"], counts

    async with town(dsn) as there:
        records = await there.say(1)
        ids = [decode_contribution(each[:-SIGNATURE_BYTES]).id for each in records]
        label = bytes.fromhex((await votes())[0])
        writers = [writer(there.circle, name) for name in NAMES]
        stances = Stance.AFFIRM, Stance.AFFIRM, Stance.DISSENT, Stance.PASS
        cast = [
            who.votes(label, 1, *reversed(written(stance, ids)))
            for who, stance in zip(writers, stances, strict=True)
        ]
        await there.circles.keep(there.id, ItemKind.VOTE, cast)
        assert (await votes())[1] == [2, 1, 2, 1]

        other = thought(writers[ids.index(label)], 1, 2, "the opposite")
        await there.circles.keep(there.id, ItemKind.CONTRIBUTION, [other])
        assert (await votes())[1] == [0, 0, 0, 0]


async def test_a_model_can_be_named(dsn: str) -> None:
    """An unknown name is answered with the known ones."""
    query = """query ($vector: String!, $model: String!) {
      map { nearest(vector: $vector, model: $model) { node { label } } } }"""
    async with world(dsn) as map_:
        for circle in "abc":
            await map_.hold(circle, {"mill": vector(1)})
        await map_.settle()
    async with town(dsn) as there:
        english, multilingual, unknown = [
            await ask(there, query, vector=vector(1).hex(), model=model)
            for model in ("english", "multilingual", "latin")
        ]

    assert english.data["map"]["nearest"] == [{"node": {"label": "mill"}}]
    assert multilingual.data["map"]["nearest"] == []
    assert "model: write english, multilingual, granite, or" in unknown.errors[0]
