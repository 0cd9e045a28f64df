"""A pytest plugin: cases with the marker `variant` run only with `--variants`.

A variant repeats a test with another window size, browser, seed or release. CI leaves
them out, and `make test-all` runs them. Every test function keeps a case in CI, unless
it has the marker `before_release`: such a test takes minutes, and runs with variants.
"""

import pytest


def pytest_addoption(parser):
    parser.addoption("--variants", action="store_true", help="see `make test-all`")


@pytest.hookimpl(wrapper=True)
def pytest_pycollect_makeitem(name):
    """Refuse a test function that CI would never run."""
    cases = yield
    if isinstance(cases, list) and cases and all(map(_is_variant, cases)):
        raise pytest.Collector.CollectError(f"All cases of {name} are variants.")
    return cases


def pytest_collection_modifyitems(items, config):
    if not config.getoption("variants"):
        config.hook.pytest_deselected(items=[*filter(_is_left_out, items)])
        items[:] = [each for each in items if not _is_left_out(each)]


def _is_left_out(item):
    return _is_variant(item) or item.get_closest_marker("before_release") is not None


def _is_variant(item):
    return item.get_closest_marker("variant") is not None
