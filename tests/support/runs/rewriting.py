"""The processes of a parallel run share the rewriting of assertions.

In a fresh checkout each would rewrite every file, in the same order and at the same
time, which is half of the collection. Now each fills a part of pytest's cache first.
pytest has no public functions for that; `constraints.txt` pins its version.
"""

import sys
from contextlib import suppress
from pathlib import Path

import pytest
from _pytest.assertion import rewrite
from _pytest.assertion.rewrite import _read_pyc, _rewrite_test, _write_pyc


def rewrite_own_share(config: pytest.Config, tests: Path) -> None:
    """Cache the rewritten code of this worker's share of the files to be collected."""
    worker = getattr(config, "workerinput", None)
    state = config.stash[rewrite.assertstate_key]
    if worker is None or state.hook is None or sys.dont_write_bytecode:
        return
    asked = [Path(each).absolute() for each in config.args]
    files = sorted(
        file
        for file in tests.rglob("test_*.py")
        if any(map(file.is_relative_to, asked))
        and not config.hook.pytest_ignore_collect(collection_path=file, config=config)
    )
    number = int(worker["workerid"].removeprefix("gw"))
    for file in files[number :: worker["workercount"]]:
        folder = rewrite.get_cache_dir(file)
        cached = folder / f"{file.stem}{rewrite.PYC_TAIL}"
        if rewrite.try_makedirs(folder) and _read_pyc(file, cached) is None:
            with suppress(Exception):  # the collection reports what is wrong with it
                source_hash, code = _rewrite_test(file, config)
                _write_pyc(state, code, source_hash, cached)
