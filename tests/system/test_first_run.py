"""A person without a home begins in the browser: each way ends in a running daemon."""

import os
import pty
import re
import signal
import subprocess
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from http.client import HTTPException
from pathlib import Path
from typing import Final

import pytest

from daemon.core.home.home import has_store
from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import (
    PROGRAM,
    Answer,
    Api,
    Daemon,
    NotServingError,
    environment,
    make_home,
    wait_until,
)
from tests.support.daemons.device_groups import QUIET, peer_port
from tests.support.daemons.first_runs import answers, ask, beginning, found, join

WRONG_WORDS: Final = " ".join(["abandon"] * 23 + ["art"])


class Former:
    """A device that a person has already, its backup and the words."""

    def __init__(self, folder: Path) -> None:
        self.words = make_home(folder / "laptop").words
        self.daemon = Daemon(folder / "laptop").start(*QUIET)
        self.daemon.api.put_node("mill", "The old mill")
        self.backup = folder / "backup"
        CommandLine(self.daemon.home).run("backup", str(self.backup))
        self.place = f"127.0.0.1:{peer_port(self.daemon)}"


@pytest.fixture(scope="module")
def former(folder: Path) -> Iterator[Former]:
    """Run the first device of somebody who begins with another one."""
    made = Former(folder)
    yield made
    made.daemon.kill()


def send_backup(api: Api, former: Former) -> Answer:
    """Send a backup as a browser does, then the words."""
    sent = api.request("PUT", "/v1/setup/backup", content=former.backup.read_bytes())
    assert sent.status == 204
    return ask(api, "restore", words=former.words)


WAYS: Final[dict[str, Callable[[Api, Former], Answer]]] = {
    "new": lambda api, _: found(api)[0],
    "join": lambda api, former: join(api, former.daemon),
    "restore": send_backup,
    "restore a file": lambda api, former: ask(
        api, "restore", words=former.words, file=str(former.backup)
    ),
    "recover": lambda api, former: ask(
        api, "recover", words=former.words.upper(), place=former.place
    ),
}


@pytest.mark.parametrize("way", WAYS)
def test_each_way_leads_to_a_running_daemon(
    tmp_path: Path, former: Former, way: str
) -> None:
    """The same process answers at the same port, and the next start asks nothing."""
    with beginning(tmp_path / "home") as daemon:
        assert daemon.api.get("/v1/setup")["state"] == "empty"
        assert daemon.api.request("GET", "/v1/status").status == 409

        made = WAYS[way](daemon.api, former)

        assert made.status == 201, made
        assert daemon.api.get("/v1/setup")["state"] == "ready"
        status = daemon.api.get("/v1/status")
        assert status["device"] == {"id": made.document["device"], "name": "desk"}
        if way != "new":
            wait_until(lambda: "mill" in daemon.api.export().decode())
        assert daemon.stop() == 0
    assert not list((tmp_path / "home").glob("given-backup*"))
    daemon.start(*QUIET)
    daemon.kill()


def test_words_and_passphrase_are_kept_nowhere(tmp_path: Path) -> None:
    """Both are right, and neither a file of the home nor the log contains them."""
    lock = {"key_source": "passphrase", "passphrase": "correct horse"}
    with beginning(tmp_path / "home") as daemon:
        first = daemon.api.request("POST", "/v1/setup/words")
        assert first.headers["cache-control"] == "no-store, no-transform"
        made, words = found(daemon.api, **lock)

        late = ask(daemon.api, "confirm", **answers(first.document))
        checked = CommandLine(daemon.home).run("words", "--check", input=words)

        assert (made.status, late.status, checked.exit_code) == (201, 409, 0)
        written = [path for path in tmp_path.rglob("*") if path.is_file()]
        assert len(written) > 5
        for path in written:
            content = path.read_bytes()
            assert words.encode() not in content
            assert lock["passphrase"].encode() not in content
        daemon.kill()
        with pytest.raises(NotServingError, match="locked by a passphrase"):
            daemon.start()


