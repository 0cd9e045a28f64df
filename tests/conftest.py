"""What holds for all tests: which of them run, and how long properties are tried.

Properties are tried with the same examples in each run, so that a change fails for what
it does and not by chance. `make thorough` tries other ones, hundreds of times as many.
No example has a deadline: the machines that run the tests do other things as well.
"""

import asyncio
import gc
import os
import signal
import sys
from collections.abc import Generator, Iterable, Iterator
from pathlib import Path
from typing import Final

import pytest
from hypothesis import settings
from hypothesis.internal.conjecture import providers
from hypothesis.internal.constants_ast import Constants

from daemon.core.event_loop import MeasuredLoop
from tests.support.runs.rewriting import rewrite_own_share
from tests.support.runs.selection import FIRST, NEEDS_SETUP, NOT_QUICK, SLOW, Listed

pytest_plugins = [
    "tests.support.runs.browser_failures",
    "tests.support.runs.cpu_times",
    "tests.support.runs.deadline",
    "tests.support.runs.seeds",
    "tests.support.runs.slow_browser",
    "tests.support.runs.variants",
]

TESTS: Final = Path(__file__).parent
LONG: Final = ("networks", "page", "system", "interop", "compat")
"""Folders whose files can take a minute."""
URGENT: Final = ("system/test_household.py", "compat/", "system/")
"""These guard people's data, so they run first, in case a deadline ends the run."""
SUITES: Final = {"first": FIRST, "slow": SLOW}
"""The suite `main` has all other tests."""

settings.register_profile(
    "project", deadline=None, max_examples=25, derandomize=True, database=None
)
settings.register_profile("quick", settings.get_profile("project"), max_examples=8)
settings.register_profile(
    "thorough", deadline=None, max_examples=10_000, derandomize=False
)
settings.load_profile("project")
# Debug mode keeps its checks, but a stack for each callback would cost much more.
asyncio.constants.DEBUG_STACK_DEPTH = 1


def pytest_addoption(parser: pytest.Parser) -> None:
    """Add the options by which the targets of the Makefile select tests."""
    parser.addoption("--suite", choices=(*SUITES, "main"), help="see tests/slow.txt")
    parser.addoption("--quick", action="store_true", help="see tests/not_quick.txt")
    parser.addoption("--with-long", action="store_true", help="but run the long ones")


@pytest.hookimpl(trylast=True)  # after Hypothesis has loaded the profile
def pytest_configure(config: pytest.Config) -> None:
    """Make a run the same, however it was started and whatever ran before a test."""
    config.addinivalue_line("markers", "windows: needs Windows; deselected elsewhere")
    # A shell ignores SIGINT in the background. The programs that tests start would
    # inherit that, and not hear Ctrl-C; a handler they do not inherit.
    if signal.getsignal(signal.SIGINT) is signal.SIG_IGN:
        signal.signal(signal.SIGINT, lambda *_: None)
    if sys.platform == "win32":  # there the daemon's loop is not the usual one
        asyncio.new_event_loop = asyncio.events.new_event_loop = _windows_loop
    # Hypothesis draws constants of the modules that happen to be imported by then, also
    # if it is derandomized. It has no setting against that.
    if settings().derandomize:
        pytest.MonkeyPatch().setattr(providers, "_get_local_constants", Constants)


def _windows_loop() -> MeasuredLoop:
    loop = MeasuredLoop()
    # Wine 8 sometimes answers a send with EWOULDBLOCK although the buffer is empty.
    # asyncio then drops a thread's wake-up, and the test hangs. With a timeout, the
    # socket waits and sends again.
    if "WINEPREFIX" in os.environ:
        loop._csock.settimeout(1)  # noqa: SLF001
    return loop


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    """Do not even import a file of which this run leaves out every test."""
    if not collection_path.match("test_*.py"):
        return None
    file = collection_path.relative_to(TESTS).as_posix()
    if (suite := SUITES.get(config.getoption("suite"))) and not suite.has_any_of(file):
        return True
    return any(each.has_all_of(file) for each in _excluded(config)) or None


def pytest_collection_modifyitems(
    items: list[pytest.Item], config: pytest.Config
) -> None:
    """Order the files, and leave out the tests that this run does not ask for."""
    places = _places(dict.fromkeys(each.path for each in items))
    items.sort(key=lambda item: places[item.path])
    left_out = {each for each in items if _is_left_out(each, config)}
    config.hook.pytest_deselected(items=list(left_out))
    items[:] = [each for each in items if each not in left_out]


def pytest_runtest_setup(item: pytest.Item) -> None:
    """Skip on Windows and on FAT what needs POSIX by its nature, and say what."""
    is_foreign = sys.platform == "win32" or "TESTS_ON_STICK" in os.environ
    if is_foreign and (mark := item.get_closest_marker("posix")):
        pytest.skip(f"needs {mark.args[0]}")


def _excluded(config: pytest.Config) -> list[Listed]:
    if config.getoption("quick"):
        return [NEEDS_SETUP] if config.getoption("with_long") else [NOT_QUICK, SLOW]
    return [FIRST, SLOW] if config.getoption("suite") == "main" else []


def _is_left_out(item: pytest.Item, config: pytest.Config) -> bool:
    if item.get_closest_marker("windows") and sys.platform != "win32":
        return True
    test = item.nodeid.removeprefix("tests/")
    if (suite := SUITES.get(config.getoption("suite"))) and test not in suite:
        return True
    return any(test in each for each in _excluded(config))


def _urgency(file: Path) -> int:
    name = file.relative_to(TESTS).as_posix()
    return next((at for at, e in enumerate(URGENT) if name.startswith(e)), len(URGENT))


def _places(files: Iterable[Path]) -> dict[Path, float]:
    """Mix long files, which wait much, with those that compute.

    The long ones are through early, so that at the end no process is alone with one.
    """
    long, short = [], []
    for each in sorted(files, key=_urgency):
        (long if each.relative_to(TESTS).parts[0] in LONG else short).append(each)
    places = {each: number / len(short) for number, each in enumerate(short)}
    return places | {each: 0.7 * number / len(long) for number, each in enumerate(long)}


@pytest.hookimpl(wrapper=True)
def pytest_collection(session: pytest.Session) -> Generator[None, object, object]:
    """Keep the garbage collector from passing over all tests again and again."""
    gc.disable()
    try:
        rewrite_own_share(session.config, TESTS)
        return (yield)
    finally:
        gc.enable()
        gc.collect()
        gc.freeze()


@pytest.fixture(scope="session", autouse=True)
def _own_data_folder(tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
    """Neither use nor change the models of the person who runs the tests."""
    with pytest.MonkeyPatch.context() as patch:
        for name in ("XDG_DATA_HOME", "LOCALAPPDATA"):
            patch.setenv(name, str(tmp_path_factory.mktemp("data")))
        yield
