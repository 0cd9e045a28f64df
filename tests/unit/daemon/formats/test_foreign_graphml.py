"""Graphs of other programs arrive with their names, types, weights and all edges.

Each document has the form that the program writes.
"""

from typing import Final

import pytest

from crdt.errors import InvalidError
from crdt.graph.commands import PutEdge, PutNode
from crdt.ids import MAX_KEY_BYTES
from daemon.formats import graphml, graphml_reader
from daemon.formats.records import IfAbsent, Imported, RecordFailure
from tests.support.replicas.exported_graphs import graph_of, imported

YED_KEYS: Final = """
<key attr.name="description" attr.type="string" for="node" id="d5"/>
<key for="node" id="d6" yfiles.type="nodegraphics"/>
<key attr.name="description" attr.type="string" for="edge" id="d9"/>
<key for="edge" id="d10" yfiles.type="edgegraphics"/>
"""
YFILES: Final = "http://www.yworks.com/xml/yfiles-common"


def read(keys: str, content: str, direction: str = "directed") -> list[Imported]:
    """Return what a document with these keys and this content becomes."""
    document = f"""<?xml version="1.0" encoding="UTF-8"?>
<graphml xmlns="http://graphml.graphdrawing.org/xmlns"
 xmlns:y="http://www.yworks.com/xml/graphml" xmlns:x="{YFILES}/markup/3.0">{keys}
<graph edgedefault="{direction}">{content}</graph></graphml>"""
    return list(graphml_reader.read([document.encode()]))


def test_a_drawing_of_yed() -> None:
    """A label is the first that is not empty, and a type if it is on an edge."""
    content = """<node id="n0"><data key="d5"/><data key="d6"><y:ShapeNode>
      <y:NodeLabel hasText="false"/><y:NodeLabel xml:space="preserve">Harbour
at  night<y:LabelModel/></y:NodeLabel><y:NodeLabel>closed</y:NodeLabel>
      </y:ShapeNode></data></node>
    <node id="n1"><data key="d6"><y:UMLClassNode><y:NodeLabel>Boat</y:NodeLabel>
      <y:UML><y:AttributeLabel>+ sails: int</y:AttributeLabel><y:MethodLabel/></y:UML>
      </y:UMLClassNode></data></node>
    <edge id="e0" source="n0" target="n1"><data key="d9"/><data key="d10">
      <y:PolyLineEdge><y:Arrows source="none" target="standard"/>
      <y:EdgeLabel>shelters</y:EdgeLabel></y:PolyLineEdge></data></edge>
    <edge id="e1" source="n0" target="n1"><data key="d10"><y:PolyLineEdge>
      <y:Arrows source="none" target="none"/></y:PolyLineEdge></data></edge>"""

    assert [
        PutNode(key="n0", label="Harbour\nat  night", metadata={"labels": ["closed"]}),
        PutNode(key="n1", label="Boat", metadata={"attributes": "+ sails: int"}),
        PutEdge("n0", "n1", "shelters"),
        PutEdge("n0", "n1", "link", metadata={"directed": False}),
    ] == read(YED_KEYS, content)


def test_a_group_of_yed_is_above_what_it_holds() -> None:
    """It has the name that is shown: yEd draws an open and a closed state."""
    content = """<node id="n0" yfiles.foldertype="folder"><data key="d6">
      <y:ProxyAutoBoundsNode><y:Realizers active="1">
      <y:GroupNode><y:NodeLabel>Harbour, open</y:NodeLabel></y:GroupNode>
      <y:GroupNode><y:NodeLabel>Harbour</y:NodeLabel></y:GroupNode>
      </y:Realizers></y:ProxyAutoBoundsNode></data>
      <graph edgedefault="directed" id="n0:"><node id="n0::n0"><data key="d6">
      <y:ShapeNode><y:NodeLabel/><y:NodeLabel>Crane</y:NodeLabel></y:ShapeNode>
      </data></node></graph></node>"""

    assert [
        PutNode(key="n0::n0", label="Crane"),
        PutNode(key="n0", label="Harbour"),
        PutEdge("n0", "n0::n0", "child"),
    ] == read(YED_KEYS, content)


