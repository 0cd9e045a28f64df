"""The demonstration comes true, ends by itself, and leaves nothing behind.

It runs as a person runs it, but for the model: the stand-in knows the statements.
"""

import os
import re
import signal
import subprocess
import urllib.request
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Final

import pytest

from daemon.demo.town import Town, TownPlan
from tests.support.daemons.daemons import environment, wait_until
from tests.support.daemons.stand_in_program import PROGRAM, VARIABLES

DEVICES: Final = 6
END_SECONDS: Final = 400.0

pytestmark = pytest.mark.timeout(900)  # six daemons take long on a busy machine
_SERVES: Final = " is running on port "


@contextmanager
def demonstration(folder: Path, *flags: str) -> Iterator[subprocess.Popen[str]]:
    """Run the demonstration with its homes in a folder; end it with the block."""
    with subprocess.Popen(
        [*PROGRAM, "demo", *flags],
        env={**environment(**VARIABLES), "TMPDIR": str(folder)},
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
    ) as process:
        try:
            yield process
        finally:
            if process.poll() is None:
                process.terminate()


def processes(folder: Path) -> list[int]:
    """Return the processes whose arguments name something in a folder."""
    found = []
    for arguments in Path("/proc").glob("[0-9]*/cmdline"):
        try:
            named = arguments.read_bytes()
        except OSError:
            continue
        if os.fsencode(folder) in named:
            found.append(int(arguments.parent.name))
    return found


def nothing_is_left(folder: Path) -> bool:
    """Whether neither processes nor files of it are there."""
    return not processes(folder) and not list(folder.iterdir())


def test_who_does_not_keep_it_finds_nothing_left(tmp_path: Path) -> None:
    """At an ordinary end the daemons stop and their homes go."""
    with Town(tmp_path) as town:
        town.found_person(TownPlan("Ada", "laptop", embeds=False))
        assert processes(tmp_path)

    assert nothing_is_left(tmp_path)


@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGTERM])
def test_who_ends_it_early_finds_nothing_left(
    tmp_path: Path, number: signal.Signals
) -> None:
    """Ctrl-C and SIGTERM end all daemons and remove all homes."""
    with demonstration(tmp_path) as process:
        assert process.stdout is not None
        next(line for line in process.stdout if _SERVES in line)
        assert processes(tmp_path)
        process.send_signal(number)
        process.communicate(timeout=END_SECONDS)

    assert process.returncode == 130
    assert nothing_is_left(tmp_path)


def test_it_comes_true_and_can_be_kept(tmp_path: Path) -> None:
    """All devices end with one result, after two sides had differed.

    With --keep the daemons go on, and what is printed ends and removes them.
    """
    with demonstration(tmp_path, "--keep", "--open") as process:
        said, _ = process.communicate(timeout=END_SECONDS)
    try:
        assert process.returncode == 0, said
        check_story(said)
        check_study_group(said)
        urls = re.findall(r"(http://127\.0\.0\.1:\d+) ", said)
        assert len(urls) == DEVICES
        for url in urls:
            with urllib.request.urlopen(f"{url}/healthz") as answer:
                assert answer.status == 200
        for command in ("kill", "rm -r"):
            found = re.search(rf"  ({command} .*)\n", said)
            assert found is not None
            subprocess.run(["sh", "-c", found[1]], check=True)
            wait_until(lambda: not processes(tmp_path))
        assert nothing_is_left(tmp_path)
    finally:
        for each in processes(tmp_path):
            os.kill(each, signal.SIGKILL)


def check_story(said: str) -> None:
    """Look in what was printed for the end of the story."""
    assert said.count(_SERVES) == DEVICES
    assert re.search(rf"{DEVICES} devices, one result: [0-9a-f]{{64}}\n", said)
    last = said.rpartition("\n[")[2]
    assert re.search(r"The old mill should be torn down .* 2 +2\n", last)
    agreed, _, contested = last.partition("## Common ground")[2].partition(
        "## Divisive"
    )
    assert (
        "The bus should stop here at least every hour”  \n   Members: 4 for, 0"
        in agreed
    )
    assert "The town must never sell the mill”  \n   Members: 2 for, 2" in contested
    for concerts in re.findall(r"concerts at the mill +(\d(?: \(emerging\))?)  ", said):
        assert concerts in ("3 (emerging)", "4")


def check_study_group(said: str) -> None:
    """Ask the first person's daemon for the excerpts of the study group."""
    home = re.search(r"Look around:  fractality --home (\S+) ", said)
    circle = re.search(r"/#open=\S+/circles/(\w+)\n", said)
    assert home is not None
    assert circle is not None
    topics = subprocess.run(
        [*PROGRAM, "--home", home[1], "circle", "topics", "--circle", circle[1]],
        env=environment(**VARIABLES),
        capture_output=True,
        text=True,
        check=True,
    )
    assert "Halley used Kepler's laws" in topics.stdout


def test_without_what_embeds_nothing_is_started(tmp_path: Path) -> None:
    """It says what to install."""
    without = (
        "from pathlib import Path; from consensus.embedding import model_folder;"
        "model_folder.MODELS = model_folder.BESIDE_PROGRAM = Path('/nowhere');"
        "from daemon.cli import main; main()"
    )
    refused = subprocess.run(
        [PROGRAM[0], "-c", without, "demo"],
        env={**environment(), "TMPDIR": str(tmp_path)},
        capture_output=True,
        text=True,
        check=False,
        timeout=60,
    )

    assert refused.returncode == 1
    assert "fractality model --download" in refused.stderr
    assert nothing_is_left(tmp_path)
