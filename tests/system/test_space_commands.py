"""Shared spaces from the command line and the client, on real daemons."""

import json
import re
import subprocess
from pathlib import Path

import pytest

from daemon.core.home.home import has_store
from daemon.core.home.passphrases import change_passphrase
from daemon.core.home.setup import open_key
from daemon.system.doctor.space_examination import examine_spaces
from fractality_client import FractalityError, list_spaces, open_graph
from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import (
    PROGRAM,
    environment,
    make_home,
    node_path,
    serving,
    wait_until,
)
from tests.support.daemons.device_groups import peer_port
from tests.support.daemons.spaces import in_space, invite, listed, new_space


def done(daemon, *words, input=None):
    result = CommandLine(daemon.home).run(*words, input=input)
    assert result.exit_code == 0, result.output
    return result.output


def labels(api):
    return {each["label"] for each in api.get("/v1/nodes")["items"]}


def test_two_people_meet_and_part(daemon, tmp_path):
    """The joiner is asked first, and nobody sees a name of a personal space."""
    words = CommandLine(daemon.home).json("space", "new", "club", "--as", "Ann")[
        "words"
    ]
    assert "club" in done(daemon, "words", "--check", "--space", "club", input=words)
    space = next(each.id for each in list_spaces(daemon.home) if each.name == "club")
    done(daemon, "add", "Minutes", "--space", "club")
    with serving(tmp_path / "bob") as bob:
        at = ["--at", f"127.0.0.1:{peer_port(daemon)}"]
        code = invite(daemon, space, "Bob")["code"]
        declined = CommandLine(bob.home).run("space", "join", code, *at, input="n\n")
        assert "Ann invites you to the space club" in declined.output
        assert (declined.exit_code, len(list_spaces(bob.home))) == (1, 1)

        inviting = ["space", "invite", "club", "Bob", "--read-only", "--json"]
        with subprocess.Popen(
            [PROGRAM, "--home", daemon.home, *inviting],
            stdout=subprocess.PIPE,
            env=environment(),
        ) as inviter:
            try:
                code = json.loads(inviter.stdout.readline())["code"]
                assert "a reader" in done(bob, "space", "join", code, *at, input="y\n")
                assert inviter.wait(60) == 0
            finally:
                inviter.kill()
        wait_until(lambda: labels(in_space(bob, space)) == {"Minutes"})
        assert "Ann (admin), Bob (reader)" in done(bob, "space", "list")
        assert "laptop" not in done(bob, "devices", "--space", "club")
        assert "Ann, computer" in done(bob, "why", "--space", "club")

        assert "new key" in done(daemon, "space", "remove", "club", "Bob", "--yes")
        assert [each["name"] for each in listed(daemon, space)["members"]] == ["Ann"]
        done(bob, "space", "leave", "club", "--yes")
        assert len(list_spaces(bob.home)) == 1
    kept = CommandLine(daemon.home).run("space", "leave", "club", "--yes")
    assert (kept.exit_code, "--force" in kept.stderr) == (4, True)


def test_a_number_names_a_node_of_the_last_list_only(daemon):
    """After a list of a shared space, it does not delete a personal node."""
    new_space(daemon, "numbers")
    daemon.api.put_node("mine")
    done(daemon, "add", "Ours", "--space", "numbers")
    done(daemon, "list")
    done(daemon, "list", "--space", "numbers")

    assert CommandLine(daemon.home).run("rm", "1").exit_code == 5
    done(daemon, "rm", "1", "--space", "numbers")


