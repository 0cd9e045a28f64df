"""The objects of the GraphQL schema: circles, consensus nodes, and what is in them.

Rules of this file:

1. Ids are hexadecimal. That of a node or contribution begins with that of its circle.
2. Resonance and similarity are numbers from 0 to 1. Resonance is closeness of meaning;
   only votes are agreement.
3. A field that counts says in its description what it counts. A docstring is not part
   of the schema.
"""

from datetime import UTC, datetime
from typing import Final, Self

import strawberry
from strawberry import ID, federation

from consensus.records.contribution import epoch_start_ms
from consensus.rule.parameters import CONSENSUS_FROM, Preset
from consensus.views.movement import Moment, movement
from consensus.views.tree import walk
from crdt.errors import InvalidError
from crdt.ids import CircleId, NodeKey
from relay.graphql.arguments import (
    AskingInfo,
    First,
    Hours,
    ModelName,
    bytes_in,
    model_in,
    page_size,
    since_of,
    vector_in,
    walk_limits,
)
from relay.graphql.loading import MapLoader
from relay.graphql.report_objects import ReportObject
from relay.open_circles.map_reader import (
    MapChange,
    MapCircle,
    MapContribution,
    MapMoment,
    MapNode,
    PageStart,
)
from relay.open_circles.record_tables import numbers_of
from relay.open_circles.similarity import SimilarityQuery

_ID_BYTES: Final = 32
_ONE: Final = 10_000
_YEARS: Final = range(1970, 9000)
_NEAR: Final = "near"
_PRESETS: Final = {preset.value.byte: preset.name.lower() for preset in Preset}


@strawberry.type(name="Contribution")
class ContributionObject:
    """A text that a member has published."""

    id: ID
    author: str = strawberry.field(description="Pseudonym in this circle.")
    text: str
    week: datetime = strawberry.field(description="Begin of the week it names.")

    @classmethod
    def of(cls, found: MapContribution) -> Self:
        """Return the object for a contribution of the map."""
        return cls(
            id=_joined(found.circle_id, found.contribution_id),
            author=found.author_id.hex(),
            text=found.text,
            week=datetime.fromtimestamp(epoch_start_ms(found.epoch) / 1000, UTC),
        )


@strawberry.type(name="CloseContribution")
class CloseContributionObject:
    """A post, and its similarity to the query."""

    contribution: ContributionObject
    similarity: float


@strawberry.type(name="Moment")
class MomentObject:
    """The state of a consensus node at the end of an hour in which it changed."""

    hour: datetime
    resonance: float = strawberry.field(
        description="Closeness of meaning of its texts, 0 to 1. It is not agreement."
    )
    people: int = strawberry.field(
        description="Authors of the node's texts at that time."
    )
    contributions: int = strawberry.field(description="Texts in the node at that time.")

    @classmethod
    def of(cls, found: MapMoment) -> Self:
        """Return the object for a moment of the map."""
        return cls(
            hour=found.hour,
            resonance=found.score / _ONE,
            people=found.contributor_count,
            contributions=found.member_count,
        )


@strawberry.type(name="Change")
class ChangeObject:
    """The state of a consensus node after one change."""

    at: datetime
    resonance: float = strawberry.field(
        description="Closeness of meaning of its texts, 0 to 1. It is not agreement."
    )
    people: int = strawberry.field(
        description="Authors of the node's texts at that time."
    )
    contributions: int = strawberry.field(description="Texts in the node at that time.")

    @classmethod
    def of(cls, found: MapChange) -> Self:
        """Return the object for a change of the map."""
        return cls(
            at=found.changed_at,
            resonance=found.score / _ONE,
            people=found.contributor_count,
            contributions=found.member_count,
        )


