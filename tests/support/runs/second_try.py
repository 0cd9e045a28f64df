"""A plugin of pytest: it tells scripts/tests whether what failed may be tried again."""

import tomllib
from pathlib import Path
from typing import Final

import pytest

LIST: Final = Path("tests/unsteady.toml")
MAY_TRY_AGAIN: Final = 75
"""The exit status of a run in which only listed tests failed."""


def unsteady_tests(repository: Path) -> dict[str, str]:
    """Return the reason of each listed test."""
    return tomllib.loads((repository / LIST).read_text())


def pytest_sessionfinish(session: pytest.Session, exitstatus: int) -> None:
    """End with a status of its own if all tests ran, and only listed ones failed."""
    reporter = session.config.pluginmanager.get_plugin("terminalreporter")
    is_whole = not (session.shouldfail or session.shouldstop)
    if exitstatus != pytest.ExitCode.TESTS_FAILED or reporter is None or not is_whole:
        return
    reports = (*reporter.stats.get("failed", ()), *reporter.stats.get("error", ()))
    failed = {each.nodeid.partition("[")[0] for each in reports}
    if failed and failed <= unsteady_tests(session.config.rootpath).keys():
        session.exitstatus = MAY_TRY_AGAIN
