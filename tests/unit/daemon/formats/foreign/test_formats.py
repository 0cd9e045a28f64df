"""Tables, mind maps and JSON of other programs give the result of a clean file."""

import json
import tracemalloc
from collections import deque
from contextlib import suppress
from itertools import repeat
from xml.sax.saxutils import quoteattr

import pytest
from hypothesis import given
from hypothesis import strategies as st

from crdt.errors import InvalidError
from crdt.graph.commands import ImportNode, PutBody, PutEdge, PutNode
from daemon.formats.foreign.whole_file import ReadOptions
from daemon.formats.formats import reader_of
from daemon.formats.records import RecordFailure

FORMATS = ("csv", "json", "canvas", "opml", "freemind")


class Read:
    """What a file becomes."""

    def __init__(self, name, content, encoding=""):
        reading = ReadOptions(encoding)
        content = content.encode() if isinstance(content, str) else content
        found = [*reader_of(name, reading).read([content[:3], content[3:]])]
        self.nodes = {e.key: e for e in found if isinstance(e, PutNode | ImportNode)}
        self.labels = sorted(each.label for each in self.nodes.values())
        self.bodies = [each.text for each in found if isinstance(each, PutBody)]
        self.failures = [e.place for e in found if isinstance(e, RecordFailure)]
        self.edges = [each for each in found if isinstance(each, PutEdge)]
        self.links = {
            (self.label(e.source), e.type, self.label(e.target)) for e in self.edges
        }
        self.remarks = " ".join(reading.remarks)

    def label(self, key):
        return self.nodes[key].label if key in self.nodes else key


@given(
    sign=st.sampled_from(",;\t|"),
    weight=st.sampled_from(["1234.5", "1234,5", "1.234,50", "1,234.5", "1 234,5"]),
    title=st.sampled_from(["", "Source and target, 2026\n\n", "sep=;\n", "Name\n"]),
    end=st.sampled_from(["\n", "\r\n", "\r"]),
    encoding=st.sampled_from(["utf-8", "utf-8-sig", "utf-16", "utf-16-le", "cp1252"]),
)
def test_a_table_is_the_same_however_it_is_saved(sign, weight, title, end, encoding):
    """Signs, numbers, titles, line ends and encodings change nothing."""
    rows = ["Source", " target", "Type", "Weight"], [], ["Töpfe", "007", "Undirected"]
    rows[2].append(f'"{weight}"')
    text = title + "".join(sign.join(row) + "\n" for row in rows)

    read = Read("csv", text.replace("\n", end).encode(encoding))

    assert read.edges == [PutEdge("Töpfe", "007", "link", 1234.5, {"directed": False})]
    assert ("header" in read.remarks) == bool(title)
    assert ("cp1252" in read.remarks) == (encoding == "cp1252")


def test_only_whole_columns_are_numbers():
    """One cell tells the decimal mark for its column; names stay text."""
    read = Read("csv", "Id;Label;size;zip;ok\n1;2,5;2,5;01067;TRUE\n2;b;1.200;10115;\n")

    assert read.labels == ["2,5", "b"]
    assert read.nodes["1"].metadata == {"size": 2.5, "zip": "01067", "ok": True}
    assert read.nodes["2"].metadata == {"size": 1200, "zip": "10115"}


@pytest.mark.parametrize(
    ("table", "value"),
    [
        ('Id,cost\n1,"12,500"\n', "12,500"),
        ("Id;cost\n1;12.500\n", "12.500"),
        ("Id\tcost\n1\t12,500\n", "12,500"),
        ("Id\tcost\n1\t12.500\n", "12.500"),
        ('Id,cost\n1,"12,500"\n2,0.5\n', 12500),
        ('Id,cost,rate\n1,"12,500",0.5\n', 12500),
        ("Id,cost\n1,12.500\n", 12.5),
        ("Id;cost\n1;12,500\n", 12.5),
    ],
)
def test_an_ambiguous_number_stays_text(table, value):
    """Unless another cell, or the separator of the file, tells the decimal mark."""
    read = Read("csv", table)

    assert read.nodes["1"].metadata["cost"] == value
    assert ("stays text" in read.remarks) == isinstance(value, str)