@federation.type(name="ConsensusNode", keys=["id"])
class ConsensusNodeObject:
    """Texts of at least three people that resonate."""

    id: ID
    label: str = strawberry.field(description="The most central text.")
    resonance: float = strawberry.field(
        description="Closeness of meaning of its texts, 0 to 1. It is not agreement."
    )
    status: str = strawberry.field(description="emerging or consensus")
    people: int = strawberry.field(
        description="Authors of its texts, whether or not they agree."
    )
    contributions: int = strawberry.field(description="Texts in it.")
    affirm: int = strawberry.field(
        description="Members who affirm the node, under this label or an earlier"
        " one. Do not show it beside `label`: use `labelAffirm`."
    )
    dissent: int = strawberry.field(
        description="Members who dissent from the node, under this label or an"
        " earlier one. Do not show it beside `label`: use `labelDissent`."
    )
    label_affirm: int = strawberry.field(
        description="Members who affirm the text of `label`."
    )
    label_dissent: int = strawberry.field(
        description="Members who dissent from the text of `label`."
    )
    node: strawberry.Private[MapNode]

    @classmethod
    def of(cls, found: MapNode) -> Self:
        """Return the object for a node of the map."""
        is_full = found.counted_authors >= CONSENSUS_FROM
        return cls(
            id=_joined(found.circle_id, found.node_key),
            label=found.label,
            resonance=found.score / _ONE,
            status="consensus" if is_full else "emerging",
            people=found.contributor_count,
            contributions=found.member_count,
            affirm=found.affirm,
            dissent=found.dissent,
            label_affirm=found.label_affirm,
            label_dissent=found.label_dissent,
            node=found,
        )

    @classmethod
    async def resolve_reference(cls, info: AskingInfo, id: ID) -> Self | None:
        """Return the node that another subgraph names."""
        circle, key = _split(id)
        found = await loader(info).node(circle, key)
        return None if found is None else cls.of(found)

    @strawberry.field
    async def members(
        self, info: AskingInfo, first: First = 5
    ) -> list[ContributionObject]:
        """Return up to `first` posts of the topic, ordered by id."""
        found = await loader(info).members(
            CircleId(self.node.circle_id), self.node.node_key, page_size(first)
        )
        return [ContributionObject.of(each) for each in found]

    @strawberry.field
    async def evolution(
        self, info: AskingInfo, hours: Hours = 168
    ) -> list[MomentObject]:
        """Return the topic's hourly states in the last `hours`, the oldest first."""
        circle, since = CircleId(self.node.circle_id), since_of(info, hours)
        (found,) = await loader(info).evolution(circle, [self.node.node_key], since)
        return [MomentObject.of(each) for each in found]

    @strawberry.field
    async def changes(
        self, info: AskingInfo, first: First = 20, before: datetime | None = None
    ) -> list[ChangeObject]:
        """Return its changes of the last three months, the newest first.

        For the next ones, pass the last `at` as `before`.
        """
        if before is not None and (not before.tzinfo or before.year not in _YEARS):
            raise InvalidError("before", "it must be a time like 2026-01-31T12:00:00Z")
        found = await loader(info).changes(
            CircleId(self.node.circle_id), self.node.node_key, page_size(first), before
        )
        return [ChangeObject.of(each) for each in found]

    @strawberry.field
    async def tree(
        self, info: AskingInfo, steps: int = 2, decay: float = 0.7, first: First = 20
    ) -> "list[TreeNodeObject]":
        """Return the topics within `steps` hops between similar topics, each by a
        shortest path, nearest first.
        """
        return await _tree(loader(info), self.node, steps, decay, page_size(first))


@strawberry.type(name="TreeNode")
class TreeNodeObject:
    """A node that can be reached from another one, over nodes of similar meaning."""

    node: ConsensusNodeObject
    parent: ID | None
    steps: int = strawberry.field(description="Edges between it and the first node.")
    weight: float = strawberry.field(description="It decays with each step.")


@strawberry.type(name="Pattern")
class PatternObject:
    """A topic's trend: a rise or fall in authors or score, or a sudden influx."""

    node: ConsensusNodeObject
    kind: str = strawberry.field(description="rising, falling or burst")
    since: datetime
    people_before: int = strawberry.field(
        description="Authors of the node's texts before the change."
    )
    people_after: int = strawberry.field(
        description="Authors of the node's texts after the change."
    )


@strawberry.type(name="NodePage")
class NodePageObject:
    """A page of topics, by descending resonance."""

    nodes: list[ConsensusNodeObject]
    next: str | None = strawberry.field(description="Pass it as `after`.")


