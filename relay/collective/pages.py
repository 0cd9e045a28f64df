"""Writes the public pages of the collective map, as HTML without any script."""

from collections.abc import Iterable, Sequence
from html import escape
from typing import Final

from consensus.collective.collective_nodes import CollectiveNode, HoldingCircle
from consensus.collective.voices import MAP_PRESETS
from consensus.embedding.published_models import PUBLISHED
from relay.collective import paths
from relay.collective.browsing import LISTED, MapArea, MapOverview
from relay.collective.drawing import MOST_MARKS, DrawnMark, draw
from relay.collective.frame import page, search_form, text_html
from relay.collective.node_tables import CellNode
from relay.collective.reading import CollectiveTopic
from relay.collective.searching import FoundNodes
from relay.collective.wording import NO_AGREEMENT, counted, removals, votes, writers
from relay.collective.words import Phrase, phrases_in, spans_in

_MODELS: Final = {each.tag: each.name.title() for each in PUBLISHED.values()}
_HEADLINE: Final = "<h1>Topics that several circles share.</h1>"
_TO_MAP: Final = '<p><a class="button" href="/map">Open the map</a></p>'


def front_page(overview: MapOverview) -> str:
    """Return the front page of a relay that has a map."""
    count = sum(each.nodes for each in overview.roots)
    strongest = [_node_item(each.node) for each in overview.strongest[:3]]
    return _map_page(
        overview,
        "Relay",
        f'<div class="front">{_HEADLINE}<p>This is a Fractality relay with a public'
        " map. A <em>circle</em> is a group whose members share short posts and vote on"
        " them. Where three or more circles have written similar posts, the map has a"
        f" <em>topic</em>. It has {counted(count, 'topic')} now.</p>{_TO_MAP}"
        f"{_section('Strongest', strongest)}<h2>Take part</h2><p>Ask a member of a"
        " circle for an invitation, or the operator of this relay for a map code to"
        " create one. Only circles that were created on the map appear on it. Programs"
        " can query it with GraphQL at <code>/v1/graphql</code>.</p></div>",
    )


def empty_page(overview: MapOverview) -> str:
    """Return the page of a map without nodes."""
    return _map_page(
        overview,
        "The collective map",
        '<div class="front"><h1>No shared topics yet.</h1><p>When three'
        " circles of this map write similar posts, they appear here.</p></div>",
    )


def root_page(overview: MapOverview, root: int, area: MapArea, now_ms: int) -> str:
    """Return the page of the whole map, with the drawing of one model's tree."""
    tabs = "".join(
        f'<a class="button" href="{paths.branch_path(each.branch)}"'
        + (' aria-current="page">' if each.branch == root else ">")
        + f"{_MODELS[each.model]}: {counted(each.nodes, 'topic')}</a>"
        for each in overview.roots
    )
    strongest = [_node_item(each.node) for each in overview.strongest]
    rising = [
        _node_item(
            each.node, f"Similar posts in {counted(gained, 'more circle')} this week."
        )
        for each in overview.rising
        if (gained := each.gained_at(now_ms))
    ]
    return _map_page(
        overview,
        "The collective map",
        f'{_HEADLINE}<p>{NO_AGREEMENT}</p><nav aria-label="Models">{tabs}</nav>'
        f'<div class="beside">{_figure(area)}{_section("Strongest", strongest)}</div>'
        f"{_section('Rising', rising, 'columns')}{_everything(area)}",
    )


def area_page(overview: MapOverview, area: MapArea, chosen: bytes | None = None) -> str:
    """Return the page of a branch or cell; the node with the id `chosen` is marked."""
    best = [each.strongest.node for each in area.topics if each.strongest]
    best = sorted(best or area.nodes, key=lambda each: -each.strength)
    label = best[0].label if best else ""
    count = sum(each.nodes for each in area.topics) or len(area.nodes)
    up = "/map" if area.parent is None else paths.branch_path(area.parent)
    title = f'Around <q dir="auto">{text_html(label)}</q>' if label else "A region"
    strongest = [_node_item(each) for each in best[:LISTED]]
    return _map_page(
        overview,
        label or "A region",
        f'<h1 class="long">{title}</h1><p>A region of {counted(count, "topic")}.'
        f' {NO_AGREEMENT}</p><nav aria-label="Zoom"><a class="button" href="{up}">'
        'Zoom out</a><a class="button" href="/map">Whole map</a></nav>'
        f'<div class="beside">{_figure(area, chosen)}'
        f"{_section('Strongest here', strongest)}</div>{_everything(area)}",
    )


