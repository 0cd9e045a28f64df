"""Commands that work without the API, on homes of their own."""

import re
from pathlib import Path

import pytest

from crdt.ids import format_id
from crdt.keys.crypto import person_id, person_keys
from crdt.keys.phrase import new_phrase, parse_phrase
from crdt.store.database import Database
from daemon.core.home.home import has_store
from daemon.core.home.setup import load_secrets, open_key
from daemon.system.system_service.unit_file import fill
from fractality_client import platform
from tests.support.daemons.command_line import CommandLine, tells_words
from tests.support.daemons.recorded_systemctl import RecordedSystemctl
from tests.support.replicas.homes import new_home, open_home
from tests.support.runs.rights import let_all_read

WORDS = new_phrase(bytes(32))


def person_of(words: str) -> str:
    """Return the id of the person whose words these are."""
    return format_id(person_id(person_keys(parse_phrase(words)).signing_key.public_key))


@pytest.fixture
def systemctl(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> RecordedSystemctl:
    """The systemctl that commands find, and a folder for their unit files."""
    recorded = RecordedSystemctl(tmp_path)
    monkeypatch.setenv("PATH", str(recorded.command.parent), prepend=":")
    monkeypatch.setenv("XDG_CONFIG_HOME", str(tmp_path))
    return recorded


def test_init_shows_the_words_in_their_order(command_line: CommandLine) -> None:
    """All 24 words are shown, numbered, with how to go on; --yes asks nothing."""
    result = command_line.run("init", "--name", "laptop", "--yes", "--key-file")

    shown = re.findall(r" ?(\d+) ([a-z]+)", result.stdout.split("\n\n")[1])
    assert [int(number) for number, _ in shown] == list(range(1, 25))
    assert person_of(" ".join(word for _, word in shown)) in result.stdout
    assert f"Start it with: fractality --home {command_line.home} run" in result.stdout
    with open_home(command_line.home) as (_, held):
        assert held.identity.device_name == "laptop"


def test_init_asks_until_the_words_are_noted(command_line: CommandLine) -> None:
    """A no shows the words again; a yes ends it."""
    result = command_line.run("init", "--key-file", input="n\ny\n")

    assert result.exit_code == 0
    assert result.stdout.count("These are your 24 words.") == 2


def test_init_without_an_answer_fails_after_showing_all(
    command_line: CommandLine,
) -> None:
    """If the input ends, the words have been shown, and it says that they count."""
    result = command_line.run("init", "--key-file", input="")

    assert result.exit_code == 1
    assert "These are your 24 words." in result.stdout
    assert "The device was created. Write down its recovery phrase" in result.stderr
    assert "the question was not answered" in result.stderr


def test_init_as_json_holds_the_words(command_line: CommandLine) -> None:
    """With --json nothing is asked and the words are in the answer."""
    made = command_line.json("init", "--key-file")

    assert person_of(made["words"]) == made["person"]
    assert made["key_source"] == "key-file"


def test_a_passphrase_is_asked_twice_and_never_shown(command_line: CommandLine) -> None:
    """The two must agree before anything is made."""
    result = command_line.run(
        "init", "--yes", "--passphrase", input="one\ntwo\nopen sesame\nopen sesame\n"
    )

    assert "sesame" not in result.output
    key = open_key(command_line.home, lambda: "open sesame", environment={})
    with Database(command_line.home, key.key) as database:
        assert format_id(load_secrets(database.writer).identity.device) in result.stdout


def test_a_refusal_is_one_sentence(command_line: CommandLine, tmp_path: Path) -> None:
    """What is refused is told as it reads, with its status, and nothing else."""
    new_home(command_line.home)
    with open_home(command_line.home) as (replica, _):
        replica.back_up(tmp_path / "backup", 0)
    occupied = f"Error: There is a device in {command_line.home} already; nothing was"

    again = command_line.run("init")
    elsewhere = CommandLine(tmp_path / "elsewhere")
    strangers = elsewhere.run("restore", str(tmp_path / "backup"), input=WORDS)

    assert (again.exit_code, again.stdout) == (4, "")
    assert again.stderr == f"{occupied} changed.\n"
    assert (strangers.exit_code, strangers.stdout) == (4, "")
    assert strangers.stderr.startswith("Error: This is not the recovery phrase of")


def test_a_home_gets_a_passphrase_later(command_line: CommandLine) -> None:
    """It is typed twice, and from then on the present one is asked for first."""
    assert command_line.run("init", "--yes", "--key-file").exit_code == 0
    first, second = "first passphrase\n", "second passphrase\n"

    assert command_line.run("passphrase", input=first * 2).exit_code == 0
    wrong = command_line.run("passphrase", input=second * 3)
    changed = command_line.run("passphrase", input=first + second * 2)

    assert (wrong.exit_code, changed.exit_code) == (1, 0)
    assert "not the passphrase" in wrong.stderr


def test_no_words_are_asked_for_in_vain(
    command_line: CommandLine, tmp_path: Path
) -> None:
    """A home that is taken, and a folder that is not there, are told before."""
    missing = command_line.run("recover", str(tmp_path / "missing"), input="")
    new_home(command_line.home)
    (tmp_path / "backup").touch()
    taken = [
        command_line.run("recover", "192.0.2.1:7374", input=""),
        command_line.run("restore", str(tmp_path / "backup"), input=""),
    ]

    assert "must be an existing folder" in missing.stderr
    assert all("There is a device" in result.stderr for result in taken)


def test_run_takes_settings_from_flags_and_a_file(
    command_line: CommandLine, tmp_path: Path
) -> None:
    """Both are checked before anything is made; a flag not given is no setting."""
    file = tmp_path / "settings.toml"
    file.write_text("colour = 'red'\nport = 'none'\n")

    result = command_line.run("run", "--no-discovery", "--config", str(file))

    assert result.exit_code == 1
    assert f"{file}: colour: there is no such setting" in result.stderr
    assert f"{file}: port: " in result.stderr
    assert "flags" not in result.stderr
    assert not has_store(command_line.home)


@pytest.mark.parametrize("port", ["65536", "-1", "http"])
def test_a_port_that_is_none_is_wrong_usage(
    command_line: CommandLine, port: str
) -> None:
    """The daemon is not started with it."""
    assert command_line.run("run", "--port", port).exit_code == 2
    assert not has_store(command_line.home)


@pytest.mark.parametrize("separator", [" ", "\n", "  \n\n\t"])
def test_restore_reads_the_words_however_they_are_set(
    command_line: CommandLine, tmp_path: Path, separator: str
) -> None:
    """Words come from the input, on one line or on several, in any case."""
    made = new_home(tmp_path / "former")
    with open_home(tmp_path / "former") as (replica, _):
        replica.back_up(tmp_path / "backup", 0)

    typed = made.words.upper().replace(" ", separator) + "\n"
    result = command_line.run(
        "restore", str(tmp_path / "backup"), "--key-file", input=typed
    )

    assert result.exit_code == 0
    assert made.person in result.stdout
    assert not tells_words(result.output, made.words)
    with open_home(command_line.home) as (_, held):
        assert format_id(held.identity.person) == made.person


def test_restore_leaves_the_passphrase_on_its_own_line(
    command_line: CommandLine, tmp_path: Path
) -> None:
    """What follows the words answers the next question."""
    made = new_home(tmp_path / "former")
    with open_home(tmp_path / "former") as (replica, _):
        replica.back_up(tmp_path / "backup", 0)

    typed = f"{made.words}\nopen sesame\nopen sesame\n"
    command_line.run("restore", str(tmp_path / "backup"), "--passphrase", input=typed)

    key = open_key(command_line.home, lambda: "open sesame", environment={})
    with Database(command_line.home, key.key) as database:
        held = load_secrets(database.writer)
        assert format_id(held.identity.person) == made.person


@pytest.mark.parametrize("words", ["", "too few words\n", f"{WORDS} extra\n"])
def test_restore_counts_the_words(
    command_line: CommandLine, tmp_path: Path, words: str
) -> None:
    """Anything but 24 words is wrong usage, and the words are not repeated."""
    file = tmp_path / "graph.backup"
    file.touch()

    result = command_line.run("restore", str(file), input=words)

    assert result.exit_code == 2
    assert result.stderr.startswith("Error: words: must be 24 words, not ")


def test_doctor_tells_what_to_do(command_line: CommandLine) -> None:
    """Each finding is a line, its remedy below it; status 1 if one is bad."""
    new_home(command_line.home)
    let_all_read(command_line.home)

    result = command_line.run("doctor")
    told = {each["title"]: each for each in command_line.json("doctor")}

    assert result.exit_code == 1
    assert f"✗ home: other users can access {command_line.home}\n" in (result.stdout)
    close = "icacls" if platform.NAME == "windows" else "chmod 700"
    assert f"    Restrict access: {close} {command_line.home}" in result.stdout
    assert "✓ files: all are accessible only to their owner\n" in result.stdout
    assert told["files"] == {
        "ok": True,
        "title": "files",
        "detail": "all are accessible only to their owner",
        "fix": None,
    }


def test_doctor_ends_well_when_all_is_well(command_line: CommandLine) -> None:
    """Status 0 means that nothing is to be done. Commands name the home."""
    new_home(command_line.home)

    result = command_line.run("doctor")

    assert (result.exit_code, "✗" in result.stdout) == (0, False)
    assert f"start it with: fractality --home {command_line.home} run" in result.stdout


@pytest.mark.posix("systemd")
def test_service_is_the_users_unless_told_otherwise(
    command_line: CommandLine, systemctl: RecordedSystemctl
) -> None:
    """--system means the machine's units, which have a home of their own."""
    unit = systemctl.folder / "systemd" / "user" / "fractality.service"
    unit.parent.mkdir(parents=True)
    line = '\nEnvironment="FRACTALITY_HOME=@HOME@"\n'
    unit.write_text(fill(line, {"HOME": command_line.home}))

    removed = command_line.run("service", "remove")
    refused = command_line.run("service", "remove", "--system")

    assert removed.stdout.startswith(f"Removed {unit}.\n")
    assert systemctl.asked[0].startswith("--user ")
    assert (refused.exit_code, "the system service" in refused.stderr) == (2, True)


def test_the_machines_service_has_its_home_unless_one_is_named(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Without --home, --system does not mean the home of who types it."""
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))

    result = CommandLine(tmp_path / "fractality").run("service", "status", "--system")

    assert "the system service" not in result.stderr
