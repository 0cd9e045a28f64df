"""A program's own writes never widen what it reads, and make nothing out of its scope.

A route that is opened to programs needs a line in `WRITES`, or in `QUERIES` if it only
reads and needs a query.
"""

import json
import random
from hashlib import sha256
from itertools import count

import pytest
from msgspec.structs import asdict

from crdt.graph.scope import NodeScope
from daemon.api.routes import ROUTES
from tests.support.daemons.daemons import node_path, serving, wait_until
from tests.support.replicas.replicas import scratch_folder
from tests.system.test_programs import add_program

SECRETS = {"passport.png": b"SECRET passport", "later.png": b"SECRET that comes later"}
OPEN, CLIP = "Open/Open", "Open/clip"
SCOPES = {
    "types": NodeScope(types=("note", "topic", "clip")),
    "networks": NodeScope(networks=("work",)),
    "folders": NodeScope(folders=("notes/Open",)),
}
LURES = (
    "![[passport.png]]",
    "![[later.png]]",
    "[a](Private/passport.png)",
    "[[diary]]",
    "[[Nowhere]]",
    "#lure/below",
    "#private",
)
QUERIES = {
    "/v1/path": "?from=Open/Open&to=diary",
    "/v1/search": "?q=SECRET&mode=text",
    "/v1/named": "?name=secret+diar",
    "/v1/tree": "?tree=unfiled",
}
"""What reading routes need."""


class Writer:
    """Makes requests that aim out of a scope."""

    def __init__(self, dice, api, scope, described):
        self.dice, self.api, self.described = dice, api, described
        self.network = "work" if scope.networks else "default"
        self.keys, self.numbers = [OPEN, CLIP], count()

    def key(self):
        return self.dice.choice([*self.keys, OPEN, CLIP, "diary"])

    def new_key(self):
        self.keys.append(f"own{next(self.numbers)}")
        return self.keys[-1]

    def text(self):
        front = f"---\nup: {json.dumps(self.dice.choice(LURES))}\n---\n"
        return self.dice.choice(("", front)) + " ".join(self.dice.sample(LURES, 3))

    def fields(self):
        metadata = self.dice.choice(
            (
                {"file": self.described},
                {"related": self.dice.choice(LURES).lstrip("!"), "tags": ["lured"]},
            )
        )
        kind = "file" if "file" in metadata else "clip"
        return {"label": self.text(), "type": kind, "metadata": metadata}

    def put_node(self):
        fields = self.fields() | {"network": self.network}
        return self.api.request("PUT", node_path(self.new_key()), fields)

    def patch_node(self):
        key, fields = self.key(), self.fields()
        names = ["metadata"] if key == OPEN else self.dice.sample(sorted(fields), 2)
        return self.api.request("PATCH", node_path(key), {e: fields[e] for e in names})

    def delete_node(self):
        key = self.dice.choice([*self.keys[2:], "diary"])
        return self.api.request("DELETE", node_path(key))

    def pulse(self):
        return self.api.request("POST", node_path(self.key(), "/pulse"), {})

    def put_body(self, key=None, text=None):
        query = self.dice.choice(("", "?links=all", "?links=existing"))
        path = node_path(key or self.key(), "/body") + query
        return self.api.request("PUT", path, content=(text or self.text()).encode())

    def put_edge(self):
        target = self.dice.choice((self.key(), self.key(), "Private/passport.png"))
        edge = {"from": self.key(), "to": target, "type": "attachment"}
        return self.api.request("PUT", "/v1/edges", edge)

    def delete_edge(self):
        edges = [each["id"] for each in self.api.get("/v1/edges")["items"]]
        return self.api.request("DELETE", f"/v1/edges/{self.dice.choice(edges or 'x')}")

    def edit_map(self):
        root = self.key()
        topic = {"key": self.new_key(), "label": self.text(), "body": self.text()}
        edits = {"edits": [{"op": "add", "parent": root, **topic}]}
        return self.api.request("POST", f"/v1/mind-maps/{root}/edits", edits)

    def edit_text(self):
        edits = {"edits": [{"op": "append", "text": self.text()}]}
        return self.api.request("POST", node_path(self.key(), "/edits"), edits)

    def tick_task(self):
        path, text = node_path(self.key()), f"\n\n- [ ] {self.dice.choice(LURES)}"
        self.api.request(
            "POST", f"{path}/edits", {"edits": [{"op": "append", "text": text}]}
        )
        tasks = self.api.get("/v1/tasks")["items"]
        task = self.dice.choice(tasks or [{"id": "a", "node": {"key": "diary"}}])
        path = node_path(task["node"]["key"], "/tasks")
        return self.api.request("POST", path, {"id": task["id"], "done": True})

    def folder(self):
        return self.dice.choice(("notes/Open", "notes/Open/Below", "notes/Private"))

    def new_note(self):
        name, metadata = f"own{next(self.numbers)}", self.fields()["metadata"]
        note = {"folder": self.folder(), "name": name, "metadata": metadata}
        answer = self.api.request(
            "POST", "/v1/tree/notes", note | {"body": self.text()}
        )
        self.keys += [answer.document["key"]] if answer.status == 201 else []
        return answer

    def daily_note(self):
        day = {"day": f"2031-01-{self.dice.randint(10, 12)}", "body": self.text()}
        return self.api.request("POST", "/v1/daily-notes", day)

    def move(self):
        key = self.dice.choice([*self.keys[2:], "diary", "Private/passport.png"])
        move = {"keys": [key], "to": self.folder()}
        return self.api.request("POST", "/v1/tree/move", move)

    def put_file(self):
        return self.api.request("PUT", "/v1/files", content=b"its own")

    def attach(self):
        path = node_path(self.key(), "/files") + "?name=own.png"
        return self.api.request("POST", path, content=b"its own")


