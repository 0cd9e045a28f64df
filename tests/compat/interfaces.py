"""Describes what a program offers to other programs, as JSON.

Run in the source of a release, it writes the golden files of that release:

    python PATH/tests/compat/interfaces.py FOLDER
"""

import asyncio
import inspect
import json
import sys
from importlib import import_module
from pathlib import Path
from typing import get_args

import click
import msgspec

CLIENT_MODULES = ("fractality_client", "daemon.client", "daemon.programs.graph_client")
NOTES = {
    "Tea.md": "---\nkind: drink\nsee: '[[Cup]]'\n---\n# Tea\nNeeds [[Water]]. #hot",
    "2026-01-02.md": "![[leaf.png]] #hot/very",
    "bad.md": "---\na: [\n---\n",
}


def openapi():
    routes = import_module("daemon.api.routes").ROUTES
    return json.loads(import_module("daemon.api.openapi").openapi_document(routes, "0"))


def commands():
    root = import_module("daemon.cli.root")
    (group,) = (each for each in vars(root).values() if isinstance(each, click.Group))
    return dict(_commands("fractality", group))


def _commands(name, command):
    context = click.Context(command)
    arguments = [each for each in command.params if isinstance(each, click.Argument)]
    options = [each for each in command.params if isinstance(each, click.Option)]
    yield (
        name,
        {
            "arguments": [_parameter(each) for each in arguments],
            "options": {
                flag: _parameter(each)
                for each in options
                for flag in (*each.opts, *each.secondary_opts)
            },
        },
    )
    if isinstance(command, click.Group):
        for each in command.list_commands(context):
            yield from _commands(f"{name} {each}", command.get_command(context, each))


def _parameter(parameter):
    return {
        "required": parameter.required,
        "values": 0 if getattr(parameter, "is_flag", False) else parameter.nargs,
        "repeats": parameter.multiple,
        "choices": sorted(map(str, getattr(parameter.type, "choices", ()))),
    }


def client():
    """Return each public name with its parameters; None if it cannot be called."""
    found = {}
    for module in map(import_module, CLIENT_MODULES):
        for name in _public_names(module):
            value = getattr(module, name)
            found[f"{module.__name__}.{name}"] = _parameters(value)
            for member in dir(value) if inspect.isclass(value) else ():
                if not member.startswith("_") and not hasattr(Exception, member):
                    place = f"{module.__name__}.{name}.{member}"
                    found[place] = _parameters(getattr(value, member))
    return found


def _public_names(module):
    def is_own(value):
        return getattr(value, "__module__", module.__name__) == module.__name__

    return getattr(module, "__all__", None) or [
        name
        for name, value in vars(module).items()
        if name[0] != "_" and callable(value) and is_own(value)
    ]


def _parameters(value):
    try:
        parameters = inspect.signature(value).parameters.values()
    except TypeError, ValueError:
        return None
    return [
        {
            "name": each.name,
            "kind": each.kind.name,
            "required": each.default is each.empty,
        }
        for each in parameters
    ]


def tools():

    def absent():  # then the server lists all tools
        raise import_module("crdt.errors").FractalityError

    server = import_module("daemon.programs.mcp_server").make_server(absent, "0")
    return {each.name: each.input_schema for each in asyncio.run(server.list_tools())}


def line_kinds():
    """Return the schema of each kind of line of `daemon.notes.imports.read_lines`."""
    kinds = get_args(import_module("daemon.notes.imports.parts").Part.__value__)
    return {each.__name__: msgspec.json.schema(each) for each in kinds}


def lines():
    """Return the lines for some notes."""
    reader = import_module("daemon.formats.markdown.reader")
    tar = import_module("daemon.formats.tar")
    known = import_module("daemon.formats.records").KnownNotes()
    files = [tar.ArchivedFile(name, text.encode(), 0) for name, text in NOTES.items()]
    written = import_module("daemon.notes.imports.read_lines").write
    return b"".join(written(reader.commands(files, known))).decode().splitlines()


if __name__ == "__main__":
    sys.path[0] = str(Path.cwd())
    folder = Path(sys.argv[1])
    folder.mkdir()  # never anew
    for part in (openapi, commands, client, tools, line_kinds, lines):
        (folder / f"{part.__name__}.json").write_text(
            json.dumps(part(), indent=0) + "\n"
        )
