"""The 24 words are shown to a person, and to nobody and nothing else."""

import os
import re
import subprocess
from pathlib import Path

from daemon.core.home.home import has_store
from tests.support.daemons.daemons import PROGRAM, environment


def test_the_words_do_not_go_into_the_journal(tmp_path: Path) -> None:
    """A first start under systemd makes nothing and says what to do instead."""
    home = tmp_path / "home"
    reading, writing = os.pipe()
    stream = os.fstat(writing)
    variables = environment(
        FRACTALITY_HOME=str(home),
        JOURNAL_STREAM=f"{stream.st_dev}:{stream.st_ino}",
    )
    ended = subprocess.run(
        [PROGRAM, "run", "--port", "0"],
        env=variables,
        stdout=writing,
        stderr=subprocess.PIPE,
        text=True,
        timeout=60,
        check=False,
    )
    os.close(writing)
    with os.fdopen(reading) as journal:
        printed = journal.read()

    assert (ended.returncode, printed) == (4, "")
    assert "fractality init" in ended.stderr
    assert not has_store(home)


def test_an_unattended_first_start_keeps_the_words_out_of_its_log(tmp_path):
    """They are shown on request; what was written down is told right from wrong."""
    command = [str(PROGRAM), "--home", str(tmp_path / "home")]

    def check(words: list[str]) -> int:
        return subprocess.run(
            [*command, "words", "--check"],
            input="\n".join(words),
            capture_output=True,
            text=True,
            env=environment(),
            timeout=60,
            check=False,
        ).returncode

    with subprocess.Popen(
        [*command, "run", "--port", "0", "--no-discovery"],
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        text=True,
        env=environment(),
    ) as daemon:
        assert daemon.stdout is not None
        said = ""
        while " serves " not in said:
            line = daemon.stdout.readline()
            assert line, said
            said += line
        shown = subprocess.check_output(
            [*command, "words", "--show"], text=True, env=environment(), timeout=60
        )
        words = re.findall(r"^ .*$", shown, re.MULTILINE)
        numbered = re.findall(r"(\d+) ([a-z]+)", "\n".join(words))
        assert [int(number) for number, _ in numbered] == list(range(1, 25))
        right = [word for _, word in numbered]
        assert "fractality words --show" in said
        assert not any(f"{number} {word}" in said for number, word in numbered)
        of_others = ["abandon"] * 23 + ["art"]
        assert [check(each) for each in (right, of_others, right[:-1])] == [0, 4, 2]
        daemon.terminate()