def test_a_program_works_in_its_space(daemon):
    """With nodes, files and events; its name opens no other space."""
    space = new_space(daemon, "lab")
    done(daemon, "programs", "add", "robot", "--write", "--space", "lab")
    graph = open_graph("robot", daemon.home, space="lab")

    node = graph.add("Sample")
    file = graph.attach(node.key, "scan.txt", b"scan")

    assert graph.read_file(file.hash) == b"scan"
    assert graph.call("GET", "/v1/nodes?type=file")["items"][0]["label"] == "scan.txt"
    events = graph.events(after=0)
    assert next(events).event.key == node.key
    events.close()
    assert "Sample" in labels(in_space(daemon, space)) - labels(daemon.api)
    with pytest.raises(FractalityError, match="no token"):
        open_graph("robot", daemon.home)
    done(daemon, "programs", "remove", "robot", "--space", "lab")
    assert list(daemon.home.rglob("robot")) == []


def test_the_command_for_an_assistant_reads_its_space(daemon):
    """It is started as the API returns it, and speaks MCP."""
    api = in_space(daemon, new_space(daemon, "desk"))
    api.put_node("plan", "Shared plan")
    daemon.api.put_node("plan", "Private plan")
    command = api.request("POST", "/v1/programs", {"name": "ai"}).document["assistant"]
    client = {"name": "test", "version": "1"}
    hello = {"protocolVersion": "2025-06-18", "capabilities": {}, "clientInfo": client}
    reading = {"name": "read_thought", "arguments": {"key": "plan"}}
    with subprocess.Popen(
        [PROGRAM, *command["args"]],
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        text=True,
        env=environment(),
    ) as server:
        for message in (
            {"id": 1, "method": "initialize", "params": hello},
            {"method": "notifications/initialized"},
            {"id": 2, "method": "tools/call", "params": reading},
        ):
            server.stdin.write(json.dumps({"jsonrpc": "2.0", **message}) + "\n")
            server.stdin.flush()
            answer = server.stdout.readline() if "id" in message else ""

    assert "Shared plan" in answer


def test_a_space_is_backed_up_damaged_and_restored(tmp_path: Path):
    """Neither kind of backup becomes the other kind, and `doctor` finds the damage."""
    home, own, shared = tmp_path / "home", tmp_path / "own", tmp_path / "shared"
    own_words, line, daily = make_home(home).words, CommandLine(home), tmp_path / "day"
    restoring = ["space", "restore", "--as", "Ann"]
    daily.mkdir()
    with serving(home) as daemon:
        done(daemon, "backup", str(own))
        made = line.json("space", "new", "family", "--as", "Ann")
        space, words = made["space"]["id"], made["words"]
        graph = open_graph(home=home, space="family")
        file = graph.attach(graph.add("Roof").key, "roof.txt", b"tiles")
        with_all = [str(shared), "--with-attachments", "--space", "family"]
        done(daemon, "backup", *with_all)
        inside = line.run("backup", "--schedule", str(home), "--space", "family")
        assert "must not be in the home" in inside.stderr
        done(daemon, "backup", "--schedule", str(daily), "--space", "family")
        wait_until(lambda: any(daily.glob("*.backup")))
        assert daemon.api.get("/v1/backup/schedule")["folder"] is None
        assert "space family: intact" in line.run("doctor").stdout
        assert daemon.stop() == 0

        checked = done(
            daemon, "restore", "--check", str(*daily.glob("*.backup")), input=words
        )
        assert "2 nodes" in checked
        assert "2 nodes" in done(daemon, "doctor", "--rebuild", "--space", "family")
        for refused, why in (
            (line.run(*restoring, str(own), input=own_words), "personal space"),
            (line.run(*restoring, str(shared), input=words), "has that space already"),
            (
                CommandLine(tmp_path / "new").run("restore", str(shared), input=words),
                "backup of a shared space",
            ),
        ):
            assert (refused.exit_code, why in refused.stderr) == (4, True)

        store = home / "spaces" / space / "store.db"
        store.write_bytes(b"\0" * store.stat().st_size)
        failed = [each for each in line.json("doctor") if not each["ok"]]
        assert [each for each in failed if f"leave {space} --force" in each["fix"]]
        assert line.run("doctor", "--space", space).exit_code == 1
        daemon.start()
        assert "is closed" in done(daemon, "space", "list")
        done(daemon, "space", "leave", space, "--force", "--yes")
        assert daemon.stop() == 0

        told = done(daemon, *restoring, str(shared), input=words)
        assert f"--space {space} sync --resume" in told
        daemon.start()
        done(daemon, "sync", "--resume", "--space", "family")
        assert open_graph(home=home, space="family").read_file(file.hash) == b"tiles"
        assert (listed(daemon, space)["me"], listed(daemon, space)["role"]) == (
            "Ann",
            "admin",
        )