def test_a_drawing_of_yfiles() -> None:
    """Labels stand in lists; ports are kept where edges name them."""
    keys = f"""<key id="d3" for="node" attr.name="NodeLabels"
      y:attr.uri="{YFILES}/2.0/NodeLabels"/>"""
    content = """<node id="n0"><data key="d3"><x:List><y:Label Style="s">
      <y:Label.Text>Tea</y:Label.Text></y:Label></x:List></data><port name="p0"/></node>
      <node id="n1"><data key="d3"><y:Label Text="Water"/></data></node>
      <edge id="e0" source="n0" target="n1" sourceport="p0"/>"""

    assert [
        PutNode(key="n0", label="Tea"),
        PutNode(key="n1", label="Water"),
        PutEdge("n0", "n1", "link", metadata={"sourceport": "p0"}),
    ] == read(keys, content)


def test_an_export_of_neo4j() -> None:
    """Labels and types of relationships are types; an id may be declared twice."""
    keys = """<key id="labels" for="node" attr.name="labels"/>
      <key id="name" for="node" attr.name="name"/>
      <key id="ports" for="node" attr.name="ports" attr.list="string"/>
      <key id="label" for="node" attr.name="title"/>
      <key id="label" for="edge" attr.name="label"/>"""
    content = """<node id="n0" labels=":Person:Sailor"><data key="labels">:Person:Sailor
</data><data key="name">Ann</data><data key="ports">["Kiel","Turku"]</data></node>
      <node id="n1" labels=":Boat"><data key="labels">:Boat</data>
      <data key="label">Heron</data></node>
      <edge id="e0" source="n0" target="n1" label="SAILS"><data key="label">SAILS</data>
      </edge>""".replace("\n</data>", "</data>")

    assert [
        PutNode(
            key="n0",
            label="Ann",
            type="Person",
            metadata={"ports": ["Kiel", "Turku"], "labels": ["Person", "Sailor"]},
        ),
        PutNode(key="n1", label="Heron", type="Boat"),
        PutEdge("n0", "n1", "SAILS"),
    ] == read(keys, content)


@pytest.mark.parametrize(
    ("name", "kind", "relation", "weight"),
    [
        ("label", "Type", "Edge Label", "weight"),  # Gephi
        ("name", "type", "interaction", "Weight"),  # Cytoscape
        ("name", "labelV", "labelE", "weight"),  # TinkerPop
        ("v_name", "node_type", "relation", "Edge Weight"),  # scripts
    ],
)
def test_attributes_mean_what_they_are_called(
    name: str, kind: str, relation: str, weight: str
) -> None:
    """Names, types and weights are found under the names that programs use."""
    keys = f"""<key id="0" for="node" attr.name="{name}" attr.type="string"/>
      <key id="1" for="node" attr.name="{kind}"/><key id="2" for="edge"
      attr.name="{relation}"/><key id="3" for="edge" attr.name="{weight}"/>"""
    content = """<node id="a"><data key="0"> Ann  </data><data key="1">sailor</data>
      </node><node id="b"/><edge source="a" target="b"><data key="2">knows</data>
      <data key="3">2.5</data></edge>"""

    assert [
        PutNode(key="a", label=" Ann  ", type="sailor"),
        PutNode(key="b", label="b"),
        PutEdge("a", "b", "knows", weight=2.5),
    ] == read(keys, content)


def test_parallel_edges_are_kept() -> None:
    """Networkx names them by `id`, igraph does not; none replaces another."""
    content = """<node id="a"/><node id="b"/>
      <edge source="a" target="b" id="road"/><edge source="a" target="b" id="rail"/>
      <edge source="a" target="b"/><edge source="b" target="a"/>"""

    assert [
        PutEdge("a", "b", "link", metadata={"id": "road"}),
        PutEdge("a", "b", "link (2)", metadata={"id": "rail"}),
        PutEdge("a", "b", "link (3)"),
        PutEdge("b", "a", "link"),
    ] == read("", content)[2:]


