"""Made-up nodes of the collective map, and what a visitor reads on its pages."""

import re
from html import unescape

from msgspec.structs import replace

from consensus.collective.collective_nodes import CollectiveNode, HoldingCircle
from consensus.embedding.published_models import ENGLISH
from tests.support.circles.contributions import vector
from tests.support.relay.collective import named


def made_up_node(label: str, counted: int = 3, **changes) -> CollectiveNode:
    """Return a node of which one circle is shown; its id follows from its label."""
    node = CollectiveNode(
        id=named(label)[:16],
        key=named(label),
        model=ENGLISH.tag,
        label=label,
        resonance=9000,
        counted=counted,
        circles=counted,
        people=3 * counted,
        affirm=0,
        dissent=0,
        changed_ms=0,
        holders=(HoldingCircle(named("north"), "north", label, 3, 0, 0),),
        vector=vector(1),
        label_circles=1,
    )
    return replace(node, **changes)


def links_in(page: str) -> set[str]:
    """Return the links of a page that the keyboard reaches."""
    tags = (each for each in re.findall(r"<a [^>]*>", page) if "tabindex" not in each)
    return {unescape(re.search(r'href="([^"]*)"', each)[1]) for each in tags}


def words_on(page: str) -> str:
    """Return the text of a page, with one space for the tags between its parts."""
    content = page.partition("<main>")[2]
    return " ".join(unescape(re.sub(r"<[^>]*>", " ", content)).split())