def node_page(
    overview: MapOverview, placed: CellNode, near: Sequence[CollectiveNode], now_ms: int
) -> str:
    """Return the page of one node."""
    node = placed.node
    said = votes(node, node.affirm, node.dissent)
    if node.label_circles > 1:
        said += f" {node.label_circles:,} circles have exactly this post."
    circles = [_holder_item(node, each) for each in node.holders]
    if node.circles > len(circles):
        note = f"The {len(circles)} circles with most people, of {node.circles:,}."
        circles.insert(0, f"<li><small>{note}</small></li>")
    preset = MAP_PRESETS[node.model].name.lower()
    return _map_page(
        overview,
        node.label,
        f'<h1 class="long" dir="auto">{text_html(node.label)}</h1>'
        f'<p class="votes">{said}</p><p>{writers(node)} {NO_AGREEMENT}</p>'
        f'<nav aria-label="Zoom"><a class="button"'
        f' href="{paths.cell_path(placed.cell, node)}">Show on the map</a></nav>'
        f'<div class="halves">{_section("What each circle says", circles)}'
        f"{_section('Near it', [_node_item(each) for each in near])}</div>"
        f"<h2>Verify this result</h2><p>Its score, for how similar and how recent its"
        f" posts are, is {node.decayed(now_ms) / 10_000:.2f}. Get"
        f' <a href="{paths.inputs_path(node)}" download="inputs.jsonl">its inputs</a>,'
        f" and run <code>fractality verify inputs.jsonl --preset {preset}</code>. Its"
        f" key there is <code>{node.key.hex()}</code>.</p>{_ids(node)}",
    )


def search_page(
    overview: MapOverview, words: str, phrases: Sequence[Phrase], found: FoundNodes
) -> str:
    """Return the HTML page of search results."""
    items = [_found_item(each.node, phrases) for each in found.nodes]
    more = ""
    if found.cursor is not None:
        path = escape(paths.search_path(words, found.cursor))
        more = f'<a class="button" rel="next" href="{path}">Search further</a>'
    if items:
        note = f"Topics with all these words in their posts. {NO_AGREEMENT}"
    elif more:
        note = "Nothing yet: these words are common, but rare together."
    else:
        note = "No topic was found. The search is for whole words, and needs them all."
    return _map_page(
        overview,
        words,
        f'<div class="front"><h1 class="long"><q dir="auto">{text_html(words)}</q></h1>'
        f"<p>{note}</p>{_section('Found', items)}"
        f'<nav aria-label="More">{more}<a class="button" href="/map">Whole map</a>'
        "</nav></div>",
        words,
    )


def notice_page(overview: MapOverview, title: str, text: str, words: str = "") -> str:
    """Return a page that says why there is nothing to show."""
    content = f"<h1>{escape(title)}.</h1><p>{escape(text)}</p>{_TO_MAP}"
    return _map_page(overview, title, f'<div class="front">{content}</div>', words)


def _map_page(overview: MapOverview, title: str, content: str, words: str = "") -> str:
    header = f'{search_form(words)}<a href="/map">The collective map</a>'
    if removed := removals(overview.takedowns):
        content = f'<p class="removed" role="note">{removed}</p>{content}'
    return page(title, content, header)