def test_mistakes_are_explained_and_change_nothing(
    tmp_path: Path, former: Former
) -> None:
    """After each of them the home is as empty as before, and another way works."""
    wrong = {"words": WRONG_WORDS}
    with beginning(tmp_path / "home") as daemon:
        shown = daemon.api.request("POST", "/v1/setup/words").document
        given = answers(shown)
        mistakes = {
            "answers": ask(daemon.api, "confirm", **given | {"answers": ["art"] * 3}),
            "passphrase": ask(daemon.api, "confirm", **given, passphrase="lock it up"),
            "words": ask(daemon.api, "restore", **wrong, file=str(former.backup)),
            "file": ask(daemon.api, "restore", **wrong),
            "place": ask(daemon.api, "recover", **wrong, place="nowhere"),
            "code": ask(daemon.api, "join", code="7-orbit"),
        }
        assert {
            name: (each.status, each.document["field"])
            for name, each in mistakes.items()
        } == {name: (422, name) for name in mistakes}
        elsewhere = ask(daemon.api, "recover", **wrong, place=former.place)
        former.daemon.api.request("POST", "/v1/pairing")
        guessed = ask(daemon.api, "join", code="7-orbit-ladder", endpoint=former.place)
        assert (elsewhere.status, guessed.status) == (404, 409)
        assert "changed" in elsewhere.document["detail"]

        assert daemon.api.get("/v1/setup")["state"] == "empty"
        assert ask(daemon.api, "confirm", **given).status == 201


def test_two_browsers_make_one_device(tmp_path: Path) -> None:
    """Whoever comes second is told so. Both stay signed in when the daemon goes on."""
    with beginning(tmp_path / "home") as daemon, ThreadPoolExecutor(2) as browsers:
        code = daemon.api.request("POST", "/v1/sessions").document["code"]
        session = Api(daemon.api.port, "").request(
            "POST", "/v1/sessions/redeem", {"code": code}
        )
        before = daemon.api.request("POST", "/v1/setup/words").document
        shown = daemon.api.request("POST", "/v1/setup/words").document
        assert ask(daemon.api, "confirm", **answers(before)).status == 409

        asked = [
            browsers.submit(ask, daemon.api, "confirm", **answers(shown))
            for _ in range(2)
        ]

        assert sorted(each.result().status for each in asked) == [201, 409]
        page = Api(daemon.api.port, session.document["token"])
        assert page.get("/v1/setup")["state"] == "ready"


def test_other_pages_and_programs_learn_nothing(tmp_path: Path) -> None:
    """The checks are those of every route; no words are shown without a token."""
    with beginning(tmp_path / "home") as daemon:
        for headers, status in (
            ({"Origin": "http://127.0.0.1:1"}, 403),
            ({"Host": "example.org"}, 403),
            ({"Authorization": "Bearer wrong"}, 401),
        ):
            asked = daemon.api.request("POST", "/v1/setup/words", headers=headers)
            assert asked.status == status
            assert "words" not in asked.document


@pytest.mark.parametrize(
    ("way", "name"),
    [
        ("new", "store-key.json"),
        ("new", "store.db"),
        ("join", "joined"),
        ("join", "store.db"),
        ("restore", "store.db"),
        ("recover", "joined"),
        ("recover", "store.db"),
    ],
)
def test_a_kill_leaves_a_whole_device_or_none(
    tmp_path: Path, former: Former, way: str, name: str
) -> None:
    """It dies when it is about to name a file. Then it starts, or one begins anew."""
    with beginning(tmp_path / "home", name) as daemon:
        assert daemon.process is not None
        with suppress(HTTPException, ConnectionError):
            WAYS[way](daemon.api, former)
        assert daemon.process.wait() == -signal.SIGKILL

    if has_store(tmp_path / "home"):
        again = Daemon(tmp_path / "home").start(*QUIET)
        assert again.api.get("/v1/status")["device"]["name"] == "desk"
        again.kill()
        return
    with beginning(tmp_path / "home") as daemon:
        assert found(daemon.api)[0].status == 201
        assert daemon.api.get("/v1/status")["device"]["name"] == "desk"


def test_in_a_terminal_enter_is_enough(tmp_path: Path) -> None:
    """Who has no browser gets the words there, from the process that goes on."""
    terminal, other_end = pty.openpty()
    with open(terminal, "r+b", 0) as screen:
        process = subprocess.Popen(
            [PROGRAM, "--home", tmp_path / "home", "run", "--port", "0"],
            stdin=other_end,
            stdout=other_end,
            stderr=other_end,
            env=environment(),
        )
        os.close(other_end)
        shown = b""

        def read_until(pattern: bytes) -> re.Match[bytes]:
            nonlocal shown
            while (seen := re.search(pattern, shown)) is None:
                shown += screen.read(1024)
            return seen

        try:
            port = read_until(rb":(\d+)/#open=[\w-]+\r\n")[1]
            screen.write(b"\n")
            read_until(rb"24 [a-z]+\r\n")
            read_until(b" serves .*:%b\r\n" % port)
        finally:
            process.kill()
            process.wait()
