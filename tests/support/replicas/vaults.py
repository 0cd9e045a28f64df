"""Makes vaults with the habits of real ones, and knows what their links mean."""

import random
from collections import Counter
from dataclasses import dataclass, field
from urllib.parse import quote

from crdt.graph.origin import origin_of
from crdt.read_model.rows import read_edge, read_node

WORDS = ("Weir", "mill race", "Größe", "水车", "Плотина", "otter", "Old barn", "kiln")
SECTIONS = ("## Budget\n", "### Change the title\n", "# References\n", "")
BLOCK = "6450a1f2-0000-4000-8000-{:012x}"


@dataclass
class Vault:
    """Files, and what a graph of them has."""

    files: dict[str, str] = field(default_factory=dict)
    labels: dict[str, str] = field(default_factory=dict)
    """By the path of each file."""
    edges: Counter = field(default_factory=Counter)
    """The weight by (path, type, path or tag or name of a placeholder)."""

    def add(self, path, text, label, links):
        """Add a note; `links` are (what stands in the text, type, target)."""
        self.files[path] = text + "".join(f"{written}\n\n" for written, *_ in links)
        self.labels[path] = label
        self.edges.update((path, *ends) for _, *ends in links if ends[1] != path)


def some_vault(dice: random.Random) -> Vault:
    """Return notes as Obsidian, Logseq and Dendron write them, in one folder."""
    vault = Vault()
    names = [f"{word} {number}" for number, word in enumerate(dice.sample(WORDS, 4))]
    _obsidian(vault, dice, names)
    _logseq(vault, dice, names)
    _dendron(vault, dice)
    return vault


def _obsidian(vault, dice, names):
    paths = {name: dice.choice(("", "a/", "a/b/")) + f"{name}.md" for name in names}
    pictures = [f"Pasted image {number}.png" for number in range(2)]
    for each in pictures:
        vault.files[f"Files/{each}"], vault.labels[f"Files/{each}"] = each, each

    def link():
        name, picture = dice.choice(names), dice.choice(pictures)
        written = (f"[[{name.upper()}#x|y]]", f"[[{name}]]", f"[[Also {name}]]")
        missing = dice.choice(("Unwritten", "unwritten"))
        return dice.choice(
            (
                (dice.choice(written), "link", paths[name]),
                (f"[x]({quote(name)}.md)", "link", paths[name]),
                (f"![]({quote(picture)})", "attachment", f"Files/{picture}"),
                (f"![[{picture}|300]]", "attachment", f"Files/{picture}"),
                (f"[[{missing}]]", "link", "unwritten"),
            )
        )

    for name, path in paths.items():
        invalid = dice.choice(("", "by:\n- @someone\n"))
        front = f"---\naliases: [Also {name}]\ntags: [Old]\n{invalid}---\n"
        start, section = (
            dice.choice(("# A title\n\n", "Words.\n\n")),
            dice.choice(SECTIONS),
        )
        has_title = start.startswith("#") and not section.startswith("# ")
        links = [link() for _ in range(dice.randrange(5))]
        vault.add(
            path, front + start + section, "A title" if has_title else name, links
        )
        vault.edges[path, "tagged", "#old"] = 1
    for folder in ("x", "y"):  # of two namesakes, the nearer one is meant
        log = f"{folder}/log.md"
        vault.add(log, "Day one.\n", "log", [("[[log]]", "link", log)])
        vault.add(f"{folder}/index.md", "", "index", [("[[log]]", "link", log)])


def _logseq(vault, dice, names):
    block, page = BLOCK.format(dice.randrange(10**6)), "pages/boat___sail.md"
    start = f"alias:: Canvas, [[Rig, old]], Cloth\n\n- Sewn.\n  id:: {block}\n"
    vault.add(page, start, "boat/sail", [])
    vault.add("journals/2031_01_05.md", "- Calm.\n", "2031_01_05", [])
    links = [
        ("\t- [[boat/sail]]", "link", page),
        ("\t- [[cloth]]", "link", page),
        ("\t- [words]([[Canvas]])", "link", page),
        ("\t- [[Rig, old]]", "link", page),
        (f"\t- (({block}))", "link", page),
        ("\t- [[Jan 5th, 2031]]", "link", "journals/2031_01_05.md"),
    ]
    for number in range(2):
        chosen = dice.sample(links, dice.randrange(1, 3))
        vault.add(f"pages/p{number}.md", f"## {names[0]}\n", f"p{number}", chosen)


def _dendron(vault, dice):
    links = [
        ("[[the beans|garden.beans]]", "link", "garden.beans.md"),
        ("[[log|garden.beans#sowing]]", "link", "garden.beans.md"),
        ("![[dendron://vault/garden.beans]]", "link", "garden.beans.md"),
        ("[[words|garden.peas]]", "link", "garden.peas"),
    ]
    for name, chosen in (("garden", dice.sample(links, 2)), ("garden.beans", [])):
        front = f"---\nid: a1\ntitle: T {name}\nupdated: 2\ncreated: 1\n---\n"
        vault.add(f"{name}.md", front, f"T {name}", chosen)


def graph_of(replica) -> tuple[dict[str, str], Counter, set[str]]:
    """Return labels and edges as `Vault` has them, and the names of placeholders."""
    index = replica.index

    def read(store):
        nodes = (read_node(store, number) for number in range(1, len(index.keys) + 1))
        edges = (read_edge(store, index, at) for at in range(1, len(index.edges) + 1))
        return (
            {e.key: e for e in nodes if e and index.is_visible(e.key)},
            [e for e in edges if e and not e.is_deleted],
        )

    nodes, edges = replica.read_store(read)
    items = {key: origin.item for key, e in nodes.items() if (origin := origin_of(e))}
    names = {key: each.label.lower() for key, each in nodes.items()} | items
    weights = Counter()
    for each in edges:
        if each.source in items and each.target in names:
            weights[items[each.source], each.type, names[each.target]] += each.weight
    missing = {names[key] for key, each in nodes.items() if each.type == "placeholder"}
    return {item: nodes[key].label for key, item in items.items()}, weights, missing


def check_graph(replica, vault: Vault) -> None:
    """Assert that a graph has the labels, edges and placeholders of a vault."""
    labels, edges, placeholders = graph_of(replica)
    assert labels == vault.labels, labels.items() ^ vault.labels.items()
    assert dict(edges) == dict(vault.edges), edges.items() ^ vault.edges.items()
    missing = {
        to for _, kind, to in vault.edges if kind != "tagged"
    } - vault.files.keys()
    assert placeholders == missing, placeholders ^ missing
