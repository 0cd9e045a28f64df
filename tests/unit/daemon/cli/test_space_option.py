"""Each command works in the space of --space, or refuses the option."""

from pathlib import Path

import click
import pytest

from daemon.cli.root import cli
from daemon.core.home.space_commands import works_in_a_space
from tests.support.daemons.fake_daemon import ok

FAMILY, OWN = "f" * 26, "o" * 26
SPACES = [
    {"id": OWN, "name": "ada", "personal": True},
    {"id": FAMILY, "name": "family", "personal": False},
    {"id": "a" * 26, "name": "team", "personal": False},
    {"id": "b" * 26, "name": "team", "personal": False},
]
WITHOUT_REQUESTS = {"doctor", "mcp"}
"""They read files of the space; tests/system/test_space_commands.py checks them."""
ARGUMENTS = {
    "add": ["tea"],
    "backup": ["new.backup"],
    "edit": ["tea", "--label", "Tea"],
    "erase": ["tea"],
    "export": ["new.jsonl"],
    "import": ["given.jsonl"],
    "attach": ["given.jsonl"],
    "space move": ["tea", "--to", "ada"],
    "words": ["--check"],
}


def commands(command=cli, path=()):
    """Yield each command that can be run, with the words that name it."""
    if not isinstance(command, click.Group) or command.invoke_without_command:
        yield " ".join(path), command
    if isinstance(command, click.Group):
        context = click.Context(command)
        for name in command.list_commands(context):
            yield from commands(command.get_command(context, name), (*path, name))


def needed_arguments(name, command):
    if name in ARGUMENTS:
        return ARGUMENTS[name]
    required = [each for each in command.params if each.required]
    return [
        word
        for each in required
        for word in (each.opts[:1] if isinstance(each, click.Option) else []) + ["tea"]
    ]


@pytest.fixture(autouse=True)
def _spaces(daemon, tmp_path, monkeypatch):
    daemon.answers["GET", "/v1/spaces"] = ok({"items": SPACES})
    daemon.put("tea", "Tea")
    monkeypatch.chdir(tmp_path)
    Path("given.jsonl").write_text("{}\n")


def test_no_command_ignores_the_option(daemon, command_line):
    """It sends requests, and only for that space; or it says no, and sends none."""
    daemon.answer = spying(daemon.answer, asked := [])
    for name, command in commands():
        if name in WITHOUT_REQUESTS:
            continue
        asked.clear()
        daemon.nodes.clear()
        daemon.put("tea", "Tea", changed_by="local")
        words = [*name.split(), *needed_arguments(name, command)]
        result = command_line.run("--space", "family", *words)

        spaces = {e.query.get("space") for e in asked if e.path != "/v1/spaces"}
        if works_in_a_space(name.split()):
            assert spaces == {FAMILY}, (name, result.output)
        else:
            assert (result.exit_code, asked) == (2, []), name
            assert "does not take --space" in result.stderr, name


def spying(answer, asked):
    def spied(request):
        asked.append(request)
        return answer(request)

    return spied


@pytest.mark.parametrize(
    ("words", "space"),
    [
        (["show", "tea", "--space", "family"], FAMILY),
        (["show", f"--space={FAMILY}", "tea"], FAMILY),
        (["folder", "--space", "family", "list"], FAMILY),
        (["show", "tea", "--space", "ada"], None),
        (["add", "--key", "k", "--", "--space"], None),
    ],
)
def test_the_option_may_stand_anywhere(daemon, command_line, words, space):
    """After -- it is a text, and the name of the personal space changes nothing."""
    command_line.run(*words)

    asked = [each for each in daemon.requests if each.path != "/v1/spaces"]
    assert {each.query.get("space") for each in asked} == {space}


@pytest.mark.parametrize(
    ("option", "status"),
    [
        (["--space", ""], 2),
        (["--space"], 2),
        (["--space", "family", "--space", "ada"], 2),
        (["--space", "team"], 4),
        (["--space", "nobody's"], 5),
    ],
)
def test_an_unclear_space_changes_nothing(daemon, command_line, option, status):
    """An empty variable in a script, or a name of two spaces, never means another."""
    result = command_line.run("rm", "tea", *option)

    assert result.exit_code == status
    assert {each.path for each in daemon.requests} <= {"/v1/spaces"}


def test_recover_keeps_its_own_option(command_line):
    """There it has always named the space to recover."""
    result = command_line.run("recover", "host:1", "--space", FAMILY, input="")

    assert "24 words" in result.stderr


def test_a_suggested_command_names_the_space(daemon, command_line):
    """Pasted as it is, it must not act on the personal space."""
    daemon.answers["GET", "/v1/notes-folders"] = ok({"items": []})

    result = command_line.run("folder", "list", "--space", "family")

    assert "--space family folder add FOLDER" in result.stdout
