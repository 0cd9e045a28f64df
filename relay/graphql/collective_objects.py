"""The objects of the GraphQL schema for the collective map. Everybody may read them."""

import asyncio
from datetime import UTC, datetime
from typing import Final, Self

import strawberry
from strawberry import ID, federation

from consensus.collective.voices import MAP_PRESETS
from consensus.records.contribution import REFERENCE_BYTES
from consensus.views.tree import WalkLimits, walk
from crdt.errors import InvalidError
from crdt.ids import NodeKey
from relay.collective.node_tables import CellNode
from relay.collective.paths import inputs_path
from relay.collective.reading import NearQuery
from relay.collective.searching import word_query
from relay.graphql.arguments import (
    AskingInfo,
    First,
    Hours,
    ModelName,
    bytes_in,
    described,
    model_in,
    page_size,
    since_of,
    walk_limits,
)
from relay.graphql.collective_loading import CollectiveLoader
from relay.graphql.loading import MAX_ROWS

_ONE: Final = 10_000


@strawberry.type(name="HoldingCircle")
class HoldingCircleObject:
    """A circle that holds a collective node, and its own consensus node on that."""

    id: ID = strawberry.field(description="On the map; it does not open the circle.")
    name: str
    label: str = strawberry.field(
        description="This circle's own text. It can say the opposite of the node's"
        " label."
    )
    people: int = strawberry.field(
        description="Counted authors of this circle's consensus node, whether or"
        " not they agree."
    )
    affirm: int = strawberry.field(
        description="Members of this circle who affirm its own text."
    )
    dissent: int = strawberry.field(
        description="Members of this circle who dissent from its own text."
    )


@strawberry.type(name="CollectiveMoment")
class CollectiveMomentObject:
    """The state of a collective node at the end of an hour in which it changed."""

    hour: datetime
    resonance: float = strawberry.field(
        description="Closeness of meaning of its texts, 0 to 1. It is not agreement."
    )
    circles: int = strawberry.field(
        description="Circles with a text in the node at that time."
    )
    people: int = strawberry.field(description="The node's `people` at that time.")


