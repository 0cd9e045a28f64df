"""Lets the person edit a node as a text, in the editor of their choice.

The text begins with a line for the label and for each metadata value, then comes a line
`---`, then the body. A value is JSON, or else text, as for `fractality edit --set`.
"""

import json
import os
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import mkdtemp
from typing import Any, Final, NoReturn

import click

from daemon.cli.output import hint
from daemon.cli.text import safe_line
from daemon.client import Document

_END: Final = "---"
_LABEL: Final = "label"


def json_or_text(typed: str) -> Any:
    """Return what was typed as JSON if it is JSON, otherwise the text itself."""
    try:
        return json.loads(typed, parse_constant=_not_json)
    except ValueError:
        return typed


def _not_json(constant: str) -> NoReturn:
    """Refuse NaN and Infinity: Python reads them, but they are not JSON."""
    raise ValueError(constant)


def as_text(node: Document, body: str) -> str:
    """Return a node as a text to edit."""
    fields = [(_LABEL, node["label"]), *_editable_metadata(node["metadata"]).items()]
    lines = [f"{name}: {_written(value)}" for name, value in fields]
    return "\n".join([*lines, _END, body])


def changes(node: Document, text: str) -> tuple[Document, str]:
    """Return the changed fields of a node, as for PATCH, and the body.

    Raises a usage error if the beginning of the text cannot be read.
    """
    head, end, body = text.partition(f"\n{_END}\n")
    fields: Document = {}
    for line in head.split("\n"):
        name, colon, value = line.partition(":")
        if not colon or not end:
            message = (
                "The text must begin with lines like 'label: TEXT', and then have a"
                f" line '{_END}'. Nothing was changed."
            )
            raise click.UsageError(message)
        fields[name.strip()] = json_or_text(value.strip())
    label = fields.pop(_LABEL, node["label"])
    before = _editable_metadata(node["metadata"])
    metadata = {name: None for name in before if name not in fields}
    metadata |= {
        name: value
        for name, value in fields.items()
        if name not in before or _written(before[name]) != _written(value)
    }
    changed: Document = {"metadata": metadata} if metadata else {}
    if label != node["label"]:
        changed[_LABEL] = label if isinstance(label, str) else json.dumps(label)
    return changed, body


@contextmanager
def in_editor(text: str) -> Iterator[str]:
    """Yield a text as the person's editor leaves it.

    The file is in memory where the system has a place for that, and it is deleted. If
    the editor or the block fails, what the person wrote stays, and they are told where.
    """
    runtime = os.environ.get("XDG_RUNTIME_DIR")
    place = runtime if runtime and Path(runtime).is_dir() else None
    file = Path(mkdtemp(dir=place)) / "node.md"
    file.write_text(text, encoding="utf-8")
    is_stored = False
    try:
        _open_editor(file)
        yield _read(file)
        is_stored = True
    finally:
        if not is_stored and file.exists() and _read(file) != text:
            hint(f"Your edits are saved in {safe_line(str(file))}")
        else:
            shutil.rmtree(file.parent)


def _open_editor(file: Path) -> None:
    try:
        click.edit(filename=str(file))
    except click.ClickException as error:
        message = (
            "Your editor did not start, or exited with an error. Nothing was changed."
            " Set EDITOR to choose the editor."
        )
        raise click.ClickException(message) from error


def _read(file: Path) -> str:
    return file.read_text(
        encoding="utf-8-sig", errors="replace"
    )  # as Notepad may write


def _editable_metadata(metadata: Document) -> Document:
    """Return the metadata whose names can be edited as `name: value` lines."""
    return {
        name: value
        for name, value in metadata.items()
        if name == name.strip() and ":" not in name and name != _LABEL
    }


def _written(value: Any) -> str:
    is_plain = isinstance(value, str) and value == value.strip() and "\n" not in value
    if is_plain and json_or_text(value) == value:
        return str(value)
    return json.dumps(value, ensure_ascii=False)