def test_a_hyperedge_is_a_node_between_its_ends() -> None:
    """Each end keeps its port and direction; without an id it is known by its ends."""
    content = """<node id="a"/><node id="b"/><hyperedge id="h"><desc>Meeting</desc>
      <endpoint node="a" type="in" port="p"/><endpoint node="b"/></hyperedge>
      <hyperedge><endpoint node="a"/><endpoint node="b"/></hyperedge>"""

    named, unnamed, *edges = read("", content)[2:]

    assert PutNode(key="h", label="Meeting", type="hyperedge") == named
    assert isinstance(unnamed, PutNode)
    assert unnamed.label == "a, b"
    assert [
        PutEdge("h", "a", "link", metadata={"type": "in", "port": "p"}),
        PutEdge("h", "b", "link"),
        PutEdge(unnamed.key, "a", "link"),
        PutEdge(unnamed.key, "b", "link"),
    ] == edges


def test_an_undirected_graph_stays_undirected() -> None:
    """Also when it goes out again: some programs refuse to mix both kinds of edges."""
    content = '<node id="a"/><node id="b"/><edge source="a" target="b"/>'
    graph = imported(read("", content, "undirected"))

    exported = b"".join(graphml.write(graph_of(graph)))

    assert graph.edges["a", "link", "b"][1] == {"directed": False}
    assert b'edgedefault="undirected"' in exported
    assert graph.edges == imported(graphml_reader.read([exported])).edges


def test_what_names_no_node_is_named() -> None:
    """An edge to a node that is nowhere makes one; one without an end is left out."""
    content = """<node/>
      <edge source="a"/>
      <edge source="a" target="b"/>"""

    assert [
        RecordFailure("line 4", "a node was left out: it has no id"),
        RecordFailure("line 5", "an edge was left out: it has only one end"),
        PutNode(key="a", label="a"),
        PutNode(key="b", label="b"),
        PutEdge("a", "b", "link"),
    ] == read("", content)


def test_a_long_id_is_shortened() -> None:
    """The node keeps its name and its edges, and its whole id."""
    long = "https://example.org/" + "x" * 300
    content = f"""<node id="{long}"><desc>Harbour</desc></node>
      <edge source="{long}" target="{long}"/>"""

    node, edge = read("", content)

    assert isinstance(node, PutNode)
    assert isinstance(edge, PutEdge)
    assert (node.label, node.metadata) == ("Harbour", {"id": long})
    assert len(node.key) <= MAX_KEY_BYTES
    assert edge.source == edge.target == node.key


def test_what_stands_before_a_fault_arrives() -> None:
    """Nodes and edges before it, then the line and the reason.

    A node that was not reached replaces none that the graph has.
    """
    items = graphml_reader.read(
        [
            b"""<graphml><graph><node id="a"/><node id="b"/>
        <edge source="a" target="b"/><edge source="b" target="c"/>
        <node id="c"></graph></graphml>"""
        ]
    )

    assert [
        PutNode(key="a", label="a"),
        PutNode(key="b", label="b"),
        PutEdge("a", "b", "link"),
        IfAbsent(PutNode(key="c", label="c"), is_item=True),
        PutEdge("b", "c", "link"),
    ] == [next(items) for _ in range(5)]
    with pytest.raises(InvalidError, match="line 3: this is not well-formed"):
        next(items)


@pytest.mark.parametrize("encoding", ["utf-16", "utf-8"])
def test_other_encodings_are_read(encoding: str) -> None:
    """UTF-16 by its mark; and UTF-8 that only says that it is UTF-16."""
    document = (
        '<?xml version="1.0" encoding="UTF-16"?><graphml><node id="é"/></graphml>'
    )

    items = graphml_reader.read([document.encode(encoding)])

    assert [PutNode(key="é", label="é")] == list(items)
