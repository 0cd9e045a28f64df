"""Routes are declared at their handlers, and all of them are served."""

import inspect
import re
from importlib import import_module
from itertools import combinations
from pathlib import Path
from pkgutil import walk_packages

import daemon.api
from daemon.api.routes import ROUTES
from daemon.api.routing import Route
from tests.support.daemons.malformed import EXAMPLES, name_of

PHONE_ROUTES = Path(__file__).parents[3] / "vectors" / "phone_routes.txt"


def test_each_declared_route_is_served_once():
    """A module that `routes` does not list would be forgotten without a word."""
    modules = walk_packages(daemon.api.__path__, "daemon.api.")
    declared = {
        (each.method, each.path)
        for module in modules
        for each in vars(import_module(module.name)).values()
        if isinstance(each, Route)
    }

    assert sorted((each.method, each.path) for each in ROUTES) == sorted(declared)


def test_each_route_has_an_example():
    """The tests of all routes send it. They need a daemon, and this test does not."""
    assert EXAMPLES.keys() == set(map(name_of, ROUTES))


def test_no_request_fits_two_routes():
    """So the order of the routes means nothing."""

    def overlap(one, other):
        parts = [each.path.split("/") for each in (one, other)]
        return len(parts[0]) == len(parts[1]) and all(
            left == right or "{" in left + right
            for left, right in zip(*parts, strict=True)
        )

    assert [
        (one.path, other.path)
        for one, other in combinations(ROUTES, 2)
        if one.method == other.method and overlap(one, other)
    ] == []


def test_a_handler_asks_only_for_what_it_gets():
    """After the call come `query` and `body`, by these names."""
    for each in ROUTES:
        _, *others = inspect.signature(each.handler).parameters
        assert set(others) <= {"query", "body"}, each.path
        assert ("body" in others) == isinstance(each.body, type), each.path


def test_phones_get_exactly_the_listed_routes():
    """Opening a route to phones, or closing one, is a change of that list, too."""
    granted = sorted(f"{each.method} {each.path}" for each in ROUTES if each.phones)

    assert granted == PHONE_ROUTES.read_text().splitlines()


def test_phones_administer_nothing():
    """A phone adds no device, member, token or place, and gets no export or backup."""
    granted = [each.path for each in ROUTES if each.phones]
    never = {
        *("pairing", "programs", "sessions", "tickets", "export", "backup", "import"),
        *("thoughts", "relays", "peers", "folders", "notes-folders", "setup"),
    }

    assert not {path.split("/")[2] for path in granted} & never
    granted.remove("/v1/circles/{id}/members/{person}/notes")  # only saves posts
    assert not [x for x in granted if re.search("invit|join|members|collective", x)]
