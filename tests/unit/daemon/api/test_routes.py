"""Routes are declared at their handlers, and all of them are served."""

import inspect
from importlib import import_module
from itertools import combinations
from pkgutil import walk_packages

import daemon.api
from daemon.api.routes import ROUTES
from daemon.api.routing import Route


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
