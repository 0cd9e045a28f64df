"""Both forms of a map of XMind give the same graph."""

import io
import json
import zipfile

import pytest

from crdt.errors import InvalidError
from tests.support.replicas.read_sources import readings

BEANS = {
    "id": "b",
    "title": "Beans",
    "notes": {"plain": {"content": "Sow\r\nin May"}},
    "labels": ["old boat"],
    "markers": [{"markerId": "task-done"}],
    "image": {"src": "xap:resources/1.png"},
}
CHILDREN = {
    "detached": [{"id": "c", "title": "Shed", "href": "xmind:#b"}],
    "attached": [BEANS],
}
SHEET = {
    "rootTopic": {"id": "a", "title": "Garden", "children": CHILDREN},
    "relationships": [
        {"end1Id": "b", "end2Id": "c", "title": "needs"},
        {"end1Id": "b", "end2Id": "a boundary"},
    ],
}
XML = """<xmap-content xmlns:xlink="x" xmlns:xhtml="h"><sheet><topic id="a">
<title>Garden</title><children><topics type="attached"><topic id="b">
<title>Beans</title><notes><plain>Sow&#13;\nin May</plain><html/></notes>
<labels><label>old boat</label></labels><xhtml:img xhtml:src="xap:resources/1.png"/>
<marker-refs><marker-ref marker-id="task-done"/></marker-refs></topic></topics>
<topics type="detached"><topic id="c" xlink:href="xmind:#b"><title>Shed</title></topic>
</topics></children></topic><relationships><relationship end1="b" end2="c">
<title>needs</title></relationship><relationship end1="b" end2="a boundary"/>
</relationships></sheet></xmap-content>"""


def zipped(files):
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w") as archive:
        for name, each in {**files, "resources/1.png": b"png"}.items():
            archive.writestr(name, each)
    return content.getvalue()


@pytest.mark.parametrize(
    "files",
    [
        {"content.json": json.dumps([SHEET]), "content.xml": "<upgrade/>"},
        {"content.json": json.dumps([SHEET]).encode("utf-8-sig")},
        {"content.xml": XML},
    ],
    ids=["json", "json with a mark", "xml"],
)
def test_a_map_arrives_whole_and_once(files):
    """Topics, notes, labels, markers, images, links and relationships."""
    with readings() as graph:
        graph.file("xmind", zipped(files), "/garden.xmind")

        file = "attachments/1/image.png"
        assert graph.labels() == {
            "a": "Garden",
            "b": "Beans",
            "c": "Shed",
            "tag:old-boat": "#old-boat",
            file: "image.png",
        }
        assert graph.links("a") == {("child", "b"), ("child", "c")}
        assert graph.links("b") == {
            ("needs", "c"),
            ("tagged", "tag:old-boat"),
            ("attachment", file),
        }
        assert graph.links("c") == {("link", "b")}
        assert graph.text("b") == "Sow\nin May"
        assert graph.metadata("b") == {"icons": ["task-done"]}
        assert [each.values["count"] for each in graph.remarks] == [1]
        assert graph.file("xmind", zipped(files), "/garden.xmind").effects == {}


@pytest.mark.parametrize(
    "content",
    [
        b"PK",
        zipped({}),
        zipped({"content.json": bytes(range(32, 127))}),
        zipped({"content.xml": "?", "META-INF/manifest.xml": "<encryption-data/>"}),
    ],
    ids=["no ZIP", "no content", "encrypted", "encrypted by XMind 8"],
)
def test_an_unreadable_map_is_an_error(content):
    """It names a password as a possible cause."""
    with readings() as graph, pytest.raises(InvalidError, match="password"):
        graph.file("xmind", content, "/garden.xmind")


def test_a_formula_is_kept_and_a_note_stays_plain_text(graph):
    """A topic that has only a formula is labelled by it."""
    formula = {"provider": "org.xmind.ui.mathJax", "content": {"content": "E=mc^2"}}
    topic = {"id": "a", "notes": {"plain": {"content": "$1"}}, "extensions": [formula]}
    content = zipped({"content.json": json.dumps([{"rootTopic": topic}])})

    graph.file("xmind", content, "/a.xmind")

    assert graph.labels() == {"a": "E=mc^2"}
    assert graph.text("a") == "\\$1\n\n$$\nE=mc^2\n$$"


def test_a_deep_map_is_not_called_damaged(graph):
    """The message names the cause."""
    topic = '{"id":"a","children":{"attached":[' * 90_000 + "]}}" * 90_000
    content = zipped({"content.json": f'[{{"rootTopic":{topic}}}]'})

    with pytest.raises(InvalidError, match="too many levels"):
        graph.file("xmind", content, "/a.xmind")
