"""Mind maps by the API and the command line."""

from daemon.formats import tar
from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import Api, node_path, serving, wait_until
from tests.support.daemons.device_groups import devices, start, wait_in_step
from tests.support.daemons.mind_maps import edit, move, new_map, outline
from tests.support.daemons.watching import document, watching


def test_edits_show_in_order_and_are_undone_one_by_one(daemon):
    """Each request is one step, and undo and redo go through every tree."""
    api = daemon.api
    key = new_map(api, "rc", "ra", "rb", "ad")
    first = {"op": "add", "key": key("e"), "label": "e", "parent": key("r")}
    requests = [
        ([first | {"after": None}], "re rc ra ad rb"),
        ([move(key, "b", "r", "r", "e")], "re rb rc ra ad"),
        ([move(key, "a", "r", "c"), move(key, "e", "r", "a", "x")], "rb rc ca ad ae"),
        ([move(key, "a", "c", "r", "b")], "rb ra ad ae rc"),
        ([{"op": "rename", "key": key("c"), "label": "C"}], "rb ra ad ae rC"),
        ([{"op": "delete", "key": key("a"), "from": key("r")}], "rb rC"),
    ]
    done = []
    for edits, expected in requests:
        before = outline(api, key)
        done.append((edit(api, key, *edits).document["step"], before))
        assert outline(api, key) == expected
        assert edit(api, key, *edits).document == {"step": None}
    for _ in range(3):  # undo all, redo all, and undo that
        undone = []
        for step, before in reversed(done):
            present = outline(api, key)
            answer = api.request("POST", "/v1/undo", {"step": step})
            undone.append((answer.document["redo"], present))
            assert outline(api, key) == before
            assert api.request("POST", "/v1/undo", {"step": step}).status == 409
        done = undone


def test_a_refused_edit_leaves_out_all_edits(daemon):
    """A cycle, a missing node, a taken key or a bad label changes nothing."""
    api = daemon.api
    key = new_map(api, "ra", "ab", "rc")
    good = move(key, "c", "r", "b")
    refused = [
        (move(key, "a", "r", "c"), 422),
        (move(key, "a", "r", "a"), 422),
        ({"op": "attach", "key": key("r"), "parent": key("b")}, 422),
        (move(key, "b", "c", "r"), 409),
        (move(key, "x", "r", "a"), 404),
        ({"op": "add", "key": key("b"), "label": "b", "parent": key("r")}, 409),
        ({"op": "rename", "key": key("b"), "label": " "}, 422),
    ]
    for bad, status in refused:
        assert edit(api, key, good, bad).status == status, bad
    assert outline(api, key) == "ra ab rc"


def test_an_idempotency_key_repeats_the_step(daemon):
    """A repeated request gets the first answer."""
    key = new_map(daemon.api, "ra", "rb")
    named = {"Idempotency-Key": key("once")}
    answers = [
        edit(daemon.api, key, move(key, "b", "r", "a"), headers=named).document
        for _ in range(2)
    ]
    assert answers[0] == answers[1] != {"step": None}


def test_notes_and_shared_nodes_outlive_their_branch(daemon):
    """They only lose their edge, and keep their children. Other edges are links."""
    api = daemon.api
    key = new_map(api, "ra", "rb", "as", "st", "au", "bn", "nm")
    vault = b"".join(tar.write([tar.ArchivedFile("Note.md", b"A file.")]))
    query = {"format": "markdown", "file": "vault"}
    api.request("POST", "/v1/import", query=query, content=vault)
    api.put_edge(key("b"), key("s"))
    api.put_edge(key("u"), "Note")
    api.put_edge(key("t"), key("r"), type="see", metadata={"label": "why"})
    edit(api, key, {"op": "delete", "key": key("n"), "from": key("b")})
    api.put_node(key("o"), "o")
    edit(api, key, {"op": "attach", "key": key("o"), "parent": key("u")})
    found = api.get(f"/v1/mind-maps/{key('r')}")
    assert [e["label"] for e in found["topics"] if e["is_note"]] == ["Note", "o"]
    assert found["links"] == [
        {"from": key("b"), "to": key("s"), "type": "child", "label": None},
        {"from": key("t"), "to": key("r"), "type": "see", "label": "why"},
    ]
    above = api.get(f"/v1/mind-maps/{key('u')}")["parent"]
    assert above == {"key": key("a"), "label": "a"}

    edit(api, key, {"op": "delete", "key": key("a"), "from": key("r")})

    assert outline(api, key) == "rb bs st"
    keys = [*map(key, "aunmo"), "Note"]
    statuses = [api.request("GET", node_path(each)).status for each in keys]
    assert statuses == [404, 404, 404, 404, 200, 200]