def test_a_doubtful_number_is_told():
    """So is a weight that is no number."""
    assert "1,234" in Read("csv", 'Source,Target,Weight\na,b,"1,234"\n').remarks
    assert "heavy" in Read("csv", "Source,Target,Weight\na,b,heavy\n").remarks


def test_a_sum_and_an_unclear_date_are_told():
    """Neither is taken for what it may not be."""
    read = Read("csv", "Id,Label,n,date\na,Total,2,01/02/2024\nTotal,,2,\n")

    assert [*read.nodes] == ["a"]
    assert "sum in line 3" in read.remarks
    assert "'date' of 'Total'" in read.remarks


def test_a_bad_row_costs_only_itself():
    """It is named by its line."""
    read = Read("csv", 'Id,Label\na,A\nb,B,more\na,Again\nc,C\nd,"open\n')

    assert read.labels == ["A", "C"]
    assert read.failures == ["line 3", "line 4", "line 6"]


@pytest.mark.parametrize(
    ("label", "encoding"),
    [
        ("Водяная мельница стоит возле реки", "cp1251"),
        ("水車は川のそばにあります", "cp932"),
        ("물레방아는 강 옆에 있습니다", "cp949"),
        ("我们的水车在河的旁边", "gbk"),
        ("Żółta łąka nad rzeką", "cp1250"),
        ("Příliš žluťoučký kůň", "cp1250"),
        ("Değirmen ırmağın yanında", "cp1254"),  # noqa: RUF001  # it is Turkish
        ("הטחנה עומדת ליד הנהר", "cp1255"),
        ("Müller-Straße 5 €", "cp1252"),
    ],
)
def test_a_code_page_is_guessed_and_told(label, encoding):
    """A sentence is enough."""
    read = Read("csv", f"Id,Label\na,{label}\n".encode(encoding))

    assert read.labels == [label]
    assert "--encoding" in read.remarks


def test_a_late_letter_in_utf_8_is_no_guess():
    """By default, chardet looks only at the first 200 kB."""
    read = Read("csv", ("Label\n" + f"{'a' * 200}\n" * 1100 + "Łódź\n").encode())

    assert (read.labels[-1], read.remarks) == ("Łódź", "")


@pytest.mark.parametrize("encoding", ["ibm850", "macintosh", "iso-8859-15"])
def test_a_declared_encoding_is_used(encoding):
    """Also one that would never be guessed."""
    body = '<opml><body><outline text="Mühle"/></body></opml>'
    text = f'<?xml version="1.0" encoding="{encoding}"?>{body}'

    read = Read("opml", text.encode(encoding))

    assert (read.labels[-1], read.remarks) == ("Mühle", "")


def test_a_named_encoding_is_used():
    """Nothing is guessed then. One column has no sign between cells."""
    read = Read("csv", "Label\nŁódź, Polska\n".encode("cp1250"), "cp1250")

    assert (read.labels, read.remarks) == (["Łódź, Polska"], "")


def test_a_table_without_a_header_is_refused():
    """The message says what is needed."""
    with pytest.raises(InvalidError, match="Source and Target"):
        Read("csv", ",A,B\nA,0,1\nB,1,0\n")


def test_an_outline_keeps_equal_topics_apart_and_their_keys():
    """A new topic gives no other one a new key."""

    def outline(first):
        return f"""<?xml version="1.0" encoding="ISO-8859-1"?><opml><head/><body>{first}
        <outline text="Töpfe & Co" _note="one&#10;two"><outline text="Clay"/>
        <outline text="Clay" created="Mon, 31 Oct 2005 18:21:33 GMT"/></outline>
        </body></opml>""".encode("latin-1")

    read = Read("opml", outline(""))

    assert read.labels == ["Clay", "Clay", "Töpfe & Co"]
    assert read.links == {("Töpfe & Co", "child", "Clay")}
    assert [each.metadata["order"] for each in read.edges] == [1, 2]
    assert read.nodes[read.edges[1].target].created_ms == 1130782893000
    assert read.bodies == ["one\ntwo"]
    assert read.nodes.keys() < Read("opml", outline('<outline text="a"/>')).nodes.keys()


