"""Programs work with notes in folders, and learn no name outside their scope."""

from collections.abc import Iterator
from itertools import count
from pathlib import Path
from typing import NamedTuple

import pytest

from tests.support.daemons.daemons import Api, node_path, serving, wait_until
from tests.support.replicas.replicas import scratch_folder
from tests.system.test_programs import add_program

FILES = {
    ".obsidian/daily-notes.json": '{"folder": "Days", "format": "YYYY/DD.MM.YY"}',
    "Inbox/Mill.md": "The [[Weir]] drives it. #water\n",
    "Inbox/Sub/Weir.md": "It holds.\n",
    "Inboxes/SECRET neighbour.md": "Its folder only begins like the other.\n",
    "SECRET/SECRET diary.md": "I saw the [[Weir]]. #water #SECRET\n",
    "SECRET/Plan.md": "Hidden.\n",
    "Days/2031/04.01.31.md": "SECRET day\n",
}
NUMBERS = count()


class Vault(NamedTuple):
    """A daemon, and its notes folder."""

    api: Api
    path: Path

    def program(self, **fields) -> Api:
        return add_program(self.api, f"app{next(NUMBERS)}", **fields)[0]

    def write(self, path, text):
        """Write a file, and return the key of its node."""
        (self.path / path).parent.mkdir(parents=True, exist_ok=True)
        (self.path / path).write_text(text)
        wait_until(lambda: self.api.get("/v1/named", name=f"notes/{path}")["keys"])
        return self.api.get("/v1/named", name=f"notes/{path}")["keys"][0]

    def has(self, path, text):
        file = self.path / path
        wait_until(lambda: file.exists() and file.read_text() == text)

    def targets(self, key):
        return {e["to"] for e in self.api.get("/v1/edges", **{"from": key})["items"]}


@pytest.fixture(scope="module")
def vault() -> Iterator[Vault]:
    with scratch_folder() as folder, serving(folder / "home") as daemon:
        found = Vault(daemon.api, folder / "notes")
        for path, text in FILES.items():
            (found.path / path).parent.mkdir(parents=True, exist_ok=True)
            (found.path / path).write_text(text)
        found.api.request("POST", "/v1/notes-folders", {"path": str(found.path)})
        backlinks = node_path("Inbox/Sub/Weir", "/backlinks")
        wait_until(
            lambda: found.api.request("GET", backlinks).document.get("total") == 2
        )
        wait_until(lambda: found.api.get("/v1/daily-notes/template").get("format"))
        found.api.request("POST", "/v1/tree/folders", {"path": "notes/SECRET empty"})
        yield found


def listed(program, below, tree="folder"):
    items = program.get("/v1/tree", tree=tree, below=below)["items"]
    return {each["name"]: each["count"] for each in items}


def test_a_folder_is_listed_and_counted_alone(vault):
    """`Inboxes` only begins like `Inbox`. A granted folder shows before it exists."""
    program = vault.program(folders=["notes/Inbox", "notes/Later"])

    assert listed(program, "") == {"notes": 2}
    assert listed(program, "notes") == {"Inbox": 2, "Later": 0}
    assert listed(program, "notes/Inbox") == {"Sub": 1, "Mill": 0}
    assert listed(program, "notes/SECRET") == listed(program, "", "tag") == {}
    assert listed(program, "tag:water", "tag") == {}
    assert program.get("/v1/tree/folders")["items"] == [
        "notes",
        "notes/Inbox",
        "notes/Inbox/Sub",
        "notes/Later",
    ]
    assert listed(vault.program(), "notes")["SECRET empty"] == 0
    assert listed(vault.program(types=["clip"]), "") == {}


