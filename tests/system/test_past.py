"""Texts that two devices change apart, the past of nodes, undo, and mass deletions."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from daemon.cli.commands.notes_folders import notes_folder_row
from tests.support.daemons.daemons import Api, Daemon, node_path, wait_until
from tests.support.daemons.device_groups import devices, standing, start, wait_in_step
from tests.support.replicas.replicas import scratch_folder

ROWS = "".join(f"Row {number}.\n" for number in range(1, 8))


@pytest.fixture(scope="module")
def two() -> Iterator[tuple[Daemon, Daemon]]:
    """Run a laptop and a phone of one person."""
    with scratch_folder() as folder, devices(folder, "laptop", "phone") as (a, b):
        yield a, b


def put_text(api: Api, key: str, text: str) -> None:
    answer = api.request("PUT", node_path(key, "/body"), content=text.encode())
    assert answer.status == 204


def text_of(api: Api, key: str) -> str:
    return api.request("GET", node_path(key, "/body")).content.decode()


def pause(*daemons: Daemon, paused: bool) -> None:
    for daemon in daemons:
        daemon.api.request("POST", "/v1/sync", {"paused": paused})


def test_texts_changed_apart_merge_as_their_changes(two: tuple[Daemon, Daemon]) -> None:
    """Each row is as its device left it, and what both wrote is there once."""
    laptop, phone = two
    laptop.api.put_node("t", "t")
    put_text(laptop.api, "t", ROWS)
    wait_in_step(*two)
    pause(*two, paused=True)
    both = ROWS.replace("Row 2", "row 2")
    put_text(
        laptop.api, "t", both.replace("1.", "1 laptop.").replace("7.", "7 laptop.")
    )
    put_text(phone.api, "t", both.replace("4.", "4 phone."))
    for daemon in two:
        daemon.api.put_node("a", "a")
        put_text(daemon.api, "a", "Rope, paint, nails.\n")
    pause(*two, paused=False)
    wait_in_step(*two)

    merged = both.replace("1.", "1 laptop.").replace("4.", "4 phone.")
    for daemon in two:
        assert text_of(daemon.api, "t") == merged.replace("7.", "7 laptop.")
        assert text_of(daemon.api, "a") == "Rope, paint, nails.\n"


def test_the_past_is_told_and_comes_back(two: tuple[Daemon, Daemon]) -> None:
    """Who changed what stands in the history; a version returns, and an undo undoes."""
    laptop, phone = two
    laptop.api.put_node("p", "First", metadata={"x": 1})
    put_text(laptop.api, "p", "One.")
    wait_in_step(*two)
    phone.api.request("PATCH", node_path("p"), {"label": "Second"})
    put_text(phone.api, "p", "Two.")
    wait_in_step(*two)

    items = laptop.api.request("GET", node_path("p", "/history")).document["items"]
    assert [each["changed"] for each in items] == [
        ["body"],
        ["label"],
        ["body"],
        ["created"],
    ]
    assert [each["device"] == "local" for each in items] == [False, False, True, True]
    assert [each["text"] for each in items] == [
        {"removed": "One", "added": "Two"},
        None,
        {"removed": "", "added": "One."},
        None,
    ]
    version = node_path("p", f"/history/{items[1]['id']}")
    found = laptop.api.request("GET", version).document
    assert (found["label"], found["body"]) == ("First", "One.")
    assert found["metadata"] == {"x": 1}

    assert laptop.api.request("POST", f"{version}/restore").status == 200
    assert text_of(laptop.api, "p") == "One."
    plan = laptop.api.request("GET", "/v1/undo").document
    assert plan["first"] == [{"key": "p", "label": "First", "effect": "change"}]
    laptop.api.request("POST", "/v1/undo", {"step": plan["step"]})
    assert text_of(laptop.api, "p") == "Two."
    again = laptop.api.request("POST", "/v1/undo", {"step": plan["step"]})
    assert again.status == 409


def test_an_undo_says_what_goes_into_the_trash_again(
    two: tuple[Daemon, Daemon],
) -> None:
    """A node that the last step brought back from there is removed, not changed."""
    api = two[0].api
    api.put_node("u", "u")
    api.request("DELETE", node_path("u"))
    api.request("POST", node_path("u", "/restore"))

    plan = api.request("GET", "/v1/undo").document
    assert plan["first"] == [{"key": "u", "label": "u", "effect": "remove"}]
    api.request("POST", "/v1/undo", {"step": plan["step"]})
    assert api.request("GET", node_path("u")).status == 404
    again = api.request("GET", "/v1/undo").document
    assert again["first"] == [{"key": "u", "label": "u", "effect": "restore"}]


def test_a_text_read_before_is_merged_by_its_tag(two: tuple[Daemon, Daemon]) -> None:
    """With the entity tag of what was read, only the writer's changes are written."""
    api = two[0].api
    api.put_node("e", "e")
    put_text(api, "e", ROWS)
    tag = api.request("GET", node_path("e", "/body")).headers["etag"]
    put_text(api, "e", ROWS.replace("4.", "4 here."))
    answer = api.request(
        "PUT",
        node_path("e", "/body"),
        content=ROWS.replace("1.", "1 there.").encode(),
        headers={"If-Match": tag},
    )
    assert answer.status == 204
    merged = ROWS.replace("1.", "1 there.").replace("4.", "4 here.")
    assert text_of(api, "e") == merged


def test_a_mass_deletion_is_asked_about(
    two: tuple[Daemon, Daemon], tmp_path: Path
) -> None:
    """The laptop keeps what the phone deletes until somebody answers; both say so."""
    laptop, phone = two
    for number in range(60):
        laptop.api.put_node(f"n{number}", "a")
    wait_in_step(*two)
    pause(*two, paused=True)
    for number in range(60):
        phone.api.request("DELETE", node_path(f"n{number}"))
    pause(*two, paused=False)

    def held() -> list[dict[str, str]]:
        items = laptop.api.request("GET", "/v1/deletions").document["items"]
        return list(items)

    wait_until(lambda: bool(held()))
    (item,) = held()
    assert item["name"] == "phone"
    wait_until(lambda: "holds back" in (standing(phone, laptop)["cause"] or ""))
    phone.api.request("POST", "/v1/notes-folders", {"path": str(tmp_path)})
    (folder,) = phone.api.get("/v1/notes-folders")["items"]
    assert folder["stalled_with"] == ["laptop"]
    assert "sync with laptop is stalled" in notes_folder_row(folder)[-1]
    phone.api.request("DELETE", "/v1/notes-folders", query={"path": str(tmp_path)})

    assert laptop.stop() == phone.stop() == 0
    assert "holds back" in standing(start(phone), laptop)["cause"]
    assert phone.api.space()["state"] == start(laptop).api.space()["state"] == "stalled"

    laptop.api.request("POST", f"/v1/deletions/{item['device']}", {"keep": True})
    wait_in_step(*two)
    for daemon in two:
        assert daemon.api.request("GET", node_path("n0")).status == 200
        assert daemon.api.request("GET", node_path("n59")).status == 200