def test_a_mind_map_has_its_rich_texts_notes_and_arrows():
    """A branch with a password is listed."""
    read = Read(
        "freemind",
        """<map><node ID="a"><richcontent TYPE="NODE"><html><head><style>p {}</style>
        </head><body><p>Red&nbsp;<b>kiln</b></p></body></html></richcontent>
        <node ID="b" TEXT="&#x4e2d;&#xd83d;&#xde00;" CREATED="1124560950701">
        <richcontent TYPE="NOTE"><html><body><p>one
        line</p><p>two</p></body></html></richcontent><attribute NAME="n" VALUE="1"/>
        <arrowlink DESTINATION="a" MIDDLE_LABEL="needs"/></node>
        <node ID="c" TEXT="Safe" ENCRYPTED_CONTENT="x"/></node></map>""",
    )

    assert read.links == {
        ("Red kiln", "child", "中😀"),
        ("Red kiln", "child", "Safe"),
        ("中😀", "needs", "Red kiln"),
    }
    assert read.bodies == ["one line\ntwo"]
    assert read.nodes["b"].created_ms == 1124560950701
    assert read.nodes["b"].metadata["n"] == "1"
    assert read.failures == ["line 7"]


@pytest.mark.parametrize(
    ("content", "cause"),
    [
        ("<!DOCTYPE x [<!ENTITY a 'b'>]><map/>", "DOCTYPE"),
        ("<map>" + "<node>" * 1000, "deeper"),
        ("<html/>", "neither"),
    ],
    ids=["entities", "deep", "other"],
)
def test_other_xml_is_refused(content, cause):
    """The cause is named."""
    with pytest.raises(InvalidError, match=cause):
        Read("freemind", content)


def test_a_canvas_has_its_groups_and_arrows():
    """A card is below the smallest group, and an arrow may point back."""

    def card(key, kind, size, **more):
        box = {"x": 0, "y": 0, "width": size, "height": size}
        return {"id": key, "type": kind, **box, **more}

    nodes = [
        card("i", "group", 50, label="Inner"),
        card("o", "group", 99, label="Outer"),
        card("t", "text", 9, text="# Kiln\n\nHot."),
        card("f", "file", 200, file="notes/Clay.md"),
    ]
    arrow = {"fromNode": "t", "toNode": "f", "fromEnd": "arrow", "toEnd": "none"}

    read = Read("canvas", json.dumps({"nodes": nodes, "edges": [arrow]}))

    assert read.links == {
        ("Outer", "child", "Inner"),
        ("Inner", "child", "Kiln"),
        ("Clay", "link", "Kiln"),
    }
    assert read.bodies == ["# Kiln\n\nHot."]


@pytest.mark.parametrize("name", ["json", "jsonl"])
def test_an_array_is_the_same_as_its_lines(name):
    """Also in a file that is called JSON Lines."""
    objects = [{"key": "a"}, {"text": "b", "n": 1}, {"from": "a", "to": "c"}]
    lines = Read("jsonl", "\n".join(map(json.dumps, objects)))

    array = Read(name, json.dumps(objects, indent=2))

    assert (array.nodes, array.edges) == (lines.nodes, lines.edges)
    assert array.labels == ["a", "b"]


def test_objects_of_other_programs():
    """Children and links become edges; what is neither is listed."""
    roam = [{"title": "Kiln", "children": [{"string": "Hot", "uid": "b"}]}, {"x": 1}, 5]
    graph = {"nodes": [{"id": 0, "name": "A"}], "links": [{"source": 0, "target": 0}]}

    assert Read("json", json.dumps(roam)).links == {("Kiln", "child", "Hot")}
    assert Read("json", json.dumps(roam)).failures == ["item 2", "item 3"]
    assert Read("json", json.dumps(graph)).links == {("A", "link", "A")}


