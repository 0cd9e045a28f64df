"""Mind maps keep their order in an import, and come back equal from OPML."""

import io
import json
import random
import zipfile
from xml.etree import ElementTree as ET

import pytest
from markdown_it import MarkdownIt
from markdown_it.tree import SyntaxTreeNode

from crdt.graph.commands import EditTree, PutBody, PutEdge, PutNode
from crdt.graph.tree_edits import AddTopic, AttachTopic, DeleteTopic, MoveTopic
from crdt.read_model.graph_reader import GraphReader
from crdt.read_model.tree import TreePlace
from daemon.formats.map_export import MAP_FORMATS, ExportedTopic
from daemon.notes.imports.exported_map import exported_topics
from tests.support.replicas.read_sources import Readings
from tests.support.replicas.replicas import START_MS, Device

PIECES = [
    *"aB ü😀<>&\"'\\*_`#[]|~=$%^!-+.)\n\r\t\x00\x01\x1b\x7f\x85\xa0\u2028\ufffe",
    *("  ", "    ", "\r\n", "&amp;", "&#10;", "<b>x</b>", "<br>", "]]>", "<![CDATA["),
    *("1. ", "2) ", "- ", "---", "```", "[[x]]", "[a](b)", "<!--", "same"),
]


class Graph(Readings):
    """A replica with a reader."""

    def __init__(self, replica, reader):
        super().__init__(replica)
        self.reader = reader

    def top(self, known=()):
        """Return the one node with children but no parent that is not known."""
        tops = self.reader.branches(TreePlace("parent"))
        (key,) = {each.key for each in tops} - {*known}
        return key

    def outline(self, key):
        topics = exported_topics(self.reader, key)
        return " ".join("." * each.depth + each.label for each in topics)


@pytest.fixture
def graph(tmp_path):
    device = Device(tmp_path / "home")
    with device.running() as replica, GraphReader(device.database, replica.index) as it:
        yield Graph(replica, it)


def text(roll):
    return "".join(roll.choices(PIECES, k=roll.choice((1, 1, 2, 3, 12))))


def plant_randomly(graph, roll):
    keys = ["root"]
    graph.do(PutNode("root", text(roll)))
    for number in range(60):
        key, parent, after = f"t{number}", roll.choice(keys), roll.choice([None, *keys])
        graph.do(
            EditTree(root="root", edits=[AddTopic(key, text(roll), parent, after)])
        )
        if roll.random() < 0.4:
            graph.do(PutBody(key, text(roll)))
        keys.append(key)
    for _ in range(12):
        source, target, after = roll.choices(keys[1:], k=3)
        label = roll.choice(({}, {"label": text(roll)}))
        graph.do(PutEdge(source, target, roll.choice(("link", "<a>")), metadata=label))
        attach = AttachTopic(target, source, roll.choice((None, after)))
        graph.replica.apply([EditTree(root="root", edits=[attach])], START_MS)


def exported(topics, name):
    return b"".join(MAP_FORMATS[name].write(topics))


@pytest.mark.parametrize("seed", range(6))
def test_opml_comes_back_equal(graph, seed):
    """Labels, order, texts, cross links and second parents survive."""
    plant_randomly(graph, random.Random(seed))
    graph.do(PutBody("t1", '"\n' * 400_000 if seed == 0 else " "))
    topics = exported_topics(graph.reader, "root")
    content = exported(topics, "opml")

    graph.file("opml", content, "/map.opml")

    assert not graph.refusals
    assert exported_topics(graph.reader, graph.top(["root"])) == topics
    assert len(ET.fromstring(content).findall(".//outline")) == len(topics)


def test_an_edit_in_another_program_wins_over_the_exact_text(graph):
    """The exact text counts only while the attribute still stands for it."""
    topics = [ExportedTopic(0, "a\x01", ""), ExportedTopic(1, "b\x01", "")]
    content = exported(topics, "opml").replace(b'text="b', b'text="c')

    graph.file("opml", content, "/map.opml")

    assert graph.outline(graph.top()) == "a\x01 .c\ufffd"