@federation.type(name="CollectiveNode", keys=["id"])
class CollectiveNodeObject:
    """Consensus nodes of at least three circles that resonate."""

    id: ID
    key: str = strawberry.field(description="As `fractality verify` prints it.")
    preset: str = strawberry.field(description="For `fractality verify --preset`.")
    inputs: str = strawberry.field(description="Path of the file for it to read.")
    label: str = strawberry.field(description="The most central text.")
    resonance: float = strawberry.field(
        description="Closeness of meaning of its texts, 0 to 1. It is not agreement."
    )
    circles: int = strawberry.field(
        description="Circles with a text on this subject, for or against."
    )
    counted: int = strawberry.field(
        description="Circles that count: at most two of one map code."
    )
    people: int = strawberry.field(
        description="Sum of `people` over its circles, whether or not they agree. A"
        " person in two circles counts twice."
    )
    affirm: int = strawberry.field(
        description="Members' votes for exactly the text of `label`, in the"
        " circles that have this text. Votes on other texts are in `holders`."
    )
    dissent: int = strawberry.field(
        description="Members' votes against exactly the text of `label`, in the"
        " circles that have this text. Votes on other texts are in `holders`."
    )
    changed_at: datetime
    placed: strawberry.Private[CellNode]

    @classmethod
    def of(cls, placed: CellNode) -> Self:
        """Return the object for a node of the map."""
        node = placed.node
        return cls(
            id=ID(node.id.hex()),
            key=node.key.hex(),
            preset=MAP_PRESETS[node.model].name.lower(),
            inputs=inputs_path(node),
            label=node.label,
            resonance=node.resonance / _ONE,
            circles=node.circles,
            counted=node.counted,
            people=node.people,
            affirm=node.affirm,
            dissent=node.dissent,
            changed_at=_time(node.changed_ms),
            placed=placed,
        )

    @classmethod
    async def resolve_reference(cls, info: AskingInfo, id: ID) -> Self | None:
        """Return the node that another subgraph names."""
        found = await _loader(info).node(bytes_in("id", id, REFERENCE_BYTES))
        return None if found is None else cls.of(found)

    @described(
        "Its resonance, halved for each 13 weeks without a change."
        " Votes have no part in it."
    )
    def score(self, info: AskingInfo) -> float:
        """Return the node's resonance, halved for each 13 weeks without a change."""
        return self.placed.node.decayed(info.context["now_ms"]) / _ONE

    @described("How many more circles count for it than a week before.")
    def gained(self, info: AskingInfo) -> int:
        """Return how many circles the node gained; 0 if the gain is over a week old."""
        return self.placed.gained_at(info.context["now_ms"])

    @described(
        "Its circles, each with its own text and the votes on that. At"
        " most 20, those with most people first."
    )
    def holders(self, info: AskingInfo, first: First = 5) -> list[HoldingCircleObject]:
        """Return up to `first` of the node's 20 circles with most people."""
        holders = self.placed.node.holders[: page_size(first)]
        _loader(info).count(len(holders))
        return [
            HoldingCircleObject(
                id=ID(each.id.hex()),
                name=each.name,
                label=each.label,
                people=each.people,
                affirm=each.affirm,
                dissent=each.dissent,
            )
            for each in holders
        ]

    @strawberry.field
    async def neighbours(self, info: AskingInfo) -> "list[CloseNodeObject]":
        """Return up to eight nodes that are most similar to this one."""
        return [_close(*each) for each in await _loader(info).neighbours(self.placed)]

    @strawberry.field
    async def evolution(
        self, info: AskingInfo, hours: Hours = 168
    ) -> list[CollectiveMomentObject]:
        """Return the node's hourly states in the last `hours`, the oldest first."""
        since_ms = int(since_of(info, hours).timestamp() * 1000)
        found = await _loader(info).evolution(
            self.placed.node.id, since_ms, MAX_ROWS + 1
        )
        return [
            CollectiveMomentObject(
                hour=_time(each.hour_ms),
                resonance=each.resonance / _ONE,
                circles=each.circles,
                people=each.people,
            )
            for each in found
        ]

    @strawberry.field
    async def tree(
        self, info: AskingInfo, steps: int = 2, decay: float = 0.7, first: First = 20
    ) -> "list[CollectiveBranchObject]":
        """Return the nodes within `steps` hops between similar nodes, each by a
        shortest path, nearest first.
        """
        limits = walk_limits(steps, decay, page_size(first))
        return await _tree(_loader(info), self.placed, limits)


@strawberry.type(name="CloseNode")
class CloseNodeObject:
    """A collective node, and its similarity to the query."""

    node: CollectiveNodeObject
    similarity: float


@strawberry.type(name="CollectiveTreeNode")
class CollectiveBranchObject:
    """A node that can be reached from another one, over nodes of similar meaning."""

    node: CollectiveNodeObject
    parent: ID | None
    steps: int = strawberry.field(description="Edges between it and the first node.")
    weight: float = strawberry.field(description="It decays with each step.")


@strawberry.type(name="Removed")
class RemovedObject:
    """How much the operator has taken off the map."""

    texts: int = strawberry.field(description="Texts that were taken down.")
    nodes: int = strawberry.field(description="Collective nodes that were taken down.")
    circles: int = strawberry.field(description="Whole circles that were taken down.")
    codes: int = strawberry.field(description="Map codes that were revoked.")
    last_at: datetime | None = strawberry.field(
        description="When the newest of these decisions was made."
    )


@strawberry.type(name="CollectiveNodePage")
class FoundNodesObject:
    """A page of a search by words."""

    nodes: list[CollectiveNodeObject]
    next: str | None = strawberry.field(
        description="Pass it as `after`. Null at the end; earlier pages can be empty."
    )