@pytest.mark.parametrize("name", ["created_at", "date", "timestamp"])
def test_a_line_with_only_a_text_keeps_its_date(name):
    """Its key is still good only within its file."""
    line = {"text": "Frost", name: "2020-01-02T03:04:05Z"}

    (node,) = Read("jsonl", json.dumps(line)).nodes.values()

    assert (node.created_ms, node.is_item) == (1577934245000, True)


@pytest.mark.parametrize("name", FORMATS)
def test_a_file_without_end_is_refused(name):
    """No more than the limit is read."""
    with pytest.raises(InvalidError, match="64 MiB"):
        next(reader_of(name, ReadOptions()).read(repeat(b" " * 2**20)))


@pytest.mark.parametrize(
    ("written", "label"),
    [
        ("Order <b>seed</b> &amp; onions", "Order seed & onions"),
        ('<a href="https://x.org/?a&amp;b>">Mill</a>,<br/>weir', "Mill, weir"),
        ('<span class="colored c-red">List<String></span>', "List<String>"),
        ("a &lt;b&gt; c", "a <b> c"),
        ("use <b> for bold, if a < b", "use <b> for bold, if a < b"),
        ("a\x0b\x00 b", "a b"),
        ("?a=1&copy=2", "?a=1&copy=2"),
    ],
)
def test_html_in_an_outline_becomes_readable(written, label):
    """What only looks like HTML stays."""
    text = quoteattr(written)
    # In so short a file of ASCII alone, two NUL characters would suggest UTF-16.
    head = "<opml><head><title>Töpfe</title></head>"
    read = Read(
        "opml", f"{head}<body><outline text={text} _note={text}/></body></opml>"
    )
    (node,) = read.nodes.values()

    assert node.label == label
    assert read.bodies[0].split()[-1] == label.split()[-1]
    assert set(node.metadata.get("links", ())) == (
        {"https://x.org/?a&b>"} if "href" in written else set()
    )


def test_clones_summaries_and_tags_of_freeplane():
    """No topic is left without its text."""
    read = Read(
        "freemind",
        """<map><node ID="w" TEXT="Week">
        <node ID="m" TEXT="Monday"><arrowlink DESTINATION="c2"/>
          <node ID="h" TEXT="Hens" TAGS="Farm::small animals&#xa;daily">
          <node ID="e" TEXT="Eggs"/></node></node>
        <node ID="f" TEXT="Friday">
          <node ID="c1" TREE_ID="h"><node ID="c2" CONTENT_ID="e"/></node></node>
        <node ID="c3" CONTENT_ID="m"><node ID="r" TEXT="Rest"/></node>
        <node ID="s" TEXT=""><hook NAME="SummaryNode"/><node ID="b" TEXT="Busy"/></node>
        </node></map>""",
    )

    assert {(e.source, e.target) for e in read.edges if e.type == "child"} == {
        *(("w", each) for each in ("m", "f", "c3", "b")),
        *(("m", "h"), ("f", "h"), ("h", "e"), ("c3", "r")),
    }
    assert read.label("c3") == "Monday"
    assert {each for each in read.links if each[1] != "child"} == {
        ("Monday", "link", "Eggs"),
        ("Hens", "tagged", "tag:daily"),
        ("Hens", "tagged", "tag:farm/small-animals"),
        ("tag:farm/small-animals", "tagged", "tag:farm"),
    }


def test_json_keeps_id_title_and_text():
    """A repeated id costs no text. In JSON Lines, keys stay as they were."""
    objects = [
        {"id": "a", "title": "Loom", "text": "Strung"},
        {"id": 2, "title": "Flax", "text": "Sown"},
        {"id": "a", "title": "Wool", "text": "Spun"},
    ]
    read = Read("json", json.dumps([*objects, {"source": "a", "target": 2}]))
    lines = Read("jsonl", "\n".join(map(json.dumps, objects)))

    assert read.links == {("Loom", "link", "Flax")}
    assert read.labels == lines.labels == ["Flax", "Loom", "Wool"]
    assert read.bodies == lines.bodies == ["Strung", "Sown", "Spun"]
    assert [each.metadata["id"] for each in lines.nodes.values()] == ["a", 2, "a"]