def test_children_outside_the_scope_are_not_counted(vault):
    """Nor does a hidden parent lead to a visible child."""
    for key, kind in (("top", "task"), ("shown", "task"), ("SECRET child", "diary")):
        vault.api.put_node(key, key, type=kind)
    for child in ("shown", "SECRET child"):
        vault.api.put_edge("top", child)
    vault.api.put_edge("SECRET child", "shown")
    program = vault.program(types=["task"])

    assert listed(program, "", "parent") == listed(program, "", "unfiled") == {"top": 1}
    assert listed(program, "top", "parent") == {"shown": 0}
    assert listed(program, "SECRET child", "parent") == {}


def test_notes_are_found_only_within_the_scope(vault):
    """By name, by a near miss, as backlinks, and by tag."""
    program = vault.program(folders=["Inbox"])

    for name in ("weir", "Inbox/Sub/Weir.md", str(vault.path / "Inbox/Sub/Weir.md")):
        assert program.get("/v1/named", name=name)["keys"] == ["Inbox/Sub/Weir"]
    for name in ("Plan", "SECRET/Plan", "SECRET/Plan.md", "SECRET diar"):
        assert program.get("/v1/named", name=name) == {"keys": [], "similar": []}
    assert program.get("/v1/named", name="Milll")["similar"] == ["Mill"]
    backlinks = program.get(node_path("Inbox/Sub/Weir", "/backlinks"))
    assert [each["node"]["key"] for each in backlinks["items"]] == ["Inbox/Mill"]
    assert backlinks["total"] == 1
    hits = program.get("/v1/search", q="tag:water", mode="text")["items"]
    assert [each["node"]["key"] for each in hits] == ["Inbox/Mill"]


@pytest.mark.parametrize(
    ("given", "granted"),
    [
        ("notes", "notes"),
        ("inbox/sub/", "notes/Inbox/Sub"),
        ("notes/INBOX/New", "notes/Inbox/New"),
        ("{vault}/Inbox", "notes/Inbox"),
        ("{vault}", "notes"),
        ("/elsewhere", None),
        ("notes/../x", None),
        ("notes/Inbox/Mill.md", None),
    ],
)
def test_a_granted_folder_is_spelled_as_in_the_tree(vault, given, granted):
    """What is no folder of a notes folder is refused."""
    asked = {"name": f"app{next(NUMBERS)}", "folders": [given.format(vault=vault.path)]}

    answer = vault.api.request("POST", "/v1/programs", asked)

    assert answer.status in ((201,) if granted else (409, 422))
    assert granted is None or answer.document["program"]["folders"] == [granted]


def test_a_new_note_has_its_file_links_and_tags(vault):
    """Only links within the scope get edges. A taken name is refused."""
    near = vault.write("Clips/Near.md", "Near.\n")
    program = vault.program(write=True, folders=["Clips"])
    text = "[[Near]], [[Plan]] and [[Nowhere]] #clipped\n"
    note = {"name": "A page", "body": text, "metadata": {"url": "x"}}

    key = program.request("POST", "/v1/tree/notes", note).document["key"]

    vault.has("Clips/A page.md", f"---\nurl: x\n---\n{text}")
    assert vault.targets(key) == {near, "tag:clipped"}
    assert program.request("POST", "/v1/tree/notes", note).status == 409


@pytest.mark.parametrize(
    ("method", "path", "request_with"),
    [
        ("POST", "/v1/tree/notes", lambda e: {"folder": f"notes/{e}", "name": "Plan"}),
        ("POST", "/v1/tree/move", lambda e: {"paths": [f"notes/{e}"], "name": "x"}),
        ("POST", "/v1/tree/move", lambda e: {"paths": [f"notes/{e}/Plan.md"]}),
        ("POST", "/v1/tree/move", lambda e: {"keys": [f"{e}/Plan"], "name": "x"}),
        (
            "POST",
            "/v1/tree/move",
            lambda e: {"keys": ["Inbox/Mill"], "to": f"notes/{e}"},
        ),
    ],
)
def test_a_refusal_is_the_same_whether_or_not_a_path_exists(
    vault, method, path, request_with
):
    """So errors tell nothing about the rest of the vault."""
    program = vault.program(write=True, folders=["Inbox"])

    hidden, absent = (
        program.request(method, path, request_with(each))
        for each in ("SECRET", "ABSENT")
    )

    assert hidden.status in (403, 404)
    assert hidden.content.replace(b"SECRET", b"ABSENT") == absent.content


