"""Tab in real shells on a terminal: which arguments the command then gets."""

import fcntl
import os
import pty
import select
import shlex
import struct
import subprocess
import sys
import termios
from contextlib import contextmanager

import pytest
from click import shell_completion

from daemon.cli.root import cli
from tests.support.daemons.fake_daemon import fake_daemon
from tests.support.runs.requirements import require

KEYS = (
    "recipe$(touch ran)",
    "Buy paint",
    "a`touch ran`;touch ran&(touch ran)|x>ran #",
    "b'$(touch ran)'",
    'c"$(touch ran)"!!',
    r"d\n \\ \: \\",
    "e: milk, eggs=@two",
    "f*?[a]{1,2}$HOME~",
    "g Größe 茶 🍵 ",
)
HOSTILE_LABEL = "$(touch ran)\nplain\nother\n\x1b]0;title\x07: \\"
PROGRAM = """\
#!/bin/sh
if [ -z "$_FRACTALITY_COMPLETE" ] && [ "$1" != completion ]; then
    printf '%s\\n' "$@" > arguments; echo "is-$((1 + 1))-over"; exit
fi
exec {python} -c 'import daemon.cli, daemon.cli.commands.completion as completion
completion._TIMEOUT_SECONDS = 60  # the machine may be busy
daemon.cli.main()' "$@"
"""
SHELLS = {
    "bash": ("bash --norc", "source ./script"),
    "zsh": ("zsh -f", "autoload compinit; compinit -D -u; source ./script"),
    "fish": ("fish --no-config", "set fish_autosuggestion_enabled 0; source ./script"),
}


@pytest.fixture
def daemon(tmp_path):
    with fake_daemon(tmp_path / "home") as serving:
        for key in KEYS:
            serving.put(key, HOSTILE_LABEL)
        yield serving


@contextmanager
def terminal(shell, place, script=None):
    """Give a function that types a line and Enter, and returns the arguments."""
    if shell != "bash":
        require(shell)
    program = place / "bin" / "fractality"
    program.parent.mkdir()
    program.write_text(PROGRAM.format(python=shlex.quote(sys.executable)))
    program.chmod(0o755)
    environment = {
        "PATH": f"{program.parent}:{os.environ['PATH']}",
        "HOME": str(place),
        "FRACTALITY_HOME": str(place / "home"),
        "TERM": "vt100",
        "LANG": "C.UTF-8",
    }
    printing = [program, "completion", shell]
    (place / "script").write_text(
        script or subprocess.check_output(printing, env=environment, text=True)
    )
    ours, theirs = pty.openpty()
    fcntl.ioctl(ours, termios.TIOCSWINSZ, struct.pack("4H", 50, 200, 0, 0))
    command, setup = SHELLS[shell]

    def enter(line):
        os.write(ours, f"{line}\r".encode())
        shown = b""
        while b"is-2-over" not in shown:
            assert select.select([ours], [], [], 60)[0], shown
            shown += os.read(ours, 4096)
            if shown.count(b"\x1b[0c"):  # fish 4 waits until the terminal names itself
                shown = shown.replace(b"\x1b[0c", b"")
                os.write(ours, b"\x1b[?1;0c")
        assert b"\x1b]0;title" not in shown
        assert not (place / "ran").exists()
        return (place / "arguments").read_text().splitlines()

    with subprocess.Popen(
        ["setsid", "--ctty", *command.split()],
        stdin=theirs,
        stdout=theirs,
        stderr=theirs,
        cwd=place,
        env=environment,
    ) as process:
        try:
            enter(f"{setup}; fractality ready")
            yield lambda typed: enter(f"fractality {typed}")
        finally:
            process.kill()
            os.close(ours)
            os.close(theirs)


@pytest.mark.parametrize("shell", SHELLS)
def test_a_key_arrives_as_one_argument(daemon, tmp_path, shell):
    """Nothing in a key or label is run, split or expanded, however it was begun."""
    daemon.put("'$(touch ran)", "A quote comes first")
    daemon.put("-x", "Like an option")
    daemon.put("~root", "Like a home")
    (tmp_path / "notes of mine.md").touch()
    cases = {f"rm {key[0]}\t": key for key in KEYS} | {
        "rm 'b\t": KEYS[3],
        'rm "r\t': KEYS[0],
        'rm "c\t': KEYS[4],
        "rm 'd\t": KEYS[5],
        "rm Buy\\ p\t": "Buy paint",
        "rm e:\t": KEYS[6],
        "rm \\'\t": "'$(touch ran)",
        "rm \\~r\t": "~root",
        "add x --parent=Bu\t": "--parent=Buy paint",
        "import not\t": "notes of mine.md",
        "restore-n\t": "restore-node",
    }
    with terminal(shell, tmp_path) as enter:
        got = {typed: enter(typed) for typed in cases}

    assert got == {
        typed: [*typed.replace("\\ ", "").split(" ")[:-1], last]
        for typed, last in cases.items()
    }


@pytest.mark.parametrize("shell", SHELLS)
def test_keys_that_begin_alike_are_completed_in_steps(daemon, tmp_path, shell):
    """Tab inserts what they share, and the next one goes on from there."""
    daemon.put("Buy $(touch ran)", "Other")

    with terminal(shell, tmp_path) as enter:
        assert enter("rm Bu\tp\t") == ["rm", "Buy paint"]


def test_bash_keeps_a_quote_at_the_beginning_of_a_key(daemon, tmp_path):
    """Readline does not take it for the quote that the person opened."""
    daemon.nodes.clear()
    daemon.put("'$(touch ran)", "A quote comes first")
    daemon.put("-x", "Would be an option, so it is not offered")

    with terminal("bash", tmp_path) as enter:
        assert enter("rm '\t") == ["rm", "'$(touch ran)"]


@pytest.mark.usefixtures("daemon")
@pytest.mark.parametrize(
    ("shell", "kind", "left_out"),
    [
        ("bash", shell_completion.BashComplete, "f"),
        ("fish", shell_completion.FishComplete, "ef"),
    ],
)
def test_a_script_that_was_installed_earlier_is_safe(tmp_path, shell, kind, left_out):
    """It gets whole keys, and none of those that it would spoil."""
    script = kind(cli, {}, "fractality", "_FRACTALITY_COMPLETE").source()

    with terminal(shell, tmp_path, script) as enter:
        got = [enter(f"rm {key[0]}\t")[1:] for key in KEYS]
        if shell == "bash":
            assert enter('rm "r\t"') == ["rm", "r"]

    assert got == [[key[0] if key[0] in left_out else key] for key in KEYS]
