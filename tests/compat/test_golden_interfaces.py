"""What a release offered to programs is still offered. Interfaces may only grow."""

import json
from copy import deepcopy
from functools import cache

import msgspec
import pytest

from daemon.sources import read_lines
from tests.compat import growth, interfaces
from tests.compat.fixtures import FIXTURES
from tests.compat.programs import RELEASES

COMPARISONS = {
    "openapi": growth.of_openapi,
    "commands": growth.of_commands,
    "client": growth.of_names,
    "tools": growth.of_schemas,
    "line_kinds": growth.of_schemas,
}
DECIDED = {
    ("52c76a9", "openapi"): {
        "GET /v1/nodes/{key}/resonant 200 can be of the type object now",
        "GET /v1/nodes/{key}/resonant 200 has another type",
        "GET /v1/search 200 can be of the type object now",
        "GET /v1/search 200 has another type",
        "GET /v1/patterns query.window has another pattern",  # no line break at its end
    },
    ("52c76a9", "commands"): {"fractality pulse 2 is gone"},  # but it is understood
}
"""Where 501b8976 differs from the first release, it stands. CHANGELOG.md says so."""
GOLDEN = [
    (path.parts[-3], path.stem)
    for path in sorted(FIXTURES.glob("*/interfaces/*.json"))
    if path.stem in COMPARISONS
]


def golden(commit, name):
    return json.loads((FIXTURES / commit / "interfaces" / f"{name}.json").read_text())


@cache
def today(name):
    return json.loads(json.dumps(getattr(interfaces, name)()))


@pytest.mark.parametrize(("commit", "name"), GOLDEN)
def test_an_interface_has_only_grown(commit, name):
    """Routes, commands, names of the client, tools, and the kinds of lines."""
    found = set(COMPARISONS[name](golden(commit, name), today(name)))

    assert found == DECIDED.get((commit, name), set())


@pytest.mark.parametrize("commit", RELEASES)
def test_the_lines_of_a_release_are_read_with_all_they_say(commit):
    """Their kinds are names of classes, so that a rename would break programs."""
    lines = golden(commit, "lines")

    parts = list(read_lines.read([f"{line}\n".encode() for line in lines]))

    for line, part in zip(lines, parts, strict=True):
        kind, fields = json.loads(line)
        now = json.loads(msgspec.json.encode(part))
        assert (type(part).__name__, {name: now[name] for name in fields}) == (
            kind,
            fields,
        )


SCHEMAS = ("components", "schemas")
NODE = (*SCHEMAS, "NodeDocument")


@pytest.mark.parametrize(
    ("name", "path", "value", "said"),
    [
        ("openapi", ("paths", "/v1/edges", "put"), None, "PUT /v1/edges is gone"),
        ("openapi", (*NODE, "properties", "label"), None, "200.label is gone"),
        ("openapi", (*NODE, "properties", "version", "type"), "string", "another type"),
        ("openapi", (*NODE, "required"), [], "200.key is optional now"),
        ("openapi", (*SCHEMAS, "EdgeContent", "required"), ["weight"], "required now"),
        ("commands", ("fractality add", "options", "--key"), None, "--key is gone"),
        (
            "commands",
            ("fractality init", "options", "--yes", "values"),
            1,
            "takes less",
        ),
        ("commands", ("fractality circle found",), None, "found is gone"),
        ("client", ("fractality_client.GraphClient.search",), [], "other parameters"),
        ("client", ("fractality_client.NodeDocument.label",), None, "label is gone"),
        ("tools", ("search", "properties", "limit", "maximum"), 9, "narrower maximum"),
        ("tools", ("search", "properties", "by", "enum"), ["both"], "fewer values"),
        ("line_kinds", ("ReadItem",), None, "ReadItem is gone"),
    ],
)
def test_a_break_is_found(name, path, value, said):
    """Whatever is taken away or narrowed, the guard names it."""
    broken = inner = deepcopy(today(name))
    for step in path[:-1]:
        inner = inner[step]
    if value is None:
        del inner[path[-1]]
    else:
        inner[path[-1]] = value

    found = COMPARISONS[name](golden("501b8976", name), broken)

    assert any(said in each for each in found)