def test_a_program_cannot_leave_its_folder(vault):
    """Not by a node without a file, by `..`, or by renaming the folder."""
    program = vault.program(write=True, folders=["Inbox"])
    for method, path, content in (
        ("PUT", node_path("loose"), {"label": "Without a file"}),
        ("POST", "/v1/tree/notes", {"folder": "notes/Inbox/..", "name": "x"}),
        ("POST", "/v1/tree/notes", {"name": "../x"}),
        ("POST", "/v1/tree/move", {"paths": ["notes/Inbox"], "name": "Other"}),
        ("POST", "/v1/tree/move", {"keys": ["Inbox/Mill"], "name": "../Mill"}),
        ("POST", "/v1/daily-notes", {"day": "2031-01-04"}),
        ("POST", "/v1/daily-notes", {"day": "2031-01-09"}),
    ):
        assert program.request(method, path, content).status in (403, 422), content


def test_a_scope_of_types_moves_no_folder(vault):
    """A folder can have files that the program does not see."""
    program = vault.program(write=True, types=["note"])
    move = {"paths": ["notes/Inbox/Sub"], "name": "Other"}

    assert program.request("POST", "/v1/tree/move", move).status == 403


def test_a_move_keeps_links_outside_but_does_not_count_them(vault):
    """The count would tell how many hidden notes link to it."""
    moved = vault.write("Work/Old.md", "Old.\n")
    inner = vault.write("Work/Inner.md", "[[Old]]\n")
    outer = vault.write("SECRET/Outer.md", "[[Old]]\n")
    wait_until(lambda: vault.targets(inner) == vault.targets(outer) == {moved})
    move = {"paths": ["notes/Work/Old.md"], "to": "notes/Work/Done", "name": "New"}

    answer = vault.program(write=True, folders=["Work"]).request(
        "POST", "/v1/tree/move", move
    )

    assert (answer.document["files"], answer.document["texts"]) == (1, 1)
    vault.has("Work/Done/New.md", "Old.\n")
    vault.has("Work/Inner.md", "[[New]]\n")
    vault.has("SECRET/Outer.md", "[[New]]\n")


@pytest.mark.parametrize("scope", [{}, {"folders": ["Cards"]}], ids=["all", "folder"])
def test_a_canvas_follows_the_move_of_a_program(vault, scope):
    """Also one outside its scope, which is not counted."""
    old, new, board = (f"{each} {next(NUMBERS)}" for each in ("Old", "New", "Board"))
    moved = vault.write(f"Cards/{old}.md", "Old.\n")
    cards = '{"nodes": [{"id": "a", "type": "file", "file": "Cards/%s.md"}]}'
    vault.write(f"SECRET/{board}.canvas", cards % old)
    program = vault.program(write=True, **scope)

    move = program.request("POST", "/v1/tree/move", {"keys": [moved], "name": new})

    assert (move.status, move.document["texts"]) == (200, 0 if scope else 1)
    vault.has(f"SECRET/{board}.canvas", cards % new)


def test_a_move_writes_no_hidden_path_into_a_link(vault):
    """To keep its meaning, `[[Plan]]` would become `[[SECRET/Plan]]`."""
    asking = vault.write("Probe/Asking.md", "[[Plan]]\n")
    other = vault.write("Probe/Other.md", "Other.\n")
    wait_until(lambda: vault.targets(asking) == {"SECRET/Plan"})
    program = vault.program(write=True, folders=["Probe"])

    move = program.request("POST", "/v1/tree/move", {"keys": [other], "name": "Plan"})

    assert move.document["texts"] == 0
    assert program.request("GET", node_path(asking, "/body")).content == b"[[Plan]]\n"


