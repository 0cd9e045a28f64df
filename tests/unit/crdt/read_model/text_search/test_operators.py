"""Operators stay within their limits, and within the scope of a reader."""

import pytest

from crdt.graph.commands import PatchNode, PutBody, PutNode
from crdt.graph.scope import NodeScope
from crdt.read_model.scoped_reader import ScopedReader
from crdt.read_model.text_search import filters
from crdt.read_model.text_search.note_passages import passages_of
from crdt.read_model.text_search.operators import parse_query
from crdt.read_model.text_search.regular_expressions import compiled, translated
from tests.unit.crdt.read_model.test_graph_reader import running
from tests.unit.crdt.read_model.text_search.test_search import hits, keys, write


@pytest.fixture
def home():
    with running() as opened:
        yield opened


def matching(reader, text):
    return reader.matching(parse_query(text).condition)


def test_a_former_name_hides_nothing(home):
    """The key keeps it. Nor do type and network count."""
    home.write(PutNode("ferry", "Ferry", "plan", network="travel"))
    home.write(PatchNode("ferry", label="Crossing"))

    assert keys(home, "crossing -ferry -plan -travel") == ["ferry"]
    assert keys(home, '"ferry" OR "plan" OR "travel"') == []


@pytest.mark.parametrize(
    ("query", "shown", "line"),
    [
        ("task-todo:call", "<mark>call</mark> Bo", 4),
        ('task-done:""', "call Ada", 3),
        (r"/<\d+/", "Call at <mark>&lt;10</mark> &amp; wait.", 1),
    ],
)
def test_the_excerpt_is_what_the_operator_matched(home, query, shown, line):
    """Not the first place that has the word."""
    write(home, jobs="Call at <10 & wait.\n\n- [x] call Ada\n- [ ] call **Bo**")

    (hit,) = hits(home, query)

    assert (hit.highlight, hit.excerpt.location.line) == (shown, line)


def test_a_note_without_tasks_is_read_again_only_after_a_change(home, monkeypatch):
    """A new task is found at once, in the text and in a property."""
    write(home, jobs="- [ ] sail", plain="Calm.", done="- [x] sail", other="Wind.")
    assert keys(home, "task-todo:/sail/") == ["jobs"]
    read, read_node = [], filters.read_node
    monkeypatch.setattr(
        filters, "read_node", lambda *e: read.append(e) or read_node(*e)
    )

    device = home.device
    with ScopedReader(device.database, device.replica.index, NodeScope()) as reader:
        matching(reader, "task-todo:/sail/")
    assert len(read) == 1

    home.write(PutBody("plain", "- [ ] sail"))
    home.write(PatchNode("other", metadata={"plan": "soon\n- [ ] sail"}))
    assert sorted(keys(home, "task-todo:/sail/")) == ["jobs", "other", "plain"]
    assert keys(home, "-task-todo:/sail/") == ["done"]


def test_paths_that_were_tested_in_time_are_kept(home, monkeypatch):
    """The newest are tested first."""
    names = "a.png", "a" * 200 + "!", "aa"
    home.write(*(PutNode(f"f{n}", name, "file") for n, name in enumerate(names)))
    monkeypatch.setattr(filters, "MAX_SECONDS", 0.3)

    found = matching(home.reader, "file:/^(a|aa)+$/")

    assert (len(found.numbers), found.is_complete) == (1, False)


def test_an_expression_that_backtracks_is_stopped(home, monkeypatch):
    """A note that was not tested is no hit, even of the negation."""
    write(home, hard="a" * 5000 + "!")
    monkeypatch.setattr(filters, "MAX_SECONDS", 0.05)

    for query in ("/^(a|aa)+$/", "-/^(a|aa)+$/"):
        found = matching(home.reader, query)
        assert not found.is_complete
        assert not found.is_complete_by_words
        assert keys(home, query) == []


def test_notes_with_the_words_are_tested_among_too_many_others(home, monkeypatch):
    """Only the search by meaning can then miss some."""
    home.write(*(PutNode(f"n{n}", f"Day {n}", "note") for n in range(9)))
    home.write(PutNode("wanted", "Meeting", "note"))
    monkeypatch.setattr(filters, "MOST_WITHOUT_WORDS", 5)

    for query in ("meeting -note", "meeting -/note/"):
        found = matching(home.reader, query)
        assert (found.is_complete, found.is_complete_by_words) == (False, True)
        assert keys(home, query) == ["wanted"]


def test_a_scope_hides_texts_from_all_operators(home):
    """Neither hits nor a remark tell of other notes."""
    home.write(PutNode("open", "Goats", "task"), PutNode("diary", "Diary"))
    home.write(PatchNode("diary", metadata={"mood": 3}), PutBody("diary", "- [ ] sail"))
    device, scope = home.device, NodeScope(types=("task",))
    with ScopedReader(device.database, device.replica.index, scope) as reader:
        for query in ("/sail/", "task:sail", 'task:""', "content:sail", "[mood:>1]"):
            assert keys(home, query) == ["diary"]
            assert matching(reader, query) == filters.MatchingNodes(numbers=[])


@pytest.mark.parametrize(
    ("source", "text", "matches"),
    [
        (r"^b$", "a\nB\nc", True),
        (r"\d", "\u0663", False),
        (r"^[\w-]+$", "é", False),
        (r"caf\b", "café", True),
        (r"^[\w-.]+@", "a-b.c@d", True),
        (r"[.-\d]|[\s-x]", "/ab", False),
        (r"^b$", "a\nb\r\nc", True),
        (r"b.$", "a\nb\r\nc", False),
        ("É", "é", True),
        ("a[^]b", "a\nb", True),
        ("a[]", "a", False),
        ("a{e<=1}", "b", False),
        ("[[:alpha:]]", "b", False),
        (r"(?<x>.)\k<x>\/\u0041", "oo/a", True),
    ],
)
def test_expressions_mean_what_they_do_in_javascript(source, text, matches):
    """The library would read most of these otherwise."""
    pattern = compiled(translated(source), matches_case=False)

    assert bool(pattern.search(text)) == matches


@pytest.mark.parametrize(
    "source",
    [
        *("(a", "a)", "*a", "a++", "(?x)a", "(?R)", r"\p{L}", r"\2", "[z-a]"),
        *("a{999999999}", "((a{99}){99}){99}", "(" * 18 + "a" + ")+" * 18),
    ],
)
def test_other_expressions_are_refused(source):
    """The last three would take the library much memory to compile."""
    with pytest.raises(ValueError, match=r"."):
        translated(source)


@pytest.mark.parametrize(
    ("kind", "text", "passages"),
    [
        ("block", "a\nb\n\nc\n# d\ne", ["a\nb", "c", "# d", "e"]),
        ("block", "- a\n  b\n  - c\n> d", ["- a\n  b", "  - c", "> d"]),
        ("block", "````\n```\n\n````\na", ["````\n```\n\n````", "a"]),
        ("section", "a\n\nb\n===\nc\n\n---\n#d", ["a", "b\nc\n#d"]),
        ("task", "- [ ] a\r\n\t* [?] b\r\n- [c](d)\r\n[ ] e", ["a", "b"]),
        ("task-todo", "> ```\n> - [ ] a\n\n- [ ]\n- [x] b", [""]),
    ],
)
def test_markdown_is_split_into_passages(kind, text, passages):
    """Code is neither a heading nor a task."""
    assert [*passages_of(kind, text)] == passages
