"""The land, as programs on this machine see it."""

import struct
import time

from daemon.formats.timestamps import format_time
from tests.support.daemons.daemons import Api


def test_every_thought_has_a_place_before_anything_is_embedded(api: Api) -> None:
    """The columns have each node once, and the same place as when it is read alone."""
    api.put_node("mill", "The old mill")
    api.put_node("read", "A book", type="book")

    answer = api.request("GET", "/v1/land")
    count, _ = struct.unpack_from("<II", answer.content)
    assert (answer.status, len(answer.content)) == (200, 8 + 12 * count)
    numbers = struct.unpack_from(f"<{count}I", answer.content, 8)
    across = struct.unpack_from(f"<{count}H", answer.content, 8 + 4 * count)
    types = answer.content[-count:]
    named = api.get("/v1/land/names")["types"]

    asked = {"keys": ["read", "nobody"], "numbers": [*numbers]}
    read = api.request("POST", "/v1/nodes/read", asked).document["items"]

    assert [each["key"] for each in read] == ["read", "mill"]
    assert {each["number"]: each["place"]["x"] for each in read} == dict(
        zip(numbers, across, strict=True)
    )
    assert [named[kind] for kind in types] == ["thought", "book"]


def test_the_types_of_edges_are_named(api: Api) -> None:
    """So a person can choose one that is in use."""
    api.put_node("mill")
    api.put_node("read")
    api.put_edge("read", "mill", type="praises")

    assert "praises" in api.get("/v1/land/names")["edge_types"]


def test_an_unchanged_land_is_not_sent_again(api: Api) -> None:
    """With the tag of the last answer there is no body until something changes."""
    api.put_node("mill", "The old mill")
    tag = {"If-None-Match": api.request("GET", "/v1/land").headers["etag"]}

    assert api.request("GET", "/v1/land", headers=tag).status == 304
    api.put_node("weir", "The weir")
    assert api.request("GET", "/v1/land", headers=tag).status == 200


def test_the_most_energetic_come_first(api: Api) -> None:
    """A list by energy begins with what was pulsed."""
    for key in ("weak", "strong", "middling"):
        api.put_node(f"e/{key}", type="bulb")
    api.request("POST", "/v1/nodes/e%2Fstrong/pulse", {"energy": 9})
    api.request("POST", "/v1/nodes/e%2Fmiddling/pulse", {"energy": 3})

    items = api.get("/v1/nodes", order="energy", limit=2)["items"]

    assert [each["key"] for each in items] == ["e/strong", "e/middling"]


def test_pulses_are_counted_by_day(api: Api) -> None:
    """All of a day stand in one row, and in one for each region."""
    api.put_node("lamp")
    before = sum(each["count"] for each in api.get("/v1/activity")["items"])
    for _ in range(3):
        api.request("POST", "/v1/nodes/lamp/pulse", {})

    items = api.get("/v1/activity")["items"]
    split = api.get("/v1/activity", by="region")["items"]

    assert sum(each["count"] for each in items) == before + 3
    assert {each["region"] for each in items} == {None}
    assert sum(each["count"] for each in split) == before + 3
    assert {each["region"] for each in split} == {0}


def test_nothing_shone_before_it_was_made(api: Api) -> None:
    """The energies of an earlier time have only what was there then."""
    api.put_node("lamp")

    assert api.get("/v1/energy", at="2001-01-01T00:00:00Z")["items"] == []
    soon = format_time(time.time_ns() // 1_000_000 + 1_000)
    now = api.get("/v1/energy", at=soon, limit=1)["items"]
    assert len(now) == 1