def test_a_new_passphrase_keeps_spaces_opening(tmp_path: Path):
    """They are under the home's key, which stays the same."""
    home = tmp_path / "home"
    with serving(home) as daemon:
        new_space(daemon)
    change_passphrase(home, str, lambda: "a new and long passphrase")
    key = open_key(home, lambda: "a new and long passphrase").key
    assert [each.ok for each in examine_spaces(home, key, None)] == [True]


def test_quoted_commands_name_their_space(daemon, tmp_path: Path):
    """In errors, fixes and paused parts; a key that looks like one stays as it is."""
    space = new_space(daemon, "quotes")
    api, key, named = in_space(daemon, space), "fractality rm it", f"--space {space}"
    for each in (api, daemon.api):
        each.put_node(key)
        each.request("DELETE", node_path(key))
    done(daemon, "folder", "add", str(tmp_path / "notes"), "--space", "quotes")
    done(daemon, "folder", "pause", str(tmp_path / "notes"), "--space", "quotes")
    done(daemon, "sync", "--pause", "--space", "quotes")

    detail = api.request("GET", node_path(key)).document["detail"]
    assert f"'{key}' is in the trash. 'fractality {named} restore-node'" in detail
    assert "--space" not in daemon.api.request("GET", node_path(key)).document["detail"]
    status = api.get("/v1/status")
    assert status["paused"][0]["command"] == f"fractality {named} sync --resume"
    assert f"fractality {named} folder resume" in status["notes_folders"][0]["fix"]
    for words in (["status"], ["why"], ["revoke", "nobody"], ["programs", "list"]):
        told = CommandLine(daemon.home).run(*words, "--space", "quotes").output
        options = re.findall(r"fractality((?: --\w+ \S+)*) (?!space)[a-z]", told)
        assert {each.count("--space") for each in options} == {1}, told


def test_the_words_of_a_space_make_no_personal_one(daemon, tmp_path: Path):
    """Its members would get all that is written there."""
    wish = {"name": "kin", "member": "Ann"}
    words = daemon.api.request("POST", "/v1/spaces", wish).document["words"]
    line, at = CommandLine(tmp_path / "new"), f"127.0.0.1:{peer_port(daemon)}"

    refused = line.run("recover", at, input=words)

    assert (refused.exit_code, "of a shared space" in refused.stderr) == (4, True)
    assert not has_store(tmp_path / "new")


def test_a_pause_covers_all_spaces_and_keeps_their_own_pauses(tmp_path):
    """A space that was paused by itself stays so, and the command names it."""
    with serving(tmp_path / "home") as running:
        spaces = [new_space(running, name) for name in ("family", "restored")]

        def paused():
            apis = (running.api, *(in_space(running, each) for each in spaces))
            return [e.request("POST", "/v1/sync", {}).document["paused"] for e in apis]

        done(running, "sync", "--pause", "--space", "restored")
        assert "family" in done(running, "sync", "--pause")
        running.restart()
        assert paused() == [True, True, True]

        assert "restored" in done(running, "sync", "--resume")
        assert paused() == [False, False, True]

        running.api.request("POST", "/v1/sync", {"paused": True})
        assert paused() == [True, False, True]

        running.restart()  # the spaces are still opening
        running.api.request("POST", "/v1/sync", {"paused": True, "all_spaces": True})
        assert paused() == [True, True, True]
