"""Deletions, requests and undos from a phone's outbox, after changes on the desk."""

import json
import re
from hashlib import sha256

import pytest

from tests.page.mind_maps import edit, store, stored
from tests.support.daemons.daemons import (
    FAULT_IN_LOG,
    Daemon,
    environment,
    make_home,
    node_path,
)
from tests.support.daemons.phone import APP, ScriptedPhone
from tests.support.daemons.spaces import in_space, new_space
from tests.support.replicas.replicas import scratch_folder
from tests.system.test_api_tree import imported, zipped
from tests.system.test_phone_spaces import allow, has
from tests.system.test_phones import OUTBOX, place_of, text_of


@pytest.fixture(scope="module")
def daemon():
    with scratch_folder() as folder:
        make_home(folder / "home")
        variables = environment(FRACTALITY_PHONE_APP=APP)
        running = Daemon(folder / "home", variables=variables).start()
        yield running
        assert running.stop() == 0
        assert not re.search(FAULT_IN_LOG, running.log)


@pytest.fixture
def api(daemon):
    yield daemon.api
    for each in daemon.api.get("/v1/sessions")["items"]:
        daemon.api.request("DELETE", f"/v1/sessions/{each['id']}")


@pytest.fixture
async def phone(api):
    return await ScriptedPhone.paired(api)


async def skipped_of(phone, *entries, path=OUTBOX):
    """Hand entries in; return the numbers that the daemon then reports as skipped."""
    async with phone.linked() as link:
        for each in entries:
            answer = await link.request("POST", path, each)
        assert answer.document["taken"] == phone.entries
        return (await link.request("GET", path)).document["skipped"]


def known(api, *keys):
    """Describe some nodes as a phone does that has them."""
    return {
        key: {
            "label": (node := api.get(node_path(key)))["label"],
            "metadata": node["metadata"],
            "text": sha256(text_of(api, key).encode()).hexdigest(),
        }
        for key in keys
    }


def batch(phone, key, *lines):
    body = "\n".join(map(json.dumps, lines))
    return phone.entry("request", key, key, request="POST /v1/batch", body=body)


def editing(phone, key, *edits, **more):
    request, body = f"POST /v1/mind-maps/{key}/edits", json.dumps({"edits": edits})
    return phone.entry("request", key, key, request=request, body=body, **more)


def undoing(phone, number):
    return phone.entry("undo", "any", "Any", undoes=number)


def adding(key, parent):
    return {"op": "add", "key": key.lower(), "label": key, "parent": parent}


async def test_a_deletion_spares_what_the_phone_has_not_seen(api, phone):
    """That is a text, a property, the label of a note without a file, or a topic."""
    text = "---\nripe: [yes]\n---\nRed\n"
    files = {f"{x}.md": text for x in ("Fig", "Lime", "Plum")}
    imported(api, zipped(files), file="sun")
    api.put_node("pear", "Pear")
    store(api, "orchard", "Orchard\n  Wall\n")
    keys = ("Fig", "Lime", "Plum", "pear", "orchard")
    entries = [phone.entry("delete", x, x, known=known(api, x)) for x in keys]
    api.request("PUT", node_path("Lime", "/body"), content=b"Green\n")
    api.request("PATCH", node_path("Plum"), {"metadata": {"sold": True}})
    api.put_node("pear", "Pear trees")

    assert await skipped_of(phone, *entries) == [2, 3, 4, 5]

    assert [x for x in keys if not has(api, x)] == ["Fig"]
    whole = known(api, "orchard", "orchard-Wall")
    last = phone.entry("delete", "orchard", "Orchard", known=whole, is_first=1)
    assert await skipped_of(phone, last) == []
    assert not has(api, "orchard")


@pytest.mark.parametrize("meanwhile", ["nothing", "edit", "note", "picture"])
async def test_a_folder_is_deleted_only_as_the_phone_saw_it(api, phone, meanwhile):
    """Otherwise all of it stays. An undo brings back its attachments, too."""
    note, top = f"{meanwhile} log", f"{meanwhile}/Old"
    files = {f"Old/{note}.md": f"![[{meanwhile}.txt]]", f"Old/{meanwhile}.txt": note}
    imported(api, zipped({**files, f"{meanwhile} rest.md": ""}), file=meanwhile)
    (file,) = (
        each["key"]
        for each in api.get("/v1/nodes", type="file")["items"]
        if each["label"] == f"{meanwhile}.txt"
    )
    keys = [f"Old/{note}", file]
    seen = known(api, *keys[: 1 if meanwhile == "picture" else 2])
    deleting = phone.entry("delete", "a", "Old", path=top, known=seen)
    if meanwhile == "edit":
        api.request("PUT", node_path(keys[0], "/body"), content=b"More\n")
    elif meanwhile == "note":
        api.request("POST", "/v1/tree/notes", {"folder": top, "name": "New"})

    is_spared = await skipped_of(phone, deleting) == [1]

    assert is_spared == (meanwhile != "nothing")
    assert [has(api, each) for each in keys] == [is_spared] * 2
    assert (top in api.get("/v1/tree/folders")["items"]) == is_spared
    assert 2 not in await skipped_of(phone, undoing(phone, 1))
    assert [has(api, each) for each in keys] == [True] * 2