WRITES = {
    "PUT /v1/nodes/{key}": Writer.put_node,
    "PATCH /v1/nodes/{key}": Writer.patch_node,
    "DELETE /v1/nodes/{key}": Writer.delete_node,
    "POST /v1/nodes/{key}/pulse": Writer.pulse,
    "PUT /v1/nodes/{key}/body": Writer.put_body,
    "PUT /v1/edges": Writer.put_edge,
    "DELETE /v1/edges/{id}": Writer.delete_edge,
    "POST /v1/mind-maps/{key}/edits": Writer.edit_map,
    "PUT /v1/files": Writer.put_file,
    "POST /v1/nodes/{key}/files": Writer.attach,
    "POST /v1/nodes/{key}/edits": Writer.edit_text,
    "POST /v1/nodes/{key}/tasks": Writer.tick_task,
    "POST /v1/tree/notes": Writer.new_note,
    "POST /v1/tree/move": Writer.move,
    "POST /v1/daily-notes": Writer.daily_note,
}


def test_each_writing_route_is_tried():
    """So the property covers a new route, or this fails."""
    routes = {f"{e.method} {e.path}" for e in ROUTES if e.programs == "write"}
    assert routes | {"POST /v1/daily-notes"} == WRITES.keys()  # it reads, or creates


def all_answers(program, keys):
    """Yield what each reading route says about each node and each secret file."""
    hashes = [sha256(each).hexdigest() for each in SECRETS.values()]
    for route in ROUTES:
        if route.programs != "read" or route.path in ("/v1/events", "/v1/openapi.json"):
            continue
        for path in {
            route.path.format(key=key, hash=file, change=1)
            for key in keys
            for file in hashes
        }:
            answer = program.request(route.method, path + QUERIES.get(route.path, ""))
            assert answer.status != 500, path
            yield path, answer.content


def is_within(node, scope):
    """Tags are in no folder, so a program with only folders may write any."""
    origin = node.get("source", {})
    folder = f"{origin.get('name')}/{origin.get('item')}".rpartition("/")[0]
    return scope.admits(node["type"], node["network"]) and (
        scope.covers(folder) or node["type"] == "tag"
    )


