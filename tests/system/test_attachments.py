"""Attachments between real devices: they arrive whole, also after a kill."""

import os
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest

from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import Api, Daemon, node_path, wait_until
from tests.support.daemons.device_groups import devices, standing, start, wait_in_step
from tests.support.replicas.replicas import scratch_folder


@pytest.fixture
def two() -> Iterator[tuple[Daemon, Daemon]]:
    """Run a laptop and a phone of one person."""
    with scratch_folder() as folder, devices(folder, "laptop", "phone") as (a, b):
        yield a, b


def attach(api: Api, key: str, content: bytes, media_type: str = "image/png") -> str:
    """Attach a file as the node `key`; return the path of its route."""
    answer = api.request(
        "PUT", "/v1/files", content=content, headers={"Content-Type": media_type}
    )
    assert answer.status == 201, answer
    described = answer.document
    api.put_node(key, f"{key}.png", type="file", metadata={"file": described})
    return f"/v1/files/{described['hash']}"


def file_of(api: Api) -> Any:
    """Return what a daemon says about its only file, None if it has none yet."""
    found = api.get("/v1/files")["items"]
    return found[0] if found else None


def safe_on(api: Api, key: str) -> int:
    """Return on how many devices a node is safe."""
    return int(api.get(node_path(key))["sync"]["safe_on"])


def is_whole(api: Api) -> bool:
    """Whether the only file is whole here and on the other device."""
    file = file_of(api)
    return bool(file and file["received"] == file["size"] and file["devices"])


def test_a_file_arrives_and_counts_as_safe(two: tuple[Daemon, Daemon]) -> None:
    """The other device has the same bytes; both say that it is safe on two."""
    laptop, phone = two
    content = os.urandom(700_000)
    path = attach(laptop.api, "photo", content)
    assert laptop.api.get(node_path("photo"))["sync"]["pending"]

    wait_until(lambda: is_whole(laptop.api) and is_whole(phone.api))

    assert phone.api.request("GET", path).content == content
    wait_until(lambda: {safe_on(each.api, "photo") for each in two} == {2})
    part = phone.api.request("GET", path, headers={"Range": "bytes=262140-262150"})
    assert (part.status, part.content) == (206, content[262140:262151])
    tail = phone.api.request("GET", path, headers={"Range": "bytes=-3"})
    assert (tail.status, tail.content) == (206, content[-3:])
    outside = {"Range": f"bytes={len(content)}-"}
    assert phone.api.request("GET", path, headers=outside).status == 416
    unheard = {"Range": f"bytes=0-{'9' * 5000}"}
    assert phone.api.request("GET", path, headers=unheard).status == 200


def test_a_killed_device_goes_on_where_it_was(two: tuple[Daemon, Daemon]) -> None:
    """After kill -9 in the middle, only what is missing is sent again."""
    laptop, phone = two
    content = os.urandom(64_000_000)
    path = attach(laptop.api, "film", content)
    files = phone.home / "files"

    def is_begun() -> bool:
        return any(each.stat().st_blocks > 20_000 for each in files.glob("*.part"))

    wait_until(is_begun)
    phone.kill()
    assert list(files.glob("*.part"))
    told = standing(laptop, phone)
    assert (told["safe"], told["attachments"]["missing"]) == (False, 1)
    start(phone)
    wait_until(lambda: is_whole(phone.api), seconds=120)

    assert phone.api.request("GET", path).content == content
    assert phone.api.get("/v1/peers")["items"][0]["bytes_in"] < 56_000_000


def test_a_page_in_a_file_runs_nothing(two: tuple[Daemon, Daemon]) -> None:
    """HTML and SVG are given as bytes to save, in a sandbox."""
    for kind in ("text/html", "image/svg+xml"):
        path = attach(two[0].api, kind[-4:], f"<svg>{kind}</svg>".encode(), kind)
        headers = two[0].api.request("GET", path).headers
        assert headers["content-type"] == "application/octet-stream"
        assert headers["content-disposition"] == "attachment"
        assert headers["x-content-type-options"] == "nosniff"
        assert headers["content-security-policy"].startswith("sandbox;")


def test_odd_requests_for_files_do_no_harm(api: Api) -> None:
    """A node can name any type; a file that announces too much is refused at once."""
    described = api.request("PUT", "/v1/files", content=b"<h1>A page</h1>").document
    for kind in ("audio/x, text/html", "audio/x\rX: 1"):
        api.put_node("f", type="file", metadata={"file": described | {"type": kind}})
        headers = api.request("GET", f"/v1/files/{described['hash']}").headers
        assert headers["content-type"] == "application/octet-stream"

    length = {"Content-Length": str(2**36 + 1)}
    refused = api.request("PUT", "/v1/files", content=b"abc", headers=length)
    assert (refused.status, "64 GiB" in refused.document["detail"]) == (422, True)


def test_the_command_line_attaches_and_saves(two: tuple[Daemon, Daemon]) -> None:
    """What is attached here is listed and saved there, under a thought."""
    laptop, phone = two
    laptop.api.put_node("mill", "The old mill")
    source = laptop.home.with_name("plan.pdf")
    source.write_bytes(b"%PDF of a mill")

    attached = CommandLine(laptop.home).run("attach", str(source), "--to", "mill")

    assert "Attached plan.pdf to mill (14 bytes)." in attached.stdout
    wait_until(lambda: is_whole(phone.api))
    listed = CommandLine(phone.home).run("files").stdout
    assert "plan.pdf" in listed
    assert "laptop" in listed
    key = phone.api.get("/v1/edges", **{"from": "mill"})["items"][0]["to"]
    target = phone.home.with_name("saved.pdf")
    CommandLine(phone.home).run("files", key, "--save", str(target))
    assert target.read_bytes() == source.read_bytes()

    laptop.api.put_node("town")
    for to in (["--to", "mill"], ["--to", "town"], []):
        CommandLine(laptop.home).run("attach", str(source), *to)
    files = laptop.api.get("/v1/nodes", type="file")["items"]
    assert [each["key"] for each in files] == [key]


@contextmanager
def with_little_room(folder: Path) -> Iterator[tuple[Daemon, Daemon]]:
    """Run a laptop, and a phone that holds only what it opened."""
    with devices(folder, "laptop", "phone") as (laptop, phone):
        phone.stop()
        (phone.home / "config.toml").write_text("files_mb = 1\n")
        yield laptop, start(phone)


def test_a_small_device_fetches_what_it_opens() -> None:
    """It gets a file when somebody opens it there, or says who has it."""
    with scratch_folder() as folder, with_little_room(folder) as (laptop, phone):
        content = os.urandom(600_000)
        path = attach(laptop.api, "photo", content)
        wait_until(lambda: bool(file_of(phone.api) and file_of(phone.api)["devices"]))
        assert file_of(phone.api)["received"] == 0
        wait_in_step(laptop, phone)
        told = standing(laptop, phone)
        assert (told["safe"], told["attachments"]["skipped"]) == (False, 1)
        assert CommandLine(laptop.home).run("sync", "--check").exit_code == 0

        assert phone.api.request("GET", path).content == content

        other = attach(laptop.api, "other", b"another")
        wait_until(lambda: len(phone.api.get("/v1/files")["items"]) == 2)
        laptop.stop()
        wait_until(lambda: phone.api.request("GET", other).status == 404)
        assert b"no connected device" in phone.api.request("GET", other).content
