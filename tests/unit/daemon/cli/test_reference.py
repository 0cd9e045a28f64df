"""The help texts are complete, and docs/reference/commands.md shows them."""

import re
from pathlib import Path

import click
import pytest
from click.testing import CliRunner

from daemon.cli.reference import command_reference
from daemon.cli.root import cli

REPOSITORY = Path(__file__).parents[4]
PAGE = REPOSITORY / "docs" / "reference" / "commands.md"


def commands(command=cli, path="fractality"):
    """Yield each command and subcommand with its full name."""
    yield path, command
    if isinstance(command, click.Group):
        context = click.Context(command)
        for name in command.list_commands(context):
            yield from commands(command.get_command(context, name), f"{path} {name}")


@pytest.mark.parametrize("columns", ["40", "200"])
def test_the_reference_is_current(monkeypatch, columns):
    """The page equals what the parser generates, at any terminal width."""
    monkeypatch.setenv("COLUMNS", columns)

    assert PAGE.read_text(encoding="utf-8") == command_reference(), "run make commands"


def test_the_reference_has_every_command():
    """Each command and subcommand has exactly one section."""
    headings = re.findall(r"^#+ (fractality .*)$", command_reference(), re.MULTILINE)

    assert ["fractality", *headings] == [path for path, _ in commands()]
    assert "fractality relay run" in headings


def test_the_option_for_help_is_listed_once():
    """The overview has it, and no command repeats it."""
    assert command_reference().count("-h, --help") == 1


def test_every_command_and_option_has_help():
    """Only hidden options may lack a description."""
    undescribed = [path for path, command in commands() if not command.help]
    undescribed += [
        f"{path} {option.opts[0]}"
        for path, command in commands()
        for option in command.params
        if isinstance(option, click.Option) and not (option.help or option.hidden)
    ]

    assert undescribed == []


def test_no_summary_is_cut_short():
    """The lists of commands show whole sentences."""
    assert re.findall(r"^  [a-z-]+  .*\.\.\.$", command_reference(), re.MULTILINE) == []


@pytest.mark.parametrize(("arguments", "status"), [(["--help"], 0), ([], 2)])
def test_the_help_says_where_to_begin(arguments, status):
    """Ten commands come first, and all the others on request."""
    result = CliRunner().invoke(cli, arguments, prog_name="fractality")

    assert result.output.partition("Options:")[0].count("\n  fractality ") == 10
    assert "wisdom" not in result.output
    assert "wisdom" in CliRunner().invoke(cli, ["--help-all"]).output
    assert result.exit_code == status
    for command in ("run", "folder add", "pair", "join"):
        assert f"fractality {command} " in result.output
    assert "'fractality manual'" in " ".join(result.output.split())