@federation.type(name="Circle", keys=["id"])
class CircleObject:
    """A circle that its founder opened to this relay."""

    id: ID
    name: str
    preset: str
    members: int = strawberry.field(description="People who are members now.")
    contributions: int = strawberry.field(
        description="Current records of its members' texts, including retractions."
    )
    consensus_nodes: int = strawberry.field(
        description="Groups of similar texts by at least three people."
    )
    fingerprint: str | None = strawberry.field(
        description="Of the contributions from which the map was computed."
    )
    result_hash: str | None = strawberry.field(
        description="Members' devices with the same contributions have the same."
    )
    computed_at: datetime | None

    @classmethod
    def of(cls, found: MapCircle) -> Self:
        """Return the object for a circle of the map."""
        return cls(
            id=ID(found.circle_id.hex()),
            name=found.name,
            preset=_PRESETS[found.preset],
            members=found.members,
            contributions=found.contributions,
            consensus_nodes=found.nodes,
            fingerprint=_hex(found.fingerprint),
            result_hash=_hex(found.result_hash),
            computed_at=found.computed_at,
        )

    @classmethod
    async def resolve_reference(cls, info: AskingInfo, id: ID) -> Self | None:
        """Return the circle that another subgraph names."""
        found = await loader(info).circle(circle_of(id))
        return None if found is None else cls.of(found)

    @strawberry.field
    async def nodes(
        self, info: AskingInfo, first: First = 20, after: str | None = None
    ) -> NodePageObject:
        """Return a page of its consensus nodes."""
        count = page_size(first)
        found = await loader(info).page(circle_of(self.id), count, _start(after))
        last = f"{found[-1].score}-{found[-1].node_key.hex()}" if found else None
        return NodePageObject(
            nodes=[ConsensusNodeObject.of(each) for each in found],
            next=last if len(found) == count else None,
        )

    @strawberry.field
    async def report(self, info: AskingInfo) -> ReportObject | None:
        """Return the circle's report: common ground, divisive posts and topics."""
        found = await loader(info).report(circle_of(self.id))
        return None if found is None else ReportObject.of(found)

    @strawberry.field
    async def closest(
        self,
        info: AskingInfo,
        vector: str,
        model: ModelName,
        first: First = 20,
        excluding: str = "",
    ) -> list[CloseContributionObject]:
        """Return the posts closest to `vector` (signed bytes, in hex), except those by
        the author `excluding`.
        """
        query = SimilarityQuery(
            circle_of(self.id),
            model_in(model),
            tuple(numbers_of(vector_in(vector))),
            page_size(first),
            bytes_in("excluding", excluding, _ID_BYTES) if excluding else b"",
        )
        return [
            CloseContributionObject(
                contribution=ContributionObject.of(found), similarity=similar
            )
            for found, similar in await loader(info).closest(query)
        ]

    @strawberry.field
    async def patterns(
        self, info: AskingInfo, hours: Hours = 168, first: First = 20
    ) -> list[PatternObject]:
        """Return the topics whose authors or score rose or fell in the last `hours`."""
        circle, loads = circle_of(self.id), loader(info)
        since = since_of(info, hours)
        window_ms, now_ms = hours * 3_600_000, info.context["now_ms"]
        active = await loads.active(circle, since, page_size(first))
        histories = await loads.evolution(
            circle, [each.node_key for each in active], since
        )
        patterns = []
        for node, history in zip(active, histories, strict=True):
            found = movement([*map(_moment, history)], window_ms, now_ms)
            if found is not None:
                patterns.append(
                    PatternObject(
                        node=ConsensusNodeObject.of(node),
                        kind=found.kind,
                        since=datetime.fromtimestamp(found.since_ms / 1000, UTC),
                        people_before=found.before.contributor_count,
                        people_after=found.after.contributor_count,
                    )
                )
        return patterns


def loader(info: AskingInfo) -> MapLoader:
    """Return the `MapLoader` of this request."""
    found: MapLoader = info.context["loader"]
    return found


def circle_of(id: str) -> CircleId:
    """Return the circle that an id names, or raise `InvalidError`."""
    return CircleId(bytes_in("id", id, _ID_BYTES))


async def _tree(
    loads: MapLoader, root: MapNode, steps: int, decay: float, first: int
) -> list[TreeNodeObject]:
    """Load a node's neighbourhood level by level, and traverse it."""
    limits = walk_limits(steps, decay, first)
    circle = CircleId(root.circle_id)
    nodes, near = {_name(root): root}, dict[NodeKey, list[NodeKey]]()
    level = [root]
    for _ in range(steps):
        around = await loads.near(circle, [each.node_key for each in level])
        pairs = [*zip(level, around, strict=True)]
        level = []
        for node, others in pairs:
            near[_name(node)] = [_name(other) for other, _ in others]
            new = {
                _name(other): other for other, _ in others if _name(other) not in nodes
            }
            nodes |= new
            level += new.values()
        level = level[:first]
    found = walk(
        [_name(root)], lambda key: [(each, _NEAR) for each in near.get(key, ())], limits
    )
    return [
        TreeNodeObject(
            node=ConsensusNodeObject.of(nodes[each.key]),
            parent=None if each.parent is None else ID(circle.hex() + each.parent),
            steps=each.depth,
            weight=each.resonance,
        )
        for each in found
    ]


def _name(node: MapNode) -> NodeKey:
    return NodeKey(node.node_key.hex())


def _moment(found: MapMoment) -> Moment:
    return Moment(
        time_ms=int(found.hour.timestamp() * 1000),
        score=found.score,
        contributor_count=found.contributor_count,
        counted_authors=found.counted_authors,
        member_count=found.member_count,
    )


def _start(after: str | None) -> PageStart | None:
    if after is None:
        return None
    score, _, key = after.partition("-")
    if not (score.isascii() and score.isdigit() and len(score) <= len(str(_ONE))):
        raise InvalidError("after", "pass what `next` said")
    return PageStart(int(score), bytes_in("after", key, _ID_BYTES))


def _joined(circle: bytes, own: bytes) -> ID:
    return ID((circle + own).hex())


def _split(id: str) -> tuple[CircleId, bytes]:
    return circle_of(id[: 2 * _ID_BYTES]), bytes_in(
        "id", id[2 * _ID_BYTES :], _ID_BYTES
    )


def _hex(content: bytes | None) -> str | None:
    return None if content is None else content.hex()
