"""Reads a whole mind map with its texts, for an export."""

from bisect import bisect_left
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence

from crdt.graph.records import DEFAULT_EDGE_TYPE
from crdt.graph.sibling_order import SiblingRank
from crdt.ids import NodeKey
from crdt.read_model.graph_reader import GraphReader
from crdt.read_model.mind_map import CrossLink
from daemon.formats.map_export import ExportedTopic
from daemon.formats.opml_extension import OutlineLink


def exported_topics(reader: GraphReader, key: str) -> list[ExportedTopic]:
    """Return the topics of a map in pre-order, or raise `NotFoundError`."""
    found = reader.mind_map(key, limit=None)
    places = {topic.node.key: place for place, topic in enumerate(found.topics)}
    ranks = defaultdict[str, list[SiblingRank]](list)
    for topic in found.topics:
        if topic.parent is not None and topic.rank is not None:
            ranks[topic.parent].append(topic.rank)
    links = defaultdict[str, list[CrossLink]](list)
    for link in found.links:
        links[link.source].append(link)
    return [
        ExportedTopic(
            topic.depth,
            node.label,
            reader.body(node.key) if node.has_body else "",
            [*_links(links[node.key], ranks[node.key], places)],
        )
        for topic in found.topics
        for node in (topic.node,)
    ]


def _links(
    links: Sequence[CrossLink],
    ranks: Sequence[SiblingRank],
    places: Mapping[NodeKey, int],
) -> Iterator[OutlineLink]:
    """Yield a mind map topic's cross links for export. `places` maps keys to outline
    indexes; links to further children are ordered among the subtopics' `ranks`.
    """
    children = [link for link in links if link.type == DEFAULT_EDGE_TYPE]
    for count, link in enumerate(sorted(children, key=lambda each: each.rank), 1):
        order = bisect_left(ranks, link.rank) + count / (len(children) + 1)
        yield OutlineLink(places[link.target], link.type, link.label, order)
    others = (link for link in links if link.type != DEFAULT_EDGE_TYPE)
    for link in sorted(others, key=lambda each: (places[each.target], each.type)):
        yield OutlineLink(places[link.target], link.type, link.label)
