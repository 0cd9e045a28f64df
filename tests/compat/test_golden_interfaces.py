"""What a release offered to programs is still offered. Interfaces may only grow."""

import json
from copy import deepcopy
from functools import cache

import msgspec
import pytest

from daemon.notes.imports import read_lines
from tests.compat import growth, interfaces
from tests.compat.fixtures import FIXTURES
from tests.compat.programs import LAST_RELEASE, RELEASE_0_10, releases_since

COMPARISONS = {
    "openapi": growth.of_openapi,
    "commands": growth.of_commands,
    "client": growth.of_names,
    "tools": growth.of_schemas,
    "line_kinds": growth.of_schemas,
}
REMOVED = {
    (RELEASE_0_10, "openapi"): {
        "GET /v1/circles/{id}/guests/report query.method has a narrower minimum",
        "GET /v1/circles/{id}/report query.method has a narrower minimum",
    },
    (RELEASE_0_10, "commands"): {"fractality run --relay is gone"},
    (RELEASE_0_10, "client"): {"daemon.programs.graph_client.Answer is gone"},
}
"""What was taken away on purpose. CHANGELOG.md says so."""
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

    assert found == REMOVED.get((commit, name), set())


@pytest.mark.parametrize("commit", releases_since(RELEASE_0_10))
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
PUT_EDGE = ("paths", "/v1/edges", "put")
GET_NODE = ("paths", "/v1/nodes/{key}", "get")
JSON_SCHEMA = ("content", "application/json", "schema")
OTHER = {"$ref": "#/components/schemas/Problem"}


@pytest.mark.parametrize(
    ("name", "path", "value", "said"),
    [
        ("openapi", PUT_EDGE, None, "PUT /v1/edges is gone"),
        ("openapi", (*GET_NODE, "operationId"), "read", "the operation id get_node"),
        ("openapi", (*SCHEMAS, "SearchQuery"), None, "schema SearchQuery is gone"),
        (
            "openapi",
            (*PUT_EDGE, "requestBody", *JSON_SCHEMA),
            OTHER,
            "PUT /v1/edges body no longer refers to EdgeContent",
        ),
        (
            "openapi",
            (*GET_NODE, "responses", "200", *JSON_SCHEMA),
            OTHER,
            "GET /v1/nodes/{key} 200 no longer refers to NodeDocument",
        ),
        (
            "openapi",
            (*SCHEMAS, "NodeList", "properties", "items", "items"),
            OTHER,
            "GET /v1/nodes 200.items[] no longer refers to NodeDocument",
        ),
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

    found = COMPARISONS[name](golden(LAST_RELEASE, name), broken)

    assert any(said in each for each in found)


def test_a_renamed_schema_is_found():
    """Its fields are the same, but a generated client has a class of that name."""
    renamed = json.dumps(today("openapi")).replace('NodeList"', 'Nodes"')

    found = set(growth.of_openapi(today("openapi"), json.loads(renamed)))

    assert found >= {
        "the schema NodeList is gone",
        "GET /v1/nodes 200 no longer refers to NodeList",
    }
