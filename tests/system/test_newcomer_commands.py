"""The command line takes the names that people know, and hides no part of a list."""

from types import SimpleNamespace

from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.households import household, run, save, vault, wait_calm


def test_a_note_is_named_by_its_title_or_path():
    """A name with two meanings changes nothing, and a near miss gets a suggestion."""
    with household() as house:
        ada = house.first("ada")
        save(
            ada,
            {
                "Help/Callouts.md": "folded #tag [[Missing]]",
                "a/Plan.md": "1",
                "b/Plan.md": "2",
                "x.png": "x",
            },
        )
        house.keep_vaults(ada)
        wait_calm(ada)
        line, path = CommandLine(ada.home), "Help/Callouts.md"

        assert run(ada, "status").startswith(
            "3 notes, only on this device. No backup yet.\n"
        )
        for name in ("callouts", path, "notes/Help/Callouts", vault(ada) / path):
            assert "folded" in run(ada, "show", name)
        missed, unclear = line.run("show", "Calouts"), line.run("rm", "Plan")
        assert (missed.exit_code, "Did you mean 'Callouts'?" in missed.stderr) == (
            5,
            True,
        )
        assert (unclear.exit_code, "a/Plan and b/Plan" in unclear.stderr) == (4, True)
        assert "Did you mean 'rm'?" in line.run("delete", "Plan").stderr

        ada.api.put_node("Callouts", "Another one")
        run(ada, "erase", "Callouts", "--yes")
        assert line.run("rm", "Callouts").exit_code == 5


def test_a_script_keeps_the_start_of_a_key_that_is_also_a_title(monkeypatch):
    """As in 0.6.0. A person, and a command that cannot be undone, must give a key."""
    with household() as house:
        daemon = house.first("ada")
        daemon.api.put_node("quince-1", "A tree")
        daemon.api.put_node("other", "Quince")
        line = CommandLine(daemon.home)

        shown = line.run("show", "quince")
        assert (shown.exit_code, "A tree" in shown.stdout) == (0, True)
        assert "also a title" in shown.stderr
        assert line.run("erase", "quince", "--yes").exit_code == 4
        terminal = SimpleNamespace(stdin=SimpleNamespace(isatty=lambda: True))
        monkeypatch.setattr("daemon.cli.commands.completion.sys", terminal)
        assert line.run("show", "quince").exit_code == 4


def test_no_list_stops_silently(daemon, tmp_path, monkeypatch):
    """It goes on with the next page, or names the option."""
    for module in ("attaching", "thoughts.recent"):
        monkeypatch.setattr(f"daemon.cli.commands.{module}._MOST", 2)
    for name in "abcde":
        (tmp_path / f"{name}.txt").write_text(name)
        run(daemon, "attach", tmp_path / f"{name}.txt")

    for command in ("files", "today"):
        assert len(CommandLine(daemon.home).json(command)["items"]) == 5
    assert "raise --limit" in run(daemon, "log", "--limit", 2)