@strawberry.type(name="CollectiveMap")
class CollectiveMapObject:
    """The collective map: topics that several circles of this relay share."""

    @described("Cells of similar meaning into which it is divided.")
    async def cells(self, info: AskingInfo) -> int:
        """Return the number of cells of the collective map."""
        return await _loader(info).count_cells()

    @described("How much the operator has taken off the map.")
    async def removed(self, info: AskingInfo) -> RemovedObject:
        """Return the counts of the operator's takedowns."""
        found = await _loader(info).takedowns()
        return RemovedObject(
            texts=found.texts,
            nodes=found.nodes,
            circles=found.circles,
            codes=found.codes,
            last_at=None if found.last_ms is None else _time(found.last_ms),
        )

    @strawberry.field
    async def node(self, info: AskingInfo, id: ID) -> CollectiveNodeObject | None:
        """Return a node, null if there is none with this id."""
        return await CollectiveNodeObject.resolve_reference(info, id)

    @strawberry.field
    async def strongest(
        self, info: AskingInfo, first: First = 20
    ) -> list[CollectiveNodeObject]:
        """Return the nodes with the greatest product of `counted` and `score`."""
        found = await _loader(info).highlights(page_size(first), "strong")
        return [CollectiveNodeObject.of(each) for each in found]

    @strawberry.field
    async def rising(
        self, info: AskingInfo, first: First = 20
    ) -> list[CollectiveNodeObject]:
        """Return the nodes that have gained most circles in the last week."""
        found = await _loader(info).highlights(page_size(first), "rising")
        now_ms = info.context["now_ms"]
        return [CollectiveNodeObject.of(e) for e in found if e.gained_at(now_ms)]

    @described("Nodes that have all of some words in their label or holders' texts.")
    async def search(
        self, info: AskingInfo, words: str, first: First = 20, after: str | None = None
    ) -> FoundNodesObject:
        """Return a page of the nodes that contain all `words`."""
        found = await _loader(info).matches(word_query(words, page_size(first), after))
        nodes = [CollectiveNodeObject.of(each) for each in found.nodes]
        return FoundNodesObject(nodes=nodes, next=found.cursor)

    @strawberry.field
    async def nearest(
        self, info: AskingInfo, vector: str, model: ModelName, first: First = 20
    ) -> list[CloseNodeObject]:
        """Return the nodes closest to a vector: its signed bytes, in hex."""
        tag = model_in(model)
        if tag not in MAP_PRESETS:
            known = " or ".join(each.hex() for each in MAP_PRESETS)
            raise InvalidError("model", f"the map has only vectors of {known}")
        numbers = bytes_in("vector", vector, MAP_PRESETS[tag].value.dimension)
        if not any(numbers):
            raise InvalidError("vector", "not all of its numbers may be 0")
        found = await _loader(info).nearest(NearQuery(tag, numbers, page_size(first)))
        return [_close(*each) for each in found]


async def _tree(
    loads: CollectiveLoader, root: CellNode, limits: WalkLimits
) -> list[CollectiveBranchObject]:
    """Load a node's neighbourhood level by level, and traverse it."""
    nodes, near = {_name(root): root}, dict[NodeKey, list[NodeKey]]()
    for _ in range(limits.depth):
        level = [name for name in nodes if name not in near]
        if len(nodes) >= limits.limit:
            break
        around = await asyncio.gather(*(loads.neighbours(nodes[n]) for n in level))
        for name, others in zip(level, around, strict=True):
            near[name] = [_name(other) for other, _ in others]
            nodes = nodes | {_name(other): other for other, _ in others}
    found = walk(
        [_name(root)], lambda key: [(each, "") for each in near.get(key, ())], limits
    )
    return [
        CollectiveBranchObject(
            node=CollectiveNodeObject.of(nodes[each.key]),
            parent=None if each.parent is None else ID(each.parent),
            steps=each.depth,
            weight=each.resonance,
        )
        for each in found
    ]


def _loader(info: AskingInfo) -> CollectiveLoader:
    found: CollectiveLoader = info.context["collective"]
    return found


def _close(placed: CellNode, near: int) -> CloseNodeObject:
    return CloseNodeObject(node=CollectiveNodeObject.of(placed), similarity=near / _ONE)


def _name(placed: CellNode) -> NodeKey:
    return NodeKey(placed.node.id.hex())


def _time(time_ms: int) -> datetime:
    return datetime.fromtimestamp(time_ms / 1000, UTC)