@pytest.mark.parametrize(
    ("text", "targets"),
    [
        ("[[Rye]], #Oats and [so]([[Rye]])", {"Rye", "Oats"}),
        ("#[[Dark [[Rye]]]]", {"Dark [[Rye]]", "Rye"}),
        ("Oats:: two cups, as in ((b2))", {"Oats", "Soak"}),
        ("`[[Rye]]` ```\n#Oats``` https://x.org/#Oats", set()),
        ("[[Barley]]", set()),
    ],
)
def test_links_of_roam_become_edges(text, targets):
    """Those that lead out of the file are counted."""
    pages = [
        {"title": "Bread", "children": [{"string": text, "uid": "b1"}]},
        {"title": "Rye", "children": [{"string": "Soak", "uid": "b2"}]},
        {"title": "Oats", "uid": "p3"},
        {"title": "Dark [[Rye]]"},
    ]
    read = Read("json", json.dumps(pages))

    assert {read.label(e.target) for e in read.edges if e.source == "b1"} == targets
    assert ("Dark [[Rye]]", "link", "Rye") in read.links
    assert ("no edge: 1" in read.remarks) == ("Barley" in text)


@pytest.mark.parametrize(
    ("name", "start", "repeated", "end"),
    [
        ("opml", b"<opml>", b"&", b"</opml>"),
        ("freemind", b"<map>", b"&#x4e2d;", b"</map>"),
        ("csv", b"Id,Label\na,b\n", b",", b""),
        ("csv", b"Id,Label\na,b\n", b"ab,", b""),
        ("jsonl", b'{"key":"a","b":[', b"[],", b"[]]}"),
        ("json", b"[", b"[],", b"[]]"),
        ("json", b'{"nodes":[', b"1,", b"1]}"),
        ("json", b'[{"id":"a","b":[', b"{},", b"NaN]}]"),
    ],
)
def test_a_small_file_cannot_take_much_memory(name, start, repeated, end, monkeypatch):
    """At most ten times its size."""
    monkeypatch.setattr("daemon.formats.json_size.FREE_VALUES", 0)
    size = 100_000 if name.startswith("json") else 1_000_000
    content = start + repeated * (size // len(repeated)) + end
    reader = reader_of(name, ReadOptions())
    tracemalloc.start()
    try:
        with suppress(InvalidError):
            deque(reader.read([content]), maxlen=0)
        peak = tracemalloc.get_traced_memory()[1]
    finally:
        tracemalloc.stop()

    assert peak < 10 * len(content)


def test_separators_in_a_text_are_no_cells_or_values():
    """The limits count only what takes memory. A row past them costs only itself."""
    commas = "," * 300_000
    table = Read("csv", f'Id,Text\na,"{commas}\n{commas}"\nb{commas}\nc,d\n')
    array = Read("json", json.dumps([{"id": "a", "text": f'"{commas}'}]))

    assert ([*table.nodes], table.failures) == (["a", "c"], ["line 4"])
    assert array.bodies == [f'"{commas}']


def test_json_that_only_python_reads(monkeypatch):
    """It is not refused for the number of its values, although they are dense."""
    monkeypatch.setattr("daemon.formats.json_size.FREE_VALUES", 10)
    odd = '{"id":%d,"label":"NaN \\ud83d \\"I\\"\t",'
    odd += '"a":NaN,"b":-Infinity,"c":-1,"d":[1,2]}'
    read = Read("json", f"[{','.join(odd % each for each in range(9))}]")

    assert read.labels == ['NaN \ufffd "I"\t'] * 9
    assert read.nodes["8"].metadata == {"a": "nan", "b": "-inf", "c": -1, "d": [1, 2]}
    with pytest.raises(InvalidError, match="line 2"):
        Read("json", '[{"id":"a"},\n{"id":Nothing}]')
