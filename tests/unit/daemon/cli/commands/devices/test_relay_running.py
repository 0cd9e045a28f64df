"""The options of a relay, before anything starts."""

from pathlib import Path

from daemon.cli.commands.devices.relay_running import run
from tests.support.daemons.command_line import CommandLine

_PAGE = Path(__file__).parents[6] / "docs" / "reference" / "settings.md"


def test_a_standby_needs_a_database(command_line: CommandLine) -> None:
    """The relay's own database has none, and nothing is started or changed."""
    refused = command_line.run("relay", "run", "--read-dsn", "postgresql://db2")

    assert refused.exit_code == 2
    assert "--read-dsn needs --dsn" in refused.stderr


def test_the_page_of_settings_has_all_options() -> None:
    """Nobody has to start the program to learn what can be set."""
    options = [each.opts[0] for each in run.params]

    assert options
    assert [each for each in options if f"| `{each}` |" not in _PAGE.read_text()] == []


def test_an_inner_address_is_checked(command_line: CommandLine) -> None:
    """A wrong one would show only when another process brings a visitor."""
    for wrong in ("10.0.0.5", "http://host:1", "host:70000", "host:1/path"):
        refused = command_line.run("relay", "run", "--inner-address", wrong)

        assert (refused.exit_code, "10.0.0.5:7375" in refused.stderr) == (2, True)
