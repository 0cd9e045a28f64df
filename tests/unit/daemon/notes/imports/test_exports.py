"""An export comes back: what was edited in its notes changes the graph, and no more."""

from crdt.graph.commands import DeleteEdge, PatchNode, PutBody, PutEdge, PutNode
from crdt.graph.records import Edge, Node
from crdt.ids import NodeKey, edge_id
from daemon.attachments.described import describe_unkept
from daemon.formats import tar
from daemon.formats.markdown import reader, writer
from daemon.formats.records import ExportedNode, KnownNotes
from daemon.formats.tar import ArchivedFile
from daemon.notes.imports import read_lines
from daemon.notes.imports.reading import ReadingOptions, SourceReading
from tests.support.replicas.exported_graphs import MemoryGraph
from tests.support.replicas.linkers import linker_of
from tests.support.replicas.read_sources import Readings, readings
from tests.support.replicas.replicas import START_MS

TEXT = "# Boat\n\nOne.\n\nTwo.\n\nSee [[lake]].\n"


def _exported() -> dict[str, str]:
    """Return the files of an export, after the same graph was made by `_make`."""
    nodes = [
        _node("boat", "Boat", TEXT, {"size": 1, "old": True}),
        _node("lake", "lake"),
        _node("mill", "mill"),
    ]
    edges = [_edge("boat", "link", "lake"), _edge("boat", "needs", "mill")]
    edges.append(_edge("lake", "near", "mill"))
    files = writer.notes(MemoryGraph(nodes, edges))
    return {file.path: file.content.decode() for file in files}


def _node(
    key: str, label: str, body: str = "", metadata: dict[str, object] | None = None
) -> ExportedNode:
    node = Node(
        NodeKey(key),
        label,
        "thought",
        metadata or {},
        "default",
        1,
        2,
        1,
        None,
        bool(body),
    )
    return ExportedNode(node, {}, body)


def _edge(source: str, kind: str, target: str) -> Edge:
    start, end = NodeKey(source), NodeKey(target)
    return Edge(edge_id(start, kind, end), start, end, kind, 1.0, {}, 3, 1)


def _make(it: Readings) -> None:
    it.do(
        PutNode("boat", "Boat", metadata={"size": 1, "old": True}),
        PutNode("lake", "lake"),
        PutNode("mill", "mill"),
        PutBody("boat", TEXT),
        PutEdge("boat", "lake", type="link"),
        PutEdge("boat", "mill", type="needs"),
        PutEdge("lake", "mill", type="near"),
    )


def _read(it: Readings, files: dict[str, str]) -> dict[str, int]:
    archived = [ArchivedFile(path, text.encode()) for path, text in files.items()]
    reading = it.file("markdown", b"".join(tar.write(archived)), "/out")
    assert it.refusals == []
    return dict(reading.effects)


def test_an_old_export_undoes_nothing() -> None:
    """Nobody edited its notes, so the graph stays as it has become since."""
    with readings() as it:
        _make(it)
        near = edge_id(NodeKey("lake"), "near", NodeKey("mill"))
        it.do(
            PatchNode("boat", label="Ship"), PutBody("lake", "Deep."), DeleteEdge(near)
        )
        before = it.replica.digest

        assert _read(it, _exported()) == {}
        assert it.replica.digest == before


def test_edits_in_an_export_meet_changes_in_the_graph() -> None:
    """Both stay: fields, lines of the text, and links."""
    files = _exported()
    files["boat.md"] = (
        files["boat.md"]
        .replace("size: 1", "size: 2")
        .replace('needs: "[[mill]]"\n', "")
        .replace("Two.", "Two there. [[mill]]")
    )
    with readings() as it:
        _make(it)
        it.do(
            PatchNode("boat", label="Ship", metadata={"old": False}),
            PutBody("boat", TEXT.replace("One.", "One here.")),
        )

        assert _read(it, files) == {"merged": 1}

        node = it.node("boat")
        assert node is not None
        assert (node.label, it.metadata("boat")) == ("Ship", {"size": 2, "old": False})
        assert it.text("boat") == TEXT.replace("One.", "One here.").replace(
            "Two.", "Two there. [[mill]]"
        )
        assert it.links("boat") == {("link", "lake"), ("link", "mill")}


def test_an_export_makes_a_graph_where_there_is_none() -> None:
    """All nodes and edges, and a second time nothing new."""
    with readings() as it:
        assert _read(it, _exported()) == {"new": 3}
        assert it.links("boat") == {("link", "lake"), ("needs", "mill")}
        assert it.links("lake") == {("near", "mill")}
        assert _read(it, _exported()) == {}


def test_an_edited_export_keeps_its_edges_if_another_program_reads_it() -> None:
    """Also if the same note has new links to what is not there yet."""
    files = _exported()
    files["boat.md"] += "\n[[pier]] #wood\n"
    archived = [ArchivedFile(path, text.encode()) for path, text in files.items()]
    read = reader.read_again(tar.write(archived), KnownNotes(), describe_unkept)
    lines = read_lines.write(read)
    with readings() as it:
        reading = SourceReading(
            ReadingOptions("out", "/out"), linker_of, lambda: START_MS
        )
        for step in reading.steps_of(read_lines.read(lines)):
            assert not step(it.replica).refusals

        assert it.targets("boat") == {"lake", "mill", "pier", "tag:wood"}