def outside(api, scope):
    """Return the nodes out of a scope and their edges, without a program's uploads."""
    nodes = {
        each["key"]
        for each in api.get("/v1/nodes", limit=1000)["items"]
        if not is_within(each, scope)
        if each["label"] != "own.png" and not each["key"].startswith("Barrier")
    }
    edges = api.get("/v1/edges", limit=1000)["items"]
    ends = ((each["from"], each["type"], each["to"]) for each in edges)
    return nodes, {each for each in ends if nodes & {each[0], each[2]}}


def settle(api, number):
    """Return when the folder is read, and links have followed all earlier changes."""
    name = f"Barrier{number}"
    api.request("POST", "/v1/sync", {"wait": True})
    api.put_node(f"{name}-source", f"[[{name} target]]")
    api.put_node(f"{name}-target", f"{name} target")
    wait_until(lambda: api.get("/v1/edges", **{"from": f"{name}-source"})["items"])


@pytest.mark.parametrize("name", SCOPES)
@pytest.mark.parametrize("seed", range(2))
def test_writes_stay_within_the_scope(seed, name):
    """Also when a named file comes later, and when the person then edits the note."""
    dice, scope = random.Random(seed), SCOPES[name]
    with scratch_folder() as folder, serving(folder / "home") as daemon:
        api, vault = daemon.api, folder / "notes"
        (vault / "Private").mkdir(parents=True)
        (vault / "Private/passport.png").write_bytes(SECRETS["passport.png"])
        (vault / "Open").mkdir()
        (vault / "Open/clip.md").write_text("Another one.\n")
        (vault / "Open/Open.md").write_text("For the program.\n")
        api.request("POST", "/v1/notes-folders", {"path": str(vault)})
        file = node_path("Private/passport.png")
        wait_until(lambda: api.request("GET", file).status == 200)
        api.put_node("diary", "SECRET diary", type="diary")
        api.request("PUT", node_path("diary", "/body?links=all"), content=b"#private")
        program, _ = add_program(api, "app", write=True, **asdict(scope))
        writer = Writer(dice, program, scope, api.get(file)["metadata"]["file"])
        wait_until(lambda: api.request("GET", node_path(OPEN)).status == 200)
        api.request("PATCH", node_path(OPEN), {"network": writer.network})
        wait_until(lambda: api.request("GET", node_path(CLIP)).status == 200)
        api.put_node(CLIP, type="clip", network=writer.network)
        nodes, edges = outside(api, scope)

        for write in dice.sample([*WRITES.values()] * 4, 4 * len(WRITES)):
            assert write(writer).status < 500
        for key in (OPEN, CLIP):
            assert writer.put_body(key, " ".join(LURES) + "\n").status == 204
        settle(api, 1)
        assert outside(api, scope) == (nodes, edges)

        note = vault / "Open/Open.md"
        wait_until(lambda: all(each in note.read_text() for each in LURES))
        (vault / "later.png").write_bytes(SECRETS["later.png"])
        note.write_text(note.read_text() + "\nThe person adds #mine.\n")
        wait_until(lambda: api.request("GET", node_path("tag:mine")).status == 200)
        settle(api, 2)
        if scope.limits_kinds:
            nodes, edges = nodes | {"tag:mine"}, edges | {(OPEN, "tagged", "tag:mine")}
        assert outside(api, scope) == (nodes | {"later.png"}, edges)
        for path, content in all_answers(program, [*writer.keys, "diary"]):
            assert b"SECRET" not in content, path


def test_a_program_links_and_describes_within_its_scope(api):
    """It still gets edges between its nodes, and describes the files that it sends."""
    program, _ = add_program(api, "own", write=True, networks=["work"])
    for key in ("mill", "weir"):
        program.put_node(key, network="work")
    program.request("PUT", node_path("mill", "/body?links=all"), content=b"[[weir]]")
    file = program.request("PUT", "/v1/files", content=b"a plan").document
    program.put_node("plan", type="file", network="work", metadata={"file": file})

    assert [each["to"] for each in program.get("/v1/edges")["items"]] == ["weir"]
    assert program.request("GET", f"/v1/files/{file['hash']}").content == b"a plan"