async def test_a_merge_takes_the_notes_as_they_are_and_can_be_undone(api, phone):
    """Links follow it. It happens once, and its undo spares a later step."""
    files = {"Ash.md": "Grey\n", "Elm.md": "Tall\n", "Wood.md": "[[Elm]]"}
    imported(api, zipped(files), file="trees")
    merging = batch(phone, "Ash", {"op": "merge_node", "key": "Elm", "into": "Ash"})
    api.request("PUT", node_path("Elm", "/body"), content=b"Tall and old\n")

    assert await skipped_of(phone, merging, merging) == []

    assert text_of(api, "Ash") == "Grey\n\nElm\n\nTall and old\n"
    assert text_of(api, "Wood") == "[[Ash]]"
    api.put_node("later")
    assert await skipped_of(phone, undoing(phone, 1)) == []
    assert [text_of(api, x) for x in ("Ash", "Wood")] == ["Grey\n", "[[Elm]]"]
    assert (place_of(api, "Elm"), has(api, "later")) == ("Elm.md", True)


async def test_a_request_that_fits_in_part_or_not_at_all_is_reported(api, phone):
    """Later entries are still applied, and a deleted note stays deleted."""
    for key in ("oat", "rye"):
        api.put_node(key)
    api.request("DELETE", node_path("rye"))
    tag = {"op": "add_node", "key": "tag:corn", "label": "#corn", "type": "tag"}
    edge = {"op": "put_edge", "to": "tag:corn", "type": "tagged"}

    skipped = await skipped_of(
        phone,
        batch(phone, "oat", tag, edge | {"from": "rye"}, edge | {"from": "oat"}),
        phone.entry("request", "oat", "Oat", request=f"POST {OUTBOX}"),
        phone.entry("restore", "spelt", "Spelt"),
        undoing(phone, 99),
        phone.entry("pin", "oat", "Oat", value=True),
    )

    assert skipped == [1, 2, 3, 4]
    assert [x["from"] for x in api.get("/v1/edges", to="tag:corn")["items"]] == ["oat"]
    assert not has(api, "rye")


async def test_edits_of_a_map_overwrite_nothing_unseen(api, phone):
    """A new label, a new subtopic and a deletion on the desk all stay."""
    store(api, "hut", "Hut\n  Roof\n  Door\n  Stove\n  Bed\n")
    door = known(api, "hut-Door")
    edit(
        api,
        "hut",
        {"op": "rename", "key": "hut-Roof", "label": "Tin roof"},
        adding("Lock", "hut-Door"),
        {"op": "delete", "key": "hut-Stove", "from": "hut"},
    )
    rename = {"op": "rename", "key": "hut-Roof", "label": "Slate roof"}
    delete = {"op": "delete", "from": "hut"}

    skipped = await skipped_of(
        phone,
        editing(phone, "hut", rename, labels={"hut-Roof": "Roof"}),
        editing(phone, "hut", delete | {"key": "hut-Door"}, known=door),
        editing(phone, "hut", adding("Pipe", "hut-Stove")),
        editing(phone, "hut", delete | {"key": "hut-Bed"}, known=known(api, "hut-Bed")),
        editing(phone, "hut", adding("Porch", "hut")),
        editing(phone, "hut", adding("Well", "hut")),
        *(undoing(phone, each) for each in (6, 5, 8)),  # the last one is a redo
    )

    assert skipped == [1, 2, 3]
    assert stored(api, "hut") == "Hut\n  Tin roof\n  Door\n    Lock\n  Porch\n"


async def test_a_request_stays_in_its_space(daemon, api, phone):
    """Members get nothing that was typed into a map while that was personal."""
    space = new_space(daemon, "club")
    allow(daemon, "club")
    shared = in_space(daemon, space)
    store(api, "fair", "Fair\n  Stall\n")
    key = api.request("POST", node_path("fair", "/move"), {"to": space}).document["key"]

    private = editing(phone, "fair", adding("Secret", "fair"))
    assert await skipped_of(phone, private, phone.entry("restore", "fair", "")) == [
        1,
        2,
    ]
    public = editing(phone, key, adding("Band", key), space=space, is_first=1)
    assert await skipped_of(phone, public, path=f"{OUTBOX}?space={space}") == []

    assert stored(shared, key) == "Fair\n  Stall\n  Band\n"
    assert not any(has(api, each) for each in ("fair", "secret", "band"))


async def test_a_task_is_ticked_and_a_link_removed_in_the_present_text(api, phone):
    """The desk has added a line meanwhile."""
    text = "- [ ] Sow\n\nSee [[Seeds]].\n"
    imported(api, zipped({"Jobs.md": text, "Seeds.md": ""}), file="plot")
    (task,) = api.get("/v1/tasks", q="task:Sow")["items"]
    api.request("PUT", node_path("Jobs", "/body"), content=f"May\n\n{text}".encode())
    bodies = {"tasks": {"id": task["id"], "done": True}, "unlink": {"to": "Seeds"}}
    entries = [
        phone.entry(
            "request",
            "Jobs",
            "Jobs",
            request=f"POST /v1/nodes/Jobs/{name}",
            body=json.dumps(body),
        )
        for name, body in bodies.items()
    ]

    assert await skipped_of(phone, *entries) == []

    assert text_of(api, "Jobs") == "May\n\n- [x] Sow\n\nSee Seeds.\n"
