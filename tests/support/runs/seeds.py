"""`--seeds 300` runs only the tests with the parameter `seed`, each with so many seeds.

`--seeds 300:600` goes on from there. A seed that has failed belongs into its test.
"""

import pytest


def pytest_addoption(parser):
    parser.addoption("--seeds", type=_seeds, help="COUNT, or FIRST:END")
    parser.addoption(
        "--most-seeds", type=int, help="only the last so many of each test"
    )


def _seeds(text):
    return range(*map(int, text.split(":")))


def _gives_seeds(mark):
    return mark.name == "parametrize" and mark.args[0] == "seed"


@pytest.hookimpl(tryfirst=True)  # before pytest reads the marks
def pytest_generate_tests(metafunc):
    if seeds := metafunc.config.getoption("seeds"):
        wanted = pytest.mark.parametrize("seed", seeds).mark
        marks = metafunc.definition.own_markers
        marks[:] = [wanted if _gives_seeds(each) else each for each in marks]
    elif most := metafunc.config.getoption("most_seeds"):
        marks = metafunc.definition.own_markers
        marks[:] = [_last(each, most) if _gives_seeds(each) else each for each in marks]


def _last(mark, count):
    return pytest.mark.parametrize("seed", [*mark.args[1]][-count:]).mark


def pytest_collection_modifyitems(items, config):
    if config.getoption("seeds"):
        others = {e for e in items if not any(map(_gives_seeds, e.own_markers))}
        config.hook.pytest_deselected(items=list(others))
        items[:] = [each for each in items if each not in others]