def list_items(node, depth=0):
    for item in node.children:
        paragraph, *rest = item.children
        parts = paragraph.children[0].children
        assert {part.type for part in parts} <= {"text"}
        yield depth, "".join(part.content for part in parts)
        assert {each.type for each in rest} <= {"blockquote", "bullet_list"}
        for each in rest:
            if each.type == "bullet_list":
                yield from list_items(each, depth + 1)


@pytest.mark.parametrize("seed", range(6))
def test_markdown_is_a_list_of_plain_labels(graph, seed):
    """A CommonMark parser finds the same tree, and no markup in any label."""
    plant_randomly(graph, random.Random(seed))
    topics = exported_topics(graph.reader, "root")
    parser = MarkdownIt("commonmark", {"maxNesting": 100}).enable("strikethrough")

    tokens = parser.parse(exported(topics, "markdown").decode())

    # The parser replaces references to these characters.
    unshown = str.maketrans(dict.fromkeys("\x00\x01\x1b\x7f\x85", "\ufffd"))
    (whole,) = SyntaxTreeNode(tokens).children
    assert [*list_items(whole)] == [
        (each.depth, each.label.translate(unshown)) for each in topics
    ]


NAMES = [*"mzakybxcwdve"]


def xmind(names):
    below = {"attached": [{"id": name, "title": name} for name in names]}
    sheet = {"rootTopic": {"id": "top", "title": "top", "children": below}}
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w") as archive:
        archive.writestr("content.json", json.dumps([sheet]))
    return content.getvalue()


def opml(names):
    below = "".join(f'<outline text="{name}"/>' for name in names)
    return f'<opml><body><outline text="top">{below}</outline></body></opml>'.encode()


def freemind(names):
    below = "".join(f'<node ID="{name}" TEXT="{name}"/>' for name in names)
    return f'<map><node ID="top" TEXT="top">{below}</node></map>'.encode()


def nested(field, names):
    below = [{field: name, "uid": name} for name in names]
    return json.dumps([{"title": "top", "children": below}]).encode()


@pytest.mark.parametrize(
    ("name", "content"),
    [
        ("opml", opml(NAMES)),
        ("freemind", freemind(NAMES)),
        ("xmind", xmind(NAMES)),
        ("json", nested("name", NAMES)),
        ("json", nested("string", NAMES)),
    ],
    ids=["opml", "freemind", "xmind", "json", "roam"],
)
def test_an_imported_tree_keeps_its_order(graph, name, content):
    """The map and the tree of parents both have the order of the file."""
    graph.file(name, content, "/map")

    top = graph.top()
    assert graph.outline(top) == " .".join(["top", *NAMES])
    assert [e.name for e in graph.reader.branches(TreePlace("parent", top))] == NAMES


@pytest.mark.parametrize(
    ("again", "expected"),
    [
        ("abcde", "top .e .a ..b .own .d"),
        ("xabcde", "top .x .e .a ..b .own .d"),
        ("abcdye", "top .e .a ..b .own .d .y"),
        ("abce", "top .e .a ..b .own"),
        ("dabce", "top .d .a ..b .e .own"),
    ],
)
def test_a_second_import_keeps_what_a_person_arranged(graph, again, expected):
    """Only topics that the file has added, removed or reordered change their places."""
    graph.file("freemind", freemind("abcde"), "/map.mm")
    keys = {label: key for key, label in graph.labels().items()}
    top, a, b, c, e = (keys[each] for each in ("top", *"abce"))
    edits = [
        MoveTopic(e, top, top, None),
        MoveTopic(b, top, a),
        DeleteTopic(c, top),
        AddTopic("own", "own", top, a),
    ]
    graph.do(EditTree(root=top, edits=edits))

    graph.file("freemind", freemind(again), "/map.mm")

    assert graph.outline(top) == expected
    assert not graph.reader.mind_map(top).links
