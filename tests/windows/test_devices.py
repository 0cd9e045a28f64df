"""A person with a laptop on Linux and a desk on Windows, which Wine stands in for."""

import re
import sys
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from typing import Final

import pytest

from tests.support.daemons.daemons import (
    Daemon,
    environment,
    make_home,
    node_path,
    wait_until,
)
from tests.support.daemons.device_groups import peer_port, start, wait_in_step
from tests.support.daemons.wine import WindowsDaemon, ended, on_windows, python
from tests.support.relay.running import relays

PICTURE: Final = b"\x89PNG\r\n\x1a\n" + bytes(range(256)) * 1200
"""It has what a file in text mode would change, and is longer than one piece."""
AWKWARD: Final = (
    r"a\..\..\outside.md",
    "10:30.md",
    "what?.md",
    "NUL.md",
    "Case.md",
    "case.md",
    "dot./below.md",
    "Grüße 字 🙂.md",
)
REFUSED: Final = re.compile(r'[<>:"\\|?*]|[. ](/|$)|(^|/)nul\.', re.IGNORECASE)


def stored_keys() -> int:
    """Count our entries in the credential store of Windows, where Wine keeps it."""
    code = r"""
import winreg
key = winreg.CreateKey(winreg.HKEY_CURRENT_USER, r"Software\Wine\Credential Manager")
names = [winreg.EnumKey(key, each) for each in range(winreg.QueryInfoKey(key)[0])]
print(sum("fractality" in each.lower() for each in names))
"""
    return int(python(code))


def files(folder: Path) -> dict[str, bytes]:
    """Return the content of each file that is not hidden."""
    found = {}
    for path in folder.rglob("[!.]*"):
        with suppress(FileNotFoundError, IsADirectoryError):
            found[str(path.relative_to(folder))] = path.read_bytes()
    return found


def have_the_same(one: Path, other: Path) -> bool:
    """Whether two folders have files of the same content, whatever their names are."""
    return sorted(files(one).values()) == sorted(files(other).values())