def test_a_program_sees_and_changes_only_its_scope(daemon):
    """A node outside is not in its map, cannot be named, and is not deleted."""
    api = daemon.api
    key = new_map(api, "ra", "ah", "hb")
    api.request("PATCH", node_path(key("h")), {"type": "diary"})
    content = {"name": key("p"), "write": True, "types": ["thought", "topic"]}
    token = api.request("POST", "/v1/programs", content).document["token"]
    program = Api(api.port, token)

    assert outline(program, key) == "ra"
    assert edit(program, key, move(key, "h", "a", "r")).status == 404
    assert edit(program, key, move(key, "b", "h", "r")).status == 409
    delete = {"op": "delete", "key": key("a"), "from": key("r")}
    assert edit(program, key, delete, headers={"Idempotency-Key": "1"}).status == 200
    assert [api.request("GET", node_path(key(e))).status for e in "ahb"] == [
        404,
        200,
        200,
    ]


def test_the_command_line_has_the_same_order(daemon):
    """New and moved children come last, and `tree` prints and exports that order."""
    api, run = daemon.api, CommandLine(daemon.home).run
    key = new_map(api, "rz", "ry", "yx")
    edit(api, key, move(key, "y", "r", "r"))
    run("add", "w", "--key", key("w"), "--parent", key("r"))
    thought = {"text": "v", "key": key("v"), "parent": key("r"), "body": "Why."}
    api.request("POST", "/v1/thoughts", thought)
    run("move", key("x"), key("z"), "--parent", key("r"))

    assert outline(api, key) == "ry rw rv rx rz"
    lines = run("tree", key("r")).stdout.splitlines()
    assert "".join(line.split()[0] for line in lines) == "rywvxz"
    assert run("tree", key("r"), "--format", "markdown").stdout == (
        "- r\n  - y\n  - w\n  - v\n    > Why.\n  - x\n  - z\n"
    )
    assert '_note="Why."' in run("tree", key("r"), "--format", "opml").stdout
    assert run("tree", key("r"), "--format", "opml", "--depth", "2").exit_code == 2


def test_topics_get_files_only_for_texts(tmp_path):
    """They take no links from notes, and editing their files keeps the map."""
    notes = tmp_path / "notes"
    (notes / "far").mkdir(parents=True)
    (notes / "far" / "b.md").write_text("The note.")
    (notes / "Index.md").write_text("[[b]] [[c]]")
    with serving(tmp_path / "home") as daemon:
        api = daemon.api
        key = new_map(api, "ra", "ad", "ac", "ab", "ae")
        folder = {"path": str(notes), "new_thoughts": True}
        assert api.request("POST", "/v1/notes-folders", folder).status < 300
        for name in "dea":
            api.request("PUT", node_path(key(name), "/body"), content=b"Text.")
        wait_until(lambda: all((notes / f"{name}.md").exists() for name in "dea"))
        edit(api, key, move(key, "e", "a", "a"), move(key, "d", "a", "r", "a"))
        wait_until(lambda: "[[d]]" not in (notes / "a.md").read_text())
        with (notes / "a.md").open("a") as file:
            file.write(" More.")
        wait_until(
            lambda: b"More" in api.request("GET", node_path(key("a"), "/body")).content
        )

        assert outline(api, key) == "ra ae ac ab rd"
        names = {each.stem for each in notes.glob("*.md")}
        assert names - {"r", key("r")} == {"Index", *"dea"}
        api.request("PUT", node_path(key("b"), "/body"), content=b"A topic.")
        wait_until(lambda: [*notes.glob("b*.md")])
        (notes / "Index.md").write_text("[[b]] [[c]] again")
        wait_until(
            lambda: b"again" in api.request("GET", "/v1/nodes/Index/body").content
        )
        links = api.get("/v1/edges", **{"from": "Index"})["items"]
        assert {each["to"] for each in links} == {"far/b", "c"}


def test_two_daemons_end_with_one_tree(tmp_path):
    """A reorder is told on the other device, and moves made apart lose no topic."""
    with devices(tmp_path, "laptop", "phone") as (laptop, phone):
        key = new_map(laptop.api, "ra", "rb", "rc", "rd", "de")
        wait_in_step(laptop, phone)
        with watching(phone.api) as watcher:
            edit(laptop.api, key, move(key, "b", "r", "r"))
            told = next(e for e in watcher.events if e.type == "edge.changed")
        assert document(told)["to"] == key("b")
        assert outline(phone.api, key) == "rb ra rc rd de"
        phone.stop()
        edit(laptop.api, key, move(key, "a", "r", "b"), move(key, "c", "r", "a"))
        edit(laptop.api, key, {"op": "delete", "key": key("d"), "from": key("r")})
        laptop.stop()
        start(phone)
        edit(phone.api, key, move(key, "b", "r", "a"), move(key, "c", "r", "e"))
        start(laptop)

        wait_until(lambda: outline(laptop.api, key) == "rb ba rd de ec")
        wait_in_step(laptop, phone)
        assert outline(phone.api, key) == outline(laptop.api, key) == "rb ba rd de ec"