def test_a_move_attaches_no_other_file(vault):
    """Beside another `scan.png`, the person's link would mean that one."""
    first = vault.write("Scans/a/scan.png", "its own")
    vault.write("Scans/b/scan.png", "SECRET scan")
    note = vault.write("Scans/a/Letter.md", "![[scan.png]]\n")
    wait_until(lambda: vault.targets(note) == {first})
    program = vault.program(write=True, types=["note"])

    program.request("POST", "/v1/tree/move", {"keys": [note], "to": "notes/Scans/b"})

    vault.has("Scans/b/Letter.md", "![[scan.png]]\n")
    program.request("PUT", node_path(note, "/body"), content=b"![[scan.png]] #moved")
    (vault.path / "Scans/b/Barrier.md").write_text("![[scan.png]]\n")
    wait_until(lambda: vault.targets("Scans/b/Barrier") == {"Scans/b/scan.png"})
    assert "Scans/b/scan.png" not in vault.targets(note)


def test_deleting_a_file_attaches_no_other_one(vault):
    """The person's link would fall to the namesake outside the scope."""
    own = vault.write("Own/photo.png", "its own photo")
    hidden = vault.write("SECRET/photo.png", "SECRET photo")
    note = vault.write("Own/Album.md", "![[photo.png]]\n")
    wait_until(lambda: vault.targets(note) == {own})
    program = vault.program(write=True, folders=["Own"])

    assert program.request("DELETE", node_path(own)).status == 204

    text = b"![[photo.png]] derived again"
    vault.api.request("PUT", node_path(note, "/body?links=all"), content=text)
    assert hidden not in vault.targets(note)


def test_an_attached_file_does_not_tell_its_folder(vault):
    """It can be read, as the person has embedded it."""
    file = vault.write("SECRET/plan.png", "a plan")
    note = vault.write("Embedding/Note.md", "![[plan.png]]\n")
    wait_until(lambda: vault.targets(note) == {file})
    program = vault.program(folders=["Embedding"])

    (listed,) = program.get(node_path(note, "/files"))["items"]

    assert listed["key"] == "plan.png"
    assert program.request("GET", f"/v1/files/{listed['hash']}").content == b"a plan"


def test_the_daily_note_is_opened_by_its_day(vault):
    """It gets the name that the vault asks for. Only creating it is a write."""
    reader, writer = (vault.program(write=e, folders=["Days"]) for e in (False, True))
    day = {"day": "2031-01-05", "body": "New.\n"}

    statuses = [
        each.request("POST", "/v1/daily-notes", day).status
        for each in (reader, writer, reader)
    ]

    assert statuses == [403, 201, 200]
    vault.has("Days/2031/05.01.31.md", "New.\n")
    assert len(reader.get("/v1/daily-notes/template")["names"]) == 2
    assert vault.program(folders=["Inbox"]).get("/v1/daily-notes/template") == {
        "key": None,
        "format": "YYYY/DD.MM.YY",
    }


def test_a_note_that_is_moved_away_is_gone_and_its_past_stays_hidden(vault):
    """The scope follows the path, also for earlier versions."""
    key = vault.write("SECRET/Draft.md", "SECRET first words\n")
    vault.api.request("PUT", node_path(key, "/body"), content=b"Clean.\n")
    program = vault.program(folders=["Shown"])

    vault.api.request("POST", "/v1/tree/move", {"keys": [key], "to": "notes/Shown"})

    assert program.request("GET", node_path(key, "/body")).content == b"Clean.\n"
    for each in vault.api.get(node_path(key, "/history"))["items"]:
        version = program.request("GET", node_path(key, f"/history/{each['id']}"))
        assert b"first words" not in version.content
    vault.api.request("POST", "/v1/tree/move", {"keys": [key], "to": "notes/SECRET"})
    assert program.request("GET", node_path(key)).status == 404