def _figure(area: MapArea, chosen: bytes | None = None) -> str:
    if area.topics:
        marks = [
            DrawnMark(_topic_path(x), _topic_label(x), x.centre, x.nodes, is_topic=True)
            for x in area.topics[:MOST_MARKS]
        ]
        caption = "Each ring is a region, sized by its topics. Choose one to zoom in."
    else:
        nodes = sorted(area.nodes, key=lambda each: each.id != chosen)[:MOST_MARKS]
        marks = [
            DrawnMark(
                paths.node_path(x),
                x.label,
                x.vector,
                x.counted,
                is_chosen=x.id == chosen,
            )
            for x in nodes
        ]
        caption = "Each dot is a topic, sized by its circles."
        if len(nodes) < len(area.nodes):
            caption += f" The strongest {len(nodes)} are drawn; the list has all."
    if not marks:
        return "<p>There are no topics here now.</p>"
    return (
        f"<figure>{draw(marks)}<figcaption>{caption} Similar topics are close"
        " together.</figcaption></figure>"
    )


def _everything(area: MapArea) -> str:
    """Return the links to all topics or nodes of an area."""
    topics = [
        f'<li><a href="{_topic_path(each)}" dir="auto">{text_html(_topic_label(each))}'
        f"</a><small>A region of {counted(each.nodes, 'topic')}, around this post."
        "</small></li>"
        for each in area.topics
    ]
    nodes = [_node_item(each) for each in area.nodes]
    return _section("All regions", topics, "columns") + _section(
        "All topics", nodes, "columns"
    )


def _topic_path(topic: CollectiveTopic) -> str:
    return paths.cell_path(topic.id) if topic.is_cell else paths.branch_path(topic.id)


def _topic_label(topic: CollectiveTopic) -> str:
    return topic.strongest.node.label if topic.strongest else "A new region"


def _section(title: str, items: Sequence[str], kind: str = "column") -> str:
    listed = f'<ul class="{kind}">{"".join(items)}</ul>'
    return f"<section><h2>{title}</h2>{listed}</section>" if items else ""


def _node_item(node: CollectiveNode, note: str = "") -> str:
    return f"<li>{_node_line(node, text_html(node.label), note)}</li>"


def _node_line(node: CollectiveNode, label_html: str, note: str = "") -> str:
    line = f'<a href="{paths.node_path(node)}" dir="auto">{label_html}</a>'
    if node.affirm or node.dissent:
        line += f'<small class="votes">{votes(node, node.affirm, node.dissent)}</small>'
    return f"{line}<small>{note or writers(node)}</small>"


def _holder_item(node: CollectiveNode, holder: HoldingCircle) -> str:
    return (
        f'<li><q dir="auto">{text_html(holder.label)}</q>'
        f'<small class="votes">{votes(node, holder.affirm, holder.dissent)}</small>'
        f"<small><bdi>{text_html(holder.name)}</bdi>, where"
        f" {counted(holder.people, 'person')} wrote similar posts.</small></li>"
    )


def _ids(node: CollectiveNode) -> str:
    """Return HTML with the ids to quote in a takedown request for a node."""
    circles = "".join(
        f"<dt>Circle <bdi>{text_html(each.name)}</bdi></dt>"
        f"<dd><code>{each.id.hex()}</code></dd>"
        for each in node.holders
    )
    return (
        "<details><summary>Ids, for a report to the operator</summary><dl>"
        f"<dt>Topic (node)</dt><dd><code>{node.id.hex()}</code></dd>"
        f"{circles}</dl></details>"
    )


def _found_item(node: CollectiveNode, phrases: Sequence[Phrase]) -> str:
    """Return a search result as HTML, quoting a circle's text if the label lacks some
    of the phrases.
    """
    line = _node_line(node, _marked(node.label, phrases))
    missing = set(phrases) - phrases_in(node.label, phrases)
    if missing and node.holders:
        best = max(node.holders, key=lambda x: len(phrases_in(x.label, missing)))
        line += (
            f'<blockquote><q dir="auto">{_marked(best.label, phrases)}</q><small>The'
            f" post of <bdi>{text_html(best.name)}</bdi>."
            f" {votes(node, best.affirm, best.dissent)}</small></blockquote>"
        )
    return f"<li>{line}</li>"


def _marked(text: str, phrases: Iterable[Phrase]) -> str:
    parts, done = [], 0
    for start, end in spans_in(text, phrases):
        before, found = text_html(text[done:start]), text_html(text[start:end])
        parts.append(f"{before}<mark>{found}</mark>")
        done = end
    return "".join(parts) + text_html(text[done:])
