"""One text gets the same edges, by whatever way it comes into the graph."""

import pytest

from tests.compat.programs import TODAY, ask
from tests.support.daemons.daemons import node_path, wait_until

TEXT = (
    "See [[Mill]], [[mill|it]], [it](Mill.md), `[[code]]` and [[Nowhere]] #wood/oak\n"
)
KNOWN = {("link", "mill", 3), ("tagged", "tag:wood/oak", 1)}
ALL = {*KNOWN, ("link", "Nowhere", 1)}


@pytest.fixture(autouse=True)
def _mill(api):
    """Give each test the thought Mill, and take away what it adds."""
    api.put_node("mill", "Mill")
    yield
    keys = [each["key"] for each in api.get("/v1/nodes", limit=100)["items"]]
    api.batch({"op": "delete_node", "key": key} for key in keys if key != "mill")


def edges_of(api, key):
    """Return type, target and weight of the edges that begin at a node."""
    found = api.get("/v1/edges", **{"from": key})["items"]
    assert all(each["metadata"] == {} for each in found)
    return {(each["type"], each["to"], each["weight"]) for each in found}


def by_folder(daemon, tmp_path):
    (tmp_path / "kept.md").write_text(TEXT)
    ask(daemon, "POST", "/v1/notes-folders", {"path": str(tmp_path), "source": "kept"})
    wait_until(lambda: daemon.api.request("GET", node_path("kept")).status == 200)
    return "kept"


def by_import(daemon, tmp_path):
    (tmp_path / "read.md").write_text(TEXT)
    TODAY.run(daemon.home, "import", tmp_path)
    return "read"


def by_text_of_a_note(daemon, tmp_path):
    (tmp_path / "changed.md").write_text("[[Other]] #other\n")
    TODAY.run(daemon.home, "import", tmp_path)
    daemon.api.batch([{"op": "put_body", "key": "changed", "text": TEXT}])
    wait_until(lambda: daemon.api.request("GET", node_path("Other")).status == 404)
    return "changed"


def by_daily_note(daemon, _):
    return ask(daemon, "POST", "/v1/daily-notes", {"day": "2031-01-05", "body": TEXT})[
        "key"
    ]


def by_new_thought(daemon, _):
    return ask(daemon, "POST", "/v1/thoughts", {"text": "A", "body": TEXT})["node"][
        "key"
    ]


def by_one_line(daemon, _):
    return ask(daemon, "POST", "/v1/thoughts", {"text": TEXT.strip()})["node"]["key"]


def by_add(daemon, _):
    TODAY.run(daemon.home, "add", "-", "--key", "added", typed=f"#wood/oak\n{TEXT}")
    return "added"


def by_edit(daemon, _):
    daemon.api.put_node("edited")
    TODAY.run(daemon.home, "edit", "edited", "--body-file", "-", typed=TEXT)
    return "edited"


def by_put(links):
    def put(daemon, _):
        key, query = f"put-{links}", {"links": links} if links else {}
        daemon.api.put_node(key)
        ask(daemon, "PUT", node_path(key, "/body"), content=TEXT.encode(), query=query)
        return key

    return put


@pytest.mark.parametrize(
    ("way", "wanted"),
    [
        (by_import, ALL),
        (by_text_of_a_note, ALL),
        (by_daily_note, ALL),
        (by_new_thought, ALL),
        (by_edit, ALL),
        (by_put("all"), ALL),
        (by_one_line, KNOWN),
        (by_add, KNOWN),
        (by_put("existing"), KNOWN),
        (by_put(""), set()),
        (by_folder, ALL),
    ],
)
def test_a_text_gets_the_edges_that_the_manual_lists(daemon, tmp_path, way, wanted):
    """Only the placeholder depends on the route, see docs/reference/links.md."""
    key = way(daemon, tmp_path)

    assert edges_of(daemon.api, key) == wanted


def test_a_note_is_found_by_the_name_of_its_file(daemon, tmp_path):
    """Before notes that have the name as their title, also after it was moved."""
    (tmp_path / "deep").mkdir()
    (tmp_path / "deep/first.md").write_text("---\ntitle: Pictures\n---\nOf notes.\n")
    (tmp_path / "other.md").write_text("# Graph view\n")
    TODAY.run(daemon.home, "import", tmp_path)
    (tmp_path / "deep/first.md").rename(tmp_path / "deep/Graph view.md")
    TODAY.run(daemon.home, "import", tmp_path)

    for name in "Graph view", "graph view.md":
        hits = daemon.api.get("/v1/search", q=name, mode="text")["items"]
        assert hits[0]["node"]["key"] == "deep/first"
    offered = daemon.api.get(node_path("mill", "/completions"), q="Graph view")["items"]
    assert [each["name"] for each in offered] == ["Graph view", "other"]


def test_an_undo_takes_back_a_text_with_its_edges(daemon):
    """They are no step of their own."""
    daemon.api.put_node("undone")
    for text in TEXT, "[[Other]]":
        TODAY.run(daemon.home, "edit", "undone", "--body-file", "-", typed=text)

    TODAY.run(daemon.home, "undo", "--yes")

    assert edges_of(daemon.api, "undone") == ALL
    assert daemon.api.request("GET", node_path("Other")).status == 404