@pytest.fixture(scope="module")
def place(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A folder with a space, and with letters that no one code page has."""
    folder = tmp_path_factory.mktemp("windows") / "Zoë 字"
    folder.mkdir()
    return folder


@pytest.fixture(scope="module")
def words(place: Path) -> str:
    """The 24 words of the person, who begins on Linux."""
    return make_home(place / "laptop").words


@pytest.fixture(scope="module")
def laptop(place: Path, words: str) -> Iterator[Daemon]:
    """The device on Linux."""
    with ended(daemon := Daemon(place / "laptop")):
        yield start(daemon)


@pytest.fixture(scope="module")
def desk(place: Path, laptop: Daemon) -> Iterator[WindowsDaemon]:
    """The device on Windows. It has joined, and its key is in the credential store."""
    daemon, before = WindowsDaemon(place / "desk").with_meaning(), stored_keys()
    code = laptop.api.request("POST", "/v1/pairing", {}).document["code"]
    daemon.say("join", code, "--at", f"127.0.0.1:{peer_port(laptop)}", "--name", "desk")
    assert stored_keys() == before + 1
    with ended(daemon):
        assert start(daemon).api.get("/v1/status")["at_rest"]["key_source"] == "keyring"
        wait_in_step(laptop, daemon)
        yield daemon


def test_search_finds_by_meaning(laptop: Daemon, desk: WindowsDaemon) -> None:
    """With the real model, among thoughts of both devices, by other words."""
    laptop.api.put_node("dog", "The puppy barks at the postman")
    laptop.api.put_node("tax", "Send the tax return before May")
    desk.say("add", "--key", "bread", "-", input="Bake sourdough with Jürgen 🙂")
    wait_in_step(laptop, desk)
    assert laptop.api.get(node_path("bread"))["label"].endswith("Jürgen 🙂")
    assert "Jürgen 🙂" in desk.say("list")

    def found(query: str) -> list[str]:
        items = desk.api.get("/v1/search", q=query, mode="vector")["items"]
        return [each["node"]["key"] for each in items[:1]]

    wait_until(lambda: found("a noisy dog") + found("fresh loaf") == ["dog", "bread"])
    assert desk.say("search", "--keys", "--limit", "1", "noisy", "hound") == "dog\n"


def test_notes_stay_in_step_and_a_kill_loses_nothing(
    laptop: Daemon, desk: WindowsDaemon, place: Path
) -> None:
    """Awkward names get safe ones on Windows alone; pictures and line ends stay."""
    linux, windows = place / "linux" / "notes", place / "windows" / "deep" / "notes"
    for number, name in enumerate(AWKWARD):
        (linux / name).parent.mkdir(parents=True, exist_ok=True)
        (linux / name).write_text(f"Note {number}\n\nÜber 字.\n")
    (linux / "trip.md").write_text("![](photo.png)\n")
    (linux / "photo.png").write_bytes(PICTURE)
    windows.mkdir(parents=True)
    laptop.api.request("POST", "/v1/notes-folders", {"path": str(linux)})
    desk.say("folder", "add", "--source", "notes", windows)

    wait_until(lambda: have_the_same(linux, windows))
    assert [name for name in files(windows) if REFUSED.search(name)] == []
    assert len({name.lower() for name in files(windows)}) == len(AWKWARD) + 2
    assert len(files(place / "windows")) == len(AWKWARD) + 2  # nothing is outside

    for name, content in files(windows).items():
        if content.startswith(b"Note"):
            (windows / name).write_bytes(content + b"From Windows.\n")
    (windows / "new.md").write_bytes(b"Notepad\r\n\r\n![](scan.png)\r\n")
    (windows / "scan.png").write_bytes(PICTURE[::-1])
    desk.api.put_node("last on the desk")
    desk.kill()
    laptop.api.put_node("last on the laptop")
    (linux / "trip.md").write_text("![](photo.png)\n\nIt rained.\n")
    laptop.kill()
    start(laptop), start(desk)

    wanted = {
        name: f"Note {number}\n\nÜber 字.\nFrom Windows.\n".encode()
        for number, name in enumerate(AWKWARD)
    } | {
        "trip.md": b"![](photo.png)\n\nIt rained.\n",
        "photo.png": PICTURE,
        "new.md": b"Notepad\r\n\r\n![](scan.png)\r\n",
        "scan.png": PICTURE[::-1],
    }
    wait_until(lambda: files(linux) == wanted and have_the_same(linux, windows))
    wait_in_step(laptop, desk)
    assert laptop.api.get(node_path("last on the desk"))
    assert desk.api.get(node_path("last on the laptop"))


def test_files_go_in_and_out(desk: WindowsDaemon, place: Path) -> None:
    """By import, export and as attachments, each byte as it was."""
    given = {
        "sub/Tée.md": "# Tée 字\n\n![](cup.png)\n".encode(),
        "sub/cup.png": PICTURE,
    }
    (place / "given" / "sub").mkdir(parents=True)
    for name, content in given.items():
        (place / "given" / name).write_bytes(content)
    desk.say("import", place / "given")
    desk.say("export", on_windows(place / "out") + "\\")

    exported = files(place / "out")
    assert PICTURE in exported.values()
    assert any(given["sub/Tée.md"] in each for each in exported.values())
    assert [name for name in exported if REFUSED.search(name)] == []


def test_a_thought_is_edited_in_an_editor(desk: WindowsDaemon, place: Path) -> None:
    """The editor writes as Notepad can: with a byte order mark, and with CR LF."""
    text = "label: Größe\r\n---\r\nLine 字\r\n"
    (place / "typed.txt").write_bytes(text.encode("utf-8-sig"))
    desk.api.put_node("size")
    copy = "import shutil,sys;shutil.copy(*sys.argv[1:])"
    editor = f'python -c "{copy}" "{on_windows(place / "typed.txt")}"'
    desk.say("edit", "size", EDITOR=editor)

    assert desk.api.get(node_path("size"))["label"] == "Größe"
    body = desk.api.request("GET", node_path("size", "/body")).content
    assert body.decode() == "Line 字\n"


def test_the_page_is_served(desk: WindowsDaemon) -> None:
    """Its script has the type that browsers ask for, whatever the registry says."""
    page = desk.api.request("GET", "/").content.decode()
    script = re.search(r'src="\.?/?([^"]+\.js)"', page)[1]
    answer = desk.api.request("GET", f"/{script}")

    assert answer.status == 200
    assert "javascript" in answer.headers["content-type"]


def test_a_circle_has_members_on_both(desk: WindowsDaemon, place: Path) -> None:
    """The one on Windows founds it, and each reads what the other publishes."""
    model = f"{sys.prefix}/share/fractality/models/english"
    variables = environment(FRACTALITY_EMBEDDINGS="true", FRACTALITY_MODEL=model)
    make_home(place / "ben")
    with ended(ben := Daemon(place / "ben", variables=variables)):
        route = (
            f"/v1/circles/{desk.json('circle', 'found', 'Mühle', '--as', 'zoe')['id']}"
        )
        wanted = {"ticket": desk.json("circle", "invite")["ticket"], "alias": "ben"}
        assert start(ben).api.request("POST", "/v1/circles/join", wanted).status == 201
        for each in (desk, ben):
            each.api.put_node("mill", "The mill should grind again")
        desk.say("publish", "--yes", "mill")
        assert ben.api.request("PUT", f"{route}/contributions/mill").status == 201

        def agree() -> bool:
            told = [each.api.get(route) for each in (desk, ben)]
            hashes = {
                each.api.get(f"{route}/consensus")["result_hash"]
                for each in (desk, ben)
            }
            return len(hashes) == 1 and all(
                x["counts"]["contributions"] == 2 for x in told
            )

        wait_until(agree)


def test_a_backup_a_folder_and_a_relay_bring_all_back(
    laptop: Daemon, desk: WindowsDaemon, place: Path, words: str
) -> None:
    """Each makes a new device on Windows, while the others are off."""
    (place / "stick").mkdir()
    desk.api.put_node("kept", "Schlüssel 字")
    with relays() as [relay]:
        for way in (relay.invitation, place / "stick"):
            desk.say("relay", "add", way)
        desk.say("sync", "--check")
        desk.say("backup", place / "backup")
        assert (laptop.stop(), desk.stop()) == (0, 0)
        assert not (desk.home / "run.json").exists()
        desk.say("doctor")

        ways = [
            ("restore", place / "backup"),
            ("recover", place / "stick"),
            ("recover", relay.name),
        ]
        for number, way in enumerate(ways):
            with ended(new := WindowsDaemon(place / f"new {number}")):
                new.say(*way, input=f"{words}\r\n")
                api = start(new).api
                wait_until(
                    lambda api=api: api.request("GET", node_path("kept")).status == 200
                )
                assert api.get(node_path("kept"))["label"] == "Schlüssel 字"
                assert new.stop() == 0  # Wine spins on the sockets of who was killed
    assert "Traceback" not in desk.log
    start(laptop), start(desk)


def test_a_person_begins_on_windows(place: Path) -> None:
    """Without a terminal nothing is asked, although Python takes NUL for one."""
    with ended(own := WindowsDaemon(place / "first")):
        assert own.json("init")["key_source"] == "keyring"
        assert f'--home "{on_windows(own.home)}" run' in own.ran("list").stderr.decode()
        start(own).say("folder", "add", place / "not yet there")
        assert (place / "not yet there").is_dir()

        refused = own.ran("relay", "run")
        assert refused.returncode == 1
        assert refused.stderr.decode().startswith("Error: A relay needs Linux")
